//! The session on the real simulator: it goes through a [`Timeline`] at
//! the user's pace, and gives what the page shows of it.
//!
//! The simulation advances by events, never by frames: a frame says how much simulated time has come,
//! and every event up to there is taken, whatever the frame rate.

mod acting;
mod clock;
mod comparing;
pub(crate) mod figure2;
mod flights;
mod journey;
mod last;
mod log;
mod looking;
mod metrics;
mod pace;
pub(crate) mod presenting;
mod refill;
mod scene;
mod sections;
mod standing;
mod state;
#[cfg(test)]
mod tests;
mod time;
mod verbs;
mod watch;

use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;

use crate::obstacle::Obstacle;
use crate::raft::{NodeId, Time};
use crate::scenario::{self, Report, Run, Scenario, Verb};
use crate::sim::Config;
use crate::timeline::share::Shared;
use crate::timeline::{Moment, Timeline};
use crate::why::{Subject, Why};

use crate::ui::session::RunView;
use crate::ui::session::act::Act;
use crate::ui::session::view::{
    ComparisonView, EventLog, FigureView, Flight, Inspected, MetricsView, Scene, TimeView, View,
};
use crate::ui::widgets::hooks::wake;
pub(crate) use clock::Slice;
use presenting::Presenting;
pub(crate) use state::AUTOMATIC;
use state::{Card, State};

/// The seed of the first run.
const FIRST_SEED: u64 = 1;

/// A run that is shown: what it is now, and what can be done to it. A clone is the same session.
#[derive(Clone)]
pub struct Session {
    state: Rc<RefCell<State>>,
}

impl PartialEq for Session {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.state, &other.state)
    }
}

impl Default for Session {
    fn default() -> Self {
        let state = State::live(Config::fresh(), FIRST_SEED);
        let state = Rc::new(RefCell::new(state));
        Self { state }
    }
}

impl Session {
    /// What the headless runner would print of this moment, in JSON.
    pub fn report(&self) -> String {
        Report::of(self.state.borrow().timeline.run(), None).to_json()
    }

    /// Shows another scenario, from its start.
    ///
    /// # Errors
    /// What is wrong with the text, a line an error, when it is not a scenario.
    pub fn load(&self, text: &str) -> Result<(), String> {
        let scenario = scenario::parse(text).map_err(|errors| {
            let lines: Vec<String> = errors.iter().map(ToString::to_string).collect();
            lines.join("\n")
        })?;
        self.state.borrow_mut().open(scenario);
        wake();
        Ok(())
    }

    /// Runs to that simulated time, or to the end of the scenario if that comes first, at once.
    pub fn run_until(&self, until: Time) {
        let mut state = self.state.borrow_mut();
        state.run_until(until);
        state.touched = true;
        wake();
    }

    /// Goes to that simulated time, forward or back, at once.
    pub fn seek(&self, at: Time) {
        let mut state = self.state.borrow_mut();
        state.seek(at, f64::INFINITY);
        state.touched = true;
        wake();
    }

    /// The moment that is shown.
    pub fn view(&self) -> View {
        self.state.borrow_mut().view()
    }

    /// How the run goes on and what it was started from.
    pub fn run(&self) -> RunView {
        let state = self.state.borrow();
        let (config, seed) = state.started_with.clone();
        let world = state.timeline.run().world();
        RunView {
            playing: state.playing,
            speed: Some(state.speed).filter(|&speed| speed != AUTOMATIC),
            hurries: state.hurries && state.playing,
            reached: state.pace.short().filter(|_| state.playing),
            network: world.network(),
            under_load: world.under_load(),
            in_chaos: world.in_chaos(),
            read_from: world.proxy().reads,
            config,
            seed,
            is_trace: state.is_trace,
            has_last: state.last.is_some(),
            is_card: matches!(state.card, Card::Open(..)),
            has_reached: state.timeline.run().reached_goal().is_some(),
            goal_so_far: state.timeline.run().goal_so_far(),
            goal_parts: state.timeline.run().goal_parts(),
        }
    }

    /// Where in time it is, and where it could be.
    pub fn time(&self) -> TimeView {
        self.state.borrow().time()
    }

    /// The presentation of the run, and where in it the page is.
    pub(crate) fn presenting(&self) -> Presenting {
        self.state.borrow().presenting.clone()
    }

    /// The moment that is shown.
    pub(crate) fn moment(&self) -> Moment {
        self.state.borrow().timeline.moment()
    }

    /// The branch that is shown beside another one, if it is.
    pub fn comparison(&self) -> Option<Rc<ComparisonView>> {
        self.state.borrow().comparing.as_ref()?.view()
    }

    /// The branch that is shown, as a scenario that gives the same run up to its end.
    pub fn script(&self) -> Scenario {
        self.state.borrow().timeline.branch().saved()
    }

