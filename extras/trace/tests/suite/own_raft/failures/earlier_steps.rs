//! Failures whose cause lies before the step that is missing at the end.

use super::*;

const EMPTY: &str = "prev=0 prevTerm=0 commit=0 entries=";

#[test]
fn the_longest_phase_of_the_wait_comes_first() {
    let first = |rounds: u32| {
        let mut script = Script::submitted();
        for _ in 0..rounds {
            script
                .wait(200)
                .append(1, EMPTY, "", 1)
                .append(2, EMPTY, "", 1);
        }
        script
            .wait(10)
            .campaign(1, 2)
            .ask(1, 2, 2, "term=2 vote=1", 1)
            .ask(1, 0, 2, "term=2 vote=-1 role=F", 0)
            .set(1, "campaign", "role=L")
            .wait(300);
        script.findings(NO_AGREEMENT).remove(0)
    };
    assert!(first(10).contains("EntryNotSent(S1, S2, 1, 10)"));
    assert!(first(4).contains("TimedOutEarly(S2, Span(10000))"));
}

#[test]
fn a_long_hold_of_the_lock_explains_a_pause() {
    let paused = |hold: u32| {
        Script::elected()
            .append(1, EMPTY, "", 1)
            .wait(400)
            .line(&format!("released s=0 at=beat@raft.go:5 after={hold}000"))
            .campaign(1, 2)
            .wait(100)
            .findings("expected one leader, got none")
            .remove(0)
    };
    assert!(paused(390).contains("HeldLockLong(S1, Span(390000)) in beat, at raft.go:5"));
    assert!(paused(110).contains("LeaderPaused(S1, S2, Span(400000))"));
}

#[test]
fn a_candidate_may_wait_for_all_replies() {
    let first = |reached: &str| {
        let complaint = format!(
            "{NO_LEADER}
approach s=0 step=lead goal=count@raft.go:9 at=count@raft.go:8 ran={reached}
waits s=0 g=5 waits=count@raft.go:8 stack=count@raft.go:8 | chan receive"
        );
        Script::new()
            .line("cut end=0c")
            .wait(300)
            .campaign(0, 1)
            .line("call s=0 id=99 to=2 at=ask@raft.go:2 method=RequestVote term=1")
            .ask(0, 1, 1, "term=1 vote=0", 1)
            .wait(2_000)
            .findings(&complaint)
            .remove(0)
    };
    assert!(first("1").contains("WaitsForCall(S1, S3)"));
    // This candidate has counted since the vote arrived.
    assert!(first("400000").contains("IgnoredVotes(S1, Term(1), 2)"));
}

#[test]
fn make_may_block_when_all_servers_restart() {
    let mut script = Script::elected();
    for server in 0..3 {
        script.line(&format!("crash s={server}"));
    }
    script.line("start s=0 ends=0a,0b,0c").wait(2_000).explains(
        "test took longer than 120 seconds\nwaits s=0 g=1 waits=load@raft.go:5 | chan send",
        "BlockedMake(S1), at raft.go:5, chan send in load",
    );
}

#[test]
fn the_tester_may_wait_for_a_server() {
    let first = |function: &str| {
        let stack = format!("{function}@raft.go:5,cleanup@config.go:3,TestIt@test_test.go:9");
        let complaint = format!(
            "test took longer than 120 seconds\nwaits s=1 g=1 waits={function}@raft.go:5 stack={stack} | chan send"
        );
        Script::submitted()
            .broadcast(EMPTY, 1)
            .findings(&complaint)
            .remove(0)
    };
    assert!(first("Kill").contains("TesterWaits(S2, \"Kill\")"));
    assert!(first("Start").contains("EntryNotSent(S1, S2, 1, 10)"));
}

#[test]
fn a_run_that_persists_nothing_explains_what_follows_a_restart() {
    Script::submitted()
        .replicate()
        .line("crash s=1")
        .start(1, "term=0 vote=-1 snapshot=0 lastIndex=0 add=0x1")
        .wait(11_000)
        .append(1, EMPTY, "term=1", 1)
        .set(0, "send", "commit=1 applied=1 match=1x3")
        .line("apply s=0 index=1 | 7")
        .broadcast(EMPTY, 1)
        .explains(NO_AGREEMENT, "NeverPersists(S2)");
}

#[test]
fn voters_must_adopt_the_term_of_a_request_that_they_refuse() {
    let mut script = Script::submitted();
    script.replicate().line("crash s=0");
    script.set(1, "AppendEntries", "lastIndex=2 keep=2 add=1x1");
    for term in 2..6 {
        let request = format!("RequestVote term={term} last=1 lastTerm=1");
        script
            .campaign(2, term)
            .rpc([2, 1], &request, "", "term=1 granted=0")
            .wait(100)
            .campaign(1, term)
            .wait(300);
    }
    script.explains(NO_LEADER, "IgnoredTerm(S2, Term(5), Term(4))");
}

