//! The same scenario and seed give the same events natively and in the browser, in debug and release builds.
//! These tests are here because this program is built and tested for both targets.

use std::sync::Arc;

use flotilla_explain::Run;
use flotilla_simulator::scenario::parse;
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

/// One line for each seed: the seed, the number of events, the digest.
const RECORDED: &str = include_str!("../tests/data/digests/chaos.txt");

/// Each line takes one run.
fn digests() -> impl Iterator<Item = String> {
    let scenario = parse(include_str!("../examples/scenarios/chaos.toml"));
    let scenario = Arc::new(scenario.expect("it is a scenario"));
    (1..=50).map(move |seed| {
        let mut run = Run::new(scenario.clone(), seed);
        run.run_to_end();
        let world = run.world();
        format!("{seed} {} {}\n", world.events(), world.digest())
    })
}

/// ChromeDriver gives up on a page that is silent for 30 s, so each run is a task of its own.
#[cfg(target_arch = "wasm32")]
#[test]
async fn digests_match_the_record() {
    let mut found = String::new();
    for line in digests() {
        found += &line;
        gloo_timers::future::TimeoutFuture::new(10).await;
    }
    assert_eq!(
        found, RECORDED,
        "the browser's events differ from the record"
    );
}

#[cfg(not(target_arch = "wasm32"))]
#[test]
fn digests_match_the_record() {
    let found = String::from_iter(digests());
    if std::env::var_os("FLOTILLA_RECORD").is_some() {
        let path = "tests/data/digests/chaos.txt";
        std::fs::write(path, &found).expect("the record can be written");
    }
    assert_eq!(
        found, RECORDED,
        "the events of a run have changed; if you meant that, record them with \
         FLOTILLA_RECORD=1 cargo test --workspace --bin flotilla"
    );
}

/// Natively and in the browser, the tests must be built with these checks.
#[test]
#[ignore = "a release build has neither check; `cargo xtask test` runs this test"]
#[should_panic(expected = "overflow")]
fn tests_check_invariants_and_overflows() {
    let largest = std::hint::black_box(usize::MAX);
    flotilla_text::util::invariant::invariant("a sum grows", || largest + 1 > 0);
}
