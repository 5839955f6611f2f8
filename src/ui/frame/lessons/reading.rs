//! The open card and the reader's answer to it. A [`Reading`] never changes: its methods return the next one, and the
//! acts that make the session show it.

use std::rc::Rc;
use std::sync::Arc;

use super::progress::key;
use crate::raft::{NodeId, Time};
use crate::scenario::lesson::{
    Answer, Card, Lesson, Open, Phrase, Settled, Task, achieved, deal, open, play_what_if, reached,
    settle, solve,
};
use crate::scenario::{Fact, NodeSelector, Scenario, Step, verb_name};
use crate::timeline::Moment;
use crate::ui::session::act::{Act, Stand};
use crate::ui::session::selection::Selection;
use crate::ui::widgets::text::Lang;

#[derive(Clone)]
pub(crate) struct Reading {
    /// The lesson as its author wrote it.
    pub(super) written: Arc<Scenario>,
    /// The lesson with the servers shuffled for this seed.
    scenario: Arc<Scenario>,
    seed: u64,
    /// The index of the card in the lesson.
    pub(super) place: usize,
    /// The lesson came from a file or a link, not from the course.
    pub(super) is_custom: bool,
    /// The run at the moment when the card opens.
    open: Rc<Open>,
    pub(super) phase: Phase,
    /// Number of hints given.
    pub(super) hints: usize,
}

/// The reader's progress within the card. In each phase, the run plays until the time that shows the outcome.
#[derive(Clone, PartialEq)]
pub(super) enum Phase {
    Untouched,
    Answered {
        choice: Choice,
        settled: Rc<Settled>,
        until: Time,
    },
    /// The card runs again with other settings.
    WhatIf {
        until: Time,
        /// The answer to the question itself.
        answered: Option<(Choice, Rc<Settled>)>,
    },
    /// The reader watches a card without a question, or the solution of a task.
    Watching(Time),
}

/// The reader's response to a question.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Choice {
    /// The index of the chosen answer.
    Answer(usize),
    NotSure,
    /// The reader only reads, so progress does not count it.
    ShowMe,
}

impl Choice {
    pub(super) fn answer(self) -> Option<usize> {
        match self {
            Self::Answer(place) => Some(place),
            Self::NotSure | Self::ShowMe => None,
        }
    }
}

/// The effect of the card's main button. Nobody passes a question or a task without seeing its answer.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Onward {
    /// Plays the answer.
    Show,
    /// Jumps to the end of the playing run.
    Skip,
    /// Opens the next card.
    Next,
    /// Opens the next card after unsolved homework, which has no solution to show.
    Leave,
}

impl PartialEq for Reading {
    fn eq(&self, other: &Self) -> bool {
        let same =
            Arc::ptr_eq(&self.written, &other.written) && Rc::ptr_eq(&self.open, &other.open);
        same && (self.hints, &self.phase) == (other.hints, &other.phase)
    }
}

impl Reading {
    /// Opens a card, and returns the acts that show it.
    ///
    /// # Errors
    /// If the card does not open with this seed.
    pub(super) fn new(
        written: Arc<Scenario>,
        seed: u64,
        place: usize,
        is_custom: bool,
    ) -> Result<(Self, Vec<Act>), String> {
        let scenario = Arc::new(deal(&written, seed));
        let lesson = scenario.lesson.as_ref().ok_or("this is no lesson")?;
        let place = place.min(lesson.cards.len() - 1);
        let card = &lesson.cards[place];
        let open = Rc::new(open(&scenario, seed, card)?);
        let reading = Self {
            written,
            seed,
            place,
            is_custom,
            open,
            phase: Phase::Untouched,
            hints: 0,
            scenario: scenario.clone(),
        };
        let mut acts = vec![reading.stand(reading.open.run.script())];
        Ok(match &card.task {
            Task::Look(Some(until)) => {
                let mut run = reading.open.run.clone();
                reached(&mut run, until);
                let until = run.world().now();
                acts.push(Act::PlayUntil(until));
                (reading.with_phase(Phase::Watching(until)), acts)
            }
            _ => (reading, acts),
        })
    }

    pub(super) fn lesson(&self) -> &Lesson {
        // `new` refuses a scenario without a lesson.
        self.scenario.lesson.as_ref().expect("a lesson")
    }

    pub(super) fn card(&self) -> &Card {
        &self.lesson().cards[self.place]
    }

