//! A lecturer marks written answers, and the marks reach the table and the lists.

use std::ops::Range;
use std::rc::Rc;

use flotilla_app::Msg;
use flotilla_app::grading::{FileRole, GradingMsg, MarkField, MarkingMsg, MarkingNote};
use flotilla_app::learn::{CardMsg, LearnMsg, NotesMsg};
use flotilla_grading::{GradeReplacement, ListChoices, Points, Problem};
use flotilla_text::i18n::Lang;

use crate::browser::{Browser, StorageState, Tab, project_file};
use crate::homework::{pause, press};

pub const HOMEWORK: &str = r#"
title = "Explain"
[lesson]
id = "explain"
[[lesson.card]]
id = "why"
experiment = "Press “Step”."
ask = "Why?"
[[lesson.card]]
id = "pause"
at = "1s"
points = 3
ask = "Pause S3."
goal = { roles = { S3 = "paused" } }
"#;
const LONG: &str = "S3 drew the shortest election timeout, so it asked the others first.";
pub const MOODLE_TITLES: &str = "Identifier,Full name,Status,Grade,Maximum Grade,Grade can be changed,\
    Last modified (submission),Online text,Last modified (grade),Feedback comments\n";

/// The link of a student who has solved the task.
fn link(name: &str, answer: &str) -> String {
    link_with_pause(name, answer, 3)
}

pub fn link_with_pause(name: &str, answer: &str, server: u8) -> String {
    let mut tab = Tab::new();
    tab.drop_file("explain.toml", HOMEWORK);
    press(&mut tab, CardMsg::Notes(NotesMsg::Write(answer.into())));
    tab.send(Msg::Learn(LearnMsg::GoTo(1)));
    pause(&mut tab, &[server]);
    press(&mut tab, CardMsg::HandIn(name.into()));
    format!("#{}", tab.clipboard)
}

/// The maximum is 10. Everybody has a comment by the lecturer, and no grade.
pub fn moodle_list(class: &[(&str, &str)]) -> String {
    let rows = class.iter().zip(101..).map(|((name, answer), number)| {
        let link = link(name, answer);
        format!("Participant {number},{name},Submitted,,10.00,Yes,-,{link},-,Old.\n")
    });
    MOODLE_TITLES.to_owned() + &String::from_iter(rows)
}

/// Like [`moodle_list`], with this grade for everybody.
fn graded_list(class: &[(&str, &str)], grade: &str) -> String {
    moodle_list(class).replace("Submitted,,", &format!("Submitted,{grade},"))
}

fn replacements(tab: &Tab) -> Vec<GradeReplacement> {
    let grading = tab.app.grading();
    let scheme = grading.scheme().unwrap();
    let export = scheme.export(grading.grades.as_ref().unwrap(), "");
    export.replacements(0, grading.choices(0))
}

/// Ticks *Replace the old grade* at these positions among the replacements, or unticks it.
fn replace(tab: &mut Tab, positions: Range<usize>, is_allowed: bool) {
    let keys = Vec::from_iter(replacements(tab).drain(positions).map(|change| change.key));
    send(tab, MarkingMsg::ReplaceGrades { keys, is_allowed });
}

fn lecturer(browser: &Rc<Browser>, list: &str) -> Tab {
    let mut tab = Tab::open(browser, "teach/grade");
    tab.drop_file("explain.toml", HOMEWORK);
    tab.drop_file("list.csv", list);
    tab
}

pub fn send(tab: &mut Tab, msg: MarkingMsg) {
    tab.send(Msg::Grading(GradingMsg::Mark(msg)));
}

pub fn set_value(tab: &mut Tab, typed: &str) {
    let typed = typed.to_owned();
    send(
        tab,
        MarkingMsg::Value {
            experiment: 0,
            typed,
        },
    );
}

pub fn type_into(tab: &mut Tab, field: MarkField, rows: &[usize], typed: &str) {
    let msg = MarkingMsg::Mark {
        experiment: 0,
        rows: rows.to_vec(),
        field,
        typed: typed.to_owned(),
    };
    send(tab, msg);
}

fn mark(tab: &mut Tab, rows: &[usize], points: &str) {
    type_into(tab, MarkField::Points, rows, points);
}

