//! Something that the user has made is replaced only once it is safe elsewhere.

use std::rc::Rc;

use flotilla_app::composer::{Composer, ComposerMsg};
use flotilla_app::editor::EditorMsg;
use flotilla_app::exam::ExamMsg;
use flotilla_app::note::{Arrival, Note};
use flotilla_app::session::act::{Act, LectureAct};
use flotilla_app::storage::{RunPlace, ShelvedText};
use flotilla_app::unsaved::UnsavedAnswer;
use flotilla_app::{EarlierTalk, Msg};
use flotilla_course::draft::ItemField;
use flotilla_raft::Time;
use flotilla_simulator::scenario::parse;

use crate::browser::{Browser, StorageState, Tab, own_steps};
use crate::controls::add_stop;

const LOGS: &str = "S1: 1 1 7\nS2: 1 1\nS3: 1";
pub const LECTURE: &str = "title = 'Other'\n[[run]]\ntitle = 'One'";

fn restarted(tab: &mut Tab, address: &str) -> Tab {
    tab.send(Msg::Leave);
    Tab::open(tab.browser(), address)
}

fn link_with_seed(seed: u64) -> String {
    let mut sender = Tab::new();
    sender.make_run(seed);
    sender.send(Msg::CopyLink);
    sender.clipboard
}

fn last_download(tab: &Tab) -> &str {
    str::from_utf8(&tab.downloads.last().unwrap().1).unwrap()
}

pub fn has_lecture(talks: &[EarlierTalk], title: &str) -> bool {
    talks
        .iter()
        .any(|talk| matches!(talk, EarlierTalk::Lecture(lecture, _) if lecture.title == title))
}

pub fn with_lecture(browser: &Rc<Browser>) -> Tab {
    let mut tab = Tab::open(browser, "teach");
    tab.drop_file("lecture.toml", LECTURE);
    tab
}

pub fn rename_lecture(tab: &mut Tab, title: &str) {
    tab.act(Act::Lecture(LectureAct::Title(title.into())));
    tab.send(Msg::Leave);
}

pub fn shelved_text(talk: &EarlierTalk) -> ShelvedText {
    let (EarlierTalk::Lecture(_, text) | EarlierTalk::Run(_, text)) = talk;
    text.clone()
}

pub fn delete_earlier(tab: &mut Tab, text: ShelvedText) {
    tab.send(Msg::AskToDeleteEarlier(String::new(), text));
    tab.send(Msg::DeleteEarlier);
}

fn with_stop() -> Tab {
    let mut tab = Tab::new();
    tab.make_run(7);
    tab.send(Msg::Prepare);
    add_stop(&mut tab);
    tab
}

#[test]
fn own_run_outlasts_acting_on_a_link() {
    let mut tab = Tab::new();
    tab.make_run(7);
    tab.visit(&link_with_seed(8));
    tab.crash(2);

    let mut next = restarted(&mut tab, "");
    assert_eq!(next.seed(), 8);
    next.act(Act::LastRun);
    assert_eq!((next.seed(), own_steps(next.app.session()).len()), (7, 1));
    assert!(!next.app.session().run().has_last);
}

#[test]
fn run_of_a_closed_tab_outlasts_another_tab() {
    let mut first = Tab::new();
    first.make_run(7);
    Tab::open(first.browser(), "").make_run(8);
    first.crash(2);

    let mut next = restarted(&mut first, "");
    next.act(Act::LastRun);
    assert_eq!(next.seed(), 8);
}

#[test]
fn prepared_stops_outlast_many_presented_runs() {
    let mut tab = with_stop();
    for seed in 10..35 {
        tab.follow("");
        tab.make_run(seed);
        tab.send(Msg::Present);
        tab.crash(2);
        tab.send(Msg::Escape);
    }

    let mut next = restarted(&mut tab, "teach");
    let talk = next.app.earlier_talks().pop().unwrap();
    next.send(Msg::OpenEarlierTalk(Box::new(talk)));
    assert_eq!(next.address(), "teach/prepare");
    assert_eq!(
        (next.seed(), next.app.session().presentation().stops.len()),
        (7, 1)
    );
}

#[test]
fn every_prepared_run_stays() {
    let mut tab = with_stop();
    for seed in 10..35 {
        tab.follow("");
        tab.make_run(seed);
        tab.send(Msg::Prepare);
        add_stop(&mut tab);
    }

    let mut next = restarted(&mut tab, "teach");
    let oldest = next.app.earlier_talks().pop().unwrap();
    next.send(Msg::OpenEarlierTalk(Box::new(oldest)));
    assert_eq!(next.seed(), 7);
}

