//! Checks that a scenario which a fuzz target has accepted runs deterministically.

use flotilla_explain::Run;
use flotilla_simulator::scenario::{Advance, Scenario};

/// Runs the first `ticks` of the scenario twice, and compares the results.
pub fn run(scenario: &Scenario, ticks: usize) {
    let digest = || {
        let mut run = Run::of(scenario.clone());
        for _ in 0..ticks {
            if run.advance(scenario.until) == Advance::Idle {
                break;
            }
        }
        run.world().digest().value()
    };
    assert_eq!(digest(), digest());
}
