//! The claims of each headline for a cluster at rest.

use flotilla_explain::narration::Situation;
use flotilla_raft::{NodeId, NodeSet, Refusal};
use flotilla_simulator::sim::{
    Happening, OperationStep, Outcome, Probability, RequestState, Server,
};

use super::claims::claims_of;
use super::history::{Truth, each};
use super::lab_clients;
use super::reasons::{end, has_timely_majority};

claims_of!(Situation, SITUATIONS, fn situation(at) {
    Leads(leader) => [leads(at, leader)],
    LeadsAlone(leader) => [agree(at, leader, leader.into()), at.members(leader).is_quorum(leader.into())],
    AllAgree(leader, count) => [agree(at, leader, at.all()), count == at.all().len()],
    SomeAgree(leader, servers) => [agree(at, leader, servers.0)],
    AwaitsWrite(leader) => [leads(at, leader), at.server(leader).log().last_term() < at.term(leader)],
    OldLeaders(leader, others) => [leads(at, leader), each(others.0, |id| at.server(id).is_leader() && at.term(id) < at.term(leader) && at.reaches_too_few(id))],
    Unanswered(leader, _, write, request) => [leads(at, leader), is_open(at, &write, request), lab_clients::has_lost(at, request, |_| true)],
    OutcomeUnknown(leader, _, write, request) => [
        leads(at, leader),
        is_open(at, &write, request),
        matches!(last_step(at, request), Some(OperationStep::Refused(_, Refusal::Deposed) | OperationStep::ConnectionReset(_))),
    ],
    NoResults(leader, count, _) => [leads(at, leader), count >= 2, count == writes_without_result(at)],
    Unreached(leader, searcher, request) => [leads(at, leader), lab_clients::is_searcher(at, searcher, request), !at.world.connects(at.world.trail(request).unwrap().beside, leader)],
    Down(leader, servers) => [leads(at, leader), each(servers.0, |id| at.is_down(id))],
    Paused(leader, servers) => [leads(at, leader), each(servers.0, |id| at.server(id).is_paused())],
    CutOff(leader, servers) => [leads(at, leader), each(servers.0, |id| !at.world.delivers(leader, id) && !at.world.delivers(id, leader))],
    Deaf(leader, servers) => [leads(at, leader), each(servers.0, |id| !at.world.delivers(leader, id))],
    Mute(leader, servers) => [leads(at, leader), each(servers.0, |id| at.world.carries(leader, id) && !at.world.delivers(id, leader))],
    Hung(leader, servers) => [leads(at, leader), each(servers.0, |id| at.server(id).disk_hangs())],
    Lossy(leader, servers) => [leads(at, leader), each(servers.0, |id| {
        [at.world.link(leader, id), at.world.link(id, leader)].iter().any(|link| 2 * link.loss.numerator() >= Probability::ONE)
    })],
    Unsettled(_) => [super::election_loop::has_troubled_terms(at)],
    Stranded(leader, share) => [at.server(leader).is_leader(), !share.0.is_quorum(), share.0.nodes() == at.team(leader).intersection(share.0.of().electorate())],
    AllDown => [each(at.all(), |id| at.is_down(id))],
    NoVoterRuns => [!at.can_decide(), at.all().iter().any(|id| at.members(id).electorate().intersection(at.running()).is_empty())],
    TooFewRun(share, count) => [!at.can_decide(), count == at.running().intersection(share.0.of().electorate()).len(), !share.0.is_quorum()],
    DisksHang => [!at.can_decide(), !at.those(Server::disk_hangs).is_empty()],
    OutOfReach => [!at.can_decide()],
    TooSlow => [at.running().iter().all(|id| !at.server(id).node().unwrap().may_campaign() || !has_timely_majority(at, id))],
    Outdated => [at.running().iter().any(|id| at.running().iter().any(|other| end(at.server(id).log()) < end(at.server(other).log())))],
});

fn leads(at: &Truth<'_>, leader: NodeId) -> bool {
    at.server(leader).is_leader()
        && !at.is_outdated(leader)
        && at.members(leader).is_quorum(at.team(leader))
}

fn agree(at: &Truth<'_>, leader: NodeId, servers: NodeSet) -> bool {
    leads(at, leader)
        && each(servers, |id| {
            end(at.server(id).log()) == end(at.server(leader).log())
        })
}

fn is_open(at: &Truth<'_>, write: &str, request: u64) -> bool {
    at.is_operation(write, |record| {
        record.number == request && record.outcome == Outcome::Pending
    })
}

/// The pending writes whose last attempts are over: a server has given them up, or the network has lost a message.
fn writes_without_result(at: &Truth<'_>) -> usize {
    let records = at
        .world
        .requests()
        .filter_map(|number| at.world.operation(number));
    let pending =
        records.filter(|record| !record.operation.is_read() && record.outcome == Outcome::Pending);
    pending
        .filter(|write| {
            at.world.request_state(write.number) == Some(RequestState::Unknown)
                || at.world.lost_leg_of(write.number).is_some()
        })
        .count()
}

fn last_step(at: &Truth<'_>, request: u64) -> Option<OperationStep> {
    let mut newest_first = at.past().flat_map(|world| world.happenings().iter().rev());
    newest_first.find_map(|happening| match *happening {
        Happening::Operation { number, step } if number == request => Some(step),
        _ => None,
    })
}
