//! A student answers the same homework in two browsers, and imports the work of one into the other.

use flotilla_app::Msg;
use flotilla_app::exam::{ExamMsg, ExerciseStage};
use flotilla_app::learn::{CardMsg, Choice, LearnMsg, ProgressNews, UncountedWork};

use crate::browser::{Tab, node};
use crate::homework::{hand_in, identify, press};
use crate::progress_files::{export, import};

const QUIZ: &str = r#"title = "Quiz"
[lesson]
id = "quiz"
[[lesson.card]]
id = "question"
points = 1
at = "1s"
ask = "What happens?"
answer = [
  { text = "S1 crashes.", holds = { roles = { S1 = "down" }, within = "1s" } },
  { text = "S1 pauses.", holds = { roles = { S1 = "paused" }, within = "1s" } },
  { text = "Nothing." },
]
[[lesson.card]]
id = "first-exercise"
points = 1
exercise = "win"
level = 1
[[lesson.card]]
id = "second-exercise"
points = 1
exercise = "win"
level = 1
"#;

const STUDENT: &str = "Ana Peña";

/// A new browser in which the student begins the homework at this minute.
fn begin(homework: &str, minute: u64) -> Tab {
    let mut tab = Tab::new();
    tab.browser().date.set(minute * 60_000);
    tab.drop_file("quiz.toml", homework);
    press(&mut tab, CardMsg::Sign(STUDENT.into()));
    tab
}

fn answered(homework: &str, minute: u64, place: usize) -> Tab {
    let mut tab = begin(homework, minute);
    answer(&mut tab, place);
    tab
}

fn answer(tab: &mut Tab, place: usize) {
    open(tab, 0);
    press(tab, CardMsg::Answer(Choice::Answer(place)));
}

/// Gives the name for the exercises, corrects it, and submits so many of them.
fn named(first_name: &str, minute: u64, submitted: usize) -> Tab {
    let mut tab = begin(QUIZ, minute);
    press(&mut tab, CardMsg::GiveName(first_name.into()));
    press(&mut tab, CardMsg::Sign(STUDENT.into()));
    for place in 1..=submitted {
        tick(&mut tab, place, 1);
        tab.send(Msg::Exam(ExamMsg::Check));
    }
    tab
}

fn tick(tab: &mut Tab, place: usize, server: u8) {
    open(tab, place);
    tab.send(Msg::Exam(ExamMsg::MarkServer(node(server))));
}

fn open(tab: &mut Tab, place: usize) {
    tab.follow("my-lesson/quiz/question");
    if !tab.app.learn().homework.earlier_students.is_empty() {
        identify(tab, Some(STUDENT));
    }
    tab.send(Msg::Learn(LearnMsg::GoTo(place)));
}

/// The position of the answer that counts for the question.
fn chosen(tab: &mut Tab) -> Option<usize> {
    open(tab, 0);
    tab.app.learn().shown_card().unwrap().chosen()
}

/// The id of each exercise, with its ticks and whether they are submitted.
fn exercises(tab: &mut Tab) -> [String; 2] {
    [1, 2].map(|place| {
        open(tab, place);
        let attempt = tab.app.learn().homework.exercise.as_ref().unwrap();
        let is_submitted = attempt.progress == ExerciseStage::Checked;
        let marks = attempt.marks().ok();
        format!("{} {marks:?} {is_submitted}", attempt.exercise.id)
    })
}

/// `true` if the link to hand in says that the browser had already shown the answers.
fn tells_restart(tab: &mut Tab) -> bool {
    open(tab, 0);
    hand_in(tab, STUDENT);
    let summary = tab.app.learn().homework.summary.as_ref();
    summary.unwrap().tells_restart
}

/// Exports both browsers, and imports each file into the other browser. Returns the uncounted work that each reports.
fn exchange(one: &mut Tab, other: &mut Tab) -> [UncountedWork; 2] {
    let files = [export(one), export(other)];
    [import(one, &files[1]), import(other, &files[0])].map(|news| match news {
        ProgressNews::Imported(_, uncounted) => uncounted,
        news => panic!("{news:?}"),
    })
}

fn other_exercises(name: &str, count: usize) -> UncountedWork {
    UncountedWork {
        second_answers: 0,
        other_exercises: vec![(name.to_owned(), count)],
    }
}

/// A browser in which a classmate has answered the question, and the student then begins.
fn shared_browser(minute: u64) -> Tab {
    let mut tab = answered(QUIZ, minute, 2);
    hand_in(&mut tab, "Bo");
    tab.drop_file("quiz.toml", QUIZ);
    identify(&mut tab, None);
    press(&mut tab, CardMsg::Sign(STUDENT.into()));
    tab
}

