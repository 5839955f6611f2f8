//! Refuses logs that begin at different indices, as they do after snapshots. The answers compare entries by their
//! positions, so they would be about other logs.

use super::note::ReadingNote;
use super::numbers::{entries, first_index, keep_terms};
use super::pieces::{TypedEntry, named_number};
use super::problem::{ChoiceLabel, LogsProblem, ReadingError};
use super::row::{TypedRow, counts_up};
use super::table::TypedTable;
use super::text::quote;
use super::{marks, words};

/// The place of each row that shows a log, with the index of its first entry.
type FirstIndices = Vec<(usize, u64)>;

pub(super) fn check(table: &TypedTable) -> Result<(), ReadingError> {
    let starts = by_pairs(table)
        .or_else(|| by_entry_names(table))
        .unwrap_or_else(|| by_remarks(table));
    let Some(&[(one, first), (other, second)]) =
        starts.windows(2).find(|pair| pair[0].1 != pair[1].1)
    else {
        return Ok(());
    };

    if let Some(entry) = table.rows[other].entries.first()
        && may_count_commands(table)
    {
        let mut only_terms = table.clone();
        keep_terms(&mut only_terms, 0);
        let question = LogsProblem::CommandOrIndex(entry.numbers[1], quote(&entry.typed));
        let choices = vec![only_terms.choice(ChoiceLabel::Command)];
        return Err(question.at(table.rows[other].line).with_choices(choices));
    }

    let problem = LogsProblem::TwoStarts(table.name_of(one), first, table.name_of(other), second);
    Err(problem.at(table.rows[other].line))
}

/// `true` for `1:40 1:41` beside `2:42`: only their counting suggests that the second numbers are indices.
fn may_count_commands(table: &TypedTable) -> bool {
    let is_bare_pair = |entry: &TypedEntry| {
        entry.numbers.len() == 2 && entry.command.is_empty() && !entry.states_term()
    };
    let states_start = |row: &TypedRow| stated_for(row, table).is_some();
    entries(table).all(is_bare_pair)
        && !table.rows.iter().any(states_start)
        && counted(table, &|entry| Some(entry.numbers[1])).is_some()
}

/// `None` unless each entry has such an index, and those of each row count up.
fn counted(table: &TypedTable, index: &dyn Fn(&TypedEntry) -> Option<u64>) -> Option<FirstIndices> {
    let mut starts = FirstIndices::new();
    for (place, row) in table.rows.iter().enumerate() {
        let indices: Vec<u64> = row.entries.iter().map(index).collect::<Option<_>>()?;
        if !counts_up(&indices) {
            return None;
        }
        if let Some(first) = indices.first().copied().or_else(|| stated_for(row, table)) {
            starts.push((place, first));
        }
    }
    table
        .rows
        .iter()
        .any(|row| row.entries.len() > 1)
        .then_some(starts)
}

/// `(21,3) (22,3)` beside `(23,3)`.
fn by_pairs(table: &TypedTable) -> Option<FirstIndices> {
    // The numbers that count up in `{1 101} {1 102}` are commands.
    let may_have_index = |entry: &TypedEntry| {
        entry.numbers.len() > 1 && (entry.states_term() || !entry.typed.starts_with('{'))
    };
    if !entries(table).all(may_have_index) {
        return None;
    }

    let common = (0..2).find(|&place| first_index(table, place).is_some());
    let mut places = common.into_iter().chain([1, 0]);
    places.find_map(|place| counted(table, &|entry| Some(entry.numbers[place])))
}

/// `e21(T3) e22(T3)` beside `e23(T3)`.
fn by_entry_names(table: &TypedTable) -> Option<FirstIndices> {
    let starts = counted(table, &|entry| {
        let (name, index) = named_number(&entry.command)?;
        (words::names_entry(name) && !name.contains(['=', '←'])).then_some(index)
    })?;

    // From `e1` on, the numbers may only tell the entries apart.
    starts
        .iter()
        .all(|&(_, first)| first > table.first_index)
        .then_some(starts)
}

/// `lastIncludedIndex=20` beside `lastIncludedIndex=23`, or beside a row without a snapshot.
fn by_remarks(table: &TypedTable) -> FirstIndices {
    let rows = table.rows.iter().enumerate();
    rows.filter(|(_, row)| row.last.is_none() && (row.has_log() || !row.is_down))
        .map(|(place, row)| {
            (
                place,
                stated_for(row, table)
                    .unwrap_or_default()
                    .max(table.first_index),
            )
        })
        .collect()
}

/// The first index according to the row's remarks, or to a line of text that begins with its name.
fn stated_for(row: &TypedRow, table: &TypedTable) -> Option<u64> {
    let mut texts = row.ignored.clone();
    // In `snapshot 20 | 3 3`, the number has become an entry.
    let numbers = row.with_strays.as_ref().unwrap_or(&row.entries);
    for entry in numbers.iter().filter(|entry| entry.word_before().is_some()) {
        let after = entry.word_after.as_deref().unwrap_or_default();
        texts.push(format!("{} {} {after}", entry.before, entry.typed));
    }
    for note in &table.notes {
        if let ReadingNote::Line(_, text) = note
            && let Some(rest) = text.strip_prefix(&format!("{} ", row.name()))
        {
            texts.push(rest.to_owned());
        }
    }
    texts
        .iter()
        .find_map(|text| stated_in(text, row.entries.len()))
}

/// Reads `snapshot up to index 20`, `firstIndex=21`, or `indices 21-23` beside so many entries. A text that names no
/// snapshot must say nothing else.
fn stated_in(text: &str, entry_count: usize) -> Option<u64> {
    let (name, rest) = text.split_at(text.find(|c: char| c.is_ascii_digit())?);
    let numbers = Vec::from_iter(
        words::split(rest)
            .iter()
            .map_while(|word| word.parse::<u64>().ok()),
    );

    let is_no_index = name.to_lowercase().contains("term")
        || name.ends_with(" S")
        || marks::begins_with_time(rest);
    match numbers[..] {
        _ if is_no_index => None,
        [.., last] if words::names_snapshot(name) => last.checked_add(1),
        _ if !words::is_only_about_start(text) => None,
        [first, ..] if words::names_first_index(name) => Some(first),
        [first, last]
            if words::has_index(name)
                && first.checked_add(entry_count as u64) == last.checked_add(1) =>
        {
            Some(first)
        }
        _ => None,
    }
}
