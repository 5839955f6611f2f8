//! Decides where messages are drawn while time stands: at their sender if they have not left it, or else on their link.

use flotilla_explain::Run;
use flotilla_raft::Time;
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::sim::{LegEnd, Server};

use crate::session::controls::StopSource;
use crate::session::playback::Playback;
use crate::session::playback::player::PlayState;
use crate::session::view::{FlightView, Scene};

pub(crate) fn place_resting_flights(scene: &mut Scene, playback: &Playback) {
    let run = playback.run();
    let now = run.world().now();
    let is_standing = !playback.player.is_moving();
    let has_unsent = playback.origin.recorded.is_none()
        && playback.controls.shows_unsent(run)
        && !is_before_old_crash(run);

    // Tags show what an action has done, and what a challenge offers. At every stop of *Step*, they would crowd the ring.
    let last_step = run.script().steps[..run.steps_taken()].last();
    scene.has_tags = playback.controls.stops == StopSource::Messages
        || last_step.is_some_and(|step| step.at == now);

    if playback.controls.stops == StopSource::Messages {
        let sent_before = match playback.player.state() {
            _ if !has_unsent => Time(u64::MAX),
            PlayState::Standing => now,
            PlayState::Stepping { from, .. } => from,
            PlayState::Playing => Time::ZERO,
        };
        spread_on_links(scene, sent_before);
    }

    for flight in &mut scene.flights {
        if has_unsent
            && is_standing
            && flight.kind.is_some()
            && flight.sent == now
            && let LegEnd::Node(sender) = flight.from
            && run.world().server(sender).is_some_and(Server::is_up)
        {
            flight.is_unsent = true;
            flight.resting_place = Some(0.0);
        }
    }

    // The messages that a crash has taken stay in view until time passes.
    for lost in &mut scene.lost {
        if lost.flight.is_unsent {
            lost.flight.is_unsent = is_standing && lost.at == now;
            lost.flight.resting_place = lost.flight.is_unsent.then_some(0.0);
        }
    }
}

/// `true` if the script is about to `crash` a server. That verb lets the messages of this instant leave.
fn is_before_old_crash(run: &Run) -> bool {
    run.script().steps[run.steps_taken()..]
        .iter()
        .take_while(|step| step.at == run.world().now())
        .any(|step| matches!(step.verb, Verb::Crash(_)))
}

fn spread_on_links(scene: &mut Scene, sent_before: Time) {
    let is_on_link =
        |flight: &FlightView| flight.sent < sent_before || flight.is_held || flight.kind.is_none();
    scene.flights.sort_by_key(|flight| flight.id);
    let mut on_links = scene.flights.clone();
    on_links.retain(is_on_link);

    for flight in &mut scene.flights {
        if is_on_link(flight) {
            flight.resting_place = Some(resting_place(flight, &on_links));
        }
    }
    for lost in &mut scene.lost {
        if is_on_link(&lost.flight) {
            lost.flight.resting_place = Some(0.5);
        }
    }
}

/// Spreads the messages between two servers evenly, so that each can be pressed. The newest is nearest to its sender.
fn resting_place(flight: &FlightView, all: &[FlightView]) -> f64 {
    let same_way = all
        .iter()
        .filter(|other| other.from == flight.from && other.to == flight.to);
    let oncoming = all
        .iter()
        .filter(|other| other.from == flight.to && other.to == flight.from);

    let newer = same_way
        .clone()
        .filter(|other| other.id > flight.id)
        .count();
    let count = same_way.count() + oncoming.count();
    (newer as f64 + 0.5) / count as f64
}
