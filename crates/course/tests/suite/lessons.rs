//! Checks the lessons of the course, and that faulty lessons are refused.

use std::path::PathBuf;
use std::sync::Arc;

use flotilla_course::{all_lessons, check, lesson_about, open, reseed};
use flotilla_explain::Run;
use flotilla_explain::wording::event_line;
use flotilla_raft::{RuleChange, Time};
use flotilla_simulator::check::Property;
use flotilla_simulator::scenario::lesson::{Phrase, Task};
use flotilla_simulator::scenario::{Scenario, Verb, parse, write};
use flotilla_simulator::sim::Server;
use flotilla_text::i18n::Lang;
use flotilla_timeline::share::{SharedRun, decode, encode};
use flotilla_timeline::{JourneyProgress, Timeline};
use test_support::{FOREVER, run, s, scenario, watch, wrong_rules};

fn folder() -> PathBuf {
    concat!(env!("CARGO_MANIFEST_DIR"), "/../../course/lessons").into()
}

fn lesson(id: &str) -> Scenario {
    let text = std::fs::read_to_string(folder().join(format!("{id}.toml"))).expect("it is there");
    parse(&text).unwrap_or_else(|errors| panic!("{id}: {errors:?}"))
}

/// The number of words in each language.
fn words(phrases: &[&Phrase]) -> [usize; Lang::ALL.len()] {
    Lang::ALL.map(|lang| {
        let texts = phrases
            .iter()
            .map(|phrase| phrase.get(lang).split_whitespace().count());
        texts.sum()
    })
}

#[test]
fn lessons_are_correct_and_short() {
    let mut files: Vec<_> = { std::fs::read_dir(folder()).expect("the folder is there") }
        .map(|entry| entry.expect("it can be listed").path())
        .map(|path| {
            path.file_stem()
                .expect("a name")
                .to_string_lossy()
                .into_owned()
        })
        .collect();

    let mut ids: Vec<_> = all_lessons().map(|volume| volume.id.to_owned()).collect();
    files.sort();
    ids.sort();
    assert_eq!(ids, files, "the course has every file of the folder once");

    let (mut questions, mut tasks) = (0, 0);
    for id in ids {
        let scenario = lesson(&id);
        let lesson = scenario.lesson.as_ref().expect("it has a lesson");
        let volume = all_lessons().find(|volume| volume.id == id);
        let cards = volume.map(|volume| volume.cards);
        assert_eq!((&lesson.id, Some(lesson.cards.len())), (&id, cards));
        let mut phrases = vec![&lesson.title, &lesson.chapter];
        for card in &lesson.cards {
            phrases.extend(card.phrases());
            let ask = match &card.task {
                Task::Look(_) | Task::Exercise { .. } => &Phrase::default(),
                Task::Step(step) => &step.claim,
                Task::Puzzle(puzzle) => &puzzle.ask,
                Task::Experiment { ask, .. } => ask,
                Task::Predict { ask, .. } => {
                    questions += 1;
                    ask
                }
                Task::Do { ask, .. } => {
                    tasks += 1;
                    ask
                }
            };
            let most = words(&[&card.text, ask]).into_iter().max();
            let limit = if card.is_caption { 26 } else { 70 };
            assert!(most <= Some(limit), "{id}/{} has {most:?} words", card.id);
        }
        for phrase in phrases {
            // The name of a server is the same in every language.
            let mut texts = phrase.0.iter().flatten();
            assert!(
                texts.all(|text| &**text == phrase.get(Lang::English)),
                "{id}: translations belong in locales"
            );
        }
        let first = *lesson.seeds.start();
        let seeds = first..=(first + 9).min(*lesson.seeds.end());
        assert_eq!(check(&scenario, seeds), [], "{id}");
    }
    assert!(
        questions >= 40 && tasks >= 12,
        "{questions} questions, {tasks} tasks"
    );
}

#[test]
fn every_wrong_rule_and_property_has_lesson() {
    let rules = wrong_rules().map(RuleChange::name);
    let topics = rules.chain(Property::ALL.iter().map(|property| property.name()));
    let without: Vec<_> = topics
        .filter(|topic| lesson_about(topic).is_none())
        .collect();
    assert!(without.is_empty(), "{without:?}");
}

