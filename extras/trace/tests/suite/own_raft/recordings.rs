//! The lines of a recording in words. `tests/program/recorder.rs` tests its findings.

use super::failures::summaries;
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

#[test]
fn a_leader_may_announce_a_commit_only_in_its_next_term() {
    // The recording has only messages. S1 wins the terms 1 and 2.
    let recording = |is_acknowledged: u8| {
        format!(
            "flotilla-recording 1
0 test | TestCommit
1 start s=0 ends=a,b,c
1 start s=1 ends=d,e,f
1 start s=2 ends=g,h,i
2 call s=0 id=1 to=1 method=RequestVote term=1 last=0 lastTerm=0
2 begin s=1 id=1 g=1
2 end s=1 id=1 term=1 granted=1
2 reply s=0 id=1 g=2
3 call s=0 id=2 to=1 method=AppendEntries term=1 prev=0 prevTerm=0 commit=0 entries=1x1
3 begin s=1 id=2 g=1
3 end s=1 id=2 term=1 ok={is_acknowledged}
3 reply s=0 id=2 g=2
4 call s=0 id=3 to=1 method=RequestVote term=2 last=1 lastTerm=1
4 begin s=1 id=3 g=1
4 end s=1 id=3 term=2 granted=1
4 reply s=0 id=3 g=2
5 call s=0 id=4 to=1 method=AppendEntries term=2 prev=1 prevTerm=1 commit=1 entries=
6 passed"
        )
    };
    let is_blamed = |text: String| {
        summaries(&text)
            .concat()
            .contains("CommittedWithoutMajority(S1, 1, 1, 3)")
    };
    assert!(!is_blamed(recording(1)));
    assert!(is_blamed(recording(0)));
}

#[test]
fn unusual_heartbeats_break_no_rule() {
    // A placeholder in place of no entries, and a commit index that points past the committed entries.
    for (commit, entries) in [(0, "-1x1"), (1, "")] {
        let recording = format!(
            "flotilla-recording 1
0 test | TestHeartbeat
1 start s=0 ends=a,b
1 state s=0 term=0 vote=-1 commit={commit} keep=0 add=0x1
1 start s=1 ends=c,d
1 state s=1 term=0 vote=-1 commit={commit} keep=0 add=0x1
2 state s=0 g=2 at=tick@raft.go:5 term=1 vote=0
2 call s=0 id=1 to=1 method=RequestVote term=1 last=0 lastTerm=0
2 begin s=1 id=1 g=1
2 state s=1 g=1 at=RequestVote@raft.go:7 term=1 vote=0
2 end s=1 id=1 term=1 granted=1
2 reply s=0 id=1 g=2
3 call s=0 id=2 to=1 method=AppendEntries term=1 prev=0 prevTerm=0 commit={commit} entries={entries}
3 begin s=1 id=2 g=1
3 state s=1 g=1 at=AppendEntries@raft.go:9
3 end s=1 id=2 term=1 ok=1
3 reply s=0 id=2 g=2
4 state s=0 g=2 at=Start@raft.go:11 keep=1 add=1x1
5 passed"
        );
        assert_eq!(summaries(&recording), [""; 0], "{commit} {entries}");
    }
}

#[test]
fn unusual_handlers_break_no_rule() {
    let runs = [
        // The reply to a `RequestVote` has a second flag.
        "2 end s=1 id=1 term=1 ok=1 granted=0
3 call s=2 id=2 to=1 method=RequestVote term=1 last=0 lastTerm=0
3 begin s=1 id=2 g=1
3 state s=1 g=1 at=RequestVote@raft.go:7 term=1 vote=2
3 end s=1 id=2 term=1 ok=1 granted=1",
        // 0 stands for no vote, and the handler releases the lock before it votes.
        "2 end s=1 id=1 term=1 granted=0
3 state s=2 g=2 at=tick@raft.go:5 term=2 vote=2
3 call s=2 id=2 to=1 method=RequestVote term=2 last=0 lastTerm=0
3 begin s=1 id=2 g=1
3 state s=1 g=1 at=stepDown@raft.go:6 term=2 vote=0
3 state s=1 g=1 at=RequestVote@raft.go:7 vote=2
3 end s=1 id=2 term=2 granted=1",
        // The reply has the term from before the request.
        "2 state s=1 g=1 at=RequestVote@raft.go:7 term=1 vote=0
2 end s=1 id=1 term=0 granted=1
3 state s=2 g=2 at=tick@raft.go:5 term=2 vote=2
3 call s=2 id=2 to=1 method=RequestVote term=2 last=0 lastTerm=0
3 begin s=1 id=2 g=1
3 state s=1 term=2 vote=2
3 end s=1 id=2 term=1 granted=1",
        // Another goroutine does the work, and releases the lock only after the reply.
        "2 state s=1 g=1 at=RequestVote@raft.go:7 term=1 vote=0
2 end s=1 id=1 term=1 granted=1
2 reply s=0 id=1 g=2
3 state s=0 g=2 at=Start@raft.go:11 keep=1 add=1x1
3 call s=0 id=2 to=1 method=AppendEntries term=1 prev=0 prevTerm=0 commit=0 entries=1x1
3 begin s=1 id=2 g=1
3 end s=1 id=2 term=1 ok=1
3 state s=1 g=9 at=loop@raft.go:13 keep=1 add=1x1",
    ];
    let judged = runs.map(|rest| {
        let start = |id| format!("1 start s={id} ends=a{id},b{id},c{id}\n1 state s={id} term=0 vote=0 commit=0 keep=0 add=0x1\n");
        let starts = [0, 1, 2].map(start).concat();
        let recording = format!(
            "flotilla-recording 1
0 test | TestHandler
{starts}2 state s=0 g=2 at=tick@raft.go:5 term=1 vote=0
2 call s=0 id=1 to=1 method=RequestVote term=1 last=0 lastTerm=0
2 begin s=1 id=1 g=1
{rest}
5 passed"
        );
        summaries(&recording).concat()
    });
    assert_eq!(judged, [""; 4]);
}

