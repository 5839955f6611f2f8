//! Runs Raft's own rules with every setting and every verb that keeps Raft's assumptions.
//!
//! Each run must be safe and linearizable. If liveness is promised after the faults, clients must get a write saved. A
//! run that fails is printed as a scenario. `FLOTILLA_SEEDS=1..100000` chooses other seeds.

mod clients;
mod generator;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::sync::Mutex;
use std::thread;

use flotilla_explain::Run;
use flotilla_raft::{LogIndex, NodeId, Payload, Rule, Span};
use flotilla_simulator::check::{Linearizability, Monitor};
use flotilla_simulator::scenario::settings::ALL_SETTINGS;
use flotilla_simulator::scenario::{
    Advance, BareRun, RunState, Scenario, VerbKey, verb_name, write,
};
use flotilla_simulator::sim::kv::Store;
use flotilla_simulator::sim::{Config, Happening, OperationFailure, Outcome, ReadMode, World};
use generator::{EXCUSED, random_run, try_step, wait};
use test_support::random_verbs::{pick, verb_of};
use test_support::{FOREVER, Random, watch};

const SEEDS: u64 = 3_000;
const CLIENT_SEEDS: u64 = 1_500;
const FIRST_RUNS: u64 = 100;
/// The test begins no further run after this many have failed.
const FAILURES_MAX: usize = 10;
/// The time in which a client must get its write saved.
const PATIENCE: Span = Span::from_secs(60);

fn seeds(all: u64) -> RangeInclusive<u64> {
    let Ok(text) = std::env::var("FLOTILLA_SEEDS") else {
        return 1..=test_support::seeds(all);
    };
    let range = text
        .split_once("..")
        .and_then(|(first, last)| Some(first.parse().ok()?..=last.parse().ok()?));
    range
        .filter(|range| !range.is_empty())
        .expect("FLOTILLA_SEEDS must be a range such as 1..100000")
}

#[test]
fn raft_keeps_its_promises() {
    check_all(seeds(SEEDS), check);
}

#[test]
fn clients_obey_the_network_and_keep_their_order() {
    check_all(seeds(CLIENT_SEEDS), clients::check);
}

fn check_all(seeds: RangeInclusive<u64>, check: fn(u64)) {
    let seeds = Mutex::new(seeds);
    let next_seed = || seeds.lock().unwrap().next();
    let failed = Mutex::new(BTreeSet::new());
    let work = || {
        while failed.lock().unwrap().len() < FAILURES_MAX
            && let Some(seed) = next_seed()
        {
            if std::panic::catch_unwind(|| check(seed)).is_err() {
                failed.lock().unwrap().insert(seed);
            }
        }
    };

    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
            scope.spawn(work);
        }
    });
    let failed = failed.into_inner().unwrap();
    assert!(failed.is_empty(), "these seeds fail: {failed:?}");
}

#[test]
fn every_setting_and_verb_is_drawn_or_excused() {
    let mut missing = BTreeSet::from(VerbKey::ALL.map(|key| key.name().to_owned()));
    missing.insert("beside".to_owned());
    missing.extend(
        ALL_SETTINGS
            .iter()
            .map(|setting| format!("{}.{}", setting.table, setting.key)),
    );

    for run in first_runs() {
        let scenario = run.scenario();
        for step in &scenario.steps {
            missing.remove(verb_name(&step.verb, &scenario.clients));
        }
        for setting in ALL_SETTINGS {
            let mut config = Config::default();
            setting.copy(&scenario.config, &mut config);
            if config != Config::default() {
                missing.remove(&format!("{}.{}", setting.table, setting.key));
            }
        }
    }
    assert_eq!(missing, EXCUSED.iter().map(ToString::to_string).collect());
}

#[test]
fn many_runs_change_members_and_promise_liveness() {
    let mut changed = 0;
    let mut promised = 0;
    for run in first_runs() {
        let world = run.world();
        changed += u32::from(world.configuration().voters() != world.config().nodes);
        promised += u32::from(judged(&run).liveness_exemption().is_none());
    }
    assert!(changed >= 20 && promised >= 40, "{changed}, {promised}");
}

#[test]
fn printed_scenario_repeats_the_run() {
    for run in first_runs().take(test_support::seeds(FIRST_RUNS) as usize) {
        let text = as_file(&run);
        let mut again = Run::of(test_support::scenario(&text));
        again.run_to_end();
        assert_eq!(again.world().digest(), run.world().digest(), "{text}");
    }
}

#[test]
fn explanations_change_no_run() {
    for run in first_runs().take(test_support::seeds(FIRST_RUNS) as usize) {
        let mut bare = BareRun::new(run.script().clone(), run.world().seed());
        bare.extend();
        while bare.ticks() < run.ticks() {
            assert_ne!(bare.advance(FOREVER), Advance::Idle);
        }

        let end = |run: &RunState| (run.world().digest(), run.last_tick());
        assert_eq!(end(&bare), end(&run), "{}", as_file(&run));
    }
}

#[test]
fn slow_backup_is_excused_only_while_it_lasts() {
    let mut run = Run::of(test_support::scenario(include_str!(
        "../../../../tests/data/known-limits/slow-backup.toml"
    )));
    run.extend();
    wait(&mut run, 1_000);
    assert!(backs_up_slowly(&run));

    wait(&mut run, 60_000);
    assert!(!backs_up_slowly(&run));
}

fn first_runs() -> impl Iterator<Item = Run> {
    (1..=FIRST_RUNS).map(|seed| random_run(&mut Random(seed), seed))
}

