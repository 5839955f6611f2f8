//! The lines of the paper's Figure 2, and of further boxes for the parts of Raft that are not in the figure. Each
//! [`Rule`] of the core belongs to a line.

use flotilla_raft::{NodeId, NodeSet, Rule, VoteRefusal};

use crate::sim::{Happening, MessageSummary};

/// A box of Figure 2, or one that the page shows beside it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum FigureBox {
    AllServers,
    Followers,
    Candidates,
    Leaders,
    /// The receiver's rules for RequestVote.
    RequestVote,
    /// The receiver's rules for AppendEntries.
    AppendEntries,
    /// PreVote and CheckQuorum (dissertation §6.2, §9.6).
    PreVote,
    /// Log compaction and InstallSnapshot (§7).
    Snapshots,
    /// Membership changes (§6, dissertation §4).
    Membership,
    /// Linearizable reads (§8, dissertation §6.4).
    Reads,
    /// Leadership transfer (dissertation §3.10).
    Transfer,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum LineResult {
    /// The node did what the line says.
    Fired,
    /// The line refused or delayed something.
    Blocked,
}

/// Defines the lines of each box, in the order of the page.
macro_rules! lines {
    ($($part:ident: $($(#[$doc:meta])* $line:ident),+;)+) => {
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
        pub enum FigureLine {
            $($($(#[$doc])* $line,)+)+
        }

        impl FigureLine {
            /// In the order of the page.
            pub const ALL: &[Self] = &[$($(Self::$line,)+)+];

            pub const fn part(self) -> FigureBox {
                match self {
                    $($(Self::$line => FigureBox::$part,)+)+
                }
            }
        }
    };
}

lines! {
    AllServers:
        /// Applies committed entries (§5.3).
        Apply,
        /// Adopts a higher term and becomes a follower (§5.1).
        HigherTerm;
    Followers:
        /// Starts an election after an election timeout without a leader (§5.2).
        ElectionTimeout,
        /// Refuses a client's request, because only the leader accepts one (§8).
        NotLeader;
    Candidates:
        /// Raises its term, votes for itself and sends RequestVote, also after an election without a winner (§5.2).
        StartElection,
        /// Counts a vote (§5.2).
        CountVote,
        /// Leads with the votes of a majority (§5.2).
        BecomeLeader,
        /// Follows another leader of the same term (§5.2).
        YieldToLeader;
    Leaders:
        /// Sends a heartbeat (§5.2).
        Heartbeat,
        /// Appends a command (§5.3), or the no-op of a new term (§8).
        LeaderAppend,
        /// Raises matchIndex and nextIndex after a success (§5.3).
        MatchAdvanced,
        /// Lowers nextIndex after a refusal (§5.3).
        BackUp,
        /// Commits an entry of its own term that a majority has (§5.3, §5.4.2).
        LeaderCommit,
        /// Gives up the leadership.
        StepDown;
    RequestVote:
        /// Refuses a candidate of an older term (§5.1).
        VoteTerm,
        /// Votes once in a term, for a candidate whose log is up to date (§5.2, §5.4.1).
        Vote,
        /// Refuses its vote while a leader lives or may hold a lease (dissertation §4.2.3, §6.4.1).
        VoteLeaderLives;
    AppendEntries:
        /// Refuses a leader of an older term (§5.1).
        StaleTerm,
        /// Refuses entries if the previous one is missing or has another term (§5.3).
        LogMismatch,
        /// Removes entries that conflict with the leader's (§5.3).
        TruncateConflict,
        /// Appends new entries (§5.3).
        Append,
        /// Raises its commit index to the leader's (§5.3).
        FollowerCommit;
    PreVote:
        /// Asks the others if it could win, before it campaigns (dissertation §9.6).
        StartPreVote,
        /// Tells a node if it would get its vote (dissertation §9.6).
        PreVote,
        /// Counts such an answer (dissertation §9.6).
        CountPreVote,
        /// Gives up the leadership if no majority answers (dissertation §6.2).
        QuorumLost;
    Snapshots:
        /// Saves the state (§7).
        TakeSnapshot,
        /// Removes the entries that a snapshot covers (§7).
        CompactLog,
        /// Sends a snapshot to a follower that needs removed entries (§7).
        SendSnapshot,
        /// Stores a piece of a snapshot (§7).
        StoreChunk,
        /// Replaces log and state by a snapshot (§7).
        InstallSnapshot,
        /// Keeps the entries after the last one of the snapshot (§7).
        KeepLog,
        /// Ignores a snapshot that brings nothing new.
        OldSnapshot;
    Membership:
        /// Uses a configuration as soon as it is in the log (§6).
        UseConfiguration,
        /// Returns to the previous configuration when the entry is removed (§6).
        RevertConfiguration,
        /// Delays a change until an entry of the leader's term is committed (a correction to dissertation §4.1, linked
        /// from its errata).
        ChangeAfterOwnTerm,
        /// Delays a change until the previous configuration is committed (dissertation §4.1).
        ChangeAfterCommit,
        /// Delays a change until earlier ones are done.
        ChangeInTurn,
        /// Lets new servers catch up before they vote, or gives their change up (dissertation §4.2.1).
        CatchUp,
        /// Refuses a change that changes nothing or leaves no voter.
        RefuseChange,
        /// Gives up the leadership if the leader is no voter any more (§6).
        LeaderRemoved,
        /// Drops a waiting change when the leader loses the leadership.
        DropChange;
    Reads:
        /// Answers a read after a majority has confirmed the leader (§8, dissertation §6.4).
        ReadConfirmed,
        /// Delays a read until an entry of the leader's term is committed (§8, dissertation §6.4).
        ReadAfterOwnTerm,
        /// Asks the leader for the index at which a follower can answer (dissertation §6.4).
        ForwardRead,
        /// Answers a read at once while the leader has a lease (dissertation §6.4.1).
        LeaseRead;
    Transfer:
        /// Hands the leadership over, and refuses commands meanwhile (dissertation §3.10).
        StartTransfer,
        /// Tells a follower with the whole log to campaign (dissertation §3.10).
        SendTimeoutNow,
        /// Campaigns at once when told to (dissertation §3.10).
        TakeOver,
        /// Gives up a transfer after an election timeout (dissertation §3.10).
        AbortTransfer;
}

impl FigureLine {
    pub const COUNT: usize = Self::ALL.len();

    /// The line that a fired rule of the core belongs to.
    pub(crate) const fn of(rule: &Rule) -> (Self, LineResult) {
        use LineResult::{Blocked, Fired};
        match rule {
            Rule::HigherTerm { .. } => (Self::HigherTerm, Fired),
            Rule::StartElection { .. } => (Self::StartElection, Fired),
            Rule::StartPreVote { .. } => (Self::StartPreVote, Fired),
            Rule::GrantPreVote { .. } => (Self::PreVote, Fired),
            Rule::RefusePreVote { .. } => (Self::PreVote, Blocked),
            Rule::CountPreVote { .. } => (Self::CountPreVote, Fired),
            Rule::GrantVote { .. } => (Self::Vote, Fired),
            Rule::RefuseVote { why, .. } => match why {
                VoteRefusal::StaleTerm { .. } => (Self::VoteTerm, Fired),
                VoteRefusal::AlreadyVoted { .. }
                | VoteRefusal::LogNotUpToDate { .. }
                | VoteRefusal::NoVote => (Self::Vote, Blocked),
                VoteRefusal::LiveLeader { .. } | VoteRefusal::Promised { .. } => {
                    (Self::VoteLeaderLives, Fired)
                }
            },
            Rule::CountVote { .. } => (Self::CountVote, Fired),
            Rule::VoteDenied { .. } => (Self::CountVote, Blocked),
            Rule::BecomeLeader { .. } => (Self::BecomeLeader, Fired),
            Rule::YieldToLeader { .. } => (Self::YieldToLeader, Fired),
            Rule::StepDown { .. } => (Self::StepDown, Fired),
            Rule::QuorumLost { .. } => (Self::QuorumLost, Fired),

            Rule::LeaderAppend { .. } => (Self::LeaderAppend, Fired),
            Rule::RefuseStaleTerm { .. } => (Self::StaleTerm, Fired),
            Rule::LogMismatch { .. } => (Self::LogMismatch, Fired),
            Rule::TruncateConflict { .. } => (Self::TruncateConflict, Fired),
            Rule::AppendEntries { .. } => (Self::Append, Fired),
            Rule::MatchAdvanced { .. } => (Self::MatchAdvanced, Fired),
            Rule::FollowerLostEntries { .. } => (Self::MatchAdvanced, Blocked),
            Rule::BackUp { .. } => (Self::BackUp, Fired),
            Rule::LeaderCommit { .. } => (Self::LeaderCommit, Fired),
            Rule::CommitOnlyOwnTerm { .. } => (Self::LeaderCommit, Blocked),
            Rule::FollowerCommit { .. } => (Self::FollowerCommit, Fired),

            Rule::ReadConfirmed { .. } => (Self::ReadConfirmed, Fired),
            Rule::ReadWaitsForOwnTerm { .. } => (Self::ReadAfterOwnTerm, Blocked),
            Rule::ForwardRead { .. } => (Self::ForwardRead, Fired),
            Rule::NotLeader { .. } => (Self::NotLeader, Blocked),
            Rule::StartTransfer { .. } => (Self::StartTransfer, Fired),
            Rule::TransferUnderWay { .. } => (Self::StartTransfer, Blocked),
            Rule::SendTimeoutNow { .. } => (Self::SendTimeoutNow, Fired),
            Rule::TakeOver { .. } => (Self::TakeOver, Fired),
            Rule::AbortTransfer { .. } => (Self::AbortTransfer, Fired),
            Rule::LeaseRead { .. } => (Self::LeaseRead, Fired),
            Rule::LeaseMissing { .. } => (Self::LeaseRead, Blocked),

            Rule::UseConfiguration { .. } => (Self::UseConfiguration, Fired),
            Rule::RevertConfiguration { .. } => (Self::RevertConfiguration, Fired),
            Rule::ChangeWaitsForOwnTerm { .. } => (Self::ChangeAfterOwnTerm, Blocked),
            Rule::ChangeWaitsForTransfer { .. } => (Self::StartTransfer, Blocked),
            Rule::ChangeWaitsForCommit { .. } => (Self::ChangeAfterCommit, Blocked),
            Rule::ChangeWaitsForOthers { .. } => (Self::ChangeInTurn, Blocked),
            Rule::RefuseChange { .. } => (Self::RefuseChange, Blocked),
            Rule::CatchUp { .. } | Rule::AbortChange { .. } => (Self::CatchUp, Blocked),
            Rule::CaughtUp { .. } => (Self::CatchUp, Fired),
            Rule::LeaderRemoved { .. } => (Self::LeaderRemoved, Fired),
            Rule::DropChange { .. } => (Self::DropChange, Fired),

            Rule::TakeSnapshot { .. } => (Self::TakeSnapshot, Fired),
            Rule::CompactLog { .. } => (Self::CompactLog, Fired),
            Rule::SendSnapshot { .. } => (Self::SendSnapshot, Fired),
            Rule::StoreChunk { .. } => (Self::StoreChunk, Fired),
            Rule::InstallSnapshot { .. } => (Self::InstallSnapshot, Fired),
            Rule::KeepLog { .. } => (Self::KeepLog, Fired),
            Rule::IgnoreOldSnapshot { .. } => (Self::OldSnapshot, Fired),
        }
    }

    /// The node, line and result of a happening in the event `all`. Some lines have no rule in the core: timeouts and
    /// the application of entries. `campaigned` has the nodes that campaigned before the event.
    pub fn of_happening(
        happening: &Happening,
        all: &[Happening],
        campaigned: NodeSet,
    ) -> Option<(NodeId, Self, LineResult)> {
        let (node, (line, result)) = match happening {
            // The same rule refuses an old leader's AppendEntries and its pieces of a snapshot.
            Happening::Rule(node, Rule::RefuseStaleTerm { .. }) if brings_snapshot(*node, all) => {
                (*node, (Self::StoreChunk, LineResult::Blocked))
            }
            Happening::Rule(node, rule) => (*node, Self::of(rule)),
            Happening::Applied { node, .. } => (*node, (Self::Apply, LineResult::Fired)),
            Happening::HeartbeatTimeout(node) => (*node, (Self::Heartbeat, LineResult::Fired)),
            // A leader's election timer only checks that a majority still answers. A candidate's next election belongs
            // to the line `StartElection`.
            Happening::ElectionTimeout(node)
                if campaigns(*node, all) && !campaigned.contains(*node) =>
            {
                (*node, (Self::ElectionTimeout, LineResult::Fired))
            }
            _ => return None,
        };
        Some((node, line, result))
    }
}

fn campaigns(node: NodeId, all: &[Happening]) -> bool {
    all.iter().any(|happening| {
        let Happening::Rule(id, rule) = happening else {
            return false;
        };
        let campaigns = matches!(rule, Rule::StartElection { .. } | Rule::StartPreVote { .. });
        *id == node && campaigns
    })
}

fn brings_snapshot(node: NodeId, all: &[Happening]) -> bool {
    all.iter().any(|happening| match happening {
        Happening::Delivered(head) => {
            head.to == node && matches!(head.says, MessageSummary::InstallSnapshot { .. })
        }
        _ => false,
    })
}
