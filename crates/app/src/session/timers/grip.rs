//! Grabs, drags and releases the end of an election timer.

use std::cell::OnceCell;
use std::rc::Rc;

use flotilla_raft::{NodeId, Term};
use flotilla_simulator::scenario::{Step, Verb};

use super::{KnownResult, TimerGrip, Timers};
use crate::race::{RaceResult, RaceStrip, TimerLengths, fallen_sender};
use crate::session::act::TimerAct;
use crate::session::decision::Deciding;
use crate::session::headline::Teller;
use crate::session::playback::Playback;
use crate::session::playback::player::PlayState;
use crate::session::playback::stops::after_last_messages;

impl Timers {
    /// Only a run that the user makes alone leaves time to guess. A prepared one is there to be studied.
    pub(super) fn awaits_guess(&self, playback: &Playback) -> bool {
        let is_own = playback.is_unguided()
            && !playback.origin.is_guest
            && playback.run().script().steps.iter().all(Step::is_by_user);
        is_own && !self.wants_forecasts
    }

    pub(super) fn timer_grip(&self, playback: &Playback) -> Option<&TimerGrip> {
        let grip = self.grip.as_ref()?;
        (grip.moment == playback.timeline().moment() && !playback.player.is_moving())
            .then_some(grip)
    }

    /// Returns the step that the act ends in. Call [`Self::end_act`] after taking it.
    pub(crate) fn begin_act(
        &mut self,
        act: TimerAct,
        can_grab: bool,
        playback: &mut Playback,
        teller: &mut Teller,
    ) -> Option<Verb> {
        if self.timer_grip(playback).is_none() {
            self.grip = None;
        }
        if matches!(act, TimerAct::Grab(_) | TimerAct::ShowForecast) {
            self.wants_forecasts |= can_grab;
        }
        if can_grab && let TimerAct::Grab(node) = act {
            self.grab(node, playback);
        } else if can_grab && matches!(act, TimerAct::LetArrive | TimerAct::ShowForecast) {
            let_last_messages_arrive(playback, teller);
        }

        let grip = self.grip.as_mut()?;
        let lengths = grip.strip.lengths();
        match act {
            TimerAct::Drag { node, end, reach } if node == grip.strip.node() => {
                grip.draft = Some(grip.strip.length_at(end, reach))
            }
            TimerAct::Grab(_)
            | TimerAct::Drag { .. }
            | TimerAct::Cancel
            | TimerAct::LetArrive
            | TimerAct::ShowForecast => {}
            TimerAct::Choose(length) => grip.draft = Some(length.clamp(lengths.min, lengths.max)),
            TimerAct::Release | TimerAct::Keep => {
                let node = grip.strip.node();
                let lasts = grip.draft.take()?;
                let timer = playback.run().world().running_timeout(node).ok()?;
                let node = node.into();
                return (lasts != timer.length()).then_some(Verb::Timer { node, lasts });
            }
        }
        None
    }

    /// Returns `true` if the run must play on.
    pub(crate) fn end_act(&mut self, act: TimerAct, playback: &Playback) -> bool {
        let Some(mut grip) = self.grip.take() else {
            return false;
        };
        if grip.was_playing && matches!(act, TimerAct::Release | TimerAct::Cancel) {
            // The view keeps this forecast while the run plays.
            self.race_result(playback);
            return true;
        }

        // The strip holds after the step too, unless the timer has run out at once.
        let lengths = TimerLengths::of(grip.strip.node(), playback.run().world());
        if act != TimerAct::Cancel && lengths == Some(grip.strip.lengths()) {
            grip.moment = playback.timeline().moment();
            self.grip = Some(grip);
        }
        false
    }

    /// The forecast for the shown moment, with the length that the grabbed timer will get.
    pub(super) fn race_result(&mut self, playback: &Playback) -> Rc<RaceResult> {
        let grip = self.timer_grip(playback);
        let moment = playback.timeline().moment();
        let draft = grip.and_then(|grip| grip.draft);
        if let Some(known) = &self.result
            && known.moment == moment
            && known.draft == draft
        {
            return known.result.clone();
        }

        let drafted = grip.and_then(|grip| grip.strip.result_with(draft?));
        let result = Rc::new(drafted.unwrap_or_else(|| RaceResult::of(playback.run())));
        self.result = Some(KnownResult {
            moment,
            draft,
            last_term: highest_term(playback).max(result.term.unwrap_or_default()),
            result: result.clone(),
            after_crash: OnceCell::new(),
        });
        result
    }

    fn grab(&mut self, node: NodeId, playback: &mut Playback) {
        let held = self.timer_grip(playback);
        if playback.timeline().is_under_way() || held.is_some_and(|grip| grip.strip.node() == node)
        {
            return;
        }
        if fallen_sender(playback.run().world()).is_some() {
            return playback.player.halt();
        }
        let was_playing = playback.player.state() == PlayState::Playing
            || held.is_some_and(|grip| grip.was_playing);

        let Some(strip) = RaceStrip::new(playback.timeline().run_for_action(), node) else {
            return;
        };
        playback.player.halt();
        let grip = TimerGrip {
            moment: playback.timeline().moment(),
            strip,
            draft: None,
            was_playing,
        };
        self.grip = Some(grip);
        self.result = None;
    }
}

/// `false` in a task, and wherever a forecast could give an answer away.
pub(crate) fn can_grab(playback: &Playback, deciding: &Deciding) -> bool {
    let plays_for_audience = playback.presenting.is_shown() && playback.player.is_moving();
    playback.is_free()
        && playback.origin.figure.is_none()
        && !playback.run().script().has_homework()
        && !deciding.asks()
        && !plays_for_audience
}

pub(super) fn highest_term(playback: &Playback) -> Term {
    let servers = playback.run().world().servers().iter();
    let terms = servers.map(|server| server.hard_state().current_term);
    terms.max().unwrap_or_default()
}

fn let_last_messages_arrive(playback: &mut Playback, teller: &mut Teller) {
    if playback.timeline().is_under_way() {
        return;
    }
    playback.player.halt();
    teller.start_again();
    if let Some(stop) = after_last_messages(playback.run()) {
        playback.step_to(stop);
    }
}
