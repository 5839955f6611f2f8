//! Makes the view of the playhead and the branches.

use crate::scenario::Step;
use crate::timeline::{Branch, Timeline};
use crate::words::Told;

use crate::ui::session::view::{BranchView, Said, TimeView, UndoTarget};

/// `turns(again)` returns `true` if undo, or redo with `again`, leads to another run.
pub(crate) fn view(
    timeline: &Timeline,
    under_way: Option<Option<f32>>,
    said: Option<(u32, Said)>,
    turns: impl Fn(bool) -> bool,
) -> TimeView {
    let (branch, run) = (timeline.branch(), timeline.run());
    let change = |step: Option<&Step>, again| match step {
        Some(step) => Some(UndoTarget::Act(act(step))),
        None => turns(again).then_some(UndoTarget::Run),
    };
    TimeView {
        now: run.world().now(),
        end: branch.known_until(),
        until: (!run.goes_on()).then(|| run.scenario().until),
        branches: branches(timeline).collect(),
        under_way,
        undo: change(timeline.undoable(), false),
        redo: change(timeline.redoable(), true),
        said,
    }
}

pub(crate) fn act(step: &Step) -> Told {
    Told::of_act(&step.verb)
}

fn branches(timeline: &Timeline) -> impl Iterator<Item = BranchView> {
    let shown = timeline.branch().id();
    timeline.branches().iter().map(move |branch| BranchView {
        id: branch.id(),
        parent: branch.parent(),
        begin: branch.begin().at,
        end: branch.known_until(),
        name: name(branch),
        shown: branch.id() == shown,
    })
}

/// Returns the act that began the branch, or `None` for the first branch.
pub(crate) fn name(branch: &Branch) -> Option<Told> {
    branch.act().map(act)
}
