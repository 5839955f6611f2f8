//! Plays a copy of the run a little ahead of the playhead, to find the next beats.

use std::collections::VecDeque;

use flotilla_decision::{Decision, TurningPoint};
use flotilla_explain::answer::WhyQuestion;
use flotilla_explain::narration::Sentence;
use flotilla_explain::wording::Line;
use flotilla_explain::{Explained, Run};
use flotilla_raft::{Span, Time};
use flotilla_simulator::scenario::Advance;
use flotilla_simulator::sim::World;
use flotilla_timeline::Moment;

use super::beat::{Beat, BeatKind};
use super::catching_up::CatchUp;
use super::deciding_flights::PassedEvents;
use super::request_beats::{RequestGoal, departed_result};
use super::turning_point::PastWaits;
use crate::session::clients::requests::has_instant_request;
use crate::session::counters::{self, ToldCounter};
use crate::session::playback::player::{FrameLimit, FramePlan};

/// The copy's least lead. No frame at the automatic speed plays more.
const LEAD_MIN: Span = Span::from_millis(35);
/// Limits the work of one frame where events are dense.
const TICKS_MAX: usize = 200;
/// A request and its reply decide most events.
const DECIDING_TRIPS: usize = 2;

pub(crate) struct LookAhead {
    scout: Run,
    /// The playhead may go up to this time without missing anything.
    clear_until: Time,
    /// The copy stays at the last of these until the playhead arrives.
    coming: VecDeque<Beat>,
    passed: PassedEvents,
    catch_up: Option<CatchUp>,
    /// The replies that have confirmed a leader since the last beat.
    confirmed_read: ToldCounter,
    /// The leg of the reply that the last beat tells, if it takes time.
    told_reply: Option<u64>,
}

impl LookAhead {
    pub(super) fn new(run: &Run) -> Self {
        let mut look_ahead = Self {
            scout: run.clone(),
            clear_until: run.world().now(),
            coming: VecDeque::new(),
            passed: PassedEvents::default(),
            catch_up: None,
            confirmed_read: None,
            told_reply: None,
        };
        // *Step* may have stopped between a commit and its reply.
        if let Some(goal) = RequestGoal::reached(run, None) {
            look_ahead.add_reply(&goal);
        }
        look_ahead
    }

    /// `run` is at the playhead, whose time is `from` µs.
    pub(super) fn advance(&mut self, run: &Run, from: f64, waits: &PastWaits) {
        let until = Time(from as u64) + lead(run.world());
        self.passed.forget_before(Time(from as u64));

        for _ in 0..TICKS_MAX {
            if !self.coming.is_empty() {
                return;
            }

            let earlier = self.scout.world().clone();
            match self.scout.advance(until) {
                Advance::Event => {
                    self.add_beats(&earlier, waits);
                    self.clear_until = self.scout.world().now();
                }
                Advance::Script => {}
                Advance::Idle => {
                    self.clear_until = self.clear_until.max(until);
                    return;
                }
            }
        }
    }

    pub(super) fn has_beat(&self) -> bool {
        !self.coming.is_empty()
    }

    /// Plans a frame of `wall` seconds. The next beat comes only after `unread` more seconds.
    pub(super) fn plan(&self, from: f64, wall: f64, unread: f64) -> FramePlan {
        let heartbeat = self.scout.world().config().raft.heartbeat.0 as f64;
        match self.coming.front() {
            Some(beat) => beat.approach(from, wall, unread, heartbeat),
            None => FrameLimit::Time((self.clear_until.0 as f64).max(from)).into(),
        }
    }

    pub(super) fn take_beat_at(&mut self, playhead: Moment) -> Option<BeatKind> {
        let is_due = |beat: &mut Beat| beat.begins.tick <= playhead.tick;
        Some(self.coming.pop_front_if(is_due)?.kind)
    }

