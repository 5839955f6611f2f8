//! Decides which numbers in the logs are the terms.

use itertools::join;

use super::note::ReadingNote;
use super::pieces::{Shape, TypedEntry};
use super::problem::{ChoiceLabel, LogsProblem, ReadingError};
use super::row::{TypedRow, counts_up};
use super::table::{Rewrite, TypedTable};
use super::text::quote;
use super::{indexed, words};

/// Leaves one number in each entry: its term.
pub(super) fn take_terms(table: &mut TypedTable) -> Result<(), ReadingError> {
    take_placeholders(table);
    check_counting(table)?;
    take_single_groups(table)?;
    take_pairs(table)?;
    check_digits(table)?;
    check_zeros(table)
}

pub(super) fn entries(table: &TypedTable) -> impl Iterator<Item = &TypedEntry> + Clone {
    table.rows.iter().flat_map(|row| &row.entries)
}

/// Many programs keep an entry of term 0 without a command before the first one. It shows which field is the command.
pub(super) fn take_placeholders(table: &mut TypedTable) {
    let is_placeholder = |entry: &TypedEntry| {
        entry.nil_place.is_some() && entry.numbers.iter().all(|&number| number == 0)
    };
    let mut firsts = table.rows.iter().filter_map(|row| row.entries.first());
    let Some(model) = firsts.clone().next().cloned() else {
        return;
    };
    if !firsts.all(is_placeholder) {
        return;
    }

    table.first_index = table.first_index.max(1);
    table.change_rows(&|row| {
        if row.entries.is_empty() {
            return;
        }
        row.ignored.push(row.entries.remove(0).typed);
        row.says_empty = true;

        for entry in &mut row.entries {
            if let Some(place) = model.nil_place
                && entry.numbers.len() > model.numbers.len()
            {
                entry.command = entry.numbers.remove(place).to_string();
            }
        }
    });
}

/// In `[1:x] [2:y] [3:z]` and in `[1][2][3] (term 2)`, the numbers may be indices.
fn check_counting(table: &TypedTable) -> Result<(), ReadingError> {
    let mut remarks = table.rows.iter().flat_map(|row| &row.ignored);
    let has_term_beside = remarks.any(|remark| words::mentions_term(remark));
    let may_be_index = |entry: &TypedEntry| {
        entry.numbers.len() == 1
            && (has_term_beside || !entry.command.is_empty())
            && entry.shape != Shape::Named
            && indexed::stated_terms(&entry.typed) != entry.numbers
    };
    let counts = |row: &TypedRow| (1..).zip(row.terms()).all(|(index, term)| index == term);
    let is_long = table.rows.iter().any(|row| row.entries.len() > 2);
    if is_long
        && !table.has_indices
        && entries(table).all(may_be_index)
        && table.rows.iter().all(counts)
    {
        return table.ask(
            LogsProblem::IndicesOrTerms,
            &[(ChoiceLabel::Terms, &name_terms)],
        );
    }
    Ok(())
}

fn name_terms(table: &mut TypedTable) {
    for entry in table.entries_mut() {
        entry.shape = Shape::Named;
    }
}

/// If no row has more than one group of numbers, a group can be a log, an entry, or the last entry of a longer log.
fn take_single_groups(table: &mut TypedTable) -> Result<(), ReadingError> {
    let is_plain = |entry: &TypedEntry| entry.command.is_empty() && !entry.states_term();
    if table.rows.iter().any(|row| row.entries.len() > 1) || !entries(table).all(is_plain) {
        return Ok(());
    }

    if entries(table).any(|entry| entry.numbers.len() != 2) {
        take_as_logs(table);
        return Ok(());
    }

    let is_first =
        |place: usize| entries(table).all(|entry| entry.numbers[place] == table.first_index);
    let is_dotted =
        entries(table).all(|entry| entry.shape == Shape::Bare && entry.typed.contains(['.', ':']));
    let are_entries = if is_dotted {
        is_first(0) || is_first(1)
    } else {
        is_first(0) && is_first(1)
    };
    if are_entries || table.has_indices {
        return Ok(());
    }

    table.ask(
        LogsProblem::OnePairEach,
        &[
            (ChoiceLabel::LastTermAndIndex, &|table| {
                take_as_last_entries(table, 0)
            }),
            (ChoiceLabel::LastIndexAndTerm, &|table| {
                take_as_last_entries(table, 1)
            }),
            (ChoiceLabel::TwoEntries, &take_as_logs),
        ],
    )
}

