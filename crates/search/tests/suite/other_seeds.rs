//! Repeats runs with other seeds, as *200 seeds* does, and checks what each step meets there.

use std::collections::BTreeMap;

use flotilla_raft::{MessageKind, NodeId, Span, Time};
use flotilla_search::experiment::{Experiment, OriginalRun, Quantity};
use flotilla_simulator::scenario::{
    BareRun, ExpectedRole, InFlight, Links, NodeSelector, Scenario, Selector, Verb, parse, role,
    write,
};
use flotilla_simulator::sim::kv::Operation;
use flotilla_simulator::sim::{
    Activity, Config, ENDLESS, LoadConfig, NodeChange, Server, SpanRange, Stream, World,
};
use test_support::{at_millis, scenario, seeds};

/// A server that a step names, just before that step.
#[derive(Clone, Copy, PartialEq, Debug)]
struct Meeting {
    server: NodeId,
    role: ExpectedRole,
    is_leader: bool,
}

/// Runs the script as it is, and returns the meetings of each step.
fn meetings(script: &Scenario) -> Vec<Vec<Meeting>> {
    let mut run = BareRun::of(script.clone());
    let mut all = Vec::new();
    while let Some(step) = script.steps.get(all.len()) {
        let before = run.clone();
        run.advance(script.until);
        if run.steps_taken() == all.len() {
            continue;
        }

        let world = before.world();
        let mut verb = step.verb.clone();
        let servers = verb.servers_mut().into_iter();
        let servers = servers.filter_map(|word| world.server(word.server_in(world)?));
        all.push(Vec::from_iter(servers.map(|server| Meeting {
            server: server.id(),
            role: role(server),
            is_leader: world.leader() == Some(server.id()),
        })));
    }

    run.run_to_end();
    assert!(!run.has_impossible_step(), "{}", write(script));
    all
}

/// Returns the scripts of the runs that count.
fn assert_repeats(original: &Scenario, seeds: u64) -> Vec<Scenario> {
    let met = meetings(original);
    let original_run = OriginalRun::of(original);
    assert_eq!(original_run.with_seed(original.seed).scenario, *original);

    let repeated = (1..=seeds).map(|seed| original_run.with_seed(seed));
    let counted = Vec::from_iter(repeated.filter(|it| it.is_whole).map(|it| it.scenario));
    for script in &counted {
        let both = format!("{}\n{}", write(original), write(script));
        let met_again = meetings(script);
        assert_eq!(met.len(), met_again.len(), "{both}");

        let mut crashed = BTreeMap::new();
        let mut clients = BTreeMap::new();
        for ((step, first), again) in original.steps.iter().zip(&met).zip(met_again) {
            assert_eq!(first.len(), again.len(), "{both}");
            for (first, again) in first.iter().zip(again) {
                assert_eq!(
                    (first.role, first.is_leader),
                    (again.role, again.is_leader),
                    "{both}"
                );
                let expected = match step.verb {
                    Verb::Unplug(_) => {
                        crashed.insert(first.server, again.server);
                        again.server
                    }
                    Verb::Restart(_) => crashed[&first.server],
                    Verb::RequestBeside { .. } => {
                        *clients.entry(first.server).or_insert(again.server)
                    }
                    _ => again.server,
                };
                assert_eq!(again.server, expected, "{both}");
            }
        }
    }
    counted
}

/// Gives the verb for a press, from the cluster as it is then.
type Press<'a> = (u64, &'a dyn Fn(&World) -> Verb);

/// A run of the lab with presses at these milliseconds. It ends a second after the last.
fn lab_run(seed: u64, presses: &[Press]) -> Scenario {
    let mut run = BareRun::live(Config::fresh(), seed);
    for (millis, press) in presses {
        run.run_to(at_millis(*millis));
        run.add_step(press(run.world())).expect("it can be done");
    }
    saved(&run)
}

fn saved(run: &BareRun) -> Scenario {
    let mut script = Scenario {
        until: run.world().now() + Span::from_millis(1_000),
        ..run.scenario().clone()
    };
    script.state_client_places();
    parse(&write(&script)).expect("the lab writes valid files")
}

