//! Read access to the state of a node.

use super::commit::NextCommit;
use super::configuration::Configuration;
use super::leader::Leader;
use super::log::Log;
use super::message::Message;
use super::node::{Node, Role};
use super::policy::Policy;
use super::progress::Progress;
use super::snapshot::Snapshot;
use super::types::{LogIndex, NodeId, NodeSet, Term, Time};

impl<C: Clone> Node<C> {
    /// The id with which the node was started.
    pub const fn id(&self) -> NodeId {
        self.state.id
    }

    /// The deliberate changes to Raft's rules; none by default.
    pub const fn policy(&self) -> Policy {
        self.state.settings.policy
    }

    /// `currentTerm`: the latest term that the node has seen.
    pub const fn current_term(&self) -> Term {
        self.state.hard_state.current_term
    }

    /// `votedFor`: the candidate that got the node's vote in the current term.
    pub const fn voted_for(&self) -> Option<NodeId> {
        self.state.hard_state.voted_for
    }

    /// The log in memory. Its entries after [`Self::durable_index`] are not yet on disk.
    pub const fn log(&self) -> &Log<C> {
        &self.state.log
    }

    /// Number of messages that wait for the disk.
    pub fn held_messages(&self) -> usize {
        self.held().len()
    }

    /// The messages that wait for the disk, the oldest first.
    pub fn held(&self) -> impl ExactSizeIterator<Item = &Message<C>> {
        self.state.durability.held()
    }

    /// `commitIndex`: the highest index that the node knows to be committed.
    pub const fn commit_index(&self) -> LogIndex {
        self.state.commit_index
    }

    /// `lastApplied`: the highest index that the node has applied to its state machine.
    pub const fn last_applied(&self) -> LogIndex {
        self.state.last_applied
    }

    /// Every node starts as a follower (§5.2).
    pub const fn role(&self) -> &Role {
        &self.role
    }

    /// The votes for this candidate, or the promised votes for this pre-candidate. Nodes without a
    /// vote do not count.
    pub const fn votes(&self) -> Option<NodeSet> {
        match &self.role {
            Role::Candidate { votes } | Role::PreCandidate { votes } => {
                Some(votes.intersection(self.state.configuration.electorate()))
            }
            Role::Follower | Role::Leader(_) => None,
        }
    }

    /// `true` if the node regards itself as the leader. A later term may already have another one.
    pub const fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    /// `true` if the log has no entry from the current term. Such a leader can commit nothing yet (§5.4.2).
    pub fn lacks_own_entry(&self) -> bool {
        self.log().last_term() < self.current_term()
    }

    /// The leader of the current term, as far as this node knows.
    pub const fn leader(&self) -> Option<NodeId> {
        self.state.leader_id
    }

    /// The time of the last message from [`Self::leader`], by this node's clock.
    pub const fn leader_heard_at(&self) -> Option<Time> {
        self.state.leader_heard_at
    }

    /// The configuration in force, committed or not (§6).
    pub const fn configuration(&self) -> &Configuration {
        &self.state.configuration
    }

    /// The snapshot that the log continues (§7).
    pub const fn snapshot(&self) -> Option<&Snapshot> {
        self.state.snapshots.latest()
    }

    /// Returns `true` if the node has applied committed entries since its newest snapshot, and knows
    /// their configuration.
    pub fn can_snapshot(&self) -> bool {
        self.state.can_snapshot()
    }

    /// The disk has the log up to this index.
    pub const fn durable_index(&self) -> LogIndex {
        self.state.durability.durable_index()
    }

    /// A candidate counts its own vote only when this is `true`.
    pub fn hard_state_is_durable(&self) -> bool {
        self.state.durability.hard_state_is_durable()
    }

    /// The target of this leader's leadership transfer, and `true` if it has been ordered to
    /// campaign (dissertation §3.10).
    pub const fn transfer(&self) -> Option<(NodeId, bool)> {
        match &self.role {
            Role::Leader(leader) => match leader.transfer {
                Some(transfer) => Some((transfer.to, transfer.timeout_now_sent)),
                None => None,
            },
            _ => None,
        }
    }

    /// The nodes that have answered this leader since its last quorum check (dissertation §6.2).
    pub const fn heard(&self) -> Option<NodeSet> {
        match &self.role {
            Role::Leader(leader) => Some(leader.heard),
            _ => None,
        }
    }

    /// This leader's knowledge about a follower. `None` if this node does not lead or does not
    /// replicate to `of`.
    pub fn progress(&self, of: NodeId) -> Option<&Progress> {
        let leader = self.as_leader()?;
        if !self.state.peers(leader).contains(of) {
            return None;
        }
        leader.progress.get(of.index())
    }

    /// Returns `None` if this node does not lead.
    pub fn next_commit(&self) -> Option<NextCommit> {
        Some(self.state.next_commit(self.as_leader()?))
    }

    /// The end of the entries that this leader counts for a node: the match index of a follower,
    /// the durable part of its own log. `None` if this node does not lead or does not know `id`.
    pub fn counted_index(&self, id: NodeId) -> Option<LogIndex> {
        self.state.counted_index(self.as_leader()?, id)
    }

    pub(super) const fn as_leader(&self) -> Option<&Leader> {
        match &self.role {
            Role::Leader(leader) => Some(leader),
            Role::Follower | Role::PreCandidate { .. } | Role::Candidate { .. } => None,
        }
    }
}
