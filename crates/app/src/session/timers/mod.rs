//! The election timers: the one that the user has grabbed, and the forecast for the shown moment.
//!
//! # From a timer to a forecast
//!
//! 1. A [`RaceResult`] is about one term. It comes from a copy of the run, which plays until the next leader is certain. A
//!    [`RaceStrip`] repeats that for every length of one timeout.
//! 2. The reason for a failed election comes from the simulator's `ElectionStanding`, as the story's does.
//! 3. Under a healthy leader, there is no race. A [`CrashForecast`] then tells the one that its crash would start.
//! 4. The shown run stays as it is during a drag. Releasing the handle adds one step, `timer`.

mod grip;
mod view;

use std::cell::OnceCell;
use std::rc::Rc;

use flotilla_raft::{Span, Term};
use flotilla_timeline::Moment;
pub(crate) use grip::can_grab;

use crate::race::{CrashForecast, RaceResult, RaceStrip};
use crate::session::act::Act;
use crate::session::playback::deadline::Deadline;

#[derive(Default)]
pub(crate) struct Timers {
    grip: Option<TimerGrip>,
    result: Option<KnownResult>,
    /// `true` once the user has touched a timer of this run, or asked who would win.
    wants_forecasts: bool,
}

struct TimerGrip {
    /// The grip ends at any other moment.
    moment: Moment,
    strip: RaceStrip,
    draft: Option<Span>,
    was_playing: bool,
}

struct KnownResult {
    moment: Moment,
    draft: Option<Span>,
    /// The result is out of date once a server has passed this term.
    last_term: Term,
    result: Rc<RaceResult>,
    /// It takes another copy of the run, so it waits until a view shows it.
    after_crash: OnceCell<Option<CrashForecast>>,
}

impl Timers {
    /// Any act may change the script, and so ends the grip and the forecast. Only *Play* and the acts at a timer do not.
    pub(crate) fn prepare_for(&mut self, act: &Act) {
        if !matches!(act, Act::Timer(_)) {
            self.grip = None;
        }
        if !matches!(act, Act::Timer(_) | Act::Play) {
            self.result = None;
        }
    }

    pub(crate) fn has_work(&self) -> bool {
        let grip = self.grip.as_ref();
        grip.is_some_and(|grip| grip.strip.segments().is_none())
    }

    /// Lets the strip grow. Returns `true` if that has completed it.
    pub(crate) fn work(&mut self, deadline: &Deadline) -> bool {
        let Some(TimerGrip { strip, .. }) = &mut self.grip else {
            return false;
        };
        while strip.segments().is_none() {
            strip.grow();
            if strip.segments().is_some() {
                return true;
            }
            if deadline.has_passed() {
                break;
            }
        }
        false
    }
}
