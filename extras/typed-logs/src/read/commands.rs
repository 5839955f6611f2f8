//! Compares the commands of entries with the same index and term. The answers use only the terms, so they hold only
//! if these commands agree (Log Matching).

use flotilla_text::i18n::{Translated, list, say};

use super::pieces::{Shape, TypedEntry, number};
use super::problem::{ChoiceLabel, LogsProblem, ReadingError};
use super::row::TypedRow;
use super::table::TypedTable;
use super::text::quote;
use super::{marks, words};

/// Two entries with the same numbers, at the same position of two rows. Both have a command.
struct LookalikeEntries {
    rows: [usize; 2],
    position: usize,
    commands: [String; 2],
}

impl LookalikeEntries {
    fn differ(&self) -> bool {
        meaning(&self.commands[0]) != meaning(&self.commands[1])
    }

    fn quotes(&self) -> [String; 2] {
        self.commands.each_ref().map(|command| quote(command))
    }
}

/// Asks once whether all different commands mean the same.
pub(super) fn check(table: &TypedTable) -> Result<(), ReadingError> {
    let mut differing = lookalikes(table)
        .into_iter()
        .filter(LookalikeEntries::differ);
    let Some(lookalikes) = differing.next() else {
        return Ok(());
    };
    let mut further = Vec::new();
    for pair in differing.map(|other| other.quotes()) {
        if pair != lookalikes.quotes() && !further.contains(&pair) {
            further.push(pair);
        }
    }
    let further = Translated::new(move |lang| {
        let pairs = further
            .iter()
            .map(|[first, second]| say!(lang, "“{first}” beside “{second}”", first, second));
        list(pairs, lang)
    });

    let mut only_terms = table.clone();
    only_terms.change_rows(&|row| row.set_terms(row.terms()));

    let row = &table.rows[lookalikes.rows[1]];
    let [one, other] = lookalikes.rows.map(|place| table.name_of(place));
    let [first, second] = lookalikes.quotes();
    let index = table.first_index + lookalikes.position as u64;
    let term = row.entries[lookalikes.position].numbers[0];
    let question = LogsProblem::TwoCommands(
        one.into(),
        first.into(),
        other.into(),
        second.into(),
        index,
        term,
        further,
    );
    let choices = vec![only_terms.choice(ChoiceLabel::SameCommand)];
    Err(question.at(row.line).with_choices(choices))
}

/// The commands that need no note, because the logs agree on them. A number may have been meant as an index, so it
/// keeps its note.
pub(super) fn agreed(table: &TypedTable) -> Vec<String> {
    if lookalikes(table).is_empty() {
        return Vec::new();
    }
    let all = of_entries(table).into_iter().flatten();
    all.filter(|command| number(command).is_none()).collect()
}

/// Prepares the text of a choice. It leaves out the commands, unless that would hide a question about them.
pub(super) fn keep_if_in_doubt(table: &mut TypedTable) {
    let is_in_doubt = lookalikes(table).iter().any(LookalikeEntries::differ);
    let all = of_entries(table).into_iter().flatten();
    for (entry, command) in table.entries_mut().zip(all) {
        entry.command = if !is_in_doubt {
            String::new()
        } else if number(&command).is_some() {
            format!("cmd={command}")
        } else {
            command
        };
    }
}

fn lookalikes(table: &TypedTable) -> Vec<LookalikeEntries> {
    let commands = of_entries(table);
    let mut all = Vec::new();
    for (place, row) in table.rows.iter().enumerate() {
        for (position, entry) in row.entries.iter().enumerate() {
            let is_lookalike = |&other: &usize| {
                let lookalike = table.rows[other].entries.get(position);
                lookalike.is_some_and(|lookalike| lookalike.numbers == entry.numbers)
                    && !commands[other][position].is_empty()
            };
            if is_lookalike(&place)
                && let Some(first) = (0..place).find(is_lookalike)
            {
                let rows = [first, place];
                let commands = rows.map(|row| commands[row][position].clone());
                all.push(LookalikeEntries {
                    rows,
                    position,
                    commands,
                });
            }
        }
    }
    all
}

/// For each entry of each row, its command or an empty text.
pub(super) fn of_entries(table: &TypedTable) -> Vec<Vec<String>> {
    // Words after a log are about its server. Words after each of its entries are commands.
    let are_beside = table.rows.iter().any(|row| {
        row.entries.len() > 1
            && row
                .entries
                .iter()
                .all(|entry| !command_beside(entry).is_empty())
    });
    let command = |row: &TypedRow, entry: &TypedEntry| {
        let mut command = marks::remove(&entry.command);

        // In `[1:set x=1]`, the command goes on after the space.
        let may_go_on = command.is_empty()
            || (entry.shape != Shape::Enclosed && command.chars().all(char::is_alphabetic));
        if may_go_on && (are_beside || row.has_brackets) {
            command = format!("{command} {}", command_beside(entry));
        }
        command.trim().to_owned()
    };

    let rows = table.rows.iter();
    rows.map(|row| {
        row.entries
            .iter()
            .map(|entry| command(row, entry))
            .collect()
    })
    .collect()
}

/// The remarks up to the first that has a value: `set x=1` in `set x=1 vote=2`.
fn command_beside(entry: &TypedEntry) -> String {
    let mut parts = Vec::new();
    for remark in entry
        .remarks
        .iter()
        .take_while(|remark| !marks::is_about_server(remark))
    {
        parts.push(remark.as_str());
        if !remark.chars().all(char::is_alphabetic) {
            break;
        }
    }
    marks::remove(&parts.join(" "))
}

/// The words and signs of a command, without its way to write an assignment.
fn meaning(command: &str) -> Vec<String> {
    let mut text = command
        .trim_end_matches('*')
        .to_lowercase()
        .replace("no-op", "noop");
    for sign in ["<-", "←", "=", ":", ",", "(", ")", "'"] {
        text = text.replace(sign, " ");
    }
    for sign in ["+", "-", "*", "/"] {
        text = text.replace(sign, &format!(" {sign} "));
    }

    let all = text.split_whitespace();
    all.filter(|word| !words::is_optional_in_command(word))
        .map(str::to_owned)
        .collect()
}