fn take_as_logs(table: &mut TypedTable) {
    for row in &mut table.rows {
        if let Some(entry) = row.entries.pop_if(|entry| entry.numbers.len() > 1) {
            row.set_terms(entry.numbers);
        }
    }
}

/// `term` is the position of the term in each pair: 0 or 1.
fn take_as_last_entries(table: &mut TypedTable, term: usize) {
    table.change_rows(&|row| {
        if let Some(pair) = row.entries.pop() {
            row.last = Some((pair.numbers[term], pair.numbers[1 - term]));
        }
    });
}

/// The first index, if the numbers at this place of all pairs can be indices.
pub(super) fn first_index(table: &TypedTable, place: usize) -> Option<u64> {
    let first = entries(table).next()?.numbers[place];
    let fits = |row: &TypedRow| {
        let numbers = Vec::from_iter(row.entries.iter().map(|entry| entry.numbers[place]));
        numbers.first().is_none_or(|&number| number == first) && counts_up(&numbers)
    };
    let fits_heading = !table.has_indices || first == table.first_index;
    (fits_heading && table.rows.iter().all(fits)).then_some(first)
}

fn take_pairs(table: &mut TypedTable) -> Result<(), ReadingError> {
    let is_pair = |entry: &TypedEntry| entry.numbers.len() > 1;
    let last_pair = |row: &TypedRow| row.entries.iter().rfind(|entry| is_pair(entry)).cloned();
    let Some((pair, line)) = table
        .rows
        .iter()
        .find_map(|row| Some((last_pair(row)?, row.line)))
    else {
        return Ok(());
    };

    if pair.typed.starts_with('[') {
        // Alone in its line, `[1,1]` looked like a list of two entries.
        table.change_rows(&|row| {
            if row.has_brackets && row.entries.len() == 2 && !row.entries.iter().any(is_pair) {
                row.entries = vec![TypedEntry {
                    numbers: row.terms(),
                    ..TypedEntry::of(0)
                }];
            }
        });
    }
    if !entries(table).all(is_pair) {
        let (entry, line) = damaged_pair(table).unwrap_or((&pair, line));
        return Err(LogsProblem::NotATerm(entry.typed.clone()).at(line));
    }

    let are_equal = entries(table).all(|entry| entry.numbers[0] == entry.numbers[1]);
    let term = match (first_index(table, 0), first_index(table, 1)) {
        (None, Some(_)) => 0,
        (Some(_), Some(_)) if are_equal || pair.states_term() => 0,
        (Some(_), None) if !pair.states_term() => 1,
        _ => {
            return table.ask(
                LogsProblem::Pairs,
                &[
                    (ChoiceLabel::FirstNumber, &|table| keep_terms(table, 0)),
                    (ChoiceLabel::SecondNumber, &|table| keep_terms(table, 1)),
                ],
            );
        }
    };

    if term == 0 && counts_commands(table, &pair) {
        table.change_rows(&|row| {
            for entry in &mut row.entries {
                entry.command = join(entry.numbers.split_off(1), " ");
            }
        });
    } else {
        keep_terms(table, term);
    }
    table
        .notes
        .push(ReadingNote::Pair(quote(&pair.typed), pair.numbers[term]));
    Ok(())
}

