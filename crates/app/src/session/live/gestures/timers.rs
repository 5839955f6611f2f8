//! Grabs, drags and releases the end of an election timer.

use flotilla_raft::NodeId;
use flotilla_simulator::scenario::{AddedStep, Verb};

use crate::race::{RaceStrip, TimerLengths};
use crate::session::live::open_run::OpenRun;
use crate::session::live::pace::player::PlayState;
use crate::session::live::parts::timer_grip::{Racing, TimerAct, TimerGrip};

impl OpenRun {
    /// `false` in a task, and wherever a forecast could give an answer away.
    pub(crate) fn can_grab_timers(&self) -> bool {
        let plays_for_audience = self.presenting.is_shown() && self.player.is_moving();
        self.is_free()
            && self.origin.figure.is_none()
            && !self.run().script().has_homework()
            && !self.asks()
            && !plays_for_audience
    }

    pub(crate) fn timer_grip(&self) -> Option<&TimerGrip> {
        let grip = self.analyses.racing.grip.as_ref()?;
        (grip.moment == self.timeline().moment() && !self.player.is_moving()).then_some(grip)
    }

    /// Returns the step that the act ends in. Call [`Self::end_timer_act`] after taking it.
    pub(crate) fn begin_timer_act(&mut self, act: TimerAct) -> Option<Verb> {
        if self.timer_grip().is_none() {
            self.analyses.racing.grip = None;
        }
        if let TimerAct::Grab(node) = act {
            self.grab(node);
        }

        let grip = self.analyses.racing.grip.as_mut()?;
        let lengths = grip.strip.lengths();
        match act {
            TimerAct::Grab(_) | TimerAct::Cancel => {}
            TimerAct::Drag { end, reach } => grip.draft = Some(grip.strip.length_at(end, reach)),
            TimerAct::Choose(length) => grip.draft = Some(length.clamp(lengths.min, lengths.max)),
            TimerAct::Release | TimerAct::Keep => {
                let node = grip.strip.node();
                let lasts = grip.draft.take()?;
                let timer = self.run().world().running_timeout(node).ok()?;
                let node = node.into();
                return (lasts != timer.length()).then(|| AddedStep::Timer { node, lasts }.into());
            }
        }
        None
    }

    pub(crate) fn end_timer_act(&mut self, act: TimerAct) {
        let Some(mut grip) = self.analyses.racing.grip.take() else {
            return;
        };
        if grip.was_playing && matches!(act, TimerAct::Release | TimerAct::Cancel) {
            return self.play();
        }

        // The strip holds after the step too, unless the timer has run out at once.
        let lengths = TimerLengths::of(grip.strip.node(), self.run().world());
        if act != TimerAct::Cancel && lengths == Some(grip.strip.lengths()) {
            grip.moment = self.timeline().moment();
            self.analyses.racing.grip = Some(grip);
        }
    }

    fn grab(&mut self, node: NodeId) {
        let held = self.timer_grip();
        if !self.can_grab_timers()
            || self.timeline().is_under_way()
            || held.is_some_and(|grip| grip.strip.node() == node)
        {
            return;
        }
        let was_playing =
            self.player.state() == PlayState::Playing || held.is_some_and(|grip| grip.was_playing);

        let Some(strip) = RaceStrip::new(self.timeline().run_for_action(), node) else {
            return;
        };
        self.player.halt();
        let grip = TimerGrip {
            moment: self.timeline().moment(),
            strip,
            draft: None,
            was_playing,
        };
        self.analyses.racing = Racing {
            grip: Some(grip),
            result: None,
        };
    }
}
