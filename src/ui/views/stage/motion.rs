//! The motions that lead from one scene to the next. They run on the wall clock, so they last
//! equally long at every speed. Without any motion, the stage shows a scene as it is: that is the
//! picture after a jump, with reduced motion, and in a saved file.

use flotilla_app::session::view::{
    FlightContent, FlightView, Label, RequestSender, RoleView, Scene, SceneServer,
};
use flotilla_raft::{NodeId, Term, Time};
use flotilla_simulator::sim::LegEnd;
use flotilla_simulator::sim::kv::Operation;

use super::layout::Layout;
use crate::ui::widgets::hooks::FrameRequest;
use crate::ui::widgets::point::Point;

// Durations in seconds.
const REFILL: f64 = 0.25;
const COUNT: f64 = 0.3;
const CHANGE: f64 = 0.4;
const SPREAD: f64 = 0.5;
const BREAK: f64 = 0.8;
const FALL: f64 = 1.0;
/// An instant request must arrive before its refusal is back.
const PRESS: f64 = 0.25;

/// More messages that break at once could not be told apart, and would slow the frame.
const BREAKS_MAX: usize = 16;

/// The subject of a motion. Each subject has one motion at most.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) enum Mover {
    /// The servers glide to their groups, and the rivers come or go.
    Seats,
    Role(NodeId),
    /// A former leader's star slides off.
    Star(NodeId),
    /// A new leader's lines grow.
    Lines(NodeId),
    Timer(NodeId),
    /// The reply of the second server drops into the counter of the first.
    Counted(NodeId, NodeId),
    /// A ring runs out from a server whose log has grown, while the entry slides into its row.
    Ring(NodeId),
    /// The message with this number breaks.
    Break(u64),
    /// The request with this number travels to its server. In the run, that takes no time.
    Request(u64),
}

/// The state from which a motion starts.
#[derive(Clone, Debug)]
pub(super) enum MotionOrigin {
    None,
    Number(f64),
    Role(RoleView, Term),
    Layout(Box<Layout>),
    /// A message, and the part of its way that it covered.
    Flight(FlightView, f64),
    Request(FlightView),
}

struct Motion {
    mover: Mover,
    origin: MotionOrigin,
    /// Negative while the motion waits for another one.
    age: f64,
    duration: f64,
}

#[derive(Default)]
pub(super) struct Motions {
    all: Vec<Motion>,
    /// The lost messages of the scene that have reached the place where they break.
    broken: Vec<u64>,
}

/// Starts fast and ends slowly.
pub(super) fn ease(progress: f64) -> f64 {
    let rest = 1.0 - progress.clamp(0.0, 1.0);
    1.0 - rest * rest * rest
}

impl Motions {
    /// Heartbeats refill timers and break in rivers all the time, so these motions get no more frames than they.
    pub fn next_frame(&self) -> FrameRequest {
        let wish = |motion: &Motion| match &motion.origin {
            _ if matches!(motion.mover, Mover::Timer(_)) => FrameRequest::HEARTBEATS,
            MotionOrigin::Flight(flight, _) if flight.is_routine => FrameRequest::HEARTBEATS,
            _ => FrameRequest::Frame,
        };
        self.all
            .iter()
            .map(wish)
            .fold(FrameRequest::Rest, FrameRequest::min)
    }

    pub fn finish(&mut self) {
        self.all.clear();
    }

    pub fn advance(&mut self, seconds: f64) {
        self.all.retain_mut(|motion| {
            motion.age += seconds;
            motion.age < motion.duration
        });
    }

    /// Returns every motion with its linear progress, which is 0 while it waits.
    pub fn iter(&self) -> impl Iterator<Item = (Mover, &MotionOrigin, f64)> {
        let progress = |motion: &Motion| (motion.age / motion.duration).max(0.0);
        self.all
            .iter()
            .map(move |motion| (motion.mover, &motion.origin, progress(motion)))
    }

    pub fn get(&self, mover: Mover) -> Option<(&MotionOrigin, f64)> {
        let (_, origin, progress) = self.iter().find(|motion| motion.0 == mover)?;
        Some((origin, progress))
    }

    /// Returns the eased progress; 1 if the subject rests.
    pub fn eased(&self, mover: Mover) -> f64 {
        self.get(mover).map_or(1.0, |(_, progress)| ease(progress))
    }

    /// Returns a number on its way from the origin of its motion to `goal`.
    pub fn towards(&self, mover: Mover, goal: f64) -> f64 {
        match self.get(mover) {
            Some((MotionOrigin::Number(from), progress)) => from + (goal - from) * ease(progress),
            _ => goal,
        }
    }