pub fn download(tab: &mut Tab) -> String {
    String::from_utf8(tab.downloads.pop().expect("a file").1).unwrap()
}

pub fn saved(tab: &mut Tab, list: Option<usize>) -> String {
    let site = String::new();
    tab.send(Msg::Grading(GradingMsg::Save { list, site }));
    download(tab)
}

/// One column of the completed list, below the titles.
fn column(tab: &mut Tab, index: usize) -> Vec<String> {
    let list = saved(tab, Some(0));
    let rows = list.lines().skip(1);
    rows.map(|row| row.split(',').nth(index).unwrap().to_owned())
        .collect()
}

fn moodle_grades(tab: &mut Tab) -> Vec<String> {
    column(tab, 3)
}

fn choose(tab: &mut Tab, assignment: Option<usize>) {
    let choices = ListChoices {
        assignment,
        gives_feedback: true,
    };
    send(tab, MarkingMsg::Choose(0, choices));
}

#[test]
fn marks_join_the_total_and_an_unmarked_answer_keeps_the_old_grade() {
    let list = graded_list(&[("Ana", "One."), ("Bo", "Two."), ("Cy", " ")], "1.00");
    let mut tab = lecturer(&Rc::default(), &list);
    replace(&mut tab, 0..3, true);
    choose(&mut tab, None);
    let without_value = [saved(&mut tab, None), saved(&mut tab, Some(0))];
    assert_eq!(moodle_grades(&mut tab), ["3", "3", "3"]);

    set_value(&mut tab, "2");
    mark(&mut tab, &[0], "1,5");
    assert_eq!(moodle_grades(&mut tab), ["4.5", "1.00", "3"]);
    assert_eq!(column(&mut tab, 9)[1], "Old.");
    let grading = tab.app.grading();
    let scheme = grading.scheme().unwrap();
    let export = scheme.export(grading.grades.as_ref().unwrap(), "");
    let description = export.describe_list(0, grading.choices(0), Lang::English);
    assert!(description.contains("One student has an answer without a mark"));

    for wrong in ["2.01", "-1", "good"] {
        mark(&mut tab, &[1], wrong);
        assert_eq!(moodle_grades(&mut tab)[1], "1.00", "{wrong}");
    }
    mark(&mut tab, &[1], "2");
    send(&mut tab, MarkingMsg::Scale(Some(0)));
    assert_eq!(moodle_grades(&mut tab), ["9", "10", "6"]);

    send(&mut tab, MarkingMsg::Scale(None));
    set_value(&mut tab, "two");
    assert!(tab.app.grading().scheme().is_none());
    set_value(&mut tab, "");
    assert_eq!(
        [saved(&mut tab, None), saved(&mut tab, Some(0))],
        without_value
    );
}

#[test]
fn marks_do_not_count_while_the_tasks_have_no_points() {
    let mut tab = lecturer(&Rc::default(), &moodle_list(&[("Ana", "One.")]));
    set_value(&mut tab, "2");
    mark(&mut tab, &[0], "2");
    send(&mut tab, MarkingMsg::GivePoints(None));
    assert_eq!(moodle_grades(&mut tab), [""]);
}

#[test]
fn unseen_item_leaves_the_grade_open() {
    let list = moodle_list(&[("Ana", "One.")]);
    let grader = |homework: &str| {
        let mut tab = Tab::open(&Rc::default(), "teach/grade");
        tab.drop_file("explain.toml", homework);
        tab.drop_file("list.csv", &list);
        choose(&mut tab, None);
        tab
    };

    let mut tab = grader(&HOMEWORK.replace("id = \"pause\"", "id = \"added\""));
    assert_eq!(moodle_grades(&mut tab), [""]);
    assert_eq!(column(&mut tab, 9), ["Old."]);

    let mut tab = grader(&HOMEWORK.replace("id = \"why\"", "id = \"added\""));
    assert_eq!(moodle_grades(&mut tab), ["3"]);
    set_value(&mut tab, "2");
    assert_eq!(moodle_grades(&mut tab), [""]);
    mark(&mut tab, &[0], "1");
    assert_eq!(moodle_grades(&mut tab), ["4"]);
}

