//! A student exports, imports and deletes their work.

use std::rc::Rc;

use flotilla_app::Msg;
use flotilla_app::composer::HomeworkUse;
use flotilla_app::exam::ExamMsg;
use flotilla_app::learn::{
    CardMsg, CardStatus, Choice, FileRefusal, LearnMsg, NotesMsg, ProgressNews, UncountedWork,
    WorkTally,
};
use flotilla_app::screen::Screen;
use flotilla_course::draft::ReadyWorksheet;
use flotilla_course::{CHAPTERS, TOUR};
use flotilla_exam::Kind;
use flotilla_text::i18n::Lang;

use crate::browser::{Browser, Tab, project_file};
use crate::homework::{TWO_TASKS, hand_in, identify, pause, press};

const WORKSHEET: &str = "lesson/worksheet-elections-3";
const QUESTION: &str = "first-election/first-timer";

pub fn export(tab: &mut Tab) -> String {
    tab.follow("learn");
    tab.send(Msg::Learn(LearnMsg::ExportProgress));
    String::from_utf8(tab.downloads.pop().unwrap().1).unwrap()
}

pub fn import(tab: &mut Tab, file: &str) -> ProgressNews {
    tab.follow("learn");
    tab.send(Msg::Learn(LearnMsg::ImportProgress(Some(file.to_owned()))));
    tab.app.learn().news.clone().unwrap()
}

fn imported(added: WorkTally) -> ProgressNews {
    ProgressNews::Imported(added, UncountedWork::default())
}

pub fn delete(tab: &mut Tab, with_homework: bool) {
    tab.follow("learn");
    tab.send(Msg::Learn(LearnMsg::DeleteProgress { with_homework }));
}

/// Opens the first experiment of the worksheet, and returns its answer.
fn worksheet_answer(tab: &mut Tab) -> String {
    tab.follow(WORKSHEET);
    let cards = &tab.app.learn().shown_card().unwrap().lesson.cards;
    let place = cards.iter().position(|card| card.task.is_experiment());
    tab.send(Msg::Learn(LearnMsg::GoTo(place.unwrap())));
    tab.app.learn().homework.notes.text.clone()
}

fn write_in_worksheet(tab: &mut Tab, text: &str) {
    worksheet_answer(tab);
    press(tab, CardMsg::Notes(NotesMsg::Write(text.into())));
}

/// Solves the second of the two tasks, and hands it in.
fn do_homework(tab: &mut Tab, name: &str) {
    tab.drop_file("tasks.toml", TWO_TASKS);
    if !tab.app.learn().homework.earlier_students.is_empty() {
        identify(tab, None);
    }
    tab.send(Msg::Learn(LearnMsg::GoTo(1)));
    pause(tab, &[1, 2]);
    assert_eq!(hand_in(tab, name), 1);
}

fn answer_question(tab: &mut Tab, choice: Choice) {
    tab.follow("learn");
    tab.reload();
    tab.follow(&format!("lesson/{QUESTION}"));
    press(tab, CardMsg::Answer(choice));
}

fn wait_a_minute(tabs: [&Tab; 2]) {
    let later = tabs.iter().map(|tab| tab.browser().date.get()).max();
    for tab in tabs {
        tab.browser().date.set(later.unwrap() + 60_000);
    }
}

#[test]
fn export_takes_all_work_to_another_browser() {
    let mut tab = Tab::new();
    tab.follow("lesson/raft-in-five-minutes/majority-of-votes");
    answer_question(&mut tab, Choice::NotSure);
    write_in_worksheet(&mut tab, "Because of the timers.");
    do_homework(&mut tab, "Ana");
    tab.follow("practice");
    tab.send(Msg::Exam(ExamMsg::ChooseKind(Some(Kind::Possible))));
    tab.send(Msg::Exam(ExamMsg::Say(true)));
    tab.send(Msg::Exam(ExamMsg::Check));
    let file = export(&mut tab);

    let mut other = Tab::new();
    let added = WorkTally {
        cards: 2,
        places: 2,
        has_levels: true,
        worksheets: vec!["Elections and replication".into()],
        homework: vec!["Two tasks".into()],
    };
    assert_eq!(import(&mut other, &file), imported(added));
    let tour = other.app.learn().continuation(&TOUR);
    assert_eq!(tour.unwrap().card, "majority-of-votes");
    assert_eq!(worksheet_answer(&mut other), "Because of the timers.");
    other.follow("my-lesson/two-tasks/two");
    assert_eq!(other.app.learn().homework.last_name, "Ana");
    assert_eq!(hand_in(&mut other, "Ana"), 1);

    let nothing = imported(WorkTally::default());
    assert_eq!(import(&mut other, &file), nothing);
}

