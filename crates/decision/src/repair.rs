//! One step of the repair of a follower's log, with the AppendEntries that it is about (§5.3).

use flotilla_raft::{Body, Entry, Log, LogIndex, Message, NodeId, Term};
use flotilla_simulator::sim::kv::SharedCommand;

use crate::changes::VariableChange;
use crate::check::{Operands, RuleCheck, Ruling};
use crate::decision::Decision;
use crate::transition::DecisionInput;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LogRepair {
    pub leader: NodeId,
    pub follower: NodeId,
    /// The number of the message. `None` while it waits for the leader's disk.
    pub message: Option<u64>,
    pub prev_log_index: LogIndex,
    pub prev_log_term: Term,
    /// The entries in the message. The leader's log may have changed since it left.
    pub entries: Vec<Entry<SharedCommand>>,
    pub step: RepairStep,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RepairStep {
    /// The consistency check has passed, and the follower has deleted nothing.
    Match,
    /// The consistency check has failed.
    Rejection,
    /// The follower has deleted the entries of its `former` log from `first` on.
    Deletion {
        former: Log<SharedCommand>,
        former_commit: LogIndex,
        first: LogIndex,
    },
    /// The leader tries again, after the follower has rejected this prevLogIndex.
    NextTry { rejected: LogIndex },
}

impl LogRepair {
    /// `None` if the `check` is no step of a repair, or if the leader sends a snapshot or nothing.
    pub(crate) fn of(decision: &Decision, check: &RuleCheck) -> Option<Self> {
        if let Operands::Rejected {
            follower, previous, ..
        } = check.operands
            && let Ruling::NextIndex(_) = check.actual
        {
            let mut sends = decision.sends.iter();
            let sent = sends.find(|sent| sent.message.to == follower)?;
            let step = RepairStep::NextTry { rejected: previous };
            return Self::with_message(&sent.message, sent.id, step);
        }

        let DecisionInput::Message(id, message) = &decision.input else {
            return None;
        };
        let deleted = decision.changes.iter().find_map(|change| match *change {
            VariableChange::Deleted(first, _) => Some(first),
            _ => None,
        });
        let step = match (deleted, check.operands) {
            (Some(first), _) => RepairStep::Deletion {
                former: decision.before.log().clone(),
                former_commit: decision.before.commit_index(),
                first,
            },
            (None, Operands::PreviousEntry { .. }) if check.actual == Ruling::Stop => {
                RepairStep::Rejection
            }
            (None, Operands::PreviousEntry { .. })
                if [check.actual, check.demanded] == [Ruling::GoOn; 2] =>
            {
                RepairStep::Match
            }
            (None, _) => return None,
        };
        Self::with_message(message, Some(*id), step)
    }

    fn with_message(
        message: &Message<SharedCommand>,
        id: Option<u64>,
        step: RepairStep,
    ) -> Option<Self> {
        let Body::AppendEntries {
            prev_log_index,
            prev_log_term,
            entries,
            ..
        } = &message.body
        else {
            return None;
        };

        Some(Self {
            leader: message.from,
            follower: message.to,
            message: id,
            prev_log_index: *prev_log_index,
            prev_log_term: *prev_log_term,
            entries: entries.clone(),
            step,
        })
    }

    /// The message's entry at this index.
    pub fn entry(&self, index: LogIndex) -> Option<&Entry<SharedCommand>> {
        let position = index.0.checked_sub(self.prev_log_index.0 + 1)?;
        self.entries.get(usize::try_from(position).ok()?)
    }

    /// The indices at which the follower has compared two terms, each with `true` if they are equal. After a wrong rule,
    /// a deletion may have no conflict, or a failed check.
    pub fn comparisons(&self) -> Vec<(LogIndex, bool)> {
        match &self.step {
            RepairStep::Match => vec![(self.prev_log_index, true)],
            RepairStep::Rejection => vec![(self.prev_log_index, false)],
            RepairStep::NextTry { .. } => Vec::new(),
            RepairStep::Deletion { former, first, .. } => {
                let matches = former.covers(self.prev_log_index, self.prev_log_term);
                let sent = self.entry(*first).map(|entry| entry.term);
                let conflicts = sent.is_some() && sent != former.term_at(*first);

                let mut comparisons = vec![(self.prev_log_index, matches)];
                comparisons.extend(conflicts.then_some((*first, false)));
                comparisons
            }
        }
    }
}
