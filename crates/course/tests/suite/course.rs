//! Checks the guide through the course: the recaps, the feedback, the pace, and the end of each "What if…".

use std::sync::Arc;

use flotilla_course::{
    COURSE, CardMoment, LessonSeries, PATH, Recaps, all_lessons, feedback, open, reached,
    replacement, solve,
};
use flotilla_explain::{Explained, Run};
use flotilla_raft::{LogIndex, Span};
use flotilla_simulator::scenario::lesson::Task;
use flotilla_simulator::scenario::{Expectation, Scenario, parse, verb_name};
use flotilla_simulator::sim::Server;
use flotilla_text::i18n::Lang;
use flotilla_timeline::Tempo;

pub fn file(path: &str) -> String {
    std::fs::read_to_string(format!(
        "{}/../../course/{path}.toml",
        env!("CARGO_MANIFEST_DIR")
    ))
    .expect(path)
}

pub fn lesson(id: &str) -> Arc<Scenario> {
    Arc::new(parse(&file(&format!("lessons/{id}"))).expect(id))
}

pub fn ids() -> impl Iterator<Item = &'static str> {
    COURSE.iter().copied().flatten().map(|lesson| lesson.id)
}

pub fn run_at(id: &str, card: &str, moment: CardMoment) -> Run {
    let scenario = lesson(id);
    let cards = &scenario.lesson.as_ref().expect(id).cards;
    let card = cards.iter().find(|other| other.id == card).expect(card);
    let scenario = scenario.of_card(card);
    moment.run(&scenario, scenario.seed, card).expect(id)
}

#[test]
fn recap_covers_every_lesson_and_marks_misses() {
    let recaps = Recaps::parse(&file("recaps")).expect("it is right");
    assert_eq!(LessonSeries::Path.lessons().len(), PATH.len());
    for series in LessonSeries::all().filter(|&series| series != LessonSeries::PROOF) {
        let lessons = Vec::from_iter(series.lessons().iter().map(|lesson| lesson.id));
        let missed = Vec::from_iter(lessons.iter().map(|&lesson| (lesson, "any")));
        let points = recaps.points(series, &missed);
        assert!(points.len() <= 10, "{series:?} does not fit on a sheet");
        let marked = points.iter().filter(|(_, is_missed)| *is_missed);
        assert_eq!(
            Vec::from_iter(marked.map(|(point, _)| &point.lesson)),
            lessons
        );
        for (point, _) in points {
            run_at(&point.lesson, &point.card, point.moment);
        }
    }
    let missed = [
        ("first-election", "when-done"),
        ("a-promise-with-an-end", "half-speed"),
    ];
    let mut points = recaps.points(LessonSeries::Topic(0), &missed);
    points.retain(|(_, is_missed)| *is_missed);
    assert_eq!(
        Vec::from_iter(points.iter().map(|(point, _)| &point.card)),
        ["when-done"]
    );
}

/// Each line of the file has a lesson and its cards.
#[test]
fn published_addresses_lead_to_a_card() {
    let exists = |address: &str| {
        let mut parts = address.split('/');
        let id = parts.next().expect("a lesson");
        let mut lessons = all_lessons();
        lessons.any(|lesson| lesson.id == id)
            && parts.next().is_none_or(|card| {
                let scenario = lesson(id);
                let cards = &scenario.lesson.as_ref().expect(id).cards;
                cards.iter().any(|other| other.id == card)
            })
    };
    for added in flotilla_course::ADDED_CARDS {
        let is_question = flotilla_course::ServerQuestion::with_key(added).is_some();
        assert!(is_question || exists(added), "{added} is no card");
    }
    for line in include_str!("../../../../tests/data/published-cards.txt").lines() {
        let (id, cards) = line.split_once(' ').expect("a lesson has cards");
        let cards = cards.split(' ').map(|card| format!("{id}/{card}"));
        for address in cards.chain([id.to_owned()]) {
            let now = replacement(&address).unwrap_or(&address);
            assert!(exists(now), "{address} leads nowhere");
            assert_eq!(now.contains('/'), address.contains('/'), "{address}");
            assert!(now == address || !exists(&address), "{address} is hidden");
        }
    }
}

#[test]
fn path_follows_figure_2() {
    for (id, _) in PATH {
        let scenario = lesson(id);
        let raft = &scenario.config.raft;
        let extras = [
            raft.no_op,
            raft.fast_backup,
            raft.pre_vote,
            raft.check_quorum,
        ];
        assert_eq!(extras, [false; 4], "{id}");
        assert!(
            scenario.lesson.as_ref().expect(id).cards[0].is_caption,
            "{id}"
        );
    }
}

