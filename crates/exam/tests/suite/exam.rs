//! Questions about logs: the known answers, and the logs of the real core.

mod exercises;
mod exhaustive;
mod repair;

use std::sync::Arc;

use flotilla_exam::{
    Answers, Claim, FIGURE_7, FIGURE_8, Fate, History, Logs, Possibility, fates, history_for,
};
use flotilla_explain::Run;
use flotilla_raft::{LogIndex, Span, Term, Time};
use flotilla_simulator::scenario::{parse, write};
use flotilla_text::i18n::Lang;
use flotilla_typed_logs::TypedLogs;
use itertools::join;

fn read(text: &str) -> Logs {
    let logs = TypedLogs::read(text);
    logs.unwrap_or_else(|error| panic!("{text:?}: {error:?}")).0
}

fn rank(log: &[Term]) -> (Option<Term>, usize) {
    (log.last().copied(), log.len())
}

/// Plays a history, and asserts that each step obeys the model.
fn replay(start: &[Vec<Term>], history: &History) -> Vec<Vec<Term>> {
    let mut logs = start.to_vec();
    let mut term = logs.iter().flatten().copied().max().unwrap_or_default();
    for step in history {
        assert!(step.term > term, "{history:?}");
        term = step.term;
        let leader = logs[step.leader.index()].clone();
        assert_eq!(step.voters.len(), logs.len() / 2 + 1);
        assert!(step.voters.contains(step.leader));
        for voter in step.voters.iter() {
            assert!(
                rank(&logs[voter.index()]) <= rank(&leader),
                "{start:?} {history:?}"
            );
        }
        let before = logs.clone();
        step.apply(&mut logs);
        for (follower, _) in &step.copies {
            let place = follower.index();
            assert!(
                !before[place].starts_with(&logs[place]),
                "{start:?} {history:?}"
            );
        }
    }
    logs
}

/// Asserts that each fate has its histories, and no others.
fn replay_fates(logs: &Logs) {
    for it in fates(logs) {
        for (claim, ends_with_entry, impossible) in [
            (Claim::Lost(it.entry), false, Fate::Safe),
            (Claim::Committed(it.entry), true, Fate::Doomed),
        ] {
            let history = history_for(logs, claim);
            assert_eq!(
                history.is_none(),
                it.fate == impossible,
                "{logs:?} {claim:?}"
            );
            if let Some(history) = history {
                let end = Logs::new(replay(logs.all(), &history));
                let expected = if ends_with_entry { end.all().len() } else { 0 };
                assert_eq!(end.holders(it.entry).len(), expected, "{logs:?} {claim:?}");
            }
        }
    }
}

fn entries(answers: &Answers, fate: Fate) -> String {
    let entries = answers.entries.iter().filter(|it| it.fate == fate);
    join(
        entries.map(|it| format!("{}.{}", it.entry.index, it.entry.term)),
        " ",
    )
}

#[test]
fn known_answers() {
    for (text, electable, safe, doomed) in [
        (FIGURE_8, "S1, S2, S3, S5", "1.1", ""),
        (
            "1 2 4 / 1 2 4 / 1 2 4 / 1 / 1 3",
            "S1, S2, S3",
            "1.1 2.2 3.4",
            "2.3",
        ),
        (
            FIGURE_7,
            "S1, S2, S4, S5",
            "1.1 2.1 3.1 4.4 5.4 6.5 7.5 8.6 9.6",
            "4.2 5.2 6.2 6.4 7.3 7.4 8.3 9.3 10.3 11.3",
        ),
        (
            "1 1 2 2 2 2 4 / 1 1 1 3 / 1 1 2 2 2 / 1 / 1 1 2 2 2 2",
            "S1, S2, S5",
            "1.1 2.1",
            "",
        ),
        ("3 / 3 3 4 / 3 3 5", "S2, S3", "1.3 2.3", ""),
        // Every electable server has entry 1 of term 1, but S1 can win after S3 is cut back.
        ("3 / 1 2 4 6 7 / 1 5 / 1 2 4 6 7 / 1", "S2, S3, S4", "", ""),
    ] {
        let logs = read(text);
        let answers = Answers::of(&logs);
        assert_eq!(answers.electable().to_string(), electable, "{text}");
        assert_eq!(entries(&answers, Fate::Safe), safe, "{text}");
        assert_eq!(entries(&answers, Fate::Doomed), doomed, "{text}");
        assert_eq!(answers.possibility.verdict(), Some(true), "{text}");
        replay_fates(&logs);
    }
}

