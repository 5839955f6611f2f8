//! The proxy, as the stage draws it.

use flotilla_raft::NodeId;
use flotilla_simulator::sim::ClientFinding;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SceneProxy {
    /// `true` if the lab's first client sends through it. Otherwise only a load or a script does.
    pub serves_first_client: bool,
    /// Its words and its line both come from this.
    pub activity: ProxyActivity,
    /// The last failed attempt of the same request. It stays until a server has answered the next attempt.
    pub setback: Option<ClientFinding>,
}

/// The proxy's work on the newest of its open requests.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ProxyActivity {
    /// It has no request, and knows no leader.
    Ready,
    /// It has no request, or too many to show one. It would send a write to this server.
    Presumes(NodeId),
    /// It has a load, and knows no leader.
    Seeks,
    /// The request is on its way to this server.
    Tries(NodeId),
    /// The network stops the connection to this server, or has lost a message on it.
    IsBlocked(NodeId),
    /// This server has the request, or has replied.
    Waits(NodeId),
    Pauses,
}

impl ProxyActivity {
    /// The server of the present attempt.
    pub const fn server(self) -> Option<NodeId> {
        match self {
            Self::Tries(server) | Self::IsBlocked(server) | Self::Waits(server) => Some(server),
            Self::Ready | Self::Presumes(_) | Self::Seeks | Self::Pauses => None,
        }
    }
}
