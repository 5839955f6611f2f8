//! Completes the names of the servers with the help of the other rows, and checks their numbers.

use super::problem::{ChoiceLabel, LogsProblem, ReadingError};
use super::row::{TypedRow, counts_up};
use super::style::RowStyle;
use super::table::{Rewrite, TypedTable};
use super::text::quote;
use super::{MAX_SERVERS, roles, words};

/// Handles `Server 1 1 1 2`, where only the other lines show that the first number belongs to the name.
pub(super) fn take_numbers(table: &mut TypedTable) -> Result<(), ReadingError> {
    let corner = table
        .rows
        .iter()
        .find(|row| is_corner(row, table))
        .map(|row| row.line);
    let stem_of = |row: &TypedRow| open_stem(row, corner);

    for place in 0..table.rows.len() {
        let row = &table.rows[place];
        let Some(stem) = stem_of(row) else { continue };
        let is_alike = |row: &TypedRow| stem_of(row).as_ref() == Some(&stem);
        let alike = table.rows.iter().filter(|row| is_alike(row));
        let numbers = Vec::from_iter(alike.map(|row| row.terms()[0]));
        let has_family = numbers.len() > 1
            || table
                .rows
                .iter()
                .filter_map(TypedRow::family)
                .any(|family| family.stem == stem);
        let are_distinct = (1..numbers.len()).all(|at| !numbers[..at].contains(&numbers[at]));

        let take = |table: &mut TypedTable| {
            for row in table.rows.iter_mut().filter(|row| is_alike(row)) {
                move_number_into_name(row);
            }
        };

        let is_sure = words::is_server(&stem) || (counts_up(&numbers) && !words::has_role(&stem));
        if has_family && is_sure {
            take(table);
        } else if has_family && are_distinct {
            let question = LogsProblem::NumberOfName(quote(row.name())).at(row.line);
            roles::leave_out_text(table);
            return table.ask(
                question,
                &[(ChoiceLabel::Names, &take), (ChoiceLabel::Term, &|_| {})],
            );
        }
    }
    Ok(())
}

/// Reads `Server 1 1 2` again as `Server 1: 1 2`.
fn move_number_into_name(row: &mut TypedRow) {
    let name = row.name();
    let rest = row.after_name().trim_start();
    let (number, log) = rest.split_once([' ', ',']).unwrap_or((rest, ""));
    *row = TypedRow::read(
        &format!("{name} {number}: {log}"),
        row.line,
        &RowStyle::default(),
    );
}

/// The row's label in lower case, if its first number may still belong to that label.
fn open_stem(row: &TypedRow, corner: Option<usize>) -> Option<String> {
    let name = row.label.as_ref()?;
    let is_bare_word = !row.has_marked_label && row.family().is_none();
    let can_be_name = words::is_server(name) || !words::is_about_rows(name);
    let is_open =
        is_bare_word && can_be_name && !row.entries.is_empty() && Some(row.line) != corner;
    is_open.then(|| name.to_lowercase())
}

/// A row such as `Server 1 2 3` is a heading if a later row belongs to server 1.
fn is_corner(row: &TypedRow, table: &TypedTable) -> bool {
    let first = format!("{} 1", row.name());
    let is_first = |other: &TypedRow| {
        other.name() == first || (other.name() == row.name() && other.terms().starts_with(&[1]))
    };
    let mut later = table.rows.iter().filter(|other| other.line > row.line);
    words::is_server(row.name()) && row.counts_up() && later.any(is_first)
}

/// If the names stand on lines of their own, joins each to the log on one of the lines below it.
pub(super) fn join_blocks(table: &mut TypedTable) {
    let has_whole_row = table
        .rows
        .iter()
        .any(|row| !is_in_block(row) && !row.entries.is_empty() && row.words == 0);
    if has_whole_row || table.rows.iter().filter(|row| is_title(row)).count() < 2 {
        return;
    }

    let mut place = 0;
    while let Some(title) = table.rows.get(place).cloned() {
        if is_title(&title)
            && let Some(offset) = log_in_block(&table.rows[place + 1..], table.has_indices)
        {
            let log = table.rows.remove(place + 1 + offset);
            table.rows[place] = TypedRow {
                text: format!("{}: {}", title.name(), log.text),
                label: title.label,
                has_marked_label: true,
                is_down: title.is_down || log.is_down,
                ignored: [title.ignored, log.ignored].concat(),
                ..log
            };
        }
        place += 1;
    }
}