/// The only entry among pairs that has something else for its second number, with its line.
fn damaged_pair(table: &TypedTable) -> Option<(&TypedEntry, usize)> {
    let mut singles = Vec::new();
    for row in &table.rows {
        let entries = row.entries.iter().filter(|entry| entry.numbers.len() == 1);
        singles.extend(entries.map(|entry| (entry, row.line)));
    }

    match singles[..] {
        [(entry, line)] if !entry.command.is_empty() => Some((entry, line)),
        _ => None,
    }
}

/// Testers often number their commands, so in `{1 101} {1 102}` only a name or a heading would prove an index.
fn counts_commands(table: &TypedTable, pair: &TypedEntry) -> bool {
    let first = first_index(table, 1).unwrap_or_default();
    let is_struct = pair.typed.starts_with('{');
    let is_unproven = !pair.states_term() && !table.has_indices && pair.command.is_empty();
    is_unproven && (first >= 100 || (is_struct && first > 1))
}

/// Reduces each pair to the number at position `term`. The other number is its index, or else its command.
pub(super) fn keep_terms(table: &mut TypedTable, term: usize) {
    let first = first_index(table, 1 - term);
    if let Some(first) = first {
        table.first_index = first;
        table.has_indices = true;
    }

    for entry in table.entries_mut() {
        if first.is_none() && entry.command.is_empty() {
            entry.command = entry.numbers[1 - term].to_string();
        }
        entry.numbers = vec![entry.numbers[term]];
    }
}

/// Asks about logs that may lack their spaces, such as `112`.
fn check_digits(table: &TypedTable) -> Result<(), ReadingError> {
    let Some(row) = table.rows.iter().find(|row| row.terms().first() > Some(&9)) else {
        return Ok(());
    };
    if row.has_brackets || !table.rows.iter().all(may_be_digits) {
        return Ok(());
    }

    let rewrites: [Rewrite<'_>; 2] = [
        (ChoiceLabel::Digits, &|table| {
            table.change_rows(&split_into_digits)
        }),
        (ChoiceLabel::Term, &|table| {
            table.change_rows(&|row| row.has_brackets = true)
        }),
    ];
    let can_be_terms = table.rows.iter().all(|row| row.check_limits().is_ok());
    let question = LogsProblem::DigitsOrTerm(row.terms()[0]).at(row.line);
    table.ask(question, &rewrites[..1 + usize::from(can_be_terms)])
}

fn may_be_digits(row: &TypedRow) -> bool {
    match row.terms()[..] {
        [] => true,
        [number] => number < u64::MAX && !number.to_string().contains('0'),
        _ => false,
    }
}

fn split_into_digits(row: &mut TypedRow) {
    let digits = join(row.terms(), "");
    row.set_terms(digits.bytes().map(|digit| u64::from(digit - b'0')));
}

fn check_zeros(table: &TypedTable) -> Result<(), ReadingError> {
    if let Some(row) = table.rows.iter().find(|row| row.terms().contains(&0)) {
        table.ask(
            LogsProblem::TermZero.at(row.line),
            &[
                (ChoiceLabel::NoEntry, &leave_out_zeros),
                (ChoiceLabel::RaiseTerms, &raise_terms),
            ],
        )?;
    }

    if table.first_index == 0 {
        table.ask(
            LogsProblem::IndexZero,
            &[(ChoiceLabel::RaiseIndices, &|table| table.first_index = 1)],
        )?;
    }
    Ok(())
}

fn leave_out_zeros(table: &mut TypedTable) {
    if table.rows.iter().all(|row| row.terms().first() == Some(&0)) {
        table.first_index = table.first_index.max(1);
    }
    table.change_rows(&|row| {
        row.says_empty = row.has_log();
        row.entries.retain(|entry| entry.numbers != [0]);
    });
}

fn raise_terms(table: &mut TypedTable) {
    for entry in table.entries_mut() {
        entry.numbers[0] = entry.numbers[0].saturating_add(1);
    }
}
