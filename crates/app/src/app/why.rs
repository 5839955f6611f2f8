//! Opens and closes the answer to *Why?*, in every place.

use super::App;
use crate::details::{DetailsState, STORY, WHY};
use crate::effect::{FocusTarget, PageEffect, WhyButton};
use crate::screen::{RunTools, Screen};
use crate::session::act::Act;
use crate::session::{DecisionAct, WhyAct};

/// The state to which closing the answer returns.
pub(super) struct AnswerOrigin {
    screen: Screen,
    button: WhyButton,
    details: DetailsState,
}

impl App {
    /// `false` where an answer could give something away, and for a recorded run, whose reasons we do not know.
    pub fn offers_why(&self) -> bool {
        if self.offer().tools == RunTools::Card {
            let card = self.learn.shown_card();
            return card.is_some_and(|card| card.offers_why(self.learn.onward(card)));
        }
        self.offer().tools != RunTools::None
            && self
                .shown_session()
                .is_some_and(|session| !session.run().is_trace)
    }

    /// `true` while an answer lies over the ring, in a place without the side panel.
    pub fn has_floating_answer(&self) -> bool {
        matches!(self.offer().tools, RunTools::Card | RunTools::Stage)
            && self.session().has_question()
            && self.offers_why()
    }

    pub(super) fn ask_why(&mut self, button: WhyButton, act: WhyAct) {
        if !self.offers_why() {
            return;
        }

        // A second question leaves the first one's way back.
        let details = match self.answer_origin.take() {
            Some(origin) if origin.screen == self.screen() && self.shows_why_tab() => {
                origin.details
            }
            _ => self.details().clone(),
        };
        self.answer_origin = Some(AnswerOrigin {
            screen: self.screen(),
            button,
            details,
        });

        self.act(match button {
            WhyButton::Twin => Act::WhyOfTwin(act),
            WhyButton::Headline | WhyButton::Row(_) | WhyButton::Verdict(_) => Act::Why(act),
        });
        if self.has_tools() {
            self.change_details(|details| details.open_at(WHY));
        }
        self.cx.effects.push(PageEffect::Focus(FocusTarget::Answer));
    }

    pub(super) fn ask_about_decision(&mut self) {
        let question = self.session().question_of_mark();
        self.ask_why(
            WhyButton::Headline,
            question.map_or(WhyAct::Open, WhyAct::Ask),
        );
        self.note_moment(true);
    }

    pub(super) fn ask_about_verdict(&mut self, event: u64) {
        let earlier = self.session().question_of_earlier_verdict(event);
        if earlier.is_none() {
            self.act(Act::Decide(DecisionAct::Show(event)));
        }
        self.ask_why(
            WhyButton::Verdict(event),
            earlier.map_or(WhyAct::Open, WhyAct::Ask),
        );
        self.note_moment(true);
    }

    /// Sets `shows_moment` when the user jumps from the open side panel to an event, and clears it when they return.
    pub(super) fn note_moment_of(&mut self, act: &Act) {
        match act {
            Act::SeekEvent(_) | Act::Why(WhyAct::Visit(_, None)) => self.note_moment(true),
            Act::Why(WhyAct::Return) => self.note_moment(false),
            _ => {}
        }
    }

    fn note_moment(&mut self, shows_moment: bool) {
        if self.has_tools() && self.details().is_open {
            self.change_details(|details| details.shows_moment = shows_moment);
        }
    }

    /// Returns `false` if no answer to a press of *Why?* is open.
    pub(super) fn close_answer(&mut self) -> bool {
        let Some(origin) = self.answer_origin.take() else {
            return false;
        };
        let is_open = match self.offer().tools {
            _ if self.screen() != origin.screen => false,
            RunTools::Twins => self.session().explains_either_run(),
            _ if self.has_tools() => self.shows_why_tab(),
            _ => self.has_floating_answer(),
        };
        if !is_open {
            return false;
        }

        self.act(Act::Why(WhyAct::Close));
        if self.has_tools() {
            self.change_details(|details| *details = origin.details);
        }

        let target = FocusTarget::WhyButton(origin.button);
        self.cx.effects.push(PageEffect::Focus(target));
        true
    }

    /// Closing the panel closes the answer. So does the story, which would end at the explained moment.
    pub(super) fn close_hidden_answer(&mut self) {
        let session = self.session();
        let tab = self.details().shown_tab(None);
        if session.is_on_excursion() && matches!(tab, None | Some(STORY)) {
            self.act(Act::Why(WhyAct::Close));
        }
    }

    /// An answer that lies over the ring must not hide what happens next.
    pub(super) fn close_floating_answer_before(&self, act: &Act) {
        let goes_on = matches!(
            act,
            Act::Step | Act::StepBack | Act::Play | Act::PlayUntil(_) | Act::GoToStop(_)
        );
        if goes_on && self.has_floating_answer() {
            // Closing cannot fail.
            let _ = self.session().act(Act::Why(WhyAct::Close));
        }
    }

    fn shows_why_tab(&self) -> bool {
        self.details().shown_tab(None) == Some(WHY)
    }
}
