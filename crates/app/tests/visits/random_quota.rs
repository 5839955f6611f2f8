//! Random visits with two tabs and a quota that keeps changing. They do a student's and a lecturer's work.
//!
//! After each step, a new tab finds all work of each tab that shows no warning. The export of a tab has all its answers.
//! A refused text may go only when its user reloads the page in spite of the warning, or somebody types over it.

use std::collections::BTreeMap;
use std::rc::Rc;

use flotilla_app::composer::ComposerMsg;
use flotilla_app::learn::LearnMsg;
use flotilla_app::note::{Note, NoteKind};
use flotilla_app::storage::Stored;
use flotilla_app::unsaved::{Unsaved, UnsavedAnswer};
use flotilla_app::{EarlierTalk, Msg};
use flotilla_timeline::share::SharedRun;
use test_support::Random;

use crate::browser::{Browser, StorageState, Tab};
use crate::controls::add_stop;
use crate::full_storage::{
    ESSAY_CARDS, QUESTIONS, add_bookmark, answer, answer_question, is_warning, students_browser,
    write,
};
use crate::replaced_work::{LECTURE, delete_earlier, rename_lecture, shelved_text};

const STEPS: u64 = 60;

/// Each title, text and seed is unique.
#[derive(Clone, PartialEq, Debug)]
enum MadeWork {
    Answer { card: &'static str, text: String },
    Lecture { title: String },
    Homework { title: String },
    PreparedRun { seed: u64 },
}

impl MadeWork {
    fn of_talk(talk: &EarlierTalk) -> Self {
        match talk {
            EarlierTalk::Lecture(lecture, _) => Self::Lecture {
                title: lecture.title.clone(),
            },
            EarlierTalk::Run(run, _) => Self::of_run(run),
        }
    }

    fn of_run(run: &SharedRun) -> Self {
        Self::PreparedRun {
            seed: run.branches[0].seed,
        }
    }
}

struct QuotaVisit {
    random: Random,
    browser: Rc<Browser>,
    tabs: [Tab; 2],
    /// The work that must survive, with the indices of the tabs that may have it although the browser does not.
    work: Vec<(MadeWork, Vec<usize>)>,
    bookmarks: Vec<String>,
}

impl QuotaVisit {
    fn new(seed: u64) -> Self {
        let browser = students_browser();
        Self {
            random: Random(seed),
            tabs: [Tab::open(&browser, "teach"), Tab::open(&browser, "teach")],
            browser,
            work: Vec::new(),
            bookmarks: Vec::new(),
        }
    }

    fn step(&mut self, number: u64) {
        let index = self.random.below(2) as usize;
        let title = format!("Step {number}");
        let kind = self.random.below(16);
        println!("step {number}: move {kind} in tab {index}");

        match kind {
            0..3 => self.browser.leave_room(self.random.below(600) as usize),
            3 => self.browser.state.set(StorageState::Works),
            4..8 => self.write_answer(index, &title),
            8 | 9 => self.edit_lecture(index, title),
            10 => self.edit_homework(index, title),
            11 => self.prepare_run(index, 100 + number),
            12 => self.delete_oldest_talk(index),
            13 => self.read_chapter(index, number),
            14 => self.reload(index),
            _ => {}
        }

        let tab = self.replace_anyway(index);
        // The page ends such a note after some seconds.
        if tab.app.note().map(Note::kind) == Some(NoteKind::Passing) {
            tab.send(Msg::Note(None));
        }
        tab.send(Msg::Leave);
        self.check_storage();
        self.check_export(index);
    }

    fn write_answer(&mut self, index: usize, start: &str) {
        let card = ESSAY_CARDS[self.random.below(3) as usize];
        let text = format!("{start}{}", ".".repeat(self.random.below(800) as usize));
        write(&mut self.tabs[index], card, &text);

        // If the new answer is refused, the other tab keeps what it has, and may store it first.
        self.work.retain(
            |(work, _)| !matches!(work, MadeWork::Answer { card: other, .. } if *other == card),
        );
        let is_contested = self.tabs.iter().all(is_warning);
        if !is_contested {
            self.work
                .push((MadeWork::Answer { card, text }, vec![index]));
        }
    }

    fn edit_lecture(&mut self, index: usize, title: String) {
        let tab = &mut self.tabs[index];
        tab.follow("teach/prepare");
        if self.random.below(2) == 0 || tab.app.talk_session().lecture_view().runs.is_empty() {
            tab.drop_file("lecture.toml", LECTURE);
        }

        let tab = self.replace_anyway(index);
        let replaced = MadeWork::Lecture {
            title: tab.app.talk_session().lecture_view().title.clone(),
        };
        rename_lecture(tab, &title);
        self.work.retain(|(work, _)| *work != replaced);
        self.work.push((MadeWork::Lecture { title }, vec![index]));
    }

    fn edit_homework(&mut self, index: usize, title: String) {
        let tab = &mut self.tabs[index];
        tab.follow("teach/homework");
        tab.send(Msg::Composer(ComposerMsg::StartAnew));
        let tab = self.replace_anyway(index);
        tab.send(Msg::Composer(ComposerMsg::AddExperiment));
        tab.send(Msg::Composer(ComposerMsg::Title(title.clone())));
        self.work.push((MadeWork::Homework { title }, vec![index]));
    }

