use flotilla_raft::{MembershipChange, Policy, RuleChange};

use super::*;
use crate::sim::{Config, Heal, NetworkChange, NodeChange, SpanRange};

const PATIENCE: Span = Span::from_secs(30);

fn after_seconds(seconds: u64) -> World {
    let mut world = World::new(Config::default(), 1);
    run_for(&mut world, Span::from_secs(seconds));
    world
}

fn run_for(world: &mut World, span: Span) {
    let until = world.now() + span;
    while world.next_time().is_some_and(|next| next <= until) {
        world.step();
    }
    world.pass_to(until);
}

fn act(world: &mut World, action: Action) {
    world.act(action).expect("it can be done");
}

fn s(number: u8) -> NodeId {
    NodeId::new(number).expect("it is small")
}

/// Demands that all servers work, whether or not Raft promises it.
fn serves(world: &World, patience: Span) -> Result<(), Detail> {
    let side = world.servers().iter().map(Server::id).collect();
    let world = world.clone();
    let mut trial = LivenessProbe {
        observer: None,
        world,
        side,
        patience,
        spread_terms: NodeSet::EMPTY,
    };
    trial.run()
}

fn set(numbers: &[u8]) -> NodeSet {
    numbers.iter().copied().map(s).collect()
}

fn crash(number: u8) -> Action {
    Action::Crash(s(number))
}

fn members(numbers: &[u8]) -> Action {
    Action::ChangeMembers(MembershipChange::Members(set(numbers)))
}

fn add_learner(number: u8) -> Action {
    Action::ChangeMembers(MembershipChange::AddLearner(s(number)))
}

/// S1 leads five servers. A group of actions follows after each second, and the run ends with the last one.
fn led_by_s1(policy: Policy, groups: &[&[Action]]) -> World {
    let mut config = Config::default();
    config.raft.policy = policy;
    let mut world = World::new(config, 1);
    act(&mut world, Action::Timeout(s(1)));

    for (place, group) in groups.iter().enumerate() {
        run_for(&mut world, Span::from_secs(1));
        if place == 0 {
            assert_eq!(world.leader(), Some(s(1)));
        }
        for action in *group {
            act(&mut world, action.clone());
        }
    }
    run_for(&mut world, Span(1));
    world
}

#[test]
fn healthy_cluster_passes_and_stays_unchanged() {
    let world = after_seconds(5);
    let digest = world.digest();
    assert_eq!(judge(&world, true), Ok(None));
    assert_eq!(world.digest(), digest);
}

#[test]
fn late_answer_violates_liveness() {
    let too_short = Span::from_millis(1);
    assert!(serves(&after_seconds(5), too_short).is_err());
}

#[test]
fn nothing_is_served_without_majority() {
    let mut world = after_seconds(5);
    act(&mut world, Action::Partition(Vec::new()));
    assert_eq!(serves(&world, PATIENCE), Err(Detail::NotRead(PATIENCE)));
    act(&mut world, Action::Heal(Heal::All));
    assert_eq!(judge(&world, true), Ok(None));
}

#[test]
fn nothing_is_served_without_leader() {
    let mut world = World::new(Config::default(), 1);
    act(&mut world, Action::Partition(Vec::new()));
    assert_eq!(serves(&world, PATIENCE), Err(Detail::NobodyLed(PATIENCE)));
}

#[test]
fn every_reachable_member_needs_the_write() {
    let world = led_by_s1(Policy::CORRECT, &[&[crash(2)]]);
    let wrong = Detail::NotApplied(PATIENCE, s(2));
    assert_eq!(serves(&world, PATIENCE), Err(wrong));
}

