//! Faults that look like another one at the moment at which the tester gives up.

use super::*;

#[test]
fn entries_after_a_conflict_must_go() {
    let mut script = Script::elected();
    script
        .set(0, "Start", "lastIndex=2 keep=1 add=1x2")
        .campaign(1, 2)
        .ask(1, 2, 2, "term=2 vote=1", 1)
        .set(1, "campaign", "role=L")
        .set(1, "Start", "lastIndex=1 keep=1 add=2x1")
        .rpc(
            [1, 0],
            "AppendEntries term=2 prev=0 prevTerm=0 commit=0 entries=2x1",
            "term=2 vote=-1 role=F keep=1 add=2x1,1x1",
            "term=2 ok=1",
        )
        .line("apply s=0 index=1 | 7")
        .line("apply s=1 index=1 | 8")
        .explains(DIVERGED, "KeptTail(S1, 1, 2)");
    let findings = script.findings(DIVERGED).concat();
    assert!(!findings.contains("Persist"), "{findings}");
}

#[test]
fn a_leader_may_apply_before_its_commit_index_is_recorded() {
    Script::submitted()
        .replicate()
        .set(1, "apply", "commit=1")
        .line("apply s=1 index=1 | 8")
        .line("apply s=0 index=1 | 7")
        .explains(DIVERGED, "AppliedOther(S1, 1, \"7\", S2, \"8\")");
}

#[test]
fn a_snapshot_leaves_only_the_entries_after_it() {
    let installed = |entries: &str| {
        let mut script = Script::compacted();
        script.install(&format!(
            "snapshot=2 lastIndex=3 commit=2 keep=0 add={entries}"
        ));
        script.wait(600).findings(NO_AGREEMENT).remove(0)
    };
    assert!(installed("1x4").contains("WrongTrim(S3, 2, 1, 4)"));
    // The leader may send its entry 3 with the snapshot.
    assert!(!installed("1x2").contains("WrongTrim"));
}

#[test]
fn a_restart_may_lose_the_index_of_the_snapshot() {
    Script::compacted()
        .line("submit s=0 index=3 | 7")
        .without_states()
        .line("crash s=0")
        .line("start s=0 ends=0a,0b,0c")
        .line("apply s=0 index=1 | 7")
        .explains(
            "apply error: server 0 apply out of order, expected index 3, got 1",
            "ShiftedByRestart(S1, 3, 1)",
        );
}

#[test]
fn a_leader_may_lower_next_index_in_vain() {
    for (next, words) in [
        ("next=1x3", "IgnoredNext(S1, S2, 1, 3)"),
        (
            "next=4x3 nextBy=beat@raft.go:5",
            "UndoneBackOff(S1, S2, 2, 4), at raft.go:5",
        ),
    ] {
        Script::elected()
            .set(0, "Start", "lastIndex=3 keep=1 add=1x3")
            .repeat(|script| {
                script
                    .append(1, "prev=3 prevTerm=1 commit=0 entries=", "", 0)
                    .set(0, "send", "next=2x3")
                    .set(0, "beat", next)
            })
            .explains(NO_AGREEMENT, words);
    }
}

#[test]
fn the_tester_of_2016_counts_two_leaders_in_other_words() {
    Script::elected()
        .broadcast("prev=0 prevTerm=0 commit=0 entries=", 1)
        .campaign(1, 2)
        .ask(1, 2, 2, "term=2", 0)
        .set(1, "campaign", "role=L")
        .rpc(
            [1, 2],
            "AppendEntries term=2 prev=0 prevTerm=0 commit=0 entries=",
            "",
            "term=2 ok=1",
        )
        .wait(2000)
        .explains(
            "expected one leader, got 2",
            "LedWithoutVotes(S2, Term(2), 1, 3)",
        );
}

#[test]
fn the_campaign_that_got_furthest_explains_an_election() {
    Script::new()
        .campaign(1, 1)
        .campaign(0, 2)
        // This voter stays a candidate, which does not keep the other from leading.
        .ask(0, 1, 2, "term=2 vote=0", 1)
        .wait(1000)
        .explains(NO_LEADER, "IgnoredVotes(S1, Term(2), 2)");
}

#[test]
fn a_leader_without_code_for_match_index_counts_in_another_way() {
    let approach = "approach s=0 step=match goal=Make@raft.go:9 at=Make@raft.go:9 ran=1";
    Script::submitted()
        .replicate()
        .broadcast("prev=1 prevTerm=1 commit=0 entries=", 1)
        .explains(
            &format!("{NO_AGREEMENT}\n{approach}"),
            "Uncommitted(S1, 1, 3)",
        );
}

#[test]
fn start_must_not_return_an_applied_index() {
    Script::compacted()
        .line("submit s=0 index=1 | 8")
        .line("apply s=0 index=1 | 8")
        .explains(DIVERGED, "ReusedIndex(S1, 1)");
}

#[test]
fn a_log_that_shrinks_does_not_lower_the_commit_index() {
    let mut script = Script::compacted();
    script.append(
        1,
        "prev=2 prevTerm=1 commit=2 entries=",
        "lastIndex=2 keep=3 add=",
        1,
    );
    let findings = script.findings(NO_AGREEMENT).concat();
    assert!(findings.contains("Truncated(S2, 3, 3)"), "{findings}");
    assert!(!findings.contains("Fell"), "{findings}");
}