#[test]
fn wrong_lesson_reports_line_and_seed() {
    let wrong = |card: &str| {
        let text = format!(
            "title = \"t\"\n[lesson]\nid = \"t\"\n[[lesson.card]]\nid = \"c\"\nask = \"Who leads?\"\n{card}\n"
        );
        let scenario = parse(&text).unwrap_or_else(|errors| panic!("{text}\n{errors:?}"));
        let failures = check(&scenario, 1..=3).into_iter();
        let told = failures.map(|failure| format!("{}: {}", failure.line, failure.message));
        told.collect::<Vec<_>>().join("\n")
    };
    let answers = |one: &str, other: &str| {
        wrong(&format!(
            "answer = [\n{{ text = \"a\", holds = {{ {one} }} }},\n{{ text = \"b\", holds = {{ {other} }} }}]"
        ))
    };
    for (told, expected) in [
        (
            answers("leader = \"none\"", "leader = \"some\""),
            "8: card `c`, seed 1: this answer is already true when the question is asked, so there is nothing to predict",
        ),
        (
            answers("leader = \"some\"", "term = { S1 = 1 }"),
            "9: card `c`, seed 1: both this answer and answer 1 are right; make their `holds` exclude each other",
        ),
        (
            answers("term = { S1 = 90 }", "value = { S1 = { x = \"1\" } }"),
            "4: card `c`, seed 1: no answer is right; check the `holds` of each answer",
        ),
        (
            wrong("goal = { leader = \"some\" }\nsolution = [{ crash = \"S1\" }]"),
            "4: card `c`, seed 1: the goal is reached even if the reader does nothing",
        ),
        (
            wrong("goal = { can_commit = true, for = \"3s\" }"),
            "4: card `c`, seed 1: the goal is reached even if the reader does nothing",
        ),
        (
            wrong("goal = { value = { all = { x = \"1\" } } }\nsolution = [{ restart = \"S1\" }]"),
            "4: card `c`, seed 1: step 1 of the solution fails: S1 is already up.",
        ),
        (
            wrong(
                "goal = { roles = { S1 = \"down\" } }\nforbid = [\"crash\"]\nsolution = [\n{ crash = \"S1\" }]",
            ),
            "10: card `c`, seed 1: the solution uses `crash`, which the task does not allow",
        ),
    ] {
        assert_eq!(told, expected);
    }
}

#[test]
fn seed_shuffles_server_names() {
    let scenario = lesson("make-it-vanish");
    let titles = (1..20).map(|seed| {
        let dealt = reseed(&scenario, seed);
        assert_eq!(reseed(&scenario, seed), dealt);
        let lesson = dealt.lesson.expect("it is still a lesson");
        lesson.cards[0].text.get(Lang::English).to_owned()
    });
    let texts: std::collections::BTreeSet<_> = titles.collect();
    assert!(texts.len() > 3, "{texts:?}");
}

#[test]
fn event_log_names_deletions_by_wrong_rule() {
    let mut said = Vec::new();
    let mut run = Run::new(lesson("an-old-heartbeat").into(), 1);
    watch(&mut run, FOREVER, |world| {
        let told = world.happenings().iter();
        said.extend(
            told.filter_map(|happening| Some(event_line(happening, world)?.text(Lang::English))),
        );
    });
    let deleted = said.iter().filter(|line| line.contains(" deletes "));
    let deleted: Vec<_> = deleted.collect();
    assert_eq!(
        deleted[0],
        "S2 deletes the entries after index 1 from its log."
    );
    assert_eq!(deleted.len(), 4, "each follower, once");
}

/// A task, a later step of the lesson's author, and a card that shows the effect of that step.
const LATER_STEP: &str = r#"title = "A step after the task"
[[step]]
at = "5s"
pause = "S5"
[lesson]
id = "later-step"
[[lesson.card]]
id = "write"
at = "2s"
ask = "Write x=1."
goal = { value = { all = { x = "1" } } }
[[lesson.card]]
id = "paused"
at = "6s"
text = "S5 is paused."
"#;

/// The timeline of a reader who opens the first card in the lab and plays until `at`.
fn lab(scenario: &Arc<Scenario>, at: Time) -> Timeline {
    let card = &scenario.lesson.as_ref().expect("a lesson").cards[0];
    let opened = open(scenario, 1, card).expect("it opens").run;
    let mut run = Run::new(opened.script().clone(), 1);
    run.extend();
    let mut timeline = Timeline::new(run);
    timeline.play(at, usize::MAX, &mut |_| {});
    timeline.continue_script();
    timeline
}

fn crash(timeline: &mut Timeline, node: u8) {
    timeline.act(Verb::Crash(s(node).into())).expect("it is up");
}

fn is_paused(run: &Run, node: u8) -> bool {
    run.world().server(s(node)).is_some_and(Server::is_paused)
}

/// Saves the shown branch as a file and as a link. In both, the second card must show that S5 is
/// paused.
fn assert_keeps_the_step(timeline: &Timeline) {
    let shared = SharedRun::of(timeline.branch().saved());
    let link = decode(&encode(&shared).expect("it is small")).expect("it is whole");
    let file = parse(&write(&timeline.branch().saved())).expect("a scenario");
    for saved in [file, link.branches[0].clone()] {
        let saved = Arc::new(saved);
        let cards = &saved.lesson.as_ref().expect("a lesson").cards;
        let shown = open(&saved, 1, &cards[1]).expect("it opens").run;
        assert!(is_paused(&shown, 5), "{}", write(&saved));
        // Saving does not change the run.
        let mut again = Run::new(saved, 1);
        again.extend();
        again.run_to(timeline.moment().at);
        let digest = timeline.run().world().digest();
        assert_eq!(again.world().digest(), digest);
    }
}

