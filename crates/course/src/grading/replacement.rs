//! A grade that a platform's list already has, and that differs from the new one.

use flotilla_text::i18n::{Lang, say};
use sha2::{Digest, Sha256};

use super::{GradedSubmission, Points};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct GradeReplacement {
    /// Stands for the grade's cell, also in a later download. The browser stores it, so it is a hash.
    pub cell: String,
    /// The lecturer keeps the old grade.
    pub is_declined: bool,
    student: String,
    old: String,
    new: Points,
}

impl GradeReplacement {
    /// `None` if the list has no grade yet, or the same one. `kept` has the cells that must not change.
    pub(super) fn of(
        row: &GradedSubmission,
        column_title: &str,
        old: &str,
        new: Points,
        kept: &[String],
    ) -> Option<Self> {
        let old_points = Points::parse(old);
        if old.is_empty() || old_points == Some(new) {
            return None;
        }

        // The lecturer looks the student up in the list, which may have namesakes.
        let submission = &row.submission;
        let account = submission.account.as_ref();
        let number = account.map_or("", |account| &account.number);
        let name = match submission.person.name.as_str() {
            "" => row.student.as_str(),
            listed => listed,
        };
        let student = match number {
            "" => name.to_owned(),
            number => format!("{name} (ID {number})"),
        };

        let cell = format!("{:x}", Sha256::digest(format!("{column_title}\n{student}")));
        Some(Self {
            is_declined: kept.contains(&cell),
            cell,
            student,
            old: old_points.map_or_else(|| old.to_owned(), |points| points.to_string()),
            new,
        })
    }

    pub fn say(&self, lang: Lang) -> String {
        let Self {
            student, old, new, ..
        } = self;
        if self.is_declined {
            say!(
                lang,
                "The grade of {student} stays {old}, and does not become {new}.",
                student,
                old,
                new
            )
        } else {
            say!(
                lang,
                "The grade of {student} changes from {old} to {new}.",
                student,
                old,
                new
            )
        }
    }
}
