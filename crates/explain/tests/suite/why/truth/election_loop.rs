//! The claims of each cause for which election follows election.

use flotilla_explain::wording::{ElectionLoopCause, LoopCondition};
use flotilla_raft::{NodeId, Rule, RuleChange};
use flotilla_simulator::sim::{ClockRate, Happening, Probability};

use super::claims::claims_of;
use super::facts::has_refused;
use super::history::{Truth, each, ever};
use super::reasons::end;

claims_of!(ElectionLoopCause, ELECTION_LOOPS, fn cause(at) {
    HearsNobody(server) => [has_deposed_leaders(at), each(at.members(server).electorate(), |other| other == server || !at.world.delivers(other, server))],
    Deposer(server) => [has_deposed_leaders(at), ever!(at, Happening::ElectionTimeout(id) if id == server)],
    Starved(server, candidate) => [is_starved(at, server, candidate)],
    Conditions(conditions) => [!conditions.0.is_empty()],
});

claims_of!(LoopCondition, CONDITIONS, fn condition(at) {
    FastClocks => [at.running().iter().any(|id| at.server(id).clock_rate() > ClockRate::TRUE)],
    Losses => [ever!(at, Happening::Lost(..)), at.all().iter().any(|from| at.all().iter().any(|to| at.world.link(from, to).loss != Probability::NEVER))],
    FarApart(server, others) => [each(others.0, |other| {
        at.world.link(server, other).latency.high() + at.world.link(other, server).latency.high() >= at.server(server).raft().election_timeout.low()
    })],
    LateVotes => [at.all().iter().any(|id| at.all().iter().any(|voter| {
        let way = |from, to| at.world.disk_of(at.server(from)).sync.high() + at.world.link(from, to).latency.high();
        way(id, voter) + way(voter, id) >= at.server(id).clock_rate().true_span(at.server(id).raft().election_timeout.low())
    }))],
    RareHeartbeats => [at.running().iter().any(|id| at.running().iter().any(|leader| {
        let server = at.server(id);
        let leader = at.server(leader);
        server.clock_rate().true_span(server.raft().election_timeout.low()) <= leader.clock_rate().true_span(leader.raft().heartbeat)
    }))],
    AlikeTimeouts => [each(at.running(), |id| {
        let clock = at.server(id).clock_rate();
        let timeout = at.server(id).raft().election_timeout;
        clock.true_span(timeout.high()) <= clock.true_span(timeout.low()) + at.world.slowest_latency().high()
    })],
});

pub fn is_starved(at: &Truth<'_>, server: NodeId, candidate: NodeId) -> bool {
    at.has_change(RuleChange::RefusalResetsTimer)
        && end(at.server(server).log()) > end(at.server(candidate).log())
        && has_refused(at, server, candidate)
}

pub fn has_troubled_terms(at: &Truth<'_>) -> bool {
    let timeouts = at
        .happenings()
        .filter(|(_, happening)| matches!(happening, Happening::ElectionTimeout(_)));
    timeouts.count() > 3
}

fn has_deposed_leaders(at: &Truth<'_>) -> bool {
    let falls = at
        .happenings()
        .filter(|(_, happening)| matches!(happening, Happening::Rule(_, Rule::StepDown { .. })));
    falls.count() > 1
}
