//! A question: some changes, and perhaps the size of the cluster and of its quorums.

use flotilla_raft::{NodeSet, Policy, RuleChange};
use flotilla_search::hunt::{Additions, HarmHunt, Hunt};
use flotilla_simulator::scenario::settings::QUORUM_CLUSTERS;
use flotilla_simulator::scenario::{Scenario, Verb, parse};
use flotilla_simulator::sim::{Config, ReadMode, SpanRange};
use flotilla_text::i18n::catalogue;

use crate::quorums::QuorumSizes;
use crate::{Clause, ClauseGroup, Premise};

/// A slow disk's time for a write: an entry visibly waits for it, but an election does not fail.
pub const SLOW_DISK: SpanRange = SpanRange::from_millis(50, 50);

catalogue! {
    /// The reason why some changes and quorums do not go together. `to_string()` returns the English text.
    pub enum RuleSetError {
        SameClause(one: RuleChange, other: RuleChange): "{one} and {other} change the same clause. Choose one of them.";
        ClusterSize(least: usize, most: usize): "Quorums can be set only in a cluster of {least} to {most} servers.";
        QuorumOutOfRange(servers: usize): "A quorum must have 1 to {servers} servers, because the cluster has {servers}.";
        ChangesMembers(change: RuleChange):
            "{change} is about membership changes, but quorums need fixed members. Leave out one of the two.";
    }
}

/// Rules that can be judged together.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RuleSet {
    policy: Policy,
    /// `None` asks about clusters of any size.
    nodes: Option<usize>,
}

impl RuleSet {
    pub const RAFT: Self = Self {
        policy: Policy::CORRECT,
        nodes: None,
    };

    /// Raft with these changes. Only quorums other than majorities fix the size of the cluster.
    ///
    /// # Errors
    /// If the changes and the quorums do not go together.
    pub fn of(
        changes: impl IntoIterator<Item = RuleChange>,
        quorums: Option<QuorumSizes>,
    ) -> Result<Self, RuleSetError> {
        match quorums.filter(|&sizes| sizes != QuorumSizes::majorities(sizes.nodes)) {
            Some(sizes) => Self::new(changes, Some(sizes.nodes))?
                .with_quorums(Some(sizes.votes), Some(sizes.copies)),
            None => Self::new(changes, None),
        }
    }

    /// Raft with these changes, in a cluster of this size or of any.
    ///
    /// # Errors
    /// If two of them change the same clause.
    pub fn new(
        changes: impl IntoIterator<Item = RuleChange>,
        nodes: Option<usize>,
    ) -> Result<Self, RuleSetError> {
        let policy = Policy::of(changes);
        for one in policy.changes() {
            let rival = policy
                .changes()
                .find(|&other| other > one && Clause::of(other) == Clause::of(one));
            if let Some(other) = rival {
                return Err(RuleSetError::SameClause(one, other));
            }
        }
        Ok(Self { policy, nodes })
    }

    /// Sets the number of votes that elect a leader, and of copies that commit an entry. `None` is a majority. A
    /// cluster of any size becomes one of five servers.
    ///
    /// # Errors
    /// If the cluster cannot have these quorums.
    pub fn with_quorums(
        self,
        votes: Option<usize>,
        copies: Option<usize>,
    ) -> Result<Self, RuleSetError> {
        let nodes = self.nodes.unwrap_or(Config::default().nodes.len());
        if !QUORUM_CLUSTERS.contains(&nodes) {
            let (least, most) = QUORUM_CLUSTERS.into_inner();
            return Err(RuleSetError::ClusterSize(least, most));
        }

        let votes = policy_quorum(votes, nodes)?;
        let copies = policy_quorum(copies, nodes)?;
        let policy = self.policy.with_quorums(votes, copies);
        if policy.has_quorums()
            && let Some(change) = policy
                .changes()
                .find(|&change| Clause::of(change).group() == ClauseGroup::Membership)
        {
            return Err(RuleSetError::ChangesMembers(change));
        }

        Ok(Self {
            policy,
            nodes: Some(nodes),
        })
    }

    pub const fn policy(&self) -> Policy {
        self.policy
    }

    pub const fn nodes(&self) -> Option<usize> {
        self.nodes
    }

    /// `None` if both quorums are majorities.
    pub fn quorums(&self) -> Option<QuorumSizes> {
        QuorumSizes::of(self.policy, self.nodes?)
    }

