//! The lanes of *Messages*, from top to bottom.

use flotilla_raft::NodeId;
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::sim::Host;
use flotilla_timeline::{Branch, LabSender};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LaneOwner {
    Server(NodeId),
    /// Its lane follows that of its server, so its arrows cross no river.
    LabClient(LabSender),
    Proxy,
    /// A load can have many clients, so those without a place share a lane.
    OtherClients,
}

impl LaneOwner {
    /// The server whose links it uses.
    pub const fn place(self) -> Option<NodeId> {
        match self {
            Self::Server(server) | Self::LabClient(LabSender { beside: server, .. }) => {
                Some(server)
            }
            Self::Proxy | Self::OtherClients => None,
        }
    }

    fn takes(self, host: Host) -> bool {
        match self {
            Self::Server(server) => host == Host::Node(server),
            Self::LabClient(client) => host == Host::Client(client.id),
            Self::Proxy => host == Host::Proxy,
            Self::OtherClients => matches!(host, Host::Client(_)),
        }
    }
}

#[derive(Clone, Default, Debug)]
pub struct LaneOrder(pub Vec<LaneOwner>);

impl LaneOrder {
    pub fn of(branch: &Branch) -> Self {
        let mut lanes = Vec::new();
        for server in branch.nodes().iter() {
            lanes.push(LaneOwner::Server(server));
            let client = branch.lab_senders().find(|client| client.beside == server);
            lanes.extend(client.map(LaneOwner::LabClient));
        }

        let mut verbs = branch.script().steps.iter().map(|step| &step.verb);
        if verbs.clone().any(uses_proxy) {
            lanes.push(LaneOwner::Proxy);
        }
        if verbs.any(|verb| {
            matches!(
                verb,
                Verb::Load(_) | Verb::Operation { .. } | Verb::Request { .. }
            )
        }) {
            lanes.push(LaneOwner::OtherClients);
        }
        Self(lanes)
    }

    /// A host without a lane lies below all lanes.
    pub fn row(&self, host: Host) -> usize {
        self.0.iter().take_while(|lane| !lane.takes(host)).count()
    }

    /// Keeps the lanes of the servers and of these hosts.
    pub fn only_for(mut self, hosts: &[Host]) -> Self {
        self.0.retain(|lane| {
            matches!(lane, LaneOwner::Server(_)) || hosts.iter().any(|&host| lane.takes(host))
        });
        self
    }
}

fn uses_proxy(verb: &Verb) -> bool {
    matches!(verb, Verb::Load(_) | Verb::Operation { node: None, .. })
        || matches!(verb, Verb::Request { operation, node: None } if operation.is_read())
}
