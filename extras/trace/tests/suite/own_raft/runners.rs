//! The output of test runners, as they print it. In each text, `@` stands for the lines of a
//! cluster.

use super::*;

/// The name of each run's test, and the quoted failure after a colon.
#[track_caller]
fn runs(output: &str) -> Vec<String> {
    let file = read(&output.replace('@', &log(&format!("{START}{COMMIT}"))));
    let say = |trace: &Trace| {
        let verdict = judge(trace);
        assert_eq!(breaches(&verdict), []);
        let failure = verdict.failure.map(|failure| format!(": {}", failure.text));
        trace.test().unwrap_or("-").to_owned() + &failure.unwrap_or_default()
    };
    let remarks = file.remarks.iter().map(|remark| remark.text.to_string());
    file.runs.iter().map(say).chain(remarks).collect()
}

#[test]
fn go_test() {
    let verbose = "=== RUN   TestA\n@    a_test.go:5: panic: not really\nFatal: neither\n--- PASS: TestA (1.00s)
=== RUN   TestB\n@    b_test.go:7: waiting\n    b_test.go:9: too many RPCs\n--- FAIL: TestB (2.00s)\nFAIL\nexit status 1\n";
    assert_eq!(
        runs(verbose),
        ["TestA", "TestB: b_test.go:9: too many RPCs"]
    );
    let quiet = "@  ... Passed --   3.1  3   60   16040    0\n@--- FAIL: TestB (2.00s)\n    config.go:9: no leader
@  ... Passed --   3.1  3   60   16040    0\nFAIL\nexit status 1\nFAIL\traft\t9.1s\n";
    assert_eq!(runs(quiet), ["-", "TestB: config.go:9: no leader", "-"]);
    let unmarked = "@@--- FAIL: TestB (2.00s)\nFAIL\n";
    assert_eq!(runs(unmarked), ["-", "TestB: --- FAIL: TestB (2.00s)"]);
}

#[test]
fn reads_go_test_that_ends_early() {
    for (reason, rest) in [
        (
            "Fatal: one(1) failed",
            "        /lab/raft_test.go:9\n--- FAIL: TestA (1.00s)",
        ),
        (
            "2026/01/02 03:04:05 apply error: server 1 apply out of order 5",
            "exit status 1",
        ),
        ("2026/01/02 03:04:05 snapshot decode error", "exit status 1"),
        (
            "panic: runtime error: index out of range [-1]",
            "\ngoroutine 7 [running]:\nexit status 2",
        ),
        ("panic: test timed out after 10m0s", ""),
        ("FAIL\traft\t1.0s", ""),
    ] {
        let expected = format!("TestA: {}", reason.replace('\t', " "));
        assert_eq!(
            runs(&format!("=== RUN   TestA\n@{reason}\n{rest}\n")),
            [expected]
        );
    }
}

#[test]
fn reads_go_subtests_and_parallel_tests() {
    let subtests = "=== RUN   TestA\n=== RUN   TestA/x\n@=== RUN   TestA/y\n@    a_test.go:9: lost
--- FAIL: TestA (2.00s)\n    --- PASS: TestA/x (1.00s)\n    --- FAIL: TestA/y (1.00s)\n";
    assert_eq!(runs(subtests), ["TestA/x", "TestA/y: a_test.go:9: lost"]);
    // Go may start the next test before it reports the last one.
    let in_turn = "=== RUN   TestA\n=== PAUSE TestA\n=== RUN   TestB\n=== PAUSE TestB
=== CONT  TestA\n@=== CONT  TestB\n--- PASS: TestA (1.00s)\n@--- PASS: TestB (1.00s)\n";
    assert_eq!(runs(in_turn), ["TestA", "TestB"]);
}

#[test]
fn quiet_cargo_names_its_failed_tests() {
    let panic = |message| format!("\nthread 'test' panicked at src/lib.rs:9:1:\n{message}\n");
    let output = format!(
        "running 6 tests\n@.@{} 1/6\nb --- FAILED\n@{}.i@ 4/6\ne --- FAILED\n@.
failures:\n    b\n    e\ntest result: FAILED. 3 passed; 2 failed; 1 ignored\n",
        panic("no leader"),
        panic("expected"),
    );
    assert_eq!(
        runs(&output),
        ["-", "b: no leader", "-", "e: e --- FAILED", "-"]
    );
}

