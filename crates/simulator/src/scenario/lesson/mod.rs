//! A lesson is a scenario with cards that ask readers what will happen in it. `flotilla-course` plays lessons.

mod argument;
mod exercise;
mod phrase;
mod picture;
mod points;

use std::ops::RangeInclusive;
use std::sync::Arc;

pub use argument::{Attack, ProofStep, Puzzle, PuzzleKind};
pub use exercise::{Kind, LEVELS};
use flotilla_raft::{LogIndex, NodeId, Time};
pub use phrase::{Phrase, Placeholders};
pub use picture::{CardPicture, Focus, PicturePart, PictureParts, SketchedServer, Variable};
pub use points::Points;

use super::VerbKey;
use super::script::{Expectation, NodeSelector, Scenario, Step};
use crate::sim::Config;

#[derive(Clone, Debug)]
pub struct Lesson {
    /// The name in links and in the reader's progress.
    pub id: String,
    pub title: Phrase,
    pub chapter: Phrase,
    /// The seeds with which the lesson is right.
    pub seeds: RangeInclusive<u64>,
    /// `true` if each seed gives the nodes other names.
    pub shuffle: bool,
    /// A lesson has at least one card.
    pub cards: Vec<Card>,
    /// The `[lesson]` table as TOML, from which the other fields were read.
    pub text: Arc<str>,
}

impl Lesson {
    /// `true` if one of the cards is homework.
    pub fn has_homework(&self) -> bool {
        self.cards.iter().any(Card::is_handed_in)
    }

    pub fn experiments(&self) -> impl Iterator<Item = &Card> {
        self.cards.iter().filter(|card| card.task.is_experiment())
    }

    /// The cards that count in homework.
    pub fn graded_cards(&self) -> impl Iterator<Item = &Card> {
        self.cards.iter().filter(|card| card.is_graded())
    }

    pub fn has_points(&self) -> bool {
        self.cards.iter().any(|card| card.points.is_some())
    }

    /// The positions of the cards that count without points, although other cards have some.
    pub fn lacking_points(&self) -> Vec<usize> {
        let lacks_points =
            |card: &Card| card.is_graded() && card.points.is_none() && self.has_points();
        (0..self.cards.len())
            .filter(|&place| lacks_points(&self.cards[place]))
            .collect()
    }

    /// The points of each graded card, if the file gives them for all.
    pub fn points(&self) -> Option<Vec<Points>> {
        self.graded_cards().map(|card| card.points).collect()
    }
}

impl PartialEq for Lesson {
    fn eq(&self, other: &Self) -> bool {
        self.text == other.text
    }
}

/// A moment of the run, with a short text and something to do.
#[derive(Clone, Debug)]
pub struct Card {
    pub line: u32,
    /// The name within the lesson.
    pub id: String,
    /// The cluster and the script of this card, if they are not those of the file; see [`Scenario::of_card`].
    pub scenario: Option<Arc<Scenario>>,
    pub points: Option<Points>,
    /// The earliest time at which the card opens.
    pub at: Time,
    /// The conditions at which earlier captions began and ended. The run passes them in turn after `at`.
    pub earlier: Vec<Expectation>,
    /// The card opens when this becomes true.
    pub when: Option<Expectation>,
    /// The views beside the cluster.
    pub show: Vec<Show>,
    /// The selected node, or the entry at this index of its log.
    pub select: Option<(NodeSelector, Option<LogIndex>)>,
    pub picture: CardPicture,
    /// `true` if `text` is one sentence of a story. The task is then to look.
    pub is_caption: bool,
    /// `true` for a task in which time moves only with *Step*.
    pub is_challenge: bool,
    /// The goals that a challenge accepts besides that of its task.
    pub other_goals: Vec<Expectation>,
    /// The shortest known solution of a challenge. Empty if that is the task's own.
    pub shortest: Vec<Step>,
    /// Explains the right answer of a question. Unlike `why`, it stays in the students' copy.
    pub reason: Phrase,
    pub in_figure: CaptionInFigure,
    pub text: Phrase,
    pub task: Task,
    /// The explanation that readers see at the end.
    pub why: Phrase,
    pub what_if: Option<WhatIf>,
    /// The replies to attempts at a task. Readers see the first that fits.
    pub feedback: Vec<Feedback>,
    /// Keys with texts that this kind of card does not show.
    pub not_shown: Vec<&'static str>,
}

