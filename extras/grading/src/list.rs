//! Splits a list of links, as a spreadsheet or a learning platform exports it, into rows and cells. It keeps the text,
//! so that writing the results into it changes nothing else.

use std::collections::BTreeMap;
use std::ops::Range;

use csv_core::{ReadFieldResult, ReaderBuilder};
use flotilla_text::util::csv;

use super::columns::{self, Column};
use super::dates::FileDate;
use super::links::{FILLER, fragments, has_link, has_work, with_fillers};
use super::person::{without_accents, words};
use super::{Gradebook, GradingLimit, Worksheet, moodle};

const SEPARATORS: [u8; 3] = *b"\t;,";
/// Excel ends lines with `\r` alone in "CSV (Macintosh)".
const LINE_ENDS: [char; 2] = ['\r', '\n'];
/// The labels of the rows that spreadsheets and lecturers put below a list, as [`words`] spells them.
const SUMMARIES: &str = "total totals grand overall class sum average mean median count minimum maximum \
    suma promedio media mediana soma totais geral summe gesamt gesamtergebnis durchschnitt mittelwert somme moyenne \
    合计 总计 平均 平均分";

#[derive(Clone)]
pub struct List {
    pub path: String,
    /// `None` if the list has one column.
    pub(super) separator: Option<u8>,
    pub worksheet: Option<Worksheet>,
    pub gradebook: Option<Gradebook>,
    /// The latest date in Moodle's worksheet.
    pub(super) date: Option<FileDate>,
    /// The whole file.
    pub(super) text: String,
    /// Empty rows are left out.
    pub(super) rows: Vec<ListRow>,
    /// The rows below the last student, such as "Total". They are not among `rows`.
    pub(super) summaries: Vec<ListRow>,
    /// The rows before this one are headings, and the last of them has the titles of the columns.
    pub(super) first_student: usize,
    pub(super) columns: Vec<Column>,
}

#[derive(Clone, Default)]
pub(super) struct ListRow {
    /// The first line is 1.
    pub line: usize,
    pub cells: Vec<String>,
    /// The first byte of the row in the text.
    start: usize,
    /// The byte of the text after each cell.
    ends: Vec<usize>,
}

#[derive(Default)]
pub(super) struct ChangedRow {
    /// The position among the rows.
    pub place: usize,
    /// New texts, each with its column.
    pub replaced: Vec<(usize, String)>,
    pub added: Vec<String>,
}

impl ListRow {
    /// The cell in the text, with its quotes.
    fn bytes_of(&self, column: usize) -> Range<usize> {
        let start = column
            .checked_sub(1)
            .map_or(self.start, |before| self.ends[before] + 1);
        start..self.ends[column]
    }

    pub(super) fn has_link(&self) -> bool {
        self.cells.iter().any(|cell| has_work(cell))
    }

    /// `true` if the row has a word such as "Total", and no other words.
    fn is_summary(&self) -> bool {
        let words = words(&without_accents(&self.cells.join(" ")));
        let mut words = words
            .iter()
            .filter(|word| word.contains(char::is_alphabetic))
            .peekable();
        words.peek().is_some() && words.all(|word| SUMMARIES.split(' ').any(|label| label == word))
    }

    /// `false` for an empty row, and for the fences and rules of Markdown.
    fn has_content(&self) -> bool {
        self.cells.iter().map(|cell| cell.trim()).any(|cell| {
            let is_fence = cell.starts_with("```") && !cell.contains([' ', '#']);
            let is_rule = cell.chars().all(|c| "-|:~ ".contains(c));
            !is_fence && !is_rule
        })
    }
}

impl List {
    pub(super) fn read(path: &str, text: String) -> Result<Self, GradingLimit> {
        let filled = with_fillers(&text);
        let separator = separator(&filled.replace(FILLER, ""));
        let mut rows = read_rows(&filled, &text, separator.unwrap_or(b','))?;

        let mut summaries = Vec::new();
        while rows.len() > 1
            && let Some(row) = rows.pop_if(|row| row.is_summary())
        {
            summaries.insert(0, row);
        }

        let gradebook = Gradebook::of(&rows);
        let (mut first_student, mut columns) = match &gradebook {
            Some(gradebook) => (gradebook.first_student, gradebook.columns()),
            None => {
                let mut plain = rows.clone();
                for cell in plain.iter_mut().flat_map(|row| &mut row.cells) {
                    *cell = without_accents(cell);
                }
                columns::find(&plain)
            }
        };

        // The titles of a worksheet may be in a language that the search for columns does not know.
        let first_participant = first_student.max(1);
        let worksheet = match rows.get(first_participant - 1..) {
            Some([titles, participants @ ..]) if moodle::participant(titles).is_none() => {
                Worksheet::of(titles, participants)
            }
            _ => None,
        };
        if worksheet.is_some() {
            first_student = first_participant;
            // Only the second column can be the student's name. Later ones may be the group's or the marker's.
            for column in columns.iter_mut().skip(2) {
                if *column == Column::Name {
                    *column = Column::Other;
                }
            }
        }

        Ok(Self {
            path: path.to_owned(),
            separator,
            worksheet,
            gradebook,
            date: worksheet.and_then(|sheet| sheet.last_change(&rows[first_student..])),
            text,
            rows,
            summaries,
            first_student,
            columns,
        })
    }

