//! A report states only what the recording shows.

use super::*;

fn refutes(script: &Script, field: &str) -> bool {
    let remarks = format!("{:?}", read(&script.text).remarks);
    remarks.contains(&format!("RefutedField({field:?})"))
}

#[test]
fn end_field_that_misses_a_snapshot_is_refuted() {
    for (end, is_refuted) in [(0, true), (2, false)] {
        let mut script = Script::compacted();
        script.set(2, "Make", "logEnd=0");
        script.install(&format!(
            "snapshot=2 lastIndex=2 keep=0 add=1x1 logEnd={end}"
        ));

        assert_eq!(refutes(&script, "logEnd"), is_refuted);
    }
}

#[test]
fn snapshot_index_may_follow_under_the_next_lock() {
    let mut script = Script::compacted();
    script.install("keep=0 add=1x1");
    assert!(refutes(&script, "snapshotIndex"));

    script.set(2, "apply", "snapshot=2 lastIndex=2");
    assert!(!refutes(&script, "snapshotIndex"));
}

#[test]
fn minus_one_is_no_misstatement_if_the_placeholder_has_it() {
    let request = "RequestVote term=1 last=0 lastTerm=-1";
    let mut script = Script::new();
    script
        .campaign(0, 1)
        .rpc([0, 1], request, "term=1", "term=1 granted=0");
    script.explains(NO_LEADER, "MisstatedLog(S1");

    script.text = script.text.replace("add=0x1", "add=-1x1");
    script.explains(NO_LEADER, "RefusedGoodLog(S2");
}

#[test]
fn silent_leader_comes_before_a_later_refusal() {
    let mut script = Script::elected();
    script.line("report s=0 term=1 leads=true").wait(300);
    script
        .campaign(1, 2)
        .ask(1, 0, 2, "term=2 vote=-1 role=F", 0);

    script.explains(NO_LEADER, "LeaderPaused(S1, S2");
}
