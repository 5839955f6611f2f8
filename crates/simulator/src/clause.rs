//! Raft's rules in our own words: the clauses of the paper's Figure 2, and those for the additions to it. Each clause
//! lists its changes.

use flotilla_raft::RuleChange;
use flotilla_text::i18n::{Text, catalogue, text};

catalogue! {
    /// A box of Figure 2, or an addition to it.
    pub enum ClauseGroup {
        State: "State";
        AppendEntries: "Receiver of AppendEntries";
        RequestVote: "Receiver of RequestVote";
        AllServers: "All servers";
        Followers: "Followers";
        Candidates: "Candidates";
        Leaders: "Leaders";
        Reads: "Reads";
        Clients: "Clients";
        Elections: "PreVote and leadership transfer";
        Snapshots: "Snapshots";
        Membership: "Membership changes";
    }
}

impl ClauseGroup {
    /// The sections of the paper that explain it. Empty if only the dissertation does.
    pub const fn sections(self) -> &'static str {
        match self {
            Self::State | Self::Leaders => "§5.2–§5.4",
            Self::AppendEntries | Self::AllServers => "§5.1, §5.3",
            Self::RequestVote => "§5.2, §5.4",
            Self::Followers | Self::Candidates => "§5.2",
            Self::Reads | Self::Clients => "§8",
            Self::Elections => "",
            Self::Snapshots => "§7",
            Self::Membership => "§6",
        }
    }

    /// The fields of the request and of the reply, if it is about an RPC.
    pub fn fields(self) -> Option<[&'static str; 2]> {
        let append = "term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit";
        let vote = "term, candidateId, lastLogIndex, lastLogTerm";
        let rpcs = [
            (Self::AppendEntries, [append, "term, success"]),
            (Self::RequestVote, [vote, "term, voteGranted"]),
        ];
        let rpc = rpcs.into_iter().find(|&(group, _)| group == self);
        rpc.map(|(_, fields)| fields)
    }
}

macro_rules! clauses {
    ($($group:ident { $($variant:ident = $name:literal, [$($change:ident),+], $wording:expr;)+ })+) => {
        /// One rule of Raft.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum Clause {
            $($($variant,)+)+
        }

        impl Clause {
            /// In the order of the paper.
            pub const EVERY: &[Self] = &[$($(Self::$variant,)+)+];

            /// The clause that a change replaces.
            pub const fn of(change: RuleChange) -> Self {
                match change {
                    $($($(RuleChange::$change)|+ => Self::$variant,)+)+
                }
            }

            /// The name in the output of the program.
            pub const fn name(self) -> &'static str {
                match self {
                    $($(Self::$variant => $name,)+)+
                }
            }

            pub const fn group(self) -> ClauseGroup {
                match self {
                    $($(Self::$variant)|+ => ClauseGroup::$group,)+
                }
            }

            pub const fn wording(self) -> Text {
                match self {
                    $($(Self::$variant => $wording,)+)+
                }
            }
        }
    };
}

