//! Tells the lecturer that the downloads disagree about a student. [`Problem`](super::Problem) is released, so it has
//! these notices only as English texts.

use flotilla_simulator::scenario::lesson::Lesson;
use flotilla_text::i18n::{Lang, list, paragraph, say};

use super::GradedSubmission;
use super::downloads::MissingDate;
use super::table::outcome;
use super::written::comparable;

/// `counted` and `other` name downloads.
#[derive(Clone)]
pub(super) enum DownloadNotice {
    TwoHandIns {
        counted: String,
        other: String,
        is_other_earlier: bool,
        /// `None` if one of the two cannot be graded.
        changed_items: Option<Vec<String>>,
    },
    MaybeNewer {
        counted: String,
        other: String,
    },
    Newer {
        counted: String,
        other: String,
    },
}

impl DownloadNotice {
    pub(super) fn say(&self, lang: Lang) -> String {
        match self {
            Self::Newer { counted, other } => say!(
                lang,
                "The hand-in in {counted} counts, but {other} is newer. Check whether the student has changed their work.",
                counted,
                other
            ),
            Self::MaybeNewer { counted, other } => say!(
                lang,
                "The hand-in in {counted} counts, but {other} shows an upload that may be newer. Check that you have the student's latest work.",
                counted,
                other
            ),
            Self::TwoHandIns {
                counted,
                other,
                is_other_earlier,
                changed_items,
            } => {
                let choice = if *is_other_earlier {
                    say!(
                        lang,
                        "The hand-in in {counted} replaces an earlier one in {other}.",
                        counted,
                        other
                    )
                } else {
                    say!(
                        lang,
                        "There are two hand-ins, and the files do not tell which is later. The one in {counted} counts, and not the one in {other}.",
                        counted,
                        other
                    )
                };
                let changes = changed_items
                    .as_deref()
                    .map(|items| say_changes(items, lang));
                paragraph([choice].into_iter().chain(changes), lang)
            }
        }
    }
}

/// One warning for the whole class, if a later upload could have gone unnoticed.
pub fn doubt_about_dates(rows: &[GradedSubmission], lang: Lang) -> Option<String> {
    let mut downloads = rows.iter().map(|row| &row.submission.other_downloads);
    let reason = match downloads.find_map(|others| others.missing_date.as_ref())? {
        MissingDate::OfFiles => say!(
            lang,
            "Flotilla knows the date of a download only from Moodle's ZIP file."
        ),
        MissingDate::OfUpload(date) => {
            say!(lang, "Flotilla cannot read a date such as “{date}”.", date)
        }
    };
    let doubt = say!(
        lang,
        "The dates of the hand-ins could not be compared with those in Moodle's worksheet. Check that nobody has uploaded work since your download."
    );
    Some(paragraph([doubt, reason], lang))
}

fn say_changes(items: &[String], lang: Lang) -> String {
    match items.len() {
        0 => say!(lang, "No result and no written answer has changed."),
        count => say!(
            lang,
            "The answer to item {items} has changed." | "The answers to {count} items have changed: {items}." for count,
            count,
            items = list(items, lang)
        ),
    }
}

/// The number and the id of each item in which two hand-ins differ.
pub(super) fn changed_items(
    lesson: &Lesson,
    one: &GradedSubmission,
    other: &GradedSubmission,
) -> Option<Vec<String>> {
    if !one.has_results() || !other.has_results() {
        return None;
    }

    let answer = |row: &GradedSubmission, id: &str| match lesson
        .experiments()
        .position(|card| card.id == id)
    {
        Some(experiment) => Some(comparable(&row.notes[experiment].text)),
        None => row.graded.iter().find(|task| task.card == id).map(outcome),
    };
    let cards = (1..).zip(&lesson.cards);
    let changed = cards.filter(|(_, card)| answer(one, &card.id) != answer(other, &card.id));
    Some(
        changed
            .map(|(number, card)| format!("{number} (`{}`)", card.id))
            .collect(),
    )
}
