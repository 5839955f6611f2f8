//! Moves through a [`Timeline`], and shows each event to the [`RunObserver`]. A long jump takes several frames.

use std::rc::Rc;

use flotilla_explain::Run;
use flotilla_raft::{Span, Time};
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::sim::obstacle::Obstacle;
use flotilla_timeline::{
    BranchId, Direction, EventFilter, JourneyProgress, Moment, PlayOutcome, Timeline,
};

use super::deadline::Deadline;
use super::watch::RunObserver;
use crate::host::Clock;
use crate::session::clients::requests::has_instant_request;
use crate::session::view::Remark;

/// The time that a frame may spend on a jump.
pub(crate) const JUMP_MILLIS: f64 = 10.0;
/// A jump simulates this many ticks between two checks of its deadline.
const JUMP_SLICE: usize = 500;
/// The time that a frame may spend on playing. Half a frame keeps the page responsive at any speed.
const PLAY_MILLIS: f64 = 8.0;
/// Playing simulates this many ticks between two checks of its deadline.
const PLAY_SLICE: usize = 32;
/// A forward search looks this far beyond the known end of the branch.
const SEARCH_AHEAD: Span = Span::from_secs(60);
/// The limit for the events at one simulated time. In a network without latency, they may never end.
const INSTANT_TICKS_MAX: usize = 20_000;

pub(crate) struct Playhead {
    pub(crate) clock: Clock,
    pub(crate) timeline: Timeline,
    /// Keeps the event log and the cached views up to date.
    pub(crate) watch: RunObserver,
    /// The drawn simulated time in µs. It can be slightly later than the last event.
    drawn: f64,
    jump: Jump,
    /// The branch and the end time of the last forward search that found nothing.
    failed_search: Option<(BranchId, Time)>,
    /// The request of the last action, if it has reached its server in the same instant.
    pub(crate) instant_request: Option<InstantRequest>,
}

#[derive(Clone, Copy)]
pub(crate) struct InstantRequest {
    /// The moment at which the request left its client.
    pub(crate) left: Moment,
    /// The moment at which the action has had all its immediate effects.
    pub(crate) arrived: Moment,
}

#[derive(Default)]
struct Jump {
    /// From 0 to 1, if it is known.
    progress: Option<f32>,
    search: Option<Direction>,
    finishes_instant: bool,
    is_undo_or_redo: bool,
}

pub(crate) enum JumpStatus {
    UnderWay,
    Arrived,
    Failed(Remark),
}

impl Playhead {
    pub(crate) fn new(clock: Clock, timeline: Timeline) -> Self {
        Self {
            clock,
            timeline,
            watch: RunObserver::default(),
            drawn: 0.0,
            jump: Jump::default(),
            failed_search: None,
            instant_request: None,
        }
    }

    pub(crate) const fn run(&self) -> &Run {
        self.timeline.run()
    }

    pub(crate) const fn drawn(&self) -> f64 {
        self.drawn
    }

    pub(crate) fn branch(&self) -> BranchId {
        self.timeline.branch().id()
    }

    /// `None` unless a jump is unfinished. The inner value is its progress from 0 to 1, if that is known.
    pub(crate) fn jump_progress(&self) -> Option<Option<f32>> {
        self.timeline.is_under_way().then_some(self.jump.progress)
    }

    /// Lets a finished scenario continue past its end.
    pub(crate) fn pass_the_end(&mut self) {
        if self.run().has_ended() {
            self.timeline.extend();
        }
    }

    /// Lets the scenario continue past its end if that comes before `at`.
    pub(crate) fn extend_to(&mut self, at: Time) {
        if at > self.run().scenario().until {
            self.timeline.extend();
        }
    }

    /// Plays towards `target` µs, as far as a frame's time allows.
    pub(crate) fn play(&mut self, target: f64) -> PlayOutcome {
        let deadline = Deadline::after_ms(self.clock, PLAY_MILLIS);
        // Every frame plays a slice, so that a busy machine still advances.
        let played = loop {
            let played = self
                .timeline
                .play(Time(target as u64), PLAY_SLICE, &mut |run| {
                    self.watch.observe(run)
                });
            if played != PlayOutcome::Part || deadline.has_passed() {
                break played;
            }
        };

        self.settle();
        if played == PlayOutcome::All && !self.run().has_ended() {
            self.drawn = target;
        }
        played
    }

    /// Plays to a near moment of the shown branch within this call.
    pub(crate) fn play_to(&mut self, end: Moment) {
        let ticks = end.tick.saturating_sub(self.run().ticks());
        self.timeline
            .play(end.at, ticks as usize, &mut |run| self.watch.observe(run));

        let now = self.timeline.moment();
        if now.tick == end.tick && now.at < end.at {
            self.timeline.rest_until(end.at);
        }
        self.settle();
    }

    /// Takes every event up to `until` within this call. The user sees only the end.
    pub(crate) fn run_until(&mut self, until: Time) -> PlayOutcome {
        let played = self.timeline.play(until, usize::MAX, &mut |run| {
            self.watch.log_during_jump(run);
            self.watch.update_views(run);
        });
        self.settle();
        self.watch.jump_id = Rc::default();
        played
    }

