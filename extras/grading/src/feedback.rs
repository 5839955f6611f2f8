//! Tells a student their results in Moodle's feedback, beside what the lecturer has written there.

use std::sync::LazyLock;

use flotilla_text::util::csv::begins_formula;
use itertools::join;
use regex_lite::Regex;

use super::{AnswerTo, Answered, GradeExport, Graded, Points, printable};

/// Begins Flotilla's part of a feedback.
const MARK: &str = "Results from Flotilla. ";

/// Matches the results after [`MARK`], as any release has worded them. It is strict, so that it never matches a word of
/// the lecturer.
static RESULTS: LazyLock<Regex> = LazyLock::new(|| {
    let quote = "“(?:[^“”]|“[^“”]*”)*”";
    let time = "at [0-9.]+ s";
    let forbidden = format!("[a-z_]+ {time}, which is forbidden");
    let results = [
        "solved|not solved(?:, because of a forbidden action)?|not tried|not answered|written answer",
        &format!(r"(?:right|wrong)(?: \((?:answer {quote}|exercise [a-z0-9-]+)\))?"),
        &format!("met {time}|reached {time}, but with {forbidden}"),
        &format!("not reached(?:: no longer true {time})?(?:[:;] {forbidden})?"),
    ];
    let result = results.join("|");
    let points = r"\(points: [0-9.]+ of [0-9.]+\)";
    let item = format!(r"{ITEM}(?:{result})(?: {points})?\.(?: Comment: {quote})?");
    Regex::new(&format!("^{item}(?: {item})*")).expect("the pattern is valid")
});

/// Matches what is left of the results if the lecturer has written among them.
static LEFTOVER: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(&format!("{ITEM}|^ Comment: “|^[^“]*”")).expect("the pattern is valid")
});

const ITEM: &str = "(?:Item [0-9]+|Task [a-z0-9-]+): ";
const WRITTEN_ANSWER: &str = "written answer";

impl GradeExport<'_> {
    /// The feedback of the row at `index`. Its new results replace those in `old`, or else follow all of that text.
    pub(super) fn feedback(&self, index: usize, old: &str, separator: u8) -> String {
        let results = without_formulas(&self.results_for_student(index), separator);
        let text = match self.text_around_results(old) {
            Some((before, after)) => format!("{before}{results}{after}"),
            None if old.contains(&results) => old.to_owned(),
            None if old.trim().is_empty() => results,
            None => format!("{} {results}", old.trim_end()),
        };
        without_formulas(&text, separator)
    }

    /// `None` unless the feedback has results that can be replaced without a loss.
    fn text_around_results<'a>(&self, feedback: &'a str) -> Option<(&'a str, &'a str)> {
        let (before, rest) = feedback.rsplit_once(MARK)?;
        let (results, after) = rest.split_at(RESULTS.find(rest)?.end());

        // The command line knows no marks, so it cannot write them and their comments again.
        let loses_marks =
            self.marked.is_empty() && results.contains(&format!(": {WRITTEN_ANSWER}"));
        (!loses_marks && !LEFTOVER.is_match(after)).then_some((before, after))
    }

    /// It has the student's own numbers of the items, and no problems: those may name other students.
    fn results_for_student(&self, index: usize) -> String {
        let assignment = self.assignment;
        let cards = assignment.lesson.iter().flat_map(|lesson| &lesson.cards);
        let items = cards.filter_map(|card| {
            let result = self
                .task_feedback(index, &card.id)
                .or_else(|| self.answer_feedback(index, &card.id))?;
            let number = self.rows[index].number_as_seen(&card.id, assignment);
            Some(format!("Item {number}: {result}"))
        });
        format!("{MARK}{}", join(items, " "))
    }

    fn task_feedback(&self, index: usize, card: &str) -> Option<String> {
        let mut tasks = self.rows[index].graded.iter().enumerate();
        let (task, graded) = tasks.find(|(_, graded)| graded.card == card)?;
        let points = self.points.get(task).map(|&most| {
            let earned = if graded.is_met() { most } else { Points(0) };
            format!(" (points: {earned} of {most})")
        });
        Some(format!(
            "{}{}.",
            as_html(&result(graded)),
            points.unwrap_or_default()
        ))
    }

    fn answer_feedback(&self, index: usize, card: &str) -> Option<String> {
        let item = self.marked.iter().find(|item| item.card == card)?;
        let answer = &item.answers[index];
        let kind = if answer.is_empty {
            "not answered"
        } else {
            WRITTEN_ANSWER
        };

        let result = format!("{kind} (points: {} of {}).", answer.points?, item.value);
        Some(if answer.comment.is_empty() {
            result
        } else {
            format!("{result} Comment: “{}”", as_html(&answer.comment))
        })
    }
}

/// Unlike the lecturer's table, it has no time and no id.
fn result(graded: &Graded) -> String {
    match &graded.answered {
        Some(Answered::Not) => "not answered".into(),
        Some(Answered::Right(AnswerTo::Exercise(_))) => "right".into(),
        Some(Answered::Wrong(AnswerTo::Exercise(_))) => "wrong".into(),
        Some(Answered::Right(answer)) => format!("right ({answer})"),
        Some(Answered::Wrong(answer)) => format!("wrong ({answer})"),
        None if graded.is_met() => "solved".into(),
        None if graded.forbidden.is_some() => "not solved, because of a forbidden action".into(),
        None if graded.steps == 0 => "not tried".into(),
        None => "not solved".into(),
    }
}

/// Moodle reads the feedback as HTML.
fn as_html(text: &str) -> String {
    html_escape::encode_text(&printable(text)).replace('\\', "&#92;")
}

/// A sign that could begin a formula becomes an entity. The student would see the apostrophe that other cells get.
fn without_formulas(html: &str, separator: u8) -> String {
    let mut safe = String::new();
    for sign in html.chars() {
        if begins_formula(&safe, sign, separator) {
            safe += &format!("&#{};", u32::from(sign));
        } else {
            safe.push(sign);
        }
    }
    safe
}
