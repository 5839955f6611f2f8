//! The state of the session: the timeline, the speed of playing, and the caches of the views.
//! `acting` applies acts to it, and `journey` moves its playhead.

use std::rc::Rc;
use std::sync::Arc;

use crate::obstacle::Obstacle;
use crate::raft::{NodeId, Span, Time};
use crate::scenario::lesson::May;
use crate::scenario::{Run, Scenario};
use crate::sim::Config;
use crate::timeline::share::{Presentation, Shared};
use crate::timeline::{Branch, BranchId, Moment, Played, Tempo, Timeline};

use super::clock::Deadline;
use super::comparing::Comparing;
use super::journey::{FRAME_MILLIS, Move};
use super::last::OtherRun;
use super::lecturing::Lecturing;
use super::looking::Inspecting;
use super::metrics::MetricsCache;
use super::pace::Pace;
use super::presenting::Presenting;
use super::sections::Tables;
use super::time;
use super::watch::Watch;
use crate::ui::session::act::Stand;
use crate::ui::session::recorded::RecordedRun;
use crate::ui::session::view::{EventLog, Said, TimeView, View};

pub(crate) use crate::timeline::share::AUTOMATIC;

/// Above this speed, the page shows that the automatic pace is fast-forwarding.
const FAST: f64 = 1.0 / 30.0;
/// The time that a frame may spend on playing. Half a frame keeps the page responsive at any speed.
const PLAY_MILLIS: f64 = 8.0;
/// Time between two renders while playing: after news, and without news. The stage is drawn in
/// every frame.
const NEWS_SECONDS: f64 = 0.025;
const QUIET_SECONDS: f64 = 0.1;
/// The longest wall time that the user waits for a goal that must hold for a while.
const GOAL_SECONDS: f64 = 6.0;
/// The timers of a first visit run this many times more slowly, for about two seconds before the question.
const WELCOME_SLOWDOWN: f64 = 5.0;
/// Ticks between two looks at the clock.
const PLAY_SLICE: usize = 32;
/// The time that a frame may spend on recovering lines of the event log.
pub(crate) const REFILL_MILLIS: f64 = 4.0;

/// The run's relation to a lesson's card.
#[derive(PartialEq)]
pub(crate) enum CardMode {
    None,
    /// The card is shown: the allowed acts, and the moment at which it opened.
    Open(May, Moment),
    /// The user has continued from the card into the lab.
    Left,
}

pub(crate) struct SessionState {
    pub(crate) timeline: Timeline,
    pub(crate) watch: Watch,
    pub(crate) comparing: Option<Comparing>,
    pub(crate) counted: MetricsCache,
    pub(crate) playing: bool,
    /// Simulated seconds per second, or [`AUTOMATIC`].
    pub(crate) speed: f64,
    pub(crate) tempo: Tempo,
    /// The [`Tempo::slowdown`] of a card, known once it plays to a stop.
    slowdown: Option<f64>,
    /// `true` while the automatic pace fast-forwards.
    pub(crate) hurries: bool,
    /// The drawn simulated time in µs. It can be slightly later than the last event.
    pub(crate) drawn: f64,
    pub(crate) started_with: (Rc<Config>, u64),
    pub(crate) journey: Move,
    /// The branch and the end time of the last forward search that found nothing.
    pub(crate) failed_search: Option<(BranchId, Time)>,
    pub(crate) pace: Pace,
    /// Wall seconds since playing last caused a render.
    pub(crate) unrendered: f64,
    pub(crate) said: Option<(u32, Said)>,
    /// Number of notices so far.
    pub(crate) notice_count: u32,
    /// `true` if anything but time has changed since the last frame.
    pub(crate) touched: bool,
    pub(crate) looking: Inspecting,
    /// Present if the run replays a trace.
    pub(crate) recorded: Option<RecordedRun>,
    /// `true` if the user has acted since this run appeared.
    pub(crate) acted: bool,
    pub(crate) last: Option<OtherRun>,
    /// Playing pauses once at this time.
    pub(crate) stop: Option<Time>,
    pub(crate) card: CardMode,
    pub(crate) presenting: Presenting,
    /// Passes from each run to the next.
    pub(crate) lecturing: Lecturing,
    /// The index of this run among those that the lecture has had.
    pub(crate) lecture_run: Option<usize>,
}

