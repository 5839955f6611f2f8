//! *Let me decide*: a question is a pinned decision that has not happened yet.

use std::rc::Rc;

use flotilla_decision::{Decision, Quiz, QuizAnswer};
use flotilla_timeline::Moment;

use super::{Deciding, moment_after};
use crate::session::controls::StopSource;
use crate::session::playback::{Playback, stops};

impl Deciding {
    pub(crate) const fn asks(&self) -> bool {
        self.asks
    }

    pub(crate) fn open_question(&self, playback: &Playback) -> Option<(Rc<Decision>, Quiz)> {
        let decision = &self.pinned(playback)?.decision;
        if decision.event <= playback.run().world().events() {
            return None;
        }
        Some((decision.clone(), Quiz::of(decision)?))
    }

    /// With *Let me decide*, returns the moment before the next decision that makes a question, and puts it there.
    pub(crate) fn prepare_question(&mut self, playback: &Playback) -> Option<Moment> {
        if !self.asks() {
            return None;
        }

        let mut coming = stops::coming_decisions(playback.run().clone());
        let decision = coming.find(|decision| Quiz::of(decision).is_some())?;
        let before = Moment {
            tick: decision.tick - 1,
            at: decision.at,
        };
        self.pin(Rc::new(decision), before, None, playback);
        Some(before)
    }

    /// Lets the server of the open question decide. `None` skips the question.
    pub(crate) fn answer(&mut self, answer: Option<QuizAnswer>, playback: &mut Playback) {
        if let Some((decision, _)) = self.open_question(playback) {
            let after = moment_after(&decision);
            playback.playhead.play_to(after);
            self.pin(decision, after, answer, playback);
        }
    }
}

pub(crate) fn can_ask(playback: &Playback) -> bool {
    playback.controls.stops == StopSource::Hops
        && playback.origin.recorded.is_none()
        && playback.origin.config.raft.policy.is_correct()
}