    /// The title of a column in a list of Moodle or Canvas.
    pub(super) fn title(&self, column: usize) -> &str {
        let titles = if self.worksheet.is_some() {
            self.first_student - 1
        } else {
            0
        };
        &self.rows[titles].cells[column]
    }

    /// The number of rows below the titles.
    pub const fn students(&self) -> usize {
        self.rows.len() - self.first_student
    }

    /// The list with these changes, and with only the rows and columns to keep. Short rows are filled up before cells are added.
    ///
    /// It begins with a byte order mark, without which Excel takes UTF-8 for another encoding. Moodle and Canvas accept one.
    pub(super) fn changed(
        &self,
        changes: Vec<ChangedRow>,
        keeps_row: impl Fn(usize) -> bool,
        keeps_column: impl Fn(usize) -> bool,
        separator: u8,
    ) -> String {
        let mut changes =
            BTreeMap::from_iter(changes.into_iter().map(|change| (change.place, change)));
        let table = &self.rows[self.first_student.saturating_sub(1)..];
        let width = table.iter().map(|row| row.cells.len()).max().unwrap_or(0);

        let mut list = String::from('\u{feff}');
        let mut copied = 0;
        for (place, row) in self.rows.iter().chain(&self.summaries).enumerate() {
            let before = &self.text[copied..row.start];
            copied = row.ends[row.ends.len() - 1];
            if !keeps_row(place) {
                continue;
            }

            let change = changes.remove(&place).unwrap_or_default();
            let mut cells = Vec::new();
            for column in (0..row.cells.len()).filter(|&column| keeps_column(column)) {
                let new = change.replaced.iter().find(|(other, _)| *other == column);
                let text = &row.cells[column];
                cells.push(match new {
                    Some((_, new)) => self.write_cell(new, separator),
                    None if self.may_be_typed(place, column) && may_be_formula(text, separator) => {
                        self.write_cell(text, separator)
                    }
                    None => self.text[row.bytes_of(column)].to_owned(),
                });
            }
            if !change.added.is_empty() {
                cells.resize(width, String::new());
                cells.extend(
                    change
                        .added
                        .iter()
                        .map(|text| self.write_cell(text, separator)),
                );
            }

            list += before;
            list += &cells.join(&char::from(separator).to_string());
        }
        list + &self.text[copied..]
    }

    /// `true` if a student may have typed the cell, and no platform reads it.
    fn may_be_typed(&self, place: usize, column: usize) -> bool {
        let is_student = place >= self.first_student;
        match (&self.gradebook, self.worksheet) {
            // Canvas finds a student by the numbers that follow the name.
            (Some(gradebook), _) => is_student && column < gradebook.id,
            (None, Some(sheet)) => is_student && column > 0 && sheet.feedback != Some(column),
            // A student's row can look like a heading or a summary.
            (None, None) => true,
        }
    }

    fn write_cell(&self, text: &str, separator: u8) -> String {
        // A line with only an empty cell would have quotes.
        if text.is_empty() {
            return String::new();
        }

        let text = match self.worksheet {
            Some(_) => moodle::without_escapes(text),
            None => text.to_owned(),
        };
        let line = csv::line(&[text], separator);
        line.trim_end_matches('\n').to_owned()
    }
}

/// A number with a sign is no formula, and nor is the dash with which Moodle writes "never".
fn may_be_formula(cell: &str, separator: u8) -> bool {
    let unsigned = cell.strip_prefix(['+', '-']).unwrap_or(cell);
    let is_number = unsigned
        .chars()
        .all(|sign| sign.is_ascii_digit() || ".,%".contains(sign));
    !is_number && csv::as_text(cell, separator) != cell
}

/// `text` is `original` with fillers in its wrapped links.
fn read_rows(text: &str, original: &str, separator: u8) -> Result<Vec<ListRow>, GradingLimit> {
    let rows = split_rows(text, original, separator, true)?;

    // A quote that is never closed would swallow the lines after it. Then quotes count as text.
    let has_swallowed_lines = rows
        .iter()
        .flat_map(|row| &row.cells)
        .any(|cell| cell.split(LINE_ENDS).filter(|line| has_link(line)).count() > 1);
    if has_swallowed_lines && !are_quotes_closed(text, separator) {
        return split_rows(text, original, separator, false);
    }
    Ok(rows)
}

