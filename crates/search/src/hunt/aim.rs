//! What a search looks for, and which parts of Raft its runs may use.

use flotilla_raft::{LogIndex, Time};
use flotilla_simulator::check::{Guarantee, Linearizability, Property, Violation};
use flotilla_simulator::clause::Clause;
use flotilla_simulator::scenario::{Advance, BareRun, RunState, Verb};
use flotilla_simulator::sim::{Config, Probability, ReadMode};

/// The additions to the paper's Figure 2 that a run uses. The default has none.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Additions {
    pub no_op: bool,
    pub pre_vote: bool,
    pub leases: bool,
    pub snapshots: bool,
    pub transfers: bool,
    pub membership: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Aim {
    /// The first violation of any property, with any settings.
    AnyViolation,
    /// The first [`declared_harm`], or else a violation of liveness. The network loses and duplicates nothing at
    /// random.
    Harm(Additions),
}

/// The first violation of a property of the paper's Figure 3, or a client's wrong result if that came earlier.
pub fn harm(run: &RunState) -> Option<Guarantee> {
    first_harm(run, run.monitor().violations().iter())
}

/// Like [`harm`], but Leader Completeness counts only for an entry that a server has declared committed.
pub fn declared_harm(run: &RunState) -> Option<Guarantee> {
    first_harm(run, run.monitor().declared_violations())
}

fn first_harm<'r>(
    run: &RunState,
    violations: impl Iterator<Item = &'r Violation>,
) -> Option<Guarantee> {
    let violations = violations.filter(|violation| violation.property.is_in_figure_3());
    let first = violations.min_by_key(|violation| (violation.event, violation.property));
    match (first, wrong_result(run)) {
        (Some(first), event) if event.is_none_or(|event| first.event <= event) => {
            Some(Guarantee::Property(first.property))
        }
        (_, event) => event.map(|_| Guarantee::Linearizability),
    }
}

/// The event in which the client history stopped being linearizable.
fn wrong_result(run: &RunState) -> Option<u64> {
    let Linearizability::Broken(broken) = run.monitor().linearizability() else {
        return None;
    };
    // Local reads may be stale, so they do not promise linearizability.
    (run.world().config().raft.reads != ReadMode::Local).then_some(broken.event)
}

impl Aim {
    /// The first violation of the run so far that the search looks for.
    pub(super) fn first_violation(self, run: &RunState) -> Option<Guarantee> {
        let mut violated = run
            .monitor()
            .violations()
            .iter()
            .map(|violation| violation.property);
        match self {
            Self::AnyViolation => {
                let first = violated.next().map(Guarantee::Property);
                first.or_else(|| wrong_result(run).map(|_| Guarantee::Linearizability))
            }
            Self::Harm(_) => declared_harm(run).or_else(|| {
                violated
                    .find(|&property| property == Property::Liveness && harm(run).is_none())
                    .map(Guarantee::Property)
            }),
        }
    }

    /// Runs all events before `at`, and stops early at a violation. Returns `true` if there is none.
    pub(super) fn up_to(self, run: &mut BareRun, at: Time) -> bool {
        if at > run.world().now() {
            let before = Time(at.0 - 1);
            while self.first_violation(run).is_none() && run.advance(before) != Advance::Idle {}
            if self.first_violation(run).is_none() {
                run.rest_until(at);
            }
        }
        self.first_violation(run).is_none()
    }

    /// Runs to the end, or to a violation.
    pub(super) fn finish(self, run: &mut BareRun) {
        if self.up_to(run, run.scenario().until) {
            run.run_to_end();
        }
    }

    /// Switches off the features that the runs may not use, and switches on those that they need.
    pub(super) fn restrict(self, config: &mut Config) {
        let Self::Harm(additions) = self else {
            return;
        };

        config.network.loss = Probability::NEVER;
        config.network.duplicate = Probability::NEVER;

        // Majorities made the initial logs, and other quorums might never reach them.
        if config.raft.policy.has_quorums() {
            config.start.clear();
        }

        // Another rule for commits might not have declared the same entries committed.
        let mut clauses = config.raft.policy.changes().map(Clause::of);
        if clauses.any(|clause| clause == Clause::Commit) {
            for start in &mut config.start {
                start.commit = LogIndex::ZERO;
            }
        }

        let raft = &mut config.raft;
        raft.no_op = additions.no_op;
        raft.fast_backup = false;
        raft.pre_vote = additions.pre_vote;
        raft.check_quorum = false;
        if additions.leases {
            raft.reads = ReadMode::Lease;
        } else if raft.reads != ReadMode::Log {
            raft.reads = ReadMode::ReadIndex;
        }
        if !additions.snapshots {
            raft.snapshot_after = 0;
        }
    }

    pub(super) const fn changes_members(self) -> bool {
        match self {
            Self::AnyViolation => true,
            Self::Harm(additions) => additions.membership,
        }
    }

    pub(super) fn allows(self, verb: &Verb) -> bool {
        let Self::Harm(additions) = self else {
            return true;
        };
        match verb {
            Verb::Snapshot(_) => additions.snapshots,
            Verb::Transfer(_) => additions.transfers,
            _ if verb.membership_change().is_some() => additions.membership,
            Verb::Network(change) => change.loss.max(change.duplicate) <= Some(Probability::NEVER),
            _ => true,
        }
    }
}
