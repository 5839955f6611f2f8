//! Tests lease reads under random faults. No read is stale while clock drift stays within its
//! bound, and some are stale beyond it.

use flotilla_raft::{NodeId, NodeSet, Rule, Time};
use flotilla_simulator::scenario::{Advance, BareRun};
use flotilla_simulator::sim::kv::{ClientId, Operation};
use flotilla_simulator::sim::{Action, ClockRate, Happening, Heal};
use test_support::{Random, scenario};

const SEEDS: std::ops::RangeInclusive<u64> = 1..=75;
const NODES: u64 = 5;
const END_MS: u64 = 8_000;

struct LeaseResult {
    lease_reads: u64,
    is_safe: bool,
    is_linearizable: bool,
}

/// Draws random actions.
struct RandomUser {
    random: Random,
    /// The leader that was isolated last. It may not know of its successor.
    left_behind: NodeId,
}

impl RandomUser {
    fn node(&mut self) -> NodeId {
        NodeId::from_index(self.random.below(NODES) as usize)
    }

    /// Draws an action. A changed clock gets one of the `rates`.
    fn action(&mut self, rates: [f64; 2], run: &BareRun) -> Action {
        let node = self.node();
        let leader = run.world().leader().unwrap_or(node);
        match self.random.below(20) {
            0 => Action::Crash(node),
            1 => Action::Crash(leader),
            2..=4 => Action::Restart(node),
            5 => Action::Timeout(node),
            6 => Action::Transfer(node),
            7 => {
                self.left_behind = leader;
                Action::Isolate(leader)
            }
            8 => Action::Pause(leader),
            9 | 10 => Action::Resume(node),
            11 => {
                let near = std::iter::once(leader).chain([self.node()]);
                let near: NodeSet = near.collect();
                Action::Partition(vec![near, NodeSet::first(NODES as usize).difference(near)])
            }
            12 => Action::Cut(vec![(node, leader)]),
            13 => Action::Heal(Heal::All),
            14..=17 => Action::Client {
                client: ClientId(0),
                operation: Operation::Get { key: "k1".into() },
                node: Some(self.left_behind),
            },
            _ => {
                let rate = ClockRate::new(rates[self.random.below(2) as usize]);
                Action::Clock {
                    node: [node, leader][self.random.below(2) as usize],
                    rate: rate.expect("it is a rate that a clock can have"),
                }
            }
        }
    }
}

fn run(seed: u64, rates: [f64; 2]) -> LeaseResult {
    let followers = if seed.is_multiple_of(2) {
        "followers"
    } else {
        "leader"
    };
    let scenario = scenario(&format!(
        r#"
        title = "leases"
        until = "{END_MS}ms"
        [network]
        latency = "1ms..20ms"
        loss = 0.02
        duplicate = 0.02
        [raft]
        reads = "lease"
        [disk]
        sync = "0ms..5ms"
        [proxy]
        reads = "{followers}"
        timeout = "100ms"
        [[step]]
        load = {{ clients = 6, rate = 200, keys = 2, writes = 0.4, until = "{END_MS}ms" }}
        "#
    ));
    let mut run = BareRun::new(scenario, seed);
    let mut user = RandomUser {
        random: Random(seed),
        left_behind: NodeId::from_index(0),
    };
    let mut lease_reads = 0;
    let mut at = Time(0);
    while at < Time(END_MS * 1_000) {
        at = Time(at.0 + 10_000 + user.random.below(120_000));
        loop {
            match run.advance(at) {
                Advance::Idle => break,
                Advance::Script => {}
                Advance::Event => {
                    let happenings = run.world().happenings().iter();
                    let under_lease = happenings
                        .filter(|h| matches!(h, Happening::Rule(_, Rule::LeaseRead { .. })));
                    lease_reads += under_lease.count() as u64;
                }
            }
        }
        // Skip impossible actions.
        let _ = run.act(user.action(rates, &run));
    }
    LeaseResult {
        lease_reads,
        is_safe: run.monitor().is_safe(),
        is_linearizable: run.monitor().linearizability().verdict() == Some(true),
    }
}

#[test]
fn no_stale_reads_within_clock_bound() {
    let mut lease_reads = 0;
    for seed in SEEDS {
        let outcome = run(seed, [0.9, 1.125]);
        assert!(outcome.is_safe, "seed {seed}");
        assert!(outcome.is_linearizable, "seed {seed}");
        lease_reads += outcome.lease_reads;
    }
    assert!(
        lease_reads > 20 * SEEDS.count() as u64,
        "{lease_reads} reads"
    );
}

#[test]
fn only_reads_fail_beyond_clock_bound() {
    let outcomes: Vec<LeaseResult> = SEEDS.map(|seed| run(seed, [0.1, 1.0])).collect();
    assert!(outcomes.iter().all(|outcome| outcome.is_safe));
    assert!(outcomes.iter().any(|outcome| !outcome.is_linearizable));
}