fn split_rows(
    text: &str,
    original: &str,
    separator: u8,
    quoting: bool,
) -> Result<Vec<ListRow>, GradingLimit> {
    let mut reader = ReaderBuilder::new()
        .delimiter(separator)
        .quoting(quoting)
        .build();
    let mut rows = Vec::new();
    let mut row = ListRow::default();
    let mut cell = vec![0; text.len() + 1];
    let mut length = 0;
    let mut line = 1;
    let mut cells = 0;

    // Offsets in the text: the reader's position, and the bounds of the last row.
    let mut read = 0;
    let mut last_start = 0;
    let mut last_end = 0;

    loop {
        let (result, taken, given) =
            reader.read_field(&text.as_bytes()[read..], &mut cell[length..]);
        read += taken;
        length += given;
        let is_last = match result {
            ReadFieldResult::Field { record_end } => record_end,
            // The next call, with no input, ends the cell.
            ReadFieldResult::InputEmpty => continue,
            ReadFieldResult::End | ReadFieldResult::OutputFull => return Ok(rows),
        };

        cells += 1;
        GradingLimit::Cells.check(cells)?;
        GradingLimit::Columns.check(row.cells.len() + 1)?;
        GradingLimit::RowBytes.check(read - last_end)?;

        row.cells
            .push(String::from_utf8_lossy(&cell[..length]).replace(FILLER, ""));
        length = 0;
        if !is_last {
            row.ends.push(read - 1);
            continue;
        }

        let start = text.len() - text[last_end..].trim_start_matches(LINE_ENDS).len();
        line += count_line_ends(&original[last_start..start]);
        last_start = start;
        last_end = text[..read].trim_end_matches(LINE_ENDS).len();
        row.line = line;
        row.start = start;
        row.ends.push(last_end);
        if row.has_content() {
            rows.push(row);
        }
        row = ListRow::default();
        GradingLimit::Rows.check(rows.len())?;
    }
}

fn count_line_ends(text: &str) -> usize {
    text.matches(LINE_ENDS).count() - text.matches("\r\n").count()
}

/// A closing quote has a separator or the end of the line after it. Doubled quotes are text.
fn are_quotes_closed(text: &str, separator: u8) -> bool {
    let text = text.replace("\"\"", "");
    if !text.matches('"').count().is_multiple_of(2) {
        return false;
    }

    let mut after_closing = text.split('"').skip(2).step_by(2);
    after_closing
        .all(|after| after.is_empty() || after.starts_with(['\r', '\n', char::from(separator)]))
}

/// What students type around their links may have other separators, so quoted text counts only as a last resort.
fn separator(text: &str) -> Option<u8> {
    let mut unquoted = String::with_capacity(text.len());
    let mut is_quoted = false;
    for sign in text.chars() {
        is_quoted ^= sign == '"';
        unquoted.push(if is_quoted && may_end_cell(sign) {
            ' '
        } else {
            sign
        });
    }

    let is_balanced = !is_quoted;
    if is_balanced && let Some(separator) = usual_separator(&unquoted) {
        return Some(separator);
    }
    usual_separator(text)
}

fn may_end_cell(sign: char) -> bool {
    LINE_ENDS.contains(&sign) || SEPARATORS.map(char::from).contains(&sign)
}

/// The separator that most lines have next to their link.
fn usual_separator(text: &str) -> Option<u8> {
    let lines = text.split(LINE_ENDS);
    let mut found: Vec<_> = lines.clone().filter_map(separator_at_link).collect();
    if found.is_empty() {
        found = lines.filter_map(any_separator).collect();
    }

    let count = |by: &u8| found.iter().filter(|&other| other == by).count();
    SEPARATORS
        .into_iter()
        .filter(|by| count(by) > 0)
        .max_by_key(count)
}

/// Tries the comma last: names have commas, but hardly the other separators.
fn any_separator(line: &str) -> Option<u8> {
    SEPARATORS
        .into_iter()
        .find(|separator| line.as_bytes().contains(separator))
}

/// The separator before the link, or else the one after it. Others in the line may belong to a name: `Peña, Ana`.
fn separator_at_link(line: &str) -> Option<u8> {
    let (before, after) = line.split_once(fragments(line).next()?)?;
    let is_separator = |byte: &u8| SEPARATORS.contains(byte);
    let last = before.bytes().rfind(is_separator);
    last.or_else(|| after.bytes().find(is_separator))
}