    pub(crate) fn take_event(&mut self) {
        self.pass_the_end();
        self.timeline.step(&mut |run| self.watch.observe(run));
        self.settle();
    }

    /// Adds a step to the script, and shows its effect without letting time pass.
    pub(crate) fn add_step(&mut self, verb: Verb) -> Result<(), Obstacle> {
        self.timeline.check(&verb)?;
        let branch = self.branch();
        let event = self.run().world().events();

        // An action may pass through several states, and the event log needs each.
        let mut states = Vec::new();
        self.timeline
            .act_observed(verb, &mut |run| states.push(run.clone()))
            .expect("it has been checked");

        // A search may have filled the log with events that this action changes.
        self.watch.fork(branch, self.branch(), event);
        for run in &states {
            self.watch.observe(run);
        }
        let sent = states.iter().find(|run| has_instant_request(run));
        let sent_later = self.finish_instant();
        self.instant_request = sent
            .map(Moment::of)
            .or(sent_later)
            .map(|left| InstantRequest {
                left,
                arrived: self.timeline.moment(),
            });
        self.watch.views.renew();
        Ok(())
    }

    /// Takes the events that need no time, such as the arrival of a request. Returns the moment at which a new request
    /// has left its client meanwhile.
    pub(crate) fn finish_instant(&mut self) -> Option<Moment> {
        let mut sent = None;
        for _ in 0..INSTANT_TICKS_MAX {
            if !self.run().is_event_due() {
                break;
            }
            self.timeline.step(&mut |run| self.watch.observe(run));
            if sent.is_none() && has_instant_request(self.run()) {
                sent = Some(self.timeline.moment());
            }
        }
        self.settle();
        sent
    }

    pub(crate) fn discard(&mut self, id: BranchId) -> Result<(), Obstacle> {
        self.timeline
            .discard(id)
            .map_err(|_| Obstacle::BranchShown)?;
        self.watch.keep_logs_of(self.timeline.branches());
        Ok(())
    }

    /// Replaces the current jump by the one that `start` starts, which may lead to another branch.
    pub(crate) fn start_jump<T>(&mut self, start: impl FnOnce(&mut Timeline) -> T) -> T {
        let before = self.branch();
        self.jump = Jump::default();
        let result = start(&mut self.timeline);

        self.watch.show(before, self.branch());
        self.watch.keep_logs_of(self.timeline.branches());
        result
    }

    /// Like [`Self::start_jump`], for the jump of *Undo* or *Redo*.
    pub(crate) fn start_undo_or_redo<T>(&mut self, start: impl FnOnce(&mut Timeline) -> T) -> T {
        let result = self.start_jump(start);
        self.jump.is_undo_or_redo = true;
        result
    }

    pub(crate) const fn is_in_undo_or_redo(&self) -> bool {
        self.jump.is_undo_or_redo
    }

    /// Makes the current jump also run the events that are due at its target time, so that the action there shows its effect.
    pub(crate) const fn finish_instant_on_arrival(&mut self) {
        self.jump.finishes_instant = true;
    }

    /// The time up to which the next forward search looks.
    pub(crate) fn search_end(&self) -> Time {
        let searched = match self.failed_search {
            Some((branch, until)) if branch == self.branch() => until,
            _ => Time::ZERO,
        };
        self.timeline.branch().known_until().max(searched) + SEARCH_AHEAD
    }

    pub(crate) fn start_search(&mut self, wanted: EventFilter, direction: Direction) {
        self.start_jump(|timeline| timeline.find(wanted, direction));
        self.jump.search = Some(direction);
    }

    /// Simulates towards the target of the jump for at most `millis`. On arrival, it resets the views and the event log.
    pub(crate) fn travel(&mut self, millis: f64) -> JumpStatus {
        let deadline = Deadline::after_ms(self.clock, millis);
        let status = loop {
            match self
                .timeline
                .work(JUMP_SLICE, &mut |run| self.watch.log_during_jump(run))
            {
                JourneyProgress::UnderWay(progress) => self.jump.progress = progress,
                JourneyProgress::NotFound | JourneyProgress::Idle => break self.end_search(),
                JourneyProgress::TooLarge => break JumpStatus::Failed(Remark::TooLarge),
                JourneyProgress::Arrived => break JumpStatus::Arrived,
            }
            if deadline.has_passed() {
                return JumpStatus::UnderWay;
            }
        };

        self.watch.moved(self.timeline.run());
        self.refill_log();
        if std::mem::take(&mut self.jump).finishes_instant {
            self.finish_instant();
        }
        self.settle();
        status
    }

    fn end_search(&mut self) -> JumpStatus {
        match self.jump.search {
            None => JumpStatus::Arrived,
            Some(Direction::Back) => JumpStatus::Failed(Remark::NotBefore),
            Some(Direction::Forward { until }) => {
                self.failed_search = Some((self.branch(), until));
                JumpStatus::Failed(Remark::NotBy(until))
            }
        }
    }

    /// Returns `true` if the event log has grown.
    pub(crate) fn refill_log(&mut self) -> bool {
        self.watch.refill(&self.timeline, self.clock)
    }

    /// Updates the observer and the drawn time after the playhead has moved.
    fn settle(&mut self) {
        self.watch.settle(self.timeline.run());
        self.drawn = self.timeline.moment().at.0 as f64;
    }
}
