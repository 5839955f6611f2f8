//! Compares the quantities that an experiment measures with the events of its runs.

use std::sync::Arc;

use flotilla_raft::Rule;
use flotilla_search::experiment::{Experiment, Quantity};
use flotilla_simulator::scenario::BareRun;
use flotilla_simulator::sim::Happening;
use test_support::{FOREVER, scenario, watch};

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
