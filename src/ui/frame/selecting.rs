//! The selection, which ends when its subject leaves the run.

use yew::prelude::*;

use crate::raft::NodeId;
use crate::timeline::BranchId;
use crate::ui::session::Session;
use crate::ui::session::selection::Selection;
use crate::ui::widgets::by_address::ByAddress;

pub(crate) struct Selecting {
    pub(crate) selected: Option<Selection>,
    pub(crate) on_select: Callback<Option<Selection>>,
    pub(crate) on_node: Callback<Option<NodeId>>,
}

impl Selecting {
    pub(crate) fn node(&self) -> Option<NodeId> {
        self.selected.and_then(Selection::node)
    }
}

#[hook]
pub(crate) fn use_selecting(session: &Session, branch: Option<BranchId>) -> Selecting {
    let selected = use_state_eq(|| None);
    let on_select = use_callback(selected.setter(), |selection, selected| {
        selected.set(selection)
    });
    let on_node = use_callback(on_select.clone(), |node: Option<NodeId>, on_select| {
        on_select.emit(node.map(Selection::Node));
    });
    use_of_run(session, branch, *selected, &on_select);
    use_effect_with(
        (session.run().recorded, on_node.clone()),
        |(run, on_node)| run.iter().for_each(|run| on_node.emit(run.first_suspect())),
    );
    Selecting {
        selected: *selected,
        on_select,
        on_node,
    }
}

/// In another run, the same number means something else, so only a server stays selected. In another branch, a
/// selection stays if its subject exists there.
#[hook]
fn use_of_run(
    session: &Session,
    branch: Option<BranchId>,
    selected: Option<Selection>,
    on_select: &Callback<Option<Selection>>,
) {
    let config = session.run().config;
    let before = use_mut_ref(|| ByAddress::new(&config));
    let (session, on_select) = (session.clone(), on_select.clone());
    let of = (ByAddress::new(&config), branch);
    use_effect_with(of, move |(config, _)| {
        let is_other = before.replace(config.clone()) != *config;
        // A card selects only things that exist.
        if session.run().is_card {
            return;
        }
        let is_gone = |selection: Selection| match selection.node() {
            // A link's run may not yet have reached the moment at which the server joins.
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
