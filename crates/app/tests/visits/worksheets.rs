//! Experiments, the finished worksheets, and questions about a moment of the lab.

use std::rc::Rc;

use flotilla_app::Msg;
use flotilla_app::composer::{ComposerMsg, HomeworkUse};
use flotilla_app::grading::{Grades, GradingMsg};
use flotilla_app::learn::{
    CardMsg, Choice, HandIn, LearnMsg, LessonState, NotesMsg, moment_caption,
};
use flotilla_app::note::Note;
use flotilla_app::screen::Screen;
use flotilla_app::session::act::Act;
use flotilla_course::draft::{Forecast, HomeworkOrigin, ItemField, ReadyWorksheet};
use flotilla_course::{LabNotes, right_answers};
use flotilla_grading::GradedSubmission;
use flotilla_raft::LogIndex;
use flotilla_simulator::scenario::lesson::Task;
use flotilla_simulator::scenario::{Verb, parse};
use flotilla_simulator::sim::{Server, World};
use flotilla_text::i18n::Lang;
use flotilla_timeline::share::{decode, encode_file};

use crate::browser::{Browser, Tab, node, project_file};
use crate::homework::press;
use crate::marking::saved;

/// The most presses of *Step* that one sentence may ask for.
const MAX_HOPS: usize = 12;

fn world(tab: &Tab) -> World {
    tab.app
        .session()
        .timeline(|timeline| timeline.run().world().clone())
}

fn notes(tab: &Tab) -> &LabNotes {
    &tab.app.learn().homework.notes
}

fn answer(tab: &mut Tab, text: &str) {
    press(tab, CardMsg::Notes(NotesMsg::Write(text.into())));
}

fn with_worksheet(worksheet: ReadyWorksheet, lang: Lang) -> Tab {
    let mut tab = Tab::open(&Rc::default(), "teach");
    tab.send(Msg::Language(lang));
    tab.send(Msg::OpenWorksheet(worksheet));
    tab
}

fn with_experiments(count: usize) -> Tab {
    let mut tab = Tab::open(&Rc::default(), "teach/homework");
    for _ in 0..count {
        tab.send(Msg::Composer(ComposerMsg::AddExperiment));
    }
    tab
}

fn student_of(lecturer: &mut Tab) -> Tab {
    lecturer.send(Msg::UseHomework(HomeworkUse::CopyLink));
    assert_eq!(lecturer.app.composer().mistakes, []);
    Tab::open(&Rc::default(), &lecturer.clipboard)
}

fn grade(lecturer: &mut Tab, file: &str) -> Rc<Grades> {
    lecturer.drop_file("work.txt", file);
    lecturer.app.grading().grades.clone().unwrap()
}

fn step(tab: &mut Tab) {
    tab.act(Act::Step);
    while tab.app.session().is_playing() {
        tab.send(Msg::Tick(0.5));
    }
}

fn server_number(name: &str) -> u8 {
    name.trim_matches(['S', ',']).parse().unwrap()
}

/// Judges the words after "until". `before` is the world at the start of their sentence.
fn is_true(words: &[&str], world: &World, before: &World) -> bool {
    let server = |name| world.server(node(server_number(name))).unwrap();
    let index = |word: &str| LogIndex(word.parse().unwrap());
    let last = |server: &Server| (server.log().last_index(), server.log().last_term());
    let mut all = world.servers().iter();
    match *words {
        [name, "is", "a", "candidate"] => {
            server(name).hard_state().voted_for == Some(server(name).id())
        }
        [name, "is", "the", "leader"] => server(name).is_leader(),
        ["there", "is", "a", "new", "leader"] => {
            world.leader().is_some() && world.leader() != before.leader()
        }
        ["all", "servers", "store", "entry", entry] => {
            all.all(|server| last(server).0 >= index(entry))
        }
        [name, "stores", "entry", entry] => last(server(name)).0 >= index(entry),
        ["entry", entry, "is", "filled", "on", "all", "servers"] => {
            all.all(|server| server.commit_index() >= index(entry))
        }
        ["entry", entry, "is", "filled", "on", name] => server(name).commit_index() >= index(entry),
        ["all", "logs", "are", "equal"] => all.all(|other| last(other) == last(server("S1"))),
        _ => panic!("the test cannot judge {words:?}"),
    }
}

