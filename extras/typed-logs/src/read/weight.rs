//! Decides whether ignored text can change the answers. The reader then asks before it ignores that text.
//!
//! Such text has a number, a number word or a server's name, or it is a column that the reader does not know.

use super::label::split_label;
use super::note::ReadingNote;
use super::pieces::{NIL, TypedEntry, number};
use super::row::TypedRow;
use super::table::TypedTable;
use super::text::{quote, whole_as_typed};
use super::{commands, marks, words};

/// Each piece of the typed `lines` that the table leaves out, and that can change the answers.
pub(super) fn weighty_pieces(table: &TypedTable, lines: &[String]) -> Vec<String> {
    let mut pieces = Vec::new();
    for note in &table.notes {
        match note {
            ReadingNote::Line(line, text) if has_weight(text, table) => {
                pieces.push(whole_as_typed(text.trim(), &lines[line - 1]));
            }
            ReadingNote::Heading(line)
                if has_weight(&lines[line - 1].replace(char::is_numeric, " "), table) =>
            {
                pieces.push(quote(&lines[line - 1]));
            }
            ReadingNote::Column(heading)
                if !words::is_known_field(heading) && !words::is_log(heading) =>
            {
                pieces.push(quote(heading));
            }
            _ => {}
        }
    }

    // A log with counts has each term once.
    let repeats_term = |row: &TypedRow| row.terms().windows(2).any(|pair| pair[0] == pair[1]);
    let may_have_counts = !table.rows.iter().any(repeats_term);

    for (row, commands) in table.rows.iter().zip(commands::of_entries(table)) {
        let is_command = |remark: &str| {
            let unmarked = marks::remove(remark);
            let is_part = |command: &String| !unmarked.is_empty() && command.contains(&unmarked);
            commands.iter().any(is_part) || precedes_term(remark, row)
        };
        // The words around a slice that Go has printed belong to its form.
        let remarks = row.ignored.iter().filter(|_| !row.text.contains(NIL));
        let remarks = remarks.filter(|remark| !is_command(remark) && has_weight(remark, table));

        let entries = row.entries.iter().filter(|_| may_have_counts);
        let all = remarks.chain(entries.filter_map(count_after));
        pieces.extend(all.map(|piece| whole_as_typed(piece, &lines[row.line - 1])));
    }
    pieces
}

/// `true` for the command in `x=2(T1)`.
fn precedes_term(remark: &str, row: &TypedRow) -> bool {
    let mut rests = row.text.split(remark).skip(1);
    let states_term = |rest: &str| {
        let inside = rest.trim_start().strip_prefix('(').unwrap_or_default();
        words::split(inside)
            .first()
            .is_some_and(|word| words::is_term(word))
    };
    remark.contains(['=', '←']) && rests.any(states_term)
}

/// `×4` in `1 (×4)` looks like a command, and may count entries.
fn count_after(entry: &TypedEntry) -> Option<&String> {
    let is_count = |text: &&String| {
        let factor = text.strip_prefix(['×', '*', 'x', 'X']);
        factor.is_some_and(|factor| number(factor.trim()).is_some()) || words::says_how_often(text)
    };
    let command = Some(&entry.command).filter(|command| !entry.typed.starts_with(*command));
    let mut after = command.into_iter().chain(entry.remarks.first());
    after.find(is_count)
}

fn has_weight(text: &str, table: &TypedTable) -> bool {
    let all = words::split(without_item_and_points(text));
    let weighs = |place: usize| {
        let word = &all[place];
        let is_caption = match place.checked_sub(1) {
            Some(before) => is_in_caption(&all[before], word, text),
            None => words::may_number_question(word),
        };
        let gives_points = all.get(place + 1).is_some_and(|it| words::is_points(it));
        let is_name = table.rows.iter().any(|row| names_server(word, row));
        let is_denied = all[..place].last().is_some_and(|before| before == "not");
        let excludes_voter = words::excludes_voter(word) && !is_denied;
        (words::is_quantity(word) || excludes_voter || is_name) && !is_caption && !gives_points
    };
    !is_known_field(&all) && (0..all.len()).any(weighs)
}

/// `true` for the 3 in `Question 3`, but not for the 5 in `Example: 5 servers` or `In this problem 5 servers …`.
fn is_in_caption(before: &str, word: &str, text: &str) -> bool {
    let text = text.replace("Fig.", "Fig");
    let is_title = !before.starts_with(char::is_lowercase) || text.trim().starts_with(before);
    let mut rests = text.split(before).skip(1);
    let follows = rests.any(|rest| rest.trim_start_matches([' ', '#']).starts_with(word));
    words::names_part_of_text(before) && is_title && follows
}

/// `true` for `commitIndex: 2 1 1` and `term 3`. `T 2` and several terms may be a log.
fn is_known_field(all: &[String]) -> bool {
    let numbers = all.iter().rev().take_while(|word| number(word).is_some());
    let (name, values) = all.split_at(all.len() - numbers.count());
    let name = name.concat();
    let may_be_log = words::is_term(&name) && (values.len() > 1 || name.len() == 1);
    words::is_known_field(&name) && !name.contains(char::is_numeric) && !may_be_log
}

/// `Who can win?` for `(a) Who can win? [2]`.
fn without_item_and_points(text: &str) -> &str {
    let text = text.trim();
    let is_item = split_label(text).is_some_and(|found| matches!(found.mark, Some(')' | '.')));
    let sentence = text
        .split_once(' ')
        .filter(|(_, rest)| is_item && rest.contains(char::is_alphabetic));
    let text = sentence.map_or(text, |(_, rest)| rest);

    match text
        .strip_suffix(']')
        .and_then(|rest| rest.rsplit_once('['))
    {
        Some((task, points))
            if number(points).is_some() && task.trim_end().ends_with(['?', '.']) =>
        {
            task
        }
        _ => text,
    }
}

/// `true` if the word names this server, or the next of its series: `D` after `Node C`.
///
/// A role is no name here: most questions ask who can become the leader.
fn names_server(word: &str, row: &TypedRow) -> bool {
    let id = row.name().rsplit(' ').next().unwrap_or_default();
    let is_next = matches!((id.as_bytes(), word.as_bytes()), ([own], [next]) if own + 1 == *next);
    let is_in_series = row.family().is_some() && (id == word || is_next);
    !words::has_role(word) && (row.name() == word || is_in_series)
}
