//! Runs a scenario: takes the steps of its script, simulates the cluster, and checks expectations and safety after
//! every event.
//!
//! The page and the command line use the same [`Run`]. An act in the page becomes a step of the script.

pub(crate) mod condition;
mod expecting;
mod getters;
mod goal;
mod improvising;

use std::collections::VecDeque;
use std::sync::Arc;

use expecting::PendingExpectation;
use flotilla_raft::Time;
use goal::Goal;

use super::resolve::RoleHolders;
use super::script::{Scenario, Step, Verb};
use super::start_flaw::StartFlaw;
use crate::check::Monitor;
use crate::explain::facts::BeforeAction;
use crate::explain::narration::Narration;
use crate::explain::observed::hops::Hops;
use crate::explain::observed::{Chronicle, Initiator, Intent, Observers, Witness};
use crate::metrics::Tallies;
use crate::sim::kv::ClientId;
use crate::sim::obstacle::Obstacle;
use crate::sim::{Action, Config, World};

/// An expectation that was not met, or a step that could not be done.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Failure {
    pub line: u32,
    pub at: Time,
    pub message: String,
}

/// An action of the last step that has not been carried out yet.
#[derive(Clone, Debug)]
struct PendingAction {
    line: u32,
    action: Action,
}

/// A scenario under way. Cloning it is cheap.
#[derive(Clone, Debug)]
pub struct Run {
    scenario: Arc<Scenario>,
    world: World,
    monitor: Monitor,
    /// Remembers the reasons for [`Run::why`].
    witness: Witness,
    chronicle: Chronicle,
    tallies: Tallies,
    narration: Narration,
    hops: Hops,
    before_action: BeforeAction,
    next_step: usize,
    /// The remaining actions of the last step. They all happen at its time.
    decided: VecDeque<PendingAction>,
    roles_of_step: RoleHolders,
    awaited: Vec<PendingExpectation>,
    goal: Option<Goal>,
    failures: Vec<Failure>,
    /// `true` if one of the failures is a step that could not be done.
    has_impossible_step: bool,
    /// The last time at which events were due, and the number of those that have happened.
    instant: (Time, u32),
    /// The number of times that [`Run::advance`] did something.
    ticks: u64,
    last_tick: Time,
    /// `true` once the expectations and checks at the end of the scenario are done.
    ended: bool,
    /// `true` if the run continues after the end of the scenario.
    goes_on: bool,
}

/// The result of [`Run::advance`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Advance {
    /// An event happened, or one action of a step. [`World::happenings`] describes it.
    Event,
    /// The script moved on without a change of the world: an expectation was checked, or a step could not be done.
    Script,
    /// Nothing is due before the given time.
    Idle,
}

/// A method would borrow the whole run, and the narration changes while it reads these fields.
macro_rules! observers {
    ($run:expr) => {
        Observers {
            world: &$run.world,
            witness: &$run.witness,
            chronicle: &$run.chronicle,
            monitor: &$run.monitor,
            is_lesson: $run.scenario.lesson.is_some(),
            has_impossible_start: |config| StartFlaw::as_cause(config).is_some(),
            has_impossible_logs: StartFlaw::has_impossible_logs,
        }
    };
}

impl Run {
    /// A run at its start.
    pub fn new(scenario: Arc<Scenario>, seed: u64) -> Self {
        let world = World::new(scenario.config.clone(), seed);
        Self::begin(scenario, world)
    }

    pub(crate) fn begin(scenario: Arc<Scenario>, mut world: World) -> Self {
        for name in &scenario.clients {
            world.client_named(name);
        }
        Self {
            monitor: Monitor::new(&world),
            witness: Witness::new(&world),
            tallies: Tallies::of(&world),
            chronicle: Chronicle::new(&world),
            narration: Narration::at_start(&world),
            hops: Hops::default(),
            before_action: BeforeAction::default(),
            world,
            scenario,
            next_step: 0,
            decided: VecDeque::new(),
            roles_of_step: RoleHolders::default(),
            awaited: Vec::new(),
            goal: None,
            failures: Vec::new(),
            has_impossible_step: false,
            instant: (Time::ZERO, 0),
            ticks: 0,
            last_tick: Time::ZERO,
            ended: false,
            goes_on: false,
        }
    }

    /// A cluster without a script and without an end, for somebody to act on.
    pub fn live(config: Config, seed: u64) -> Self {
        let mut run = Self::new(Arc::new(Scenario::live(config, seed)), seed);
        run.extend();
        run
    }

