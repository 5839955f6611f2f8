//! Adds steps to the script while the scenario runs: the acts of a person.

use std::sync::Arc;

use flotilla_raft::{Span, Time};

use super::{Observer, RunState, Runner};
use crate::scenario::script::{Step, Verb};
use crate::scenario::{MAX_DURATION, MAX_STEPS};
use crate::sim::obstacle::Obstacle;

impl RunState {
    /// Checks that this could be done now.
    ///
    /// # Errors
    /// The reason why it cannot.
    pub fn check(&self, verb: &Verb) -> Result<(), Obstacle> {
        self.bare().prepare(verb, &mut |_| {})
    }
}

impl<O: Observer> Runner<O> {
    /// Does something now, and adds it to the script as a step. A new run of that script is the same, event for event.
    /// Later steps of the script stay.
    ///
    /// # Errors
    /// If it cannot be done. The run is then unchanged.
    pub fn improvise(&mut self, verb: Verb) -> Result<(), String> {
        self.improvise_observed(verb, &mut |_| {})
    }

    /// The same, but calls `seen` after each action. The first can be a remaining action of the step before.
    ///
    /// # Errors
    /// If it cannot be done.
    pub fn improvise_observed(
        &mut self,
        verb: Verb,
        seen: &mut dyn FnMut(&Self),
    ) -> Result<(), String> {
        self.prepare(&verb, seen)?;
        self.leave_end();
        let at = self.world.now();
        let step = Step {
            at,
            after_events: self.taken_at(at),
            line: Step::NO_LINE,
            verb,
        };
        let steps = &mut Arc::make_mut(&mut self.state.scenario).steps;
        steps.insert(self.state.next_step, step);
        self.take_step(at);
        self.tick();
        seen(self);
        self.finish_step(seen);
        Ok(())
    }

    /// Runs to the moment of a step that is not in the script.
    pub fn run_to_step(&mut self, step: &Step) {
        while let Some(event) = self.next_time()
            && !self.comes_before(step, event)
        {
            self.advance(step.at);
        }
        self.rest_until(step.at);
    }

    /// Takes a step now, whatever its own time, and leaves the script as it is. Returns the step with the moment at
    /// which a script would need it.
    ///
    /// # Errors
    /// If it cannot be done. The run is then unchanged.
    pub fn take_unscripted(&mut self, mut step: Step) -> Result<Step, Obstacle> {
        let now = self.world.now();
        step.move_to(now);
        step.after_events = self.taken_at(now);

        self.prepare(&step.verb, &mut |_| {})?;
        for action in step.verb.actions(&self.world)? {
            self.act(action)?;
            if self.scenario.places_clients(&step) {
                self.state.world.place_clients();
            }
        }
        Ok(step)
    }

    /// Finishes the step before, and checks that this one is possible.
    fn prepare(&mut self, verb: &Verb, seen: &mut dyn FnMut(&Self)) -> Result<(), Obstacle> {
        if self.world.is_trace() {
            return Err(Obstacle::Recorded);
        }
        // A file must be able to hold every act.
        if self.scenario.steps.len() + self.scenario.card_steps.len() >= MAX_STEPS {
            return Err(Obstacle::TooManyActs(MAX_STEPS));
        }
        if self.world.now() >= Time::ZERO + MAX_DURATION {
            return Err(Obstacle::AfterADay);
        }
        self.finish_step(seen);
        // This takes messages to a paused node out of flight, so that the check does not find them.
        self.state.world.next_time();
        let actions = verb.actions(&self.world)?;
        actions
            .iter()
            .try_for_each(|action| self.world.allows(action))
    }

    /// At the end of a scenario, its checks are done. An act there happens 1 µs later.
    fn leave_end(&mut self) {
        if self.ended && self.world.now() == self.scenario.until {
            self.extend();
            self.rest_until(self.scenario.until + Span(1));
        }
    }

    /// Carries out the remaining actions of the last step.
    fn finish_step(&mut self, seen: &mut dyn FnMut(&Self)) {
        while let Some(decided) = self.state.decided.pop_front() {
            self.carry_out(decided);
            self.tick();
            seen(self);
        }
    }
}
