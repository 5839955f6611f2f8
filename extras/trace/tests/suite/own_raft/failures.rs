//! Recordings of failed tests. Each has one missing or wrong step.

mod absences;
mod contradictions;
mod earlier_steps;
mod evidence;
mod look_alikes;
mod origins;
mod stated;
mod steps;
mod values;

use flotilla_trace::{FindingKind, RecordedFact};

use super::*;

const NO_AGREEMENT: &str = "one(7) failed to reach agreement";
const DIVERGED: &str = "apply error: commit index=1 server=0 7 != server=1 8";
const NO_LEADER: &str = "expected one leader, got none";

/// Writes a recording of three connected servers. The findings call them S1 to S3.
#[derive(Clone)]
struct Script {
    text: String,
    millis: u32,
    rpcs: u32,
}

impl Script {
    fn new() -> Self {
        let mut script = Self {
            text: "flotilla-recording 1\n0 test | Test\n".to_owned(),
            millis: 0,
            rpcs: 0,
        };
        for server in 0..3 {
            script.start(server, "term=0 vote=-1 snapshot=0 lastIndex=0 add=0x1");
        }
        script
    }

    /// Server 0 leads term 1.
    fn elected() -> Self {
        let mut script = Self::new();
        script.campaign(0, 1);
        script.ask(0, 1, 1, "term=1 vote=0", 1);
        script.ask(0, 2, 1, "term=1 vote=0", 1);
        script.set(0, "campaign", "role=L match=0x3");
        script
    }

    /// The leader has appended the command 7.
    fn submitted() -> Self {
        let mut script = Self::elected();
        script.set(0, "Start", "lastIndex=1 keep=1 add=1x1");
        script.line("submit s=0 index=1 | 7");
        script
    }

    /// The servers 0 and 1 have applied 3 entries, and the leader has the first 2 only in its snapshot.
    fn compacted() -> Self {
        let mut script = Self::elected();
        script.set(0, "Start", "lastIndex=3 keep=1 add=1x3");
        script.append(
            1,
            "prev=0 prevTerm=0 commit=0 entries=1x3",
            "lastIndex=3 keep=1 add=1x3",
            1,
        );
        script.set(0, "send", "commit=3 match=0x1,3x1,0x1");
        script.append(1, "prev=3 prevTerm=1 commit=3 entries=", "commit=3", 1);
        for server in 0..2 {
            for index in 1..=3 {
                script.line(&format!("apply s={server} index={index} | {}", index + 4));
            }
        }
        script.set(0, "Snapshot", "snapshot=2 keep=0 add=1x2");
        script
    }

    fn line(&mut self, line: &str) -> &mut Self {
        self.text += &format!("{} {line}\n", self.millis * 1000 + 1);
        self
    }

    fn wait(&mut self, millis: u32) -> &mut Self {
        self.millis += millis;
        self.line("time")
    }

    fn start(&mut self, server: u32, state: &str) -> &mut Self {
        self.line(&format!(
            "start s={server} ends={server}a,{server}b,{server}c"
        ));
        self.line(&format!("made s={server} raft=0xc{server}"));
        self.line(&format!(
            "state s={server} role=F commit=0 applied=0 keep=0 {state}"
        ));
        for end in ["a", "b", "c"] {
            self.line(&format!("link end={server}{end}"));
        }
        self
    }

    fn set(&mut self, server: u32, function: &str, fields: &str) -> &mut Self {
        self.line(&format!(
            "state s={server} g=9 at={function}@raft.go:1 {fields}"
        ))
    }

    /// `request` begins with the method. `update` is what the handler changes.
    fn rpc(&mut self, [from, to]: [u32; 2], request: &str, update: &str, reply: &str) -> &mut Self {
        self.rpcs += 1;
        let id = self.rpcs;
        let method = request.split(' ').next().unwrap_or_default();
        self.line(&format!(
            "call s={from} id={id} to={to} at=send@raft.go:2 method={request}"
        ));
        self.line(&format!("begin s={to} id={id} g=1"));
        self.line(&format!("state s={to} g=1 at={method}@raft.go:3 {update}"));
        self.line(&format!("end s={to} id={id} {reply}"));
        self.line(&format!("reply s={from} id={id} g=9"))
    }