#[test]
fn majority_must_progress_alone() {
    let needs_all = Policy::of([RuleChange::CommitNeedsAll]);
    let cases: [&[&[Action]]; _] = [
        &[&[crash(1), crash(2)]],
        &[&[Action::Pause(s(1))]],
        &[&[Action::Isolate(s(1)), crash(5)]],
        &[&[Action::Partition(vec![set(&[1, 2]), set(&[3, 4, 5])])]],
        &[&[members(&[4, 5, 6])], &[1, 2, 3, 4].map(crash)],
    ];
    for steps in cases {
        let right = led_by_s1(Policy::CORRECT, steps);
        assert_eq!(judge(&right, true), Ok(None), "{steps:?}");
        assert_eq!(
            judge(&right, false),
            Err(LivenessExemption::Unsafe),
            "{steps:?}"
        );
        let wrong = led_by_s1(needs_all, steps);
        assert!(matches!(judge(&wrong, true), Ok(Some(_))), "{steps:?}");
    }
}

#[test]
fn skips_faults_outside_raft_guarantees() {
    let hangs = Action::Node {
        node: s(3),
        change: Some(NodeChange {
            disk_hangs: Some(true),
            ..NodeChange::NONE
        }),
    };
    let remove = Action::ChangeMembers(MembershipChange::Remove(s(2)));
    for (steps, why) in [
        (
            vec![crash(2), crash(3), crash(4)],
            LivenessExemption::Down(s(2)),
        ),
        (
            vec![Action::Cut((1..=4).map(|to| (s(5), s(to))).collect())],
            LivenessExemption::Cut(s(5), s(1)),
        ),
        (
            vec![crash(2), Action::Cut(vec![(s(4), s(5)), (s(5), s(4))])],
            LivenessExemption::Cut(s(4), s(5)),
        ),
        (vec![hangs], LivenessExemption::DiskHangs(s(3))),
        // The old voters of a joint configuration lack a majority.
        (
            vec![members(&[1, 2]), crash(3), crash(4), crash(5)],
            LivenessExemption::Down(s(3)),
        ),
        // The run ends before the second change, which leaves two of four voters.
        (
            vec![crash(4), crash(5), add_learner(6), remove],
            LivenessExemption::Down(s(4)),
        ),
    ] {
        let world = led_by_s1(Policy::CORRECT, &[&steps]);
        assert_eq!(judge(&world, true), Err(why), "{steps:?}");
    }
}

#[test]
fn slow_network_is_not_judged() {
    let mut slow = after_seconds(5);
    let change = NetworkChange {
        latency: Some(SpanRange::from_millis(400, 500)),
        ..NetworkChange::default()
    };
    act(&mut slow, Action::Network(change));
    let verdict = judge(&slow, true);
    assert!(matches!(verdict, Err(LivenessExemption::SlowElections(..))));
}

#[test]
fn single_server_change_may_await_crashed_server() {
    let add = Action::ChangeMembers(MembershipChange::AddVoter(s(6)));
    let world = led_by_s1(Policy::CORRECT, &[&[add_learner(6), crash(6)], &[add]]);
    let leader = world.server(s(1)).and_then(Server::node).expect("it runs");
    assert!(leader.waiting_change().is_some());
    assert_eq!(judge(&world, true), Ok(None));
    let waits = Detail::ChangeWaits(PATIENCE, s(1));
    assert_eq!(serves(&world, PATIENCE), Err(waits));
}

#[test]
fn read_does_not_wait_for_removed_server() {
    let config = Config {
        nodes: NodeSet::first(2),
        ..Config::default()
    };
    let mut world = World::new(config, 1);
    while world.leader().is_none() {
        world.step();
    }
    run_for(&mut world, Span::from_secs(1));
    let leader = world.leader().expect("nothing has happened to it");
    let mut ids = world.servers().iter().map(Server::id);
    let other = ids.find(|&id| id != leader).expect("there are two");
    act(&mut world, Action::Pause(other));
    let client = world.client_named("c1");
    let operation = Operation::Get { key: "x".into() };
    let node = Some(leader);
    act(
        &mut world,
        Action::Client {
            client,
            operation,
            node,
        },
    );
    run_for(&mut world, Span::from_millis(100));
    let change = MembershipChange::Remove(other);
    act(&mut world, Action::ChangeMembers(change));
    run_for(&mut world, Span::from_secs(1));
    assert_eq!(judge(&world, true), Ok(None));
}