/// The keys of a card that only the figures of a chapter use.
#[derive(Clone, Copy, Default, Debug)]
pub struct CaptionInFigure {
    /// `None` if both sides of the switch have the caption.
    pub side: Option<RuleSwitch>,
    /// The logs mark the last decision of this server.
    pub decider: Option<NodeId>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RuleSwitch {
    With,
    Without,
}

impl RuleSwitch {
    pub const ALL: [Self; 2] = [Self::With, Self::Without];

    pub const fn name(self) -> &'static str {
        match self {
            Self::With => "with",
            Self::Without => "without",
        }
    }
}

impl Card {
    pub(crate) fn uses_run_of_file(&self) -> bool {
        self.scenario.is_none() && !self.task.is_exercise()
    }

    /// `true` if some cards have their own scenario, and others use the file's.
    pub(crate) fn mix_scenarios(cards: &[Self]) -> bool {
        cards.iter().any(|card| card.scenario.is_some()) && cards.iter().any(Self::uses_run_of_file)
    }

    /// `true` if the card is homework.
    pub fn is_graded(&self) -> bool {
        self.points.is_some() || self.task.is_exercise() || self.task.is_homework()
    }

    /// `true` if the lecturer gets the student's work on this card.
    pub fn is_handed_in(&self) -> bool {
        self.is_graded() || self.task.is_experiment()
    }

    /// The texts that a student reads, the question or the task first.
    pub fn texts(&self) -> Vec<&Phrase> {
        match &self.task {
            Task::Do { ask, .. } => vec![ask, &self.text],
            Task::Experiment { steps, ask } => vec![ask, &self.text, steps],
            Task::Predict { ask, answers, .. } => {
                let answers = answers.iter().map(|answer| &answer.text);
                [ask, &self.text].into_iter().chain(answers).collect()
            }
            Task::Look(_) | Task::Exercise { .. } | Task::Step(_) | Task::Puzzle(_) => {
                vec![&self.text]
            }
        }
    }

    /// Any one of these solves the task. Empty for other cards.
    pub fn goals(&self) -> Vec<Expectation> {
        let Task::Do { goal, .. } = &self.task else {
            return Vec::new();
        };
        std::iter::once(goal)
            .chain(&self.other_goals)
            .cloned()
            .collect()
    }

