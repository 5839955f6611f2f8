//! Seeded runs with random faults.

use flotilla_decision::Decision;
use flotilla_explain::Run;
use flotilla_simulator::scenario::Advance;
use flotilla_simulator::sim::{Happening, World};
use test_support::{FOREVER, scenario};

/// `settings` has tables of a scenario file.
pub fn chaotic(settings: &str, seed: u64) -> Run {
    let steps = r#"
        [[step]]
        load = { clients = 2, rate = 15, keys = 2, writes = 0.8, until = "6s" }
        [[step]]
        chaos = { until = "6s" }"#;
    Run::new(
        scenario(&format!(
            "title = \"Chaos\"\nuntil = \"7s\"\n{settings}\n{steps}"
        )),
        seed,
    )
}

/// Calls `look` with each decision, and the worlds before and after it.
pub fn each_decision(mut run: Run, mut look: impl FnMut(&Decision, &World, &World)) {
    loop {
        let before = run.world().clone();
        match run.advance(FOREVER) {
            Advance::Idle => return,
            Advance::Script => continue,
            Advance::Event => {}
        }

        let happenings = run.world().happenings();
        match Decision::of(&before, &run) {
            Some(decision) => look(&decision, &before, run.world()),
            None => assert!(
                !happenings.iter().any(|happening| matches!(
                    happening,
                    Happening::Rule(..) | Happening::Delivered(_)
                )),
                "no decision for {happenings:?}"
            ),
        }
    }
}
