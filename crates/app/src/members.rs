//! Counts the voters, and follows a change of them by joint consensus through its two entries (§6).

use flotilla_explain::facts::marks;
use flotilla_raft::{Configuration, LogIndex, NodeId, NodeSet};
use flotilla_simulator::sim::{Server, World};

use crate::session::view::{NodeView, RoleView};

/// `true` if the running servers of the group are a majority of the voters.
pub fn has_running_majority(group: NodeSet, nodes: &[NodeView]) -> bool {
    let all = |test: fn(&&NodeView) -> bool| -> NodeSet {
        nodes.iter().filter(test).map(|node| node.id).collect()
    };
    let voters = all(|node| node.is_voter);
    let running = all(|node| !matches!(node.role, RoleView::Down | RoleView::Paused));
    Configuration::new(voters).is_quorum(group.intersection(running))
}

/// The latest change in the leader's log.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct JointChange {
    /// Has the old and the new voters.
    pub configuration: Configuration,
    /// The entry that needs a majority of both groups.
    pub joint: ChangeEntry,
    /// The entry with only the new voters, once the leader has appended it.
    pub new: Option<ChangeEntry>,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct ChangeEntry {
    pub index: LogIndex,
    pub stored: NodeSet,
    /// `true` once the leader knows it.
    pub is_committed: bool,
}

impl JointChange {
    /// `None` without a leader, and once an entry after the change is committed.
    pub fn of(world: &World) -> Option<Self> {
        Self::led_by(world.server(world.leader()?)?, world)
    }

    fn led_by(leader: &Server, world: &World) -> Option<Self> {
        let log = leader.log();
        let (index, newest) = log.configuration_at(log.last_index())?;
        if newest.is_joint() {
            return Some(Self {
                configuration: newest,
                joint: ChangeEntry::at(index, leader, world)?,
                new: None,
            });
        }

        let (joint_index, before) = log.configuration_at(LogIndex(index.0.checked_sub(1)?))?;
        if !before.is_joint() || leader.commit_index() > index {
            return None;
        }
        Some(Self {
            configuration: before,
            joint: ChangeEntry::at(joint_index, leader, world)?,
            new: ChangeEntry::at(index, leader, world),
        })
    }
}

/// A leader needs a majority of these voters, or needed one earlier in the same change.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct VoterGroup {
    pub leader: NodeId,
    /// `true` for the voters with which the run or the joint change began.
    pub is_old: bool,
    pub voters: NodeSet,
    /// The voters that store the leader's last entry.
    pub stored: NodeSet,
    /// `None` once the group no longer counts.
    pub needed: Option<usize>,
}

impl VoterGroup {
    /// The groups of each leader, the old one first.
    pub fn all(world: &World) -> Vec<Self> {
        let leaders = world.servers().iter().filter(|server| server.is_leader());
        leaders
            .filter_map(|leader| Self::of(leader, world))
            .flatten()
            .collect()
    }

    fn of(leader: &Server, world: &World) -> Option<Vec<Self>> {
        let configuration = leader.node()?.configuration().for_commits();
        let last = ChangeEntry::at(leader.log().last_index(), leader, world)?;
        let group = |voters: NodeSet, is_old, counts: bool| Self {
            leader: leader.id(),
            is_old,
            voters,
            stored: last.stored.intersection(voters),
            needed: counts.then(|| configuration.quorum_among(voters)),
        };

        let voters = configuration.voters();
        Some(match JointChange::led_by(leader, world) {
            Some(change) => vec![
                group(change.configuration.outgoing(), true, change.new.is_none()),
                group(voters, false, true),
            ],
            None => vec![group(voters, voters == world.config().nodes, true)],
        })
    }
}

impl ChangeEntry {
    fn at(index: LogIndex, leader: &Server, world: &World) -> Option<Self> {
        leader.log().term_at(index)?;
        Some(Self {
            index,
            stored: marks::holders(leader, index, world),
            is_committed: index <= leader.commit_index(),
        })
    }
}
