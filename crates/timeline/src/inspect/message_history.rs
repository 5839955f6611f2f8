//! Finds the content, the cause and the fate of a message. The run does not store them for every message, so this
//! module replays it from the last checkpoint before the message was sent.

use flotilla_explain::Run;
use flotilla_explain::state::Subject;
use flotilla_raft::{NodeId, Time};
use flotilla_simulator::scenario::Advance;
use flotilla_simulator::sim::{Flight, Happening, LossCause, World};

use super::entry_history::EventTime;
use super::message;
use super::rpc::{self, MissingMessage, Rpc, RpcMessage, RpcSearch};
use super::value::{Field, FieldValue, GroupName, Inspection};
use crate::{BranchId, Timeline};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MessageFate {
    Delivered,
    Lost(LossCause),
}

/// A replay in search of a message.
#[derive(Clone, Debug)]
pub struct MessageHistory {
    branch: BranchId,
    id: u64,
    run: Run,
    /// With the reason why the node sent it.
    sent: Option<(Flight, EventTime, FieldValue)>,
    ended: Option<(MessageFate, EventTime)>,
    /// Begins once the message is found, unless the run is recorded.
    search: Option<RpcSearch>,
}

impl MessageHistory {
    /// Starts a replay of the current branch.
    pub fn new(timeline: &Timeline, id: u64) -> Self {
        Self {
            branch: timeline.branch().id(),
            id,
            run: timeline.last_checkpoint_without(&|run| run.world().messages_sent() >= id),
            sent: None,
            ended: None,
            search: None,
        }
    }

    /// Tells if this is the history of the message on the current branch.
    pub fn is_of(&self, timeline: &Timeline, id: u64) -> bool {
        (self.branch, self.id) == (timeline.branch().id(), id)
    }

    /// Replays at most `most` ticks. Returns `true` at the playhead, or when the message's RPC is over.
    pub fn follow(&mut self, timeline: &Timeline, most: usize) -> bool {
        let is_there = self.follow_message(timeline, most);
        let Some((flight, ..)) = &self.sent else {
            return is_there;
        };
        if self.is_recorded() {
            return is_there;
        }

        let search = self
            .search
            .get_or_insert_with(|| RpcSearch::new(timeline, flight));
        search.follow(timeline, most) && is_there
    }

    fn is_recorded(&self) -> bool {
        self.run.world().is_trace()
    }

    fn follow_message(&mut self, timeline: &Timeline, most: usize) -> bool {
        let end = timeline.moment().tick;
        timeline.update_script(&mut self.run);
        for _ in 0..most {
            if self.ended.is_some() || self.run.ticks() >= end {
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

    /// Grows with each tick of the replay.
    pub fn ticks(&self) -> u64 {
        match &self.search {
            Some(search) => self.run.ticks() + search.ticks(),
            None => self.run.ticks(),
        }
    }

    fn observe(&mut self) {
        let world = self.run.world();
        let end = EventTime::of(world);
        if self.sent.is_none() {
            let Some(flight) = rpc::sent(world, self.id) else {
                return;
            };
            let cause = cause(world, flight.message().from);
            self.sent = Some((flight.clone(), end, cause));
        }
        for happening in world.happenings() {
            let fate = match happening {
                Happening::Delivered(head) if head.id == self.id => MessageFate::Delivered,
                Happening::Lost(head, cause) if head.id == self.id => MessageFate::Lost(*cause),
                _ => continue,
            };
            self.ended = Some((fate, end));
        }
    }

    /// The fate of the message up to an event; `None` if it was not sent yet or is on its way.
    pub fn ended(&self, event: u64) -> Option<(MessageFate, EventTime)> {
        self.ended.filter(|(_, end)| end.event <= event)
    }

    /// The RPC of the message after an event; `None` if the message was not sent yet.
    pub fn rpc(&self, event: u64) -> Option<Rpc> {
        let (flight, ..) = self.sent.as_ref().filter(|(_, at, _)| at.event <= event)?;
        let search = self.search.as_ref().ok_or(MissingMessage::Unrecorded);
        let paired = search.and_then(|search| search.rpc(event));
        Some(paired.unwrap_or_else(|missing| {
            let message = RpcMessage {
                id: self.id,
                message: flight.message().clone(),
                fate: self.ended(event).map(|(fate, _)| fate),
            };
            Rpc::of_one(message, missing)
        }))
    }

    /// The fields of the message after an event; `None` if it was not sent yet.
    pub fn inspection(&self, event: u64) -> Option<Inspection> {
        let (flight, sent, cause) = self.sent.as_ref().filter(|(_, at, _)| at.event <= event)?;
        let mut groups = message::contents(flight);

        let mut transit = vec![
            Field::new("id", FieldValue::Number(self.id)),
            Field::new("sent", flight.sent()),
            Field::new("sentIn", FieldValue::Event(sent.event)),
            Field::new("sentBecauseOf", cause.clone()),
        ];
        match self.ended(event) {
            Some((MessageFate::Delivered, end)) => {
                transit.push(Field::new("arrived", end.at));
                transit.push(Field::new("arrivedIn", FieldValue::Event(end.event)));
            }
            Some((MessageFate::Lost(cause), end)) => {
                transit.push(Field::new("lost", end.at));
                transit.push(Field::new("lostIn", FieldValue::Event(end.event)));
                transit.push(Field::new("cause", message::loss_cause(cause)));
            }
            None => {
                transit.push(Field::new("arrives", flight.arrives()));
                transit.push(Field::new("dies", flight.lost_at()));
            }
        }

        groups.push(GroupName::Transit.with(transit));
        Some(Inspection {
            subject: Subject::Message(self.id),
            groups,
        })
    }
}

/// Finds the reason why `sender` sent a message in the world's last event.
fn cause(world: &World, sender: NodeId) -> FieldValue {
    let cause = world
        .happenings()
        .iter()
        .find_map(|happening| cause_in(happening, sender));
    cause.into()
}

/// The happening as the cause of a message from `sender`, if it can be one.
fn cause_in(happening: &Happening, sender: NodeId) -> Option<FieldValue> {
    Some(match *happening {
        Happening::Delivered(head) if head.to == sender => FieldValue::Message(head.id),
        Happening::ElectionTimeout(node) if node == sender => "election timer".into(),
        Happening::HeartbeatTimeout(node) if node == sender => "heartbeat timer".into(),
        Happening::Durable { node, .. } if node == sender => "durable write".into(),
        Happening::Restarted(node) if node == sender => "restart".into(),
        Happening::Operation { number, .. } => FieldValue::Operation(number),
        _ => return None,
    })
}