#[test]
fn logs_show_a_wrong_term_in_an_unreadable_request() {
    let stored = |term: u32| {
        let mut script = Script::submitted();
        script.campaign(0, 2).ask(0, 1, 2, "term=2 vote=0", 1);
        script.set(0, "campaign", "role=L");
        let update = format!("lastIndex=1 keep=1 add={term}x1");
        script
            .rpc([0, 1], "Append term=2", &update, "term=2 ok=1")
            .set(0, "apply", "commit=1")
            .set(1, "apply", "commit=1")
            .line("apply s=0 index=1 | 7")
            .line("apply s=1 index=1 | 8")
            .findings(DIVERGED)
            .remove(0)
    };
    let first = stored(2);
    assert!(
        first.contains("StoredOtherLog(S2, 1, S1, 1, Term(2), Term(1))"),
        "{first}"
    );
    assert!(stored(1).contains("AppliedOther(S2, 1, \"8\", S1, \"7\")"));
}

#[test]
fn rejections_may_cause_too_many_bytes() {
    let resent = |heartbeat: &str, ok: u8| {
        Script::submitted()
            .replicate()
            .repeat(|script| {
                script
                    .append(1, &format!("{heartbeat} commit=0 entries="), "", ok)
                    .append(1, "prev=0 prevTerm=0 commit=0 entries=1x1", "", 1)
            })
            .findings("too many RPC bytes; got 9, expected 5")
            .remove(0)
    };
    assert!(resent("prev=1 prevTerm=1", 1).contains("ResentEntries(S1, 10)"));
    assert!(resent("prev=2 prevTerm=1", 0).contains("ResentAfterRejection(S2, S1, 10)"));
    assert!(resent("prev=1 prevTerm=7", 0).contains("WrongPreviousTerm(S1, 1, Term(7), Term(1))"));
}

#[test]
fn a_success_must_not_lower_next_index() {
    Script::submitted()
        .replicate()
        .repeat(|script| {
            script
                .set(0, "send", "next=2x3")
                .set(0, "beat", "next=1x3")
                .append(1, "prev=0 prevTerm=0 commit=0 entries=1x1", "", 1)
        })
        .explains(
            "too many RPC bytes; got 9, expected 5",
            "LoweredNext(S1, S2, 2, 1)",
        );
}

#[test]
fn a_leader_may_back_off_too_slowly() {
    let mut script = Script::elected();
    script.set(0, "Start", "lastIndex=9 keep=1 add=1x9");
    for previous in (4..=9).rev() {
        let request = format!("prev={previous} prevTerm=1 commit=0 entries=");
        script
            .wait(200)
            .append(1, &request, "", 0)
            .append(2, &request, "", 0);
    }
    script.explains(NO_AGREEMENT, "SlowBackOff(S2, S1, 6, 9, 4)");
}

#[test]
fn a_leader_may_be_silent_for_lack_of_a_snapshot() {
    let first = |wait: u32| {
        Script::compacted()
            .set(0, "apply", "applied=3")
            .wait(wait)
            .append(1, "prev=3 prevTerm=1 commit=3 entries=", "", 1)
            .findings(NO_AGREEMENT)
            .remove(0)
    };
    assert!(first(3_000).contains("SnapshotNotSent(S1, S3, 1, 2)"));
    assert!(first(1_500).contains("NothingSent(S1, S3, Span(1500000))"));
}

#[test]
fn a_panic_may_follow_from_an_earlier_fault() {
    let panic =
        "panic:\ngoroutine 7 [running]:\nlab/raft.(*Raft).check(0xc2)\n/lab/raft/raft.go:40 +0x1d";
    Script::submitted()
        .append(2, "prev=0 prevTerm=0 commit=0 entries=1x1", "", 1)
        .explains(panic, "Unstored(S3, 1, Term(1))");
    Script::submitted()
        .append(
            2,
            "prev=0 prevTerm=0 commit=0 entries=1x1",
            "lastIndex=1 keep=1 add=1x1",
            1,
        )
        .set(0, "send", "commit=1")
        .campaign(1, 2)
        .ask(1, 2, 2, "term=2 vote=1", 1)
        .set(1, "campaign", "role=L")
        .rpc(
            [1, 2],
            &format!("AppendEntries term=2 {EMPTY}"),
            "",
            "term=2 ok=1",
        )
        .explains(panic, "VotedForOlderLog(S3, S2, 0, Term(0), 1, Term(1))");
}

#[test]
fn a_trimmed_log_does_not_explain_a_large_state() {
    let mut script = Script::compacted();
    for server in 0..3 {
        script.set(server, "trim", "snapshot=2 lastIndex=3 keep=0 add=1x2");
        script.line(&format!(
            "save s={server} term=1 vote=0 bytes=90 at=persist@raft.go:4"
        ));
    }
    script.explains("Log size too large", "LargeState(S3, 1)");
}

#[test]
fn a_wrong_election_comes_before_a_leader_that_keeps_its_role() {
    let heartbeat = format!("AppendEntries term=1 {EMPTY}");
    Script::new()
        .campaign(0, 1)
        .campaign(1, 1)
        .ask(0, 2, 1, "term=1 vote=0", 1)
        .set(0, "campaign", "role=L")
        .append(2, EMPTY, "", 1)
        .ask(1, 2, 1, "", 0)
        .set(1, "campaign", "role=L")
        .rpc([1, 0], &heartbeat, "", "term=1 ok=1")
        .wait(200)
        .explains(
            "term 1 has 2 (>1) leaders",
            "LedWithoutVotes(S2, Term(1), 1, 3)",
        );
}
