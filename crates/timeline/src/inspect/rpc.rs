//! Pairs a request with its reply. No message names the request that it answers, so this module replays the run and
//! watches the server that replies: it answers the requests of one kind and sender in the order of their arrival.

use flotilla_explain::Run;
use flotilla_raft::{Body, InstallResult, Message, MessageKind, NodeId, Time};
use flotilla_simulator::scenario::Advance;
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_simulator::sim::{Flight, Happening, MessageHead, World};

use super::entry_history::EventTime;
use super::message_history::MessageFate;
use crate::Timeline;

/// A request and its reply, as far as they exist at one moment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Rpc {
    /// The kind of the request.
    pub kind: MessageKind,
    pub caller: NodeId,
    pub receiver: NodeId,
    pub request: Result<RpcMessage, MissingMessage>,
    pub reply: Result<RpcMessage, MissingMessage>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RpcMessage {
    pub id: u64,
    pub message: Message<SharedCommand>,
    /// `None` while the message is in flight.
    pub fate: Option<MessageFate>,
}

/// The reason why an [`Rpc`] lacks one of its two messages.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MissingMessage {
    /// The replay has not found it yet.
    Searching,
    /// A recorded run does not say which messages belong together.
    Unrecorded,
    /// Several requests waited for a reply, and the order does not tell them apart.
    Ambiguous,
    /// This kind of request has no reply.
    OneWay,
    RequestInFlight,
    RequestLost,
    /// The receiver has the request, and waits for its disk or for a majority.
    Pending,
    /// The receiver crashed before it replied.
    Crashed,
}

/// Each kind of request with the kind of its reply.
const KINDS: [(MessageKind, MessageKind); 5] = [
    (MessageKind::RequestVote, MessageKind::RequestVoteReply),
    (MessageKind::PreVote, MessageKind::PreVoteReply),
    (MessageKind::AppendEntries, MessageKind::AppendEntriesReply),
    (MessageKind::ReadIndex, MessageKind::ReadIndexReply),
    (
        MessageKind::InstallSnapshot,
        MessageKind::InstallSnapshotReply,
    ),
];

impl Rpc {
    /// An RPC that has only this message so far.
    pub(super) fn of_one(only: RpcMessage, other: MissingMessage) -> Self {
        let Message { from, to, .. } = only.message;
        let kind = only.message.kind();
        match KINDS.into_iter().find(|&(_, reply)| reply == kind) {
            Some((kind, _)) => Self {
                kind,
                caller: to,
                receiver: from,
                request: Err(other),
                reply: Ok(only),
            },
            None => Self {
                kind,
                caller: from,
                receiver: to,
                request: Ok(only),
                reply: Err(reply_kind(kind).map_or(MissingMessage::OneWay, |_| other)),
            },
        }
    }
}

fn reply_kind(request: MessageKind) -> Option<MessageKind> {
    let pair = KINDS.into_iter().find(|&(kind, _)| kind == request);
    pair.map(|(_, reply)| reply)
}

/// A message with the events that began and ended its flight.
#[derive(Clone, Debug)]
struct Tracked {
    flight: Flight,
    sent: u64,
    ended: Option<(MessageFate, EventTime)>,
}

impl Tracked {
    fn new(flight: &Flight, world: &World) -> Self {
        Self {
            flight: flight.clone(),
            sent: world.events(),
            ended: None,
        }
    }

    fn after(&self, event: u64) -> RpcMessage {
        let ended = self.ended.filter(|(_, end)| end.event <= event);
        RpcMessage {
            id: self.flight.id(),
            message: self.flight.message().clone(),
            fate: ended.map(|(fate, _)| fate),
        }
    }
}

/// A request with one copy of its reply.
#[derive(Clone, Debug)]
struct Exchange {
    request: Tracked,
    reply: Option<Tracked>,
    /// The event in which the receiver crashed without a reply.
    crashed: Option<u64>,
    is_ambiguous: bool,
}

impl Exchange {
    fn new(request: &Flight, world: &World) -> Self {
        Self {
            request: Tracked::new(request, world),
            reply: None,
            crashed: None,
            is_ambiguous: false,
        }
    }

    fn has(&self, id: u64) -> bool {
        self.request.flight.id() == id
            || self
                .reply
                .as_ref()
                .is_some_and(|reply| reply.flight.id() == id)
    }

