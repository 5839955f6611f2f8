//! Gives one name to the requests that a server sends together.

use std::collections::BTreeMap;

use flotilla_raft::{LogIndex, MessageKind, NodeId, Payload, Term};
use flotilla_simulator::sim::kv::Operation;
use flotilla_simulator::sim::{MessageHead, MessageSummary, World};
use flotilla_text::i18n::{Lang, catalogue, labelled, list};

use super::axis::AxisKey;
use super::lettering::{Lettering, shortened};
use super::link::is_heartbeat;

catalogue! {
    BroadcastTexts {
        heartbeat: "heartbeat";
        term(term: Term): "term {term}";
        /// Stands under "heartbeat".
        for_read: "for a read";
        entry(index: u64): "entry {index}";
        entries(first: u64, last: u64): "entries {first}–{last}";
        /// Stands under "InstallSnapshot".
        up_to(index: LogIndex): "up to entry {index}";
        configuration: "configuration";
    }
}

#[derive(Clone, PartialEq, Debug)]
pub struct Broadcast {
    pub key: AxisKey,
    pub from: NodeId,
    pub term: Term,
    pub title: Lettering,
    /// The term or the entries.
    pub detail: Lettering,
    /// The parts of the title.
    names: BTreeMap<MessageKind, String>,
    /// The first and the last index in any of the requests.
    entries: Option<(u64, u64)>,
}

impl Broadcast {
    pub(super) fn new(key: AxisKey, head: &MessageHead, world: &World, lang: Lang) -> Self {
        let texts = BroadcastTexts::new(lang);
        // A recording may lack the entries of a request.
        let is_simulated = !world.is_trace();
        let detail = match head.says {
            MessageSummary::PreVote { campaign_term, .. } => texts.term(campaign_term),
            MessageSummary::InstallSnapshot { last_index, .. } if is_simulated => {
                texts.up_to(last_index)
            }
            MessageSummary::AppendEntries { .. } if key.at == world.now() && begins_read(world) => {
                texts.for_read().to_owned()
            }
            _ => texts.term(head.term),
        };

        Self {
            key,
            from: head.from,
            term: head.term,
            title: Lettering::plain(""),
            names: BTreeMap::new(),
            detail: Lettering::plain(detail),
            entries: None,
        }
    }

    /// Adds the kind and the entries of one request to the name.
    pub(super) fn include(&mut self, head: &MessageHead, world: &World, lang: Lang) {
        self.include_entries(head, world, lang);

        let kind = head.kind();
        let name = match kind {
            _ if world.is_trace() => kind.name().to_owned(),
            _ if is_heartbeat(head) && self.entries.is_none() => {
                BroadcastTexts::new(lang).heartbeat().to_owned()
            }
            MessageKind::TimeoutNow => format!("{} → {}", kind.name(), head.to),
            _ => kind.name().to_owned(),
        };
        self.names.insert(kind, name);
        self.title = Lettering::plain(list(self.names.values(), lang));
    }

    fn include_entries(&mut self, head: &MessageHead, world: &World, lang: Lang) {
        let MessageSummary::AppendEntries {
            previous: (previous, _),
            entries: count @ 1..,
            ..
        } = head.says
        else {
            return;
        };
        if world.is_trace() {
            return;
        }

        let (first, last) = self.entries.unwrap_or((u64::MAX, 0));
        let first = first.min(previous.0 + 1);
        let last = last.max(previous.0 + count);
        if self.entries.replace((first, last)) == Some((first, last)) {
            return;
        }

        let texts = BroadcastTexts::new(lang);
        self.detail = Lettering::plain(if first < last {
            texts.entries(first, last)
        } else if let Some(command) = command(head, LogIndex(first), world, texts) {
            labelled(&texts.entry(first), &shortened(&command), lang)
        } else {
            texts.entry(first)
        });
    }

    pub fn width(&self) -> f64 {
        self.title.width.max(self.detail.width) + 8.0
    }
}

fn command(
    head: &MessageHead,
    index: LogIndex,
    world: &World,
    texts: BroadcastTexts,
) -> Option<String> {
    // Only the leader of that term is sure to have the entry that it sent.
    let sender = world.server(head.from)?;
    if !sender.is_leader() || sender.hard_state().current_term != head.term {
        return None;
    }

    match &sender.log().get(index)?.payload {
        Payload::Noop => Some("no-op".to_owned()),
        Payload::Configuration(_) => Some(texts.configuration().to_owned()),
        Payload::Command(command) => Some(match &command.operation {
            Operation::Put { key, value } => format!("{key}={value}"),
            operation => operation.text(texts.lang()),
        }),
        Payload::Unknown | Payload::Recorded(_) => None,
    }
}

/// `true` if a client's read has just arrived.
fn begins_read(world: &World) -> bool {
    let legs = world.ended_legs().iter();
    legs.filter_map(|leg| world.operation(leg.operation))
        .any(|record| record.operation.is_read())
}
