//! Decides what the columns of a table mean, and rewrites it as one line for each server.

use std::ops::Range;

use itertools::join;

use super::grid::{Cells, Grid, are_servers, count, is_numeric};
use super::label::{family, label_number};
use super::note::ReadingNote;
use super::pieces::number;
use super::problem::{ChoiceLabel, LogsProblem, ReadingChoice, ReadingError};
use super::row::counts_up;
use super::text::{PlainLine, is_blank, quote};
use super::words;

type ColumnChoices = Vec<(ChoiceLabel, Vec<PlainLine>)>;
/// The new lines of a table, or a question with the lines for each answer.
type Arranged = Result<Vec<PlainLine>, (Box<LogsProblem>, ColumnChoices)>;

/// Replaces a table by lines that have only names and logs.
pub(super) fn arrange(
    lines: &mut Vec<PlainLine>,
    notes: &mut Vec<ReadingNote>,
) -> Result<(), ReadingError> {
    let mut non_blank = lines.clone();
    non_blank.retain(|line| !is_blank(&line.text));
    let Some((table, arranged)) = first_table(&non_blank, notes)? else {
        return Ok(());
    };
    let after = &non_blank[table.end..];
    if let Some(row) = after.iter().find(|line| line.text.contains('|')) {
        return Err(LogsProblem::UnclearColumns.at(row.number));
    }

    let whole = |new: Vec<PlainLine>| [&non_blank[..table.start], &new, after].concat();
    match arranged {
        Ok(arranged) => {
            *lines = whole(arranged);
            Ok(())
        }
        Err((question, readings)) => {
            let mut choices = Vec::new();
            for (label, lines) in readings {
                let text = join(whole(lines).iter().map(|line| line.text.trim()), "\n");
                choices.push(ReadingChoice { label, text });
            }
            Err(question
                .at(non_blank[table.start].number)
                .with_choices(choices))
        }
    }
}

fn first_table(
    lines: &[PlainLine],
    notes: &mut Vec<ReadingNote>,
) -> Result<Option<(Range<usize>, Arranged)>, ReadingError> {
    for start in 0..lines.len() {
        if let Some(grid) = Grid::with_heading(&lines[start..])? {
            let end = start + 1 + grid.body.len();
            return Ok(Some((start..end, with_heading(grid, notes))));
        }
    }
    let Some(start) = lines.iter().position(|line| line.text.contains('|')) else {
        return Ok(None);
    };
    let grid = Grid::without_heading(&lines[start..]);
    Ok(without_heading(&grid).map(|arranged| (start..start + grid.body.len(), arranged)))
}

/// A table without headings can still have a column with whole logs, or cells with pairs. Otherwise it stays as it is.
fn without_heading(grid: &Grid) -> Option<Arranged> {
    let has_other_numbers = grid.columns_with(1).len() > 1 || is_numeric(&grid.body[0].1[0]);
    match grid.columns_with(2)[..] {
        [] => None,
        [log] if grid.column(0).all(|name| count(name) <= 1) => {
            let readings = vec![
                (ChoiceLabel::OnlyLogColumn, logs(grid, &[log])),
                (ChoiceLabel::Entries, grid.lines(&|cells| join(cells, " "))),
            ];
            has_other_numbers.then_some(Err((LogsProblem::ExtraColumn.into(), readings)))
        }
        _ => Some(Ok(grid.lines(&|cells| {
            cells[0].clone() + &entries(&mut cells[1..].iter())
        }))),
    }
}

/// Decides whether the rows or the columns are the servers.
fn with_heading(mut grid: Grid, notes: &mut Vec<ReadingNote>) -> Arranged {
    let heads_names = |heading: &String| words::is_server(heading) && family(heading).is_none();
    if let Some(names) = grid.heading.iter().position(heads_names) {
        grid.move_to_front(names);
    }

    let corner = &grid.heading[0];
    let first = &grid.body[0].1[0];
    let begins_with_numbers = is_numeric(first) || first.is_empty();
    let is_by_index = begins_with_numbers && words::has_index(corner);
    if are_servers(&grid.heading[1..]) || are_servers(&grid.heading) || is_by_index {
        notes.push(ReadingNote::Transposed);
        return by_rows(&transposed(&grid), notes);
    }

    if !begins_with_numbers || words::is_server(corner) {
        return by_rows(&grid, notes);
    }
    if grid.column(0).any(|cell| count(cell) > 1) {
        return by_rows(&grid.with_first_column("", &|_| String::new()), notes);
    }
    if !grid.columns_with(2).is_empty() {
        return by_rows(&grid, notes);
    }

    // Both readings are possible, so the user chooses.
    let by_columns = by_rows(&transposed(&grid), &mut Vec::new());
    let mut readings =
        Vec::from_iter(by_columns.map(|lines| (ChoiceLabel::ColumnsAreServers, lines)));
    match by_rows(&grid, &mut Vec::new()) {
        Ok(lines) => readings.push((ChoiceLabel::RowsAreServers, lines)),
        Err((_, others)) => readings.extend(others),
    }
    Err((LogsProblem::RowsOrColumns.into(), readings))
}

