//! Runs a scenario: takes the steps of its script, simulates the cluster, and checks expectations and safety after
//! every event.
//!
//! The page and the command line use the same [`Runner`]. Whatever the user does to the cluster in the page
//! becomes a step of the script.

pub(crate) mod condition;
mod expecting;
mod getters;
mod goal;
mod observer;
mod user_steps;

use std::collections::VecDeque;
use std::ops::Deref;
use std::sync::Arc;

use expecting::PendingExpectation;
use flotilla_raft::Time;
use goal::Goal;
pub use observer::{ActionSource, Observer};

use super::resolve::RoleHolders;
use super::script::{Scenario, Step, Verb};
use crate::check::Monitor;
use crate::metrics::Tallies;
use crate::sim::kv::ClientId;
use crate::sim::obstacle::Obstacle;
use crate::sim::{Action, Config, ENDLESS, World};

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

/// A running scenario, with an [`Observer`] that sees each event. Cloning it is cheap.
///
/// It dereferences to its [`RunState`], which has the methods that only read.
#[derive(Clone, Debug)]
pub struct Runner<O> {
    state: RunState,
    observer: O,
}

/// A run without explanations. It has the same events, safety checks and counters as a run with them, and is faster.
pub type BareRun = Runner<()>;

/// A run at one moment, without its observer: its world, its checks, and its place in the script.
#[derive(Clone, Debug)]
pub struct RunState {
    scenario: Arc<Scenario>,
    world: World,
    monitor: Monitor,
    tallies: Tallies,
    next_step: usize,
    /// The remaining actions of the last step. They all happen at its time.
    pending_actions: VecDeque<PendingAction>,
    /// The servers that had each role when the last step began.
    roles_of_step: RoleHolders,
    /// The expectations that are neither met nor expired.
    awaited: Vec<PendingExpectation>,
    goal: Option<Goal>,
    failures: Vec<Failure>,
    /// `true` if one of the failures is a step that could not be done.
    has_impossible_step: bool,
    /// The time of the last scheduled event, and the number of such events at that time. It orders steps among them.
    instant: (Time, u32),
    /// The number of times that [`Runner::advance`] did something.
    ticks: u64,
    /// The time of the last tick.
    last_tick: Time,
    /// `true` once the expectations and checks at the end of the scenario are done.
    ended: bool,
    /// `true` if the run continues after the end of the scenario.
    is_extended: bool,
}

/// The result of [`Runner::advance`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Advance {
    /// An event happened, or one action of a step. [`World::happenings`] describes it.
    Event,
    /// The script moved on without a change of the world: an expectation was checked, or a step could not be done.
    Script,
    /// Nothing is due before the given time.
    Idle,
}

impl<O> Deref for Runner<O> {
    type Target = RunState;

    fn deref(&self) -> &RunState {
        &self.state
    }
}

impl<O: Observer> Runner<O> {
    /// A run at its start.
    pub fn new(scenario: Arc<Scenario>, seed: u64) -> Self {
        let world = World::new(scenario.config.clone(), seed);
        Self::begin(scenario, world)
    }

    /// A run at its start, with the scenario's own seed.
    pub fn of(scenario: impl Into<Arc<Scenario>>) -> Self {
        let scenario = scenario.into();
        let seed = scenario.seed;
        Self::new(scenario, seed)
    }

    pub(crate) fn begin(scenario: Arc<Scenario>, world: World) -> Self {
        let state = RunState::at_start(scenario, world);
        let observer = O::at_start(&state);
        Self { state, observer }
    }

    /// A cluster with an empty script and no end, as in the free lab.
    pub fn live(config: Config, seed: u64) -> Self {
        let mut run = Self::of(Scenario::live(config, seed));
        run.extend();
        run
    }

    /// From now on, [`World::digest`] covers only the times of the events and the clients' operations. That saves an
    /// eighth of the time of a [`BareRun`].
    #[must_use]
    pub const fn with_coarse_digest(mut self) -> Self {
        self.state.world.has_coarse_digest = true;
        self
    }

    pub const fn observer(&self) -> &O {
        &self.observer
    }