#[test]
fn own_lecture_outlasts_changing_another() {
    let mut tab = with_stop();
    tab.act(Act::Lecture(LectureAct::Add));
    tab.act(Act::Lecture(LectureAct::Title("Mine".into())));
    tab.drop_file("other.toml", LECTURE);
    tab.act(Act::Lecture(LectureAct::Title("Changed".into())));

    let mut next = restarted(&mut tab, "teach");
    let talk = next.app.earlier_talks().remove(0);
    assert!(matches!(&talk, EarlierTalk::Lecture(lecture, _) if lecture.title == "Mine"));
    next.send(Msg::OpenEarlierTalk(Box::new(talk)));

    let last = restarted(&mut next, "teach");
    assert_eq!(last.app.talk_session().lecture_view().title, "Mine");
    let talk = &last.app.earlier_talks()[0];
    assert!(matches!(talk, EarlierTalk::Lecture(lecture, _) if lecture.title == "Changed"));
}

#[test]
fn edited_lecture_replaces_only_its_own_earlier_version() {
    let lecture = |run: &str| format!("title = 'Mine'\n[[run]]\ntitle = '{run}'");
    let mut tab = Tab::new();
    tab.send(Msg::Editor(EditorMsg::Run(lecture("One"))));
    tab.send(Msg::Leave);
    tab.send(Msg::Editor(EditorMsg::Run(lecture("Two"))));
    tab.send(Msg::Leave);
    assert!(!has_lecture(&tab.app.earlier_talks(), "Mine"));

    let mut other = Tab::open(tab.browser(), "teach");
    other.drop_file("other.toml", LECTURE);
    other.act(Act::Lecture(LectureAct::Title("Theirs".into())));
    other.send(Msg::Leave);
    tab.send(Msg::Editor(EditorMsg::Run(lecture("Three"))));

    let talks = restarted(&mut tab, "teach").app.earlier_talks();
    assert!(has_lecture(&talks, "Theirs"));
}

#[test]
fn no_lecture_leaves_the_shelf() {
    let mut tab = Tab::new();
    for week in 1..=23 {
        tab.drop_file("week.toml", "title = 'Week'\n[[run]]\ntitle = 'One'");
        tab.act(Act::Lecture(LectureAct::Title(format!("Week {week}"))));
    }

    let talks = restarted(&mut tab, "teach").app.earlier_talks();
    assert!(has_lecture(&talks, "Week 1"));
}

#[test]
fn two_tabs_that_edit_in_turn_shelve_one_lecture() {
    let browser = Rc::default();
    let mut tabs = [with_lecture(&browser), with_lecture(&browser)];
    for turn in 0..50 {
        rename_lecture(&mut tabs[turn % 2], &format!("Turn {turn}"));
    }

    let talks = Tab::open(&browser, "teach").app.earlier_talks();
    assert_eq!(talks.len(), 1);
    assert!(has_lecture(&talks, "Turn 48"));
}

#[test]
fn reopened_lecture_stays_on_the_shelf_as_it_was() {
    let mut tab = with_lecture(&Rc::default());
    rename_lecture(&mut tab, "Last year");
    tab.drop_file("other.toml", LECTURE);
    let talk = tab.app.earlier_talks().remove(0);
    tab.send(Msg::OpenEarlierTalk(Box::new(talk)));
    tab.wait();
    rename_lecture(&mut tab, "This year");

    assert!(has_lecture(&tab.app.earlier_talks(), "Last year"));
}

#[test]
fn delete_finds_its_work_after_the_shelf_has_changed() {
    let shelve = |tab: &mut Tab, title: &str| {
        rename_lecture(tab, title);
        tab.drop_file("other.toml", LECTURE);
    };
    let mut tab = with_lecture(&Rc::default());
    shelve(&mut tab, "Chosen");
    let chosen = shelved_text(&tab.app.earlier_talks()[0]);
    shelve(&mut with_lecture(tab.browser()), "Later");

    delete_earlier(&mut tab, chosen);
    let talks = restarted(&mut tab, "teach").app.earlier_talks();
    assert!(has_lecture(&talks, "Later") && !has_lecture(&talks, "Chosen"));
}

#[test]
fn earlier_run_and_homework_can_be_deleted() {
    let mut tab = with_stop();
    tab.follow("");
    tab.make_run(8);
    tab.send(Msg::Prepare);
    tab.follow("teach/homework");
    tab.send(Msg::Composer(ComposerMsg::AddExercises));
    tab.send(Msg::Composer(ComposerMsg::StartAnew));

    let run = shelved_text(&tab.app.earlier_talks()[0]);
    let homework = Composer::shelved_text(&tab.app.composer().shelf[0]);
    delete_earlier(&mut tab, run);
    delete_earlier(&mut tab, homework);
    assert!(tab.app.composer().shelf.is_empty());

    let next = restarted(&mut tab, "teach/homework");
    assert!(!next.app.has_earlier_talks() && next.app.composer().shelf.is_empty());
}

