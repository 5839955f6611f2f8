//! Failures in which a request, a reply or a result of `Start` differs from the state of its server.

use super::*;

const TWO_LEADERS: &str = "term 2 has 2 (>1) leaders";
const NO_MORE_LEADER: &str = "expected no leader, but 0 claims to be leader";
const EMPTY: &str = "prev=0 prevTerm=0 commit=0 entries=";
const TERMS_DIFFER: &str = "servers disagree on term";

/// Server 1 leads term 2, and server 0 still leads term 1.
fn deposed() -> Script {
    let mut script = Script::elected();
    script.append(1, EMPTY, "", 1);
    script
        .campaign(1, 2)
        .ask(1, 2, 2, "term=2 vote=1", 1)
        .set(1, "campaign", "role=L");
    script
}

#[test]
fn a_heartbeat_without_entries_is_a_leaders_request() {
    deposed()
        .rpc([1, 0], "Heartbeat term=2", "term=2 role=F", "term=2")
        .rpc([0, 2], "Heartbeat term=2", "", "term=2")
        .explains(TWO_LEADERS, "SentAsOtherLeader(S1, Term(2))");
}

#[test]
fn follows_a_term_along_its_way() {
    let heartbeat = "AppendEntries term=1 prev=0 prevTerm=0 commit=0 entries=";
    deposed()
        .rpc([0, 2], heartbeat, "", "term=0 ok=0")
        .wait(100)
        .explains(NO_MORE_LEADER, "HidTerm(S3, Term(2), S1, Term(0))");
    deposed()
        .rpc([1, 0], "Heartbeat term=2", "", "term=1")
        .wait(100)
        .explains(
            TERMS_DIFFER,
            "IgnoredTerm(S1, Term(2), Term(1)) in Heartbeat",
        );
    deposed()
        .wait(2_000)
        .explains(NO_MORE_LEADER, "SilentLeader(S1, Span(2000000))");
    for complaint in [TERMS_DIFFER, "term 1 has 3 (>1) leaders"] {
        Script::elected()
            .broadcast(EMPTY, 1)
            .explains(complaint, "NoCause");
    }
}

#[test]
fn names_what_holds_a_server_up() {
    let stalled = |goroutine: u8| {
        let mut script = Script::submitted();
        script.append(1, EMPTY, "", 1).append(2, EMPTY, "", 1);
        // In the script, the goroutine 9 gets all replies.
        script.text = script
            .text
            .replace("id=3 g=9", &format!("id=3 g={goroutine}"));
        script
            .line("cut end=0c")
            .line(&format!(
                "call s=0 id=99 to=2 at=send@raft.go:2 method=AppendEntries term=1 {EMPTY}"
            ))
            .wait(3_000);
        script
    };
    let waiting =
        |reason| format!("{NO_AGREEMENT}\nwaits s=0 g=9 waits=campaign@raft.go:8 | {reason}");
    stalled(9).explains(NO_AGREEMENT, "WaitsForCall(S1, S3)");
    stalled(8).explains(&waiting("sleep"), "SilentLeader(S1, Span(3000000))");
    stalled(8).explains(
        &waiting("WaitGroup"),
        "WaitsForCall(S1, S3) in send, at raft.go:8, WaitGroup in campaign",
    );
    stalled(8).explains(
        &waiting("chan send"),
        "SilentLeader(S1, Span(3000000)) in send, at raft.go:8, chan send in campaign",
    );
}

#[test]
fn finds_the_step_at_which_a_command_moves() {
    let moved = |request: &str, update: &str, words: &str| {
        let mut script = Script::submitted();
        script
            .set(0, "Start", "lastIndex=2 keep=2 add=1x1")
            .line("submit s=0 index=2 | 8");
        script
            .append(
                1,
                "prev=0 prevTerm=0 commit=0 entries=1x1 | 7",
                "lastIndex=1 keep=1 add=1x1",
                1,
            )
            .append(1, request, update, 1)
            .line("apply s=1 index=2 | 7")
            .explains(
                "apply error: commit index=2 server=1 7 != server=0 8",
                words,
            );
    };
    let grows = "lastIndex=2 keep=2 add=1x1";
    moved(
        "prev=1 prevTerm=1 commit=0 entries=1x1 | 7",
        grows,
        "SentShifted(S1, 1, 2)",
    );
    moved(
        "prev=0 prevTerm=0 commit=0 entries=1x1 | 7",
        grows,
        "StoredSurplus(S2, 1, 2)",
    );
}

