//! *Let me decide*: one question about a decision, which its input and the server's state suffice to answer.

use std::collections::BTreeSet;

use flotilla_raft::{AppendResult, Body, LogIndex, NodeId};
use flotilla_simulator::clause::Clause;
use flotilla_simulator::scenario::DecisionKind;
use flotilla_text::i18n::catalogue;

use crate::changes::VariableChange;
use crate::check::{Operands, Refinement, RuleCheck, Ruling};
use crate::decision::Decision;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Quiz {
    pub question: QuizQuestion,
    pub choices: Vec<QuizAnswer>,
    pub right: QuizAnswer,
}

catalogue! {
    pub enum QuizQuestion {
        Vote(server: NodeId, candidate: NodeId): "Does {server} vote for {candidate}?";
        Append(server: NodeId): "Does {server} accept this AppendEntries?";
        Deletion(server: NodeId): "{server} accepts this AppendEntries. Which of its entries does it delete?";
        Commit(server: NodeId): "What is the commitIndex of {server} after this?";
    }
}

catalogue! {
    pub enum QuizAnswer {
        Grant: "Grant the vote";
        Refuse: "Refuse the vote";
        Accept: "Accept";
        Reject: "Reject";
        DeleteNone: "No entry";
        DeleteOne(index: LogIndex): "Only entry {index}";
        DeleteRange(first: LogIndex, last: LogIndex): "Entries {first} to {last}";
        CommitIndex(index: LogIndex): "commitIndex {index}";
    }
}

impl QuizAnswer {
    /// The answer that a server has given by its deed.
    pub(crate) fn of(kind: DecisionKind, decision: &Decision) -> Self {
        let says_yes = decision.sends.iter().any(|sent| {
            matches!(
                sent.message.body,
                Body::RequestVoteReply { granted: true }
                    | Body::AppendEntriesReply {
                        result: AppendResult::Matched { .. },
                        ..
                    }
            )
        });
        match kind {
            DecisionKind::Vote if says_yes => Self::Grant,
            DecisionKind::Vote => Self::Refuse,
            DecisionKind::Accept if says_yes => Self::Accept,
            DecisionKind::Accept => Self::Reject,
            DecisionKind::Delete => Self::deleting(deleted(decision)),
            DecisionKind::Commit => Self::CommitIndex(commit_index_after(decision)),
        }
    }

    fn deleting(range: Option<(LogIndex, LogIndex)>) -> Self {
        match range {
            None => Self::DeleteNone,
            Some((first, last)) if first == last => Self::DeleteOne(first),
            Some((first, last)) => Self::DeleteRange(first, last),
        }
    }
}

fn deleted(decision: &Decision) -> Option<(LogIndex, LogIndex)> {
    decision.changes.iter().find_map(|change| match *change {
        VariableChange::Deleted(first, last) => Some((first, last)),
        _ => None,
    })
}

fn commit_index_after(decision: &Decision) -> LogIndex {
    let raised = decision.changes.iter().find_map(|change| match *change {
        VariableChange::CommitIndex(_, new) => Some(new),
        _ => None,
    });
    raised.unwrap_or(decision.before.commit_index())
}