#[test]
fn canvas_gets_the_total_and_no_further_column() {
    let gradebook =
        "Student,ID,Section,Week 3 (4711)\n    Points Possible,,,10.00\nAna,101,A,\nBo,102,A,7\n";
    let mut tab = lecturer(&Rc::default(), gradebook);
    tab.drop_file("ana_101_text.html", &link("Ana", "One."));
    tab.drop_file("bo_102_text.html", &link("Bo", "Two."));
    choose(&mut tab, Some(0));
    set_value(&mut tab, "7");
    mark(&mut tab, &[0], "5.5");
    type_into(&mut tab, MarkField::Comment, &[0], "Good.");
    assert_eq!(
        saved(&mut tab, Some(0)),
        "\u{feff}Student,ID,Section,Week 3 (4711)\n    Points Possible,,,10.00\nAna,101,A,8.5\n"
    );

    let later = gradebook
        .replace("Week 3", "Week 2 (4700),Week 3")
        .replace("10.00", "5.00,10.00");
    assert_eq!(
        lecturer(tab.browser(), &later)
            .app
            .grading()
            .choices(0)
            .assignment,
        Some(1)
    );
}

#[test]
fn comment_stays_text_in_moodle_and_in_a_spreadsheet() {
    let mut tab = lecturer(&Rc::default(), &moodle_list(&[("Ana", "One.")]));
    choose(&mut tab, None);
    set_value(&mut tab, "2");
    mark(&mut tab, &[0], "1");
    type_into(&mut tab, MarkField::Comment, &[0], "=A1 <b> & term<=3");

    let feedback = "Old. Results from Flotilla. Item 1: written answer (points: 1 of 2). \
        Comment: “=A1 &lt;b&gt; &amp; term&lt;&#61;3” Item 2: solved";
    let list = saved(&mut tab, Some(0));
    assert!(list.contains(feedback), "{list}");
    let table = saved(&mut tab, None);
    assert!(table.contains("pause,why points,why comment,problems,why,"));
    assert!(table.contains(",1,'=A1 <b> & term<=3,,One.,"), "{table}");
}

#[test]
fn equal_answers_stand_together_and_only_long_ones_are_suspicious() {
    let shouted = LONG.to_uppercase().replace(' ', "\n ");
    let answers = ["", "Yes.", LONG, "yes.", &shouted, "No.", ""];
    let class = Vec::from_iter(
        ["Ana", "Bo", "Cy", "Di", "Ed", "Fay", "Gil"]
            .into_iter()
            .zip(answers),
    );
    let tab = lecturer(&Rc::default(), &moodle_list(&class));

    let groups = &tab.app.grading().grades.as_ref().unwrap().answers[0].groups;
    let groups = Vec::from_iter(
        groups
            .iter()
            .map(|group| (&group.rows[..], group.is_suspicious)),
    );
    let expected: [(&[usize], bool); 4] = [
        (&[1, 3], false),
        (&[2, 4], true),
        (&[5], false),
        (&[0, 6], false),
    ];
    assert_eq!(groups, expected);

    let grades = tab.app.grading().grades.as_ref().unwrap();
    assert_eq!(
        Vec::from_iter((0..7).filter(|&row| grades.has_problem(row))),
        [2, 4]
    );
}

#[test]
fn marks_survive_a_second_tab_a_reload_and_late_work() {
    let browser = Rc::default();
    let list = moodle_list(&[("Ana Peña", "Quorum."), ("Bo", "Quorum."), ("Cy", "Luck.")]);
    let mut first = lecturer(&browser, &list);
    let mut second = lecturer(&browser, &list);
    set_value(&mut first, "2");
    mark(&mut second, &[0, 1], "2");
    mark(&mut first, &[2], "1");
    send(&mut second, MarkingMsg::Refresh);
    assert_eq!(moodle_grades(&mut second), ["5", "5", "4"]);

    // The late student has a marked answer, Cy has changed his, and Ana has handed hers in again.
    first.reload();
    let class = [
        ("Di", "Quorum."),
        ("Cy", "Timers."),
        ("Bo", "Quorum."),
        ("Ana Peña", "Quorum.\n"),
    ];
    first.drop_file("explain.toml", HOMEWORK);
    first.drop_file("list.csv", &moodle_list(&class));
    assert_eq!(moodle_grades(&mut first), ["", "", "5", "5"]);

    let stored = format!("{:?} {:?}", browser.storage, first.storage());
    assert!(!stored.contains("Peña") && !stored.to_lowercase().contains("quorum."));
}

