//! Read access to a run.

use std::sync::Arc;

use flotilla_raft::Time;

use super::{Advance, Failure, RoleHolders, Run};
use crate::check::{Monitor, Violation};
use crate::explain::answer::{Reasoning, WhyTarget};
use crate::explain::facts::{ClientKnowledge, RequestStanding, WriteFate};
use crate::explain::narration::{
    ActionPast, NamedWrite, Narration, RestingHeadline, Situation, needs_retry,
};
use crate::explain::observed::hops::Hops;
use crate::explain::observed::{LeaderLosses, Witness};
use crate::explain::state::{Subject, Why};
use crate::metrics::Tallies;
use crate::scenario::script::{Fact, Scenario, Verb};
use crate::sim::{Activity, ENDLESS, World};

impl Run {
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

    pub const fn witness(&self) -> &Witness {
        &self.witness
    }

    pub const fn tallies(&self) -> &Tallies {
        &self.tallies
    }

    /// The sentence about the latest important event, for newcomers to Raft.
    pub const fn narration(&self) -> &Narration {
        &self.narration
    }

    pub const fn hops(&self) -> &Hops {
        &self.hops
    }

    /// The headline for the present `situation`, with what came of the last action.
    pub fn resting_headline(&self, situation: Situation) -> RestingHeadline {
        let steps = &self.scenario.steps[..self.steps_taken()];
        let last_cut = steps.iter().rfind(|step| step.verb.cuts_network());
        let past = ActionPast {
            before: &self.before_action,
            last_cut: last_cut.map(|step| step.at),
            lasting: self.narration.lasting_news(),
        };
        RestingHeadline::of(situation, past, self.observers())
    }

    /// The fates of the user's writes, the oldest first. Empty in a run without Raft's guarantees, and under a load.
    pub fn write_fates(&self) -> Vec<(WriteFate, NamedWrite)> {
        NamedWrite::with_fates(self.observers())
    }

    /// The oldest write that gets no result until somebody presses *Retry*.
    pub fn write_to_retry(&self) -> Option<u64> {
        let mut open = self.world.open_requests();
        open.find(|&request| needs_retry(request, &self.world))
    }

    /// The time of the last press on *Retry* for one of the user's requests.
    pub fn last_retry(&self, request: u64) -> Option<Time> {
        let retry = self.observers().chronicle.last_retry(request)?;
        Some(retry.at)
    }

    pub fn leader_losses(&self) -> LeaderLosses {
        self.observers().chronicle.leadership.losses
    }

    /// `true` if the next tick is an event of this very instant.
    pub fn is_event_due(&self) -> bool {
        let now = self.world.now();
        let step = self.scenario.steps.get(self.next_step);
        !self.is_within_step()
            && step.is_none_or(|step| !self.comes_before(step, now))
            && self.world.clone().next_time() == Some(now)
    }

    /// Explains the subject as it is now; `None` if it does not exist.
    pub fn why(&self, subject: Subject) -> Option<Why> {
        Why::in_run(subject, self.observers())
    }

    /// Answers *Why?* for a click, or for the headline of the last event.
    pub fn answer(&self, target: impl Into<WhyTarget>) -> Reasoning {
        Reasoning::of(&target.into(), self.observers(), &self.narration)
    }

    /// The run at the event with this number. It must not be past that event.
    #[must_use]
    pub fn at_event(mut self, event: u64) -> Self {
        self.extend();
        while self.world.events() < event && self.advance(ENDLESS) != Advance::Idle {}
        self
    }

    /// Tells what became of an operation; `None` if a long load has displaced its record.
    pub fn request_standing(&self, operation: u64) -> Option<RequestStanding> {
        let mut standing = RequestStanding::of(operation, self.observers())?;
        // A loss that was told stays one, also when the leader that showed it is gone.
        if self.narration.is_lost(operation) {
            standing.heard = ClientKnowledge::SavedButLost;
        }
        Some(standing)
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
        self.ended && !self.goes_on
    }

    /// `true` if the run continues after the end of the scenario.
    pub const fn is_open_ended(&self) -> bool {
        self.goes_on
    }

    /// The number of times that [`Run::advance`] did something. Together with the time, it identifies a moment of a run
    /// with this scenario and seed.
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
        !self.decided.is_empty()
    }

    /// The roles just before the last step that was no expectation.
    pub const fn roles_of_step(&self) -> RoleHolders {
        self.roles_of_step
    }

    /// The time of the next event or step.
    pub fn next_time(&mut self) -> Option<Time> {
        let step = self.scenario.steps.get(self.next_step).map(|step| step.at);
        let decided = (!self.decided.is_empty()).then(|| self.world.now());
        let event = self.world.next_time();
        let next = decided.into_iter().chain(step).chain(event).min();
        next.filter(|&at| at <= self.until())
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
