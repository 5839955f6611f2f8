//! A recording of a real cluster, made from its trace. A [`World`](super::World) can replay it.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use flotilla_raft::{
    Body, Configuration, Entry, HardState, LogIndex, Message, NodeId, NodeSet, ObservedRole,
    Payload, SnapshotChunk, Term, Time,
};

use super::event::MessageSummary;
use crate::sim::kv::SharedCommand;

/// The text that a real cluster printed for a command.
pub type RecordedCommand = Arc<String>;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Recording {
    /// The nodes at the start, each with its whole log.
    pub start: Vec<(NodeId, NodeState)>,
    /// In order of time. Logs have no gaps, and the numbers of messages are unique.
    pub events: Vec<Observation>,
    /// The facts that are certain up to the end.
    pub sight: Coverage,
    /// The events whose states the log can vouch for. Events count from 1, and 0 is the start.
    pub vouched: Range<u64>,
    /// The names of the properties whose violation would depend on how the log is read.
    pub disputed: Vec<&'static str>,
    /// The first command that any node printed for each index and term.
    pub commands: BTreeMap<(LogIndex, Term), RecordedCommand>,
}

impl Recording {
    /// `true` for the texts that programs print for an entry without a command.
    pub fn is_no_op(command: &str) -> bool {
        let texts = ["", "no-op", "noop", "none", "null", "<nil>"];
        texts.iter().any(|text| command.eq_ignore_ascii_case(text))
    }

    /// Returns an entry with its `own` command, or else with the one that another line gives.
    fn entry(&self, index: u64, term: Term, own: Option<&RecordedCommand>) -> Entry<SharedCommand> {
        let command = own.or_else(|| self.commands.get(&(LogIndex(index), term)));
        let payload = match command {
            None => Payload::Unknown,
            Some(command) if Self::is_no_op(command) => Payload::Noop,
            Some(command) => Payload::Recorded(command.clone()),
        };
        Entry { term, payload }
    }

    pub(super) fn entries(&self, change: &LogChange) -> impl Iterator<Item = Entry<SharedCommand>> {
        change.terms.iter().enumerate().map(|(place, &term)| {
            let own = change.commands.get(place).and_then(Option::as_ref);
            self.entry(change.first.0 + place as u64, term, own)
        })
    }

    /// Turns a recorded message into one for the network. Unknown fields are empty.
    pub(super) fn message(&self, message: &ObservedMessage) -> Message<SharedCommand> {
        Message {
            from: message.from,
            to: message.to,
            term: message.term,
            body: body(self, message),
        }
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Observation {
    pub at: Time,
    pub what: Observed,
    /// The facts that are certain at this event, even if a later one casts doubt on them.
    pub certain: Coverage,
}

#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(
    clippy::large_enum_variant,
    reason = "most observations are large ones"
)]
pub enum Observed {
    Node {
        node: NodeId,
        seen: NodeEvent,
        /// The node's state at that time.
        state: NodeState,
    },
    /// The message with this number was lost.
    Lost(u64),
    /// Only the servers of one group reach each other. Without groups, the network is whole.
    Partition(Vec<NodeSet>),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum NodeEvent {
    /// Only the state is known.
    State,
    /// The state is that of the sending.
    Sent(ObservedMessage),
    /// The state may be older than the message.
    Received(ObservedMessage),
    /// The state is the content of the disk.
    Crashed,
    /// The state is that after the restart.
    Restarted,
    /// The node lost the content of its disk.
    Wiped,
}

/// The recorded part of a message.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ObservedMessage {
    /// Number from 1, which connects sending and receiving.
    pub number: u64,
    pub from: NodeId,
    pub to: NodeId,
    /// The sender's term.
    pub term: Term,
    pub says: MessageSummary,
    /// The terms of the entries in the message, or of the last entry in the snapshot.
    pub terms: Vec<Term>,
    /// The time of arrival or loss.
    pub arrives: Time,
    pub lost: bool,
}

/// The recorded state of a node.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct NodeState {
    pub hard_state: HardState,
    /// `true` if term and vote are known to be on the disk.
    pub durable: bool,
    pub role: ObservedRole,
    pub commit: LogIndex,
    pub applied: LogIndex,
    pub configuration: Configuration,
    /// The last index that the node has only in its snapshot, or 0 if that is unknown.
    pub snapshot: LogIndex,
    /// `None` if the log is unchanged.
    pub log: Option<LogChange>,
}

impl NodeState {
    pub(super) fn without_log(&self) -> Self {
        Self { log: None, ..*self }
    }
}

/// A replacement for the end of a log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LogChange {
    /// The first replaced index; at most one after the log's end.
    pub first: LogIndex,
    /// The terms of all entries from `first` on.
    pub terms: Vec<Term>,
    /// The commands that the node printed for these entries; may be shorter than `terms`.
    pub commands: Vec<Option<RecordedCommand>>,
}

/// Facts that a recording contains completely. A safety check that lacks its facts is skipped,
/// because it would have to guess.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Coverage {
    /// Every vote for a leader, before the leader's first act.
    pub votes: bool,
    /// The last index of every log.
    pub ends: bool,
    /// The term of every entry in every log.
    pub logs: bool,
    /// Every voter, with its observations in their true order.
    pub quorums: bool,
}

impl Coverage {
    pub const ALL: Self = Self {
        votes: true,
        ends: true,
        logs: true,
        quorums: true,
    };
}

fn body(recording: &Recording, message: &ObservedMessage) -> Body<SharedCommand> {
    let round = 0;
    match message.says {
        MessageSummary::RequestVote {
            last: (last_log_term, last_log_index),
        } => Body::RequestVote {
            last_log_index,
            last_log_term,
            transfer: false,
        },
        MessageSummary::RequestVoteReply { granted } => Body::RequestVoteReply { granted },
        MessageSummary::PreVote {
            campaign_term,
            last: (last_log_term, last_log_index),
        } => Body::PreVote {
            campaign_term,
            last_log_index,
            last_log_term,
        },
        MessageSummary::PreVoteReply {
            campaign_term,
            granted,
        } => Body::PreVoteReply {
            campaign_term,
            granted,
        },
        MessageSummary::AppendEntries {
            previous: (prev_log_index, prev_log_term),
            commit,
            ..
        } => Body::AppendEntries {
            prev_log_index,
            prev_log_term,
            entries: (prev_log_index.0 + 1..)
                .zip(&message.terms)
                .map(|(index, &term)| recording.entry(index, term, None))
                .collect(),
            leader_commit: commit,
            round,
        },
        MessageSummary::AppendEntriesReply(result) => Body::AppendEntriesReply { result, round },
        MessageSummary::ReadIndex => Body::ReadIndex { read: 0 },
        MessageSummary::ReadIndexReply(index) => Body::ReadIndexReply { read: 0, index },
        MessageSummary::TimeoutNow => Body::TimeoutNow,
        MessageSummary::InstallSnapshot {
            last_index,
            offset,
            done,
            ..
        } => Body::InstallSnapshot {
            chunk: Box::new(SnapshotChunk {
                last_index,
                last_term: message.terms.first().copied().unwrap_or_default(),
                configuration: Configuration::default(),
                offset,
                data: [].into(),
                done,
            }),
            round,
        },
        MessageSummary::InstallSnapshotReply { last_index, result } => Body::InstallSnapshotReply {
            last_index,
            result,
            round,
        },
    }
}
