//! Defines each change: its verdict with the run that shows it, its wording and its reason.
//!
//! A verdict assumes fixed members and Figure 2 alone, with only the additions that the clause needs. The tests
//! replay every run, and hunt with every change that is not unsafe.

use flotilla_explain::wording::change_title;
use flotilla_raft::RuleChange;
use flotilla_simulator::check::{Guarantee, Property};
use flotilla_text::i18n::{Text, text};

use crate::Clause;

#[derive(Clone, Copy, Debug)]
pub struct ChangeDefinition {
    pub clause: Clause,
    pub(crate) verdict: ShownVerdict,
    pub title: Text,
    /// The rule that a server follows instead of the clause.
    pub wording: Text,
    /// The reason for the verdict, in two sentences.
    pub reason: Text,
}

/// A verdict, with the text of the scenario that shows it.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ShownVerdict {
    /// The guarantee that the scenario violates first.
    Unsafe(Guarantee, &'static str),
    Stuck(&'static str),
    Harmless,
}

const TWO_LEADERS: Guarantee = Guarantee::Property(Property::ElectionSafety);
const LEADER_DELETES: Guarantee = Guarantee::Property(Property::LeaderAppendOnly);
const LOGS_DIFFER: Guarantee = Guarantee::Property(Property::LogMatching);
const LOST_COMMIT: Guarantee = Guarantee::Property(Property::LeaderCompleteness);
const STATES_DIFFER: Guarantee = Guarantee::Property(Property::StateMachineSafety);
const WRONG_RESULT: Guarantee = Guarantee::Linearizability;

/// A scenario in this crate's folder `runs`. Several changes can share one.
macro_rules! run {
    ($name:literal) => {
        include_str!(concat!("../runs/", $name, ".toml"))
    };
}

pub(crate) use run;

impl ChangeDefinition {
    pub const fn is_harmless(&self) -> bool {
        matches!(self.verdict, ShownVerdict::Harmless)
    }

    /// `true` if a cluster with the change fails even without a fault.
    pub fn breaks_any_run(&self) -> bool {
        let faultless = [run!("one-write"), run!("idle-leader")];
        matches!(self.verdict, ShownVerdict::Stuck(run) if faultless.contains(&run))
    }
}

/// A scenario in `examples/wrong-rules`.
macro_rules! example {
    ($name:literal) => {
        include_str!(concat!("../../../examples/wrong-rules/", $name, ".toml"))
    };
}

/// The scenario in which a change that is safe with fixed members does harm alone, because a member is removed.
pub(crate) fn run_with_removal(change: RuleChange) -> Option<&'static str> {
    (change == RuleChange::CommitPriorTermOnAll).then_some(run!("removed-server-has-later-term"))
}

