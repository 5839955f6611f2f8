//! Judges the lab's clients. These runs are short and dense, because a write can overtake another only within a round trip.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use flotilla_explain::Run;
use flotilla_raft::{LogIndex, NodeId, Payload};
use flotilla_simulator::scenario::Scenario;
use flotilla_simulator::sim::kv::Store;
use flotilla_simulator::sim::{
    ClientEvent, Happening, Leg, LegEnd, OperationStep, Outcome, Probability, RequestState, World,
};
use test_support::random_verbs::{choose, draw, pick};
use test_support::{Random, scenario, watch};

use super::generator::{subset, try_step, wait};
use super::{PATIENCE, check_effects, check_safety, fail};

const STEPS: u64 = 30;

const CONFIG: &str = "title = 'T'
nodes = <3|3|5>
network.latency = '<0ms..2ms|10ms|10ms..15ms|5ms..40ms>'
raft.append_once = <true|false>
raft.pre_vote = <true|false>
raft.reads = '<read-index|log>'
proxy.timeout = '<100ms|1s|1s>'
clients.session_timeout = '<60ms|1s|60s|60s>'";

const WRITES: &[&str] = &["request = { put = 'x', value = '#', beside = '<S1|S1|S1|$V>' }"];

const OTHER_STEPS: &[&str] = &[
    "request = { get = 'x', beside = 'S1' }",
    "lose_reply = 'S1'",
    "retry = $R",
    "auto_retry = <true|false>",
    "transfer = '$A'",
    "timeout = '$A'",
    "<crash|unplug|pause|isolate> = '$V'",
    "<restart|resume> = 'all'",
    "cut = { <from = 'S1', to|to = 'S1', from> = '<S2|S3>' }",
    "heal = true",
    "link = { <from = 'S1', to|to = 'S1', from> = '<S2|all>', <latency = '60ms'|loss = 1.0|reset = true> }",
    "network = { loss = <1.0|0.0|0.0> }",
];

const END_OF_FAULTS: &[&str] = &[
    "network = { loss = 0.0, latency = '10ms..15ms' }",
    "link = { from = 'all', to = 'all', reset = true }",
    "heal = true",
    "restart = 'all'",
    "resume = 'all'",
    "auto_retry = true",
];

pub fn check(seed: u64) {
    let mut run = faulty_run(seed);
    for step in END_OF_FAULTS {
        try_step(&mut run, step);
    }

    let until = run.world().now() + PATIENCE;
    while !is_settled(run.world()) {
        if run.world().now() > until {
            fail(&run, "a request or an entry stays open after the faults");
        }
        wait(&mut run, 100);
    }

    check_safety(&run);
    check_effects(&run);
    check_order(&run, &replay(&run));
}

/// `true` if no request is open, and a leader has applied its whole log.
fn is_settled(world: &World) -> bool {
    let leader = world.leader().and_then(|id| world.server(id));
    world.open_requests().next().is_none()
        && leader.is_some_and(|leader| leader.last_applied() == leader.log().last_index())
}

fn faulty_run(seed: u64) -> Run {
    let random = &mut Random(seed);
    let config = scenario(&choose(random, CONFIG)).config.clone();
    let mut run = Run::new(Arc::new(Scenario::live(config, seed)), seed);
    wait(&mut run, pick(random, &[150, 400]));

    let mut others = subset(random, OTHER_STEPS, 40);
    others.push("heal = true");
    for number in 0..STEPS {
        wait(&mut run, pick(random, &[0, 2, 5, 9, 15, 25, 120]));
        let step = draw(random, &[WRITES, &others], run.world(), number);
        try_step(&mut run, &step);
    }
    run
}

/// Checks the legs after each event. Returns the requests whose outcome was unknown at some time.
fn replay(run: &Run) -> BTreeSet<u64> {
    let mut again = Run::new(Arc::new(run.scenario().clone()), run.world().seed());
    let mut unknown = BTreeSet::new();
    watch(&mut again, run.world().now(), |world| {
        check_legs(run, world);
        unknown.extend(
            world
                .open_requests()
                .filter(|&number| is_unknown(number, world)),
        );
    });
    unknown
}

fn check_legs(run: &Run, world: &World) {
    for leg in world.departed_legs() {
        if let Some((from, to)) = link_of(leg, world)
            && leg.arrives < leg.sent + world.link(from, to).latency.low()
        {
            fail(run, &format!("{leg:?} beats its link"));
        }
    }

    let flying = world.legs().filter(|leg| leg.arrives > world.now());
    for leg in flying.chain(world.departed_legs()) {
        if let Some((from, to)) = link_of(leg, world)
            && (!world.carries(from, to)
                || world.link(from, to).loss.numerator() == Probability::ONE)
        {
            fail(run, &format!("{leg:?} crosses a cut"));
        }
    }
}

/// `None` between a client and its own server.
fn link_of(leg: &Leg, world: &World) -> Option<(NodeId, NodeId)> {
    let beside = world.sender(leg.operation)?.place()?;
    let server = leg.server().filter(|&server| server != beside)?;
    Some(if leg.from == LegEnd::Client {
        (beside, server)
    } else {
        (server, beside)
    })
}

/// `true` if the request is retried, or its server has abandoned it, has been silent for too long, or is cut off.
fn is_unknown(number: u64, world: &World) -> bool {
    let is_retried = world.happenings().contains(&Happening::Operation {
        number,
        step: OperationStep::Retried,
    });
    let is_cut_off = world.client_events().any(|event| {
        matches!(*event, ClientEvent::ConnectsInVain { request, server }
            if world.sender(request) == world.sender(number)
                && world.operation(number).unwrap().asked_of == Some(server))
    });

    match world.request_state(number).unwrap() {
        _ if is_retried => true,
        RequestState::Unknown => true,
        RequestState::Sent(at) => is_cut_off || at + world.proxy().timeout <= world.now(),
        RequestState::WaitsForLeader => false,
    }
}

/// No write takes effect after a later one of its client, unless its outcome was unknown.
fn check_order(run: &Run, unknown: &BTreeSet<u64>) {
    let world = run.world();
    let servers = world.servers().iter();
    let server = servers.max_by_key(|server| server.last_applied()).unwrap();
    let timeout = world.config().clients.session_timeout;
    let mut store = Store::default().with_session_timeout(timeout);

    let mut newest = BTreeMap::new();
    for (index, entry) in server.log().iter_from(LogIndex(1)) {
        let Payload::Command(command) = &entry.payload else {
            continue;
        };
        if index > server.last_applied()
            || store.apply(command).duplicate
            || command.operation.is_read()
        {
            continue;
        }

        let mut records = world.operations().iter();
        let write = records
            .find(|record| record.operation == command.operation)
            .unwrap();
        let later = newest
            .entry(world.trail(write.number).unwrap().beside)
            .or_insert(0);
        if *later > write.number
            && write.outcome != Outcome::Unknown
            && !unknown.contains(&write.number)
        {
            fail(
                run,
                &format!("write {later} has overtaken write {}", write.number),
            );
        }
        *later = write.number.max(*later);
    }
}
