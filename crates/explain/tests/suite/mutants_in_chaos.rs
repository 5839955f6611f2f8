//! Runs chaos with deliberately wrong rules. The checks may report violations, but nothing may
//! panic or run forever.

use std::sync::Arc;

use flotilla_explain::Run;
use flotilla_raft::{Policy, Time};
use flotilla_simulator::scenario::{Advance, BareRun, Scenario, parse};
use test_support::wrong_rules;

/// `FLOTILLA_HUNT` overrides this for a longer search.
const RUNS: u64 = 400;

/// More ticks than any finite run needs.
const STEPS: usize = 2_000_000;
const END: Time = Time(15_000_000);

/// A cluster in chaos. `number` picks a value for every setting.
fn chaos(number: usize) -> Scenario {
    let mut rest = (number as u64).wrapping_mul(0x9E37_79B9_7F4A_7C15) >> 20;
    let mut pick = |choices: &[&'static str]| {
        let place = rest % choices.len() as u64;
        rest /= choices.len() as u64;
        choices[place as usize]
    };
    let text = format!(
        r#"
            title = "chaos with wrong rules"
            nodes = {nodes}
            until = "15s"
            [network]
            latency = "{latency}"
            reorder = {reorder}
            [raft]
            pre_vote = {pre_vote}
            check_quorum = {check_quorum}
            reads = "{reads}"
            max_batch = {max_batch}
            snapshot_after = {snapshot_after}
            [disk]
            sync = "{sync}"
            [[step]]
            at = "500ms"
            load = {{ clients = 4, rate = 40, keys = 5, writes = 0.6, until = "10s" }}
            [[step]]
            chaos = {{ until = "10s" }}
            [[step]]
            at = "2s"
            remove = "S2"
            [[step]]
            at = "3s"
            add = "S9"
            [[step]]
            at = "4s"
            timeout = "follower"
            [[step]]
            at = "5s"
            transfer = "S1"
            [[step]]
            at = "5500ms"
            members = ["S1", "S3", "S9"]
            [[step]]
            at = "6s"
            crash = "S1"
            [[step]]
            wipe = "{wiped}"
            [[step]]
            at = "7s"
            clock = {{ node = "S1", rate = {rate} }}
            [[step]]
            at = "8s"
            members = ["S1", "S2", "S3"]
            [[step]]
            at = "9s"
            snapshot = "leader"
        "#,
        nodes = pick(&["3", "5", "4", "2"]),
        latency = pick(&["10ms..15ms", "1ms..200ms", "0ms", "1ms"]),
        reorder = pick(&["true", "false"]),
        pre_vote = pick(&["false", "true"]),
        check_quorum = pick(&["false", "true"]),
        reads = pick(&["read-index", "log", "local", "lease"]),
        max_batch = pick(&["64", "1"]),
        wiped = pick(&["S1", "S2"]),
        rate = pick(&["1", "3", "0.2"]),
        sync = pick(&["1ms..5ms", "0ms", "20ms..60ms"]),
        snapshot_after = pick(&["0", "1", "5", "20"]),
    );
    parse(&text).unwrap_or_else(|errors| panic!("{text}: {errors:?}"))
}

/// One or two wrong rules. Successive numbers go through all pairs.
fn policy(number: usize) -> Policy {
    let all = Vec::from_iter(wrong_rules());
    let (one, turn) = (number % all.len(), number / all.len());
    Policy::of([all[one], all[(one + turn) % all.len()]])
}

#[test]
fn wrong_rules_never_panic() {
    let hunt = std::env::var("FLOTILLA_HUNT").ok();
    let usual = test_support::seeds(RUNS) as usize;
    let runs = hunt.map_or(usual, |runs| runs.parse().expect("a number of runs"));
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    std::thread::scope(|scope| {
        for thread in 0..threads {
            scope.spawn(move || (thread..runs).step_by(threads).for_each(survives));
        }
    });
}

fn survives(number: usize) {
    let mut scenario = chaos(number);
    scenario.config.raft.policy = policy(number);
    let mut run = Run::new(Arc::new(scenario), number as u64);
    let ended = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| {
        // Violations are allowed; the run only has to end.
        (0..STEPS).any(|_| run.advance(END) == Advance::Idle)
    }));
    let rules = policy(number);
    assert!(ended.is_ok(), "run {number} panics with {rules:?}");
    let ended = ended.unwrap_or_default();
    assert!(ended, "run {number} does not end with {rules:?}");

    let mut bare = BareRun::new(run.script().clone(), number as u64);
    while bare.advance(END) != Advance::Idle {}
    assert_eq!(
        (bare.world().digest(), bare.ticks()),
        (run.world().digest(), run.ticks()),
        "explanations change run {number} with {rules:?}"
    );
}
