//! Observes the run for the page. It keeps the event log of each branch and the recently lost
//! messages, and tells the cache of the view about each event.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

use flotilla_explain::Run;
use flotilla_raft::{Span, Time};
use flotilla_simulator::scenario::Advance;
use flotilla_timeline::{Branch, BranchId, Timeline};

use super::deadline::Deadline;
use super::event_log::LogLines;
use super::view_cache::ViewCache;
use crate::host::Clock;
use crate::session::cluster::flights;
use crate::session::view::LostFlight;

/// A lost message is kept for this simulated time after it would have arrived, so that a frame sees it.
const LOST_KEPT: Span = Span::from_millis(30);
/// A move logs at most this many events directly. Later lines would mostly be dropped unseen, so a
/// refill replays the needed ones afterwards.
pub(crate) const WRITTEN_MAX: u64 = 500;
/// A refill ends once this many lines precede the playhead.
pub(crate) const REFILL_LINES: usize = if cfg!(test) { 100 } else { 2_000 };
/// A refill replays at most this many events, plus those since the checkpoint before them.
const REFILL_EVENTS: u64 = 250_000;
/// The time that a frame may spend on a refill, and the ticks between two looks at the clock.
const REFILL_MILLIS: f64 = 4.0;
const REFILL_SLICE: usize = 100;

#[derive(Default)]
pub(crate) struct RunObserver {
    pub(crate) views: ViewCache,
    /// Messages lost in the last event, or shortly before it if the user has not jumped since.
    pub(crate) lost: VecDeque<LostFlight>,
    /// Replaced at every jump; see [`Scene::jump_id`](crate::session::view::Scene::jump_id).
    pub(crate) jump_id: Rc<()>,
    /// The event log of the shown branch. It is replaced when its lines get other numbers.
    pub(crate) log: Rc<RefCell<LogLines>>,
    other_logs: Vec<(BranchId, Rc<RefCell<LogLines>>)>,
    /// The last event of the moment that was shown last.
    shown: u64,
    /// The log may lack lines before this event.
    pub(crate) lacks: Option<u64>,
    /// A replay from a checkpoint, its lines so far, and the event at which it ends.
    refill: Option<(Run, LogLines, u64)>,
}

impl RunObserver {
    /// Records an event that the user watches.
    pub(crate) fn observe(&mut self, run: &Run) {
        self.log.borrow_mut().record(run.world());
        self.update_views(run);
    }

    /// Adds an event to the event log during a jump. The views are rebuilt when the jump ends.
    pub(crate) fn log_during_jump(&self, run: &Run) {
        if run.world().events().saturating_sub(self.shown) <= WRITTEN_MAX {
            self.log.borrow_mut().record(run.world());
        }
    }

    /// Tells the cached views about an event, and keeps the messages that it lost.
    pub(crate) fn update_views(&mut self, run: &Run) {
        let world = run.world();
        self.lost.extend(flights::lost(world));
        let is_over = |lost: &mut LostFlight| lost.flight.arrives + LOST_KEPT < world.now();
        while self.lost.pop_front_if(is_over).is_some() {}
        self.views.observe(world);
    }

    /// Switches from one branch to another, which may be the same.
    pub(crate) fn show(&mut self, from: BranchId, to: BranchId) {
        self.other_logs.push((from, self.log.clone()));
        self.log = match self.other_logs.iter().position(|(id, _)| *id == to) {
            Some(index) => self.other_logs.remove(index).1,
            None => Rc::default(),
        };
    }

    /// Drops the logs of all other branches.
    pub(crate) fn keep_logs_of(&mut self, branches: &[Branch]) {
        self.other_logs
            .retain(|(id, _)| branches.iter().any(|branch| branch.id() == *id));
    }

    /// Switches to a branch that differs after the event `begin`.
    pub(crate) fn fork(&mut self, from: BranchId, to: BranchId, begin: u64) {
        let mut lines = self.log.borrow().clone();
        lines.forget_after(begin);
        self.show(from, to);
        self.log = Rc::new(lines.into());
    }

    /// Resets everything that depends on the previous position of the playhead.
    pub(crate) fn moved(&mut self, run: &Run) {
        self.views.renew();
        self.jump_id = Rc::default();
        self.lost.clear();
        self.update_views(run);
        self.lacks = Some(run.world().events());
        self.refill = None;
        self.settle(run);
    }

    /// Prepares the log for showing the current moment.
    pub(crate) fn settle(&mut self, run: &Run) {
        self.shown = run.world().events();
        if !(self.log.borrow().begin..=self.log.borrow().last).contains(&self.shown) {
            self.log = Rc::new(LogLines::after(self.shown).into());
            self.lacks = Some(self.shown);
            self.refill = None;
        }
        let mut log = self.log.borrow_mut();
        log.shown = log.count_up_to(self.shown);
    }

    /// Recovers missing lines for a part of a frame. Returns `true` if the log has grown.
    pub(crate) fn refill(&mut self, timeline: &Timeline, clock: Clock) -> bool {
        let deadline = Deadline::after_ms(clock, REFILL_MILLIS);
        let mut has_grown = false;

        while let Some(from) = self.lacks
            && !deadline.has_passed()
        {
            let LogLines { begin, shown, .. } = *self.log.borrow();
            if shown >= REFILL_LINES || begin == 0 || from.saturating_sub(begin) >= REFILL_EVENTS {
                self.lacks = None;
                self.refill = None;
                break;
            }

            // The log may have dropped its oldest lines during the refill.
            self.refill.take_if(|(.., end)| *end != begin);
            let (run, lines, _) = self.refill.get_or_insert_with(|| {
                let run = timeline.run_before(begin);
                let lines = LogLines::after(run.world().events());
                (run, lines, begin)
            });

            let is_done = replay_slice(run, lines, begin);
            if is_done && let Some((_, mut lines, _)) = self.refill.take() {
                lines.append(self.log.borrow().clone());
                self.log = Rc::new(lines.into());
                has_grown = true;
            }
        }
        has_grown
    }
}

/// Records a few more events. Returns `true` once the lines reach the event `end`, or the run has no more.
fn replay_slice(run: &mut Run, lines: &mut LogLines, end: u64) -> bool {
    for _ in 0..REFILL_SLICE {
        let is_done = lines.last >= end || run.advance(Time(u64::MAX)) == Advance::Idle;
        lines.record(run.world());
        if is_done {
            return true;
        }
    }
    false
}