/// If the first column is a log, the indices are added.
fn transposed(grid: &Grid) -> Grid {
    let corner = &grid.heading[0];
    let cells = grid.column(0).filter(|cell| is_numeric(cell));
    let numbers: Option<Vec<u64>> = cells.map(|cell| number(cell)).collect();
    let are_indices =
        words::has_index(corner) || numbers.is_some_and(|numbers| counts_up(&numbers));
    let is_server = (are_servers(&grid.heading) && !corner.is_empty()) || words::has_role(corner);
    if are_indices && !is_server {
        grid.swapped()
    } else if grid.body.len() == 1 {
        grid.with_first_column("index", &|_| "log".to_owned())
            .swapped()
    } else {
        grid.with_first_column("index", &|at| (at + 1).to_string())
            .swapped()
    }
}

fn is_index_heading(heading: &str) -> bool {
    label_number(heading).is_some()
        && (number(heading).is_some() || words::has_index(heading) || words::is_log(heading))
}

/// Finds the columns with the logs in a table whose rows are servers.
fn by_rows(grid: &Grid, notes: &mut Vec<ReadingNote>) -> Arranged {
    let indexed = grid.columns_under(&is_index_heading);
    if !indexed.is_empty() {
        return under_indices(grid, &indexed, notes);
    }

    notes.push(ReadingNote::ColumnHeadings(grid.line));
    let only = |columns: Vec<usize>| (columns.len() == 1).then(|| columns[0]);
    let numeric = grid.columns_with(1);
    let is_other =
        |&at: &usize| words::is_about_rows(&grid.heading[at]) || words::is_term(&grid.heading[at]);
    let log = terms_beside_log(grid)
        .or_else(|| only(grid.columns_under(&words::is_log)))
        .or_else(|| only(grid.columns_with(2)))
        .or_else(|| only(numeric.clone()).filter(|at| !is_other(at)));
    if let Some(log) = log {
        note_others(grid, &[log], notes);
        return Ok(with_first_indices(grid, logs(grid, &[log])));
    }

    if let Some(term) = only(grid.columns_under(&words::is_last_term))
        && let Some(index) = only(grid.columns_under(&words::is_last_index))
        && grid.columns_with(2).is_empty()
    {
        note_others(grid, &[term, index], notes);
        return Ok(last_entries(grid, term, index));
    }

    note_others(grid, &numeric, notes);
    let headings = join(numeric.iter().map(|&at| &grid.heading[at]), ", ");
    Err((
        LogsProblem::WhichColumn(quote(&headings)).into(),
        readings(grid, &numeric),
    ))
}

/// The column called "term", if it has a term for each value in the column called "log".
fn terms_beside_log(grid: &Grid) -> Option<usize> {
    let terms = *grid.columns_under(&words::names_terms).first()?;
    let log = grid
        .columns_under(&words::is_log)
        .into_iter()
        .find(|&at| at != terms)?;
    let lengths = |at| grid.column(at).map(|cell| count(cell));
    (lengths(terms).any(|length| length > 1) && lengths(terms).eq(lengths(log))).then_some(terms)
}