#[test]
fn no_typed_text_leaves_its_shelf() {
    let browser = Rc::default();
    for number in 1..=23 {
        let mut tab = Tab::open(&browser, "");
        tab.send(Msg::Editor(EditorMsg::Type(format!("seed = {number}"))));
        tab.send(Msg::Exam(ExamMsg::Ask(format!("S1: {number}"))));
    }

    let next = Tab::open(&browser, "");
    assert_eq!(next.app.editor().drafts().len(), 23);
    assert_eq!(next.app.typed_logs().len(), 23);
}

#[test]
fn page_says_once_that_it_forgets_the_oldest_run() {
    let mut tab = Tab::new();
    for seed in 1..=21 {
        tab.make_run(seed);
    }
    assert_eq!(tab.app.note(), None);

    tab.make_run(22);
    assert_eq!(tab.app.note(), Some(&Note::OldRunDropped(RunPlace::Lab)));
    tab.make_run(23);
    assert_eq!(tab.app.note(), None);
}

#[test]
fn refused_lecture_does_not_overwrite_that_of_another_tab() {
    let mut one = with_stop();
    one.act(Act::Lecture(LectureAct::Add));
    rename_lecture(&mut one, "First");
    let mut other = Tab::open(one.browser(), "teach");
    other.drop_file("other.toml", LECTURE);
    one.browser().state.set(StorageState::Full);
    rename_lecture(&mut one, "Refused");

    one.browser().state.set(StorageState::Works);
    rename_lecture(&mut other, "Theirs");
    rename_lecture(&mut one, "Mine");

    let talks = restarted(&mut one, "teach").app.earlier_talks();
    assert!(has_lecture(&talks, "Theirs"));
}

#[test]
fn typed_logs_outlast_those_of_an_exercise() {
    let mut tab = Tab::open(&Rc::default(), "logs");
    tab.send(Msg::Exam(ExamMsg::Ask("S1".into())));
    tab.send(Msg::Exam(ExamMsg::Ask(LOGS.into())));
    assert_eq!(tab.app.logs_to_return_to(), None);
    tab.follow("logs/1+2/1/1+2");

    let next = restarted(&mut tab, "logs");
    assert_eq!(next.app.logs_to_return_to().as_deref(), Some(LOGS));
    assert_eq!(next.app.typed_logs(), [LOGS]);
}

#[test]
fn typed_logs_outlast_their_corrections() {
    let typed = format!("The cluster has five servers.\n{LOGS}");
    let mut tab = Tab::open(&Rc::default(), "logs");
    tab.send(Msg::Exam(ExamMsg::Ask(typed.clone())));
    tab.send(Msg::Exam(ExamMsg::Correct(LOGS.into())));
    tab.send(Msg::Exam(ExamMsg::Correct("S1: 1 1 7".into())));

    let next = restarted(&mut tab, "logs");
    assert_eq!(next.app.typed_logs(), ["S1: 1 1 7", typed.as_str()]);
}

#[test]
fn full_storage_asks_before_new_homework() {
    let mut tab = Tab::open(&Rc::default(), "teach/homework");
    tab.send(Msg::Composer(ComposerMsg::AddExercises));
    tab.browser().state.set(StorageState::Full);
    let items = |tab: &Tab| tab.app.composer().draft.items.len();

    tab.send(Msg::Composer(ComposerMsg::StartAnew));
    assert!(tab.app.unsaved().is_some());
    tab.send(Msg::Escape);
    assert!(tab.app.unsaved().is_none());
    assert_eq!((items(&tab), tab.app.composer().shelf.len()), (3, 0));

    tab.send(Msg::Composer(ComposerMsg::StartAnew));
    tab.send(Msg::Unsaved(UnsavedAnswer::Save));
    assert_eq!(items(&tab), 0);
    assert_eq!(
        parse(last_download(&tab))
            .unwrap()
            .lesson
            .unwrap()
            .cards
            .len(),
        3
    );
}

#[test]
fn refused_homework_does_not_overwrite_that_of_another_tab() {
    let mut one = Tab::open(&Rc::default(), "teach/homework");
    one.send(Msg::Composer(ComposerMsg::AddExercises));
    let mut other = Tab::open(one.browser(), "teach/homework");
    one.browser().state.set(StorageState::Full);
    one.send(Msg::Composer(ComposerMsg::AddExercises));

    one.browser().state.set(StorageState::Works);
    other.send(Msg::Composer(ComposerMsg::AddExperiment));
    one.send(Msg::Composer(ComposerMsg::Title("Week 3".into())));

    let next = restarted(&mut one, "teach/homework");
    let composer = next.app.composer();
    assert_eq!(composer.draft.title, "Week 3");
    assert_eq!(composer.draft.items.len(), 4);
    assert_eq!(composer.shelf[0].items.len(), 6);
}

