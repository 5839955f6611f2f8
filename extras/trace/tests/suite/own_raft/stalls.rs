//! The explanation of a test that failed without a violation.

use flotilla_trace::UsualCauses;

use super::*;

/// Checks the first stall of a test that fails after 10 s.
#[track_caller]
fn check(rows: &str, causes: UsualCauses, words: &str) {
    let text = log(&format!(
        "{START}\n{}\n--- FAIL: TestA (10.00s)",
        rows.trim()
    ));
    let trace = &read(&timed(&text, 10.0)).runs[0];
    let verdict = judge(trace);
    assert_eq!(breaches(&verdict), []);
    let said = verdict.stalls[0].say(trace, Lang::English);
    assert!(said.contains(words), "{said}");
    assert_eq!(verdict.stalls[0].causes, causes, "{said}");
}

/// All servers have committed entry 1. It ends in line 10.
fn settled(rows: &str) -> String {
    format!("{COMMIT}\nState 1 follower 1 0 1 [1]\nState 2 follower 1 0 1 [1]\n{rows}")
}

#[test]
fn no_leader() {
    let silent = "no leader for 10 s. This began on line 1. These servers have started no election: S1, S2, S3.";
    check(
        "State 0 follower 0 -1 0 []",
        UsualCauses::NoElections,
        silent,
    );
    let voted = "State 0 candidate 1 0 0 []\nState 1 follower 1 0 0 []";
    check(
        voted,
        UsualCauses::VotesUncounted,
        "S1 is a candidate in term 1",
    );
    let refused = "wait 9000\nState 0 candidate 1 0 0 []\nState 1 follower 1 -1 0 []";
    check(refused, UsualCauses::VotesRefused, "no leader for 10 s");
    let apart = settled("wait 9000\nState 1 candidate 30 1 1 [1]\nState 2 candidate 55 2 1 [1]");
    let words = "S2 and S3 are candidates in terms 30 and 55. S1 is still a leader";
    check(&apart, UsualCauses::TermsApart, words);
}

#[test]
fn changing_leaders() {
    let elect = |term| {
        let (leader, voter) = (term % 2, 1 - term % 2);
        format!(
            "wait 2000\nState {leader} candidate {term} {leader} 0 []
            State {voter} follower {term} {leader} 0 []\nState {leader} leader {term} {leader} 0 []\n"
        )
    };
    let rows: String = (1..=4).map(elect).collect();
    let waits = format!("{rows}State 0 leader 4 0 0 [4]");
    check(
        &waits,
        UsualCauses::LeadersDeposed,
        "4 leaders have been elected",
    );
    // A test of elections has nothing to commit.
    let heard = format!("{rows}State 2 follower 4 0 0 []");
    check(
        &heard,
        UsualCauses::OutsideTrace,
        "S1 is the leader of term 4",
    );
}

#[test]
fn detects_lagging_follower() {
    let rows = settled(
        "State 0 leader 1 0 1 [1,1]
        State 1 candidate 2 1 1 [1]
        State 2 follower 2 1 1 [1]
        State 1 leader 2 1 1 [1,2]
        State 0 follower 2 -1 1 [1,1]",
    );
    let words =
        "S1 has been missing entry 2 for 10 s. Its entry at that index has term 1 instead of 2";
    check(&rows, UsualCauses::ConflictStays, words);
    let slow = settled("State 0 leader 1 0 1 [1,1,1]\nwait 9800\nState 1 follower 1 0 1 [1,1]");
    check(
        &slow,
        UsualCauses::SlowRepair,
        "Its log has only reached index 2",
    );
    let apart = settled("State 2 candidate 9 2 1 [1]");
    check(
        &apart,
        UsualCauses::LeaderUnheard,
        "S3 is a candidate in term 9",
    );
}

#[test]
fn detects_stuck_commit_index() {
    let stored =
        "State 0 leader 1 0 1 [1,1]\nState 1 follower 1 0 1 [1,1]\nState 2 follower 1 0 1 [1,1]";
    let words = "has not committed entry 2 for 10 s. Its commit index has stayed at 1 since line 8";
    check(&settled(stored), UsualCauses::CopiesUncounted, words);
    let untold = settled(&format!("{stored}\nState 0 leader 1 0 2 [1,1]"));
    check(
        &untold,
        UsualCauses::CommitUntold,
        "S2 has not committed entry 2",
    );
}

