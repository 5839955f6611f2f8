//! Logs without the result of a test that end in a stall of the whole cluster, and logs that only look so.

use super::*;

/// Repeats the rows once a second. `#` counts from 2.
fn repeated(rows: &str) -> String {
    let round = |number: u8| format!("wait 1000\n{}\n", rows.replace('#', &number.to_string()));
    (2..14).map(round).collect()
}

fn from_start(rows: &str) -> String {
    timed(&log(&format!("{START}\n{}", rows.trim())), 1.0)
}

/// Server 0 leads term 1, and all servers have committed entry 1.
fn from_commit(rows: &str) -> String {
    from_start(&format!(
        "{COMMIT}\nState 1 follower 1 0 1 [1]\nState 2 follower 1 0 1 [1]\n{rows}"
    ))
}

fn without(field: &str, text: &str) -> String {
    text.replace(&format!("\"{field}\":"), "\"other\":")
}

/// The only finding. It is a warning, and a passed test takes it away.
#[track_caller]
fn warning(text: &str, words: &str) -> String {
    let said = reports(text, CheckOutcome::Warning, &[""]).remove(0);
    assert!(
        said.contains(" warning: ") && said.contains(words),
        "{said}"
    );
    is_ok(&format!("{text}--- PASS: TestA (13.00s)"));
    said
}

#[track_caller]
fn is_ok(text: &str) {
    reports(text, CheckOutcome::Ok, &[]);
}

#[test]
fn elections_fail_after_a_leader() {
    let text = from_commit(&repeated(
        "State 1 candidate # 1 1 [1]\nState 2 candidate # 2 1 [1]",
    ));
    let said = warning(&text, "no leader for 11 s");
    assert!(!said.contains("may have been down"), "{said}");
    warning(&without("ts", &text), "12 terms have had no leader");
}

#[test]
fn nobody_starts_an_election() {
    let text = from_start(&repeated(
        "State 0 follower 0 -1 0 []\nState 1 follower 0 -1 0 []",
    ));
    warning(&text, "have started no election");
    is_ok(&without("ts", &text));
    is_ok(&without("role", &text));
}

#[test]
fn candidate_that_goes_on_printing_is_still_a_candidate() {
    let candidates = "State 0 candidate 1 0 0 []\nState 1 candidate 1 1 0 []";
    let requests = repeated(
        r#"{"name":"Send","nid":0,"msg":{"type":"RequestVote","from":0,"to":2,"term":1}}
        {"name":"Send","nid":1,"msg":{"type":"RequestVote","from":1,"to":2,"term":1}}"#,
    );
    for rows in [
        requests,
        repeated(r#"{"name":"State","nid":0,"term":1,"commit":0}"#),
    ] {
        let text = from_start(&format!("{candidates}\n{rows}"));
        warning(&text, "no leader for 12 s");
        is_ok(&without("role", &text));
    }
}

#[test]
fn pre_vote_never_ends() {
    let asking = "State 1 precandidate 1 0 1 [1]\nState 2 precandidate 1 0 1 [1]";
    let refused = format!("{asking}\n{}", asking.replace("precandidate", "follower"));
    for rows in [asking, &refused] {
        warning(
            &from_commit(&repeated(rows)),
            "not got past PreVote: S2, S3",
        );
    }
}

#[test]
fn nobody_commits_an_entry() {
    let stored = from_commit(&repeated(
        "State 0 leader 1 0 1 [1,1]\nState 1 follower 1 0 1 [1,1]",
    ));
    warning(&stored, "S1 has not committed entry 2 for 11 s");
    is_ok(&without("commit", &stored));

    let failed = without("commit", &stored) + "FAILED: x";
    assert!(!report(&failed).1.concat().contains("commit"));

    let unsent = from_commit(&repeated(
        "State 0 leader 1 0 1 [1,1]\nState 1 follower 1 0 1 [1]",
    ));
    warning(&unsent, "No entry has been committed for 11 s");
}

#[test]
fn leaders_never_last() {
    let election =
        "State 0 candidate # 0 1 [1]\nState 1 follower # 0 1 [1]\nState 0 leader # 0 1 [1]";
    let rows = repeated(election);
    warning(&from_commit(&rows), "The leader keeps changing");
    is_ok(&from_commit(&format!(
        "{rows}wait 9000\nState 0 leader 13 0 1 [1]"
    )));

    let waiting = format!(
        "State 0 leader 1 0 1 [1,1]\nState 1 follower 1 0 1 [1,1]\n{}",
        rows.replace("[1]", "[1,1]")
    );
    warning(&from_commit(&waiting), "stopped committing");
}

#[test]
fn warning_says_that_a_majority_may_have_been_down() {
    let alone = repeated("State 2 candidate # 2 1 [1]");
    let crashes = "{\"name\":\"Crash\",\"nid\":0}\n{\"name\":\"Crash\",\"nid\":1}\n";
    for rows in [
        format!("{crashes}{alone}"),
        alone,
        repeated("State 0 leader 1 0 1 [1,1]"),
    ] {
        let said = warning(&from_commit(&rows), "A majority may have been down");
        let (headline, _) = said.split_once(". ").expect("it has several sentences");
        assert!(headline.contains("fell silent"), "{said}");
    }
}

#[test]
fn one_stuck_follower_is_no_stall() {
    let isolated = repeated("State 2 candidate # 2 1 [1]\nState 0 leader 1 0 1 [1]");
    is_ok(&from_commit(&isolated));
    is_ok(&from_commit(&format!(
        "{isolated}State 0 follower 13 -1 1 [1]"
    )));

    let lagging = repeated("State 2 follower 1 0 1 [1]");
    is_ok(&from_commit(&format!(
        "State 0 leader 1 0 1 [1,1]\nState 1 follower 1 0 1 [1,1]\n{lagging}"
    )));
}

#[test]
fn healthy_log_may_end_at_any_line() {
    let text = from_commit(
        "wait 60000
        State 0 leader 1 0 1 [1,1]
        State 1 candidate 2 1 1 [1]
        State 2 follower 2 1 1 [1]
        State 1 leader 2 1 1 [1,2]
        State 2 follower 2 1 1 [1,2]
        State 1 leader 2 1 2 [1,2]
        {\"name\":\"Crash\",\"nid\":1}
        wait 5000
        {\"name\":\"Crash\",\"nid\":2}",
    );
    for (end, _) in text.match_indices('\n') {
        assert_eq!(verdict(&text[..end]).stalls, [], "{}", &text[..end]);
    }
}

#[test]
fn summary_gives_the_age_of_a_silent_leader() {
    let text = from_commit(&repeated("State 1 follower 1 0 1 [1]"));
    let summary = read(&text).runs[0].say_summary(Lang::English);
    assert!(
        summary.contains("its last line is 12 s before the end"),
        "{summary}"
    );
}
