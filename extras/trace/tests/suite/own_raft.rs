//! `docs/own-raft.md`: the logs that people print are read, split into runs, and judged.

mod by_hand;
mod failures;
mod losses;
mod readings;
mod recordings;
mod runners;
mod sources;
mod stalls;
mod standstills;
mod updates;

use flotilla_explain::Run;
use flotilla_raft::{LogIndex, Payload};
use flotilla_simulator::check::Property;
use flotilla_simulator::sim::{MessageSummary, NodeEvent, Observed};
use flotilla_text::i18n::Lang;
use flotilla_trace::{
    self as trace, CheckOutcome, CheckedRun, ClueText, Finding, MissingData, Split, Trace,
    TraceFile, Verdict,
};
use own_raft::{raft_crate, simulated};
use serde_json::{Value, json};

#[track_caller]
fn read(text: &str) -> TraceFile {
    trace::read(&[text], Split::AtTestsAndNewStarts).unwrap_or_else(|errors| panic!("{errors:?}"))
}

fn played(trace: &Trace) -> Run {
    let mut run = Run::of_trace(trace);
    run.run_to_end();
    run
}

fn judge(trace: &Trace) -> Verdict {
    Verdict::of(trace, &played(trace))
}

/// The verdict on a text with one run.
#[track_caller]
fn verdict(text: &str) -> Verdict {
    let file = read(text);
    assert_eq!(file.runs.len(), 1);
    judge(&file.runs[0])
}

fn breaches(verdict: &Verdict) -> Vec<(&'static str, u32)> {
    let breaches = verdict.breaches.iter();
    breaches
        .map(|breach| (breach.violation.property.name(), breach.line.line))
        .collect()
}

/// The violations that rest on an assumption.
fn possible(verdict: &Verdict) -> Vec<(&'static str, u32)> {
    let located = verdict.possible.iter().map(|it| &it.located);
    located
        .map(|it| (it.violation.property.name(), it.line.line))
        .collect()
}

/// The outcome of a text with one run, and each finding as `line label: sentences`.
#[track_caller]
fn report(text: &str) -> (CheckOutcome, Vec<String>) {
    let [trace] = &read(text).runs[..] else {
        panic!("the text has several runs");
    };
    let checked = CheckedRun::new(trace.clone(), &played(trace));
    let say = |it: &Finding| {
        let sentences = it.sentences(trace, Lang::English).join(" ");
        format!("{} {}: {sentences}", it.line.line, it.label())
    };
    (
        checked.outcome(),
        checked.findings.iter().map(say).collect(),
    )
}

/// Checks the outcome, and the start of each finding.
#[track_caller]
fn reports(text: &str, outcome: CheckOutcome, starts: &[&str]) -> Vec<String> {
    let (actual, said) = report(text);
    let fits = said.len() == starts.len()
        && said
            .iter()
            .zip(starts)
            .all(|(said, start)| said.starts_with(start));
    assert!(fits && actual == outcome, "{actual:?} {said:#?}");
    said
}

fn printed(print: impl FnOnce(&mut Vec<u8>)) -> String {
    let mut bytes = Vec::new();
    print(&mut bytes);
    String::from_utf8(bytes).expect("it is JSON")
}

fn with_wrong_rule(name: &str) -> String {
    let scenario = simulated::with_wrong_rule(name).expect("the rule has a scenario");
    printed(|out| simulated::run(&scenario, scenario.seed, out))
}

/// Expands rows of `name nid role term vote commit log` to JSON lines. Other rows stay as they are.
fn log(rows: &str) -> String {
    let line = |row: &str| match row.split_whitespace().collect::<Vec<_>>()[..] {
        [
            name @ ("InitState" | "State"),
            nid,
            role,
            term,
            vote,
            commit,
            log,
        ] => format!(
            r#"{{"name":"{name}","nid":{nid},"role":"{role}","term":{term},"vote":{vote},"commit":{commit},"log":{log}}}"#
        ),
        _ => row.trim().to_owned(),
    };
    rows.trim().lines().map(|row| line(row) + "\n").collect()
}

