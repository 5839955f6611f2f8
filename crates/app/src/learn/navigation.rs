//! Plays the open card, and moves the reader between cards and to the next lesson or due question.

use std::rc::Rc;

use flotilla_course::{
    AnswerRun, CHALLENGES, CHAPTERS, CHOSEN_LESSONS, CardMoment, CourseChapter, CourseLesson,
    LessonSeries, RULE_CHALLENGES, ServerQuestion, TOUR,
};
use flotilla_simulator::scenario::Step;

use super::reading::{Choice, LessonState, NextAction};
use super::{CardMsg, Learn, library};
use crate::context::Context;
use crate::effect::PageEffect;
use crate::note::Note;
use crate::route::CardRoute;
use crate::screen::Screen;
use crate::session::act::Act;
use crate::stepper::{CaptionMove, CaptionPhase, Stepper};

/// Each press of *Slower* halves the speed, down to this fraction.
const SLOWDOWN_MAX: f64 = 8.0;

/// The place to which the main button of a finished card leads.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum NextStop {
    DueQuestion,
    Card(usize),
    /// A chapter is a page of its own.
    Chapter(&'static CourseChapter),
    Lesson(&'static str),
    Recap(LessonSeries),
    AllLessons,
    Challenges,
    HandIn,
    /// Ends a presentation.
    Teach,
}

impl Learn {
    pub fn next_stop(&self, from: &LessonState) -> NextStop {
        let lesson = &from.lesson;
        if self.is_repeating {
            return NextStop::DueQuestion;
        }
        if from.place + 1 < lesson.cards.len() {
            return NextStop::Card(from.place + 1);
        }

        // This was the last card.
        if lesson.has_homework() {
            return NextStop::HandIn;
        }
        if [CHALLENGES.id, RULE_CHALLENGES.id].contains(&lesson.id.as_str()) {
            return NextStop::Challenges;
        }
        if self.presents_tour() {
            return NextStop::Teach;
        }
        if lesson.id == TOUR.id {
            return NextStop::Chapter(&CHAPTERS[0]);
        }
        let Some(series) = LessonSeries::of(&lesson.id) else {
            return NextStop::AllLessons;
        };

        // A link may have led past the first cards.
        if let Some(place) = self.progress.first_open(lesson)
            && place < from.place
        {
            return NextStop::Card(place);
        }

        self.stop_after_lesson(&lesson.id, series)
    }

    /// The next lesson of the series, or else its recap or the next part of the path.
    fn stop_after_lesson(&self, id: &str, series: LessonSeries) -> NextStop {
        let lessons = series.lessons();
        let mut others = lessons.split(|other| other.id == id);
        let earlier = others.next().unwrap_or_default();
        let later = others.next().unwrap_or_default();

        // The ten lessons skip those that are done, and return to those that were left out.
        let is_open = |other: &&&CourseLesson| !self.progress.is_done(other);
        let mut open = later.iter().chain(earlier).filter(is_open);

        // If every earlier lesson is done, the button leads through all ten.
        let takes_all = earlier.iter().all(|other| self.progress.is_done(other));
        if CHOSEN_LESSONS.contains(&id) && !takes_all {
            return match open.find(|other| CHOSEN_LESSONS.contains(&other.id)) {
                Some(next) => NextStop::Lesson(next.id),
                None => NextStop::Chapter(&CHAPTERS[1]),
            };
        }
        if series == LessonSeries::Path
            && let Some(next) = open.next()
        {
            return NextStop::Lesson(next.id);
        }

        match later.first() {
            Some(next) => NextStop::Lesson(next.id),
            None => NextStop::Recap(series),
        }
    }

    pub fn onward(&self, card: &LessonState) -> NextAction {
        let is_done = self.session.has_reached_goal() || self.homework.has_answered_exercise();
        card.onward(self.session.moment().at, is_done)
    }

    pub(crate) fn turn(&mut self, back: bool, cx: &mut Context) {
        self.remember(cx);
        let Some(card) = self.shown_card().cloned() else {
            return;
        };
        if card.card().is_caption {
            return self.turn_caption(card, back, cx);
        }

        match self.onward(&card) {
            // A key must not discard a task that the reader has begun.
            NextAction::Show | NextAction::Leave if self.session.has_acted() => {}
            _ if back => self.go(&card, card.place.saturating_sub(1), cx),
            _ => self.go_on(card, cx),
        }
    }

    fn turn_caption(&mut self, card: LessonState, back: bool, cx: &mut Context) {
        // A caption of a lesson is read while its run plays.
        let phase = if self.has_left_caption() {
            CaptionPhase::Detour
        } else {
            CaptionPhase::Waiting
        };
        let stepper = Stepper {
            index: card.place,
            count: card.lesson.cards.len(),
            phase,
        };
        match stepper.turn(back) {
            CaptionMove::JumpTo(place) => self.go(&card, place, cx),
            CaptionMove::PlayTo(_) | CaptionMove::PastEnd => self.go_on(card, cx),
        }
    }

    pub(super) fn on_card(&mut self, msg: CardMsg, mut card: LessonState, cx: &mut Context) {
        match msg {
            CardMsg::Answer(choice) if card.choice.is_none() => {
                card.answer(self.homework.keep_answer(&card, choice, &self.storage));
                self.homework.look_for_open_question(&card, &self.storage);
                self.record(card.key(), card.is_right());
                self.play(card);
            }
            CardMsg::Answer(_) => {}
            CardMsg::PlayAgain => self.play_again(card),
            CardMsg::PlaySlower => {
                Rc::make_mut(&mut card.run).slowdown = SLOWDOWN_MAX.min(card.run.slowdown * 2.0);
                self.play(card);
            }
            CardMsg::WhatIf => {
                card.what_if();
                self.play(card);
            }
            CardMsg::Attack(place) => {
                let is_first = place.is_some() && !card.step.has_attacked;
                card.attack(place);
                if is_first {
                    self.record(card.key(), card.step.is_refuted);
                }
                self.play(card);
            }
            CardMsg::Conclude => {
                card.is_concluded = true;
                self.reading = Some(card);
            }
            CardMsg::Hint => {
                card.hints += 1;
                self.reading = Some(card);
            }
            CardMsg::StartAgain => {
                self.homework.discard_attempt(&card, &self.storage);
                self.forget_challenge(&card);
                self.go(&card, card.place, cx);
                if let Some(anew) = &mut self.reading {
                    anew.hints = card.hints;
                }
            }

            CardMsg::ReturnToSolution => {
                self.homework.return_to_solution(&card, &self.storage);
                self.go(&card, card.place, cx);
            }
            CardMsg::GoOn => self.go_on(card, cx),

            CardMsg::Sign(name) => self.homework.sign(&card, &name, &self.storage),
            CardMsg::HandIn(name) => {
                self.homework.sign(&card, &name, &self.storage);
                self.homework.copy_link(&card, cx);
            }
            CardMsg::ShowWork => self.homework.show_work(&card, cx),
            CardMsg::Notes(msg) => self.on_notes(msg, &card, cx),
            CardMsg::ShowReport(is_shown) => {
                // The address of the report leads here without the dialog.
                if is_shown {
                    self.homework.show_work(&card, cx);
                }
                self.homework.shows_report = is_shown;
                cx.sheet = None;
            }
            CardMsg::GiveName(name) => self.homework.give_name(&card, &name, &self.storage),
            CardMsg::Exercise(msg) => {
                if let Some(is_right) = self.homework.on_exercise(msg, &card, cx) {
                    self.record(card.key(), is_right);
                }
            }
        }
    }

    /// Applies acts that cannot fail.
    fn act<const N: usize>(&self, acts: [Act; N]) {
        for act in acts {
            let _ = self.session.act(act);
        }
    }

    /// Shows the card's run from its opening, and plays it if its outcome is due.
    fn play(&mut self, card: LessonState) {
        self.act([Act::Card(card.run.clone())]);
        // The reader steps through the solution of a challenge.
        let waits = card.card().is_challenge && card.prevention.is_none();
        if let Some(until) = card.until
            && !waits
        {
            self.act([Act::PlayUntil(until)]);
        }

        let shows_answer = match card.card().task.step() {
            Some(_) => card.step.is_refuted,
            None => card.until.is_some() && card.card().task.asks(),
        };
        if shows_answer && card.card().is_challenge {
            self.change_progress(|progress| progress.record_watched(card.key()));
        } else if shows_answer && !card.is_watched {
            self.change_progress(|progress| progress.record_shown(card.key()));
        }

        self.is_solved = false;
        self.reading = Some(card);
    }

    fn play_again(&mut self, mut card: LessonState) {
        Rc::make_mut(&mut card.run).slowdown = 1.0;
        self.play(card);
    }

    /// Jumps to the outcome of the open card.
    fn skip(&self) {
        if let Some(until) = self.reading.as_ref().and_then(|card| card.until) {
            self.act([Act::Halt, Act::Seek(until)]);
        }
    }

    /// Makes this the open card, and shows its run. Homework and challenges continue where the reader left them.
    pub(super) fn show_card(&mut self, mut card: LessonState) {
        self.keep_challenge();
        self.end_invitation();
        if !card.is_watched && !self.is_repeating {
            library::remember(&card, &self.storage);
        }
        self.answered
            .retain(|other| std::sync::Arc::ptr_eq(&other.written, &card.written));
        self.pending = None;
        if let Some(frame) = &mut self.frame {
            frame.follow(&card);
        }

        if card.lesson.has_homework() {
            card.rotation = self.homework.rotation();
        }
        self.homework.look_for_open_question(&card, &self.storage);
        self.homework.open_exercise(&card, &self.storage);
        self.homework.has_solution = self.homework.solution_counts(&card, &self.storage);
        self.homework.shows_report = false;
        if card.card().task.is_experiment() {
            return self.open_experiment(card);
        }

        let first_answer = self.homework.first_answer(&card, &self.storage);
        if let Some(choice) = first_answer {
            card.answer(choice);
        }

        let attempt = self.homework.attempt(&card, &self.storage);
        let attempt = attempt.or_else(|| self.kept_challenge(&card));
        let resumed = attempt
            .as_ref()
            .and_then(|run| card.resume(&run.branches[0], run.at));
        let outdated = attempt
            .filter(|run| resumed.is_none() && run.branches[0].steps.iter().any(Step::is_by_user));
        card.earlier_attempt = self.set_aside(&card, outdated).map(Rc::new);

        self.session.select(card.selection());
        self.play_again(card);
        if first_answer.is_some() {
            self.skip();
        }
        if let Some((run, now)) = resumed {
            self.act([Act::Card(Rc::new(run)), Act::Seek(now)]);
        }
    }

    /// The main button of the card.
    fn go_on(&mut self, mut card: LessonState, cx: &mut Context) {
        match (self.onward(&card), self.next_stop(&card)) {
            (NextAction::Show, _) => {
                card.show();
                self.play(card);
            }
            (NextAction::Skip, _) => self.skip(),
            (NextAction::Prevent, _) => {
                self.keep_challenge();
                self.session
                    .timeline(|timeline| card.prevent(timeline.run()));
                self.play(card);
            }
            (NextAction::Harm, _) => {
                card.until = card.harm().map(|harm| harm.at);
                if let Some(until) = card.until {
                    self.act([Act::PlayUntil(until)]);
                }
                self.reading = Some(card);
            }
            (_, NextStop::DueQuestion) => self.review_after(&card.key(), cx),
            (_, NextStop::Card(place)) => self.go(&card, place, cx),
            (_, NextStop::Chapter(chapter)) => {
                cx.effects.push(PageEffect::OpenChapter(chapter.name))
            }
            (_, NextStop::Lesson(id)) => self.open_anew(CardRoute::of_course(id, ""), cx),
            (_, NextStop::Recap(series)) => self.show_recap(series, cx),
            (_, NextStop::Teach) => cx.show(Screen::Teach),
            (_, NextStop::AllLessons) => self.show_all_lessons(cx),
            (_, NextStop::Challenges) => self.show_challenges(cx),
            (_, NextStop::HandIn) => self.homework.show_work(&card, cx),
        }
    }

    /// Opens another card of the lesson, or the same card anew. Other answered cards stay answered.
    pub(super) fn go(&mut self, from: &LessonState, place: usize, cx: &mut Context) {
        cx.show(Screen::Card);
        cx.sheet = None;
        cx.note.take_if(|note| matches!(note, Note::Unsubmitted(_)));
        if place != from.place && self.homework.has_ticks(&from.key(), &self.storage) {
            cx.note = Some(Note::Unsubmitted(from.place + 1));
        }

        self.answered.retain(|other| other.place != from.place);
        let answered = self
            .answered
            .iter()
            .find(|other| other.place == place && other.seed == from.seed)
            .cloned();
        if from.choice.is_some() && !from.is_watched {
            self.answered.push(from.clone());
        }

        if let Some(card) = answered {
            self.show_card(card);
            return self.skip();
        }
        match LessonState::new(from.written.clone(), from.seed, place, from.is_custom) {
            Ok(card) => self.show_card(card),
            Err(why) => self.fail(from.route(), why),
        }
    }

    /// Opens the first due question whose key follows `last`, or the list of lessons if none is left.
    pub(crate) fn review_after(&mut self, last: &str, cx: &mut Context) {
        let key = self.due().find(|&key| key > last);
        if let Some((question, _)) = key.and_then(ServerQuestion::with_key) {
            self.due_question = Some(question);
            return;
        }

        match key.map(CardRoute::parse) {
            Some(route) => self.repeat(route, cx),
            None => self.show_contents(cx),
        }
    }

    /// Opens the question that the reader missed, or else plays the tile's card up to the moment of its picture.
    pub(super) fn open_tile(&mut self, place: usize, cx: &mut Context) {
        let Some(tile) = self.recap.iter().flatten().flatten().nth(place) else {
            return;
        };
        let card = tile.card.clone();
        if let Some(missed) = &tile.missed {
            return self.open_anew(CardRoute::of_course(&card.lesson.id, missed), cx);
        }
        self.play_to(card, tile.point.moment, cx);
    }

    /// Plays the run of an answer, without asking the card's question first.
    pub(super) fn watch(&mut self, run: &AnswerRun, cx: &mut Context) {
        let written = self.library.scenario(&run.lesson);
        let Some(card) = written.and_then(|written| LessonState::of_answer(written, run)) else {
            return self.open_anew(CardRoute::of_course(&run.lesson, &run.card), cx);
        };
        let end = match run.moment {
            CardMoment::Opening | CardMoment::Outcome => CardMoment::Outcome,
            CardMoment::WhatIf => CardMoment::WhatIf,
        };
        self.play_to(card, end, cx);
    }

    fn play_to(&mut self, mut card: LessonState, moment: CardMoment, cx: &mut Context) {
        if moment != CardMoment::Opening && !card.card().task.is_homework() {
            card.show();
            card.is_watched = true;
        }
        if moment == CardMoment::WhatIf {
            card.what_if();
        }
        self.is_repeating = false;
        cx.show(Screen::Card);
        self.homework.begin(&card, true, cx);
        self.show_card(card);
    }

    /// Answers the open question with a click on a server. Returns `false` if the click is no answer.
    pub(crate) fn answer_with(&mut self, act: &Act, cx: &mut Context) -> bool {
        let (&Act::Click(node), Some(card)) = (act, self.shown_card()) else {
            return false;
        };
        let Some(answer) = card.answer_of(node) else {
            return false;
        };
        self.on_card(CardMsg::Answer(Choice::Answer(answer)), card.clone(), cx);
        true
    }
}
