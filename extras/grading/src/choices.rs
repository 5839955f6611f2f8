//! The lecturer's choices that turn results and marks into grades. They name no list by its position, so they fit
//! whichever files the lecturer drops.

use std::collections::BTreeMap;

use flotilla_simulator::scenario::lesson::Lesson;
use serde_json::{Map, Value, from_value, json};

use super::{List, ListChoices, Points, ReplacedGrades, merge};

/// Each is `None` until the lecturer chooses, so the file of a second marker changes only what they have chosen.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct GradeChoices {
    gives_points: Option<bool>,
    /// The typed points, by the `id` of their card. A field that the lecturer has emptied has an empty text.
    points: BTreeMap<String, Option<String>>,
    /// The points that the page has proposed for an assignment without any. Typed points come first.
    proposed_points: Option<BTreeMap<String, String>>,
    /// The total to which the points are scaled, or 0.
    scale: Option<Points>,
    gives_feedback: Option<bool>,
    /// The title of one column for each of Canvas's gradebooks.
    canvas_columns: Option<Vec<String>>,
    /// `true` if an old grade stays, by its [key](super::GradeReplacement::key). It does unless this says otherwise.
    kept_grades: BTreeMap<String, Option<bool>>,
}

impl GradeChoices {
    /// The text in the field of each task, or `None` if the lecturer gives no points.
    pub fn typed_points(&self, lesson: &Lesson) -> Option<Vec<String>> {
        if !self.gives_points.unwrap_or(lesson.has_points()) {
            return None;
        }
        let typed = |card: &str| self.points.get(card)?.clone();
        let proposed = |card: &str| self.proposed_points.as_ref()?.get(card).cloned();
        let texts = lesson.graded_cards().map(|card| {
            let preset = card.points.map(|points| points.to_string());
            let text = typed(&card.id).or(preset).or_else(|| proposed(&card.id));
            text.unwrap_or_default()
        });
        Some(texts.collect())
    }

    /// Turns the points on, or with `None` off. The points stay in both cases. Only an assignment without any points takes
    /// the proposal: beside the lecturer's own numbers, a proposed one would pass for theirs.
    pub fn give_points(&mut self, lesson: &Lesson, proposal: Option<Vec<Points>>) {
        self.gives_points = Some(proposal.is_some());
        if lesson.has_points() {
            return;
        }

        for (card, points) in lesson.graded_cards().zip(proposal.unwrap_or_default()) {
            let proposed = self.proposed_points.get_or_insert_default();
            proposed
                .entry(card.id.clone())
                .or_insert_with(|| points.to_string());
        }
    }

    pub fn set_points(&mut self, card: &str, typed: String) {
        self.points.insert(card.to_owned(), Some(typed));
    }

    pub fn scale(&self) -> Option<Points> {
        self.scale.filter(|total| total.0 > 0)
    }

    pub fn set_scale(&mut self, total: Option<Points>) {
        self.scale = Some(total.unwrap_or_default());
    }

    pub fn replaced_grades(&self) -> ReplacedGrades {
        let grades = self.kept_grades.iter();
        let replaced = grades.filter(|(_, is_kept)| **is_kept == Some(false));
        ReplacedGrades::Only(replaced.map(|(key, _)| key.clone()).collect())
    }

    pub fn replace_grade(&mut self, key: String, is_allowed: bool) {
        self.kept_grades.insert(key, Some(!is_allowed));
    }

    pub fn of_list(&self, list: &List) -> ListChoices {
        let chosen = self.canvas_columns.as_deref().unwrap_or_default();
        let mut columns = list.gradebook.iter().flat_map(|book| &book.assignments);
        ListChoices {
            assignment: columns.position(|column| chosen.contains(&column.title)),
            gives_feedback: self.gives_feedback.unwrap_or_default(),
        }
    }

    pub fn set_for_list(&mut self, list: &List, choices: ListChoices) {
        let Some(gradebook) = &list.gradebook else {
            self.gives_feedback = Some(choices.gives_feedback);
            return;
        };

        let columns = &gradebook.assignments;
        let chosen = self.canvas_columns.get_or_insert_default();
        chosen.retain(|title| columns.iter().all(|column| column.title != *title));
        let column = choices.assignment.and_then(|place| columns.get(place));
        chosen.extend(column.map(|column| column.title.clone()));
    }

    /// Returns the number of choices in which `new` replaces another change.
    pub(super) fn merge(&mut self, old: &Self, new: &Self) -> usize {
        // Nobody has chosen a proposal, so it replaces no other one.
        if self.proposed_points == old.proposed_points {
            self.proposed_points.clone_from(&new.proposed_points);
        }

        merge::value(&mut self.gives_points, &old.gives_points, &new.gives_points)
            + merge::map(&mut self.points, &old.points, &new.points, merge::value)
            + merge::map(
                &mut self.kept_grades,
                &old.kept_grades,
                &new.kept_grades,
                merge::value,
            )
            + merge::value(&mut self.scale, &old.scale, &new.scale)
            + merge::value(
                &mut self.gives_feedback,
                &old.gives_feedback,
                &new.gives_feedback,
            )
            + merge::value(
                &mut self.canvas_columns,
                &old.canvas_columns,
                &new.canvas_columns,
            )
    }

    pub(super) fn write(&self) -> Value {
        json!({
            "assign_points": self.gives_points,
            "points": self.points,
            "proposed_points": self.proposed_points,
            "scale": self.scale.map(|total| total.to_string()),
            "feedback": self.gives_feedback,
            "canvas_columns": self.canvas_columns,
            "kept_grades": self.kept_grades,
        })
    }

    /// `None` if a choice is damaged.
    pub(super) fn read(choices: &Map<String, Value>) -> Option<Self> {
        let field = |key| choices.get(key).cloned().unwrap_or_default();
        Some(Self {
            gives_points: from_value(field("assign_points")).ok()?,
            points: from_value::<Option<_>>(field("points"))
                .ok()?
                .unwrap_or_default(),
            proposed_points: from_value(field("proposed_points")).ok()?,
            scale: match field("scale") {
                Value::Null => None,
                total => Some(Points::parse(total.as_str()?)?),
            },
            gives_feedback: from_value(field("feedback")).ok()?,
            canvas_columns: from_value(field("canvas_columns")).ok()?,
            kept_grades: from_value::<Option<_>>(field("kept_grades"))
                .ok()?
                .unwrap_or_default(),
        })
    }
}
