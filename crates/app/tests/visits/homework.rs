//! A student's way through homework.

use std::rc::Rc;

use flotilla_app::Msg;
use flotilla_app::editor::EditorMsg;
use flotilla_app::learn::{CardMsg, HandIn, LearnMsg};
use flotilla_app::route::Route;
use flotilla_app::screen::Screen;
use flotilla_app::session::act::Act;
use flotilla_app::storage::Stored;
use flotilla_text::i18n::Lang;
use flotilla_timeline::share::encode;

use crate::browser::{Browser, Tab, own_steps};

pub const TWO_TASKS: &str = r#"title = "Two tasks"
[[step]]
at = "4s"
pause = "S5"
[lesson]
id = "two-tasks"
[[lesson.card]]
id = "one"
at = "2s"
ask = "Pause S3."
goal = { roles = { S3 = "paused" } }
[[lesson.card]]
id = "two"
ask = "Pause S1 and S2."
goal = { roles = { S1 = "paused", S2 = "paused" } }
forbid = ["crash"]
[[lesson.card]]
id = "three"
at = "4s"
text = "S5 is paused."
"#;

/// Ana's solution of the first of these tasks from an older page, which wrote the run twice and showed its end.
const OLD_LINK: &str = "1.whpgD70CAAXU315JLqJhutlbRUdy3JJQ9n8pH4sCPvfggzlxIUrEU0KvXZlkSRaAWKnqRUYZS6QkiZ_Y_U3938xO75dOV4c8EvrN6XGAby8A2eNdbMPc7m-bAiGXdoZSJT_O3n9ycvuEW6_f1eTfJBU-sc986CE7bs11GSmuBBh7f4dSVgT6SEbNvlu6VwDtxJoyHdt3v8Z42sPCGJZohS3EeMzxgU_pXFQsHvKeIZsz3Dg19JpmTJGW";

pub fn press(tab: &mut Tab, msg: CardMsg) {
    tab.send(Msg::Learn(LearnMsg::Card(msg)));
}

pub fn pause(tab: &mut Tab, servers: &[u8]) {
    for &server in servers {
        tab.pause_server(server);
        tab.run_for(200);
    }
}

/// Returns the number of solved tasks in the link.
pub fn hand_in(tab: &mut Tab, name: &str) -> usize {
    press(tab, CardMsg::ShowWork);
    press(tab, CardMsg::HandIn(name.into()));
    tab.send(Msg::Sheet(None));
    let homework = &tab.app.learn().homework;
    assert_eq!(homework.hand_in, Some(HandIn::Copied));
    let graded = homework.summary.as_ref().unwrap().graded.as_ref().unwrap();
    graded.iter().filter(|it| it.is_met()).count()
}

/// Chooses an earlier student by name. `None` chooses a new student.
pub fn identify(tab: &mut Tab, name: Option<&str>) {
    let students = &tab.app.learn().homework.earlier_students;
    assert!(!students.is_empty(), "the card does not ask");
    let student = name.map(|name| students.iter().find(|it| it.name == name).unwrap().clone());
    tab.send(Msg::Learn(LearnMsg::Identify(student)));
}

fn steps(tab: &Tab) -> usize {
    own_steps(tab.app.session()).len()
}

#[test]
fn attempt_survives_reload_and_navigation() {
    let mut tab = Tab::new();
    tab.drop_file("tasks.toml", TWO_TASKS);
    press(&mut tab, CardMsg::GoOn);
    press(&mut tab, CardMsg::Sign("Ana".into()));
    pause(&mut tab, &[1]);
    tab.reload();
    assert_eq!((tab.address(), steps(&tab)), ("my-lesson/two-tasks/two", 1));
    assert_eq!(tab.app.learn().homework.last_name, "Ana");
    for address in ["lesson/first-election", "my-lesson/two-tasks/one"] {
        tab.follow(address);
        assert_eq!(steps(&tab), 0);
        tab.traverse(-1);
        assert_eq!(steps(&tab), 1);
    }
    press(&mut tab, CardMsg::StartAgain);
    tab.reload();
    assert_eq!(steps(&tab), 0);
}

