//! Everything that the stage draws of one moment. The session makes a new [`Scene`] for each frame.

use std::rc::Rc;

use super::{FlightView, LostFlight, NodeView};
use crate::raft::{NodeId, NodeSet, Term};
use crate::sim::SpanRange;
use crate::ui::widgets::by_address::ByAddress;

/// A tray shows at most five entries, and a sixth while it slides out.
pub const CHIPS_MAX: u64 = 6;

#[derive(Clone)]
pub struct Scene {
    /// Simulated time in µs. It advances smoothly between events.
    pub now: f64,
    /// `true` while time runs.
    pub is_playing: bool,
    /// Changes with every jump in time. Motions only connect scenes of the same take.
    pub take: ByAddress<()>,
    /// `true` if a press on a server crashes it: not in a lesson's card, nor in a recorded run.
    pub is_lab: bool,
    /// In order of their numbers.
    pub servers: Vec<SceneServer>,
    /// The highest index of any log.
    pub last_index: u64,
    /// The groups that no message can leave; one group if the network is connected.
    pub groups: Vec<NodeSet>,
    /// Directed links that are cut within a group.
    pub cuts: Vec<(NodeId, NodeId)>,
    /// Links with a latency of their own, each pair once.
    pub latencies: Vec<(NodeId, NodeId, SpanRange)>,
    pub flights: Vec<FlightView>,
    pub lost: Vec<LostFlight>,
    /// `None` in a recorded run, which has no clients.
    pub client: Option<SceneClient>,
}

impl Scene {
    /// Returns the part of its way at which a flight is drawn. While time stands, messages that have just left keep a
    /// distance from their sender: otherwise four requests for votes would look like one.
    pub fn progress(&self, flight: &FlightView) -> f64 {
        let is_spread = !self.is_playing && flight.kind.is_some();
        flight
            .progress(self.now)
            .max(if is_spread { 0.2 } else { 0.0 })
    }
}

#[derive(Clone, PartialEq, Debug)]
pub struct SceneServer {
    pub node: NodeView,
    pub name: Rc<str>,
    /// The rest of the election timeout from 1 to 0, and the start of the timer in µs.
    pub timer: Option<(f64, u64)>,
    /// The server that sent the newest entries, as far as this server knows.
    pub leader: Option<NodeId>,
    /// For a leader, the running servers of its term that it can send to.
    pub followers: NodeSet,
    /// `true` for a leader that cannot exchange messages with a majority.
    pub is_stranded: bool,
    /// A candidate's votes, or the copies of a leader's newest entry while it is not committed.
    pub count: Option<Quorums>,
    pub last_index: u64,
    pub commit_index: u64,
    /// Its entries among the last [`CHIPS_MAX`] indices of the cluster.
    pub chips: Vec<Chip>,
    pub lid: Option<Lid>,
}

impl SceneServer {
    /// Returns a server without a timer, a log or followers.
    pub fn bare(node: NodeView) -> Self {
        Self {
            name: node.id.to_string().into(),
            node,
            timer: None,
            leader: None,
            followers: NodeSet::EMPTY,
            is_stranded: false,
            count: None,
            last_index: 0,
            commit_index: 0,
            chips: Vec::new(),
            lid: None,
        }
    }
}

/// Progress towards a majority, or towards both majorities of a joint configuration.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Quorums {
    pub counted: NodeSet,
    pub voters: NodeSet,
    /// Empty unless the configuration is joint.
    pub outgoing: NodeSet,
}

impl Quorums {
    /// Returns the counted and the needed servers of each majority.
    pub fn each(self) -> impl Iterator<Item = (usize, usize)> {
        let sets = [self.voters, self.outgoing].into_iter();
        sets.filter(|set| !set.is_empty())
            .map(move |set| (self.counted.intersection(set).len(), set.len() / 2 + 1))
    }
}

/// An entry as the stage draws it.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Chip {
    pub index: u64,
    pub term: Term,
    pub label: Label,
    /// `true` for the no-op with which a leader opens its term.
    pub opens_term: bool,
    pub is_committed: bool,
    /// `true` until the disk has the entry.
    pub is_pending: bool,
    /// `true` if the leader has an entry of another term at this index.
    pub differs: bool,
    /// `true` if a wrong rule has erased a committed entry of another term at this index.
    pub replaces_committed: bool,
}

/// Up to four characters; a longer text keeps three and gets an ellipsis. A frame makes hundreds of
/// labels, so they do not allocate.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Label([Option<char>; 4]);

impl Label {
    pub fn new(parts: &[&str]) -> Self {
        let characters = parts.iter().flat_map(|part| part.chars());
        let mut characters = characters.map(|c| if c.is_control() { ' ' } else { c });
        let mut label = std::array::from_fn(|_| characters.next());
        if characters.next().is_some() {
            label[3] = Some('…');
        }
        Self(label)
    }

    pub fn text(self) -> String {
        self.0.into_iter().flatten().collect()
    }
}

/// A snapshot, which lies over the entries that it replaces.
#[derive(Clone, PartialEq, Debug)]
pub struct Lid {
    pub last_index: u64,
    pub term: Term,
    /// The first few pairs of its state, such as `x=4`; more than any lid has room for.
    pub pairs: Rc<[String]>,
}

/// The clients, which share one seat.
#[derive(Clone, PartialEq, Debug)]
pub struct SceneClient {
    /// Number of clients that have asked for something.
    pub clients: usize,
    /// Number of operations without an answer.
    pub pending: u64,
    /// The newest operation. A load has too many operations to name one.
    pub newest: Option<NewestOperation>,
}

#[derive(Clone, PartialEq, Debug)]
pub struct NewestOperation {
    pub client: Rc<str>,
    pub record: crate::sim::OperationRecord,
    /// The reason for waiting, once the operation is late or has been tried twice.
    pub wait: Option<crate::why::OperationWait>,
}
