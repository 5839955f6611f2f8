//! The moments at which a challenge stands still. Every message is in flight at one of them at least, so the reader can
//! decide the fate of each.

use flotilla_explain::{Explained, Run};
use flotilla_raft::Time;
use flotilla_simulator::scenario::lesson::{Card, Task};
use flotilla_simulator::scenario::{Advance, MAX_DURATION};
use flotilla_simulator::sim::{Flight, World};

use crate::solve;

/// A cluster is at rest if so many instants bring no news, such as the heartbeats of a leader without followers.
const INSTANTS_MAX: usize = 1_000;

/// The run after one *Step*: the script's next action is done, or else the messages now in flight have arrived, or else
/// a timer has sent new ones. `None` if nothing happens until the reader acts.
pub fn stop_after(from: &Run) -> Option<Run> {
    let sent = from.world().messages_sent();
    let legs = from.world().legs().map(|leg| leg.arrives);
    let last_arrival = moving(from.world()).map(Flight::ends_at).chain(legs).max();
    let mut run = from.clone();
    for _ in 0..INSTANTS_MAX {
        if run.advance(Time::ZERO + MAX_DURATION) == Advance::Idle {
            return None;
        }
        let now = run.world().now();
        while run.is_within_step() || run.is_event_due() {
            run.advance(now);
        }
        let next = run.next_time();
        let world = run.world();
        let has_news = match last_arrival {
            Some(last) => now >= last,
            None => world.messages_sent() > sent || run.hops().has_ended(world),
        };
        let would_miss =
            moving(world).any(|flight| flight.id() > sent && Some(flight.ends_at()) == next);
        let is_at_action = run.steps_taken() > from.steps_taken() || next == Some(now);
        if has_news || would_miss || is_at_action || run.reached_goal() != from.reached_goal() {
            return Some(run);
        }
    }
    None
}

fn moving(world: &World) -> impl Iterator<Item = &Flight> {
    world.flights().filter(|flight| !flight.is_held())
}

/// The last stop from `opening` on, up to which all stops fit.
pub fn last_stop(opening: Run, fits: impl Fn(&Run) -> bool) -> Run {
    let mut run = opening;
    while let Some(next) = stop_after(&run).filter(&fits) {
        run = next;
    }
    run
}

/// The number of the reader's actions so far.
pub fn action_count(run: &Run) -> usize {
    let taken = &run.script().steps[..run.steps_taken()];
    taken.iter().filter(|step| step.is_by_user()).count()
}

/// The length of the card's shortest solution. `None` if it has none, or one that acts between two stops, as no reader can.
pub fn fewest_actions(opening: &Run, card: &Card) -> Option<usize> {
    let Task::Do { solution, .. } = &card.task else {
        return None;
    };
    let solution = if card.shortest.is_empty() {
        solution
    } else {
        &card.shortest
    };
    let mut solved = opening.clone();
    solve(&mut solved, solution).ok()?;
    let mut run = opening.clone();
    for step in &solved.script().steps[opening.steps_taken()..] {
        run = last_stop(run, |stop| stop.world().now() <= step.at);
        if run.world().now() < step.at {
            return None;
        }
        run.add_step(step.verb.clone()).ok()?;
        run.run_to(step.at);
    }
    (!solution.is_empty()).then_some(solution.len())
}
