//! The things that a client can find out about the servers.

use flotilla_raft::{NodeId, Refusal};

use crate::sim::OperationAnswer;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ClientFinding {
    /// The server has executed a write, which only a leader does.
    Served(NodeId),
    /// A server has refused a request, and named the leader or its own successor.
    Hint { by: NodeId, leader: NodeId },
    /// The client has just failed at the named server, so it does not go there.
    UselessHint { by: NodeId, leader: NodeId },
    /// The server has refused a request, and knows no leader.
    NoHint(NodeId),
    /// Its machine has refused the connection.
    Down(NodeId),
    /// No connection came about, because a link is cut.
    Unreachable(NodeId),
    /// The connection broke while a request waited at the server.
    Crashed(NodeId),
    /// The server stepped down while a request waited there.
    SteppedDown(NodeId),
    /// The server has owed a reply for too long.
    Silent(NodeId),
}

impl ClientFinding {
    /// `None` for an answer that gives no reason to ask another server.
    pub(in crate::sim) const fn of_refusal(by: NodeId, answer: &OperationAnswer) -> Option<Self> {
        match *answer {
            OperationAnswer::Refused(
                Refusal::NotLeader {
                    leader: Some(leader),
                }
                | Refusal::HandsOver { to: leader },
            ) => Some(Self::Hint { by, leader }),
            OperationAnswer::Refused(Refusal::NotLeader { leader: None }) => Some(Self::NoHint(by)),
            OperationAnswer::Refused(Refusal::Deposed) => Some(Self::SteppedDown(by)),
            OperationAnswer::ConnectionRefused => Some(Self::Down(by)),
            OperationAnswer::ConnectionReset => Some(Self::Crashed(by)),
            OperationAnswer::Response(_)
            | OperationAnswer::SessionExpired(_)
            | OperationAnswer::Unknown => None,
        }
    }

    /// The server that the client had asked.
    pub const fn server(self) -> NodeId {
        match self {
            Self::Hint { by, .. } | Self::UselessHint { by, .. } => by,
            Self::Served(server)
            | Self::NoHint(server)
            | Self::Down(server)
            | Self::Unreachable(server)
            | Self::Crashed(server)
            | Self::SteppedDown(server)
            | Self::Silent(server) => server,
        }
    }

    /// The server that the client then takes for the leader.
    pub const fn leader(self) -> Option<NodeId> {
        match self {
            Self::Served(leader) | Self::Hint { leader, .. } => Some(leader),
            Self::UselessHint { .. }
            | Self::NoHint(_)
            | Self::Down(_)
            | Self::Unreachable(_)
            | Self::Crashed(_)
            | Self::SteppedDown(_)
            | Self::Silent(_) => None,
        }
    }
}
