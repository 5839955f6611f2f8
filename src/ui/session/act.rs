//! What a user does: the one way from the components to the session.

use std::rc::Rc;
use std::sync::Arc;

use yew::prelude::*;

use crate::raft::{NodeId, Time};
use crate::scenario::lesson::May;
use crate::scenario::{Expectation, Scenario, Verb};
use crate::sim::Config;
use crate::timeline::share::{Presentation, Shared};
use crate::timeline::{BranchId, Moment, Wanted};
use crate::trace::Trace;

/// The run of a lesson's card at the moment when the card opens.
#[derive(Clone, PartialEq, Debug)]
pub struct Stand {
    /// What it is a run of.
    pub script: Arc<Scenario>,
    /// Its seed.
    pub seed: u64,
    /// The moment.
    pub at: Moment,
    /// What the reader is to bring about.
    pub goal: Option<Expectation>,
    /// What the reader may do.
    pub may: May,
}

/// An act of the user.
#[derive(Clone, PartialEq, Debug)]
pub enum Act {
    /// What a step of a scenario does.
    Do(Verb),
    /// What such a step does to messages in flight, to the one of this number alone.
    DoToMessage(u64, Verb),
    /// Crash the node if it is up, restart it if it is down, resume it if it is paused.
    Click(NodeId),
    /// The next server that is not there yet is added to the cluster.
    AddServer,
    /// Time runs.
    Play,
    /// Time stands.
    Halt,
    /// One event, then time stands.
    Step,
    /// Back to just after the last event, or the one before, then time stands.
    StepBack,
    /// To that time of the branch, or beyond what has been run.
    Seek(Time),
    /// To just after the event of that number, then time stands.
    SeekEvent(u64),
    /// To the end of what has been run.
    SeekEnd,
    /// To the next or last event that is wanted, then time stands.
    Find {
        /// Which.
        wanted: Wanted,
        /// Whether before the playhead, rather than after it.
        back: bool,
    },
    /// A way that takes long is given up.
    Stop,
    /// To just before the last act of the user.
    Undo,
    /// To just after the next one.
    Redo,
    /// Another branch is shown.
    Show(BranchId),
    /// A branch is forgotten.
    Discard(BranchId),
    /// The branch that is shown is compared with this one, or no longer with any.
    Compare(Option<BranchId>),
    /// So many simulated seconds a second, or [`AUTOMATIC`](crate::ui::session::AUTOMATIC).
    Speed(f64),
    /// A new run of a fresh cluster, in which all servers are alike and all clients too.
    NewRun {
        /// Its configuration. What it has for single clients and servers is left out.
        config: Box<Config>,
        /// Its seed.
        seed: u64,
    },
    /// A run of this scenario, from its start.
    Open(Rc<Scenario>),
    /// What a trace tells, from its start.
    OpenTrace(Trace),
    /// The run that a link holds, at its moment, where it stands.
    OpenLink(Rc<Shared>),
    /// The moment of a lesson's card, where it stands.
    Card(Rc<Stand>),
    /// Time runs until then.
    PlayUntil(Time),
    /// This is presented of the run, or nothing.
    Present(Option<Rc<Presentation>>),
    /// Time runs to the next stop of the presentation, or is at once at the one before.
    Turn {
        /// To the one before.
        back: bool,
    },
    /// To the stop of the presentation at that place, then time stands.
    GoToStop(usize),
    /// The run is no longer that of a card: everything can be done to it.
    Free,
    /// The run that was shown before this one, where it was left; then this one is the one before.
    LastRun,
}

/// The callback by which components act. The page provides it as a context.
#[hook]
pub(crate) fn use_act() -> Callback<Act> {
    use_context().unwrap_or_default()
}
