//! Changes a run: the user's actions, and changes to its branches and its presentation.

pub(crate) mod undo;
pub(crate) mod undo_history;
pub(crate) mod verbs;

use std::rc::Rc;

use flotilla_explain::wording::EventLine;
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::sim::obstacle::Obstacle;
use flotilla_timeline::share::Presentation;
use flotilla_timeline::{Branch, BranchId};
use undo::undoable;
use undo_history::UndoHistory;

use crate::session::controls::UnmetGoal;
use crate::session::playback::Playback;
use crate::session::playback::presentation::{Presenting, Turn};
use crate::session::view::Remark;

/// The result of [`add_step`]. If the playhead was in the past, the step has started a branch.
pub(crate) struct ScriptedAction {
    name: EventLine,
    /// The branch that was shown before the step.
    before: BranchId,
    /// The number of the user's actions that came later on that branch.
    later_actions: usize,
}

impl ScriptedAction {
    /// If the step has started a branch, tells the user so. A place that offers no branches discards the old one instead.
    pub(crate) fn leave_old_branch(self, playback: &mut Playback) -> Result<(), Obstacle> {
        if playback.playhead.branch() == self.before {
            return Ok(());
        }

        playback.player.forget_presented_stop();
        if playback.controls.has_branches {
            playback.say(Remark::Branched(self.name.into(), self.before));
        } else {
            playback.playhead.discard(self.before)?;
            if self.later_actions > 0 {
                playback.say(Remark::DiscardedActions(self.later_actions));
            }
        }
        Ok(())
    }
}

/// Adds a step to the script at the playhead, and clears what *Redo* could restore.
pub(crate) fn add_step(
    verb: Verb,
    playback: &mut Playback,
    history: &mut UndoHistory,
) -> Result<ScriptedAction, Obstacle> {
    let taken = playback.run().steps_taken();
    let later_steps = playback.run().script().steps[taken..].iter();
    let action = ScriptedAction {
        name: EventLine::of_act(&verb),
        before: playback.playhead.branch(),
        later_actions: later_steps.filter(|step| step.is_by_user()).count(),
    };

    playback.extend_branches_to_last_stops();
    playback.playhead.add_step(verb)?;
    playback.player.pace.reset();
    // A run from a link is now the user's own.
    playback.set_guest(false);
    history.forget_undone();
    // On a new branch, *Undo* must spare the same prepared steps.
    history.inherit(action.before, playback.playhead.branch(), taken);
    Ok(action)
}

/// `true` if the user has acted on a paused task, and its goal is still to come.
pub(crate) fn needs_time(playback: &Playback, history: &UndoHistory) -> bool {
    playback.controls.unmet_goal == UnmetGoal::AsksForPlay
        && !playback.player.is_moving()
        && playback.run().reached_goal().is_none()
        && undoable(playback, history).is_ok()
}

/// `true` if a paused task's goal holds, and one more event would make it count: a goal counts only after the moment at
/// which its task opens. Always `false` in homework, which stays as the student has made it.
pub(crate) fn goal_counts_after_next_event(playback: &Playback, history: &UndoHistory) -> bool {
    let run = playback.run();
    needs_time(playback, history)
        && !run.script().has_homework()
        && run.goal_so_far().is_none()
        && !run.goal_parts().contains(&false)
}

pub(crate) fn discard(
    id: BranchId,
    playback: &mut Playback,
    history: &mut UndoHistory,
) -> Result<(), Obstacle> {
    let mut branches = playback.timeline().branches().iter();
    let name = branches
        .find(|branch| branch.id() == id)
        .and_then(branch_name);
    playback.playhead.discard(id)?;
    history.forget_undone();

    let mut presentation = playback.presenting.of.clone();
    if let Some(of) = &mut presentation {
        Rc::make_mut(of).stops.retain(|stop| stop.branch != id);
    }
    present(presentation, playback, history);

    if let Some(name) = name {
        playback.say(Remark::Discarded(name.into()));
    }
    Ok(())
}

/// Replaces or removes the presentation. Showing it to an audience starts at the first stop.
pub(crate) fn present(
    of: Option<Rc<Presentation>>,
    playback: &mut Playback,
    history: &mut UndoHistory,
) {
    let (branch, now) = playback.position();
    let old = std::mem::replace(&mut playback.presenting, Presenting::new(of, branch, now));
    let has_same_stops = old.stops() == playback.presenting.stops();
    playback.origin.is_guest &= has_same_stops;
    playback.player.forget_presented_stop();

    if !has_same_stops || old.is_shown() != playback.presenting.is_shown() {
        history.protect_presented(
            &playback.playhead.timeline,
            playback.presenting.of.as_deref(),
        );
    }
    if playback.presenting.is_shown() && !old.is_shown() {
        playback.turn(Turn::Jump(0));
    }
}

/// Describes the step that began the branch, or `None` for the first branch.
pub(crate) fn branch_name(branch: &Branch) -> Option<EventLine> {
    Some(EventLine::of_act(&branch.act()?.verb))
}