    /// The scenario, if it is a lesson of which no card is shown, and whether somebody has acted on its run.
    pub(crate) fn lesson(&self) -> Option<(Arc<Scenario>, bool)> {
        let state = self.state.borrow();
        let script = state.timeline.run().script();
        // An audience is not asked.
        let is_shown = { state.presenting.of.as_ref() }.is_some_and(|of| of.is_shown);
        let is_lesson = state.card == Card::None && script.lesson.is_some() && !is_shown;
        is_lesson.then(|| (script.clone(), state.has_acted()))
    }

    /// Whether somebody has acted on the run, or presents it.
    pub(crate) fn has_acted(&self) -> bool {
        self.state.borrow().has_acted()
    }

    /// Whether it is the run of a lesson with homework, and somebody has acted on it.
    pub(crate) fn has_homework(&self) -> bool {
        self.state.borrow().has_homework()
    }

    /// The whole run at the moment that is shown, as a link holds it, with that node selected.
    pub fn shared(&self, selected: Option<NodeId>) -> Shared {
        self.state.borrow().shared(selected)
    }

    /// The branch that is shown once more from its start, and the moment that is shown of it.
    pub fn replay(&self) -> (Run, Moment) {
        let timeline = &self.state.borrow().timeline;
        (timeline.start(), timeline.moment())
    }

    /// Why something is so at the moment that is shown; `None`: there is no such thing.
    pub fn why(&self, subject: Subject) -> Option<Why> {
        looking::why(&self.state.borrow().timeline, subject)
    }

    /// Everything that is known of it. What takes long is found from frame to frame.
    pub fn inspect(&self, subject: Subject) -> Inspected {
        let state = &mut *self.state.borrow_mut();
        let stands = !state.playing && !state.timeline.is_under_way();
        let inspected = state.looking.inspect(&state.timeline, subject, stands);
        if !state.looking.rests() {
            wake();
        }
        inspected
    }

    /// How often more has been found of what is inspected.
    pub fn found(&self) -> u32 {
        self.state.borrow().looking.found
    }

    /// Equal for all moments and branches of one run, and for no other run.
    pub fn run_identity(&self) -> crate::ui::widgets::shared::Shared<Config> {
        crate::ui::widgets::shared::Shared::new(&self.state.borrow().started_with.0)
    }

    /// The event log of the run; a new run has another one.
    pub fn events(&self) -> Rc<dyn EventLog> {
        self.state.borrow().watch.log()
    }

    /// Shows the branches of the run and what is kept of their past to `look`: for views of stretches of
    /// time, which find again what they need.
    pub fn timeline(&self, look: &mut dyn FnMut(&Timeline)) {
        look(&self.state.borrow().timeline);
    }

    /// Returns the simulated time in µs. It advances smoothly between events.
    pub fn now(&self) -> f64 {
        self.state.borrow().drawn
    }

    /// Returns the moment for the stage. `before` is the last scene, whose snapshots are reused.
    pub fn scene(&self, before: Option<&Scene>) -> Scene {
        self.state.borrow().scene(before)
    }

    pub fn is_playing(&self) -> bool {
        self.state.borrow().playing
    }

    pub fn flights(&self) -> Vec<Flight> {
        flights::all(self.state.borrow().timeline.run().world())
    }

    /// Returns the reason why the verb is impossible now, if there is one.
    pub fn obstacle(&self, verb: &Verb) -> Option<Obstacle> {
        self.state.borrow().timeline.run().check(verb).err()
    }

    /// Figure 2 at the moment that is shown, of that node or of all.
    pub fn figure(&self, node: Option<NodeId>) -> FigureView {
        figure2::view(self.state.borrow().timeline.run(), node)
    }

    /// What is counted of the branch that is shown.
    pub fn metrics(&self) -> Rc<MetricsView> {
        let state = &mut *self.state.borrow_mut();
        let axis = state.time().axis();
        let (view, more) = state.counted.view(&state.timeline, axis, state.playing);
        if more {
            // It is done in the next frame.
            state.touched = true;
            wake();
        }
        view
    }

    /// From when to when they are looked at, as it is now; `None`: all of them.
    pub fn metrics_in_view(&self) -> Option<(Time, Time)> {
        self.state.borrow().counted.within()
    }

    /// They are looked at from then to then, or all of them.
    pub fn look_at_metrics(&self, within: Option<(Time, Time)>) {
        let state = &mut *self.state.borrow_mut();
        state.counted.look(within);
        state.touched = true;
        wake();
    }

    /// Does what the user asks.
    ///
    /// # Errors
    /// What stands in the way, when it cannot be done now; the run is then as before.
    pub fn act(&self, act: Act) -> Result<(), Obstacle> {
        wake();
        self.state.borrow_mut().act(act)
    }

    /// Lets `wall` seconds pass on the wall. Called once a frame with at most a tenth of a second,
    /// also while time stands. Says whether anything that is shown has changed.
    pub fn tick(&self, wall: f64) -> bool {
        self.state.borrow_mut().tick(wall)
    }

    /// Whether nothing will change until somebody acts or asks for something that has to be found: then the
    /// page is woken.
    pub fn rests(&self) -> bool {
        self.state.borrow().rests()
    }
}
