//! Where in time the page is, its branches, and what became of a move in time.

use std::rc::Rc;

use super::{View, axis};
use crate::raft::Time;
use crate::timeline::{BranchId, Differences, Parted};
use crate::words::Told;

/// Where in time the page is, and where it could be.
#[derive(Clone, PartialEq, Debug)]
pub struct TimeView {
    /// The playhead.
    pub now: Time,
    /// How far the branch has been run.
    pub end: Time,
    /// The end of the scenario, when it has one and does not go on.
    pub until: Option<Time>,
    /// The branches, in the order in which they were made; one at least.
    pub branches: Rc<[BranchView]>,
    /// A way that takes longer than a frame: how much of it is done, if that is known.
    pub under_way: Option<Option<f32>>,
    /// What undoing goes back before.
    pub undo: Option<Change>,
    /// What doing again goes on to.
    pub redo: Option<Change>,
    /// What there is to say of the last move in time; the number tells one from the next.
    pub said: Option<(u32, Said)>,
}

impl TimeView {
    /// The time at the right edge of whatever shows the whole branch.
    pub fn axis(&self) -> Time {
        axis::axis(self.end, self.until)
    }
}

/// What can be undone, or done again.
#[derive(Clone, PartialEq, Debug)]
pub enum Change {
    /// An act of the user.
    Act(Told),
    /// That another run was shown in place of the last one.
    Run,
}

/// A branch.
#[derive(Clone, PartialEq, Debug)]
pub struct BranchView {
    /// Which.
    pub id: BranchId,
    /// The branch that it parts from.
    pub parent: Option<BranchId>,
    /// Where it parts from that.
    pub begin: Time,
    /// How far it has been run.
    pub end: Time,
    /// What was done there; `None`: it is the first.
    pub name: Option<Told>,
    /// Whether it is the one that is shown.
    pub shown: bool,
}

/// The branch that is shown beside another one, at the same time.
#[derive(Clone, PartialEq)]
pub struct ComparisonView {
    /// The one that is shown, and the other.
    pub sides: [SideView; 2],
    /// Whether the other has come to that time; else it is on its way.
    pub there: bool,
    /// What differs.
    pub differences: Differences,
    /// Where they part.
    pub parted: Parted,
}

/// One side of a comparison.
#[derive(Clone, PartialEq)]
pub struct SideView {
    /// The branch.
    pub branch: BranchId,
    /// What was done where it begins; `None`: it is the first.
    pub name: Option<Told>,
    /// What it is like now.
    pub view: View,
}

/// Something to say of a move in time.
#[derive(Clone, PartialEq, Debug)]
pub enum Said {
    /// The playhead is before this act, which is undone by that; acting begins a branch.
    Undone(Told),
    /// The playhead is after this act again.
    Redone(Told),
    /// Nobody has acted before the playhead.
    NothingToUndo,
    /// Nobody acts after the playhead.
    NothingToRedo,
    /// What was looked for is not there before the playhead.
    NotBefore,
    /// What was looked for does not come by then.
    NotBy(Time),
    /// A branch began with this act; the old future is kept.
    Branched(Told),
    /// In this card of a lesson only these verbs can be used; none of them when it is empty.
    NotInCard(Rc<[&'static str]>),
    /// The task opened at that time, and the playhead is before it.
    BeforeTask(Time),
    /// This verb is forbidden in this task.
    Forbidden(&'static str),
    /// A task begins with its reader's first act.
    TimeWaits,
    /// The lab goes on with the run of a lesson, whose script is not over.
    LessonGoesOn,
    /// The run is so large that it does not go on.
    TooLarge,
    /// The branch that began with this act is forgotten.
    Discarded(Told),
    /// A new run has begun; there is a last one to go back to.
    NewRun,
    /// The same, after a run that had something for single clients or servers.
    NewRunOfEquals,
    /// The run that was shown before is shown again.
    LastRun,
}
