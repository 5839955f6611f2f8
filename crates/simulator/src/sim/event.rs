//! The record of a run: each event has a list of happenings, which the page shows, the safety
//! checks examine and the digest hashes.

use std::hash::{Hash, Hasher};

use flotilla_raft::{
    AppendResult, Body, Configuration, HardState, InstallResult, LogIndex, Message, MessageKind,
    NodeId, NodeSet, Refusal, Rule, Span, Term, WriteSeq,
};
use serde::Serialize;

use super::action::NodeChange;
use super::clock::ClockRate;
use super::config::{NetworkConfig, Probability, ReadFrom};
use super::digest::Digest;
use super::intermittence::IntermittentStep;
use super::lab_clients::ClientEvent;
use crate::sim::kv::{ClientId, SharedCommand};

/// Number of an event within a run, from 1; 0 is the start of the run.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Debug)]
pub struct EventId(pub u64);

/// A fact about one event. The order of the variants determines the digests of runs: add new ones
/// at the end.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Happening {
    Sent(MessageHead),
    /// The network sent a second copy of a message by chance.
    Duplicated(MessageHead),
    Delivered(MessageHead),
    Lost(MessageHead, LossCause),
    ElectionTimeout(NodeId),
    HeartbeatTimeout(NodeId),
    /// A rule of Raft was applied, or it rejected something.
    Rule(NodeId, Rule),
    /// A node began a write to its disk.
    Wrote {
        node: NodeId,
        seq: WriteSeq,
        /// `None` if term and vote stay.
        hard_state: Option<HardState>,
        /// First and last index that the write changes, and the number of removed entries.
        log: Option<(LogIndex, LogIndex, u64)>,
    },
    /// A write became durable.
    Durable {
        node: NodeId,
        seq: WriteSeq,
        /// The new durable term and vote; `None` if they stay.
        hard_state: Option<HardState>,
    },
    Applied {
        node: NodeId,
        index: LogIndex,
        term: Term,
        /// `true` if the session recognised a repeated command, which then has no effect.
        duplicate: bool,
    },
    Crashed(NodeId),
    Restarted(NodeId),
    Paused(NodeId),
    Resumed(NodeId),
    /// Only the direction from the first node to the second, as in `LinkHealed`.
    LinkCut(NodeId, NodeId),
    LinkHealed(NodeId, NodeId),
    Network(NetworkConditions),
    Operation {
        number: u64,
        step: OperationStep,
    },
    ChaosBegan,
    /// Everything is healed now.
    ChaosEnded,
    /// The links that this cuts or heals follow as separate happenings.
    Partitioned(Vec<NodeSet>),
    /// The links that this cuts follow as separate happenings.
    Isolated(NodeId),
    /// The links that this heals follow as separate happenings.
    AllHealed,
    /// The rate of a node's clock changed.
    Clock {
        node: NodeId,
        rate: ClockRate,
    },
    /// The disk of a node that is down was emptied.
    Wiped(NodeId),
    /// A new server started with an empty disk.
    Added(NodeId),
    /// A node applied a command, but refused it because its session had expired.
    SessionExpired {
        node: NodeId,
        index: LogIndex,
    },
    /// A node began to write a snapshot to its disk.
    WroteSnapshot {
        node: NodeId,
        snapshot: SnapshotHead,
    },
    /// A node replaced its state with that of a snapshot.
    Restored {
        node: NodeId,
        /// Describes the state after the replacement.
        snapshot: SnapshotHead,
    },
    /// The proxy sends later reads there.
    Reads(ReadFrom),
    /// A user copied the message in flight that has this number.
    Copied(MessageHead, u64),
    Delayed(MessageHead, Span),
    /// A link's own conditions changed, in one direction.
    Link {
        from: NodeId,
        to: NodeId,
        /// All conditions of the link; `None` if it has no longer its own ones.
        conditions: Option<NetworkConditions>,
    },
    LoadStopped,
    /// A node's own settings changed.
    Node {
        node: NodeId,
        /// `None` if the node has the settings of the cluster again.
        change: Option<NodeChange>,
    },
    /// A hanging disk works again.
    DiskGoesOn(NodeId),
    /// `true` if no server starts an election by itself from now on.
    ManualTimeouts(bool),
    /// `true` if the clients of stuck requests retry by themselves from now on.
    AutoRetry(bool),
    /// It follows from the rest of its event, so it comes after all other kinds.
    Client(ClientEvent),
    /// The client beside this server will not get its next result.
    WillLoseReply(NodeId),
    /// A step has given the server's running election timeout this length, on the server's clock.
    TimeoutChosen(NodeId, Span),
    /// Concerns the link from the first node to the second. A `LinkCut` or `LinkHealed` follows if messages are affected.
    Intermittent(NodeId, NodeId, IntermittentStep),
}

