//! Logs of clusters that somebody runs without a tester.

use super::*;

/// These servers campaign in six terms.
fn elections(servers: &[u8]) -> String {
    let mut rows = String::new();
    for term in 1..=6 {
        for id in servers {
            rows += &format!("State {id} candidate {term} {id} 0 []\n");
        }
    }
    rows
}

#[test]
fn summary_has_the_terms_the_leaders_and_the_commit_index() {
    let summary =
        |rows: &str| read(&log(&format!("{START}\n{rows}"))).runs[0].say_summary(Lang::English);
    assert_eq!(
        summary(COMMIT),
        "The highest term is 1. The leader was S1 in term 1. The highest commit index is 1. \
         The log ends with S1 as the leader of term 1. The last known commit index of S2 and S3 is only 0."
    );
    assert_eq!(
        summary(&elections(&[0])),
        "The highest term is 6. The log shows no leader. The log shows no committed entry."
    );
}

#[test]
fn endless_elections_warn_unless_the_test_passed() {
    let rows = format!("{START}\n{}", elections(&[0, 1, 2]));
    let said = reports(
        &timed(&log(&rows), 100.0),
        CheckOutcome::Warning,
        &["1 warning: There has been no leader"],
    );
    assert!(said[0].contains("6 terms have had no leader"), "{said:?}");

    for end in [
        "--- PASS: TestNoQuorum (2.00s)",
        "PASS",
        "=== 1 passed in 2.00s ===",
        "Ran 1 test in 2.000s\nOK",
        "State 0 candidate 7 0 0 []\nState 1 follower 7 0 0 []\nState 0 leader 7 0 0 []",
    ] {
        reports(&log(&format!("{rows}{end}")), CheckOutcome::Ok, &[]);
    }
}

#[test]
fn log_of_one_server_may_lack_the_leader() {
    let alone = elections(&[0]);
    let said = reports(&log(&alone), CheckOutcome::Warning, &["1 warning"]);
    assert!(said[0].contains("Another server may lead"), "{said:?}");
    assert_eq!(
        verdict(&log(&alone)).stalls[0].causes,
        trace::UsualCauses::VotesRefused
    );
    reports(
        &log(&format!("{alone}State 0 follower 7 1 0 []")),
        CheckOutcome::Ok,
        &[],
    );
}

#[test]
fn restart_in_term_zero_is_a_suspicion() {
    let restart = |next: &str| {
        let rows = format!(
            "{START}
            State 0 candidate 1 0 0 []
            State 1 follower 1 0 0 []
            State 0 leader 1 0 0 []
            State 1 candidate 2 1 0 []
            State 2 follower 2 1 0 []
            State 1 leader 2 1 0 []
            InitState 0 follower 0 -1 0 []
            {next}"
        );
        timed(&log(&rows).replace(",\"log\":[]", ""), 100.0)
    };

    for next in ["State 0 follower 2 -1 0 []", ""] {
        let said = reports(
            &restart(next),
            CheckOutcome::Warning,
            &["10 warning: S1 was in term 1, but restarts in term 0."],
        );
        assert!(said[0].contains("only a suspicion"), "{said:?}");
    }
    for next in ["State 0 follower 1 0 0 []", "State 0 candidate 2 0 0 []"] {
        reports(&restart(next), CheckOutcome::Ok, &[]);
    }
}

#[test]
fn summary_says_what_is_not_committed() {
    for (rows, words) in [
        (
            "State 0 leader 1 0 1 [1,1]",
            "term 1. Entry 2 is stored, but",
        ),
        (
            "State 0 leader 1 0 1 [1,1,1]\nState 0 follower 2 -1 1 [1,1,1]",
            "without a leader that a majority follows. Entries 2 to 3 are stored",
        ),
    ] {
        let summary =
            read(&log(&format!("{START}{COMMIT}\n{rows}"))).runs[0].say_summary(Lang::English);
        assert!(summary.contains(words), "{summary}");
    }
}

#[test]
fn run_has_passed_only_if_its_runner_says_so() {
    // `@` stands for the lines of a cluster.
    let has_passed = |output: &&str| {
        read(&output.replace('@', &log(&format!("{START}{COMMIT}")))).runs[0].has_passed()
    };
    let passed = [
        "=== RUN   TestA\n@--- PASS: TestA (1.00s)",
        "@@Ran 2 tests in 1.0s\n\nOK",
        "@@=== 2 passed, 1 warning in 1.0s ===",
        "@OK (1 test)",
        "KeyboardInterrupt\n@Ran 1 test in 1.0s\nOK",
        "t.py::test_a @PASSED\nt.py::test_b @!!! KeyboardInterrupt !!!\n1 passed in 1.0s",
        "t.py @.@s\n1 passed, 1 skipped in 1.0s",
    ];
    let others = [
        "=== RUN   TestA\n@",
        "=== RUN   TestA\n@--- FAIL: TestA (1.00s)",
        "=== RUN   TestA\n@--- SKIP: TestA (1.00s)\nPASS",
        "@OK",
        "@KeyboardInterrupt\n@Ran 1 test in 1.0s\nOK",
        "t.py .@!!! KeyboardInterrupt !!!\n1 passed in 1.0s",
        "t.py::test_a PASSED\nt.py::test_b @1 passed in 1.0s",
        "t.py::test_a @XFAIL\n1 passed, 1 xfailed in 1.0s",
        "t.py::test_a @SKIPPED (slow)\n1 passed, 1 skipped in 1.0s",
        "@1 passed, 1 skipped in 1.0s",
        "@x\nRan 1 test in 1.0s\nOK (expected failures=1)",
    ];
    let all = passed.into_iter().chain(others);
    assert_eq!(Vec::from_iter(all.filter(has_passed)), passed);
}
