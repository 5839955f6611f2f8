//! What the page shows of one moment: plain values made from the world by [`crate::ui::session`], given
//! to the components, which know nothing else.
//!
//! What stands still is in [`View`], each part behind an `Rc` that is replaced only when the part has
//! changed, so that a component is rendered again only then. The stage draws a new [`Scene`] in
//! every frame.

mod axis;
mod events;
pub(crate) mod figure2;
mod flight;
mod metrics;
mod scene;
mod time;

use std::rc::Rc;

use crate::check::{Linearizability, Violation};
use crate::inspect::{self, Fate, Inspection, Milestones, Stop};
use crate::kv::SharedCommand;
use crate::raft::{Configuration, Log, LogIndex, NodeId, NodeSet, Span, Term, Time};
use crate::sim::{ClockRate, NetworkChange, OperationFailure, SpanRange};
use crate::why::{Waiting, Why};
use crate::words::narration::Narration;

pub use crate::words::EventKind;
pub use events::{EventLine, EventLog};
pub use figure2::{FigureView, FiredView, ServerView};
pub use flight::{Flight, FlightKey, Freight, LostFlight, Place};
pub use metrics::MetricsView;
pub use scene::{
    CHIPS_MAX, Chip, Label, Lid, NewestOperation, Quorums, Scene, SceneClient, SceneServer,
};
pub use time::{BranchView, Change, ComparisonView, Said, SideView, TimeView};

/// Identifies the moment while time stands: the branch, the time, and the number of events.
pub type Still = (Option<crate::timeline::BranchId>, Time, u64);

/// One moment of the run.
#[derive(Clone, PartialEq)]
pub struct View {
    /// The simulated time.
    pub now: Time,
    /// What was last told of the run.
    pub narration: Narration,
    /// How many events there have been.
    pub events: u64,
    /// How many lines of the event log there are.
    pub lines: u64,
    /// The nodes, in order of their numbers.
    pub nodes: Rc<[NodeView]>,
    /// The links that are cut, each in one direction.
    pub cuts: Rc<[(NodeId, NodeId)]>,
    /// The links that have conditions of their own, each in one direction, and what these are.
    pub own: Rc<[(NodeId, NodeId, NetworkChange)]>,
    /// The groups of the partition in force; empty when there is none.
    pub groups: Rc<[NodeSet]>,
    /// The logs.
    pub logs: Rc<[LogView]>,
    /// The state machines.
    pub states: Rc<[StateView]>,
    /// The operations of the clients, the newest first.
    pub operations: Rc<[OperationView]>,
    /// Whether a property has been violated.
    pub safety: Rc<SafetyView>,
}

/// Everything that is known of one thing.
#[derive(Clone, PartialEq)]
pub struct Inspected {
    /// Its fields; `None`: it is not there at this moment.
    pub inspection: Option<Inspection>,
    /// Why it is so.
    pub why: Option<Why>,
    /// Of a candidate: why each voter votes for it, or not.
    pub votes: Vec<(NodeId, Why)>,
    /// The number of the last event.
    pub event: u64,
    /// What that changed of it; `None`: time runs, it is no node, or it would take too long.
    pub changes: Option<Vec<inspect::Change>>,
    /// Of an entry: its way, as far as it is known yet.
    pub way: Option<Milestones>,
    /// Of a message that has ended: how and when, if that has been found.
    pub ended: Option<(Fate, Stop)>,
    /// Whether it may be found in the past, and is not yet.
    pub searching: bool,
}

/// The most nodes that the page has room for.
pub const NODES_MAX: usize = 9;

/// What a node is now.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RoleView {
    /// It follows.
    Follower,
    /// It asks whether it would get votes.
    PreCandidate {
        /// Who would vote for it, itself included.
        votes: NodeSet,
        /// How many it needs.
        needed: usize,
    },
    /// It asks for votes.
    Candidate {
        /// Who has granted, itself included.
        votes: NodeSet,
        /// How many it needs.
        needed: usize,
    },
    /// It leads.
    Leader,
    /// It is down.
    Down,
    /// It stands still.
    Paused,
    /// It follows without a vote.
    Learner,
    /// It runs and is no member of the cluster.
    Outside,
}

/// The disk of a node.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct DiskView {
    /// Whether it hangs.
    pub hangs: bool,
    /// How long it takes for a write.
    pub sync: SpanRange,
    /// How long the disks of the cluster take, where a node has no own.
    pub usual: SpanRange,
}

impl DiskView {
    /// One that writes at once.
    pub const FAST: Self = Self {
        hangs: false,
        sync: SpanRange::exactly(Span::ZERO),
        usual: SpanRange::exactly(Span::ZERO),
    };
}

/// A node on the stage.
#[derive(Clone, PartialEq, Debug)]
pub struct NodeView {
    /// Which.
    pub id: NodeId,
    /// What it is.
    pub role: RoleView,
    /// Its current term.
    pub term: Term,
    /// The rate of its clock.
    pub clock: ClockRate,
    /// Its disk.
    pub disk: DiskView,
}

/// The log of one node.
#[derive(Clone, PartialEq, Debug)]
pub struct LogView {
    /// Whose.
    pub id: NodeId,
    /// Whether the node is down (its log is then what its disk holds).
    pub down: bool,
    /// Whether it leads.
    pub leads: bool,
    /// Its entries. A clone is cheap; show only the rows in view.
    pub log: Log<SharedCommand>,
    /// Its commit index.
    pub commit: LogIndex,
    /// The last index it has applied.
    pub applied: LogIndex,
    /// The last index its disk holds.
    pub durable: LogIndex,
    /// What the current leader believes of it: next and match index.
    pub progress: Option<(LogIndex, LogIndex)>,
}

/// The state machine of one node.
#[derive(Clone, PartialEq, Debug)]
pub struct StateView {
    /// Whose.
    pub id: NodeId,
    /// Whether it is down: its state machine is then gone until it restarts.
    pub down: bool,
    /// The last index it has applied.
    pub applied: LogIndex,
    /// The configuration that it goes by: the newest in its log.
    pub members: Configuration,
    /// Keys and values in order of the keys.
    pub pairs: Vec<(Rc<str>, Rc<str>)>,
}

/// How an operation stands.
#[derive(Clone, PartialEq, Debug)]
pub enum OutcomeView {
    /// It waits for an answer, and why.
    Waiting(Option<Rc<Waiting>>),
    /// It was done; a read's value, `None` inside: absent.
    Ok(Option<Option<Rc<str>>>),
    /// It was definitely not done, and why.
    Failed(OperationFailure),
    /// Whether it was done is not known.
    Unknown,
}

/// An operation of a client.
#[derive(Clone, PartialEq, Debug)]
pub struct OperationView {
    /// A number of its own, rising.
    pub number: u64,
    /// The client's name.
    pub client: Rc<str>,
    /// What was asked, in words: `put x=1`.
    pub what: Rc<str>,
    /// How it stands.
    pub outcome: OutcomeView,
    /// Who answered.
    pub answered_by: Option<NodeId>,
    /// How long it took.
    pub latency: Option<Span>,
    /// How often the proxy has tried.
    pub tries: u32,
    /// Whether it read a value that had been written over before it was asked.
    pub is_stale: bool,
}

/// What the oracles say.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct SafetyView {
    /// The violations so far, the first first.
    pub violations: Vec<Violation>,
    /// What the clients saw.
    pub linearizability: Linearizability,
}
