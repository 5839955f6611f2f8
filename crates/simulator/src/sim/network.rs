//! The network between the servers: its links, and the messages in flight on them.

use std::collections::BTreeMap;

use flotilla_raft::{Body, Message, NodeId, NodeSet, Span, Time};

use super::action::NetworkChange;
use super::config::{NetworkConfig, SpanRange};
use super::event::{EventId, MessageHead};
use super::intermittence::Intermittence;
use super::queue::Trigger;
use super::random::Stream;
use super::regions::Regions;
use crate::sim::kv::SharedCommand;

/// The delay of a message that is held. No run lasts longer, so it arrives only if somebody delivers it.
pub const HOLD: Span = Span::from_secs(24 * 60 * 60);

/// A message in flight.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Flight {
    pub(super) id: u64,
    pub(super) message: Message<SharedCommand>,
    pub(super) sent: Time,
    pub(super) arrives: Time,
    /// The time when the network loses the message.
    pub(super) dies: Option<Time>,
    pub(super) cause: EventId,
    /// A paused server keeps the message, or will when it arrives.
    pub(super) meets_pause: bool,
}

impl Flight {
    pub const fn id(&self) -> u64 {
        self.id
    }

    pub const fn message(&self) -> &Message<SharedCommand> {
        &self.message
    }

    pub const fn sent(&self) -> Time {
        self.sent
    }

    /// Returns the arrival time, even for a message that will be lost.
    pub const fn arrives(&self) -> Time {
        self.arrives
    }

    /// Returns the time when the network loses the message, if it does.
    pub const fn lost_at(&self) -> Option<Time> {
        self.dies
    }

    /// Returns the event in which the message was sent.
    pub const fn cause(&self) -> EventId {
        self.cause
    }

    /// `true` if it waits until somebody delivers it.
    pub fn is_held(&self) -> bool {
        self.arrives >= self.sent + HOLD
    }

    /// Returns the time when the message arrives or is lost.
    pub fn ends_at(&self) -> Time {
        self.dies.unwrap_or(self.arrives)
    }

    pub(super) fn delay(&mut self, by: Span) {
        self.arrives = self.arrives + by;
        self.dies = self.dies.map(|dies| dies + by);
    }

    /// `false` for a message that has arrived at a paused server.
    fn is_under_way(&self, now: Time) -> bool {
        !self.meets_pause || self.arrives > now
    }

    pub fn head(&self) -> MessageHead {
        MessageHead::of(self.id, &self.message)
    }

    /// Returns the number of log entries in the message.
    const fn entries(&self) -> usize {
        match &self.message.body {
            Body::AppendEntries { entries, .. } => entries.len(),
            _ => 0,
        }
    }
}

/// The link from one node to another; the way back is another link.
#[derive(Clone, PartialEq, Eq, Debug)]
struct Link {
    random: Stream,
    /// Cut by itself; a partition is separate.
    cut: bool,
    /// The ends are in different groups of a partition.
    partitioned: bool,
    /// Present if the ends are in different regions.
    between_regions: Option<SpanRange>,
    /// Conditions that replace those of the network and the regions.
    own: NetworkChange,
    /// The latest arrival on this link, for networks that keep the order.
    last_arrival: Time,
}