fn leader(world: &World) -> NodeId {
    world.leader().expect("one leads")
}

fn write_beside(server: NodeId) -> Verb {
    Verb::RequestBeside {
        beside: server.into(),
        operation: Operation::Put {
            key: "x".into(),
            value: "1".into(),
        },
    }
}

fn random_press(random: &mut Stream, world: &World) -> Verb {
    let mut any_server = || NodeId::from_index(random.below(world.servers().len() as u64) as usize);
    let one = any_server();
    let other = any_server();
    let target = world
        .leader()
        .filter(|_| random.below(2) == 0)
        .unwrap_or(one);
    let those = |fits: fn(&Server) -> bool| {
        let found = world.servers().iter().find(|server| fits(server));
        Selector::from(found.map_or(one, Server::id))
    };

    match random.below(20) {
        0..4 => write_beside(world.first_client_place().unwrap_or(one)),
        4 => write_beside(one),
        5..8 => Verb::Unplug(target.into()),
        8 | 9 => Verb::Restart(those(|server| !server.is_up())),
        10 => Verb::Pause(target.into()),
        11 => Verb::Resume(those(Server::is_paused)),
        12 => {
            let servers = world.servers().iter().map(Server::id);
            let sides: (Vec<_>, Vec<_>) = servers.partition(|&id| id == target || id == other);
            Verb::Partition(vec![
                Selector::from_iter(sides.0),
                Selector::from_iter(sides.1),
            ])
        }
        13 => Verb::Heal(None),
        14 => Verb::Cut(Links::Between(target.into(), other.into())),
        15 => Verb::Timeout(one.into()),
        16 => Verb::Transfer(NodeSelector::Node(one)),
        17 if world.tally().all() > 20 => Verb::Stop(Activity::Load),
        17 => Verb::Load(LoadConfig::until(ENDLESS)),
        18 => Verb::Drop(InFlight {
            kind: Some(MessageKind::AppendEntries),
            to: Some(one.into()),
            ..InFlight::default()
        }),
        _ => Verb::Node {
            nodes: target.into(),
            change: Some(NodeChange {
                sync: Some(SpanRange::from_millis(40, 40)),
                ..NodeChange::NONE
            }),
        },
    }
}

#[test]
fn random_presses_meet_the_same_roles() {
    let runs = seeds(300);
    let mut counted = 0;
    for seed in 1..=runs {
        let mut random = Stream::new(seed, "presses", 0);
        let mut run = BareRun::live(Config::fresh(), 100 + seed);
        for _ in 0..8 {
            let longest_pause = [100_000, 1_000_000][random.below(2) as usize];
            run.run_to(run.world().now() + Span(random.below(longest_pause)));
            // The lab offers no button for what cannot be done.
            let _ = run.add_step(random_press(&mut random, run.world()));
        }
        counted += assert_repeats(&saved(&run), 20).len() as u64;
    }
    assert!(counted > 16 * runs, "{counted} of {}", 20 * runs);
}

#[test]
fn crash_meets_the_leader_although_a_load_began_before_the_election() {
    let original = scenario(
        r#"title = "A live run"
until = "1.106586s"
step = [
    { at = "130.253ms", load = {} },
    { at = "252.726ms", request = { put = "x", value = "1", beside = "S3" } },
    { at = "411.885ms", unplug = "S3" },
    { at = "518.544ms", request = { put = "x", value = "2", beside = "S3" } },
]"#,
    );
    assert!(meetings(&original)[2][0].is_leader);
    assert!(assert_repeats(&original, 200).len() >= 190);
}

#[test]
fn second_crash_waits_for_the_second_leader() {
    let crash = |world: &World| Verb::Unplug(leader(world).into());
    let first = lab_run(5, &[(1_000, &crash)]);
    let mut run = BareRun::of(first);
    run.run_to(at_millis(1_001));
    while run.world().leader().is_none() {
        run.advance(ENDLESS);
    }
    let elected = run.world().now().0.div_ceil(1_000);

    let restart = |world: &World| {
        let down = world.servers().iter().rfind(|server| !server.is_up());
        Verb::Restart(down.expect("two are down").id().into())
    };
    let original = lab_run(5, &[(1_000, &crash), (elected, &crash), (3_000, &restart)]);
    let repeated = assert_repeats(&original, 50);
    assert_eq!(repeated.len(), 50);

    // The rest of the run waits as long as the crash.
    let rest = |script: &Scenario| {
        [script.steps[2].at, script.until].map(|at| at.since(script.steps[1].at))
    };
    assert!(
        repeated
            .iter()
            .all(|script| rest(script) == rest(&original))
    );
    assert!(repeated.iter().any(|script| script.until > original.until));
}

