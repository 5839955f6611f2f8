//! Failures in which the recorder has noted what a statement has read, or what the tester was told.

use super::*;

/// The stack names no server, so only the recorder's own line does.
const PANIC: &str = "panic: runtime error: index out of range [-1]
goroutine 7 [running]:
lab/raft.(*Raft).work(0x0)
/lab/raft/raft.go:40 +0x1d";

#[test]
fn a_refusal_shows_the_values_of_its_own_request() {
    let approach = "approach s=1 step=grant goal=RequestVote@raft.go:9 ran=999999";
    let mut script = Script::new();
    for term in 1..4 {
        script
            .campaign(0, term)
            .ask(0, 1, term, &format!("term={term} vote=-1"), 0)
            .line(&format!(
                "{approach} id={term} at=RequestVote@raft.go:8 | RequestVote@raft.go:8: isNewer = false \
                 | newer@log.go:4: args.Term == last = false; args.Term = {term}"
            ))
            .wait(400);
    }
    let other = "at=RequestVote@raft.go:5 | RequestVote@raft.go:5: isOld = true";
    let complaint = format!("{NO_LEADER}\n{approach} {other}");
    script.explains(
        &complaint,
        "RefusedGoodLog(S2, S1, 0, Term(0)) in RequestVote, at raft.go:8, isNewer = false, args.Term == last = false, args.Term = 3",
    );
    // The last run of the handler may have been for another request.
    script.text = script.text.replace("999999 id=3", "999999 id=2");
    let first = script.findings(&complaint).remove(0);
    assert!(first.ends_with("at raft.go:5"), "{first}");
}

#[test]
fn a_back_off_shows_the_values_of_its_own_follower() {
    let reaction = |to| {
        format!(
            "approach s=0 to={to} step=backOff goal=send@raft.go:7 at=send@raft.go:6 ran=1999999 | send@raft.go:6: peer = {to}"
        )
    };
    Script::elected()
        .set(0, "Start", "lastIndex=2 keep=1 add=1x2")
        .broadcast("prev=1 prevTerm=1 commit=0 entries=1x1", 0)
        .explains(
            &format!("{NO_AGREEMENT}\n{}\n{}", reaction(2), reaction(1)),
            "SameRejection(S2, S1, 1, 10) in send, at raft.go:6, peer = 1",
        );
}

#[test]
fn a_panic_blames_the_field_that_its_statement_has_read() {
    for (field, words) in [
        ("applied", "AppliedBehindSnapshot(S1, 0, 2)"),
        ("next", "NextInSnapshot(S1, S3, 1, 2)"),
    ] {
        let findings = Script::compacted()
            .set(0, "send", "next=4x2,1x1")
            .line(&format!(
                "panic s=0 g=7 reads=snapshot,{field} | work@raft.go:40: i = 1"
            ))
            .line("panic s=1 g=8 | recovers@raft.go:50: j = 2")
            .findings(PANIC);
        assert!(findings[0].contains(words), "{findings:#?}");
        assert!(findings[0].ends_with("i = 1"), "{findings:#?}");
        assert!(findings[1].contains("Panicked(S1)"), "{findings:#?}");
    }
}

#[test]
fn a_panic_blames_no_index_that_is_absent_from_its_values() {
    for (value, words) in [(0, "NextBeforeLog(S1, S2, 0)"), (9, "Panicked(S1)")] {
        Script::submitted()
            .replicate()
            .set(0, "send", "next=0x3")
            .line(&format!(
                "panic s=0 g=7 reads= | work@raft.go:40: i = {value}"
            ))
            .explains(PANIC, words);
    }
}

#[test]
fn a_restart_shows_the_condition_that_has_kept_the_state_out() {
    Script::submitted()
        .line("save s=0 term=1 vote=0 length=2 lastTerm=1 at=persist@raft.go:4")
        .line("crash s=0")
        .line("start s=0 ends=0a,0b,0c")
        .line("approach s=0 step=load goal=load@raft.go:7 at=load@raft.go:6 ran=1 | load@raft.go:6: err != nil = true")
        .line("state s=0 term=0 vote=-1 role=F commit=0 keep=0 add=0x1")
        .line("apply s=0 index=1 | 8")
        .line("apply s=1 index=1 | 7")
        .explains(
            DIVERGED,
            "Misloaded(S1, \"currentTerm\", 1, 0) in load, at raft.go:6, err != nil = true",
        );
}

#[test]
fn the_results_of_get_state_and_start_must_be_the_state() {
    let told = |line: &str, complaint| {
        Script::elected()
            .broadcast("prev=0 prevTerm=0 commit=0 entries=", 1)
            .line("report s=0 term=1 leads=true")
            .line(line)
            .findings(complaint)
            .remove(0)
    };
    let terms_differ = "term changed too often";
    for (line, complaint, words) in [
        (
            "report s=0 term=1 leads=false",
            NO_LEADER,
            "ReportedAsFollower(S1, Term(1))",
        ),
        (
            "report s=1 term=1 leads=true",
            "term 1 has 2 (>1) leaders",
            "ReportedAsLeader(S2)",
        ),
        (
            "report s=1 term=0 leads=false",
            terms_differ,
            "ReportedOtherTerm(S2, \"GetState\", 0, Term(1))",
        ),
        (
            "submit s=0 index=1 term=-1 | 7",
            terms_differ,
            "ReportedOtherTerm(S1, \"Start\", -1, Term(1))",
        ),
        // Flotilla has seen that these results are right, so it does not suspect them.
        ("report s=1 term=1 leads=false", terms_differ, "NoCause"),
    ] {
        let first = told(line, complaint);
        assert!(first.contains(words), "{line}: {first}");
    }
}