fn as_file(run: &Run) -> String {
    write(&Scenario {
        title: "A random run".into(),
        until: run.world().now(),
        ..run.scenario().clone()
    })
}

fn fail(run: &Run, reason: &str) -> ! {
    panic!("# seed {}: {reason}\n{}", run.world().seed(), as_file(run));
}

fn check(seed: u64) {
    let random = &mut Random(seed);
    let mut run = random_run(random, seed);
    if !check_properties(&run) {
        return;
    }

    // Each kind of client starts from the same state, because one write can end an outage for all.
    let by_proxy = "put = { key = 'x', value = 'last', client = 'c3' }";
    let Some(side) = save_write(run.clone(), by_proxy) else {
        return;
    };

    let beside = pick(random, &side);
    try_step(&mut run, "auto_retry = true");
    save_write(
        run,
        &format!("request = {{ put = 'x', value = 'last', beside = '{beside}' }}"),
    );
}

/// The leader, and the running members whose links to it work in both directions.
fn side_of(leader: NodeId, world: &World) -> Vec<NodeId> {
    let members = world
        .configuration_of(world.server(leader).unwrap())
        .members();
    let others = members.iter().filter(|&id| {
        let server = world.server(id).unwrap();
        id != leader
            && server.is_up()
            && !server.is_paused()
            && world.carries(id, leader)
            && world.carries(leader, id)
    });
    Vec::from_iter(others.chain([leader]))
}

/// The verdicts if the run ended now.
fn judged(run: &Run) -> Monitor {
    let mut monitor = run.monitor().clone();
    monitor.end(run.world());
    monitor
}

/// Returns `true` if Raft promises liveness.
fn check_properties(run: &Run) -> bool {
    check_safety(run);

    let monitor = judged(run);
    if let Some(violation) = monitor.violations().first() {
        if backs_up_slowly(run) {
            return false;
        }
        fail(run, &violation.detail.to_string());
    }
    monitor.liveness_exemption().is_none()
}

/// Excuses a known limit: without `fast_backup`, a leader may still be lowering a `nextIndex` seconds after the faults.
fn backs_up_slowly(run: &Run) -> bool {
    let mut run = run.clone();
    run.extend();
    wait(&mut run, 2_000);

    let mut backs_up = false;
    let until = run.world().now() + Span::from_secs(1);
    watch(&mut run, until, |world| {
        backs_up |= world
            .happenings()
            .iter()
            .any(|happening| matches!(happening, Happening::Rule(_, Rule::BackUp { .. })));
    });
    backs_up && !run.world().config().raft.fast_backup
}

fn check_safety(run: &Run) {
    if let Some(violation) = run.monitor().violations().first() {
        fail(run, &violation.detail.to_string());
    }
    if let Linearizability::Broken(broken) = run.monitor().linearizability()
        && run.world().config().raft.reads != ReadMode::Local
    {
        fail(run, &broken.detail.to_string());
    }
}

/// Takes `step` again whenever its write ends without success. Returns the side that saved it, or `None` if liveness
/// is no longer promised.
fn save_write(mut run: Run, step: &str) -> Option<Vec<NodeId>> {
    // With these settings, a retry can wait for an entry from an earlier term, which only another write commits.
    let raft = run.world().config().raft;
    let needs_new_writes = raft.append_once && !raft.no_op;
    let longest_wait = if needs_new_writes {
        Span::from_secs(10)
    } else {
        PATIENCE
    };

    let until = run.world().now() + PATIENCE;
    while run.world().now() < until {
        let number = run.world().operations().len() as u64 + 1;
        run.add_step(verb_of(step)).expect("a client can write");
        let is_open = |world: &World| world.operation(number).unwrap().outcome == Outcome::Pending;
        let gives_up = until.min(run.world().now() + longest_wait);
        while is_open(run.world()) && run.world().now() < gives_up {
            wait(&mut run, 50);
        }

        let record = run.world().operation(number).unwrap();
        if let Outcome::Ok(_) = record.outcome {
            let server = record.answered_by.expect("a server has replied");
            check_safety(&run);
            check_effects(&run);
            return Some(side_of(server, run.world()));
        }
    }

    // A membership change that was under way may have ended the promise.
    if check_properties(&run) && !backs_up_slowly(&run) {
        fail(&run, "the last write is not saved");
    }
    None
}

/// Counts the effects of each write without the simulator's checks, in the log of the server that has applied the most.
fn check_effects(run: &Run) {
    let world = run.world();
    let server = world
        .servers()
        .iter()
        .max_by_key(|server| server.last_applied())
        .unwrap();
    if server.snapshot().is_some() {
        return;
    }

    let mut store = Store::default().with_session_timeout(world.config().clients.session_timeout);
    let mut effects = BTreeMap::new();
    for (index, entry) in server.log().iter_from(LogIndex(1)) {
        if let Payload::Command(command) = &entry.payload
            && index <= server.last_applied()
            && !store.apply(command).duplicate
        {
            *effects.entry(command.session).or_insert(0) += 1;
        }
    }
    if &store != server.store() {
        fail(
            run,
            &format!("the store of {} does not follow from its log", server.id()),
        );
    }

    for record in world.operations().iter() {
        let allowed = match record.outcome {
            Outcome::Ok(_) | Outcome::Failed(OperationFailure::Mismatch(_)) => 1..=1,
            Outcome::Failed(_) => 0..=0,
            Outcome::Pending | Outcome::Unknown => 0..=1,
        };
        let count = effects
            .get(&Some((record.client, record.sequence)))
            .unwrap_or(&0);
        if !record.operation.is_read() && !allowed.contains(count) {
            fail(run, &format!("{count} effects of {record:?}"));
        }
    }
}
