//! Tests membership changes with wrong rules and stale leaders.

use flotilla_simulator::scenario::{BareRun, Scenario};
use flotilla_simulator::sim::ReadMode;
use test_support::file;

/// Runs the scenario with this name in `examples/wrong-rules` to its end.
fn ended(name: &str) -> BareRun {
    let mut run = BareRun::of(file(&format!("wrong-rules/{name}")));
    run.run_to_end();
    run
}

#[test]
fn only_wrong_membership_rules_cause_violations() {
    for name in ["config-before-own-term-commit", "switch-config-directly"] {
        let wrong = ended(name);
        assert!(wrong.is_ok(), "{name}: {:?}", wrong.failures());
        assert!(!wrong.monitor().is_safe(), "{name}");
        let twin = ended(&format!("{name}_twin"));
        assert!(twin.is_ok(), "{name}: {:?}", twin.failures());
        assert!(twin.monitor().is_safe(), "{name}");
    }
}

/// Runs a scenario with PreVote, with leases, and with both. `scenarios` runs it with neither.
fn holds_with_pre_vote_and_leases(name: &str) {
    for (pre_vote, reads) in [
        (true, ReadMode::ReadIndex),
        (false, ReadMode::Lease),
        (true, ReadMode::Lease),
    ] {
        let mut scenario = Scenario::clone(&file(name));
        scenario.config.raft.pre_vote = pre_vote;
        scenario.config.raft.reads = reads;
        let mut run = BareRun::of(scenario);
        run.run_to_end();
        assert!(run.is_ok(), "{pre_vote} {reads:?}: {:?}", run.failures());
    }
}

#[test]
fn stale_leader_blocks_no_election() {
    holds_with_pre_vote_and_leases("stale_leader");
}

#[test]
fn follower_of_stale_leader_blocks_no_election() {
    holds_with_pre_vote_and_leases("follower_of_a_stale_leader");
}
