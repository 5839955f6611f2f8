//! A scenario that is written and read again is the same.

use std::sync::Arc;

use flotilla_raft::{Span, Time};
use flotilla_simulator::scenario::{
    BareRun, MAX_DURATION, NodeWord, Scenario, Step, Verb, parse, write,
};
use proptest::prelude::*;

fn is_read_as_it_was(text: &str) {
    let scenario = parse(text).unwrap_or_else(|errors| panic!("{text}\n{errors:?}"));
    let written = write(&scenario);
    let again = parse(&written).unwrap_or_else(|errors| panic!("{written}\n{errors:?}"));
    assert_eq!(again.without_lines(), scenario.without_lines(), "{written}");
}

#[test]
fn scenario_files_round_trip() {
    let examples = concat!(env!("CARGO_MANIFEST_DIR"), "/../../examples");
    let mut files = 0;
    for folder in ["scenarios", "wrong-rules"] {
        for entry in std::fs::read_dir(format!("{examples}/{folder}")).expect("the folder is there")
        {
            let path = entry.expect("it can be listed").path();
            is_read_as_it_was(&std::fs::read_to_string(path).expect("it is a text"));
            files += 1;
        }
    }
    assert!(files > 40);
}

#[test]
fn every_verb_setting_and_expectation_round_trips() {
    is_read_as_it_was(include_str!(
        "../../../../../tests/data/scenarios/everything.toml"
    ));
}

#[test]
fn omits_defaults() {
    let scenario = parse("title = \"t\"\n[raft]\nmax_batch = 64\n[[step]]\nheal = true\n");
    assert_eq!(
        write(&scenario.expect("it is a scenario")),
        "title = \"t\"\nuntil = \"2s\"\n\n[[step]]\nat = \"0ms\"\nheal = true\n"
    );
}

/// A scenario with every verb, setting and expectation.
fn everything() -> Scenario {
    parse(include_str!(
        "../../../../../tests/data/scenarios/everything.toml"
    ))
    .expect("it is a scenario")
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn saved_live_run_replays_identically(
        seed in any::<u64>(),
        has_settings in any::<bool>(),
        acts in prop::collection::vec((any::<prop::sample::Index>(), 0..400_000_u64), 0..30),
    ) {
        let everything = everything();
        let config = if has_settings { everything.config.clone() } else { Default::default() };
        let mut run = BareRun::live(config, seed);
        for (which, wait) in acts {
            let Step { verb, .. } = which.get(&everything.steps);
            let mut verb = verb.clone();
            if let Verb::Operation { client, .. } = &mut verb {
                *client = run.client_named(&everything.clients[client.0 as usize]);
            }
            // Most acts are refused, since their nodes are in another state.
            let _ = run.add_step(verb);
            run.run_to(run.world().now() + Span(wait));
            let text = write(run.scenario());
            let written = parse(&text);
            prop_assert!(written.is_ok(), "{text}\n{written:?}");
            let endless = Scenario { until: run.scenario().until, ..written.unwrap() };
            prop_assert_eq!(&write(&endless), &text);
        }
        let written = parse(&write(run.scenario())).unwrap();
        if written.clients != run.scenario().clients {
            // A file numbers clients in the order in which it names them.
            return Ok(());
        }
        let mut again = BareRun::new(Arc::new(written), seed);
        again.extend();
        while again.ticks() < run.ticks() {
            again.advance(Time(u64::MAX));
        }
        again.rest_until(run.world().now());
        prop_assert_eq!(again.world().digest(), run.world().digest(), "{}", write(run.scenario()));
    }
}

#[test]
fn refuses_actions_beyond_time_limit() {
    let mut run = BareRun::live(Default::default(), 1);
    run.add_step(Verb::Crash(NodeWord::All.into()))
        .expect("all are up");
    run.run_to(Time::ZERO + MAX_DURATION + Span::from_secs(1));
    let restart = run.add_step(Verb::Restart(NodeWord::All.into()));
    assert!(restart.is_err_and(|why| why.contains("first simulated day")));
    assert!(parse(&write(run.scenario())).is_ok());
}
