//! Runs every file in `examples/scenarios` to its end, and checks its expectations.

use flotilla_simulator::scenario::{BareRun, parse};
use test_support::{file, names};

/// Every scenario must also hold with these seeds, so that none depends on luck.
const SEEDS: std::ops::RangeInclusive<u64> = 1..=8;

fn wrong(run: &BareRun) -> String {
    format!("{:?} {:?}", run.failures(), run.monitor().violations())
}

#[test]
fn scenarios_hold_with_several_seeds() {
    let names = names("");
    assert!(names.len() >= 12, "the scenarios are there");
    for name in &names {
        let scenario = file(name);
        for seed in std::iter::once(scenario.seed).chain(SEEDS) {
            let mut run = BareRun::new(scenario.clone(), seed);
            run.run_to_end();
            assert!(run.has_ended());
            assert!(run.is_ok(), "{name} seed {seed}: {}", wrong(&run));
        }
    }
}

#[test]
fn running_in_pieces_gives_same_run() {
    for name in &names("") {
        let scenario = file(name);
        let mut whole = BareRun::new(scenario.clone(), 7);
        whole.run_to_end();
        let mut pieces = BareRun::new(scenario.clone(), 7);
        let mut at = 0;
        while !pieces.has_ended() {
            // A clone continues exactly like its original.
            pieces = pieces.clone();
            at += 77_777;
            pieces.run_to(flotilla_raft::Time(at));
        }
        assert_eq!(whole.world().digest(), pieces.world().digest());
        assert_eq!(whole.world().events(), pieces.world().events());
    }
}

#[test]
fn expectation_can_require_lasting_condition() {
    let run = |steps: &str| {
        let text = format!(
            "title = \"t\"\n[[step]]\nat = \"1s\"\nexpect = {{ leader = \"some\", within = \"1s\", for = \"1s\" }}\n{steps}"
        );
        let scenario = parse(&text).unwrap_or_else(|errors| panic!("{errors:?}"));
        let mut run = BareRun::new(scenario.into(), 1);
        run.run_to_end();
        let failures = run.failures().iter();
        let told = failures.map(|failure| format!("{}: {}", failure.at, failure.message));
        told.collect::<Vec<_>>()
    };
    assert_eq!(run(""), [""; 0]);
    // The `for` period can restart before `within` runs out, but not later.
    let crash = |at| {
        format!(
            "[[step]]\nat = \"{at}\"\ncrash = \"leader\"\n[[step]]\nafter = \"1ms\"\nrestart = \"all\"\n"
        )
    };
    assert_eq!(run(&crash("1500ms")), [""; 0]);
    assert_eq!(
        run(&(crash("1500ms") + &crash("2500ms"))),
        ["2.500000 s: expected a leader, found none (within 1 s, for 1 s)"]
    );
}
