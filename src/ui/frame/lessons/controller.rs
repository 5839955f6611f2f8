//! Holds the state of the lessons and carries out the reader's commands. `opening`, `navigation`, `address` and
//! `homework` add further methods to [`Controller`].

use std::cell::RefCell;
use std::rc::Rc;

use yew::prelude::*;

use super::command::Command;
use super::homework::HandIn;
use super::progress::Progress;
use super::reading::{Onward, Phase, Reading};
use super::shelf;
use super::solved::Student;
use crate::scenario::lesson::Part;
use crate::ui::session::Session;
use crate::ui::session::act::Act;
use crate::ui::session::selection::Selection;

#[derive(Default)]
pub(super) struct LessonState {
    /// The open card. It stays while the reader is in the lab.
    pub(super) reading: Option<Reading>,
    /// The other answered cards of the same lesson.
    pub(super) answered: Vec<Reading>,
    /// The id of the lesson that is being fetched.
    pub(super) loading: Option<String>,
    /// The reason why a lesson did not open.
    pub(super) error: Option<String>,
    pub(super) shows_contents: bool,
    pub(super) recap: Option<Part>,
    /// The reader goes through a chapter. Otherwise a lesson of the path leads on along the path.
    pub(super) follows_chapter: bool,
    /// *Next* leads to the next due question instead of the next card.
    pub(super) is_repeating: bool,
    /// The first card of a first visit is open, and its timers run from the start.
    pub(super) is_welcome: bool,
    pub(super) progress: Progress,
    pub(super) student: Student,
    /// The students who solved tasks of this homework here. The card waits until the reader has chosen among them.
    pub(super) earlier_students: Vec<Student>,
    pub(super) hand_in: Option<HandIn>,
}

impl LessonState {
    /// The keys of the questions to repeat today. Only lessons of the course count: the page cannot fetch others.
    pub(super) fn due(&self) -> impl Iterator<Item = &str> {
        let is_on_shelf = |key: &&str| shelf::ids().any(|id| key.split('/').next() == Some(id));
        self.progress.due(today()).filter(is_on_shelf)
    }
}

/// Days since 1970.
fn today() -> u32 {
    (js_sys::Date::now() / 86_400_000.0) as u32
}

#[derive(Clone)]
pub(super) struct Controller {
    pub(super) session: Session,
    pub(super) state: Rc<RefCell<LessonState>>,
    pub(super) on_act: Callback<Act>,
    pub(super) on_select: Callback<Option<Selection>>,
    pub(super) update: UseForceUpdateHandle,
}

impl Controller {
    pub(super) fn reading(&self) -> Option<Reading> {
        self.state.borrow().reading.clone()
    }

    /// Changes the state and renders the page. Rendering borrows the state, so `change` must not emit anything.
    pub(super) fn change(&self, change: impl FnOnce(&mut LessonState)) {
        change(&mut self.state.borrow_mut());
        self.update.force_update();
    }

    pub(super) fn execute(&self, command: Command) {
        match command {
            Command::Open(lesson, card) => {
                self.state.borrow_mut().is_repeating = false;
                self.fetch(lesson, card);
            }
            Command::Repeat => self.repeat_after(""),
            Command::Follow(part, lesson) => {
                self.state.borrow_mut().follows_chapter = part != Part::Path;
                self.execute(Command::Open(lesson.to_owned(), None));
            }
            Command::Contents(shows) => self.change(|state| {
                state.shows_contents = shows;
                state.recap.take_if(|_| shows);
            }),
            Command::Recap(part) => self.change(|state| {
                state.recap = part;
                state.shows_contents &= part.is_none();
            }),
            Command::AddProgress(other) => self.change_progress(|progress| progress.merge(other)),
            Command::ForgetProgress => {
                self.change_progress(|progress| *progress = Progress::default())
            }
            Command::Play => self.play_freely(),
            Command::Lab(true) => self.open_lab(),
            Command::Lab(false) => self.with_card(|card| self.return_to_card(card)),
            Command::Go(place) => self.with_card(|card| self.go(card, place)),
            Command::On(Onward::Next | Onward::Leave) => self.with_card(|card| self.next(card)),
            Command::On(Onward::Show) => self.advance(Reading::show),
            Command::On(Onward::Skip) => self.advance(|card| (card.clone(), card.skip())),
            Command::Answer(choice) => self.advance(|card| card.answer(choice)),
            Command::Again => self.advance(|card| (card.clone(), card.again())),
            Command::WhatIf => self.advance(Reading::what_if),
            Command::Hint => self.advance(|card| (card.hint(), Vec::new())),
            Command::TaskDone => self.with_card(|card| {
                self.keep_solution(card);
                self.record(card, true);
            }),
            Command::HandIn(name) => self.with_card(|card| self.hand_in(card, &name)),
            Command::Identify(student) => self.with_card(|card| self.identify(card, student)),
        }
    }

    fn with_card(&self, then: impl FnOnce(&Reading)) {
        if let Some(reading) = self.reading() {
            then(&reading);
        }
    }

    /// Takes the open card to its next phase, and records a new answer.
    fn advance(&self, step: impl FnOnce(&Reading) -> (Reading, Vec<Act>)) {
        let Some(before) = self.reading() else { return };
        let (after, acts) = step(&before);
        self.state.borrow_mut().reading = Some(after.clone());
        self.perform(acts);
        if let Some(is_right) = after.was_right().filter(|_| after != before) {
            self.record(&after, is_right);
        } else if before.phase == Phase::Untouched && after.phase != Phase::Untouched {
            self.change_progress(|progress| progress.record_shown(after.key()));
        }
    }

    /// Sends the acts of the open card to the session.
    pub(super) fn perform(&self, acts: Vec<Act>) {
        acts.into_iter().for_each(|act| self.on_act.emit(act));
        // An act that replaces the run empties the address.
        self.show_address();
        self.update.force_update();
    }

    pub(super) fn record(&self, reading: &Reading, is_right: bool) {
        self.change_progress(|progress| progress.record(reading.key(), is_right, today()));
    }

    fn change_progress(&self, change: impl FnOnce(&mut Progress)) {
        self.change(|state| {
            // Another tab may have stored more.
            if let Some(stored) = Progress::load() {
                state.progress = stored;
            }
            change(&mut state.progress);
            state.progress.store();
        });
    }
}
