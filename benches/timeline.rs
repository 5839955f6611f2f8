//! Measures how long a jump to any moment of a long run takes, and the time and memory that its
//! history costs. The run has five nodes, 50 writes per second, and the safety checks.
//!
//! `cargo bench --bench timeline` runs 1,000,000 events. The arguments set that number and
//! `snapshot_after`: `cargo bench --bench timeline -- 10000000 1000`.
//!
//! Memory counts the bytes that are allocated and not yet freed.

use std::time::{Duration, Instant};

use flotilla_explain::Run;
use flotilla_raft::{Span, Time};
use flotilla_simulator::scenario::Advance;
use flotilla_simulator::sim::{Action, Config, LoadConfig, Probability};
use flotilla_timeline::{JourneyProgress, PlayOutcome, Timeline};
use peak_alloc::PeakAlloc;

#[global_allocator]
static ALLOCATED: PeakAlloc = PeakAlloc;

/// The default length of the run.
const EVENTS: u64 = 1_000_000;
/// Memory is printed after this many events, and after each doubling.
const FIRST_REPORT: u64 = 250_000;
const SEEKS: usize = 1_000;
/// Events per turn when runs with and without a history alternate.
const PIECE: u64 = 20_000;
const FOREVER: Time = Time(u64::MAX);

fn main() {
    let mut numbers = std::env::args().filter_map(|argument| argument.parse().ok());
    let events = numbers.next().unwrap_or(EVENTS);
    let snapshot_after = numbers.next().unwrap_or(0);
    println!("five nodes, 50 writes a second, snapshot_after = {snapshot_after}");
    print_price(&cluster(snapshot_after), events);
    let before = allocated();
    let mut timeline = print_growth(cluster(snapshot_after), events);
    print_seeks(&mut timeline);
    print_parts(timeline, before);
}

fn cluster(snapshot_after: u64) -> Run {
    let mut config = Config::default();
    config.raft.snapshot_after = snapshot_after;
    let mut run = Run::live(config, 1);
    let load = LoadConfig {
        clients: 4,
        interval: Span(20_000),
        keys: 5,
        writes: Probability::from_percent(100),
        until: FOREVER,
        region: None,
    };
    run.act(Action::Load(load))
        .expect("the load is a possible one");
    run
}

/// Prints the time that a history costs, by running the same events in turns with and without one.
fn print_price(start: &Run, events: u64) {
    let (mut run, mut timeline) = (start.clone(), Timeline::new(start.clone()));
    let (mut alone, mut kept, mut ratios) = (Duration::ZERO, Duration::ZERO, Vec::new());
    for _ in 0..events.min(EVENTS) / PIECE {
        let without = time(|| {
            for _ in 0..PIECE {
                assert_eq!(run.advance(FOREVER), Advance::Event);
            }
        });
        let with = time(|| {
            timeline.play(FOREVER, PIECE as usize, &mut |_| {});
        });
        ratios.push(with.as_secs_f64() / without.as_secs_f64());
        (alone, kept) = (alone + without, kept + with);
    }
    ratios.sort_by(f64::total_cmp);
    let rate = |took: Duration| events.min(EVENTS) as f64 / took.as_secs_f64();
    println!(
        "events a second: {:.0} without a history, {:.0} with one; by pairs {:.2} × as long",
        rate(alone),
        rate(kept),
        ratios[ratios.len() / 2]
    );
}

/// Prints the memory of the run and its history as they grow.
fn print_growth(start: Run, events: u64) -> Timeline {
    let before = allocated();
    let mut timeline = Timeline::new(start);
    let mut next_report = FIRST_REPORT.min(events);
    loop {
        let left = next_report - timeline.run().world().events();
        let played = timeline.play(FOREVER, left as usize, &mut |_| {});
        print_bytes(&timeline, allocated() - before);
        if played == PlayOutcome::TooLarge {
            println!("larger than a run may be: compact its logs");
        }
        if next_report == events || played == PlayOutcome::TooLarge {
            return timeline;
        }
        next_report = (2 * next_report).min(events);
    }
}

fn print_bytes(timeline: &Timeline, all: usize) {
    let world = timeline.run().world();
    let per_event = |bytes: usize| bytes as f64 / world.events() as f64;
    println!(
        "{:>10} events, {:>6} s, {:>7} operations: {:>6.1} MB in all, {:.1} bytes an event; \
         {} checkpoints",
        world.events(),
        world.now().0 / 1_000_000,
        world.operations().len(),
        all as f64 / 1e6,
        per_event(all),
        timeline.branch().checkpoints(),
    );
}

/// Prints the time of jumps to random moments.
fn print_seeks(timeline: &mut Timeline) {
    let end = timeline.branch().end().at.0;
    let mut random = Random(1);
    let mut took: Vec<Duration> = (0..SEEKS)
        .map(|_| {
            let at = Time(random.next() % (end + 1));
            time(|| {
                timeline.seek(at);
                assert_eq!(
                    timeline.work(usize::MAX, &mut |_| {}),
                    JourneyProgress::Arrived
                );
            })
        })
        .collect();
    took.sort();
    println!(
        "{SEEKS} seeks to random moments: p50 {:.2?}, p99 {:.2?}, longest {:.2?}",
        took[SEEKS / 2],
        took[SEEKS * 99 / 100],
        took[SEEKS - 1]
    );
}

/// Prints how the memory divides between the run at its end and its history.
fn print_parts(mut timeline: Timeline, before: usize) {
    timeline.seek_end();
    timeline.work(usize::MAX, &mut |_| {});
    let (run, all) = (timeline.run().clone(), allocated());
    drop(timeline);
    let alone = allocated();
    println!(
        "the run {:.1} MB, its history beside it {:.1} MB",
        (alone - before) as f64 / 1e6,
        (all - alone) as f64 / 1e6
    );
    drop(run);
}

fn allocated() -> usize {
    ALLOCATED.current_usage()
}

fn time(work: impl FnOnce()) -> Duration {
    let clock = Instant::now();
    work();
    clock.elapsed()
}

/// Marsaglia's xorshift, which gives the same numbers in every run.
struct Random(u64);

impl Random {
    fn next(&mut self) -> u64 {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        self.0.wrapping_mul(0x2545_F491_4F6C_DD1D) >> 1
    }
}
