//! Simulated clusters under different loads, for the benchmarks.

use flotilla_explain::Run;
use flotilla_raft::{NodeSet, Span, Time};
use flotilla_simulator::sim::{Action, Config, LoadConfig, Probability};

/// Leaves time for the first election before the load begins.
const WARM_UP: Time = Time(2_000_000);

#[derive(Clone, Copy)]
pub enum Load {
    Idle,
    /// 50 writes per second.
    Writes,
    /// The same writes, with crashes, partitions, pauses and loss.
    Chaos,
}

/// A warmed-up cluster with default settings, whose load is just beginning.
pub fn under(load: Load, nodes: usize, snapshot_after: u64) -> Run {
    let mut config = Config {
        nodes: NodeSet::first(nodes),
        ..Config::default()
    };
    config.raft.snapshot_after = snapshot_after;
    let mut run = Run::live(config, 1);
    run.run_to(WARM_UP);
    let until = Time(u64::MAX);
    let mut act = |action| run.act(action).expect("it can be done");
    if let Load::Writes | Load::Chaos = load {
        act(Action::Load(LoadConfig {
            clients: 4,
            interval: Span::from_millis(20),
            keys: 5,
            writes: Probability::from_percent(100),
            until,
            region: None,
        }));
    }
    if let Load::Chaos = load {
        act(Action::Chaos { until, seed: None });
    }
    run
}
