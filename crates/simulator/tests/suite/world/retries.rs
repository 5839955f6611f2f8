//! Tests retries of a request that the leader's log already has.

use flotilla_raft::{LogIndex, Payload, RequestWait};
use flotilla_search::hunt::Hunt;
use flotilla_simulator::scenario::BareRun;
use flotilla_simulator::sim::{Config, Server};
use test_support::{at_millis, file, run};

use super::{holds, server, terms};

/// S1 leads three servers from 1 ms on, and gets a write at 200 ms. Only steps start elections.
fn write_and_then(raft: &str, steps: &str) -> BareRun {
    run(&format!(
        r#"
title = "One write"
nodes = 3
until = "4s"
network = {{ latency = "10ms" }}
proxy = {{ latency = "2ms", follow_hints = true, detect_down = true }}
raft = {{ election_timeout = "10s..20s", {raft} }}
step = [
    {{ at = "1ms", timeout = "S1" }},
    {{ at = "200ms", put = {{ key = "x", value = "1" }} }},
    {steps}
    {{ at = "4s", expect = {{ ops = {{ ok = 1 }}, value = {{ leader = {{ x = "1" }} }} }} }},
]
"#
    ))
}

const ONCE: &str = "append_once = true";
const NO_MAJORITY: &str = r#"
    { at = "200ms", crash = ["S2", "S3"] },
    { at = "3s", restart = "S2" },"#;

/// The indices of later copies, each with that of the first copy.
fn retries(server: &Server) -> Vec<(u64, u64)> {
    let indices = 1..=server.log().last_index().0;
    let retry = |index| Some((index, server.retry_of(LogIndex(index))?.0));
    indices.filter_map(retry).collect()
}

#[test]
fn by_default_each_retry_is_an_entry() {
    let mut run = write_and_then("append_once = false", NO_MAJORITY);
    holds(&mut run);
    let copies: Vec<_> = (3..=server(&run, 1).log().last_index().0)
        .map(|index| (index, 2))
        .collect();
    assert!(copies.len() >= 3, "{copies:?}");
    assert_eq!(retries(server(&run, 1)), copies);
    assert_eq!(retries(server(&run, 2)), copies);
}

#[test]
fn one_write_is_one_entry() {
    let mut run = write_and_then(ONCE, NO_MAJORITY);
    holds(&mut run);
    assert!(run.world().operation(1).expect("it is kept").tries > 3);
    assert_eq!(terms(&run, 1), [1, 1]);
}

#[test]
fn retry_waits_for_entry_of_earlier_term() {
    let steps = r#"
        { at = "218ms", crash = "S1" },
        { timeout = "S2" },
        { at = "239ms", pause = "S3" },
        { at = "2s", resume = "S3" },"#;
    let mut run = write_and_then(ONCE, steps);
    run.run_to(at_millis(1_999));
    let index = LogIndex(2);
    let wait = server(&run, 2).request_wait(|_| true);
    assert_eq!(wait, Some(RequestWait::Commit { index }));
    holds(&mut run);
    assert_eq!(terms(&run, 2), [1, 1, 2]);
}

#[test]
fn retry_of_applied_entry_is_answered_immediately() {
    let steps = r#"
        { at = "218ms", pause = "S1" },
        { timeout = "S2" },
        { at = "400ms", crash = "S3" },"#;
    for raft in [ONCE, "append_once = true, snapshot_after = 1"] {
        let mut run = write_and_then(raft, steps);
        holds(&mut run);
        assert_eq!(server(&run, 2).log().last_index(), LogIndex(3), "{raft}");
    }
}

#[test]
fn overwritten_request_is_appended_again() {
    let steps = r#"
        { at = "200ms", isolate = "S1" },
        { at = "800ms", timeout = "S2" },
        { at = "900ms", heal = true },
        { at = "1100ms", expect = { ops = { ok = 1 } } },"#;
    let mut run = write_and_then(ONCE, steps);
    holds(&mut run);
    assert_eq!(terms(&run, 1), [1, 2, 2]);
}

#[test]
fn late_retries_share_one_entry() {
    let mut run = run(r#"
title = "A paused leader gets the tries of two writes that the proxy has given up"
nodes = 1
proxy = { retries = 2 }
raft = { append_once = true }
step = [
    { at = "1s", pause = "S1" },
    { put = { key = "x", value = "1" } },
    { put = { key = "x", value = "2" } },
    { at = "9s", expect = { ops = { unknown = 2 } } },
    { resume = "S1" },
]
"#);
    holds(&mut run);
    assert_eq!(terms(&run, 1), [1, 1, 1]);
}

#[test]
fn wrong_rule_still_applies_retry() {
    let mut scenario = (*file("wrong-rules/no-client-dedup")).clone();
    scenario.config.raft.append_once = true;
    holds(&mut BareRun::of(scenario));
}

/// Finds the later copies by comparing each entry with all before it.
fn searched(server: &Server) -> Vec<(u64, u64)> {
    let commands = || {
        let entries = server.log().iter_from(LogIndex(1));
        entries.filter_map(|(index, entry)| match &entry.payload {
            Payload::Command(command) => Some((index.0, command)),
            _ => None,
        })
    };
    let copies = commands().filter_map(|(index, command)| {
        let (first, _) = commands().find(|(_, other)| other.is_same_request(command))?;
        (first < index).then_some((index, first))
    });
    copies.collect()
}

#[test]
fn retry_tracking_matches_log_search() {
    let mut copies = 0;
    for seed in 1..=60 {
        let run = Hunt::default().run(seed);
        let Config { raft, .. } = run.world().config();
        let servers = run.world().servers().iter();
        for server in servers.filter(|server| server.snapshot().is_none()) {
            let found = searched(server);
            assert_eq!(retries(server), found, "seed {seed}");
            assert!(!raft.append_once || found.is_empty(), "seed {seed}");
            copies += found.len();
        }
    }
    assert!(copies > 0, "no run has a retry");
}
