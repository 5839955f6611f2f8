//! Finds a table in the lines of a text, and splits it into cells.

use super::label::family;
use super::pieces::{number, tokens};
use super::problem::{LogsProblem, ReadingError};
use super::row::TypedRow;
use super::style::RowStyle;
use super::text::PlainLine;
use super::words;

pub(super) type Cells = Vec<String>;

/// All rows have as many cells as the heading. Without a heading, its cells are empty.
#[derive(Clone)]
pub(super) struct Grid {
    pub heading: Cells,
    pub line: usize,
    /// Each row with the number of its line.
    pub body: Vec<(usize, Cells)>,
}

/// The number of entries in a cell.
pub(super) fn count(cell: &str) -> usize {
    let row = TypedRow::read(&format!("S1: {cell}"), 1, &RowStyle::INDEXED_ENTRIES);
    row.with_strays.map_or(row.entries.len(), |all| all.len())
}

pub(super) fn is_numeric(cell: &str) -> bool {
    let is_number = |word: &str| !word.starts_with(char::is_alphabetic) || number(word).is_some();
    tokens(cell)
        .first()
        .is_some_and(|token| is_number(token.text))
        && count(cell) > 0
}

fn is_word(cell: &str) -> bool {
    let begins_with_letter = cell
        .trim_start_matches('(')
        .starts_with(char::is_alphabetic);
    begins_with_letter && number(cell).is_none() && !words::is_nothing(cell)
}

/// `true` for several names of servers: of one family, apart from roles such as "leader".
pub(super) fn are_servers(names: &[String]) -> bool {
    let is_role = |name: &str| family(name).is_none() && words::has_role(name);
    let names = Vec::from_iter(
        names
            .iter()
            .filter(|name| !name.is_empty() && !is_role(name)),
    );
    let is_member = |name: &&String| {
        is_word(name) && !words::has_index(name) && family(name) == family(names[0])
    };
    names.len() > 1 && family(names[0]).is_some() && names.iter().all(is_member)
}

fn cells(line: &str, separator: &str) -> Cells {
    let cells = line.split(separator).map(|cell| cell.trim().to_owned());
    let is_cell = |cell: &String| !cell.is_empty() || !separator.starts_with(' ');
    cells.filter(is_cell).collect()
}

/// The cells of the first lines, as long as these are rows of a table.
fn rows(lines: &[PlainLine], separator: &str) -> Vec<(usize, Cells)> {
    let rows = lines
        .iter()
        .take_while(|line| is_row(&line.text, separator));
    rows.map(|line| (line.number, cells(&line.text, separator)))
        .collect()
}

fn is_row(text: &str, separator: &str) -> bool {
    let has_separator = !separator.starts_with(' ') && text.contains(separator);
    has_separator || (separator != "|" && text.contains(|c: char| c.is_ascii_digit()))
}

/// Commas and spaces also occur in sentences, so such a line must clearly be a heading.
fn is_clear_heading(text: &str, separator: &str) -> bool {
    let cells = cells(text, separator);
    let are_titles = cells.iter().all(|cell| {
        cell.is_empty() || is_word(cell) || (separator != " " && number(cell).is_some())
    });
    let has_remark = cells
        .iter()
        .any(|cell| !cell.starts_with('(') && cell.contains(['(', ')']));
    let is_sentence = text.contains([':', '.', '?', '=']) || has_remark;
    if cells.len() < 2 || is_sentence || !are_titles {
        return false;
    }

    let names_variables = (3..7).contains(&cells.len())
        && cells.iter().any(|cell| names_variable(cell))
        && count(text) == 0;
    names_variables || are_servers(&cells) || are_servers(&cells[1..])
}

fn names_variable(cell: &str) -> bool {
    (words::is_variable(cell) && !cell.ends_with("ed")) || words::is_term(cell)
}

impl Grid {
    fn new(mut heading: Cells, line: usize, mut body: Vec<(usize, Cells)>) -> Self {
        let widths = body.iter().map(|row| row.1.len());
        let width = widths.fold(heading.len(), usize::max);
        heading.resize(width, String::new());
        for (_, cells) in &mut body {
            cells.resize(width, String::new());
        }
        Self {
            heading,
            line,
            body,
        }
    }

