//! What the page keeps of what happens: the event log of each branch, what was lost lately, and
//! which parts of the view may have changed.

use std::collections::VecDeque;
use std::rc::Rc;

use crate::raft::{Span, Time};
use crate::scenario::Run;
use crate::timeline::{BranchId, Timeline};

use super::clock::Slice;
use super::flights;
use super::log::LiveLog;
use super::refill::{self, Refill};
use super::sections::Sections;
use crate::ui::session::view::LostFlight;

/// A lost message is kept for this simulated time after it would have arrived, so that a frame sees it.
const LOST_KEPT: Span = Span::from_millis(30);
/// So many events on the way to the moment that will be shown are written into the log as they come. Of
/// more, nearly all lines would be forgotten before anybody sees them: those that are looked at are found
/// again afterwards.
pub(crate) const WRITTEN_MAX: u64 = 500;
/// How many events are gone through again for the log between two looks at the clock.
const REFILL_SLICE: usize = 100;

/// What is kept.
pub(crate) struct Watch {
    pub(crate) parts: Sections,
    /// Messages that were lost in the last event, or shortly before it if nobody has jumped since.
    pub(crate) lost: VecDeque<LostFlight>,
    /// Replaced at every jump; see [`Scene::take`](crate::ui::session::view::Scene::take).
    pub(crate) take: Rc<()>,
    /// The log of each branch that has been shown.
    logs: Vec<(BranchId, Rc<LiveLog>)>,
    branch: BranchId,
    /// The last event of what was shown last.
    shown: u64,
    /// The event from which on back the log may lack lines that it had.
    lacks: Option<u64>,
    refill: Option<Refill>,
}

impl Watch {
    /// Of a run at its start.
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

    /// The log of the branch that is shown.
    pub(crate) fn log(&self) -> Rc<LiveLog> {
        self.log_of(self.branch).cloned().unwrap_or_default()
    }

    fn log_of(&self, branch: BranchId) -> Option<&Rc<LiveLog>> {
        let log = self.logs.iter().find(|(id, _)| *id == branch);
        log.map(|(_, log)| log)
    }

    /// Something happens before the user's eyes.
    pub(crate) fn observe(&mut self, run: &Run) {
        self.log().record(run.world());
        self.see(run);
    }

    /// The same, on a long way that nothing is shown of but its end.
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

    /// Something happens on the way to the moment that will be shown: only the log goes on with it.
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

    /// A branch has begun here, after that event, and is shown.
    pub(crate) fn fork(&mut self, branch: BranchId, begin: u64) {
        let log = self.log().up_to(begin);
        self.branch = branch;
        self.set_log(Rc::new(log));
    }

    /// Another branch is shown.
    pub(crate) fn show(&mut self, branch: BranchId) {
        self.branch = branch;
        if self.log_of(branch).is_none() {
            self.set_log(Rc::default());
        }
    }

    /// A branch is forgotten.
    pub(crate) fn discard(&mut self, branch: BranchId) {
        self.logs.retain(|(id, _)| *id != branch);
    }

    /// The playhead is somewhere else: everything may have changed, and nothing is left of how it was
    /// where one came from.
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

    /// Nothing more happens before the run is shown.
    pub(crate) fn settle(&mut self, run: &Run) {
        self.shown = run.world().events();
        if !self.log().covers(self.shown) {
            self.set_log(Rc::new(LiveLog::after(self.shown)));
            self.look_back(self.shown);
        }
        self.log().show(self.shown);
    }

    /// Lines that the log lacks before that event are to be found again.
    fn look_back(&mut self, event: u64) {
        self.lacks = Some(event);
        self.refill = None;
    }

    /// Whether no line of the log is to be found again.
    pub(crate) const fn rests(&self) -> bool {
        self.lacks.is_none()
    }

    /// Finds lines of the log again that it lacks, for so long at the most; says whether it now has
    /// more.
    pub(crate) fn refill(&mut self, timeline: &Timeline, slice: &Slice) -> bool {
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
            // The oldest lines may have gone while it was on its way.
            let refill = refill.filter(|refill| refill.end() == begin);
            let mut refill = refill.unwrap_or_else(|| Refill::before(timeline, begin));
            match refill.work(REFILL_SLICE) {
                Some((begin, earlier)) => {
                    self.set_log(Rc::new(log.with_earlier(begin, earlier)));
                    has_more = true;
                }
                None => self.refill = Some(refill),
            }
            if slice.is_over() {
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
