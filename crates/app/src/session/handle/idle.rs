//! Stops time in a page that is left alone, so that it does not use the processor for ever.

use flotilla_explain::Explained;

use crate::session::headline::HeadlineStatus;
use crate::session::playback::Playback;
use crate::session::view::Remark;

/// Wall seconds without input and with nothing but heartbeats or hopeless elections, after which time stops.
const IDLE_SECONDS: f64 = 120.0;

#[derive(Default)]
pub(crate) struct IdleWatch {
    /// Wall seconds since the last input or news.
    pub(crate) seconds: f64,
    /// The event of the last headline.
    headline: u64,
    /// `true` from a script's call of `window.flotilla` until time stands.
    pub(crate) is_scripted: bool,
}

impl IdleWatch {
    /// Counts `wall` seconds of playing.
    pub(crate) fn count(&mut self, playback: &mut Playback, headline: HeadlineStatus, wall: f64) {
        let run = playback.run();
        let world = run.world();
        let event = run.narration().event;
        let has_news = std::mem::replace(&mut self.headline, event) != event;
        let is_busy = world.expects_reply() || world.is_hectic();
        let has_plans = playback.player.cue().is_some() || run.has_later_steps();
        let is_shown = playback.presenting.is_shown() || playback.origin.recorded.is_some();
        if (has_news || is_busy) && !headline.is_hopeless
            || has_plans
            || is_shown
            || self.is_scripted
        {
            self.seconds = 0.0;
            return;
        }
        self.seconds += wall;
        if self.seconds >= IDLE_SECONDS {
            playback.player.halt();
            playback.say(Remark::LeftAlone);
        }
    }
}
