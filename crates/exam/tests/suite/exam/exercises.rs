//! Exercises, their marking, and the choice of the next one.

use flotilla_exam::{
    Answers, Claim, Exercise, ExerciseId, ExerciseSubject, Fate, Kind, LEVELS, Marks, Practice,
    Request, history_for,
};
use flotilla_raft::{LogIndex, NodeId, Term};
use flotilla_text::i18n::Lang;

use super::read;

fn exercises(kind: Kind) -> impl Iterator<Item = Exercise> {
    let ids = (1..=LEVELS)
        .flat_map(move |level| (0..12).map(move |seed| ExerciseId { kind, level, seed }));
    ids.map(Exercise::new)
}

/// Returns marks that are all wrong, and their number.
fn opposite(exercise: &Exercise) -> (Marks, usize) {
    let logs = &exercise.logs;
    match exercise.solution() {
        Marks::Servers(right) => (
            Marks::Servers(logs.servers().difference(right)),
            logs.all().len(),
        ),
        Marks::Entries(right) => {
            let all = Answers::of(logs).entries;
            let wrong = all
                .iter()
                .map(|it| it.entry)
                .filter(|it| !right.contains(it));
            (Marks::Entries(wrong.collect()), all.len())
        }
        Marks::Possible(right) => (Marks::Possible(!right), 1),
        Marks::Reply { success, log } => {
            let success = !success;
            let log = [log, vec![Term(1)]].concat();
            (Marks::Reply { success, log }, 2)
        }
    }
}

#[test]
fn each_wrong_mark_gets_a_reason() {
    for exercise in Kind::ALL.into_iter().flat_map(exercises) {
        assert_eq!(exercise.id.to_string().parse(), Ok(exercise.id));
        assert_eq!(exercise.check(&exercise.solution(), Lang::English), []);
        let (marks, count) = opposite(&exercise);
        let mistakes = exercise.check(&marks, Lang::English);
        assert_eq!(mistakes.len(), count, "{}", exercise.id);
        for claim in mistakes.iter().filter_map(|mistake| mistake.claim) {
            assert!(
                history_for(&exercise.logs, claim).is_some(),
                "{}",
                exercise.id
            );
        }
        let is_possible = history_for(&exercise.logs, Claim::Occurs).is_some();
        assert!(is_possible || exercise.solution() == Marks::Possible(false));
    }
}

#[test]
fn exercises_aim_at_traps() {
    let longest_loses = |exercise: &Exercise| {
        let (logs, winners) = (&exercise.logs, Answers::of(&exercise.logs).electable());
        let longest = logs.all().iter().map(Vec::len).max();
        winners.iter().all(|id| Some(logs.log(id).len()) < longest)
    };
    assert!(exercises(Kind::Electable).filter(longest_loses).count() >= 6);
    let majority_is_unsafe = |exercise: &Exercise| {
        let mut entries = Answers::of(&exercise.logs).entries.into_iter();
        entries.any(|it| it.fate != Fate::Safe && it.holders.len() >= exercise.logs.majority())
    };
    assert!(exercises(Kind::Safe).filter(majority_is_unsafe).count() >= 12);
    let possible = exercises(Kind::Possible).filter(|it| it.solution() == Marks::Possible(true));
    assert!((10..=26).contains(&possible.count()));
}

#[test]
fn follower_obeys_figure_2() {
    let terms = |terms: &[u64]| Vec::from_iter(terms.iter().copied().map(Term));
    for (follower_term, previous, entries, success, log, reason) in [
        (
            5,
            (1, 1),
            &[3][..],
            false,
            &[1, 2, 2][..],
            "a rejection changes no entry",
        ),
        (
            4,
            (4, 4),
            &[],
            false,
            &[1, 2, 2],
            "a rejection changes no entry",
        ),
        (
            4,
            (2, 3),
            &[4],
            false,
            &[1, 2, 2],
            "a rejection changes no entry",
        ),
        (
            2,
            (1, 1),
            &[3],
            true,
            &[1, 3],
            "deletes the first entry that conflicts",
        ),
        (4, (1, 1), &[], true, &[1, 2, 2], "only after a conflict"),
    ] {
        let exercise = Exercise {
            id: "append-1-0".parse().expect("it is an id"),
            logs: read("1 3 4 4 / 1 2 2 / 1"),
            request: Some(Request {
                leader: NodeId::from_index(0),
                follower: NodeId::from_index(1),
                term: Term(4),
                follower_term: Term(follower_term),
                prev_log_index: LogIndex(previous.0),
                prev_log_term: Term(previous.1),
                entries: terms(entries),
            }),
        };
        assert_eq!(
            exercise.solution(),
            Marks::Reply {
                success,
                log: terms(log)
            }
        );
        let mistakes = exercise.check(
            &Marks::Reply {
                success,
                log: Vec::new(),
            },
            Lang::English,
        );
        assert_eq!(mistakes[0].subject, ExerciseSubject::Log);
        assert!(mistakes[0].reason.contains(reason), "{mistakes:?}");
    }
}

#[test]
fn practice_follows_results() {
    let mut practice = Practice::default();
    assert!((0..20).all(|seed| practice.next(seed).level == 1));
    for _ in 0..4 {
        practice.record(Kind::Electable, true);
        practice.record(Kind::Safe, false);
    }
    let ids = Vec::from_iter((0..200).map(|seed| practice.next(seed)));
    let of = |kind| ids.iter().filter(move |id| id.kind == kind);
    assert!(of(Kind::Safe).count() > 3 * of(Kind::Electable).count());
    assert!(of(Kind::Safe).all(|id| id.level == 1));
    assert_eq!(of(Kind::Electable).map(|id| id.level).min(), Some(LEVELS));
}

#[test]
fn stored_practice_keeps_its_levels_when_kinds_change() {
    let stored = |numbers: &str| {
        let text = format!(r#"{{"points":{numbers},"misses":[]}}"#);
        serde_json::from_str::<Practice>(&text).expect("it is a practice")
    };
    let mut practice = Practice::default();
    for kind in [Kind::Electable, Kind::Safe, Kind::Safe] {
        practice.record(kind, true);
    }
    assert_eq!(stored("[1,2]"), practice);
    assert_eq!(stored("[1,2,0,0,0,0,0,0,0,5]"), practice);
    let text = serde_json::to_string(&practice).expect("it has only numbers");
    assert!(text.starts_with(r#"{"points":[1,2,0,0"#), "{text}");
}

#[test]
fn merged_practice_keeps_a_kind_with_only_misses() {
    let mut missed = Practice::default();
    missed.record(Kind::Safe, false);

    let mut merged = Practice::default();
    merged.merge(&missed, false);
    assert_eq!(merged, missed);
}
