//! Slows the first rounds of heartbeats in a calm lab, so that their name can be read.

use flotilla_raft::{MessageKind, Span, Time};
use flotilla_simulator::sim::SpanRange;

use crate::session::playback::Playback;

const NAMED_ROUNDS: u32 = 3;
/// The wall time of each of these heartbeats, and of each reply.
const FLIGHT_SECONDS: f64 = 0.8;

#[derive(Default)]
pub(super) struct FirstHeartbeats {
    rounds: u32,
    /// The time at which the last counted round was sent.
    last_round: Option<Time>,
}

impl FirstHeartbeats {
    pub fn are_named(&self, playback: &Playback) -> bool {
        self.rounds <= NAMED_ROUNDS && playback.is_free_lab() && playback.is_calm()
    }

    /// The latest time for a frame of `wall` seconds that begins at `from`, both in µs. It also counts the rounds.
    pub fn limit(&mut self, playback: &Playback, from: f64, wall: f64) -> f64 {
        if !self.are_named(playback) {
            return f64::INFINITY;
        }

        let world = playback.run().world();
        let heartbeats = world
            .flights()
            .filter(|flight| flight.message().kind() == MessageKind::AppendEntries);
        let newest = heartbeats.map(|flight| flight.sent()).max();
        if newest > self.last_round {
            self.last_round = newest;
            self.rounds += 1;
        }

        let moving = world.flights().filter(|flight| !flight.is_held());
        let latencies = moving.map(|flight| flight.arrives().since(flight.sent()));
        // The heartbeats between regions set the pace.
        let least = world
            .config()
            .regions
            .nearest()
            .map_or(Span::ZERO, SpanRange::low);
        match latencies.filter(|latency| latency.0 > 0).min() {
            Some(latency) => from + latency.max(least).0 as f64 * wall / FLIGHT_SECONDS,
            None => f64::INFINITY,
        }
    }
}