    fn campaign(&mut self, server: u32, term: u32) -> &mut Self {
        self.set(
            server,
            "campaign",
            &format!("term={term} vote={server} role=C"),
        )
    }

    fn ask(&mut self, from: u32, to: u32, term: u32, update: &str, granted: u8) -> &mut Self {
        let request = format!("RequestVote term={term} last=0 lastTerm=0");
        self.rpc(
            [from, to],
            &request,
            update,
            &format!("term={term} granted={granted}"),
        )
    }

    fn append(&mut self, to: u32, fields: &str, update: &str, ok: u8) -> &mut Self {
        let request = format!("AppendEntries term=1 {fields}");
        self.rpc([0, to], &request, update, &format!("term=1 ok={ok}"))
    }

    fn install(&mut self, update: &str) -> &mut Self {
        self.rpc(
            [0, 2],
            "InstallSnapshot term=1 snapshot=2 snapshotTerm=1",
            update,
            "term=1",
        )
    }

    /// Both followers store entry 1.
    fn replicate(&mut self) -> &mut Self {
        for to in 1..3 {
            self.append(
                to,
                "prev=0 prevTerm=0 commit=0 entries=1x1",
                "lastIndex=1 keep=1 add=1x1",
                1,
            );
        }
        self
    }

    /// Repeats a round for 2 s.
    fn repeat(&mut self, round: impl Fn(&mut Self) -> &mut Self) -> &mut Self {
        for _ in 0..10 {
            round(self.wait(200));
        }
        self
    }

    fn broadcast(&mut self, fields: &str, ok: u8) -> &mut Self {
        self.repeat(|script| script.append(1, fields, "", ok).append(2, fields, "", ok))
    }

    fn without_states(&mut self) -> &mut Self {
        let messages = self.text.lines().filter(|line| !line.contains(" state "));
        self.text = messages.flat_map(|line| [line, "\n"]).collect();
        self
    }

    /// Further lines of `complaint` follow it in the recording.
    #[track_caller]
    fn check(&self, complaint: &str) -> CheckedRun {
        let mut script = self.clone();
        if complaint.starts_with("panic") {
            for line in complaint.lines() {
                script.line(&format!("output | {line}"));
            }
        } else {
            let mut lines = complaint.lines();
            script.line(&format!("fatal | {}", lines.next().unwrap_or_default()));
            for line in lines.chain(["failed"]) {
                script.line(line);
            }
        }
        survives_gaps(&script.text);
        let trace = &read(&script.text).runs[0];
        CheckedRun::new(trace.clone(), &played(trace))
    }

    /// The [`summary`] of each finding after the complaint.
    #[track_caller]
    fn findings(&self, complaint: &str) -> Vec<String> {
        let checked = self.check(complaint);
        let FindingKind::Failure(failure) = &checked.findings[0].kind else {
            panic!("the complaint is not the first finding");
        };
        assert_eq!(Some(failure.text.as_str()), complaint.lines().next());

        checked.findings[1..].iter().map(summary).collect()
    }

    /// The summary of the first finding after the complaint must contain `expected`.
    #[track_caller]
    fn explains(&self, complaint: &str, expected: &str) {
        let findings = self.findings(complaint);

        assert!(findings[0].contains(expected), "{findings:#?}");
    }
}

/// The [`summary`] of each finding in the recording of one run.
pub(super) fn summaries(recording: &str) -> Vec<String> {
    let trace = &read(recording).runs[0];
    let checked = CheckedRun::new(trace.clone(), &played(trace));
    checked.findings.iter().map(summary).collect()
}

/// A finding's data without its wording, such as `HeldLock(S1) in apply, at raft.go:5`.
fn summary(finding: &Finding) -> String {
    let evidence = match &finding.kind {
        FindingKind::Evidence(evidence) => evidence,
        FindingKind::Violation(breach) => return format!("{:?}", breach.violation.detail),
        _ => return finding.label().to_owned(),
    };
    let mut summary = match &evidence.fact {
        RecordedFact::Rule(rule) => format!("{rule:?}"),
        RecordedFact::Sign(sign) => format!("{sign:?}"),
    };
    for number in 1..=3 {
        summary = summary.replace(&format!("NodeId({number})"), &format!("S{number}"));
    }
    if let Some(place) = &evidence.place {
        summary += &format!(" in {}", place.function);
    }
    if let Some(statement) = evidence.statement_place() {
        summary += &format!(", at {}", statement.source);
    }
    if let Some((place, reason)) = &evidence.wait {
        summary += &format!(", {reason} in {}", place.function);
    }
    if let Some(caller) = &evidence.caller {
        summary += &format!(", from {}", caller.source);
    }
    for (expression, value) in evidence.values.iter().flat_map(|read| &read.operands) {
        summary += &format!(", {expression} = {value}");
    }
    summary
}

