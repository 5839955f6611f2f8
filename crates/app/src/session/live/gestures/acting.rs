//! The gestures that change a run: actions, *Undo* and *Redo*, and changes to its branches and its presentation.

use std::rc::Rc;

use flotilla_course::challenge::DeadEnd;
use flotilla_simulator::explain::wording::EventLine;
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::sim::obstacle::Obstacle;
use flotilla_timeline::share::Presentation;
use flotilla_timeline::{Branch, BranchId, Moment, Timeline};

use crate::session::controls::UnmetGoal;
use crate::session::live::open_run::OpenRun;
use crate::session::live::pace::stops::earlier_message_stop;
use crate::session::live::parts::presenting::{Presenting, Turn};
use crate::session::live::playhead::JUMP_MILLIS;
use crate::session::view::Remark;

impl OpenRun {
    /// Returns `false` if the place does not allow the action. A remark then says why.
    pub(crate) fn take_action(&mut self, gesture: Verb) -> Result<bool, Obstacle> {
        let verb = match self.admit(gesture) {
            Ok(verb) => self.with_client(verb),
            Err(refusal) => {
                self.say(refusal);
                return Ok(false);
            }
        };
        let name = EventLine::of_act(&verb);
        let before = self.playhead.branch();
        let taken = self.run().steps_taken();
        let later_actions = self.run().script().steps[taken..]
            .iter()
            .filter(|step| step.is_by_user())
            .count();

        self.reach_to_last_stops();
        self.playhead.act(verb.clone())?;
        self.follow_action(&verb);
        self.player.pace.reset();
        self.origin.is_guest = false;
        self.history.forget_undone();
        self.history.inherit(before, self.playhead.branch(), taken);

        if self.lacks_only_an_event() {
            self.playhead.take_event();
        }
        if self.needs_time() {
            self.say(Remark::WaitsForPlay);
        } else if self.controls.unmet_goal == UnmetGoal::Plays
            && self.run().reached_goal().is_none()
        {
            self.play();
        } else if self.player.is_interrupted() {
            self.say(Remark::StillPaused);
        }

        if self.playhead.branch() == before {
            return Ok(true);
        }
        self.player.forget_presented_stop();
        if self.controls.has_branches {
            self.say(Remark::Branched(name.into(), before));
        } else {
            self.playhead.discard(before)?;
            if later_actions > 0 {
                self.say(Remark::DiscardedActions(later_actions));
            }
        }
        Ok(true)
    }

    /// Lets each branch last until its last stop, so that an action before that stop starts a new branch. A run from a
    /// file has been simulated only as far as it was shown.
    fn reach_to_last_stops(&mut self) {
        if self.presenting.stops().is_empty() {
            return;
        }
        let ends = self.timeline().branches().iter().map(|branch| {
            let last_stop = self.presenting.prepared_until(branch.id());
            branch.known().max(last_stop.unwrap_or_default())
        });
        let ends = Vec::from_iter(ends);
        self.playhead.timeline.set_linked_ends(&ends);
    }

    fn admit(&self, gesture: Verb) -> Result<Verb, Remark> {
        let verb = self.controls.admit(gesture, self.run())?;
        if self.timeline().moment() < self.controls.opens {
            return Err(Remark::BeforeTask(self.controls.opens.at));
        }
        Ok(verb)
    }

    /// `true` if the user has acted on a paused task, and its goal is still to come.
    pub(crate) fn needs_time(&self) -> bool {
        self.controls.unmet_goal == UnmetGoal::AsksForPlay
            && !self.player.is_moving()
            && self.run().reached_goal().is_none()
            && self.undoable().is_ok()
    }

    /// A goal counts only after the moment at which its task opens. Homework is left as the student has made it.
    fn lacks_only_an_event(&self) -> bool {
        let run = self.run();
        self.needs_time()
            && !run.script().has_homework()
            && run.goal_so_far().is_none()
            && !run.goal_parts().contains(&false)
    }

