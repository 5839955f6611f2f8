//! The reader's attacks on the open step of an argument.

use std::rc::Rc;

use flotilla_course::{AttackOutcome, play_attack};
use flotilla_raft::Time;
use flotilla_simulator::check::Violation;

use super::reading::{LessonState, NextAction, own_end};
use crate::session::act::CardRun;

/// The attack whose run the card shows.
#[derive(Clone)]
pub struct ShownAttack {
    /// The index of the attack in its step.
    pub place: usize,
    pub outcome: Rc<AttackOutcome>,
}

/// The state of a step's card.
#[derive(Clone, Default)]
pub struct StepState {
    /// `None` while the card shows its own run.
    pub shown: Option<ShownAttack>,
    /// Only the first attack counts as the reader's answer.
    pub has_attacked: bool,
    /// The reader has seen an attack that makes the claim false.
    pub is_refuted: bool,
}

impl LessonState {
    /// Shows the run of this attack up to the failure of the claim, or as long as the step's own run. With `None`, it
    /// shows the step's own run again.
    pub(super) fn attack(&mut self, place: Option<usize>) {
        let lesson = self.lesson.clone();
        let card = &lesson.cards[self.place];
        let Some(step) = card.task.step() else {
            return;
        };
        let attack = place.and_then(|place| step.attacks.get(place));
        // `flotilla run` tells the author about an attack that does not open.
        let played = attack
            .and_then(|attack| play_attack(&self.dealt, self.run.seed, card, step, attack).ok());
        self.until = own_end(&self.open, card);
        self.step.shown = None;
        let Some((place, played)) = place.zip(played) else {
            self.run = Rc::new(CardRun::new(&self.open.run, card));
            return;
        };
        self.run = Rc::new(CardRun::new(&played.opening.run, card));
        self.step.has_attacked = true;
        if let AttackOutcome::Fails(at, _) = played.outcome {
            Rc::make_mut(&mut self.run).picture.focus = card.picture.focus.clone();
            self.until = Some(at);
            self.step.is_refuted = true;
        }
        self.step.shown = Some(ShownAttack {
            place,
            outcome: Rc::new(played.outcome),
        });
    }

    /// Shows the first attack that makes the claim false.
    pub(super) fn show_refutation(&mut self) {
        let count = self.card().task.step().map_or(0, |step| step.attacks.len());
        for place in 0..count {
            self.attack(Some(place));
            if self.step.is_refuted {
                break;
            }
        }
        // The reader can leave a step that no attack refutes.
        self.step.is_refuted = true;
    }

    /// The violation to which the shown attack leads.
    pub(crate) fn harm(&self) -> Option<&Violation> {
        match &*self.step.shown.as_ref()?.outcome {
            AttackOutcome::Fails(_, harm) => harm.as_ref(),
            AttackOutcome::Holds(_) => None,
        }
    }

    pub(super) fn onward_in_step(&self, now: Time) -> NextAction {
        let until = self.until.unwrap_or_default();
        if self.step.shown.is_some() && now < until {
            NextAction::Skip
        } else if self.harm().is_some_and(|harm| until < harm.at) {
            NextAction::Harm
        } else if self.step.is_refuted {
            NextAction::Next
        } else {
            NextAction::Show
        }
    }
}