#[test]
fn full_storage_asks_before_another_run_or_other_logs() {
    let mut tab = with_stop();
    tab.wait();
    tab.browser().state.set(StorageState::Full);
    tab.visit(&link_with_seed(8));
    tab.send(Msg::Unsaved(UnsavedAnswer::Keep));
    assert_eq!(tab.seed(), 7);

    tab.send(Msg::Present);
    tab.send(Msg::Unsaved(UnsavedAnswer::Save));
    let mut other = Tab::new();
    other.drop_file("saved.toml", last_download(&tab));
    assert_eq!(
        (other.seed(), other.app.session().presentation().stops.len()),
        (7, 1)
    );

    tab.follow("logs");
    tab.send(Msg::Exam(ExamMsg::Ask(LOGS.into())));
    tab.follow("logs/1");
    assert_eq!(tab.app.exam().question.text, LOGS);
    tab.send(Msg::Unsaved(UnsavedAnswer::Replace));
    assert_eq!(tab.app.exam().question.text, "1");
}

#[test]
fn frame_replaces_without_asking() {
    let frame = Browser {
        is_embedded: true,
        ..Browser::default()
    };
    let mut tab = Tab::open(&Rc::new(frame), "");
    tab.make_run(7);
    tab.make_run(8);
    tab.send(Msg::Exam(ExamMsg::Ask(LOGS.into())));
    tab.follow("logs/1");
    tab.follow("teach/homework");
    tab.send(Msg::Composer(ComposerMsg::AddExercises));
    tab.send(Msg::Composer(ComposerMsg::StartAnew));

    assert!(!tab.was_warned);
    assert!(tab.app.composer().draft.items.is_empty());
}

#[test]
fn comments_of_an_item_outlast_its_fields() {
    let mut tab = Tab::open(&Rc::default(), "teach/homework");
    tab.send(Msg::Composer(ComposerMsg::AddExercises));
    let text = |tab: &Tab| tab.app.composer().draft.items[0].text().to_owned();
    let commented = text(&tab).replace("points = 1", "# As last year\npoints = 1");
    tab.send(Msg::Composer(ComposerMsg::Edit(Some(0))));
    tab.send(Msg::Composer(ComposerMsg::Type(commented.clone())));

    tab.send(Msg::Composer(ComposerMsg::Change(
        0,
        ItemField::Points,
        "2".into(),
    )));
    assert_eq!(text(&tab), commented.replace("points = 1", "points = 2"));
}

#[test]
fn saved_file_lasts_as_long_as_the_run_has_played() {
    let mut tab = Tab::new();
    tab.drop_file("short.toml", "# Mine\ntitle = 't'\nuntil = '5.1s'\n");
    tab.run_for(5_100);
    tab.act(Act::Speed(1.0));
    tab.act(Act::Play);
    while tab.app.session().time().now < Time(8_200_000) {
        tab.send(Msg::Tick(0.1));
    }

    tab.send(Msg::Save);
    assert!(last_download(&tab).starts_with("# Mine\n"));
    assert!(parse(last_download(&tab)).unwrap().until >= Time(8_000_000));
}

#[test]
fn saved_file_has_the_text_of_the_open_editor() {
    let mut tab = Tab::new();
    tab.make_run(7);
    tab.send(Msg::Edit);
    for (text, name) in [
        ("# Mine\ntitle = 'Edited'\nseed = 3", "edited-seed3.toml"),
        ("title = ", "flotilla.toml"),
    ] {
        tab.send(Msg::Editor(EditorMsg::Type(text.into())));
        tab.send(Msg::Save);
        assert_eq!(tab.downloads.pop(), Some((name.into(), text.into())));
    }

    tab.send(Msg::ShowDetails(false));
    tab.send(Msg::Save);
    assert_eq!(parse(last_download(&tab)).unwrap().seed, 7);
}

#[test]
fn address_and_notice_end_with_the_next_action() {
    let mut tab = Tab::new();
    tab.make_run(7);
    tab.send(Msg::CopyLink);
    let link = tab.clipboard.clone();
    tab.run_for(300);
    tab.reload();
    assert_eq!(
        (tab.address(), tab.app.arrival()),
        (&*link, Some(Arrival::Restored))
    );

    tab.crash(2);
    assert_eq!((tab.address(), tab.app.arrival()), ("", None));

    tab.send(Msg::Prepare);
    add_stop(&mut tab);
    tab.send(Msg::CopyLink);
    assert_eq!(tab.address(), tab.clipboard);
    tab.send(Msg::DeleteStop(0));
    assert_eq!(tab.address(), "teach/prepare");
}