/// Drops every seventh line in turn.
fn survives_gaps(text: &str) {
    for gap in (2..text.lines().count()).step_by(7) {
        let mut lines = Vec::from_iter(text.lines());
        lines.remove(gap);
        let file = trace::read(&[&lines.join("\n")], Split::AtTests);
        for trace in file.iter().flat_map(|file| &file.runs) {
            CheckedRun::new(trace.clone(), &played(trace)).apart(Lang::English);
        }
    }
}

#[test]
fn names_the_step_at_which_replication_stops() {
    let empty = "prev=0 prevTerm=0 commit=0 entries=";
    Script::elected()
        .broadcast(empty, 1)
        .explains(NO_AGREEMENT, "NotAppended(S1)");
    Script::submitted()
        .append(1, empty, "", 1)
        .wait(2_000)
        .explains(NO_AGREEMENT, "SilentLeader(S1, Span(2000000))");
    Script::submitted()
        .broadcast(empty, 1)
        .explains(NO_AGREEMENT, "EntryNotSent(S1, S2, 1, 10) in send");
    Script::submitted()
        .broadcast("prev=0 prevTerm=0 commit=0 entries=1x1", 0)
        .explains(NO_AGREEMENT, "RejectedMatch(S2, 0) in AppendEntries");
    Script::submitted()
        .broadcast("prev=1 prevTerm=1 commit=0 entries=", 0)
        .explains(NO_AGREEMENT, "SameRejection(S2, S1, 1, 10)");
}

#[test]
fn names_the_step_at_which_a_commit_stops() {
    let stops = |leader: &str, commit: u8, follower: &str, words: &str| {
        let heartbeat = format!("prev=1 prevTerm=1 commit={commit} entries=");
        let mut script = Script::submitted();
        script.replicate().set(0, "send", leader);
        if leader.contains("applied") {
            script.line("apply s=0 index=1 | 7");
        }
        script.append(1, &heartbeat, follower, 1);
        script
            .broadcast(&heartbeat, 1)
            .explains(NO_AGREEMENT, words);
    };
    let applied = "match=1x3 commit=1 applied=1";
    stops("", 0, "", "NotCounted(S1, S2, 1, 0)");
    stops("match=1x3", 0, "", "Uncommitted(S1, 1, 3)");
    stops(
        "match=1x3 commit=1",
        1,
        "",
        "NotApplied(S1, 1, 1, Span(2000000))",
    );
    stops(applied, 0, "", "CommitNotSent(S1, 1, 0)");
    stops(applied, 1, "", "CommitNotAdopted(S2, 1, 0)");
    stops(
        applied,
        1,
        "commit=1",
        "NotApplied(S2, 1, 1, Span(2000000))",
    );
}

#[test]
fn names_the_step_at_which_a_snapshot_stops() {
    let heartbeat = "prev=3 prevTerm=1 commit=3 entries=";
    let installed = "snapshot=2 lastIndex=2 commit=2 keep=0 add=1x1";
    Script::compacted()
        .repeat(|script| script.append(2, "prev=2 prevTerm=1 commit=3 entries=1x1", "", 0))
        .explains(NO_AGREEMENT, "SnapshotNotSent(S1, S3, 1, 2)");
    Script::compacted()
        .repeat(|script| script.install(""))
        .explains(NO_AGREEMENT, "SnapshotNotInstalled(S3, 2, 0)");
    Script::compacted()
        .install(installed)
        .repeat(|script| script.install(""))
        .explains(NO_AGREEMENT, "SnapshotResent(S1, S3, 2, 11)");
    Script::compacted()
        .install(installed)
        .append(
            2,
            "prev=2 prevTerm=1 commit=3 entries=1x1",
            "commit=3 lastIndex=3 keep=1 add=1x1",
            1,
        )
        .broadcast(heartbeat, 1)
        .explains(NO_AGREEMENT, "SnapshotNotDelivered(S3, 2)");
}

