//! The members of the cluster: their configuration, and servers that join during the run.

use flotilla_raft::{
    ChangeRefusal, Configuration, Input, LogIndex, MembershipChange, NodeId, Persistent,
};

use super::action::NodeChange;
use super::clock::ServerClock;
use super::event::Happening;
use super::server::Server;
use super::world::World;
use crate::sim::obstacle::Obstacle;

impl World {
    /// Creates missing servers, then asks the leader for the change.
    pub(super) fn change_members(&mut self, leader: Option<NodeId>, change: MembershipChange) {
        for id in change.nodes().iter() {
            if self.server(id).is_none() {
                self.add_server(id);
            }
        }
        if let Some(leader) = leader {
            self.input(leader, Input::ChangeMembership(change));
        }
    }

    /// Adds a server with an empty disk. During a partition, it is alone.
    fn add_server(&mut self, id: NodeId) {
        self.network.grow(id, self.seed, &self.config.regions);
        if !self.groups.is_empty() {
            for other in self.servers.all() {
                self.network.set_partitioned(id, other.id, true);
                self.network.set_partitioned(other.id, id, true);
            }
            self.groups.push([id].into_iter().collect());
        }
        let server = Server::new(
            id,
            self.seed,
            ServerClock::default(),
            NodeChange::NONE,
            Persistent::default(),
        );
        self.servers.insert(server);
        self.emit(Happening::Added(id));
        self.start_server(id, LogIndex::ZERO);
    }

    /// Requires a running leader and a change that has an effect.
    pub(super) fn must_change(
        &self,
        leader: Option<NodeId>,
        change: MembershipChange,
    ) -> Result<(), Obstacle> {
        if self.config.raft.policy.has_quorums() {
            return Err(Obstacle::FixedMembers);
        }
        let Some(leader) = leader.and_then(|id| self.server(id)) else {
            return Err(Obstacle::NobodyLeads);
        };
        if leader.paused {
            return Err(Obstacle::IsPaused(leader.id));
        }
        let checked = leader
            .node()
            .map_or(Ok(()), |node| node.check_change(change));
        checked.map_err(|why| refusal(change, why))
    }

    /// Returns the leader's configuration, or the newest in any log if there is no leader.
    pub fn configuration(&self) -> Configuration {
        let newest = self.leader().and_then(|id| self.server(id)).or_else(|| {
            let servers = self.servers.all().iter();
            servers.max_by_key(|server| {
                let log = server.log();
                // A configuration in a snapshot counts as an entry at the snapshot's end.
                let in_log = log.configuration_at(log.last_index());
                let index = in_log.map_or(server.snapshot_index(), |(index, _)| index);
                let knows_any = self.configuration_of(server) != Configuration::default();
                let at = (log.term_at(index), index);
                (knows_any, at, std::cmp::Reverse(server.id))
            })
        });
        newest.map_or_else(Configuration::default, |server| {
            self.configuration_of(server)
        })
    }

    /// Returns the configuration that a server uses, or will use after its restart.
    pub fn configuration_of(&self, server: &Server) -> Configuration {
        if let Some(node) = server.node() {
            return *node.configuration();
        }
        if let Some(configuration) = self.observed_configuration(server.id) {
            return configuration;
        }

        let log = server.log();
        if let Some((_, newest)) = log.configuration_at(log.last_index()) {
            return newest;
        }
        match server.snapshot() {
            Some(snapshot) => snapshot.configuration,
            None => self.first_configuration(server.id),
        }
    }

    /// Returns the configuration that a node has before any log entry: the voters at the start of
    /// the run, or none for a server that joined later.
    pub(super) fn first_configuration(&self, id: NodeId) -> Configuration {
        if self.config.nodes.contains(id) {
            Configuration::new(self.config.nodes).with_quorums_of(self.config.raft.policy)
        } else {
            Configuration::default()
        }
    }
}

fn refusal(change: MembershipChange, why: ChangeRefusal) -> Obstacle {
    match (change, why) {
        (MembershipChange::AddVoter(id), _) => Obstacle::IsVoter(id),
        (MembershipChange::AddLearner(id), ChangeRefusal::NothingToChange) => {
            Obstacle::IsLearner(id)
        }
        (MembershipChange::Remove(id), ChangeRefusal::NothingToChange) => Obstacle::IsNoMember(id),
        (MembershipChange::Members(_), ChangeRefusal::NothingToChange) => Obstacle::AreTheVoters,
        (_, ChangeRefusal::NoVoterLeft) => Obstacle::NobodyWouldVote,
    }
}
