//! The changes to Raft's rules that have an example in `examples/wrong-rules`. Each is a fault of real implementations.

use flotilla_raft::RuleChange;
use flotilla_simulator::check::{Guarantee, Property};

pub fn wrong_rules() -> impl Iterator<Item = RuleChange> {
    RuleChange::every().filter(|&change| guarantee_of(change).is_some())
}

/// The guarantee that one of the [`wrong_rules`] violates in its example. It may violate others, too.
#[track_caller]
pub fn broken_guarantee(change: RuleChange) -> Guarantee {
    guarantee_of(change).expect("the change has an example")
}

/// `None` for a change without an example.
const fn guarantee_of(change: RuleChange) -> Option<Guarantee> {
    use Property::{
        CommitStability, ElectionSafety, ExactlyOnce, LeaderAppendOnly, LeaderCompleteness,
        Liveness, LogMatching, Monotonic, OneVotePerTerm, StateMachineSafety, TermMonotonic,
    };
    use RuleChange::*;

    let property = match change {
        CommitPriorTerm
        | VoteWithoutLogCheck
        | VoteLogLengthOnly
        | AckOwnLastIndex
        | MatchFromNack
        | AckBeforeFsync
        | ConfigBeforeOwnTermCommit
        | SwitchConfigDirectly
        | RemovedLeaderCountsItself
        | LeaveJointBeforeCommit => LeaderCompleteness,
        ForgetVote | VoteClearedSameTerm | VoteClearedAfterPreVote | VoteClearedByHeartbeat => {
            OneVotePerTerm
        }
        ForgetTerm => TermMonotonic,
        CountDuplicateVotes | CountStaleVotes | LeadOnInHigherTerm => ElectionSafety,
        AppendWithoutTermCheck | SnapshotKeepsConflictingLog => LogMatching,
        TruncateOnHeartbeat | InstallOldSnapshot => CommitStability,
        CommitOwnLastIndex | ApplyBeforeCommit => StateMachineSafety,
        LeaderDropsStuckEntry => LeaderAppendOnly,
        NoClientDedup => ExactlyOnce,
        MatchCanRegress => Monotonic,
        VoteOnlyForNewerLog
        | SkipNoOp
        | CommitNeedsAll
        | CommitStopsAtPriorTerm
        | IgnoreTermOfRefusedPreVote
        | LearnerRefusesVote
        | IgnoreRefusedHeartbeat
        | TransferNeverTimesOut
        | NextLeaderStaysJoint => Liveness,
        ReadBeforeOwnTermCommit
        | ReadWithoutQuorum
        | LeaseAcrossTransfer
        | LeaseIgnoresClocks
        | ReadConfirmedByEarlierReply => return Some(Guarantee::Linearizability),
        _ => return None,
    };
    Some(Guarantee::Property(property))
}
