//! The written answers of a class to one experiment: which are equal, and what their marks are worth.

use std::collections::{BTreeMap, BTreeSet};

use flotilla_text::i18n::width_in_letters;
use itertools::join;
use sha2::{Digest, Sha256};

use super::{AnswerHash, GradedSubmission, Markbook, Points};

/// Two students do not write the same answer of this length by chance. It is about a dozen English words.
const TELLING_LETTERS: usize = 60;
const HASH_BYTES: usize = 16;

/// The answers to one experiment.
pub struct ClassAnswers {
    /// The `id` of the experiment's card.
    pub card: String,
    /// One for each row of the table; `None` if its work could not be read.
    pub hashes: Vec<Option<AnswerHash>>,
    /// In the order of their first rows, but with the empty answers last.
    pub groups: Vec<EqualAnswers>,
    /// The rows of the suspicious groups.
    pub suspicious_rows: BTreeSet<usize>,
}

/// The rows whose answers differ at most in case and spacing.
pub struct EqualAnswers {
    pub rows: Vec<usize>,
    pub is_empty: bool,
    /// `true` if they count 0 without a mark: they are empty, although the students had the experiment.
    pub is_skipped: bool,
    /// `true` if several students have written it, and it is too long for chance.
    pub is_suspicious: bool,
}

impl ClassAnswers {
    /// `experiment` is the position of the `card` among the experiments.
    pub fn new(homework: &str, card: &str, experiment: usize, rows: &[GradedSubmission]) -> Self {
        let mut hashes = vec![None; rows.len()];
        let mut by_text: BTreeMap<(String, bool), Vec<usize>> = BTreeMap::new();
        for (place, row) in rows.iter().enumerate() {
            if let Some(notes) = row.notes.get(experiment) {
                let text = comparable(&notes.text);
                hashes[place] = Some(hash([homework, card, &author(row), &text]));
                let is_skipped = text.is_empty() && !row.never_saw(card);
                by_text.entry((text, is_skipped)).or_default().push(place);
            }
        }

        let mut groups = Vec::new();
        for ((text, is_skipped), rows) in by_text {
            let has_several_authors = rows.iter().any(|&row| hashes[row] != hashes[rows[0]]);
            groups.push(EqualAnswers {
                is_empty: text.is_empty(),
                is_skipped,
                is_suspicious: has_several_authors && width_in_letters(&text) >= TELLING_LETTERS,
                rows,
            });
        }
        groups.sort_by_key(|group| (group.is_empty, group.rows[0]));

        let suspicious = groups.iter().filter(|group| group.is_suspicious);
        Self {
            card: card.to_owned(),
            suspicious_rows: suspicious.flat_map(|group| group.rows.clone()).collect(),
            hashes,
            groups,
        }
    }

    /// `None` unless the lecturer has given the experiment a value.
    pub fn marked(&self, book: &Markbook) -> Option<MarkedExperiment> {
        let value = book.value(&self.card).filter(|value| value.0 > 0)?;

        let mut answers = vec![MarkedAnswer::default(); self.hashes.len()];
        for group in &self.groups {
            for &row in &group.rows {
                let mark = book.mark(self.hashes[row].as_ref()?);
                let points = if group.is_skipped && !mark.has_points() {
                    Some(Points(0))
                } else {
                    mark.points_up_to(value)
                };
                answers[row] = MarkedAnswer {
                    points,
                    is_empty: group.is_empty,
                    comment: mark.comment.trim().to_owned(),
                };
            }
        }

        Some(MarkedExperiment {
            card: self.card.clone(),
            value,
            answers,
        })
    }
}

/// An experiment that counts.
#[derive(Clone, PartialEq)]
pub struct MarkedExperiment {
    pub card: String,
    /// More than 0, until it is scaled.
    pub value: Points,
    /// One for each row of the table.
    pub answers: Vec<MarkedAnswer>,
}

#[derive(Clone, PartialEq, Default)]
pub struct MarkedAnswer {
    /// `None` while the answer has no mark, or one above the experiment's value.
    pub points: Option<Points>,
    pub is_empty: bool,
    pub comment: String,
}

impl MarkedExperiment {
    /// Gives the experiment another value. Each mark keeps its share, rounded to hundredths.
    pub fn scale_to(&mut self, value: Points) {
        let old = u128::from(self.value.0);
        for points in self
            .answers
            .iter_mut()
            .flat_map(|answer| &mut answer.points)
        {
            let scaled = (u128::from(points.0) * u128::from(value.0) + old / 2) / old;
            *points = Points(scaled as u64);
        }
        self.value = value;
    }
}

pub(super) fn comparable(text: &str) -> String {
    join(text.to_lowercase().split_whitespace(), " ")
}

/// The name in the link stays the same, whichever list or download brings that link.
fn author(row: &GradedSubmission) -> String {
    comparable(if row.signed.is_empty() {
        &row.student
    } else {
        &row.signed
    })
}

/// Saved marks depend on this function, so it must never change.
fn hash(parts: [&str; 4]) -> AnswerHash {
    // No part has a line break.
    let digest = Sha256::digest(parts.join("\n"));
    AnswerHash(hex::encode(&digest[..HASH_BYTES]))
}
