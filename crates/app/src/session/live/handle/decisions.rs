//! The decisions of servers, as the page asks for them.

use std::rc::Rc;

use flotilla_decision::{Decision, DecisionMark};

use super::Session;
use crate::session::live::parts::asking::{AskedQuestion, WhyAct};
use crate::session::live::parts::deciding::DecisionView;

impl Session {
    pub fn decision_view(&self) -> DecisionView {
        self.shown_mut().decision_view()
    }

    /// The comparison that the logs draw.
    pub fn decision_mark(&self) -> Option<DecisionMark> {
        let mut shown = self.shown_mut();
        let mark = shown.decision_mark();
        shown.deciding.marked = mark.as_ref().map(|mark| mark.server);
        mark
    }

    /// `true` if the headline names an entry, or the line under the logs compares entries.
    pub fn tells_of_logs(&self) -> bool {
        let mark = self.decision_mark();
        let mut spots = mark.iter().flat_map(|mark| &mark.spots);
        !self.view().featured.named.is_empty() || spots.any(|spot| spot.index.is_some())
    }

    /// The question about the decision that the caption of a figure tells.
    pub fn question_of_caption(&self) -> Option<AskedQuestion> {
        let decision = self.shown_mut().decision_in_figure()?;
        question_about(&decision)
    }

    /// The meaning of *Why?* while the run stands at an event that the user has clicked.
    pub fn why_of_click(&self) -> Option<WhyAct> {
        let shown = self.shown();
        let clicked = shown.clicked()?;
        match shown.pinned_decision() {
            Some(decision) => Some(question_about(&decision).map_or(WhyAct::Open, WhyAct::Ask)),
            None => clicked.selected.map(WhyAct::Select),
        }
    }

    /// `true` if the selection only came with a click on a server's deed. The tab *Why* then explains the deed.
    pub fn has_clicked_deed(&self) -> bool {
        let shown = self.shown();
        shown.pinned().is_some()
            && shown
                .clicked()
                .is_some_and(|clicked| clicked.selected == shown.selected)
    }

    /// The question about the decision that the logs mark.
    pub fn question_of_mark(&self) -> Option<AskedQuestion> {
        self.question_of_caption()
            .or_else(|| AskedQuestion::of(&self.view().narration))
    }

    /// The decision in a past event, such as the arrival of a message.
    pub fn decision_at(&self, event: u64) -> Option<Rc<Decision>> {
        self.shown_mut().decision_at(event)
    }

    /// The state of *Let me decide*, or `None` if this run cannot offer it.
    pub fn lets_user_decide(&self) -> Option<bool> {
        let shown = self.shown();
        shown.can_ask().then_some(shown.asks())
    }

    /// `true` while a question or its answer is due on the screen.
    pub fn is_in_quiz(&self) -> bool {
        let shown = self.shown();
        shown.asks() && shown.pinned().is_some()
    }
}

fn question_about(decision: &Decision) -> Option<AskedQuestion> {
    Some(AskedQuestion {
        question: decision.why_question()?,
        event: decision.event,
        at: decision.at,
    })
}
