//! Changes to the rules of Raft. They show what each rule is for, and that the checks notice when it
//! is broken.
//!
//! Their code is in [`super::wrong`], except that of [`RuleChange::NoClientDedup`], which belongs to the
//! state machine. The crate `flotilla-rules` has their wording and their verdicts.

use std::fmt;

macro_rules! rule_changes {
    ($($variant:ident = $name:literal,)+) => {
        /// A change to one clause of Raft. Some are unsafe, some can make a cluster get stuck, and some are
        /// harmless.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
        pub enum RuleChange {
            $(#[doc = concat!("`", $name, "`")] $variant,)+
        }

        impl RuleChange {
            /// All variants, in the order of their declaration.
            pub const EVERY: &[Self] = &[$(Self::$variant),+];

            /// The name in scenario files.
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$variant => $name,)+
                }
            }
        }
    };
}

rule_changes! {
    CommitPriorTerm = "commit-prior-term",
    ForgetVote = "forget-vote",
    ForgetTerm = "forget-term",
    VoteWithoutLogCheck = "vote-without-log-check",
    VoteLogLengthOnly = "vote-log-length-only",
    VoteClearedSameTerm = "vote-cleared-same-term",
    CountDuplicateVotes = "count-duplicate-votes",
    CountStaleVotes = "count-stale-votes",
    AppendWithoutTermCheck = "append-without-term-check",
    TruncateOnHeartbeat = "truncate-on-heartbeat",
    AckOwnLastIndex = "ack-own-last-index",
    CommitOwnLastIndex = "commit-own-last-index",
    MatchFromNack = "match-from-nack",
    AckBeforeFsync = "ack-before-fsync",
    ApplyBeforeCommit = "apply-before-commit",
    LeaderDropsStuckEntry = "leader-drops-stuck-entry",
    ConfigBeforeOwnTermCommit = "config-before-own-term-commit",
    SwitchConfigDirectly = "switch-config-directly",
    ReadBeforeOwnTermCommit = "read-before-own-term-commit",
    ReadWithoutQuorum = "read-without-quorum",
    LeaseAcrossTransfer = "lease-across-transfer",
    NoClientDedup = "no-client-dedup",
    InstallOldSnapshot = "install-old-snapshot",
    MatchCanRegress = "match-can-regress",
    LeaseIgnoresClocks = "lease-ignores-clocks",
    SnapshotKeepsConflictingLog = "snapshot-keeps-conflicting-log",
    VoteOnlyForNewerLog = "vote-only-for-newer-log",
    LeadOnInHigherTerm = "lead-on-in-higher-term",
    SkipNoOp = "skip-no-op",
    CommitNeedsAll = "commit-needs-all",
    CommitStopsAtPriorTerm = "commit-stops-at-prior-term",
    VoteClearedAfterPreVote = "vote-cleared-after-pre-vote",
    RemovedLeaderCountsItself = "removed-leader-counts-itself",
    LeaveJointBeforeCommit = "leave-joint-before-commit",
    ReadConfirmedByEarlierReply = "read-confirmed-by-earlier-reply",
    IgnoreTermOfRefusedPreVote = "ignore-term-of-refused-pre-vote",
    LearnerRefusesVote = "learner-refuses-vote",
    IgnoreRefusedHeartbeat = "ignore-refused-heartbeat",
    TransferNeverTimesOut = "transfer-never-times-out",
    NextLeaderStaysJoint = "next-leader-stays-joint",
    VoteClearedByHeartbeat = "vote-cleared-by-heartbeat",
    VoteKeptInNewTerm = "vote-kept-in-new-term",
    RestartCommitsWholeLog = "restart-commits-whole-log",
    NewLeaderCommitsWholeLog = "new-leader-commits-whole-log",
    RestartSkipsReplay = "restart-skips-replay",
    NextIndexStartsAtOne = "next-index-starts-at-one",
    MatchIndexStartsAtLast = "match-index-starts-at-last",
    NoLeaderId = "no-leader-id",
    AppendFromLowerTerm = "append-from-lower-term",
    AppendNeedsHigherTerm = "append-needs-higher-term",
    AppendWithoutCheck = "append-without-check",
    HeartbeatWithoutCheck = "heartbeat-without-check",
    RejectIfEntriesFollow = "reject-if-entries-follow",
    MismatchDeletesEntries = "mismatch-deletes-entries",
    ConflictKeepsOldEntry = "conflict-keeps-old-entry",
    ConflictReplacesOneEntry = "conflict-replaces-one-entry",
    ConflictRejects = "conflict-rejects",
    NeverDeleteCommitted = "never-delete-committed",
    AppendDuplicates = "append-duplicates",
    AppendWithOwnTerm = "append-with-own-term",
    CommitWithoutMinimum = "commit-without-minimum",
    CommitIndexCanFall = "commit-index-can-fall",
    FollowersNeverCommit = "followers-never-commit",
    VoteInLowerTerm = "vote-in-lower-term",
    VoteCountsForLowerTerm = "vote-counts-for-lower-term",
    VoteNeedsHigherTerm = "vote-needs-higher-term",
    VoteManyTimes = "vote-many-times",
    VoteAgainForNewerLog = "vote-again-for-newer-log",
    VoteOnlyOnce = "vote-only-once",
    VoteLastTermOnly = "vote-last-term-only",
    VoteTermOrLength = "vote-term-or-length",
    VoteComparesCommitted = "vote-compares-committed",
    VoteTermAndLength = "vote-term-and-length",
    ApplyInReverseOrder = "apply-in-reverse-order",
    IgnoreTermOfReplies = "ignore-term-of-replies",
    StepDownInSameTerm = "step-down-in-same-term",
    FollowerAppendsCommand = "follower-appends-command",
    NeverStartElection = "never-start-election",
    RefusalResetsTimer = "refusal-resets-timer",
    VoteKeepsTimer = "vote-keeps-timer",
    ElectionInSameTerm = "election-in-same-term",
    TermRisesByTwo = "term-rises-by-two",
    OwnVoteNotRecorded = "own-vote-not-recorded",
    OwnVoteNotCounted = "own-vote-not-counted",
    CandidateRejectsLeader = "candidate-rejects-leader",
    CandidateNeverRetries = "candidate-never-retries",
    NoHeartbeats = "no-heartbeats",
    SendAllButLastEntry = "send-all-but-last-entry",
    CountStaleReplies = "count-stale-replies",
    MatchOwnLastIndex = "match-own-last-index",
    NeverBackUp = "never-back-up",
    BackUpToStart = "back-up-to-start",
    CommitPriorTermOnAll = "commit-prior-term-on-all",
    CommitPreviousTerm = "commit-previous-term",
    CommitNeedsMatchAbove = "commit-needs-match-above",
    CommitTermAtLeast = "commit-term-at-least",
    NoOwnVote = "no-own-vote",
    MajorityOfReplies = "majority-of-replies",
    RemovedLeaderLeavesAtOnce = "removed-leader-leaves-at-once",
    IgnoreOutsideCandidates = "ignore-outside-candidates",
}

