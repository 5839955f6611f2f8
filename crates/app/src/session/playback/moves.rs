//! The gestures that move in time. None of them changes a script.

use flotilla_raft::Time;
use flotilla_timeline::{
    BranchId, Direction, EventFilter, MarkKind, Moment, PlayOutcome, SearchTarget, Timeline,
};

use super::Playback;
use super::player::{AutoPause, Cue, FramePlan};
use super::playhead::{JUMP_MILLIS, JumpStatus};
use super::presentation::Turn;
use super::stops::{caption_stops, earlier_message_stop};
use crate::session::controls::StopSource;
use crate::session::view::Remark;

impl Playback {
    /// Moves the playhead for a frame of `wall` seconds.
    pub(crate) fn move_on(&mut self, wall: f64, plan: FramePlan) {
        let wall = wall / self.card().map_or(1.0, |card| card.slowdown);

        match self
            .player
            .tick(&mut self.playhead, &self.controls.stops, wall, plan)
        {
            Some(AutoPause::At(Cue {
                stop: Some(index), ..
            })) => self.reach_stop(index),
            Some(AutoPause::TooLarge) => self.say(Remark::TooLarge),
            Some(AutoPause::At(_)) | None => {}
        }
    }

    pub(crate) fn run_until(&mut self, until: Time) {
        self.finish_step();
        self.player.pace.reset();
        if self.playhead.run_until(until) == PlayOutcome::TooLarge {
            self.player.halt();
            self.say(Remark::TooLarge);
        }
    }

    /// Plays to this near moment at the pace of *Step*, and pauses there.
    pub(crate) fn step_to(&mut self, stop: Moment) {
        self.playhead.extend_to(stop.at);
        self.player.step(self.run().world().now(), stop);
    }

    pub(crate) fn is_at_last_stop(&self) -> bool {
        match &self.controls.stops {
            StopSource::Captions(captions) => {
                caption_stops(captions).all(|at| at <= self.run().world().now())
            }
            StopSource::Hops | StopSource::Messages => self.controls.is_over(self.run()),
        }
    }

    pub(crate) fn finish_step(&mut self) {
        self.player.finish_step(&mut self.playhead);
    }

    pub(crate) fn step_back(&mut self) {
        let opens = self.controls.opens;
        match &self.controls.stops {
            StopSource::Hops => {
                let sought = SearchTarget::Kinds(MarkKind::Hop.into());
                self.find(EventFilter { sought, node: None }, true);
                if self.timeline().moment() < opens {
                    self.jump(|timeline| timeline.seek_moment(opens));
                }
            }
            StopSource::Messages => {
                let stop = earlier_message_stop(self.timeline(), opens, |_| true);
                self.selected = None;
                self.pause_and_jump(|timeline| timeline.seek_moment(Moment::of(&stop)));
            }
            StopSource::Captions(captions) => {
                let now = self.run().world().now();
                let stop = caption_stops(captions).rfind(|&at| at < now).unwrap_or(now);
                self.pause_and_jump(|timeline| timeline.seek(stop));
            }
        }
    }

    /// Replaces the current jump by the one that `start` starts.
    pub(crate) fn jump(&mut self, start: impl FnOnce(&mut Timeline)) {
        self.finish_step();
        self.player.forget_presented_stop();
        self.playhead.start_jump(start);
        self.travel(JUMP_MILLIS);
    }

    pub(crate) fn pause_and_jump(&mut self, start: impl FnOnce(&mut Timeline)) {
        self.player.halt();
        self.jump(start);
    }

    /// Continues the jump for at most `millis`.
    pub(crate) fn travel(&mut self, millis: f64) {
        match self.playhead.travel(millis) {
            JumpStatus::UnderWay => return,
            JumpStatus::Arrived => self.player.pace.reset(),
            JumpStatus::Failed(remark) => {
                self.player.halt();
                self.say(remark);
            }
        }
        self.presenting
            .find(self.playhead.branch(), self.playhead.timeline.moment());
    }

    pub(crate) fn find(&mut self, wanted: EventFilter, back: bool) {
        let until = match self.origin.recorded {
            // A trace has no events after its end.
            Some(_) => self.run().script().until,
            None => self.playhead.search_end(),
        };
        let direction = if back {
            Direction::Back
        } else {
            Direction::Forward { until }
        };

        self.player.halt();
        self.player.forget_presented_stop();
        self.playhead.start_search(wanted, direction);
        self.travel(JUMP_MILLIS);
    }

    pub(crate) fn show_branch(&mut self, id: BranchId) {
        self.jump(|timeline| timeline.show(id));
    }

    /// Goes to a stop of the presentation.
    pub(crate) fn turn(&mut self, turn: Turn) {
        let (Turn::Jump(index) | Turn::Play(index, _)) = turn;
        let Some((branch, stop)) = self.presenting.stop(index) else {
            return;
        };

        match turn {
            Turn::Jump(_) => {
                self.player.halt();
                self.jump_on_branch(branch, stop);
                self.presenting.reached = Some(index);
            }
            Turn::Play(_, from) => {
                if let Some(from) = from {
                    self.jump_on_branch(branch, from);
                }
                self.playhead.pass_the_end();
                self.player.play_until(Cue {
                    at: stop.at,
                    slowdown: 1.0,
                    stop: Some(index),
                });
            }
        }
    }

    fn reach_stop(&mut self, index: usize) {
        self.presenting.reached = Some(index);
        // Actions at the same time, made after the stop was set, do not belong to the stop.
        if self
            .presenting
            .stop(index)
            .is_some_and(|(_, at)| at < self.timeline().moment())
        {
            self.turn(Turn::Jump(index));
        }
    }

    fn jump_on_branch(&mut self, branch: BranchId, at: Moment) {
        let reached = self.presenting.reached;
        self.show_branch(branch);
        self.jump(|timeline| timeline.seek_moment(at));
        self.presenting.reached = reached;
    }
}
