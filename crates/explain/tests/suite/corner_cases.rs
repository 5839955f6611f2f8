//! Runs the scenarios in `tests/data/corner-cases`, whose titles say what must hold.

use std::fs;

use flotilla_explain::Run;
use flotilla_raft::Rule;
use flotilla_simulator::scenario::Report;
use flotilla_simulator::sim::Happening;
use test_support::{FOREVER, at_millis, scenario, watch};

use crate::why::transcripts::scenario_files;

const REMOVED_SERVER: &str =
    include_str!("../../../../tests/data/corner-cases/removed-server-alarm.toml");

fn ended(text: &str) -> Run {
    let mut run = Run::of(scenario(text));
    run.run_to_end();
    run
}

#[test]
fn corner_cases_hold() {
    let mut failed = Vec::new();
    for file in scenario_files("tests/data/corner-cases") {
        if !ended(&fs::read_to_string(&file).unwrap()).is_ok() {
            failed.push(file);
        }
    }
    assert!(failed.is_empty(), "{failed:#?}");
}

/// The manual states these limits. Lifting one would change many saved runs.
#[test]
fn known_limits_miss_their_expectation_but_are_safe() {
    for file in scenario_files("tests/data/known-limits") {
        let run = ended(&fs::read_to_string(&file).unwrap());
        assert_eq!(run.failures().len(), 1, "{file:?}");
        let mut violations = run.monitor().violations().iter();
        assert!(
            violations.all(|violation| violation.property.name() == "liveness"),
            "{file:?}"
        );
    }
}

#[test]
fn report_names_the_disruptive_server() {
    let report = Report::of(&ended(REMOVED_SERVER), None);
    assert_eq!(report.not_judged, ["liveness"]);
    assert!(
        report
            .unhealthy
            .unwrap()
            .starts_with("S5 does not know that it was removed")
    );
}

#[test]
fn harmless_removed_server_leaves_liveness_judged() {
    let run = ended(&REMOVED_SERVER.replace("fast_backup = false", "fast_backup = true"));
    assert!(run.is_ok());
    assert_eq!(run.monitor().liveness_exemption(), None);
}

#[test]
fn removed_server_does_not_excuse_a_wrong_rule() {
    let run = ended(&REMOVED_SERVER.replace(
        "fast_backup = false",
        "fast_backup = false, mutant = 'skip-no-op'",
    ));
    assert_eq!(run.monitor().liveness_exemption(), None);
    assert!(!run.monitor().is_safe());
}

#[test]
fn follower_with_slow_disk_gets_entries_again() {
    let mut run = Run::of(scenario(
        r#"
        title = "S3 is silent while it writes each snapshot"
        nodes = 3
        until = "10s"
        raft = { snapshot_after = 2, snapshot_keeps = 40, pre_vote = true }
        step = [
          { timeout = "S1" },
          { at = "200ms", crash = "S3" },
          { node = { id = "S3", sync = "500ms" } },
          { load = { rate = 15, writes = 1.0 } },
          { at = "5s", restart = "S3" },
        ]"#,
    ));
    run.run_to(at_millis(8_000));
    watch(&mut run, FOREVER, |world| {
        for happening in world.happenings() {
            assert!(!matches!(
                happening,
                Happening::Rule(_, Rule::SendSnapshot { .. })
            ));
        }
    });
}
