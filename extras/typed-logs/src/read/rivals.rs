//! Asks if the layout of a text suggests another reading than the reader's.
//!
//! A [`Rival`] needs a clue in the text, so logs that plainly cannot occur get that answer at once. A strong clue always
//! leads to a question. A weak one does so only if the reader's logs cannot occur and the rival's can.

use std::ops::Range;

use itertools::join;

use super::pieces::{Shape, TypedEntry};
use super::problem::{ChoiceLabel, LogsProblem, ReadingError};
use super::row::{TypedRow, counts_up};
use super::table::TypedTable;
use super::text::quote;
use super::words;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum ClueStrength {
    Weak,
    Strong,
}

struct Rival {
    question: ReadingError,
    others: Vec<(ChoiceLabel, TypedTable)>,
    /// The reader's own reading, written so that the clue is gone.
    original: (ChoiceLabel, TypedTable),
}

/// `can_occur` reads a table to its end, and returns `None` if it cannot tell.
pub(super) fn check(
    table: &TypedTable,
    can_occur: &dyn Fn(&TypedTable) -> Option<bool>,
) -> Result<(), ReadingError> {
    let is_better = |rival: &Rival| {
        let mut others = rival.others.iter();
        can_occur(table) == Some(false) && others.any(|other| can_occur(&other.1) == Some(true))
    };
    let strong = rivals(table, ClueStrength::Strong).next();
    let Some(rival) = strong.or_else(|| rivals(table, ClueStrength::Weak).find(is_better)) else {
        return Ok(());
    };

    let readings = rival.others.iter().chain([&rival.original]);
    let choices = readings.map(|(label, table)| table.choice(*label));
    Err(rival.question.with_choices(choices.collect()))
}

/// The other readings whose clues have at least this strength.
fn rivals(table: &TypedTable, least: ClueStrength) -> impl Iterator<Item = Rival> {
    [word_before, word_after, gap, numbering, axis]
        .into_iter()
        .filter_map(move |find| find(table, least))
}

/// A row with other numbers beside its log gets a question of its own.
fn logs(table: &TypedTable) -> impl Iterator<Item = &TypedRow> + Clone {
    let rows = table.rows.iter();
    rows.filter(|row| row.with_strays.is_none() && !row.entries.is_empty())
}

/// Keeps the given range of each log that has one.
fn cut(table: &TypedTable, range: &dyn Fn(&TypedRow) -> Option<Range<usize>>) -> TypedTable {
    let mut table = table.clone();
    table.change_rows(&|row| {
        if row.with_strays.is_none()
            && !row.entries.is_empty()
            && let Some(range) = range(row)
        {
            row.entries = row.entries[range].to_vec();
            row.says_empty = true;
        }
    });
    table
}

const fn is_plain(entry: &TypedEntry) -> bool {
    matches!(entry.shape, Shape::Bare) && entry.numbers.len() == 1 && entry.command.is_empty()
}

/// A word that the reader drops is a strong clue, unless it is known to take no number.
fn clue_of(word: &str) -> ClueStrength {
    if words::takes_no_number(word) {
        ClueStrength::Weak
    } else {
        ClueStrength::Strong
    }
}

/// `leader for term 5 1 1 4` or `Log 2 1 1`: the first number may belong to the name.
fn word_before(table: &TypedTable, least: ClueStrength) -> Option<Rival> {
    let numbers = Vec::from_iter(
        logs(table)
            .filter(|row| is_one_of_logs(row))
            .map(|row| row.terms()[0]),
    );
    let are_numbered =
        numbers.len() > 1 && (1..numbers.len()).all(|at| !numbers[..at].contains(&numbers[at]));

    let word = |row: &TypedRow| {
        let first = row.entries.first().filter(|entry| is_plain(entry))?;
        let (word, clue) = match first.word_before() {
            Some(word) if words::is_down(&first.before) => (word, ClueStrength::Weak),
            Some(word) => (word, clue_of(word)),
            None if is_one_of_logs(row) && are_numbered => (row.name(), ClueStrength::Strong),
            None if label_may_take_number(row) => (row.name(), ClueStrength::Weak),
            None => return None,
        };
        (clue >= least).then(|| format!("{word} {}", first.typed))
    };
    let (row, words) = logs(table).find_map(|row| Some((row, word(row)?)))?;

    let mut other = cut(table, &|row| word(row).map(|_| 1..row.entries.len()));
    for (row, before) in other.rows.iter_mut().zip(&table.rows) {
        if row.entries.len() < before.entries.len() && is_one_of_logs(row) && are_numbered {
            row.label = Some(format!("S{}", before.terms()[0]));
        }
    }
    Some(beside_word(table, row, &words, other))
}

