//! Decides when the components render. The stage is drawn in every frame.

use crate::session::headline::HeadlineStatus;
use crate::session::playback::Playback;

/// Time between two renders while playing: after news, and without news.
const NEWS_SECONDS: f64 = 0.025;
const QUIET_SECONDS: f64 = 0.1;
/// The same in a calm cluster, whose heartbeats are no news.
const CALM_SECONDS: f64 = 0.3;

#[derive(Default)]
pub(crate) struct RenderSchedule {
    /// `true` if anything but time has changed since the last frame.
    pub(crate) is_touched: bool,
    /// The time of the clock and the playhead while playing. In a calm cluster it advances only with each render:
    /// otherwise the browser would compose nearly the whole window in every frame.
    pub(crate) clock_time: f64,
    /// Wall seconds since playing last caused a render.
    waited: f64,
    /// The edition of the headline in that render.
    headline: u64,
    /// `true` if time stood at a turning point in that render.
    stood: bool,
}

impl RenderSchedule {
    /// Counts `wall` seconds of playing. Returns `true` if a render is due.
    pub(crate) fn count(&mut self, playback: &Playback, status: HeadlineStatus, wall: f64) -> bool {
        let headline = status.edition;
        let stands = status.wait.is_some();
        let wait = match playback.playhead.watch.views.turns_due {
            _ if stands != self.stood => 0.0,
            _ if headline == self.headline && (stands || playback.is_calm()) => CALM_SECONDS,
            0 => QUIET_SECONDS,
            _ => NEWS_SECONDS,
        };

        self.waited += wall;
        let is_due = !playback.player.is_moving() || self.waited >= wait;
        if is_due {
            self.waited = 0.0;
            self.headline = headline;
            self.stood = stands;
        }
        is_due
    }
}
