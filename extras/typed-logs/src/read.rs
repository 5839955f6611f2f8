//! Turns a text into logs, step by step. [`read_table`] lists the steps.
//!
//! Each part of a text becomes a name, an entry or a [`ReadingNote`]. Text with two readings gets a question,
//! and so does ignored text that can change the answers.

mod clauses;
mod columns;
mod commands;
mod doubts;
mod down;
mod edit;
mod grid;
mod headings;
mod indexed;
mod label;
mod later_forms;
mod lone_values;
mod marks;
mod named_lists;
mod names;
mod note;
mod numbers;
mod output;
mod pieces;
mod prefix;
mod premise;
mod problem;
mod q_names;
mod ranges;
mod rivals;
mod roles;
mod row;
mod shared_rows;
mod starts;
mod style;
mod table;
mod term_lists;
mod text;
mod unknown_forms;
mod weight;
mod words;

use flotilla_logs::{GivenLog, Logs, MAX_SERVERS, Possibility};
use flotilla_raft::{NodeId, Term};

use self::clauses::SplitClauses;
pub use self::edit::Correction;
use self::lone_values::RivalServers;
pub use self::note::ReadingNote;
pub use self::premise::{ReadingPremise, say_possibility};
pub use self::problem::{ChoiceLabel, LogsProblem, OfferedReading, ReadingChoice, ReadingError};
use self::row::TypedRow;
use self::style::RowStyle;
use self::table::TypedTable;
use self::text::{PlainLine, plain_lines, quote, typed_lines};
use crate::TypedLogs;

/// The limit for one log, without a common beginning.
pub const MAX_ENTRIES: usize = 30;
/// In a run that proves an answer, each term takes a step.
const MAX_TERM: u64 = 99;
const MAX_FIRST_INDEX: u64 = 101;
/// The limit for a log that is given by its last entry. It takes a few bytes for each index.
const MAX_LAST_INDEX: u64 = 100_000;
const MAX_TEXT_BYTES: usize = 10_000;
/// Text around the logs may have more lines than there are servers, but not many more.
const MAX_LINES: usize = 200;

/// The logs in a text, and what became of the rest of it.
#[derive(Clone, Debug)]
pub struct Reading {
    pub logs: TypedLogs,
    pub notes: Vec<ReadingNote>,
    /// `None` if the logs say all that the text says, apart from roles.
    pub premise: Option<ReadingPremise>,
    /// The ignored text that can change the answers.
    weighty: Vec<String>,
}

impl Reading {
    /// Reads one log from each line, from each column of a table, or from each part between `/` or `;` of a single line.
    ///
    /// # Errors
    /// If the text has no reading, has several, exceeds a limit, or says more than the logs.
    pub fn of(text: &str) -> Result<Self, ReadingError> {
        if text.len() > MAX_TEXT_BYTES {
            return Err(LogsProblem::TooLong.into());
        }

        let reading = Self::in_any_form(text)
            .map_err(|error| output::offer_last_logs(text).unwrap_or(error))?;
        if reading.weighty.is_empty() {
            return Ok(reading);
        }

        let choice = ReadingChoice {
            label: ChoiceLabel::TheseLogs,
            text: reading.logs.to_string(),
        };
        let question = ReadingError::from(LogsProblem::ignored(reading.weighty));
        Err(question.with_choices(vec![choice]))
    }

    /// The notes that the premise does not replace.
    pub fn other_notes(&self) -> impl Iterator<Item = &ReadingNote> {
        self.notes
            .iter()
            .filter(|note| self.premise.is_none() || !note.leaves_out())
    }

    fn in_any_form(text: &str) -> Result<Self, ReadingError> {
        let lines = plain_lines(text, &mut |_| None);
        let Some(split) = clauses::split(text) else {
            return read_or_rewrite(lines, text);
        };

        let reading = read_or_rewrite(split.lines.clone(), text);
        let plain = without_clauses(&split, lines, text);
        let rivals = RivalServers {
            split: &split,
            without_clauses: Vec::from_iter(
                plain.iter().flat_map(|plain| table_of(&plain.logs).rows),
            ),
            text,
        };
        if let Some(plain) = plain
            && rivals.clauses_are_remarks(reading.as_ref().ok().map(|reading| &*reading.logs))
        {
            return Ok(plain);
        }

        let mut reading = reading?;
        let mut doubts = rivals.doubts();
        doubts.retain(|note| !reading.notes.contains(note));
        reading.notes.extend(doubts);
        Ok(reading)
    }
}

