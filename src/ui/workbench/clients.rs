//! The user's requests under the logs, and the list of all operations.

use flotilla_app::by_address::ByAddress;
use flotilla_app::diagram::order::HistoryEvidence;
use flotilla_app::session::selection::Selection;
use flotilla_simulator::scenario::Verb;
use yew::prelude::*;

use super::context::RunContext;
use crate::ui::views::operations::{ClientLines, OperationList, Requests};

pub(crate) fn requests(context: &RunContext) -> Html {
    let may = |verb| context.session.allows(&verb);
    let requests = &context.view.requests;
    html! {
        if context.has_client_lines() {
            if !requests.is_empty() || !context.view.clients.is_empty() {
                <ClientLines session={context.session.clone()} requests={ByAddress::new(requests)} clients={context.view.clients.clone()}
                    leader={context.menus().leader()} may_retry={may(Verb::Retry(1))} on_select={&context.on_select} />
            }
        } else if !requests.is_empty() {
            <Requests requests={ByAddress::new(requests)}
                leader={context.menus().leader()} may_retry={may(Verb::Retry(1))}
                auto_retry={(may(Verb::AutoRetry(true)) && !context.has_settings()).then_some(context.run.has_auto_retry)} on_select={&context.on_select} />
        } else if context.session.has_lab_clients() {
            // The list has its room from the start, so that the first request moves no row of the logs.
            <div class="requests is-list of-clients is-reserved" />
        }
    }
}

pub(crate) fn operations(context: &RunContext) -> Html {
    let framed = context
        .session
        .timeline(|timeline| HistoryEvidence::of_violation(timeline.run()).framed());
    html! {
        <OperationList operations={ByAddress::new(&context.view.operations)} selected={context.selected.and_then(Selection::operation)}
            {framed} on_select={&context.on_select} />
    }
}
