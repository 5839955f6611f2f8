//! The claims of each cause.

use flotilla_explain::Run;
use flotilla_explain::answer::Cause;
use flotilla_explain::observed::Initiator;
use flotilla_explain::wording::CauseNote;
use flotilla_raft::{NodeId, Policy, Rule};
use flotilla_simulator::sim::{Happening, OperationStep, ReadMode, Server, World};

use super::claims::{Finding, claims_of};
use super::history::{Truth, now};
use super::reasons::{commits_without, is_apart, reads};

// `at.world` is the world at the cause's own event.
claims_of!(CauseNote, CAUSES, fn note(at) {
    Crashed(server) => [now!(at, Happening::Crashed(id) if id == server)],
    LeaderCrashed(server) => [now!(at, Happening::Crashed(id) if id == server)
        && at.worlds[at.world.events() as usize - 1].0.server(server).is_some_and(Server::is_leader)],
    StartedDown(server) => [at.is_down(server) && at.world.events() == 0],
    Restarted(server) => [now!(at, Happening::Restarted(id) if id == server)],
    Paused(server) => [now!(at, Happening::Paused(id) if id == server)],
    Resumed(server) => [now!(at, Happening::Resumed(id) if id == server)],
    Wiped(server) => [now!(at, Happening::Wiped(id) if id == server)],
    Cut(from, to) => [!at.world.carries(from, to)],
    WentDown(from, to) => [at.world.intermittence(from, to).is_some_and(|state| state.is_down), !at.world.carries(from, to)],
    Isolated(server) => [at.world.happenings().contains(&Happening::Isolated(server))],
    Partitioned(group, others) => [now!(at, Happening::Partitioned(_))
        && group.0.iter().all(|one| others.0.iter().all(|other| [one, other].iter().any(|&id| at.world.server(id).is_none()) || is_apart(at.world, one, other)))],
    Healed(from, to) => [at.world.happenings().contains(&Happening::LinkHealed(from, to))],
    SlowNetwork(latency) => [at.world.network().latency == latency],
    SlowLink(from, to, latency) => [at.world.link(from, to).latency == latency],
    LossyNetwork(loss) => [at.world.network().loss == loss.0],
    LossyLink(from, to, loss) => [at.world.link(from, to).loss == loss.0],
    Copied(from, to) => [now!(at, Happening::Copied(head, _) if (head.from, head.to) == (from, to))],
    Message(from, to) => [now!(at, Happening::Lost(head, _) | Happening::Delayed(head, _) if (head.from, head.to) == (from, to))],
    DiskHangs(server) => [at.server(server).disk_hangs()],
    DiskWorks(server) => [now!(at, Happening::DiskGoesOn(id) if id == server)],
    SlowDisk(server, sync) => [at.world.disk_of(at.server(server)).sync == sync],
    Clock(server, rate) => [at.server(server).clock_rate() == rate],
    OwnTimers(server) => [at.server(server).own().election_timeout.is_some() || at.server(server).own().heartbeat.is_some()],
    Request(operation) => [now!(at, Happening::Operation { number, step: OperationStep::Asked(_) } if number == operation)],
    Retry(operation) => [now!(at, Happening::Operation { number, step: OperationStep::Retried } if number == operation)],
    Membership(_) => [step_of(at, at.world.events()).is_some_and(|step| {
        let action = at.run.scenario().steps[step].verb.to_string();
        ["add", "remove", "change the voters"].iter().any(|verb| action.starts_with(verb))
    })],
    Transfer(server) => [now!(at, Happening::Rule(_, Rule::StartTransfer { to }) if to == server)],
    RandomFaults => [now!(at, Happening::ChaosBegan)],
    ManualTimeouts => [now!(at, Happening::ManualTimeouts(true))],

    TimedOut(server) => [now!(at, Happening::ElectionTimeout(id) if id == server)],
    LuckyTimer(server) => [now!(at, Happening::ElectionTimeout(id) if id == server) && step_of(at, at.world.events()).is_none()
        && !was_chosen(at, server)],
    TimeoutChosen(server, lasts, left) => [
        at.world.happenings() == [Happening::TimeoutChosen(server, lasts)],
        at.server(server).election_timer().is_some_and(|timer| timer.fires.0.abs_diff((at.world.now() + left).0) <= 500),
    ],
    Campaigned(server, wanted) => [now!(at, Happening::Rule(id, Rule::StartElection { term } | Rule::StartPreVote { campaign_term: term }) if (id, term) == (server, wanted) || !at.has_rafts_rules())],
    Voted(voter, candidate) => [now!(at, Happening::Rule(id, Rule::GrantVote { to, .. }) if (id, to) == (voter, candidate))],
    LeftRaft(_) => [differs_from_raft(at)],
    Won(server, term) => [at.world.happenings().contains(&Happening::Rule(server, Rule::BecomeLeader { term }))],
    SteppedDown(server) => [now!(at, Happening::Rule(id, Rule::StepDown { .. }) if id == server)],
    Committed(leader, index) => [now!(at, Happening::Rule(id, Rule::LeaderCommit { new, .. }) if (id, new) == (leader, index))],
    CommittedWithout(leader, index, server) => [commits_without(at.world, leader, index, server)],
    LosesReply(letter) => [at.world.lab_clients().any(|client| client.letter == letter && at.world.loses_next_reply(client.beside))],
    Compacted(server, last) => [now!(at, Happening::Rule(id, Rule::TakeSnapshot { index }) if (id, index) == (server, last))],

    PreVoteOn => [!at.those(|server| server.raft().pre_vote).is_empty()],
    PreVoteOff => [!at.those(|server| !server.raft().pre_vote).is_empty()],
    CheckQuorumOn => [!at.those(|server| server.raft().check_quorum).is_empty()],
    CheckQuorumOff => [!at.those(|server| !server.raft().check_quorum).is_empty()],
    LocalReads => [reads(at) == ReadMode::Local],
    Leases => [reads(at) == ReadMode::Lease],
    NoNoOp => [!at.world.config().raft.no_op],
    ShortTimeouts => [at.world.config().raft.election_timeout.low() <= at.world.config().raft.heartbeat + at.world.config().slowest_latency().high()],
    FixedTimeouts => [at.world.config().raft.election_timeout.low() == at.world.config().raft.election_timeout.high()],
    SessionTimeout(timeout) => [at.world.config().clients.session_timeout == timeout],
    SnapshotAfter(count) => [count > 0 && at.world.config().raft.snapshot_after == count],
    ChangedRules(rules) => [!rules.0.is_correct() && rules.0.changes().all(|change| at.has_change(change))],
    StartingLogs => [!at.world.config().start.is_empty()],
});