#[test]
fn marks_move_to_another_computer_and_can_be_deleted() {
    let list = moodle_list(&[("Ana", "One."), ("Bo", "Two.")]);
    let mut home = lecturer(&Rc::default(), &list);
    set_value(&mut home, "2");
    mark(&mut home, &[0], "2");
    send(&mut home, MarkingMsg::Save);
    let file = download(&mut home);
    // The first 16 bytes of the SHA-256 sum of "explain\nwhy\nana\none.".
    assert!(file.contains("197da6b742593e752a453286c0526bd5"), "{file}");

    let mut office = lecturer(&Rc::default(), &list);
    mark(&mut office, &[0, 1], "1");
    let note = |tab: &Tab| tab.app.grading().marking.notes().last().cloned().unwrap();
    for damaged in [
        &file[..file.len() - 3],
        "",
        "[]",
        &file.replace("\"2\"", "2"),
    ] {
        send(&mut office, MarkingMsg::Open(Some(damaged.to_owned())));
        assert_eq!(note(&office), MarkingNote::NoMarkbook);
    }
    send(
        &mut office,
        MarkingMsg::Open(Some(file.replace("explain", "other"))),
    );
    assert_eq!(note(&office), MarkingNote::OtherHomework("other".into()));

    send(&mut office, MarkingMsg::Open(Some(file)));
    assert_eq!(
        note(&office),
        MarkingNote::Opened {
            marks: 1,
            replaced: 1,
            changes_choices: false
        }
    );
    assert_eq!(moodle_grades(&mut office), ["5", "4"]);

    send(&mut office, MarkingMsg::Delete);
    let stored = office.browser().storage.borrow().clone();
    assert!(!stored.keys().any(|key| key.starts_with("flotilla-marks/")));
    send(&mut office, MarkingMsg::Undo);
    assert_eq!(moodle_grades(&mut office), ["5", "4"]);
}

#[test]
fn full_storage_keeps_the_marks_for_this_visit_and_warns() {
    let mut tab = lecturer(&Rc::default(), &moodle_list(&[("Ana", "One.")]));
    tab.browser().state.set(StorageState::Full);
    set_value(&mut tab, "2");
    mark(&mut tab, &[0], "2");
    assert_eq!(moodle_grades(&mut tab), ["5"]);
    assert!(tab.was_warned && !tab.app.grading().marking.is_kept);

    tab.browser().state.set(StorageState::Works);
    mark(&mut tab, &[0], "1");
    assert!(tab.app.grading().marking.is_kept);
}

#[test]
fn refused_marks_are_stored_once_they_fit() {
    let list = moodle_list(&[("Ana", "One.")]);
    let mut tab = lecturer(&Rc::default(), &list);
    tab.browser().leave_room(0);
    set_value(&mut tab, "2");
    mark(&mut tab, &[0], "2");

    tab.browser().state.set(StorageState::Works);
    tab.wait();
    assert_eq!(tab.app.note(), None);
    assert_eq!(moodle_grades(&mut lecturer(tab.browser(), &list)), ["5"]);
}

#[test]
fn frame_does_not_claim_to_keep_the_marks() {
    let browser = Browser {
        is_embedded: true,
        ..Browser::default()
    };
    let mut tab = lecturer(&Rc::new(browser), &moodle_list(&[("Ana", "One.")]));
    assert!(!tab.app.grading().marking.is_kept);
    set_value(&mut tab, "2");
    assert!(!tab.app.grading().marking.is_kept);
}

