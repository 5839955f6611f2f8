//! Records the small lab in `tests/data/lab`, in which each test switches on one bug.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use flotilla_simulator::scenario::Run;
use flotilla_trace::{self as trace, CheckedRun, Split};
use serde_json::Value;

use crate::logging_functions::is_installed;

const LAB: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/lab");

fn flotilla(arguments: &[&str]) -> (Option<i32>, String) {
    flotilla_in(Path::new(LAB), arguments)
}

fn flotilla_in(lab: &Path, arguments: &[&str]) -> (Option<i32>, String) {
    let output = Command::new(env!("CARGO_BIN_EXE_flotilla"))
        .current_dir(lab.join("raft"))
        .args(arguments)
        .output()
        .expect("it starts");
    let text = [output.stdout, output.stderr].concat();
    (
        output.status.code(),
        String::from_utf8(text).expect("it is text"),
    )
}

fn scratch(name: &str) -> PathBuf {
    Path::new(env!("CARGO_TARGET_TMPDIR")).join(name)
}

/// The start of the first finding for each test, after the tester's complaint.
const FINDINGS: [(&str, &str); 17] = [
    ("Right", ""),
    (
        "ForgetsVote",
        "Server 2 restarted without its vote for server 0 in term 1.",
    ),
    (
        "IgnoresLog",
        "In `RequestVote` (`raft.go:#`), server 1 voted for server 2, whose log ends with entry 1",
    ),
    (
        "UnsavedVote",
        "In `RequestVote` (`raft.go:#`), server 1 granted its vote in term 1 to server 0 before",
    ),
    (
        "OldLeader",
        "In `AppendEntries` (`raft.go:#`), server 1 was in term 4, but agreed to a request from server 0",
    ),
    (
        "ClearsVote",
        "In `AppendEntries` (`raft.go:#`), server 1 cleared its vote for server 0",
    ),
    (
        "SkipsCheck",
        "In `AppendEntries` (`raft.go:#`), server 0 accepted entries after index 3 of term 3, but its entry 3 has term 1.",
    ),
    (
        "Truncates",
        "In `AppendEntries` (`raft.go:#`), server 1 removed its entries 1 to 1",
    ),
    (
        "UnsavedEntries",
        "In `AppendEntries` (`raft.go:#`), server 1 acknowledged entry 1 before",
    ),
    (
        "CountsRefusals",
        "In `campaign` (`raft.go:#`), server 2 became the leader of term 2, but had received only 1 of 3",
    ),
    (
        "CountsLosses",
        "In `replicate` (`raft.go:#`), server 0 set the `matchIndex` of server 1 to 3",
    ),
    (
        "PriorTerm",
        "In `replicate` (`raft.go:#`), server 1, the leader of term 4, committed entry 3 from the earlier term 3.",
    ),
    (
        "NoBackOff",
        "In `replicate` (`raft.go:#`), server 1 sent 4 requests in a row that server 0 rejected, all with `prevLogIndex` 3.",
    ),
    (
        "Deadlock",
        "In `apply` (`raft.go:#`), server 0 took its lock and never released it. It waits to send on a channel",
    ),
    (
        "LocksTwice",
        "In `lockTwice` (`raft.go:#`). The call comes from `lockTwice`",
    ),
    (
        "HidesLeader",
        "`GetState` of server 1 returned `false`, although that server was the leader of term 4.",
    ),
    (
        "Panic",
        "In `AppendEntries` (`raft.go:#`), server 2 was handling a request for index 3, but its log ends at index 1.",
    ),
];

/// The code at the line that a finding names.
const STATEMENTS: [(&str, &str); 4] = [
    ("Truncates", "rf.log = rf.log[:args.PrevLogIndex+1]"),
    ("PriorTerm", "rf.setCommitIndex(last)"),
    ("NoBackOff", "if bug != \"NoBackOff\""),
    ("NeverCommits", "if bug == \"NeverCommits\""),
];

/// What that code has read.
const VALUES: [(&str, &str); 3] = [
    ("NoBackOff", "read `bug != \"NoBackOff\"` → false."),
    (
        "NeverCommits",
        "`rf.currentTerm > 1` → true, `rf.currentTerm` → 4.",
    ),
    ("Panic", "read `args.PrevLogIndex` → 3."),
];

