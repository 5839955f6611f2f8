//! Decides what became of a membership change.

use flotilla_raft::{Configuration, LogIndex, MembershipChange, NodeId, NodeSet, Rule, Term};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::{Happening, Server, World};

use super::request::is_committed;
use super::{holders, team};
use crate::observed::majority::configuration_at;
use crate::observed::{Witness, rules_of};

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum ChangeStanding {
    /// The future voters have to catch up. The `absent` ones cannot.
    Waiting {
        learners: NodeSet,
        absent: NodeSet,
    },
    /// Its entry is not committed. The `possible` voters have it, or can get it.
    UnderWay {
        index: LogIndex,
        possible: Count,
    },
    Done {
        index: LogIndex,
        voters: NodeSet,
    },
    /// These learners did not catch up.
    GivenUp(NodeSet),
    /// These changes waited only in the memory of a leader that has crashed or stepped down.
    LostWithLeader(Vec<MembershipChange>),
}

impl ChangeStanding {
    /// The change that the world's last event has ended at this server, or else the one that the server works on.
    pub(crate) fn at(server: &Server, world: &World, witness: &Witness) -> Option<Self> {
        Self::lost(server, world)
            .or_else(|| Self::ended(server, world, witness))
            .or_else(|| Self::open(server, world))
    }

    fn lost(server: &Server, world: &World) -> Option<Self> {
        let mut lost =
            Vec::from_iter(rules_of(server.id(), world).filter_map(|rule| match *rule {
                Rule::DropChange { change } => Some(change),
                _ => None,
            }));
        if world
            .happenings()
            .contains(&Happening::Crashed(server.id()))
        {
            lost.extend(&server.lost_changes);
        }
        (!lost.is_empty()).then_some(Self::LostWithLeader(lost))
    }

    fn ended(server: &Server, world: &World, witness: &Witness) -> Option<Self> {
        rules_of(server.id(), world).find_map(|rule| match *rule {
            Rule::AbortChange { learners, .. } => Some(Self::GivenUp(learners)),
            Rule::LeaderCommit { old, new } => Self::done(server, old, new, world, witness),
            _ => None,
        })
    }

    /// The first commit of a configuration that ends a change of the voters. The leader may begin the next one at once.
    pub(crate) fn done(
        leader: &Server,
        old: LogIndex,
        new: LogIndex,
        world: &World,
        witness: &Witness,
    ) -> Option<Self> {
        let log = leader.log();
        let (index, configuration) = log.configuration_at(new)?;
        if index <= old || configuration.is_joint() {
            return None;
        }

        let voters = configuration.voters();
        let before = configuration_at(world, leader, index.previous());
        let changes_voters = before.is_joint() || before.voters() != voters;
        let is_first = witness.commit(index)?.at == world.now();
        (changes_voters && is_first && witness.has_committed(leader, index))
            .then_some(Self::Done { index, voters })
    }

    fn open(leader: &Server, world: &World) -> Option<Self> {
        let node = leader.node().filter(|node| node.is_leader())?;
        let log = leader.log();
        if let Some((index, _)) = log.configuration_at(log.last_index())
            && index > leader.commit_index()
        {
            let servers = team(leader, world).union(holders(leader, index, world));
            let possible = Count::of_copies(servers, *node.configuration(), node.policy());
            return Some(Self::UnderWay { index, possible });
        }

        let (Rule::CatchUp { learners, .. }, _) = node.waiting_change()? else {
            return None;
        };
        Some(Self::Waiting {
            learners,
            absent: learners.difference(team(leader, world)),
        })
    }
}

/// A configuration that a leader has appended.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct AppendedChange {
    pub leader: NodeId,
    pub index: LogIndex,
    pub term: Term,
    /// The servers whose membership it changes.
    pub servers: NodeSet,
}

/// The appended changes that can still go either way. Their entries outlive their leaders.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(crate) struct OpenChanges(Vec<AppendedChange>);

impl OpenChanges {
    pub(crate) fn add(&mut self, leader: &Server, index: LogIndex, world: &World) {
        // The next leader finishes a change whose joint configuration is committed.
        if configuration_at(world, leader, index.previous()).is_joint() {
            return;
        }
        self.0.push(AppendedChange {
            leader: leader.id(),
            index,
            term: leader.hard_state().current_term,
            servers: changed_servers(leader, index, world),
        });
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Forgets the changes that are decided, and returns one that other entries have superseded.
    pub(crate) fn take_superseded(&mut self, witness: &Witness) -> Option<AppendedChange> {
        let verdict = |change: &AppendedChange| is_committed(change.index, change.term, witness);
        self.0.retain(|change| verdict(change) != Some(true));
        let place = self.0.iter().position(|change| verdict(change).is_some())?;
        Some(self.0.remove(place))
    }
}

/// The servers whose membership the configuration at `index` changes.
pub(crate) fn changed_servers(holder: &Server, index: LogIndex, world: &World) -> NodeSet {
    let old = configuration_at(world, holder, index.previous());
    changed_members(old, configuration_at(world, holder, index))
}

/// The servers whose membership differs. A joint configuration still counts as the one before it, if it is the `old` one.
pub(crate) fn changed_members(old: Configuration, new: Configuration) -> NodeSet {
    let old_voters = if old.is_joint() {
        old.outgoing()
    } else {
        old.voters()
    };

    let members = old.members().union(new.members()).iter();
    members
        .filter(|&id| {
            old_voters.contains(id) != new.voters().contains(id)
                || old.learners().contains(id) != new.learners().contains(id)
        })
        .collect()
}
