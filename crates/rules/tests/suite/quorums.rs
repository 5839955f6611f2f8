//! Tests the sizes of the quorums.

use flotilla_explain::Run;
use flotilla_raft::Policy;
use flotilla_rules::{RuleSet, RuleVerdict};
use flotilla_simulator::scenario::parse;

use crate::verdicts::assert_shows;

fn quorums(nodes: usize, votes: usize, copies: usize) -> RuleSet {
    let rules = RuleSet::new([], Some(nodes))
        .and_then(|rules| rules.with_quorums(Some(votes), Some(copies)));
    rules.expect("the quorums fit")
}

#[test]
fn quorums_are_unsafe_unless_they_overlap() {
    for nodes in 3..=7 {
        for votes in 1..=nodes {
            for copies in 1..=nodes {
                let rules = quorums(nodes, votes, copies);
                let judgement = rules
                    .known()
                    .unwrap_or_else(|| panic!("{rules:?} has no run"));
                let is_unsafe = matches!(judgement.verdict, RuleVerdict::Unsafe(_));
                assert_eq!(
                    is_unsafe,
                    2 * votes <= nodes || votes + copies <= nodes,
                    "{rules:?}"
                );
                if let Some(demonstration) = &judgement.demonstration {
                    assert_shows(demonstration, judgement.verdict, rules.policy());
                }
            }
        }
    }
}

#[test]
fn overlapping_quorums_pass_every_safety_check() {
    for (nodes, votes, copies) in [(4, 3, 2), (5, 4, 2), (3, 3, 1), (5, 3, 4)] {
        let rules = quorums(nodes, votes, copies);
        let verdict = rules.known().expect("it needs no search").verdict;
        for seed in 1..=30 {
            let falls = rules.hunt().seed(seed).map(|find| find.falls);
            assert!(
                falls.is_none() || falls == verdict.violated(),
                "{rules:?}, seed {seed}: {falls:?}"
            );
        }
    }
}

#[test]
fn small_commit_quorum_serves_clients_and_keeps_its_members() {
    let text = r#"
        title = "Two of five commit"
        raft = { vote_quorum = 4, commit_quorum = 2 }
        step = [
            { at = "1ms", timeout = "S1" },
            { at = "100ms", crash = ["S3", "S4", "S5"] },
            { put = { key = "x", value = "1", node = "S1" } },
            { get = { key = "x", node = "S1" } },
            { after = "200ms", expect = { read = { is = "1" }, can_commit = true, safe = true } },
            { remove = "S5" },
        ]"#;
    let scenario = parse(text).expect("it is a scenario");
    assert_eq!(
        scenario.config.raft.policy,
        Policy::CORRECT.with_quorums(4, 2)
    );
    let mut run = Run::new(scenario.into(), 1);
    run.run_to_end();
    let failures = Vec::from_iter(
        run.failures()
            .iter()
            .map(|failure| failure.message.as_str()),
    );
    assert_eq!(
        failures,
        ["The members cannot change, because the sizes of the quorums are set."]
    );
    assert!(run.monitor().is_safe());
}

#[test]
fn file_with_impossible_quorum_is_refused() {
    for (nodes, expected) in [
        (3, "there are only 3 servers"),
        (9, "needs a cluster of 3 to 7 servers"),
    ] {
        let errors = parse(&format!(
            "title = \"t\"\nnodes = {nodes}\n[raft]\nvote_quorum = 4"
        ))
        .expect_err("it is invalid");
        assert!(errors[0].to_string().contains(expected), "{errors:?}");
    }
}
