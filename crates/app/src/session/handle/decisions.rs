//! The decisions of servers, as the page asks for them.

use std::rc::Rc;

use flotilla_decision::{Decision, DecisionMark, HopVerdicts, LogRepair, RepairStep};
use flotilla_explain::narration::Narration;
use flotilla_raft::NodeSet;

use super::Session;
use crate::session::act::{AskedQuestion, WhyAct};
use crate::session::decision::{DecisionView, can_ask};
use crate::session::view::Evidence;
use crate::session::why::shown_verdicts::shown_verdicts;

impl Session {
    pub fn decision_view(&self) -> DecisionView {
        let shown = &mut *self.shown_mut();
        let asked = shown.asking.asked(shown.playback.timeline());
        shown.decision_choice().decision_view(asked)
    }

    /// The comparison that the logs draw.
    pub fn decision_mark(&self) -> Option<DecisionMark> {
        let mut shown = self.shown_mut();
        let mark = shown.decision_choice().decision_mark();
        shown
            .deciding
            .note_mark(mark.as_ref().map(|mark| mark.server));
        mark
    }

    /// The verdicts in the rows of the logs.
    pub fn verdicts(&self) -> HopVerdicts {
        let shown = &mut *self.shown_mut();
        shown_verdicts(&shown.playback, &mut shown.deciding)
    }

    /// The AppendEntries that an open answer sets above the follower's row. An ordinary write has none, unless the user
    /// has chosen its verdict.
    pub fn compared_message(&self) -> Option<LogRepair> {
        let repair = self.decision_mark()?.repair?;
        let verdicts = self.verdicts();
        (repair.step != RepairStep::Match || verdicts.is_repair || verdicts.chosen.is_some())
            .then_some(repair)
    }

    /// What the open answer is about: the selection, the question that the user has asked, or else that of the headline.
    pub fn evidence(&self, headline: &Narration) -> Evidence {
        let selected = self.selected().filter(|_| !self.has_clicked_deed());
        if let Some(selection) = selected {
            return Evidence::of_selection(selection);
        }

        let shown = &mut *self.shown_mut();
        let asked = shown.asking.asked(shown.playback.timeline());
        let question = asked.map(|asked| asked.question);
        let question = question.as_ref().or(headline.question.as_ref());
        question.map_or(Evidence::Logs(NodeSet::EMPTY), Evidence::of_question)
    }

    /// The question about the decision that the caption of a figure tells.
    pub fn question_of_caption(&self) -> Option<AskedQuestion> {
        let decision = self.shown_mut().decision_choice().decision_in_figure()?;
        question_about(&decision)
    }

    /// The meaning of *Why?* while the run stands at an event that the user has clicked.
    pub fn why_of_click(&self) -> Option<WhyAct> {
        let shown = self.shown();
        let clicked = shown.deciding.clicked(&shown.playback)?;
        match shown.deciding.pinned_decision(&shown.playback) {
            Some(decision) => Some(question_about(&decision).map_or(WhyAct::Open, WhyAct::Ask)),
            None => clicked.selected.map(WhyAct::Select),
        }
    }

    /// `true` if the selection only came with a click on a server's deed. The tab *Why* then explains the deed.
    pub fn has_clicked_deed(&self) -> bool {
        let shown = self.shown();
        shown.deciding.pinned_decision(&shown.playback).is_some()
            && shown
                .deciding
                .clicked(&shown.playback)
                .is_some_and(|clicked| clicked.selected == shown.playback.selected())
    }

    /// The question about the decision that the logs mark.
    pub(crate) fn question_of_mark(&self) -> Option<AskedQuestion> {
        self.question_of_caption()
            .or_else(|| AskedQuestion::of(&self.view().narration))
    }

    /// The question about a verdict that a later one has replaced. The logs have changed since, so its answer goes back in time.
    pub(crate) fn question_of_earlier_verdict(&self, event: u64) -> Option<AskedQuestion> {
        let earlier = self.verdicts().earlier;
        earlier.iter().find(|verdict| verdict.event == event)?;
        question_about(&*self.decision_at(event)?)
    }

    /// The decision in a past event, such as the arrival of a message.
    pub fn decision_at(&self, event: u64) -> Option<Rc<Decision>> {
        let shown = &mut *self.shown_mut();
        shown.deciding.decision_at(event, &shown.playback)
    }

    /// The state of *Let me decide*, or `None` if this run cannot offer it.
    pub fn lets_user_decide(&self) -> Option<bool> {
        let shown = self.shown();
        can_ask(&shown.playback).then_some(shown.deciding.asks())
    }

    /// `true` while a question or its answer is due on the screen.
    pub fn is_in_quiz(&self) -> bool {
        let shown = self.shown();
        shown.deciding.asks() && shown.deciding.pinned_decision(&shown.playback).is_some()
    }
}

fn question_about(decision: &Decision) -> Option<AskedQuestion> {
    Some(AskedQuestion {
        question: decision.why_question()?,
        event: decision.event,
        at: decision.at,
    })
}
