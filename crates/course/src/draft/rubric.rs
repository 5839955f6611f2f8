//! The goal or the key that grades an item, whatever its texts say.

use std::sync::Arc;

use flotilla_raft::{NodeId, Time};
use flotilla_simulator::scenario::lesson::{AllowedVerbs, Card, Task};
use flotilla_simulator::scenario::{Scenario, VerbKey};
use flotilla_text::i18n::{Lang, say};

use super::goals::{FIRST_VERBS, ListedGoal, MORE_VERBS};
use crate::condition::goal_text;
use crate::{condition_text, open, settle};

#[derive(Clone, Debug)]
pub struct Rubric {
    card: Card,
    scenario: Arc<Scenario>,
    /// The position of the right answer, if the item is a question with exactly one.
    right: Option<usize>,
}

pub struct RubricAnswer {
    /// The server that students click instead of a text.
    pub server: Option<NodeId>,
    /// A sentence that says when this answer is right.
    pub condition: String,
    pub is_right: bool,
}

impl Rubric {
    /// Runs the only card of this lesson, if it is a question.
    pub(super) fn of(lesson: Scenario) -> Option<Self> {
        let card = lesson.lesson.as_ref()?.cards.first()?.clone();
        let scenario = Arc::new(lesson).of_card(&card);
        let mut right = None;
        if let Task::Predict { answers, first, .. } = &card.task
            && let Ok(open) = open(&scenario, scenario.seed, &card)
        {
            right = settle(&open.run, answers, *first).right();
        }
        Some(Self {
            card,
            scenario,
            right,
        })
    }

    /// The goal in the words that students see. `None` unless the item is a task.
    pub fn goal(&self, lang: Lang) -> Option<String> {
        goal_text(&self.card, &self.scenario.clients, lang)
    }

    /// Empty unless the item is a question.
    pub fn answers(&self, lang: Lang) -> Vec<RubricAnswer> {
        let Task::Predict { answers, first, .. } = &self.card.task else {
            return Vec::new();
        };
        let described = answers.iter().enumerate().map(|(place, answer)| {
            let holds = answer.holds.as_ref();
            let condition = holds.map(|holds| condition_text(holds, &self.scenario.clients, lang));
            RubricAnswer {
                server: answer.node,
                condition: match condition {
                    Some(condition) if *first => {
                        say!(
                            lang,
                            "It stands for this coming true first: {condition}.",
                            condition
                        )
                    }
                    Some(condition) => {
                        say!(lang, "It stands for this outcome: {condition}.", condition)
                    }
                    None => say!(lang, "It stands for every other outcome."),
                },
                is_right: self.right == Some(place),
            }
        });
        described.collect()
    }

    /// Plays the question so many times with other election timeouts. Returns how often its answer changes.
    pub fn other_outcomes(&self, tries: usize) -> usize {
        let opened = open(&self.scenario, self.scenario.seed, &self.card);
        let (Task::Predict { answers, first, .. }, Ok(opened)) = (&self.card.task, opened) else {
            return 0;
        };
        let runs = (0..tries as u64).map(|seed| opened.run.with_other_timeouts(seed));
        runs.filter(|run| settle(run, answers, *first).right() != self.right)
            .count()
    }

    /// The number of servers, and the earliest time at which the item opens.
    pub fn start(&self) -> (usize, Time) {
        (self.scenario.config.nodes.len(), self.card.at)
    }

    pub fn listed_goals(&self, lang: Lang) -> Vec<ListedGoal> {
        if self.card.is_challenge {
            return Vec::new();
        }
        ListedGoal::all(&self.scenario.config, lang)
    }

    pub fn allowed_verbs(&self) -> AllowedVerbs {
        self.card.task.allowed_verbs()
    }

    /// A crash and a write each have two verbs. A task gets the lab's, unless it already has the other.
    pub(super) fn own_form(&self, verb: VerbKey) -> VerbKey {
        let [scripted, by_hand] = match verb {
            VerbKey::Crash | VerbKey::Unplug => [VerbKey::Crash, VerbKey::Unplug],
            VerbKey::Put | VerbKey::Request => [VerbKey::Put, VerbKey::Request],
            _ => return verb,
        };
        match self.allowed_verbs() {
            AllowedVerbs::Only(named) if !named.contains(&scripted.name()) => by_hand,
            AllowedVerbs::Only(_) | AllowedVerbs::Not(_) => scripted,
        }
    }

    /// The usual actions, and those that the task names.
    pub fn listed_verbs(&self) -> Vec<&'static str> {
        let usual = if self.card.is_challenge {
            VerbKey::OF_CHALLENGE.to_vec()
        } else {
            [FIRST_VERBS, MORE_VERBS].concat()
        };
        let mut verbs = Vec::from_iter(usual.into_iter().map(|verb| self.own_form(verb).name()));
        let (AllowedVerbs::Only(named) | AllowedVerbs::Not(named)) = self.allowed_verbs();
        for verb in named {
            if !verbs.contains(&verb) {
                verbs.push(verb);
            }
        }
        verbs
    }
}
