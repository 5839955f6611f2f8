//! Finds the label at the beginning of a line, and the family to which a label belongs.

use itertools::join;

use super::pieces::{TextToken, number, tokens};
use super::words;

const MAX_LABEL_CHARS: usize = 24;

/// Labels of one family differ only in a number or a letter: `S1` and `S2`, or `Node A` and `Node B`.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Family {
    pub stem: String,
    has_letters: bool,
}

impl Family {
    /// `true` for the labels 1, 2, 3.
    pub(crate) const fn is_number(&self) -> bool {
        self.stem.is_empty() && !self.has_letters
    }

    /// `true` for `S1` and `Node A`.
    pub(crate) fn names_servers(&self) -> bool {
        self.stem == "s" || words::is_server(&self.stem)
    }
}

pub(super) fn family(label: &str) -> Option<Family> {
    let label = label.split(" (").next()?.trim().trim_matches(['(', ')']);
    let stem = label.trim_end_matches(|c: char| c.is_ascii_digit());
    let has_letters = stem.len() == label.len();
    let stem = if has_letters {
        let stem = label.strip_suffix(|c: char| c.is_ascii_alphabetic())?;
        let is_capital = label.ends_with(char::is_uppercase) && stem.ends_with(char::is_lowercase);
        let is_in_word = stem.ends_with(|c: char| c.is_lowercase() || c.is_uppercase());
        (is_capital || !is_in_word).then_some(stem)?
    } else {
        stem
    };
    let stem = stem.trim_end_matches([' ', '_', '-', '#']).to_lowercase();
    (stem.is_empty() || stem.starts_with(char::is_alphabetic))
        .then_some(Family { stem, has_letters })
}

/// The number at the end of a label.
pub(super) fn label_number(label: &str) -> Option<u64> {
    number(&label[label.trim_end_matches(|c: char| c.is_ascii_digit()).len()..])
}

pub(super) struct Labelled {
    pub label: String,
    /// The punctuation that ends the label, as in `S1:` or `a)`, or `|` for the end of a cell.
    pub mark: Option<char>,
    /// The line, with spaces in place of the label.
    pub rest: String,
}

pub(super) fn split_label(line: &str) -> Option<Labelled> {
    let text = line.trim_start_matches(['|', ' ', '*', '#', '\'']);
    // Clojure and Ruby write a name as `:n1`.
    let keyword = text
        .strip_prefix(':')
        .filter(|name| name.starts_with(char::is_alphabetic));
    let text = keyword.unwrap_or(text);
    let (len, mark) = list_item(text).or_else(|| name(text))?;
    let label = text[..len].trim_matches(['(', ')', '*', ' ', '.', '\'']);
    let label = join(label.trim_end_matches("'s").split_whitespace(), " ");
    let is_label = label.starts_with(char::is_alphanumeric)
        && label.chars().count() <= MAX_LABEL_CHARS
        && !label.contains([
            '=', ':', '←', '<', '>', '/', '(', ')', '[', ']', '{', '}', '\\', '$', '*',
        ]);
    let after = &text[len..];
    let after = mark.map_or(after.to_owned(), |at| {
        format!("{} {}", &text[len..at], &text[at + 1..])
    });
    let cell_end = after.trim_start().starts_with('|').then_some('|');
    is_label.then(|| Labelled {
        mark: mark.map_or(cell_end, |at| text[at..].chars().next()),
        rest: " ".repeat(line.len() - text.len() + len) + &after,
        label,
    })
}

/// Finds `a)`, `(a)`, `1.` or `1:`. Returns the length of the label and the place of its mark.
fn list_item(text: &str) -> Option<(usize, Option<usize>)> {
    let inside = text.strip_prefix('(').unwrap_or(text);
    let rest = inside.trim_start_matches(char::is_alphanumeric);
    let label = &inside[..inside.len() - rest.len()];
    let mark = rest.chars().next().filter(|c| ").:".contains(*c))?;
    let after = &rest[1..];
    let is_abbreviation = matches!(after.as_bytes(), [b'a'..=b'z', b'.', ..]);
    let is_apart = !after.starts_with(|c: char| c.is_ascii_digit() || c == '.') && !is_abbreviation;
    let is_item = if label.starts_with(char::is_alphabetic) {
        (mark == ')' || (mark == '.' && is_apart))
            && !words::is_nothing(label)
            && !words::is_down(label)
    } else {
        let is_alone = !after.contains(mark) && (mark == ':' || !after.is_empty());
        label.parse::<u8>().is_ok()
            && after.chars().next().is_none_or(|c| " |[".contains(c))
            && is_alone
    };
    let len = text.len() - rest.len();
    let sign = after.trim_start().strip_prefix([':', '=']);
    is_item.then_some(sign.map_or((len, Some(len)), |rest| {
        (len + 1, Some(text.len() - rest.len() - 1))
    }))
}

/// Finds a name of one or more words. Returns its length, and the place of the `:` or `=` after it.
fn name(text: &str) -> Option<(usize, Option<usize>)> {
    if !text.starts_with(char::is_alphabetic) {
        return None;
    }

    let all = tokens(text);
    let end = all.iter().find_map(|token| end_of_name(token, text));
    let mut head = tokens(&text[..end.unwrap_or(text.len())]);
    let is_apart =
        |token: &TextToken<'_>| token.inside().is_some() || matches!(token.text, "," | ";");
    head.truncate(head.iter().position(is_apart).unwrap_or(head.len()));
    let first = head.first()?.text;

    let is_number = |token: &TextToken<'_>| token.text.starts_with(|c: char| c.is_ascii_digit());
    let has_id = |token: &TextToken<'_>| family(&text[..token.end]).is_some();
    // A number belongs to the name if the log clearly begins after it.
    let is_number_of_name = (end.is_some()
        && head.iter().filter(|token| is_number(token)).count() == 1)
        || all
            .get(2)
            .is_some_and(|token| begins_log(token.text) || words::says_stores(token.text));
    let are_words = head
        .iter()
        .all(|token| token.text.starts_with(char::is_alphabetic));
    let len = match &head[..] {
        [first, ..] if has_id(first) => first.end,
        [_, second, ..] if has_id(second) && (!is_number(second) || is_number_of_name) => {
            second.end
        }
        [.., last] if end.is_some() && are_words => last.end,
        _ => head[0].end,
    };

    let mark = end.filter(|&end| {
        tokens(&words::join_down(&text[len..end]))
            .iter()
            .all(is_remark)
            && !text[end..].starts_with('|')
    });

    let is_entry = number(first.split(['.', '-']).next()?).is_some() || words::is_nothing(first);
    (mark.is_some() || !is_entry).then_some((len, mark))
}

fn is_remark(token: &TextToken<'_>) -> bool {
    token.text.starts_with('(') || words::is_log(token.text) || words::is_down(token.text)
}

/// The place of a `:`, `=` or `|` in the token, unless it belongs to one of several commands such as `x=3`.
fn end_of_name(token: &TextToken<'_>, line: &str) -> Option<usize> {
    let at = token.text.find([':', '=', '|'])?;
    let has_value = token.text[at..].starts_with('=') && at + 1 < token.text.len();
    let is_command = has_value && line.matches('=').count() > 1;
    (token.inside().is_none() && !is_command).then_some(token.start() + at)
}

fn begins_log(token: &str) -> bool {
    let is_pair = token
        .strip_prefix('(')
        .is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()));
    is_pair || token.starts_with(['[', '<', '-'])
}