/// `true` if the row has a name and no log, so that it may head a block.
fn is_title(row: &TypedRow) -> bool {
    !is_in_block(row)
        && !words::has_index(row.name())
        && !row.has_log()
        && row.words == 0
        && row.problem.is_none()
}

/// `true` if the row has no name of its own.
fn is_in_block(row: &TypedRow) -> bool {
    row.label.is_none() || (row.family().is_none() && words::is_field(row.name()))
}

/// Prefers the row called "log" to one without a label, and that to a row of terms.
fn log_in_block(rows: &[TypedRow], has_indices: bool) -> Option<usize> {
    find_in_block(rows, &|row| words::is_log(row.name()))
        .or_else(|| find_in_block(rows, &|row| row.label.is_none()))
        .or_else(|| {
            find_in_block(rows, &|row| {
                words::is_term(row.name()) && (has_indices || row.entries.len() > 1)
            })
        })
}

/// The first row of the block that passes the test, and has a log or a problem.
fn find_in_block(rows: &[TypedRow], test: &dyn Fn(&TypedRow) -> bool) -> Option<usize> {
    let mut block = rows.iter().take_while(|row| is_in_block(row));
    block.position(|row| test(row) && (row.has_log() || row.problem.is_some()))
}

/// Numbers count from 0 or 1. A gap may be a server that the text lacks.
pub(super) fn check_numbering(table: &TypedTable) -> Result<(), ReadingError> {
    let numbers = server_numbers(table)?;
    let first = u64::from(!numbers.contains(&0));
    let last = numbers.iter().copied().fold(0, u64::max);
    if numbers.len() < table.rows.len() || last - first < numbers.len() as u64 {
        return Ok(());
    }

    let fill = |table: &mut TypedTable, is_down| {
        for number in (first..last).filter(|number| !numbers.contains(number)) {
            let place = table.rows.len().min((number - first) as usize);
            let row = TypedRow::named(format!("S{number}"));
            table.rows.insert(place, TypedRow { is_down, ..row });
        }
    };
    let rewrites: [Rewrite<'_>; 3] = [
        (ChoiceLabel::Renumber, &TypedTable::renumber),
        (ChoiceLabel::AddEmptyLogs, &|table| fill(table, false)),
        (ChoiceLabel::AddDown, &|table| fill(table, true)),
    ];
    let can_fill = last - first < MAX_SERVERS as u64;
    table.ask(
        LogsProblem::Numbering,
        &rewrites[..if can_fill { 3 } else { 1 }],
    )
}

/// A server that the `text` names, but whose number is missing among the rows.
pub(super) fn server_without_row(table: &TypedTable, text: &str) -> Option<String> {
    let numbers = server_numbers(table).ok()?;
    let last = *numbers.iter().max()?;

    let all = words::split(text);
    let pairs = all.windows(2).map(|pair| pair.join(" "));
    all.iter().cloned().chain(pairs).find(|name| {
        let row = TypedRow::named(name.clone());
        let is_missing = |number| number < last && !numbers.contains(&number);
        name.starts_with(char::is_alphabetic) && row.server_number().is_some_and(is_missing)
    })
}

/// The numbers in the servers' names. Fails if a name or a number occurs twice.
fn server_numbers(table: &TypedTable) -> Result<Vec<u64>, ReadingError> {
    let mut numbers = Vec::new();
    for (place, row) in table.rows.iter().enumerate() {
        let is_same = |other: &TypedRow| row.family().is_some() && other.name() == row.name();
        let number = row.server_number();
        if table.rows[..place].iter().any(is_same)
            || number.is_some_and(|number| numbers.contains(&number))
        {
            return Err(LogsProblem::NameTwice(row.name().to_owned()).at(row.line));
        }
        numbers.extend(number);
    }
    Ok(numbers)
}