/// The identity of a snapshot.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct SnapshotHead {
    /// The last entry in the snapshot.
    pub index: LogIndex,
    pub term: Term,
    /// Hash of state, sessions and configuration.
    pub content: u64,
}

impl SnapshotHead {
    pub(super) fn of(
        (index, term): (LogIndex, Term),
        configuration: &Configuration,
        data: &[u8],
    ) -> Self {
        let mut digest = Digest::default();
        configuration.hash(&mut digest);
        digest.write(data);
        Self {
            index,
            term,
            content: digest.value(),
        }
    }
}

/// A message without the commands in it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct MessageHead {
    /// Number within the run.
    pub id: u64,
    pub from: NodeId,
    pub to: NodeId,
    /// The sender's term.
    pub term: Term,
    pub says: MessageSummary,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum MessageSummary {
    RequestVote {
        /// Of the candidate's last entry.
        last: (Term, LogIndex),
    },
    RequestVoteReply {
        granted: bool,
    },
    PreVote {
        /// The term of the election that the sender would start.
        campaign_term: Term,
        /// Of the sender's last entry.
        last: (Term, LogIndex),
    },
    PreVoteReply {
        campaign_term: Term,
        granted: bool,
    },
    AppendEntries {
        /// The entry before the new ones.
        previous: (LogIndex, Term),
        /// Number of entries; 0 in a heartbeat.
        entries: u64,
        /// The leader's commit index.
        commit: LogIndex,
    },
    AppendEntriesReply(AppendResult),
    /// A follower asks the leader for a read index.
    ReadIndex,
    ReadIndexReply(Option<LogIndex>),
    /// The leader tells a follower to start an election at once.
    TimeoutNow,
    /// One chunk of a snapshot.
    InstallSnapshot {
        /// The last entry in the snapshot.
        last_index: LogIndex,
        /// Position of the chunk, in bytes.
        offset: u64,
        /// Length of the chunk.
        bytes: u64,
        /// `true` for the last chunk.
        done: bool,
    },
    InstallSnapshotReply {
        /// The last entry in the snapshot.
        last_index: LogIndex,
        result: InstallResult,
    },
}

impl MessageHead {
    pub fn of(id: u64, message: &Message<SharedCommand>) -> Self {
        Self {
            id,
            from: message.from,
            to: message.to,
            term: message.term,
            says: Self::summarize(&message.body),
        }
    }

    #[inline]
    fn summarize(body: &Body<SharedCommand>) -> MessageSummary {
        match body {
            Body::RequestVote {
                last_log_index,
                last_log_term,
                ..
            } => MessageSummary::RequestVote {
                last: (*last_log_term, *last_log_index),
            },
            Body::RequestVoteReply { granted } => {
                MessageSummary::RequestVoteReply { granted: *granted }
            }
            Body::PreVote {
                campaign_term,
                last_log_index,
                last_log_term,
            } => MessageSummary::PreVote {
                campaign_term: *campaign_term,
                last: (*last_log_term, *last_log_index),
            },
            Body::PreVoteReply {
                campaign_term,
                granted,
            } => MessageSummary::PreVoteReply {
                campaign_term: *campaign_term,
                granted: *granted,
            },
            Body::AppendEntries {
                prev_log_index,
                prev_log_term,
                entries,
                leader_commit,
                ..
            } => MessageSummary::AppendEntries {
                previous: (*prev_log_index, *prev_log_term),
                entries: entries.len() as u64,
                commit: *leader_commit,
            },
            Body::AppendEntriesReply { result, .. } => MessageSummary::AppendEntriesReply(*result),
            Body::ReadIndex { .. } => MessageSummary::ReadIndex,
            Body::ReadIndexReply { index, .. } => MessageSummary::ReadIndexReply(*index),
            Body::TimeoutNow => MessageSummary::TimeoutNow,
            Body::InstallSnapshot { chunk, .. } => MessageSummary::InstallSnapshot {
                last_index: chunk.last_index,
                offset: chunk.offset,
                bytes: chunk.data.len() as u64,
                done: chunk.done,
            },
            Body::InstallSnapshotReply {
                last_index, result, ..
            } => MessageSummary::InstallSnapshotReply {
                last_index: *last_index,
                result: *result,
            },
        }
    }