    /// All texts of the card.
    pub fn phrases(&self) -> impl Iterator<Item = &Phrase> {
        let (ask, answers, hints): (_, &[Answer], &[Phrase]) = match &self.task {
            Task::Look(_) | Task::Exercise { .. } => (None, &[], &[]),
            Task::Predict { ask, answers, .. } => (Some(ask), answers, &[]),
            Task::Do { ask, hints, .. } => (Some(ask), &[], hints),
            Task::Step(step) => (Some(&step.claim), &[], &[]),
            Task::Puzzle(puzzle) => (Some(&puzzle.ask), &[], &[]),
            Task::Experiment { steps, ask } => (Some(ask), &[], std::slice::from_ref(steps)),
        };
        let attacks = self.task.step().into_iter().flat_map(|step| &step.attacks);
        let what_if = self
            .what_if
            .iter()
            .flat_map(|other| [&other.text, &other.why]);
        [&self.text, &self.why]
            .into_iter()
            .chain((!self.reason.is_empty()).then_some(&self.reason))
            .chain(ask)
            .chain(
                answers
                    .iter()
                    .flat_map(|answer| [&answer.text, &answer.why]),
            )
            .chain(hints)
            .chain(attacks.flat_map(|attack| [&attack.text, &attack.why]))
            .chain(self.picture.labels.iter().map(|(_, label)| label))
            .chain(self.feedback.iter().map(|feedback| &feedback.text))
            .chain(what_if)
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Show {
    Logs,
    State,
    /// The operations of clients, with the form to write and read.
    Operations,
    Events,
}

impl Show {
    /// Every view with its name in a file.
    pub const ALL: [(&str, Self); 4] = [
        ("logs", Self::Logs),
        ("state", Self::State),
        ("operations", Self::Operations),
        ("events", Self::Events),
    ];
}

/// The reader's part in a card.
#[derive(Clone, Debug)]
pub enum Task {
    /// Readers only look. With a condition, the run continues until it is true.
    Look(Option<Expectation>),
    /// Readers predict the answer to a question.
    Predict {
        ask: Phrase,
        /// `true` if the answer that comes true first is right. Otherwise exactly one must come true.
        first: bool,
        /// A question has at least two.
        answers: Vec<Answer>,
    },
    /// Readers act on the cluster until it reaches a goal.
    Do {
        ask: Phrase,
        goal: Expectation,
        /// The allowed verbs; if empty, all.
        allow: Vec<&'static str>,
        forbid: Vec<&'static str>,
        /// Shown one after another.
        hints: Vec<Phrase>,
        /// Steps that reach the goal. Their times count from the opening of the card. Homework has none.
        solution: Vec<Step>,
    },
    /// Students answer a question about logs. Each gets other logs, and the card has no run.
    Exercise { kind: Kind, level: u8 },
    /// Readers look for the change that makes a claim false.
    Step(Box<ProofStep>),
    /// Readers handle a picture, which takes the place of the run.
    Puzzle(Puzzle),
    /// Students follow steps in the lab, keep moments of the run, and answer in their own words. Nothing is graded.
    Experiment {
        /// One step on each line.
        steps: Phrase,
        ask: Phrase,
    },
}

impl Task {
    /// The verbs that the reader may use in the cluster.
    pub fn allowed_verbs(&self) -> AllowedVerbs {
        match self {
            Self::Do { allow, forbid, .. } if allow.is_empty() => AllowedVerbs::Not(forbid.clone()),
            Self::Do { allow, .. } => AllowedVerbs::Only(allow.clone()),
            Self::Look(_)
            | Self::Predict { .. }
            | Self::Exercise { .. }
            | Self::Step(_)
            | Self::Puzzle(_) => AllowedVerbs::Only(Vec::new()),
            Self::Experiment { .. } => AllowedVerbs::Not(Vec::new()),
        }
    }

    /// `true` for a question, a task or a step. Only these count as progress.
    pub const fn asks(&self) -> bool {
        !matches!(self, Self::Look(_) | Self::Puzzle(_))
    }

    pub fn step(&self) -> Option<&ProofStep> {
        if let Self::Step(step) = self {
            Some(step)
        } else {
            None
        }
    }

    pub const fn is_experiment(&self) -> bool {
        matches!(self, Self::Experiment { .. })
    }

    pub const fn is_exercise(&self) -> bool {
        matches!(self, Self::Exercise { .. })
    }

    /// `true` if readers hand in their run: nobody shows them a solution.
    pub fn is_homework(&self) -> bool {
        matches!(self, Self::Do { solution, .. } if solution.is_empty())
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum AllowedVerbs {
    Only(Vec<&'static str>),
    /// All verbs except these, those that [include](VerbKey::includes) one of these, and the lab's own verbs.
    Not(Vec<&'static str>),
}

impl AllowedVerbs {
    pub fn allows(&self, verb: &str) -> bool {
        match self {
            Self::Only(these) => these.contains(&verb),
            Self::Not(these) => VerbKey::named(verb).is_some_and(|key| {
                let mut effects = key.includes().iter().chain([&key]);
                let is_forbidden = effects.any(|effect| these.contains(&effect.name()));
                key.is_for_tasks() && !key.must_be_named() && !is_forbidden
            }),
        }
    }
}

#[derive(Clone, Debug)]
pub struct Answer {
    pub line: u32,
    /// The name of the node, if the author wrote no text.
    pub text: Phrase,
    /// Readers can click this node instead of the answer.
    pub node: Option<NodeId>,
    /// The answer is right if this comes true. One answer can do without: it is right if no other is.
    pub holds: Option<Expectation>,
    /// The explanation for readers who chose this answer.
    pub why: Phrase,
}

/// A reply to an attempt that has not reached the goal of its task.
#[derive(Clone, Debug)]
pub struct Feedback {
    /// The text is shown while this is true.
    pub when: Expectation,
    pub text: Phrase,
}

/// The moment of a question in a cluster with other settings, such as a wrong rule.
#[derive(Clone, Debug)]
pub struct WhatIf {
    pub line: u32,
    pub config: Config,
    /// The question "What if …?"
    pub text: Phrase,
    /// Steps that happen only in this cluster. Their times count from the opening of the card.
    pub steps: Vec<Step>,
    /// The condition that comes true in this cluster, after the steps.
    pub holds: Expectation,
    pub why: Phrase,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn forbidding_a_verb_forbids_included_verbs() {
        let without = |verb| AllowedVerbs::Not(vec![verb]);
        assert!(!without("crash").allows("chaos"));
        assert!(without("wipe").allows("chaos"));
        assert!(without("chaos").allows("crash"));
    }
}