    /// The index of the step that *Undo* would remove, or the reason why there is none.
    pub(crate) fn undoable(&self) -> Result<usize, Remark> {
        if !self.controls.allows_changes() {
            return Err(Remark::NothingToUndo);
        }
        self.history.undoable(self.timeline().branch())
    }

    /// Returns `false` if it must be called again after the jump that it has started.
    pub(crate) fn undo(&mut self) -> bool {
        let index = match self.undoable() {
            Ok(index) => index,
            Err(remark) => {
                self.say(remark);
                return true;
            }
        };
        self.player.interrupt();
        self.player.forget_presented_stop();

        // A link is simulated only as far as its playhead has been.
        if self.timeline().branch().moment_before(index).is_none() {
            let at = self.run().script().steps[index].at;
            self.playhead.extend_to(at);
            self.jump(|timeline| timeline.seek(at));
            if self.timeline().is_under_way() {
                return false;
            }
        }

        if let Some(removed) = self.playhead.start_undo_or_redo(Timeline::remove_last_act) {
            self.origin.is_guest = false;
            self.presenting.move_stops(removed.from, removed.rest);
            self.say(if self.history.is_within_change() {
                Remark::ChangeUndone
            } else {
                Remark::Undone(removed.name.clone().into())
            });
            self.history.push(removed);
            self.travel(JUMP_MILLIS);
        }
        true
    }

    pub(crate) fn redo(&mut self) {
        let completes_change = self.history.is_within_change();
        let Some(removed) = self.history.pop() else {
            return self.say(Remark::NothingToRedo);
        };
        self.player.interrupt();
        self.player.forget_presented_stop();

        self.playhead
            .start_undo_or_redo(|timeline| timeline.restore_act(&removed));
        self.playhead.finish_instant_on_arrival();
        if !removed.was_fork {
            self.presenting.move_stops(removed.rest, removed.from);
        }
        self.say(if completes_change {
            Remark::ChangeRedone
        } else {
            Remark::Redone(removed.name.clone().into())
        });
        self.travel(JUMP_MILLIS);
    }

    pub(crate) fn leave_dead_end(&mut self) {
        let stop = earlier_message_stop(self.timeline(), self.controls.opens, |stop| {
            DeadEnd::find(stop).is_none()
        });

        for _ in stop.steps_taken()..self.run().script().steps.len() {
            if self
                .undoable()
                .is_ok_and(|index| index >= stop.steps_taken())
            {
                self.undo();
                self.travel(f64::INFINITY);
            }
        }
        self.selected = None;
        self.pause_and_jump(|timeline| timeline.seek_moment(Moment::of(&stop)));
    }

    pub(crate) fn discard(&mut self, id: BranchId) -> Result<(), Obstacle> {
        let mut branches = self.timeline().branches().iter();
        let name = branches
            .find(|branch| branch.id() == id)
            .and_then(branch_name);
        self.playhead.discard(id)?;
        self.history.forget_undone();

        let mut presentation = self.presenting.of.clone();
        if let Some(of) = &mut presentation {
            Rc::make_mut(of).stops.retain(|stop| stop.branch != id);
        }
        self.present(presentation);

        if let Some(name) = name {
            self.say(Remark::Discarded(name.into()));
        }
        Ok(())
    }

    /// Replaces or removes the presentation. Showing it to an audience starts at the first stop.
    pub(crate) fn present(&mut self, of: Option<Rc<Presentation>>) {
        let (branch, now) = self.position();
        let old = std::mem::replace(&mut self.presenting, Presenting::new(of, branch, now));
        let has_same_stops = old.stops() == self.presenting.stops();
        self.origin.is_guest &= has_same_stops;
        self.player.forget_presented_stop();

        if !has_same_stops || old.is_shown() != self.presenting.is_shown() {
            self.history
                .protect_presented(&self.playhead.timeline, self.presenting.of.as_deref());
        }
        if self.presenting.is_shown() && !old.is_shown() {
            self.turn(Turn::Jump(0));
        }
    }
}

/// Returns the act that began the branch, or `None` for the first branch.
pub(crate) fn branch_name(branch: &Branch) -> Option<EventLine> {
    Some(EventLine::of_act(&branch.act()?.verb))
}