#[test]
fn grading_choices_are_kept_with_the_marks() {
    let list = moodle_list(&[("Ana", "One.")]);
    let mut home = lecturer(&Rc::default(), &list);
    set_value(&mut home, "4");
    mark(&mut home, &[0], "1");
    send(
        &mut home,
        MarkingMsg::TaskPoints {
            task: 0,
            typed: "1".into(),
        },
    );
    send(&mut home, MarkingMsg::Scale(Some(0)));
    choose(&mut home, None);
    assert_eq!(moodle_grades(&mut home), ["4"]);
    let completed = saved(&mut home, Some(0));
    assert_eq!(
        saved(&mut lecturer(home.browser(), &list), Some(0)),
        completed
    );

    let mut without_list = lecturer(home.browser(), &link("Ana", "One."));
    assert!(saved(&mut without_list, None).contains("\nAna,1,4,"));

    send(&mut home, MarkingMsg::Save);
    let file = download(&mut home);
    let mut office = lecturer(&Rc::default(), &list);
    office.drop_file("explain-marks.json", &file);
    assert_eq!(office.app.grading().grades.as_ref().unwrap().rows.len(), 1);
    assert_eq!(office.app.grading().unopened_mark_files().count(), 1);
    assert_eq!(moodle_grades(&mut office), ["3"]);
    send(&mut office, MarkingMsg::Open(Some(file)));
    assert_eq!(saved(&mut office, Some(0)), completed);
}

