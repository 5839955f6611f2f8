//! The memory of a run and its history stops growing, however long the run lasts.

use std::sync::{Mutex, MutexGuard, PoisonError};

use flotilla_explain::Run;
use flotilla_raft::{NodeSet, Span, Time};
use flotilla_simulator::scenario::parse;
use flotilla_simulator::sim::{Action, Config, LoadConfig, OPERATIONS_KEPT, Probability};
use flotilla_timeline::{Granularity, JourneyProgress, PlayOutcome, Timeline};
use peak_alloc::PeakAlloc;

#[global_allocator]
static ALLOCATED: PeakAlloc = PeakAlloc;

const FOREVER: Time = Time(u64::MAX);

/// The allocator counts for all threads, so the tests take turns.
fn take_turn() -> MutexGuard<'static, ()> {
    static TURN: Mutex<()> = Mutex::new(());
    TURN.lock().unwrap_or_else(PoisonError::into_inner)
}

/// One node with a compacted log, under a load so heavy that most events belong to operations.
fn busy() -> Run {
    let mut config = Config {
        nodes: NodeSet::first(1),
        ..Config::default()
    };
    config.raft.snapshot_after = 100;
    let mut run = Run::live(config, 1);
    let load = LoadConfig {
        clients: 40,
        interval: Span(2_000),
        keys: 5,
        writes: Probability::from_percent(80),
        until: FOREVER,
        region: None,
    };
    run.act(Action::Load(load))
        .expect("the load is a possible one");
    run
}

/// Plays until clients have begun this many operations, and returns the bytes in use.
fn bytes_after(timeline: &mut Timeline, operations: usize) -> usize {
    while timeline.run().world().operations().len() < operations {
        let played = timeline.play(FOREVER, 1_000, &mut |_| {});
        assert_eq!(played, PlayOutcome::Part);
    }
    ALLOCATED.current_usage()
}

#[test]
fn memory_of_long_run_is_bounded() {
    let _turn = take_turn();
    let before = ALLOCATED.current_usage();
    let coarse = Granularity {
        segment: 2_048,
        per_doubling: 8,
        weight: 200_000,
    };
    let mut timeline = Timeline::new(busy()).with_granularity(coarse);
    // The world keeps between one and two times `OPERATIONS_KEPT` records. Measure twice at the
    // same point of that cycle.
    let long = bytes_after(&mut timeline, 4 * OPERATIONS_KEPT) - before;
    let longer = bytes_after(&mut timeline, 6 * OPERATIONS_KEPT) - before;
    let operations = timeline.run().world().operations();
    assert!(operations.known() <= 2 * OPERATIONS_KEPT);
    assert!(
        longer < long + long / 10,
        "{long} bytes, and {longer} of a run half as long again"
    );
    // The run alone, without a history.
    let run = timeline.run().clone();
    drop(timeline);
    let alone = ALLOCATED.current_usage() - before;
    assert!(alone < 100_000_000, "{alone} bytes");
    drop(run);
}

#[test]
fn old_operations_are_recalled_from_latest_state() {
    let _turn = take_turn();
    let mut timeline = Timeline::new(busy()).with_granularity(Granularity {
        segment: 16,
        per_doubling: 4,
        ..Granularity::PAGE
    });
    bytes_after(&mut timeline, 2_000);
    let all: Vec<_> = timeline
        .run()
        .world()
        .operations()
        .iter()
        .cloned()
        .collect();
    for event in [100, 5_000] {
        timeline.seek_event(event);
        assert_eq!(
            timeline.work(usize::MAX, &mut |_| {}),
            JourneyProgress::Arrived
        );
        let operations = timeline.run().world().operations();
        assert_eq!(operations.begin(), 0);
        let over = operations.iter().filter(|record| record.ended.is_some());
        for record in over {
            assert_eq!(record, &all[record.number as usize - 1]);
        }
    }
}

/// Plays a scenario to its end, and returns the bytes that its timeline takes.
fn played(text: &str) -> (Timeline, usize) {
    let run = Run::new(parse(text).unwrap().into(), 1);
    let before = ALLOCATED.current_usage();
    let mut timeline = Timeline::new(run).with_granularity(Granularity {
        per_doubling: 16,
        ..Granularity::PAGE
    });
    assert_eq!(
        timeline.play(FOREVER, usize::MAX, &mut |_| {}),
        PlayOutcome::All
    );
    (timeline, ALLOCATED.current_usage() - before)
}

#[test]
fn open_write_costs_one_record() {
    let _turn = take_turn();
    let under_load = |request: &str| {
        played(&format!(
            r#"
            title = "Steady writes"
            until = "200s"
            step = [
                {request}
                {{ at = "600ms", after_events = 1, unplug = "S3" }},
                {{ at = "1.6s", restart = "S3" }},
                {{ at = "1.6s", load = {{ keys = 1, writes = 1.0 }} }},
            ]
            "#
        ))
    };
    let (_, usual) = under_load("");

    // The load writes k1.
    for write in [
        r#"put = "x""#,
        r#"put = "k1""#,
        r#"cas = "k1", expect = """#,
    ] {
        let (mut timeline, bytes) = under_load(&format!(
            r#"{{ at = "600ms", request = {{ {write}, value = "1" }} }},"#
        ));
        assert!(
            bytes < usual + usual / 4,
            "{write}: {bytes} bytes, and usually {usual}"
        );

        timeline.seek(Time(60_000_000));
        timeline.work(usize::MAX, &mut |_| {});
        assert_eq!(timeline.run().world().operation(1).unwrap().ended, None);
    }
}

#[test]
fn holding_a_held_message_costs_nothing() {
    let _turn = take_turn();
    let [few, many] = [100, 1_000].map(|times| {
        let (timeline, _) = played(&format!(
            r#"
            title = "Hold again and again"
            step = [
                {{ manual_timeouts = true }},
                {{ timeout = "S1" }},
                {{ at = "1s", every = "10ms", times = {times}, hold = {{ optional = true }} }},
            ]
            "#
        ));
        timeline.run().world().pending_items()
    });
    assert!(many < 12 * few, "{few} and {many}");
}