/// Does what the sentences say.
fn follow(tab: &mut Tab, steps: &str) {
    let verb = |toml: &str| -> Verb {
        let file = format!("title = 't'\n[[step]]\nat = '1s'\n{toml}");
        parse(&file).unwrap().steps.remove(0).verb
    };
    for sentence in steps.split_terminator('.') {
        let before = world(tab);
        match Vec::from_iter(sentence.split_whitespace())[..] {
            ["Keep", "the", "moment"] => press(tab, CardMsg::Notes(NotesMsg::KeepMoment)),
            ["Press", "“Write”"] | ["Write", "to", "the", "new", "leader"] => {
                let value = before.operations().len() + 1;
                tab.act(Act::Do(verb(&format!(
                    "put = {{ key = 'x', value = '{value}' }}"
                ))));
            }
            ["Press", "“Crash", "the", "leader”"] => {
                tab.crash(before.leader().unwrap().number())
            }
            ["Press", "“Heal”"] => tab.act(Act::Do(verb("heal = true"))),
            ["Crash" | "Restart", ref names @ ..] => {
                for name in names.iter().filter(|name| **name != "and") {
                    tab.act(Act::Click(node(server_number(name))));
                }
            }
            ["Press", "“Step”", "three", "more", "times"] => (0..3).for_each(|_| step(tab)),
            ["Press", "“Step”", "until", ref goal @ ..] => {
                assert!(
                    !is_true(goal, &before, &before),
                    "needs no step: {sentence}"
                );
                let arrives = (0..MAX_HOPS).any(|_| {
                    step(tab);
                    is_true(goal, &world(tab), &before)
                });
                assert!(arrives, "{sentence}");
            }
            _ => panic!("the test cannot follow {sentence:?}"),
        }
        assert_eq!(tab.app.failure(), None, "{sentence}");
    }
}

#[test]
fn worksheets_end_as_their_model_answers_say() {
    let mut outcomes = Vec::new();
    for worksheet in ReadyWorksheet::ALL {
        let mut lecturer = with_worksheet(worksheet, Lang::English);
        let mut student = student_of(&mut lecturer);
        let copy = decode(&lecturer.clipboard).unwrap().branches.remove(0);
        for (place, card) in copy.lesson.as_ref().unwrap().cards.iter().enumerate() {
            assert!(card.why.is_empty(), "students get no model answer");
            assert_eq!(
                card.reason.is_empty(),
                !matches!(card.task, Task::Predict { .. })
            );
            if let Task::Experiment { steps, .. } = &card.task {
                student.send(Msg::Learn(LearnMsg::GoTo(place)));
                follow(&mut student, steps.get(Lang::English));
                assert_eq!(notes(&student).moments.len(), 2, "{}", card.id);
                student.run_for(1_000);
                let world = world(&student);
                let value = world.servers()[1]
                    .store()
                    .get("x")
                    .map_or("-", |value| value);
                outcomes.push(format!(
                    "{}: x={value}, {} saved",
                    card.id,
                    world.tally().ok
                ));
            }
        }
        outcomes.extend(right_answers(&copy, 1).into_iter().map(|(_, text)| text));
    }
    let expected = [
        "two-elections: x=-, 0 saved",
        "one-write: x=1, 1 saved",
        "no-majority: x=1, 1 saved",
        "They start one election after another.",
        "No, the others adopt its term but refuse their votes.",
        "both-sides: x=2, 1 saved",
        "early-crash: x=-, 0 saved",
        "late-crash: x=1, 0 saved",
        "Both S1 and one of the other three.",
        "They are overwritten on S1 and S2.",
    ];
    assert_eq!(outcomes, expected);
}

