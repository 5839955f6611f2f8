//! Computes the digests (hashes) of fifty chaotic runs, for comparison with the recorded ones.

use std::sync::Arc;

use flotilla::scenario::{Run, parse};

/// One line per seed: the seed, the number of events, the digest.
pub const ON_RECORD: &str = include_str!("chaos.txt");

/// The lines of [`ON_RECORD`] as this build computes them.
pub fn of_fifty_runs() -> String {
    let scenario = parse(include_str!("../scenarios/chaos.toml")).expect("it is a scenario");
    let scenario = Arc::new(scenario);
    let line = |seed| {
        let mut run = Run::new(scenario.clone(), seed);
        run.run_to_end();
        let world = run.world();
        format!("{seed} {} {}\n", world.events(), world.digest())
    };
    (1..=50).map(line).collect()
}
