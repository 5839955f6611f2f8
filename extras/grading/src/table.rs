//! Writes the grades as comma-separated values or as JSON. Files are always in English.

use flotilla_simulator::scenario::Scenario;
use flotilla_text::i18n::sets_direction;
use flotilla_text::util::csv;
use itertools::join;
use serde_json::{Value, json};

use super::{Answered, Graded, GradedSubmission, Inbox, MarkedExperiment, Points, ReplacedGrades};

pub struct GradeExport<'a> {
    pub assignment: &'a Scenario,
    pub inbox: &'a Inbox,
    pub rows: &'a [GradedSubmission],
    /// The points for each task, or none if the lecturer gives no points.
    pub points: &'a [Points],
    /// The address of the page, for the links.
    pub site: &'a str,
    /// The experiments that have a value. If there are any, each task has points, too.
    pub marked: &'a [MarkedExperiment],
    pub replaced_grades: &'a ReplacedGrades,
}

impl GradeExport<'_> {
    /// A JSON object for each submission, one on each line.
    pub fn json(&self) -> String {
        (0..self.rows.len())
            .map(|index| self.json_line(index))
            .collect()
    }

    fn json_line(&self, index: usize) -> String {
        let row = &self.rows[index];
        let tasks = row.graded.iter().map(task_json);
        let mut object = json!({
            "student": row.student,
            "has_grade": self.gives_grade(index),
            "tasks": tasks.collect::<Vec<_>>(),
            "problems": row.problems().map(ToString::to_string).collect::<Vec<_>>(),
            "link": self.link(row),
            "source": row.submission.source,
            "listed": row.submission.listed,
            "name": row.submission.person.name,
            "number": row.submission.person.number,
            "email": row.submission.person.email,
        });

        if !self.points.is_empty() {
            object["points"] = json!(self.earned(index).map(|points| points.0 as f64 / 100.0));
        }
        if self.experiments().next().is_some() {
            let experiments = self.experiments().zip(&row.notes).map(|(id, notes)| {
                let moments = Vec::from_iter(notes.moments.iter().map(|moment| moment.at().0));
                json!({ "id": id, "answer": notes.text, "moments_us": moments })
            });
            object["experiments"] = experiments.collect();
        }
        format!("{object}\n")
    }

    fn tasks(&self) -> impl Iterator<Item = &str> {
        let lessons = self.assignment.lesson.iter();
        let cards = lessons.flat_map(|lesson| lesson.graded_cards());
        cards.map(|card| card.id.as_str())
    }

    fn experiments(&self) -> impl Iterator<Item = &str> {
        let lessons = self.assignment.lesson.iter();
        let cards = lessons.flat_map(|lesson| lesson.experiments());
        cards.map(|card| card.id.as_str())
    }

    /// Empty if there is nothing to show.
    fn link(&self, row: &GradedSubmission) -> String {
        let fragment = row.fragment.as_ref();
        fragment.map_or_else(String::new, |fragment| format!("{}#{fragment}", self.site))
    }

    /// A line for each submission, with a column for each task. It begins with a byte order mark: without one, some
    /// spreadsheets take UTF-8 for another encoding.
    pub fn csv(&self, separator: u8) -> String {
        let mut titles = vec!["student".to_owned()];
        titles.extend(self.titles());
        titles.extend(self.experiments().map(str::to_owned));
        titles.extend(["link", "source", "listed"].map(str::to_owned));

        let mut text = format!("\u{feff}{}", csv::line(&titles, separator));
        for (index, row) in self.rows.iter().enumerate() {
            let mut cells = vec![printable(&row.student)];
            cells.extend(self.results(index));
            for place in 0..self.experiments().count() {
                let answer = row.notes.get(place).map_or("", |notes| notes.text.trim());
                cells.push(printable(answer));
            }
            cells.push(self.link(row));
            cells.push(printable(&row.submission.source));
            cells.push(printable(&row.submission.listed));
            text += &csv::line(&cells, separator);
        }
        text
    }

    pub const fn has_points(&self) -> bool {
        !self.points.is_empty() || !self.marked.is_empty()
    }

    /// The total of the row at `index`. `None` without points, and if the lecturer has yet to decide a part of it.
    pub fn earned(&self, index: usize) -> Option<Points> {
        if !self.has_points() {
            return None;
        }
        let for_tasks = self.rows[index].earned(self.points)?;
        let marks = self.marked.iter().map(|item| item.answers[index].points);
        marks.chain([Some(for_tasks)]).sum()
    }

    /// `true` if the row at `index` has a grade, and also a total if the lecturer gives points.
    pub fn gives_grade(&self, index: usize) -> bool {
        if self.has_points() {
            self.earned(index).is_some()
        } else {
            self.rows[index].has_grade()
        }
    }

    /// `true` if the row gets its grade as soon as the lecturer has marked its answers.
    pub fn awaits_mark(&self, index: usize) -> bool {
        let mut marks = self.marked.iter().map(|item| item.answers[index].points);
        self.rows[index].earned(self.points).is_some() && marks.any(|points| points.is_none())
    }

    /// The titles of the cells that [`Self::results`] returns.
    pub(super) fn titles(&self) -> Vec<String> {
        let mut titles = vec!["met".to_owned()];
        if self.has_points() {
            titles.push("points".to_owned());
        }
        titles.extend(self.tasks().map(str::to_owned));
        for MarkedExperiment { card, .. } in self.marked {
            titles.extend([format!("{card} points"), format!("{card} comment")]);
        }
        titles.push("problems".to_owned());
        titles
    }

    pub(super) fn results(&self, index: usize) -> Vec<String> {
        let row = &self.rows[index];
        let mut cells = vec![join((!row.is_in_doubt()).then(|| row.met()), "")];
        if self.has_points() {
            cells.push(join(self.earned(index), ""));
        }
        for task in 0..self.tasks().count() {
            cells.push(row.graded.get(task).map(outcome).unwrap_or_default());
        }
        for answer in self.marked.iter().map(|item| &item.answers[index]) {
            cells.push(match answer.points {
                Some(points) => points.to_string(),
                None if row.has_results() => "not marked".to_owned(),
                None => String::new(),
            });
            cells.push(printable(&answer.comment));
        }
        cells.push(printable(&join(row.problems(), " ")));
        cells
    }
}

