//! The rules of the paper, each with its name, its section and its advice. A recording shows a broken rule directly
//! (`probe`), and a printed log shows it in its states (`mistakes`). Both name it from here.

use flotilla_text::i18n::catalogue;

catalogue! {
    /// A rule of the paper. Its text says how to keep it, and cites its section.
    pub enum PaperRule {
        PersistTerm: "Persist `currentTerm` before you send any message, and load it on restart (Figure 2).";
        PersistVote: "Persist `votedFor` before you reply, and load it on restart (Figure 2).";
        PersistLog: "Persist the log before you reply, and load it on restart (Figure 2).";
        RefuseOldTerm: "Reply false if the request's term is lower than `currentTerm` (Figure 2).";
        RaiseTerm: "Adopt the term of a request or a reply only if it is higher than `currentTerm` is now (Figure 2).";
        KeepVote: "Clear `votedFor` only when the term increases (§5.2).";
        VoteOnce: "Grant a vote only if `votedFor` is empty or names the same candidate, also after a restart (Figure 2).";
        NoteVote: "Set `votedFor` whenever you grant a vote, also if the term stays the same (Figure 2).";
        CompareLogs: "Compare the terms of the last entries first, and their indices only if the terms are equal (§5.4.1).";
        CountVotes: "Count each voter once, and count a reply only if it grants the vote and the server is still a candidate in the term of the request (§5.2).";
        StepDown: "Step down whenever the term increases. Check that the server is still the leader under the same lock under which you build the request (§5.1).";
        OnlyAppend: "A leader only appends to its log. Step down before you accept an `AppendEntries`, and reject one from an earlier term (§5.3).";
        CheckPrevious: "Reply false if the log has no entry at `prevLogIndex` with `prevLogTerm`, also for a heartbeat (Figure 2).";
        StoreEntries: "Before you reply true, store each entry at its own index after `prevLogIndex`, and overwrite conflicting entries (Figure 2).";
        SendAfterPrevious: "Send the entries from `nextIndex` on, and set `prevLogIndex` to the index before the first of them (Figure 2).";
        TruncateAtConflict: "Truncate the log only at a conflict, because a heartbeat or an old `AppendEntries` may arrive late (§5.3).";
        SetMatchIndex: "Set `matchIndex` to `prevLogIndex` plus the number of entries in the request that succeeded, and ignore replies to requests of earlier terms (Figure 2).";
        CommitWithMajority: "Commit an entry only if a majority of `matchIndex` has reached it. Reset `matchIndex` in each election, and compute it from the request that succeeded (Figure 2).";
        CommitOwnTerm: "Count replicas only for entries from the current term (§5.4.2, Figure 8).";
        CommitCovered: "Commit only up to the last entry that an accepted `AppendEntries` covers (Figure 2).";
        CommitMinimum: "Set `commitIndex` to the minimum of `leaderCommit` and the index of the last new entry (Figure 2).";
        RaiseCommit: "Use `leaderCommit` only to increase `commitIndex`.";
        IgnoreOldSnapshot: "Ignore a snapshot that ends before the entries which the server has committed or applied (§7).";
        KeepAfterSnapshot: "If the log has the snapshot's last entry, keep the entries that follow it (Figure 13).";
        CommitSnapshot: "Set `commitIndex` and `lastApplied` to the snapshot's last index when you install or load it (§7).";
        ApplyInOrder: "Send each entry on `applyCh` once, in order, and from a single goroutine (Figure 2).";
        ApplyCommitted: "All servers must apply the same command at an index. Apply only committed entries, each with its own index (Figure 3).";
        AdoptTerm: "If any request or reply has a higher term, adopt that term and become a follower, also if you refuse the request (Figure 2).";
        PersistSnapshot: "Pass the current snapshot each time that you save the state (§7).";
    }
}

impl PaperRule {
    /// The name in the output of `flotilla trace --json`.
    pub const fn name(&self) -> &'static str {
        match self {
            Self::PersistTerm => "persist-term",
            Self::PersistVote => "persist-vote",
            Self::PersistLog => "persist-log",
            Self::RefuseOldTerm => "refuse-old-term",
            Self::RaiseTerm => "raise-term",
            Self::KeepVote => "keep-vote",
            Self::VoteOnce => "vote-once",
            Self::NoteVote => "note-vote",
            Self::CompareLogs => "compare-logs",
            Self::CountVotes => "count-votes",
            Self::StepDown => "step-down",
            Self::OnlyAppend => "only-append",
            Self::CheckPrevious => "check-previous",
            Self::StoreEntries => "store-entries",
            Self::SendAfterPrevious => "send-after-previous",
            Self::TruncateAtConflict => "truncate-at-conflict",
            Self::SetMatchIndex => "set-match-index",
            Self::CommitWithMajority => "commit-with-majority",
            Self::CommitOwnTerm => "commit-own-term",
            Self::CommitCovered => "commit-covered",
            Self::CommitMinimum => "commit-minimum",
            Self::RaiseCommit => "raise-commit",
            Self::IgnoreOldSnapshot => "ignore-old-snapshot",
            Self::KeepAfterSnapshot => "keep-after-snapshot",
            Self::CommitSnapshot => "commit-snapshot",
            Self::ApplyInOrder => "apply-in-order",
            Self::ApplyCommitted => "apply-committed",
            Self::AdoptTerm => "adopt-term",
            Self::PersistSnapshot => "persist-snapshot",
        }
    }
}

catalogue! {
    /// What to check where a printed log leaves a doubt.
    pub(super) enum PrintingAdvice {
        CheckCopies: "Check that followers persist their logs before they reply, and check how the leader uses `matchIndex` (§5.3).";
        SetSnapshotTerm: "Set `lastIncludedTerm` whenever you take, install or load a snapshot, and print it in the field `before` (§7).";
        PrintAfterLoading: "No later line shows that it has loaded its term and vote. This is only a suspicion: the server may print `InitState` before it reads them.";
        MarkRestart: "If the server restarted here, print a line named `InitState` first.";
        IncreaseTerm: "Increase the term before each election (§5.2). Until then, Flotilla cannot check your elections.";
        RemembersLeader: "This is harmless if you use `votedFor` only to remember the leader. Otherwise it is a second vote (§5.2).";
        CommitUnderLock: "This is harmless if both happen under one lock. Otherwise the server may apply a wrong entry (Figure 2).";
        SnapshotUnderLock: "Flotilla skipped those lines. Change the entries, the snapshot and the commit index under one lock (§7).";
        SilenceStopped: "Make sure that a stopped server prints nothing. If the line was printed after the restart, check why the server's term or commit index decreases afterwards.";
        PrintAlike: "Flotilla assumes that both are the same command. Print commands in the same format on every server, so that they can be compared.";
    }
}
