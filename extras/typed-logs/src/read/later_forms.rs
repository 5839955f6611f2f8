//! The forms that the reader tries only after it has refused a text, or has asked about it.

use super::named_lists;
use super::pieces::NIL;
use super::text::PlainLine;
use super::words;

/// Rewrites the lines in a form that the reader knows. Returns `None` if they do not have this form.
type LaterForm = fn(&[PlainLine]) -> Option<Vec<PlainLine>>;

pub(super) const ALL: [LaterForm; 2] = [lists_after_words, slices_between_tags];

/// `Alice [1, 2], Bob [1]`.
fn lists_after_words(lines: &[PlainLine]) -> Option<Vec<PlainLine>> {
    named_lists::split(lines, named_lists::is_one_word)
}

/// `DBG (LEADER)[0][4]: [{0 <nil>} {1 70}] <- index[1]`. The first number is the server's, and the other tags are remarks.
fn slices_between_tags(lines: &[PlainLine]) -> Option<Vec<PlainLine>> {
    let mut lines = lines.to_vec();
    let mut servers = Vec::new();
    for line in lines.iter_mut().filter(|line| line.text.contains(NIL)) {
        let (before, rest) = line.text.split_at(line.text.find("[{")?);
        let (slice, after) = rest.split_at(rest.find("}]")? + 2);
        let server = server_number(before)?;
        if servers.contains(&server) || after.contains("[{") {
            return None;
        }

        servers.push(server);
        let after = after.trim_start_matches([' ', '<', '-']);
        line.text = format!("S{server}: {slice} <- {before}, {after}");
    }
    (!servers.is_empty()).then_some(lines)
}

/// The first number of the tags, unless it belongs to a word such as "term".
fn server_number(tags: &str) -> Option<u8> {
    let all = words::split(tags);
    let place = all
        .iter()
        .position(|word| word.contains(char::is_numeric))?;
    if place > 0 && words::takes_number(&all[place - 1]) {
        return None;
    }
    all[place].parse().ok()
}