    fn prepare_run(&mut self, index: usize, seed: u64) {
        let tab = &mut self.tabs[index];
        tab.follow("");
        tab.make_run(seed);
        self.replace_anyway(index).send(Msg::Prepare);
        add_stop(self.replace_anyway(index));
        self.work
            .push((MadeWork::PreparedRun { seed }, vec![index]));
    }

    /// Answers the page's questions. The browser may then lose the work that they name.
    fn replace_anyway(&mut self, index: usize) -> &mut Tab {
        let tab = &mut self.tabs[index];
        while let Some(unsaved) = tab.app.unsaved() {
            let named = match unsaved {
                Unsaved::Run { old, .. } => MadeWork::of_run(old),
                Unsaved::Lecture { old } => MadeWork::Lecture {
                    title: old.title.clone(),
                },
                Unsaved::Homework { .. } => MadeWork::Homework {
                    title: tab.app.composer().draft.title.clone(),
                },
                Unsaved::Logs { .. } => panic!("nobody has typed logs"),
            };
            if let Some((_, holders)) = self.work.iter_mut().find(|(work, _)| *work == named) {
                holders.push(index);
            }
            tab.send(Msg::Unsaved(UnsavedAnswer::Replace));
        }
        tab
    }

    fn delete_oldest_talk(&mut self, index: usize) {
        let tab = &mut self.tabs[index];
        let Some(talk) = tab.app.earlier_talks().pop() else {
            return;
        };
        delete_earlier(tab, shelved_text(&talk));
        let deleted = MadeWork::of_talk(&talk);
        self.work.retain(|(work, _)| *work != deleted);
    }

    /// A tab changes the progress, and then a chapter does.
    fn read_chapter(&mut self, index: usize, number: u64) {
        answer_question(&mut self.tabs[index], QUESTIONS[number as usize % 2]);
        let line = format!("question/chapter/{number}/0");
        add_bookmark(&self.browser, &line);
        self.bookmarks.push(line);
    }

    /// The browser has asked, and the user gives up whatever the tab has not stored.
    fn reload(&mut self, index: usize) {
        let tab = &mut self.tabs[index];
        tab.send(Msg::Leave);
        if tab.app.asks_before_leaving() {
            let stored = stored_work(&self.browser);
            self.work
                .retain(|(work, holders)| !holders.contains(&index) || stored.contains(work));
        }

        tab.reload();
        for (_, holders) in &mut self.work {
            holders.retain(|&holder| holder != index);
        }
    }

    fn check_storage(&mut self) {
        let stored = stored_work(&self.browser);
        for (work, holders) in &mut self.work {
            if stored.contains(work) {
                // An answer that was stored once must stay. Work that the user has replaced in spite of the page's
                // question stays only until its successor is stored, and the warning lasts until it is on the shelf.
                let is_answer = matches!(work, MadeWork::Answer { .. });
                holders.retain(|&index| !is_answer && is_warning(&self.tabs[index]));
            } else {
                let is_told = holders.iter().any(|&index| is_warning(&self.tabs[index]));
                assert!(is_told, "{work:?} is lost in silence");
            }
        }

        let storage = self.browser.storage.borrow();
        for line in &self.bookmarks {
            let mut progress = storage[Stored::Progress.name()].lines();
            assert!(progress.any(|stored| stored == line), "{line} is lost");
        }
    }

    fn check_export(&mut self, index: usize) {
        let mut answers = BTreeMap::new();
        for (work, holders) in &self.work {
            if let MadeWork::Answer { card, text } = work
                && holders.iter().all(|&holder| holder == index)
            {
                answers.insert(card, text);
            }
        }

        let tab = &mut self.tabs[index];
        tab.send(Msg::Learn(LearnMsg::ExportProgress));
        let file = String::from_utf8(tab.downloads.pop().unwrap().1).ok();

        let mut elsewhere = Tab::new();
        elsewhere.send(Msg::Learn(LearnMsg::ImportProgress(file)));
        for (card, text) in answers {
            assert_eq!(answer(&mut elsewhere, card), *text);
        }
    }
}

/// All work that a new tab finds, in a copy of the browser.
fn stored_work(browser: &Browser) -> Vec<MadeWork> {
    let mut tab = Tab::open(&Rc::new(browser.clone()), "teach");
    let session = tab.app.talk_session();
    let title = session.lecture_view().title.clone();
    let mut work = vec![
        MadeWork::Lecture { title },
        MadeWork::of_run(&session.shared()),
    ];
    work.extend(tab.app.earlier_talks().iter().map(MadeWork::of_talk));

    for card in ESSAY_CARDS {
        let text = answer(&mut tab, card);
        work.push(MadeWork::Answer { card, text });
    }

    // That screen fetches the whole course, which takes long.
    tab.is_quick = false;
    tab.follow("teach/homework");
    let composer = tab.app.composer();
    for draft in composer.shelf.iter().chain([&composer.draft]) {
        let title = draft.title.clone();
        work.push(MadeWork::Homework { title });
    }
    work
}

#[test]
fn work_is_stored_or_the_page_says_that_it_is_not() {
    for seed in 0..test_support::seeds(10) {
        println!("seed {seed}");
        let mut visit = QuotaVisit::new(seed);
        for number in 0..STEPS {
            visit.step(number);
        }

        // With room, every warning ends, and so all work is stored.
        visit.browser.state.set(StorageState::Works);
        for tab in &mut visit.tabs {
            tab.send(Msg::Leave);
            assert!(!is_warning(tab));
        }
        visit.check_storage();
    }
}
