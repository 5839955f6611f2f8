//! Moves the reader between cards, to the next lesson or due question, and between the card and the lab.

use super::command::Command;
use super::controller::{Controller, LessonState};
use super::progress::key;
use super::reading::{Onward, Phase, Reading};
use crate::scenario::lesson::{Card, Part};
use crate::sim::Config;
use crate::ui::frame::files::show_in_address;
use crate::ui::session::act::Act;
use crate::ui::widgets::hooks::{CLUSTER, focus_from};

/// The place to which the main button of a finished card leads.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Destination {
    DueQuestion,
    Card(usize),
    Lesson(Part, &'static str),
    Recap(Part),
    Contents,
}

impl LessonState {
    pub(super) fn destination(&self, from: &Reading) -> Destination {
        let lesson = from.lesson();
        if self.is_repeating {
            return Destination::DueQuestion;
        }
        if from.place + 1 < lesson.cards.len() {
            return Destination::Card(from.place + 1);
        }
        let Some(chapter) = Part::chapter_of(&lesson.id) else {
            return Destination::Contents;
        };
        // A link may have led past the first cards.
        let is_open = |card: &Card| {
            self.progress.of(&key(&lesson.id, &card.id)).is_none() && !card.task.is_homework()
        };
        if let Some(place) = lesson.cards[..from.place].iter().position(is_open) {
            return Destination::Card(place);
        }
        let is_on_path = !self.follows_chapter && Part::Path.has(&lesson.id);
        let part = if is_on_path { Part::Path } else { chapter };
        let lessons = part.lessons();
        let mut later = lessons
            .iter()
            .skip_while(|other| other.id != lesson.id)
            .skip(1);
        // The path skips the lessons that are done, and returns to those that were left out.
        let mut others = later
            .clone()
            .chain(&lessons)
            .filter(|other| other.id != lesson.id);
        let undone = others.find(|other| is_on_path && !self.progress.is_done(other));
        let next = undone.or(later.next());
        next.map_or(Destination::Recap(part), |next| {
            Destination::Lesson(part, next.id)
        })
    }
}

impl Controller {
    /// Opens another card of the lesson, or the same card anew. Other answered cards stay answered.
    pub(super) fn go(&self, from: &Reading, place: usize) {
        let answered = {
            let answered = &mut self.state.borrow_mut().answered;
            answered.retain(|other| other.place != from.place);
            let is_target = |other: &&Reading| (other.place, other.seed()) == (place, from.seed());
            let target = answered.iter().find(is_target).cloned();
            if from.answered().is_some() {
                answered.push(from.clone());
            }
            target
        };
        let card = match answered {
            Some(card) => Ok((card.clone(), card.at_end())),
            None => Reading::new(from.written.clone(), from.seed(), place, from.is_custom),
        };
        match card {
            Ok((reading, acts)) => self.show_card(&reading, acts),
            Err(why) => self.fail(why),
        }
    }

    pub(super) fn next(&self, from: &Reading) {
        let destination = self.state.borrow().destination(from);
        match destination {
            Destination::DueQuestion => self.repeat_after(&from.key()),
            Destination::Card(place) => self.go(from, place),
            Destination::Lesson(part, id) => self.execute(Command::Follow(part, id)),
            Destination::Recap(part) => self.execute(Command::Recap(Some(part))),
            Destination::Contents => self.execute(Command::Contents(true)),
        }
    }

    /// Opens the first due question whose key follows `last`, or the list of lessons if none is left.
    pub(super) fn repeat_after(&self, last: &str) {
        let due = {
            self.state
                .borrow()
                .due()
                .find(|&key| key > last)
                .map(str::to_owned)
        };
        self.state.borrow_mut().is_repeating = due.is_some();
        match due.as_ref().and_then(|due| due.split_once('/')) {
            Some((lesson, card)) => self.fetch(lesson.to_owned(), Some(card.to_owned())),
            None => self.execute(Command::Contents(true)),
        }
    }

    /// The arrow keys: back to the previous card, or on as the main button leads.
    pub(super) fn leaf(&self, back: bool) {
        let Some(reading) = self.reading() else {
            return;
        };
        let onward = reading.onward(self.session.view().now, self.session.run().has_reached);
        // A key must not discard a task that the reader has begun, nor skip the question about the student.
        let is_begun = matches!(onward, Onward::Show | Onward::Leave) && self.session.has_acted();
        if is_begun || !self.state.borrow().earlier_students.is_empty() {
            return;
        }
        self.execute(match back {
            true => Command::Go(reading.place.saturating_sub(1)),
            false => Command::On(onward),
        });
    }

    pub(super) fn open_lab(&self) {
        self.leave_card(Act::Free);
    }

    pub(super) fn play_freely(&self) {
        let config = Box::new(Config::fresh());
        self.leave_card(Act::NewRun { config, seed: 1 });
    }

    fn leave_card(&self, act: Act) {
        self.stop_loading();
        // The pressed button disappears with the card.
        focus_from(".card, .page-head", &[CLUSTER]);
        show_in_address("");
        self.on_act.emit(act);
        self.update.force_update();
    }

    /// Returns from the lab. Homework keeps the reader's steps, and an answered question stays answered.
    pub(super) fn return_to_card(&self, reading: &Reading) {
        self.stop_loading();
        match reading.resume(self.session.script(), self.session.moment().at) {
            Some(acts) => self.perform(acts),
            None if reading.phase == Phase::Untouched => self.go(reading, reading.place),
            None => self.perform(reading.at_end()),
        }
    }
}