#[test]
fn figure_8_has_the_five_panels_of_the_paper() {
    for (card, logs) in [
        ("panel-a", "12 12 1 1 1"),
        ("panel-b", "12 12 1 1 13"),
        ("panel-c", "124 12 12 1 13"),
        ("panel-d", "13 13 13 13 13"),
        ("panel-e", "124 124 124 1 13"),
    ] {
        let run = run_at("on-a-majority-and-lost", card, CardMoment::Outcome);
        let terms = |server: &Server| {
            let terms = (1..).map_while(|index| server.log().term_at(LogIndex(index)));
            terms.map(|term| term.0.to_string()).collect::<String>()
        };
        let shown = Vec::from_iter(run.world().servers().iter().map(terms));
        assert_eq!(shown.join(" "), logs, "{card}");
    }
}

#[test]
fn path_uses_names_from_paper() {
    let lessons = PATH.map(|(id, _)| lesson(id).lesson.clone().expect(id));
    let phrases = lessons
        .iter()
        .flat_map(|lesson| &lesson.cards)
        .flat_map(|card| card.phrases());
    let text: String = phrases.map(|phrase| phrase.get(Lang::English)).collect();
    let names = "RequestVote AppendEntries currentTerm votedFor commitIndex nextIndex matchIndex lastLogIndex \
                 lastLogTerm prevLogIndex prevLogTerm leaderCommit";
    for name in names.split(' ') {
        assert!(text.contains(name), "{name}");
    }
}

/// A lesson, the steps of a wrong or unfinished attempt at its task, and a part of the reply one second later.
#[rustfmt::skip]
const ATTEMPTS: [(&str, &str, &str); 15] = [
    ("first-election", "{ unplug = 'follower' }", "A majority is still up"),
    ("longest-log", "{ timeout = 'S1' }", "Another server is the leader"),
    ("longest-log", "{ unplug = 'S3' }", "S1 cannot win yet"),
    ("split-vote", "{ timeout = 'all' }", "still no leader"),
    ("set-it-again", "{ unplug = 'S2' }", "No write has been applied twice"),
    ("two-data-centres", "{ unplug = 'S2' }", "No leader reaches a majority"),
    ("two-data-centres", "{ after = '15s', restart = 'S5' }", "given up"),
    ("the-deaf-leader", "{ unplug = 'S2' }", "S1 is still the leader"),
    ("read-what-you-wrote", "{ request = { put = 'x', value = '2' } }", "Every server has applied"),
    ("read-what-you-wrote", "{ request = { get = 'x' } }", "not stale"),
    ("set-it-again", "{ request = { put = 'x', value = '1' } }", "only once"),
    ("catching-up", "{ remove = 'S2' }", "still has no majority"),
    ("writes-hang", "{ isolate = ['S1', 'S2', 'S3'] }", "no leader"),
    ("the-last-write", "{ restart = 'S3' }", "A server without this entry"),
    ("prove-it", "{ unplug = 'S3' }", "has every committed entry"),
];

/// Takes the steps in the lesson's task, and waits for a second. `None` if the task does not allow them, or its goal is true.
fn reply_to(id: &str, steps: &str) -> Option<String> {
    // The attempt is read as the solution of a copy of the task.
    let text = file(&format!("lessons/{id}"));
    let task = text
        .split("[[lesson.card]]")
        .find(|card| card.contains("\ngoal = "))
        .expect(id);
    let own_scenario = task
        .find("[lesson.card.scenario]")
        .map_or("", |start| &task[start..]);
    let attempt =
        format!("id = 'attempt'\nask = '?'\ngoal = {{ safe = true }}\nsolution = [{steps}]");
    let scenario = Arc::new(
        parse(&format!(
            "{text}\n[[lesson.card]]\n{attempt}\n{own_scenario}"
        ))
        .ok()?,
    );
    let cards = &scenario.lesson.as_ref().expect(id).cards;
    let mut tasks = cards.iter().filter_map(|card| match &card.task {
        Task::Do { solution, .. } => Some((card, solution)),
        _ => None,
    });
    let ((card, _), (_, attempt)) = tasks.next().zip(tasks.next_back()).expect(id);
    let allowed = card.task.allowed_verbs();
    if !attempt
        .iter()
        .all(|step| allowed.allows(verb_name(&step.verb, &scenario.clients)))
    {
        return None;
    }
    let Task::Do { goal, .. } = &card.task else {
        unreachable!("it is a task");
    };
    let mut run = open(&scenario.of_card(card), 1, card).expect(id).run;
    assert_eq!(feedback(&run, card), None, "{id}");
    solve(&mut run, attempt).ok()?;
    let is_met = |run: &Run, within, lasts| {
        let condition = Expectation {
            within: Some(within),
            lasts,
            ..goal.clone()
        };
        reached(&mut run.clone(), &condition)
    };
    let is_solved = is_met(&run, Span::from_secs(2), goal.lasts);
    run.run_to(run.world().now() + Span::from_secs(1));
    let reply = feedback(&run, card).map_or("", |text| text.get(Lang::English));
    (!is_solved && !is_met(&run, Span::ZERO, None)).then(|| reply.to_owned())
}

