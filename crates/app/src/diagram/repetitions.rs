//! Tells the first message on a link from heartbeats, plain acknowledgements and repetitions. It knows nothing of what
//! a receiver does: a message that leads to a deed is drawn in any case.

use std::collections::BTreeMap;

use flotilla_raft::{AppendResult, LogIndex, MessageKind, NodeId, Term};
use flotilla_simulator::sim::{LossCause, MessageHead, MessageSummary, Server, World};

/// Losses in a row on one link, of one kind and term.
#[derive(Clone, Copy)]
struct Losses {
    likeness: (MessageKind, Term),
    count: u32,
    cause: LossCause,
}

#[derive(Default)]
struct LinkMemory {
    /// The last request that was no heartbeat.
    last_request: Option<(Term, MessageSummary)>,
    losses: Option<Losses>,
    /// The number of requests with news that wait for a reply on this link.
    owed_replies: u32,
}

#[derive(Default)]
pub(super) struct RepetitionFilter {
    links: BTreeMap<(NodeId, NodeId), LinkMemory>,
}

impl RepetitionFilter {
    fn link(&mut self, from: NodeId, to: NodeId) -> &mut LinkMemory {
        self.links.entry((from, to)).or_default()
    }

    /// `true` if the message is news whatever its receiver does.
    pub fn sent(&mut self, head: &MessageHead, world: &World) -> bool {
        let link = self.link(head.from, head.to);
        let is_mended = |losses: &mut Losses| {
            matches!(losses.cause, LossCause::Cut | LossCause::Down)
                && world.carries(head.from, head.to)
                && world.server(head.to).is_some_and(Server::is_up)
        };
        if link.losses.take_if(is_mended).is_some() && !is_reply(head.kind()) {
            link.last_request = None;
            return true;
        }

        let follows_loss = link
            .losses
            .is_some_and(|losses| losses.likeness == likeness(head));
        if is_reply(head.kind()) {
            let is_owed = link.owed_replies > 0;
            link.owed_replies = link.owed_replies.saturating_sub(1);
            return !follows_loss && (is_owed || !is_acknowledgement(head));
        }
        if is_heartbeat(head) {
            return false;
        }

        let mut says = head.says;
        if let MessageSummary::AppendEntries { commit, .. } = &mut says {
            *commit = LogIndex::ZERO;
        }
        let request = (head.term, says);
        link.last_request.replace(request) != Some(request) && !follows_loss
    }

    pub fn delivered(&mut self, head: &MessageHead, is_reply_news: bool) {
        self.link(head.from, head.to).losses = None;
        if is_reply_news && !is_reply(head.kind()) {
            self.link(head.to, head.from).owed_replies += 1;
        }
    }

    /// `true` if the loss is news, even for a heartbeat.
    pub fn lost(&mut self, head: &MessageHead, cause: LossCause) -> bool {
        let link = self.link(head.from, head.to);
        let count = match link.losses {
            Some(losses) if losses.likeness == likeness(head) => losses.count + 1,
            _ => 1,
        };
        link.losses = Some(Losses {
            likeness: likeness(head),
            count,
            cause,
        });

        match cause {
            LossCause::Dropped => true,
            _ if is_acknowledgement(head) => false,
            // One missing heartbeat causes no timeout.
            LossCause::Loss if is_heartbeat(head) => count == 2,
            LossCause::Loss | LossCause::Cut | LossCause::Down | LossCause::Unsent => count == 1,
        }
    }
}

const fn likeness(head: &MessageHead) -> (MessageKind, Term) {
    (head.kind(), head.term)
}

pub(super) const fn is_heartbeat(head: &MessageHead) -> bool {
    matches!(head.says, MessageSummary::AppendEntries { entries: 0, .. })
}

const fn is_acknowledgement(head: &MessageHead) -> bool {
    matches!(
        head.says,
        MessageSummary::AppendEntriesReply(AppendResult::Matched { .. })
    )
}

pub(super) const fn is_reply(kind: MessageKind) -> bool {
    matches!(
        kind,
        MessageKind::RequestVoteReply
            | MessageKind::PreVoteReply
            | MessageKind::AppendEntriesReply
            | MessageKind::ReadIndexReply
            | MessageKind::InstallSnapshotReply
    )
}
