//! A violation is certain only if every reading of the lines shows it.

use flotilla_trace::Assumption;

use super::*;

fn after_commit_text(rows: &str) -> String {
    log(&format!("{START}{COMMIT}\n{rows}"))
}

fn with_numbered_roles(text: &str) -> String {
    text.replace("follower", "0")
        .replace("candidate", "1")
        .replace("leader", "2")
}

#[test]
fn time_between_lines_changes_no_verdict() {
    let text = after_commit_text(
        "State 1 follower 1 0 1 [1]\nState 1 follower 1 0 1 []\nState 1 follower 1 0 1 [1]",
    );
    for step in [0.01, 0.9, 1.1, 900.0] {
        let starts = [
            "10 cause: S2 removes",
            "10 possible",
            "10 possible",
            "10 warning",
        ];
        let said = reports(
            &timed(&text, step),
            CheckOutcome::PossibleViolation,
            &starts,
        );
        assert!(said[1].contains("only if line 10 shows a finished update"));
        assert!(played(&read(&text).runs[0]).is_ok());
    }
}

#[test]
fn certain_violation_stays_beside_a_possible_one() {
    let verdict = after_commit(
        "State 1 follower 1 0 0 []\nState 1 follower 1 0 0 [1]\nState 2 leader 2 2 0 []",
    );
    assert_eq!(possible(&verdict), [("commit-stability", 9)]);
    assert_eq!(breaches(&verdict), [("leader-completeness", 11)]);
}

#[test]
fn violation_from_a_skipped_line_is_possible() {
    // Server 1 stores entry 2 in a line that seems to be in the middle of an update.
    let verdict = after_commit(
        "State 0 leader 1 0 1 [1,1,1]\nState 1 follower 1 0 3 [1,1]
        State 0 leader 1 0 2 [1,1,1]\nState 1 follower 1 0 3 [1,1,1]",
    );
    assert_eq!(breaches(&verdict), []);
    assert_eq!(
        possible(&verdict),
        [("commit-stability", 11), ("order", 10)]
    );
    assert_eq!(verdict.possible[0].assumption, Assumption::Unfinished(10));
}

#[test]
fn guessed_roles_give_no_certain_violation() {
    let rows = "State 0 candidate 1 0 0 []\nState 1 follower 1 0 0 []\nState 0 leader 1 0 0 []
        State 2 candidate 1 2 0 []\nState 2 leader 1 2 0 []";
    let text = with_numbered_roles(&log(&format!("{START}\n{rows}")));
    let guessed = verdict(&text);
    assert_eq!(breaches(&guessed), []);
    assert_eq!(possible(&guessed), [("election-safety", 8)]);
    assert_eq!(guessed.possible[0].assumption, Assumption::Roles);
    // Only a leader makes an entry.
    let proven = text + &log("State 0 2 1 0 0 [1]");
    assert_eq!(breaches(&verdict(&proven)), [("election-safety", 8)]);
}

#[test]
fn bug_does_not_hide_the_roles() {
    // The votes are not printed, and the leader campaigns again.
    let rows = "State 0 candidate 1 0 0 []\nState 1 follower 1 -1 0 []\nState 0 leader 1 0 0 []
        State 1 candidate 1 0 0 []\nState 0 candidate 2 0 0 []";
    let text = log(&format!("{START}\n{rows}"));
    let events = |text: &str| read(text).runs[0].recording().events.clone();
    assert_eq!(events(&with_numbered_roles(&text)), events(&text));
}

#[test]
fn followers_that_print_only_commits_lack_a_call() {
    let rows = "State 0 candidate 1 0 0 []\nState 1 follower 1 0 0 []
        State 0 leader 1 0 1 [1]\nState 1 follower 1 0 1 [1]";
    let text = log(&format!("{START}\n{rows}"));
    let said = reports(&text, CheckOutcome::PossibleViolation, &["6 possible"]);
    assert!(said[0].contains("a call is probably missing"), "{said:?}");
    let stores = text + &log("State 2 follower 1 0 0 [1]");
    assert_eq!(breaches(&verdict(&stores)), [("commit-stability", 6)]);
}

#[test]
fn candidate_has_voted_for_nobody_else() {
    let rows = "State 0 candidate 1 0 0 []\nState 1 follower 1 0 0 []\nState 1 candidate 2 0 0 []
        State 0 candidate 2 0 0 []\nState 1 candidate 2 1 0 []\nState 0 leader 2 0 0 []";
    let warning = "9 warning: S1 becomes the leader of term 2, but only one server";
    reports(
        &log(&format!("{START}\n{rows}")),
        CheckOutcome::Warning,
        &[warning],
    );
}

#[test]
fn real_entry_of_term_0_is_no_placeholder() {
    let rows = r#"InitState 0 follower 0 -1 1 {"from":1,"terms":[0]}
        InitState 1 follower 0 -1 1 {"from":1,"terms":[0]}
        State 1 follower 1 0 1 {"from":1,"terms":[0]}
        State 0 leader 1 0 1 {"from":1,"terms":[0,1,1]}
        State 1 follower 1 0 1 {"from":1,"terms":[0,1,1]}
        State 0 leader 1 0 3 {"from":1,"terms":[0,1,1]}
        State 1 follower 1 0 3 {"from":3,"before":1,"terms":[1]}"#;
    reports(&log(rows), CheckOutcome::Ok, &[]);
}

#[test]
fn real_truncation_is_not_skipped() {
    let rows = "State 0 leader 1 0 0 [1,1,1]\nState 1 follower 1 0 0 [1]
        State 1 follower 1 0 0 []\nState 1 follower 1 0 0 [1]
        State 1 candidate 2 1 0 [1]\nState 2 follower 2 1 0 []\nState 1 leader 2 1 0 [1,2]
        State 0 follower 2 -1 0 [1,2]\nState 1 leader 2 1 2 [1,2]\nState 0 follower 2 -1 2 [1,2]
        State 1 leader 2 1 2 [1,2,2]\nState 0 follower 2 -1 2 [1,2,2]";
    let text = log(&format!("{START}\nState 1 follower 1 0 0 []\n{rows}"));
    reports(
        &text,
        CheckOutcome::Warning,
        &["7 warning: S2 removes its entries from index 1 on"],
    );
}

#[test]
fn words_in_another_order_may_be_another_command() {
    let outcome = |one: &str, other: &str| {
        let text = log(&format!("{START}{COMMIT}")).replacen("x=3", one, 1);
        let text = text.replacen("x=3", other, 1).replacen("x=3", one, 1);
        (report(&text).0, possible(&verdict(&text)))
    };

    for (one, other) in [
        ("transfer alice bob", "transfer bob alice"),
        ("{from: alice, to: bob}", "{from: bob, to: alice}"),
        ("{args: [a, b, c]}", "{args: [a, c, b]}"),
    ] {
        let expected = (CheckOutcome::PossibleViolation, vec![("log-matching", 7)]);
        assert_eq!(outcome(one, other), expected, "{one}");
    }
    for (one, other) in [
        ("{from: alice, to: bob}", "{to: bob, from: alice}"),
        ("put x 1", "put x=1"),
    ] {
        assert_eq!(
            outcome(one, other),
            (CheckOutcome::Warning, vec![]),
            "{one}"
        );
    }
}
