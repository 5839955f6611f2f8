//! Asks the program about changed rules, as a user does.

use std::io::Write;
use std::process::{Command, Stdio};

use serde_json::Value;

/// Returns the exit status, the standard output and the standard error.
fn flotilla(arguments: &str, input: &str) -> (Option<i32>, String, String) {
    let mut program = Command::new(env!("CARGO_BIN_EXE_flotilla"));
    program
        .args(arguments.split(' '))
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    let mut child = program.spawn().expect("the program starts");
    let mut stdin = child.stdin.take().expect("it is a pipe");
    stdin
        .write_all(input.as_bytes())
        .expect("the program reads");
    drop(stdin);
    let output = child.wait_with_output().expect("the program ends");
    let text = |bytes| String::from_utf8(bytes).expect("it is text");
    (
        output.status.code(),
        text(output.stdout),
        text(output.stderr),
    )
}

/// The verdict and the property in a line of JSON.
fn verdict(line: &str) -> String {
    let object: Value = serde_json::from_str(line).expect("it is JSON");
    format!("{} {}", object["verdict"], object["property"]).replace('"', "")
}

#[test]
fn list_has_a_verdict_for_each_change() {
    let (status, out, _) = flotilla("rules --json", "");
    assert_eq!(status, Some(0));
    assert_eq!(out.lines().count(), flotilla_raft::RuleChange::EVERY.len());
    for (name, expected) in [
        ("forget-vote", "unsafe election-safety"),
        ("commit-needs-all", "stuck liveness"),
        ("vote-cleared-same-term", "harmless null"),
    ] {
        let line = out
            .lines()
            .find(|line| line.contains(&format!("\"name\":\"{name}\"")));
        assert_eq!(line.map(verdict).as_deref(), Some(expected));
    }
}

#[test]
fn judges_quorums_and_combinations() {
    for (arguments, expected) in [
        ("--nodes 4 --vote-quorum 2", "unsafe election-safety"),
        ("--nodes 4 --commit-quorum 2", "harmless null"),
        ("elect-3-commit-2-of-4", "harmless null"),
        (
            "Forget-Vote+no-leader-id --nodes 5",
            "unsafe election-safety",
        ),
        ("--commit-quorum 2", "unsafe leader-completeness"),
        (
            "term-rises-by-two vote-only-once --runs 3",
            "nothing-found null",
        ),
    ] {
        let (_, out, err) = flotilla(&format!("rules --json {arguments}"), "");
        assert_eq!(verdict(&out), expected, "{arguments}: {err}");
    }
}

#[test]
fn written_run_is_told_with_the_same_sentences() {
    let (_, scenario, judged) = flotilla("rules forget-vote --out -", "");
    let (status, told, _) = flotilla("run --why -", &scenario);
    assert_eq!(status, Some(0), "{told}");
    for sentence in [
        "S2 restarts in term 1, without a vote.",
        "Election Safety is violated. S3 became leader of term 1",
        "S2 restarts in term 1, with its vote for S1.",
    ] {
        assert!(
            judged.contains(sentence) && told.contains(sentence),
            "{sentence}\n{judged}\n{told}"
        );
    }
}

#[test]
fn failed_check_is_told_apart_from_harm() {
    let (_, told, _) = flotilla(
        "run --why examples/wrong-rules/vote-cleared-same-term.toml",
        "",
    );
    assert!(
        told.contains("This run violates no property of Figure 3."),
        "{told}"
    );
    assert!(
        told.contains("vote-cleared-same-term is harmless."),
        "{told}"
    );
}

#[test]
fn refuses_rules_that_do_not_go_together() {
    for (arguments, expected) in [
        ("forget-vot", "did you mean \"forget-vote\"?"),
        ("elect-3-commit-2-of-4 --nodes 5", "not by both"),
        (
            "vote-last-term-only vote-log-length-only",
            "change the same clause",
        ),
        ("--vote-quorum 6", "must have 1 to 5 servers"),
        ("--nodes 9 --vote-quorum 5", "3 to 7 servers"),
        ("switch-config-directly --vote-quorum 4", "fixed members"),
    ] {
        let (status, _, err) = flotilla(&format!("rules {arguments}"), "");
        assert_eq!(status, Some(2), "{arguments}");
        assert!(err.contains(expected), "{arguments}: {err}");
    }
}

#[test]
fn entry_on_a_majority_may_be_lost_if_a_commit_needs_all() {
    let file = r#"
        title = "A commit needs all servers"
        nodes = 3
        raft = { no_op = false, mutant = ["vote-without-log-check", "commit-needs-all"] }
        step = [
            { at = "1ms", timeout = "S1" },
            { at = "100ms", isolate = "S3" },
            { put = { key = "x", value = "1", node = "S1" } },
            { at = "160ms", crash = "S1" },
            { heal = true },
            { timeout = "S3" },
            { at = "220ms", expect = { leader = "S3", safe = true } },
        ]"#;
    let (_, out, err) = flotilla("run -", file);
    assert!(
        !out.contains("leader-completeness") && err.is_empty(),
        "{out}{err}"
    );
}

#[test]
fn explanation_names_the_cause() {
    let after_election = |steps: &str| {
        format!("title = 't'\nnodes = 3\nuntil = '1s'\nstep = [{{ timeout = 'S1' }}, {steps}]")
    };
    let transfer = "{ at = '900ms', isolate = 'S3' }, { transfer = 'S3' }, { put = { key = 'x', value = '1' } }";
    let removal = "{ at = '200ms', crash = 'S2' }, { remove = 'S2' }, { at = '500ms', crash = 'S1' }, { restart = 'S2' }";
    let repeated_vote = include_str!("../../examples/wrong-rules/count-duplicate-votes.toml");
    for (file, expected) in [
        (
            after_election(transfer),
            "S1 is transferring leadership to S3",
        ),
        (after_election(removal), "S2 is up, but was removed"),
        (
            repeated_vote.to_owned(),
            "(S1 and S2), and needed 3. A changed rule let S1 count the vote of S2 more than once.",
        ),
    ] {
        let (_, told, err) = flotilla("run --why -", &file);
        assert!(told.contains(expected), "{told}{err}");
    }
}
