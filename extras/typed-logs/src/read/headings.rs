//! Finds the rows that give the indices.

use super::problem::{ChoiceLabel, LogsProblem, ReadingError};
use super::roles::{LabelRole, Survey};
use super::row::TypedRow;
use super::table::TypedTable;
use super::words;

/// Takes the rows whose label or remark says that they are indices. Each log may have its own.
pub(super) fn take_named(table: &mut TypedTable) -> Result<(), ReadingError> {
    while let Some(place) = table.rows.iter().position(is_named) {
        let heading = &table.rows[place];
        // Only an empty column, or one with words, may lack its index.
        let has_hole = heading.problem == Some(LogsProblem::Hole);
        if has_hole && table.rows.iter().any(fills_every_cell) {
            return Err(LogsProblem::HeadingHole.at(heading.line));
        }
        if !heading.counts_up() || (table.has_indices && heading.terms()[0] != table.first_index) {
            return Err(LogsProblem::BadHeading.at(heading.line));
        }
        take(table, place)?;
    }
    Ok(())
}

/// `true` if the heading may have lost its first indices, so that the others stand above the wrong entries. A log is then
/// too long for it, and the heading has something else in their place, or lacks just the numbers from 1.
fn lacks_beginning(heading: &TypedRow, table: &TypedTable) -> bool {
    let first = heading.terms()[0];
    let longest = table.rows.iter().map(|row| row.entries.len()).max();
    let overhang = (longest.unwrap_or_default() - heading.entries.len()) as u64;
    let has_other_cell = heading.words > 0 || heading.with_strays.is_some();
    let has_lost_name = heading.label.is_some() && heading.name().chars().count() == 1;
    first > 1 && overhang > 0 && (first == overhang + 1 || has_other_cell || has_lost_name)
}

fn is_named(row: &TypedRow) -> bool {
    let name = row.name();
    let heads_names = words::is_server(name) || (words::is_log(name) && row.has_cells());
    let is_corner = heads_names && row.entries.len() > 1 && row.counts_up();
    let says_index = |word: &String| words::has_index(word) && !word.contains(char::is_numeric);
    let has_remark = row.family().is_none() && row.ignored.iter().any(says_index);
    let is_row_of_numbers =
        !row.entries.is_empty() && row.words < 2 && row.server_number().is_none();
    is_row_of_numbers && (words::has_index(name) || is_corner || has_remark)
}

/// Takes a first row that counts up if its label is unlike the others, and asks if the labels do not decide.
pub(super) fn take_first_row(table: &mut TypedTable) -> Result<(), ReadingError> {
    let [first, others @ ..] = &table.rows[..] else {
        return Ok(());
    };
    if table.has_indices || others.is_empty() || !first.counts_up() {
        return Ok(());
    }

    let terms = first.terms();
    let spans_all = others.iter().all(|row| row.entries.len() <= terms.len());
    let can_be_heading =
        spans_all && terms.len() > 1 && !first.has_brackets && !first.is_named_like_server();
    // In a leader's log, all other logs would be its beginnings.
    let is_leading = others.iter().all(|row| terms.starts_with(&row.terms()));
    let is_likely = (terms.len() > 2 || terms[0] > 9) && !is_leading;

    let is_alike = |row: &TypedRow| {
        !row.is_named_like_server()
            && !row.has_cells()
            && row.has_marked_label == first.has_marked_label
    };
    let is_unclear = match Survey::of(&table.rows).role(first) {
        LabelRole::Missing if others.iter().all(|row| row.label.is_some()) => {
            return take(table, 0);
        }
        LabelRole::Outsider if can_be_heading && is_likely => return take(table, 0),
        LabelRole::Outsider => true,
        LabelRole::Missing => is_likely && !table.has_labels() && !table.is_one_line(),
        // The corner of a table can have any word, in any language.
        LabelRole::Free if !first.text.contains([':', '=']) => {
            is_likely || first.text.contains([',', ';', '|'])
        }
        LabelRole::Free => is_likely && !others.iter().all(is_alike),
        LabelRole::Member | LabelRole::Variable => false,
    };

    if can_be_heading && is_unclear {
        return table.ask(
            LogsProblem::HeadingOrLog.at(first.line),
            &[
                (ChoiceLabel::Heading, &|table| table.remove_heading(0)),
                (ChoiceLabel::Log, &|table| table.rows[0].has_brackets = true),
            ],
        );
    }
    Ok(())
}

/// Refuses a log that leaves a column under the heading empty.
fn take(table: &mut TypedTable, place: usize) -> Result<(), ReadingError> {
    let heading = table.rows[place].clone();
    if lacks_beginning(&heading, table) {
        return Err(LogsProblem::HeadingHole.at(heading.line));
    }

    let column = distances(&heading).into_iter().max().unwrap_or_default();
    if let Some(row) = table.rows.iter().find(|row| skips_column(row, column)) {
        return Err(LogsProblem::Hole.at(row.line));
    }
    table.remove_heading(place);
    let width = heading.entries.len();
    for row in &mut table.rows {
        // In a table, a column without an index may be something else.
        if heading.has_cells() && row.entries.len() > width && row.with_strays.is_none() {
            row.with_strays = Some(row.entries.clone());
            row.entries.truncate(width);
        }
    }
    Ok(())
}

/// The number of letters from each entry to the next.
fn distances(row: &TypedRow) -> Vec<usize> {
    let pairs = row.entries.windows(2);
    pairs
        .map(|pair| pair[1].end.saturating_sub(pair[0].end))
        .collect()
}

fn skips_column(row: &TypedRow, column: usize) -> bool {
    let distances = distances(row);
    let are_short = row.entries.iter().all(|entry| entry.typed.len() <= 2);
    let is_aligned =
        are_short && row.ignored.is_empty() && !row.has_cells() && distances.contains(&column);
    is_aligned && column > 0 && distances.iter().any(|&distance| distance >= 2 * column)
}

fn fills_every_cell(row: &TypedRow) -> bool {
    !row.entries.is_empty() && row.problem.is_none() && row.ignored.is_empty() && !row.is_down
}
