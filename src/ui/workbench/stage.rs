//! Connects the picture of the cluster to the shown run.

use flotilla_raft::NodeSet;
use flotilla_simulator::scenario::lesson::AllowedVerbs;
use yew::prelude::*;

use super::context::RunContext;
use crate::ui::views::cluster::Stage;

pub(crate) fn cluster(context: &RunContext) -> Html {
    let answers = if context.is_card() {
        context.app.state().learn().answer_servers()
    } else {
        NodeSet::EMPTY
    };
    html! {
        <Stage menus={context.menus()} run={(context.run.id, context.moment.0)}
            selected={context.selected} on_select={&context.on_select} on_pause={&context.on_pause_for_selection}
            has_explanation={context.has_tools() || context.shows_twins()} answers={answers}
            has_menus={has_server_menus(context)} has_phone_frame={context.has_phone_frame()}
            message_in_table={context.repair().and_then(|repair| repair.message)}
            draft={context.arrangement.cut.clone()} on_draft={&context.arrangement.on_cut} />
    }
}

/// `false` before an audience, and where the user cannot act on a server, or only with a click.
fn has_server_menus(context: &RunContext) -> bool {
    match context.task() {
        _ if context.session.is_challenge() && !context.session.is_solving() => false,
        Some(AllowedVerbs::Only(verbs)) => [
            "pause", "isolate", "timeout", "transfer", "snapshot", "wipe", "clock", "node", "add",
            "remove",
        ]
        .iter()
        .any(|verb| verbs.contains(verb)),
        Some(AllowedVerbs::Not(_)) => true,
        None => context.has_tools() && !context.run.is_watched,
    }
}
