//! Chooses the playback speed automatically: slow around events that a viewer wants to follow, such
//! as an election, and fast in between.
//!
//! A run is deterministic, so a clone can run ahead and find these events in advance. Each sets a
//! speed for its own time. The speed grows exponentially with the distance from the event, up to
//! that of an idle cluster. A message on a slower or faster link scales its speed, so that it takes
//! the same real time as on a usual link. All speeds are in simulated seconds per real second.

use std::collections::VecDeque;

use flotilla_explain::Run;
use flotilla_raft::{Rule, Span, Term, Time};
use flotilla_simulator::scenario::Advance;
use flotilla_simulator::sim::{
    Happening, LossCause, MessageHead, MessageSummary, OperationStep, World,
};

/// The slowest speed, because the viewer is still learning to read the picture.
const FIRST_ELECTION_SPEED: f64 = 1.0 / 200.0;
const ELECTION_SPEED: f64 = 1.0 / 70.0;
/// For a client's operation on its way through the cluster.
const OPERATION_SPEED: f64 = 1.0 / 60.0;
const LATE_OPERATION_SPEED: f64 = 1.0 / 30.0;
/// An operation that has waited this long counts as late.
const LATE_AFTER: Span = Span::from_millis(100);
/// For an idle cluster: slow enough to see heartbeats.
const CALM_SPEED: f64 = 1.0 / 20.0;
/// For a cluster that waits for a leader or an answer.
const WAITING_SPEED: f64 = 1.0 / 3.0;

/// The speeds above and the spans below are meant for links of this mean latency, in µs.
const USUAL_LATENCY: f64 = 12_500.0;

/// An event's speed applies unchanged this long before and after it, to cover the messages in
/// flight.
const NEAR: Span = Span::from_millis(6);
/// Beyond [`NEAR`], the speed grows by a factor of e over this span.
const FADE: Span = Span::from_millis(8);
/// The scout's lead. An event that is farther away hardly limits the speed.
const LOOK_AHEAD: Span = Span::from_millis(35);
/// Longer frames are divided into steps of this many real seconds, each with its own speed.
const STEP_SECONDS: f64 = 1.0 / 60.0;
/// Limits the factor by which the speed grows in one step, so that no change is sudden.
const SPEED_UP_MAX: f64 = 1.1;
/// Limits the scout's ticks per call. Where events are denser than that, playback is slow anyway.
const SCOUT_TICKS_MAX: usize = 200;

/// A lesson's answer that would take fewer real seconds is played more slowly: see [`Tempo::slowdown`].
const ANSWER_SECONDS: f64 = 8.0;
/// With more, a message would seem to stand still.
const SLOWDOWN_MAX: f64 = 10.0;

/// An event that slows playback down.
#[derive(Clone, Copy, Debug)]
struct SlowSpot {
    at: Time,
    /// The speed for a usual link.
    speed: f64,
    /// The mean latency of its link, in units of [`USUAL_LATENCY`].
    scale: f64,
}

/// Knows the events shortly before and after the playhead, and derives the speed from them.
#[derive(Clone, Debug, Default)]
pub struct Tempo {
    /// A clone of the run that stays [`LOOK_AHEAD`] in front of the playhead.
    scout: Option<Run>,
    slow_spots: VecDeque<SlowSpot>,
    last_speed: Option<f64>,
}

impl Tempo {
    /// Drops the foreseen events. Call this after a user step or a jump in time.
    pub fn forget(&mut self) {
        self.scout = None;
        self.slow_spots.clear();
    }

    /// Returns the simulated time to show `wall` real seconds after `from`. The result and `from`
    /// are in simulated µs. `from` is the time of `run`, or shortly after its last event.
    pub fn pass(&mut self, run: &Run, from: f64, wall: f64) -> f64 {
        let mut at = from;
        let mut left = wall;
        while left > 0.0 {
            let step = left.min(STEP_SECONDS);
            let max_speed = self.last_speed.map_or(f64::MAX, |last| last * SPEED_UP_MAX);
            let speed = self.speed(run, Time(at as u64)).min(max_speed);
            self.last_speed = Some(speed);
            at += step * 1e6 * speed;
            left -= step;
        }
        at
    }

