//! Operations and answers on their way between clients, proxy and nodes.

use std::hash::{Hash, Hasher};

use flotilla_raft::{NodeId, Refusal, Time};

use super::config::SpanRange;
use super::event::EventId;
use super::random::Stream;
use crate::sim::kv::{Response, SessionExpired};

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum LegEnd {
    Client,
    Proxy,
    Node(NodeId),
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum LegLoad {
    /// An operation on its way to a node.
    Request,
    /// An answer on its way to the client.
    Answer {
        answer: OperationAnswer,
        /// `None` if the proxy itself answers.
        by: Option<NodeId>,
    },
}

/// An answer to an operation, from a node unless stated otherwise.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum OperationAnswer {
    Response(Response),
    Refused(Refusal),
    /// The client's session has expired at this time of the state machine.
    SessionExpired(Time),
    /// The proxy gave up: the outcome is unknown.
    Unknown,
    /// The node's process is down, so its machine refuses the connection.
    ConnectionRefused,
    /// The node's process crashed and broke the connection.
    ConnectionReset,
}

impl From<Result<Response, SessionExpired>> for OperationAnswer {
    fn from(result: Result<Response, SessionExpired>) -> Self {
        match result {
            Ok(response) => Self::Response(response),
            Err(SessionExpired { time }) => Self::SessionExpired(time),
        }
    }
}

/// One hop of an operation or an answer. No leg is lost by chance.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Leg {
    pub id: u64,
    /// Number of the operation.
    pub operation: u64,
    /// Number of the attempt, from 1; 0 between client and proxy.
    pub attempt: u32,
    pub from: LegEnd,
    pub to: LegEnd,
    pub load: LegLoad,
    pub sent: Time,
    pub arrives: Time,
    /// The event that sent the leg.
    pub cause: EventId,
    /// The session in which an attempt left. In a later one, no server would recognise it as a retry.
    pub(super) session: Option<Time>,
    /// The server has recognised a retry, and repeats its reply.
    pub is_repeated: bool,
    /// In a result from a follower, the leader that it knows.
    pub(super) hint: Option<NodeId>,
    /// Its client has taken the attempt back from a closed connection.
    pub(super) is_withdrawn: bool,
}

/// The digest of a run takes its lost legs. It leaves out the hint, which follows from the rest of the run.
impl Hash for Leg {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.id, self.operation, self.attempt, self.from, self.to).hash(state);
        (&self.load, self.sent, self.arrives, self.cause).hash(state);
        (self.session, self.is_repeated, self.is_withdrawn).hash(state);
    }
}

impl Leg {
    /// `None` between a client and the proxy.
    pub const fn server(&self) -> Option<NodeId> {
        match (self.from, self.to) {
            (LegEnd::Node(server), _) | (_, LegEnd::Node(server)) => Some(server),
            _ => None,
        }
    }

    /// `true` for a reply which says that the attempt had no effect, and that the client should ask elsewhere.
    pub(super) const fn is_refusal(&self) -> bool {
        matches!(
            self.load,
            LegLoad::Answer {
                answer: OperationAnswer::ConnectionRefused
                    | OperationAnswer::Refused(
                        Refusal::NotLeader { .. } | Refusal::HandsOver { .. }
                    ),
                ..
            }
        )
    }

    /// `true` for the reply to an operation that was executed.
    pub const fn has_result(&self) -> bool {
        matches!(
            self.load,
            LegLoad::Answer {
                answer: OperationAnswer::Response(_),
                ..
            }
        )
    }
}

/// The legs under way.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Legs {
    random: Stream,
    /// In order of their ids.
    legs: Vec<Leg>,
    sent: u64,
}

impl Legs {
    pub(super) fn new(seed: u64) -> Self {
        Self {
            random: Stream::new(seed, "legs", 0),
            legs: Vec::new(),
            sent: 0,
        }
    }

    /// Sends a leg; returns its id and its arrival time.
    pub(super) fn send(&mut self, leg: Leg, latency: SpanRange) -> (u64, Time) {
        self.sent += 1;
        let id = self.sent;
        let arrives = leg.sent + self.random.span(latency);
        self.legs.push(Leg { id, arrives, ..leg });
        (id, arrives)
    }

    pub(super) fn take(&mut self, id: u64) -> Option<Leg> {
        Some(self.legs.remove(self.place(id)?))
    }

    /// Marks the attempts of an operation that have not reached their server.
    pub(super) fn withdraw(&mut self, operation: u64) {
        for leg in &mut self.legs {
            leg.is_withdrawn |= leg.operation == operation && leg.load == LegLoad::Request;
        }
    }

    pub(super) fn contains(&self, id: u64) -> bool {
        self.place(id).is_some()
    }

    fn place(&self, id: u64) -> Option<usize> {
        self.legs.binary_search_by(|leg| leg.id.cmp(&id)).ok()
    }

    pub(super) fn to_node(&self, id: u64) -> Option<NodeId> {
        match self.legs[self.place(id)?].to {
            LegEnd::Node(node) => Some(node),
            LegEnd::Client | LegEnd::Proxy => None,
        }
    }

    /// The number of each leg's operation.
    pub(super) fn operations(&self) -> impl Iterator<Item = u64> {
        self.iter().map(|leg| leg.operation)
    }

    pub(super) fn iter(&self) -> impl DoubleEndedIterator<Item = &Leg> {
        self.legs.iter()
    }
}
