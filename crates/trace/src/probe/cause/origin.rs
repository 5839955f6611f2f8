//! Asks of a cause whether it is itself a consequence. A server that acts on a damaged log or a lost term may follow every
//! rule, so the step that has done the damage comes first.

use flotilla_raft::NodeId;

use super::super::evidence::{Evidence, RecordedFact, subject};
use super::super::statements::{CodeStep, updates};
use super::super::texts::{BrokenRule, FailureSign};
use super::FailedRun;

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
                .find_map(|id| self.misloaded(id, self.cluster.line));
        };
        match cause.fact {
            Sign(Misloaded(..) | NotPersisted(..) | NeverPersists(_) | StayedLeader(..)) => None,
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
                .find_map(|id| self.misloaded(id, cause.line)),
        }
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
        let sign = FailureSign::StayedLeader(id, super::super::line::term(adoption.term?));
        Some(self.at_line(self.sign(sign, id), line).at(adoption.place))
    }
}
