//! The lecturer's marks for written answers. A markbook holds no name and no answer: it keeps each mark under a hash
//! of them, so the mark returns whenever the same student hands in the same answer.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::{GradeChoices, Points, merge};

/// The version of the file's format.
const FORMAT: u64 = 1;

/// The hash of the homework, the experiment, the student and the answer, in hexadecimal digits.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct AnswerHash(pub(super) String);

/// Both texts are as the lecturer typed them.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct AnswerMark {
    pub points: String,
    pub comment: String,
}

impl AnswerMark {
    pub const MAX_COMMENT_CHARS: usize = 1_000;

    pub(crate) fn has_points(&self) -> bool {
        !self.points.trim().is_empty()
    }

    /// `None` unless the points are a number from 0 to `value`.
    pub(crate) fn points_up_to(&self, value: Points) -> Option<Points> {
        Points::of_typed_up_to(&self.points, value)
    }
}

/// The marks of one homework, and all else that decides its grades.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Markbook {
    /// The `id` of the lesson.
    pub homework: String,
    pub choices: GradeChoices,
    /// The typed value of each experiment that has one, by the `id` of its card.
    values: BTreeMap<String, String>,
    marks: BTreeMap<AnswerHash, AnswerMark>,
}

impl Markbook {
    pub fn new(homework: &str) -> Self {
        Self {
            homework: homework.to_owned(),
            ..Self::default()
        }
    }

    pub fn is_empty(&self) -> bool {
        *self == Self::new(&self.homework)
    }

    pub fn mark_count(&self) -> usize {
        self.marks.len()
    }

    pub fn typed_value(&self, card: &str) -> &str {
        self.values.get(card).map_or("", String::as_str)
    }

    /// 0 if the experiment has no value, and `None` if its value is no number.
    pub fn value(&self, card: &str) -> Option<Points> {
        match self.typed_value(card).trim() {
            "" => Some(Points(0)),
            typed => Points::of_typed(typed),
        }
    }

    pub fn set_value(&mut self, card: &str, typed: String) {
        if typed.is_empty() {
            self.values.remove(card);
        } else {
            self.values.insert(card.to_owned(), typed);
        }
    }

    /// Blank if the answer has no mark.
    pub fn mark(&self, answer: &AnswerHash) -> AnswerMark {
        self.marks.get(answer).cloned().unwrap_or_default()
    }

    pub fn change_mark(&mut self, answer: &AnswerHash, change: impl FnOnce(&mut AnswerMark)) {
        let mut mark = self.marks.remove(answer).unwrap_or_default();
        change(&mut mark);
        if mark != AnswerMark::default() {
            self.marks.insert(answer.clone(), mark);
        }
    }

    /// Makes the changes that lead from `old` to `new`, and leaves every other field as it is. Returns the number of
    /// fields in which they replace another change.
    pub fn merge(&mut self, old: &Self, new: &Self) -> usize {
        let merge_mark = |own: &mut AnswerMark, old: &AnswerMark, new: &AnswerMark| {
            merge::value(&mut own.points, &old.points, &new.points)
                + merge::value(&mut own.comment, &old.comment, &new.comment)
        };
        self.choices.merge(&old.choices, &new.choices)
            + merge::map(&mut self.values, &old.values, &new.values, merge::value)
            + merge::map(&mut self.marks, &old.marks, &new.marks, merge_mark)
    }

    /// The JSON that the browser stores, and that *Save the marks* writes.
    pub fn write(&self) -> String {
        let marks = self.marks.iter().map(|(answer, mark)| {
            let mark = json!({ "points": mark.points, "comment": mark.comment });
            (answer.0.as_str(), mark)
        });
        let file = json!({
            "flotilla_marks": FORMAT,
            "homework": self.homework,
            "values": self.values,
            "choices": self.choices.write(),
            "marks": Value::from_iter(marks),
        });
        format!("{file}\n")
    }

    /// `true` also for a damaged file of marks.
    pub(super) fn is_meant_by(text: &str) -> bool {
        text.trim_start_matches('\u{feff}')
            .trim_start()
            .starts_with('{')
            && text.contains("\"flotilla_marks\"")
    }

    /// `None` unless the whole text is what [`Self::write`] writes.
    pub fn read(text: &str) -> Option<Self> {
        let file: Value = serde_json::from_str(text.trim_start_matches('\u{feff}')).ok()?;
        if file["flotilla_marks"].as_u64()? != FORMAT {
            return None;
        }

        let mut book = Self::new(file["homework"].as_str()?);
        if let Some(choices) = file.get("choices") {
            book.choices = GradeChoices::read(choices.as_object()?)?;
        }
        for (card, value) in file["values"].as_object()? {
            book.set_value(card, value.as_str()?.to_owned());
        }
        for (answer, mark) in file["marks"].as_object()? {
            let mark = AnswerMark {
                points: mark["points"].as_str()?.to_owned(),
                comment: mark["comment"].as_str()?.to_owned(),
            };
            book.marks.insert(AnswerHash(answer.clone()), mark);
        }
        Some(book)
    }
}
