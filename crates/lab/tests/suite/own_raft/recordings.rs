//! The lines of a recording in words. `tests/program/recorder.rs` tests its findings.

use super::*;

#[test]
fn every_line_has_words() {
    let lines = [
        (
            "flotilla-recording 1",
            "Flotilla's recorder wrote this file",
        ),
        ("0 test | TestVote", "The test TestVote begins"),
        ("1 start s=0 ends=a,b", "The tester starts S1"),
        ("2 cut end=b", "The tester cuts the link S1 → S2"),
        (
            "3 state s=0 term=0 vote=-1 keep=0 add=0x1",
            "S1 sets term 0, votedFor -1, len(log) 1",
        ),
        (
            "4 save s=0 term=1 vote=0 length=1",
            "S1 persists its state: term 1, votedFor 0, len(log) 1",
        ),
        (
            "5 state s=0 g=1 at=tick@raft.go:9",
            "S1 leaves its state unchanged in tick",
        ),
        ("6 apply s=0 index=1 | x", "S1 applies entry 1: x"),
        ("7 passed", "The test passes"),
    ];
    let trace = &read(&lines.map(|(line, _)| line).join("\n")).runs[0];
    for (line, expected) in lines {
        let (words, place) = trace.say_line(line, Lang::English).expect(line);
        let place = place.map_or(String::new(), |it| format!(" in {}", it.function));
        assert_eq!(words + &place, expected);
    }
}

#[test]
fn an_emptied_log_is_judged_only_with_the_index_of_its_snapshot() {
    let recording = |snapshot_field: &str| {
        format!(
            "flotilla-recording 1
0 test | TestSnapshot
1 start s=0 ends=a
2 state s=0 term=0 vote=-1 commit=0 {snapshot_field}lastIndex=0 keep=0 add=
3 state s=0 g=1 at=Start@raft.go:5 term=1 commit=2 lastIndex=2 keep=0 add=1x2
4 state s=0 g=1 at=Snapshot@raft.go:9 lastIndex=0 keep=0 add=
5 passed"
        )
    };
    let without_field = recording("");
    assert_eq!(breaches(&verdict(&without_field)), []);
    let remarks = format!("{:?}", read(&without_field).remarks);
    assert!(
        remarks.contains("LacksField(\"snapshotIndex\")"),
        "{remarks}"
    );
    // The field says that no snapshot has replaced the entries.
    assert_ne!(breaches(&verdict(&recording("snapshot=0 "))), []);
}