#[test]
fn work_of_a_class_outlasts_the_next_student() {
    let key = Stored::Solutions.name();
    let class = String::from_iter((1..=1_000).map(|id| format!("earlier/one work {id} Bo\n")));
    let browser = Rc::new(Browser::default());
    browser
        .storage
        .borrow_mut()
        .insert(key.to_owned(), class.clone());

    let mut tab = Tab::open(&browser, "");
    tab.drop_file("tasks.toml", TWO_TASKS);
    press(&mut tab, CardMsg::GoOn);
    pause(&mut tab, &[1, 2]);

    assert!(tab.app.learn().homework.has_solution);
    assert!(browser.storage.borrow()[key].starts_with(&class));
}

#[test]
fn solution_outlasts_undo_and_a_reload() {
    let mut tab = Tab::new();
    tab.drop_file("tasks.toml", TWO_TASKS);
    press(&mut tab, CardMsg::GoOn);
    pause(&mut tab, &[1, 2]);

    tab.act(Act::Undo);
    tab.reload();
    assert!(tab.app.learn().homework.has_solution);
    assert_eq!((steps(&tab), hand_in(&mut tab, "Ana")), (1, 1));

    press(&mut tab, CardMsg::ReturnToSolution);
    assert!(tab.app.session().has_reached_goal());
}

#[test]
fn learn_leads_back_to_homework_without_its_link() {
    let mut tab = Tab::new();
    tab.drop_file("tasks.toml", TWO_TASKS);
    press(&mut tab, CardMsg::GoOn);
    pause(&mut tab, &[1]);
    tab.send(Msg::Leave);

    let mut next = Tab::open(tab.browser(), "learn");
    let (title, card) = next.app.learn().unfinished(Lang::English).remove(0);
    next.send(Msg::Go(Route::Card(card)));
    assert_eq!((&*title, steps(&next)), ("Two tasks", 1));
}

#[test]
fn undo_in_another_attempt_keeps_the_solution() {
    let mut tab = Tab::new();
    tab.drop_file("tasks.toml", TWO_TASKS);
    press(&mut tab, CardMsg::GoOn);
    pause(&mut tab, &[1, 2]);

    press(&mut tab, CardMsg::StartAgain);
    pause(&mut tab, &[1]);
    tab.act(Act::Undo);
    assert_eq!(hand_in(&mut tab, "Ana"), 1);
}

#[test]
fn steps_from_the_lab_count_up_to_the_first_forbidden_one() {
    let mut tab = Tab::new();
    tab.drop_file("tasks.toml", TWO_TASKS);
    press(&mut tab, CardMsg::GoOn);
    tab.send(Msg::CopyToLab);
    pause(&mut tab, &[1]);
    tab.crash(4);
    tab.send(Msg::ContinueHomework);
    assert_eq!((tab.app.screen(), steps(&tab)), (Screen::Card, 1));
    pause(&mut tab, &[2]);
    assert_eq!(hand_in(&mut tab, "Ana"), 1);
}

#[test]
fn link_of_a_card_holds_the_assignment_without_the_attempt() {
    let mut tab = Tab::new();
    tab.drop_file("tasks.toml", TWO_TASKS);
    pause(&mut tab, &[3]);
    tab.send(Msg::CopyLink);
    let student = Tab::open(&Rc::default(), &tab.clipboard);
    assert_eq!((student.app.screen(), steps(&student)), (Screen::Card, 0));
}