/// `true` for a label such as `Log` or `leader` that no sign separates from the first number.
fn label_may_take_number(row: &TypedRow) -> bool {
    let name = row.name();
    let may_have_number = words::is_about_rows(name) || words::has_role(name);
    let is_beside = !row.has_marked_label && !row.has_brackets && !row.has_dash;
    is_beside && may_have_number && row.family().is_none()
}

fn is_one_of_logs(row: &TypedRow) -> bool {
    label_may_take_number(row) && words::is_log(row.name())
}

/// `1 1 2 3 entries`: the last number may count something.
fn word_after(table: &TypedTable, least: ClueStrength) -> Option<Rival> {
    // In a cell, or after every entry, a word is a command.
    let has_commands = table.rows.iter().any(|row| row.with_strays.is_some());
    let word = |row: &TypedRow| {
        let last = row.entries.last().filter(|entry| is_plain(entry))?;
        let word = last.word_after.as_ref()?;
        let is_dropped = !has_commands && !row.has_cells() && !row.mentions_down();
        (is_dropped && clue_of(word) >= least).then(|| format!("{} {word}", last.typed))
    };
    let (row, words) = logs(table).find_map(|row| Some((row, word(row)?)))?;
    let other = cut(table, &|row| word(row).map(|_| 0..row.entries.len() - 1));
    Some(beside_word(table, row, &words, other))
}

fn beside_word(table: &TypedTable, row: &TypedRow, words: &str, other: TypedTable) -> Rival {
    Rival {
        question: LogsProblem::NumberBesideWord(quote(words)).at(row.line),
        others: vec![(ChoiceLabel::NotAnEntry, other)],
        original: (ChoiceLabel::AnEntry, table.clone()),
    }
}

/// The text between two entries.
#[derive(Clone, Copy)]
struct Joint {
    /// The letters of the first entry, with its command.
    entry_width: usize,
    /// The spaces and commas before the second.
    gap_width: usize,
    /// `true` if a colon ends what came before, as if the log began here.
    has_colon: bool,
}

impl Joint {
    fn between(first: &TypedEntry, second: &TypedEntry) -> Self {
        let remark = second.before.trim_end_matches([' ', ',', ';']);
        Self {
            entry_width: first.typed.chars().count() + remark.chars().count(),
            gap_width: second.before.len() - remark.len(),
            has_colon: remark.ends_with([':', '=']) || first.typed.ends_with(':'),
        }
    }
}

fn joints(row: &TypedRow) -> Vec<Joint> {
    row.entries
        .windows(2)
        .map(|pair| Joint::between(&pair[0], &pair[1]))
        .collect()
}

/// The difference between the highest and the lowest number.
fn spread(numbers: impl Iterator<Item = usize> + Clone) -> usize {
    numbers.clone().max().unwrap_or_default() - numbers.min().unwrap_or_default()
}

/// The widths against which a gap between two entries counts as wide.
struct Spacing {
    narrowest: usize,
    /// The widest gap that aligned columns explain, since they pad their short entries.
    padded: usize,
}

impl Spacing {
    /// Returns `None` if no row has two entries.
    fn of<'a>(rows: impl Iterator<Item = &'a TypedRow> + Clone) -> Option<Self> {
        let joints = Vec::from_iter(rows.clone().flat_map(joints));
        let narrowest = joints.iter().map(|joint| joint.gap_width).min()?;

        let widths = rows
            .flat_map(|row| &row.entries)
            .map(|entry| entry.typed.chars().count());
        let widths_with_commands = joints.iter().map(|joint| joint.entry_width);
        let padded = narrowest + spread(widths_with_commands).max(spread(widths));
        Some(Self { narrowest, padded })
    }

    fn is_wide(&self, joint: Joint, least: ClueStrength) -> bool {
        match least {
            ClueStrength::Weak => joint.gap_width > self.padded,
            ClueStrength::Strong => {
                joint.has_colon || joint.gap_width > (self.padded + 1).max(2 * self.narrowest)
            }
        }
    }

    /// The places of the entries that follow a wide gap.
    fn after_gaps(&self, row: &TypedRow, least: ClueStrength) -> Vec<usize> {
        if row.has_cells() {
            return Vec::new();
        }
        (1..)
            .zip(joints(row))
            .filter(|&(_, joint)| self.is_wide(joint, least))
            .map(|(place, _)| place)
            .collect()
    }
}

