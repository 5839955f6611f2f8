//! Observes the run for the page. It keeps the event log of each branch and the recently lost
//! messages, and marks the sections of the view that may have changed.

use std::collections::VecDeque;
use std::rc::Rc;

use crate::raft::{Span, Time};
use crate::scenario::Run;
use crate::timeline::{BranchId, Timeline};

use super::clock::Deadline;
use super::flights;
use super::log::LiveLog;
use super::refill::{self, Refill};
use super::sections::Sections;
use crate::ui::session::view::LostFlight;

/// A lost message is kept for this simulated time after it would have arrived, so that a frame sees it.
const LOST_KEPT: Span = Span::from_millis(30);
/// A move logs at most this many events directly. Later lines would mostly be dropped unseen, so a
/// refill recovers the needed ones afterwards.
pub(crate) const WRITTEN_MAX: u64 = 500;
/// Events that a refill replays between two looks at the clock.
const REFILL_SLICE: usize = 100;

pub(crate) struct Watch {
    pub(crate) parts: Sections,
    /// Messages lost in the last event, or shortly before it if the user has not jumped since.
    pub(crate) lost: VecDeque<LostFlight>,
    /// Replaced at every jump; see [`Scene::take`](crate::ui::session::view::Scene::take).
    pub(crate) take: Rc<()>,
    /// The event log of each branch that has been shown.
    logs: Vec<(BranchId, Rc<LiveLog>)>,
    branch: BranchId,
    /// The last event of the moment that was shown last.
    shown: u64,
    /// The log may lack lines before this event.
    lacks: Option<u64>,
    refill: Option<Refill>,
}

impl Watch {
    pub(crate) fn new(run: &Run, branch: BranchId) -> Self {
        Self {
            parts: Sections::of(run),
            lost: VecDeque::new(),
            take: Rc::new(()),
            logs: vec![(branch, Rc::default())],
            branch,
            shown: run.world().events(),
            lacks: None,
            refill: None,
        }
    }

    /// Returns the log of the shown branch.
    pub(crate) fn log(&self) -> Rc<LiveLog> {
        self.log_of(self.branch).cloned().unwrap_or_default()
    }

    fn log_of(&self, branch: BranchId) -> Option<&Rc<LiveLog>> {
        let log = self.logs.iter().find(|(id, _)| *id == branch);
        log.map(|(_, log)| log)
    }

    /// Records an event that the user watches.
    pub(crate) fn observe(&mut self, run: &Run) {
        self.log().record(run.world());
        self.see(run);
    }

    /// Records an event during a long stretch of playing. The user sees only the end of the stretch.
    pub(crate) fn leap(&mut self, run: &Run) {
        self.pass(run);
        self.see(run);
    }

    fn see(&mut self, run: &Run) {
        let world = run.world();
        self.lost.extend(flights::lost(world));
        self.forget_lost(world.now());
        self.parts.observe(world);
    }

    /// Records an event during a move, in the log only.
    pub(crate) fn pass(&self, run: &Run) {
        let world = run.world();
        if world.events().saturating_sub(self.shown) <= WRITTEN_MAX {
            self.log().record(world);
        }
    }

    fn set_log(&mut self, log: Rc<LiveLog>) {
        self.logs.retain(|(id, _)| *id != self.branch);
        self.logs.push((self.branch, log));
    }

    /// Switches to a new branch that begins after the event `begin`.
    pub(crate) fn fork(&mut self, branch: BranchId, begin: u64) {
        let log = self.log().up_to(begin);
        self.branch = branch;
        self.set_log(Rc::new(log));
    }

    pub(crate) fn show(&mut self, branch: BranchId) {
        self.branch = branch;
        if self.log_of(branch).is_none() {
            self.set_log(Rc::default());
        }
    }

    pub(crate) fn discard(&mut self, branch: BranchId) {
        self.logs.retain(|(id, _)| *id != branch);
    }

    /// Resets everything that depends on the previous position of the playhead.
    pub(crate) fn moved(&mut self, run: &Run) {
        let world = run.world();
        self.parts.renew();
        self.take = Rc::new(());
        self.lost.clear();
        self.lost.extend(flights::lost(world));
        self.forget_lost(world.now());
        self.look_back(world.events());
        self.settle(run);
    }

    /// Prepares the log for showing the current moment.
    pub(crate) fn settle(&mut self, run: &Run) {
        self.shown = run.world().events();
        if !self.log().covers(self.shown) {
            self.set_log(Rc::new(LiveLog::after(self.shown)));
            self.look_back(self.shown);
        }
        self.log().show(self.shown);
    }

    /// Schedules a refill of the lines before `event`.
    fn look_back(&mut self, event: u64) {
        self.lacks = Some(event);
        self.refill = None;
    }

    pub(crate) const fn rests(&self) -> bool {
        self.lacks.is_none()
    }

    /// Recovers missing lines until the deadline. Returns `true` if the log has grown.
    pub(crate) fn refill(&mut self, timeline: &Timeline, deadline: &Deadline) -> bool {
        let mut has_more = false;
        while let Some(from) = self.lacks {
            let log = self.log();
            let begin = log.begin();
            if log.shown() >= refill::LINES
                || begin == 0
                || from.saturating_sub(begin) >= refill::EVENTS_MAX
            {
                (self.lacks, self.refill) = (None, None);
                break;
            }
            let refill = self.refill.take();
            // The log may have dropped its oldest lines during the refill.
            let refill = refill.filter(|refill| refill.end() == begin);
            let mut refill = refill.unwrap_or_else(|| Refill::before(timeline, begin));
            match refill.work(REFILL_SLICE) {
                Some((begin, earlier)) => {
                    self.set_log(Rc::new(log.with_earlier(begin, earlier)));
                    has_more = true;
                }
                None => self.refill = Some(refill),
            }
            if deadline.has_passed() {
                break;
            }
        }
        has_more
    }

    fn forget_lost(&mut self, now: Time) {
        let is_over = |lost: &mut LostFlight| lost.flight.arrives + LOST_KEPT < now;
        while self.lost.pop_front_if(is_over).is_some() {}
    }
}