    /// Does the next thing that is due by `until` and before the end of the run: an event, or an action of a step.
    ///
    /// A step comes after the events before its time, and before the events at its time. If it has several actions,
    /// each call carries out one.
    pub fn advance(&mut self, until: Time) -> Advance {
        let until = until.min(self.until());
        let advance = self.take_next(until);
        if advance != Advance::Idle {
            self.tick();
        }
        advance
    }

    fn tick(&mut self) {
        self.ticks += 1;
        self.last_tick = self.world.now();
        self.come_to_end();
    }

    /// Finishes the scenario once its time has come and nothing is due any more.
    fn come_to_end(&mut self) {
        let end = self.scenario.until;
        if self.world.now() == end && self.next_time().is_none_or(|next| next > end) {
            self.judge_end();
        }
    }

    fn take_next(&mut self, until: Time) -> Advance {
        if self.world.now() <= until
            && let Some(decided) = self.decided.pop_front()
        {
            return self.carry_out(decided);
        }
        let event = self.world.next_time().filter(|&at| at <= until);
        let step = self.scenario.steps.get(self.next_step);
        let step = step.filter(|step| step.at <= until);
        match (step, event) {
            (Some(step), event) if event.is_none_or(|event| self.comes_before(step, event)) => {
                self.take_step(step.at)
            }
            (_, Some(event)) => {
                self.pass_end(event);
                self.expire(event);
                self.world.step();
                self.count_at(event);
                self.observed(None);
                Advance::Event
            }
            _ => Advance::Idle,
        }
    }

    /// `true` if the step comes before the next event, which is due at `event`.
    fn comes_before(&self, step: &Step, event: Time) -> bool {
        step.at < event || step.at == event && self.taken_at(event) >= step.after_events
    }

    /// The number of events that have happened among those due at `at`.
    fn taken_at(&self, at: Time) -> u32 {
        let (instant, taken) = self.instant;
        if instant == at { taken } else { 0 }
    }

    fn count_at(&mut self, at: Time) {
        self.instant = (at, self.taken_at(at) + 1);
    }

    /// Runs to `until`, or to the end if that is earlier.
    pub fn run_to(&mut self, until: Time) {
        while self.advance(until) != Advance::Idle {}
        self.rest_until(until);
    }

    /// Advances the clock to `until`. Nothing may be due before that.
    pub fn rest_until(&mut self, until: Time) {
        let until = until.min(self.until()).max(self.world.now());
        if until >= self.scenario.until {
            self.judge_end();
        }
        self.expire(until);
        self.world.pass_to(until);
    }

    /// Finishes the scenario if its end comes before the `next` thing that is due.
    fn pass_end(&mut self, next: Time) {
        if next > self.scenario.until {
            self.judge_end();
        }
    }

    fn judge_end(&mut self) {
        if self.ended {
            return;
        }
        let end = self.scenario.until;
        self.expire(end);
        self.world.pass_to(end.max(self.world.now()));
        self.ended = true;
        self.monitor.end(&self.world);
        self.narration.observe_end(observers!(self));
        self.check_awaited();
        self.expire_all();
    }

    pub fn run_to_end(&mut self) {
        self.run_to(self.scenario.until);
    }

    /// Lets the run continue after the end of the scenario.
    pub const fn extend(&mut self) {
        self.goes_on = true;
    }

    fn until(&self) -> Time {
        if self.goes_on {
            Time(u64::MAX)
        } else {
            self.scenario.until
        }
    }

    /// Acts on the world without adding a step to the script.
    ///
    /// # Errors
    /// If the action is impossible. The run is then unchanged.
    pub fn act(&mut self, action: Action) -> Result<(), Obstacle> {
        self.act_for(Initiator::Program, action)
    }

    fn act_for(&mut self, initiator: Initiator, action: Action) -> Result<(), Obstacle> {
        let before = self.before_action.next(self.observers());
        let intent = Intent::of(&action, &self.world);
        let is_event = action.is_event();
        self.world.act(action)?;
        if !is_event {
            return Ok(());
        }

        if let Some(intent) = intent {
            self.chronicle.note_intent(intent, &self.world, initiator);
        }
        if let Some(before) = before {
            self.before_action = before;
        }
        self.observed(Some(initiator));
        Ok(())
    }

    /// A copy in which the servers draw other election timeouts. Its scenario and seed no longer reproduce it.
    pub fn with_other_timeouts(&self, seed: u64) -> Self {
        let mut other = self.clone();
        other.world.redraw_timeouts(seed);
        other
    }

