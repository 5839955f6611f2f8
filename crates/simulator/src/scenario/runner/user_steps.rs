//! Adds the user's steps to the script while the scenario runs.

use std::sync::Arc;

use flotilla_raft::{Span, Time};

use super::{Observer, RunState, Runner};
use crate::scenario::script::{Step, Verb};
use crate::scenario::{MAX_DURATION, MAX_STEPS};
use crate::sim::obstacle::Obstacle;

impl RunState {
    /// Checks that a step with this verb is possible now. It tries the step on a copy of the run.
    ///
    /// # Errors
    /// The reason why the step is impossible.
    pub fn check(&self, verb: &Verb) -> Result<(), Obstacle> {
        self.bare().prepare_step(verb, &mut |_| {})
    }
}

impl<O: Observer> Runner<O> {
    /// Inserts a step with this verb into the script at the current time, and takes it. A new run of that script is the
    /// same, event for event. Later steps of the script stay.
    ///
    /// # Errors
    /// If the step is impossible. The run is then unchanged.
    pub fn add_step(&mut self, verb: Verb) -> Result<(), String> {
        self.add_step_observed(verb, &mut |_| {})
    }

    /// Like [`Self::add_step`], and calls `on_event` after each action. If the previous step has actions left, they come first.
    ///
    /// # Errors
    /// If the step is impossible.
    pub fn add_step_observed(
        &mut self,
        verb: Verb,
        on_event: &mut dyn FnMut(&Self),
    ) -> Result<(), String> {
        self.prepare_step(&verb, on_event)?;
        self.leave_end();
        let at = self.world.now();
        let step = Step {
            at,
            after_events: self.events_taken_at(at),
            line: Step::NO_LINE,
            verb,
        };
        let steps = &mut Arc::make_mut(&mut self.state.scenario).steps;
        steps.insert(self.state.next_step, step);
        self.take_step(at);
        self.tick();
        on_event(self);
        self.finish_step(on_event);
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
    /// If the step is impossible. The run is then unchanged.
    pub fn take_unscripted(&mut self, mut step: Step) -> Result<Step, Obstacle> {
        let now = self.world.now();
        step.move_to(now);
        step.after_events = self.events_taken_at(now);

        self.prepare_step(&step.verb, &mut |_| {})?;
        for action in step.verb.actions(&self.world)? {
            self.act(action)?;
            if self.scenario.places_clients(&step) {
                self.state.world.place_clients();
            }
        }
        Ok(step)
    }

    /// Finishes the previous step, and checks that a step with this verb is possible.
    fn prepare_step(
        &mut self,
        verb: &Verb,
        on_event: &mut dyn FnMut(&Self),
    ) -> Result<(), Obstacle> {
        if self.world.is_trace() {
            return Err(Obstacle::Recorded);
        }
        // The saved script must stay within the limits of a scenario file.
        if self.scenario.steps.len() + self.scenario.card_steps.len() >= MAX_STEPS {
            return Err(Obstacle::TooManyActs(MAX_STEPS));
        }
        if self.world.now() >= Time::ZERO + MAX_DURATION {
            return Err(Obstacle::AfterADay);
        }
        self.finish_step(on_event);
        // This takes messages to a paused node out of flight, so that the check does not find them.
        self.state.world.next_time();
        let actions = verb.actions(&self.world)?;
        actions
            .iter()
            .try_for_each(|action| self.world.allows(action))
    }

    /// Moves 1 µs past the end of a finished scenario, so that a user step there cannot change its final checks.
    fn leave_end(&mut self) {
        if self.ended && self.world.now() == self.scenario.until {
            self.extend();
            self.rest_until(self.scenario.until + Span(1));
        }
    }

    /// Carries out the remaining actions of the last step.
    fn finish_step(&mut self, on_event: &mut dyn FnMut(&Self)) {
        while let Some(pending) = self.state.pending_actions.pop_front() {
            self.carry_out(pending);
            self.tick();
            on_event(self);
        }
    }
}
