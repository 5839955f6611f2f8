//! The browser refuses a write. The work lasts for the visit, erases nothing of another tab, and is stored once it fits.

use std::rc::Rc;

use flotilla_app::Msg;
use flotilla_app::composer::ComposerMsg;
use flotilla_app::editor::EditorMsg;
use flotilla_app::learn::{CardMsg, Choice, LearnMsg, NotesMsg};
use flotilla_app::note::Note;
use flotilla_app::session::act::Act;
use flotilla_app::storage::Stored;

use crate::browser::{Browser, StorageState, Tab};
use crate::homework::press;
use crate::progress_files::{export, import};
use crate::replaced_work::{
    delete_earlier, has_lecture, rename_lecture, shelved_text, with_lecture,
};

const ESSAYS: &str = r#"title = "Essays"
[lesson]
id = "essays"
[[lesson.card]]
id = "a"
experiment = "Watch."
ask = "Why?"
[[lesson.card]]
id = "b"
experiment = "Watch."
ask = "How?"
[[lesson.card]]
id = "c"
experiment = "Watch."
ask = "When?"
"#;
pub const QUESTIONS: [&str; 2] = ["first-election/first-timer", "two-are-left/two-of-four"];
pub const ESSAY_CARDS: [&str; 3] = ["a", "b", "c"];

/// A browser in which a student has opened the homework.
pub fn students_browser() -> Rc<Browser> {
    let mut tab = Tab::new();
    tab.drop_file("essays.toml", ESSAYS);
    tab.browser().clone()
}

pub fn answer(tab: &mut Tab, card: &str) -> String {
    tab.follow("teach");
    tab.follow(&format!("my-lesson/essays/{card}"));
    tab.app.learn().homework.notes.text.clone()
}

pub fn write(tab: &mut Tab, card: &str, text: &str) {
    answer(tab, card);
    press(tab, CardMsg::Notes(NotesMsg::Write(text.into())));
}

pub fn answer_question(tab: &mut Tab, question: &str) {
    tab.follow(&format!("lesson/{question}"));
    press(tab, CardMsg::Answer(Choice::NotSure));
}

/// Adds a line to the progress, as `bookmark.js` does.
pub fn add_bookmark(browser: &Browser, line: &str) {
    let mut storage = browser.storage.borrow_mut();
    let progress = storage.entry(Stored::Progress.name().into()).or_default();
    *progress += &format!("{line}\n");
}

fn long_text() -> String {
    "Because. ".repeat(100)
}

pub fn is_warning(tab: &Tab) -> bool {
    tab.app.note() == Some(&Note::StorageRefused)
}

/// The browser has stored "Short." as the first answer, and refused a long one.
fn with_refused_answer() -> Tab {
    let mut tab = Tab::open(&students_browser(), "teach");
    write(&mut tab, "a", "Short.");
    tab.browser().leave_room(400);
    write(&mut tab, "a", &long_text());
    assert!(is_warning(&tab));
    tab
}

fn make_room(tab: &Tab) {
    tab.browser().state.set(StorageState::Works);
}

#[test]
fn refused_answer_returns_from_an_export() {
    let mut tab = with_refused_answer();
    let file = export(&mut tab);
    tab.reload();
    assert_eq!(answer(&mut tab, "a"), "Short.");

    import(&mut tab, &file);
    assert_eq!(answer(&mut tab, "a"), long_text());
}

#[test]
fn refused_times_do_not_erase_those_of_another_tab() {
    let browser = students_browser();
    let mut one = Tab::open(&browser, "teach");
    write(&mut one, "a", &long_text());
    write(&mut one, "b", "Old.");
    let old_file = export(&mut one);

    // The shorter text fits, but its time has more digits, and does not.
    answer(&mut one, "c");
    browser.state.set(StorageState::Full);
    browser.date.set(1_000_000);
    write(&mut one, "a", "Short.");

    make_room(&one);
    write(&mut Tab::open(&browser, "teach"), "b", "New.");
    one.reload();

    let new_file = export(&mut one);
    let mut elsewhere = Tab::new();
    import(&mut elsewhere, &old_file);
    import(&mut elsewhere, &new_file);
    assert_eq!(answer(&mut elsewhere, "a"), "Short.");
    assert_eq!(answer(&mut elsewhere, "b"), "New.");
}

#[test]
fn refused_answer_erases_no_answer_of_another_tab() {
    let mut one = with_refused_answer();
    write(&mut Tab::open(one.browser(), "teach"), "b", "Theirs.");
    write(&mut one, "a", "Mine.");

    let mut next = Tab::open(one.browser(), "teach");
    assert_eq!(answer(&mut next, "a"), "Mine.");
    assert_eq!(answer(&mut next, "b"), "Theirs.");
}

#[test]
fn later_answer_of_another_tab_replaces_a_refused_one() {
    let mut one = with_refused_answer();
    write(&mut Tab::open(one.browser(), "teach"), "a", "Later.");
    make_room(&one);
    write(&mut one, "b", "Mine.");

    one.reload();
    assert_eq!(answer(&mut one, "a"), "Later.");
}