    /// Orders the copies of a reply after an event. The lowest is shown.
    fn reply_rank(&self, event: u64) -> u8 {
        match self.reply_after(event).map(|reply| reply.fate) {
            Ok(Some(MessageFate::Delivered)) => 0,
            Ok(None) => 1,
            Ok(Some(MessageFate::Lost(_))) => 2,
            Err(_) => 3,
        }
    }

    fn awaits_reply(&self) -> bool {
        let has_arrived = matches!(self.request.ended, Some((MessageFate::Delivered, _)));
        has_arrived && self.reply.is_none() && self.crashed.is_none()
    }

    fn is_over(&self) -> bool {
        match &self.reply {
            Some(reply) => reply.ended.is_some(),
            None => self.request.ended.is_some() && !self.awaits_reply(),
        }
    }

    fn reply_after(&self, event: u64) -> Result<RpcMessage, MissingMessage> {
        if let Some(reply) = self.reply.as_ref().filter(|reply| reply.sent <= event) {
            return Ok(reply.after(event));
        }
        Err(match self.request.after(event).fate {
            None => MissingMessage::RequestInFlight,
            Some(MessageFate::Lost(_)) => MissingMessage::RequestLost,
            Some(_) if self.crashed.is_some_and(|crash| crash <= event) => MissingMessage::Crashed,
            Some(_) => MissingMessage::Pending,
        })
    }
}

/// A replay in search of the other message of an RPC.
#[derive(Clone, Debug)]
pub(super) struct RpcSearch {
    /// The number of the known message.
    id: u64,
    /// The RPC with only that message.
    rpc: Rpc,
    run: Run,
    /// The open calls between the two servers, and those with the known message. Requests that have arrived are in the
    /// order of their arrival.
    calls: Vec<Exchange>,
}

impl RpcSearch {
    /// Starts before the message was sent, at a checkpoint where the receiver owes no reply.
    pub(super) fn new(timeline: &Timeline, message: &Flight) -> Self {
        let alone = Tracked::new(message, timeline.run().world()).after(0);
        let rpc = Rpc::of_one(alone, MissingMessage::Searching);
        let run = timeline.last_checkpoint_without(&|run| {
            run.world().events() >= message.cause().0 || may_owe_replies(run.world(), rpc.receiver)
        });
        let mut search = Self {
            id: message.id(),
            rpc,
            run,
            calls: Vec::new(),
        };

        let world = search.run.world();
        let requests = world
            .messages()
            .filter(|flight| search.is_request(flight.head()));
        search.calls = requests
            .map(|flight| Exchange::new(flight, world))
            .collect();
        search
    }

    /// Replays at most `most` ticks. Returns `true` at the playhead, or when the RPC is over.
    pub(super) fn follow(&mut self, timeline: &Timeline, most: usize) -> bool {
        let end = timeline.moment().tick;
        timeline.update_script(&mut self.run);
        for _ in 0..most {
            if self.is_over() || self.run.ticks() >= end {
                return true;
            }
            match self.run.advance(Time(u64::MAX)) {
                Advance::Idle => return true,
                Advance::Event => self.observe(),
                Advance::Script => {}
            }
        }
        false
    }

    pub(super) fn ticks(&self) -> u64 {
        self.run.ticks()
    }

    /// The RPC after an event. Of several copies of a reply, one that was not lost comes first.
    pub(super) fn rpc(&self, event: u64) -> Result<Rpc, MissingMessage> {
        if !self.is_over() && self.run.world().events() < event {
            return Err(MissingMessage::Searching);
        }
        reply_kind(self.rpc.kind).ok_or(MissingMessage::OneWay)?;

        let call = self
            .wanted()
            .min_by_key(|call| call.reply_rank(event))
            .filter(|call| !call.is_ambiguous)
            .ok_or(MissingMessage::Ambiguous)?;
        Ok(Rpc {
            request: Ok(call.request.after(event)),
            reply: call.reply_after(event),
            ..self.rpc
        })
    }

    fn wanted(&self) -> impl Iterator<Item = &Exchange> {
        self.calls.iter().filter(|call| call.has(self.id))
    }

    fn is_over(&self) -> bool {
        let is_found = self.wanted().next().is_some();
        reply_kind(self.rpc.kind).is_none() || is_found && self.wanted().all(Exchange::is_over)
    }

