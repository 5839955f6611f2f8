//! Failures whose first sign follows from an earlier step, and the statements behind findings.

use super::*;

const AT_SNAPSHOT: &str = "prev=2 prevTerm=1 commit=3 entries=1x1";
const INSTALLED: &str = "snapshot=2 snapshotBy=trim@log.go:8 lastIndex=2 commit=2 keep=0 add=1x1";

fn is_loss(finding: &str) -> bool {
    finding.starts_with("Forgot") || finding.starts_with("Misloaded")
}

#[test]
fn a_restart_must_load_what_was_saved() {
    let restart = |after_crash: &str| {
        Script::submitted()
            .line("save s=0 term=1 vote=0 length=2 lastIndex=1 lastTerm=1")
            .line("crash s=0")
            .line(after_crash)
            .start(
                0,
                "term=1 vote=0 snapshot=0 lastIndex=0 add=0x1 logBy=Make@raft.go:9",
            )
            .findings(DIVERGED)
            .remove(0)
    };
    let finding = restart("time");
    assert!(
        finding.contains("Misloaded(S1, \"len(log)\", 2, 1)"),
        "{finding}"
    );
    assert!(
        finding.ends_with("Misloaded(S1, \"len(log)\", 2, 1), at raft.go:9"),
        "{finding}"
    );
    // The killed server may save once more.
    let finding = restart("save s=0 term=1 vote=0 length=1");
    assert!(
        !finding.contains("Misloaded(S1, \"len(log)\", 2, 1)"),
        "{finding}"
    );
}

#[test]
fn a_panic_may_follow_from_an_entry_that_was_not_stored() {
    let panic = "panic: runtime error: index out of range [1] with length 1
goroutine 7 [running]:
lab/raft.(*Raft).applier(0xc2)
/lab/raft/raft.go:40 +0x1d";
    let request = "AppendEntries term=1 prev=0 prevTerm=0 commit=1 entries=1x1";
    let mut script = Script::submitted();
    script
        .append(
            1,
            "prev=0 prevTerm=0 commit=0 entries=1x1",
            "lastIndex=1 keep=1 add=1x1",
            1,
        )
        .set(0, "send", "commit=1");
    script
        .clone()
        .rpc([0, 2], request, "commit=1", "term=1 ok=1")
        .explains(panic, "Unstored(S3, 1, Term(1))");
    // A flag of the program's own may take the acknowledgement back.
    script
        .rpc([0, 2], request, "commit=1", "term=1 ok=1 | Retry true")
        .explains(panic, "Panicked(S3)");
}

#[test]
fn only_the_leader_appends_commands() {
    Script::submitted()
        .set(
            1,
            "Start",
            "lastIndex=1 keep=1 add=1x1 logBy=Start@raft.go:7",
        )
        .replicate()
        .line("apply s=0 index=1 | 7")
        .set(0, "send", "commit=1")
        .set(1, "apply", "commit=1")
        .line("apply s=1 index=1 | 8")
        .explains(DIVERGED, "AppendedAsFollower(S2) in Start, at raft.go:7");
}

#[test]
fn the_trimmed_log_shows_the_term_of_a_snapshot() {
    let rejected = |snapshot_term: u8, request: &str| {
        let snapshot = format!("InstallSnapshot term=1 snapshot=2 snapshotTerm={snapshot_term}");
        let mut script = Script::compacted();
        script
            .rpc([0, 2], &snapshot, INSTALLED, "term=1")
            .repeat(|script| script.append(2, request, "", 0));
        script
    };
    rejected(0, AT_SNAPSHOT).explains(
        NO_AGREEMENT,
        "MisstatedSnapshot(S1, 2, Term(0), 2, Term(1))",
    );
    rejected(1, AT_SNAPSHOT).explains(
        NO_AGREEMENT,
        "RejectedSnapshotEnd(S3, 2) in AppendEntries, at log.go:8",
    );
    rejected(1, "prev=2 prevTerm=0 commit=3 entries=1x1")
        .explains(NO_AGREEMENT, "WrongPreviousTerm(S1, 2, Term(0), Term(1))");
}