/// S1 wins the first election, appends one entry, and sends it to S2 twice.
fn first_term(term: i64, second_previous: &str) -> String {
    let before = term - 1;
    format!(
        "flotilla-recording 1
0 test | TestFirstTerm
1 start s=0 ends=a,b
1 state s=0 term={before} vote=-1 commit=0 keep=0 add={before}x1
1 start s=1 ends=c,d
1 state s=1 term={before} vote=-1 commit=0 keep=0 add={before}x1
2 state s=0 g=2 at=tick@raft.go:5 term={term} vote=0
2 call s=0 id=1 to=1 method=RequestVote term={term} last=0 lastTerm={before}
2 begin s=1 id=1 g=1
2 state s=1 g=1 at=RequestVote@raft.go:7 term={term} vote=0
2 end s=1 id=1 term={term} granted=1
2 reply s=0 id=1 g=2
3 state s=0 g=2 at=Start@raft.go:11 keep=1 add={term}x1
3 call s=0 id=2 to=1 method=AppendEntries term={term} prev=0 prevTerm={before} commit=0 entries={term}x1
3 begin s=1 id=2 g=1
3 state s=1 g=1 at=AppendEntries@raft.go:9 keep=1 add={term}x1
3 end s=1 id=2 term={term} ok=1
3 reply s=0 id=2 g=2
4 call s=0 id=3 to=1 method=AppendEntries at=send@raft.go:13 term={term} {second_previous} commit=0 entries={term}x1
4 begin s=1 id=3 g=1
4 state s=1 g=1 at=AppendEntries@raft.go:9
4 end s=1 id=3 term={term} ok=1
5 passed"
    )
}

#[test]
fn terms_may_start_at_minus_one() {
    for (term, is_shifted) in [(0, true), (1, false)] {
        let recording = first_term(term, &format!("prev=0 prevTerm={}", term - 1));
        assert_eq!(summaries(&recording), [""; 0], "{term}");
        let remarks = format!("{:?}", read(&recording).remarks);
        assert_eq!(remarks.contains("TermsFromZero"), is_shifted, "{remarks}");
    }
}

#[test]
fn an_entry_under_the_wrong_index_is_the_fault_of_the_leader() {
    let findings = summaries(&first_term(1, "prev=1 prevTerm=1"));
    let expected = "SentUnlogged(S1, 2, Term(1)) in send";
    assert!(findings[0].contains(expected), "{findings:?}");
}

#[test]
fn a_candidate_must_remember_its_term() {
    let recording = |restored: u8| {
        format!(
            "flotilla-recording 1
0 test | TestRestart
1 start s=0 ends=a,b
1 state s=0 term=1 vote=-1
1 save s=0 term={restored} vote=0
2 state s=0 g=2 at=tick@raft.go:5 term=2 vote=0
2 call s=0 id=1 to=1 method=RequestVote term=2 last=0 lastTerm=0
3 crash s=0
3 start s=0 ends=c,d
3 state s=0 term={restored} vote=0
4 passed"
        )
    };
    let findings = summaries(&recording(1));
    let expected = "ForgotTerm(S1, Term(2), Term(1))";
    assert!(findings[0].contains(expected), "{findings:?}");
    assert_eq!(summaries(&recording(2)), [""; 0]);
}

#[test]
fn a_slice_that_is_not_the_log_is_not_judged() {
    // The slice of a server has a committed entry of term 1, and then loses it.
    let recording = |holder: &str, end: u8| {
        format!(
            "flotilla-recording 1
0 test | TestSlice
1 start s=0 ends=a
2 state s=0 term=0 vote=-1 commit=0 logEnd=0 keep=0 add=0x1
3 state s=0 {holder} term=1 commit=2 logEnd=2 keep=1 add=1x2
4 state s=0 {holder} term=2 logEnd={end} keep=1 add=2x1,1x1
5 passed"
        )
    };
    let locked = "g=1 at=Append@raft.go:5";
    assert_ne!(breaches(&verdict(&recording(locked, 2))), []);
    for (text, note) in [
        (recording(locked, 1), "RefutedField(\"log\")"),
        (recording("", 2), "UnlockedField(\"log\")"),
    ] {
        assert_eq!(breaches(&verdict(&text)), [], "{text}");
        let remarks = format!("{:?}", read(&text).remarks);
        assert!(remarks.contains(note), "{remarks}");
    }
}

