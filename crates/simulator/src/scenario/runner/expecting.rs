//! Checks the expectations of a scenario, at once or over a period.

use flotilla_raft::Time;
use itertools::join;

use super::RunState;
use super::condition::{ConditionOutcome, TimedCondition};
use crate::scenario::expect;
use crate::scenario::script::{Expectation, Verb};

/// An expectation whose outcome is not certain yet.
#[derive(Clone, Copy, Debug)]
pub(super) struct PendingExpectation {
    /// The position of the step in the script.
    step: usize,
    condition: TimedCondition,
}

impl RunState {
    pub(super) fn expect(&mut self, place: usize, expectation: &Expectation) {
        let now = self.world.now();
        if !expectation.is_awaited() {
            return self.check_at(now, expectation, "");
        }
        self.awaited.push(PendingExpectation {
            step: place,
            condition: TimedCondition::of(expectation, now),
        });
        self.check_awaited();
    }

    /// Reports the parts of an expectation that are false now. The failures get the time `at`.
    fn check_at(&mut self, at: Time, expectation: &Expectation, when: &str) {
        for item in &expectation.items {
            if let Err(found) = expect::check(&item.fact, &self.world, &self.monitor) {
                self.fail_at(at, item.line, format!("{found}{when}"));
            }
        }
    }

    /// Checks the pending expectations after an event.
    pub(super) fn check_awaited(&mut self) {
        self.settle(|awaited, run, expectation| {
            let holds = expect::all_hold(&expectation.items, &run.world, &run.monitor);
            awaited.condition.see(holds, run.world.now())
        });
    }

    /// Fails the expectations whose time ran out before `now`.
    pub(super) fn expire(&mut self, now: Time) {
        self.settle(|awaited, _, _| awaited.condition.pass(now));
        self.pass_goal(now);
    }

    /// Fails the expectations that are still pending at the end.
    pub(super) fn expire_all(&mut self) {
        self.settle(|awaited, _, _| awaited.condition.pass(Time(u64::MAX)));
    }

    /// Drops the expectations whose outcome is certain, and reports those that failed.
    fn settle(
        &mut self,
        mut verdict: impl FnMut(
            &mut PendingExpectation,
            &Self,
            &Expectation,
        ) -> Option<ConditionOutcome>,
    ) {
        if self.awaited.is_empty() {
            return;
        }
        let mut awaited = std::mem::take(&mut self.awaited);
        let scenario = self.scenario.clone();
        awaited.retain_mut(|awaited| {
            let step = &scenario.steps[awaited.step];
            let Verb::Expect(expectation) = &step.verb else {
                return false;
            };
            let verdict = verdict(awaited, self, expectation);
            if let Some((false, at)) = verdict {
                self.fail_awaited(at.min(scenario.until), step.line, expectation);
            }
            verdict.is_none()
        });
        self.awaited = awaited;
    }

    fn fail_awaited(&mut self, at: Time, line: u32, expectation: &Expectation) {
        let periods = [("within", expectation.within), ("for", expectation.lasts)];
        let periods = periods
            .into_iter()
            .filter_map(|(word, span)| Some(format!("{word} {}", span?)));
        let when = format!(" ({})", join(periods, ", "));
        let before = self.failures.len();
        self.check_at(at, expectation, &when);
        if self.failures.len() == before {
            self.fail_at(
                at,
                line,
                format!("expected all of these at the same time{when}"),
            );
        }
    }
}
