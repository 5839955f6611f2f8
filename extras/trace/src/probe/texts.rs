//! The sentences on a recording. Each index is the program's own.

use flotilla_raft::{NodeId, Span, Term};
use flotilla_text::i18n::{Text, catalogue, text};

use crate::advice::PaperRule;

catalogue! {
    /// What a server did. Each text may follow "In `AppendEntries` (`raft.go:412`), ".
    pub enum BrokenRule {
        AcceptedOldTerm(node: NodeId, own: Term, sender: NodeId, term: Term):
            "{node} was in term {own}, but agreed to a request from {sender} of the earlier term {term}.";
        LoweredTerm(node: NodeId, old: Term, new: Term): "{node} went back from term {old} to term {new}.";
        ClearedVote(node: NodeId, candidate: NodeId, term: Term):
            "{node} cleared its vote for {candidate}, although it stayed in term {term}.";
        VotedTwice(node: NodeId, term: Term, first: NodeId, second: NodeId):
            "{node} voted for {second} in term {term}, although it had voted for {first}.";
        VotedForOlderLog(node: NodeId, candidate: NodeId, index: i64, term: Term, own_index: i64, own_term: Term):
            "{node} voted for {candidate}, whose log ends with entry {index} of term {term}. Its own log ends with entry {own_index} of term {own_term}.";
        /// `votes` is 0 if the server has not asked for any in that term.
        LedWithoutVotes(node: NodeId, term: Term, votes: usize, servers: usize):
            "{node} became the leader of term {term}, but had received only {votes} of {servers} votes for that term, including its own.";
        SentAsOtherLeader(node: NodeId, term: Term):
            "{node} sent a leader's request with term {term}, but it has not won the election of that term.";
        AcceptedAfterOther(node: NodeId, index: i64, term: Term, own: Term):
            "{node} accepted entries after index {index} of term {term}, but its entry {index} has term {own}.";
        AcceptedAfterGap(node: NodeId, index: i64, last: i64):
            "{node} accepted entries after index {index}, but its log ends at index {last}.";
        Unstored(node: NodeId, index: i64, term: Term):
            "{node} acknowledged entry {index} of term {term}, but its log does not have that entry.";
        Truncated(node: NodeId, first: i64, last: i64):
            "{node} removed its entry {first}, although it does not conflict with the leader's log."
            | "{node} removed its entries {first} to {last}, although entry {first} does not conflict with the leader's log." for count,
            count = last.abs_diff(*first).saturating_add(1);
        LeaderRemoved(node: NodeId, first: i64): "{node} removed its entries from index {first} on while it was the leader.";
        Unacknowledged(node: NodeId, follower: NodeId, index: i64):
            "{node} set the `matchIndex` of {follower} to {index}, but {follower} has not acknowledged that entry.";
        CommittedWithoutMajority(node: NodeId, index: i64, copies: usize, servers: usize):
            "{node} committed entry {index}, but only {copies} of {servers} servers had acknowledged it in this term, including itself.";
        CommittedPriorTerm(node: NodeId, leads: Term, index: i64, term: Term):
            "{node}, the leader of term {leads}, committed entry {index} from the earlier term {term}.";
        CommittedOther(node: NodeId, index: i64, own: Term, term: Term):
            "{node} committed its entry {index} of term {own}, but the committed entry {index} has term {term}.";
        CommittedAhead(node: NodeId, index: i64, commit: i64):
            "{node} committed up to entry {index}, although `leaderCommit` is only {commit}.";
        UnnotedVote(node: NodeId, candidate: NodeId, term: Term):
            "{node} granted its vote in term {term} to {candidate}, but did not set `votedFor` to that candidate.";
        UnsavedVote(node: NodeId, candidate: NodeId, term: Term):
            "{node} granted its vote in term {term} to {candidate} before it had persisted that vote.";
        UnsavedEntries(node: NodeId, index: i64): "{node} acknowledged entry {index} before it had persisted that entry.";
        ForgotTerm(node: NodeId, old: Term, new: Term): "{node} was in term {old}, but restarted in term {new}.";
        ForgotVote(node: NodeId, candidate: NodeId, term: Term): "{node} restarted without its vote for {candidate} in term {term}.";
        ForgotEntries(node: NodeId, first: i64, last: i64):
            "{node} restarted without its entry {first}."
            | "{node} restarted without its entries {first} to {last}." for count,
            count = last.abs_diff(*first).saturating_add(1);
        OlderSnapshot(node: NodeId, new: i64, old: i64):
            "{node} replaced its snapshot up to entry {old} with an older one, up to entry {new}.";
        DiscardedAfterSnapshot(node: NodeId, snapshot: i64, first: i64, last: i64):
            "{node} switched to a snapshot up to entry {snapshot}, and discarded its entry {first}, which does not conflict with it."
            | "{node} switched to a snapshot up to entry {snapshot}, and discarded its entries {first} to {last}, which do not conflict with it." for count,
            count = last.abs_diff(*first).saturating_add(1);
        RestoredOlder(node: NodeId, snapshot: i64, applied: i64):
            "{node} delivered a snapshot up to entry {snapshot}, although it had applied entry {applied}.";
        AppliedOutOfOrder(node: NodeId, index: i64, last: i64): "{node} applied entry {index} right after entry {last}.";
        AppliedBeforeSnapshot(node: NodeId): "{node} restarted with a snapshot, but began to apply entries at index 1.";
        AppliedOther(node: NodeId, index: i64, own: String, other: NodeId, others: String):
            "{node} applied `{own}` at index {index}, where {other} applied `{others}`.";
        SentUnlogged(node: NodeId, index: i64, term: Term):
            "{node} sent an entry of term {term} for index {index}, but its own log does not have that entry.";
        IgnoredTerm(node: NodeId, term: Term, own: Term): "{node} saw term {term}, but stayed in term {own}.";
        SavedWithoutSnapshot(node: NodeId): "{node} persisted its state without its snapshot, and so erased that snapshot.";
        StoredSurplus(node: NodeId, sent: i64, last: i64):
            "{node} handled a request that ends at index {sent}, but its log grew to index {last}.";
    }
}