/// Gives the events the times `step`, 2 × `step`, … in ms. A row `wait 500` adds that many ms.
fn timed(text: &str, step: f64) -> String {
    let mut now = 0.0;
    let line = |line: &str| {
        if let Some(wait) = line.strip_prefix("wait ") {
            now += wait.parse::<f64>().expect("it is a number");
            return "\n".to_owned();
        }
        now += step;
        let start = format!("{{\"ts\":{:.6},\"name\"", now / 1e3);
        line.replacen("{\"name\"", &start, 1) + "\n"
    };
    text.lines().map(line).collect()
}

/// The English sentences of the warnings.
fn warnings(verdict: &Verdict) -> Vec<String> {
    verdict
        .warnings
        .iter()
        .map(|clue| clue.text.to_string())
        .collect()
}

const START: &str = "
    InitState 0 follower 0 -1 0 []
    InitState 1 follower 0 -1 0 []
    InitState 2 follower 0 -1 0 []";

/// Server 0 leads term 1, and commits an entry with server 1. It ends in line 8 after `START`.
const COMMIT: &str = r#"
    State 0 candidate 1 0 0 []
    State 1 follower  1 0 0 []
    State 0 leader    1 0 0 [[1,"x=3"]]
    State 1 follower  1 0 0 [[1,"x=3"]]
    State 0 leader    1 0 1 [[1,"x=3"]]"#;

fn after_commit(rows: &str) -> Verdict {
    verdict(&log(&format!("{START}{COMMIT}\n{}", rows.trim())))
}

#[test]
fn raft_crate_is_safe() {
    for seed in 1..=4 {
        let text = printed(|out| raft_crate::run(seed, out));
        assert!(
            text.matches("InitState").count() > 3 && text.contains("x=5"),
            "{seed}"
        );
        let verdict = verdict(&text);
        assert_eq!(
            (breaches(&verdict), verdict.warnings),
            (vec![], vec![]),
            "{seed}"
        );
        assert!(
            !verdict.not_judged.contains(&Property::CommitStability),
            "{seed}"
        );
    }
    assert!(printed(|out| raft_crate::run(1, out)) == printed(|out| raft_crate::run(1, out)));
}

#[test]
fn typical_mistakes_report_their_lines() {
    for (rule, violation, cause, words) in [
        (
            "forget-vote",
            ("one-vote-per-term", 8),
            7,
            "S2 restarts without its vote",
        ),
        (
            "vote-without-log-check",
            ("leader-completeness", 16),
            15,
            "less up to date",
        ),
        (
            "commit-prior-term",
            ("leader-completeness", 20),
            13,
            "from the earlier term 2",
        ),
        (
            "truncate-on-heartbeat",
            ("commit-stability", 16),
            15,
            "has the same entry there",
        ),
        (
            "commit-own-last-index",
            ("commit-stability", 9),
            9,
            "its leader S1 does not have",
        ),
    ] {
        let found = verdict(&with_wrong_rule(rule));
        assert_eq!(breaches(&found)[0], violation, "{rule}");
        let clue = found.cause.expect(rule);
        assert!(
            clue.text.to_string().contains(words),
            "{rule}: {}",
            clue.text
        );
        assert_eq!(clue.line.line, cause, "{rule}");
        let right = verdict(&with_wrong_rule(&format!("{rule}_twin")));
        assert_eq!(
            (breaches(&right), right.warnings),
            (vec![], vec![]),
            "{rule}"
        );
    }
}

#[test]
fn example_log_comes_from_wrong_rule() {
    let example = include_str!("../../../../examples/example.log");
    assert_eq!(example, with_wrong_rule("vote-without-log-check"));
    let writes = verdict(example).breaches[0].say_writes(Lang::English);
    assert_eq!(writes.as_deref(), Some("This write could be lost: `x=1`."));
}