#[test]
fn backslash_escapes_no_quote_in_moodle() {
    let mut tab = lecturer(&Rc::default(), &moodle_list(&[("Ana", "One.")]));
    choose(&mut tab, None);
    set_value(&mut tab, "2");
    mark(&mut tab, &[0], "1");
    type_into(&mut tab, MarkField::Comment, &[0], r#"Write "a\", not b\"#);
    let list = saved(&mut tab, Some(0));
    assert_eq!(
        list.matches(r#"Write ""a&#92;"", not b&#92;"#).count(),
        2,
        "{list}"
    );
}

/// Grades the stored homework with these marks, once from the storage and once from a file.
fn assert_marks_give(marks: &str, rows: [&str; 3]) {
    let file = |name| project_file(&format!("tests/stored/files/marked{name}"));
    for is_stored in [true, false] {
        let mut tab = Tab::open(&Rc::default(), "teach/grade");
        if is_stored {
            let key = "flotilla-marks/explain-an-election".to_owned();
            tab.browser().storage.borrow_mut().insert(key, file(marks));
        }
        tab.drop_file("homework.toml", &file(".toml"));
        tab.drop_file("handed-in.txt", &file("-handed-in.txt"));
        if !is_stored {
            send(&mut tab, MarkingMsg::Open(Some(file(marks))));
        }

        let table = saved(&mut tab, None);
        for cells in rows {
            assert!(table.contains(cells), "{table}");
        }
    }
}

#[test]
fn stored_marks_give_the_same_grades() {
    assert_marks_give(
        "-marks.json",
        [",3,3,,", ",0.5,0.5,All logs were empty.,", ",,not marked,"],
    );
    assert_marks_give("-wide-marks.json", [",3,3,,", ",0.5,0.5,,", ",1,1,,"]);
    assert_marks_give(
        "-comma-marks.json",
        [
            ",3,3,,",
            ",1.13,1.13,All logs were empty.,",
            ",,not marked,",
        ],
    );
    assert_marks_give("-decimals-marks.json", [",3,3,,", ",2.63,2.63,,", ",1,1,,"]);
}

#[test]
fn stored_points_and_scale_give_the_same_grades() {
    let file = |name| project_file(&format!("tests/stored/files/scaled{name}"));
    for is_stored in [true, false] {
        let mut tab = Tab::open(&Rc::default(), "teach/grade");
        if is_stored {
            let key = "flotilla-marks/stop-a-small-cluster".to_owned();
            tab.browser()
                .storage
                .borrow_mut()
                .insert(key, file("-marks.json"));
        }
        tab.drop_file("homework.toml", &file(".toml"));
        tab.drop_file("sheet.csv", &file("-second.csv"));
        if !is_stored {
            send(&mut tab, MarkingMsg::Open(Some(file("-marks.json"))));
        }

        assert_eq!(column(&mut tab, 4), ["90", "10"]);
    }
}

#[test]
fn stored_choice_keeps_the_old_grade() {
    let file = |name| project_file(&format!("tests/stored/files/scaled{name}"));
    let mut tab = Tab::open(&Rc::default(), "teach/grade");
    let key = "flotilla-marks/stop-a-small-cluster".to_owned();
    tab.browser()
        .storage
        .borrow_mut()
        .insert(key, file("-kept-marks.json"));
    tab.drop_file("homework.toml", &file(".toml"));
    tab.drop_file("sheet.csv", &file("-graded.csv"));

    assert_eq!(column(&mut tab, 4), ["40.00", "55.00"]);
    replace(&mut tab, 0..1, true);
    assert_eq!(column(&mut tab, 4), ["100", "55.00"]);
}

#[test]
fn dash_is_nobodys_signature() {
    let shared = link("-", "One.");
    let tab = lecturer(
        &Rc::default(),
        &format!("Name,Link\nAna,{shared}\nBo,{shared}\n"),
    );
    let rows = &tab.app.grading().grades.as_ref().unwrap().rows;
    assert_eq!(rows.len(), 2);
    for row in rows {
        assert!(row.problems().any(|problem| *problem == Problem::Unsigned));
        assert!(!row.has_grade());
    }
}

#[test]
fn old_grade_is_replaced_only_on_request() {
    let class = [("Ana", "One."), ("Bo", "Two.")];
    let list = graded_list(&class, "1.00");
    let browser = Rc::default();
    let mut tab = lecturer(&browser, &list);
    choose(&mut tab, None);
    assert_eq!(moodle_grades(&mut tab), ["1.00", "1.00"]);
    assert_eq!(column(&mut tab, 9), ["Old.", "Old."]);
    replace(&mut tab, 1..2, true);

    let mut tab = lecturer(&browser, &list);
    assert_eq!(moodle_grades(&mut tab), ["1.00", "3"]);
    assert_eq!(saved(&mut tab, Some(0)).matches("Results from").count(), 1);
    assert!(!format!("{:?}", browser.storage).contains("Bo"));

    // The tick was for the grade 1, and not for the one after an appeal.
    let mut later = lecturer(&browser, &graded_list(&class, "8.00"));
    assert_eq!(moodle_grades(&mut later), ["8.00", "8.00"]);

    replace(&mut tab, 0..2, false);
    assert_eq!(moodle_grades(&mut tab), ["1.00", "1.00"]);
}

#[test]
fn feedback_can_be_written_again_whatever_the_comments_say() {
    let link = link("Ana", "One.");
    let with_feedback = |feedback: &str, comment: &str| {
        let list = format!(
            "{MOODLE_TITLES}Participant 1,Ana,Submitted,,10.00,Yes,-,{link},-,{feedback}\n"
        );
        let mut tab = lecturer(&Rc::default(), &list);
        choose(&mut tab, None);
        set_value(&mut tab, "2");
        mark(&mut tab, &[0], "1");
        type_into(&mut tab, MarkField::Comment, &[0], comment);
        column(&mut tab, 9).remove(0)
    };

    for comment in [
        "Good.",
        "“Term” is wrong. Item 2: see §5.",
        "5” tall",
        "“open",
    ] {
        let first = with_feedback("Before.", comment) + " After.";
        assert_eq!(with_feedback(&first, comment), first);

        // A lone quotation mark hides the end of the comment, so it stays.
        let is_balanced = comment.matches('“').count() == comment.matches('”').count();
        let second = with_feedback(&first, "New.");
        assert_eq!(second.contains(comment), !is_balanced, "{second}");
        assert!(
            second.starts_with("Before. ")
                && second.contains(" After.")
                && second.contains("“New.”")
        );
    }
}

#[test]
fn locked_grade_is_not_said_to_change() {
    let list = graded_list(&[("Ana", "One.")], "1.00").replace(",Yes,", ",No,");
    let tab = lecturer(&Rc::default(), &list);

    let sentences = Vec::from_iter(
        replacements(&tab)
            .iter()
            .map(|change| change.say(Lang::English)),
    );
    assert_eq!(
        sentences,
        ["The grade of Ana (ID 101) stays 1, and does not become 3."]
    );
}

#[test]
fn item_without_points_is_asked_for_and_erases_no_others() {
    let third = "[[lesson.card]]\nid = 'win'\nexercise = 'win'\n";
    let mut tab = Tab::open(&Rc::default(), "teach/grade");
    tab.drop_file("explain.toml", &format!("{HOMEWORK}{third}"));
    tab.drop_file("list.csv", &moodle_list(&[("Ana", "One.")]));

    for proposal in [None, Some(vec![Points(100); 2])] {
        send(&mut tab, MarkingMsg::GivePoints(proposal));
    }
    assert_eq!(tab.app.grading().typed_points().unwrap(), ["3", ""]);
    assert!(tab.app.grading().scheme().is_none());

    // Ana's copy lacks the third item, so she has a total only while it is worth nothing.
    for (typed, grade) in [("2", ""), ("0", "3")] {
        let typed = typed.to_owned();
        send(&mut tab, MarkingMsg::TaskPoints { task: 1, typed });
        assert_eq!(moodle_grades(&mut tab), [grade]);
    }
}

#[test]
fn lecturer_says_whose_a_changed_file_is() {
    let corrected = HOMEWORK.replace("points = 3", "points = 5");
    let list = moodle_list(&[("Ana", "One.")]);
    let rows = |tab: &Tab| tab.app.grading().grades.as_ref().unwrap().rows.len();

    for (role, count, grade) in [
        (Some(FileRole::Assignment), 1, "6"),
        (Some(FileRole::Submission), 2, "4"),
        (None, 1, "4"),
    ] {
        let mut tab = lecturer(&Rc::default(), &list);
        set_value(&mut tab, "2");
        mark(&mut tab, &[0], "1");
        tab.drop_file("new.toml", &corrected);
        tab.drop_file("new.toml", &corrected);
        assert_eq!((rows(&tab), tab.app.grading().undecided.len()), (1, 1));
        assert_eq!(moodle_grades(&mut tab), ["4"]);

        tab.send(Msg::Grading(GradingMsg::Decide(0, role)));
        assert_eq!((rows(&tab), tab.app.grading().undecided.len()), (count, 0));
        assert_eq!(moodle_grades(&mut tab), [grade]);

        tab.reload();
        tab.drop_file("list.csv", &list);
        assert_eq!(moodle_grades(&mut tab), [grade]);
    }

    let mut tab = lecturer(&Rc::default(), &list);
    tab.drop_file("explain.toml", HOMEWORK);
    tab.drop_file("folder/Bo.toml", &corrected);
    tab.drop_file(
        "Cy.toml",
        &format!("{HOMEWORK}[[step]]\nat = '2s'\npause = 'S3'\n"),
    );
    assert_eq!((rows(&tab), tab.app.grading().undecided.len()), (3, 0));

    // The lecturer can add a step, too.
    let longer = format!("{corrected}[[step]]\nat = '2s'\npause = 'S3'\n");
    tab.drop_file("new.toml", &longer);
    assert_eq!((rows(&tab), tab.app.grading().undecided.len()), (3, 1));
}

#[test]
fn opened_copy_does_not_become_the_assignment() {
    let points = |tab: &Tab| Some(tab.app.grading().assignment.as_ref()?.lesson.points()?[0].0);
    let mut tab = Tab::new();
    tab.drop_file("explain.toml", HOMEWORK);
    tab.send(Msg::CopyLink);
    assert_eq!(points(&Tab::open(&Rc::default(), &tab.clipboard)), None);

    tab.drop_file("Bo.toml", &HOMEWORK.replace("points = 3", "points = 5"));
    assert_eq!(
        (points(&tab), tab.app.grading().undecided.len()),
        (Some(300), 1)
    );
    tab.reload();
    assert_eq!(points(&tab), Some(300));
}

#[test]
fn points_are_read_like_every_other_number() {
    let mut tab = lecturer(&Rc::default(), &moodle_list(&[("Ana", "One.")]));
    for (typed, hundredths) in [
        ("２．５", Some(250)),
        ("0,5", Some(50)),
        ("1,000", None),
        ("1.000", None),
        ("0,004", None),
    ] {
        let typed = typed.to_owned();
        send(&mut tab, MarkingMsg::TaskPoints { task: 0, typed });
        let scheme = tab.app.grading().unscaled_scheme();
        assert_eq!(scheme.map(|scheme| scheme.values()[0].0), hundredths);
    }
}