#[test]
fn refused_progress_erases_no_bookmark() {
    const BOOKMARK: &str = "chapter/how-raft-works/repairing-a-log";
    let mut tab = Tab::new();
    tab.browser().leave_room(0);
    answer_question(&mut tab, QUESTIONS[0]);
    make_room(&tab);
    add_bookmark(tab.browser(), BOOKMARK);
    answer_question(&mut tab, QUESTIONS[1]);

    let stored = &tab.browser().storage.borrow()[Stored::Progress.name()];
    for line in [BOOKMARK, QUESTIONS[0], QUESTIONS[1]] {
        assert!(stored.contains(line), "{stored} lacks {line}");
    }
}

#[test]
fn refused_shelf_erases_no_text_of_another_tab() {
    let type_text = |tab: &mut Tab, text: &str| tab.send(Msg::Editor(EditorMsg::Type(text.into())));
    let mut one = Tab::new();
    type_text(&mut one, "first");
    one.browser().leave_room(100);
    type_text(&mut one, &long_text());
    type_text(&mut Tab::open(one.browser(), ""), "theirs");
    type_text(&mut one, "mine");

    let next = Tab::open(one.browser(), "");
    assert_eq!(next.app.editor().drafts(), ["mine", "theirs"]);
}

#[test]
fn refused_run_erases_no_run_of_another_tab() {
    let mut one = Tab::new();
    let mut other = Tab::open(one.browser(), "");
    one.browser().leave_room(0);
    one.make_run(7);
    make_room(&one);
    other.make_run(8);
    one.crash(2);
    one.wait();

    let mut next = Tab::open(one.browser(), "");
    assert_eq!(next.seed(), 7);
    next.act(Act::LastRun);
    assert_eq!(next.seed(), 8);
}

#[test]
fn undoing_a_refused_run_erases_no_run_of_another_tab() {
    let mut one = Tab::new();
    let mut other = Tab::open(one.browser(), "");
    one.browser().leave_room(0);
    one.make_run(7);
    make_room(&one);
    other.make_run(8);
    one.act(Act::Undo);
    one.wait();

    assert_eq!(Tab::open(one.browser(), "").seed(), 8);
    assert!(!is_warning(&one));
}

#[test]
fn refused_answer_is_stored_once_it_fits() {
    let mut tab = with_refused_answer();
    make_room(&tab);
    tab.reload();
    assert_eq!(answer(&mut tab, "a"), long_text());
}

#[test]
fn warning_ends_with_the_last_refusal_and_returns() {
    let mut tab = with_refused_answer();
    write(&mut tab, "a", "Fits.");
    assert!(!is_warning(&tab));

    write(&mut tab, "a", &long_text());
    assert!(is_warning(&tab));
}

#[test]
fn warning_stays_on_every_screen_until_it_is_dismissed() {
    let mut tab = with_refused_answer();
    tab.follow("learn");
    assert!(is_warning(&tab));

    tab.send(Msg::Note(None));
    tab.send(Msg::Learn(LearnMsg::ShowSearch));
    assert!(!is_warning(&tab));
}

#[test]
fn refused_lecture_and_homework_are_stored_once_they_fit() {
    let browser = Rc::default();
    let mut tab = with_lecture(&browser);
    rename_lecture(&mut with_lecture(&browser), "Theirs");
    browser.leave_room(0);
    rename_lecture(&mut tab, "Mine");
    tab.follow("teach/homework");
    tab.send(Msg::Composer(ComposerMsg::AddExercises));

    make_room(&tab);
    tab.wait();
    let next = Tab::open(&browser, "teach/homework");
    assert_eq!(next.app.talk_session().lecture_view().title, "Mine");
    assert!(has_lecture(&next.app.earlier_talks(), "Theirs"));
    assert_eq!(next.app.composer().draft.items.len(), 3);
    assert!(!is_warning(&tab));
}

#[test]
fn deleting_an_earlier_lecture_makes_room() {
    let browser = Rc::default();
    let mut tab = with_lecture(&browser);
    rename_lecture(&mut with_lecture(&browser), "Theirs");
    browser.leave_room(0);
    rename_lecture(&mut tab, "Mine");
    assert!(is_warning(&tab));

    let theirs = shelved_text(&tab.app.earlier_talks()[0]);
    delete_earlier(&mut tab, theirs);
    assert!(!is_warning(&tab) && !tab.app.has_earlier_talks());
    let next = Tab::open(&browser, "teach");
    assert_eq!(next.app.talk_session().lecture_view().title, "Mine");
}

#[test]
fn only_coursework_outside_a_frame_holds_up_leaving() {
    assert!(with_refused_answer().app.asks_before_leaving());

    let mut lab = Tab::new();
    lab.browser().leave_room(0);
    lab.make_run(7);
    assert!(is_warning(&lab) && !lab.app.asks_before_leaving());

    let frame = Browser {
        is_embedded: true,
        ..Browser::default()
    };
    let mut framed = with_lecture(&Rc::new(frame));
    rename_lecture(&mut framed, "Mine");
    assert!(!framed.app.asks_before_leaving());
}