#[test]
fn refused_votes_may_keep_a_server_from_its_election() {
    let mut script = Script::submitted();
    script
        .append(
            1,
            "prev=0 prevTerm=0 commit=0 entries=1x1",
            "lastIndex=1 keep=1 add=1x1",
            1,
        )
        .line("crash s=0");
    for term in 2..12 {
        script
            .wait(400)
            .campaign(2, term)
            .ask(2, 1, term, &format!("term={term} vote=-1"), 0);
    }
    script.explains(NO_LEADER, "NeverTimesOut(S2, Span(4000000))");
}

#[test]
fn only_statements_since_a_step_was_due_count() {
    let mut script = Script::elected();
    script
        .wait(100)
        .set(0, "Start", "lastIndex=1 keep=1 add=1x1")
        .replicate()
        .set(0, "send", "match=1x3")
        .broadcast("prev=1 prevTerm=1 commit=0 entries=", 1);
    let approach = "approach s=0 step=commit goal=count@raft.go:30";
    let early = format!("{NO_AGREEMENT}\n{approach} at=count@raft.go:29 ran=50");
    script.explains(
        &format!("{early}\n{approach} at=loop@raft.go:20 ran=900000"),
        "Uncommitted(S1, 1, 3) in loop, at raft.go:20",
    );
    script.explains(
        &format!("{early}\nwaits s=0 g=4 waits=pause@raft.go:5 stack=pause@raft.go:5,count@raft.go:33 | select"),
        "Uncommitted(S1, 1, 3) in send, at raft.go:5, select in pause",
    );
}

#[test]
fn follows_the_bytes_of_a_snapshot() {
    let save = "save s=0 term=1 vote=0 length=2 snapshot=2 lastIndex=3 lastTerm=1";
    for ([saved, sent, delivered], words) in [
        ([0, 0, 0], "SavedOtherData(S1, 2, 0, 40)"),
        ([40, 9, 9], "SentOtherData(S1, 2, 9, 40) in send"),
        (
            [40, 40, 0],
            "DeliveredOtherData(S3, 2, 0, 40) in InstallSnapshot",
        ),
    ] {
        let request = format!("InstallSnapshot term=1 snapshot=2 snapshotTerm=1 bytes={sent}");
        Script::compacted()
            .line("snapshot s=0 index=2 bytes=40")
            .line(&format!("{save} bytes={saved}"))
            .rpc([0, 2], &request, INSTALLED, "term=1")
            .line(&format!("restore s=2 index=2 bytes={delivered}"))
            .explains("snapshot decode error", words);
    }
    let state = "term=1 vote=0 snapshot=2 lastIndex=3 add=1x2";
    Script::compacted()
        .line("snapshot s=0 index=2 bytes=40")
        .line(&format!("{save} bytes=40"))
        .start(0, state)
        .line(&format!("{save} bytes=0"))
        .start(0, state)
        .line("apply s=0 index=3 | 7")
        .explains(
            "server 0 apply out of order, expected index 1, got 3",
            "DataNotLoaded(S1, 2)",
        );
}

#[test]
fn a_step_may_be_too_slow() {
    let mut script = Script::elected();
    script
        .set(0, "Start", "lastIndex=20 keep=1 add=1x20")
        .line("crash s=2");
    let mut applying = script.clone();
    applying
        .append(
            1,
            "prev=0 prevTerm=0 commit=0 entries=1x20",
            "lastIndex=20 keep=1 add=1x20",
            1,
        )
        .set(0, "send", "commit=20");
    for index in 1..10 {
        let request = format!("prev={} prevTerm=1 commit=0 entries=1x1", index - 1);
        script.wait(300).append(
            1,
            &request,
            &format!("lastIndex={index} keep={index} add=1x1"),
            1,
        );
        applying
            .wait(300)
            .line(&format!("apply s=0 index={index} | 1"));
    }
    script.explains(NO_AGREEMENT, "EntryNotSent(S1, S2, 10, 9)");
    applying.explains(NO_AGREEMENT, "SlowApply(S1, 4, 11)");
}

#[test]
fn a_new_entry_has_the_leaders_term() {
    Script::elected()
        .append(1, "prev=0 prevTerm=0 commit=0 entries=", "", 1)
        .set(0, "Start", "lastIndex=1 keep=1 add=0x1")
        .line("submit s=0 index=1 | 7")
        .explains(NO_AGREEMENT, "AppendedOtherTerm(S1, Term(0), Term(1))");
}