#[test]
fn unusual_steps_break_no_rule() {
    let runs = [
        // The first state of a restarted server is read after it applies an entry.
        "4 save s=0 term=1 vote=0 length=3 lastTerm=1 lastIndex=2
4 crash s=0
4 start s=0 ends=e,f
4 apply s=0 index=1 | x
4 state s=0 term=1 vote=0 role=F snapshot=0 lastIndex=2 keep=0 add=0x1,1x2",
        // The old leader adopts the term of the new one, and steps down under the next lock.
        "4 state s=1 g=3 at=tick@raft.go:5 term=2 vote=1 role=L
4 state s=0 g=2 at=setTerm@raft.go:15 term=2 vote=-1
4 state s=0 g=2 at=setRole@raft.go:17 role=F",
        // Both servers ask for a PreVote with `RequestVote`. One request is sent late.
        "4 call s=0 id=3 to=1 method=RequestVote ownTerm=1 term=2 last=2 lastTerm=1
4 call s=1 id=4 to=0 method=RequestVote ownTerm=1 term=2 last=0 lastTerm=0
4 begin s=1 id=3 g=1
4 state s=1 g=1 at=RequestVote@raft.go:7
4 end s=1 id=3 term=1 granted=1
4 state s=0 g=2 at=tick@raft.go:5 term=2 role=C
4 call s=0 id=6 to=1 method=RequestVote ownTerm=2 term=2 last=2 lastTerm=1
4 begin s=1 id=6 g=1
4 state s=1 g=1 at=RequestVote@raft.go:7
4 end s=1 id=6 term=1 granted=1
4 call s=0 id=5 to=1 method=RequestVote term=2 last=2 lastTerm=1
4 begin s=1 id=5 g=1
4 state s=1 g=1 at=RequestVote@raft.go:7 term=2
4 save s=1 term=2 vote=0
4 end s=1 id=5 term=2 granted=1",
        // The index of the snapshot rises first, and the slice is trimmed under the next lock.
        "3 begin s=1 id=2 g=1
3 save s=1 term=1 vote=0 length=3 lastTerm=1 lastIndex=2
3 state s=1 g=1 at=AppendEntries@raft.go:9 lastIndex=2 keep=1 add=1x2
3 end s=1 id=2 term=1 ok=1
4 state s=0 g=2 at=install@raft.go:19 snapshot=1
4 state s=0 g=2 at=trim@raft.go:21 keep=0 add=1x2",
        // The indices of a request count from the snapshot that it names.
        "4 call s=0 id=3 to=1 method=AppendEntries term=1 prev=1 prevTerm=1 snapshot=1 entries=
4 begin s=1 id=3 g=1
4 state s=1 g=1 at=AppendEntries@raft.go:9
4 end s=1 id=3 term=1 ok=1",
    ];
    let judged = runs.map(|rest| {
        let start = |id| {
            let state = "term=0 vote=-1 role=F snapshot=0 lastIndex=0 keep=0 add=0x1";
            format!("1 start s={id} ends=a{id},b{id}\n1 state s={id} {state}\n")
        };
        let starts = [0, 1].map(start).concat();
        let recording = format!(
            "flotilla-recording 1
0 test | TestSteps
{starts}2 state s=0 g=2 at=tick@raft.go:5 term=1 vote=0 role=C
2 call s=0 id=1 to=1 method=RequestVote term=1 last=0 lastTerm=0
2 begin s=1 id=1 g=1
2 state s=1 g=1 at=RequestVote@raft.go:7 term=1 vote=0
2 save s=1 term=1 vote=0
2 end s=1 id=1 term=1 granted=1
2 reply s=0 id=1 g=2
3 state s=0 g=2 at=Start@raft.go:11 role=L lastIndex=2 keep=1 add=1x2
3 call s=0 id=2 to=1 method=AppendEntries term=1 prev=0 prevTerm=0 entries=1x2
{rest}
5 passed",
        );
        summaries(&recording).concat()
    });
    assert_eq!(judged, [""; 5]);
}

#[test]
fn names_leave_quoted_text_alone() {
    let trace = &read(&first_term(1, "prev=0 prevTerm=0")).runs[0];
    let text = "S1 applied `stop. server S2`. S2 follows S1.";
    assert_eq!(
        trace.sentences_with_names(text, Lang::English),
        "Server 0 applied `stop. server S2`. Server 1 follows server 0."
    );
}
