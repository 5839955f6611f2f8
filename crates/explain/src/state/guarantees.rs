//! Withdraws the forecasts that rest on Raft's rules and guarantees, in a run that these do not cover.
//!
//! A forecast from a copy of a server or of the world stays, because the copy follows the same rules as the run.

use flotilla_raft::{LogIndex, Term};
use flotilla_simulator::check::Property;
use flotilla_simulator::scenario::StartFlaw;
use flotilla_simulator::sim::World;

use super::{
    EntryStatus, EntryWhy, Explanation, FollowerTimer, NodeWhy, OperationState, OperationWhy,
    Subject, TrueOutcome, Uncommitted,
};
use crate::observed::majority::log_end;
use crate::observed::{ObservedRun, Witness};
use crate::wording::Lapse;

/// `true` if a claim about entries may rest on Raft's guarantees.
pub(crate) fn has_guarantees(run: ObservedRun<'_>) -> bool {
    Lapse::of(run.world, run.witness).is_none()
        && run.monitor.is_safe()
        && !StartFlaw::has_impossible_logs(run.world.config())
}

impl Lapse {
    /// The reasons that the world shows. Only the safety checks know of a violation.
    pub(super) fn of(world: &World, witness: &Witness) -> Option<Self> {
        let servers = world.servers();
        if world.is_trace() {
            return Some(Self::Recorded);
        }
        if !world.config().raft.policy.is_correct() {
            return Some(Self::ChangedRule);
        }
        if let Some(server) = servers.iter().find(|server| server.was_wiped()) {
            return Some(Self::LostDisk(server.id()));
        }

        let index = witness.last_committed().unwrap_or(LogIndex::ZERO);
        let term = witness.committed_term(index).unwrap_or(Term::ZERO);
        let some_log_outranks_commit = servers.iter().any(|server| {
            term > Term::ZERO
                && !server.log().covers(index, term)
                && log_end(server) >= (term, index)
        });
        some_log_outranks_commit.then_some(Self::ImpossibleLogs)
    }

    /// The reasons that the world does not show.
    pub(super) fn of_checks(subject: Subject, run: ObservedRun<'_>) -> Option<Self> {
        let mut violations = run.monitor.violations().iter();
        if violations.any(|violation| violation.property != Property::Liveness) {
            return Some(Self::Violation);
        }

        // The check of the starting state is a search, and concerns only entries.
        let has_entry = matches!(subject, Subject::Entry { .. } | Subject::Operation(_));
        (has_entry && StartFlaw::has_impossible_logs(run.world.config()))
            .then_some(Self::ImpossibleLogs)
    }

    pub(super) fn withdraw_forecasts(&self, answer: &mut Explanation) {
        match answer {
            Explanation::Node(node) => Self::of_node(node),
            Explanation::Entry(entry) => self.of_entry(entry),
            Explanation::Operation(operation) => self.of_operation(operation),
            // Their forecasts come from copies.
            Explanation::Leader(_) | Explanation::Message(_) | Explanation::Vote(_) => {}
        }
    }

    fn of_node(node: &mut NodeWhy) {
        match node {
            NodeWhy::Follows(follows) => {
                if let FollowerTimer::Until { due, left } = follows.waits {
                    follows.waits = FollowerTimer::Set { due, left };
                }
            }
            NodeWhy::Unsettled { now, .. } => Self::of_node(now),
            NodeWhy::Down { .. }
            | NodeWhy::Paused { .. }
            | NodeWhy::Leads(_)
            | NodeWhy::Campaigns(_) => {}
        }
    }

    fn of_entry(&self, entry: &mut EntryWhy) {
        entry.retry_of = None;
        if let EntryStatus::Doomed { term, what } = entry.state.clone() {
            entry.state = EntryStatus::Waits { term, what };
        }
        if entry.state.has_forecast() {
            entry.state = EntryStatus::Unguaranteed {
                facts: Box::new(entry.state.clone()),
                lapse: self.clone(),
            };
        }
    }

    fn of_operation(&self, operation: &mut OperationWhy) {
        // The lost entry may return from another server.
        operation
            .settled
            .take_if(|outcome| matches!(outcome, TrueOutcome::Overwritten { .. }));
        if let OperationState::AtNode {
            entry: Some(entry), ..
        } = &mut operation.state
        {
            self.of_entry(entry);
        }
        if let OperationState::AtReplacedLeader { is_hopeless, .. } = &mut operation.state {
            *is_hopeless = false;
        }
    }
}

impl EntryStatus {
    /// `true` if its explanation says what becomes of the entry, or when the server learns of the commit.
    const fn has_forecast(&self) -> bool {
        match self {
            Self::Absent { .. }
            | Self::InSnapshot { .. }
            | Self::Committed { .. }
            | Self::CommittedUncounted { .. }
            | Self::Declared { .. }
            | Self::Unguaranteed { .. } => false,
            Self::CommittedElsewhere { commit_index, .. } => commit_index.is_some(),
            Self::LeaderUnaware { is_outdated, .. } => !*is_outdated,
            Self::CommittedUnknown { .. } | Self::Superseded { .. } | Self::Doomed { .. } => true,
            Self::Waits { what, .. } => match what {
                Uncommitted::NotOnLeader { found, .. } => found.is_some(),
                Uncommitted::AtNextAnswer { .. } => true,
                Uncommitted::NoLeader(_)
                | Uncommitted::TooFew { .. }
                | Uncommitted::OlderTerm { .. }
                | Uncommitted::Stopped { .. }
                | Uncommitted::Replaced { .. }
                | Uncommitted::Unseen { .. } => false,
            },
        }
    }
}
