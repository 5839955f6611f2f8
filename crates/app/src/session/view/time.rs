//! The view of the playhead and the branches, and the remarks about moves in time.

use std::rc::Rc;

use flotilla_explain::wording::EventLine;
use flotilla_raft::Time;
use flotilla_simulator::scenario::{Failure, Verb};
use flotilla_simulator::sim::obstacle::Obstacle;
use flotilla_timeline::BranchId;

use crate::by_address::ByAddress;
use crate::in_effect::InEffect;
use crate::settings::StartingPoint;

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
    /// The answer to the last act.
    pub remark: Option<ByAddress<Remark>>,
}

impl TimeView {
    /// Returns the time at the right edge of a view of the whole branch: the end of the scenario, or else a round time.
    pub fn axis(&self) -> Time {
        match self.until {
            Some(until) => until.max(self.end).max(Time(1)),
            None => round_up(self.end),
        }
    }

    /// Like [`Self::axis`], but it grows with the run and not in leaps, so that a playhead on it never jumps back.
    pub fn growing_axis(&self) -> Time {
        const FIRST: Time = Time(400_000);
        self.until.unwrap_or(FIRST).max(self.end).max(Time(1))
    }
}

/// With few round times, a drawing seldom rescales as the run grows.
fn round_up(end: Time) -> Time {
    let units = (4..).map(|power| 10_u64.pow(power));
    let mut round = units.flat_map(|unit| [10, 15, 20, 30, 40, 60, 80].map(|of| Time(of * unit)));
    round.find(|&at| at >= end).unwrap_or(end)
}

/// The target of undo or redo.
#[derive(Clone, PartialEq, Debug)]
pub enum UndoTarget {
    /// An action, and its name.
    Act(Verb, Box<EventLine>),
    /// New settings for a running load, or for random faults.
    Change,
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
    pub name: Option<EventLine>,
    pub shown: bool,
}

/// A remark of the session, which stands under the headline for a while.
#[derive(Clone, PartialEq, Debug)]
pub enum Remark {
    /// This action is removed, and the playhead is at its moment.
    Undone(Box<EventLine>),
    /// This action is back, and the playhead is after it.
    Redone(Box<EventLine>),
    /// The load or the random faults have their earlier settings again.
    ChangeUndone,
    ChangeRedone,
    NothingToUndo,
    NothingToRedo,
    /// *Undo* leaves the last action alone, because the presentation shows it.
    PartOfPresentation,
    /// An action in the past has discarded so many later ones.
    DiscardedActions(usize),
    /// A backward search found nothing.
    NotBefore,
    /// A forward search found nothing up to this time.
    NotBy(Time),
    /// This act began a branch of that one.
    Branched(Box<EventLine>, BranchId),
    /// The lesson's card allows only these verbs, which may be none.
    NotInCard(Vec<&'static str>),
    /// The playhead is before the task, which opened at this time.
    BeforeTask(Time),
    /// The task forbids this verb.
    Forbidden(&'static str),
    /// The task opens paused.
    TimeWaits,
    /// *Step* finds nothing but heartbeats.
    AtRest,
    /// *Step* finds no event at all.
    NothingMoves,
    /// The challenge is solved, or it shows actions that are already decided.
    ChallengeIsOver,
    /// The user has acted on a task while time stands.
    WaitsForPlay,
    /// The user has acted on a run that *Undo* or *Redo* has paused.
    StillPaused,
    /// The user has tried to change a run that is only for watching.
    OnlyWatched,
    /// This run is a copy of another place's run.
    Copied,
    /// The lab continues a lesson's run, whose script has steps left.
    LessonGoesOn,
    /// Time has stopped, because nothing happened and nobody used the page.
    LeftAlone,
    /// The lecturer has left an experiment before an audience.
    BackInPreparedRun,
    /// The run is too large to continue.
    TooLarge,
    /// The user discarded the branch that began with this act.
    Discarded(Box<EventLine>),
    /// A new run has begun, and the user can go back to the previous one.
    NewRun,
    /// A new run has begun without these conditions of the previous one.
    NewRunWithout(Vec<InEffect>),
    /// It also lacks the previous run's settings for single clients or servers.
    NewRunOfEquals(Vec<InEffect>),
    /// A new run has begun from a starting point that needs a word of explanation.
    StartedAt(StartingPoint),
    /// A key has asked for an action that is impossible now.
    Impossible(Obstacle),
    /// A step of the saved run was impossible. This and the next have all failures so far.
    Failed(Vec<Failure>),
    /// An expectation of the saved run was false.
    Unmet(Vec<Failure>),
    /// The previous run is shown again.
    LastRun,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn axis_end_rounds_up() {
        let ends = [0, 100_000, 100_001, 810_000, 86_400_000_000];
        let round = [100_000, 100_000, 150_000, 1_000_000, 100_000_000_000];
        assert_eq!(ends.map(|end| round_up(Time(end)).0), round);
    }
}
