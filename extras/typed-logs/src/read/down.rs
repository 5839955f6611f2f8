//! Applies sentences such as "S4 and S5 are down". A sentence that says more gets a question.

use std::collections::BTreeSet;

use itertools::join;

use super::label::{Family, family};
use super::note::ReadingNote;
use super::problem::{ChoiceLabel, LogsProblem, ReadingError};
use super::roles::Survey;
use super::row::TypedRow;
use super::shared_rows::spell_out_ranges;
use super::table::TypedTable;
use super::words;

#[derive(PartialEq)]
enum SentenceWord {
    Name(String),
    Down,
    Joiner,
    Other,
}

pub(super) fn apply(table: &mut TypedTable) -> Result<(), ReadingError> {
    while !table.sentences.is_empty() {
        let TypedRow { line, text, .. } = table.sentences.remove(0);
        if words::is_down(&text)
            && !text.contains('.')
            && let Some(next) = table.rows.iter().find(|row| row.line == line)
        {
            // In `crashed S3 [1], S1 [1]`, the word stands before the first name.
            return ask(table, &[next.name().to_owned()], line);
        }

        let sentence = spell_out_ranges(&words::join_down(&text));
        let words = classified(&sentence, table);
        let names = subjects(&words);
        let says_more = words.contains(&SentenceWord::Other)
            || text.contains('?')
            || has_unread_range(&sentence, &words);
        if names.is_empty() {
            table.notes.push(ReadingNote::Line(line, text));
        } else if says_more {
            // Neither answer keeps the rest of the sentence.
            table.notes.push(ReadingNote::Line(line, text));
            return ask(table, &names, line);
        } else {
            mark(table, &names, line);
            table
                .notes
                .push(ReadingNote::Down(line, join(&names, ", ")));
        }
    }

    let mut rows = table.rows.iter();
    match rows.find(|row| row.unclear_crash().is_some() && row.with_strays.is_none()) {
        Some(row) => ask(table, &[row.name().to_owned()], row.line),
        None => Ok(()),
    }
}

/// `true` for `A-C` or `S1..S3`, which may stand for more servers than they name.
fn has_unread_range(sentence: &str, classes: &[SentenceWord]) -> bool {
    sentence.match_indices(['-', '.', '~', '…']).any(|(at, _)| {
        let (before, after) = classes.split_at(words::split(&sentence[..at]).len());
        matches!(
            (before, after),
            ([.., SentenceWord::Name(_)], [SentenceWord::Name(_), ..])
        )
    })
}

fn ask(table: &TypedTable, names: &[String], line: usize) -> Result<(), ReadingError> {
    let ignore = |table: &mut TypedTable| {
        let rows = table.rows.iter_mut();
        let asked = rows.filter(|row| row.line == line && names.iter().any(|it| it == row.name()));
        asked.for_each(|row| row.ignored.clear());
    };
    table.ask(
        LogsProblem::MayBeDown(join(names, ", ")).at(line),
        &[
            (ChoiceLabel::MarkDown, &|table| mark(table, names, line)),
            (ChoiceLabel::IgnoreDown, &ignore),
        ],
    )
}

/// A server without a row gets one, with an unknown log.
fn mark(table: &mut TypedTable, names: &[String], line: usize) {
    for name in names {
        if let Some(row) = table.rows.iter_mut().find(|row| row.name() == name) {
            row.says_empty |= !row.is_down && !row.has_only_words();
            row.is_down = true;
        } else {
            let row = TypedRow::named(name.clone());
            table.rows.push(TypedRow {
                line,
                is_down: true,
                ..row
            });
        }
    }
}

/// The names next to the word for "down", or else all names.
fn subjects(words: &[SentenceWord]) -> Vec<String> {
    let phrases = words.split(|word| *word == SentenceWord::Other);
    let near = Vec::from_iter(
        phrases
            .filter(|words| words.contains(&SentenceWord::Down))
            .flat_map(names_among),
    );
    let mut names = if near.is_empty() {
        names_among(words)
    } else {
        near
    };

    let mut seen = BTreeSet::new();
    names.retain(|name| seen.insert(name.clone()));
    names
}

fn names_among(words: &[SentenceWord]) -> Vec<String> {
    Vec::from_iter(words.iter().filter_map(|word| match word {
        SentenceWord::Name(name) => Some(name.clone()),
        SentenceWord::Down | SentenceWord::Joiner | SentenceWord::Other => None,
    }))
}

fn classified(sentence: &str, table: &TypedTable) -> Vec<SentenceWord> {
    let words = words::split(sentence);
    let names = NameFinder::new(&table.rows);

    let classes =
        words
            .iter()
            .enumerate()
            .map(|(index, word)| match names.name_at(&words, index) {
                Some(name) => SentenceWord::Name(name),
                None if words::is_down(word) => SentenceWord::Down,
                None if words::is_joiner(word) => SentenceWord::Joiner,
                None if names.is_noun(word) && names.name_at(&words, index + 1).is_some() => {
                    SentenceWord::Joiner
                }
                None => SentenceWord::Other,
            });
    classes.collect()
}

/// Finds the names of servers in a sentence, and spells them as the rows do.
struct NameFinder<'a> {
    rows: &'a [TypedRow],
    main_family: Option<Family>,
    /// The label of a member of that family without its number or letter, such as `Server`.
    stem: Option<&'a str>,
    /// The text between the stem and the number or letter.
    space: &'a str,
}

impl<'a> NameFinder<'a> {
    fn new(rows: &'a [TypedRow]) -> Self {
        let main_family = Survey::of(rows).family;
        let member = rows.iter().find(|row| row.family() == main_family);
        let stem = member.and_then(|row| row.name().get(..main_family.as_ref()?.stem.len()));
        let id = member
            .zip(stem)
            .map_or("", |(row, stem)| &row.name()[stem.len()..]);
        Self {
            rows,
            main_family,
            stem,
            space: id.trim_end_matches(char::is_alphanumeric),
        }
    }

    /// `true` for a word such as "servers", after which a number or a letter is a name.
    fn is_noun(&self, word: &str) -> bool {
        words::is_server(word)
            || self
                .stem
                .is_some_and(|stem| stem.len() > 1 && word.contains(stem))
    }

    fn name_at(&self, sentence: &[String], index: usize) -> Option<String> {
        let word = sentence.get(index)?;
        let follows_noun = sentence[..index].iter().any(|word| self.is_noun(word));
        let full_name = match self.stem {
            Some(stem)
                if follows_noun && family(word).is_some_and(|family| family.stem.is_empty()) =>
            {
                format!("{stem}{}{word}", self.space)
            }
            _ if word.starts_with(char::is_numeric) => return None,
            _ => word.clone(),
        };

        for row in self.rows {
            let has_this_role = words::has_role(word)
                && row
                    .ignored
                    .iter()
                    .any(|remark| is_same_name(remark, &full_name));
            if is_same_name(row.name(), &full_name) || has_this_role {
                return Some(row.name().to_owned());
            }
        }

        // A server without a row must be named like the others.
        let is_new = self.main_family.is_some()
            && family(&full_name) == self.main_family
            && !words::is_joiner(word);
        is_new.then_some(full_name)
    }
}

/// Case matters only in a name of one letter.
fn is_same_name(one: &str, other: &str) -> bool {
    one == other || (other.len() > 1 && one.eq_ignore_ascii_case(other))
}
