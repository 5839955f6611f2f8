//! Watches for the goal of a lesson's task while its reader acts.

use std::sync::Arc;

use flotilla_raft::{Span, Time};

use super::condition::{ConditionOutcome, TimedCondition};
use super::{RunState, Runner};
use crate::scenario::expect;
use crate::scenario::script::Expectation;

/// The goal and its progress. They are part of the run, so going back in time undoes the progress.
#[derive(Clone, Debug)]
pub(super) struct Goal {
    /// The time when the task opened.
    from: Time,
    /// Any one of them is enough.
    alternatives: Arc<[Expectation]>,
    condition: TimedCondition,
    reached: Option<Time>,
}

impl<O> Runner<O> {
    /// Watches for any one of the goals from that time on, without a deadline. The first says how long it must last.
    pub fn watch_any_goal(&mut self, from: Time, goals: &[Expectation]) {
        let Some(first) = goals.first() else { return };
        let patient = Expectation {
            within: Some(Span(u64::MAX - from.0)),
            ..first.clone()
        };
        self.state.goal = Some(Goal {
            from,
            condition: TimedCondition::of(&patient, from),
            alternatives: goals.into(),
            reached: None,
        });
    }
}

impl RunState {
    /// The goals for which the run watches.
    pub fn goals(&self) -> &[Expectation] {
        self.goal.as_ref().map_or(&[], |goal| &goal.alternatives)
    }

    /// The time at which the goal was reached.
    pub fn reached_goal(&self) -> Option<Time> {
        self.goal.as_ref()?.reached
    }

    pub fn goal_is_true(&self) -> bool {
        let goal = self.goal.as_ref();
        goal.is_some_and(|goal| goal.condition.is_true())
    }

    /// The time for which the goal has been true, and the time for which it must be; `None` if one moment is enough.
    pub fn goal_so_far(&self) -> Option<(Span, Span)> {
        self.goal.as_ref()?.condition.so_far(self.world.now())
    }

    /// For each [part](Expectation::parts) of the goal, `true` if it is true now.
    pub fn goal_parts(&self) -> Vec<bool> {
        let parts = self.goals().iter().take(1).flat_map(Expectation::parts);
        parts
            .map(|fact| expect::check(&fact, &self.world, &self.monitor).is_ok())
            .collect()
    }

    /// Checks the goal after an event.
    pub(super) fn look_at_goal(&mut self) {
        if !self.is_goal_judged() {
            return;
        }
        if let Some(goal) = &mut self.goal {
            let holds = goal
                .alternatives
                .iter()
                .any(|one| expect::all_hold(&one.items, &self.world, &self.monitor));
            let verdict = goal.condition.see(holds, self.world.now());
            goal.note(verdict);
        }
    }

    /// With timeouts by hand, a reader can succeed while time stands, and sees only the end of each instant.
    fn is_goal_judged(&self) -> bool {
        match &self.goal {
            Some(goal) if goal.reached.is_some() => false,
            Some(goal) if self.world.has_manual_timeouts() => {
                self.world.now() >= goal.from && !self.is_event_due()
            }
            Some(goal) => self.world.now() > goal.from,
            None => false,
        }
    }

    /// Settles a goal whose outcome is certain before `now`.
    pub(super) fn pass_goal(&mut self, now: Time) {
        if let Some(goal) = &mut self.goal
            && goal.reached.is_none()
        {
            goal.note(goal.condition.pass(now));
        }
    }
}

impl Goal {
    fn note(&mut self, verdict: Option<ConditionOutcome>) {
        if let Some((true, at)) = verdict {
            self.reached = Some(at);
        }
    }
}
