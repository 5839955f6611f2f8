//! The verdict on the sizes of the two quorums, and the run that shows it.
//!
//! Raft's proof needs two overlaps: of any two quorums of votes, and of a quorum of votes with a quorum of copies.

use flotilla_raft::{NodeId, NodeSet, Policy, Span, Time};
use flotilla_simulator::check::{Guarantee, Property};
use flotilla_simulator::scenario::{Scenario, Selector, Step, Verb};
use flotilla_simulator::sim::kv::{ClientId, Operation};
use flotilla_simulator::sim::{Config, SpanRange};
use flotilla_text::i18n::{Lang, paragraph, say};

use crate::judge::RuleVerdict;

/// The size of a cluster, the number of votes that elect a leader, and the number of copies that a leader waits for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct QuorumSizes {
    pub nodes: usize,
    pub votes: usize,
    pub copies: usize,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum QuorumFlaw {
    /// Two quorums of votes need not overlap.
    TwoElections,
    /// A quorum of votes need not overlap with a quorum of copies.
    ElectionMissesCommit,
    /// A majority is not enough for one of the quorums.
    AboveMajority,
}

impl QuorumSizes {
    /// Raft's sizes.
    pub const fn majorities(nodes: usize) -> Self {
        Self {
            nodes,
            votes: nodes / 2 + 1,
            copies: nodes / 2 + 1,
        }
    }

    /// `None` if the policy sets no quorum.
    pub(crate) fn of(policy: Policy, nodes: usize) -> Option<Self> {
        let size = |quorum: u8| match quorum {
            0 => nodes / 2 + 1,
            _ => quorum.into(),
        };
        policy.has_quorums().then(|| Self {
            nodes,
            votes: size(policy.vote_quorum()),
            copies: size(policy.commit_quorum()),
        })
    }

    const fn majority(self) -> usize {
        self.nodes / 2 + 1
    }

    fn flaw(self) -> Option<QuorumFlaw> {
        if 2 * self.votes <= self.nodes {
            Some(QuorumFlaw::TwoElections)
        } else if self.votes + self.copies <= self.nodes {
            Some(QuorumFlaw::ElectionMissesCommit)
        } else if self.votes.max(self.copies) > self.majority() {
            Some(QuorumFlaw::AboveMajority)
        } else {
            None
        }
    }

    pub(crate) fn verdict(self) -> RuleVerdict {
        let violates = |property| RuleVerdict::Unsafe(Guarantee::Property(property));
        match self.flaw() {
            Some(QuorumFlaw::TwoElections) => violates(Property::ElectionSafety),
            Some(QuorumFlaw::ElectionMissesCommit) => violates(Property::LeaderCompleteness),
            Some(QuorumFlaw::AboveMajority) => RuleVerdict::Stuck,
            None => RuleVerdict::Harmless,
        }
    }

    pub(crate) fn reason(self, lang: Lang) -> String {
        let Self {
            nodes,
            votes,
            copies,
        } = self;

        match self.flaw() {
            Some(QuorumFlaw::TwoElections) => say!(
                lang,
                "Two groups of {votes} among {nodes} servers need not share a voter. Each can elect its own leader in the same term.",
                votes,
                nodes
            ),
            Some(QuorumFlaw::ElectionMissesCommit) => say!(
                lang,
                "Among {nodes} servers, a group of {votes} that elects need not overlap with a group of {copies} that commits. A leader can win without a committed entry.",
                votes,
                copies,
                nodes
            ),
            Some(QuorumFlaw::AboveMajority) => {
                let cost = say!(
                    lang,
                    "Every group that elects overlaps with every other one, and with every group that commits. But the cluster needs {votes} of {nodes} servers to elect and {copies} to commit, so a majority is no longer enough for both.",
                    votes,
                    nodes,
                    copies
                );
                let gain = (copies < self.majority()).then(|| {
                    say!(
                        lang,
                        "In return, a leader commits with fewer servers than a majority."
                    )
                });
                paragraph([cost].into_iter().chain(gain), lang)
            }
            None => say!(
                lang,
                "Any two groups of {votes} among {nodes} servers overlap, so a term has at most one leader. Each also overlaps with any group of {copies}, so that leader has every committed entry. A commit waits for one server less than a majority.",
                votes,
                copies,
                nodes
            ),
        }
    }

    /// The run that shows the verdict, with Raft's rules. `None` if the sizes are harmless.
    pub(crate) fn run(self) -> Option<Scenario> {
        let steps = self
            .steps_to(self.flaw()?)
            .into_iter()
            .map(|(millis, verb)| Step {
                at: Time::ZERO + Span::from_millis(millis),
                after_events: 0,
                line: Step::NO_LINE,
                verb,
            });

        let mut config = Config {
            nodes: NodeSet::first(self.nodes),
            ..Config::default()
        };
        config.network.latency = SpanRange::from_millis(10, 10);
        config.proxy.latency = SpanRange::from_millis(2, 2);
        config.raft.no_op = false;

        // No election timer runs out before this end.
        let end = Time::ZERO + Span::from_millis(140);
        Some(Scenario {
            steps: steps.collect(),
            ..Scenario::empty("Quorums", config, 1, end)
        })
    }

    /// The steps that show the flaw, each with its time in milliseconds.
    fn steps_to(self, flaw: QuorumFlaw) -> Vec<(u64, Verb)> {
        let first = NodeId::from_index(0);
        let last = NodeId::from_index(self.nodes - 1);
        let write = Verb::Operation {
            client: ClientId(0),
            operation: Operation::Put {
                key: "x".into(),
                value: "1".into(),
            },
            node: Some(first.into()),
        };

        match flaw {
            QuorumFlaw::TwoElections => vec![
                (0, self.partition_after(self.votes)),
                (1, Verb::Timeout(first.into())),
                (1, Verb::Timeout(last.into())),
            ],
            QuorumFlaw::ElectionMissesCommit => vec![
                (1, Verb::Timeout(first.into())),
                (50, self.partition_after(self.copies)),
                (50, write),
                (100, Verb::Timeout(last.into())),
            ],
            QuorumFlaw::AboveMajority => vec![
                (0, Verb::Crash(self.servers_after(self.majority()))),
                (1, Verb::Timeout(first.into())),
                (50, write),
            ],
        }
    }

    /// Separates the first `count` servers from the others.
    fn partition_after(self, count: usize) -> Verb {
        let first = Selector::from_iter(NodeSet::first(count).iter());
        Verb::Partition(vec![first, self.servers_after(count)])
    }

    fn servers_after(self, count: usize) -> Selector {
        let all = NodeSet::first(self.nodes);
        Selector::from_iter(all.difference(NodeSet::first(count)).iter())
    }
}