impl SessionState {
    pub(crate) fn live(config: Config, seed: u64) -> Self {
        Self::of(Run::live(config, seed))
    }

    pub(crate) fn of(run: Run) -> Self {
        Self::on(Timeline::new(run))
    }

    fn on(timeline: Timeline) -> Self {
        let world = timeline.run().world();
        let started_with = (Rc::new(world.config().clone()), world.seed());
        Self {
            watch: Watch::new(timeline.run(), timeline.branch().id()),
            timeline,
            comparing: None,
            counted: MetricsCache::default(),
            playing: true,
            speed: AUTOMATIC,
            tempo: Tempo::default(),
            slowdown: None,
            hurries: false,
            drawn: 0.0,
            started_with,
            journey: Move::default(),
            failed_search: None,
            pace: Pace::default(),
            unrendered: 0.0,
            said: None,
            notice_count: 0,
            touched: true,
            looking: Inspecting::default(),
            recorded: None,
            acted: false,
            last: None,
            stop: None,
            card: CardMode::None,
            presenting: Presenting::default(),
            lecturing: Lecturing::default(),
            lecture_run: None,
        }
    }

    /// Opens a link and starts the move to its moment. Fails if its branches do not belong to one
    /// run.
    pub(crate) fn of_link(shared: &Shared) -> Result<Self, Obstacle> {
        let scripts = shared.branches.iter().cloned().map(Arc::new).collect();
        let timeline = Timeline::of_branches(scripts, shared.shown);
        let mut state = Self::on(timeline.ok_or(Obstacle::DamagedLink)?);
        state.playing = false;
        state.timeline.tell_ends(&shared.ends);
        // The slider goes from 1/1000 to 10; a link may hold any number.
        state.speed = shared.speed.clamp(1e-3, 10.0);
        let at = Moment {
            tick: shared.tick,
            at: shared.at,
        };
        state.timeline.open_at(at);
        let presentation = shared.presentation.clone().map(Rc::new);
        state.presenting = Presenting::new(presentation, state.timeline.branch().id(), at);
        state.travel(FRAME_MILLIS);
        Ok(state)
    }

    /// Undo leads neither to the previous card nor to the lesson before its first card.
    pub(crate) fn show_card(&mut self, stand: &Stand) {
        let mut run = Run::new(stand.script.clone(), stand.seed);
        run.extend();
        if let Some(goal) = &stand.goal {
            run.aim(stand.at.at, goal);
        }
        let mut new = Self::of(run);
        (new.playing, new.speed) = (false, self.speed);
        new.card = CardMode::Open(stand.may.clone(), stand.at);
        new.timeline.seek_moment(stand.at);
        new.travel(FRAME_MILLIS);
        let lesson = |script: &Scenario| Some(script.lesson.as_ref()?.id.clone());
        let is_same_lesson = lesson(self.timeline.run().script()) == lesson(&stand.script);
        if is_same_lesson && (matches!(self.card, CardMode::Open(..)) || !self.has_acted()) {
            new.notice_count = self.notice_count;
            new.last = self.last.take();
            new.lecturing = std::mem::take(&mut self.lecturing);
            *self = new;
        } else {
            self.put(new);
            // The card explains the new run.
            self.said = None;
        }
        if stand.goal.is_some() {
            self.say(Said::TimeWaits);
        }
    }

    /// Returns `true` if the user has acted on the run or made it a presentation.
    pub(crate) fn has_acted(&self) -> bool {
        let mut steps = self.timeline.run().script().steps.iter();
        self.timeline.branches().len() > 1
            || steps.any(|step| step.line == 0)
            || self.presenting.of.is_some()
    }

