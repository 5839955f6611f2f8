//! The race to which the first chapter links.

use std::sync::Arc;

use flotilla_course::Figure;
use flotilla_explain::Run;
use flotilla_raft::{Span, Time};
use flotilla_simulator::scenario::{Verb, parse};
use flotilla_timeline::share;

const FILE: &str = include_str!("../../../../examples/scenarios/race.toml");
/// The timeouts are set by then.
const OPENS: Span = Span::from_millis(1_030);

/// It lacks the file's expectations, because the reader is meant to change the outcome.
pub(crate) fn prepared_link() -> String {
    let mut scenario = parse(FILE).expect("a test runs this file");
    let steps = &mut scenario.steps;
    steps.retain(|step| !matches!(step.verb, Verb::Expect(_)));

    let seed = scenario.seed;
    let mut run = Run::new(Arc::new(scenario), seed);
    run.run_to(Time::ZERO + OPENS);
    share::encode(&Figure::share(&run)).expect("the run is short")
}
