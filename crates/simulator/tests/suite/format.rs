//! Tests of scenario files: right files, wrong files and any other text.

mod any;
mod examples;
mod round_trip;
mod until;
mod wrong;

use flotilla_simulator::scenario::{Error, Scenario, parse};

fn right(text: &str) -> Scenario {
    match parse(text) {
        Ok(scenario) => scenario,
        Err(errors) => panic!("{text}\n{}", shown(&errors)),
    }
}

/// The errors of `text`, one in each line.
fn errors(text: &str) -> String {
    match parse(text) {
        Ok(scenario) => panic!("{text}\n{scenario:?}"),
        Err(errors) => shown(&errors),
    }
}

fn shown(errors: &[Error]) -> String {
    let lines: Vec<_> = errors.iter().map(ToString::to_string).collect();
    lines.join("\n")
}