/// Opens *Learn* in a new tab, and follows its link to the worksheet.
fn from_learn(browser: &Rc<Browser>, worksheet: ReadyWorksheet) -> Tab {
    let mut tab = Tab::open(browser, "learn");
    tab.follow(&format!("lesson/{}", worksheet.id));
    tab
}

fn open_card(tab: &Tab) -> &LessonState {
    tab.app.learn().shown_card().unwrap()
}

#[test]
fn learn_shows_the_cards_of_the_students_link() {
    for worksheet in ReadyWorksheet::ALL {
        for lang in [Lang::English, Lang::Es] {
            let by_link = student_of(&mut with_worksheet(worksheet, lang));
            let mut tab = Tab::new();
            tab.send(Msg::Language(lang));
            tab.follow(&format!("lesson/{}", worksheet.id));

            let lesson = &open_card(&tab).written.lesson;
            let text = lesson.as_ref().unwrap().text.replace("practice-", "");
            assert_eq!(text, *open_card(&by_link).lesson.text);
            let cards = &lesson.as_ref().unwrap().cards;
            assert!(cards.iter().all(|card| card.why.is_empty()));

            tab.traverse(-1);
            assert_eq!(tab.address(), "");
        }
    }
}

/// Opens the lecturer's link to the worksheet. This browser has a student's work on it.
fn as_homework(browser: &Rc<Browser>, worksheet: ReadyWorksheet) -> Tab {
    let mut lecturer = with_worksheet(worksheet, Lang::English);
    lecturer.send(Msg::Composer(ComposerMsg::Title("Week 3".into())));
    lecturer.send(Msg::UseHomework(HomeworkUse::CopyLink));

    let mut tab = Tab::open(browser, &lecturer.clipboard);
    if let Some(student) = tab.app.learn().homework.earlier_students.first().cloned() {
        tab.send(Msg::Learn(LearnMsg::Identify(Some(student))));
    }
    tab
}

fn work_on(tab: &mut Tab, choice: usize, text: &str) {
    tab.send(Msg::Learn(LearnMsg::GoTo(1)));
    press(tab, CardMsg::Answer(Choice::Answer(choice)));
    answer_on_third_card(tab, text);
}

fn work_of(mut tab: Tab) -> (Option<usize>, String) {
    tab.send(Msg::Learn(LearnMsg::GoTo(1)));
    let chosen = open_card(&tab).chosen();
    tab.send(Msg::Learn(LearnMsg::GoTo(2)));
    (chosen, notes(&tab).text.clone())
}

#[test]
fn practice_and_homework_keep_their_work_apart() {
    let worksheet = ReadyWorksheet::ALL[0];
    let browser = Rc::default();
    work_on(&mut from_learn(&browser, worksheet), 2, "A guess.");
    assert_eq!(open_card(&from_learn(&browser, worksheet)).place, 2);
    assert_eq!(
        work_of(as_homework(&browser, worksheet)),
        (None, String::new())
    );

    let mut homework = as_homework(&browser, worksheet);
    work_on(&mut homework, 1, "By counting.");
    let mut practice = from_learn(&browser, worksheet);
    practice.reload();
    assert_eq!(work_of(practice), (Some(2), "A guess.".into()));

    homework.reload();
    assert_eq!(open_card(&homework).written.title, "Week 3");
    assert_eq!(work_of(homework), (Some(1), "By counting.".into()));
}

#[test]
fn work_from_older_pages_shows_in_practice_and_in_homework() {
    let worksheet = ReadyWorksheet::ALL[0];
    let older = Rc::default();
    work_on(&mut as_homework(&older, worksheet), 2, "Stored.");
    older
        .storage
        .borrow_mut()
        .retain(|key, _| !key.contains("practice"));

    for opens_first in [from_learn, as_homework] {
        let browser = Rc::new(Browser::clone(&older));
        answer_on_third_card(&mut opens_first(&browser, worksheet), "Changed.");

        let both = [from_learn, as_homework].map(|open| work_of(open(&browser, worksheet)));
        assert!(both.contains(&(Some(2), "Stored.".into())), "{both:?}");
        assert!(both.contains(&(Some(2), "Changed.".into())), "{both:?}");
    }
}