#[test]
fn later_steps_survive_reader_actions() {
    let scenario = scenario(LATER_STEP);
    let mut timeline = lab(&scenario, Time(2_000_000));
    assert_keeps_the_step(&timeline);
    crash(&mut timeline, 1);
    assert_keeps_the_step(&timeline);
    crash(&mut timeline, 2);
    assert_keeps_the_step(&timeline);
    timeline.play(Time(6_000_000), usize::MAX, &mut |_| {});
    assert!(
        is_paused(timeline.run(), 5),
        "the lab goes on by the script"
    );
    assert_keeps_the_step(&timeline);
    // Another branch has the step, too.
    let branch = timeline.branch();
    let last_act = branch.last_act().expect("something was done");
    timeline.seek_moment(branch.moment_before(last_act).expect("it has happened"));
    while let JourneyProgress::UnderWay(_) = timeline.work(usize::MAX, &mut |_| {}) {}
    crash(&mut timeline, 3);
    assert_eq!(timeline.branches().len(), 2);
    assert_keeps_the_step(&timeline);
}

#[test]
fn overdue_step_is_left_to_cards() {
    let scenario = scenario(LATER_STEP);
    let mut timeline = lab(&scenario, Time(7_000_000));
    crash(&mut timeline, 1);
    timeline.play(Time(8_000_000), usize::MAX, &mut |_| {});
    assert!(!is_paused(timeline.run(), 5));
    assert_keeps_the_step(&timeline);
    assert!(write(&timeline.branch().saved()).contains("cards_only = true\npause = \"S5\""));
}

#[test]
fn reports_texts_that_no_card_shows() {
    let check = |card: &str| {
        let text = format!(
            "title = \"t\"\n[lesson]\nid = \"t\"\n[[lesson.card]]\nid = \"c\"\ntext = \"Five servers.\"\n{card}"
        );
        let failures = check(&scenario(&text), 1..=1).into_iter();
        let told = failures.map(|failure| format!("{}: {}", failure.line, failure.message));
        told.collect::<String>()
    };
    let question = "ask = \"Who leads?\"\nanswer = [{ text = \"One\" }, { text = \"Nobody\", holds = { term = { S1 = 90 } } }]\n";
    let task = "ask = \"Crash S1.\"\ngoal = { roles = { S1 = \"down\" } }\n";
    let what_if = "what_if = { text = \"What if?\", holds = { leader = \"some\" } }";
    for (card, expected) in [
        (
            "ask = \"Who leads?\"\nwhy = \"S1.\"".to_owned(),
            "it has no answers",
        ),
        (
            format!("{question}hint = [\"Wait.\"]"),
            "`hint` is never shown",
        ),
        (format!("{task}{what_if}"), "`what_if` is never shown"),
        (
            format!("{question}feedback = [{{ when = {{ safe = true }}, text = \"No.\" }}]"),
            "`feedback` is never shown",
        ),
        (what_if.to_owned(), "`what_if` is never shown"),
    ] {
        let told = check(&card);
        assert!(told.starts_with("4: card `c`, seed 1: "), "{told}");
        assert!(told.contains(expected), "{told}");
    }
    assert_eq!(check(&format!("{question}{what_if}")), "");
}

/// The explanation of a card in English.
fn explained(id: &str, card: &str) -> String {
    let scenario = lesson(id);
    let lesson = scenario.lesson.expect("it has a lesson");
    let card = lesson.cards.iter().find(|one| one.id == card);
    card.expect("it is there").why.get(Lang::English).to_owned()
}

#[test]
fn claims_about_other_clusters_are_true() {
    // `true` if a write succeeds while the nodes of one city are down.
    let survives = |city: &str, nodes: u8| {
        let mut run = run(&format!(
            "title = \"One city is down\"\nnodes = {nodes}\n[[step]]\nat = \"1s\"\ncrash = [{city}]\n\
             [[step]]\nafter = \"2s\"\nput = {{ key = \"x\", value = \"1\" }}\n\
             [[step]]\nafter = \"3s\"\nexpect = {{ safe = true }}"
        ));
        run.run_to_end();
        run.world().tally().ok == 1
    };
    let (porto, lima) = ("\"S1\", \"S2\"", "\"S3\", \"S4\", \"S5\"");
    assert!(survives(porto, 5) && !survives(lima, 5));
    assert!(survives("\"S3\", \"S4\"", 5) && survives("\"S5\"", 5));
    assert!(!survives(lima, 6), "a sixth server would not help");
    let why = explained("two-data-centres", "four-of-five-run");
    assert!(
        why.ends_with("the cluster would survive the loss of any one city."),
        "{why}"
    );

    // This core has no wrong rule that makes a leader leave too early.
    let why = explained("handing-over", "when-it-steps-down");
    let slower = "the removal would take longer (dissertation §4.2.2).";
    assert!(why.ends_with(slower), "{why}");
}