impl RuleChange {
    /// Iterates over [`Self::EVERY`].
    pub fn every() -> impl Iterator<Item = Self> {
        Self::EVERY.iter().copied()
    }
}

impl fmt::Display for RuleChange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// The rules that differ from Raft's: some [`RuleChange`]s, and the sizes of the two quorums.
///
/// The sizes replace the majorities of the first configuration, so they suit only fixed members.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct Policy {
    /// A bit for each change. The last two bytes are the sizes of the quorums, so that a node compares all with
    /// [`Self::CORRECT`] at once.
    words: [u64; 2],
}

const VOTE_QUORUM_SHIFT: u32 = 48;
const COMMIT_QUORUM_SHIFT: u32 = 56;
const _: () = assert!(RuleChange::EVERY.len() <= (u64::BITS + VOTE_QUORUM_SHIFT) as usize);

impl Policy {
    /// Raft without any change.
    pub const CORRECT: Self = Self { words: [0; 2] };

    /// Raft with these changes.
    pub fn of(changes: impl IntoIterator<Item = RuleChange>) -> Self {
        changes.into_iter().fold(Self::CORRECT, Self::with)
    }

    /// This policy with one more change.
    #[must_use]
    pub const fn with(mut self, change: RuleChange) -> Self {
        self.words[change as usize / 64] |= 1 << (change as usize % 64);
        self
    }

    /// `true` if this change is in force.
    #[inline]
    pub const fn contains(self, change: RuleChange) -> bool {
        self.words[change as usize / 64] & (1 << (change as usize % 64)) != 0
    }

    /// The changes in force, without the sizes of the quorums.
    pub fn changes(self) -> impl Iterator<Item = RuleChange> {
        RuleChange::every().filter(move |&change| self.contains(change))
    }

    /// `true` if neither a rule nor the size of a quorum is changed.
    #[inline]
    pub const fn is_correct(self) -> bool {
        self.words[0] | self.words[1] == 0
    }

    /// The number of votes that elect a leader; 0 for a majority.
    pub const fn vote_quorum(self) -> u8 {
        (self.words[1] >> VOTE_QUORUM_SHIFT) as u8
    }

    /// The number of servers that must store an entry before a leader commits it; 0 for a majority. As many confirm
    /// a read or a leadership, because they must overlap with every quorum of votes.
    pub const fn commit_quorum(self) -> u8 {
        (self.words[1] >> COMMIT_QUORUM_SHIFT) as u8
    }

    /// `true` if a fixed size replaces a majority.
    pub const fn has_quorums(self) -> bool {
        self.words[1] >> VOTE_QUORUM_SHIFT != 0
    }

    /// Sets [`Self::vote_quorum`] and [`Self::commit_quorum`].
    #[must_use]
    pub const fn with_quorums(mut self, votes: u8, copies: u8) -> Self {
        self.words[1] &= (1 << VOTE_QUORUM_SHIFT) - 1;
        self.words[1] |=
            (votes as u64) << VOTE_QUORUM_SHIFT | (copies as u64) << COMMIT_QUORUM_SHIFT;
        self
    }

    /// `false` if a commit needs all voters, or a set number of them.
    pub const fn commits_by_majority(self) -> bool {
        self.commit_quorum() == 0 && !self.contains(RuleChange::CommitNeedsAll)
    }
}

impl fmt::Debug for Policy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let quorums = (self.vote_quorum(), self.commit_quorum());
        let quorums = self.has_quorums().then_some(quorums);
        f.debug_set()
            .entries(self.changes())
            .entries(quorums)
            .finish()
    }
}

/// Writes the changes and the quorums as a scenario file names them: `forget-vote, vote_quorum = 2`.
impl fmt::Display for Policy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut names = Vec::from_iter(self.changes().map(|change| change.to_string()));
        for (key, size) in [
            ("vote_quorum", self.vote_quorum()),
            ("commit_quorum", self.commit_quorum()),
        ] {
            if size > 0 {
                names.push(format!("{key} = {size}"));
            }
        }
        f.write_str(&names.join(", "))
    }
}
