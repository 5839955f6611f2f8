//! The state of the session: a timeline, whether and how fast time runs, and what the page keeps. What is
//! done to it is in `acting`, how it goes elsewhere in time in `journey`.

use std::rc::Rc;
use std::sync::Arc;

use crate::obstacle::Obstacle;
use crate::raft::{NodeId, Span, Time};
use crate::scenario::lesson::May;
use crate::scenario::{Run, Scenario};
use crate::sim::Config;
use crate::timeline::share::{Presentation, Shared};
use crate::timeline::{Branch, BranchId, Moment, Played, Tempo, Timeline};

use super::clock::Slice;
use super::comparing::Comparing;
use super::journey::{FRAME_MILLIS, Journey};
use super::last::Last;
use super::looking::Looking;
use super::metrics::Counted;
use super::pace::Pace;
use super::presenting::Presenting;
use super::sections::Tables;
use super::time;
use super::watch::Watch;
use crate::ui::session::act::Stand;
use crate::ui::session::view::{EventLog, Said, TimeView, View};

pub(crate) use crate::timeline::share::AUTOMATIC;

/// When the automatic pace is faster than this, the page shows that it is fast-forwarding.
const FAST: f64 = 1.0 / 30.0;
/// How long a frame may be at work on playing, in milliseconds: half of a frame, so that the page
/// stays alive at any speed.
const PLAY_MILLIS: f64 = 8.0;
/// While time runs, the page is rendered so many seconds apart when something has happened, and when nothing has.
/// What moves is drawn in every frame.
const NEWS_SECONDS: f64 = 0.025;
const QUIET_SECONDS: f64 = 0.1;
/// Within how many seconds a goal that has to last does so.
const GOAL_SECONDS: f64 = 6.0;
/// How many things are done of it between two looks at the clock.
const PLAY_SLICE: usize = 32;
/// How long a frame may be at work on finding lines of the log again, in milliseconds.
pub(crate) const REFILL_MILLIS: f64 = 4.0;

/// Whether the run is that of a lesson's card.
#[derive(PartialEq)]
pub(crate) enum Card {
    /// It is not.
    None,
    /// The card is shown, and this is what its reader may do, from the moment on when it opened.
    Open(May, Moment),
    /// The reader has gone on from the card to the lab.
    Left,
}

/// The state.
pub(crate) struct State {
    pub(crate) timeline: Timeline,
    pub(crate) watch: Watch,
    pub(crate) comparing: Option<Comparing>,
    pub(crate) counted: Counted,
    pub(crate) playing: bool,
    /// Simulated seconds a second, or [`AUTOMATIC`].
    pub(crate) speed: f64,
    pub(crate) tempo: Tempo,
    /// Whether the automatic pace hurries on to what comes next.
    pub(crate) hurries: bool,
    /// The simulated time that is drawn, in microseconds: the world's, or a little after its last
    /// event.
    pub(crate) drawn: f64,
    pub(crate) started_with: (Rc<Config>, u64),
    /// What is meant with the journey under way.
    pub(crate) journey: Journey,
    /// The last search in vain: the branch, and until when nothing was found.
    pub(crate) vain: Option<(BranchId, Time)>,
    /// How fast time has run lately.
    pub(crate) pace: Pace,
    /// How many seconds ago the page was last rendered because time runs.
    pub(crate) unrendered: f64,
    pub(crate) said: Option<(u32, Said)>,
    /// How often there has been something to say.
    pub(crate) says: u32,
    /// Whether something has changed since the last frame other than by time passing.
    pub(crate) touched: bool,
    /// What is looked at.
    pub(crate) looking: Looking,
    /// Whether it plays a trace.
    pub(crate) is_trace: bool,
    /// Whether the user has acted since it was shown.
    pub(crate) acted: bool,
    /// The run that was shown before, or after.
    pub(crate) last: Option<Last>,
    /// Where playing stops once.
    pub(crate) stop: Option<Time>,
    pub(crate) card: Card,
    pub(crate) presenting: Presenting,
}

impl State {
    /// A fresh cluster.
    pub(crate) fn live(config: Config, seed: u64) -> Self {
        Self::of(Run::live(config, seed))
    }

    /// A run at its start.
    pub(crate) fn of(run: Run) -> Self {
        Self::on(Timeline::new(run))
    }

    /// A timeline at its start.
    fn on(timeline: Timeline) -> Self {
        let world = timeline.run().world();
        let started_with = (Rc::new(world.config().clone()), world.seed());
        Self {
            watch: Watch::new(timeline.run(), timeline.branch().id()),
            timeline,
            comparing: None,
            counted: Counted::default(),
            playing: true,
            speed: AUTOMATIC,
            tempo: Tempo::default(),
            hurries: false,
            drawn: 0.0,
            started_with,
            journey: Journey::default(),
            vain: None,
            pace: Pace::default(),
            unrendered: 0.0,
            said: None,
            says: 0,
            touched: true,
            looking: Looking::default(),
            is_trace: false,
            acted: false,
            last: None,
            stop: None,
            card: Card::None,
            presenting: Presenting::default(),
        }
    }

