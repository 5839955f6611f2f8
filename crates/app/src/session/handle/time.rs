//! Makes the view of the playhead and the branches.

use super::dispatch::SessionState;
use crate::session::actions::branch_name;
use crate::session::view::{BranchView, TimeView};

pub(crate) fn time(state: &SessionState) -> TimeView {
    let timeline = state.shown.playback.timeline();
    let run = timeline.run();
    let branches = timeline.branches().iter().map(|branch| BranchView {
        id: branch.id(),
        parent: branch.parent(),
        begin: branch.begin().at,
        end: branch.known_until(),
        name: branch_name(branch),
        shown: branch.id() == timeline.branch().id(),
    });
    TimeView {
        now: run.world().now(),
        end: timeline.branch().known_until(),
        until: (!run.is_open_ended()).then(|| run.scenario().until),
        branches: Vec::from_iter(branches).into(),
        under_way: state.jump_progress(),
        undo: state.undo_target(),
        redo: state.redo_target(),
        remark: state.shown.playback.remark().cloned(),
    }
}