#[test]
fn homework_in_a_frame_first_leads_out_of_it() {
    let mut lecturer = Tab::new();
    lecturer.drop_file("tasks.toml", TWO_TASKS);
    lecturer.send(Msg::CopyLink);
    let browser = Browser {
        is_embedded: true,
        ..Browser::default()
    };

    let mut tab = Tab::open(&Rc::new(browser), &lecturer.clipboard);
    assert!(tab.app.learn().shown_card().is_none());
    assert!(tab.app.shown_session().is_none());

    // Both ways out lead to the whole homework in a browser that has never seen it.
    tab.send(Msg::CopyLink);
    let frame = tab.app.learn().frame.as_ref().unwrap();
    for link in [frame.link.as_ref().unwrap(), &tab.clipboard] {
        let outside = Tab::open(&Rc::default(), link);
        assert_eq!(outside.address(), "my-lesson/two-tasks/one");
        assert!(outside.app.learn().shown_card().is_some());
    }

    tab.send(Msg::Learn(LearnMsg::StayInFrame));
    press(&mut tab, CardMsg::GoOn);
    assert_eq!(tab.app.learn().shown_card().unwrap().place, 1);
    tab.reload();
    assert!(tab.app.learn().leads_out_of_frame());

    // A lesson has no work to lose. A worksheet has, and its own address opens it anywhere.
    tab.follow("lesson/first-election");
    assert!(tab.app.learn().shown_card().is_some());
    tab.follow("lesson/worksheet-elections-3");
    assert!(tab.app.learn().leads_out_of_frame());
    let link = tab.app.learn().frame.as_ref().unwrap().link.as_ref();
    let outside = Tab::open(&Rc::default(), link.unwrap());
    assert!(outside.app.learn().shown_card().unwrap().is_practice());
}

#[test]
fn handed_in_link_has_all_tasks_also_when_embedded() {
    let mut tab = Tab::open(
        &Rc::new(Browser {
            is_embedded: true,
            ..Browser::default()
        }),
        "",
    );
    tab.drop_file("tasks.toml", TWO_TASKS);
    tab.send(Msg::Learn(LearnMsg::StayInFrame));
    // The run goes on after the solution, but it stays one task.
    pause(&mut tab, &[3, 4]);
    assert_eq!(hand_in(&mut tab, "Ana"), 1);
    let one = tab.clipboard.clone();
    press(&mut tab, CardMsg::GoOn);
    pause(&mut tab, &[1, 2]);
    assert_eq!(hand_in(&mut tab, "Ana"), 2);

    for (link, met) in [(&*one, 1), (&tab.clipboard, 2), (OLD_LINK, 1)] {
        let lecturer = Tab::open(&Rc::default(), link);
        let verdict = lecturer.app.grading().watched.verdict.as_ref().unwrap();
        assert_eq!(
            (lecturer.app.screen(), verdict.work.met()),
            (Screen::Submission, met)
        );
        let session = lecturer.app.session();
        assert_eq!(
            session.time().now.0 + 1,
            own_steps(session)[0].at.0,
            "the run waits before the first step"
        );
    }
}

#[test]
fn students_who_share_a_browser_keep_separate_work() {
    let mut tab = Tab::new();
    tab.drop_file("tasks.toml", TWO_TASKS);
    pause(&mut tab, &[3]);
    // The only student goes on without a question.
    tab.reload();
    assert_eq!(hand_in(&mut tab, "Ana"), 1);

    // Bo gets neither Ana's solution nor her name, and a reload keeps his attempt.
    tab.drop_file("tasks.toml", TWO_TASKS);
    identify(&mut tab, None);
    assert_eq!((&*tab.app.learn().homework.last_name, steps(&tab)), ("", 0));
    assert!(tab.reloaded_copy().app.learn().shown_card().is_none());
    press(&mut tab, CardMsg::GoOn);
    pause(&mut tab, &[1]);
    tab.reload();
    identify(&mut tab, Some(""));
    assert_eq!(hand_in(&mut tab, "Bo"), 0);
    pause(&mut tab, &[2]);
    assert_eq!(hand_in(&mut tab, "Bo"), 1);

    tab.reload();
    identify(&mut tab, Some("Ana"));
    assert_eq!((tab.address(), steps(&tab)), ("my-lesson/two-tasks/two", 0));
    assert_eq!(hand_in(&mut tab, "Ana"), 1);

    // Older pages stored no student with a task, only the last name.
    let solutions = tab.browser().storage.borrow()["flotilla-homework"].clone();
    let line = Vec::from_iter(solutions.split(' ').take(2)).join(" ");
    let older = Rc::new(Browser::default());
    older.storage.borrow_mut().extend([
        ("flotilla-homework".into(), line),
        ("flotilla-student".into(), "Ana".into()),
    ]);
    let mut tab = Tab::open(&older, "");
    tab.drop_file("tasks.toml", TWO_TASKS);
    identify(&mut tab, Some("Ana"));
    assert_eq!(hand_in(&mut tab, "Ana"), 1);
}