impl Link {
    fn new(seed: u64, from: usize, to: usize, regions: &Regions) -> Self {
        // The stream's name depends only on the two ends, so adding nodes does not change it.
        let number = from as u64 * u64::from(NodeId::MAX) + to as u64;
        Self {
            random: Stream::new(seed, "link", number),
            cut: false,
            partitioned: false,
            between_regions: regions
                .latency_of_link(NodeId::from_index(from), NodeId::from_index(to)),
            own: NetworkChange::default(),
            last_arrival: Time::ZERO,
        }
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Network {
    pub(super) config: NetworkConfig,
    /// Links exist for the node indices below this.
    nodes: usize,
    /// By sender, then by receiver.
    links: Vec<Link>,
    /// By sender and receiver. Such a link is cut while it is down.
    intermittent: BTreeMap<(NodeId, NodeId), Intermittence>,
    flights: Vec<Option<Flight>>,
    free: Vec<u32>,
    /// One bit for each slot, which is set if its message is held. A hold skips 64 such slots at a time.
    held: Vec<u64>,
    /// Number of log entries in all messages.
    entries: usize,
    sent: u64,
}

impl Network {
    pub(super) fn new(config: NetworkConfig, nodes: NodeSet, seed: u64, regions: &Regions) -> Self {
        let mut network = Self {
            config,
            nodes: 0,
            links: Vec::new(),
            intermittent: BTreeMap::new(),
            flights: Vec::new(),
            free: Vec::new(),
            held: Vec::new(),
            entries: 0,
            sent: 0,
        };
        if let Some(last) = nodes.iter().last() {
            network.grow(last, seed, regions);
        }
        network
    }

    /// Adds the links of a new node; existing links stay as they are.
    pub(super) fn grow(&mut self, node: NodeId, seed: u64, regions: &Regions) {
        let old_nodes = self.nodes;
        let nodes = old_nodes.max(node.index() + 1);

        let mut old_links = std::mem::take(&mut self.links).into_iter();
        for from in 0..nodes {
            for to in 0..nodes {
                if from < old_nodes
                    && to < old_nodes
                    && let Some(link) = old_links.next()
                {
                    self.links.push(link);
                } else {
                    self.links.push(Link::new(seed, from, to, regions));
                }
            }
        }
        self.nodes = nodes;
    }

    /// Sends a message on a link, which must not be cut. Returns the event to schedule.
    pub(super) fn send(
        &mut self,
        message: Message<SharedCommand>,
        now: Time,
        cause: EventId,
    ) -> (Time, Trigger) {
        let conditions = self.conditions(message.from, message.to);
        let link = self.link_mut(message.from, message.to);
        let earliest = now + link.random.span(conditions.latency);
        let is_lost = link.random.happens(conditions.loss);
        // The page shows the loss: the message disappears in the middle third of its way.
        let dies = is_lost.then(|| {
            let third = earliest.since(now).as_micros() / 3;
            now + Span(third + link.random.below(third + 1))
        });
        let arrives = self.arrival(&message, now, earliest, conditions);
        let flight = self.new_flight(message, now, arrives, dies, cause);
        self.launch(flight)
    }

    /// Sends a copy of a message from the start of its link. The copy takes as long as the
    /// original, or longer if the link keeps the order. It is never lost, and draws no random
    /// numbers.
    pub(super) fn copy(
        &mut self,
        slot: u32,
        id: u64,
        now: Time,
    ) -> Option<((Time, Trigger), MessageHead, EventId)> {
        let original = self.flight(slot, id)?;
        let message = original.message.clone();
        let cause = original.cause;

        let earliest = now + original.arrives.since(original.sent);
        let arrives = if original.is_held() {
            // The copy is held, too, so other messages overtake it.
            earliest
        } else {
            let conditions = self.conditions(message.from, message.to);
            self.arrival(&message, now, earliest, conditions)
        };

        let copy = self.new_flight(message, now, arrives, None, cause);
        let head = copy.head();
        Some((self.launch(copy), head, cause))
    }

    /// Returns the arrival of a message that takes until `earliest`: later if its link keeps the
    /// order.
    fn arrival(
        &mut self,
        message: &Message<SharedCommand>,
        now: Time,
        earliest: Time,
        conditions: NetworkConfig,
    ) -> Time {
        if !conditions.reorder {
            self.unblock(message.from, message.to, now + conditions.latency.high());
        }

        let link = self.link_mut(message.from, message.to);
        link.last_arrival = link.last_arrival.max(earliest);
        if conditions.reorder {
            earliest
        } else {
            link.last_arrival
        }
    }

    /// Slow messages no longer hold up their link once they are lost or delivered. A message is
    /// slow if it arrives after `usual`; the digests of saved runs depend on all shorter waits.
    fn unblock(&mut self, from: NodeId, to: NodeId, usual: Time) {
        let last = self.link_mut(from, to).last_arrival;
        if last <= usual {
            return;
        }

        let ahead = || {
            self.messages()
                .filter(|flight| flight.message.from == from && flight.message.to == to)
                .map(Flight::arrives)
                .filter(|&arrives| arrives <= last)
        };
        if ahead().all(|arrives| arrives <= usual) {
            let remaining = ahead().max().unwrap_or_default();
            self.link_mut(from, to).last_arrival = remaining;
        }
    }

    /// Draws whether the link duplicates the next message.
    pub(super) fn duplicates(&mut self, from: NodeId, to: NodeId) -> bool {
        let duplicate = self.conditions(from, to).duplicate;
        self.link_mut(from, to).random.happens(duplicate)
    }

    fn launch(&mut self, flight: Flight) -> (Time, Trigger) {
        let id = flight.id;
        let at = flight.ends_at();
        let slot = self.insert(flight);
        (at, Trigger::Flight { slot, id })
    }

    /// Returns the slot of the message, which a later message may use again.
    pub(super) fn insert(&mut self, flight: Flight) -> u32 {
        self.entries += flight.entries();
        if let Some(slot) = self.free.pop() {
            self.flights[slot as usize] = Some(flight);
            return slot;
        }
        self.flights.push(Some(flight));
        self.flights.len() as u32 - 1
    }

    pub(super) const fn next_id(&self) -> u64 {
        self.sent + 1
    }

    /// Returns a message that a cut link loses at once.
    pub(super) fn undeliverable(
        &mut self,
        message: Message<SharedCommand>,
        now: Time,
        cause: EventId,
    ) -> Flight {
        let latency = self.conditions(message.from, message.to).latency;
        self.new_flight(message, now, now + latency.high(), Some(now), cause)
    }

    fn new_flight(
        &mut self,
        message: Message<SharedCommand>,
        now: Time,
        arrives: Time,
        dies: Option<Time>,
        cause: EventId,
    ) -> Flight {
        self.sent += 1;
        Flight {
            id: self.sent,
            message,
            sent: now,
            arrives,
            dies,
            cause,
            meets_pause: false,
        }
    }

    pub(super) fn flight(&self, slot: u32, id: u64) -> Option<&Flight> {
        self.flights[slot as usize]
            .as_ref()
            .filter(|flight| flight.id == id)
    }

    pub(super) fn flight_mut(&mut self, slot: u32, id: u64) -> Option<&mut Flight> {
        self.flights[slot as usize]
            .as_mut()
            .filter(|flight| flight.id == id)
    }

    pub(super) fn take(&mut self, slot: u32, id: u64) -> Option<Flight> {
        self.entries -= self.flight(slot, id)?.entries();
        self.free.push(slot);
        self.mark_held(slot, false);
        self.flights[slot as usize].take()
    }

    /// Returns the messages in flight, in no particular order.
    pub(super) fn flights(&self, now: Time) -> impl Iterator<Item = &Flight> {
        self.messages()
            .filter(move |flight| flight.is_under_way(now))
    }

    /// Returns the messages in flight and those that wait at paused servers.
    pub(super) fn messages(&self) -> impl Iterator<Item = &Flight> {
        self.flights.iter().flatten()
    }

    /// Finds a message in flight or at a paused server.
    pub(super) fn message(&self, id: u64) -> Option<&Flight> {
        let mut flights = self.flights.iter().flatten();
        flights.find(|flight| flight.id == id)
    }

    /// Returns the number of messages plus the log entries in them.
    pub(super) const fn weight(&self) -> usize {
        self.flights.len() - self.free.len() + self.entries
    }

    /// Returns slot and id of the matching messages in flight, in the order of sending.
    pub(super) fn find(&self, now: Time, fits: impl Fn(&Flight) -> bool) -> Vec<(u32, u64)> {
        self.find_among(0..self.flights.len() as u32, now, fits)
    }

    /// Like [`Self::find`], without the messages that are marked as held.
    pub(super) fn find_unheld(&self, now: Time, fits: impl Fn(&Flight) -> bool) -> Vec<(u32, u64)> {
        let marks = self.held.iter().copied().chain(std::iter::repeat(0));
        let blocks = (0..self.flights.len() as u32).step_by(64).zip(marks);
        let slots = blocks
            .filter(|&(_, marks)| marks != u64::MAX)
            .flat_map(|(first, marks)| {
                let unheld = (0..64).filter(move |bit| marks & (1 << bit) == 0);
                unheld.map(move |bit| first + bit)
            });
        self.find_among(slots, now, fits)
    }

    pub(super) fn held_count(&self) -> u32 {
        self.held.iter().map(|marks| marks.count_ones()).sum()
    }

    pub(super) fn mark_held(&mut self, slot: u32, is_held: bool) {
        let block = slot as usize / 64;
        let bit = 1 << (slot % 64);
        if is_held {
            self.held.resize(self.held.len().max(block + 1), 0);
            self.held[block] |= bit;
        } else if let Some(marks) = self.held.get_mut(block) {
            *marks &= !bit;
        }
    }

    fn find_among(
        &self,
        slots: impl Iterator<Item = u32>,
        now: Time,
        fits: impl Fn(&Flight) -> bool,
    ) -> Vec<(u32, u64)> {
        let mut found: Vec<(u32, u64)> = slots
            .filter_map(|slot| Some((slot, self.flights.get(slot as usize)?.as_ref()?)))
            .filter(|(_, flight)| flight.is_under_way(now) && fits(flight))
            .map(|(slot, flight)| (slot, flight.id))
            .collect();
        found.sort_by_key(|&(_, id)| id);
        found
    }

    /// Returns the conditions of a link: its own ones replace the usual ones.
    pub(super) fn conditions(&self, from: NodeId, to: NodeId) -> NetworkConfig {
        let own = self.links[self.position(from, to)].own;
        self.usual_conditions(from, to).changed(own)
    }

    /// Returns the conditions that the network and the regions give a link.
    pub(super) fn usual_conditions(&self, from: NodeId, to: NodeId) -> NetworkConfig {
        let between_regions = self.links[self.position(from, to)].between_regions;
        NetworkConfig {
            latency: between_regions.unwrap_or(self.config.latency),
            ..self.config
        }
    }

    /// Returns the conditions that replace the usual ones, if any.
    pub(super) fn own_conditions(&self, from: NodeId, to: NodeId) -> Option<NetworkChange> {
        let own = self.links[self.position(from, to)].own;
        (own != NetworkChange::default()).then_some(own)
    }

    /// `None` gives the link its usual conditions again.
    pub(super) fn change_link(&mut self, from: NodeId, to: NodeId, change: Option<NetworkChange>) {
        let own = &mut self.link_mut(from, to).own;
        *own = change.map_or_else(NetworkChange::default, |change| change.over(*own));
    }

    /// `false` if the link is cut.
    pub(super) fn carries(&self, from: NodeId, to: NodeId) -> bool {
        let link = &self.links[self.position(from, to)];
        !link.cut && !link.partitioned
    }

    /// Cuts or heals a link. Healing also ends a partition on this link.
    pub(super) fn set_cut(&mut self, from: NodeId, to: NodeId, cut: bool) {
        let link = self.link_mut(from, to);
        link.cut = cut;
        link.partitioned &= cut;
    }

    pub(super) fn intermittence(&self, from: NodeId, to: NodeId) -> Option<Intermittence> {
        self.intermittent.get(&(from, to)).copied()
    }

    pub(super) fn intermittent_links(
        &self,
    ) -> impl Iterator<Item = ((NodeId, NodeId), Intermittence)> {
        let links = self.intermittent.iter();
        links.map(|(&link, &state)| (link, state))
    }

    /// Unlike a healed link, one that comes up stays in its partition.
    pub(super) fn set_phase(&mut self, from: NodeId, to: NodeId, state: Intermittence) {
        self.intermittent.insert((from, to), state);
        self.link_mut(from, to).cut = state.is_down;
    }

    /// Returns `false` if the link was not intermittent.
    pub(super) fn end_intermittence(&mut self, from: NodeId, to: NodeId) -> bool {
        self.intermittent.remove(&(from, to)).is_some()
    }

    pub(super) fn is_partitioned(&self) -> bool {
        self.links.iter().any(|link| link.partitioned)
    }

    /// Adds or removes the partition on a link; a cut by the user stays.
    pub(super) fn set_partitioned(&mut self, from: NodeId, to: NodeId, apart: bool) {
        self.link_mut(from, to).partitioned = apart;
    }

    fn position(&self, from: NodeId, to: NodeId) -> usize {
        from.index() * self.nodes + to.index()
    }

    fn link_mut(&mut self, from: NodeId, to: NodeId) -> &mut Link {
        let position = self.position(from, to);
        &mut self.links[position]
    }
}