    /// The premises of the argument for a single change. A combination has no argument.
    pub fn premises(&self) -> Vec<&'static Premise> {
        match Vec::from_iter(self.policy.changes())[..] {
            [change] if !self.policy.has_quorums() => Premise::of(change).collect(),
            _ => Vec::new(),
        }
    }

    /// The cluster with these rules. Like the verdict, it uses Figure 2 and the additions that the changed clauses need.
    pub(crate) fn apply_to(&self, mut config: Config) -> Config {
        let additions = self.hunt().additions;
        config.nodes = self.nodes.map_or(config.nodes, NodeSet::first);
        config.raft.policy = self.policy;
        config.raft.fast_backup = false;
        config.raft.no_op = additions.no_op;
        config.raft.pre_vote = additions.pre_vote;
        if additions.leases {
            config.raft.reads = ReadMode::Lease;
        }
        config
    }

    /// A fresh lab with these rules, and with the settings without which they would change nothing.
    pub fn lab_config(&self) -> Config {
        let mut config = self.apply_to(Config::fresh());
        // Without a no-op, a read waits for the first write after each election.
        config.raft.no_op |= !self.policy.changes().any(is_hidden_by_no_op);
        if self.policy.contains(RuleChange::AckBeforeFsync) {
            config.disk.sync = SLOW_DISK;
        }
        config
    }

    /// The run that shows the harm, if it begins with entries from several terms. Ordinary presses hardly lead to such logs.
    pub fn prepared_start(&self) -> Option<Scenario> {
        let run = self.known()?.demonstration?.changed.scenario;
        let terms = run.config.start.iter().flat_map(|state| &state.log);
        let has_several_terms = terms.clone().min() != terms.max();
        if !has_several_terms {
            return None;
        }

        // The user may let the run end in another way.
        let mut run = Scenario::clone(&run);
        run.steps
            .retain(|step| !matches!(step.verb, Verb::Expect(_)));
        Some(run)
    }

    /// An election and a write with these rules, and no faults.
    pub fn usual_run(&self) -> Scenario {
        let mut run =
            parse(include_str!("../runs/one-write.toml")).expect("a test reads every run");
        run.config = self.apply_to(run.config);
        run
    }

    /// The search with these rules. It uses Figure 2, and the additions that the changed clauses need.
    pub fn hunt(&self) -> HarmHunt {
        let mut additions = Additions::default();
        for change in self.policy.changes() {
            switch_on(Clause::of(change), &mut additions);
        }
        let hunt = Hunt {
            nodes: self.nodes,
            policy: self.policy,
        };
        HarmHunt { hunt, additions }
    }
}

impl From<RuleChange> for RuleSet {
    fn from(change: RuleChange) -> Self {
        Self {
            policy: Policy::of([change]),
            nodes: None,
        }
    }
}

/// The size of a quorum as a [`Policy`] stores it: 0 stands for a majority.
fn policy_quorum(size: Option<usize>, nodes: usize) -> Result<u8, RuleSetError> {
    let majority = nodes / 2 + 1;
    match size {
        None => Ok(0),
        Some(size) if size == majority => Ok(0),
        Some(size) if (1..=nodes).contains(&size) => Ok(size as u8),
        Some(_) => Err(RuleSetError::QuorumOutOfRange(nodes)),
    }
}

/// `true` for a change that matters only while a leader replicates no entry of its own term.
const fn is_hidden_by_no_op(change: RuleChange) -> bool {
    matches!(
        change,
        RuleChange::CommitPriorTerm
            | RuleChange::CommitPriorTermOnAll
            | RuleChange::CommitPreviousTerm
    )
}

/// Switches on the additions to Figure 2 without which this clause never applies.
fn switch_on(clause: Clause, additions: &mut Additions) {
    let group = clause.group();
    // Without a no-op, reads and membership changes wait for a write.
    additions.no_op |= matches!(group, ClauseGroup::Reads | ClauseGroup::Membership);
    additions.pre_vote |= matches!(clause, Clause::PreVoteTerm | Clause::PreVoteVote);
    additions.leases |= matches!(clause, Clause::LeaseLength | Clause::LeaseTransfer);
    additions.transfers |= matches!(clause, Clause::LeaseTransfer | Clause::TransferTimeout);
    additions.snapshots |= group == ClauseGroup::Snapshots;
    additions.membership |= group == ClauseGroup::Membership;
}
