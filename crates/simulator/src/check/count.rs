//! Counts voters: 3 of 5 have something, and 3 are needed.

use flotilla_raft::{Configuration, LogIndex, Node, NodeSet, Policy, RequestWait, RuleChange};

use crate::sim::kv::SharedCommand;

/// The voters of a configuration that have given a vote, stored an entry, or answered.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Count {
    nodes: NodeSet,
    of: Configuration,
    takes_all: bool,
}

impl Count {
    /// Counts those of `nodes` that vote in this configuration.
    pub const fn new(nodes: NodeSet, of: Configuration) -> Self {
        let nodes = nodes.intersection(of.electorate());
        Self {
            nodes,
            of,
            takes_all: false,
        }
    }

    /// Counts the copies of an entry against the number that a commit needs by the rules in force.
    pub const fn of_copies(holders: NodeSet, of: Configuration, policy: Policy) -> Self {
        Self {
            takes_all: policy.contains(RuleChange::CommitNeedsAll),
            ..Self::new(holders, of.with_quorums_of(policy).for_commits())
        }
    }

    /// The voters whose copies of an entry a leader counts.
    pub fn by_leader(leader: &Node<SharedCommand>, index: LogIndex) -> Self {
        let electorate = leader.configuration().electorate();
        let holders = electorate
            .iter()
            .filter(|&id| leader.counted_index(id).is_some_and(|up_to| up_to >= index));
        Self::of_copies(holders.collect(), *leader.configuration(), leader.policy())
    }

    /// A candidate's votes, or the confirmed copies of a leader's newest entry while that is not committed.
    pub fn awaited_by(node: &Node<SharedCommand>) -> Option<Self> {
        if !node.is_leader() {
            return Some(Self::new(node.votes()?, *node.configuration()));
        }

        let last = node.log().last_index();
        // A leader never counts copies of an entry from an earlier term (§5.4.2).
        let counts = last > node.commit_index() && !node.lacks_own_entry();
        counts.then(|| Self::by_leader(node, last))
    }

    /// Counts servers against the number that ends a request's wait. A round of heartbeats commits nothing.
    pub const fn for_wait(
        wait: RequestWait,
        nodes: NodeSet,
        of: Configuration,
        policy: Policy,
    ) -> Self {
        match wait {
            RequestWait::Commit { .. } | RequestWait::OwnTerm { .. } => {
                Self::of_copies(nodes, of, policy)
            }
            RequestWait::Round { .. }
            | RequestWait::Forwarded { .. }
            | RequestWait::Apply { .. } => Self::new(nodes, of.for_commits()),
        }
    }

    /// Counts other servers in the same way.
    pub const fn with_nodes(self, nodes: NodeSet) -> Self {
        Self {
            nodes: nodes.intersection(self.of.electorate()),
            ..self
        }
    }

    /// `true` if they are a majority, whatever the rules in force demand.
    pub const fn is_majority(&self) -> bool {
        self.of.by_majority().is_quorum(self.nodes)
    }

    pub const fn nodes(&self) -> NodeSet {
        self.nodes
    }

    pub const fn of(&self) -> &Configuration {
        &self.of
    }

    /// The voters that do not count.
    pub const fn others(&self) -> NodeSet {
        self.of.electorate().difference(self.nodes)
    }

    /// `true` if they are a quorum; in a joint configuration, of the old and of the new voters (§6).
    pub const fn is_quorum(&self) -> bool {
        self.of.is_quorum(self.nodes) && (!self.takes_all || self.others().is_empty())
    }

    pub const fn needs(&self) -> QuorumSize {
        QuorumSize(self.of, self.takes_all)
    }
}

/// The size of a quorum, as explanations write it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct QuorumSize(Configuration, bool);

impl QuorumSize {
    pub const fn of(&self) -> &Configuration {
        &self.0
    }

    /// The number of these voters that a quorum has.
    pub const fn among(self, voters: NodeSet) -> usize {
        if self.1 {
            voters.len()
        } else {
            self.0.quorum_among(voters)
        }
    }
}
