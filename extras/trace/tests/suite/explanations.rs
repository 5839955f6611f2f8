//! Explanations and marks claim nothing that a trace does not show.

use flotilla_explain::facts::marks;
use flotilla_explain::state::{EntryStatus, Explanation, Subject, Uncommitted};
use flotilla_explain::{Explained, Run};
use flotilla_raft::LogIndex;
use flotilla_simulator::scenario::Advance;
use flotilla_text::i18n::Lang;
use flotilla_trace::{self as trace, Recorder};
use test_support::{at_millis, file, s};

#[test]
fn claims_nothing_unseen_about_trace() {
    let mut run = Run::of(file("figure_8"));
    let mut text = String::new();
    let mut recorder = Recorder::begin(run.world(), &mut text);
    let end = run.scenario().until;
    while run.advance(end) != Advance::Idle {
        recorder.record(run.world(), &mut text);
    }
    let trace = trace::parse(&text).unwrap_or_else(|errors| panic!("{errors:?}"));
    let mut seen = Run::of_trace(&trace);
    let is_unseen = |answer: &Explanation| {
        matches!(answer, Explanation::Entry(why)
            if matches!(why.state, EntryStatus::Waits { what: Uncommitted::Unseen { .. }, .. }))
    };
    let entry = |node| Subject::Entry {
        node,
        index: LogIndex(2),
    };
    let sentence = loop {
        if seen
            .why(entry(s(1)))
            .is_some_and(|why| is_unseen(&why.answer))
        {
            break seen.answer(entry(s(1))).say(Lang::English);
        }
        assert_ne!(seen.advance(at_millis(60_000)), Advance::Idle);
    };
    assert!(sentence.ends_with("has counted (§5.3)."), "{sentence}");
    while seen.advance(at_millis(60_000)) != Advance::Idle {
        for server in seen.world().servers() {
            let node = server.id();
            for subject in [
                Subject::Leader,
                Subject::Node(node),
                entry(node),
                Subject::Vote {
                    candidate: s(1),
                    voter: s(2),
                },
            ] {
                assert!(seen.why(subject).is_some());
            }
        }
        for flight in seen.world().flights() {
            assert!(seen.why(Subject::Message(flight.id())).is_some());
        }
    }
}

#[test]
fn recorded_candidate_gets_no_count_of_votes() {
    let log = r#"
        {"name": "State", "nid": 1, "role": "Candidate", "term": 1, "vote": 1}
        {"name": "State", "nid": 2, "role": "Follower", "term": 1, "vote": 1}
    "#;
    let mut run = Run::of_trace(&trace::parse(log).unwrap());
    run.run_to_end();

    assert_eq!(
        run.answer(Subject::Node(s(1))).say(Lang::English),
        "S1 is a candidate in term 1. The trace does not show which votes it has counted (§5.2)."
    );
}

#[test]
fn recorded_commit_names_no_counted_copies() {
    let log = r#"
        {"name": "State", "nid": 1, "role": "Leader", "term": 1, "vote": 1, "commit": 0, "log": [1]}
        {"name": "State", "nid": 2, "role": "Follower", "term": 1, "vote": 1, "commit": 0, "log": [1]}
        {"name": "State", "nid": 1, "role": "Leader", "term": 1, "vote": 1, "commit": 1, "log": [1]}
    "#;
    let mut run = Run::of_trace(&trace::parse(log).unwrap());
    run.run_to_end();

    let entry = Subject::Entry {
        node: s(1),
        index: LogIndex(1),
    };
    let said = run.answer(entry).say(Lang::English);
    assert!(
        said.ends_with("over the entry at 0.000 s (§5.4.2)."),
        "{said}"
    );
}

#[test]
fn recorded_run_has_no_marks_for_unknown_facts() {
    let state = |id: u8, role: &str, term: u8, terms: &str| {
        format!(
            r#"{{"name": "State", "nid": {id}, "role": "{role}", "term": {term}, "log": {{"from": 1, "terms": [{terms}]}}}}"#
        )
    };
    let lines = [
        state(1, "Leader", 1, ""),
        state(2, "Leader", 2, "2"),
        state(3, "Follower", 2, "2"),
    ];
    let mut run = Run::of_trace(&trace::parse(&lines.join("\n")).unwrap());
    run.run_to(at_millis(1_000));
    let world = run.world();
    let [outdated, leader, _] = world.servers() else {
        panic!("the trace has three servers");
    };
    assert!(marks::is_stranded(world, outdated));
    assert!(!marks::is_stranded(world, leader));
    assert!(marks::counted(world, leader).is_none());
}