fn answer_on_third_card(tab: &mut Tab, text: &str) {
    tab.send(Msg::Learn(LearnMsg::GoTo(2)));
    answer(tab, text);
}

#[test]
fn key_is_out_of_reach_until_the_questions_are_answered() {
    let mut tab = as_homework(&Rc::default(), ReadyWorksheet::ALL[0]);
    let questions = Vec::from_iter(
        (0..)
            .zip(&open_card(&tab).lesson.cards)
            .filter_map(|(place, card)| matches!(card.task, Task::Predict { .. }).then_some(place)),
    );
    let stays_at = |tab: &mut Tab, place, msgs: Vec<Msg>| {
        tab.send(Msg::Learn(LearnMsg::GoTo(place)));
        msgs.into_iter().for_each(|msg| tab.send(msg));
        tab.app.screen() == Screen::Card && tab.downloads.is_empty()
    };

    for place in questions {
        assert!(stays_at(&mut tab, 0, vec![Msg::Edit, Msg::Save]));
        let ways = vec![
            Msg::Edit,
            Msg::Save,
            Msg::CopyToLab,
            Msg::Present,
            Msg::Prepare,
        ];
        assert!(stays_at(&mut tab, place, ways));

        press(&mut tab, CardMsg::Answer(Choice::Answer(0)));
        assert!(tab.app.can_copy_to_lab());
    }
    assert!(!stays_at(&mut tab, 0, vec![Msg::Edit]));
}

#[test]
fn experiment_keeps_its_step_until_it_starts_again() {
    let pinned = |tab: &Tab| tab.app.learn().homework.pinned_step;
    let mut tab = from_learn(&Rc::default(), ReadyWorksheet::ALL[0]);
    press(&mut tab, CardMsg::Notes(NotesMsg::PinStep(3)));
    tab.reload();
    assert_eq!(pinned(&tab), 3);

    tab.send(Msg::Learn(LearnMsg::GoTo(2)));
    assert_eq!(pinned(&tab), 0, "each experiment has its own step");
    tab.send(Msg::Learn(LearnMsg::GoTo(0)));
    assert_eq!(pinned(&tab), 3);

    press(&mut tab, CardMsg::StartAgain);
    tab.reload();
    assert_eq!(pinned(&tab), 0);
}

#[test]
fn kept_moment_says_why_a_write_waits() {
    let mut lecturer = with_worksheet(ReadyWorksheet::ALL[0], Lang::English);
    let mut student = student_of(&mut lecturer);
    student.send(Msg::Learn(LearnMsg::GoTo(3)));
    let card = student.app.learn().shown_card().unwrap().card().clone();
    let Task::Experiment { steps, .. } = card.task else {
        panic!("{} is no experiment", card.id);
    };
    follow(&mut student, steps.get(Lang::English));

    let captions = Vec::from_iter(notes(&student).moments.iter().map(|moment| {
        let session = student.app.learn().replay(moment).unwrap();
        moment_caption(&session, Lang::English)
    }));
    assert!(captions[0].contains("only 2 of 5"), "{captions:?}");
    assert!(!captions[1].contains("only 2 of 5"), "{captions:?}");
}

#[test]
fn worksheets_fit_a_link_in_every_language() {
    for worksheet in ReadyWorksheet::ALL {
        for lang in Lang::ALL {
            let student = student_of(&mut with_worksheet(worksheet, lang));
            let lesson = &student.app.learn().shown_card().unwrap().lesson;
            assert_eq!(lesson.title.get(lang), worksheet.title.get(lang));
        }
    }
}

