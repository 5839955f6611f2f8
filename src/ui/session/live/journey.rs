//! Moves the playhead to a moment, a searched event or another branch. A long move takes several
//! frames.

use crate::raft::{Span, Time};
use crate::timeline::{Direction, EventFilter, JourneyProgress};

use super::clock::Deadline;
use super::pace::Pace;
use super::state::{REFILL_MILLIS, SessionState};
use super::time;
use crate::ui::session::act::Act;
use crate::ui::session::view::Said;

/// Ticks between two looks at the clock.
const SLICE: usize = 500;
/// The time that a frame may spend on a move.
pub(crate) const FRAME_MILLIS: f64 = 10.0;
/// A forward search looks this far beyond the known end of the branch.
const SEARCH_AHEAD: Span = Span::from_secs(60);

/// The move of the playhead that is under way.
#[derive(Default)]
pub(crate) struct Move {
    /// `Some` if the move takes more than a frame; inside, the progress from 0 to 1 if it is known.
    pub(crate) under_way: Option<Option<f32>>,
    search: Option<Search>,
    /// Acts that arrived during the move. They apply at its destination.
    pub(crate) next: Vec<Act>,
}

#[derive(Clone, Copy)]
enum Search {
    Back,
    /// Forward, up to this time.
    Forward(Time),
}

impl SessionState {
    /// Continues the move for at most `millis`, and shows the destination on arrival.
    pub(crate) fn travel(&mut self, millis: f64) {
        let deadline = Deadline::after_ms(millis);
        loop {
            let watch = &self.watch;
            let progress = self.timeline.work(SLICE, &mut |run| watch.pass(run));
            match progress {
                JourneyProgress::UnderWay(part) => self.journey.under_way = Some(part),
                JourneyProgress::NotFound => {
                    self.not_found();
                    break;
                }
                JourneyProgress::TooLarge => {
                    self.stop_too_large();
                    break;
                }
                JourneyProgress::Arrived | JourneyProgress::Idle => break,
            }
            if deadline.has_passed() {
                return;
            }
        }
        self.arrived();
        self.go_on();
    }

    /// Applies the queued acts. If one starts another long move, the rest queue up again.
    fn go_on(&mut self) {
        for act in std::mem::take(&mut self.journey.next) {
            // A move in time cannot fail.
            self.act(act).ok();
        }
    }

    fn not_found(&mut self) {
        if let Some(search) = self.journey.search {
            let said = match search {
                Search::Back => Said::NotBefore,
                Search::Forward(until) => {
                    self.failed_search = Some((self.timeline.branch().id(), until));
                    Said::NotBy(until)
                }
            };
            self.say(said);
        }
    }

    /// Forgets the current move and the acts queued behind it.
    pub(crate) fn leave(&mut self) {
        self.journey = Move::default();
    }

    pub(crate) fn arrived(&mut self) {
        self.journey.under_way = None;
        self.journey.search = None;
        self.pace = Pace::default();
        self.tempo.forget();
        self.watch.moved(self.timeline.run());
        self.watch
            .refill(&self.timeline, &Deadline::after_ms(REFILL_MILLIS));
        self.settled();
        let (branch, at) = (self.timeline.branch().id(), self.timeline.moment());
        self.presenting.find(branch, at);
    }

    /// Pauses and advances by one event.
    pub(crate) fn step(&mut self) {
        self.playing = false;
        self.step_on();
    }

    fn step_on(&mut self) {
        if self.timeline.run().has_ended() {
            self.timeline.extend();
        }
        let watch = &mut self.watch;
        self.timeline.step(&mut |run| watch.observe(run));
        self.settled();
    }

    /// Starts a move to `at` and works on it for at most `millis`.
    pub(crate) fn seek(&mut self, at: Time, millis: f64) {
        self.leave();
        self.timeline.seek(at);
        self.travel(millis);
    }

    /// Starts the move that `act` asks for.
    pub(crate) fn go(&mut self, act: &Act) {
        self.playing &= matches!(act, Act::Seek(_) | Act::SeekEnd | Act::Show(_));
        self.leave();
        self.leave_presented();
        match *act {
            Act::StepBack => self.timeline.step_back(),
            Act::Seek(at) => self.timeline.seek(at),
            Act::SeekEvent(number) => self.timeline.seek_event(number),
            Act::SeekEnd => self.timeline.seek_end(),
            Act::Find { wanted, back } => self.find(wanted, back),
            Act::Undo => {
                let undone = self.timeline.undo();
                self.say(undone.map_or(Said::NothingToUndo, |step| Said::Undone(time::act(&step))));
            }
            Act::Redo => {
                let redone = self.timeline.redo();
                self.say(redone.map_or(Said::NothingToRedo, |step| Said::Redone(time::act(&step))));
            }
            Act::Show(id) => {
                let before = self.timeline.branch().id();
                self.timeline.show(id);
                self.watch.show(id);
                if let Some(comparing) = &mut self.comparing
                    && comparing.other() == id
                {
                    comparing.turn(&mut self.timeline, before);
                }
            }
            _ => self.timeline.stop(),
        }
        self.travel(FRAME_MILLIS);
    }

    fn find(&mut self, wanted: EventFilter, back: bool) {
        let branch = self.timeline.branch();
        let (direction, search) = if back {
            (Direction::Back, Search::Back)
        } else {
            // A trace has no events after its end.
            let until = if self.recorded.is_some() {
                branch.script().until
            } else {
                let failed_search = self.failed_search.filter(|(of, _)| *of == branch.id());
                let known = branch.known_until();
                failed_search.map_or(known, |(_, until)| known.max(until)) + SEARCH_AHEAD
            };
            (Direction::Forward { until }, Search::Forward(until))
        };
        self.timeline.find(wanted, direction);
        self.journey.search = Some(search);
        if !self.timeline.is_under_way() {
            self.not_found();
        }
    }
}