/// `2 2      2 2 3`: a gap that is wider than the others may part two things.
fn gap(table: &TypedTable, least: ClueStrength) -> Option<Rival> {
    // The cells of a table have any width.
    let rows = logs(table).filter(|row| !row.has_cells());
    let spacing = Spacing::of(rows.clone())?;
    let (row, place) = rows
        .clone()
        .find_map(|row| Some((row, *spacing.after_gaps(row, least).first()?)))?;

    let mut columns = Vec::new();
    for row in rows {
        if let Some(&place) = spacing.after_gaps(row, least).last() {
            columns.push(row.entries[place].end);
        }
    }

    // If the gaps are aligned, a row without one stands on one side of them.
    let is_aligned = columns.len() > 1 && spread(columns.iter().copied()) == 0;
    let is_right = |row: &TypedRow| row.entries[0].end >= columns[0];
    let left = cut(table, &|row| match spacing.after_gaps(row, least).first() {
        Some(&place) => Some(0..place),
        None => (is_aligned && is_right(row)).then_some(0..0),
    });
    let right = cut(table, &|row| match spacing.after_gaps(row, least).last() {
        Some(&place) => Some(place..row.entries.len()),
        None => (is_aligned && !is_right(row)).then_some(0..0),
    });

    let (first, second) = row.entries.split_at(place);
    Some(Rival {
        question: LogsProblem::TwoParts(quote_entries(first), quote_entries(second)).at(row.line),
        others: vec![
            (ChoiceLabel::LeftPart, left),
            (ChoiceLabel::RightPart, right),
        ],
        original: (ChoiceLabel::Entries, table.clone()),
    })
}

fn quote_entries(entries: &[TypedEntry]) -> String {
    quote(&join(entries.iter().map(|entry| &entry.typed), " "))
}

/// Lines without names whose first numbers count up.
fn numbering(table: &TypedTable, least: ClueStrength) -> Option<Rival> {
    let mut numbers = Vec::new();
    for row in &table.rows {
        match row.entries.first()?.numbers[..] {
            [number] if !row.has_brackets => numbers.push(number),
            _ => return None,
        }
    }

    let falls = |row: &TypedRow| matches!(row.terms()[..], [first, second, ..] if second < first);
    let clue = if table.rows.iter().any(falls) {
        ClueStrength::Strong
    } else if numbers.len() > 2 && table.rows.iter().any(|row| row.entries.len() > 2) {
        ClueStrength::Weak
    } else {
        return None;
    };
    if clue < least
        || table.has_labels()
        || table.is_one_line()
        || numbers[0] > 1
        || !counts_up(&numbers)
    {
        return None;
    }

    let mut other = cut(table, &|row| Some(1..row.entries.len()));
    let mut original = table.clone();
    other.name_rows();
    original.name_rows();
    Some(Rival {
        question: LogsProblem::NamesOrTerms.into(),
        others: vec![(ChoiceLabel::Names, other)],
        original: (ChoiceLabel::Term, original),
    })
}

/// A first or last row that counts up may be the indices, above all if it looks unlike the others.
fn axis(table: &TypedTable, least: ClueStrength) -> Option<Rival> {
    if table.rows.len() < 3 || table.has_indices || table.is_one_line() {
        return None;
    }
    let outer = [table.rows.len() - 1, 0];
    let place = outer
        .into_iter()
        .find(|&place| axis_clue(table, &table.rows[place]) >= Some(least))?;

    let mut other = table.clone();
    let mut original = table.clone();
    other.remove_heading(place);
    original.rows[place].has_brackets = true;
    let row = &table.rows[place];
    Some(Rival {
        question: LogsProblem::IndicesOrLog(quote(&join(row.terms(), " "))).at(row.line),
        others: vec![(ChoiceLabel::Heading, other)],
        original: (ChoiceLabel::Log, original),
    })
}

/// How strongly a row looks like the indices of the other rows.
fn axis_clue(table: &TypedTable, row: &TypedRow) -> Option<ClueStrength> {
    let others = || table.rows.iter().filter(|other| !std::ptr::eq(*other, row));
    let spans_all = others().all(|other| other.entries.len() <= row.entries.len());
    let is_row_of_indices =
        row.entries.len() > 1 && row.counts_up() && row.entries.iter().all(is_plain);
    if !is_row_of_indices || !spans_all || row.has_brackets {
        return None;
    }

    let stands_out =
        others().all(|other| other.has_brackets || !other.entries.first().is_some_and(is_plain));
    match &row.label {
        None if table.has_labels() => None,
        None if stands_out => Some(ClueStrength::Strong),
        None => (row.entries.len() > 2).then_some(ClueStrength::Weak),
        Some(name) => is_lone_letter(name, others()).then_some(ClueStrength::Strong),
    }
}

/// `true` for `i` beside `a`, `b` and `c`: a letter that continues no series of names.
fn is_lone_letter<'a>(name: &str, mut others: impl Iterator<Item = &'a TypedRow>) -> bool {
    let &[letter] = name.as_bytes() else {
        return false;
    };
    let is_neighbour =
        |row: &TypedRow| matches!(row.name().as_bytes(), [other] if other.abs_diff(letter) == 1);
    letter.is_ascii_alphabetic() && !others.any(is_neighbour)
}