#[test]
fn notes_survive_a_reload_a_second_tab_and_a_new_start() {
    let mut first = student_of(&mut with_experiments(1));
    let mut second = Tab::open(first.browser(), first.address());
    follow(
        &mut first,
        "Crash S1. Press “Step” three more times. Keep the moment.",
    );
    let digest = world(&first).digest();
    first.wait();
    answer(&mut second, "Two\tlines,\n  indented ");
    first.reload();
    assert_eq!(world(&first).digest(), digest);
    press(&mut first, CardMsg::StartAgain);
    assert_ne!(world(&first).digest(), digest);
    assert_eq!(notes(&first).text, "Two\tlines,\n  indented ");
    let replayed = first.app.learn().replay(&notes(&first).moments[0]).unwrap();
    assert_eq!(
        replayed.timeline(|timeline| timeline.run().world().digest()),
        digest
    );
}

#[test]
fn lecturer_reads_the_answer_as_text_beside_its_run() {
    let mut lecturer = with_experiments(1);
    let mut student = student_of(&mut lecturer);
    follow(
        &mut student,
        "Press “Write”. Press “Step” three more times. Keep the moment.",
    );
    answer(&mut student, " =1+1, \"so\"\n\u{1b}");
    press(&mut student, CardMsg::HandIn("Ana".into()));
    grade(&mut lecturer, &format!("#{}", student.clipboard));
    let table = saved(&mut lecturer, None);
    let id = lecturer.app.composer().draft.items[0].id();
    let expected = format!(
        "student,met,problems,{id},link,source,listed\nAna,0,,\"'=1+1, \"\"so\"\"\n\\u{{1b}}\",#1."
    );
    assert!(table.contains(&expected), "{table}");
    lecturer.send(Msg::Grading(GradingMsg::WatchRow(0, None)));
    assert_eq!(world(&lecturer).digest(), world(&student).digest());
    let with_link = Tab::open(&Rc::default(), &student.clipboard);
    assert_eq!(world(&with_link).digest(), world(&student).digest());
}

#[test]
fn long_answers_arrive_whole_in_a_link_or_a_file() {
    // 150 words are about 300 Chinese characters. Random ones pack worse than prose.
    for (characters, needs_file) in [(300, false), (3_000, true)] {
        let mut lecturer = with_experiments(10);
        let mut student = student_of(&mut lecturer);
        let mut state = 1_u32;
        let mut random = std::iter::from_fn(|| {
            state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
            char::from_u32(0x4e00 + (state >> 18))
        });
        let mut written = Vec::new();
        for _ in 0..10 {
            follow(
                &mut student,
                "Crash S1. Keep the moment. Press “Write”. Press “Step” three more times. Keep the moment.",
            );
            answer(
                &mut student,
                &String::from_iter(random.by_ref().take(characters)),
            );
            written.push(notes(&student).clone());
            press(&mut student, CardMsg::GoOn);
        }
        press(&mut student, CardMsg::HandIn("Ana".into()));
        let result = &student.app.learn().homework.hand_in;
        assert_eq!(matches!(result, Some(HandIn::Saved(_))), needs_file);
        let work = match student.downloads.pop() {
            Some((_, bytes)) => String::from_utf8(bytes).unwrap(),
            None => format!("#{}", student.clipboard),
        };
        let grades = grade(&mut lecturer, &work);
        assert!(grades.rows[0].has_grade() && grades.rows[0].notes == written);
        let with_cut_copy = grade(&mut lecturer, &work[..work.len() - 9]);
        assert!(!with_cut_copy.rows[1].has_grade());
    }
}

fn hand_in(student: &mut Tab, name: &str) -> String {
    press(student, CardMsg::HandIn(name.into()));
    format!("#{}", student.clipboard)
}

fn offers(lecturer: &Tab) -> Vec<HomeworkOrigin> {
    lecturer
        .app
        .grading()
        .matching
        .iter()
        .map(|homework| homework.origin)
        .collect()
}

/// The only row, graded by the homework that the page offers.
fn grade_by_offer(lecturer: &mut Tab) -> GradedSubmission {
    lecturer.send(Msg::Grading(GradingMsg::UseMatching(0)));
    let row = lecturer.app.grading().grades.as_ref().unwrap().rows[0].clone();
    assert_eq!(row.problems().next(), None);
    row
}

/// The earlier editions were handed out in these languages only.
const FROZEN_LANGUAGES: [&str; 4] = ["en", "es", "pt", "zh"];

