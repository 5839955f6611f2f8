//! A model checker visits every state that three nodes can reach within some bounds. The nodes run
//! the real core, and every possible action happens in every order.
//!
//! `FLOTILLA_ALL_TESTS=1 cargo test --release --test model`; each check prints its number of states. Without that
//! variable, a check stops after `FEW_STATES`.

mod change;
mod cluster;
mod properties;
mod server;

use std::io::Write;
use std::time::Instant;

use flotilla_raft::{Policy, RuleChange};
use stateright::{Checker, Expectation, HasDiscoveries, Model};

use crate::change::Change;
use crate::cluster::{Bounds, Cluster, Network};
use crate::server::Disk;

const FEW_STATES: usize = 30_000;

/// Only one term, without proposals, changes, heartbeats or crashes.
const ONE_ELECTION: Bounds = Bounds {
    terms: 1,
    proposals: 0,
    change: Change::None,
    heartbeats: 0,
    restarts: 0,
    window: 1,
    network: Network::Anything,
    disk: Disk::Immediate,
    pre_vote: false,
    check_quorum: false,
    policy: Policy::CORRECT,
};

/// Checks the properties in every state, and prints the number of states.
fn check(bounds: Bounds) {
    let start = Instant::now();
    let mut checker = Cluster { bounds }.checker().threads(2);
    if !test_seeds::has_all_seeds() {
        checker = checker.target_state_count(FEW_STATES);
    }
    let checker = checker.spawn_bfs().join();

    let (states, depth) = (checker.unique_state_count(), checker.max_depth());
    let seconds = start.elapsed().as_secs_f64();
    report(&format!(
        "{states} states, {depth} steps deep, in {seconds:.1} s: {bounds:?}\n"
    ));

    if test_seeds::has_all_seeds() {
        return checker.assert_properties();
    }
    for property in checker.model().properties() {
        if property.expectation == Expectation::Always {
            assert!(
                checker.discovery(property.name).is_none(),
                "{} is violated",
                property.name
            );
        }
    }
}

/// Prints even when the test harness captures output.
fn report(line: &str) {
    // A closed stderr has no reader, so the error does not matter.
    let _ = std::io::stderr().write_all(line.as_bytes());
}

#[test]
fn pipelining_is_safe_on_worst_network() {
    check(Bounds {
        proposals: 2,
        window: 2,
        ..ONE_ELECTION
    });
}

#[test]
fn replication_is_safe_with_heartbeat_and_crash() {
    check(Bounds {
        proposals: 1,
        heartbeats: 1,
        restarts: 1,
        ..ONE_ELECTION
    });
}

#[test]
fn replication_is_safe_with_slow_disks() {
    check(Bounds {
        proposals: 1,
        restarts: 1,
        network: Network::Once(2),
        disk: Disk::Slow,
        ..ONE_ELECTION
    });
}

#[test]
fn pre_vote_and_check_quorum_are_safe() {
    check(Bounds {
        terms: 2,
        restarts: 1,
        network: Network::Once(2),
        pre_vote: true,
        check_quorum: true,
        ..ONE_ELECTION
    });
}

#[test]
fn two_elections_with_crash_are_safe() {
    check(Bounds {
        terms: 2,
        proposals: 1,
        restarts: 1,
        network: Network::Once(2),
        ..ONE_ELECTION
    });
}

#[test]
fn two_elections_with_membership_change_are_safe() {
    // Two voters commit the addition only if two messages can be in flight.
    for (change, messages) in [(Change::Add, 2), (Change::Remove, 1), (Change::Joint, 1)] {
        check(Bounds {
            terms: 2,
            change,
            network: Network::Narrow(messages),
            ..ONE_ELECTION
        });
    }
}

#[test]
fn wrong_membership_rules_are_found() {
    let bounds = Bounds {
        terms: 2,
        change: Change::Joint,
        network: Network::Narrow(1),
        ..ONE_ELECTION
    };
    for mutant in [
        RuleChange::SwitchConfigDirectly,
        RuleChange::LeaveJointBeforeCommit,
    ] {
        finds(mutant, bounds, "leader-completeness");
    }
}

/// Checks the harmless changes that can act within two terms, one at a time.
#[test]
fn harmless_changes_are_safe() {
    use RuleChange::*;
    for change in [
        VoteInLowerTerm,
        VoteClearedSameTerm,
        NextIndexStartsAtOne,
        MatchIndexStartsAtLast,
        BackUpToStart,
        IgnoreTermOfReplies,
        CandidateRejectsLeader,
    ] {
        check(Bounds {
            terms: 2,
            network: Network::Once(2),
            policy: Policy::of([change]),
            ..ONE_ELECTION
        });
    }
}

/// Shows that the checker can fail.
#[test]
fn wrong_rules_are_found() {
    let two_terms = Bounds {
        terms: 2,
        ..ONE_ELECTION
    };
    let a_crash = Bounds {
        restarts: 1,
        ..ONE_ELECTION
    };
    for (mutant, bounds, property) in [
        (
            RuleChange::VoteWithoutLogCheck,
            two_terms,
            "leader-completeness",
        ),
        (RuleChange::CountStaleVotes, two_terms, "election-safety"),
        (
            RuleChange::ApplyBeforeCommit,
            two_terms,
            "state-machine-safety",
        ),
        (RuleChange::ForgetVote, a_crash, "election-safety"),
        (RuleChange::ForgetTerm, a_crash, "election-safety"),
    ] {
        finds(mutant, bounds, property);
    }
}

#[test]
fn ack_before_fsync_is_found() {
    let bounds = Bounds {
        terms: 2,
        restarts: 1,
        network: Network::Once(2),
        disk: Disk::Slow,
        ..ONE_ELECTION
    };
    finds(RuleChange::AckBeforeFsync, bounds, "leader-completeness");
}

fn finds(mutant: RuleChange, bounds: Bounds, property: &'static str) {
    let policy = Policy::of([mutant]);
    let checker = Cluster {
        bounds: Bounds { policy, ..bounds },
    };
    let enough = HasDiscoveries::AnyOf([property].into());
    let found = (checker.checker().threads(2).finish_when(enough))
        .spawn_bfs()
        .join();
    let Some(path) = found.discovery(property) else {
        panic!("{mutant} breaks {property}, and it was not seen");
    };
    let steps = path.into_actions().len();
    report(&format!("{mutant} breaks {property} in {steps} steps\n"));
}
