//! The event or the decision that the user has singled out, and the state of *Let me decide*.
//!
//! The module `why` chooses the decision that the page shows, because that also depends on the headline.

pub(crate) mod cache;
mod quiz;

use std::rc::Rc;

use cache::{DecisionCache, ScriptKey};
use flotilla_decision::{Decision, Decisions, Quiz, QuizAnswer};
use flotilla_raft::{NodeId, Time};
use flotilla_simulator::sim::Host;
use flotilla_timeline::Moment;
pub(crate) use quiz::can_ask;

use crate::session::act::DecisionAct;
use crate::session::playback::{Playback, stops};
use crate::session::selection::Selection;

/// The decision in the tab *Why*.
#[derive(Clone, Debug)]
pub enum DecisionView {
    TooFast,
    Question(Rc<Decision>, Quiz),
    Card {
        /// `None` if the headline tells no decision.
        decision: Option<Rc<Decision>>,
        /// The further decisions of the same hop.
        others: Vec<Rc<Decision>>,
        answer: Option<QuizAnswer>,
        /// `true` once [`DecisionAct::Follow`] has found that the message does not arrive.
        is_undelivered: bool,
    },
}

#[derive(Default)]
pub(crate) struct Deciding {
    /// The server of the last mark. The stage reads it in each frame.
    marked: Option<NodeId>,
    asks: bool,
    pinned: Option<PinnedDecision>,
    clicked: Option<ClickedEvent>,
    /// Present if the user's last move in time went to an event, and not to a stop or a time.
    went_to_event: Option<ScriptKey>,
    undelivered: Option<(ScriptKey, u64)>,
    cache: DecisionCache,
}

pub(crate) struct ClickedEvent {
    script: ScriptKey,
    event: u64,
    pub(crate) selected: Option<Selection>,
}

struct PinnedDecision {
    script: ScriptKey,
    moment: Moment,
    decision: Rc<Decision>,
    answer: Option<QuizAnswer>,
}

impl Deciding {
    fn pinned(&self, playback: &Playback) -> Option<&PinnedDecision> {
        let pinned = self.pinned.as_ref()?;
        let is_here = pinned.moment == playback.timeline().moment()
            && pinned.script == ScriptKey::of(playback.timeline());
        is_here.then_some(pinned)
    }

    fn pin(
        &mut self,
        decision: Rc<Decision>,
        moment: Moment,
        answer: Option<QuizAnswer>,
        playback: &Playback,
    ) {
        let script = ScriptKey::of(playback.timeline());
        self.pinned = Some(PinnedDecision {
            script,
            moment,
            decision,
            answer,
        });
    }

    pub(crate) fn clicked(&self, playback: &Playback) -> Option<&ClickedEvent> {
        self.clicked.as_ref().filter(|clicked| {
            clicked.event == playback.run().world().events()
                && clicked.script == ScriptKey::of(playback.timeline())
                && !playback.player.is_moving()
                && !playback.timeline().is_resting()
        })
    }

    pub(crate) fn note_move(&mut self, goes_to_event: bool, playback: &Playback) {
        self.went_to_event = goes_to_event.then(|| ScriptKey::of(playback.timeline()));
    }

    /// `true` if the page shows only the last event. The last event of a hop has the same moment as its stop of *Step*,
    /// so only the way there tells the two apart.
    pub(crate) fn shows_single_event(&self, playback: &Playback) -> bool {
        self.went_to_event == Some(ScriptKey::of(playback.timeline()))
            && !playback.player.is_moving()
            && !playback.timeline().is_resting()
    }

    /// Returns from a decision that the user has chosen among those of a hop. A question and a clicked event stay.
    pub(crate) fn leave_choice(&mut self, playback: &Playback) {
        if !self.asks && self.clicked(playback).is_none() {
            self.pinned = None;
        }
    }

    pub(crate) fn pinned_decision(&self, playback: &Playback) -> Option<Rc<Decision>> {
        Some(self.pinned(playback)?.decision.clone())
    }

    /// The decisions before an event and, while time stands, those soon after it.
    pub(crate) fn decisions_around(
        &mut self,
        event: u64,
        playback: &Playback,
    ) -> Rc<[Rc<Decision>]> {
        let timeline = &playback.playhead.timeline;
        let last = if playback.player.is_moving() {
            event
        } else {
            timeline.run().world().events()
        };
        self.cache.around(timeline, event, last)
    }

