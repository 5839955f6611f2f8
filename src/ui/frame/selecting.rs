//! What is selected, and what is asked for of it.

use yew::prelude::*;

use crate::raft::NodeId;
use crate::timeline::BranchId;
use crate::ui::session::Session;
use crate::ui::session::selection::Selection;
use crate::ui::widgets::shared::Shared;

/// What is selected, and the ways to select something else.
pub(crate) struct Selecting {
    pub(crate) selected: Option<Selection>,
    pub(crate) on_select: Callback<Option<Selection>>,
    /// The same, for a node.
    pub(crate) on_node: Callback<Option<NodeId>>,
    /// The same, for a message or an operation on its way.
    pub(crate) on_flight: Callback<Selection>,
}

/// What is selected in this branch of the run.
#[hook]
pub(crate) fn use_selecting(session: &Session, branch: Option<BranchId>) -> Selecting {
    let selected = use_state_eq(|| None);
    let on_select = use_callback(selected.setter(), |selection, selected| {
        selected.set(selection)
    });
    let on_node = use_callback(on_select.clone(), |node: Option<NodeId>, on_select| {
        on_select.emit(node.map(Selection::Node));
    });
    let on_flight = use_callback(on_select.clone(), |of: Selection, on_select| {
        on_select.emit(Some(of));
    });
    use_of_run(session, branch, *selected, &on_select);
    Selecting {
        selected: *selected,
        on_select,
        on_node,
        on_flight,
    }
}

/// What is selected of a run is not selected of another, in which the same number is of something else;
/// but the same node is, if there is one. In another branch of the run it is only if it is there: numbers
/// that are given after they part are of something else in each.
#[hook]
fn use_of_run(
    session: &Session,
    branch: Option<BranchId>,
    selected: Option<Selection>,
    on_select: &Callback<Option<Selection>>,
) {
    let config = session.run().config;
    let before = use_mut_ref(|| Shared::new(&config));
    let (session, on_select) = (session.clone(), on_select.clone());
    let of = (Shared::new(&config), branch);
    use_effect_with(of, move |(config, _)| {
        let is_other = before.replace(config.clone()) != *config;
        // What a card selects is there.
        if session.run().is_card {
            return;
        }
        let is_gone = |selection: Selection| match selection.node() {
            // The run of a link may be on its way yet to where the node is.
            Some(node) => {
                let is_there = session.view().nodes.iter().any(|there| there.id == node);
                is_other && session.time().under_way.is_none() && !is_there
            }
            None => is_other || session.why(selection.into()).is_none(),
        };
        if selected.is_some_and(is_gone) {
            on_select.emit(None);
        }
    });
}

/// The tab that was asked for last, and the way to ask for one.
#[hook]
pub(crate) fn use_asked() -> ((u32, &'static str), Callback<&'static str>) {
    let asked = use_state_eq(|| (0, ""));
    let ask = use_callback(asked.clone(), |tab, asked| asked.set((asked.0 + 1, tab)));
    (*asked, ask)
}