#[test]
fn stall_needs_failed_test() {
    check(
        &settled(""),
        UsualCauses::OutsideTrace,
        "no server prints anything for 10 s",
    );
    // A test that passes may cut a server off.
    let text = log(&format!("{START}{COMMIT}\n--- PASS: TestA (10.00s)"));
    assert_eq!(verdict(&text).stalls, []);
}

#[test]
fn crash_or_race_is_no_stall() {
    let causes = |reason: &str| {
        let text = log(&format!("{START}{COMMIT}\n--- FAIL: TestA (10.00s)")) + reason;
        verdict(&text).stalls.first().map(|stall| stall.causes)
    };
    assert_eq!(
        causes("panic: index out of range"),
        Some(UsualCauses::Crash)
    );
    assert_eq!(
        causes("    testing.go:9: race detected during execution of test"),
        None
    );
}

#[test]
fn abrupt_end_has_no_stall() {
    let rows = format!("{START}{COMMIT}\nwait 900\nState 1 follower 1 0 1 [1]");
    let ends = |last: &str| timed(&log(&rows), 10.0) + last + "\nFAIL\traft\t1.0s\n";
    let starts = ["11 failure: cannot decode", "10 end"];
    reports(
        &ends("cannot decode\nexit status 1"),
        CheckOutcome::FailedTest,
        &starts,
    );
    reports(
        &ends("signal: interrupt"),
        CheckOutcome::FailedTest,
        &["11 failure", "3 stall"],
    );
}

#[test]
fn timeout_shows_silence_and_waits() {
    let dump = "panic: test timed out after 10m0s
goroutine 7 [chan send, 8 minutes]:\nlab/raft.(*Raft).applier(0xc0)\n\tlab/raft/raft.go:200 +0x10
goroutine 8 [semacquire, 8 minutes]:\nsync.(*Mutex).Lock(...)\n\tsync/mutex.go:90
lab/raft.(*Raft).Snapshot(0xc0)\n\tlab/raft/raft.go:120 +0x10\nFAIL\tlab/raft\t600.0s\n";
    let run = timed(&log(&format!("{START}{}", settled(""))), 1.0);
    let text = format!("=== RUN   TestA\n--- PASS: TestA (60.00s)\n=== RUN   TestB\n{run}{dump}");
    let starts = [
        "15 sign: In `applier` (`raft.go:200`), a goroutine has waited for minutes to send",
        "18 sign: In `Snapshot` (`raft.go:120`), a goroutine has waited for minutes for a lock",
        "14 failure",
        "13 end",
    ];
    let said = reports(&text, CheckOutcome::FailedTest, &starts);
    assert!(said[3].ends_with("prints anything for 540 s."), "{said:?}");
}

#[test]
fn lost_write_comes_before_the_stalls() {
    let rows = settled(
        "State 0 leader 1 0 1 [1,1]\nwait 900\nState 0 leader 1 0 1 [1,1]\nInitState 0 follower 1 0 0 [1]",
    );
    let text = timed(
        &log(&format!("{START}{rows}\n--- FAIL: TestA (10.00s)")),
        10.0,
    );
    let starts = [
        "14 warning: S1 restarts without its entries",
        "15 failure",
        "14 stall",
    ];
    reports(&text, CheckOutcome::FailedTest, &starts);
}

#[test]
fn stall_marks_servers_that_never_campaign() {
    let rows = "wait 9000\nState 0 candidate 1 0 0 []\nState 1 follower 1 -1 0 []\n--- FAIL: TestA (10.00s)";
    let trace = &read(&timed(&log(&format!("{START}\n{rows}")), 10.0)).runs[0];
    let checked = CheckedRun::new(trace.clone(), &played(trace));
    let stall = &checked.findings[1];
    assert_eq!(stall.suspects.servers.to_string(), "S2, S3");
    // The page shows the end of the run, in the picture and in the lines.
    assert_eq!([stall.line.line, stall.shown_line(trace).line], [1, 6]);
}