    /// Returns the table if the first line has words above columns of numbers.
    pub(crate) fn with_heading(lines: &[PlainLine]) -> Result<Option<Self>, ReadingError> {
        let PlainLine { number: line, text } = &lines[0];
        let mut separators = ["|", ",", ";", "  "].into_iter();
        let separator = separators
            .find(|separator| text.contains(separator))
            .unwrap_or(" ");
        if separator != "|" && !is_clear_heading(text, separator) {
            return Ok(None);
        }

        let heading = cells(text, separator);
        let body = rows(&lines[1..], separator);
        let uneven = body
            .iter()
            .find(|row| row.1.len() != heading.len())
            .map(|row| row.0);
        let grid = Self::new(heading, *line, body);
        match uneven {
            _ if separator == "|" => Ok(grid.has_heading().then_some(grid)),
            None => Ok((!grid.body.is_empty()).then_some(grid)),
            Some(_) if separator == " " && lines[1].text.contains(':') => Ok(None),
            Some(line) => Err(LogsProblem::UnclearColumns.at(line)),
        }
    }

    /// The first lines, as far as they have cells.
    pub(crate) fn without_heading(lines: &[PlainLine]) -> Self {
        Self::new(Cells::new(), lines[0].number, rows(lines, "|"))
    }

    /// `false` if the first line looks like the row of a server, or like indices.
    fn has_heading(&self) -> bool {
        let corner = &self.heading[0];
        let others = || self.heading[1..].iter().filter(|cell| !cell.is_empty());
        let heads_numbers = self
            .columns_with(1)
            .iter()
            .any(|&at| is_word(&self.heading[at]) && !is_numeric(&self.heading[at]));
        let is_name = words::has_role(corner) || family(corner).is_some();
        let are_words = others().all(|cell| is_word(cell) && !words::is_down(cell));
        let are_names = others().all(|cell| family(cell).is_some());
        let has_own_family = self.column(0).all(|name| family(name) != family(corner));
        heads_numbers
            && !is_numeric(corner)
            && (!is_name || (are_words && (are_names || has_own_family)))
    }

    pub(crate) fn column(&self, at: usize) -> impl Iterator<Item = &String> + Clone {
        self.body.iter().map(move |row| &row.1[at])
    }

    /// The columns after the first in which some cell has at least this many entries.
    pub(crate) fn columns_with(&self, entries: usize) -> Vec<usize> {
        let fits = |cell: &String| is_numeric(cell) && count(cell) >= entries;
        let columns = 1..self.heading.len();
        columns.filter(|&at| self.column(at).any(fits)).collect()
    }

    /// The columns after the first that have such a heading.
    pub(crate) fn columns_under(&self, test: &dyn Fn(&str) -> bool) -> Vec<usize> {
        let columns = 1..self.heading.len();
        columns.filter(|&at| test(&self.heading[at])).collect()
    }

    pub(crate) fn move_to_front(&mut self, column: usize) {
        self.heading[..=column].rotate_right(1);
        for (_, cells) in &mut self.body {
            cells[..=column].rotate_right(1);
        }
    }

    pub(crate) fn with_first_column(&self, heading: &str, cell: &dyn Fn(usize) -> String) -> Self {
        let mut grid = self.clone();
        grid.heading.insert(0, heading.to_owned());
        for (place, row) in grid.body.iter_mut().enumerate() {
            row.1.insert(0, cell(place));
        }
        grid
    }

    fn column_with_heading(&self, at: usize) -> Cells {
        std::iter::once(&self.heading[at])
            .chain(self.column(at))
            .cloned()
            .collect()
    }

    pub(crate) fn swapped(&self) -> Self {
        let rows = (1..self.heading.len()).map(|at| self.column_with_heading(at));
        let filled = rows.filter(|row| row.iter().any(|cell| !cell.is_empty()));
        Self::new(
            self.column_with_heading(0),
            self.line,
            filled.map(|row| (self.line, row)).collect(),
        )
    }

    /// Makes a line of each row.
    pub(crate) fn lines(&self, text: &dyn Fn(&Cells) -> String) -> Vec<PlainLine> {
        let line = |(number, cells): &(usize, Cells)| PlainLine {
            number: *number,
            text: text(cells),
        };
        self.body.iter().map(line).collect()
    }
}