impl BrokenRule {
    pub(crate) const fn rule(&self) -> PaperRule {
        match self {
            Self::AcceptedOldTerm(..) => PaperRule::RefuseOldTerm,
            Self::LoweredTerm(..) => PaperRule::RaiseTerm,
            Self::ClearedVote(..) => PaperRule::KeepVote,
            Self::VotedTwice(..) => PaperRule::VoteOnce,
            Self::VotedForOlderLog(..) => PaperRule::CompareLogs,
            Self::LedWithoutVotes(..) => PaperRule::CountVotes,
            Self::SentAsOtherLeader(..) => PaperRule::StepDown,
            Self::AcceptedAfterOther(..) | Self::AcceptedAfterGap(..) => PaperRule::CheckPrevious,
            Self::Unstored(..) | Self::StoredSurplus(..) => PaperRule::StoreEntries,
            Self::SentUnlogged(..) => PaperRule::SendAfterPrevious,
            Self::Truncated(..) => PaperRule::TruncateAtConflict,
            Self::LeaderRemoved(..) => PaperRule::OnlyAppend,
            Self::Unacknowledged(..) => PaperRule::SetMatchIndex,
            Self::CommittedWithoutMajority(..) => PaperRule::CommitWithMajority,
            Self::CommittedPriorTerm(..) => PaperRule::CommitOwnTerm,
            Self::CommittedOther(..) => PaperRule::CommitCovered,
            Self::CommittedAhead(..) => PaperRule::CommitMinimum,
            Self::UnnotedVote(..) => PaperRule::NoteVote,
            Self::UnsavedVote(..) | Self::ForgotVote(..) => PaperRule::PersistVote,
            Self::UnsavedEntries(..) | Self::ForgotEntries(..) => PaperRule::PersistLog,
            Self::ForgotTerm(..) => PaperRule::PersistTerm,
            Self::OlderSnapshot(..) | Self::RestoredOlder(..) => PaperRule::IgnoreOldSnapshot,
            Self::DiscardedAfterSnapshot(..) => PaperRule::KeepAfterSnapshot,
            Self::AppliedOutOfOrder(..) => PaperRule::ApplyInOrder,
            Self::AppliedBeforeSnapshot(..) => PaperRule::CommitSnapshot,
            Self::IgnoredTerm(..) => PaperRule::AdoptTerm,
            Self::SavedWithoutSnapshot(..) => PaperRule::PersistSnapshot,
            Self::AppliedOther(..) => PaperRule::ApplyCommitted,
        }
    }
}

