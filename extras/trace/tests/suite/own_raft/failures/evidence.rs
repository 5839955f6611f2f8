//! A report says only what the recording shows.

use super::*;

const EMPTY: &str = "prev=0 prevTerm=0 commit=0 entries=";

#[test]
fn a_blamed_statement_has_stopped_the_server_before_the_failure() {
    let mut script = Script::submitted();
    script.append(1, EMPTY, "", 1).wait(2_000);
    let approach = "approach s=0 step=appendEntries goal=send@raft.go:9 at=beat@raft.go:8";
    for (fields, is_blamed) in [
        ("ran=1900000", true),
        ("ran=2000001", false),
        ("ran=1900000 spawns=1", false),
    ] {
        let findings = script.findings(&format!("{NO_AGREEMENT}\n{approach} {fields}"));
        assert_eq!(findings[0].contains("at raft.go:8"), is_blamed, "{fields}");
    }
}

#[test]
fn an_unsent_snapshot_has_the_values_of_its_own_follower() {
    let mut script = Script::compacted();
    script
        .set(0, "send", "next=4x2,1x1")
        .repeat(|script| script.append(2, "prev=2 prevTerm=1 commit=3 entries=", "", 0));
    let approach = "approach s=0 step=installSnapshot goal=send@raft.go:9 at=send@raft.go:8 ran=1900000 reads=next";
    for (next, ending) in [(1, "next = 1"), (4, "at raft.go:8")] {
        let complaint = format!("{NO_AGREEMENT}\n{approach} | send@raft.go:8: next = {next}");
        let first = script.findings(&complaint).remove(0);
        assert!(first.ends_with(ending), "{first}");
    }
}

#[test]
fn an_election_is_placed_where_it_starts() {
    Script::elected()
        .append(1, EMPTY, "", 1)
        .wait(10)
        .campaign(1, 2)
        .explains(
            "servers disagree on term",
            "TimedOutEarly(S2, Span(10000)) in campaign",
        );
}

#[test]
fn a_server_that_has_just_been_connected_is_not_away() {
    let mut script = Script::elected();
    script.line("cut end=0c").line("cut end=1c").wait(10);
    assert!(script.findings("odd").concat().contains("Away"));
    script.line("link end=0c").line("link end=1c");
    assert!(!script.findings("odd").concat().contains("Away"));
}

#[test]
fn a_timeout_after_the_complaint_shows_its_lock() {
    let later = "held s=1 at=apply@raft.go:5\noutput | panic: test timed out after 10m0s";
    let findings = Script::submitted()
        .broadcast(EMPTY, 1)
        .findings(&format!("{NO_AGREEMENT}\n{later}"));
    assert!(findings[0].contains("EntryNotSent"), "{findings:#?}");
    assert!(findings.concat().contains("HeldLock(S2)"), "{findings:#?}");
}

#[test]
fn different_commands_of_one_term_are_a_violation() {
    let checked = Script::submitted()
        .replicate()
        .line("apply s=0 index=1 | 7")
        .line("apply s=1 index=1 | 8")
        .check(DIVERGED);
    assert_eq!(
        checked.outcome(),
        CheckOutcome::Violation(Property::StateMachineSafety)
    );
    assert!(checked.verdict.not_judged.contains(&Property::Monotonic));
}