    pub(crate) fn has_homework(&self) -> bool {
        let lesson = self.timeline.run().script().lesson.as_ref();
        self.has_acted() && lesson.is_some_and(|lesson| lesson.has_homework())
    }

    pub(crate) fn shared(&self, selected: Option<NodeId>) -> Shared {
        let branches = self.timeline.branches();
        let place = |id| branches.iter().position(|branch| branch.id() == id);
        let Moment { tick, at } = self.timeline.moment();
        let presentation = self.presenting.of.as_ref().map(|of| {
            let mut of = Presentation::clone(of);
            for stop in &mut of.stops {
                // Discarding a branch removes its stops, so the branch exists.
                stop.branch = BranchId(place(stop.branch).unwrap_or_default() as u32);
            }
            of
        });
        Shared {
            branches: branches.iter().map(Branch::shared).collect(),
            ends: branches.iter().map(Branch::known).collect(),
            shown: place(self.timeline.branch().id()).unwrap_or_default(),
            tick,
            at,
            speed: self.speed,
            selected,
            student: None,
            presentation,
        }
    }

    /// Shows another run with the current speed, playing or paused as before.
    pub(crate) fn replace(&mut self, new: Self) {
        let (playing, speed) = (self.playing, self.speed);
        self.put(Self {
            playing,
            speed,
            ..new
        });
    }

    pub(crate) fn open(&mut self, scenario: Scenario) {
        let seed = scenario.seed;
        self.replace(Self::of(Run::new(Arc::new(scenario), seed)));
    }

    pub(crate) fn view(&mut self) -> View {
        let lines = self.watch.log().end();
        let parts = &mut self.watch.parts;
        parts.set_lines(lines);
        let tables = if self.playing {
            Tables::InTurns
        } else {
            Tables::All
        };
        parts.view(self.timeline.run(), tables)
    }

    pub(crate) fn time(&self) -> TimeView {
        let turns = |again| self.turns(again);
        time::view(
            &self.timeline,
            self.journey.under_way,
            self.said.clone(),
            turns,
        )
    }

    /// Lets `wall` seconds pass. Returns `true` if a view has changed.
    pub(crate) fn tick(&mut self, wall: f64) -> bool {
        let changed = self.pass(wall);
        let changed = self.looking.work(&self.timeline) || changed;
        // During a move, the playhead is not yet at the moment to compare.
        !self.timeline.is_under_way() && self.compare() || changed
    }

    pub(crate) fn rests(&self) -> bool {
        let is_busy = self.playing || self.touched || self.timeline.is_under_way();
        let compared = self.comparing.as_ref().is_none_or(Comparing::rests);
        !is_busy && self.watch.rests() && self.looking.rests() && compared
    }

    /// Continues the comparison, if any. Returns `true` if it changed.
    pub(crate) fn compare(&mut self) -> bool {
        let Some(comparing) = &mut self.comparing else {
            return false;
        };
        let parts = &mut self.watch.parts;
        let changed = comparing.tick(&mut self.timeline, parts, self.playing);
        if changed.is_none() {
            self.comparing = None;
        }
        changed.unwrap_or(true)
    }

    fn pass(&mut self, wall: f64) -> bool {
        let touched = std::mem::take(&mut self.touched);
        if self.timeline.is_under_way() {
            self.travel(FRAME_MILLIS);
            return true;
        }
        let deadline = Deadline::after_ms(REFILL_MILLIS);
        let refilled = self.watch.refill(&self.timeline, &deadline);
        if !self.playing {
            return touched || refilled;
        }
        self.play(wall);
        self.unrendered += wall;
        let wait = match self.watch.parts.is_stale() {
            true => NEWS_SECONDS,
            false => QUIET_SECONDS,
        };
        let renders = !self.playing || self.unrendered >= wait;
        if renders {
            self.unrendered = 0.0;
        }
        touched || refilled || renders
    }