#[test]
fn newer_work_holds_in_both_directions() {
    let mut laptop = Tab::new();
    let mut desktop = Tab::new();
    write_in_worksheet(&mut laptop, "First");
    let first = export(&mut laptop);

    wait_a_minute([&laptop, &desktop]);
    write_in_worksheet(&mut laptop, "Second");
    wait_a_minute([&laptop, &desktop]);
    // The time of the import does not count as that of the work.
    import(&mut desktop, &first);
    import(&mut desktop, &export(&mut laptop));
    assert_eq!(worksheet_answer(&mut desktop), "Second");

    import(&mut desktop, &first);
    assert_eq!(worksheet_answer(&mut desktop), "Second");
}

#[test]
fn import_keeps_a_newer_miss_and_the_further_bookmark() {
    let mut tab = Tab::new();
    import(&mut tab, "chapter/how-raft-works/repairing-a-log\n");
    answer_question(&mut tab, Choice::NotSure);

    for (anchor, further) in [
        ("the-whole-algorithm", "the-whole-algorithm"),
        ("what-must-be-on-disk", "the-whole-algorithm"),
    ] {
        import(
            &mut tab,
            &format!("{QUESTION}\r\nchapter/how-raft-works/{anchor}\r\n"),
        );
        let progress = &tab.app.learn().progress;
        assert_eq!(progress.bookmark(&CHAPTERS[0]).unwrap().anchor, further);
        assert!(matches!(
            progress.of(QUESTION.into()),
            Some(CardStatus::Due { .. })
        ));
    }
}

#[test]
fn earlier_miss_does_not_return_to_a_chapters_question() {
    let mut tab = Tab::new();
    import(&mut tab, "question/how-raft-works/two-of-four/1\n");

    let news = import(&mut tab, "question/how-raft-works/two-of-four/0 done\n");
    assert_eq!(news, imported(WorkTally::default()));
    let learn = tab.app.learn();
    assert!(matches!(
        learn.progress.answered(&CHAPTERS[0])[..],
        [(_, true)]
    ));
    assert_eq!(learn.stored.cards, 1);
}

#[test]
fn student_who_began_in_two_browsers_stays_one_student() {
    let mut laptop = Tab::new();
    do_homework(&mut laptop, "Ana");
    let mut desktop = Tab::new();
    wait_a_minute([&laptop, &desktop]);
    desktop.drop_file("tasks.toml", TWO_TASKS);
    pause(&mut desktop, &[3]);
    assert_eq!(hand_in(&mut desktop, "Ana"), 1);

    import(&mut desktop, &export(&mut laptop));
    desktop.follow("my-lesson/two-tasks/one");
    assert_eq!(hand_in(&mut desktop, "Ana"), 2);
}

#[test]
fn practice_from_two_browsers_joins() {
    let mut laptop = Tab::new();
    write_in_worksheet(&mut laptop, "First");
    let mut desktop = Tab::new();
    wait_a_minute([&laptop, &desktop]);
    let later_card = format!("{WORKSHEET}/one-write");
    desktop.follow(&later_card);
    press(
        &mut desktop,
        CardMsg::Notes(NotesMsg::Write("Later".into())),
    );

    import(&mut desktop, &export(&mut laptop));
    assert_eq!(worksheet_answer(&mut desktop), "First");
    desktop.follow(&later_card);
    assert_eq!(desktop.app.learn().homework.notes.text, "Later");
}

#[test]
fn shared_browser_exports_and_deletes_only_the_present_students_homework() {
    let mut tab = Tab::new();
    do_homework(&mut tab, "Ana");
    do_homework(&mut tab, "Ben");

    let file = export(&mut tab);
    assert!(file.contains(" Ben") && !file.contains(" Ana"), "{file}");
    let has_left_out = true;
    assert_eq!(
        tab.app.learn().news,
        Some(ProgressNews::Exported { has_left_out })
    );

    delete(&mut tab, true);
    tab.drop_file("tasks.toml", TWO_TASKS);
    let students = &tab.app.learn().homework.earlier_students;
    assert_eq!(
        Vec::from_iter(students.iter().map(|student| &student.name)),
        ["Ana"]
    );
}

#[test]
fn deleting_does_not_make_the_other_students_homework_ones_own() {
    let mut tab = Tab::new();
    tab.drop_file("tasks.toml", TWO_TASKS);
    pause(&mut tab, &[3]);
    do_homework(&mut tab, "Ben");

    delete(&mut tab, true);
    assert!(tab.app.learn().stored.homework.is_empty());
    tab.follow("my-lesson/two-tasks/one");
    assert_eq!(tab.app.learn().homework.earlier_students.len(), 1);
}

#[test]
fn name_on_a_practice_report_keeps_the_homework_in_the_export() {
    let mut tab = Tab::new();
    do_homework(&mut tab, "Ana");
    write_in_worksheet(&mut tab, "Mine");
    press(&mut tab, CardMsg::Sign("Ana Silva".into()));
    tab.reload();
    assert_eq!(tab.app.learn().homework.last_name, "Ana Silva");

    let mut other = Tab::new();
    import(&mut other, &export(&mut tab));
    assert_eq!(other.app.learn().stored.homework, ["Two tasks"]);
}