#[test]
fn older_attempt_keeps_its_student() {
    let mut tab = Tab::new();
    tab.drop_file("tasks.toml", TWO_TASKS);
    pause(&mut tab, &[3]);
    press(&mut tab, CardMsg::GoOn);
    pause(&mut tab, &[1]);
    tab.send(Msg::Leave);
    let left_at = tab.app.session().time().now;
    let stored = tab.browser().storage.borrow().clone();
    let solution = Vec::from_iter(stored["flotilla-homework"].split(' ').take(2)).join(" ");
    let attempt = encode(&tab.app.session().shared()).unwrap();
    let card = "flotilla-card-two-tasks";
    let older = Rc::new(Browser::default());
    older.storage.borrow_mut().extend([
        ("flotilla-homework".into(), solution),
        ("flotilla-student".into(), "Ana".into()),
        ("flotilla-run".into(), attempt),
        (card.into(), stored[card].clone()),
    ]);

    let mut tab = Tab::open(&older, "");
    tab.settle();
    assert_eq!((tab.app.session().time().now, steps(&tab)), (left_at, 1));
    assert_eq!(tab.app.learn().homework.last_name, "Ana");
    pause(&mut tab, &[2]);
    assert_eq!(hand_in(&mut tab, "Ana"), 2);
}

#[test]
fn no_file_mixes_the_assignment_and_an_attempt() {
    let mut tab = Tab::new();
    tab.drop_file("tasks.toml", TWO_TASKS);
    pause(&mut tab, &[3]);
    tab.send(Msg::Save);
    assert_eq!(tab.downloads[0].1, TWO_TASKS.as_bytes());
    tab.send(Msg::CopyToLab);
    tab.send(Msg::Save);
    let text = tab.app.run_text();
    assert_eq!(tab.downloads[1].1, text.as_bytes());
    assert!(
        text.contains("pause = \"S3\"") && !text.contains("[lesson]"),
        "{text}"
    );
    tab.send(Msg::Editor(EditorMsg::Run(text)));
    assert_eq!(tab.app.screen(), Screen::Lab);
}

#[test]
fn solution_stays_while_it_meets_the_corrected_goal() {
    let mut tab = Tab::new();
    tab.drop_file("tasks.toml", TWO_TASKS);
    pause(&mut tab, &[3]);
    assert_eq!(hand_in(&mut tab, "Ana"), 1);
    for (from, to, solved) in [
        ("Pause S3.", "Please pause S3.", 1),
        ("{ S3 =", "{ S4 =", 0),
    ] {
        tab.drop_file("tasks.toml", &TWO_TASKS.replace(from, to));
        identify(&mut tab, Some("Ana"));
        tab.send(Msg::Learn(LearnMsg::GoTo(0)));
        assert_eq!((steps(&tab), hand_in(&mut tab, "Ana")), (1, solved));
        assert_eq!(tab.app.learn().homework.has_solution, solved == 1);
    }
}
