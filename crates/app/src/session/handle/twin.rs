//! A second session that follows the playhead of the first.

use std::cell::RefMut;
use std::rc::Rc;

use flotilla_raft::Time;
use flotilla_timeline::{PlayOutcome, Timeline};

use super::Session;
use crate::session::act::WhyAct;
use crate::session::open_run::OpenRun;
use crate::session::playback::Playback;
use crate::session::playback::player::PlayState;

pub(crate) struct Twin {
    pub(crate) session: Session,
    /// The leading run's `jump_id` when the twin last followed it.
    jump_id: Rc<()>,
    /// `true` until it has caught up. The leading run waits meanwhile.
    pub(crate) lags: bool,
}

impl Twin {
    pub(crate) fn new(session: Session) -> Self {
        Self {
            session,
            jump_id: Rc::default(),
            lags: true,
        }
    }

    pub(crate) fn open(&self) -> RefMut<'_, OpenRun> {
        self.session.shown_mut()
    }

    /// The time in µs that its own pace would reach after `wall` seconds.
    pub(crate) fn limit(&self, lead: &Playback, wall: f64) -> f64 {
        if lead.player.state() != PlayState::Playing {
            return f64::INFINITY;
        }
        let Playback {
            player, playhead, ..
        } = &mut self.open().playback;
        if player.pace.speed() != lead.player.pace.speed() {
            player.pace.set_speed(lead.player.pace.speed());
        }
        player
            .pace
            .advance(playhead.run(), lead.playhead.drawn(), wall, 1.0)
    }

    /// Goes to the time of `lead`, and spends at most `millis` on a jump.
    pub(crate) fn follow(&mut self, lead: &Playback, millis: f64) {
        if lead.timeline().is_under_way() {
            return;
        }
        let playback = &mut self.session.shown_mut().playback;
        let now = Time(lead.playhead.drawn() as u64);
        playback.playhead.extend_to(now);

        if !Rc::ptr_eq(&self.jump_id, &lead.playhead.watch.jump_id) {
            self.jump_id = lead.playhead.watch.jump_id.clone();
            playback.playhead.start_jump(|timeline| timeline.seek(now));
        }
        if playback.timeline().is_under_way() {
            playback.travel(millis);
        }
        self.lags = playback.timeline().is_under_way()
            || playback.playhead.play(lead.playhead.drawn()) == PlayOutcome::Part;

        // Its own player gets no time, but its views ask whether it plays.
        if lead.player.is_moving() {
            playback.player.play();
        } else {
            playback.player.halt();
        }
    }

    /// Ends any question about `lead`, and takes it along to the time of a cause.
    pub(crate) fn ask(&self, act: WhyAct, lead: &mut OpenRun) {
        let destination = match &act {
            WhyAct::Visit(occasion, _) => Some(occasion.at),
            WhyAct::Return => self.session.visit_start(),
            WhyAct::Ask(_) | WhyAct::Open | WhyAct::Select(_) | WhyAct::Close => None,
        };

        let open = &mut *self.open();
        lead.asking.act(WhyAct::Close, &mut lead.playback);
        open.asking.act(act, &mut open.playback);
        if let Some(at) = destination {
            lead.playback.pause_and_jump(|timeline| timeline.seek(at));
        }
    }

    /// Cancels its jump, and returns the time that it has reached.
    pub(crate) fn stop(&self) -> Time {
        let playback = &mut self.open().playback;
        playback.pause_and_jump(Timeline::stop);
        playback.run().world().now()
    }
}
