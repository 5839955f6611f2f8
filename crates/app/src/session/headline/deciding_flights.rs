//! Finds the messages that lead to an event, such as an AppendEntries and the reply that completes a majority.

use std::collections::VecDeque;

use flotilla_explain::Run;
use flotilla_raft::{Body, MessageKind, Time};
use flotilla_simulator::sim::{Happening, LegEnd, World};
use flotilla_timeline::Moment;

/// A message, a request or a reply from its sending to its arrival.
#[derive(Clone, Copy)]
pub(super) struct DecidingTrip {
    pub sent: Time,
    pub arrives: Time,
    pub from: LegEnd,
    pub to: LegEnd,
    /// `None` between a client and a server.
    pub kind: Option<MessageKind>,
    pub is_heartbeat: bool,
    /// The event that has sent it.
    cause: u64,
}

impl DecidingTrip {
    /// The one that has arrived in the last event. `earlier` is the world before that event.
    fn ended(earlier: &World, world: &World) -> Option<Self> {
        if let Some(leg) = world.ended_legs().first()
            && leg.cause == world.cause()
        {
            return Some(Self {
                sent: leg.sent,
                arrives: world.now(),
                from: leg.from,
                to: leg.to,
                kind: None,
                is_heartbeat: false,
                cause: leg.cause.0,
            });
        }

        let Happening::Delivered(head) = world.happenings().first()? else {
            return None;
        };
        let flight = earlier.flights().find(|flight| flight.id() == head.id)?;
        let body = &flight.message().body;
        Some(Self {
            sent: flight.sent(),
            arrives: world.now(),
            from: LegEnd::Node(head.from),
            to: LegEnd::Node(head.to),
            kind: Some(head.kind()),
            is_heartbeat: matches!(body, Body::AppendEntries { entries, .. } if entries.is_empty()),
            cause: flight.cause().0,
        })
    }

    pub fn micros(&self) -> f64 {
        self.arrives.since(self.sent).0 as f64
    }

    /// The part of its way that is still ahead at `now` µs.
    pub fn share_left(&self, now: f64) -> f64 {
        ((self.arrives.0 as f64 - now) / self.micros()).clamp(0.0, 1.0)
    }
}

struct PassedEvent {
    number: u64,
    moment: Moment,
    trip: Option<DecidingTrip>,
    /// The event that has sent its message, or begun its write to a disk. `None` for a timeout or an action.
    cause: Option<u64>,
}

/// The events between the last beat and the look-ahead's copy of the run.
#[derive(Default)]
pub(super) struct PassedEvents(VecDeque<PassedEvent>);

impl PassedEvents {
    pub fn note(&mut self, earlier: &World, run: &Run) {
        let world = run.world();
        let trip = DecidingTrip::ended(earlier, world);
        let is_disk = matches!(world.happenings().first(), Some(Happening::Durable { .. }));
        self.0.push_back(PassedEvent {
            number: world.events(),
            moment: Moment::of(run),
            trip,
            cause: trip
                .map(|trip| trip.cause)
                .or(is_disk.then_some(world.cause().0)),
        });
    }

    pub fn forget_before(&mut self, at: Time) {
        while self.0.pop_front_if(|event| event.moment.at < at).is_some() {}
    }

    pub fn clear(&mut self) {
        self.0.clear();
    }

    /// Follows the causes of the last event back, and returns at most `count` trips, the earliest first.
    pub fn deciding_trips(&self, count: usize) -> Vec<DecidingTrip> {
        let causes = std::iter::successors(self.0.back(), |event| self.get(event.cause?));
        let trips = causes.filter_map(|event| event.trip);
        let mut trips = Vec::from_iter(trips.filter(|trip| trip.sent < trip.arrives).take(count));
        trips.reverse();
        trips
    }

    /// `None` if the trip began with the last beat, or before it.
    pub fn departure(&self, trip: &DecidingTrip) -> Option<Moment> {
        Some(self.get(trip.cause)?.moment)
    }

    fn get(&self, number: u64) -> Option<&PassedEvent> {
        let index = self.0.binary_search_by_key(&number, |event| event.number);
        self.0.get(index.ok()?)
    }
}
