//! Measures the simulator in events per second of processor time, and as a multiple of real time.
//! The lines differ in load, number of nodes, and observers:
//!
//! - `nobody`: the bare world.
//! - `oracles`: with the safety checks.
//! - `counters`: also with the counters and the script, as in `flotilla run` and `flotilla hunt`.
//! - `explanations`: also with these, as in `flotilla run --why`.
//! - `timeline`: also with the history of the run, as in the page.
//!
//! The `growth` lines show whether an event costs more after many commits. The `restarts` lines
//! show that for random faults, after which servers apply their logs again.
//!
//! `cargo bench --bench simulator`; words select lines of the output: `cargo bench --bench
//! simulator -- load=idle nodes=5`, `cargo bench --bench simulator -- growth`

mod common;

use std::time::Duration;

use common::clusters::Load;
use common::line_filter::LineFilter;
use common::paired::Paired;
use common::timing::{median, processor_time};
use common::work::Work;
use flotilla_explain::Run;
use flotilla_raft::Time;
use flotilla_simulator::check::Monitor;
use flotilla_simulator::scenario::{Advance, Observer, RunState, Runner};
use flotilla_simulator::sim::World;
use flotilla_timeline::{PlayOutcome, Timeline};

const EVENTS: u64 = 50_000;
const FOREVER: Time = Time(u64::MAX);
const REPETITIONS: usize = 7;

const fn name(load: Load) -> &'static str {
    match load {
        Load::Idle => "idle",
        Load::Writes => "50-writes-a-second",
        Load::Chaos => "chaos",
    }
}

/// A world with its observers.
trait Watched: Clone {
    fn simulate(&mut self, events: u64);
    fn world(&self) -> &World;
}

impl Watched for World {
    fn simulate(&mut self, events: u64) {
        for _ in 0..events {
            assert!(self.step());
        }
    }

    fn world(&self) -> &World {
        self
    }
}

/// A world with the safety checks.
impl Watched for (World, Monitor) {
    fn simulate(&mut self, events: u64) {
        let (world, oracles) = self;
        for _ in 0..events {
            assert!(world.step());
            oracles.observe(world);
        }
    }

    fn world(&self) -> &World {
        &self.0
    }
}

impl<O: Observer> Watched for Runner<O> {
    fn simulate(&mut self, events: u64) {
        for _ in 0..events {
            assert_eq!(self.advance(FOREVER), Advance::Event);
        }
    }

    fn world(&self) -> &World {
        RunState::world(self)
    }
}

impl Watched for Timeline {
    fn simulate(&mut self, events: u64) {
        assert_eq!(
            self.play(FOREVER, events as usize, &mut |_| {}),
            PlayOutcome::Part
        );
    }

    fn world(&self) -> &World {
        self.run().world()
    }
}

struct Events<W>(W);

impl<W: Watched> Work for Events<W> {
    fn run(&mut self) {
        self.0.simulate(EVENTS);
    }
}

fn time_of(start: &impl Watched) -> Duration {
    processor_time(Events(start.clone()))
}

/// The sorted times of all repetitions, after one for warming up.
fn times_of(start: &impl Watched) -> Vec<Duration> {
    let mut times: Vec<_> = (0..=REPETITIONS).map(|_| time_of(start)).skip(1).collect();
    times.sort();
    times
}

fn print_speed(line: &str, start: &impl Watched) {
    let times = times_of(start);
    let rate = |time: Duration| EVENTS as f64 / time.as_secs_f64();
    let mut end = Events(start.clone());
    end.run();
    let simulated = (end.0.world().now()).since(start.world().now());
    let simulated = Duration::from_micros(simulated.as_micros());
    let time = median(&times);
    println!(
        "{line} {:.0} events a second ({:.0}..{:.0}), {:.0} × real time",
        rate(time),
        rate(times[REPETITIONS - 1]),
        rate(times[0]),
        simulated.as_secs_f64() / time.as_secs_f64(),
    );
}

/// Prints the cost of an event after more and more commits, relative to the first measurement.
fn print_growth(snapshot_after: u64) {
    let mut run = common::clusters::under(Load::Writes, 5, snapshot_after);
    let committed = [10_000, 100_000, 1_000_000];
    let starts = committed.map(|entries| {
        while run.world().tally().ok < entries {
            run.simulate(1);
        }
        run.clone()
    });
    assert!(run.monitor().is_safe());
    let mut ratios = [const { Vec::new() }; 3];
    for repetition in 0..=REPETITIONS {
        let times = starts.each_ref().map(time_of);
        for (ratios, time) in ratios.iter_mut().zip(times) {
            if repetition > 0 {
                ratios.push(time.as_secs_f64() / times[0].as_secs_f64());
            }
        }
    }
    for (entries, mut ratios) in committed.into_iter().zip(ratios) {
        ratios.sort_by(f64::total_cmp);
        println!(
            "growth snapshot_after={snapshot_after} committed={entries} {:.2} times the cost of an event after {} ({:.2}..{:.2})",
            median(&ratios),
            committed[0],
            ratios[0],
            ratios[REPETITIONS - 1],
        );
    }
}

/// Runs up to a simulated minute.
struct Minutes(Run, u64);

impl Work for Minutes {
    fn run(&mut self) {
        self.0.run_to(Time(self.1 * 60_000_000));
    }
}

fn print_restarts(snapshot_after: u64) {
    let start = common::clusters::under(Load::Chaos, 5, snapshot_after);
    let paired = Paired::measure(
        3,
        || Minutes(start.clone(), 10),
        || Minutes(start.clone(), 40),
    );
    println!(
        "restarts snapshot_after={snapshot_after} 40 minutes cost {} times as much as 10",
        paired.ratio()
    );
}

fn main() {
    let filter = LineFilter::from_args();
    for load in [Load::Idle, Load::Writes, Load::Chaos] {
        for nodes in [1, 3, 5, 9, 25, 51] {
            let line = |watched| {
                let load = name(load);
                format!("simulator load={load} nodes={nodes} watched-by={watched}")
            };
            let start = common::clusters::under(load, nodes, 0);
            let world = start.world().clone();
            if filter.matches(&line("nobody")) {
                print_speed(&line("nobody"), &world);
            }
            if filter.matches(&line("oracles")) {
                print_speed(&line("oracles"), &(world, start.monitor().clone()));
            }
            if filter.matches(&line("counters")) {
                print_speed(&line("counters"), &start.bare());
            }
            if filter.matches(&line("explanations")) {
                print_speed(&line("explanations"), &start);
            }
            if filter.matches(&line("timeline")) {
                print_speed(&line("timeline"), &Timeline::new(start));
            }
        }
    }
    for snapshot_after in [0, 1_000] {
        if filter.matches(&format!("growth snapshot_after={snapshot_after}")) {
            print_growth(snapshot_after);
        }
        if filter.matches(&format!("restarts snapshot_after={snapshot_after}")) {
            print_restarts(snapshot_after);
        }
    }
}