    /// The key of the card in the progress and in the address.
    pub(super) fn key(&self) -> String {
        key(&self.lesson().id, &self.card().id)
    }

    /// `true` for a run of this version of the lesson, with this seed.
    pub(super) fn is_lesson_of(&self, run: &Scenario) -> bool {
        (run.seed, &run.config, &run.lesson)
            == (self.seed, &self.scenario.config, &self.scenario.lesson)
    }

    /// The parts of the goal, if the card is a task.
    pub(super) fn goal(&self) -> Option<Vec<Fact>> {
        match &self.card().task {
            Task::Do { goal, .. } => Some(goal.parts()),
            _ => None,
        }
    }

    /// The names of the clients.
    pub(super) fn clients(&self) -> &[String] {
        &self.scenario.clients
    }

    /// The time at which the card opens.
    pub(super) fn opens_at(&self) -> Time {
        self.open.run.world().now()
    }

    pub(super) fn seed(&self) -> u64 {
        self.seed
    }

    /// A text of the card, with placeholders such as `{leader}` filled in.
    pub(super) fn say(&self, phrase: &Phrase, lang: Lang) -> String {
        phrase.say(lang, &self.open.names)
    }

    /// Empty unless the card is a question.
    pub(super) fn answers(&self) -> &[Answer] {
        match &self.card().task {
            Task::Predict { answers, .. } => answers,
            _ => &[],
        }
    }

    /// The indices of the answers in their shown order. It varies with the seed, so nobody learns a position by heart.
    pub(super) fn order(&self) -> impl Iterator<Item = usize> + use<> {
        let answers = self.answers();
        let count = answers.len();
        let mut order: Vec<_> = (0..count).collect();
        crate::sorted::sort_by_key(&mut order, |&place| match answers[place].node {
            Some(node) => usize::from(node.number()),
            None => (place + self.seed as usize) % count,
        });
        order.into_iter()
    }

    /// The answer that a click on this node gives, while the question is open.
    pub(super) fn answer_of(&self, node: NodeId) -> Option<usize> {
        let answers = self.answers().iter();
        let is_open = self.phase == Phase::Untouched;
        { answers }
            .position(|answer| answer.node == Some(node))
            .filter(|_| is_open)
    }

    /// The server or entry that the card selects when it opens.
    pub(super) fn selection(&self) -> Option<Selection> {
        let (who, index) = self.card().select?;
        let node = match who {
            NodeSelector::Node(id) => id,
            NodeSelector::Leader => self.open.run.world().leader()?,
            NodeSelector::Follower => return None,
        };
        Some(match index {
            Some(index) => Selection::Entry { node, index },
            None => Selection::Node(node),
        })
    }

    /// Shows `script` at the moment when the card opens.
    fn stand(&self, script: &Arc<Scenario>) -> Act {
        let goal = match &self.card().task {
            Task::Do { goal, .. } => Some(goal.clone()),
            _ => None,
        };
        Act::Card(Rc::new(Stand {
            script: script.clone(),
            seed: self.seed,
            at: Moment::of(&self.open.run),
            goal,
            may: self.card().task.may(),
        }))
    }

    /// Continues homework with the reader's steps from the lab, up to the first forbidden one. `None` if the card is no
    /// homework, or if `script` is no attempt at it.
    pub(super) fn resume(&self, mut script: Scenario, mut now: Time) -> Option<Vec<Act>> {
        let is_same_lesson = self.is_lesson_of(&script);
        let (opened, may) = (self.open.run.world().now(), self.card().task.may());
        let mut own_steps = script.steps.iter().filter(|step| step.line == 0);
        let is_early = own_steps.any(|step| step.at < opened);
        // In the lab, the script went on. The task ends it again.
        let acts = script.end_for_task(self.open.run.steps_taken());
        script.steps.extend(acts);
        let is_forbidden =
            |step: &Step| step.line == 0 && !may.allows(verb_name(&step.verb, &script.clients));
        if let Some(first) = script.steps.iter().position(is_forbidden) {
            now = now.min(script.steps[first].at);
            script.steps.truncate(first);
        }
        let is_resumed = is_same_lesson && !is_early && self.card().task.is_homework();
        is_resumed.then(|| vec![self.stand(&Arc::new(script)), Act::Seek(now), Act::Play])
    }

