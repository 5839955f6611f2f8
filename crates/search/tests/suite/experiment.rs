//! Compares the quantities that an experiment measures with the events of its runs.

use std::sync::Arc;

use flotilla_raft::Rule;
use flotilla_search::experiment::{Experiment, Quantity, for_any_seed};
use flotilla_simulator::scenario::{BareRun, Scenario, Verb};
use flotilla_simulator::sim::kv::Operation;
use flotilla_simulator::sim::{Config, Happening};
use test_support::{FOREVER, at_millis, scenario, watch};

const CRASHES: &str = r#"title = "The leader crashes three times"
until = "9s"
[[step]]
at = "2s"
every = "2s"
times = 3
crash = "leader"
[[step]]
at = "2500ms"
every = "2s"
times = 3
restart = "all"
[[step]]
at = "2s"
put = { key = "x", value = "1" }
[[measure]]
name = "until the next leader"
from = { leader = "none" }
to = { leader = "some" }
"#;

#[test]
fn leaderless_time_matches_events() {
    let scenario = scenario(CRASHES);
    let mut spans = Vec::new();
    let none = || Experiment::new(&scenario);
    let (mut whole, mut parts) = (none(), [none(), none(), none()]);
    for seed in 1..=60 {
        whole.run(&scenario, seed);
        parts[seed as usize % 3].run(&scenario, seed);
        let mut crashed = None;
        watch(
            &mut BareRun::new(Arc::clone(&scenario), seed),
            FOREVER,
            |world| {
                for happening in world.happenings() {
                    match happening {
                        Happening::Crashed(_) => crashed = Some(world.now()),
                        Happening::Rule(_, Rule::BecomeLeader { .. }) => {
                            spans.extend(crashed.take().map(|at| world.now().since(at).0));
                        }
                        _ => {}
                    }
                }
            },
        );
    }
    spans.sort_unstable();
    let measured = |quantity| &whole.measured[quantity as usize];
    let leaderless = measured(Quantity::WithoutLeader);
    assert_eq!((leaderless.count(), spans.len()), (180, 180));
    assert_eq!(
        leaderless.largest().map(|(value, _)| value),
        spans.last().copied()
    );
    for thousandths in [500, 900, 990] {
        let exact = spans[(spans.len() * thousandths).div_ceil(1_000) - 1];
        let found = leaderless
            .quantile(thousandths as u64)
            .expect("there are values");
        // Results have three significant digits.
        assert!(
            found <= exact && exact - found <= exact / 100,
            "{found} {exact}"
        );
    }
    // The first leader of each run, and the three after a crash.
    assert_eq!(whole.measured[Quantity::ALL.len()].count(), 60 * 4);
    assert_eq!(measured(Quantity::ClientWaits).count(), 60);

    let mut joined = none();
    parts.iter().for_each(|part| joined.join(part));
    assert_eq!(joined, whole);
}

#[test]
fn recorded_leader_actions_target_current_leader() {
    let mut run = BareRun::live(Config::default(), 5);
    run.run_to(at_millis(2_000));
    let leader = run.world().leader().expect("one leads");
    run.improvise(Verb::Crash(leader.into())).expect("it is up");
    run.run_to(at_millis(3_000));
    run.improvise(Verb::Wipe(leader.into()))
        .expect("it is down");
    run.improvise(Verb::Restart(leader.into()))
        .expect("it is down");
    let acted = Scenario {
        until: at_millis(4_000),
        ..Scenario::clone(run.script())
    };
    let general = Arc::new(for_any_seed(&acted));
    let mut experiment = Experiment::new(&general);
    (1..=30).for_each(|seed| experiment.run(&general, seed));
    // Each cluster loses its leader, and every step can be done.
    let leaderless = &experiment.measured[Quantity::WithoutLeader as usize];
    assert_eq!((leaderless.count(), experiment.failed), (30, 0));
}

#[test]
fn client_stays_beside_the_isolated_leader_with_any_seed() {
    for (wait, is_prepared) in [(0, false), (1_000, false), (1_000, true)] {
        let mut run = BareRun::live(Config::fresh(), 5);
        if is_prepared {
            run.improvise(Verb::AutoRetry(false))
                .expect("it is a setting");
        }
        run.run_to(at_millis(2_000));
        let leader = run.world().leader().expect("one leads");
        run.improvise(Verb::Isolate(leader.into()))
            .expect("it exists");
        run.run_to(at_millis(2_000 + wait));
        let write = Verb::RequestBeside {
            beside: leader.into(),
            operation: Operation::Put {
                key: "x".into(),
                value: "1".into(),
            },
        };
        run.improvise(write).expect("a client can write");

        let general = Arc::new(for_any_seed(run.script()));
        for seed in 1..=30 {
            let mut again = BareRun::new(general.clone(), seed);
            again.run_to(at_millis(5_000));
            let world = again.world();
            let asked = world
                .operation(1)
                .and_then(|write| write.asked_of)
                .expect("it is sent");
            assert!(
                world.server(asked).is_some_and(|server| server.is_leader()),
                "seed {seed}"
            );
            assert_eq!(world.tally().pending, 1, "seed {seed}");
        }
    }
}
