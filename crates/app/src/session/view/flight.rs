//! Messages and operations on their way.

use flotilla_raft::{AppendResult, InstallResult, LogIndex, MessageKind, Term, Time};
use flotilla_simulator::sim::LegEnd;

use super::ClientReply;
use super::scene::{Chip, Label};
use crate::session::selection::Selection;

/// The content of a flight, as far as the stage shows it.
#[derive(Clone, PartialEq, Debug)]
pub enum FlightContent {
    RequestVote {
        pre: bool,
    },
    Vote {
        pre: bool,
        granted: bool,
    },
    Heartbeat {
        /// `true` if it will raise the commitIndex of its receiver.
        commits: bool,
    },
    Entries {
        /// The last three entries, the oldest first.
        chips: [Option<Chip>; 3],
        count: usize,
    },
    /// An AppendEntries that stands in the table of logs.
    InTable,
    Appended {
        result: AppendResult,
        /// `false` if the leader already knows that the follower has these entries, and counts it for no read.
        is_news: bool,
    },
    ReadIndex {
        reply: bool,
    },
    TimeoutNow,
    Snapshot {
        last_index: LogIndex,
    },
    SnapshotReply(InstallResult),
    Operation {
        number: u64,
        label: Label,
        /// `None` on the way to a server; on the way back, `true` if the server did the operation.
        answer: Option<bool>,
        /// Only on the way to one of the lab's clients.
        reply: Option<ClientReply>,
    },
}

impl FlightContent {
    /// `true` for a server's reply to another server.
    pub const fn is_reply(&self) -> bool {
        matches!(
            self,
            Self::Vote { .. }
                | Self::Appended { .. }
                | Self::ReadIndex { reply: true }
                | Self::SnapshotReply(_)
        )
    }
}

#[derive(Clone, PartialEq, Debug)]
pub struct FlightView {
    /// A message's number. Those of operations lie far above.
    pub id: u64,
    pub from: LegEnd,
    pub to: LegEnd,
    /// `None` for an operation or its answer.
    pub kind: Option<MessageKind>,
    /// The sender's term; 0 for an operation.
    pub term: Term,
    pub content: FlightContent,
    /// `true` for a heartbeat, its reply, and entries that are sent again and again to a server that is down.
    pub is_routine: bool,
    pub is_held: bool,
    /// It has not left its sender, so a crash of that server loses it. For a lost message: a crash has just done so.
    pub is_unsent: bool,
    /// The part of its way at which it waits while time stands, if it has a button there.
    pub resting_place: Option<f64>,
    pub sent: Time,
    /// For a lost message, the time when it would have arrived.
    pub arrives: Time,
}

impl FlightView {
    /// The message, or the operation that a request or an answer belongs to.
    pub const fn selection(&self) -> Selection {
        match self.content {
            FlightContent::Operation { number, .. } => Selection::Operation(number),
            _ => Selection::Message(self.id),
        }
    }

    pub(crate) fn has_only_no_op(&self) -> bool {
        let FlightContent::Entries { chips, count: 1 } = &self.content else {
            return false;
        };
        chips
            .iter()
            .flatten()
            .all(|chip| chip.label == Label::new(&[Label::NO_OP]))
    }

    /// `true` for a request or a reply that takes no time in the run.
    pub fn is_instant(&self) -> bool {
        self.kind.is_none() && self.sent == self.arrives
    }

    pub const fn client_reply(&self) -> Option<ClientReply> {
        match self.content {
            FlightContent::Operation { reply, .. } => reply,
            _ => None,
        }
    }

    /// Returns the part of its way, from 0 to 1, that the flight has covered at `now` µs.
    pub fn progress(&self, now: f64) -> f64 {
        let duration = self.arrives.since(self.sent).0.max(1) as f64;
        ((now - self.sent.0 as f64) / duration).clamp(0.0, 1.0)
    }
}

#[derive(Clone, PartialEq, Debug)]
pub struct LostFlight {
    pub flight: FlightView,
    pub at: Time,
}
