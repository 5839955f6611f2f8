//! The recap at the end of the ten lessons and of each section: a sentence for each lesson, with a moment of its run.

use std::sync::Arc;

use flotilla_explain::Run;
use flotilla_simulator::scenario::Scenario;
use flotilla_simulator::scenario::lesson::{Card, Phrase, Task};
use toml::de::DeValue;

use super::guide::{entries, phrase, string};
use super::{open, play_what_if, reached, settle, solve};
use crate::play::achieved_any;
use crate::series::LessonSeries;

/// The moment of a card that a picture shows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CardMoment {
    Opening,
    /// The right answer has come true, or the solution has reached the goal.
    Outcome,
    /// The end of the card's *What if…*.
    WhatIf,
}

impl CardMoment {
    /// Reads the table's key `moment`; `None` if it is invalid.
    pub(crate) fn read(table: &DeValue<'_>) -> Option<Self> {
        match string(table, "moment") {
            None => Some(Self::Outcome),
            Some("opening") => Some(Self::Opening),
            Some("what-if") => Some(Self::WhatIf),
            Some(_) => None,
        }
    }

    /// The run at this moment; `None` if the card has no such moment.
    pub fn run(self, scenario: &Arc<Scenario>, seed: u64, card: &Card) -> Option<Run> {
        if self == Self::WhatIf {
            return Some(play_what_if(scenario, seed, card)?.ok()?.1);
        }

        let mut run = open(scenario, seed, card).ok()?.run;
        match &card.task {
            _ if self == Self::Opening => {}
            Task::Exercise { .. } | Task::Puzzle(_) | Task::Experiment { .. } => {}
            Task::Step(step) => {
                if let Some(until) = &step.until {
                    reached(&mut run, until);
                }
            }
            Task::Look(until) => {
                if let Some(until) = until {
                    reached(&mut run, until);
                }
            }
            Task::Predict { answers, first, .. } => {
                let outcome_at = settle(&run, answers, *first).outcome_at();
                run.run_to(outcome_at);
            }
            Task::Do { solution, .. } => {
                solve(&mut run, solution).ok()?;
                achieved_any(&mut run, card);
            }
        }
        Some(run)
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RecapPoint {
    pub lesson: String,
    pub card: String,
    pub moment: CardMoment,
    pub sentence: Phrase,
}

impl RecapPoint {
    fn read(table: &DeValue<'_>) -> Option<Self> {
        let (lesson, card) = string(table, "card")?.split_once('/')?;
        Some(Self {
            lesson: lesson.to_owned(),
            card: card.to_owned(),
            moment: CardMoment::read(table)?,
            sentence: phrase(table, "text", "recap")?,
        })
    }
}

/// The content of `course/recaps.toml`.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Recaps {
    path: Vec<RecapPoint>,
    /// A point belongs to every other series that has its lesson.
    chapters: Vec<RecapPoint>,
}

impl Recaps {
    /// # Errors
    /// The entry that is faulty.
    pub fn parse(text: &str) -> Result<Self, String> {
        Ok(Self {
            path: entries(text, "path", RecapPoint::read)?,
            chapters: entries(text, "chapter", RecapPoint::read)?,
        })
    }

    /// The points of a recap in the order of its lessons, each with `true` if it stands for a missed question.
    /// `missed` has the ids of a lesson and a card. A card without a point of its own marks the lesson's first point.
    pub fn points(&self, series: LessonSeries, missed: &[(&str, &str)]) -> Vec<(RecapPoint, bool)> {
        let written = if series == LessonSeries::Path {
            &self.path
        } else {
            &self.chapters
        };
        let mut points = Vec::new();
        for lesson in series.lessons() {
            points.extend(written.iter().filter(|point| point.lesson == lesson.id));
        }

        let mut marked = Vec::new();
        for &(lesson, card) in missed {
            let mut of_lesson = points
                .iter()
                .copied()
                .filter(|point| point.lesson == lesson);
            let of_card = of_lesson.clone().find(|point| point.card == card);
            marked.extend(of_card.or_else(|| of_lesson.next()));
        }

        points
            .into_iter()
            .map(|point| (point.clone(), marked.contains(&point)))
            .collect()
    }
}