#[test]
fn first_edition_keeps_its_crash_and_its_grades() {
    for lang in FROZEN_LANGUAGES {
        let mut student = Tab::new();
        student.drop_file(
            "sheet.toml",
            &project_file(&format!(
                "crates/course/frozen/worksheet-partitions.{lang}.toml"
            )),
        );
        student.send(Msg::Learn(LearnMsg::GoTo(4)));
        press(&mut student, CardMsg::Answer(Choice::Answer(2)));
        student.send(Msg::Learn(LearnMsg::GoTo(5)));
        student.act(Act::Click(node(1)));
        assert_eq!(world(&student).flights().count(), 2);

        let mut lecturer = Tab::open(&Rc::default(), "teach/grade");
        lecturer.send(Msg::Grading(GradingMsg::Paste(hand_in(
            &mut student,
            "Ana",
        ))));
        assert_eq!(offers(&lecturer), [HomeworkOrigin::EarlierWorksheet]);
        let row = grade_by_offer(&mut lecturer);
        assert_eq!((row.met(), row.graded[2].forbidden), (1, None));
    }
}

#[test]
fn later_editions_are_graded_without_a_warning() {
    for (name, first_experiment) in [("elections-2", 0), ("partitions-2", 1), ("partitions-3", 1)] {
        for lang in FROZEN_LANGUAGES {
            let path = format!("crates/course/frozen/worksheet-{name}.{lang}.toml");
            let mut student = Tab::new();
            student.drop_file("sheet.toml", &project_file(&path));
            student.send(Msg::Learn(LearnMsg::GoTo(first_experiment)));
            answer(&mut student, "Because.");

            let mut lecturer = Tab::open(&Rc::default(), "teach/grade");
            let link = hand_in(&mut student, "Ana");
            lecturer.send(Msg::Grading(GradingMsg::Paste(link)));
            assert_eq!(offers(&lecturer), [HomeworkOrigin::EarlierWorksheet]);
            assert_eq!(grade_by_offer(&mut lecturer).notes[0].text, "Because.");
        }
    }
}

#[test]
fn grading_says_that_it_cannot_fetch_an_earlier_edition() {
    let mut student = Tab::new();
    let sheet = project_file("crates/course/frozen/worksheet-elections-2.en.toml");
    student.drop_file("sheet.toml", &sheet);
    answer(&mut student, "Because.");
    let link = hand_in(&mut student, "Ana");

    let browser = Rc::new(Browser::default());
    browser.lacks_frozen_worksheets.set(true);
    let mut lecturer = Tab::open(&browser, "teach/grade");
    lecturer.send(Msg::Grading(GradingMsg::Paste(link.clone())));
    let why = "worksheet-elections-2.en.toml: HTTP 404".to_owned();
    assert_eq!(lecturer.app.note(), Some(&Note::Unfetched(why)));
    assert_eq!(offers(&lecturer), []);

    browser.lacks_frozen_worksheets.set(false);
    lecturer.send(Msg::Grading(GradingMsg::Paste(link)));
    assert_eq!(offers(&lecturer), [HomeworkOrigin::EarlierWorksheet]);
    assert_eq!(lecturer.app.note(), None);
}

