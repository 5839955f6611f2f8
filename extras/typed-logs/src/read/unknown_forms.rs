//! Stops at texts in a form that the reader does not know, but would take for one that it knows.

use itertools::join;

use super::note::ReadingNote;
use super::pieces::{TextToken, TypedEntry, tokens};
use super::problem::{ChoiceLabel, LogsProblem, ReadingError};
use super::row::TypedRow;
use super::table::TypedTable;
use super::text::quote;
use super::words;

pub(super) fn check(table: &TypedTable) -> Result<(), ReadingError> {
    check_status_fields(table)?;
    check_down_before_name(table)?;
    check_repeated_tags(table)?;
    check_lone_terms(table)?;
    check_list_for_each_name(table)
}

/// A status report has lines such as `stored: [index=80, term=3]`, which look like the last entries of servers.
fn check_status_fields(table: &TypedTable) -> Result<(), ReadingError> {
    let may_be_field = |row: &&TypedRow| {
        let is_name = row.is_named_like_server() || words::is_about_rows(row.name());
        row.last.is_some() && row.label.is_some() && !is_name
    };

    let mut seen = Vec::new();
    for row in table.rows.iter().filter(may_be_field) {
        if seen.contains(&row.name()) {
            return Err(LogsProblem::StatusField(quote(row.name())).at(row.line));
        }
        seen.push(row.name());
    }
    Ok(())
}

/// A line such as `[0]: stored [1 2]` has no name, so each reading would make a server of it.
fn check_repeated_tags(table: &TypedTable) -> Result<(), ReadingError> {
    let mut seen = Vec::new();
    for row in table.rows.iter().filter(|row| row.label.is_none()) {
        if let [tag, colon, ..] = tokens(&row.text)[..]
            && tag.inside().is_some()
            && colon.text == ":"
        {
            if seen.contains(&tag.text) {
                return Err(LogsProblem::NameTwice(quote(tag.text)).at(row.line));
            }
            seen.push(tag.text);
        }
    }
    Ok(())
}

/// Beside a server without a log, a row such as `Term: 1 2 2` may be that log. Each reading would drop it.
fn check_lone_terms(table: &TypedTable) -> Result<(), ReadingError> {
    for note in &table.notes {
        if let ReadingNote::Line(line, text) = note
            && let [name, _, _, ..] = &words::split(text)[..]
            && words::names_terms(name)
            && table.rows.iter().any(TypedRow::has_only_words)
        {
            return Err(LogsProblem::LoneTerms.at(*line));
        }
    }
    Ok(())
}

/// In `S2 [1], crashed leader S3 [1]`, the word for "down" has become a part of the row before, or of the name.
fn check_down_before_name(table: &TypedTable) -> Result<(), ReadingError> {
    let mut plain = table.clone();
    let mut places = Vec::new();
    for (place, row) in table.rows.iter().enumerate() {
        let before = table.rows[..place].last();
        let before = before.filter(|before| before.line == row.line);
        if let Some(text) = before.and_then(|before| without_final_down(&before.text)) {
            plain.rows[place - 1].is_down &= words::mentions_down(text);
            plain.rows[place - 1].text = text.to_owned();
            plain.rows[place - 1]
                .ignored
                .retain(|remark| text.contains(remark));
            places.push(place);
        }
        if let Some(name) = name_without_down(row) {
            plain.rows[place].text = row.text.replacen(row.name(), &name, 1);
            plain.rows[place].label = Some(name);
            places.push(place);
        }
    }
    places.dedup();
    let Some(&first) = places.first() else {
        return Ok(());
    };

    let names = join(places.iter().map(|&place| plain.name_of(place)), ", ");
    let mark = |table: &mut TypedTable| {
        places
            .iter()
            .for_each(|&place| table.rows[place].is_down = true)
    };
    plain.ask(
        LogsProblem::MayBeDown(names).at(table.rows[first].line),
        &[
            (ChoiceLabel::MarkDown, &mark),
            (ChoiceLabel::IgnoreDown, &|_| {}),
        ],
    )
}

/// Shortens `S2 [1], crashed `. `None` if more than a space parts that word from the next name.
fn without_final_down(text: &str) -> Option<&str> {
    let is_separator = |token: &TextToken<'_>| token.text == "," || words::is_and(token.text);
    let separator = tokens(text).into_iter().rfind(is_separator)?;
    let tail = text[separator.end..].strip_suffix(' ')?;

    let has_only_words = tail.chars().all(|c| c.is_alphabetic() || " ()".contains(c));
    (has_only_words && words::mentions_down(tail)).then(|| &text[..separator.start()])
}

/// `leader S3` for the label `crashed leader S3`.
fn name_without_down(row: &TypedRow) -> Option<String> {
    let (down, others): (Vec<_>, Vec<_>) =
        row.name().split(' ').partition(|word| words::is_down(word));
    let is_open = row.has_log() && !row.is_down;
    (is_open && !down.is_empty() && !others.is_empty()).then(|| others.join(" "))
}

/// `S2 and S3 have [1], [2]` may give each server a log of its own.
fn check_list_for_each_name(table: &TypedTable) -> Result<(), ReadingError> {
    let share_row = |one: &TypedRow, next: &TypedRow| {
        one.line == next.line && one.after_name() == next.after_name()
    };

    let mut start = 0;
    for shared in table.rows.chunk_by(share_row) {
        let places = start..start + shared.len();
        start = places.end;

        let lists = separate_lists(&shared[0]);
        if shared.len() < 2 || lists.len() != shared.len() || are_entries(&shared[0], table) {
            continue;
        }

        let mut apart = table.clone();
        for (row, list) in apart.rows[places].iter_mut().zip(lists) {
            row.set_terms(list);
        }
        let choices = vec![
            apart.choice(ChoiceLabel::ListForEach),
            table.choice(ChoiceLabel::SharedLog),
        ];
        let names = join(shared.iter().map(TypedRow::name), ", ");
        return Err(LogsProblem::ListForEach(names)
            .at(shared[0].line)
            .with_choices(choices));
    }
    Ok(())
}

/// The numbers of each entry, if all stand in brackets of their own, with commas between them.
fn separate_lists(row: &TypedRow) -> Vec<Vec<u64>> {
    let is_list = |entry: &TypedEntry| {
        entry.typed.starts_with(['[', '(']) && entry.command.is_empty() && !entry.states_term()
    };
    let mut later = row.entries.iter().skip(1);
    let are_apart = later.all(|entry| entry.before.contains(','));
    if !are_apart || row.has_brackets || !row.entries.iter().all(is_list) {
        return Vec::new();
    }
    Vec::from_iter(row.entries.iter().map(|entry| entry.numbers.clone()))
}

/// `true` if another log shows that such brackets enclose one entry: it has several of them, or a pair.
fn are_entries(row: &TypedRow, table: &TypedTable) -> bool {
    let is_pair = |entry: &TypedEntry| entry.numbers.len() == 2;
    let mut others = table.rows.iter();
    others.any(|other| {
        let has_pairs = |row: &TypedRow| row.entries.iter().all(is_pair);
        let is_alike = match separate_lists(other).len() {
            0 => false,
            1 => has_pairs(other) && has_pairs(row),
            _ => true,
        };
        is_alike && other.after_name() != row.after_name()
    })
}
