//! One check of Figure 2: the values that a server compares, and what Raft demands for them.

use flotilla_explain::wording::Principle;
use flotilla_raft::{LogIndex, NodeId, Role, Term, VoteRefusal};
use flotilla_simulator::check::Count;
use flotilla_simulator::clause::Clause;
use flotilla_text::i18n::catalogue;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RuleCheck {
    /// `None` if the place *Rules* has no clause for it.
    pub clause: Option<Clause>,
    pub operands: Operands,
    pub demanded: Ruling,
    /// From the core's reports, reply and state.
    pub actual: Ruling,
}

/// The values of a check, as they are when the server reaches it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Operands {
    HigherTerm {
        term: Term,
        current: Term,
    },
    TermIsCurrent {
        term: Term,
        current: Term,
    },
    HasOffice {
        own: Office,
        needed: Office,
    },

    /// A candidate hears from the leader of its term.
    Yield {
        term: Term,
        vote: Option<NodeId>,
    },
    /// `found` is `None` if the log has no entry at `index`. A snapshot covers the entries up to `base`.
    PreviousEntry {
        index: LogIndex,
        term: Term,
        found: Option<Term>,
        base: LogIndex,
    },
    /// The first index at which the log and the message differ, with the log's term and the message's.
    Conflict(Option<(LogIndex, Term, Term)>),
    /// The first and the last entry of the message that the log lacks.
    NewEntries(Option<(LogIndex, LogIndex)>),
    FollowCommit {
        leader_commit: LogIndex,
        commit: LogIndex,
        last_new: LogIndex,
    },

    /// The term that a pre-candidate would begin.
    TermIsNew {
        term: Term,
        current: Term,
    },
    NoLiveLeader(Option<VoteRefusal>),
    VoteIsFree {
        vote: Option<NodeId>,
        candidate: NodeId,
    },
    /// The last entries of two logs.
    UpToDate {
        candidate: (Term, LogIndex),
        own: (Term, LogIndex),
    },

    Campaign {
        current: Term,
        server: NodeId,
    },
    Granted(bool),
    Votes(Count),
    PreVotes(Count),
    NewLeader {
        last: LogIndex,
    },

    LeaderAppend {
        last: LogIndex,
        term: Term,
    },
    /// A follower has accepted the entries up to `index`. `known` is its matchIndex so far.
    Accepted {
        follower: NodeId,
        index: LogIndex,
        known: LogIndex,
    },
    /// A follower has rejected the AppendEntries with this prevLogIndex.
    Rejected {
        follower: NodeId,
        previous: LogIndex,
        next: LogIndex,
    },
    Copies {
        index: LogIndex,
        count: Count,
    },
    OwnTerm {
        index: LogIndex,
        term: Term,
        current: Term,
    },

    SnapshotIsNew {
        last: LogIndex,
        commit: LogIndex,
    },
    SnapshotIsComplete(bool),
    SnapshotEntry {
        index: LogIndex,
        term: Term,
        found: Option<Term>,
    },
}

/// The consequence of a check.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Ruling {
    GoOn,
    /// The server rejects, refuses, ignores or waits, and skips the remaining checks.
    Stop,
    NotReached,
    /// The rule has nothing to do.
    Nothing,
    /// With currentTerm and votedFor.
    Become(Office, Term, Option<NodeId>),
    DeleteFrom(LogIndex),
    DiscardLog,
    /// The first and the last index.
    Append(LogIndex, LogIndex),
    CommitIndex(LogIndex),
    NextIndex(LogIndex),
    MatchIndex(LogIndex),
    /// The nextIndex and the matchIndex of every follower.
    StartIndices(LogIndex, LogIndex),
}

catalogue! {
    /// A [`Role`] without its state.
    pub enum Office {
        Follower: "follower";
        PreCandidate: "pre-candidate";
        Candidate: "candidate";
        Leader: "leader";
    }
}

catalogue! {
    /// A way in which the core goes beyond Figure 2.
    pub enum Refinement {
        SentAhead: "The leader sends entries ahead: it raises nextIndex before the reply.";
        FastBackUp: "The rejection says where the logs may agree, so nextIndex skips entries.";
        OutdatedRejection: "The leader ignores a rejection that may be older than what it knows.";
        LiveLeader: "A server that may still have a leader keeps candidates out.";
        SecondLeader: "A leader rejects another leader of its own term.";
        Outsider: "The leader ignores a server that is no longer a member.";
        Joint: "Joint consensus needs a majority of the old voters and of the new.";
        PreVote: "A PreVote only asks. It casts no vote.";
        NoOp: "A new leader appends a no-op entry.";
        OwnDisk: "The server counts itself only when its own disk has finished.";
        WaitsForDisk: "The disk takes time, and the message waits for it.";
    }
}