fn task_json(graded: &Graded) -> Value {
    let forbidden = graded
        .forbidden
        .map(|(at, verb)| json!({ "at_us": at.0, "verb": verb }));
    json!({
        "id": graded.card,
        "met": graded.is_met(),
        "reached_us": graded.reached.map(|at| at.0),
        "lost_us": graded.lost.map(|at| at.0),
        "forbidden": forbidden,
        "steps": graded.steps,
        "result": outcome(graded),
    })
}

/// Escapes the signs that would give orders to a terminal, or reverse the text after them. Tabs and line ends stay.
pub fn printable(text: &str) -> String {
    let mut printable = String::new();
    for sign in text.chars() {
        let is_order = sign.is_control() && !matches!(sign, '\t' | '\r' | '\n');
        if is_order || sets_direction(sign) {
            printable.extend(sign.escape_unicode());
        } else {
            printable.push(sign);
        }
    }
    printable
}

/// The cell of a task, a question or an exercise.
pub(super) fn outcome(graded: &Graded) -> String {
    match &graded.answered {
        None => task_outcome(graded),
        Some(Answered::Not) => "not answered".into(),
        Some(Answered::Right(about)) => format!("right ({about})"),
        Some(Answered::Wrong(about)) => format!("wrong ({about})"),
    }
}

fn task_outcome(graded: &Graded) -> String {
    let forbidden = |(at, verb)| format!("{verb} at {at}, which is forbidden");
    match (graded.reached, graded.forbidden) {
        (Some(reached), None) => format!("met at {reached}"),
        (Some(reached), Some(step)) => {
            format!("reached at {reached}, but with {}", forbidden(step))
        }
        (None, _) if graded.steps == 0 => "not tried".into(),
        (None, step) => {
            let lost = graded.lost.map(|at| format!("no longer true at {at}"));
            let why: Vec<_> = lost.into_iter().chain(step.map(forbidden)).collect();
            if why.is_empty() {
                "not reached".into()
            } else {
                format!("not reached: {}", why.join("; "))
            }
        }
    }
}