#[test]
fn checks_the_order_on_the_channel() {
    let disorder = |server, expected, got| {
        format!(
            "apply error: server {server} apply out of order, expected index {expected}, got {got}"
        )
    };
    Script::compacted()
        .install("snapshot=2 lastIndex=2 commit=2 keep=0 add=1x1")
        .line("apply s=2 index=3 | 7")
        .explains(&disorder(2, 1, 3), "OvertookSnapshot(S3, 3, 2)");
    let mut restarted = Script::compacted();
    restarted
        .line("crash s=1")
        .start(1, "term=1 vote=0 snapshot=0 lastIndex=3 add=0x1,1x3");
    restarted
        .clone()
        .line("apply s=1 index=3 | 7")
        .explains(&disorder(1, 1, 3), "WrongFirstEntry(S2, 3, 1)");
    restarted
        .clone()
        .line("apply s=1 index=1 | 5")
        .explains(&disorder(1, 3, 1), "WrongFirstEntry(S2, 1, 3)");
    restarted
        .line("restore s=1 index=0 bytes=0")
        .explains("snapshot decode error", "EmptySnapshot(S2, 0)");
}

#[test]
fn names_the_step_at_which_an_election_stops() {
    Script::new()
        .wait(5_000)
        .explains(NO_LEADER, "NeverCampaigns(S1, Span(5000000))");
    Script::elected()
        .line("crash s=0")
        .wait(5_000)
        .explains(NO_LEADER, "NeverTimesOut(S2, Span(5000000))");
    Script::new()
        .campaign(0, 1)
        .wait(1_000)
        .explains(NO_LEADER, "NotAsked(S1, S2, Term(1)) in campaign");
    let elections = |round: fn(&mut Script, u32), words: &str| {
        let mut script = Script::new();
        for term in 1..6 {
            round(script.campaign(0, term), term);
            script.wait(400);
        }
        script.explains(NO_LEADER, words);
    };
    elections(
        |script, term| {
            for voter in 1..3 {
                script.ask(0, voter, term, &format!("term={term} vote={voter}"), 0);
            }
        },
        "RefusedFreeVote(S3, S1, Term(5), Term(4))",
    );
    elections(
        |script, term| {
            script.ask(0, 1, term, &format!("term={term} vote=0"), 1);
        },
        "IgnoredVotes(S1, Term(5), 2)",
    );
    elections(
        |script, term| {
            script.campaign(1, term).campaign(2, term);
            for (from, to) in [(0, 1), (0, 2), (1, 0), (1, 2), (2, 0), (2, 1)] {
                script.ask(from, to, term, "", 0);
            }
        },
        "SplitVotes(S3, 5)",
    );
}

#[test]
fn a_higher_term_must_be_adopted() {
    let request = "AppendEntries term=1 prev=0 prevTerm=0 commit=0 entries=1x1";
    Script::submitted()
        .campaign(1, 5)
        .campaign(2, 5)
        .repeat(|script| script.rpc([0, 1], request, "", "term=5 ok=0"))
        .explains(NO_AGREEMENT, "IgnoredTerm(S1, Term(5), Term(1)) in send");
}

#[test]
fn a_panic_comes_with_the_state_of_its_server() {
    let panic = "panic: runtime error: index out of range [-1]
goroutine 7 [running]:
lab/raft.(*Raft).applier(0xc0)
/lab/raft/raft.go:40 +0x1d";
    let findings = Script::compacted()
        .line("crash s=0")
        .start(0, "term=1 vote=0 snapshot=2 lastIndex=3 add=1x2")
        .wait(30)
        .findings(panic);
    let expected = [
        "Panicked(S1) in applier, at raft.go:40",
        "AppliedBehindRestart(S1, 0, 2)",
        "SnapshotBounds(S1, 2, 3, 2)",
        "Restarted(S1, Span(30000))",
    ];
    for (place, words) in expected.into_iter().enumerate() {
        assert!(findings[place].contains(words), "{findings:#?}");
    }
}

