//! The part of the picture that an answer is about. A phone has room for only that part above the answer.

use flotilla_explain::answer::WhyQuestion;
use flotilla_raft::{NodeId, NodeSet};

use super::LogView;
use crate::session::selection::Selection;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Evidence {
    /// For timeouts, votes and messages that do not arrive.
    Ring,
    /// For entries. It has the servers that the question names.
    Logs(NodeSet),
}

impl Evidence {
    pub(crate) fn of_selection(selection: Selection) -> Self {
        match selection {
            Selection::Leader | Selection::Message(_) => Self::Ring,
            Selection::Node(node) | Selection::Entry { node, .. } => Self::Logs(node.into()),
            Selection::Operation(_) => Self::Logs(NodeSet::EMPTY),
        }
    }

    pub(crate) fn of_question(question: &WhyQuestion) -> Self {
        use WhyQuestion::*;
        let logs = |servers: &[NodeId]| Self::Logs(servers.iter().copied().collect());
        match *question {
            NoLeader | NoMajority | ElectionLoop | NobodyCanWin | SkippedOperations
            | RandomFault | Election(_) | LateElection(_) | SplitVote(..) | Win(..) | Vote(..)
            | StepDown(_) | Deposal(..) | FailedTransfer(..) | Leads(..) | NoCommit(_)
            | CannotCommit(_) | Unreached(..) | Unsent(_) | Unserved(..) | Search(..)
            | NoReply(..) | OutOfReach(..) | WaitingRead(..) | FailedRead(_) => Self::Ring,

            // A voter compares the candidate's log with its own.
            Refusal(one, other) | BackUp(one, other) => logs(&[one, other]),
            CannotWin(server)
            | Append(server)
            | Store(server)
            | KeptEntries(server)
            | Rejection(server)
            | Commit(server, _)
            | Declaration(server, _)
            | Learn(server)
            | OwnTerm(server, _)
            | Overwrite(server)
            | Behind(server)
            | Snapshot(server)
            | Compaction(server)
            | Read(server, _)
            | Members(server)
            | ChangeWaits(server)
            | ChangeDropped(server)
            | ChangeSuperseded(server, ..)
            | NewMembers(server, _)
            | LostInCrash(server)
            | Empty(server)
            | Restart(server)
            | AwaitsWrite(server) => logs(&[server]),
            CaughtUp(servers, _) | SilentLearners(servers, _) => Self::Logs(servers.0),
            Unnoticed(_) | Retry(_) | NeedlessRetry(..) | LateWrite(..) | WaitingWrite(..)
            | Violation | WrongResult(..) | LostWrite(_) | Fate(_) => logs(&[]),
        }
    }
}

/// The servers whose rows can fold, so that at most `rows_max` remain. A row folds only if it repeats the one of a server
/// that stays, so no fact is lost. Leaders and the `involved` servers stay.
pub fn repeated_logs(logs: &[LogView], involved: NodeSet, rows_max: usize) -> NodeSet {
    // By Log Matching, logs that end alike are equal.
    let look = |view: &LogView| {
        let log = &view.log;
        let ends = (log.base(), log.last_index(), log.last_term());
        (ends, view.commit, view.durable, view.down)
    };

    let mut folded = NodeSet::EMPTY;
    for view in logs.iter().rev() {
        let is_repeated = logs.iter().any(|other| {
            other.id != view.id && !folded.contains(other.id) && look(other) == look(view)
        });
        let may_fold = is_repeated && !view.leads && !involved.contains(view.id);
        if may_fold && logs.len() - folded.len() > rows_max {
            folded.extend([view.id]);
        }
    }
    folded
}