#[test]
fn checks_the_results_of_start() {
    Script::elected()
        .line("submit s=0 index=-1 | 7")
        .explains(NO_AGREEMENT, "NegativeIndex(S1, -1, \"7\")");
    Script::elected()
        .append(1, EMPTY, "", 1)
        .wait(100)
        .line("submit s=1 index=1 | 7")
        .explains(NO_AGREEMENT, "AcceptedAsFollower(S2, \"7\")");
    Script::submitted()
        .line("apply s=0 index=1 | {1 7}")
        .explains(NO_AGREEMENT, "AppliedUnsubmitted(S1, \"{1 7}\", 1, \"7\")");
    Script::submitted().line("apply s=0 index=1 | 7").explains(
        "1 committed but no majority",
        "AppliedUncommitted(S1, 1, 0)",
    );
    Script::elected()
        .line("submit s=0 index=-1 | abcdefghijkl#9z")
        .explains(
            "one(abcdefghijklmnopqrstuvwxyz) failed to reach agreement",
            "NegativeIndex(S1, -1,",
        );
}

#[test]
fn a_vote_is_judged_by_the_candidates_real_log() {
    let mut script = Script::new();
    for server in 0..2 {
        script.set(server, "append", "term=1 lastIndex=1 keep=1 add=1x1");
    }
    script
        .campaign(0, 2)
        .ask(0, 1, 2, "term=2", 0)
        .explains(NO_LEADER, "MisstatedLog(S1, 0, Term(0), 1, Term(1))");
    let mut script = Script::new();
    script
        .set(1, "append", "term=1 lastIndex=1 keep=1 add=1x1")
        .campaign(0, 2);
    script
        .rpc(
            [0, 1],
            "RequestVote term=2",
            "term=2 vote=0",
            "term=2 granted=1",
        )
        .line("passed");
    assert!(summaries(&script.text)[0].contains("VotedForOlderLog(S2, S1, 0"));
}

#[test]
fn a_field_must_be_exported() {
    Script::new()
        .line("fields of=VoteArgs | rpcTerm=Term unexported=spare")
        .wait(5_000)
        .explains(NO_LEADER, "NeverCampaigns(S1, Span(5000000))");
    Script::new()
        .line("fields of=VoteArgs | rpcTerm=term unexported=term")
        .explains(NO_LEADER, "Unexported(\"term\", \"VoteArgs\")");
}

#[test]
fn a_log_without_the_lock_is_judged_in_a_failed_test() {
    let mut script = Script::elected();
    script
        .set(0, "Start", "unlocked=1 lastIndex=1 keep=1 add=1x1")
        .append(
            1,
            "prev=0 prevTerm=0 commit=0 entries=1x1",
            "unlocked=1 lastIndex=2 keep=1 add=1x2",
            1,
        );
    script.explains(DIVERGED, "StoredSurplus(S2, 1, 2)");
    assert_eq!(summaries(&script.line("passed").text), [""; 0]);
}

#[test]
fn a_leader_keeps_its_office_within_its_term() {
    Script::elected()
        .append(1, EMPTY, "", 1)
        .set(0, "count", "role=F")
        .wait(500)
        .explains(NO_LEADER, "Abdicated(S1, Term(1)) in count");
}

#[test]
fn a_false_leader_that_removes_an_entry_is_a_cause() {
    let mut script = deposed();
    script.set(1, "Start", "lastIndex=1 keep=1 add=2x1").set(
        0,
        "Start",
        "lastIndex=1 keep=1 add=1x1",
    );
    script.campaign(2, 3).ask(2, 0, 3, "term=3", 0).rpc(
        [0, 1],
        "AppendEntries term=3 prev=0 prevTerm=0 commit=0 entries=1x1",
        "term=3 role=F keep=1 add=1x1",
        "term=3 ok=1",
    );
    script.explains(DIVERGED, "StayedLeader(S1, Term(3)) in RequestVote");
}

#[test]
fn an_applier_that_is_behind_the_snapshot_stalls() {
    let heartbeat = "prev=3 prevTerm=1 commit=3 entries=";
    let mut script = Script::compacted();
    script
        .line("crash s=2")
        .line("crash s=1")
        .start(1, "term=1 vote=0 snapshot=2 lastIndex=3 add=1x2");
    script
        .repeat(|script| script.append(1, heartbeat, "commit=3", 1))
        .explains(NO_AGREEMENT, "AppliedBehindRestart(S2, 0, 2)");
}

