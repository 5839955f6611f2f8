//! Crashes each node after every single event of a run with slow disks, and thus before and after
//! each write is durable. The node restarts, and the checks watch the rest of the run.

use flotilla_raft::{NodeId, NodeSet, Rule, Time};
use flotilla_simulator::check::Monitor;
use flotilla_simulator::scenario::{Advance, BareRun};
use flotilla_simulator::sim::{Action, Happening, Heal, World};
use test_support::run;

/// The end of the script, which has an election, writes, an isolated leader and another election.
const SCRIPT_MS: u64 = 1_400;
/// The time that a branch runs after the crash.
const BRANCH_MS: u64 = 12_000;
/// The downtimes to try.
const DOWN_MS: [u64; 2] = [0, 400];

fn script(lose_unsynced: bool, snapshot_after: u64) -> BareRun {
    // A node sends a snapshot only after it has compacted entries, so the cluster must go on
    // without the old leader.
    let new_leader = if snapshot_after > 0 {
        r#", node = "S2""#
    } else {
        ""
    };
    run(&format!(
        r#"
        title = "a short run with slow disks"
        nodes = 3
        until = "{SCRIPT_MS}ms"
        [raft]
        snapshot_after = {snapshot_after}
        [disk]
        sync = "5ms..15ms"
        lose_unsynced = {lose_unsynced}
        [[step]]
        timeout = "S1"
        [[step]]
        at = "150ms"
        put = {{ key = "x", value = "1" }}
        [[step]]
        at = "300ms"
        isolate = "S1"
        [[step]]
        put = {{ key = "x", value = "2", client = "c2", node = "S1" }}
        [[step]]
        at = "400ms"
        timeout = "S2"
        [[step]]
        at = "600ms"
        put = {{ key = "x", value = "3", client = "c3"{new_leader} }}
        [[step]]
        at = "900ms"
        heal = true
        "#
    ))
}

/// Runs to `until`, and checks every event.
fn run_to(world: &mut World, monitor: &mut Monitor, until: Time) {
    while world.next_time().is_some_and(|next| next <= until) {
        world.step();
        monitor.observe(world);
    }
    world.pass_to(until);
}

fn act(world: &mut World, monitor: &mut Monitor, action: Action) {
    if world.act(action).is_ok() {
        monitor.observe(world);
    }
}

/// Runs a copy of `run` in which `node` crashes now.
fn branch(run: &BareRun, node: NodeId, down_ms: u64) -> Result<(), String> {
    let (mut world, mut monitor) = (run.world().clone(), run.monitor().clone());
    let crashed = world.now();
    act(&mut world, &mut monitor, Action::Crash(node));
    let back = Time(crashed.0 + down_ms * 1_000);
    run_to(&mut world, &mut monitor, back);
    act(&mut world, &mut monitor, Action::Restart(node));
    act(&mut world, &mut monitor, Action::Heal(Heal::All));
    run_to(
        &mut world,
        &mut monitor,
        Time(crashed.0 + BRANCH_MS * 1_000),
    );
    monitor.end(&world);
    match monitor.violations().first() {
        None => Ok(()),
        Some(first) => Err(format!(
            "{node} crashes at {crashed} for {down_ms} ms: {first:?}"
        )),
    }
}

fn every_branch(lose_unsynced: bool, snapshot_after: u64) -> u64 {
    let mut run = script(lose_unsynced, snapshot_after);
    let end = Time(SCRIPT_MS * 1_000);
    let mut branches = 0;
    loop {
        match run.advance(end) {
            Advance::Idle => return branches,
            Advance::Script => {}
            Advance::Event => {
                for node in NodeSet::first(3).iter() {
                    for down_ms in DOWN_MS {
                        branch(&run, node, down_ms).expect("nothing falls");
                        branches += 1;
                    }
                }
            }
        }
    }
}

#[test]
fn crash_during_write_is_safe() {
    let branches = every_branch(true, 0) + every_branch(false, 0);
    assert!(branches > 1_000, "{branches} branches");
}

/// The isolated node gets a snapshot, which replaces the entries that only it has.
#[test]
fn crash_during_snapshot_is_safe() {
    let mut run = script(true, 2);
    let mut installed = NodeSet::EMPTY;
    while run.advance(Time(SCRIPT_MS * 1_000)) != Advance::Idle {
        for happening in run.world().happenings() {
            if let Happening::Rule(node, Rule::InstallSnapshot { .. }) = happening {
                installed.insert(*node);
            }
        }
    }
    assert_eq!(installed, NodeSet::first(1));
    let branches = every_branch(true, 2) + every_branch(false, 2);
    assert!(branches > 1_000, "{branches} branches");
}
