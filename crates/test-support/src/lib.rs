//! Helpers that many tests share: node ids, scenarios, runs, random numbers and verbs, and the number of seeds.

mod facts;
mod keys;
pub mod random_verbs;
mod wrong_rules;

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;
use std::sync::Arc;

pub use facts::assert_facts;
use flotilla_raft::{NodeId, NodeSet, Time};
use flotilla_simulator::scenario::{Advance, BareRun, Observer, Runner, Scenario, parse};
use flotilla_simulator::sim::World;
pub use keys::Keys;
pub use test_seeds::{has_all_seeds, seeds};
pub use wrong_rules::{broken_guarantee, wrong_rules};

/// Beyond the end of any run.
pub const FOREVER: Time = Time(u64::MAX);

/// `s(1)` is the node S1.
pub fn s(number: u8) -> NodeId {
    NodeId::new(number).expect("a test's nodes are few")
}

pub fn set(numbers: &[u8]) -> NodeSet {
    numbers.iter().map(|&number| s(number)).collect()
}

pub const fn at_millis(millis: u64) -> Time {
    Time(millis * 1_000)
}

#[track_caller]
pub fn scenario(text: &str) -> Arc<Scenario> {
    match parse(text) {
        Ok(scenario) => Arc::new(scenario),
        Err(errors) => panic!("{errors:?} in {text}"),
    }
}

const EXAMPLES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../examples");

/// Names begin in `examples/scenarios`, unless they begin with `wrong-rules`.
fn path_of(name: &str) -> PathBuf {
    let folder = if name.starts_with("wrong-rules") {
        ""
    } else {
        "scenarios"
    };
    [EXAMPLES, folder, name].iter().collect()
}

/// Parses the scenario with this name, such as `chaos` or `wrong-rules/forget-vote`.
#[track_caller]
pub fn file(name: &str) -> Arc<Scenario> {
    let text = fs::read_to_string(path_of(name).with_extension("toml"));
    scenario(&text.unwrap_or_else(|error| panic!("{name}: {error}")))
}

/// The names of the scenarios in `examples/wrong-rules` for `"wrong-rules"`, and in `examples/scenarios` for `""`.
pub fn names(folder: &str) -> BTreeSet<String> {
    let entries = fs::read_dir(path_of(folder)).expect("the folder is there");
    let name = |path: PathBuf| {
        let stem = path.file_stem().expect("a file has a name").display();
        format!("{folder}/{stem}")
            .trim_start_matches('/')
            .to_owned()
    };
    entries
        .map(|entry| name(entry.expect("it can be listed").path()))
        .collect()
}

#[track_caller]
pub fn run(text: &str) -> BareRun {
    BareRun::of(scenario(text))
}

/// Runs to `end`, and calls `look` after every event.
pub fn watch(run: &mut Runner<impl Observer>, end: Time, mut look: impl FnMut(&World)) {
    loop {
        match run.advance(end) {
            Advance::Event => look(run.world()),
            Advance::Script => {}
            Advance::Idle => return,
        }
    }
}

/// SplitMix64, for a test's own reproducible choices.
pub struct Random(pub u64);

impl Random {
    pub fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (mixed ^ (mixed >> 31)) % bound
    }
}