/// Reads the plain `lines`, if the `split` text may take a remark such as `X=1` for one more server.
fn without_clauses(split: &SplitClauses, lines: Vec<PlainLine>, text: &str) -> Option<Reading> {
    if split.values.is_empty() {
        return None;
    }
    let reading = read_or_rewrite(lines.clone(), text).ok()?;

    // A later form may take the words of another sentence for servers.
    let is_server = |row: &TypedRow| split.lists(row) || named_lists::is_plain_name(row.name());
    let has_servers = table_of(&reading.logs).rows.iter().all(is_server);
    (has_servers || read_lines(named_lists::split_plain(lines), text).is_ok()).then_some(reading)
}

/// Tries the later forms if the `lines` have no reading as they stand.
fn read_or_rewrite(lines: Vec<PlainLine>, text: &str) -> Result<Reading, ReadingError> {
    let lines = named_lists::split_plain(lines);
    let error = match read_lines(lines.clone(), text) {
        Ok(reading) => return Ok(reading),
        Err(error) => error,
    };

    let Some(rewritten) = later_forms::ALL.iter().find_map(|form| form(&lines)) else {
        return Err(error);
    };
    match read_lines(rewritten, text) {
        // A question still leads to an answer.
        Err(later) if error.is_question() && !later.is_question() => Err(error),
        result => result,
    }
}

/// Reads the plain `lines` of a `text`. The notes and errors quote the text.
fn read_lines(lines: Vec<PlainLine>, text: &str) -> Result<Reading, ReadingError> {
    let mut table = TypedTable::new(Vec::new());
    let typed = typed_lines(text);
    read_table(lines, &mut table)
        .and_then(|()| output::check_size(&table, &typed))
        .map_err(|error| error.explained(&table, text))?;

    let logs = logs_of(&table);
    let notes = note::all(&table, &logs, &typed);
    let premise = ReadingPremise::of(&table, &logs, &typed);
    Ok(Reading {
        logs: TypedLogs(logs),
        notes,
        premise,
        weighty: weight::weighty_pieces(&table, &typed),
    })
}

/// Fills the table with one row for each server, in the typed order, and one number for each entry. After an error, the
/// table has what was read until then.
fn read_table(lines: Vec<PlainLine>, table: &mut TypedTable) -> Result<(), ReadingError> {
    table.rows = read_rows(lines, &mut table.notes)?;
    names::take_numbers(table)?;
    headings::take_named(table)?;
    names::join_blocks(table);
    doubts::check_terms_exist(table)?;
    roles::leave_out_text(table);
    for row in &table.rows {
        if let Some(problem) = &row.problem {
            return Err(problem.clone().at(row.line));
        }
    }
    unknown_forms::check(table)?;
    headings::take_first_row(table)?;
    // The answer to any later question would drop the text that shows the first indices.
    starts::check(table)?;
    rivals::check(table, &|rival| {
        let mut rival = rival.clone();
        finish(&mut rival).ok()?;
        Possibility::of(&logs_of(&rival)).verdict()
    })?;

    finish(table)?;
    commands::check(table)
}

/// The steps after it is clear which numbers form the rows.
fn finish(table: &mut TypedTable) -> Result<(), ReadingError> {
    if table.has_labels() {
        doubts::check_labelled(table)?;
    } else {
        doubts::check_unlabelled(table)?;
    }
    // A label such as "term" says what the row has, and names no server.
    table.change_rows(&|row| _ = row.label.take_if(|label| words::is_about_rows(label)));
    table.name_rows();
    down::apply(table)?;
    check_size(table)?;
    doubts::check_strays(table)?;
    doubts::check_words(table)?;
    numbers::take_terms(table)?;
    doubts::check_ends(table)?;
    check_indices(table)?;
    names::check_numbering(table)
}

/// Reads each line on its own, after the columns of a table are arranged.
fn read_rows(
    mut lines: Vec<PlainLine>,
    notes: &mut Vec<ReadingNote>,
) -> Result<Vec<TypedRow>, ReadingError> {
    if lines.len() <= MAX_LINES {
        columns::arrange(&mut lines, notes)?;
        term_lists::take_as_logs(&mut lines, notes);
        lines = shared_rows::one_for_each_server(&lines);
    }
    // Each column of a wide table may have become a line.
    if lines.len() > MAX_LINES {
        return Err(LogsProblem::TooLong.into());
    }

    ranges::check(&lines)?;
    Ok(RowStyle::of(&lines).read(&lines))
}