    /// Plays for `wall` seconds, as far as the frame's time allows.
    fn play(&mut self, wall: f64) {
        let (from, deadline) = (self.drawn, Deadline::after_ms(PLAY_MILLIS));
        // The user may have jumped past the stop.
        if self.stop.is_some_and(|stop| (stop.0 as f64) < from) {
            self.leave_presented();
            self.stop = None;
        }
        let target = match self.speed == AUTOMATIC {
            true => {
                let slowed = wall / self.slowdown();
                let target = self.tempo.pass(self.timeline.run(), from, slowed);
                target.max(from + wall * self.goal_speed() * 1e6)
            }
            false => from + wall * self.speed * 1e6,
        };
        let target = self.stop.map_or(target, |stop| target.min(stop.0 as f64));
        let speed = (target - from) / (wall * 1e6);
        self.hurries = self.speed == AUTOMATIC && speed > FAST;
        let mut played = Played::Part;
        while played == Played::Part && !deadline.has_passed() {
            played = self.take(Time(target as u64), PLAY_SLICE);
        }
        self.played(played);
        let has_ended = self.timeline.run().has_ended();
        if played == Played::All && !has_ended {
            self.drawn = target;
        }
        // The stop is reached only after all events of its time.
        let is_there = |stop: Time| played == Played::All && self.drawn >= stop.0 as f64;
        let stops = self.stop.is_some_and(is_there);
        if stops {
            self.stop = None;
            self.arrive_at_stop();
        }
        self.playing &= !has_ended && !stops;
        if self.playing {
            self.pace.note(wall, (self.drawn - from) / 1e6, speed);
        } else {
            self.hurries = false;
            self.pace = Pace::default();
        }
    }

    /// The factor by which the automatic pace is slower while a card plays its answer.
    fn slowdown(&mut self) -> f64 {
        let (run, moment) = (self.timeline.run(), self.timeline.moment());
        match (&self.card, self.stop) {
            (CardMode::Open(_, opened), Some(stop)) if moment >= *opened => *self
                .slowdown
                .get_or_insert_with(|| Tempo::slowdown(run, stop)),
            (CardMode::Open(..), Some(_)) => WELCOME_SLOWDOWN,
            _ => 1.0,
        }
    }

    /// Returns the minimum speed in simulated seconds per second. It shortens the wait while a goal
    /// is true and must hold for a while.
    fn goal_speed(&self) -> f64 {
        match self.timeline.run().goal_so_far() {
            Some((held, whole)) if held > Span::ZERO && held < whole => {
                whole.0 as f64 / 1e6 / GOAL_SECONDS
            }
            _ => 0.0,
        }
    }

    /// Finishes the current move, then takes every event up to `until`.
    pub(crate) fn run_until(&mut self, until: Time) {
        while self.timeline.is_under_way() {
            self.travel(f64::INFINITY);
        }
        let watch = &mut self.watch;
        let leap = &mut |run: &Run| watch.leap(run);
        let played = self.timeline.play(until, usize::MAX, leap);
        self.played(played);
        self.watch.take = Rc::new(());
        self.tempo.forget();
    }

    /// Plays at most `most` ticks up to `until`.
    fn take(&mut self, until: Time, most: usize) -> Played {
        let watch = &mut self.watch;
        self.timeline
            .play(until, most, &mut |run| watch.observe(run))
    }

    fn played(&mut self, played: Played) {
        self.settled();
        if played == Played::TooLarge {
            self.stop_too_large();
        }
    }

    pub(crate) fn stop_too_large(&mut self) {
        self.playing = false;
        self.say(Said::TooLarge);
    }

    /// Prepares the current moment for showing.
    pub(crate) fn settled(&mut self) {
        self.watch.settle(self.timeline.run());
        self.drawn = self.timeline.moment().at.0 as f64;
    }

    pub(crate) fn say(&mut self, said: Said) {
        self.notice_count += 1;
        self.said = Some((self.notice_count, said));
    }
}