    pub(super) fn answer(&self, choice: Choice) -> (Self, Vec<Act>) {
        let Task::Predict { answers, first, .. } = &self.card().task else {
            return (self.clone(), Vec::new());
        };
        let settled = Rc::new(settle(&self.open.run, answers, *first));
        let until = settled.seen_at(choice.answer());
        let phase = Phase::Answered {
            choice,
            settled,
            until,
        };
        // The run starts from the opening of the card, even if time has passed since.
        let reading = self.with_phase(phase);
        let acts = reading.again();
        (reading, acts)
    }

    /// The reader's choice, and the outcome of all answers.
    pub(super) fn answered(&self) -> Option<(Choice, &Rc<Settled>)> {
        match &self.phase {
            Phase::Answered {
                choice, settled, ..
            } => Some((*choice, settled)),
            Phase::WhatIf { answered, .. } => answered
                .as_ref()
                .map(|(choice, settled)| (*choice, settled)),
            _ => None,
        }
    }

    /// `None` unless the reader has just answered. *Not sure* counts as wrong.
    pub(super) fn was_right(&self) -> Option<bool> {
        match &self.phase {
            Phase::Answered {
                choice, settled, ..
            } if *choice != Choice::ShowMe => {
                let chosen = choice.answer();
                Some(chosen.is_some() && chosen == settled.right())
            }
            _ => None,
        }
    }

    /// `is_done`: the run has reached the goal of the task.
    pub(super) fn onward(&self, now: Time, is_done: bool) -> Onward {
        match (self.until(), &self.card().task) {
            (Some(until), _) if now < until => Onward::Skip,
            (None, Task::Predict { .. }) => Onward::Show,
            (None, task) if !is_done && task.is_homework() => Onward::Leave,
            (None, Task::Do { .. }) if !is_done => Onward::Show,
            _ => Onward::Next,
        }
    }

    /// Plays the answer, or the solution of the task.
    pub(super) fn show(&self) -> (Self, Vec<Act>) {
        let Task::Do { goal, solution, .. } = &self.card().task else {
            return self.answer(Choice::ShowMe);
        };
        let mut run = self.open.run.clone();
        // An impossible step ends the solution. `flotilla run` reports it to the author.
        let _ = solve(&mut run, solution);
        achieved(&mut run, goal);
        let until = run.world().now();
        let acts = vec![self.stand(run.script()), Act::PlayUntil(until)];
        (self.with_phase(Phase::Watching(until)), acts)
    }

    /// The time that shows the outcome.
    fn until(&self) -> Option<Time> {
        match self.phase {
            Phase::Answered { until, .. }
            | Phase::WhatIf { until, .. }
            | Phase::Watching(until) => Some(until),
            Phase::Untouched => None,
        }
    }

    /// Plays the run again from the opening of the card.
    pub(super) fn again(&self) -> Vec<Act> {
        match self.phase {
            Phase::WhatIf { .. } => self.what_if().1,
            _ => {
                let play = self.until().map_or(Act::Play, Act::PlayUntil);
                vec![self.stand(self.open.run.script()), play]
            }
        }
    }

    /// Jumps to the outcome of the playing run.
    pub(super) fn skip(&self) -> Vec<Act> {
        self.until()
            .map_or_else(Vec::new, |until| vec![Act::Halt, Act::Seek(until)])
    }

    /// Shows the run of the card at its outcome.
    pub(super) fn at_end(&self) -> Vec<Act> {
        [self.again(), self.skip()].concat()
    }

    /// Plays the card with the settings of its *What if*.
    pub(super) fn what_if(&self) -> (Self, Vec<Act>) {
        let Some(Ok((open, run, _))) = play_what_if(&self.scenario, self.seed, self.card()) else {
            return (self.clone(), Vec::new());
        };
        let until = run.world().now();
        let other = Self {
            open: Rc::new(open),
            ..self.clone()
        };
        let acts = vec![other.stand(run.script()), Act::PlayUntil(until)];
        let answered = self
            .answered()
            .map(|(choice, settled)| (choice, settled.clone()));
        (self.with_phase(Phase::WhatIf { until, answered }), acts)
    }

    /// Reveals the next hint.
    pub(super) fn hint(&self) -> Self {
        Self {
            hints: self.hints + 1,
            ..self.clone()
        }
    }

    fn with_phase(&self, phase: Phase) -> Self {
        Self {
            phase,
            ..self.clone()
        }
    }
}