#[test]
fn a_rule_without_a_part_in_the_failure_stands_apart() {
    let mut script = Script::submitted();
    script
        .set(1, "tick", "vote=-1")
        .broadcast("prev=0 prevTerm=0 commit=0 entries=", 1);
    for (complaint, first) in [(NO_AGREEMENT, "EntryNotSent"), ("something new", "NoCause")] {
        let findings = script.findings(complaint);
        assert!(findings[0].contains(first), "{findings:#?}");
        assert!(findings[2].contains("ClearedVote(S2"), "{findings:#?}");
        let checked = script.check(complaint);
        assert_eq!(
            checked.apart(Lang::English).map(|(first, _)| first),
            Some(3)
        );
        assert_eq!(checked.cause().is_some(), complaint == NO_AGREEMENT);
    }
}

#[test]
fn a_shorter_log_of_a_later_term_must_get_the_vote() {
    let mut script = Script::new();
    script
        .set(0, "append", "term=2 lastIndex=1 keep=1 add=2x1")
        .set(1, "append", "term=2 lastIndex=3 keep=1 add=1x3");
    script.campaign(0, 3).rpc(
        [0, 1],
        "RequestVote term=3 last=1 lastTerm=2",
        "term=3",
        "term=3 granted=0",
    );
    script.explains(
        &format!("panic: {NO_AGREEMENT}"),
        "RefusedShorterLog(S2, S1, Term(2), Term(1))",
    );
}

#[test]
fn an_entry_of_an_earlier_term_may_stay_uncommitted() {
    let mut script = Script::new();
    script
        .campaign(0, 2)
        .ask(0, 1, 2, "term=2 vote=0", 1)
        .set(0, "campaign", "role=L");
    let heartbeat = "AppendEntries term=2 prev=1 prevTerm=1 commit=0 entries=";
    script.repeat(|script| {
        script
            .rpc([0, 1], heartbeat, "", "term=2 ok=1")
            .rpc([0, 2], heartbeat, "", "term=2 ok=1")
    });
    script.without_states().explains(NO_AGREEMENT, "NoCause");
}

#[test]
fn make_must_return() {
    Script::compacted()
        .line("crash s=1")
        .line("start s=1 ends=x,y,z")
        .wait(60_000)
        .explains("panic: test timed out after 1m0s", "BlockedMake(S2)");
}

#[test]
fn each_entry_of_a_request_must_be_stored() {
    let mut script = Script::elected();
    script.set(0, "Start", "lastIndex=2 keep=1 add=1x2");
    script.append(
        1,
        "prev=0 prevTerm=0 commit=0 entries=1x2",
        "lastIndex=2 keep=1 add=0x1,1x1",
        1,
    );
    script.explains(
        "apply error: commit index=1 server=1 5 != server=0 7",
        "Unstored(S2, 1, Term(1))",
    );
}

#[test]
fn a_persisted_note_of_the_leader_is_no_second_vote() {
    let mut script = Script::new();
    script
        .campaign(2, 1)
        .campaign(0, 1)
        .ask(0, 1, 1, "term=1 vote=0", 1);
    script.set(0, "campaign", "role=L");
    script.append(2, "prev=0 prevTerm=0 commit=0 entries=", "role=F vote=0", 1);
    script
        .line("crash s=2")
        .start(2, "term=1 vote=0 snapshot=0 lastIndex=0 add=0x1")
        .line("passed");
    assert_eq!(summaries(&script.text), [""; 0]);
}

#[test]
fn no_server_is_blamed_for_being_cut_off() {
    let mut script = Script::compacted();
    script.line("cut end=0c").line("cut end=1c");
    script.repeat(|script| script.append(1, "prev=3 prevTerm=1 commit=3 entries=", "", 1));
    script.explains(NO_AGREEMENT, "NoCause");
}

#[test]
fn a_save_by_the_tester_is_not_one_by_the_server() {
    let save = "save s=1 term=1 vote=0 length=1";
    let findings = |lines: [&str; 2]| {
        summaries(
            &Script::elected()
                .line(lines[0])
                .line(lines[1])
                .line("passed")
                .text,
        )
    };
    assert_eq!(findings(["crash s=1", save]), [""; 0]);
    let cleanup = format!("{save} at=Kill@server.go:75");
    assert_eq!(findings([&cleanup, "time"]), [""; 0]);
    assert!(findings([save, "crash s=1"])[0].contains("UnsavedVote(S2"));
}