#[test]
fn export_has_nothing_of_a_lecturer() {
    let mut tab = Tab::open(&Rc::default(), "teach");
    tab.send(Msg::OpenWorksheet(ReadyWorksheet::ALL[0]));
    tab.send(Msg::UseHomework(HomeworkUse::Try));
    tab.drop_file("homework.toml", &project_file("examples/homework.toml"));
    tab.follow("");
    tab.make_run(7);

    let stored = format!("{:?}", tab.browser().storage.borrow());
    let file = export(&mut tab);
    for secret in [
        "\\nwhy = ",
        "solution",
        "flotilla-homework-draft",
        "flotilla-lab-run",
    ] {
        assert!(
            stored.contains(secret) && !file.contains(secret),
            "{secret}"
        );
    }
}

#[test]
fn deleting_covers_practice_and_leaves_homework_unless_asked() {
    let mut tab = Tab::new();
    answer_question(&mut tab, Choice::NotSure);
    do_homework(&mut tab, "Ana");
    write_in_worksheet(&mut tab, "Mine");
    let file = export(&mut tab);

    delete(&mut tab, false);
    let left = WorkTally {
        homework: vec!["Two tasks".into()],
        ..WorkTally::default()
    };
    assert_eq!(tab.app.learn().stored, left);

    delete(&mut tab, true);
    assert!(tab.app.learn().stored.is_empty());
    assert_eq!(tab.app.learn().unfinished(Lang::English), []);

    import(&mut tab, &file);
    assert_eq!(tab.app.learn().unfinished(Lang::English).len(), 3);
    delete(&mut tab, true);
    assert_eq!(worksheet_answer(&mut tab), "");
}

#[test]
fn question_that_opens_after_a_deletion_stays_open() {
    let mut tab = Tab::new();
    delete(&mut tab, false);
    tab.follow("be-the-server");

    // The page sends this when another tab stores an answer.
    press(&mut tab, CardMsg::Notes(NotesMsg::Refresh));
    assert!(tab.app.round().is_some());
}

#[test]
fn other_files_are_refused_with_their_reason() {
    let mut tab = Tab::new();
    answer_question(&mut tab, Choice::NotSure);
    let file = export(&mut tab);

    let mut other = Tab::new();
    import(&mut other, QUESTION);
    let stored = other.browser().storage.borrow().clone();
    for (text, why) in [
        (" \n", FileRefusal::Empty),
        (TWO_TASKS, FileRefusal::NoProgress),
        ("https://example.org/#lab", FileRefusal::NoProgress),
        ("src/main.rs", FileRefusal::NoProgress),
        (r#"{"version": 1, "marks": []}"#, FileRefusal::NoProgress),
        (&file[..file.len() / 2], FileRefusal::Damaged),
        (
            &file.replace("flotilla-lessons", "flotilla-lecture"),
            FileRefusal::Damaged,
        ),
        (
            &file.replace("\"version\": 1", "\"version\": 2"),
            FileRefusal::Newer,
        ),
    ] {
        assert_eq!(
            import(&mut other, text),
            ProgressNews::Refused(why),
            "{text}"
        );
        assert_eq!(*other.browser().storage.borrow(), stored);
    }
}

#[test]
fn dates_are_no_progress() {
    let mut tab = Tab::new();
    for text in ["01/02", "01/02/2027\n3/4\n"] {
        let news = import(&mut tab, text);
        assert_eq!(news, ProgressNews::Refused(FileRefusal::UnknownLessons));
        assert!(tab.app.learn().progress.is_empty());
    }
}

#[test]
fn older_file_imports_before_its_lessons_are_opened() {
    let mut tab = Tab::new();
    import(&mut tab, "two-tasks/one\nother-tasks/1\n");
    assert_eq!(tab.app.learn().stored.cards, 2);
}

#[test]
fn progress_file_can_be_dropped_anywhere() {
    let mut tab = Tab::new();
    tab.drop_file(
        "progress.json",
        &project_file("tests/stored/files/progress-1.json"),
    );

    assert_eq!(tab.app.screen(), Screen::Contents);
    assert_eq!(worksheet_answer(&mut tab), "Because of the timers.");
    tab.follow("my-lesson/two-tasks/two");
    assert_eq!(hand_in(&mut tab, "Ana"), 1);
}

#[test]
fn missed_question_returns_after_the_readers_midnight() {
    const HOUR: u64 = 3_600_000;
    let los_angeles = Rc::new(Browser {
        utc_offset_minutes: -8 * 60,
        ..Browser::default()
    });
    los_angeles.date.set(47 * HOUR);
    let mut tab = Tab::open(&los_angeles, "");
    answer_question(&mut tab, Choice::NotSure);

    for (hour, due) in [(49, 0), (55, 0), (57, 1)] {
        los_angeles.date.set(hour * HOUR);
        assert_eq!(tab.app.learn().due().count(), due, "{hour}");
    }
}