impl Office {
    pub const fn of(role: &Role) -> Self {
        match role {
            Role::Follower => Self::Follower,
            Role::PreCandidate { .. } => Self::PreCandidate,
            Role::Candidate { .. } => Self::Candidate,
            Role::Leader(_) => Self::Leader,
        }
    }
}

impl Ruling {
    pub(crate) const fn go_on_if(holds: bool) -> Self {
        if holds { Self::GoOn } else { Self::Stop }
    }

    pub(crate) const fn only_if(self, applies: bool) -> Self {
        if applies { self } else { Self::Nothing }
    }
}

impl Operands {
    /// The rule behind the check, for a decision that raises no question of its own.
    pub const fn principle(self) -> Principle {
        match self {
            Self::HigherTerm { .. } | Self::TermIsCurrent { .. } => Principle::HIGHER_TERM,
            Self::HasOffice {
                needed: Office::Leader,
                ..
            }
            | Self::LeaderAppend { .. } => Principle::APPEND,
            Self::Accepted { .. } | Self::Copies { .. } => Principle::COMMIT,
            Self::HasOffice { .. }
            | Self::Yield { .. }
            | Self::VoteIsFree { .. }
            | Self::Granted(_)
            | Self::Votes(_)
            | Self::NewLeader { .. } => Principle::ELECTION,
            Self::PreviousEntry { .. } | Self::NewEntries(_) | Self::Rejected { .. } => {
                Principle::REPAIR
            }
            Self::Conflict(_) => Principle::OVERWRITE,
            Self::FollowCommit { .. } => Principle::LEARN,
            Self::TermIsNew { .. } | Self::PreVotes(_) => Principle::PRE_VOTE,
            Self::NoLiveLeader(_) | Self::Campaign { .. } => Principle::TIMEOUT,
            Self::UpToDate { .. } => Principle::UP_TO_DATE,
            Self::OwnTerm { .. } => Principle::OWN_TERM,
            Self::SnapshotIsNew { .. }
            | Self::SnapshotIsComplete(_)
            | Self::SnapshotEntry { .. } => Principle::INSTALL_SNAPSHOT,
        }
    }

    /// Raft's ruling for a server that reaches this check.
    pub fn demand(self) -> Ruling {
        match self {
            Self::HigherTerm { term, .. } => Ruling::Become(Office::Follower, term, None),
            Self::TermIsCurrent { term, current } => Ruling::go_on_if(term >= current),
            Self::HasOffice { own, needed } => Ruling::go_on_if(own == needed),

            Self::Yield { term, vote } => Ruling::Become(Office::Follower, term, vote),
            Self::PreviousEntry {
                index,
                term,
                found,
                base,
            } => Ruling::go_on_if(found == Some(term) || index < base),
            Self::Conflict(None) | Self::NewEntries(None) => Ruling::Nothing,
            Self::Conflict(Some((index, ..))) => Ruling::DeleteFrom(index),
            Self::NewEntries(Some((first, last))) => Ruling::Append(first, last),
            Self::FollowCommit {
                leader_commit,
                commit,
                last_new,
            } => {
                let new = leader_commit.min(last_new);
                Ruling::CommitIndex(new).only_if(new > commit)
            }

            Self::TermIsNew { term, current } => Ruling::go_on_if(term > current),
            Self::NoLiveLeader(refusal) => Ruling::go_on_if(refusal.is_none()),
            Self::VoteIsFree { vote, candidate } => {
                Ruling::go_on_if(vote.is_none_or(|vote| vote == candidate))
            }
            Self::UpToDate { candidate, own } => Ruling::go_on_if(candidate >= own),

            Self::Campaign { current, server } => {
                Ruling::Become(Office::Candidate, current.next(), Some(server))
            }
            Self::Granted(holds) | Self::SnapshotIsComplete(holds) => Ruling::go_on_if(holds),
            Self::Votes(count) | Self::PreVotes(count) | Self::Copies { count, .. } => {
                Ruling::go_on_if(count.is_quorum())
            }
            Self::NewLeader { last } => Ruling::StartIndices(last.next(), LogIndex::ZERO),

            Self::LeaderAppend { last, .. } => Ruling::Append(last.next(), last.next()),
            Self::Accepted { index, known, .. } => Ruling::MatchIndex(index).only_if(index > known),
            Self::Rejected { previous, .. } => Ruling::NextIndex(previous),
            Self::OwnTerm { term, current, .. } => Ruling::go_on_if(term == current),

            Self::SnapshotIsNew { last, commit } => Ruling::go_on_if(last > commit),
            Self::SnapshotEntry { term, found, .. } => {
                Ruling::DiscardLog.only_if(found != Some(term))
            }
        }
    }
}