fn lessons_with_task() -> impl Iterator<Item = &'static str> {
    ids().filter(|id| file(&format!("lessons/{id}")).contains("\ngoal = "))
}

#[test]
fn replies_fit_wrong_attempts() {
    for (id, steps, expected) in ATTEMPTS {
        let reply = reply_to(id, steps).unwrap_or_default();
        assert!(reply.contains(expected), "{id}, {steps}: {reply}");
    }
}

#[test]
fn every_task_answers_any_first_act() {
    let mut unanswered = Vec::new();
    for id in lessons_with_task() {
        for verb in ["unplug", "restart", "pause", "isolate", "timeout", "remove"] {
            for server in 1..=5 {
                let step = format!("{{ {verb} = 'S{server}' }}");
                if reply_to(id, &step).is_some_and(|reply| reply.is_empty()) {
                    unanswered.push(format!("{id}: {step}"));
                }
            }
        }
    }
    assert_eq!(unanswered, [""; 0]);
}

#[test]
fn what_if_ends_with_loss_of_entry() {
    for (id, card, index, was) in [
        ("longest-log", "best-log", 3, "committed"),
        (
            "on-a-majority-and-lost",
            "still-lost",
            2,
            "declared committed",
        ),
        (
            "an-old-heartbeat",
            "is-a-heartbeat-checked",
            2,
            "declared committed",
        ),
        (
            "a-wrong-guess",
            "the-guess-of-a-new-leader",
            5,
            "declared committed",
        ),
    ] {
        let line = run_at(id, card, CardMoment::WhatIf)
            .narration()
            .sentence
            .to_string();
        let loss = format!("overwrites entry {index}, although it was {was}");
        assert!(line.contains(&loss), "{id}: {line}");
        assert_eq!(
            run_at(id, card, CardMoment::Outcome).narration().erased,
            None
        );
    }
}

#[test]
fn first_write_is_slow_enough_to_follow() {
    let scenario = lesson("first-election");
    let cards = &scenario.lesson.as_ref().expect("a lesson").cards;
    let card = cards.iter().find(|card| card.id == "when-done");
    let card = card.expect("it is there");
    let run = open(&scenario, 1, card).expect("it opens").run;
    let end = run_at("first-election", &card.id, CardMoment::Outcome);
    let until = end.world().now();
    let seconds = Tempo::seconds(&run, until, 60.0) * Tempo::slowdown(&run, until);
    assert!((7.0..=9.0).contains(&seconds), "{seconds}");
}

#[test]
fn narration_counts_five_candidates() {
    let mut run = run_at("split-vote", "all-at-once", CardMoment::Opening);
    run.run_to(flotilla_raft::Time(200_001));
    let line = run.narration().sentence.to_string();
    assert!(line.starts_with("5 servers are candidates"), "{line}");
}

#[test]
fn writes_take_as_long_as_their_lesson_says() {
    for (lesson, card, millis) in [
        ("what-a-write-costs", "one-round-trip", 24),
        ("what-a-write-costs", "a-slow-follower", 24),
        ("what-a-write-costs", "a-distant-majority", 104),
        ("what-a-write-costs", "slow-disks", 52),
        ("what-a-write-costs", "nine-servers", 24),
        ("across-regions", "the-nearest-majority", 70),
        ("across-regions", "a-region-fails", 84),
        ("across-regions", "a-far-leader", 168),
    ] {
        let time = |moment| run_at(lesson, card, moment).world().now();
        assert_eq!(
            time(CardMoment::Outcome),
            time(CardMoment::Opening) + Span::from_millis(millis),
            "{card}"
        );
    }
}