#[test]
fn early_client_stands_beside_the_later_leader() {
    let elected = lab_run(5, &[(1_000, &|world| write_beside(leader(world)))]);
    let server = meetings(&elected)[0][0].server;

    let write = |_: &World| write_beside(server);
    let crash = |_: &World| Verb::Unplug(server.into());
    let original = lab_run(5, &[(10, &write), (1_000, &crash), (1_500, &write)]);
    assert_eq!(assert_repeats(&original, 50).len(), 50);
}

#[test]
fn retry_repeats_its_own_write_beside_a_load() {
    let load = |_: &World| Verb::Load(LoadConfig::until(ENDLESS));
    let isolate = |world: &World| Verb::Isolate(leader(world).into());
    let write = |world: &World| write_beside(leader(world));
    let retry = |world: &World| {
        let mut open = world.open_operations();
        let write = open.find(|record| world.trail(record.number).is_some());
        Verb::Retry(write.expect("the write is stuck").number)
    };
    let original = lab_run(
        5,
        &[
            (500, &load),
            (1_000, &isolate),
            (1_001, &write),
            (2_000, &retry),
        ],
    );

    let repeated = assert_repeats(&original, 20);
    assert_eq!(repeated.len(), 20);
    for script in repeated {
        let step = script.steps.last().expect("a retry");
        let mut run = BareRun::of(script.clone());
        run.run_to(Time(step.at.0 - 1));
        assert_eq!(step.verb, retry(run.world()));
    }
}

#[test]
fn expectations_and_stretches_follow_the_names() {
    let server = meetings(&scenario(
        "title = 'T'\nstep = [{ at = '1s', crash = 'leader' }]",
    ))[0][0]
        .server;
    let original = scenario(&format!(
        r#"title = "Named"
until = "3s"
step = [{{ at = "1s", crash = "leader" }}, {{ expect = {{ roles = {{ {server} = "down" }} }} }}, {{ at = "2s", restart = "{server}" }}]
measure = [{{ name = "down", from = {{ roles = {{ {server} = "down" }} }}, to = {{ roles = {{ {server} = "follower" }} }} }}]"#
    ));

    let mut experiment = Experiment::new(&original);
    let original = OriginalRun::of(&original);
    (1..=20).for_each(|seed| experiment.repeat(&original, seed));
    assert_eq!((experiment.failed, experiment.left_out), (0, 0));
    let stretch = &experiment.measured[Quantity::ALL.len()];
    assert_eq!(
        (stretch.count(), stretch.quantile(1)),
        (20, Some(1_000_000))
    );
}

#[test]
fn run_without_such_a_server_is_left_out() {
    // The only follower with a slow disk becomes the leader with some seeds.
    let original = scenario(
        "title = 'T'\nnodes = 3\nnode = [{ id = 'S1', sync = '2ms' }]\nstep = [{ at = '1s', crash = 'S1' }]",
    );
    assert!(!meetings(&original)[0][0].is_leader);

    let mut experiment = Experiment::new(&original);
    let repeated = OriginalRun::of(&original);
    (1..=30).for_each(|seed| experiment.repeat(&repeated, seed));
    let counted = assert_repeats(&original, 30).len() as u64;
    assert!((1..30).contains(&counted));
    assert_eq!(
        (
            experiment.runs,
            experiment.measured_runs(),
            experiment.failed
        ),
        (30, counted, 0)
    );

    let left_out = repeated
        .with_seed(experiment.first_left_out.expect("one is"))
        .scenario;
    assert_eq!(
        (left_out.steps.len(), left_out.until),
        (0, at_millis(1_000))
    );
}