clauses! {
    State {
        CurrentTerm = "current-term", [ForgetTerm],
            text!("currentTerm is the latest term that a server has seen. It is on disk before the server replies to an RPC.");
        VotedFor = "voted-for", [ForgetVote, VoteClearedByHeartbeat, VoteClearedSameTerm, VoteKeptInNewTerm],
            text!("votedFor is the candidate that got a server's vote in the current term. It is on disk before any reply, and only a new term clears it.");
        Log = "log", [AckBeforeFsync],
            text!("The log holds the entries, each with a command and the term in which a leader created it. It is on disk before any reply.");
        CommitIndex = "commit-index", [RestartCommitsWholeLog, NewLeaderCommitsWholeLog],
            text!("commitIndex is the highest index that a server knows to be committed. It is volatile, and starts at 0.");
        LastApplied = "last-applied", [RestartSkipsReplay],
            text!("lastApplied is the highest index that a server has applied. Like the state machine, it is volatile, and starts at 0.");
        NextIndex = "next-index", [NextIndexStartsAtOne],
            text!("nextIndex is the index of the next entry that a leader sends to a follower. After an election, it is the leader's last index plus 1.");
        MatchIndex = "match-index", [MatchIndexStartsAtLast],
            text!("matchIndex is the highest index that a leader knows a follower to store. After an election, it is 0.");
    }
    AppendEntries {
        AppendFields = "append-fields", [NoLeaderId],
            text!("A leader sends its term, its id, prevLogIndex, prevLogTerm, the entries and leaderCommit. With the id, a follower redirects clients.");
        AppendTerm = "append-1", [AppendFromLowerTerm, AppendNeedsHigherTerm],
            text!("Reject the message if its term is lower than currentTerm.");
        AppendPrevious = "append-2", [AppendWithoutCheck, AppendWithoutTermCheck, HeartbeatWithoutCheck, AckOwnLastIndex, RejectIfEntriesFollow, MismatchDeletesEntries],
            text!("Reject the message unless the log has an entry at prevLogIndex with the term prevLogTerm.");
        AppendConflict = "append-3", [ConflictKeepsOldEntry, ConflictReplacesOneEntry, TruncateOnHeartbeat, ConflictRejects, NeverDeleteCommitted],
            text!("If an entry conflicts with a new one (same index, another term), delete it and all entries after it.");
        AppendNew = "append-4", [AppendDuplicates, AppendWithOwnTerm],
            text!("Append the entries that the log does not have yet.");
        AppendCommit = "append-5", [CommitWithoutMinimum, CommitOwnLastIndex, CommitIndexCanFall, FollowersNeverCommit],
            text!("If leaderCommit is higher than commitIndex, raise commitIndex to it, but not beyond the last entry that the message covers.");
    }
    RequestVote {
        VoteTerm = "vote-1", [VoteInLowerTerm, VoteCountsForLowerTerm, VoteNeedsHigherTerm],
            text!("Refuse the vote if the candidate's term is lower than currentTerm.");
        VoteOnce = "vote-2", [VoteManyTimes, VoteAgainForNewerLog, VoteOnlyOnce],
            text!("Refuse the vote if votedFor names another candidate.");
        VoteLog = "vote-3", [VoteWithoutLogCheck, VoteLogLengthOnly, VoteLastTermOnly, VoteTermOrLength, VoteComparesCommitted, VoteTermAndLength, VoteOnlyForNewerLog],
            text!("Grant the vote only if the candidate's log is at least as up to date: its last term is higher, or it is equal and the log is at least as long.");
    }
    AllServers {
        Apply = "all-1", [ApplyBeforeCommit, ApplyInReverseOrder],
            text!("While commitIndex is higher than lastApplied, apply the next entry to the state machine.");
        HigherTerm = "all-2", [LeadOnInHigherTerm, IgnoreTermOfReplies, StepDownInSameTerm],
            text!("If a request or a reply has a higher term, adopt that term and become a follower.");
    }
    Followers {
        FollowerReplies = "follower-1", [FollowerAppendsCommand],
            text!("Reply to candidates and leaders. Do not create entries.");
        FollowerTimeout = "follower-2", [NeverStartElection, RefusalResetsTimer, VoteKeepsTimer],
            text!("Start an election after an election timeout without an AppendEntries from the leader and without granting a vote.");
    }
    Candidates {
        StartElection = "candidate-1", [ElectionInSameTerm, TermRisesByTwo, OwnVoteNotRecorded, OwnVoteNotCounted, NoOwnVote],
            text!("To start an election, raise currentTerm by one, vote for yourself, reset the election timer, and send RequestVote to all others.");
        CountVotes = "candidate-2", [CountDuplicateVotes, CountStaleVotes, MajorityOfReplies],
            text!("Become leader with the votes of a majority of the servers in this term.");
        Yield = "candidate-3", [CandidateRejectsLeader],
            text!("Become a follower when an AppendEntries arrives from the leader of this term.");
        Retry = "candidate-4", [CandidateNeverRetries],
            text!("Start a new election if the election timer runs out.");
    }
    Leaders {
        Heartbeats = "leader-1", [NoHeartbeats],
            text!("Send an empty AppendEntries to all others after the election, and again whenever there is nothing else to send.");
        ClientCommand = "leader-2", [LeaderDropsStuckEntry],
            text!("Append a client's command to the log, and reply when the entry is applied.");
        SendEntries = "leader-3", [SendAllButLastEntry],
            text!("If the last index is at least a follower's nextIndex, send that follower the entries from nextIndex on.");
        OnSuccess = "leader-4", [CountStaleReplies, MatchFromNack, MatchOwnLastIndex, MatchCanRegress],
            text!("If a follower accepts an AppendEntries of this term, raise its matchIndex to the last index that the message covers, and its nextIndex to the index after that.");
        OnRejection = "leader-5", [NeverBackUp, IgnoreRefusedHeartbeat, BackUpToStart],
            text!("If a follower rejects an AppendEntries because of its log, lower its nextIndex by one and try again.");
        Commit = "leader-6", [CommitPriorTerm, CommitPriorTermOnAll, CommitPreviousTerm, CommitTermAtLeast, CommitNeedsAll, CommitNeedsMatchAbove, CommitStopsAtPriorTerm],
            text!("When a majority stores an entry of the current term, raise commitIndex to it. That entry and all before it are committed.");
    }
    Reads {
        NoOp = "no-op", [SkipNoOp],
            text!("A new leader appends a no-op entry, to learn which entries are committed.");
        ReadOwnTerm = "read-own-term", [ReadBeforeOwnTermCommit],
            text!("A leader serves reads only after it has committed an entry of its own term.");
        ReadConfirm = "read-confirm", [ReadWithoutQuorum, ReadConfirmedByEarlierReply],
            text!("Before it serves a read, a leader confirms its leadership with heartbeats that it sends after the request.");
        LeaseLength = "lease-length", [LeaseIgnoresClocks],
            text!("A lease ends early enough for clocks that run at different rates.");
        LeaseTransfer = "lease-transfer", [LeaseAcrossTransfer],
            text!("A leader gives up its lease when it tells another server to take over.");
    }
    Clients {
        Sessions = "sessions", [NoClientDedup],
            text!("The state machine remembers the operations of each client, and skips a retry.");
    }
    Elections {
        PreVoteTerm = "pre-vote-term", [IgnoreTermOfRefusedPreVote],
            text!("A pre-candidate adopts the higher term of a refusal.");
        PreVoteVote = "pre-vote-vote", [VoteClearedAfterPreVote],
            text!("A PreVote changes neither currentTerm nor votedFor.");
        TransferTimeout = "transfer-timeout", [TransferNeverTimesOut],
            text!("A leader aborts a leadership transfer after an election timeout.");
    }
    Snapshots {
        OldSnapshot = "snapshot-old", [InstallOldSnapshot],
            text!("A follower ignores a snapshot that ends at or before its commitIndex.");
        SnapshotLog = "snapshot-log", [SnapshotKeepsConflictingLog],
            text!("A follower that installs a snapshot discards its log, unless the log has the snapshot's last entry.");
    }
    Membership {
        ChangeOwnTerm = "change-own-term", [ConfigBeforeOwnTermCommit],
            text!("A leader starts a membership change only after it has committed an entry of its own term.");
        EnterJoint = "joint-enter", [SwitchConfigDirectly],
            text!("To change several members, a leader first appends a joint configuration, which needs a majority of the old voters and of the new.");
        LeaveJoint = "joint-leave", [LeaveJointBeforeCommit, NextLeaderStaysJoint],
            text!("When the joint configuration is committed, the leader appends the new one.");
        RemovedLeader = "removed-leader", [RemovedLeaderCountsItself],
            text!("A leader that is being removed does not count itself towards a majority.");
        LeaderRetires = "leader-retires", [RemovedLeaderLeavesAtOnce],
            text!("A leader that is being removed steps down when the new configuration is committed.");
        OutsideCandidate = "outside-candidate", [IgnoreOutsideCandidates],
            text!("A server that hears from no leader also votes for a candidate outside its own configuration.");
        LearnerVote = "learner-vote", [LearnerRefusesVote],
            text!("A server answers a RequestVote even if its own log says that it is not a voter.");
    }
}

impl Clause {
    /// The variable that it defines, if it belongs to the state.
    pub fn variable(self) -> Option<&'static str> {
        let variables = [
            (Self::CurrentTerm, "currentTerm"),
            (Self::VotedFor, "votedFor"),
            (Self::Log, "log"),
            (Self::CommitIndex, "commitIndex"),
            (Self::LastApplied, "lastApplied"),
            (Self::NextIndex, "nextIndex"),
            (Self::MatchIndex, "matchIndex"),
        ];
        let variable = variables.into_iter().find(|&(clause, _)| clause == self);
        variable.map(|(_, name)| name)
    }

    pub const fn is_in_figure_2(self) -> bool {
        self.group() as u8 <= ClauseGroup::Leaders as u8
    }
}