#[test]
fn names_each_bug_and_its_function() {
    if !is_installed("go", "version") {
        return;
    }
    let out = scratch("all bugs.txt");
    let out = out.to_str().expect("it is text");
    let (status, report) = flotilla(&["record", "--out", out, "--", "go", "test"]);
    assert_eq!(status, Some(1), "{report}");
    for part in [
        "--- FAIL: TestNoBackOff",
        "failure: no agreement on entry 4",
        "term = `currentTerm`",
        "no broken rule in 2 runs",
        "\n    The statement at `raft.go:",
    ] {
        assert!(report.contains(part), "{part:?} is not in {report}");
    }
    let (_, json) = flotilla(&["trace", "--json", out]);
    let runs = json
        .lines()
        .map(|line| serde_json::from_str::<Value>(line).expect("it is JSON"));
    let runs = Vec::from_iter(runs);
    for (test, expected) in FINDINGS {
        let run = runs.iter().find(|run| run["test"] == format!("Test{test}"));
        let run = run.expect("the test has a run");
        let first = &run["findings"][usize::from(run["test_failed"] == true)];
        let message = first["message"]
            .as_str()
            .filter(|_| first["kind"] != "note");
        let message = message.unwrap_or_default();
        let (start, rest) = expected.split_once('#').unwrap_or((expected, ""));
        let fits = message.starts_with(start) && message.contains(rest);
        assert!(
            fits && message.is_empty() == expected.is_empty(),
            "{test}: {message}"
        );
    }
    for (test, code) in STATEMENTS {
        let run = runs.iter().find(|run| run["test"] == format!("Test{test}"));
        let findings = run.expect("the test has a run")["findings"].to_string();
        let source = include_str!("../data/lab/raft/raft.go");
        let before = &source[..source.find(code).expect("the lab has this code")];
        let place = format!("(`raft.go:{}`), server", before.lines().count());
        assert!(
            findings.contains(&place),
            "{test}: {place} is not in {findings}"
        );
    }
    for (test, values) in VALUES {
        let run = runs.iter().find(|run| run["test"] == format!("Test{test}"));
        let line = &run.expect("the test has a run")["findings"][2];
        assert_eq!(line["kind"], "values", "{test}");
        assert!(
            line["message"]
                .as_str()
                .is_some_and(|message| message.ends_with(values)),
            "{test}: {line}"
        );
    }
    let recording = fs::read_to_string(out).expect("it is written");
    for words in [
        ["method=AppendBytes", "entries=4x1 | 77"],
        ["at=AppendBytes@raft.go:", "unlocked=1 applied=1"],
        ["of=BytesArgs", "rpcTerm=Epoch"],
        ["waits s=0", "| chan send"],
        ["waits=hidePanic@", "| panic"],
        ["waits=returnEarly@", "| return"],
        ["released s=1", "at=dawdle@"],
        ["step=load", "bug == \"LoadsNothing\" = true"],
        ["isOlder = true", "args.LastLogIndex < last = true"],
    ] {
        let has_both = |line: &str| words.iter().all(|word| line.contains(word));
        assert!(recording.lines().any(has_both), "no line has {words:?}");
    }
    survives_damage(&recording);
}

/// Drops, moves or spoils one line of the recording of a run at a time.
fn survives_damage(recording: &str) {
    let run = recording
        .split_inclusive("TestRight\n")
        .nth(1)
        .expect("it has the run");
    let lines = Vec::from_iter(run.lines().take_while(|line| !line.contains(" test ")));
    for place in (0..lines.len()).step_by(3) {
        let mut damaged = Vec::from_iter(lines.iter().map(|line| line.to_string()));
        match place % 4 {
            0 => drop(damaged.remove(place)),
            1 => damaged.swap(place, place * 7 % lines.len()),
            2 => damaged[place] = lines[place].replace("=1", "=-9"),
            _ => damaged[place] = lines[place].replace("=2", "=99999"),
        }
        let text = format!("flotilla-recording 1\n0 test | T\n{}", damaged.join("\n"));
        for trace in trace::read(&[&text], Split::AtTests)
            .into_iter()
            .flat_map(|file| file.runs)
        {
            let mut run = Run::of_trace(&trace);
            run.run_to_end();
            CheckedRun::new(trace, &run).outcome();
        }
    }
}

#[test]
fn says_why_nothing_is_recorded() {
    if !is_installed("go", "version") {
        return;
    }
    let out = scratch("nothing.txt");
    let record = ["record", "--out", out.to_str().expect("it is text"), "--"];
    for (command, why) in [
        ("go test -cover", "cannot record with -cover"),
        ("go test -run Mistyped", "no test has a name that matches"),
        ("go test -tags broken", "the tests do not compile"),
    ] {
        let (_, report) = flotilla(&Vec::from_iter(
            record.into_iter().chain(command.split(' ')),
        ));
        assert!(report.contains(why), "{command}: {report}");
    }
}