    pub(crate) fn decision_at(&mut self, event: u64, playback: &Playback) -> Option<Rc<Decision>> {
        let recent = self.cache.around(&playback.playhead.timeline, event, event);
        recent
            .last()
            .filter(|decision| decision.event == event)
            .cloned()
    }

    pub(crate) const fn marked(&self) -> Option<NodeId> {
        self.marked
    }

    pub(crate) const fn note_mark(&mut self, server: Option<NodeId>) {
        self.marked = server;
    }

    /// The card for this decision in the tab *Why*.
    pub(crate) fn card(
        &mut self,
        decision: Option<Rc<Decision>>,
        playback: &Playback,
    ) -> DecisionView {
        let key = decision
            .as_ref()
            .map(|shown| (ScriptKey::of(playback.timeline()), shown.event));
        DecisionView::Card {
            others: decision
                .as_ref()
                .map(|shown| self.others_in_hop(shown, playback))
                .unwrap_or_default(),
            answer: self
                .pinned(playback)
                .and_then(|pinned| pinned.answer.clone()),
            is_undelivered: key.is_some() && key == self.undelivered,
            decision,
        }
    }

    /// The latest decision of each server on a message of each sender.
    fn others_in_hop(&mut self, shown: &Decision, playback: &Playback) -> Vec<Rc<Decision>> {
        let pair = |decision: &Decision| {
            (
                decision.server,
                decision.message().map(|message| message.from),
            )
        };
        let recent = self.decisions_around(shown.event, playback);
        let others = recent.iter().rev().filter(|other| {
            other.hop == shown.hop && other.event != shown.event && !other.is_routine()
        });

        let mut others = Vec::from_iter(others.cloned());
        others.sort_by_key(|other| pair(other));
        others.dedup_by_key(|other| pair(other));
        others
    }
}

/// The acts of the user.
impl Deciding {
    /// `explained` is the decision in the tab *Why*. Only [`DecisionAct::Follow`] needs it.
    pub(crate) fn act(
        &mut self,
        act: DecisionAct,
        explained: Option<Rc<Decision>>,
        playback: &mut Playback,
    ) {
        match act {
            DecisionAct::Ask(asks) => {
                self.asks = asks && can_ask(playback);
                self.pinned = None;
                if self.asks {
                    playback.player.halt();
                }
            }
            DecisionAct::Answer(answer) => self.answer(Some(answer), playback),
            DecisionAct::Show(event) => {
                playback.player.halt();
                if let Some(decision) = self.decision_at(event, playback) {
                    self.pin(decision, playback.timeline().moment(), None, playback);
                }
            }
            DecisionAct::Visit(event, host) => self.visit_event(event, host, playback),
            DecisionAct::Follow => {
                if let Some(shown) = explained {
                    self.follow_message(&shown, playback);
                }
            }
        }
    }

    fn visit_event(&mut self, event: u64, host: Host, playback: &mut Playback) {
        let before = playback
            .timeline()
            .run_before(event)
            .at_event(event.saturating_sub(1));
        let decision = Decisions::after(before, event, Time(u64::MAX)).next();
        playback.pause_and_jump(|timeline| timeline.seek_event(event));

        self.clicked = Some(ClickedEvent {
            script: ScriptKey::of(playback.timeline()),
            event,
            selected: playback.selected(),
        });
        self.pinned = None;
        if let Some(decision) = decision
            && host == Host::Node(decision.server)
            && !decision.deeds.is_empty()
        {
            let moment = moment_after(&decision);
            self.pin(Rc::new(decision), moment, None, playback);
        }
    }

    fn follow_message(&mut self, shown: &Decision, playback: &mut Playback) {
        let run = playback
            .timeline()
            .run_before(shown.event)
            .at_event(shown.event);
        let Some(arrival) = shown
            .sequel()
            .and_then(|sent| stops::coming_decisions(run).on(sent))
        else {
            self.undelivered = Some((ScriptKey::of(playback.timeline()), shown.event));
            return;
        };

        let moment = moment_after(&arrival);
        playback.playhead.extend_to(moment.at);
        playback.pause_and_jump(|timeline| timeline.seek_moment(moment));
        self.pin(Rc::new(arrival), moment, None, playback);
    }
}

const fn moment_after(decision: &Decision) -> Moment {
    Moment {
        tick: decision.tick,
        at: decision.at,
    }
}