    /// Returns the size of a disc: 0 for a follower, 1 for a leader.
    pub fn size(&self, server: &SceneServer) -> f64 {
        let size = |role| f64::from(role == RoleView::Leader);
        let goal = size(server.node.role);
        match self.get(Mover::Role(server.node.id)) {
            Some((&MotionOrigin::Role(was, _), progress)) => {
                size(was) + (goal - size(was)) * ease(progress)
            }
            _ => goal,
        }
    }

    /// A winner looks like a candidate until its last vote has landed.
    pub fn role(&self, server: &SceneServer) -> RoleView {
        match self.get(Mover::Role(server.node.id)) {
            Some((&MotionOrigin::Role(before, _), 0.0)) => before,
            _ => server.node.role,
        }
    }

    /// Returns the layout with the servers on their way to their seats, while they glide.
    pub fn gliding(&self, goal: &Layout) -> Option<Layout> {
        let (MotionOrigin::Layout(from), progress) = self.get(Mover::Seats)? else {
            return None;
        };
        // Each server bows to its right, so that two can pass each other.
        let part = ease(progress);
        let bow = 0.64 * ease(progress) * (1.0 - ease(progress));
        let glide = |(from, &to): (&Point, &Point)| {
            from.towards(to, part)
                .along(from.direction(to), 0.0, bow * from.distance(to))
        };
        Some(goal.reseated(from.seats.iter().zip(&goal.seats).map(glide).collect()))
    }

    fn start(&mut self, mover: Mover, origin: MotionOrigin, duration: f64) {
        self.start_after(0.0, mover, origin, duration);
    }

    fn start_after(&mut self, delay: f64, mover: Mover, origin: MotionOrigin, duration: f64) {
        self.stop(mover);
        self.all.push(Motion {
            mover,
            origin,
            age: -delay,
            duration,
        });
    }

    fn stop(&mut self, mover: Mover) {
        self.all.retain(|motion| motion.mover != mover);
    }

    /// The groups have changed, and `before` was the layout until now.
    pub fn regroup(&mut self, before: &Layout) {
        let from = self.gliding(before).unwrap_or_else(|| before.clone());
        self.start(Mover::Seats, MotionOrigin::Layout(Box::new(from)), SPREAD);
    }

    /// Breaks the lost messages that have reached their end, which `ends` gives as parts of their ways.
    pub fn break_lost(&mut self, scene: &Scene, ends: &[f64]) {
        let before = std::mem::take(&mut self.broken);
        for (flight, &end) in scene.lost.iter().map(|lost| &lost.flight).zip(ends) {
            if before.contains(&flight.id) {
                self.broken.push(flight.id);
            } else if flight.progress(scene.now) >= end {
                self.broken.push(flight.id);
                // One break at a time for each sender and receiver, or they would pile up.
                let breaking = self.iter().filter_map(|(_, origin, _)| match origin {
                    MotionOrigin::Flight(other, _) => Some((other.from, other.to)),
                    _ => None,
                });
                let breaking = Vec::from_iter(breaking);
                if breaking.len() < BREAKS_MAX && !breaking.contains(&(flight.from, flight.to)) {
                    let origin = MotionOrigin::Flight(flight.clone(), end);
                    self.start(Mover::Break(flight.id), origin, BREAK);
                }
            }
        }
    }

    pub fn has_broken(&self, message: u64) -> bool {
        self.broken.contains(&message)
    }

    /// Starts a motion for each difference between two scenes.
    pub fn follow(&mut self, before: &Scene, scene: &Scene) {
        self.follow_requests(before, scene);
        for (old, server) in before.servers.iter().zip(&scene.servers) {
            if let Some(rest) = old.timer_rest(before.now)
                && server
                    .timer
                    .is_some_and(|(since, _)| Some(since) != old.timer.map(|(since, _)| since))
            {
                let timer = Mover::Timer(server.node.id);
                let from = self.towards(timer, rest);
                self.start(timer, MotionOrigin::Number(from), REFILL);
            }

            self.follow_role(old, server);
            self.follow_counter(old, server);
            if server.last_index > old.last_index && !scene.is_under_load {
                self.start(Mover::Ring(server.node.id), MotionOrigin::None, SPREAD);
            }
        }
    }

