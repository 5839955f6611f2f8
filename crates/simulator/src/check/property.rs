//! The properties that every run must have, and their violations.

use std::fmt;

use flotilla_raft::Time;
use flotilla_text::i18n::{Lang, text};

use super::detail::Detail;
use crate::sim::{Coverage, World};

/// A property that every run must have. All but liveness are safety properties.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Property {
    /// At most one node ever leads in a term (Figure 3).
    ElectionSafety,
    /// A leader never overwrites or deletes entries in its log (Figure 3).
    LeaderAppendOnly,
    /// Two logs with the same index and term in an entry are equal up to it (Figure 3).
    LogMatching,
    /// A committed entry is in the log of every leader of a later term (Figure 3). The check covers each entry that a
    /// server has declared committed, rightly or not. Under changed rules, it also covers an entry that is committed
    /// but not yet declared.
    LeaderCompleteness,
    /// No two nodes ever apply different entries at an index (Figure 3).
    StateMachineSafety,
    /// A committed entry never changes or disappears: a quorum of the configuration that committed it has it on disk,
    /// and every quorum of a later configuration includes a node that has it.
    CommitStability,
    /// A node's term never falls, across restarts.
    TermMonotonic,
    /// A node votes for at most one candidate in a term, across restarts.
    OneVotePerTerm,
    /// The durable votes for a leader are a quorum of its configuration.
    ElectionCertificate,
    /// Commit and applied index never fall until the node crashes, and `matchIndex` never falls while the leader leads.
    Monotonic,
    /// Snapshot ≤ applied ≤ commit ≤ last index of the log, on every node.
    Order,
    /// A client's operation takes effect once, by the same entry on every node.
    ExactlyOnce,
    /// After a run that ends without faults, the cluster soon has one leader, equal logs and no unfinished change of
    /// its members. It serves a new read and a new write, and then a write without one of the followers.
    Liveness,
    /// At most one configuration in a log is uncommitted.
    OneConfigurationChange,
    /// Snapshots with the same last index have the same state, sessions and configuration.
    SnapshotEquality,
}

impl Property {
    pub const ALL: [Self; 15] = [
        Self::ElectionSafety,
        Self::LeaderAppendOnly,
        Self::LogMatching,
        Self::LeaderCompleteness,
        Self::StateMachineSafety,
        Self::CommitStability,
        Self::TermMonotonic,
        Self::OneVotePerTerm,
        Self::ElectionCertificate,
        Self::Monotonic,
        Self::Order,
        Self::ExactlyOnce,
        Self::Liveness,
        Self::OneConfigurationChange,
        Self::SnapshotEquality,
    ];

    /// `true` for the five properties of the paper's Figure 3. The other safety properties are checks of the
    /// simulator: they hold in Raft, but their violation need not do harm.
    pub const fn is_in_figure_3(self) -> bool {
        matches!(
            self,
            Self::ElectionSafety
                | Self::LeaderAppendOnly
                | Self::LogMatching
                | Self::LeaderCompleteness
                | Self::StateMachineSafety
        )
    }

    /// The name in texts for people. The first five are the names in the paper's Figure 3.
    pub fn title(self, lang: Lang) -> &'static str {
        let title = match self {
            Self::ElectionSafety => text!("Election Safety"),
            Self::LeaderAppendOnly => text!("Leader Append-Only"),
            Self::LogMatching => text!("Log Matching"),
            Self::LeaderCompleteness => text!("Leader Completeness"),
            Self::StateMachineSafety => text!("State Machine Safety"),
            Self::CommitStability => text!("Commit Stability"),
            Self::TermMonotonic => text!("Term Monotonicity"),
            Self::OneVotePerTerm => text!("One Vote per Term"),
            Self::ElectionCertificate => text!("Election Certificate"),
            Self::Monotonic => text!("Index Monotonicity"),
            Self::Order => text!("Index Order"),
            Self::ExactlyOnce => text!("Exactly Once"),
            Self::Liveness => text!("Liveness"),
            Self::OneConfigurationChange => text!("One Configuration Change at a Time"),
            Self::SnapshotEquality => text!("Snapshot Equality"),
        };
        title.get(lang)
    }

    /// Tells if a trace with this data is enough to judge the property.
    pub const fn is_covered(self, coverage: Coverage) -> bool {
        match self {
            Self::ElectionSafety | Self::TermMonotonic | Self::OneVotePerTerm | Self::Monotonic => {
                true
            }
            Self::Order => coverage.ends,
            Self::LeaderAppendOnly
            | Self::LogMatching
            | Self::LeaderCompleteness
            | Self::StateMachineSafety => coverage.logs,
            Self::CommitStability => coverage.logs && coverage.quorums,
            Self::ElectionCertificate => coverage.votes,
            // Traces have no operations, no configurations in logs, and no states.
            Self::ExactlyOnce
            | Self::Liveness
            | Self::OneConfigurationChange
            | Self::SnapshotEquality => false,
        }
    }

    /// The name in scenario files.
    pub const fn name(self) -> &'static str {
        match self {
            Self::ElectionSafety => "election-safety",
            Self::LeaderAppendOnly => "leader-append-only",
            Self::LogMatching => "log-matching",
            Self::LeaderCompleteness => "leader-completeness",
            Self::StateMachineSafety => "state-machine-safety",
            Self::CommitStability => "commit-stability",
            Self::TermMonotonic => "term-monotonic",
            Self::OneVotePerTerm => "one-vote-per-term",
            Self::ElectionCertificate => "election-certificate",
            Self::Monotonic => "monotonic",
            Self::Order => "order",
            Self::ExactlyOnce => "exactly-once",
            Self::Liveness => "liveness",
            Self::OneConfigurationChange => "one-configuration-change",
            Self::SnapshotEquality => "snapshot-equality",
        }
    }
}

impl fmt::Display for Property {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Violation {
    pub property: Property,
    pub at: Time,
    /// The number of the event, from 1.
    pub event: u64,
    pub detail: Detail,
}

impl Violation {
    /// `true` if a leader lacks a committed entry that no server has declared committed.
    pub(crate) const fn is_undeclared(&self) -> bool {
        matches!(self.detail, Detail::LeaderLacksUndeclared(..))
    }
}

/// The violations that one event causes.
pub(super) struct Findings {
    at: Time,
    event: u64,
    violations: Vec<Violation>,
}

impl Findings {
    pub(super) fn new(world: &World) -> Self {
        Self {
            at: world.now(),
            event: world.events(),
            violations: Vec::new(),
        }
    }

    pub(super) fn into_violations(self) -> Vec<Violation> {
        self.violations
    }

    pub(super) fn add(&mut self, property: Property, detail: Detail) {
        self.violations.push(Violation {
            property,
            at: self.at,
            event: self.event,
            detail,
        });
    }
}

#[cfg(test)]
pub(super) mod tests {
    use flotilla_raft::NodeId;

    use super::*;
    use crate::sim::Config;

    pub(in super::super) fn findings() -> Findings {
        Findings::new(&World::new(Config::default(), 1))
    }

    pub(in super::super) fn names(findings: Findings) -> Vec<&'static str> {
        let violations = findings.into_violations().into_iter();
        violations
            .map(|violation| violation.property.name())
            .collect()
    }

    pub(in super::super) fn node(number: u8) -> NodeId {
        NodeId::new(number).expect("tests number nodes from 1")
    }
}