#[test]
fn notes_failed_test_without_lines() {
    let said = runs(
        "=== RUN   TestA\n@--- PASS: TestA (1.00s)\n=== RUN   TestB\n--- FAIL: TestB (0.00s)\n",
    );
    assert_eq!(said[0], "TestA");
    assert!(said[1].contains("cannot match it to a run") && said[1].contains("TestB"));
}

#[test]
fn pytest() {
    let failures = "=== FAILURES ===\n___ TestRaft.test_b ___\n\n>       assert leader\nE       assert None\n\nt.py:9: AssertionError\n";
    let summary = "=== short test summary info ===\nFAILED t.py::TestRaft::test_b - assert None\n=== 1 failed, 2 passed in 3.0s ===\n";
    let failed = "TestRaft.test_b: E       assert None";
    let verbose = "t.py::test_a @\u{1b}[32mPASSED\u{1b}[0m\nt.py::TestRaft::test_b @FAILED\nt.py::test_c[a b] @PASSED\n";
    assert_eq!(
        runs(&format!("{verbose}{failures}{summary}")),
        ["test_a", failed, "test_c[a b]"]
    );
    assert_eq!(
        runs(&format!("t.py @.@F@.\n{failures}{summary}")),
        ["-", failed, "-"]
    );
    let captured =
        format!("t.py .F.    [100%]\n{failures}--- Captured stdout call ---\n@{summary}");
    assert_eq!(runs(&captured), [failed]);
}

#[test]
fn unittest() {
    let report = "======\nFAIL: test_b (t.Raft.test_b)\n------\nTraceback (most recent call last):
  File \"t.py\", line 9, in test_b\n    self.assertTrue(leader)\nAssertionError: None is not true\n\nFAILED (failures=1)\n";
    let failed = "test_b: AssertionError: None is not true";
    let verbose =
        "test_a (t.Raft.test_a)\nElects a leader ... @ok\ntest_b (t.Raft.test_b) ... @FAIL\n";
    assert_eq!(runs(&format!("{verbose}{report}")), ["test_a", failed]);
    assert_eq!(runs(&format!("@F@.\n{report}")), [failed, "-"]);
    let buffered = format!("test_b (t.Raft.test_b) ... FAIL\n\nStdout:\n@{report}");
    assert_eq!(runs(&buffered), [failed]);
}

#[test]
fn cargo_test() {
    let panic = "\nthread 'b' (7) panicked at src/lib.rs:9:5:\nno leader\n";
    let end = "\nfailures:\n    b\n\ntest result: FAILED. 1 passed; 1 failed\n";
    let in_turn = format!("running 2 tests\ntest a ... @ok\ntest b ... @{panic}FAILED\n{end}");
    assert_eq!(runs(&in_turn), ["a", "b: no leader"]);
    let captured = format!(
        "running 2 tests\ntest a ... ok\ntest b ... FAILED\n\nfailures:\n\n---- b stdout ----\n@{panic}{end}"
    );
    assert_eq!(runs(&captured), ["b: no leader"]);
    assert_eq!(runs("running 1 test\n@test a ... ok\n"), ["a"]);
}

#[test]
fn reads_failures_of_plain_script() {
    assert_eq!(runs("@FAILED: no answer\n"), ["-: FAILED: no answer"]);
    let crash = "Traceback (most recent call last):\n  File \"r.py\", line 1\nKeyError: 3\n";
    assert_eq!(runs(&format!("@{crash}")), ["-: KeyError: 3"]);
    assert_eq!(
        runs(&format!(
            "{crash}@Failed to connect\nAppendEntries FAILED\n"
        )),
        ["-"]
    );
}

#[test]
fn ignores_server_of_earlier_test() {
    let late = log("State 1 candidate 5 1 0 [1]");
    let (start, rest) = (log(START), log(COMMIT));
    for second in [
        format!("{late}{start}{rest}"),
        format!("{start}{late}{rest}"),
    ] {
        let said = runs(&format!("=== RUN   TestA\n@=== RUN   TestB\n{second}"));
        assert_eq!(said[..2], ["TestA", "TestB"]);
        assert!(said[2].contains("an earlier test"), "{said:?}");
    }
}

#[test]
fn late_server_starts_no_new_run() {
    let once = log(
        "InitState 0 follower 0 -1 0 []\nState 0 candidate 1 0 0 []\nInitState 1 follower 0 -1 0 []",
    );
    let runs = read(&once.repeat(2)).runs;
    assert_eq!(
        Vec::from_iter(runs.iter().map(|run| run.first_line().line)),
        [1, 4]
    );
}