    /// The real seconds that playing from the time of `run` to `until` takes, counted up to `most`.
    pub fn seconds(run: &Run, until: Time, most: f64) -> f64 {
        let mut tempo = Self::default();
        let mut run = run.clone();
        let mut seconds = 0.0;
        let mut at = run.world().now().0 as f64;
        while at < until.0 as f64 && seconds < most {
            at = tempo.pass(&run, at, STEP_SECONDS);
            run.run_to(Time(at as u64));
            seconds += STEP_SECONDS;
        }
        seconds
    }

    /// The factor by which a lesson plays more slowly from the time of `run` to `until`. A learner
    /// needs time to find each vote and copy, and a short answer would be over before that.
    pub fn slowdown(run: &Run, until: Time) -> f64 {
        (ANSWER_SECONDS / Self::seconds(run, until, ANSWER_SECONDS)).clamp(1.0, SLOWDOWN_MAX)
    }

    /// The speed at `at`, in simulated seconds per real second. `at` is the time of `run`, or
    /// shortly after its last event.
    pub(crate) fn speed(&mut self, run: &Run, at: Time) -> f64 {
        self.look_ahead(run, at + LOOK_AHEAD);
        while let Some(spot) = self.slow_spots.front()
            && spot.at + LOOK_AHEAD < at
            && spot.speed_at(at) >= WAITING_SPEED
        {
            self.slow_spots.pop_front();
        }

        let speeds = self.slow_spots.iter().map(|spot| spot.speed_at(at));
        speeds.fold(idle_speed(run.world()), f64::min)
    }

    fn look_ahead(&mut self, run: &Run, until: Time) {
        let scout = self.scout.get_or_insert_with(|| run.clone());
        for _ in 0..SCOUT_TICKS_MAX {
            match scout.advance(until) {
                Advance::Event => {
                    let world = scout.world();
                    self.slow_spots.extend(SlowSpot::of_last_event(world));
                }
                Advance::Script => {}
                Advance::Idle => break,
            }
        }
    }
}

impl SlowSpot {
    fn of_last_event(world: &World) -> Option<Self> {
        let happenings = world.happenings().iter();
        let speeds = happenings.clone();
        let speed = speeds
            .filter_map(|happening| speed_of(happening, world))
            .reduce(f64::min)?;

        let latencies = happenings.filter_map(|happening| match happening {
            Happening::Sent(head) | Happening::Delivered(head) => {
                Some(world.link(head.from, head.to).latency)
            }
            _ => None,
        });
        let shortest = latencies.min_by_key(|latency| latency.high());
        let latency = shortest.unwrap_or_else(|| world.network().latency);
        // Slowing down for the messages inside a region would bring those between regions to a halt.
        let latencies = [latency]
            .into_iter()
            .chain(world.config().regions.nearest());
        let means = latencies.map(|latency| (latency.low() + latency.high()).0 as f64 / 2.0);
        let mean = means.fold(0.0, f64::max);

        Some(Self {
            at: world.now(),
            speed,
            // Without latency, there is no flight to follow.
            scale: if mean > 0.0 {
                mean / USUAL_LATENCY
            } else {
                1.0
            },
        })
    }

    fn speed_at(&self, at: Time) -> f64 {
        let distance = self.at.0.abs_diff(at.0) as f64;
        let beyond = (distance / self.scale - NEAR.as_micros() as f64).max(0.0);
        let usual = self.speed * (beyond / FADE.as_micros() as f64).exp();
        // Next to a very fast link, one step must not jump over the whole flight.
        self.scale * usual.min(self.speed + distance / self.scale / 1e6 / (2.0 * STEP_SECONDS))
    }
}