    /// The run that a link holds, on its way to its moment.
    ///
    /// # Errors
    /// When its branches are not those of one run.
    pub(crate) fn of_link(shared: &Shared) -> Result<Self, Obstacle> {
        let scripts = shared.branches.iter().cloned().map(Arc::new).collect();
        let timeline = Timeline::of_branches(scripts, shared.shown);
        let mut state = Self::on(timeline.ok_or(Obstacle::DamagedLink)?);
        state.playing = false;
        state.timeline.tell_ends(&shared.ends);
        // The slider goes from 1/1000 to 10; a link may say anything.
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

    /// Shows a card of a lesson. Undoing does not lead from one card to the one before, nor back to the lesson before
    /// its first card.
    pub(crate) fn show_card(&mut self, stand: &Stand) {
        let mut run = Run::new(stand.script.clone(), stand.seed);
        run.extend();
        if let Some(goal) = &stand.goal {
            run.aim(stand.at.at, goal);
        }
        let mut new = Self::of(run);
        (new.playing, new.speed) = (false, self.speed);
        new.card = Card::Open(stand.may.clone(), stand.at);
        new.timeline.seek_moment(stand.at);
        new.travel(FRAME_MILLIS);
        let lesson = |script: &Scenario| Some(script.lesson.as_ref()?.id.clone());
        let is_same_lesson = lesson(self.timeline.run().script()) == lesson(&stand.script);
        if is_same_lesson && (matches!(self.card, Card::Open(..)) || !self.has_acted()) {
            new.says = self.says;
            new.last = self.last.take();
            *self = new;
        } else {
            self.put(new);
            // The card says what it is.
            self.said = None;
        }
        if stand.goal.is_some() {
            self.say(Said::TimeWaits);
        }
    }

    /// Whether somebody has acted on the run, or presents it.
    pub(crate) fn has_acted(&self) -> bool {
        let mut steps = self.timeline.run().script().steps.iter();
        self.timeline.branches().len() > 1
            || steps.any(|step| step.line == 0)
            || self.presenting.of.is_some()
    }

    /// Whether it is the run of a lesson with homework, and somebody has acted on it.
    pub(crate) fn has_homework(&self) -> bool {
        let lesson = self.timeline.run().script().lesson.as_ref();
        self.has_acted() && lesson.is_some_and(|lesson| lesson.has_homework())
    }

    /// The whole run as a link holds it.
    pub(crate) fn shared(&self, selected: Option<NodeId>) -> Shared {
        let branches = self.timeline.branches();
        let place = |id| branches.iter().position(|branch| branch.id() == id);
        let Moment { tick, at } = self.timeline.moment();
        let presentation = self.presenting.of.as_ref().map(|of| {
            let mut of = Presentation::clone(of);
            for stop in &mut of.stops {
                // A stop goes with its branch, so there is one.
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

    /// Another run in place of this one, which goes on as this one did.
    pub(crate) fn replace(&mut self, new: Self) {
        let (playing, speed) = (self.playing, self.speed);
        self.put(Self {
            playing,
            speed,
            ..new
        });
    }

    /// A run of that scenario, from its start.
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

    /// Time passes on the wall.
    pub(crate) fn tick(&mut self, wall: f64) -> bool {
        let changed = self.pass(wall);
        let changed = self.looking.work(&self.timeline) || changed;
        // On its way, the playhead is not where the page will show it.
        !self.timeline.is_under_way() && self.compare() || changed
    }

    /// Whether nothing changes until somebody acts.
    pub(crate) fn rests(&self) -> bool {
        let is_busy = self.playing || self.touched || self.timeline.is_under_way();
        let compared = self.comparing.as_ref().is_none_or(Comparing::rests);
        !is_busy && self.watch.rests() && self.looking.rests() && compared
    }

    /// Takes the comparison on, if there is one; says whether it has changed.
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
        let slice = Slice::of(REFILL_MILLIS);
        let refilled = self.watch.refill(&self.timeline, &slice);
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

    /// Time runs, for so many seconds on the wall: as far as the frame allows.
    fn play(&mut self, wall: f64) {
        let (from, slice) = (self.drawn, Slice::of(PLAY_MILLIS));
        // Somebody may have gone beyond where time was to stop.
        if self.stop.is_some_and(|stop| (stop.0 as f64) < from) {
            self.leave_presented();
            self.stop = None;
        }
        let target = match self.speed == AUTOMATIC {
            true => {
                let target = self.tempo.pass(self.timeline.run(), from, wall);
                target.max(from + wall * self.goal_speed() * 1e6)
            }
            false => from + wall * self.speed * 1e6,
        };
        let target = self.stop.map_or(target, |stop| target.min(stop.0 as f64));
        let speed = (target - from) / (wall * 1e6);
        self.hurries = self.speed == AUTOMATIC && speed > FAST;
        let mut played = Played::Part;
        while played == Played::Part && !slice.is_over() {
            played = self.take(Time(target as u64), PLAY_SLICE);
        }
        self.played(played);
        let has_ended = self.timeline.run().has_ended();
        if played == Played::All && !has_ended {
            self.drawn = target;
        }
        // Until everything of that moment has happened, it is not there yet.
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

    /// How fast time runs at least, in simulated seconds a second: while a goal is true that has to last, its reader
    /// waits for that.
    fn goal_speed(&self) -> f64 {
        match self.timeline.run().goal_so_far() {
            Some((held, whole)) if held > Span::ZERO && held < whole => {
                whole.0 as f64 / 1e6 / GOAL_SECONDS
            }
            _ => 0.0,
        }
    }

    /// Takes every event up to `until`, from where a journey under way leads.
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

    /// Takes events up to `until`, so many things at the most; says how far that was.
    fn take(&mut self, until: Time, most: usize) -> Played {
        let watch = &mut self.watch;
        self.timeline
            .play(until, most, &mut |run| watch.observe(run))
    }

    /// So far has been played.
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

    /// Nothing more happens before this is shown.
    pub(crate) fn settled(&mut self) {
        self.watch.settle(self.timeline.run());
        self.drawn = self.timeline.moment().at.0 as f64;
    }

    pub(crate) fn say(&mut self, said: Said) {
        self.says += 1;
        self.said = Some((self.says, said));
    }
}
