//! The content of one line of a trace, before anything is derived from other lines.

use crate::raft::ObservedRole;
use crate::sim::RecordedCommand;

use super::SourceLine;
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
    pub(super) log: Option<PrintedLog>,
    pub(super) members: Option<PrintedMembers>,
    pub(super) message: Option<PrintedMessage>,
}

impl TraceEvent {
    pub(super) const fn has_terms(&self) -> bool {
        matches!(self.log, Some(PrintedLog::From { .. }))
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
        terms: Vec<u64>,
        /// Empty, or one for each term.
        commands: Vec<Option<RecordedCommand>>,
    },
}

impl PrintedLog {
    pub(super) const fn last(&self) -> u64 {
        match self {
            Self::Last(last) => *last,
            Self::From { first, terms, .. } => *first - 1 + terms.len() as u64,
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
