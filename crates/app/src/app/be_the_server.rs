//! Opens the questions of *Be the server*, and keeps their results with the progress of the lessons.

use flotilla_course::{QUESTION_SETS, ServerQuestion};

use super::App;
use crate::be_the_server::{QuestionRound, RoundMsg};
use crate::context::Context;
use crate::learn::{Learn, LearnMsg, key};
use crate::note::Note;
use crate::route::{CardRoute, Route};
use crate::screen::Screen;

impl App {
    pub const fn round(&self) -> Option<&QuestionRound> {
        self.round.as_ref()
    }

    /// Without a name, the first question that the reader has not answered opens.
    pub(super) fn open_question(&mut self, name: &str) {
        self.cx.show(Screen::BeTheServer);
        // The reader returns from a rule, and finds the verdict as it was.
        if let Some(round) = self.round()
            && !round.is_review
            && round.question().is_some_and(|shown| shown.id == name)
        {
            return;
        }

        let open =
            ServerQuestion::all().find(|question| !self.learn.progress.has_settled(question));
        let named = QuestionRound::find(name);
        if named.is_none() && !name.is_empty() {
            self.cx.note = Some(Note::UnknownQuestion);
        }
        let (set, place) = named
            .or_else(|| QuestionRound::find(open?.id))
            .unwrap_or((&QUESTION_SETS[0], 0));

        self.round.take_if(|round| round.set != set);
        let is_new = self.round.is_none();
        let round = self
            .round
            .get_or_insert_with(|| QuestionRound::fetch(set, &mut self.cx));
        if !(is_new && round.resume(name, &self.cx.storage)) {
            round.begin_at(place, |question| {
                self.learn.progress.has_just_missed(question)
            });
        }
    }

    /// Goes on with a review at this question. If it is open already, it keeps its answer.
    pub(super) fn open_review(&mut self, card: CardRoute) {
        let Some((question, _)) = ServerQuestion::with_key(&key(&card.lesson, &card.card)) else {
            return self.learn.open_in_review(card, &mut self.cx);
        };

        if self.round().map(QuestionRound::route) == Some(Route::Review(card)) {
            self.cx.show(Screen::BeTheServer);
        } else {
            self.review_question(question);
        }
    }

    fn review_question(&mut self, question: &ServerQuestion) {
        let Some((set, place)) = QuestionRound::find(question.id) else {
            return;
        };

        self.cx.show(Screen::BeTheServer);
        self.round.take_if(|round| round.set != set);
        self.round
            .get_or_insert_with(|| QuestionRound::fetch(set, &mut self.cx))
            .review(place);
    }

    /// A review goes on with the next due question, which may belong to a lesson.
    pub(super) fn turn_round(&mut self, back: bool) {
        let Some(round) = &mut self.round else {
            return;
        };
        let asked = round.question();
        round.turn(back);

        if round.is_review
            && round.coming.is_empty()
            && let Some(asked) = asked
        {
            self.change_learn(|learn, cx| learn.review_after(&asked.key(), cx));
        }
    }

    pub(super) fn receive_question(&mut self, id: &str, text: Result<String, String>) {
        let Some(Err(why)) = self.round.as_mut().map(|round| round.receive(id, text)) else {
            return;
        };
        self.round = None;
        if self.screen() == Screen::BeTheServer {
            self.cx.show(Screen::Contents);
            self.cx.note = Some(Note::Unfetched(why));
        }
    }

    pub(super) fn on_learn(&mut self, msg: LearnMsg) {
        // The results of a pass are progress too.
        if matches!(msg, LearnMsg::DeleteProgress { .. }) {
            self.round = None;
        }
        self.change_learn(|learn, cx| learn.update(msg, cx));
    }

    /// A review can lead from a lesson to a due question.
    pub(super) fn change_learn(&mut self, change: impl FnOnce(&mut Learn, &mut Context)) {
        change(&mut self.learn, &mut self.cx);
        if let Some(question) = self.learn.due_question.take() {
            self.review_question(question);
        }
    }

    pub(super) fn on_round(&mut self, msg: RoundMsg) {
        if let Some(round) = &mut self.round
            && let Some(question) = round.question()
            && let Some(is_right) = round.update(msg)
        {
            self.learn.record(question.key(), is_right);
        }
    }
}
