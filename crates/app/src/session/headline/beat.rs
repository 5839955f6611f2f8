//! The one rule of the automatic speed: the picture waits for its headline.
//!
//! A *beat* is a headline and the time until the next one. The messages that lead to the next headline fly for a little over
//! a second each, whatever their latency. If the headline needs longer than that, the time before them slows down or stands.

use flotilla_decision::TurningPoint;
use flotilla_timeline::Moment;

use super::catching_up::CatchUpStage;
use super::deciding_flights::DecidingTrip;
use super::request_beats::RequestBeat;
use crate::session::playback::player::{FrameLimit, FramePlan};

/// The wall time of a deciding message: after a headline that is read already, and at most.
const FLIGHT_SECONDS_MIN: f64 = 1.0;
const FLIGHT_SECONDS_MAX: f64 = 1.4;
/// The wall time of a whole interval between two heartbeats, while a commit waits for the next one.
const HEARTBEAT_WAIT_SECONDS: f64 = 0.6;

/// A beat that has not begun.
pub(super) struct Beat {
    pub begins: Moment,
    /// The deciding messages on the way there, in order.
    pub trips: Vec<DecidingTrip>,
    pub kind: BeatKind,
}

pub(super) enum BeatKind {
    /// The narrator has a sentence.
    News {
        /// Present if time is to stand there.
        turning_point: Option<TurningPoint>,
        catch_up: Option<CatchUpStage>,
    },
    /// A request leaves its client, and takes no time in the run.
    InstantRequest,
    OfRequest(RequestBeat),
    /// A deciding message has arrived, and the headline stays.
    Arrival,
}

impl Beat {
    /// Plans a frame of `wall` seconds that begins at `from` µs. The present headline needs `unread` more seconds after it.
    pub fn approach(&self, from: f64, wall: f64, unread: f64, heartbeat: f64) -> FramePlan {
        let begins = self.begins.at.0 as f64;
        let end = if unread <= 0.0 {
            FrameLimit::Event(self.begins)
        } else if begins <= from {
            FrameLimit::Stay
        } else {
            FrameLimit::Time(begins.next_down())
        };

        let flights_left: f64 = self.trips.iter().map(|trip| trip.share_left(from)).sum();
        let trip = self.trips.iter().find(|trip| trip.share_left(from) > 0.0);
        let departure = trip.map_or(begins, |trip| trip.sent.0 as f64);
        // The reading time that the flights leave over.
        let spare = unread - FLIGHT_SECONDS_MAX * flights_left;

        if let Some(trip) = trip
            && (departure < from || departure == from && spare <= 0.0)
        {
            let seconds = ((unread + wall) / flights_left).max(FLIGHT_SECONDS_MIN);
            return FramePlan {
                wanted: Some(from + trip.micros() * wall / seconds),
                limit: end.at_most(trip.arrives.0 as f64),
            };
        }

        let limit = if spare <= 0.0 {
            end.at_most(departure)
        } else if departure <= from {
            FrameLimit::Stay
        } else {
            end.at_most(from + (departure - from) * wall / (wall + spare))
        };
        let hurries = matches!(&self.kind, BeatKind::OfRequest(beat) if beat.awaits_heartbeat());
        FramePlan {
            wanted: hurries.then(|| from + heartbeat * wall / HEARTBEAT_WAIT_SECONDS),
            limit,
        }
    }
}