/// The speed far from any interesting event.
fn idle_speed(world: &World) -> f64 {
    let waits = match world.leader() {
        Some(_) => world.expects_reply(),
        None => !world.has_manual_timeouts(),
    };
    if waits && !world.under_load() {
        WAITING_SPEED
    } else {
        CALM_SPEED
    }
}

/// `None` if the happening does not slow playback down.
fn speed_of(happening: &Happening, world: &World) -> Option<f64> {
    let is_calm = !world.under_load();
    match happening {
        Happening::ElectionTimeout(_) => Some(election_speed(world)),
        Happening::Rule(_, rule) => match rule {
            Rule::BecomeLeader { .. }
            | Rule::StepDown { .. }
            | Rule::QuorumLost { .. }
            | Rule::HigherTerm { .. } => Some(election_speed(world)),
            Rule::LeaderCommit { .. } | Rule::TruncateConflict { .. } => {
                is_calm.then_some(operation_speed(world))
            }
            _ => None,
        },
        Happening::Sent(head) | Happening::Delivered(head) => message_speed(head, world),
        Happening::Lost(head, LossCause::Loss | LossCause::Cut) => {
            message_speed(head, world).or(lost_answer_speed(head, world))
        }
        Happening::Operation { step, .. } => {
            // The proxy's retries show nothing new.
            let is_news = matches!(
                step,
                OperationStep::Asked(_)
                    | OperationStep::Tried { attempt: 1, .. }
                    | OperationStep::Ok
                    | OperationStep::Failed
                    | OperationStep::Unknown
            );
            (is_calm && is_news).then_some(operation_speed(world))
        }
        _ => None,
    }
}

/// The loss of a message slows playback down if an operation may be waiting for it.
fn lost_answer_speed(head: &MessageHead, world: &World) -> Option<f64> {
    let is_awaited = !world.under_load() && world.expects_reply() && !is_late(world);
    let answers = matches!(
        head.says,
        MessageSummary::AppendEntriesReply(_)
            | MessageSummary::ReadIndex
            | MessageSummary::ReadIndexReply(_)
    );
    (is_awaited && answers).then(|| operation_speed(world))
}

/// An election is slowest until the cluster has had its first leader. After a split vote the next
/// attempt is faster, because the viewer has just seen one.
fn election_speed(world: &World) -> f64 {
    let servers = world.servers();
    let term = servers
        .iter()
        .map(|server| server.hard_state().current_term)
        .max()
        .unwrap_or_default();
    let last_led_term = servers
        .iter()
        .map(|server| server.log().last_term())
        .max()
        .unwrap_or_default();

    let attempt = term.0.saturating_sub(last_led_term.0).max(1) as f64;
    if last_led_term == Term::ZERO {
        attempt * FIRST_ELECTION_SPEED
    } else {
        attempt * ELECTION_SPEED
    }
}

fn operation_speed(world: &World) -> f64 {
    if is_late(world) {
        LATE_OPERATION_SPEED
    } else {
        OPERATION_SPEED
    }
}

/// `true` if the newest operation began more than [`LATE_AFTER`] ago.
fn is_late(world: &World) -> bool {
    let newest = world.operations().last();
    newest.is_some_and(|newest| newest.asked + LATE_AFTER < world.now())
}

fn message_speed(head: &MessageHead, world: &World) -> Option<f64> {
    match head.says {
        MessageSummary::RequestVote { .. }
        | MessageSummary::RequestVoteReply { .. }
        | MessageSummary::PreVote { .. }
        | MessageSummary::PreVoteReply { .. }
        | MessageSummary::TimeoutNow => Some(election_speed(world)),
        MessageSummary::InstallSnapshot { .. } if !world.under_load() => {
            Some(operation_speed(world))
        }
        MessageSummary::AppendEntries { entries, .. } if entries > 0 && !world.under_load() => {
            // A leader keeps resending to an unreachable follower: stop slowing down for that.
            let server = world.server(head.to);
            let gets_through =
                server.is_some_and(|server| server.is_up()) && world.carries(head.from, head.to);
            (gets_through || !is_late(world)).then(|| operation_speed(world))
        }
        _ => None,
    }
}