    fn is_request(&self, head: MessageHead) -> bool {
        (head.kind(), head.from, head.to) == (self.rpc.kind, self.rpc.caller, self.rpc.receiver)
    }

    fn is_reply(&self, head: MessageHead) -> bool {
        let is_back = (head.to, head.from) == (self.rpc.caller, self.rpc.receiver);
        is_back && Some(head.kind()) == reply_kind(self.rpc.kind)
    }

    fn observe(&mut self) {
        let mut calls = std::mem::take(&mut self.calls);
        let world = self.run.world();

        for happening in world.happenings() {
            match *happening {
                Happening::Sent(head)
                | Happening::Duplicated(head)
                | Happening::Copied(head, _)
                    if self.is_request(head) =>
                {
                    calls.extend(sent(world, head.id).map(|flight| Exchange::new(flight, world)));
                }
                Happening::Sent(head) if self.is_reply(head) => answer(&mut calls, head.id, world),
                // The network numbers its copy right after the original.
                Happening::Duplicated(head) if self.is_reply(head) => {
                    copy_reply(&mut calls, head.id - 1, head.id, world);
                }
                Happening::Copied(head, original) if self.is_reply(head) => {
                    copy_reply(&mut calls, original, head.id, world);
                }
                Happening::Delivered(head) => end(&mut calls, head, MessageFate::Delivered, world),
                Happening::Lost(head, why) => end(&mut calls, head, MessageFate::Lost(why), world),
                Happening::Crashed(server) if server == self.rpc.receiver => {
                    for call in calls.iter_mut().filter(|call| call.awaits_reply()) {
                        call.crashed = Some(world.events());
                    }
                }
                _ => {}
            }
        }

        calls.retain(|call| call.has(self.id) || !call.is_over());
        self.calls = calls;
    }
}

/// Finds a message of the last event, which a cut link may have lost at once.
pub(super) fn sent(world: &World, id: u64) -> Option<&Flight> {
    world
        .message(id)
        .or_else(|| world.lost().iter().find(|flight| flight.id() == id))
}

fn may_owe_replies(world: &World, server: NodeId) -> bool {
    let node = world.server(server).and_then(|server| server.node());
    node.is_some_and(|node| {
        let waiting = node.waiting();
        node.held_messages() + waiting.early_reads + waiting.confirming_reads > 0
    })
}

/// Gives a new reply to the oldest request that it can answer.
fn answer(calls: &mut [Exchange], id: u64, world: &World) {
    let Some(reply) = sent(world, id) else {
        return;
    };
    let body = &reply.message().body;

    let mut open: Vec<&mut Exchange> = calls
        .iter_mut()
        .filter(|call| call.awaits_reply() && can_answer(body, &call.request.flight.message().body))
        .collect();
    let is_ambiguous = open.len() > 1 && may_overtake(body);
    for call in &mut open {
        call.is_ambiguous |= is_ambiguous;
    }

    if let Some(oldest) = open.first_mut() {
        oldest.reply = Some(Tracked::new(reply, world));
    }
}

fn can_answer(reply: &Body<SharedCommand>, request: &Body<SharedCommand>) -> bool {
    match (request, reply) {
        (Body::ReadIndex { read }, Body::ReadIndexReply { read: answered, .. }) => read == answered,
        _ => true,
    }
}

/// A leader may drop a read without a reply. The reply to a chunk of a snapshot does not wait for the disk.
const fn may_overtake(reply: &Body<SharedCommand>) -> bool {
    match reply {
        Body::ReadIndexReply { .. } => true,
        Body::InstallSnapshotReply { result, .. } => {
            !matches!(result, InstallResult::Matched { .. })
        }
        _ => false,
    }
}

fn copy_reply(calls: &mut Vec<Exchange>, original: u64, copy: u64, world: &World) {
    let call = calls.iter().find(|call| call.has(original)).cloned();
    let reply = sent(world, copy).map(|flight| Tracked::new(flight, world));
    calls.extend(call.map(|call| Exchange { reply, ..call }));
}

fn end(calls: &mut Vec<Exchange>, head: MessageHead, fate: MessageFate, world: &World) {
    let Some(place) = calls.iter().position(|call| call.has(head.id)) else {
        return;
    };
    let mut call = calls.remove(place);
    let tracked = call.reply.as_mut().unwrap_or(&mut call.request);
    tracked.ended = Some((fate, EventTime::of(world)));
    calls.push(call);
}
