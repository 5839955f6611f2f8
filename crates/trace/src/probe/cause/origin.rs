//! Asks of a cause whether it is itself a consequence. A server that acts on a damaged log or a lost term may follow every
//! rule, so the step that has done the damage comes first.

use flotilla_raft::NodeId;

use super::super::evidence::{Evidence, RecordedFact, subject};
use super::super::line::{self, LineContent};
use super::super::statements::{CodeStep, updates};
use super::super::texts::{BrokenRule, FailureSign};
use super::FailedRun;
use crate::SourceLine;

impl FailedRun<'_, '_> {
    pub(super) fn with_origins(self, mut causes: Vec<Evidence>) -> Vec<Evidence> {
        while let Some(origin) = self.origin(causes.first()) {
            causes.retain(|cause| !cause.fact.is_like(&origin.fact));
            causes.insert(0, origin);
        }
        causes
    }

    /// An origin is earlier than its cause, or has no origin itself.
    fn origin(self, cause: Option<&Evidence>) -> Option<Evidence> {
        use BrokenRule::*;
        use FailureSign::*;
        use RecordedFact::{Rule, Sign};
        let Some(cause) = cause else {
            return self
                .running()
                .find_map(|id| self.damage(id, self.cluster.line));
        };
        match cause.fact {
            Sign(
                Misloaded(..)
                | NotPersisted(..)
                | NeverPersists(_)
                | StayedLeader(..)
                | AppendedAsFollower(_)
                | MisstatedSnapshot(..),
            ) => None,
            Rule(ForgotEntries(id, ..)) => self.loss(id, CodeStep::LOG, cause.line),
            Rule(ForgotTerm(id, ..)) => self.loss(id, CodeStep::TERM, cause.line),
            Rule(ForgotVote(id, ..)) => self.loss(id, CodeStep::VOTE, cause.line),
            Rule(SentAsOtherLeader(id, _)) => self.stayed_leader(id, cause),
            Sign(CommitBeyondLog(id, _, last) | NextBeyondLog(id, .., last))
                if let Some(shortened) = self.shortened(id, last) =>
            {
                Some(shortened)
            }
            Sign(HeldLock(_) | BlockedHandler(..) | BlockedMake(_)) => None,
            _ => cause
                .suspects
                .servers
                .iter()
                .find_map(|id| self.damage(id, cause.line)),
        }
    }

    /// A step before this line after which the server's state is not what the others take it for.
    fn damage(self, id: NodeId, end: SourceLine) -> Option<Evidence> {
        let appended = self.history.life(id).stray_append.map(|(at, place)| {
            self.sign(FailureSign::AppendedAsFollower(id), id)
                .when(at)
                .at(Some(place))
        });
        let steps = [
            self.misloaded(id, end),
            appended,
            self.misstated_snapshot(id),
        ];
        steps
            .into_iter()
            .flatten()
            .filter(|step| step.line <= end)
            .min_by_key(|step| step.line)
    }

    /// The last `InstallSnapshot` for this server describes a snapshot that nobody has taken.
    fn misstated_snapshot(self, id: NodeId) -> Option<Evidence> {
        let (number, _) = self.last_snapshot(id)?;
        let rpc = &self.cluster.rpcs[&number];
        let LineContent::Snapshot(index, term) = rpc.request.body else {
            return None;
        };
        let (base, own_term) = *self.history.sent_snapshots.get(&number)?;
        // The leader may take its next snapshot while it sends this one.
        let is_taken = self.cluster.snapshot_terms.get(&self.index(index)) == Some(&term);
        // The slice leaves open by one entry where a snapshot ends.
        let is_near = self.index(index).abs_diff(base) == 1;
        let sign = FailureSign::MisstatedSnapshot(rpc.from, index, term, self.own(base), own_term);
        (!is_taken && !is_near).then(|| self.of_sender(sign, number))
    }

    /// The broken rule because of which a server's log ends at `last`.
    fn shortened(self, id: NodeId, last: i64) -> Option<Evidence> {
        use BrokenRule::*;
        self.recent_break(|rule| {
            let lacks = match *rule {
                Unstored(_, index, _)
                | AcceptedAfterGap(_, index, _)
                | Truncated(_, _, index)
                | ForgotEntries(_, _, index)
                | DiscardedAfterSnapshot(.., index) => index > last,
                LeaderRemoved(..) => true,
                _ => false,
            };
            lacks && subject(rule).0 == id
        })
    }

    /// The sender of a leader's request has adopted its term without stepping down.
    fn stayed_leader(self, id: NodeId, request: &Evidence) -> Option<Evidence> {
        let mut earlier = updates(self.lines, id, request.line);
        let (line, adoption) =
            earlier.find(|(_, update)| update.term.is_some() || update.role.is_some())?;
        let role = earlier.find_map(|(_, update)| update.role)?;
        if adoption.role.is_some() || Some(role) != self.cluster.reading.leader {
            return None;
        }
        let sign = FailureSign::StayedLeader(id, line::term(adoption.term?));
        Some(self.at_line(self.sign(sign, id), line).at(adoption.place))
    }
}