catalogue! {
    /// What a recording shows about a failed test. A text may follow "In `ticker` (`raft.go:412`), ".
    ///
    /// Flotilla does not report these: `Unapplied`, `UnshiftedIndex`, `EmptyLog`, `PositionInSnapshot`, `PastSlice`,
    /// `EmptySlice`, `UselessHint`, `CommittedWithoutApplying`, `ProbablyPanicked`, `MisreportedState`,
    /// `RejectedAtSnapshot`, `RefusalsDelayElection`, `SkippedEntry`, `ShiftedBySnapshot`.
    pub enum FailureSign {
        Panic: "the program panicked.";
        Race: "Go's race detector found a data race.";
        WaitsToSend: "a goroutine has waited for minutes to send on a channel.";
        WaitsForLock: "a goroutine has waited for minutes for a lock.";
        HeldLock(node: NodeId): "{node} took its lock and never released it.";
        BlockedHandler(node: NodeId, method: String): "{node} began to handle `{method}`, and the handler never returned.";
        SameRejection(node: NodeId, leader: NodeId, index: i64, count: u32):
            "{leader} sent {count} requests in a row that {node} rejected, all with `prevLogIndex` {index}.";
        SlowBackOff(node: NodeId, leader: NodeId, count: u32, highest: i64, lowest: i64):
            "{leader} sent {count} requests in a row that {node} rejected, and `prevLogIndex` stayed between {lowest} and {highest}.";
        RefusedFreeVote(node: NodeId, candidate: NodeId, term: Term, own: Term):
            "{node} refused {candidate} its vote in term {term}, although it came from term {own} and the candidate's log is up to date.";
        IgnoredVotes(node: NodeId, term: Term, votes: usize):
            "{node} received {votes} votes in term {term}, including its own, but did not act as the leader.";
        /// `wait` is a time such as "40 ms".
        TimedOutEarly(node: NodeId, wait: Span): "{node} started an election only {wait} after it had heard from its leader.";
        NeverTimesOut(node: NodeId, wait: Span):
            "{node} can reach a majority and has heard from no leader for {wait}, but it starts no election.";
        SilentLeader(node: NodeId, wait: Span): "{node} is the leader, but has sent no heartbeat for {wait}.";
        Uncommitted(node: NodeId, index: i64, copies: usize):
            "{node} is the leader, and {copies} servers have acknowledged its entry {index}, including itself, but it does not commit that entry.";
        Unapplied(node: NodeId, index: i64, wait: Span): "{node} has committed up to entry {index}, but has applied nothing for {wait}.";
        NothingSent(node: NodeId, follower: NodeId, wait: Span):
            "{node} is the leader, but has sent nothing to {follower} for {wait}, although they are connected.";
        RefusedShorterLog(node: NodeId, candidate: NodeId, term: Term, own: Term):
            "{node} refused {candidate} its vote, although the candidate's log ends in term {term} and its own in term {own}.";
        SnapshotNotSaved(node: NodeId): "{node} has trimmed its log, but persists no snapshot beside its state.";
        BlockedMake(node: NodeId): "{node} never returned from `Make`.";
        NotAppended(node: NodeId): "{node} is the leader, but its log did not get the command.";
        NeverApplied(node: NodeId, command: String, index: i64):
            "{node} accepted `{command}` for index {index}, but no server applied that command.";
        EntryNotSent(node: NodeId, follower: NodeId, index: i64, count: usize):
            "{node} has entry {index}, but its last {count} requests reached {follower} without it.";
        SnapshotNotSent(node: NodeId, follower: NodeId, index: i64, snapshot: i64):
            "{node} sends no snapshot to {follower}, which needs entry {index}. The leader has the entries up to {snapshot} only in its snapshot.";
        SnapshotNotInstalled(node: NodeId, snapshot: i64, last: i64):
            "{node} answered a snapshot up to entry {snapshot}, but its log still ends at index {last}.";
        SnapshotResent(node: NodeId, follower: NodeId, snapshot: i64, count: usize):
            "{node} sent the snapshot up to entry {snapshot} {count} times to {follower}, which has it.";
        RejectedMatch(node: NodeId, index: i64): "{node} rejected a request although its log matches at `prevLogIndex` {index}.";
        RejectedInSnapshot(node: NodeId, index: i64, snapshot: i64):
            "{node} keeps rejecting `prevLogIndex` {index}, which lies inside its snapshot up to entry {snapshot}.";
        RejectedAtSnapshot(node: NodeId, follower: NodeId, index: i64, term: Term, other: Term):
            "{node} sends `prevLogTerm` {term} for the last entry {index} of its snapshot, where {follower} has term {other}.";
        WrongPreviousTerm(node: NodeId, index: i64, term: Term, own: Term):
            "{node} sends `prevLogTerm` {term} with `prevLogIndex` {index}, but its own entry {index} has term {own}.";
        NotCounted(node: NodeId, follower: NodeId, index: i64, matched: i64):
            "{node} received the acknowledgement of entry {index} from {follower}, but its `matchIndex` for that server is {matched}.";
        CommitNotSent(node: NodeId, index: i64, commit: i64):
            "{node} has committed entry {index}, but still sends `leaderCommit` {commit}.";
        CommitNotAdopted(node: NodeId, commit: i64, own: i64):
            "{node} accepted a request with `leaderCommit` {commit}, but its commit index stays at {own}.";
        NotApplied(node: NodeId, commit: i64, index: i64, wait: Span):
            "{node} has not applied entry {index}, although the entries up to {commit} have been committed for {wait}.";
        LeaderNotReported(node: NodeId, term: Term, wait: Span): "{node} has led term {term} for {wait}, but the tester finds no leader.";
        LeaderPaused(node: NodeId, follower: NodeId, wait: Span):
            "{node} was the leader, but sent nothing to {follower} for {wait}, so that server started an election.";
        NotAsked(node: NodeId, other: NodeId, term: Term): "{node} never asked {other} for its vote in term {term}.";
        SameTerm(node: NodeId, term: Term, wait: Span): "{node} has asked for votes in term {term} for {wait}.";
        SplitVotes(node: NodeId, count: usize): "{node} and other candidates split the votes in each of the last {count} terms.";
        CountsFromZero(node: NodeId): "{node} uses the index 0 for an entry.";
        OtherIndex(node: NodeId, command: String, index: i64, other: NodeId, applied: i64):
            "`Start` of {node} returned index {index} for `{command}`, but {other} applied that command at index {applied}.";
        UnexpectedIndex(node: NodeId, index: i64, expected: i64): "`Start` of {node} returned index {index} instead of {expected}.";
        SnapshotNotDelivered(node: NodeId, snapshot: i64):
            "{node} installed a snapshot up to entry {snapshot}, but never sent it on `applyCh` (Figure 13).";
        OvertookSnapshot(node: NodeId, index: i64, snapshot: i64):
            "{node} received a snapshot up to entry {snapshot}, but applied entry {index} without having delivered it.";
        SnapshotNotRestored(node: NodeId, snapshot: i64):
            "{node} restarted with a log that begins after entry {snapshot}, but the service did not get that snapshot.";
        WrongFirstEntry(node: NodeId, index: i64, expected: i64):
            "{node} applied entry {index} first after its restart, but the service needs entry {expected}.";
        WrongEntryAfterSnapshot(node: NodeId, index: i64, snapshot: i64):
            "{node} delivered a snapshot up to entry {snapshot}, and then applied entry {index}.";
        EmptySnapshot(node: NodeId, index: i64):
            "{node} delivered an empty snapshot, with index {index}, although no leader had sent one since its start.";
        OtherSnapshotIndex(node: NodeId, index: i64, sent: i64):
            "{node} delivered a snapshot with index {index}, but the last one that it received ends at entry {sent}.";
        SnapshotWithoutData(node: NodeId, index: i64, leader: NodeId):
            "{node} delivered the snapshot up to entry {index} from {leader} without any data.";
        MismatchedSnapshot(node: NodeId, index: i64):
            "{node} delivered a snapshot with index {index}, and the tester cannot read its data as that snapshot.";
        Panicked(node: NodeId): "{node} panicked.";
        ProbablyPanicked(node: NodeId): "{node} is probably the server that panicked.";
        LogBounds(node: NodeId, last: i64, applied: i64):
            "{node} has no snapshot, and its log ends at index {last}. Its service is at index {applied}.";
        SnapshotBounds(node: NodeId, snapshot: i64, last: i64, applied: i64):
            "{node} has a snapshot up to entry {snapshot}, and its log ends at index {last}. Its service is at index {applied}.";
        Restarted(node: NodeId, wait: Span): "{node} restarted {wait} before the end.";
        RequestBeyondLog(node: NodeId, index: i64, last: i64):
            "{node} was handling a request for index {index}, but its log ends at index {last}.";
        RequestInSnapshot(node: NodeId, index: i64, snapshot: i64):
            "{node} was handling a request for index {index}, which its snapshot up to entry {snapshot} covers.";
        AppliedBehindRestart(node: NodeId, applied: i64, snapshot: i64):
            "{node} restarted with a snapshot up to entry {snapshot}, but counts only the entries up to {applied} as applied.";
        AppliedBehindSnapshot(node: NodeId, applied: i64, snapshot: i64):
            "{node} switched to a snapshot up to entry {snapshot}, but counts only the entries up to {applied} as applied.";
        CommitBeyondLog(node: NodeId, commit: i64, last: i64): "{node} has the commit index {commit}, but its log ends at index {last}.";
        NextBeyondLog(node: NodeId, follower: NodeId, next: i64, last: i64):
            "{node} has `nextIndex` {next} for {follower}, but its log ends at index {last}.";
        NextInSnapshot(node: NodeId, follower: NodeId, next: i64, snapshot: i64):
            "{node} has `nextIndex` {next} for {follower}, inside its snapshot up to entry {snapshot}.";
        NextBeforeLog(node: NodeId, follower: NodeId, next: i64): "{node} has `nextIndex` {next} for {follower}, before the first entry.";
        ResentEntries(node: NodeId, count: usize): "{node} sent entries that the follower had acknowledged, in {count} of its requests.";
        ManyRequests(node: NodeId, count: usize): "{node} sent {count} requests in the last second.";
        LogNotTrimmed(node: NodeId, count: i64): "{node} keeps {count} applied entries in its log.";
        KeptRole(node: NodeId, rival: NodeId, term: Term):
            "{node} agreed to a request from {rival} in term {term}, but did not become a follower.";
        ShiftedBySnapshot(node: NodeId, snapshot: i64, index: i64, applied: i64):
            "{node} trimmed its log for a snapshot up to entry {snapshot}, and then applied the command of entry {index} at index {applied}.";
        CommittedUnreplaced(node: NodeId, index: i64, leader: NodeId):
            "{node} applied its own entry {index} from an earlier term after a request from {leader}, which had not sent that entry.";
        Unexported(field: String, message: String):
            "The field `{field}` in `{message}` begins with a lower-case letter, so no RPC carries it.";
        HidTerm(node: NodeId, own: Term, other: NodeId, told: Term):
            "{node} was in term {own}, but replied to {other} with term {told}, so that server stayed in its old term.";
        WaitsForCall(node: NodeId, other: NodeId): "{node} waits for its call to {other}, which it cannot reach, before it goes on.";
        MisstatedLog(node: NodeId, index: i64, term: Term, own_index: i64, own_term: Term):
            "{node} asked for votes with `lastLogIndex` {index} and `lastLogTerm` {term}, but its log ends with entry {own_index} of term {own_term}.";
        SentShifted(node: NodeId, index: i64, sent: i64): "{node} sent the command of entry {index} as entry {sent}.";
        AcceptedAsFollower(node: NodeId, command: String):
            "`Start` of {node} accepted `{command}`, although that server was not the leader.";
        /// `command` is empty for an entry that the program has made up.
        AppliedUnsubmitted(node: NodeId, applied: String, index: i64, command: String):
            "{node} applied `{applied}` at index {index}, but `Start` had accepted `{command}` for that index.";
        UnshiftedIndex(node: NodeId, index: i64, snapshot: i64):
            "{node} probably used the index {index} as a position in its slice of entries, although it has a snapshot up to entry {snapshot}.";
        EmptyLog(node: NodeId): "{node} has an empty slice of entries, so it has no last entry to read.";
        NeverCampaigns(node: NodeId, wait: Span): "{node} has run for {wait}, and no server has started an election in that time.";
        NegativeIndex(node: NodeId, index: i64, command: String): "`Start` of {node} accepted `{command}`, but returned index {index}.";
        AppliedUncommitted(node: NodeId, index: i64, commit: i64):
            "{node} applied entry {index}, although its commit index is only {commit}.";
        MisreportedState: "The terms and roles of the servers do not show what the tester complains of.";
        Abdicated(node: NodeId, term: Term): "{node} gave up the lead of term {term}, although it had seen no higher term.";
        SnapshotRefused(node: NodeId, snapshot: i64):
            "{node} delivered a snapshot up to entry {snapshot} and went on after it, but the service did not take that snapshot.";
        NoCause: "Flotilla found no step that explains this failure.";
        Leader(node: NodeId, term: Term): "At the end, {node} is the leader of term {term}.";
        NoLeader: "At the end, no server that can reach a majority is the leader.";
        /// `servers` is a list such as "S1, S2".
        Away(servers: String): "The tester has crashed these servers, or cut them off from a majority: {servers}.";
        /// `field` is a name such as "currentTerm".
        Misloaded(node: NodeId, field: &'static str, saved: i64, loaded: i64):
            "{node} persisted its state while `{field}` was {saved}, but restarted with {loaded}.";
        NotPersisted(node: NodeId, field: &'static str): "{node} changed `{field}`, and did not persist that change before it crashed.";
        NeverPersists(node: NodeId): "{node} restarted without its state, because no running server saves anything.";
        AppendedAsFollower(node: NodeId): "{node} appended a command, although it was not the leader.";
        MisstatedSnapshot(node: NodeId, index: i64, term: Term, own_index: i64, own_term: Term):
            "{node} sent `lastIncludedIndex` {index} and `lastIncludedTerm` {term}, but its snapshot ends with entry {own_index} of term {own_term}.";
        RejectedSnapshotEnd(node: NodeId, index: i64): "{node} rejected `prevLogIndex` {index}, which is the last entry of its snapshot.";
        SavedOtherData(node: NodeId, index: i64, bytes: i64, taken: i64):
            "{node} persisted {bytes} bytes for its snapshot up to entry {index}, which has {taken}.";
        DataNotLoaded(node: NodeId, index: i64): "{node} restarted with a snapshot up to entry {index}, but its next save lacks the data.";
        SentOtherData(node: NodeId, index: i64, bytes: i64, taken: i64):
            "{node} sent {bytes} bytes for the snapshot up to entry {index}, which has {taken}.";
        DeliveredOtherData(node: NodeId, index: i64, bytes: i64, taken: i64):
            "{node} delivered {bytes} bytes for the snapshot up to entry {index}, but had received {taken}.";
        AppendedOtherTerm(node: NodeId, term: Term, own: Term): "{node} appended an entry of term {term} as the leader of term {own}.";
        RefusedGoodLog(node: NodeId, candidate: NodeId, index: i64, term: Term):
            "{node} refused {candidate} its vote, although it had voted for no other server, and its own log ends with entry {index} of term {term}.";
        SlowApply(node: NodeId, count: usize, lacking: u64):
            "{node} has {lacking} committed entries left to apply, but applied only {count} in the last second.";
        SentWithoutTerm(node: NodeId): "{node} sent a leader's request without its current term.";
        StaysBehind(node: NodeId, follower: NodeId, last: i64, shared: i64):
            "{node} has the entries up to {last}, and {follower} accepts its requests, but has only those up to {shared}.";
        PastSlice(node: NodeId, length: i64): "{node} used position {length} of a slice of length {length}, one past its end.";
        EmptySlice(node: NodeId, position: i64): "{node} used position {position} of an empty slice.";
        KeptConflict(node: NodeId, index: i64, own: Term, term: Term):
            "{node} had an entry {index} of term {own}, and applied another command than the leader, whose entry has term {term}.";
        SkippedEntry(node: NodeId, applied: i64, expected: i64, index: i64):
            "{node} restarted with `lastApplied` {applied}, but skipped entry {expected} and applied entry {index} first.";
        StayedLeader(node: NodeId, term: Term): "{node} adopted term {term}, but remained the leader.";
        RefusalsDelayElection(node: NodeId, wait: Span, count: usize):
            "{node} could win an election, but has started none for {wait}, in which it refused {count} votes.";
        /// `field` is the program's own name, such as "ConflictIndex".
        UselessHint(node: NodeId, index: i64, field: String, hint: i64):
            "{node} rejected `prevLogIndex` {index} with `{field}` {hint}, and that hint leads the leader to the same request again.";
        KeptTail(node: NodeId, index: i64, last: i64):
            "{node} overwrote its conflicting entry {index}, but kept its later entries up to {last}.";
        WrongTrim(node: NodeId, snapshot: i64, old: i64, new: i64):
            "{node} switched to a snapshot up to entry {snapshot}, and its slice of entries went from length {old} to length {new}.";
        ShiftedByRestart(node: NodeId, index: i64, applied: i64):
            "{node} restarted with a trimmed log, and then applied the command of entry {index} at index {applied}.";
        IgnoredNext(node: NodeId, follower: NodeId, next: i64, index: i64):
            "{node} has lowered `nextIndex` for {follower} to {next}, but still sends `prevLogIndex` {index}.";
        UndoneBackOff(node: NodeId, follower: NodeId, lowered: i64, next: i64):
            "{node} lowered `nextIndex` for {follower} to {lowered}, but raised it to {next} again, and repeats the rejected request.";
        CommitInSnapshot(node: NodeId, commit: i64, snapshot: i64):
            "{node} has the commit index {commit}, inside its snapshot up to entry {snapshot}.";
        CommittedWithoutApplying(node: NodeId, commit: i64):
            "{node} has committed up to entry {commit} and applies nothing, although a server in another role does.";
        ReusedIndex(node: NodeId, index: i64):
            "`Start` of {node} returned index {index}, although that server had already applied that index.";
        RefusedStatedLog(node: NodeId, candidate: NodeId):
            "{node} refused {candidate} its vote in a new term, although their requests describe the candidate's log as up to date.";
        /// `function` is "GetState" or "Start".
        ReportedOtherTerm(node: NodeId, function: &'static str, told: i64, term: Term):
            "`{function}` of {node} returned term {told}, although that server was in term {term}.";
        ReportedAsLeader(node: NodeId): "`GetState` of {node} returned `true`, although that server was not the leader.";
        ReportedAsFollower(node: NodeId, term: Term):
            "`GetState` of {node} returned `false`, although that server was the leader of term {term}.";
        ResentAfterRejection(node: NodeId, leader: NodeId, count: usize):
            "{node} rejected {count} requests, and so got entries from {leader} again that it had acknowledged.";
        PositionInSnapshot(node: NodeId, position: i64, snapshot: i64):
            "{node} used position {position} of a slice, probably for an index inside its snapshot up to entry {snapshot}.";
        TesterWaits(node: NodeId, function: String): "`{function}` of {node} had not returned to the tester when the test ran out of time.";
        LargeState(node: NodeId, count: usize):
            "{node} has trimmed its log to a length of {count}, so something else makes its persisted state large.";
        LoweredNext(node: NodeId, follower: NodeId, old: i64, new: i64):
            "{node} lowered `nextIndex` for {follower} from {old} to {new} without a rejection, and so sent entries again.";
        WaitsForReply(node: NodeId, follower: NodeId): "{node} waits for one slow reply from {follower} before it sends its next request.";
        HeldLockLong(node: NodeId, wait: Span): "{node} held its lock for {wait}, and could neither send nor handle an RPC in that time.";
        StoredOtherLog(node: NodeId, last: i64, leader: NodeId, index: i64, own: Term, term: Term):
            "{node} stored entry {last} for {leader}, but then had an entry {index} of term {own}, where that leader has one of term {term}.";
    }
}

impl FailureSign {
    /// The usual fix, which need not be the right one.
    #[rustfmt::skip]
    pub(super) const fn advice(&self) -> Option<Text> {
        Some(match self {
            Self::Race => text!("The output of the test shows both accesses."),
            Self::WaitsToSend => text!("If it holds the lock, release the lock first."),
            Self::SameRejection(..) => text!("After a rejection, the leader must lower `nextIndex` (Figure 2)."),
            Self::SlowBackOff(..) => text!("Move `nextIndex` back past all entries of the conflicting term, and retry at once (§5.3)."),
            Self::RefusedFreeVote(..) => text!("Clear `votedFor` when the term increases, before you decide (Figure 2)."),
            Self::IgnoredVotes(..) => text!("Count its own vote, lead as soon as a majority has voted, and send heartbeats at once (§5.2)."),
            Self::TimedOutEarly(..) => text!("Reset the election timer for each `AppendEntries` of the current leader (§5.2)."),
            Self::NeverTimesOut(..) => text!("Reset the election timer only for the current leader or a granted vote, and let it fire again after a lost election (§5.2)."),
            Self::Uncommitted(..) => text!("After each success, commit the highest entry of this term that a majority has, and count the leader's own log (Figure 2)."),
            Self::RefusedShorterLog(..) => text!("Compare the indices of the last entries only if their terms are equal (§5.4.1)."),
            Self::SnapshotNotSaved(..) => text!("Pass the snapshot to the persister separately, and keep its bytes out of the encoded state (§7)."),
            Self::BlockedMake(..) => text!("Do not wait there, or send on `applyCh`: the tester reads that channel only after `Make` has returned."),
            Self::NotAppended(..) => text!("`Start` must append it, and return `true` on the leader."),
            Self::EntryNotSent(..) => text!("Send all entries from `nextIndex` on (Figure 2)."),
            Self::SnapshotNotSent(..) => text!("Let `nextIndex` fall that far, and then send `InstallSnapshot` (§7)."),
            Self::SnapshotNotInstalled(..) => text!("Replace the log by the snapshot (Figure 13)."),
            Self::SnapshotResent(..) => text!("After the reply, raise `nextIndex` past the snapshot (§7)."),
            Self::RejectedMatch(..) => text!("Check how it finds that entry, and that it sets `success` (Figure 2)."),
            Self::RejectedInSnapshot(..) => text!("Accept the entries after the snapshot, or make the leader go on from there (§7)."),
            Self::NotCounted(..) => text!("Set it to `prevLogIndex` plus the number of entries (Figure 2)."),
            Self::CommitNotAdopted(..) => text!("Raise it with each accepted request, also with a heartbeat (Figure 2)."),
            Self::NotApplied(..) => text!("Send each committed entry on `applyCh`, with `CommandValid` and its index."),
            Self::LeaderNotReported(..) => text!("Check what `GetState` returns."),
            Self::LeaderPaused(..) => text!("Send heartbeats at once after an election, and then well within the election timeout (§5.2)."),
            Self::NotAsked(..) => text!("Send all `RequestVote` RPCs in parallel, because a call may take seconds (§5.2)."),
            Self::SameTerm(..) => text!("Increase the term for each new election (§5.2)."),
            Self::SplitVotes(..) => text!("Draw a new random timeout for each election (§5.2)."),
            Self::CountsFromZero(..) => text!("The first index in the lab is 1, both in `Start` and on `applyCh`."),
            Self::OtherIndex(..) => text!("Both must be the entry's index, counted from 1."),
            Self::UnexpectedIndex(..) => text!("Append each command once, count from 1, and add no entries of your own, such as a no-op."),
            Self::OvertookSnapshot(..) => text!("Send the snapshot on `applyCh` before any later entry (Figure 13)."),
            Self::SnapshotNotRestored(..) => text!("Persist the snapshot together with the state (§7)."),
            Self::WrongFirstEntry(..) => text!("On restart, set `lastApplied` to the last index of the persisted snapshot, or to 0, and apply every entry after it (§7)."),
            Self::WrongEntryAfterSnapshot(..) => text!("Set `lastApplied` to the snapshot's index, and drop the entries that were waiting for `applyCh` (Figure 13)."),
            Self::EmptySnapshot(..) => text!("Send a snapshot on `applyCh` only if the server has one."),
            Self::OtherSnapshotIndex(..) => text!("Take the index and the data from the same request (Figure 13)."),
            Self::SnapshotWithoutData(..) => text!("Check that the leader keeps the data, also after a restart, and that the follower passes them on."),
            Self::MismatchedSnapshot(..) => text!("Keep the bytes from `Snapshot` unchanged, and store and send them together with their index."),
            Self::RequestBeyondLog(..) => text!("Check the length of the log before you read an entry (Figure 2)."),
            Self::RequestInSnapshot(..) => text!("Handle such an index before you read the log (§7)."),
            Self::AppliedBehindRestart(..) => text!("Set `lastApplied` and `commitIndex` to the snapshot's index when you read the persisted state (§7)."),
            Self::AppliedBehindSnapshot(..) => text!("Raise `lastApplied` under the same lock under which you trim the log (Figure 13)."),
            Self::CommitBeyondLog(..) => text!("Commit only up to the last new entry (Figure 2)."),
            Self::NextBeyondLog(..) => text!("Reset `nextIndex` after each election, compute it from the request that succeeded, and use it only as the leader (Figure 2)."),
            Self::NextInSnapshot(..) => text!("Send `InstallSnapshot` in that case, and do not read the log (§7)."),
            Self::NextBeforeLog(..) => text!("Start it after the last entry, and lower it only once for each request whose log did not match, never for an old term or a lost RPC (Figure 2)."),
            Self::ResentEntries(..) => text!("Raise `nextIndex` after each success (Figure 2)."),
            Self::ManyRequests(..) => text!("The lab allows 10 heartbeats a second for each follower."),
            Self::LogNotTrimmed(..) => text!("In `Snapshot`, drop the entries that the snapshot covers, and persist the shorter log (§7)."),
            Self::KeptRole(..) => text!("Step down for a higher term, and for the leader of the current term (Figure 2)."),
            Self::CommittedUnreplaced(..) => text!("Check `prevLogIndex` and `prevLogTerm` before you raise `commitIndex`, and commit only what the request covers (Figure 2)."),
            Self::Unexported(..) => text!("Begin each field of a request, a reply and an entry with a capital letter."),
            Self::HidTerm(..) => text!("Put `currentTerm` into every reply, also into a refusal (Figure 2)."),
            Self::WaitsForCall(..) | Self::WaitsForReply(..) => text!("Make each call in its own goroutine, and handle each reply as it arrives, because a call may take seconds (§5.2)."),
            Self::MisstatedLog(..) => text!("Send the index and the term of the last entry (Figure 2)."),
            Self::SentShifted(..) => text!("Send the entries from `nextIndex` on, and set `prevLogIndex` to the index before the first of them (Figure 2)."),
            Self::AcceptedAsFollower(..) => text!("Return `false` on every other server."),
            Self::AppliedUnsubmitted(.., command) if command.is_empty() => text!("Raft allows a no-op entry, but MIT's tester does not. Append and apply only the commands that the tester submits."),
            Self::AppliedUnsubmitted(..) => text!("Send the entry's own command on `applyCh`, and not the entry or its neighbour."),
            Self::NeverCampaigns(..) => text!("Start the election timer's goroutine in `Make`, and check the condition under which it sends `RequestVote` (§5.2)."),
            Self::NegativeIndex(..) => text!("On the leader, append the command and return its index. Return `false` on every other server."),
            Self::AppliedUncommitted(..) => text!("Apply only the entries up to `commitIndex` (Figure 2)."),
            Self::Abdicated(..) => text!("A leader steps down only for a higher term, and not for a refusal or a late reply (Figure 2)."),
            Self::SnapshotRefused(..) => text!("If your server has installed a snapshot, `CondInstallSnapshot` must return `true` for it."),
            Self::Misloaded(..) => text!("`persist` and `readPersist` must handle the same fields in the same order. `Make` must not persist before it reads them, or reset them afterwards (Figure 2)."),
            Self::NotPersisted(..) => text!("Call `persist` after each change of the term, the vote or the log (Figure 2)."),
            Self::NeverPersists(..) => text!("Complete `persist` and `readPersist`, and call `persist` after each change of the term, the vote or the log (Figure 2)."),
            Self::AppendedAsFollower(..) => text!("Check the role under the same lock under which you append, and return `false` on every other server."),
            Self::MisstatedSnapshot(..) => text!("Note both values before you trim the log, persist them, and send them with the data (Figure 13)."),
            Self::RejectedSnapshotEnd(..) => text!("Compare `prevLogTerm` with `lastIncludedTerm` there, and set that term wherever you set `lastIncludedIndex` (§7)."),
            Self::SavedOtherData(..) => text!("Keep the snapshot's data, and save them with the trimmed log (§7)."),
            Self::DataNotLoaded(..) => text!("Load them in `Make` with `ReadSnapshot`, and pass them to each save (§7)."),
            Self::SentOtherData(..) => text!("Send the data that `ReadSnapshot` returns, also after a restart (Figure 13)."),
            Self::DeliveredOtherData(..) => text!("Send the request's data on `applyCh` (Figure 13)."),
            Self::AppendedOtherTerm(..) => text!("Give each new entry `currentTerm` (Figure 2)."),
            Self::RefusedGoodLog(..) => text!("Grant the vote if the candidate's log is at least as up to date (§5.4.1)."),
            Self::SlowApply(..) => text!("Apply all of them before you wait again (Figure 2)."),
            Self::SentWithoutTerm(..) => text!("Put `currentTerm` into every request (Figure 2)."),
            Self::StaysBehind(..) => text!("Send all entries from `nextIndex` on in each request, and store them all (Figure 2)."),
            Self::KeptConflict(..) => text!("In `AppendEntries`, first replace a conflicting entry and all that follow it, and then commit only what the request covers (Figure 2)."),
            Self::StayedLeader(..) => text!("Become a follower whenever you adopt a higher term (Figure 2)."),
            Self::KeptTail(..) => text!("Delete a conflicting entry and all that follow it (Figure 2)."),
            Self::WrongTrim(..) => text!("Keep exactly the entries after the snapshot, and find them before you change `lastIncludedIndex` (§7)."),
            Self::ShiftedByRestart(..) => text!("Persist and load the snapshot's last index with the log, and add it to each position in the slice (§7)."),
            Self::IgnoredNext(..) => text!("Build a new request for each call, from the `nextIndex` of its own follower (Figure 2)."),
            Self::UndoneBackOff(..) => text!("Raise it only past entries that the follower has acknowledged (Figure 2)."),
            Self::CommitInSnapshot(..) => text!("Raise `commitIndex` to the snapshot's index when you load or install a snapshot (§7)."),
            Self::ReusedIndex(..) => text!("Take the index of a new entry from the end of the log (Figure 2)."),
            Self::RefusedStatedLog(..) => text!("Check the `lastLogIndex` and `lastLogTerm` that a candidate sends, and how the voter compares them (§5.4.1)."),
            Self::ReportedOtherTerm(..) => text!("Return `currentTerm`."),
            Self::ResentAfterRejection(..) => text!("Check the `prevLogIndex` and `prevLogTerm` of these requests, and how the follower compares them (Figure 2)."),
            Self::LargeState(..) => text!("Keep the snapshot's bytes out of the encoded state, and persist the log after you trim it (§7)."),
            Self::LoweredNext(..) => text!("Lower it only after a rejection, and not for a heartbeat or a late reply (Figure 2)."),
            Self::HeldLockLong(..) => text!("Release the lock before you wait for a reply, a channel or a timer."),
            Self::StoredOtherLog(..) => text!("Accept entries only after a matching one at `prevLogIndex`, and store each with its own index and term (Figure 2)."),
            _ => return None,
        })
    }
}

catalogue! {
    /// Replaces the text of a [`FailureSign`] whose missing step came late. `at` is the time since the start of the test.
    pub enum LateStep {
        Led(node: NodeId, term: Term, votes: usize, delay: Span):
            "{node} received {votes} votes in term {term}, including its own, but acted as the leader only {delay} later.";
        Followed(node: NodeId, rival: NodeId, term: Term, delay: Span):
            "{node} agreed to a request from {rival} in term {term}, but became a follower only {delay} later.";
        Asked(node: NodeId, other: NodeId, term: Term, delay: Span): "{node} started the election of term {term}, but asked {other} for its vote only {delay} later.";
        Delivered(node: NodeId, snapshot: i64, delay: Span):
            "{node} installed a snapshot up to entry {snapshot}, but sent it on `applyCh` only {delay} later.";
        Campaigned(node: NodeId, wait: Span, at: Span): "{node} heard from no leader for {wait}, and started an election only {at} into the test.";
        Appended(node: NodeId, at: Span): "{node} was the leader, but its log got its next entry only {at} into the test.";
        Committed(node: NodeId, index: i64, at: Span): "{node} had a majority for its entry {index}, but committed that index only {at} into the test.";
        Applied(node: NodeId, index: i64, at: Span): "{node} applied the committed entry {index} only {at} into the test.";
        AppliedCommand(node: NodeId, command: String, at: Span): "{node} accepted `{command}`, and a server first applied it {at} into the test.";
        SentSnapshot(node: NodeId, follower: NodeId, at: Span): "{node} sent {follower} the snapshot that it needed only {at} into the test.";
        Restored(node: NodeId, snapshot: i64, at: Span):
            "{node} restarted with a snapshot up to entry {snapshot}, but the service got it only {at} into the test.";
        Unlocked(node: NodeId, at: Span): "{node} took its lock, and released it only {at} into the test.";
        Handled(node: NodeId, method: String, at: Span): "{node} began to handle `{method}`, and the handler returned only {at} into the test.";
        Made(node: NodeId, at: Span): "{node} returned from `Make` only {at} into the test.";
    }
}

catalogue! {
    pub(crate) EvidenceTexts {
        /// `source` is a file and a line. `fact` is a sentence.
        in_function(function: &str, source: &str, fact: &str): "In `{function}` (`{source}`), {fact}";
        somewhere_in(function: &str, fact: &str): "In `{function}`, {fact}";
        waits_for_lock(function: &str, source: &str): "It waits for a lock in `{function}` (`{source}`).";
        waits_for_reply(function: &str, source: &str): "It waits for the reply to an RPC in `{function}` (`{source}`).";
        waits_to_send(function: &str, source: &str): "It waits to send on a channel in `{function}` (`{source}`).";
        waits_to_receive(function: &str, source: &str): "It waits to receive from a channel in `{function}` (`{source}`).";
        waits_for_signal(function: &str, source: &str): "It waits on a condition variable in `{function}` (`{source}`). Check what should signal it.";
        waits_on_nil(function: &str, source: &str): "It waits forever in `{function}` (`{source}`), because that channel is nil. Assign the channel in `Make`.";
        hidden_panic(function: &str, source: &str): "It has panicked in `{function}` (`{source}`), and a deferred call that blocks hides that panic.";
        returned(function: &str, source: &str): "Since then, `{function}` has returned at `{source}`. Unlock before each `return`, or use `defer`.";
        left(function: &str): "Since then, `{function}` has ended. Unlock on each way out of it, or use `defer`.";
        still_runs(function: &str, source: &str): "It still runs in `{function}` (`{source}`), perhaps in an endless loop.";
        unlock_first: "Release the lock before you send, because the receiver may need it first.";
        locks_twice: "If that is the same lock, the goroutine waits for itself.";
        called_by(function: &str, source: &str): "The call comes from `{function}` (`{source}`).";
        waits_for_group(function: &str, source: &str): "It waits for other goroutines in `{function}` (`{source}`).";
        waits(function: &str, source: &str, reason: &str): "It is in `{function}` (`{source}`), and Go calls its state `{reason}`.";
        misstated_log(node: NodeId, index: i64, term: Term): "{node} asked for votes with a request that differs from its log, which ends with entry {index} of term {term}.";
        misstated_snapshot(node: NodeId, index: i64, term: Term): "{node} sent a request that differs from its snapshot, which ends with entry {index} of term {term}.";
        wrong_previous_term(node: NodeId, index: i64, term: Term): "{node} sends `prevLogIndex` {index}, but not the term of that entry, which is {term}.";
        hid_term(node: NodeId, own: Term, other: NodeId): "{node} did not put its term {own} into its reply to {other}, so that server stayed in its old term.";
        accepted_old_term(node: NodeId, own: Term, sender: NodeId): "{node} was in term {own}, but agreed to a request from {sender} of an earlier term.";
        led_unelected(node: NodeId, term: Term): "{node} became the leader of term {term}, although it had not won the election of that term.";
        applied_own(node: NodeId, applied: &str, index: i64): "{node} applied `{applied}` at index {index}, but the tester had not submitted that command.";
        others: "Other findings";
        seen_in(function: &str, source: &str): "This shows in `{function}` (`{source}`), but Flotilla cannot name the statement.";
        times(count: u32): "This happens once." | "This happens {count} times." for count;
        /// `fields` is a list such as "term 3, prevLogIndex 5".
        rpc(method: &str, from: NodeId, to: NodeId, fields: &str): "The RPC is `{method}` from {from} to {to}: {fields}.";
    }
}