#[test]
fn a_voter_that_has_cleared_its_vote_is_not_told_to_clear_it() {
    Script::new()
        .wait(1)
        .campaign(0, 1)
        .ask(0, 1, 1, "term=1", 0)
        .explains(NO_LEADER, "RefusedGoodLog(S2, S1, 0, Term(0))");
}

#[test]
fn a_request_without_a_term_is_no_wrong_field() {
    let request = "AppendEntries term=0 prev=0 prevTerm=0 commit=0 entries=";
    Script::elected()
        .repeat(|script| script.rpc([0, 1], request, "", "term=1 ok=0"))
        .explains(NO_AGREEMENT, "SentWithoutTerm(S1)");
}

#[test]
fn a_late_line_of_a_killed_server_is_no_first_state() {
    let findings = Script::elected()
        .line("save s=1 term=1 vote=0 length=1")
        .line("start s=1 ends=1a,1b,1c")
        .set(1, "applier", "applied=0")
        .line("state s=1 term=1 vote=0 role=F commit=0 keep=0 add=0x1")
        .findings("the test failed");
    assert!(
        !findings.iter().any(|finding| is_loss(finding)),
        "{findings:#?}"
    );
}

#[test]
fn a_snapshot_may_be_resent_between_rejected_heartbeats() {
    Script::compacted()
        .install(INSTALLED)
        .repeat(|script| {
            script
                .rpc([0, 2], "InstallSnapshot ownTerm=1 snapshot=2", "", "")
                .append(2, "prev=3 prevTerm=1 commit=3 entries=", "", 0)
        })
        .explains(NO_AGREEMENT, "SnapshotResent(S1, S3, 2, 11)");
}

#[test]
fn the_logs_show_what_unreadable_requests_have_brought() {
    let opaque = "prev=0 prevTerm=0 commit=0";
    Script::submitted()
        .broadcast(opaque, 1)
        .explains(NO_AGREEMENT, "StaysBehind(S1, S2, 1, 0)");
    Script::submitted()
        .append(1, opaque, "lastIndex=1 keep=1 add=1x1", 1)
        .set(0, "send", "match=1x2,0x1")
        .broadcast(opaque, 1)
        .explains(NO_AGREEMENT, "Uncommitted(S1, 1, 2)");
}

#[test]
fn a_panic_in_a_helper_names_its_caller() {
    let panic = "panic: runtime error: index out of range [1] with length 1
goroutine 7 [running]:
lab/raft.(*Raft).entry(0xc1)
/lab/raft/log.go:4 +0x1d
lab/raft.(*Raft).campaign(0xc1)
/lab/raft/raft.go:40 +0x1d";

    Script::new().explains(panic, "Panicked(S2) in entry, at log.go:4, from raft.go:40");
}

#[test]
fn an_older_snapshot_with_the_same_entries_is_no_loss() {
    let findings = Script::compacted()
        .line("save s=0 term=1 vote=0 length=2 snapshot=2 lastIndex=3 lastTerm=1")
        .start(0, "term=1 vote=0 snapshot=0 lastIndex=3 add=0x1,1x3")
        .findings("the test failed");
    assert!(
        !findings.iter().any(|finding| is_loss(finding)),
        "{findings:#?}"
    );
}

#[test]
fn the_tester_may_stop_a_handler_that_has_kept_a_conflict() {
    Script::submitted()
        .campaign(1, 2)
        .ask(1, 2, 2, "term=2 vote=1", 1)
        .set(1, "campaign", "role=L lastIndex=1 keep=1 add=2x1 commit=1")
        .line("apply s=1 index=1 | 8")
        .line("call s=1 id=90 to=0 method=AppendEntries term=2 prev=0 prevTerm=0 commit=1 entries=2x1")
        .line("begin s=0 id=90 g=1")
        .line("apply s=0 index=1 | 7")
        .explains(DIVERGED, "KeptConflict(S1, 1, Term(1), Term(2))");
}

#[test]
fn the_election_timer_is_not_the_way_to_adopt_a_term() {
    let mut script = Script::new();
    script.campaign(0, 1).ask(0, 1, 1, "", 0).wait(600).explains(
        "servers disagree on term\napproach s=1 step=term goal=ticker@raft.go:9 at=ticker@raft.go:8 ran=500000",
        "IgnoredTerm(S2, Term(1), Term(0)) in RequestVote",
    );
}