    fn follow_requests(&mut self, before: &Scene, scene: &Scene) {
        // At the automatic speed, the scene itself shows a request on its way.
        if before.travelled.or(scene.travelled).is_some() {
            return;
        }
        let Some((before, client)) = before.client.as_ref().zip(scene.client.as_ref()) else {
            return;
        };

        for request in &client.requests {
            let record = &request.record;
            let number = record.number;
            let position = before
                .requests
                .binary_search_by_key(&number, |request| request.record.number);
            let tries = position.map_or(0, |index| before.requests[index].record.tries);

            let is_flying = |flight: &FlightView| {
                flight.from == LegEnd::Client && flight.selection().operation() == Some(number)
            };
            let (is_instant, duration) = match request.sender {
                RequestSender::Client(..) => (
                    position.is_err() && !scene.flights.iter().any(is_flying),
                    PRESS,
                ),
                RequestSender::AtServer(_) | RequestSender::Anywhere => {
                    (tries == 0 || !record.operation.is_read(), SPREAD)
                }
            };
            if let Some(server) = record.asked_of
                && record.tries > tries
                && is_instant
            {
                let flight = request_flight(number, &record.operation, server);
                self.start(
                    Mover::Request(number),
                    MotionOrigin::Request(flight),
                    duration,
                );
            }
        }
    }

    fn follow_role(&mut self, before: &SceneServer, server: &SceneServer) {
        let id = server.node.id;
        let was = before.node.role;
        let is = server.node.role;
        let is_same = std::mem::discriminant(&was) == std::mem::discriminant(&is);
        if is_same && before.node.term == server.node.term {
            return;
        }

        let origin = MotionOrigin::Role(was, before.node.term);
        if is == RoleView::Leader {
            // The last vote lands first.
            self.start_after(COUNT, Mover::Role(id), origin, CHANGE);
            self.start_after(COUNT, Mover::Lines(id), MotionOrigin::None, SPREAD);
        } else if was == RoleView::Leader {
            self.start(Mover::Role(id), origin, FALL);
            self.start(Mover::Star(id), MotionOrigin::None, FALL);
        } else {
            self.start(Mover::Role(id), origin, CHANGE);
        }
    }

    fn follow_counter(&mut self, before: &SceneServer, server: &SceneServer) {
        let id = server.node.id;
        if let Some((old, new)) = before.counter.zip(server.counter)
            && (old.of, before.node.term) == (new.of, server.node.term)
        {
            let arrived = new.quorums.counted.difference(old.quorums.counted);
            for sender in arrived.iter().filter(|&sender| sender != id) {
                self.start(Mover::Counted(id, sender), MotionOrigin::None, COUNT);
            }
        }
    }
}

/// A flight for a request that reaches its server at once in the run.
fn request_flight(number: u64, operation: &Operation, server: NodeId) -> FlightView {
    FlightView {
        is_held: false,
        is_unsent: false,
        resting_place: None,
        id: number,
        from: LegEnd::Client,
        to: LegEnd::Node(server),
        kind: None,
        term: Term::ZERO,
        content: FlightContent::Operation {
            number,
            label: Label::of_operation(operation),
            answer: None,
            reply: None,
        },
        is_routine: false,
        sent: Time::ZERO,
        arrives: Time::ZERO,
    }
}

#[cfg(test)]
mod tests {
    use flotilla_app::session::Session;
    use flotilla_app::session::act::Act;
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;

    const STORY: &str = r#"
title = "An election, a write, and a write that is removed"
nodes = 3
step = [
    { at = "10ms", timeout = "S1" },
    { at = "100ms", put = { key = "x", value = "1", node = "S1" } },
    { at = "200ms", isolate = "S1" },
    { put = { key = "y", value = "2", node = "S1" } },
    { at = "300ms", timeout = "S2" },
    { at = "500ms", heal = true },
]
"#;

    #[test]
    fn animates_votes_entries_and_a_step_down() {
        let session = Session::new(crate::ui::widgets::hooks::CLOCK);
        let story = flotilla_simulator::scenario::parse(STORY).unwrap();
        session.act(Act::Open(story.into())).unwrap();
        let (leader, mut before, mut seen) =
            (NodeId::from_index(0), session.scene(None), Vec::new());
        while before.now < 700_000.0 {
            session.act(Act::NextEvent).unwrap();
            let (scene, mut motions) = (session.scene(Some(&before)), Motions::default());
            assert!(scene.jump_id == before.jump_id, "a step is no jump");
            motions.follow(&before, &scene);
            seen.extend(motions.iter().map(|(mover, ..)| mover));
            before = scene;
        }
        let story = [
            Mover::Lines(leader),
            Mover::Ring(NodeId::from_index(1)),
            Mover::Star(leader),
        ];
        let firsts = story.map(|mover| seen.iter().position(|seen| *seen == mover));
        assert!(firsts[0].is_some() && firsts.is_sorted(), "{firsts:?}");
        let is_counted = |mover: &Mover| matches!(*mover, Mover::Counted(by, _) if by == leader);
        assert!(seen[..firsts[1].unwrap()].iter().any(is_counted));
        session.act(Act::PreviousEvent).unwrap();
        assert!(session.scene(None).jump_id != before.jump_id);
    }
}