    /// Adds the beats that lead to the copy's last event, or begin with it. Most events have none.
    fn add_beats(&mut self, earlier: &World, waits: &PastWaits) {
        self.passed.note(earlier, &self.scout);
        let confirmed = counters::of_confirmed_read(earlier, self.scout.world());
        self.confirmed_read = confirmed.or(self.confirmed_read);

        let decision = Decision::of(earlier, &self.scout);
        let news = self.last_news(decision.as_ref(), waits);
        let goal = RequestGoal::reached(&self.scout, self.confirmed_read);
        let world = self.scout.world();
        let has_arrived = world
            .ended_legs()
            .iter()
            .any(|leg| Some(leg.id) == self.told_reply);

        let kind = match (news, &goal) {
            _ if has_instant_request(&self.scout) => BeatKind::InstantRequest,
            (Some(news), _) => news,
            (None, Some(RequestGoal::Read(_))) => BeatKind::Arrival,
            (None, _) if has_arrived => BeatKind::Arrival,
            (None, _) => return,
        };

        let count = goal.as_ref().map_or(DECIDING_TRIPS, RequestGoal::trips);
        let mut trips = Vec::new();
        for trip in self.passed.deciding_trips(count) {
            if let Some(beat) = goal.as_ref().and_then(|goal| goal.beat_of(&trip))
                && let Some(begins) = self.passed.departure(&trip)
            {
                self.coming.push_back(Beat {
                    begins,
                    trips: std::mem::take(&mut trips),
                    kind: BeatKind::OfRequest(beat),
                });
            }
            trips.push(trip);
        }
        self.coming.push_back(Beat {
            begins: Moment::of(&self.scout),
            trips,
            kind,
        });

        self.passed.clear();
        self.confirmed_read = None;
        if let Some(goal) = goal {
            self.add_reply(&goal);
        }
    }

    fn add_reply(&mut self, goal: &RequestGoal) {
        let Some(reply) = goal.reply(&self.scout) else {
            return;
        };
        let leg = departed_result(self.scout.world());
        self.told_reply = leg.filter(|leg| leg.sent < leg.arrives).map(|leg| leg.id);
        self.coming.push_back(Beat {
            begins: Moment::of(&self.scout),
            trips: Vec::new(),
            kind: BeatKind::OfRequest(reply),
        });
    }

    /// `None` unless the copy's last event gets the headline.
    fn last_news(&mut self, decision: Option<&Decision>, waits: &PastWaits) -> Option<BeatKind> {
        let run = &self.scout;
        let narration = run.narration();
        let has_sentence = narration.event == run.world().events();
        let is_violation = has_sentence && narration.sentence.is_violation();

        let kinds = || {
            let kinds = decision.into_iter().flat_map(Decision::turning_points);
            kinds.filter(|&kind| waits.allows(kind, run) && !run.world().is_hectic())
        };
        let turning_point = kinds()
            .chain(is_violation.then_some(TurningPoint::Violation))
            .max();

        if kinds().any(|kind| kind == TurningPoint::Mismatch) {
            self.catch_up = decision.map(|decision| CatchUp::new(decision.server));
        }
        let followed = self.catch_up.as_mut().zip(decision);
        let catch_up =
            followed.and_then(|(catch_up, decision)| catch_up.follow(decision, run.world()));

        let is_told =
            turning_point.is_some() || catch_up.is_some() || has_sentence && !is_outdated_soon(run);
        is_told.then_some(BeatKind::News {
            turning_point,
            catch_up,
        })
    }
}

/// The copy must reach the end of two round trips, or of the next heartbeat, before the playhead reaches their start.
fn lead(world: &World) -> Span {
    let messages = world.flights().filter(|flight| !flight.is_held());
    let messages = messages.map(|flight| flight.arrives().since(flight.sent()));
    let legs = world.legs().map(|leg| leg.arrives.since(leg.sent));
    let longest = messages
        .chain(legs)
        .fold(world.slowest_latency().high(), Span::max);
    (world.config().raft.heartbeat + longest * 4).max(LEAD_MIN)
}

/// `true` if another sentence comes in the same instant, or one of the same kind with the same wave of messages. So followers
/// that do the same share one headline. An append is not outdated by its instant: a resumed leader may overwrite that entry next.
/// Nor is a commit, whose reply may have a sentence of its own. That a write still waits is outdated by a commit on its way.
fn is_outdated_soon(run: &Run) -> bool {
    let told = run.narration();
    let tells_wait = matches!(*told.sentence, Sentence::Line(Line::StillWaits(..)));
    let until = if tells_wait {
        told.at + lead(run.world())
    } else {
        told.at + run.world().slowest_latency().high()
    };
    let outlasts_instant = matches!(told.question, Some(WhyQuestion::Append(_)))
        || matches!(
            RequestGoal::reached(run, None),
            Some(RequestGoal::Commit(..))
        );

    let mut scout = run.clone();
    for _ in 0..TICKS_MAX {
        if scout.advance(until) == Advance::Idle {
            break;
        }
        let next = scout.narration();
        if next.event > told.event {
            return next.at == told.at && !outlasts_instant
                || tells_wait && counters::of_commit(scout.world()).is_some()
                || next.sentence.is_like(&told.sentence)
                || next
                    .sentence
                    .servers()
                    .zip(told.sentence.servers())
                    .is_some_and(|(more, fewer)| {
                        more != fewer && fewer.difference(more).is_empty()
                    });
        }
    }
    false
}
