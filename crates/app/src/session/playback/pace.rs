//! Decides how much simulated time passes in a frame while the run plays.

use flotilla_explain::Run;
use flotilla_raft::Span;
use flotilla_timeline::Tempo;
use flotilla_timeline::share::AUTOMATIC;

use super::search_pace;
use super::speed_meter::SpeedMeter;

/// The longest wall time that the user waits for a goal that must hold for a while.
const GOAL_SECONDS: f64 = 6.0;

pub(crate) struct Pace {
    /// Simulated seconds per second, or [`AUTOMATIC`].
    speed: f64,
    tempo: Tempo,
    meter: SpeedMeter,
}

impl Pace {
    pub(crate) fn new() -> Self {
        Self {
            speed: AUTOMATIC,
            tempo: Tempo::default(),
            meter: SpeedMeter::default(),
        }
    }

    pub(crate) const fn speed(&self) -> f64 {
        self.speed
    }

    pub(crate) fn set_speed(&mut self, speed: f64) {
        self.speed = speed;
        self.reset();
    }

    /// The real speed, if the machine cannot reach the chosen one.
    pub(crate) fn shortfall(&self) -> Option<f64> {
        if self.speed == AUTOMATIC {
            None
        } else {
            self.meter.short
        }
    }

    /// Forgets all that it has foreseen and measured. Call this after a pause, a jump or an action.
    pub(crate) fn reset(&mut self) {
        self.tempo.forget();
        self.meter = SpeedMeter::default();
    }

    /// The time in µs to show `wall` seconds after `from`. The automatic pace is slower by the factor `slowdown`.
    pub(crate) fn advance(&mut self, run: &Run, from: f64, wall: f64, slowdown: f64) -> f64 {
        if self.speed != AUTOMATIC {
            return from + wall * self.speed * 1e6;
        }
        let least = from + wall * goal_speed(run) * 1e6;
        let wanted = self.tempo.pass(run, from, wall / slowdown);
        search_pace::advance(run.world(), from, wall / slowdown, wanted).max(least)
    }

    /// Notes a frame that should have played `wanted` µs, and has played `played`.
    pub(crate) fn measure(&mut self, wall: f64, wanted: f64, played: f64) {
        let speed = wanted / (wall * 1e6);
        self.meter.note(wall, played / 1e6, speed);
    }
}

/// The least speed in simulated seconds per second. It shortens the wait while a goal must hold for a while.
fn goal_speed(run: &Run) -> f64 {
    match run.goal_so_far() {
        Some((held, whole)) if held > Span::ZERO && held < whole => {
            whole.0 as f64 / 1e6 / GOAL_SECONDS
        }
        _ => 0.0,
    }
}
