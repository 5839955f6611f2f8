//! Finds the wrong rules that may have led to an answer.

use flotilla_raft::{Policy, RequestWait};
use flotilla_simulator::clause::{Clause, ClauseGroup};
use flotilla_simulator::sim::RaftConfig;

use super::{ElectionWhy, Explanation, LeaderWhy, OperationState, OperationWhy, VoteWhy};
use crate::facts::NoWinnerCause;
use crate::observed::Witness;

/// The changed quorums, and those changes of rules that concern the answer and may have acted: in the run, or in a
/// trial on which the answer rests.
pub(super) fn wrong_rules(answer: &Explanation, raft: &RaftConfig, witness: &Witness) -> Policy {
    let policy = raft.policy;
    let tries_votes = matches!(
        answer,
        Explanation::Vote(VoteWhy::WouldGrant { .. } | VoteWhy::WouldRefuse { .. })
            | Explanation::Leader(LeaderWhy::Missing(
                _,
                ElectionWhy::Timeout { .. }
                    | ElectionWhy::NobodyCan(NoWinnerCause::Outdated { .. })
            ))
    );

    // Without a no-op, such a read waits under Raft's rules, too.
    let awaits_own_term = matches!(
        answer,
        Explanation::Operation(OperationWhy {
            state: OperationState::AtNode {
                wait: RequestWait::OwnTerm { .. },
                ..
            },
            ..
        })
    );

    let suspects = policy.changes().filter(|&change| {
        let clause = Clause::of(change);
        let decides_votes = clause.group() == ClauseGroup::RequestVote
            || matches!(clause, Clause::LearnerVote | Clause::OutsideCandidate);
        let may_have_acted = witness.wrong_rules().contains(change) || tries_votes && decides_votes;
        let may_matter = !awaits_own_term || raft.no_op;
        may_have_acted && may_matter && Concern::of_answer(answer).includes(Concern::of(clause))
    });
    Policy::of(suspects).with_quorums(policy.vote_quorum(), policy.commit_quorum())
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Concern {
    Election,
    Log,
    Read,
    Write,
    Anything,
}

impl Concern {
    const fn of_answer(answer: &Explanation) -> Self {
        match answer {
            Explanation::Leader(_) | Explanation::Node(_) | Explanation::Vote(_) => Self::Election,
            Explanation::Entry(_) => Self::Log,
            Explanation::Operation(why) if !why.reads => Self::Write,
            // A read returns what elections, logs and writes led to.
            Explanation::Message(_) | Explanation::Operation(_) => Self::Anything,
        }
    }

    fn includes(self, other: Self) -> bool {
        match (self, other) {
            (Self::Anything, _) | (_, Self::Anything) => true,
            // A write needs an elected leader, its log, and the session of its client.
            (Self::Write, _) => other != Self::Read,
            _ => self == other,
        }
    }

    const fn of(clause: Clause) -> Self {
        use Clause::*;
        match clause {
            CurrentTerm | VotedFor | VoteTerm | VoteOnce | VoteLog | HigherTerm
            | FollowerTimeout | StartElection | CountVotes | Retry | PreVoteTerm | PreVoteVote
            | OutsideCandidate | LearnerVote => Self::Election,
            Log | CommitIndex | LastApplied | NextIndex | MatchIndex | AppendPrevious
            | AppendConflict | AppendNew | AppendCommit | Apply | FollowerReplies
            | ClientCommand | SendEntries | OnSuccess | OnRejection | Commit | NoOp
            | OldSnapshot | SnapshotLog | RemovedLeader => Self::Log,
            ReadOwnTerm | ReadConfirm | LeaseLength | LeaseTransfer => Self::Read,
            AppendFields | Sessions | TransferTimeout => Self::Write,
            // An AppendEntries carries entries, and also prevents elections.
            AppendTerm | Yield | Heartbeats => Self::Anything,
            // The members decide both elections and commits.
            ChangeOwnTerm | EnterJoint | LeaveJoint | LeaderRetires => Self::Anything,
        }
    }
}