    pub const fn observer_mut(&mut self) -> &mut O {
        &mut self.observer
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

    /// The time of the next event or step.
    pub fn next_time(&mut self) -> Option<Time> {
        let event = self.state.world.next_time();
        let step = self.scenario.steps.get(self.next_step).map(|step| step.at);
        let pending = self.is_within_step().then(|| self.world.now());
        let next = pending.into_iter().chain(step).chain(event).min();
        next.filter(|&at| at <= self.until())
    }

    fn tick(&mut self) {
        self.state.ticks += 1;
        self.state.last_tick = self.world.now();
        self.finish_if_over();
    }

    /// Finishes the scenario once its time has come and nothing is due any more.
    fn finish_if_over(&mut self) {
        let end = self.scenario.until;
        if self.world.now() == end && self.next_time().is_none_or(|next| next > end) {
            self.run_final_checks();
        }
    }

    fn take_next(&mut self, until: Time) -> Advance {
        if self.world.now() <= until
            && let Some(pending) = self.state.pending_actions.pop_front()
        {
            return self.carry_out(pending);
        }
        let event = self.state.world.next_time().filter(|&at| at <= until);
        let step = self.scenario.steps.get(self.next_step);
        let step = step.filter(|step| step.at <= until);
        match (step, event) {
            (Some(step), event) if event.is_none_or(|event| self.comes_before(step, event)) => {
                self.take_step(step.at)
            }
            (_, Some(event)) => {
                self.finish_before(event);
                self.state.take_event(event);
                self.observe(None);
                Advance::Event
            }
            _ => Advance::Idle,
        }
    }

    /// Runs to `until`, or to the end if that is earlier.
    pub fn run_to(&mut self, until: Time) {
        while self.advance(until) != Advance::Idle {}
        self.rest_until(until);
    }

    /// The run at the event with this number. It must not be past that event.
    #[must_use]
    pub fn at_event(mut self, event: u64) -> Self {
        self.extend();
        while self.world.events() < event && self.advance(ENDLESS) != Advance::Idle {}
        self
    }

    /// Advances the clock to `until`. Nothing may be due before that.
    pub fn rest_until(&mut self, until: Time) {
        let until = until.min(self.until()).max(self.world.now());
        if until >= self.scenario.until {
            self.run_final_checks();
        }
        self.state.pass_to(until);
    }

    /// Finishes the scenario if it ends before `next`, the time of the next event or step.
    fn finish_before(&mut self, next: Time) {
        if next > self.scenario.until {
            self.run_final_checks();
        }
    }

    fn run_final_checks(&mut self) {
        if self.ended {
            return;
        }

        let state = &mut self.state;
        let end = state.scenario.until;
        state.expire(end);
        state.world.pass_to(end.max(state.world.now()));
        state.ended = true;
        state.monitor.end(&state.world);
        self.observer.at_end(state);
        state.check_awaited();
        state.expire_all();
    }

    pub fn run_to_end(&mut self) {
        self.run_to(self.scenario.until);
    }

    /// Lets the run continue after the end of the scenario.
    pub const fn extend(&mut self) {
        self.state.is_extended = true;
    }

    /// Acts on the world without adding a step to the script.
    ///
    /// # Errors
    /// If the action is impossible. The run is then unchanged.
    pub fn act(&mut self, action: Action) -> Result<(), Obstacle> {
        self.act_for(ActionSource::Program, action)
    }

    fn act_for(&mut self, source: ActionSource, action: Action) -> Result<(), Obstacle> {
        let before = self.observer.before_action(&action, &self.state);
        let is_event = action.is_event();
        self.state.world.act(action)?;
        if is_event {
            self.observe(Some((source, before)));
        }
        Ok(())
    }

    /// A copy in which the servers draw other election timeouts. Its scenario and seed no longer reproduce it.
    pub fn with_other_timeouts(&self, seed: u64) -> Self {
        let mut other = self.clone();
        other.state.world.redraw_timeouts(seed);
        other
    }

    /// Drops records of finished operations, which do not influence the rest of the run.
    pub fn forget(&mut self) {
        self.state.world.forget_operations();
        self.observer.forget(&self.state);
    }

    /// Restores the dropped records from a later moment of the same run.
    pub fn recall(&mut self, later: &Self) {
        self.state.world.recall_operations(&later.world);
        self.observer.recall(&later.observer);
    }

    /// Continues with another script. The steps taken so far must be the same.
    ///
    /// # Panics
    /// If they differ.
    pub fn follow(&mut self, scenario: Arc<Scenario>) {
        let taken = ..self.next_step;
        assert!(
            self.scenario.steps.get(taken) == scenario.steps.get(taken),
            "the new script changes a step that was already taken"
        );
        self.state.scenario = scenario;
    }

    /// Finds a client by name, or adds it to the world and to the scenario.
    pub fn client_named(&mut self, name: &str) -> ClientId {
        let id = self.state.world.client_named(name);
        let clients = &mut Arc::make_mut(&mut self.state.scenario).clients;
        if clients.len() == id.0 as usize {
            clients.push(name.to_owned());
        }
        id
    }

    fn take_step(&mut self, at: Time) -> Advance {
        self.finish_before(at);
        self.state.begin_step(at);
        match self.state.pending_actions.pop_front() {
            Some(first) => self.carry_out(first),
            None => Advance::Script,
        }
    }

    fn carry_out(&mut self, pending: PendingAction) -> Advance {
        let step = self.next_step - 1;
        let is_event = pending.action.is_event();
        match self.act_for(ActionSource::Step(step), pending.action) {
            Ok(()) if !is_event => Advance::Script,
            Ok(()) => {
                if self.scenario.places_clients(&self.scenario.steps[step]) {
                    self.state.world.place_clients();
                }
                if pending.line == Step::NO_LINE {
                    self.observer.after_user_action(&self.state);
                }
                Advance::Event
            }
            Err(error) => {
                self.state.fail_step(pending.line, error.to_string());
                Advance::Script
            }
        }
    }

    fn observe(&mut self, action: Option<(ActionSource, O::BeforeAction)>) {
        self.state.check_event();
        self.observer.after_event(action, &self.state);
    }
}

impl RunState {
    fn at_start(scenario: Arc<Scenario>, mut world: World) -> Self {
        for name in &scenario.clients {
            world.client_named(name);
        }
        Self {
            monitor: Monitor::new(&world),
            tallies: Tallies::of(&world),
            world,
            scenario,
            next_step: 0,
            pending_actions: VecDeque::new(),
            roles_of_step: RoleHolders::default(),
            awaited: Vec::new(),
            goal: None,
            failures: Vec::new(),
            has_impossible_step: false,
            instant: (Time::ZERO, 0),
            ticks: 0,
            last_tick: Time::ZERO,
            ended: false,
            is_extended: false,
        }
    }

