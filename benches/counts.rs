//! Counts the allocations of the core and the simulator for fixed amounts of work. Unlike times,
//! these counts are the same in every run, even on a busy machine.
//!
//! `cargo bench --bench counts -- CASE …` runs the named cases, or all of them. To count
//! instructions as well, run the program under `valgrind --tool=callgrind
//! --toggle-collect='*counted_work*'`.

mod common;

use std::alloc::System;

use common::clusters::Load;
use common::driver::{Case, Cluster};
use common::flotilla::Flotilla;
use common::work::Work;
use flotilla_explain::Run;
use flotilla_raft::Time;
use flotilla_search::hunt::Hunt;
use flotilla_simulator::scenario::Advance;
use stats_alloc::{INSTRUMENTED_SYSTEM, Region, StatsAlloc};

#[global_allocator]
static ALLOCATOR: &StatsAlloc<System> = &INSTRUMENTED_SYSTEM;

const EVENTS: u64 = 20_000;

/// The work, and its number of units.
type Prepared = (Box<dyn Work>, u64);
/// The name of a case, its unit of work, and the function that prepares it.
type Counted = (&'static str, &'static str, fn() -> Prepared);

const ALL: [Counted; 10] = [
    ("core-3-nodes", "command", || {
        core("nodes=3 batch=1 drive=event payload=16")
    }),
    ("core-5-nodes", "command", || {
        core("nodes=5 batch=1 drive=event payload=16")
    }),
    ("core-64-one-by-one", "command", || {
        core("nodes=3 batch=64 drive=drain payload=16")
    }),
    ("core-64-as-one", "command", || {
        core("nodes=3 batch=64-as-one drive=event payload=16")
    }),
    ("simulator-idle", "event", || simulator(Load::Idle, 5, 0)),
    ("simulator-writes", "event", || {
        simulator(Load::Writes, 5, 0)
    }),
    ("simulator-writes-after-5000", "event", || {
        simulator(Load::Writes, 5, 5_000)
    }),
    ("simulator-chaos", "event", || simulator(Load::Chaos, 5, 0)),
    ("simulator-51-nodes", "event", || {
        simulator(Load::Writes, 51, 0)
    }),
    ("hunt", "schedule", || {
        (Box::new(Schedules), Schedules::COUNT)
    }),
];

fn main() {
    // Cargo adds `--bench`.
    let wanted: Vec<String> = std::env::args()
        .skip(1)
        .filter(|word| word != "--bench")
        .collect();
    for (name, unit, prepare) in ALL {
        if wanted.is_empty() || wanted.iter().any(|wanted| wanted == name) {
            let (mut work, units) = prepare();
            let region = Region::new(ALLOCATOR);
            counted_work(&mut *work);
            let asked = region.change();
            println!(
                "{name} {units} {unit} {} {}",
                asked.allocations + asked.reallocations,
                asked.bytes_allocated,
            );
        }
    }
}

/// Callgrind counts the instructions inside this function.
#[inline(never)]
fn counted_work(work: &mut dyn Work) {
    work.run();
}

/// The core alone, in the case that `cargo bench --bench versus_raft_rs` prints as `line`.
fn core(line: &str) -> Prepared {
    let case = Case::all()
        .into_iter()
        .find(|case| case.to_string() == line);
    let case = case.expect("there is such a line");
    (Box::new(Cluster::<Flotilla>::new(case)), case.commands())
}

/// Events of a whole run with all its checks, starting after `after` successful operations.
fn simulator(load: Load, nodes: usize, after: u64) -> Prepared {
    let mut run = common::clusters::under(load, nodes, 0);
    while run.world().tally().ok < after {
        assert_eq!(run.advance(Time(u64::MAX)), Advance::Event);
    }
    (Box::new(Events(run)), EVENTS)
}

struct Events(Run);

impl Work for Events {
    fn run(&mut self) {
        for _ in 0..EVENTS {
            assert_eq!(self.0.advance(Time(u64::MAX)), Advance::Event);
        }
    }
}

struct Schedules;

impl Schedules {
    const COUNT: u64 = 10;
}

impl Work for Schedules {
    fn run(&mut self) {
        for seed in 1..=Self::COUNT {
            assert_eq!(Hunt::default().seed(seed), None);
        }
    }
}
