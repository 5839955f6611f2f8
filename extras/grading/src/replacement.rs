//! A grade that a platform's list already has, and that differs from the new one.

use std::collections::BTreeSet;

use flotilla_text::i18n::{Lang, say};
use sha2::{Digest, Sha256};

use super::{GradedSubmission, Points};

/// The grades in a list that the lecturer allows to change. Any other may have been given by hand, as after an appeal.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ReplacedGrades {
    All,
    /// Has the [key](GradeReplacement::key) of each.
    Only(BTreeSet<String>),
}

impl Default for ReplacedGrades {
    fn default() -> Self {
        Self::Only(BTreeSet::new())
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct GradeReplacement {
    /// Stands for this old grade in this cell, also in a later download. So a grade that somebody enters afterwards
    /// needs a new permission. The browser stores it, so it is a hash.
    pub key: String,
    pub is_allowed: bool,
    student: String,
    old: String,
    new: Points,
}

impl GradeReplacement {
    /// `None` if the list has no grade yet, or the same one.
    pub(super) fn of(
        row: &GradedSubmission,
        column_title: &str,
        old: &str,
        new: Points,
        replaced: &ReplacedGrades,
    ) -> Option<Self> {
        let old_points = Points::parse(old);
        if old.trim().is_empty() || old_points == Some(new) {
            return None;
        }

        let old = old_points.map_or_else(|| old.to_owned(), |points| points.to_string());
        let student = row.listed_student();
        let key = hex::encode(Sha256::digest(format!("{column_title}\n{student}\n{old}")));
        Some(Self {
            is_allowed: match replaced {
                ReplacedGrades::All => true,
                ReplacedGrades::Only(keys) => keys.contains(&key),
            },
            key,
            student,
            old,
            new,
        })
    }

    pub fn say(&self, lang: Lang) -> String {
        let Self {
            student, old, new, ..
        } = self;
        if self.is_allowed {
            say!(
                lang,
                "In the list, the grade of {student} changes from {old} to {new}.",
                student,
                old,
                new
            )
        } else {
            say!(
                lang,
                "The grade of {student} stays {old}, and does not become {new}.",
                student,
                old,
                new
            )
        }
    }
}
