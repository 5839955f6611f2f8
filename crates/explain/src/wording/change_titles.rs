//! The titles of the changes to Raft's rules. The crate `rules` has their wordings and verdicts.

use std::fmt::Display;

use flotilla_raft::{Policy, RuleChange};
use flotilla_text::i18n::{Lang, Placeholder, Text, list, say, text};

/// Names the changed rules in words. The `Display` of a policy has the names that files use.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RuleTitles(pub Policy);

impl Placeholder for RuleTitles {
    fn in_lang(&self, lang: Lang) -> impl Display {
        let titles = self
            .0
            .changes()
            .map(|change| change_title(change).get(lang));
        let mut rules = Vec::from_iter(titles.map(|change| say!(lang, "“{change}”", change)));

        let votes = usize::from(self.0.vote_quorum());
        if votes > 0 {
            rules.push(say!(lang, "an election needs {votes} of the votes", votes));
        }
        let copies = usize::from(self.0.commit_quorum());
        if copies > 0 {
            rules.push(say!(lang, "a commit needs {copies} of the copies", copies));
        }
        list(rules, lang)
    }
}

#[rustfmt::skip]
pub const fn change_title(change: RuleChange) -> Text {
    use RuleChange as Change;
    match change {
        Change::ForgetTerm => text!("Forget the term in a crash"),
        Change::ForgetVote => text!("Forget the vote in a crash"),
        Change::VoteClearedByHeartbeat => text!("Forget the vote at a heartbeat"),
        Change::VoteClearedSameTerm => text!("Forget the vote after losing an election"),
        Change::VoteKeptInNewTerm => text!("Keep the vote in a new term"),
        Change::AckBeforeFsync => text!("Reply before the disk has the entry"),
        Change::RestartCommitsWholeLog => text!("Declare the whole log committed after a restart"),
        Change::NewLeaderCommitsWholeLog => text!("Declare the whole log committed after an election"),
        Change::RestartSkipsReplay => text!("Apply nothing again after a restart"),
        Change::NextIndexStartsAtOne => text!("Start nextIndex at the first entry"),
        Change::MatchIndexStartsAtLast => text!("Start matchIndex at the last entry"),
        Change::NoLeaderId => text!("Leave out the leader's id"),
        Change::AppendFromLowerTerm => text!("Accept entries from a lower term"),
        Change::AppendNeedsHigherTerm => text!("Reject entries from an equal term"),
        Change::AppendWithoutCheck => text!("Append without any check"),
        Change::AppendWithoutTermCheck => text!("Append without checking prevLogTerm"),
        Change::HeartbeatWithoutCheck => text!("Skip the check for heartbeats"),
        Change::AckOwnLastIndex => text!("Accept heartbeats without a check"),
        Change::RejectIfEntriesFollow => text!("Reject if more entries follow"),
        Change::MismatchDeletesEntries => text!("Delete entries when the check fails"),
        Change::ConflictKeepsOldEntry => text!("Keep a conflicting entry"),
        Change::ConflictReplacesOneEntry => text!("Overwrite only the conflicting entry"),
        Change::TruncateOnHeartbeat => text!("Delete entries that do not conflict"),
        Change::ConflictRejects => text!("Reject instead of deleting"),
        Change::NeverDeleteCommitted => text!("Never delete committed entries"),
        Change::AppendDuplicates => text!("Append entries a second time"),
        Change::AppendWithOwnTerm => text!("Store entries with the current term"),
        Change::CommitWithoutMinimum => text!("Commit beyond the end of the message"),
        Change::CommitOwnLastIndex => text!("Commit entries that were not checked"),
        Change::CommitIndexCanFall => text!("Let commitIndex fall"),
        Change::FollowersNeverCommit => text!("Ignore leaderCommit"),
        Change::VoteInLowerTerm => text!("Vote for a candidate of a lower term"),
        Change::VoteCountsForLowerTerm => text!("Cast a vote in a lower term"),
        Change::VoteNeedsHigherTerm => text!("Refuse a candidate of an equal term"),
        Change::VoteManyTimes => text!("Vote for several candidates"),
        Change::VoteAgainForNewerLog => text!("Vote again for a more up-to-date log"),
        Change::VoteOnlyOnce => text!("Refuse a repeated request"),
        Change::VoteWithoutLogCheck => text!("Vote without comparing logs"),
        Change::VoteLogLengthOnly => text!("Vote for the longer log"),
        Change::VoteLastTermOnly => text!("Compare only the last terms"),
        Change::VoteTermOrLength => text!("Demand the last term or the length"),
        Change::VoteComparesCommitted => text!("Compare only entries known to be committed"),
        Change::VoteTermAndLength => text!("Demand the last term and the length"),
        Change::VoteOnlyForNewerLog => text!("Refuse to vote for an equal log"),
        Change::ApplyBeforeCommit => text!("Apply uncommitted entries"),
        Change::ApplyInReverseOrder => text!("Apply entries in reverse order"),
        Change::LeadOnInHigherTerm => text!("Stay leader in a higher term"),
        Change::IgnoreTermOfReplies => text!("Ignore the term of replies"),
        Change::StepDownInSameTerm => text!("Step down at an equal term"),
        Change::FollowerAppendsCommand => text!("Let followers append commands"),
        Change::NeverStartElection => text!("Never start an election"),
        Change::RefusalResetsTimer => text!("Reset the timer when refusing a vote"),
        Change::VoteKeepsTimer => text!("Keep the timer running when granting a vote"),
        Change::ElectionInSameTerm => text!("Start an election without a new term"),
        Change::TermRisesByTwo => text!("Raise the term by two"),
        Change::OwnVoteNotRecorded => text!("Do not record the candidate's own vote"),
        Change::OwnVoteNotCounted => text!("Do not count the candidate's own vote"),
        Change::NoOwnVote => text!("Do not vote for yourself"),
        Change::CountDuplicateVotes => text!("Count the same vote twice"),
        Change::CountStaleVotes => text!("Count votes of earlier terms"),
        Change::MajorityOfReplies => text!("Settle for a majority of the replies"),
        Change::CandidateRejectsLeader => text!("Stay candidate when a leader appears"),
        Change::CandidateNeverRetries => text!("Never repeat an election"),
        Change::NoHeartbeats => text!("Send no heartbeats"),
        Change::LeaderDropsStuckEntry => text!("Delete entries that wait too long"),
        Change::SendAllButLastEntry => text!("Hold back the last entry"),
        Change::CountStaleReplies => text!("Count replies of earlier terms"),
        Change::MatchFromNack => text!("Treat a rejection as a success"),
        Change::MatchOwnLastIndex => text!("Set matchIndex to the leader's last index"),
        Change::MatchCanRegress => text!("Let an old reply lower matchIndex"),
        Change::NeverBackUp => text!("Never lower nextIndex"),
        Change::IgnoreRefusedHeartbeat => text!("Ignore a rejected heartbeat"),
        Change::BackUpToStart => text!("Go all the way back after a rejection"),
        Change::CommitPriorTerm => text!("Commit entries of earlier terms by counting"),
        Change::CommitPriorTermOnAll => text!("Commit earlier entries that all servers store"),
        Change::CommitPreviousTerm => text!("Commit entries of the previous term by counting"),
        Change::CommitTermAtLeast => text!("Commit entries of the current term or higher"),
        Change::CommitNeedsAll => text!("Wait for all servers before committing"),
        Change::CommitNeedsMatchAbove => text!("Demand a matchIndex above the entry"),
        Change::CommitStopsAtPriorTerm => text!("Stop committing at an entry from an earlier term"),
        Change::SkipNoOp => text!("Begin a term without a no-op"),
        Change::ReadBeforeOwnTermCommit => text!("Read right after an election"),
        Change::ReadWithoutQuorum => text!("Read without asking a majority"),
        Change::ReadConfirmedByEarlierReply => text!("Confirm a read with old replies"),
        Change::LeaseIgnoresClocks => text!("Trust the clocks for a lease"),
        Change::LeaseAcrossTransfer => text!("Keep the lease during a transfer"),
        Change::NoClientDedup => text!("Apply a retried write twice"),
        Change::IgnoreTermOfRefusedPreVote => text!("Ignore the term of a refused PreVote"),
        Change::VoteClearedAfterPreVote => text!("Forget the vote after a PreVote"),
        Change::TransferNeverTimesOut => text!("Never abort a leadership transfer"),
        Change::InstallOldSnapshot => text!("Install an outdated snapshot"),
        Change::SnapshotKeepsConflictingLog => text!("Keep a log that conflicts with a snapshot"),
        Change::ConfigBeforeOwnTermCommit => text!("Change members right after an election"),
        Change::SwitchConfigDirectly => text!("Skip joint consensus"),
        Change::LeaveJointBeforeCommit => text!("Leave joint consensus too early"),
        Change::NextLeaderStaysJoint => text!("Never finish an earlier leader’s change"),
        Change::RemovedLeaderCountsItself => text!("Let a leader count itself during its own removal"),
        Change::RemovedLeaderLeavesAtOnce => text!("Step down before the removal is committed"),
        Change::IgnoreOutsideCandidates => text!("Ignore candidates outside the configuration"),
        Change::LearnerRefusesVote => text!("Refuse to vote as a learner"),
    }
}
