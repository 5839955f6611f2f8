//! Tests the data behind the page's history of clients: the operations in a stretch of time, and
//! those that break linearizability.

use std::sync::Arc;

use flotilla_raft::Time;
use flotilla_simulator::check::Linearizability;
use flotilla_simulator::scenario::{BareRun, Scenario};
use flotilla_simulator::sim::OperationRecord;
use proptest::prelude::*;
use test_support::{file, scenario};

fn ended(scenario: Arc<Scenario>) -> BareRun {
    let mut run = BareRun::of(scenario);
    run.run_to_end();
    run
}

fn busy(seed: u64, clients: u32) -> BareRun {
    ended(scenario(&format!(
        "title = \"T\"\nseed = {seed}\nuntil = \"3s\"\n[network]\nloss = 0.1\n\
         [[step]]\nat = \"1s\"\nload = {{ clients = {clients}, rate = 80, keys = 3, writes = 0.5, until = \"3s\" }}\n\
         [[step]]\nat = \"2s\"\ncrash = \"leader\"\n"
    )))
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 40, failure_persistence: None, ..Default::default() })]

    #[test]
    fn interval_lists_its_open_operations(
        (seed, clients) in (0u64..20, 1u32..6),
        (from, long) in (0u64..3_200_000, 0u64..600_000),
        key in prop_oneof![Just(None), Just(Some("k1"))],
        most in prop_oneof![Just(usize::MAX), 0usize..20],
    ) {
        let run = busy(seed, clients);
        let (from, until) = (Time(from), Time(from + long));
        let is_open = |record: &&OperationRecord| {
            record.asked <= until
                && record.ended.is_none_or(|ended| ended >= from)
                && key.is_none_or(|key| **record.operation.key() == *key)
        };
        let numbers = |record: &OperationRecord| record.number;
        let expected = run.world().operations().iter().rev().filter(is_open).map(numbers);
        let all: Vec<u64> = expected.collect();
        let expected = &all[..most.min(all.len())];
        let operations = run.world().operations_between(from, until, key, most);
        let found: Vec<u64> = operations.found.into_iter().map(numbers).collect();
        prop_assert_eq!(found, expected);
        prop_assert_eq!(operations.more, expected.len() < all.len());
    }
}

#[test]
fn reads_without_quorum_violate_linearizability() {
    let run = ended(file("wrong-rules/read-without-quorum"));
    let Linearizability::Broken(broken) = run.monitor().linearizability() else {
        panic!("the reads are linearizable");
    };
    let stale: Vec<u64> = run.monitor().stale_reads().iter().copied().collect();
    assert!(
        stale.contains(&broken.operation),
        "{stale:?} and {broken:?}"
    );
    // The history was linearizable before that answer.
    let mut before = BareRun::new(run.script().clone(), run.scenario().seed);
    while before.world().events() + 1 < broken.event {
        before.advance(Time(u64::MAX));
    }
    assert_eq!(before.monitor().linearizability(), &Linearizability::Holds);
    assert_eq!(before.monitor().stale_reads().size(), 0);
}