#[test]
fn a_vote_that_is_never_noted_is_a_bug_and_no_wrong_field() {
    let mut script = Script::new();
    script
        .campaign(0, 1)
        .ask(0, 1, 1, "term=1", 1)
        .line("passed");
    let findings = summaries(&script.text).concat();
    assert!(findings.contains("UnnotedVote(S2"), "{findings}");
}

#[test]
fn request_that_contradicts_the_log_is_reported() {
    // `Start` has confirmed the log, and each request puts entry 1 at index 2.
    Script::submitted()
        .replicate()
        .broadcast("prev=1 prevTerm=1 commit=0 entries=1x1", 1)
        .explains(
            "apply error: commit index=2 server=0 7 != server=1 8",
            "SentUnlogged(S1, 2, Term(1)) in send",
        );
    Script::submitted()
        .append(
            1,
            "prev=0 prevTerm=0 commit=0 entries=0x1,1x1",
            "lastIndex=2 keep=1 add=0x1,1x1",
            1,
        )
        .explains(DIVERGED, "SentUnlogged(S1, 1, Term(0))");
}

#[test]
fn a_success_without_progress_does_not_hide_rejections() {
    Script::submitted()
        .replicate()
        .set(0, "Start", "lastIndex=2 keep=2 add=1x1")
        .repeat(|script| {
            script
                .append(1, "prev=1 prevTerm=0 commit=0 entries=1x1", "", 0)
                .append(1, "prev=0 prevTerm=0 commit=0 entries=1x1", "", 1)
        })
        .explains(NO_AGREEMENT, "WrongPreviousTerm(S1, 1, Term(0), Term(1))");
}

#[test]
fn a_candidate_must_step_down_and_keep_its_term() {
    let mut script = Script::new();
    script.campaign(1, 1).campaign(0, 2);
    script.clone().set(0, "RequestVote", "term=1").explains(
        "servers disagree on term",
        "LoweredTerm(S1, Term(2), Term(1))",
    );
    script
        .ask(0, 1, 2, "term=2 vote=0", 1)
        .wait(500)
        .explains("term 2 has 2 (>1) leaders", "KeptRole(S2, S1, Term(2))");
}

#[test]
fn a_wrong_command_is_traced_to_its_step() {
    Script::compacted()
        .line("submit s=0 index=3 | 7")
        .line("apply s=0 index=4 | 7")
        .explains(
            "apply error: commit index=4 server=0 7 != server=1 8",
            "OtherIndex(S1, \"7\", 3, S1, 4)",
        );
    Script::submitted()
        .replicate()
        .set(0, "send", "match=1x3 commit=1")
        .line("crash s=0")
        .start(0, "term=0 vote=-1 snapshot=0 lastIndex=0 add=0x1")
        .explains(DIVERGED, "NeverPersists(S1)");
    // The messages alone show that the old leader has kept its entry.
    let mut script = Script::submitted();
    script
        .ask(1, 2, 2, "", 1)
        .rpc(
            [1, 2],
            "AppendEntries term=2 prev=0 prevTerm=0 commit=0 entries=2x1",
            "",
            "term=2 ok=1",
        )
        .line("apply s=1 index=1 | 8")
        .rpc(
            [1, 0],
            "AppendEntries term=2 prev=1 prevTerm=2 commit=1 entries=",
            "",
            "term=2 ok=1",
        )
        .line("apply s=0 index=1 | 7");
    script
        .without_states()
        .explains(DIVERGED, "CommittedUnreplaced(S1, 1, S2)");
}

#[test]
fn a_tester_may_run_on_after_different_commands() {
    Script::new()
        .set(0, "append", "term=1 commit=1 lastIndex=1 keep=1 add=1x1")
        .line("apply s=0 index=1 | 7")
        .line("crash s=0")
        .start(0, "term=0 vote=-1 snapshot=0 lastIndex=0 add=0x1")
        .line("apply s=1 index=1 | 8")
        .explains("only 0 decided for index 2; wanted 3", "NeverPersists(S1)");
}

#[test]
fn the_first_index_is_1() {
    Script::elected()
        .line("submit s=0 index=0 | 7")
        .explains(NO_AGREEMENT, "CountsFromZero(S1)");
}