#[test]
fn random_faults_raise_no_false_alarm() {
    let scenario = test_support::scenario(
        r#"title = "Chaos with slow disks"
        [disk]
        sync = "1ms..30ms"
        [[step]]
        load = { clients = 2, rate = 5, writes = 1.0, until = "6s" }
        [[step]]
        chaos = { until = "6s" }"#,
    );
    for seed in 1..=8 {
        let verdict = verdict(&printed(|out| simulated::run(&scenario, seed, out)));
        assert_eq!(breaches(&verdict), [], "{seed}");
        // A crash may come before the write, and the lines cannot show that.
        let is_loss = |clue: &trace::Clue| clue.text.to_string().contains("restarts");
        assert!(
            verdict.warnings.iter().all(is_loss),
            "{seed}: {:?}",
            verdict.warnings
        );
    }
}

#[test]
fn harmless_mistake_is_a_warning() {
    let verdict = verdict(&log(&format!(
        "{START}
        State 1 follower 1 0 0 []
        State 0 leader   1 0 0 [1]
        State 1 follower 1 0 0 [1]
        State 1 follower 1 0 0 []"
    )));
    assert_eq!(breaches(&verdict), []);
    let [warning] = &verdict.warnings[..] else {
        panic!("{:?}", verdict.warnings);
    };
    assert!(matches!(
        warning.text,
        ClueText::TruncatedWithoutConflict(..)
    ));
    assert_eq!(warning.line.line, 7);
}

