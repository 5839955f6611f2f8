//! The claims of the sentences about a violation.

use flotilla_explain::narration::BrokenAssumption;
use flotilla_explain::wording::Damage;
use flotilla_raft::NodeId;
use flotilla_simulator::check::Linearizability;
use flotilla_simulator::sim::{ClockRate, Happening, Outcome, ReadMode};

use super::claims::claims_of;
use super::history::{Truth, each, ever, now};

claims_of!(Damage, DAMAGES, fn damage(at) {
    Found(detail) => [at.run.monitor().violations().iter().any(|violation| violation.detail == *detail.0)],
    WrongResult(_, number) => [matches!(at.run.monitor().linearizability(), Linearizability::Broken(broken) if broken.operation == number)],
    StaleValue(server, value, write, number) => [is_stale(at, server, &value, &write, number)],
    StaleNothing(server, write, number) => [is_stale(at, server, "", &write, number)],
    Endangered(servers, write, number) => [
        now!(at, Happening::Wiped(_)),
        at.is_operation(&write, |record| record.number == number),
        at.all().iter().any(|id| at.members(id).is_quorum(servers.0)),
        super::fates::attempts(at, number).iter().any(|&(index, term)| at.was_on_quorum(index, term) && each(servers.0, |id| !at.server(id).log().covers(index, term))),
    ],
    StoredLate(index, term) => [at.is_on_majority(index, term)],
    LostWrite(write, number) => [
        !at.run.monitor().is_safe(),
        at.is_operation(&write, |record| record.number == number && matches!(record.outcome, Outcome::Ok(_))),
        at.entries_of(number).iter().all(|&(index, term)| at.keepers(index, term).is_empty() || !at.those(|server| server.is_leader() && !server.log().covers(index, term)).is_empty()),
    ],
});

claims_of!(BrokenAssumption, ASSUMPTIONS, fn assumption(at) {
    WipedDisk(servers) => [each(servers.0, |server| ever!(at, Happening::Wiped(id) if id == server))],
    ChangedRule(rules) => [!at.has_rafts_rules(), rules.0 == at.world.config().raft.policy],
    LocalReads => [at.world.config().raft.reads == ReadMode::Local],
    Clocks => [
        at.world.config().raft.reads == ReadMode::Lease,
        at.all().iter().any(|id| at.were(id, |server| server.clock_rate() != ClockRate::TRUE)),
    ],
    ImpossibleStart => [!at.world.config().start.is_empty()],
});

fn is_stale(at: &Truth<'_>, server: NodeId, value: &str, write: &str, number: u64) -> bool {
    let read = at.world.operation(number).unwrap();
    let key = read.operation.key();
    at.has_read(key, value, server)
        && write != format!("{key}={value}")
        && at.is_operation(write, |record| {
            matches!(record.outcome, Outcome::Ok(_)) && record.ended <= read.began
        })
}
