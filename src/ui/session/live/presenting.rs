//! Plays a presentation from stop to stop.

use std::rc::Rc;

use crate::timeline::share::{Presentation, Stop};
use crate::timeline::{BranchId, Moment};

use super::journey::FRAME_MILLIS;
use super::state::SessionState;
use crate::ui::session::act::Act;

/// A presentation and the page's position in it.
#[derive(Clone, Default)]
pub(crate) struct Presenting {
    /// `None` unless the user has prepared or shown a presentation.
    pub(crate) of: Option<Rc<Presentation>>,
    /// The stop that was reached last.
    pub(crate) reached: Option<usize>,
    /// The stop that time runs to.
    next: Option<usize>,
}

impl Presenting {
    /// Starts at the stop at `at`, or else at the last stop of the branch before it.
    pub(crate) fn new(of: Option<Rc<Presentation>>, branch: BranchId, at: Moment) -> Self {
        let stops = of.as_ref().map_or(&[][..], |of| &of.stops);
        let is_there = |stop: &Stop| (stop.branch, stop.at) == (branch, at);
        let is_before = |stop: &Stop| stop.branch == branch && stop.at < at;
        let reached = { stops.iter() }
            .position(is_there)
            .or_else(|| stops.iter().rposition(is_before));
        Self {
            of,
            reached,
            next: None,
        }
    }

    fn stop(&self, place: usize) -> Option<&Stop> {
        self.of.as_ref()?.stops.get(place)
    }

    /// Updates `reached` for a new playhead. It stays unchanged on a branch without stops.
    pub(super) fn find(&mut self, branch: BranchId, at: Moment) {
        let mut stops = self.of.iter().flat_map(|of| &of.stops);
        if stops.any(|stop| stop.branch == branch) {
            self.reached = Self::new(self.of.clone(), branch, at).reached;
        }
    }
}

impl SessionState {
    /// Returns `true` if playing should run to the next stop. After an act the shown branch differs
    /// from the stop's, and time simply runs on.
    pub(super) fn is_before_a_stop(&self) -> bool {
        let Presenting { of, reached, next } = &self.presenting;
        let after = reached.map_or(0, |reached| reached + 1);
        let near = self.presenting.stop(reached.unwrap_or_default());
        of.as_ref().is_some_and(|of| of.is_shown)
            && next.is_none()
            && self.presenting.stop(after).is_some()
            && near.is_some_and(|stop| stop.branch == self.timeline.branch().id())
    }

    pub(super) fn arrive_at_stop(&mut self) {
        let Some(next) = self.presenting.next.take() else {
            return;
        };
        self.presenting.reached = Some(next);
        let at = self.presenting.stop(next).map(|stop| stop.at);
        if at.is_some_and(|at| at < self.timeline.moment()) {
            // Acts at the same time, made after the stop was set, do not belong to the stop.
            self.go_to_stop(next);
        }
    }

    /// Replaces or removes the presentation. Showing it to an audience starts at the first stop.
    pub(super) fn present(&mut self, of: Option<Rc<Presentation>>) {
        let is_shown = |of: &Option<Rc<Presentation>>| of.as_ref().is_some_and(|of| of.is_shown);
        let begins = is_shown(&of) && !is_shown(&self.presenting.of);
        if begins {
            self.keep_in_lecture();
        }
        self.leave_presented();
        let (branch, at) = (self.timeline.branch().id(), self.timeline.moment());
        self.presenting = Presenting::new(of, branch, at);
        if begins {
            self.go_to_stop(0);
        }
    }

    /// Cancels playing to the next stop.
    pub(super) fn leave_presented(&mut self) {
        if self.presenting.next.take().is_some() {
            self.stop = None;
        }
    }

    /// Plays to the next stop, or jumps there if already playing to it. With `back`, returns to the
    /// last stop, or from there to the one before.
    pub(super) fn turn_to_stop(&mut self, back: bool) {
        let Presenting { reached, next, .. } = self.presenting;
        let here = (self.timeline.branch().id(), self.timeline.moment());
        let last = reached.and_then(|reached| self.presenting.stop(reached));
        let last = last.map(|stop| (stop.branch, stop.at));
        let is_at_edge = match back {
            true => reached.is_none_or(|reached| reached == 0 && last == Some(here)),
            false => {
                next.is_none()
                    && self
                        .presenting
                        .stop(reached.map_or(0, |reached| reached + 1))
                        .is_none()
            }
        };
        if is_at_edge && self.turn_to_run(back) {
            return;
        }
        if back {
            if let Some(reached) = reached {
                let is_there = last == Some(here);
                self.go_to_stop(reached.saturating_sub(usize::from(is_there)));
            }
            return;
        }
        let to = next.unwrap_or_else(|| reached.map_or(0, |reached| reached + 1));
        let Some(&Stop { branch, at, .. }) = self.presenting.stop(to) else {
            // The user may have acted after the last stop.
            return reached.map_or((), |reached| self.go_to_stop(reached));
        };
        let is_ahead = here.0 == branch && here.1 <= at;
        let from = last.map(|(_, from)| from).filter(|from| *from <= at);
        match from {
            _ if next.is_some() => return self.go_to_stop(to),
            _ if is_ahead => {}
            // The user has acted, or the stop is on another branch: play from the last stop.
            Some(from) => self.go_on_branch(branch, from),
            None => return self.go_to_stop(to),
        }
        self.play_on();
        self.stop = Some(at.at);
        self.presenting.next = Some(to);
    }

    /// Jumps to the stop and pauses.
    pub(super) fn go_to_stop(&mut self, place: usize) {
        if let Some(&Stop { branch, at, .. }) = self.presenting.stop(place) {
            self.playing = false;
            self.go_on_branch(branch, at);
            self.presenting.reached = Some(place);
        }
    }

    fn go_on_branch(&mut self, branch: BranchId, at: Moment) {
        let reached = self.presenting.reached;
        self.go(&Act::Show(branch));
        self.leave();
        self.timeline.seek_moment(at);
        self.travel(FRAME_MILLIS);
        self.presenting.reached = reached;
    }
}
