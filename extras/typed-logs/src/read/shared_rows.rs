//! Reads a row that several servers share, such as `S1, S2: 1 1 2`.

use super::label::{family, label_number, split_label};
use super::pieces::number;
use super::row::TypedRow;
use super::style::RowStyle;
use super::text::PlainLine;
use super::{MAX_SERVERS, words};

const BETWEEN_NAMES: [&str; 8] = [" and ", " y ", " e ", "和", "与", "&", "/", "+"];

/// Repeats each shared row for each of its servers.
pub(super) fn one_for_each_server(lines: &[PlainLine]) -> Vec<PlainLine> {
    let labels = Vec::from_iter(
        lines
            .iter()
            .map(|line| Some(split_label(&line.text)?.label)),
    );

    let mut all = Vec::new();
    for (index, line) in lines.iter().enumerate() {
        // A line about servers that have rows of their own is a remark.
        let mut other_labels = labels[..index].iter().chain(&labels[index + 1..]).flatten();
        if let Some((names, rest)) = split_names(&line.text)
            && !other_labels.any(|label| {
                names.contains(label) || (words::is_down(rest) && has_number_of(label, &names))
            })
            && fills_row(rest, labels.get(index + 1))
        {
            all.extend(names.iter().map(|name| PlainLine {
                number: line.number,
                text: format!("{name}{rest}"),
            }));
        } else if let Some((names, rest)) = split_names(&line.text)
            && words::is_down(rest)
        {
            // As a label, the list would name one more server.
            all.push(PlainLine {
                number: line.number,
                text: format!("{} are down", names.join(", ")),
            });
        } else {
            all.push(line.clone());
        }
    }
    all
}

/// `true` for `S3` and the names in `Servers 3 and 4`.
fn has_number_of(label: &str, names: &[String]) -> bool {
    label_number(label)
        .is_some_and(|number| names.iter().any(|name| label_number(name) == Some(number)))
}

/// `true` for a log or the word for "down". A colon alone gives an empty log, unless the log may follow on the next line.
fn fills_row(rest: &str, next_label: Option<&Option<String>>) -> bool {
    if rest.trim() == ":" {
        return next_label.is_none_or(|label| label.as_deref().and_then(family).is_some());
    }
    words::is_down(rest)
        || TypedRow::read(&format!("S1{rest}"), 1, &RowStyle::default()).is_only_log()
}

/// Returns the names and the rest, if the line begins with several names of one family.
pub(super) fn split_names(line: &str) -> Option<(Vec<String>, &str)> {
    let mut spaces = line.match_indices(' ').map(|(at, _)| at);
    let before_number = spaces.find(|&at| line[at + 1..].starts_with(char::is_numeric));
    let ends = [
        line.find([':', '|', '[', '(']),
        line.find("= "),
        before_number,
        line.rfind(' ').filter(|&at| words::is_down(&line[at..])),
    ];
    ends.into_iter().flatten().find_map(|end| {
        let (head, rest) = line.split_at(end);
        let names = listed(&spell_out_ranges(head));

        let first = family(names.first()?)?;
        let is_member =
            |name: &String| number(name).is_none() && family(name).as_ref() == Some(&first);
        // Without a sign after them, single letters may be commands.
        let is_clear = !first.stem.is_empty() || rest.contains([':', '|', '=']);
        (names.len() > 1 && names.iter().all(is_member) && is_clear).then_some((names, rest))
    })
}

/// Reads `S1, S2 and S3`, or `Servers 1 and 2`.
fn listed(text: &str) -> Vec<String> {
    let text = BETWEEN_NAMES
        .iter()
        .fold(text.trim().to_owned(), |text, joint| {
            text.replace(joint, ",")
        });
    let names = text
        .split(',')
        .map(str::trim)
        .filter(|name| !name.is_empty());

    // After a noun in the singular, a further number is an entry.
    if let Some((plural, _)) = text.split_once(' ')
        && let Some(noun) = ["s", "es"]
            .iter()
            .filter_map(|ending| plural.strip_suffix(ending))
            .find(|noun| words::is_server(noun))
    {
        let ids = names.map(|name| name.trim_start_matches(plural).trim());
        return ids.map(|id| format!("{noun} {id}")).collect();
    }
    names.map(str::to_owned).collect()
}

/// Turns each range such as `S1-S3` into `S1, S2, S3`.
pub(super) fn spell_out_ranges(text: &str) -> String {
    let mut spelled = String::new();
    for (at, letter) in text.char_indices() {
        if letter == '-'
            && let Some(names) = names_between(text[..at].trim_end(), text[at + 1..].trim_start())
        {
            spelled += ", ";
            spelled.extend(names.into_iter().map(|name| name + ", "));
        } else {
            spelled.push(letter);
        }
    }
    spelled
}

/// `None` unless `before` ends with the first name of a range, and `after` begins with its last.
fn names_between(before: &str, after: &str) -> Option<Vec<String>> {
    let is_digit = |c: char| c.is_ascii_digit();
    let (stem, rest) = after.split_at(after.find(is_digit)?);
    let to = number(rest.split(|c| !is_digit(c)).next()?)?;
    let head = before.trim_end_matches(is_digit);
    let from = number(&before[head.len()..])?;

    let has_same_stem = !head
        .strip_suffix(stem)?
        .ends_with(|c: char| c.is_ascii_alphanumeric());
    let fits = (1..MAX_SERVERS as u64).contains(&to.checked_sub(from)?);
    (has_same_stem && fits).then(|| {
        (from + 1..to)
            .map(|number| format!("{stem}{number}"))
            .collect()
    })
}
