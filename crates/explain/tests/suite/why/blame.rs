//! Tests that an explanation names a wrong rule only after the rule has had an occasion to act.

use std::sync::Arc;

use flotilla_explain::{Explained, Run};
use flotilla_raft::{Policy, RuleChange};
use flotilla_simulator::scenario::{Advance, Scenario};
use test_support::{FOREVER, file, s, scenario, wrong_rules};

use super::entry;

fn with_policy(scenario: &Scenario, policy: Policy) -> Run {
    let mut scenario = scenario.clone();
    scenario.config.raft.policy = policy;
    Run::of(Arc::new(scenario))
}

#[test]
fn harmless_rule_is_not_blamed() {
    let script = scenario(
        r#"
title = "A cut-off leader keeps a write"
nodes = 3
until = "2s"
step = [
    { at = "1ms", timeout = "S1" },
    { at = "300ms", isolate = "S1" },
    { put = { key = "x", value = "1", node = "S1" } },
]"#,
    );
    let mut right = with_policy(&script, Policy::CORRECT);
    right.run_to_end();
    let is_blamed_in_vain = |&mutant: &RuleChange| {
        let mut run = with_policy(&script, Policy::of([mutant]));
        run.run_to_end();
        run.world().digest() == right.world().digest()
            && run.why(entry(s(1), 2)).unwrap().wrong.contains(mutant)
    };
    assert_eq!(Vec::from_iter(wrong_rules().filter(is_blamed_in_vain)), []);

    // The first has acted, but only on elections. The second has had no occasion.
    let others = [RuleChange::TermRisesByTwo, RuleChange::NeverBackUp];
    let mut run = with_policy(&script, Policy::of(others));
    run.run_to_end();
    assert_eq!(run.why(entry(s(1), 2)).unwrap().wrong, Policy::CORRECT);
}

#[test]
fn rule_is_suspected_once_it_changes_run() {
    for mutant in wrong_rules() {
        let script = file(&format!("wrong-rules/{mutant}"));
        let (mut wrong, mut right) = (
            with_policy(&script, Policy::of([mutant])),
            with_policy(&script, Policy::CORRECT),
        );
        while !wrong.witness().wrong_rules().contains(mutant) {
            assert_eq!(wrong.world().digest(), right.world().digest(), "{mutant}");
            assert_ne!(wrong.advance(FOREVER), Advance::Idle, "{mutant}");
            right.advance(FOREVER);
        }
    }
}
