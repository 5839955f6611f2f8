//! The event queue: future events in order of time, and events of the same time in the order of
//! their scheduling.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use flotilla_raft::{NodeId, Time, WriteSeq};

use super::event::EventId;

/// The reason for an event.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Trigger {
    /// A message arrives, or the network loses it. `id` detects a slot that another message has
    /// reused.
    Flight {
        slot: u32,
        id: u64,
    },
    /// A leg between client, proxy and node ends.
    Leg(u64),
    Election(NodeId),
    Heartbeat(NodeId),
    /// A write becomes durable, unless the node has started again since.
    Disk {
        node: NodeId,
        starts: u32,
        seq: WriteSeq,
    },
    /// The proxy, or a client that scheduled a node directly, stops waiting for an answer.
    AnswerTimeout {
        operation: u64,
        attempt: u32,
    },
    ProxyRetry {
        operation: u64,
        attempt: u32,
    },
    /// The load with this number sends an operation.
    Load(u32),
    /// The chaos with this number does something.
    Chaos(u64),
    /// A request that has waited goes to the leader.
    Request,
    /// The lab's client beside this server acts by itself, unless it has set a later alarm.
    ClientAlarm {
        beside: NodeId,
        alarm: u64,
    },
    /// The intermittent links of the action with this event go down, or come up.
    LinkTurn(u64),
}

/// A future event. The queue sorts by `at`, then by `order`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) struct QueuedEvent {
    pub(super) at: Time,
    /// Number of the event in the order of scheduling: no two are equal.
    order: u64,
    pub(super) trigger: Trigger,
    pub(super) cause: EventId,
}

#[derive(Clone, Default, Debug)]
pub(super) struct Queue {
    heap: BinaryHeap<Reverse<QueuedEvent>>,
    scheduled: u64,
}

impl Queue {
    /// Number of events, including those that are out of date.
    pub(super) fn len(&self) -> usize {
        self.heap.len()
    }

    pub(super) fn push(&mut self, at: Time, trigger: Trigger, cause: EventId) {
        self.scheduled += 1;
        self.heap.push(Reverse(QueuedEvent {
            at,
            order: self.scheduled,
            trigger,
            cause,
        }));
    }

    /// Returns an event to its old place.
    pub(super) fn put_back(&mut self, event: QueuedEvent) {
        self.heap.push(Reverse(event));
    }

    pub(super) fn peek(&self) -> Option<&QueuedEvent> {
        self.heap.peek().map(|Reverse(event)| event)
    }

    pub(super) fn pop(&mut self) -> Option<QueuedEvent> {
        self.heap.pop().map(|Reverse(event)| event)
    }
}
