//! The claims of each cause for which election follows election.

use flotilla_raft::Rule;
use flotilla_simulator::explain::wording::ElectionLoopCause;
use flotilla_simulator::sim::{Happening, Probability, Server};

use super::claims::claims_of;
use super::history::{Truth, each, ever};

claims_of!(ElectionLoopCause, ELECTION_LOOPS, fn cause(at) {
    HearsNobody(server) => [has_deposed_leaders(at), each(at.members(server).electorate(), |other| other == server || !at.world.delivers(other, server))],
    Losses => [ever!(at, Happening::Lost(..)), at.all().iter().any(|from| at.all().iter().any(|to| at.world.link(from, to).loss != Probability::NEVER))],
    FarApart(server, others) => [each(others.0, |other| {
        at.world.link(server, other).latency.high() + at.world.link(other, server).latency.high() >= at.server(server).raft().election_timeout.low()
    })],
    LateVotes => [at.all().iter().any(|id| at.all().iter().any(|voter| {
        let way = |from, to| at.world.disk_of(at.server(from)).sync.high() + at.world.link(from, to).latency.high();
        way(id, voter) + way(voter, id) >= at.server(id).clock_rate().true_span(at.server(id).raft().election_timeout.low())
    }))],
    RareHeartbeats => [!at.those(|server| server.clock_rate().true_span(server.raft().election_timeout.low()) <= server.raft().heartbeat).is_empty()],
    Deposer(server) => [has_deposed_leaders(at), ever!(at, Happening::ElectionTimeout(id) if id == server)],
    AlikeTimeouts => [each(at.those(Server::is_up), |id| {
        let timeout = at.server(id).raft().election_timeout;
        timeout.high() <= timeout.low() + at.world.network().latency.high()
    })],
});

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
