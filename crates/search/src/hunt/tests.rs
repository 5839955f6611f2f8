//! Tests that a schedule can be saved and reproduced.

use std::sync::Arc;

use flotilla_simulator::scenario::{BareRun, RunState, parse, write};
use proptest::prelude::*;

use super::Hunt;

/// Writes a run as a scenario, parses it, and runs that.
fn again(run: &RunState) -> BareRun {
    let text = write(run.scenario());
    let scenario = parse(&text).unwrap_or_else(|errors| panic!("{text}\n{errors:?}"));
    let mut again = BareRun::new(Arc::new(scenario), run.world().seed());
    again.run_to_end();
    again
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    /// Correct Raft violates nothing, and the saved scenario repeats the run event for event.
    #[test]
    fn schedule_replays_as_scenario(seed: u64) {
        let run = Hunt::default().run(seed);
        prop_assert!(run.is_ok(), "{:?} {:?}", run.failures(), run.monitor().violations());
        let again = again(&run);
        prop_assert_eq!(again.failures(), &[]);
        prop_assert_eq!(again.world().events(), run.world().events());
        prop_assert_eq!(again.world().digest(), run.world().digest());
    }
}
