//! Decides what became of the request, or the reply, for which a candidate or a leader waits.

use flotilla_raft::{AppendResult, LogIndex, NodeId};
use flotilla_simulator::sim::{LossCause, MessageHead, MessageSummary, Server, World};

use crate::observed::{ExchangePart, ObservedRun, RequestPurpose};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct AwaitedReply {
    /// `false` if the exchange has not got beyond the request.
    pub is_reply: bool,
    pub whereabouts: Whereabouts,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Whereabouts {
    NeverSent,
    WaitsForDisk,
    InFlight,
    WaitsAtPaused,
    Lost(LossCause),
    /// The message has arrived, but has brought no vote or confirmation.
    Arrived,
}

impl AwaitedReply {
    /// `index` is the entry whose confirmation a leader needs. `None` unless `asker` is a candidate or a leader.
    pub(crate) fn of(
        asker: NodeId,
        other: NodeId,
        index: LogIndex,
        run: ObservedRun<'_>,
    ) -> Option<Self> {
        let purpose = RequestPurpose::of(run.world.server(asker)?)?;
        let under_way = unfinished(asker, other, run.world).filter_map(|(head, whereabouts)| {
            let part = ExchangePart::of(&head)?;
            let is_awaited = (part.asker, part.other, part.purpose) == (asker, other, purpose)
                && concerns(&head, index);
            is_awaited.then_some(Self {
                is_reply: part.is_reply,
                whereabouts,
            })
        });
        let last = run.chronicle.exchanges.last(asker, other, purpose);

        // A leader repeats its request to a server that is down. The fate of the last one tells more than the next one.
        let is_down = run
            .world
            .server(other)
            .is_some_and(|server| !server.is_up());
        let is_in_vain = is_down && last.is_some_and(|ended| ended.loss == Some(LossCause::Down));
        let under_way = under_way.filter(|message| message.is_reply || !is_in_vain);
        if let Some(furthest) = under_way.max_by_key(|message| message.progress()) {
            return Some(furthest);
        }

        Some(match last {
            Some(ended) => Self {
                is_reply: ended.is_reply,
                whereabouts: ended.loss.map_or(Whereabouts::Arrived, Whereabouts::Lost),
            },
            None => Self {
                is_reply: false,
                whereabouts: Whereabouts::NeverSent,
            },
        })
    }

    const fn progress(self) -> (bool, bool, bool) {
        let has_left = !matches!(self.whereabouts, Whereabouts::WaitsForDisk);
        (
            self.is_reply,
            has_left,
            matches!(self.whereabouts, Whereabouts::WaitsAtPaused),
        )
    }
}

/// The messages in the network, and those that wait for the disks of these two servers.
fn unfinished(
    one: NodeId,
    other: NodeId,
    world: &World,
) -> impl Iterator<Item = (MessageHead, Whereabouts)> {
    let nodes = [one, other]
        .into_iter()
        .filter_map(|id| world.server(id)?.node());
    let held = nodes
        .flat_map(|node| node.held())
        .map(|message| (MessageHead::of(0, message), Whereabouts::WaitsForDisk));

    let sent = world.messages().map(|flight| {
        let head = flight.head();
        let is_paused = world.server(head.to).is_some_and(Server::is_paused);
        if is_paused && flight.arrives() <= world.now() {
            (head, Whereabouts::WaitsAtPaused)
        } else {
            (head, Whereabouts::InFlight)
        }
    });
    held.chain(sent)
}

/// `false` for a message that neither brings the entry at `index` nor confirms it, such as an earlier heartbeat.
fn concerns(head: &MessageHead, index: LogIndex) -> bool {
    match head.says {
        MessageSummary::AppendEntries {
            previous, entries, ..
        } => previous.0.0 + entries >= index.0,
        MessageSummary::AppendEntriesReply(AppendResult::Matched { match_index }) => {
            match_index >= index
        }
        MessageSummary::AppendEntriesReply(_) => false,
        _ => true,
    }
}