    pub const fn kind(&self) -> MessageKind {
        match self.says {
            MessageSummary::RequestVote { .. } => MessageKind::RequestVote,
            MessageSummary::RequestVoteReply { .. } => MessageKind::RequestVoteReply,
            MessageSummary::PreVote { .. } => MessageKind::PreVote,
            MessageSummary::PreVoteReply { .. } => MessageKind::PreVoteReply,
            MessageSummary::AppendEntries { .. } => MessageKind::AppendEntries,
            MessageSummary::AppendEntriesReply(_) => MessageKind::AppendEntriesReply,
            MessageSummary::ReadIndex => MessageKind::ReadIndex,
            MessageSummary::ReadIndexReply(_) => MessageKind::ReadIndexReply,
            MessageSummary::TimeoutNow => MessageKind::TimeoutNow,
            MessageSummary::InstallSnapshot { .. } => MessageKind::InstallSnapshot,
            MessageSummary::InstallSnapshotReply { .. } => MessageKind::InstallSnapshotReply,
        }
    }
}

/// The reason for the loss of a message.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum LossCause {
    /// Random loss in the network.
    Loss,
    Cut,
    /// The receiver was down.
    Down,
    /// A user dropped the message.
    Dropped,
    /// The sender crashed in the instant of sending.
    Unsent,
}

/// A [`NetworkConfig`] in the form that digests contain.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct NetworkConditions {
    /// Minimum and maximum, in microseconds.
    pub latency: (u64, u64),
    pub loss: Probability,
    pub duplicate: Probability,
    pub reorder: bool,
}

impl From<NetworkConfig> for NetworkConditions {
    fn from(network: NetworkConfig) -> Self {
        Self {
            latency: (
                network.latency.low().as_micros(),
                network.latency.high().as_micros(),
            ),
            loss: network.loss,
            duplicate: network.duplicate,
            reorder: network.reorder,
        }
    }
}

/// A step in the life of an operation.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum OperationStep {
    Asked(ClientId),
    /// The proxy or the client asked a node.
    Tried {
        node: NodeId,
        /// Number of the attempt, from 1.
        attempt: u32,
    },
    /// The request reached a node that was down, and was lost.
    NodeDown(NodeId),
    Refused(NodeId, Refusal),
    /// The node did not answer in time.
    TimedOut(NodeId),
    Answered(NodeId),
    /// The client knows that the operation was executed.
    Ok,
    /// The client knows that the operation was not executed.
    Failed,
    /// The client does not know whether the operation was executed.
    Unknown,
    /// The node no longer knows the client's session.
    SessionExpired(NodeId),
    /// The request reached a node that was down, and the proxy learns it.
    ConnectionRefused(NodeId),
    /// The node crashed before it answered, and the proxy learns it.
    ConnectionReset(NodeId),
    /// The client of a request will send it again, in the same session.
    Retried,
}

impl OperationStep {
    /// Returns the node that this step concerns.
    pub const fn node(self) -> Option<NodeId> {
        match self {
            Self::Tried { node, .. }
            | Self::NodeDown(node)
            | Self::Refused(node, _)
            | Self::TimedOut(node)
            | Self::Answered(node)
            | Self::SessionExpired(node)
            | Self::ConnectionRefused(node)
            | Self::ConnectionReset(node) => Some(node),
            Self::Asked(_) | Self::Retried | Self::Ok | Self::Failed | Self::Unknown => None,
        }
    }
}
