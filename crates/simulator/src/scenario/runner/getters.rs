//! Read access to a run.

use std::sync::Arc;

use flotilla_raft::Time;

use super::{Failure, RoleHolders, RunState};
use crate::check::{Monitor, Violation};
use crate::metrics::Tallies;
use crate::scenario::script::{Fact, Scenario, Verb};
use crate::sim::{Activity, ENDLESS, World};

impl RunState {
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// The scenario, for callers that keep it.
    pub const fn script(&self) -> &Arc<Scenario> {
        &self.scenario
    }

    pub const fn world(&self) -> &World {
        &self.world
    }

    /// The safety checks and what they found.
    pub const fn monitor(&self) -> &Monitor {
        &self.monitor
    }

    pub const fn tallies(&self) -> &Tallies {
        &self.tallies
    }

    /// `true` if the next tick is an event of this very instant.
    pub fn is_event_due(&self) -> bool {
        let now = self.world.now();
        let step = self.scenario.steps.get(self.next_step);
        !self.is_within_step()
            && step.is_none_or(|step| !self.comes_before(step, now))
            && self.world.clone().next_time() == Some(now)
    }

    pub fn failures(&self) -> &[Failure] {
        &self.failures
    }

    /// `true` if a step could not be done. The other failures are expectations.
    pub const fn has_impossible_step(&self) -> bool {
        self.has_impossible_step
    }

    /// `true` at the end of a scenario, unless the run continues after it.
    pub const fn has_ended(&self) -> bool {
        self.ended && !self.is_extended
    }

    /// `true` if the run continues after the end of the scenario.
    pub const fn is_open_ended(&self) -> bool {
        self.is_extended
    }

    /// The number of times that [`advance`](super::Runner::advance) did something. Together with the time, it
    /// identifies a moment of a run with this scenario and seed.
    pub const fn ticks(&self) -> u64 {
        self.ticks
    }

    /// The time of the last tick.
    pub const fn last_tick(&self) -> Time {
        self.last_tick
    }

    pub const fn steps_taken(&self) -> usize {
        self.next_step
    }

    /// `true` if the script has a step that the run has not taken.
    pub fn has_later_steps(&self) -> bool {
        self.next_step < self.script().steps.len()
    }

    /// `true` if the last step has remaining actions.
    pub fn is_within_step(&self) -> bool {
        !self.pending_actions.is_empty()
    }

    /// The roles just before the last step that was no expectation.
    pub const fn roles_of_step(&self) -> RoleHolders {
        self.roles_of_step
    }

    /// A load or a chaos that should have lasted longer than the run, with its planned end.
    pub fn cut_short(&self) -> impl Iterator<Item = (Activity, Time)> {
        let activities = [Activity::Load, Activity::Chaos];
        activities.into_iter().filter_map(|activity| {
            let end = self.world.end_of(activity)?;
            (self.ended && end < ENDLESS).then_some((activity, end))
        })
    }

    /// Violations that the scenario does not expect.
    pub fn unexpected_violations(&self) -> impl Iterator<Item = &Violation> {
        self.monitor.violations().iter().filter(|violation| {
            self.expectations()
                .all(|fact| *fact != Fact::Violates(violation.property.name()))
        })
    }

    /// `true` if nothing has failed and nothing unexpected was violated so far.
    pub fn is_ok(&self) -> bool {
        self.failures.is_empty() && self.unexpected_violations().next().is_none()
    }

    fn expectations(&self) -> impl Iterator<Item = &Fact> {
        self.scenario
            .steps
            .iter()
            .filter_map(|step| match &step.verb {
                Verb::Expect(expectation) => Some(&expectation.items),
                _ => None,
            })
            .flatten()
            .map(|item| &item.fact)
    }
}