#[test]
fn grading_offers_the_lecturers_version_and_never_the_students() {
    let [elections, partitions] = ReadyWorksheet::ALL;
    let mut lecturer = with_worksheet(elections, Lang::English);
    lecturer.send(Msg::Composer(ComposerMsg::Change(
        0,
        ItemField::Ask,
        "Why?".into(),
    )));
    let mut student = student_of(&mut lecturer);
    student.send(Msg::Learn(LearnMsg::GoTo(5)));
    for server in [2, 3] {
        student.act(Act::Do(Verb::Timeout(node(server).into())));
    }
    let last = world(&student).messages_sent();
    student.act(Act::DoToMessage(last, Verb::Deliver(Default::default())));
    step(&mut student);

    lecturer.send(Msg::OpenWorksheet(elections));
    assert_eq!(lecturer.app.composer().own_version(), Some(0));
    lecturer.send(Msg::OpenWorksheet(partitions));
    let composer = lecturer.app.composer();
    let labels = composer
        .shelf
        .iter()
        .map(|draft| composer.is_original(draft));
    assert!(labels.eq([Some(true), Some(false)]));

    lecturer.send(Msg::UseHomework(HomeworkUse::Grade));
    assert!(!grade(&mut lecturer, &hand_in(&mut student, "Ana")).rows[0].has_grade());
    assert_eq!(offers(&lecturer), [HomeworkOrigin::Lecturer]);
    assert!(grade_by_offer(&mut lecturer).graded[2].is_met());

    let foreign = hand_in(&mut student_of(&mut with_experiments(1)), "Bo");
    grade(&mut lecturer, &foreign);
    assert_eq!(offers(&lecturer), []);
}

#[test]
fn a_file_is_found_in_any_mail() {
    let mut lecturer = with_experiments(1);
    let mut student = student_of(&mut lecturer);
    answer(&mut student, "one;=3+3");
    let link = hand_in(&mut student, "Cy");
    let [ana, bo] = ["Ana", "Bo"]
        .map(|name| encode_file(&decode(&hand_in(&mut student, name)).unwrap()).unwrap());
    let lines = Vec::from_iter(ana.as_bytes().chunks(76).map(String::from_utf8_lossy));

    for (path, text, names) in [
        ("signed.txt", format!("{ana}Thanks\n"), "Ana"),
        ("wrapped.txt", lines.join("\r\n> "), "Ana"),
        ("two.txt", format!("Ana\n{ana}\nBo\n{bo}"), "Ana Bo"),
        ("mixed.txt", format!("{ana}Cy {link}"), "Ana Cy"),
        (
            "form.csv",
            format!("name,work\nAna,\"{ana}\"\nCy,{link}"),
            "Ana Cy",
        ),
        ("text.html", format!("<p>{}</p>", lines.join("<br>")), "Ana"),
    ] {
        lecturer.send(Msg::Grading(GradingMsg::RemoveInput(0)));
        lecturer.drop_file(path, &text);
        let grades = lecturer.app.grading().grades.clone().expect(path);
        assert!(grades.rows.iter().all(|row| row.has_grade()), "{path}");
        assert!(
            grades
                .rows
                .iter()
                .map(|row| &row.student)
                .eq(names.split(' ')),
            "{path}"
        );
        assert!(saved(&mut lecturer, None).contains(",\"one;'=3+3\","));
    }

    lecturer.drop_file("report.pdf", "%PDF-1.4\n1 0 obj\n");
    let grades = lecturer.app.grading().grades.clone().unwrap();
    assert!(
        grades.rows[1]
            .problems()
            .any(|problem| problem.to_string().contains("Ask the student for the link"))
    );
}

#[test]
fn next_student_stays_at_the_question_and_skips_damaged_work() {
    let mut lecturer = with_experiments(2);
    let mut student = student_of(&mut lecturer);
    let ana = hand_in(&mut student, "Ana");
    press(&mut student, CardMsg::GoOn);
    follow(&mut student, "Crash S2. Keep the moment.");
    let cy = hand_in(&mut student, "Cy");
    grade(
        &mut lecturer,
        &format!("Ana {ana}\nBo {}\nCy {cy}", &ana[..60]),
    );

    lecturer.send(Msg::Grading(GradingMsg::WatchRow(0, None)));
    lecturer.send(Msg::Grading(GradingMsg::ReadNotes {
        experiment: 1,
        moment: 0,
    }));
    lecturer.send(Msg::Grading(GradingMsg::WatchNeighbour { back: false }));
    assert_eq!(world(&lecturer).digest(), world(&student).digest());
    assert_eq!(
        [true, false].map(|back| lecturer.app.grading().neighbour(back)),
        [Some(0), None]
    );
}