/// Reads the columns with indices, and asks about a neighbour whose heading may be a damaged index.
fn under_indices(grid: &Grid, indexed: &[usize], notes: &mut Vec<ReadingNote>) -> Arranged {
    let indices = indexed.iter().map(|&at| label_number(&grid.heading[at]));
    let indices = Vec::from_iter(indices.flatten());
    let lines = |indices: &[u64], columns: &[usize]| {
        let heading = PlainLine {
            number: grid.line,
            text: format!("index: {}", join(indices, " ")),
        };
        [vec![heading], logs(grid, columns)].concat()
    };

    let is_doubtful = |at: usize| {
        let heading = &grid.heading[at];
        let letters = heading.chars().filter(|c| c.is_alphabetic()).count();
        let is_known = words::is_about_rows(heading) || words::is_term(heading);
        !heading.is_empty() && letters < 2 && !is_known
    };
    let mut neighbours = grid.columns_with(1);
    neighbours.retain(|&at| is_doubtful(at));

    let before = indexed[0] - 1;
    let after = indexed[indexed.len() - 1] + 1;
    let (column, with_it) = if neighbours.contains(&before) && indices[0] > 0 {
        let indices = [&[indices[0] - 1], &indices[..]].concat();
        (before, lines(&indices, &[&[before], indexed].concat()))
    } else if neighbours.contains(&after) {
        let next = indices[indices.len() - 1].saturating_add(1);
        let indices = [&indices[..], &[next]].concat();
        (after, lines(&indices, &[indexed, &[after]].concat()))
    } else {
        note_others(grid, indexed, notes);
        return Ok(lines(&indices, indexed));
    };
    note_others(grid, &[indexed, &[column]].concat(), notes);

    let readings = vec![
        (ChoiceLabel::Entries, with_it),
        (ChoiceLabel::LeaveOutOthers, lines(&indices, indexed)),
    ];
    let question = LogsProblem::WhichColumn(quote(&grid.heading[column]));
    Err((question.into(), readings))
}

/// Adds to each line what the table says on the beginning of its log, unless that is the same for all.
fn with_first_indices(grid: &Grid, mut lines: Vec<PlainLine>) -> Vec<PlainLine> {
    for at in grid.columns_under(&|heading| {
        words::names_snapshot(heading) || words::names_first_index(heading)
    }) {
        if grid.column(at).min() != grid.column(at).max() {
            for (line, cell) in lines.iter_mut().zip(grid.column(at)) {
                line.text += &format!(" ({} {cell})", grid.heading[at]);
            }
        }
    }
    lines
}

fn note_others(grid: &Grid, used: &[usize], notes: &mut Vec<ReadingNote>) {
    for (at, heading) in grid.heading.iter().enumerate().skip(1) {
        let says_more = grid
            .column(at)
            .any(|cell| !cell.is_empty() && !words::is_down(cell));
        if says_more && !used.contains(&at) {
            let cells = join(grid.column(at), " ");
            let name = if heading.is_empty() { &cells } else { heading };
            notes.push(ReadingNote::Column(quote(name)));
        }
    }
}

fn readings(grid: &Grid, numeric: &[usize]) -> ColumnChoices {
    let mut readings = ColumnChoices::new();
    if let [first, .., last] = *numeric {
        if numeric.len() == 2 && grid.columns_with(2).is_empty() {
            readings.push((
                ChoiceLabel::LastTermAndIndex,
                last_entries(grid, first, last),
            ));
            readings.push((
                ChoiceLabel::LastIndexAndTerm,
                last_entries(grid, last, first),
            ));
        }
        readings.push((ChoiceLabel::FirstColumn, logs(grid, &[first])));
        readings.push((ChoiceLabel::LastColumn, logs(grid, &[last])));
    }
    readings.push((ChoiceLabel::Entries, logs(grid, numeric)));
    readings
}

/// One column has whole logs. Of several columns, each has an entry.
fn logs(grid: &Grid, columns: &[usize]) -> Vec<PlainLine> {
    named(grid, &|cells| match *columns {
        [log] if cells[log].is_empty() && !is_down(cells) => "empty".to_owned(),
        [log] => cells[log].clone(),
        _ => entries(&mut columns.iter().map(|&at| &cells[at])),
    })
}

/// Brackets make one entry of a cell with several numbers.
fn entries(cells: &mut dyn Iterator<Item = &String>) -> String {
    let entry = |cell: &String| {
        if count(cell) > 1 {
            format!("|({cell})")
        } else {
            format!("|{cell}")
        }
    };
    cells.map(entry).collect()
}

fn last_entries(grid: &Grid, term: usize, index: usize) -> Vec<PlainLine> {
    named(grid, &|cells| {
        format!("last term {}, last index {}", cells[term], cells[index])
    })
}

fn named(grid: &Grid, log: &dyn Fn(&Cells) -> String) -> Vec<PlainLine> {
    grid.lines(&|cells| {
        let name = cells[0].trim_end_matches(':');
        let colon = if name.is_empty() { "" } else { ": " };
        let mark = if is_down(cells) { " (down)" } else { "" };
        format!("{name}{colon}{}{mark}", log(cells))
    })
}

fn is_down(cells: &Cells) -> bool {
    cells[1..].iter().any(|cell| words::is_down(cell))
}
