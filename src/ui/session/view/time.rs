//! The view of the playhead and the branches, and the notices about moves in time.

use std::rc::Rc;

use super::{View, axis};
use crate::raft::Time;
use crate::timeline::{BranchId, Differences, PartingStatus};
use crate::words::Told;

#[derive(Clone, PartialEq, Debug)]
pub struct TimeView {
    pub now: Time,
    /// The simulated end of the branch.
    pub end: Time,
    /// The end of the scenario, unless the run continues beyond it.
    pub until: Option<Time>,
    /// In order of creation; never empty.
    pub branches: Rc<[BranchView]>,
    /// `Some` during a move that takes more than a frame; inside, the progress if it is known.
    pub under_way: Option<Option<f32>>,
    pub undo: Option<UndoTarget>,
    pub redo: Option<UndoTarget>,
    /// The last notice. The number tells equal notices apart.
    pub said: Option<(u32, Said)>,
}

impl TimeView {
    /// Returns the time at the right edge of a view of the whole branch.
    pub fn axis(&self) -> Time {
        axis::axis(self.end, self.until)
    }
}

/// The target of undo or redo.
#[derive(Clone, PartialEq, Debug)]
pub enum UndoTarget {
    Act(Told),
    /// The replacement of the previous run.
    Run,
}

#[derive(Clone, PartialEq, Debug)]
pub struct BranchView {
    pub id: BranchId,
    pub parent: Option<BranchId>,
    /// The time at which it leaves its parent.
    pub begin: Time,
    /// The simulated end of the branch.
    pub end: Time,
    /// The act that began it, or `None` for the first branch.
    pub name: Option<Told>,
    pub shown: bool,
}

/// Two branches at the same simulated time.
#[derive(Clone, PartialEq)]
pub struct ComparisonView {
    /// The shown branch, then the other.
    pub sides: [SideView; 2],
    /// `true` once the other branch has caught up.
    pub there: bool,
    pub differences: Differences,
    pub parted: PartingStatus,
}

#[derive(Clone, PartialEq)]
pub struct SideView {
    pub branch: BranchId,
    /// The act that began the branch, or `None` for the first branch.
    pub name: Option<Told>,
    pub view: View,
}

/// A notice from the session to the user.
#[derive(Clone, PartialEq, Debug)]
pub enum Said {
    /// The playhead is now before this act. Another act begins a branch.
    Undone(Told),
    /// The playhead is after this act again.
    Redone(Told),
    NothingToUndo,
    NothingToRedo,
    /// A backward search found nothing.
    NotBefore,
    /// A forward search found nothing up to this time.
    NotBy(Time),
    /// This act began a branch; the old future is kept.
    Branched(Told),
    /// The lesson's card allows only these verbs, which may be none.
    NotInCard(Rc<[&'static str]>),
    /// The playhead is before the task, which opened at this time.
    BeforeTask(Time),
    /// The task forbids this verb.
    Forbidden(&'static str),
    /// The task is paused until the first act.
    TimeWaits,
    /// The lab continues a lesson's run, whose script has steps left.
    LessonGoesOn,
    /// The run is too large to continue.
    TooLarge,
    /// The user discarded the branch that began with this act.
    Discarded(Told),
    /// A new run has begun, and the user can go back to the previous one.
    NewRun,
    /// A new run has begun without the previous run's settings for single clients or servers.
    NewRunOfEquals,
    /// The previous run is shown again.
    LastRun,
}
