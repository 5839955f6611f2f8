//! Finds what the lecturer must know if several downloads have work of one student.

use flotilla_simulator::scenario::lesson::Lesson;
use flotilla_text::i18n::{Lang, paragraph, say};

use super::GradedSubmission;
use super::downloads::MissingDate;
use super::table::outcome;
use super::written::comparable;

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

/// `true` if two hand-ins meet the same tasks, and have the same written answers.
pub(super) fn deserve_same_grade(one: &GradedSubmission, other: &GradedSubmission) -> bool {
    let merits = |row: &GradedSubmission| {
        let met = row.graded.iter().map(|task| task.is_met());
        let answers = row.notes.iter().map(|notes| comparable(&notes.text));
        (Vec::from_iter(met), Vec::from_iter(answers))
    };
    merits(one) == merits(other)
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
