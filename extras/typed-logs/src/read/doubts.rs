//! Asks about the rows that are neither clearly logs nor clearly text.

use itertools::join;

use super::label::Family;
use super::note::ReadingNote;
use super::pieces::{Shape, named_number};
use super::problem::{ChoiceLabel, LogsProblem, ReadingError};
use super::roles::{LabelRole, Survey};
use super::row::TypedRow;
use super::table::{Rewrite, TypedTable};
use super::text::quote;
use super::words;

const AS_LOG: Rewrite<'_> = (ChoiceLabel::Log, &TypedTable::name_rows);

/// Asks about rows without a name, and about names that are unlike the others.
pub(super) fn check_labelled(table: &mut TypedTable) -> Result<(), ReadingError> {
    mark_lone_assignments(table);
    let survey = Survey::of(&table.rows);
    let logs = || table.rows.iter().filter(|row| !row.entries.is_empty());

    // A dash is punctuation only if every log has one. Otherwise it is an empty cell.
    if let Some(row) = logs().find(|row| row.has_dash)
        && logs().any(|row| !row.has_dash && !row.text.contains(':'))
    {
        return Err(LogsProblem::Hole.at(row.line));
    }

    if let Some(row) = table.rows.iter().find(|row| has_bare_word_as_label(row))
        && logs().all(|row| row.label.is_none())
    {
        return Err(LogsProblem::NotATerm(row.name().to_owned()).at(row.line));
    }

    for (place, row) in table.rows.iter().enumerate() {
        match survey.role(row) {
            LabelRole::Missing if !row.entries.is_empty() => ask_about_row(table, place)?,
            LabelRole::Outsider if !row.has_brackets => ask_about_row(table, place)?,
            _ if row.may_be_remark || is_only_crash(row) => ask_about_row(table, place)?,
            LabelRole::Free if may_be_caption(table, place) => ask_about_row(table, place)?,
            LabelRole::Free if !may_be_no_server(table, place) => {}
            LabelRole::Outsider | LabelRole::Free => {
                table
                    .notes
                    .push(ReadingNote::Server(row.line, quote(row.name())));
            }
            LabelRole::Missing | LabelRole::Member | LabelRole::Variable => {}
        }
    }
    Ok(())
}

fn mark_lone_assignments(table: &mut TypedTable) {
    let is_log = |row: &&TypedRow| row.has_log() && !row.assigns_value();
    let logs = Vec::from_iter(table.rows.iter().filter(is_log));
    if !logs.is_empty() && !logs.iter().any(|log| log.assigns()) {
        table.change_rows(&|row| row.may_be_remark = row.assigns_value());
    }
}

/// `After crash:` is a caption, and `crashed Carol:` a server. Neither is the name of a server that is up.
fn is_only_crash(row: &TypedRow) -> bool {
    row.is_void() && !row.has_only_words() && words::mentions_down(row.name())
}

fn has_bare_word_as_label(row: &TypedRow) -> bool {
    let is_bare = row.label.is_some() && !row.has_marked_label;
    is_bare && row.server_number().is_none() && row.last.is_none()
}

/// `true` for `Case 1:` above servers with other names.
fn may_be_caption(table: &TypedTable, place: usize) -> bool {
    let row = &table.rows[place];
    let is_server = |family: Family| family.names_servers() || words::has_role(row.name());
    let has_other_id =
        row.name().contains(' ') && row.family().is_some_and(|family| !is_server(family));
    place == 0 && table.rows.len() > 1 && row.is_void() && has_other_id
}

/// A first row with a free name could be a caption or a heading, and a single number of its own could be anything.
fn may_be_no_server(table: &TypedTable, place: usize) -> bool {
    let row = &table.rows[place];
    let terms = row.terms();
    let sharers = table
        .rows
        .iter()
        .filter(|other| other.terms().starts_with(&terms));
    let is_alone = sharers.count() == 1 && table.rows.len() > 2;
    let may_head =
        place == 0 && (row.is_void() || (is_alone && terms.len() > 2 && row.counts_up()));
    !row.is_named_like_server() && (may_head || (is_alone && terms.len() == 1))
}

fn ask_about_row(table: &TypedTable, place: usize) -> Result<(), ReadingError> {
    let row = &table.rows[place];
    let as_server = |table: &mut TypedTable| table.rows[place].has_brackets = true;
    let as_heading = |table: &mut TypedTable| table.remove_heading(place);
    let leave_out = |table: &mut TypedTable| _ = table.rows.remove(place);
    let join = |table: &mut TypedTable| {
        let entries = table.rows.remove(place).entries;
        table.rows[place - 1].entries.extend(entries);
    };

    let (question, as_log): (_, Rewrite<'_>) = match &row.label {
        Some(name) => (
            LogsProblem::OtherName(quote(name)),
            (ChoiceLabel::Log, &as_server),
        ),
        None => (LogsProblem::MissingName, AS_LOG),
    };
    let mut rewrites = vec![as_log];
    if row.label.is_none() && place > 0 && table.rows[place - 1].line < row.line {
        rewrites.push((ChoiceLabel::Continuation, &join));
    }
    if !table.has_indices && row.counts_up() && row.entries.len() > 1 {
        rewrites.push((ChoiceLabel::Heading, &as_heading));
    }
    rewrites.push((ChoiceLabel::LeaveOut, &leave_out));

    table.ask(question.at(row.line), &rewrites)
}