    /// From now on, the story drops no rows. Its memory then grows with the run.
    pub const fn keep_whole_story(&mut self) {
        self.narration.story.keep_all();
    }

    /// Drops records of finished operations, which do not influence the rest of the run.
    pub fn forget(&mut self) {
        self.world.forget_operations();
        self.witness.forget_like(&self.world);
    }

    /// Restores the dropped records from a later moment of the same run.
    pub fn recall(&mut self, later: &Self) {
        self.world.recall_operations(&later.world);
        self.witness.recall(&later.witness);
    }

    /// Continues with another script. The steps taken so far must be the same.
    ///
    /// # Panics
    /// If they differ.
    pub fn follow(&mut self, scenario: Arc<Scenario>) {
        let taken = ..self.next_step;
        assert!(
            self.scenario.steps.get(taken) == scenario.steps.get(taken),
            "what has been done cannot be undone"
        );
        self.scenario = scenario;
    }

    /// Finds a client by name, or adds it to the world and to the scenario.
    pub fn client_named(&mut self, name: &str) -> ClientId {
        let id = self.world.client_named(name);
        let clients = &mut Arc::make_mut(&mut self.scenario).clients;
        if clients.len() == id.0 as usize {
            clients.push(name.to_owned());
        }
        id
    }

    fn take_step(&mut self, at: Time) -> Advance {
        self.pass_end(at);
        self.expire(at);
        self.world.pass_to(at);
        let scenario = self.scenario.clone();
        let place = self.next_step;
        self.next_step += 1;
        let step = &scenario.steps[place];
        if let Verb::Expect(expectation) = &step.verb {
            self.expect(place, expectation);
            return Advance::Script;
        }
        self.decide(step);
        match self.decided.pop_front() {
            Some(first) => self.carry_out(first),
            None => Advance::Script,
        }
    }

    /// Chooses the nodes that the step applies to, and queues its actions.
    fn decide(&mut self, step: &Step) {
        self.roles_of_step = RoleHolders::of(&self.world);
        let line = step.line;
        match step.verb.actions(&self.world) {
            Ok(actions) => {
                let decided = actions
                    .into_iter()
                    .map(|action| PendingAction { line, action });
                self.decided.extend(decided);
            }
            Err(obstacle) => self.fail_step(line, obstacle.to_string()),
        }
    }

    fn carry_out(&mut self, decided: PendingAction) -> Advance {
        let step = self.next_step - 1;
        let is_event = decided.action.is_event();
        match self.act_for(Initiator::Step(step), decided.action) {
            Ok(()) if !is_event => Advance::Script,
            Ok(()) => {
                if self.scenario.places_clients(&self.scenario.steps[step]) {
                    self.world.place_clients();
                }

                let is_by_hand = self.scenario.is_live() || self.world.has_manual_timeouts();
                if decided.line == Step::NO_LINE && is_by_hand {
                    self.narration.observe_user(observers!(self));
                }
                Advance::Event
            }
            Err(error) => {
                self.fail_step(decided.line, error.to_string());
                Advance::Script
            }
        }
    }

    /// Checks and counts what has just happened. `action` is `None` for an event that the simulator has scheduled.
    fn observed(&mut self, action: Option<Initiator>) {
        self.chronicle.observe(&self.world, action);
        let is_by_step = action.is_some() || self.chronicle.is_delayed_arrival;
        self.hops.observe(&self.world, is_by_step);
        self.monitor.observe(&self.world);
        self.monitor.observe_committed(&self.world);
        self.witness
            .observe_checked(&self.world, Some(&self.monitor));
        self.tallies.observe(&self.world);
        if let Some(initiator) = action {
            self.narrate_action(initiator);
        }
        self.narration.observe(observers!(self), &self.hops);

        if !self.awaited.is_empty() {
            self.check_awaited();
        }
        self.look_at_goal();
    }

    fn narrate_action(&mut self, initiator: Initiator) {
        self.narration.note_action(&self.world);
        if let Initiator::Step(step) = initiator {
            let tells_effect = self.scenario.steps[step].verb.tells_its_effect();
            self.narration.note_step(step, tells_effect, &self.world);
        }
    }

    fn observers(&self) -> Observers<'_> {
        observers!(self)
    }

    fn fail_step(&mut self, line: u32, message: String) {
        self.has_impossible_step = true;
        self.fail_at(self.world.now(), line, message);
    }

    fn fail_at(&mut self, at: Time, line: u32, message: String) {
        self.failures.push(Failure { line, at, message });
    }
}
