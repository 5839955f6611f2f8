//! Chooses the one decision that the mark in the logs, the resting message and the card show.
//!
//! That is the headline's own, unless the user has pinned another one to this moment.

use std::rc::Rc;

use flotilla_decision::{Decision, DecisionMark, Deed, DeedVerb, told_by};
use flotilla_explain::Explained;
use flotilla_explain::answer::WhyQuestion;
use flotilla_explain::narration::Narration;
use flotilla_simulator::scenario::lesson::PicturePart;

use crate::session::act::AskedQuestion;
use crate::session::controls::StopSource;
use crate::session::decision::{Deciding, DecisionView};
use crate::session::headline::{HeadlineStatus, Teller};
use crate::session::lesson_card::{has_room_for, marks_conflicts};
use crate::session::playback::Playback;
use crate::session::playback::player::PlayState;

/// Borrows the parts on which the choice depends. It changes only the cache of decisions.
pub(crate) struct DecisionChoice<'a> {
    pub(crate) playback: &'a Playback,
    pub(crate) deciding: &'a mut Deciding,
    pub(crate) teller: &'a Teller,
}

impl DecisionChoice<'_> {
    fn headline(&mut self) -> Narration {
        self.teller.headline(self.playback, self.deciding)
    }

    fn status(&self) -> HeadlineStatus {
        self.teller.status(self.playback, self.deciding)
    }

    fn shown_decision(&mut self) -> Option<Rc<Decision>> {
        let playback = self.playback;
        if let Some(pinned) = self.deciding.pinned_decision(playback) {
            return Some(pinned);
        }
        if playback.origin.caption.is_some() {
            return self.decision_in_figure();
        }
        if let StopSource::Captions(_) = playback.controls.stops {
            return self.decision_under_caption();
        }

        let headline = self.headline();
        if headline.sentence.rest().is_some() {
            return None;
        }
        self.told_decision(headline.event, headline.question.as_ref())
    }

    fn told_decision(
        &mut self,
        event: u64,
        question: Option<&WhyQuestion>,
    ) -> Option<Rc<Decision>> {
        let playback = self.playback;
        told_by(
            event,
            question,
            &self.deciding.decisions_around(event, playback),
        )
        .cloned()
    }

    /// The decision behind the user's question, which stays while the run goes on.
    pub(crate) fn explained_decision(
        &mut self,
        asked: Option<AskedQuestion>,
    ) -> Option<Rc<Decision>> {
        let Some(asked) = asked else {
            return self.shown_decision();
        };
        self.told_decision(asked.event, Some(&asked.question))
    }

    /// The last decision of the server that the caption names. Within one instant, one that changes the server goes first.
    pub(crate) fn decision_in_figure(&mut self) -> Option<Rc<Decision>> {
        let playback = self.playback;
        let decider = playback.reached_caption()?.in_figure.decider?;
        let recent = self
            .deciding
            .decisions_around(playback.run().world().events(), playback);
        recent
            .iter()
            .filter(|decision| decision.server == decider && decision.mark.is_some())
            .max_by_key(|decision| (decision.at, !decision.changes.is_empty()))
            .cloned()
    }

    /// A caption of *Rules* ends with the last instant that it tells.
    fn decision_under_caption(&mut self) -> Option<Rc<Decision>> {
        let playback = self.playback;
        if playback.player.is_moving() {
            return None;
        }

        let now = playback.run().world().now();
        let recent = self
            .deciding
            .decisions_around(playback.run().world().events(), playback);
        let marked = recent
            .iter()
            .filter(|decision| decision.at == now && decision.mark.is_some());
        marked
            .min_by_key(|decision| (decision.deviation().is_none(), decision.passes()))
            .cloned()
    }

    pub(crate) fn decision_view(&mut self, asked: Option<AskedQuestion>) -> DecisionView {
        let playback = self.playback;
        if playback.is_too_fast() && asked.is_none() {
            return DecisionView::TooFast;
        }
        if let Some((decision, quiz)) = self.deciding.open_question(playback) {
            return DecisionView::Question(decision, quiz);
        }

        let decision = self.explained_decision(asked);
        self.deciding.card(decision, playback)
    }

    pub(crate) fn decision_mark(&mut self) -> Option<DecisionMark> {
        let playback = self.playback;
        let is_plain = playback
            .origin
            .figure
            .is_some_and(|figure| figure.hidden.has(PicturePart::Terms));
        if playback.is_too_fast()
            || playback.run().world().under_load()
            || self.status().is_mark_due == Some(false)
            || is_plain && playback.origin.caption.is_none()
            || !marks_conflicts(playback, self.deciding)
        {
            return None;
        }

        let decision = self.shown_decision()?;
        if playback.is_unguided()
            && playback.player.state() == PlayState::Playing
            && is_ordinary_write(&decision)
        {
            return None;
        }

        let follows_headline = playback.origin.caption.is_none()
            && !self.deciding.asks()
            && !matches!(playback.controls.stops, StopSource::Captions(_));
        let question = if follows_headline {
            self.headline().question
        } else {
            None
        };
        let mark = decision.mark_for(question.as_ref())?;

        // Lost entries lie over the present ones, so they go at the next stop.
        let is_over = self.status().is_mark_due.is_none()
            && !mark.lost.is_empty()
            && decision.hop != playback.run().hops().began();
        (!is_over && mark.fits(playback.run().world()) && has_room_for(&decision, playback))
            .then_some(mark)
    }

    /// The decision that has just been made, while time stands at a turning point or a stop.
    pub(crate) fn decision_at_rest(&mut self) -> Option<Rc<Decision>> {
        let playback = self.playback;
        let stands = !playback.player.is_moving() || self.status().wait.is_some();
        if !stands || playback.timeline().is_resting() || playback.is_too_fast() {
            return None;
        }

        let decision = self.shown_decision()?;
        let run = playback.run();
        (decision.hop == run.hops().began() && decision.event <= run.world().events())
            .then_some(decision)
    }
}

/// The headline and the rows tell all of such a decision.
fn is_ordinary_write(decision: &Decision) -> bool {
    use DeedVerb::*;
    let verb = Deed::main(&decision.deeds).and_then(|deed| deed.verb);
    matches!(verb, Some(Appends | Stores | Commits | Learns | Applies))
        && decision.deviation().is_none()
}