/// Asks about blank lines.
pub(super) fn check_unlabelled(table: &TypedTable) -> Result<(), ReadingError> {
    if table.is_one_line() {
        return Ok(());
    }
    if let Some(blank) = table.rows.iter().find(|row| row.is_blank()) {
        let ignore = |table: &mut TypedTable| table.rows.retain(|row| !row.is_blank());
        return table.ask(
            LogsProblem::BlankLine.at(blank.line),
            &[
                (ChoiceLabel::EmptyLog, &TypedTable::name_rows),
                (ChoiceLabel::Spacing, &ignore),
            ],
        );
    }
    Ok(())
}

pub(super) fn check_strays(table: &TypedTable) -> Result<(), ReadingError> {
    let Some(row) = table.rows.iter().find(|row| row.with_strays.is_some()) else {
        return Ok(());
    };

    let kept = join(row.entries.iter().map(|entry| &entry.typed), " ");
    table.ask(
        LogsProblem::StrayNumbers(quote(&kept)).at(row.line),
        &[
            (ChoiceLabel::LeaveOutOthers, &|table| {
                table.change_rows(&|row| row.with_strays = None)
            }),
            (ChoiceLabel::Entries, &|table| {
                table.change_rows(&take_strays_as_entries)
            }),
        ],
    )
}

fn take_strays_as_entries(row: &mut TypedRow) {
    match row.with_strays.take() {
        Some(all) if all.iter().all(|entry| entry.numbers.len() > 1) => row.entries = all,
        Some(all) if all.iter().all(|entry| entry.numbers.len() == 1) => row.entries = all,
        Some(all) => row.set_terms(all.into_iter().flat_map(|entry| entry.numbers)),
        None => {}
    }
}

/// Refuses a text whose entries have only indices or commands, such as `[index 0, command 0]`.
pub(super) fn check_terms_exist(table: &TypedTable) -> Result<(), ReadingError> {
    let without_terms = table.rows.iter().find(|row| {
        let pairs = row.ignored.iter().filter(|remark| is_key_and_value(remark));
        let has_only_pairs = !row.has_log() && !row.is_down && pairs.count() > 1;
        (has_only_pairs || row.ignored.iter().any(|remark| is_index_or_command(remark)))
            && !words::mentions_term(&row.text)
    });
    if let Some(row) = without_terms
        && !table.rows.iter().any(may_have_term)
    {
        return Err(LogsProblem::MissingTerms.at(row.line));
    }
    Ok(())
}

fn is_key_and_value(remark: &str) -> bool {
    named_number(remark).is_some_and(|(key, _)| key.contains(':') && !words::takes_number(key))
}

fn is_index_or_command(remark: &str) -> bool {
    let is_index = words::has_index(remark) && remark.contains(char::is_numeric);
    is_index || (remark.contains(['=', '←']) && !words::is_variable(remark))
}

fn may_have_term(row: &TypedRow) -> bool {
    let entries = row.with_strays.as_ref().unwrap_or(&row.entries);
    row.last.is_some()
        || row.problem.is_some()
        || entries
            .iter()
            .any(|entry| entry.word_before().is_none_or(words::takes_no_number))
}

/// Refuses a row whose ignored text may say that the log is longer than its entries.
pub(super) fn check_ends(table: &TypedTable) -> Result<(), ReadingError> {
    let has_only_ends = table.rows.iter().all(|row| row.entries.len() <= 1);
    for row in table.rows.iter().filter(|row| !row.entries.is_empty()) {
        let mut fields = row.ignored.iter().filter_map(|remark| named_number(remark));
        let index = fields
            .find(|(name, _)| words::is_last_index(name) || has_only_ends && words::is_index(name));
        let may_be_longer = match index {
            Some((_, index)) => index.saturating_sub(row.entries.len() as u64) >= table.first_index,
            None => has_only_ends && !table.has_indices && may_be_last_entry(row, table),
        };
        if may_be_longer {
            return Err(LogsProblem::BadLastEntry.at(row.line));
        }
    }
    Ok(())
}

/// `true` for `last_log T3`, and for an id such as `T3-N1-4`, whose further numbers are no command.
fn may_be_last_entry(row: &TypedRow, table: &TypedTable) -> bool {
    let entry = &row.entries[0];
    let words = words::split(&entry.command);
    let numbers = words
        .iter()
        .filter(|word| word.contains(char::is_numeric))
        .count();

    // First entries of the same term would have the same command.
    let mut all = table.rows.iter().flat_map(|other| &other.entries);
    let differs = all.any(|other| other.numbers == entry.numbers && other.command != entry.command);
    let is_id = !entry.command.contains(['=', '←', '<'])
        && (numbers > 0 && differs || numbers > 1 && entry.shape == Shape::Bare);
    is_id || row.ignored.iter().any(|remark| words::is_log_end(remark))
}

pub(super) fn check_words(table: &TypedTable) -> Result<(), ReadingError> {
    let Some(place) = table.rows.iter().position(TypedRow::has_only_words) else {
        return Ok(());
    };
    let row = &table.rows[place];
    table.ask(
        LogsProblem::WordsForLog(quote(&join(&row.ignored, " "))).at(row.line),
        &[
            (ChoiceLabel::EmptyLog, &|table| {
                table.rows[place].says_empty = true
            }),
            (ChoiceLabel::Down, &|table| table.rows[place].is_down = true),
            (ChoiceLabel::LeaveOut, &|table| _ = table.rows.remove(place)),
        ],
    )
}
