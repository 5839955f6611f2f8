//! Reads several logs on one line, each in brackets after its name: `A [1, 2], B [1]`.
//!
//! Brackets also follow commands, and the parts of a question. So the names must fit the rest of the text.

use super::label::{Family, family, split_label};
use super::pieces::tokens;
use super::row::TypedRow;
use super::style::RowStyle;
use super::table::TypedTable;
use super::text::{MAX_LABEL_BYTES, PlainLine, split_before};
use super::{MAX_LINES, MAX_SERVERS, names, roles, words};

/// A line that is split before each of its lists.
struct SplitLine {
    /// The family of the names. Words such as `Alice` have none.
    family: Option<Family>,
    parts: Vec<PlainLine>,
}

/// `true` for `A`, `n1` and `Server A`. In `x [1]`, the small letter may be a command.
pub(super) fn is_plain_name(label: &str) -> bool {
    family(label).is_some() && !label.ends_with(char::is_lowercase)
}

/// `true` for `Alice` and `a`, but not for `log`.
pub(super) fn is_one_word(label: &str) -> bool {
    !label.contains(' ') && !words::is_about_rows(label)
}

/// Gives each list a line of its own. `None` if the text has no lists of servers with such names.
pub(super) fn split(lines: &[PlainLine], is_name: fn(&str) -> bool) -> Option<Vec<PlainLine>> {
    let splits = Vec::from_iter(lines.iter().map(|line| split_line(line, is_name)));

    let mut families = Vec::new();
    for split in splits.iter().flatten() {
        if !families.contains(&&split.family) {
            families.push(&split.family);
        }
    }

    families.into_iter().take(MAX_SERVERS).find_map(|family| {
        let mut all = Vec::new();
        let mut split_lines = Vec::new();
        for (line, split) in lines.iter().zip(&splits) {
            if let Some(split) = split.as_ref().filter(|split| split.family == *family) {
                all.extend_from_slice(&split.parts);
                split_lines.push(line.number);
            } else {
                all.push(line.clone());
            }
        }

        let fits = all.len() <= MAX_LINES && are_one_cluster(&all, &split_lines, family.as_ref());
        fits.then_some(all)
    })
}

/// Like [`split`], for names such as `A` and `n1`. Other lines stay as they are.
pub(super) fn split_plain(lines: Vec<PlainLine>) -> Vec<PlainLine> {
    split(&lines, is_plain_name).unwrap_or(lines)
}

/// The place and the family of each name that stands before a bracket.
fn names_in(line: &str, is_name: fn(&str) -> bool) -> Vec<(usize, Option<Family>)> {
    let mut names = Vec::new();
    let mut role_start = None;
    for token in tokens(line) {
        let start = token.start();
        let end = line.floor_char_boundary(start + MAX_LABEL_BYTES);
        let is_joiner = token.text.len() > 1 && words::is_joiner(token.text);
        if token.text.starts_with(char::is_alphabetic)
            && !is_joiner
            && let Some(found) = split_label(&line[start..end])
            && found.mark.is_none()
            && found.rest.trim_start().starts_with('[')
            && is_name(&found.label)
        {
            names.push((role_start.unwrap_or(start), family(&found.label)));
        }

        // In `Leader S1 [1]`, the role is part of the name.
        role_start = (token.inside().is_none() && words::is_role(token.text)).then_some(start);
    }
    names
}

/// Takes the first family with several names, so `Part A [2] Part B [3]` has no servers A and B. `None` unless several of the
/// lists are logs; `S1 [index 3]` is none.
fn split_line(line: &PlainLine, is_name: fn(&str) -> bool) -> Option<SplitLine> {
    let names = names_in(&line.text, is_name);
    let (family, starts) = names.iter().find_map(|(_, family)| {
        let alike = names.iter().filter(|(_, other)| other == family);
        let starts = Vec::from_iter(alike.map(|(start, _)| *start));
        (starts.len() > 1).then(|| (family.clone(), starts))
    })?;

    let number = line.number;
    let parts = split_before(starts, &line.text, true).into_iter();
    let parts = Vec::from_iter(parts.map(|text| PlainLine { number, text }));

    let mut logs = RowStyle::NAMED_ENTRIES.read(&parts);
    logs.retain(|row| row.has_log() || row.is_down || row.problem.is_some());
    let are_servers = logs.len() > 1 && !logs.iter().all(may_be_entry);
    are_servers.then_some(SplitLine { family, parts })
}

/// `add[1] mov[1] jmp[2]` is rather one log with its commands.
fn may_be_entry(row: &TypedRow) -> bool {
    let name = row.name();
    row.entries.len() == 1 && name.starts_with(char::is_lowercase) && !is_plain_name(name)
}

/// The rows that are neither text nor a heading.
pub(super) fn rows_of_servers(lines: &[PlainLine]) -> Vec<TypedRow> {
    let mut table = TypedTable::new(RowStyle::of(lines).read(lines));
    // The reader asks any question about these numbers later.
    let _ = names::take_numbers(&mut table);
    roles::leave_out_text(&mut table);

    let is_heading =
        |row: &TypedRow| row.counts_up() && (row.label.is_none() || words::has_index(row.name()));
    table.rows.retain(|row| !is_heading(row));
    table.rows
}

/// `true` if no name occurs twice, and the servers on other lines have names of this family, or roles. A name without a log
/// before the lists would own them, as in `S1 X[T1] Y[T2]`.
fn are_one_cluster(lines: &[PlainLine], split_lines: &[usize], family: Option<&Family>) -> bool {
    let rows = rows_of_servers(lines);
    let mut names = Vec::new();
    for row in &rows {
        let is_split = split_lines.contains(&row.line);
        if is_split && row.is_void() {
            return false;
        }
        if words::has_role(row.name()) || row.leads_followers(family) {
            continue;
        }
        let is_alike = row.label.is_some() && row.family().as_ref() == family;
        if !(is_split || is_alike) || names.contains(&row.name()) {
            return false;
        }
        names.push(row.name());
    }
    true
}