#[test]
fn possibility_has_its_reason() {
    for (text, part) in [
        ("1 / 2 / 3", "term 3 was elected with an empty log"),
        ("1 / 2 / 3", "at most 1 of the 2 votes"),
        ("1 1 3 3 2", "decreases from 3 to 2 at index 5"),
        (
            "1 3 5 / 2 3",
            "both have entry 2 of term 3, but they differ at index 1",
        ),
        (
            "1 1 2 / 1 2 / 1",
            "the log of S2 shows that this leader created entry 2. S1 accepted",
        ),
        (
            "1 / 1 / 2 4 / 2 5 / 3",
            "in every possible history, at least 3",
        ),
        (
            "1 / 1 / 4",
            "can occur, but only if a leader of a later term",
        ),
    ] {
        let sentence = Possibility::of(&read(text)).say(Lang::English);
        assert!(sentence.contains(part), "{text}: {sentence}");
    }
}

#[test]
fn verdict_says_if_one_more_server_would_do() {
    for (text, would_do) in [
        ("Leader: 1 3\nFollower: 1 2", true),
        ("index 10 11\nS1: 1 3\nS2: 1 2", true),
        ("1 3 / 1 2 / 1 2 / 1 4", true),
        ("1 / 2 / 3", false),
        ("1 / 2 / 3 / 4", false),
        ("1 3 5 / 2 3", false),
    ] {
        let sentence = Possibility::of(&read(text)).say(Lang::English);
        assert!(sentence.contains("cannot occur"), "{text}: {sentence}");
        assert_eq!(sentence.contains("one more server"), would_do, "{text}");
    }
}

#[test]
fn groups_share_one_reason() {
    let groups = Answers::of(&read(FIGURE_7)).fate_groups();
    let sentences = Vec::from_iter(groups.iter().map(|group| group.say(Lang::English)));
    let beginnings = [
        "Entries 1 to 9 of S1 are safe.",
        "Entry 10 of term 6 is on 3 of 7 servers, and may still be lost. S2 can win and overwrite it.",
        "Entry 11 of term 6 is on 1 of 7",
        "Entries 11 to 12 of S5 are on 1 of 7",
        "Entries 4 to 11 of S7 can never be committed.",
        "Entries 6 to 7 of S6 can never be committed.",
    ];
    assert_eq!(sentences.len(), beginnings.len());
    for (sentence, beginning) in sentences.iter().zip(beginnings) {
        assert!(sentence.starts_with(beginning), "{sentence}");
    }
}

#[test]
fn real_logs_are_possible() {
    let text = include_str!("../../../../examples/scenarios/chaos.toml");
    let scenario = Arc::new(parse(text).expect("it is a scenario"));
    let mut forks = 0;
    for seed in 1..=20 {
        let mut run = Run::new(scenario.clone(), seed);
        let (mut now, mut before) = (Time::ZERO, None);
        while now < scenario.until {
            now = now + Span::from_millis(20);
            run.run_to(now);
            let terms = |server: &flotilla_simulator::sim::Server| {
                let entries = server.log().iter_from(LogIndex(1));
                entries.map(|(_, entry)| entry.term).collect()
            };
            let logs = Logs::new(run.world().servers().iter().map(terms).collect());
            if before.replace(logs.clone()).as_ref() == Some(&logs) {
                continue;
            }
            let history = history_for(&logs, Claim::Occurs)
                .unwrap_or_else(|| panic!("seed {seed}: {logs:?}"));
            assert_eq!(
                replay(&vec![Vec::new(); logs.all().len()], &history),
                logs.all()
            );
            let longest = logs
                .all()
                .iter()
                .max_by_key(|log| log.len())
                .expect("there are servers");
            forks += usize::from(logs.all().iter().any(|log| !longest.starts_with(log)));
        }
    }
    assert!(forks > 20, "only {forks} states have conflicting entries");
}

#[test]
fn terms_that_do_not_fit_are_saved() {
    let text =
        "title = \"Logs\"\nnode = [{ id = \"S1\", log = [1] }, { id = \"S2\", log = [1, 2] }]";
    let mut scenario = parse(text).expect("it is a scenario");
    assert_eq!(scenario.config.start[0].term, Term(2));
    scenario.config.start[0].term = Term(1);
    assert_eq!(
        parse(&write(&scenario)).expect("it is a scenario").config,
        scenario.config
    );
}
