//! The content of one line of a trace, before anything is derived from other lines.

use flotilla_raft::ObservedRole;
use flotilla_simulator::sim::RecordedCommand;

use super::SourceLine;
use super::losses::LostLines;
use super::repair::Doubt;
use super::spans::TermSpans;
use super::stamp::Stamp;

/// Nodes are the numbers of their [`NodeNames`](super::names::NodeNames); 0 is no node. `None`
/// means that the line lacks the field.
#[derive(Clone, PartialEq, Default, Debug)]
pub(super) struct TraceEvent {
    pub(super) line: SourceLine,
    /// Number of lines such as `=== RUN` before the event in its file.
    pub(super) section: u32,
    pub(super) stamp: Option<Stamp>,
    /// The time in µs, set once the unit of the file's stamps is known.
    pub(super) micros: u64,
    pub(super) name: EventName,
    pub(super) node: u64,
    pub(super) term: Option<u64>,
    pub(super) vote: Option<u64>,
    pub(super) commit: Option<u64>,
    pub(super) applied: Option<u64>,
    pub(super) role: Option<ObservedRole>,
    /// The role, if the line gives a number or an unknown word: its position among these labels.
    /// It stays only if the meaning of the labels is a guess.
    pub(super) role_label: Option<u8>,
    pub(super) log: Option<PrintedLog>,
    pub(super) members: Option<PrintedMembers>,
    pub(super) message: Option<PrintedMessage>,
    /// The lines between this event and the next that were torn or dropped.
    pub(super) lost: Option<LostLines>,
    pub(super) doubt: Option<Doubt>,
}

impl TraceEvent {
    pub(super) const fn has_terms(&self) -> bool {
        matches!(self.log, Some(PrintedLog::From { .. }))
    }

    pub(super) fn leads(&self) -> bool {
        self.role == Some(ObservedRole::Leader)
    }

    /// `true` for the state of a new server.
    pub(super) fn is_blank(&self) -> bool {
        self.term == Some(0) && self.last().unwrap_or(0) == 0
    }

    /// The last index of the log.
    pub(super) fn last(&self) -> Option<u64> {
        self.log.as_ref().map(PrintedLog::last)
    }

    pub(super) const fn first_printed(&self) -> Option<u64> {
        match self.log {
            Some(PrintedLog::From { first, .. }) => Some(first),
            _ => None,
        }
    }

    pub(super) fn term_at(&self, index: u64) -> Option<u64> {
        match self.log.as_ref()? {
            PrintedLog::From { first, before, .. } if index + 1 == *first => *before,
            PrintedLog::From { first, terms, .. } => terms.at(index.checked_sub(*first)?),
            PrintedLog::Last(_) => None,
        }
    }

    /// The index and the term of the entry before the printed ones.
    pub(super) fn snapshot(&self) -> Option<(u64, u64)> {
        let last = self.first_printed()? - 1;
        Some((last, self.term_at(last)?))
    }

    /// Leaves the log and its indices as they were.
    pub(super) fn forget_log(&mut self) {
        self.log = None;
        self.commit = None;
        self.applied = None;
    }

    pub(super) fn last_term(&self) -> Option<u64> {
        self.term_at(self.last()?)
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(super) enum EventName {
    /// A node starts, for the first time or again. etcd prints this before it reads its disk.
    InitState,
    BecomeLeader,
    Send,
    Receive,
    Crash,
    Restart,
    /// A node that is down loses its disk.
    Wipe,
    /// A follower takes a configuration. Right after its start, it has not read its disk yet.
    Configure,
    /// An event that a follower may print while the cluster is set up.
    Prelude,
    /// Only the state matters.
    #[default]
    Other,
}

impl EventName {
    /// `true` if the node stops or starts.
    pub(super) const fn is_power(self) -> bool {
        matches!(
            self,
            Self::InitState | Self::Crash | Self::Restart | Self::Wipe
        )
    }
}

#[derive(Clone, PartialEq, Debug)]
pub(super) enum PrintedLog {
    /// Only the last index.
    Last(u64),
    /// The entries from the index `first` to the end.
    From {
        first: u64,
        /// The term of the entry before `first`.
        before: Option<u64>,
        terms: TermSpans,
        /// The commands of the last entries.
        commands: Vec<Option<RecordedCommand>>,
    },
}

impl PrintedLog {
    pub(super) fn last(&self) -> u64 {
        match self {
            Self::Last(last) => *last,
            Self::From { first, terms, .. } => (*first + terms.len()).saturating_sub(1),
        }
    }
}

/// The voters, the outgoing voters and the learners.
pub(super) type PrintedMembers = [Vec<u64>; 3];

/// The names are etcd's.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default, Debug)]
pub(super) enum MessageType {
    #[default]
    App,
    AppResp,
    Heartbeat,
    HeartbeatResp,
    Vote,
    VoteResp,
    PreVote,
    PreVoteResp,
    Snap,
    TimeoutNow,
    ReadIndex,
    ReadIndexResp,
}

/// The fields are etcd's. An absent one is 0.
#[derive(Clone, PartialEq, Eq, Hash, Default, Debug)]
pub(super) struct PrintedMessage {
    pub(super) kind: MessageType,
    pub(super) from: u64,
    pub(super) to: u64,
    pub(super) term: u64,
    pub(super) log_term: u64,
    pub(super) index: u64,
    /// Number of entries, or the last index of a snapshot.
    pub(super) entries: u64,
    pub(super) commit: u64,
    pub(super) reject: bool,
    pub(super) reject_hint: u64,
    pub(super) terms: Option<Vec<u64>>,
}