fn check_size(table: &TypedTable) -> Result<(), ReadingError> {
    let left_out = table.notes.iter().find_map(|note| match note {
        ReadingNote::Line(line, text) => Some(LogsProblem::NotATerm(quote(text)).at(*line)),
        _ => None,
    });
    match table.rows.len() {
        0 => Err(left_out.unwrap_or_else(|| LogsProblem::Empty.into())),
        1..=MAX_SERVERS => Ok(()),
        count => Err(LogsProblem::TooManyServers(count).into()),
    }
}

fn check_indices(table: &TypedTable) -> Result<(), ReadingError> {
    for row in &table.rows {
        if row.has_ellipsis && !table.has_indices {
            return Err(LogsProblem::MissingHeading.at(row.line));
        }
        row.check_limits().map_err(|problem| problem.at(row.line))?;
        if row.last.is_some() && table.first_index > 1 {
            return Err(LogsProblem::BadLastEntry.at(row.line));
        }
    }
    if table.first_index > MAX_FIRST_INDEX {
        return Err(LogsProblem::FirstIndexTooHigh.into());
    }
    Ok(())
}

fn logs_of(table: &TypedTable) -> Logs {
    let beginning = table.first_index as usize - 1;
    let ids = table.places().into_iter().map(NodeId::from_index);
    let servers = table.rows.iter().zip(ids);
    let servers = servers.map(|(row, id)| given_log(row, id, beginning));
    Logs::of_question(beginning, servers.collect())
}

/// `beginning` is the number of entries before the first index of the table.
fn given_log(row: &TypedRow, id: NodeId, beginning: usize) -> GivenLog {
    let mut terms = Vec::from_iter(row.terms().into_iter().map(Term));
    if let Some((term, index)) = row.last {
        terms.resize((index as usize).saturating_sub(beginning), Term(term));
    }

    let is_named_by_id = row.server_number() == Some(id.index() as u64 + 1);
    let has_only_last_entry = row.last.is_some_and(|(_, index)| index > 1);
    GivenLog {
        id,
        label: row.label.clone().filter(|_| !is_named_by_id),
        terms,
        is_down: row.is_down,
        is_partial: has_only_last_entry || (row.is_down && !row.has_log()),
    }
}

fn row_of(logs: &Logs, id: NodeId) -> TypedRow {
    let log = logs.given(id);
    let mut row = TypedRow::named(logs.label(id).map_or_else(|| id.to_string(), str::to_owned));
    row.is_down = logs.down().contains(id);
    if logs.partial().contains(id) {
        row.last = log.last().map(|term| (term.0, log.len() as u64));
    } else {
        row.says_empty = log.is_empty();
        row.set_terms(log.iter().map(|term| term.0));
    }
    row
}

fn table_of(logs: &Logs) -> TypedTable {
    TypedTable {
        first_index: logs.first_index().0,
        ..TypedTable::new(logs.order().iter().map(|&id| row_of(logs, id)).collect())
    }
}

/// Writes the text that the reader reads as these logs, without a question.
pub fn write(logs: &Logs) -> String {
    let mut table = table_of(logs);
    let plain = table.to_string();
    let reading = Reading::in_any_form(&plain);
    if reading.is_ok_and(|reading| *reading.logs == *logs && reading.weighty.is_empty()) {
        return plain;
    }

    // Brackets say that a line is a log, and that a number is one term.
    table.change_rows(&|row| row.has_brackets = true);
    table.to_string()
}

/// Reads the terms of one log. A blank text is the empty log.
///
/// # Errors
/// If the text has anything but terms, or exceeds a limit.
pub fn read_log(text: &str) -> Result<Vec<Term>, LogsProblem> {
    if text.len() > MAX_TEXT_BYTES {
        return Err(LogsProblem::TooLong);
    }
    let row = TypedRow::read(
        &text.replace(char::is_whitespace, " "),
        1,
        &RowStyle::default(),
    );
    let is_more =
        |entry: &&pieces::TypedEntry| entry.numbers.len() > 1 || !entry.command.is_empty();
    let stray = row.with_strays.iter().flatten().last();
    let entry = row.entries.iter().find(is_more).or(stray);
    let label = if row.has_marked_label {
        None
    } else {
        row.label.as_ref()
    };
    if let Some(word) = label
        .or(row.ignored.first())
        .or(entry.map(|entry| &entry.typed))
    {
        return Err(LogsProblem::NotATerm(quote(word)));
    }
    if let Some(problem) = row.problem {
        return Err(*ReadingError::from(problem).quoting(text).problem);
    }
    if row.is_down || row.last.is_some() {
        return Err(LogsProblem::NotATerm(quote(text)));
    }
    row.check_limits()?;
    Ok(row.terms().into_iter().map(Term).collect())
}
