//! Finds the stops of *Step* and ‹, and the speed between two of them.

use flotilla_course::challenge::{last_stop, stop_after};
use flotilla_decision::Decisions;
use flotilla_explain::{Explained, Run};
use flotilla_raft::{Span, Time};
use flotilla_simulator::scenario::Advance;
use flotilla_simulator::sim::Happening;
use flotilla_timeline::{Moment, Timeline};

use crate::race::fallen_sender;
use crate::session::controls::StopSource;
use crate::session::view::Remark;

/// The wall time in which a message of the usual latency arrives.
const HOP_SECONDS: f64 = 0.6;
/// A long wait before a hop shrinks by this factor in each wall second.
const HURRY: f64 = 8.0;
/// A cluster is at rest if nothing changes in so many election timeouts, or in so many ticks.
const REST_TIMEOUTS: u64 = 20;
const TICKS_MAX: usize = 20_000;

/// Simulated µs per second under a caption. The eye can follow a message of 10 ms.
const CAPTION_SPEED: f64 = 1e6 / 60.0;
/// The shortest and the longest wall time between two events of a caption.
const EVENT_SECONDS_MIN: f64 = 0.25;
const EVENT_SECONDS_MAX: f64 = 1.2;
/// A caption with more events takes no longer than one with this many.
const CAPTION_EVENTS_MAX: f64 = 10.0;

impl StopSource {
    /// The next stop, and a remark if nothing new happens by then. A hop of the `twin` is a stop, too.
    pub(crate) fn next(&self, run: &Run, twin: Option<&Run>) -> (Option<Moment>, Option<Remark>) {
        let stop = match self {
            Self::Hops => {
                let of_twin = twin.and_then(next_hop).map(|hop| moment_at(run, hop.at));
                next_hop(run).into_iter().chain(of_twin).min()
            }
            Self::Messages => stop_after(run).as_ref().map(Moment::of),
            Self::Captions(captions) => {
                let next = caption_stops(captions).find(|&at| at > run.world().now());
                return (next.map(|at| moment_at(run, at)), None);
            }
        };

        if stop.is_some() {
            (stop, None)
        } else if *self == Self::Hops
            && let Some(beat) = next_heartbeat(run)
        {
            (Some(beat), Some(Remark::AtRest))
        } else {
            (None, Some(Remark::NothingMoves))
        }
    }

    /// The time in µs that a step to `end` reaches `wall` seconds after `from`.
    pub(crate) fn advance(&self, run: &Run, from: f64, end: Time, wall: f64) -> f64 {
        if let Self::Captions(captions) = self {
            return advance_under_caption(captions, from, wall);
        }
        let world = run.world();
        let arriving = world.flights().find(|flight| flight.ends_at() == end);
        let link = arriving.map_or(world.network(), |flight| {
            world.usual_link(flight.message().from, flight.message().to)
        });
        let latency = link.latency.high().max(Span::from_millis(1));
        let way = latency.as_micros() as f64;
        let wait = (end.0 as f64 - from - way).max(0.0);
        from + (way / HOP_SECONDS + HURRY * wait) * wall
    }
}

pub(crate) fn caption_stops(captions: &[Vec<Time>]) -> impl DoubleEndedIterator<Item = Time> {
    captions.iter().filter_map(|times| times.last().copied())
}

/// Gives each event of a caption about the same wall time.
fn advance_under_caption(captions: &[Vec<Time>], from: f64, wall: f64) -> f64 {
    let mut previous = 0.0;
    for times in captions {
        let haste = (CAPTION_EVENTS_MAX / times.len() as f64).min(1.0);
        for next in times.iter().map(|time| time.0 as f64) {
            if next > from {
                let span = next - previous;
                let seconds =
                    (span / CAPTION_SPEED).clamp(EVENT_SECONDS_MIN, EVENT_SECONDS_MAX) * haste;
                return next.min(from + span * wall / seconds);
            }
            previous = next;
        }
    }
    from
}

/// The run at the last stop of [`StopSource::Messages`] before the playhead, up to which all stops fit.
pub(crate) fn earlier_message_stop(
    timeline: &Timeline,
    opens: Moment,
    fits: impl Fn(&Run) -> bool,
) -> Run {
    let mut opening = timeline.start();
    for _ in 0..opens.tick {
        opening.advance(opens.at);
    }
    opening.rest_until(opens.at);

    let now = timeline.run().ticks();
    last_stop(opening, |stop| stop.ticks() < now && fits(stop))
}

/// The moment after all events up to this time.
fn moment_at(run: &Run, at: Time) -> Moment {
    let mut scout = run.clone();
    scout.extend();
    scout.run_to(at);
    Moment::of(&scout)
}

/// The moment just after the last messages of a fallen leader have arrived. Right at an arrival, the page would tell it.
pub(crate) fn after_last_messages(run: &Run) -> Option<Moment> {
    fallen_sender(run.world())?;
    let arrival = next_moment(run, |run| fallen_sender(run.world()).is_none())?;
    Some(moment_at(run, arrival.at + Span(1)))
}

fn next_hop(run: &Run) -> Option<Moment> {
    next_moment(run, |run| run.hops().has_ended(run.world()))
}

/// The moment at which the replies to the next heartbeat have arrived, or the heartbeat after it leaves.
fn next_heartbeat(run: &Run) -> Option<Moment> {
    let mut beats = 0;
    next_moment(run, |run| {
        let world = run.world();
        beats += usize::from(matches!(
            world.happenings().first(),
            Some(Happening::HeartbeatTimeout(_))
        ));
        beats > 1 || beats == 1 && world.flights().next().is_none()
    })
}

/// The decisions after this moment, as far as *Step* looks ahead.
pub(crate) fn coming_decisions(run: Run) -> Decisions {
    let last_event = run.world().events() + TICKS_MAX as u64;
    let until = horizon(&run);
    Decisions::after(run, last_event, until)
}

/// If nothing has changed by this time, the cluster is at rest.
fn horizon(run: &Run) -> Time {
    let world = run.world();
    let next_step = run
        .script()
        .steps
        .get(run.steps_taken())
        .map(|step| step.at);
    let arrivals = world
        .flights()
        .filter(|flight| !flight.is_held())
        .map(|flight| flight.arrives());
    let planned = arrivals.chain(next_step).fold(world.now(), Time::max);
    let timeout = world
        .servers()
        .iter()
        .map(|server| server.raft().election_timeout.high())
        .fold(Span::ZERO, Span::max);
    planned + timeout * REST_TIMEOUTS
}

/// The first event of a copy of the run after which `is_there`.
fn next_moment(run: &Run, mut is_there: impl FnMut(&Run) -> bool) -> Option<Moment> {
    let until = horizon(run);
    let mut scout = run.clone();
    scout.extend();
    for _ in 0..TICKS_MAX {
        match scout.advance(until) {
            Advance::Event if is_there(&scout) => return Some(Moment::of(&scout)),
            Advance::Event | Advance::Script => {}
            Advance::Idle => break,
        }
    }
    None
}
