//! Makes the views of the user's requests.

use flotilla_explain::Run;
use flotilla_explain::facts::{Holdup, MissingResult, is_searching};
use flotilla_simulator::sim::{LegEnd, SearchWait, Sender, World};

use crate::session::view::{RequestFlaw, RequestSender, RequestView};

/// The open requests and the latest ones that have ended, in the order of the presses. Without `has_places`, a request
/// to a named server comes from anywhere.
pub(crate) fn all(run: &Run, has_places: bool) -> Vec<RequestView> {
    let numbers = run.world().requests();
    let mut requests =
        Vec::from_iter(numbers.filter_map(|number| request_view(run, number, has_places)));
    requests.sort_by_key(|request| request.record.number);
    requests
}

fn request_view(run: &Run, number: u64, has_places: bool) -> Option<RequestView> {
    let world = run.world();
    let record = world.operation(number)?;
    let state = world.request_state(number);
    let trail = world.trail(number);
    let client = world.lab_client_of(number);

    let sender = match (world.sender(number)?, world.named_server_of(number)) {
        (Sender::Beside(server, letter), _) => RequestSender::Client(server, letter),
        (_, Some(server)) if has_places => RequestSender::AtServer(server),
        (Sender::Lesson { .. } | Sender::Proxy(_) | Sender::Direct(..), _) => {
            RequestSender::Anywhere
        }
    };
    let connecting = match client.and_then(|client| client.wait(number)) {
        Some((SearchWait::Connecting(server), _)) => Some(server),
        _ => None,
    };

    Some(RequestView {
        record: record.clone(),
        sender,
        pressed: trail.map(|trail| trail.pressed.0),
        state,
        held_at: Holdup::of(number, world).and_then(Holdup::server),
        connecting,
        is_at_first_attempt: record.tries <= 1
            && trail.is_none_or(|trail| trail.findings.is_empty()),
        is_travelling: world.is_travelling(number),
        is_searching: is_searching(number, world),
        missing: MissingResult::of(record, world),
        is_stuck: world.is_stuck(number) && may_retry(sender, world),
        has_lost_leg: world.lost_leg_of(number).is_some(),
        was_already_saved: trail.is_some_and(|trail| trail.was_already_saved),
        flaw: RequestFlaw::of(run, number),
    })
}

/// The retry of somebody at a server goes straight to the leader, and must not cross a river.
fn may_retry(sender: RequestSender, world: &World) -> bool {
    match sender {
        RequestSender::AtServer(server) => world
            .leader()
            .is_some_and(|leader| world.connects(server, leader)),
        RequestSender::Client(..) | RequestSender::Anywhere => true,
    }
}

/// `true` if a new request has just left for a server without any latency, and no further step is due in this instant.
pub(crate) fn has_instant_request(run: &Run) -> bool {
    let world = run.world();
    let next_step = run.script().steps.get(run.steps_taken());
    let mut legs = world.departed_legs();
    let has_left = legs.any(|leg| {
        let is_new = |number| {
            let record = world.operation(number);
            record.is_some_and(|record| record.asked == world.now() && record.tries <= 1)
        };
        matches!(leg.to, LegEnd::Node(_)) && leg.arrives == world.now() && is_new(leg.operation)
    });
    has_left && !world.is_hectic() && next_step.is_none_or(|step| step.at > world.now())
}