/// The definition of a change.
#[rustfmt::skip]
pub const fn definition(change: RuleChange) -> ChangeDefinition {
    use ShownVerdict::{Harmless, Stuck, Unsafe};
    use RuleChange as Change;
    let (verdict, wording, reason) = match change {
        Change::ForgetTerm => (Unsafe(TWO_LEADERS, run!("voter-returns-to-old-term")),
            text!("A restarted server forgets its vote, and takes the term of its last entry as currentTerm. With an empty log, it takes the term of its snapshot, or 0."),
            text!("The server returns to a term in which it has already voted. It votes again, so two candidates can win that term.")),
        Change::ForgetVote => (Unsafe(TWO_LEADERS, run!("voter-restarts")),
            text!("A restarted server forgets votedFor."),
            text!("A server votes, restarts, and votes again in the same term. Two majorities can then share that voter.")),
        Change::VoteClearedByHeartbeat => (Unsafe(TWO_LEADERS, run!("two-candidates")),
            text!("A follower clears votedFor whenever it gets an AppendEntries from the leader of its term. It can then vote again in that term."),
            text!("The winner's first heartbeat frees the votes that elected it. A late candidate of the same term gets them again.")),
        Change::VoteClearedSameTerm => (Harmless,
            text!("A candidate that loses the election to another server forgets its vote in that term."),
            text!("A loser was not in the winner's majority, and that majority keeps its votes. The loser may vote a second time, but that vote elects nobody.")),
        Change::VoteKeptInNewTerm => (Stuck(run!("split-vote")),
            text!("A server keeps votedFor when it learns of a higher term."),
            text!("A kept vote blocks every other candidate in the new term. Once all servers have voted for themselves, nobody can win.")),
        Change::AckBeforeFsync => (Unsafe(LOST_COMMIT, run!("crash-before-sync")),
            text!("Servers treat entries as stored while they are only in memory. A follower acknowledges them, and a leader counts its own copy, before they are on disk. Servers still wait for the disk when they save terms, votes and snapshots."),
            text!("The leader counts copies that a crash can erase. The servers can then elect a leader without an entry that was declared committed.")),
        Change::RestartCommitsWholeLog => (Unsafe(STATES_DIFFER, run!("isolated-leader-restarts")),
            text!("A restarted server sets commitIndex to its last index."),
            text!("The end of a log may be uncommitted. The server applies it, while a new leader commits other entries at those indices.")),
        Change::NewLeaderCommitsWholeLog => (Unsafe(LOST_COMMIT, run!("new-leader-crashes")),
            text!("A new leader sets commitIndex to its last index."),
            text!("Winning an election does not put the leader's entries on a majority. If the leader crashes, the next one may lack them.")),
        Change::RestartSkipsReplay => (Unsafe(WRONG_RESULT, run!("read-after-restart")),
            text!("A restarted server sets lastApplied to its last index, although its state machine is empty."),
            text!("The server never applies its old entries again. The logs still agree, but a read from that server misses committed writes.")),
        Change::NextIndexStartsAtOne => (Harmless,
            text!("A new leader sets nextIndex to the first index of its log."),
            text!("nextIndex is only a guess, and the follower skips entries that it already has. Each new leader sends its whole log again.")),
        Change::MatchIndexStartsAtLast => (Harmless,
            text!("A new leader sets matchIndex to its own last index."),
            text!("The false values cover only entries from earlier terms, which the leader never commits by counting. Flotilla's leader does not lower nextIndex to matchIndex or below, so a follower that lacks entries waits for two more heartbeats.")),
        Change::NoLeaderId => (Harmless,
            text!("A follower does not tell clients who the leader is."),
            text!("No rule about votes or logs reads the leader's id. Clients must try one server after another.")),
        Change::AppendFromLowerTerm => (Unsafe(LEADER_DELETES, run!("late-entry")),
            text!("Every server, even a leader, accepts an AppendEntries from a lower term."),
            text!("A late message of a deposed leader makes a follower overwrite a committed entry, so the next leader can lack it, which violates Leader Completeness. If the message reaches the current leader, Leader Append-Only is violated first.")),
        Change::AppendNeedsHigherTerm => (Stuck(run!("one-write")),
            text!("A server rejects an AppendEntries unless its term is higher than currentTerm."),
            text!("The receiver adopts a higher term before it compares. So it rejects every leader, and nothing is committed.")),
        Change::AppendWithoutCheck => (Unsafe(LOGS_DIFFER, run!("other-previous-entry")),
            text!("A follower accepts an AppendEntries without looking at prevLogIndex and prevLogTerm."),
            text!("New entries follow a different beginning. Two logs then share an entry, but not the entries before it.")),
        Change::AppendWithoutTermCheck => (Unsafe(LOGS_DIFFER, run!("other-previous-entry")),
            text!("A follower accepts an AppendEntries if it has any entry at prevLogIndex, whatever the term of that entry."),
            text!("The index alone prevents only gaps. New entries can still follow an entry that the leader does not have.")),
        Change::HeartbeatWithoutCheck => (Unsafe(STATES_DIFFER, run!("heartbeat-meets-conflict")),
            text!("A follower checks prevLogIndex and prevLogTerm only if the message has entries."),
            text!("A heartbeat also carries leaderCommit. The follower applies its own conflicting entry at an index that the leader has committed.")),
        Change::AckOwnLastIndex => (Unsafe(LOST_COMMIT, run!("longer-follower")),
            text!("A follower accepts a heartbeat without checking prevLogIndex and prevLogTerm. It replies that its whole log matches."),
            text!("The leader counts entries that the follower does not have. It declares an entry committed that no majority stores, and the next leader may lack it.")),
        Change::RejectIfEntriesFollow => (Stuck(run!("conflicting-follower")),
            text!("A follower also rejects an AppendEntries if its log has entries after prevLogIndex."),
            text!("Only an accepted message deletes conflicting entries. A follower that has one rejects every message, and never catches up.")),
        Change::MismatchDeletesEntries => (Harmless,
            text!("A follower whose entry at prevLogIndex has another term deletes that entry and all after it, and then rejects the message."),
            text!("That entry conflicts with the log of the leader of the follower's term, so no commit has relied on this copy. That leader would overwrite it anyway.")),
        Change::ConflictKeepsOldEntry => (Unsafe(LOGS_DIFFER, run!("two-entries-meet-conflict")),
            text!("A follower keeps a conflicting entry, and reports success."),
            text!("The later entries of the message follow the old entry. The two logs then share those entries, but not the beginning.")),
        Change::ConflictReplacesOneEntry => (Unsafe(LOGS_DIFFER, run!("one-entry-meets-two")),
            text!("A follower overwrites a conflicting entry, but keeps the entries after those of the message."),
            text!("The kept entries now follow a new beginning. In another log, the same entries follow the old beginning.")),
        Change::TruncateOnHeartbeat => (Unsafe(LOST_COMMIT, run!("late-heartbeat")),
            text!("A follower that accepts an AppendEntries deletes all entries after those in the message, even if none of them conflicts."),
            text!("A late message deletes entries that the follower has already acknowledged. The leader has counted those copies, so a committed entry can be lost.")),
        Change::ConflictRejects => (Stuck(run!("conflicting-follower")),
            text!("A follower never deletes entries. It rejects a message that conflicts with its log."),
            text!("An uncommitted entry of a deposed leader stays for ever. That follower never catches up.")),
        Change::NeverDeleteCommitted => (Harmless,
            text!("A follower rejects a message that conflicts with an entry up to its commitIndex."),
            text!("Every leader that the follower accepts has all committed entries. So the case never arises, and the test changes nothing.")),
        Change::AppendDuplicates => (Unsafe(LOGS_DIFFER, run!("duplicated-entry")),
            text!("A follower appends all entries of an accepted message at the end of its log, even those that it already has."),
            text!("A repeated message puts an entry at a second index. The leader later creates another entry with that index and term.")),
        Change::AppendWithOwnTerm => (Unsafe(LOGS_DIFFER, run!("follower-behind")),
            text!("A follower gives each entry that it appends its own currentTerm."),
            text!("The copy of an entry from an earlier term gets another term than the original. Index and term then no longer identify an entry and those before it.")),
        Change::CommitWithoutMinimum => (Unsafe(STATES_DIFFER, run!("heartbeat-ends-before-conflict")),
            text!("After an accepted AppendEntries, a follower raises commitIndex to leaderCommit, limited only by the end of its own log."),
            text!("A message can end before the leader's log does, as Flotilla's heartbeats do. The follower then applies later entries of its own, which nobody has checked.")),
        Change::CommitOwnLastIndex => (Unsafe(STATES_DIFFER, run!("heartbeat-meets-conflict")),
            text!("On every AppendEntries from the current term, a follower raises commitIndex to leaderCommit, limited only by the end of its own log. In Raft, it stops at the last entry that an accepted AppendEntries covers."),
            text!("leaderCommit describes the leader's log, not the follower's. The follower applies entries that it has just failed to match.")),
        Change::CommitIndexCanFall => (Harmless,
            text!("A follower sets commitIndex from every accepted AppendEntries, even if that lowers it."),
            text!("A lower commitIndex still covers only committed entries, and lastApplied does not fall. The next messages raise it again.")),
        Change::FollowersNeverCommit => (Stuck(run!("one-write")),
            text!("A follower ignores leaderCommit."),
            text!("Followers store entries, but never apply them. The leader still serves clients.")),
        Change::VoteInLowerTerm => (Harmless,
            text!("A server also grants its vote to a candidate of a lower term. The vote and the reply have the voter's own term."),
            text!("The server still votes once in each term, and the higher term in its reply ends the old candidacy. At worst, a vote is wasted.")),
        Change::VoteCountsForLowerTerm => (Unsafe(TWO_LEADERS, run!("request-from-lower-term")),
            text!("A server also grants its vote to a candidate of a lower term, and the vote counts in that term."),
            text!("The server no longer knows whom it voted for in that term. So it can elect a second leader there.")),
        Change::VoteNeedsHigherTerm => (Stuck(run!("one-write")),
            text!("A server refuses its vote unless the candidate's term is higher than currentTerm."),
            text!("The voter adopts a higher term before it compares. So it refuses every candidate.")),
        Change::VoteManyTimes => (Unsafe(TWO_LEADERS, run!("two-candidates")),
            text!("A server ignores votedFor, and votes for any number of candidates in a term."),
            text!("Any two majorities share a server. That prevents two leaders only if this server votes once.")),
        Change::VoteAgainForNewerLog => (Unsafe(TWO_LEADERS, run!("late-candidate-with-newer-log")),
            text!("A server that has voted votes again if the candidate's log is more up to date than its own."),
            text!("The first candidate has already counted the first vote. A voter cannot take it back, so both candidates can win.")),
        Change::VoteOnlyOnce => (Harmless,
            text!("A server that has voted refuses every request of that term, even from the same candidate."),
            text!("A refusal never elects anybody. If the first reply is lost, the candidate may need another election.")),
        Change::VoteWithoutLogCheck => (Unsafe(LOST_COMMIT, run!("shorter-candidate")),
            text!("A server grants its vote without comparing the candidate's log with its own."),
            text!("Every majority includes a server that stores the committed entry, but that server no longer objects. A candidate without the entry can win.")),
        Change::VoteLogLengthOnly => (Unsafe(LOST_COMMIT, run!("longer-candidate")),
            text!("A voter compares only the lengths of the two logs, and ignores the terms of their last entries."),
            text!("A deposed leader can collect many uncommitted entries. Its long log then beats a short one that has a committed entry.")),
        Change::VoteLastTermOnly => (Unsafe(LOST_COMMIT, run!("shorter-candidate")),
            text!("A voter compares only the terms of the last entries, and ignores the lengths of the logs."),
            text!("A shorter log with the same last term lacks the later entries of that term. They may be committed.")),
        Change::VoteTermOrLength => (Unsafe(LOST_COMMIT, run!("shorter-candidate")),
            text!("A server grants its vote if the candidate's last term is at least as high as its own, or if the candidate's log is at least as long."),
            text!("Neither test is enough alone. A shorter log with the same last term passes, although it may lack committed entries.")),
        Change::VoteComparesCommitted => (Unsafe(LOST_COMMIT, run!("shorter-candidate")),
            text!("A voter compares the candidate's log only with its own entries up to commitIndex."),
            text!("A follower learns of a commit later than its leader. Until then, it votes for a candidate that lacks the committed entry.")),
        Change::VoteTermAndLength => (Stuck(run!("longer-or-newer")),
            text!("A server grants its vote only if the candidate's last term is at least as high as its own, and the candidate's log is at least as long."),
            text!("One log can be longer while the other has the later term. These two servers refuse each other for ever.")),
        Change::VoteOnlyForNewerLog => (Stuck(run!("one-write")),
            text!("A server grants its vote only if the candidate's log is more up to date than its own. In Raft, an equally up-to-date log is enough."),
            text!("In a healthy cluster, all logs are equal. Then every server refuses every candidate.")),
        Change::ApplyBeforeCommit => (Unsafe(STATES_DIFFER, run!("isolated-leader")),
            text!("A server applies an entry as soon as it is in its log."),
            text!("A later leader can overwrite an uncommitted entry. A state machine cannot take it back.")),
        Change::ApplyInReverseOrder => (Unsafe(WRONG_RESULT, run!("two-entries-at-once")),
            text!("A server that learns of several committed entries at once applies the last one first."),
            text!("Each index still has one entry, so the properties of Figure 3 hold. But the older of two writes wins on that server, and a client reads it.")),
        Change::LeadOnInHigherTerm => (Unsafe(TWO_LEADERS, run!("follower-times-out")),
            text!("A leader that sees a higher term adopts it, but does not step down."),
            text!("The leader now leads a term that it has not won. The candidate of that term can win it too.")),
        Change::IgnoreTermOfReplies => (Harmless,
            text!("A server adopts a higher term only from requests, not from replies."),
            text!("A server in a higher term still refuses the outdated leader or candidate. That one learns the term from the next election, unless CheckQuorum is on: then it ignores that election, and a follower in a higher term stays out for good.")),
        Change::StepDownInSameTerm => (Stuck(run!("one-write")),
            text!("A candidate or leader also becomes a follower when a message has its own term. It keeps its vote."),
            text!("The first reply to a candidate has the candidate's own term. So every candidate becomes a follower before it can win.")),
        Change::FollowerAppendsCommand => (Unsafe(LOGS_DIFFER, run!("write-to-follower")),
            text!("A server that is not the leader appends a client's command to its own log."),
            text!("Two servers now create entries in one term. They can put different commands at the same index.")),
        Change::NeverStartElection => (Stuck(run!("one-write")),
            text!("A server that times out does not start an election."),
            text!("Only an election makes a leader. Without a leader, nothing is committed.")),
        Change::RefusalResetsTimer => (Stuck(run!("fast-outdated-server")),
            text!("A server also resets its election timer when it refuses a vote."),
            text!("A server with an outdated log cannot win, but its requests reset the other timers. The cluster is stuck only if that server always times out first.")),
        Change::VoteKeepsTimer => (Harmless,
            text!("A server does not reset its election timer when it grants a vote."),
            text!("Safety never depends on a timer. A voter may time out just after its vote, and start a needless election.")),
        Change::ElectionInSameTerm => (Unsafe(TWO_LEADERS, run!("voter-times-out")),
            text!("A server starts an election in its current term. Only the first election raises the term."),
            text!("The candidate's own vote replaces one that it has given in that term. So it votes twice, and the term can get two leaders.")),
        Change::TermRisesByTwo => (Harmless,
            text!("A candidate raises currentTerm by two."),
            text!("Raft only compares terms, and never needs the next one. Some terms stay unused.")),
        Change::OwnVoteNotRecorded => (Unsafe(TWO_LEADERS, run!("candidates-ask-each-other")),
            text!("A candidate counts its own vote, but does not record it in votedFor."),
            text!("The candidate can also vote for a rival. Two candidates can elect each other.")),
        Change::OwnVoteNotCounted => (Stuck(run!("one-server-down")),
            text!("A candidate does not count its own vote."),
            text!("The candidate needs a majority among the others. If only a bare majority is up, nobody can win.")),
        Change::NoOwnVote => (Stuck(run!("one-server-down")),
            text!("A candidate does not vote for itself: it neither records nor counts that vote."),
            text!("Each server still casts at most one vote in a term. But a candidate needs a majority among the others, so a bare majority cannot elect.")),
        Change::CountDuplicateVotes => (Unsafe(TWO_LEADERS, run!("duplicated-vote")),
            text!("A candidate counts the replies that grant a vote, instead of the servers that sent them."),
            text!("The network can deliver a reply twice. A minority then looks like a majority, while the real majority elects another leader.")),
        Change::CountStaleVotes => (Unsafe(TWO_LEADERS, run!("late-vote")),
            text!("A candidate ignores the term of a reply, so it also counts votes from its earlier elections."),
            text!("A vote is a promise for one term only. In the next term, that voter is free to elect another leader.")),
        Change::MajorityOfReplies => (Unsafe(TWO_LEADERS, run!("isolated-candidate")),
            text!("A candidate that times out becomes leader if a majority of the servers that replied, itself included, voted for it."),
            text!("A silent server may be up, and vote for another candidate. Each side of a partition can then elect its own leader.")),
        Change::CandidateRejectsLeader => (Harmless,
            text!("A candidate rejects the leader of its own term, and remains a candidate."),
            text!("The candidate cannot win, because a majority has voted for the leader. Its next timeout causes a needless election.")),
        Change::CandidateNeverRetries => (Stuck(run!("split-vote")),
            text!("A candidate that times out keeps waiting for votes."),
            text!("After a split vote, no server has a vote left in that term. Only a new term could end the tie.")),
        Change::NoHeartbeats => (Stuck(run!("idle-leader")),
            text!("A leader sends an AppendEntries only if it has entries to send."),
            text!("The followers of an idle leader time out and depose it, again and again. Writes can get through in between; the cluster is stuck only because Flotilla confirms reads with heartbeats (ReadIndex), which is beyond Figure 2.")),
        Change::LeaderDropsStuckEntry => (Unsafe(LEADER_DELETES, run!("leader-gets-no-replies")),
            text!("A leader deletes the entries at the end of its log that stay uncommitted for longer than the longest election timeout."),
            text!("Copies of the deleted entry may exist elsewhere. The leader's next entry gets the same index and term, but another command.")),
        Change::SendAllButLastEntry => (Stuck(run!("one-write")),
            text!("A leader sends an entry only if its index is lower than the last index."),
            text!("The newest entry never leaves the leader. Each write waits for the next one.")),
        Change::CountStaleReplies => (Unsafe(LOST_COMMIT, run!("late-acknowledgement")),
            text!("A leader also counts replies to the AppendEntries of its earlier terms."),
            text!("An old reply describes entries that may have been overwritten since. The leader counts it for the new entry at that index, which is then on no majority.")),
        Change::MatchFromNack => (Unsafe(LOST_COMMIT, run!("rejected-entry")),
            text!("A leader treats a rejected AppendEntries as accepted. It raises matchIndex to the end of that message, and does not lower nextIndex."),
            text!("The leader counts a copy that does not exist. It declares an entry committed that no majority stores, and the next leader may lack it.")),
        Change::MatchOwnLastIndex => (Unsafe(LOST_COMMIT, run!("reply-to-heartbeat")),
            text!("When a follower accepts an AppendEntries, the leader sets matchIndex to its own last index."),
            text!("The leader's log may have grown since it sent the message. It then counts entries that the follower has never seen.")),
        Change::MatchCanRegress => (Harmless,
            text!("A delayed reply lowers matchIndex."),
            text!("A matchIndex that is too low counts too few copies, never too many. A commit may have to wait for the next reply.")),
        Change::NeverBackUp => (Stuck(run!("follower-behind")),
            text!("A leader does not lower nextIndex after a rejection."),
            text!("The leader repeats the same message, and the follower rejects it again. That follower never catches up.")),
        Change::IgnoreRefusedHeartbeat => (Stuck(example!("ignore-refused-heartbeat")),
            text!("A leader does not lower nextIndex when a follower rejects a heartbeat. Lost entries are therefore not sent again until the next write."),
            text!("Flotilla's leader raises nextIndex when it sends, so only a rejected heartbeat reveals a lost entry. If that entry is the no-op, reads wait until somebody writes.")),
        Change::BackUpToStart => (Harmless,
            text!("After a rejection, a leader goes back to the first entry that the follower has not confirmed."),
            text!("The follower skips the entries that it already has. The leader saves round trips, and sends more entries.")),
        Change::CommitPriorTerm => (Unsafe(LOST_COMMIT, run!("figure-8")),
            text!("A leader declares any entry committed that a majority stores, even one from an earlier term. In Raft, it counts replicas only for entries of its own term."),
            text!("A majority does not protect an entry from an earlier term. A candidate without it can have a higher last term, win, and overwrite it (Figure 8).")),
        Change::CommitPriorTermOnAll => (Harmless,
            text!("A leader also declares an entry from an earlier term committed when all servers store it."),
            text!("It is harmless only with fixed members, where every possible leader has that entry. Once members change, it is unsafe: a server that is being removed is not counted, but can still win an election.")),
        Change::CommitPreviousTerm => (Harmless,
            text!("A leader also declares an entry from the term just before its own committed when a majority stores it."),
            text!("No term lies in between, so every log with a higher last term has that entry too. It need not wait for the next write.")),
        Change::CommitTermAtLeast => (Harmless,
            text!("A leader declares an entry committed when a majority stores it and its term is at least currentTerm."),
            text!("A leader has no entry from a term higher than its own. So the test allows nothing new.")),
        Change::CommitNeedsAll => (Stuck(run!("one-server-down")),
            text!("A leader declares an entry committed only when all voters store it. In Raft, a majority is enough."),
            text!("All servers include a majority, so every commit is safe. But one crash stops all commits.")),
        Change::CommitNeedsMatchAbove => (Stuck(run!("one-write")),
            text!("A leader declares an entry committed only when a majority has a matchIndex above its index."),
            text!("No matchIndex is above the last index. Each write waits for the next one.")),
        Change::CommitStopsAtPriorTerm => (Stuck(run!("follower-behind")),
            text!("A leader that looks for entries to commit stops at the first entry from an earlier term. In Raft, it continues to the entries of its own term."),
            text!("An entry from an earlier term is committed only together with a later one. The leader never looks that far, so the entry blocks all others.")),
        Change::SkipNoOp => (Stuck(example!("skip-no-op")),
            text!("A new leader does not append a no-op entry at the start of its term. Uncommitted entries from earlier terms then wait for the next write, and so do reads."),
            text!("A leader serves reads only after it has committed an entry of its own term. If nobody writes, they wait for ever.")),
        Change::ReadBeforeOwnTermCommit => (Unsafe(WRONG_RESULT, example!("read-before-own-term-commit")),
            text!("A new leader serves ReadIndex reads before it has committed an entry of its own term, so its commitIndex may be too low. It still confirms its leadership with a majority."),
            text!("A new leader has all committed entries, but may not know that they are committed. Its read then misses a confirmed write.")),
        Change::ReadWithoutQuorum => (Unsafe(WRONG_RESULT, example!("read-without-quorum")),
            text!("A leader serves a ReadIndex read at once, without confirming its leadership with a majority."),
            text!("A leader may have been deposed without knowing it. It then returns a value that the new leader has overwritten.")),
        Change::ReadConfirmedByEarlierReply => (Unsafe(WRONG_RESULT, example!("read-confirmed-by-earlier-reply")),
            text!("A leader that has confirmed one read with a majority reuses those replies for later reads."),
            text!("Old replies show only that the server was the leader then. A new leader may have overwritten the value since.")),
        Change::LeaseIgnoresClocks => (Unsafe(WRONG_RESULT, example!("lease-ignores-clocks")),
            text!("A lease lasts a full election timeout on the leader's clock, with no margin for clocks that run at different rates."),
            text!("On a slow clock, the lease outlasts the followers' promises. They elect a new leader while the old one still serves reads.")),
        Change::LeaseAcrossTransfer => (Unsafe(WRONG_RESULT, example!("lease-across-transfer")),
            text!("A leader continues to serve reads under its lease after it has sent TimeoutNow."),
            text!("A transfer elects the successor without waiting for the lease to end. The old leader then returns a value that the successor has overwritten.")),
        Change::NoClientDedup => (Unsafe(WRONG_RESULT, run!("retried-write")),
            text!("The state machine applies an operation twice if a retry has put it into the log a second time."),
            text!("A client that gets no reply cannot know whether its write took effect. Its retry can then undo another client's later write.")),
        Change::IgnoreTermOfRefusedPreVote => (Stuck(example!("ignore-term-of-refused-pre-vote")),
            text!("A pre-candidate does not adopt the higher term in a refusal, so all its later requests are refused too."),
            text!("The server with the best log can have the lowest term. It never learns the higher term, and no other server can win.")),
        Change::VoteClearedAfterPreVote => (Unsafe(TWO_LEADERS, example!("vote-cleared-after-pre-vote")),
            text!("A pre-candidate that hears from the leader of its term becomes a follower, and forgets its vote in that term."),
            text!("A pre-candidate is still in the term in which it may have elected the leader. Its second vote can elect another one.")),
        Change::TransferNeverTimesOut => (Stuck(example!("transfer-never-times-out")),
            text!("A leader never aborts a leadership transfer that it has started, and accepts no writes meanwhile."),
            text!("The message to the successor can be lost. The leader then refuses writes for ever, and its heartbeats prevent an election.")),
        Change::InstallOldSnapshot => (Unsafe(LOST_COMMIT, run!("late-snapshot")),
            text!("A server installs every snapshot that its leader sends, even one that ends before its own commitIndex. It discards the entries that follow the snapshot's last entry."),
            text!("A late snapshot deletes entries that the follower has already acknowledged. The leader has counted those copies, so a committed entry can be lost.")),
        Change::SnapshotKeepsConflictingLog => (Unsafe(LOGS_DIFFER, example!("snapshot-keeps-conflicting-log")),
            text!("A server that installs a snapshot keeps the later entries of its log, even if they conflict with the snapshot."),
            text!("The kept entries belong to another history. They now follow a prefix that they never had.")),
        Change::ConfigBeforeOwnTermCommit => (Unsafe(LOST_COMMIT, example!("config-before-own-term-commit")),
            text!("A leader starts a membership change before it has committed an entry of its own term."),
            text!("An earlier leader may have begun another change that the new one does not know. The two new configurations can have majorities that do not overlap.")),
        Change::SwitchConfigDirectly => (Unsafe(LOST_COMMIT, run!("two-of-five-remain")),
            text!("To change several members, the leader appends the new configuration at once, without the joint one. Each server uses it as soon as it is in its log."),
            text!("The servers switch at different times. Meanwhile, a majority of the old voters and one of the new need not overlap.")),
        Change::LeaveJointBeforeCommit => (Unsafe(LOST_COMMIT, example!("leave-joint-before-commit")),
            text!("A leader ends joint consensus as soon as one server stores the joint configuration, before it is committed."),
            text!("A majority of the old voters may not know of the change yet. They can elect a leader while the new voters commit without them.")),
        Change::NextLeaderStaysJoint => (Stuck(example!("next-leader-stays-joint")),
            text!("If an earlier leader started joint consensus, a new leader never moves on to the new configuration."),
            text!("Only a leader can end joint consensus. The change never finishes, and the cluster keeps needing both majorities.")),
        Change::RemovedLeaderCountsItself => (Unsafe(LOST_COMMIT, example!("removed-leader-counts-itself")),
            text!("A leader that is being removed counts itself towards the majority of the remaining voters."),
            text!("The leader's copy is outside the new configuration. The remaining voters can elect a leader without an entry that was declared committed.")),
        Change::RemovedLeaderLeavesAtOnce => (Stuck(run!("removal-is-lost")),
            text!("A leader steps down as soon as the latest configuration in its log removes it."),
            text!("Stepping down is always safe, but the removed server may be the only one with that entry. If the others need its vote, only it can win, and it steps down again before it has replicated the entry.")),
        Change::IgnoreOutsideCandidates => (Stuck(run!("voter-misses-new-member")),
            text!("A server ignores every candidate that is not a voter in its own latest configuration."),
            text!("Ignoring a request is as safe as losing it, but the server's configuration may be outdated. A new member can be the only server that can win, and need that vote.")),
        Change::LearnerRefusesVote => (Stuck(example!("learner-refuses-vote")),
            text!("A server that is a learner according to its own log refuses to vote, although it may already be a voter without knowing it."),
            text!("The candidate may already count that server as a voter. Only a leader could tell it so, and no leader can be elected without its vote.")),
    };
    ChangeDefinition { clause: Clause::of(change), verdict, title: change_title(change), wording, reason }
}

/// The changes of a clause.
pub fn changes_of(clause: Clause) -> impl Iterator<Item = RuleChange> {
    RuleChange::every().filter(move |&change| Clause::of(change) == clause)
}