/// `true` if a step has set the length of the timeout that has just ended.
fn was_chosen(at: &Truth<'_>, server: NodeId) -> bool {
    let before = at.worlds[..at.world.events() as usize].iter().rev();
    let timer = |world: &World| world.server(server)?.election_timer();
    let ended = timer(&at.worlds[at.world.events() as usize - 1].0);
    before
        .take_while(|(world, _)| timer(world) == ended)
        .flat_map(|(world, _)| world.happenings())
        .any(|event| matches!(*event, Happening::TimeoutChosen(id, _) if id == server))
}

fn differs_from_raft(at: &Truth<'_>) -> bool {
    let mut scenario = at.run.scenario().clone();
    scenario.config.raft.policy = Policy::CORRECT;
    let twin = Run::new(scenario.into(), at.world.seed()).at_event(at.world.events());
    let states = |world: &World| {
        Vec::from_iter(
            world
                .servers()
                .iter()
                .map(|server| (server.hard_state(), server.commit_index())),
        )
    };
    twin.world().digest() != at.world.digest() || states(twin.world()) != states(at.world)
}

/// Also checks the time of a cause, and who made it happen.
pub fn cause(cause: &Cause, at: &Truth<'_>) -> Finding {
    let Some(occasion) = cause.occasion else {
        return note(&cause.note, at);
    };

    let mut then = at.clone();
    then.moment.world = &at.worlds[occasion.event as usize].0;
    let (kind, false_claim) = note(&cause.note, &then);

    let is_initiator = match occasion.initiator {
        Initiator::Step(step) => {
            at.worlds[occasion.event as usize].1 == step + 1 && then.world.cause().0 == 0
        }
        Initiator::RandomFault => {
            at.worlds[occasion.event as usize - 1].0.in_chaos()
                && step_of(at, occasion.event).is_none()
        }
        Initiator::IntermittentLink => then.world.has_turned_links(),
        Initiator::Start => occasion.event == 0,
        Initiator::Servers => occasion.event < at.world.events(),
        Initiator::Program => false,
    };
    let is_placed = is_initiator && then.world.now() == occasion.at;
    (
        kind,
        false_claim.or((!is_placed).then_some("its time and its initiator")),
    )
}

/// The step that begins with this event.
pub fn step_of(at: &Truth<'_>, event: u64) -> Option<usize> {
    let (world, steps) = &at.worlds[event as usize];
    let is_new = *steps > at.worlds[event.checked_sub(1)? as usize].1;
    (is_new && world.cause().0 == 0 && at.run.scenario().steps[steps - 1].at == world.now())
        .then(|| steps - 1)
}
