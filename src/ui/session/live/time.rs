//! Where in time the page is, as it shows it.

use crate::scenario::Step;
use crate::timeline::{Branch, Timeline};
use crate::words::Told;

use crate::ui::session::view::{BranchView, Change, Said, TimeView};

/// What is shown of time, but for what is under way and what there is to say. Whether undoing, or doing
/// again, leads to another run, `turns` says.
pub(crate) fn view(
    timeline: &Timeline,
    under_way: Option<Option<f32>>,
    said: Option<(u32, Said)>,
    turns: impl Fn(bool) -> bool,
) -> TimeView {
    let (branch, run) = (timeline.branch(), timeline.run());
    let change = |step: Option<&Step>, again| match step {
        Some(step) => Some(Change::Act(act(step))),
        None => turns(again).then_some(Change::Run),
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

/// What was done in a step.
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

/// What was done where the branch begins; the first branch begins with nothing.
pub(crate) fn name(branch: &Branch) -> Option<Told> {
    branch.act().map(act)
}