#[test]
fn earlier_answer_to_a_question_counts_in_both_browsers() {
    let mut laptop = answered(QUIZ, 1, 0);
    let mut desktop = answered(QUIZ, 2, 2);

    let uncounted = exchange(&mut laptop, &mut desktop);
    assert_eq!([&mut laptop, &mut desktop].map(chosen), [Some(0); 2]);
    assert_eq!(uncounted.map(|work| work.second_answers), [1, 1]);

    let uncounted = exchange(&mut laptop, &mut desktop);
    assert_eq!(uncounted.map(|work| work.second_answers), [0, 0]);
}

#[test]
fn earlier_answer_to_an_exercise_counts_in_both_browsers() {
    let mut laptop = named("Ana", 1, 1);
    let first = exercises(&mut laptop);
    let mut desktop = named("ana", 2, 0);
    tick(&mut desktop, 1, 2);
    desktop.send(Msg::Exam(ExamMsg::Check));

    exchange(&mut laptop, &mut desktop);
    assert_eq!(exercises(&mut laptop), first);
    assert_eq!(exercises(&mut desktop), first);
}

#[test]
fn imported_answer_keeps_its_time() {
    for last_answer in [0, 2] {
        let mut last = answered(QUIZ, 3, last_answer);
        import(&mut last, &export(&mut answered(QUIZ, 1, 0)));
        import(&mut last, &export(&mut answered(QUIZ, 2, 1)));
        assert_eq!(chosen(&mut last), Some(0));
    }
}

#[test]
fn browsers_answer_stays_if_a_time_is_unknown() {
    let mut undated = answered(QUIZ, 1, 0);
    let storage = &undated.browser().storage;
    storage.borrow_mut().remove("flotilla-changed");
    let mut dated = answered(QUIZ, 2, 2);

    exchange(&mut undated, &mut dated);
    assert_eq!([&mut undated, &mut dated].map(chosen), [Some(0), Some(2)]);
}

#[test]
fn answer_to_a_corrected_question_replaces_the_earlier_one() {
    let mut laptop = answered(QUIZ, 1, 0);
    let mut desktop = answered(&QUIZ.replace("What happens?", "And then?"), 2, 2);

    exchange(&mut laptop, &mut desktop);
    assert_eq!([&mut laptop, &mut desktop].map(chosen), [Some(2); 2]);
}

#[test]
fn name_comes_from_the_browser_with_a_submitted_exercise() {
    for minute in [1, 3] {
        let mut laptop = named("Ana", 2, 1);
        let submitted = exercises(&mut laptop);
        let mut desktop = named("Ana P.", minute, 0);
        tick(&mut desktop, 2, 1);

        for uncounted in exchange(&mut laptop, &mut desktop) {
            assert_eq!(uncounted, other_exercises("Ana", 1));
        }
        for tab in [&mut laptop, &mut desktop] {
            assert_eq!(exercises(tab), submitted);
            hand_in(tab, STUDENT);
            let summary = tab.app.learn().homework.summary.as_ref().unwrap();
            assert!(summary.unsubmitted.is_empty());
        }
    }
}

#[test]
fn name_without_work_leaves_the_ticks_of_the_other() {
    let mut laptop = named("Ana", 1, 0);
    tick(&mut laptop, 1, 1);
    let ticked = exercises(&mut laptop);
    let mut desktop = named("Ana P.", 2, 0);

    exchange(&mut laptop, &mut desktop);
    assert_eq!(exercises(&mut laptop), ticked);
    assert_eq!(exercises(&mut desktop), ticked);
}

#[test]
fn each_browser_keeps_its_exercises_if_both_have_submitted_some() {
    let mut laptop = named("Ana", 1, 1);
    let mut desktop = named("Ana P.", 2, 2);
    let before = [&mut laptop, &mut desktop].map(exercises);

    assert_eq!(
        exchange(&mut laptop, &mut desktop),
        [other_exercises("Ana", 2), other_exercises("Ana P.", 1)]
    );
    assert_eq!([&mut laptop, &mut desktop].map(exercises), before);
}

#[test]
fn note_about_shown_answers_travels_with_the_progress() {
    let mut tab = shared_browser(1);
    answer(&mut tab, 2);
    assert!(tells_restart(&mut tab));

    for _ in 0..2 {
        let file = export(&mut tab);
        assert!(!file.contains(" Bo"), "{file}");
        tab = Tab::new();
        import(&mut tab, &file);
        assert!(tells_restart(&mut tab));
    }
}

#[test]
fn answer_from_home_gets_no_note_in_a_shared_browser() {
    let mut home = answered(QUIZ, 2, 0);
    let mut shared = shared_browser(1);

    import(&mut shared, &export(&mut home));
    assert!(!tells_restart(&mut shared));
}

#[test]
fn note_ends_with_the_answer_that_an_earlier_one_replaces() {
    let mut home = answered(QUIZ, 1, 0);
    let mut shared = shared_browser(2);
    answer(&mut shared, 2);

    exchange(&mut home, &mut shared);
    assert_eq!([&mut home, &mut shared].map(tells_restart), [false; 2]);
}