#[test]
fn clusters_of_one_test_get_no_verdict() {
    let [one, other] =
        ["[1]", "[]"].map(|log| format!("State 0 leader 1 0 {} {log}", log.len() - 2));
    let mixed = log(&format!("{START}{START}\n{one}\n{other}\n{one}\n{other}"));
    let said = runs(&format!("=== RUN   TestA\n{mixed}=== RUN   TestB\n@"));
    assert_eq!(said[0], "TestB");
    assert!(said[1].starts_with("Several clusters"), "{said:?}");
}

#[test]
fn mixed_clusters_with_two_leaders_are_refused() {
    let leaders = "State 0 leader 1 0 0 []\n--- FAIL: TestA (0.1s)\nState 1 leader 1 1 0 []";
    let text = log(&format!("{START}{START}\n{leaders}"));
    let errors = trace::read(&[&text], Split::AtTests).expect_err("the clusters are mixed");
    assert!(errors[0].1.message.starts_with("Several clusters"));
    let doubled = START.lines().map(|line| format!("{line}\n{line}\n"));
    let text = log(&(doubled.collect::<String>() + leaders));
    assert_eq!(breaches(&verdict(&text)), [("election-safety", 9)]);
}

#[test]
fn never_guesses_run_of_a_report() {
    // The first `F` is hidden by the next test's output.
    let reports = "=== FAILURES ===\n___ test_a ___\nE   first\n___ test_b ___\nE   second\n";
    let said = runs(&format!("t.py @Fhello\n@F\n{reports}"));
    assert_eq!(said[..2], ["-", "-: F"]);
    assert!(said[2].contains("2 tests failed"), "{said:?}");
}

#[test]
fn accepts_prepared_starting_state() {
    for state in ["9 -1 0 [7]", "1 -1 0 []"] {
        let prepared = log(&format!("InitState 0 follower {state}"));
        let output = format!("t.py::test_a @PASSED\nt.py::test_b {prepared}PASSED\n");
        assert_eq!(runs(&output), ["test_a", "test_b"]);
    }
}

#[test]
fn any_runners_summary_puts_every_run_in_doubt() {
    let doubts = |line: &str| {
        let cluster = log(&format!("{START}{COMMIT}"));
        let file = read(&format!("{cluster}{cluster}{line}\n"));
        Vec::from_iter(file.runs.iter().map(Trace::may_have_failed))
    };
    for summary in [
        "[ERROR] Tests run: 3, Failures: 0, Errors: 1, Skipped: 0",
        "3 tests completed, 1 failed",
        "BUILD FAILED in 4s",
        "     Summary [   1.2s] 6 tests run: 5 passed, 1 timed out, 1 skipped",
        "Tests:       1 failed, 2 passed, 3 total",
        "3 examples, 1 failure",
        "Failed!  - Failed:     1, Passed:     2, Total:     3 - Raft.Tests.dll",
        "node2-1 exited with code 2",
    ] {
        assert_eq!(doubts(summary), [true, true], "{summary}");
    }
    for harmless in [
        "[INFO] Tests run: 3, Failures: 0, Errors: 0, Skipped: 0",
        "Test (3A): election after network failure ...",
        "heartbeats: 2 succeeded, 1 failed",
        "RequestVote to 2 failed",
        "node2-1 exited with code 137",
    ] {
        assert_eq!(doubts(harmless), [false, false], "{harmless}");
    }
}

#[test]
fn reads_runners_behind_a_prefix() {
    for prefix in ["node2-1  | ", "Jan 02 03:04:05 host raft[71]: "] {
        assert_eq!(runs(&format!("@{prefix}panic: no\n")), ["-: panic: no"]);
    }
    let nextest =
        "    running 1 test\n@    test a ... ok\n    running 1 test\n@    test b ... FAILED
Summary [ 1.2s] 2 tests run: 1 passed, 1 failed\n";
    assert_eq!(runs(nextest), ["a", "b: test b ... FAILED"]);
}

#[test]
fn counts_each_failure_once() {
    let shown =
        "running 2 tests\nsuccesses:\n---- a stdout ----\n@failures:\n---- b stdout ----\n@";
    assert_eq!(runs(shown), ["a", "b: ---- b stdout ----"]);
    let twice =
        "test_b (t.R) ... FAIL\nStdout:\n@FAIL: test_b (t.R)\nStdout:\n@FAILED (failures=1)\n";
    assert_eq!(runs(twice), ["test_b: test_b (t.R) ... FAIL"]);
    assert_eq!(
        runs("t.py::test_a @+++ Timeout +++\n"),
        ["test_a: +++ Timeout +++"]
    );
}