#[test]
fn commands_are_shown_and_compared() {
    // Server 2 prints no commands; they are those of the others.
    let text = log(&format!("{START}{COMMIT}\nState 2 follower 1 -1 1 [1]"));
    let run = played(&read(&text).runs[0]);
    assert!(run.is_ok());
    for server in run.world().servers() {
        let entry = server.log().get(LogIndex(1)).expect("all have it");
        assert_eq!(entry.payload, Payload::Recorded("x=3".to_owned().into()));
    }
    assert_eq!(run.world().recorded_name(test_support::s(1)), Some("0"));
    let other = after_commit(r#"State 1 follower 1 0 0 [[1,"x=4"]]"#);
    assert_eq!(breaches(&other), [("log-matching", 9)]);
    let lost = after_commit("State 2 leader 2 2 0 []");
    let writes = lost.breaches[0].say_writes(Lang::English);
    assert_eq!(writes.as_deref(), Some("This write could be lost: `x=3`."));
    let gone = after_commit(
        "State 2 leader 2 2 0 []\nInitState 0 follower 2 2 0 []\nInitState 1 follower 2 2 0 []",
    );
    assert!(!gone.breaches[0].has_copies);
}

#[test]
fn all_spellings_give_same_trace() {
    let text = log(&format!("{START}{COMMIT}"));
    let entry = r#"[[1,"x=3"]]"#;
    for (old, new) in [
        ("-1", "null"),
        ("-1", r#""""#),
        ("-1", r#""None""#),
        ("-1", r#""-1""#),
        ("leader", "StateLeader"),
        ("leader", "Role.LEADER"),
        (r#""role""#, r#""state""#),
        (r#""vote""#, r#""voted_for""#),
        (r#""commit""#, r#""commitIndex""#),
        (r#""name":"State","#, ""),
        (r#""name":"State""#, r#""level":"INFO","msg":"persisted""#),
        (entry, r#"{"from":1,"terms":[1],"commands":["x=3"]}"#),
        (entry, r#"{"from":0,"terms":[0,1],"commands":[null,"x=3"]}"#),
        (
            entry,
            r#"[{"Term":0,"Command":null},{"Term":1,"Command":"x=3"}]"#,
        ),
        (entry, r#"[{"index":1,"term":1,"command":"x=3"}]"#),
        ("[]", r#"{"from":1,"terms":null,"commands":null}"#),
    ] {
        assert!(text.contains(old), "{old}");
        assert_eq!(read(&text.replace(old, new)), read(&text), "{new}");
    }
}

#[test]
fn vote_for_0_needs_server_named_0() {
    let votes = "State 1 follower 1 0 0 []\nState 1 follower 1 2 0 []";
    assert_eq!(breaches(&verdict(&log(votes))), []);
    let with_zero = log(&format!("{votes}\nState 0 follower 1 0 0 []"));
    let trace = &read(&with_zero).runs[0];
    let detail = judge(trace).breaches[0].violation.detail.to_string();
    assert_eq!(
        trace.with_names(&detail, Lang::English),
        "server 1 voted for server 0 in term 1, and also for server 2."
    );
}

#[test]
fn wrong_field_is_reported_once() {
    let line = |nid| {
        format!(
            "{}\n",
            json!({"nid": nid % 3, "role": true, "term": 1, "commit": -2})
        )
    };
    let errors = trace::parse(&(0..500).map(line).collect::<String>()).expect_err("it is wrong");
    let messages: Vec<String> = errors.iter().map(ToString::to_string).collect();
    assert_eq!(messages.len(), 2, "{messages:?}");
    assert!(messages[0].starts_with("1:1: `commit` of `event` must be a whole number"));
    assert!(messages[1].starts_with("1:1: `role` of `event` must be \"Follower"));
    assert!(messages[1].ends_with("(and on 499 more lines)"));
}

#[test]
fn every_unknown_name_is_reported_once() {
    let lines = r#"{"nid":1,"name":"Tick","term":1,"weather":0,"log":{"terms":[],"size":0}}
        {"nid":1,"name":"Send","msg":{"type":"Gossip","from":1,"to":2}}
        {"nid":1,"name":"Send","msg":{"type":"RequestVoteReply","from":1,"to":2,"ok":false}}
        {"nid":1,"name":"State","msg":{"type":"RequestVote","from":1,"to":2}}
        {"nid":1,"hello":true}
        "#;
    let remarks = read(&lines.repeat(3)).remarks;
    let expected = [
        (4, "`name` must begin with `Send`"),
        (5, "neither a `name` nor a state"),
        (1, ": `log.size`, `weather`, `msg.ok`"),
        (1, ": `Tick`"),
        (2, ": `Gossip`."),
        (3, ": `RequestVoteReply`"),
    ];
    assert_eq!(remarks.len(), expected.len(), "{remarks:?}");
    for (remark, (line, words)) in remarks.iter().zip(expected) {
        assert!(remark.text.to_string().contains(words), "{}", remark.text);
        assert_eq!(remark.line.line, line, "{words}");
    }
}

#[test]
fn paper_and_etcd_message_names_are_equivalent() {
    let says = |mut message: Value| -> MessageSummary {
        (message["from"], message["to"], message["term"]) = (0.into(), 1.into(), 2.into());
        let file =
            read(&json!({"name": "Send", "nid": 0, "log": [1, 2], "msg": message}).to_string());
        assert_eq!(file.remarks, []);
        match &file.runs[0].recording().events[0].what {
            Observed::Node {
                seen: NodeEvent::Sent(message),
                ..
            } => message.says,
            other => panic!("{other:?}"),
        }
    };
    let pairs = json!([
        [{"type": "RequestVote", "lastLogIndex": 2, "lastLogTerm": 1},
         {"type": "MsgVote", "index": 2, "logTerm": 1}],
        [{"type": "RequestVoteReply", "VoteGranted": false}, {"type": "MsgVoteResp", "reject": true}],
        [{"type": "request_vote_response", "vote_granted": true}, {"type": "MsgVoteResp"}],
        [{"type": "AppendEntriesArgs", "prevLogIndex": 1, "prevLogTerm": 1, "entries": [2], "leaderCommit": 1},
         {"type": "MsgApp", "index": 1, "logTerm": 1, "entries": 1, "commit": 1}],
        [{"type": "AppendEntriesReply", "success": false}, {"type": "MsgAppResp", "reject": true}],
        [{"type": "InstallSnapshot", "lastIncludedIndex": 2}, {"type": "MsgSnap", "entries": 2}],
    ]);
    for pair in pairs.as_array().expect("it is a list") {
        assert_eq!(says(pair[0].clone()), says(pair[1].clone()), "{pair}");
    }
}

#[test]
fn minus_1_in_a_message_means_none() {
    let line = |nid: &str, none: i8| {
        let fields = format!(r#""prevLogTerm":{none},"leaderCommit":{none}"#);
        let message = format!(r#"{{"type":"AppendEntries","from":1,"to":2,"term":1,{fields}}}"#);
        format!(r#"{{"name":"Send","nid":{nid},"msg":{message}}}"#)
    };
    assert_eq!(read(&line("1.0", -1)), read(&line("1", 0)));
}

#[test]
fn cluster_with_other_names_is_another_run() {
    let first = log(&format!("{START}{COMMIT}"));
    let second = first
        .replace("\"nid\":", "\"nid\":1")
        .replace("\"vote\":0", "\"vote\":10");
    let runs = read(&(first + &second)).runs;
    let starts = runs
        .iter()
        .map(|it| (it.first_line().line, it.starts_anew()));
    assert_eq!(Vec::from_iter(starts), [(1, false), (9, false)]);
    assert!(runs.iter().all(|run| played(run).is_ok()));
}

#[test]
fn short_text_cannot_ask_for_much_memory() {
    let grows =
        log("InitState 0 follower 0 -1 0 []\nState 0 leader 1 0 0 {\"spans\":[[1,1000001]]}");
    let is_old = log(&START.replace("[]", "700000"));
    for text in [grows, is_old] {
        let errors = trace::parse(&text).expect_err("it has too many entries");
        assert!(errors[0].message.contains("too long"), "{errors:?}");
    }
}

#[test]
fn old_snapshot_is_the_cause() {
    let rows = r#"State 0 leader 1 0 1 [1,1]
        State 1 follower 1 0 1 [1,1]
        State 0 leader 1 0 2 [1,1]
        State 1 follower 1 0 2 [1,1]
        State 1 follower 1 0 1 {"from":2,"before":1,"terms":[]}
        State 1 follower 1 0 2 {"from":2,"before":1,"terms":[1]}"#;
    let cause = "13 cause: S2 installs a snapshot up to entry 1, although it has committed up to entry 2. Ignore a snapshot";
    let outcome = CheckOutcome::Violation(Property::CommitStability);
    let starts = [cause, "13 violation", "13 violation"];
    reports(&log(&format!("{START}{COMMIT}\n{rows}")), outcome, &starts);
}

#[test]
fn names_causes_of_a_replaced_commit() {
    // Server 0 keeps entry 2 of term 1, and the others commit one of term 2.
    let start = "State 0 leader 1 0 1 [1,1]\nState 1 candidate 2 1 1 [1]\nState 2 follower 2 1 0 []
        State 1 leader 2 1 1 [1,2]\nState 2 follower 2 1 1 [1,2]\nState 1 leader 2 1 2 [1,2]";
    for (rows, cause) in [
        (
            "State 1 follower 3 -1 2 [1,2]\nState 1 follower 3 -1 2 [1,1]",
            "16 cause: S2 takes new entries from index 2 on in term 3, which has no leader.",
        ),
        (
            "State 0 follower 2 -1 1 [1,1]\nState 0 follower 2 -1 2 [1,1]",
            "16 cause: S1 commits its entry 2, which its leader S2 does not have. Reply false if the log has no entry",
        ),
    ] {
        let outcome = CheckOutcome::Violation(Property::CommitStability);
        let text = log(&format!("{START}{COMMIT}\n{start}\n{rows}"));
        reports(&text, outcome, &[cause, "16 violation", "16 violation"]);
    }
}

#[test]
fn each_go_test_is_a_run() {
    let text = log(&format!(
        "=== RUN   TestOne{START}{COMMIT}
        --- PASS: TestOne (0.3s)
        === RUN   TestTwo{START}
        State 1 leader 1 1 0 []
        State 2 leader 1 2 0 []
        --- FAIL: TestTwo (0.1s)"
    ));
    let runs = read(&text).runs;
    let tests: Vec<_> = runs
        .iter()
        .map(|run| (run.test(), run.starts_anew()))
        .collect();
    assert_eq!(tests, [(Some("TestOne"), false), (Some("TestTwo"), false)]);
    assert_eq!(breaches(&judge(&runs[0])), []);
    let second = judge(&runs[1]);
    assert_eq!(breaches(&second), [("election-safety", 16)]);
    assert_eq!(second.cause.map(|clue| clue.line.line), Some(15));
}

#[test]
fn restart_of_all_servers_makes_run_doubtful() {
    let once = log(&format!("{START}{COMMIT}"));
    let with_clock: String = (once.lines().zip(0..))
        .map(|(line, ts)| line.replacen('{', &format!("{{\"ts\":{ts},"), 1) + "\n")
        .collect();
    let smaller = once.replace("\"nid\":2", "\"nid\":1");
    let unmarked = once.replace("InitState", "State");
    for (one, two) in [
        (&once, &once),
        (&with_clock, &with_clock),
        (&once, &smaller),
        (&smaller, &once),
        (&unmarked, &unmarked),
    ] {
        let text = format!("{one}{two}");
        let runs = read(&text).runs;
        let starts: Vec<_> = runs
            .iter()
            .map(|run| (run.first_line().line, run.starts_anew()))
            .collect();
        assert_eq!(starts, [(1, false), (9, true)], "{text}");
        assert!(runs.iter().all(|run| played(run).is_ok()));
    }
    let restarted = trace::read(&[&once.repeat(2)], Split::AtTests).expect("it is a trace");
    assert_eq!(breaches(&judge(&restarted.runs[0]))[0].1, 9);
    // One server that forgets everything is no new cluster.
    let alone = after_commit("InitState 1 follower 0 -1 0 []\nState 0 leader 1 0 1 [1]");
    assert!(breaches(&alone).contains(&("term-monotonic", 9)));
}

#[test]
fn certain_violation_survives_later_doubts() {
    let no_log = r#"{"nid":3,"name":"State","term":2}"#;
    let order = verdict(&log(&format!("State 1 follower 1 -1 4 [1]\n{no_log}")));
    assert_eq!(breaches(&order), [("order", 1)]);
    assert!(!order.not_judged.contains(&Property::Order));
    let leads = "State 2 leader 2 2 0 []";
    assert_eq!(
        breaches(&after_commit(&format!("{leads}\n{no_log}"))),
        [("leader-completeness", 9)]
    );
    let doubted = after_commit(&format!("{no_log}\n{leads}"));
    assert_eq!(breaches(&doubted), []);
    let mut gaps = doubted.wanted.iter().flat_map(|wanted| &wanted.gaps);
    let gap = gaps
        .find(|gap| gap.need == MissingData::Log)
        .expect("a log is missing");
    assert_eq!(gap.line.map(|at| at.line), Some(9));
}

#[test]
fn new_term_ends_leadership() {
    let leads = "State 1 leader 2 1 0 [1]";
    let without_role = r#"{"nid":0,"term":2,"vote":-1}"#;
    assert_eq!(
        breaches(&after_commit(&format!("{without_role}\n{leads}"))),
        []
    );
    let stale = "State 0 leader 2 -1 1 [1]";
    let corrected = format!("{stale}\nState 0 follower 2 -1 1 [1]\n{leads}");
    assert_eq!(breaches(&after_commit(&corrected)), []);
    let stays = format!("{stale}\n{stale}\n{leads}");
    assert_eq!(breaches(&after_commit(&stays)), [("election-safety", 11)]);
}

#[test]
fn later_restart_hides_no_second_leader() {
    let verdict = |rows: &str| {
        let election = "State 1 candidate 2 1 1 [1]
            State 2 follower 2 1 0 []
            State 1 leader 2 1 1 [1]
            State 0 leader 2 -1 1 [1]";
        let verdict = after_commit(&format!("{election}\n{rows}"));
        [breaches(&verdict), possible(&verdict)].map(|found| found.first().map(|it| it.0))
    };
    let certain = [Some("election-safety"), None];
    let guessed = [None, Some("election-safety")];

    // Server 2 takes an entry that only server 0 can have appended.
    let appends = "State 0 leader 2 -1 1 [1,2]";
    let spreads = format!("{appends}\nState 2 follower 2 1 0 [1,2]");
    let steps_down = "State 0 follower 2 -1 1 [1,2]";
    assert_eq!(
        verdict(&format!("{spreads}\nInitState 0 follower 2 -1 0 [1,2]")),
        certain
    );
    assert_eq!(verdict(&format!("{spreads}\n{steps_down}")), certain);

    assert_eq!(verdict(&format!("{appends}\n{steps_down}")), guessed);
    assert_eq!(verdict("InitState 0 follower 2 -1 0 [1]"), guessed);

    // The entry comes from the leader.
    let follows = format!("State 1 leader 2 1 1 [1,2]\n{appends}\n{steps_down}");
    assert_eq!(verdict(&follows), [None, None]);
}

#[test]
fn commit_index_decreases_only_on_restart() {
    let falls = "State 0 follower 1 0 0 [1]";
    assert_eq!(breaches(&after_commit(falls)), [("monotonic", 9)]);
    assert_eq!(
        breaches(&after_commit(r#"{"nid":0,"commit":0}"#)),
        [("monotonic", 9)]
    );
    assert_eq!(
        breaches(&after_commit(&falls.replace("State", "InitState"))),
        []
    );
    let unmarked = read(&log(&format!("{COMMIT}\n{falls}")));
    assert_eq!(breaches(&judge(&unmarked.runs[0])), []);
    assert!(
        unmarked.remarks[0]
            .text
            .to_string()
            .contains("assumes that the server restarted")
    );
}

#[test]
fn commit_needs_majority_of_printed_logs() {
    let alone = "State 0 leader 1 0 2 [1,1]";
    let verdict = after_commit(alone);
    assert_eq!(breaches(&verdict), [("commit-stability", 9)]);
    assert!(matches!(
        verdict.cause.expect("it has one").text,
        ClueText::CommittedWithoutMajority(..)
    ));
    // A server that starts late may be a new member, so the voters are unknown.
    let joined = after_commit("InitState 3 follower 0 -1 0 []");
    assert_eq!(breaches(&joined), []);
    let mut wanted = joined.wanted.iter().map(|wanted| wanted.say(Lang::English));
    let hint = "Flotilla needs more data to check Commit Stability and Election Certificate. \
                Print the list of voters in `conf`.";
    assert!(wanted.any(|said| said == hint));
}

#[test]
fn snapshot_stands_for_committed_entries() {
    let snapshot = r#"{"type":"MsgSnap","term":1,"from":0,"to":2,"index":1,"logTerm":1}"#;
    let received = format!(
        r#"{{"name":"Send","nid":0,"msg":{snapshot}}}
        {{"name":"Receive","nid":2,"msg":{snapshot}}}
        State 2 follower 1 -1 1 1"#
    );
    let counted = log(&format!("{START}{COMMIT}\n{received}")).replace("[]", "0");
    let replaces = r#"State 2 follower 2 -1 0 [1,1]
        State 0 leader 3 0 1 [1,3]
        State 1 follower 3 0 1 [1,3]
        State 0 leader 3 0 2 [1,3]
        State 2 follower 3 -1 2 {"from":3,"terms":[]}"#;
    for verdict in [verdict(&counted), after_commit(replaces)] {
        assert_eq!(breaches(&verdict), []);
        assert!(!verdict.not_judged.contains(&Property::LogMatching));
    }
}