#[test]
fn only_a_repeated_model_answer_is_marked() {
    for lang in Lang::ALL {
        let mut lecturer = with_worksheet(ReadyWorksheet::ALL[0], lang);
        lecturer.send(Msg::UseHomework(HomeworkUse::Grade));
        let items = &lecturer
            .app
            .grading()
            .assignment
            .as_ref()
            .unwrap()
            .experiments;
        for item in items {
            assert!(!item.is_model_repeated_by("") && !item.is_model_repeated_by(&item.ask(lang)));
            for source in items {
                let answer = format!(
                    "I think: {}",
                    source.model_answer(lang).to_uppercase().replace(',', "")
                );
                assert_eq!(item.is_model_repeated_by(&answer), item.id == source.id);
            }
        }
    }
}

#[test]
fn student_returns_to_a_moment_and_keeps_the_answer_after_a_huge_paste() {
    let mut student = student_of(&mut with_experiments(1));
    follow(&mut student, "Crash S1. Keep the moment.");
    let kept = world(&student).digest();
    press(&mut student, CardMsg::StartAgain);
    let moment = notes(&student).moments[0].clone();
    press(&mut student, CardMsg::Notes(NotesMsg::ReturnTo(moment)));
    assert_eq!(world(&student).digest(), kept);

    answer(&mut student, "Short.");
    answer(&mut student, &"x".repeat(1_200_000));
    assert!(student.app.learn().homework.has_refused_text);
    assert!(notes(&student).text == "Short.");
}

/// Answers each question about the lab's moment in its link. Returns the questions with their right answers.
pub fn forecasts(lab: &mut Tab) -> Vec<String> {
    let all = lab
        .app
        .session()
        .timeline(|timeline| Forecast::all(timeline.run(), Lang::English));
    let describe = |forecast: Forecast| {
        lab.send(Msg::CopyForecast(Box::new(forecast.clone())));
        let mut reader = Tab::open(&Rc::default(), &lab.clipboard);
        assert_eq!(world(&reader).digest(), world(lab).digest());
        press(&mut reader, CardMsg::Answer(Choice::NotSure));
        let right = ItemField::Answer(reader.app.learn().shown_card().unwrap().right.unwrap());
        let mut fields = forecast.item.fields(Lang::English).into_iter();
        let (_, answer) = fields.find(|(field, _)| *field == right).unwrap();
        match forecast.item.rubric().unwrap().other_outcomes(20) {
            0 => format!("{} {answer}", forecast.ask),
            _ => format!("{} Luck.", forecast.ask),
        }
    };
    all.into_iter().map(describe).collect()
}

#[test]
fn question_tells_an_action_that_the_picture_cannot_show_yet() {
    let tells_action = |lab: &Tab| {
        let session = lab.app.session();
        let all = session.timeline(|timeline| Forecast::all(timeline.run(), Lang::English));
        let mut fields = all[0].item.fields(Lang::English).into_iter();
        fields.any(|(_, text)| text.contains("The last action has just happened"))
    };
    let mut lab = Tab::new();
    lab.run_for(410);
    lab.crash(3);
    assert!(tells_action(&lab));

    lab.run_for(110);
    assert!(!tells_action(&lab));
}

#[test]
fn run_decides_what_happens_next() {
    let mut lab = Tab::new();
    lab.run_for(410);
    follow(&mut lab, "Press “Write”.");
    let expected = [
        "Which follower or candidate becomes a leader next? None of them.",
        "Does S3 remain a leader? Yes, it keeps that role.",
        "What happens to entry 2 of S3? It reaches all running servers.",
    ];
    assert_eq!(forecasts(&mut lab), expected);
    follow(&mut lab, "Crash S3.");
    let expected = [
        "Which follower or candidate becomes a leader next? Luck.",
        "What happens to entry 2 of S3? It stays, but does not reach all running servers.",
    ];
    assert_eq!(forecasts(&mut lab), expected);
    lab.run_for(1_000);
    follow(&mut lab, "Restart S3.");
    let lost = "What happens to entry 2 of S3? It disappears from the log of S3.";
    assert!(forecasts(&mut lab).contains(&lost.to_owned()));
}
