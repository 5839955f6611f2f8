//! The one player of all places: it stands, plays, or steps to a stop.

use flotilla_raft::Time;
use flotilla_timeline::{Moment, PlayOutcome};

use super::pace::Pace;
use super::playhead::Playhead;
use crate::session::controls::StopSource;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum PlayState {
    Standing,
    Playing,
    Stepping { from: Time, stop: Moment },
}

/// A time at which playing pauses once. It outlasts a pause on the way.
#[derive(Clone, Copy)]
pub(crate) struct Cue {
    pub(crate) at: Time,
    /// The automatic pace is slower by this factor until then.
    pub(crate) slowdown: f64,
    /// The index of the presentation's stop at this time.
    pub(crate) stop: Option<usize>,
}

/// The end beyond which one frame must not play.
#[derive(Clone, Copy)]
pub(crate) enum FrameLimit {
    /// The latest simulated time, in µs.
    Time(f64),
    /// Later events of the same instant do not happen yet.
    Event(Moment),
    Stay,
}

impl FrameLimit {
    /// The earlier of this limit and a time in µs.
    pub(crate) fn at_most(self, latest: f64) -> Self {
        match self {
            Self::Time(limit) => Self::Time(limit.min(latest)),
            Self::Event(end) if latest < end.at.0 as f64 => Self::Time(latest),
            Self::Event(_) | Self::Stay => self,
        }
    }
}

/// The simulated time that one frame aims at, and the limit that it must not pass.
#[derive(Clone, Copy)]
pub(crate) struct FramePlan {
    /// The simulated time to reach, in µs. `None` leaves it to the pace.
    pub(crate) wanted: Option<f64>,
    pub(crate) limit: FrameLimit,
}

impl From<FrameLimit> for FramePlan {
    fn from(limit: FrameLimit) -> Self {
        Self {
            wanted: None,
            limit,
        }
    }
}

/// The reason why the player has paused by itself.
pub(crate) enum AutoPause {
    At(Cue),
    TooLarge,
}

pub(crate) struct Player {
    state: PlayState,
    cue: Option<Cue>,
    /// *Undo* has paused the playing run, and it has not moved since.
    is_interrupted: bool,
    pub(crate) pace: Pace,
}

impl Player {
    pub(crate) fn new() -> Self {
        Self {
            state: PlayState::Standing,
            cue: None,
            is_interrupted: false,
            pace: Pace::new(),
        }
    }

    pub(crate) const fn state(&self) -> PlayState {
        self.state
    }

    pub(crate) fn is_moving(&self) -> bool {
        self.state != PlayState::Standing
    }

    pub(crate) const fn is_stepping(&self) -> bool {
        matches!(self.state, PlayState::Stepping { .. })
    }

    pub(crate) const fn cue(&self) -> Option<Cue> {
        self.cue
    }

    /// Takes over the speed of another player, and plays if that one does.
    pub(crate) fn take_over(&mut self, other: &Self) {
        self.pace.set_speed(other.pace.speed());
        if other.state == PlayState::Playing {
            self.play();
        }
    }

    pub(crate) const fn play(&mut self) {
        self.state = PlayState::Playing;
        self.is_interrupted = false;
    }

    pub(crate) const fn play_until(&mut self, cue: Cue) {
        self.cue = Some(cue);
        self.play();
    }

    pub(crate) fn halt(&mut self) {
        self.state = PlayState::Standing;
        self.pace.reset();
    }

    /// Pauses, although the user has not asked for that.
    pub(crate) fn interrupt(&mut self) {
        self.is_interrupted |= self.state == PlayState::Playing;
        self.halt();
    }

    pub(crate) const fn is_interrupted(&self) -> bool {
        self.is_interrupted
    }

    /// The user has left the way to the presentation's next stop.
    pub(crate) fn forget_presented_stop(&mut self) {
        self.cue.take_if(|cue| cue.stop.is_some());
    }

    pub(crate) const fn step(&mut self, from: Time, stop: Moment) {
        self.cue = None;
        self.is_interrupted = false;
        self.state = PlayState::Stepping { from, stop };
    }

    /// Goes to the stop of the step that is playing, if there is one. So no act depends on quick fingers.
    pub(crate) fn finish_step(&mut self, playhead: &mut Playhead) {
        if let PlayState::Stepping { stop, .. } = self.state {
            playhead.play_to(stop);
            self.halt();
        }
    }

    /// Lets `wall` seconds pass. Only playing follows the `plan`.
    pub(crate) fn tick(
        &mut self,
        playhead: &mut Playhead,
        stops: &StopSource,
        wall: f64,
        plan: FramePlan,
    ) -> Option<AutoPause> {
        let pause = match self.state {
            PlayState::Standing => None,
            PlayState::Playing => self.play_frame(playhead, wall, plan),
            PlayState::Stepping { stop, .. } => {
                let target = stops.advance(playhead.run(), playhead.drawn(), stop.at, wall);
                if target >= stop.at.0 as f64 {
                    self.finish_step(playhead);
                    return None;
                }
                (playhead.play(target) == PlayOutcome::TooLarge).then_some(AutoPause::TooLarge)
            }
        };

        if pause.is_some() || playhead.run().has_ended() {
            self.halt();
        }
        pause
    }

    fn play_frame(
        &mut self,
        playhead: &mut Playhead,
        wall: f64,
        plan: FramePlan,
    ) -> Option<AutoPause> {
        let from = playhead.drawn();
        // The user may have jumped past the cue.
        self.cue.take_if(|cue| (cue.at.0 as f64) < from);

        let slowdown = self.cue.map_or(1.0, |cue| cue.slowdown);
        let wanted = plan
            .wanted
            .unwrap_or_else(|| self.pace.advance(playhead.run(), from, wall, slowdown));
        let wanted = self.cue.map_or(wanted, |cue| wanted.min(cue.at.0 as f64));
        let target = match plan.limit {
            FrameLimit::Time(limit) => wanted.min(limit),
            FrameLimit::Event(end) if wanted < end.at.0 as f64 => wanted,
            FrameLimit::Event(end) => {
                playhead.play_to(end);
                return None;
            }
            FrameLimit::Stay => return None,
        };

        let played = playhead.play(target);
        self.pace
            .measure(wall, target - from, playhead.drawn() - from);

        match played {
            PlayOutcome::All => self
                .cue
                .take_if(|cue| playhead.drawn() >= cue.at.0 as f64)
                .map(AutoPause::At),
            PlayOutcome::Part => None,
            PlayOutcome::TooLarge => Some(AutoPause::TooLarge),
        }
    }
}
