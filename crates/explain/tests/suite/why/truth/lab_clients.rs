//! The facts about the lab's clients, from the legs that have travelled.

use flotilla_explain::wording::Searcher;
use flotilla_raft::{NodeId, Refusal};
use flotilla_simulator::sim::{ClientLetter, Leg, LegEnd, LegLoad, OperationAnswer};

use super::history::Truth;

pub fn is_of(at: &Truth<'_>, client: ClientLetter, request: u64) -> bool {
    at.world
        .lab_client_of(request)
        .is_some_and(|sender| sender.letter == client)
}

pub fn is_searcher(at: &Truth<'_>, searcher: Searcher, request: u64) -> bool {
    let beside = at.world.trail(request).unwrap().beside;
    is_of(at, searcher.client, request) && searcher.is_proxy == at.world.has_proxy(beside)
}

pub fn proxy_tries(at: &Truth<'_>, server: NodeId, request: u64) -> bool {
    let beside = at.world.trail(request).unwrap().beside;
    let attempts = at.world.attempts(request);
    at.world.has_proxy(beside) && attempts.is_some_and(|attempts| attempts.present == Some(server))
}

/// `true` if such a reply from the server has reached the request's client.
fn has_heard(
    at: &Truth<'_>,
    server: NodeId,
    request: u64,
    fits: impl Fn(&OperationAnswer) -> bool,
) -> bool {
    let mut legs = at.worlds.iter().flat_map(|(world, _)| world.ended_legs());
    legs.any(|leg| {
        at.world.sender_of(leg.operation) == at.world.sender_of(request)
            && leg.from == LegEnd::Node(server)
            && matches!(&leg.load, LegLoad::Answer { answer, .. } if fits(answer))
    })
}

pub fn found_down(at: &Truth<'_>, server: NodeId, request: u64) -> bool {
    has_heard(at, server, request, |answer| {
        matches!(
            answer,
            OperationAnswer::ConnectionRefused | OperationAnswer::ConnectionReset
        )
    })
}

pub fn knew_no_leader(at: &Truth<'_>, server: NodeId, request: u64) -> bool {
    has_heard(at, server, request, |answer| {
        *answer == OperationAnswer::Refused(Refusal::NotLeader { leader: None })
    })
}

pub fn was_pointed(at: &Truth<'_>, server: NodeId, leader: NodeId, request: u64) -> bool {
    has_heard(
        at,
        server,
        request,
        |answer| matches!(*answer, OperationAnswer::Refused(Refusal::NotLeader { leader: Some(to) } | Refusal::HandsOver { to }) if to == leader),
    )
}

pub fn was_cut_off(at: &Truth<'_>, server: NodeId, request: u64) -> bool {
    let beside = at.world.trail(request).unwrap().beside;
    at.worlds.iter().any(|(world, _)| {
        world.server(server).is_some()
            && !(world.delivers(beside, server) && world.delivers(server, beside))
    })
}

/// `true` if any request of the same client has gone to the server.
pub fn has_asked(at: &Truth<'_>, server: NodeId, request: u64) -> bool {
    let mut legs = at
        .worlds
        .iter()
        .flat_map(|(world, _)| world.departed_legs());
    legs.any(|leg| {
        leg.to == LegEnd::Node(server)
            && at.world.sender_of(leg.operation) == at.world.sender_of(request)
    })
}

pub fn has_lost(at: &Truth<'_>, request: u64, fits: impl Fn(&Leg) -> bool) -> bool {
    let mut legs = at.worlds.iter().flat_map(|(world, _)| world.lost_legs());
    legs.any(|(leg, _)| leg.operation == request && fits(leg))
}

pub fn reaches_no_leader(at: &Truth<'_>, request: u64) -> bool {
    let beside = at.world.trail(request).unwrap().beside;
    let leaders = at.those(|server| server.is_leader() && !server.is_paused());
    leaders
        .iter()
        .all(|leader| !at.world.delivers(beside, leader) || !at.world.delivers(leader, beside))
}

/// `true` if the server has sent a result for the last attempt of the request.
pub fn has_replied(at: &Truth<'_>, server: NodeId, request: u64) -> bool {
    let attempt = at.world.operation(request).unwrap().tries;
    let is_result =
        |leg: &Leg| leg.has_result() && leg.attempt == attempt && leg.from == LegEnd::Node(server);
    has_lost(at, request, is_result)
}
