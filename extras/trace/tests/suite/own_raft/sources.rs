//! A violation that rests on a state without a source is only a warning.

use super::*;

/// The line and the sentence of the warning that takes the place of a violation.
#[track_caller]
fn doubt(rows: &str) -> (u32, String) {
    let trace = &read(&log(rows)).runs[0];
    assert!(played(trace).is_ok(), "{rows}");
    let warning = judge(trace).warnings.swap_remove(0);
    (warning.line.line, warning.say(trace, Lang::English))
}

#[test]
fn state_set_by_hand_gives_warning() {
    for rows in [
        // A commit index without a leader.
        "State 0 candidate 1 0 5 []",
        // A leader that was no candidate.
        "State 0 leader 1 -1 1 [1]",
        // An entry of a term without a leader.
        "State 0 leader 3 0 2 [1,2]",
        // A disk with a term in which nobody was.
        "InitState 0 follower 5 1 0 []\nState 0 follower 4 1 0 []",
    ] {
        let (line, warning) = doubt(&format!("{START}\n{rows}"));
        assert_eq!(line, 4, "{rows}");
        assert!(warning.contains("set this state directly"), "{warning}");
    }
}

#[test]
fn contradictory_start_gives_warning() {
    let rows = "InitState 0 follower 2 -1 0 [1,2]\nInitState 1 follower 2 -1 0 [2,2]
        State 0 candidate 3 0 0 [1,2]";
    assert!(doubt(rows).1.contains("Log Matching"));
}

#[test]
fn violation_before_prepared_state_stays() {
    let verdict = after_commit("State 2 leader 2 2 0 []\nState 1 follower 9 -1 0 [1,7]");
    assert_eq!(breaches(&verdict), [("leader-completeness", 9)]);
}

#[test]
fn silent_leader_may_be_the_source() {
    let rows = "InitState 1 follower 0 -1 0 []\nState 1 follower 1 2 4 [1]";
    assert_eq!(breaches(&verdict(&log(rows))), [("order", 2)]);
}

#[test]
fn test_may_prepare_same_cluster_twice() {
    let once = "InitState 0 follower 8 -1 0 [1,4]\nInitState 1 follower 8 -1 0 [1]
        State 0 candidate 9 0 0 [1,4]\nState 1 follower 9 0 0 [1]\nState 0 leader 9 0 0 [1,4]\n";
    let runs = read(&log(&once.repeat(2))).runs;
    let starts_anew = runs.iter().map(Trace::starts_anew);
    assert_eq!(Vec::from_iter(starts_anew), [false, true]);
    assert!(runs.iter().all(|run| played(run).is_ok()));
}

#[test]
fn servers_that_never_catch_up_may_have_left() {
    let rows = format!("{START}\nInitState 3 follower 0 -1 0 []{COMMIT}");
    let (line, warning) = doubt(&rows);
    assert_eq!(line, 9);
    assert!(warning.contains("`conf`"), "{warning}");
    let catches_up = format!("{rows}\nState 2 follower 1 0 0 [1]");
    assert_eq!(
        breaches(&verdict(&log(&catches_up))),
        [("commit-stability", 9)]
    );
}
