//! Remembers the last message that arrived or was lost between a candidate or a leader and each other server.

use std::collections::BTreeMap;

use flotilla_raft::{NodeId, Role, Term};
use flotilla_simulator::sim::{LossCause, MessageHead, MessageSummary, Server, World};

/// The thing that a candidate or a leader needs from the other servers, and its term.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum RequestPurpose {
    /// The term is that of the election that the server would start.
    PreVotes(Term),
    Votes(Term),
    Copies(Term),
}

impl RequestPurpose {
    /// `None` for a follower, and for a server that is down.
    pub(crate) fn of(server: &Server) -> Option<Self> {
        let node = server.node()?;
        let term = node.current_term();
        match node.role() {
            Role::PreCandidate { .. } => Some(Self::PreVotes(term.next())),
            Role::Candidate { .. } => Some(Self::Votes(term)),
            Role::Leader(_) => Some(Self::Copies(term)),
            Role::Follower => None,
        }
    }
}

/// A message, as a part of the exchange between a server that asks and another one.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ExchangePart {
    pub asker: NodeId,
    pub other: NodeId,
    pub purpose: RequestPurpose,
    pub is_reply: bool,
}

impl ExchangePart {
    /// `None` for a message that concerns neither a vote nor a copy.
    pub(crate) const fn of(head: &MessageHead) -> Option<Self> {
        use MessageSummary::*;
        let (purpose, is_reply) = match head.says {
            PreVote { campaign_term, .. } => (RequestPurpose::PreVotes(campaign_term), false),
            PreVoteReply { campaign_term, .. } => (RequestPurpose::PreVotes(campaign_term), true),
            RequestVote { .. } => (RequestPurpose::Votes(head.term), false),
            RequestVoteReply { .. } => (RequestPurpose::Votes(head.term), true),
            AppendEntries { .. } | InstallSnapshot { .. } => {
                (RequestPurpose::Copies(head.term), false)
            }
            AppendEntriesReply(_) | InstallSnapshotReply { .. } => {
                (RequestPurpose::Copies(head.term), true)
            }
            ReadIndex | ReadIndexReply(_) | TimeoutNow => return None,
        };

        let (asker, other) = if is_reply {
            (head.to, head.from)
        } else {
            (head.from, head.to)
        };
        Some(Self {
            asker,
            other,
            purpose,
            is_reply,
        })
    }
}

/// A message that has arrived, or was lost.
#[derive(Clone, Copy, Debug)]
pub(crate) struct EndedMessage {
    purpose: RequestPurpose,
    pub is_reply: bool,
    pub loss: Option<LossCause>,
}

/// One record for each server that has asked, and each server that it has asked.
#[derive(Clone, Default, Debug)]
pub(crate) struct Exchanges(BTreeMap<(NodeId, NodeId), EndedMessage>);

impl Exchanges {
    /// A late message of an earlier term replaces no record.
    pub(crate) fn note(&mut self, head: &MessageHead, loss: Option<LossCause>, world: &World) {
        if let Some(part) = ExchangePart::of(head)
            && world.server(part.asker).and_then(RequestPurpose::of) == Some(part.purpose)
        {
            let ended = EndedMessage {
                purpose: part.purpose,
                is_reply: part.is_reply,
                loss,
            };
            self.0.insert((part.asker, part.other), ended);
        }
    }

    /// `None` if no message has ended since the server began to ask for this.
    pub(crate) fn last(
        &self,
        asker: NodeId,
        other: NodeId,
        purpose: RequestPurpose,
    ) -> Option<EndedMessage> {
        let ended = self.0.get(&(asker, other))?;
        (ended.purpose == purpose).then_some(*ended)
    }
}
