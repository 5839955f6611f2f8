//! Finds the servers of a repeated run that stand in for the servers of the original run.

use flotilla_raft::{NodeId, NodeSet, Term};
use flotilla_simulator::scenario::{ExpectedRole, NodeSelector, Verb, role};
use flotilla_simulator::sim::{ClockRate, NetworkChange, NodeChange, RegionName, Server, World};

/// For each server of the original run, a different server of the repeated run. At first, each stands for itself.
#[derive(Clone)]
pub(super) struct StandIns([NodeId; NodeId::MAX as usize]);

impl Default for StandIns {
    fn default() -> Self {
        Self(std::array::from_fn(NodeId::from_index))
    }
}

impl StandIns {
    pub(super) const fn of(&self, original: NodeId) -> NodeId {
        self.0[original.index()]
    }

    /// The server that `stand_in` has stood for gets the former stand-in of `original`.
    #[must_use]
    pub(super) fn with(&self, original: NodeId, stand_in: NodeId) -> Self {
        let former = self.of(original);
        let mut all = Self(self.0.map(|id| if id == stand_in { former } else { id }));
        all.0[original.index()] = stand_in;
        all
    }

    /// Replaces names by those of their stand-ins. A word such as `leader` stays.
    pub(super) fn rename<'a>(&self, words: impl IntoIterator<Item = &'a mut NodeSelector>) {
        for word in words {
            if let NodeSelector::Node(id) = word {
                *id = self.of(*id);
            }
        }
    }

    /// Gives each server that a step has met a stand-in with its standing. A server keeps its stand-in if that still
    /// fits. Two stopped servers never trade places, so a restart follows its crash. `None` if the world lacks such a server.
    pub(super) fn matching(&self, met: &[MetServer], verb: &Verb, world: &World) -> Option<Self> {
        let is_stopped = |id| world.server(id).is_some_and(|server| !server.is_running());

        let mut all = self.clone();
        let mut taken = NodeSet::EMPTY;
        for server in met {
            let current = all.of(server.id);
            let others = world.servers().iter().map(Server::id);
            let others = others
                .filter(|&id| server.standing.is_some() && !taken.contains(id))
                .filter(|&id| !(is_stopped(id) && is_stopped(current)));
            all = std::iter::once(current)
                .chain(others)
                .map(|stand_in| all.with(server.id, stand_in))
                .find(|all| server.fits(all, verb, world))?;
            taken.insert(all.of(server.id));
        }

        // A later choice can change the links of an earlier one.
        let all_fit = met.iter().all(|server| server.fits(&all, verb, world));
        all_fit.then_some(all)
    }
}

/// A server that a step has met in the original run.
pub(super) struct MetServer {
    pub(super) id: NodeId,
    /// The step's word for it.
    word: NodeSelector,
    /// `None` for a server that the step adds to the cluster.
    standing: Option<Standing>,
}

impl MetServer {
    /// The single servers that the verb means in this world.
    pub(super) fn all(verb: &Verb, world: &World) -> Vec<Self> {
        let mut words = verb.clone();
        let met = words.servers_mut().into_iter().filter_map(|&mut word| {
            let id = word.server_in(world)?;
            let standing = Standing::of(id, &StandIns::default(), verb, world);
            Some(Self { id, word, standing })
        });
        met.collect()
    }

    fn fits(&self, stand_ins: &StandIns, verb: &Verb, world: &World) -> bool {
        match self.word {
            NodeSelector::Node(_) => Standing::of(self.id, stand_ins, verb, world) == self.standing,
            NodeSelector::Leader | NodeSelector::Follower => {
                self.word.server_in(world) == Some(stand_ins.of(self.id))
            }
        }
    }
}

/// A server's role, and all else that sets it apart from other servers in that role.
#[derive(PartialEq)]
struct Standing {
    role: ExpectedRole,
    /// `false` for a leader that has been replaced.
    is_newest_leader: bool,
    is_member: bool,
    own_settings: NodeChange,
    clock: ClockRate,
    /// The links to and from each server, in the order of the original run.
    links: Vec<[LinkStanding; 2]>,
    /// The region and the starting log. A leader may have any, and a stopped server may have been the leader.
    origin: Option<(Option<RegionName>, Vec<Term>)>,
    /// For a step of one of the lab's clients, the position of the client that stands beside the server.
    client: Option<usize>,
}

#[derive(PartialEq)]
struct LinkStanding {
    is_cut: bool,
    own_conditions: Option<NetworkChange>,
}

impl Standing {
    /// The standing of the stand-in for `original`.
    fn of(original: NodeId, stand_ins: &StandIns, verb: &Verb, world: &World) -> Option<Self> {
        let id = stand_ins.of(original);
        let server = world.server(id)?;

        let link = |from, to| LinkStanding {
            is_cut: !world.carries(from, to),
            own_conditions: world.own_conditions(from, to),
        };
        let others = world.servers().iter().map(|other| stand_ins.of(other.id()));
        let links = others.map(|other| [link(id, other), link(other, id)]);

        let origin = (server.is_running() && !server.is_leader()).then(|| {
            let config = world.config();
            let log = config.start_of(id).map(|start| start.log.clone());
            (config.regions.of(id), log.unwrap_or_default())
        });
        let client = world.lab_clients().position(|client| client.beside == id);

        Some(Self {
            role: role(server),
            is_newest_leader: world.leader() == Some(id),
            is_member: world.configuration().members().contains(id),
            own_settings: server.own(),
            clock: server.clock_rate(),
            links: links.collect(),
            origin,
            client: client.filter(|_| verb.is_client_step()),
        })
    }
}
