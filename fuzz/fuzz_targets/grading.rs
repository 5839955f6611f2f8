//! Fuzzes grading with one handed-in file. Every submission in it must get a row, and the table and
//! the lists must be written.

#![no_main]

use std::sync::LazyLock;

use flotilla_grading::{
    GradeExport, GradedSubmission, Inbox, ListChoices, Points, ReplacedGrades, Roll,
};
use flotilla_simulator::scenario::{Scenario, parse};
use flotilla_text::i18n::Lang;
use flotilla_text::util::at_once::at_once;
use libfuzzer_sys::fuzz_target;

static ASSIGNMENT: LazyLock<Scenario> = LazyLock::new(|| {
    parse(include_str!("../../tests/data/homework/task.toml")).expect("it is a scenario")
});

fuzz_target!(|bytes: &[u8]| {
    // The path decides how a file is read.
    let path = match bytes {
        [b'P', b'K', ..] => "submissions.zip",
        [b'<', ..] => "penaana_101_text.html",
        _ => "class.txt",
    };
    let mut inbox = Inbox::default();
    at_once(inbox.add_file(path, bytes, &async || ()));
    for remark in &inbox.remarks {
        assert!(!remark.say(Lang::English).is_empty());
    }

    let grade = |it| at_once(GradedSubmission::of(&ASSIGNMENT, it, &async || ()));
    let mut rows: Vec<_> = inbox.submissions().into_iter().map(grade).collect();
    let roll = Roll::new(&rows);
    let repetitions = Vec::from_iter((0..rows.len()).map(|place| roll.repetitions(place)));
    for (row, repetitions) in rows.iter_mut().zip(repetitions) {
        row.repetitions = repetitions;
    }
    let export = GradeExport {
        assignment: &ASSIGNMENT,
        inbox: &inbox,
        rows: &rows,
        points: &[Points(100)],
        site: "",
        marked: &[],
        replaced_grades: &ReplacedGrades::All,
    };
    assert_eq!(export.json().lines().count(), rows.len());
    assert!(export.csv(b',').lines().count() > rows.len());
    for position in 0..inbox.lists.len() {
        let list = export.completed_list(position, ListChoices::default(), b',');
        assert!(list.starts_with('\u{feff}'));
    }
});