impl Quiz {
    /// `None` for a routine decision, under changed rules, and if the answer does not follow from Figure 2.
    pub fn of(decision: &Decision) -> Option<Self> {
        let is_unfair = |refinement: &Refinement| {
            matches!(
                refinement,
                Refinement::LiveLeader | Refinement::SecondLeader
            )
        };
        if decision.is_routine()
            || !decision.before.policy().is_correct()
            || decision.refinements.iter().any(is_unfair)
        {
            return None;
        }

        let server = decision.server;
        let Some(message) = decision.message() else {
            return Self::of_count(decision);
        };
        match &message.body {
            Body::RequestVote { .. } => {
                let question = QuizQuestion::Vote(server, message.from);
                Some(Self::yes_or_no(
                    question,
                    QuizAnswer::Grant,
                    QuizAnswer::Refuse,
                    decision,
                ))
            }
            Body::AppendEntries {
                prev_log_index,
                entries,
                leader_commit,
                ..
            } => {
                let has_later_entries = decision.before.log().get(prev_log_index.next()).is_some();
                Some(
                    if decision.passes() && has_later_entries && !entries.is_empty() {
                        Self::of_deletion(*prev_log_index, decision)
                    } else if decision.passes()
                        && entries.is_empty()
                        && *leader_commit > decision.before.commit_index()
                    {
                        Self::of_commit(*leader_commit, decision)
                    } else {
                        Self::yes_or_no(
                            QuizQuestion::Append(server),
                            QuizAnswer::Accept,
                            QuizAnswer::Reject,
                            decision,
                        )
                    },
                )
            }
            _ => Self::of_count(decision),
        }
    }

    fn yes_or_no(
        question: QuizQuestion,
        yes: QuizAnswer,
        no: QuizAnswer,
        decision: &Decision,
    ) -> Self {
        let right = if decision.passes() { &yes } else { &no };
        Self {
            question,
            right: right.clone(),
            choices: vec![yes, no],
        }
    }

    /// The wrong choices are usual mistakes: all entries after `previous`, that entry too, or only the conflicting one.
    fn of_deletion(previous: LogIndex, decision: &Decision) -> Self {
        let log = decision.before.log();
        let last = log.last_index();
        let deleted = deleted(decision);
        let first = deleted.map_or(previous.next(), |(first, _)| first);
        let ranges = BTreeSet::from([
            None,
            deleted,
            Some((first, first)),
            Some((previous.next(), last)),
            Some((previous.max(log.first_index()), last)),
        ]);

        Self {
            question: QuizQuestion::Deletion(decision.server),
            choices: ranges.into_iter().map(QuizAnswer::deleting).collect(),
            right: QuizAnswer::deleting(deleted),
        }
    }

    /// Asks only after a follower's reply, because Figure 2 knows no slow disk.
    fn of_count(decision: &Decision) -> Option<Self> {
        let accepted = decision
            .checks
            .iter()
            .find_map(|check| match check.actual {
                Ruling::MatchIndex(index) => Some(index),
                _ => None,
            })?;
        (accepted > decision.before.commit_index()).then(|| Self::of_commit(accepted, decision))
    }

    /// `named` is the index that the message suggests.
    fn of_commit(named: LogIndex, decision: &Decision) -> Self {
        let old = decision.before.commit_index();
        let new = commit_index_after(decision);
        let indices = BTreeSet::from([
            old,
            old.next(),
            new,
            named,
            decision.before.log().last_index(),
        ]);

        Self {
            question: QuizQuestion::Commit(decision.server),
            choices: indices.into_iter().map(QuizAnswer::CommitIndex).collect(),
            right: QuizAnswer::CommitIndex(new),
        }
    }

    /// The check that refutes an answer. `None` for the right one.
    pub fn missed<'a>(&self, answer: &QuizAnswer, decision: &'a Decision) -> Option<&'a RuleCheck> {
        if *answer == self.right {
            return None;
        }

        let of_clause = |clause| {
            decision
                .checks
                .iter()
                .find(|check| check.clause == Some(clause))
        };
        let specific = match (&self.question, answer) {
            (_, QuizAnswer::Reject) => decision.checks.iter().find(|check| matches!(check.operands, Operands::PreviousEntry { .. })),
            (QuizQuestion::Deletion(_), _) => of_clause(Clause::AppendConflict),
            (_, &QuizAnswer::CommitIndex(chosen)) => of_clause(Clause::AppendCommit).or_else(|| {
                // No majority has an entry after the counted one, whatever its term.
                of_clause(Clause::Commit).filter(|check| matches!(check.operands, Operands::Copies { index, .. } if chosen > index))
            }),
            _ => None,
        };
        specific.or(decision.deciding())
    }
}
