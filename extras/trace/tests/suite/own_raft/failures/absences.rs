//! Steps that come after the tester's complaint, and leaders that wait for a reply.

use super::*;

const HEARTBEAT: &str =
    "at=send@raft.go:2 method=AppendEntries term=1 prev=0 prevTerm=0 commit=0 entries=";

/// The sentences of all findings, if the line `later` comes this long after the complaint.
fn said(script: &Script, complaint: &str, millis: u32, later: &str) -> String {
    let mut script = script.clone();
    script
        .line(&format!("fatal | {complaint}"))
        .wait(millis)
        .line(later)
        .line("failed");
    report(&script.text).1.join("\n")
}

#[test]
fn step_that_follows_soon_is_no_finding() {
    let mut script = Script::new();
    script
        .campaign(0, 1)
        .ask(0, 1, 1, "term=1 vote=0", 1)
        .wait(60);
    let leads = format!("call s=0 id=99 to=1 {HEARTBEAT}");

    assert!(said(&script, NO_LEADER, 29, "time").contains("did not act as the leader"));
    assert!(!said(&script, NO_LEADER, 29, &leads).contains("2 votes"));
    assert!(said(&script, NO_LEADER, 1_940, &leads).contains("as the leader only 2 s later"));
}

#[test]
fn new_leader_has_not_missed_the_command() {
    Script::elected().wait(10).explains(NO_AGREEMENT, "NoCause");
}

#[test]
fn step_that_follows_late_is_not_denied() {
    let asks = "call s=0 id=99 to=1 at=ask@raft.go:2 method=RequestVote term=1 last=0 lastTerm=0";
    let heartbeat = "prev=1 prevTerm=1 commit=0 entries=";
    for (script, complaint, step, denial, late) in [
        (
            Script::new().wait(3_000),
            NO_LEADER,
            asks,
            "no server has started",
            "an election only 3.1 s",
        ),
        (
            Script::new().campaign(0, 1).wait(900),
            NO_LEADER,
            asks,
            "never asked",
            "for its vote only 1 s later",
        ),
        (
            Script::elected()
                .line("held s=0 at=apply@raft.go:5")
                .wait(2_000),
            NO_AGREEMENT,
            "released s=0",
            "never released",
            "released it only 2.1 s",
        ),
        (
            Script::submitted()
                .replicate()
                .set(0, "send", "match=1x3")
                .broadcast(heartbeat, 1),
            NO_AGREEMENT,
            "state s=0 g=9 at=send@raft.go:1 commit=1",
            "does not commit",
            "committed that index only 2.1 s",
        ),
    ] {
        let without = said(script, complaint, 100, "time");
        assert!(without.contains(denial), "{without}");
        let with = said(script, complaint, 100, step);
        assert!(with.contains(late) && !with.contains(denial), "{with}");
    }
}

/// The leader calls server 1, whose handler ends at once.
fn call(script: &mut Script, id: u32) -> &mut Script {
    script
        .line(&format!("call s=0 id={id} to=1 {HEARTBEAT}"))
        .line(&format!("begin s=1 id={id} g=1"))
        .line(&format!("end s=1 id={id} term=1 ok=1"))
}

#[test]
fn slow_reply_is_the_cause_only_if_the_leader_waits_for_it() {
    // Each pair has the goroutine of an earlier call, and the time for its reply. Goroutine 7 makes the last call.
    for (earlier, cause) in [
        (&[(7, 0)][..], "WaitsForReply(S1, S2)"),
        (&[(4, 250), (5, 300), (6, 220)], "WaitsForReply(S1, S2)"),
        (&[(4, 0), (5, 0), (6, 0)], "LeaderPaused(S1, S2"),
    ] {
        let mut script = Script::elected();
        for (id, (goroutine, millis)) in (50..).zip(earlier) {
            call(&mut script, id)
                .wait(*millis)
                .line(&format!("reply s=0 id={id} g={goroutine}"))
                .wait(60);
        }
        call(&mut script, 99)
            .wait(400)
            .campaign(1, 2)
            .line("reply s=0 id=99 g=7")
            .explains("term changed too often", cause);
    }
}