#[test]
fn a_leader_must_persist_what_it_commits() {
    Script::submitted()
        .line("save s=0 term=1 vote=0 length=1")
        .replicate()
        .set(0, "send", "match=1x3 commit=1")
        .line("crash s=0")
        .start(0, "term=1 vote=0 snapshot=0 lastIndex=0 add=0x1")
        .explains(DIVERGED, "NotPersisted(S1, \"log\") in Start");
}

#[test]
fn the_service_may_refuse_a_snapshot() {
    Script::compacted()
        .install("snapshot=2 lastIndex=2 commit=2 keep=0 add=1x1")
        .line("restore s=2 index=2 bytes=9")
        .line("apply s=2 index=3 | 7")
        .explains(
            "apply error: server 2 apply out of order 3",
            "SnapshotRefused(S3, 2)",
        );
}

#[test]
fn blames_the_election_if_only_the_old_leader_applied_the_command() {
    let mut script = Script::submitted();
    script
        .replicate()
        .set(0, "send", "match=1x3 commit=1")
        .line("apply s=0 index=1 | 7")
        .wait(10);
    script
        .line("cut end=0c")
        .line("cut end=1c")
        .wait(10)
        .campaign(1, 2);
    script.rpc(
        [1, 0],
        "RequestVote term=2 last=1 lastTerm=1",
        "term=2 vote=1 role=F",
        "term=2 granted=1",
    );
    let heartbeat = "AppendEntries term=2 prev=1 prevTerm=1 commit=0 entries=";
    script
        .set(1, "campaign", "role=L")
        .repeat(|script| script.rpc([1, 0], heartbeat, "", "term=2 ok=1"))
        .explains(NO_AGREEMENT, "TimedOutEarly(S2, Span(20000))");
}

#[test]
fn what_the_leader_has_applied_is_committed() {
    let mut script = Script::submitted();
    script
        .replicate()
        .line("apply s=0 index=1 | 7")
        .broadcast("prev=1 prevTerm=1 entries=", 1);
    script.text = script.text.replace(" commit=0", "");
    script.explains(NO_AGREEMENT, "NotApplied(S2, 1, 1, Span(2000000))");
}

#[test]
fn the_entries_show_where_the_indices_begin() {
    let mut script = Script::submitted();
    script
        .replicate()
        .broadcast("prev=1 prevTerm=1 commit=0 entries=", 1);
    // The log has no placeholder, and only `RequestVote` has -1 for its end.
    script.text = script
        .text
        .replace("add=0x1", "add=")
        .replace("keep=1", "keep=0")
        .replace("last=0", "last=-1");
    script.explains(NO_AGREEMENT, "NotCounted(S1, S2, 1, 0)");
}

#[test]
fn an_entry_that_is_under_way_is_no_cause() {
    Script::submitted()
        .replicate()
        .without_states()
        .explains("panic: test timed out", "NoCause");
}

#[test]
fn an_unknown_request_may_be_a_snapshot_that_empties_the_log() {
    let is_blamed = |request: &str| {
        let mut script = Script::submitted();
        script.replicate();
        script.rpc([0, 1], request, "lastIndex=0 keep=1 add=", "term=1");
        let findings = script.findings("one(7) failed to reach agreement");
        findings.iter().any(|it| it.contains("Truncated(S2, 1, 1)"))
    };
    assert!(is_blamed("Heartbeat term=1"));
    assert!(!is_blamed("Install term=1"));
}

#[test]
fn finds_a_missing_commit_however_the_program_counts() {
    let mut script = Script::submitted();
    script.set(0, "send", "commit=1");
    for to in 1..3 {
        let fields = "prev=0 prevTerm=0 commit=1 entries=1x1";
        script.append(to, fields, "lastIndex=1 keep=1 add=1x1", 1);
    }
    script
        .set(0, "send", "match=0x1,2x2")
        .broadcast("prev=1 prevTerm=1 commit=1 entries=", 1)
        .explains("one(7) failed to reach agreement", "Uncommitted(S1, 1, 3)");
}

#[test]
fn program_submits_its_own_entry() {
    Script::submitted()
        .replicate()
        .set(0, "advance", "commit=1")
        .line("apply s=0 index=1 | 7")
        .explains(
            "some have committed before Start()",
            "AppliedUnsubmitted(S1, \"7\", 1, \"\")",
        );
}