    /// A copy of the run without the observer.
    pub fn bare(&self) -> BareRun {
        Runner {
            state: self.clone(),
            observer: (),
        }
    }

    fn until(&self) -> Time {
        if self.is_extended {
            Time(u64::MAX)
        } else {
            self.scenario.until
        }
    }

    /// `true` if the step comes before the next event, which is due at `event`.
    fn comes_before(&self, step: &Step, event: Time) -> bool {
        step.at < event || step.at == event && self.events_taken_at(event) >= step.after_events
    }

    /// The number of events that have happened among those due at `at`.
    fn events_taken_at(&self, at: Time) -> u32 {
        let (instant, taken) = self.instant;
        if instant == at { taken } else { 0 }
    }

    fn pass_to(&mut self, time: Time) {
        self.expire(time);
        self.world.pass_to(time);
    }

    /// Lets the world's next event happen, which is due at `at`.
    fn take_event(&mut self, at: Time) {
        self.expire(at);
        self.world.step();
        self.instant = (at, self.events_taken_at(at) + 1);
    }

    /// Checks the next step if it is an expectation, and otherwise queues its actions.
    fn begin_step(&mut self, at: Time) {
        self.pass_to(at);
        let scenario = self.scenario.clone();
        let index = self.next_step;
        self.next_step += 1;

        let step = &scenario.steps[index];
        if let Verb::Expect(expectation) = &step.verb {
            self.expect(index, expectation);
        } else {
            self.queue_actions(step);
        }
    }

    /// Chooses the nodes that the step applies to, and queues its actions.
    fn queue_actions(&mut self, step: &Step) {
        self.roles_of_step = RoleHolders::of(&self.world);
        let line = step.line;
        match step.verb.actions(&self.world) {
            Ok(actions) => {
                let pending = actions
                    .into_iter()
                    .map(|action| PendingAction { line, action });
                self.pending_actions.extend(pending);
            }
            Err(obstacle) => self.fail_step(line, obstacle.to_string()),
        }
    }

    /// Shows the last event to the safety checks, the counters, the pending expectations and the goal of a task.
    fn check_event(&mut self) {
        self.monitor.observe(&self.world);
        self.monitor.observe_committed(&self.world);
        self.tallies.observe(&self.world);

        if !self.awaited.is_empty() {
            self.check_awaited();
        }
        self.look_at_goal();
    }

    fn fail_step(&mut self, line: u32, message: String) {
        self.has_impossible_step = true;
        self.fail_at(self.world.now(), line, message);
    }

    fn fail_at(&mut self, at: Time, line: u32, message: String) {
        self.failures.push(Failure { line, at, message });
    }
}