#[cfg(unix)]
#[test]
fn keeps_the_function_of_a_panic_with_json_and_own_flags() {
    if !is_installed("go", "version") {
        return;
    }
    let out = scratch("json.txt");
    let record = ["record", "--out", out.to_str().expect("it is text"), "--"];
    let command = "env GOFLAGS=-vet=off go test -json -run Panic".split(' ');
    let (_, report) = flotilla(&Vec::from_iter(record.into_iter().chain(command)));
    assert!(
        report.contains("sign: In `AppendEntries` (`raft.go:"),
        "{report}"
    );
}

#[cfg(unix)]
#[test]
fn reads_states_without_a_lock_and_without_marks() {
    if !is_installed("go", "version") {
        return;
    }
    let out = scratch("unmarked.txt");
    let record = ["record", "--out", out.to_str().expect("it is text")];
    let command =
        "--field lock= -- env GOFLAGS=-tags=unmarked go test -run NeverCommits".split(' ');
    let (_, report) = flotilla(&Vec::from_iter(record.into_iter().chain(command)));
    for part in [
        "names only functions and no statements",
        "term = `currentTerm`",
        "does not commit that entry",
    ] {
        assert!(report.contains(part), "{part:?} is not in {report}");
    }
}

#[test]
fn wrong_field_gives_no_false_alarm() {
    if !is_installed("go", "version") {
        return;
    }
    let out = scratch("wrong-field.txt");
    let out = out.to_str().expect("it is text");
    let record = ["record", "--out", out, "--field", "term=steps", "--"];
    let (status, report) = flotilla(
        &[
            &record[..],
            &["go", "test", "-run", "Right|IgnoresLog|CountsRefusals"],
        ]
        .concat(),
    );
    assert_eq!(status, Some(0), "{report}");
    for part in [
        "The field for `term` disagrees",
        "had received only 1 of 3 votes",
        "no broken rule in 2 runs",
    ] {
        assert!(report.contains(part), "{part:?} is not in {report}");
    }
}

/// Returns a copy of the lab with these replacements.
fn rewritten_lab(name: &str, replacements: &[(&str, &str)]) -> PathBuf {
    let lab = scratch(name);
    let mut unused = replacements.to_vec();
    for file in [
        "go.mod",
        "labrpc/labrpc.go",
        "raft/config.go",
        "raft/raft.go",
        "raft/raft_test.go",
    ] {
        let mut code = fs::read_to_string(Path::new(LAB).join(file)).expect("the lab has it");
        unused.retain(|(old, _)| !code.contains(old));
        for (old, new) in replacements {
            code = code.replace(old, new);
        }
        let copy = lab.join(file);
        fs::create_dir_all(copy.parent().expect("it has a folder")).expect("it is made");
        fs::write(copy, code).expect("it is written");
    }
    assert_eq!(unused, []);
    lab
}

#[test]
fn reads_the_network_of_2016_and_a_save_before_the_assignment() {
    if !is_installed("go", "version") {
        return;
    }
    let lab = rewritten_lab(
        "other lab",
        &[
            ("endname", "label"),
            ("{name, to, n}", "{label: name, to: to, net: n}"),
            ("\tsteps ", "\tupcoming, steps "),
            ("\"sync\"", "\"sync\"; \"encoding/gob\"; \"io\""),
            (
                "rf.votedFor, reply.Success = args.Candidate, true",
                "rf.upcoming = args.Term
                gob.NewEncoder(io.Discard).Encode(rf.upcoming)
                rf.persister.Store(rf.upcoming, args.Candidate, rf.log)
                rf.currentTerm, rf.votedFor, reply.Success = rf.upcoming, args.Candidate, true",
            ),
        ],
    );
    let command = "record -- go test -run UnsavedVote|UnsavedEntries".split(' ');
    let (_, report) = flotilla_in(&lab, &Vec::from_iter(command));
    assert!(report.contains("had persisted that entry"), "{report}");
    assert!(!report.contains("had persisted that vote"), "{report}");
}

#[test]
fn keeps_the_statements_of_unusual_code() {
    if !is_installed("go", "version") {
        return;
    }
    let lab = rewritten_lab(
        "unusual lab",
        &[
            ("(rf *Raft) replicate", "(rf * Raft) replicate"),
            // The Raft does not build without its tests.
            ("var bug string", ""),
            ("// play gives", "var bug string\n// play gives"),
            // This name hides one that the recorder needs for values.
            ("votes := 1", "int64 := 1; votes := int64"),
        ],
    );
    let command = "record -- go test -run NeverCommits".split(' ');
    let (_, report) = flotilla_in(&lab, &Vec::from_iter(command));
    for part in ["shows no values of your variables", "gets only as far as"] {
        assert!(report.contains(part), "{part:?} is not in {report}");
    }
}
