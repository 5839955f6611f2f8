//! The tab *Why* explains the selected server, entry, message or operation, and has the usual actions
//! on it in one row.

use flotilla_app::session::selection::Selection;
use flotilla_app::session::view::RoleView;
use flotilla_raft::NodeId;
use flotilla_simulator::scenario::Panel;
use flotilla_text::i18n::labelled;
use flotilla_timeline::inspect::MessageFate;
use yew::prelude::*;

use super::answer::{background, reasons, way_back};
use super::panel::ExplanationPanel;
use crate::ui::views::decision::DecisionCard;
use crate::ui::views::inspector::ValueRenderer;
use crate::ui::widgets::glossed::glossed;
use crate::ui::widgets::icon;
use crate::ui::widgets::icon::icon;
use crate::ui::widgets::menu::Item;
use crate::ui::widgets::popover::{Dropdown, menu_panel};
use crate::ui::workbench::actions::ActionTexts;
use crate::ui::workbench::context::RunContext;

/// The further actions on a message are in a menu.
const MESSAGE_BUTTONS: usize = 2;

pub(super) fn explanation(context: &RunContext, selection: Selection) -> Html {
    let session = &context.session;
    let on_select = &context.on_select;
    let renderer = ValueRenderer::new(session, context.lang, on_select, &context.on_act);
    let texts = renderer.texts();

    // An inspection costs more than an answer. It finds a message's RPC, and the fate of what is gone.
    let answer = session.answer_click(selection.into());
    let is_gone = answer.reasons.is_empty();
    let inspected =
        (is_gone || selection.message().is_some()).then(|| session.inspect(selection.into()));
    let name = renderer.title(selection, inspected.as_ref());
    let decision = match inspected.as_ref().and_then(|inspected| inspected.ended) {
        Some((MessageFate::Delivered, arrival)) => session.decision_at(arrival.event),
        _ => None,
    };
    let card = decision
        .as_ref()
        .map(|decision| DecisionCard::new(session, decision, context.lang));
    let fate = inspected.as_ref().filter(|_| is_gone && card.is_none());
    let fate = fate.map(|inspected| renderer.explanation(selection, inspected));
    let rpc = inspected
        .and_then(|inspected| inspected.rpc)
        .zip(selection.message());

    // While time runs, screen readers do not read every change.
    let live = if context.run.playing { "off" } else { "polite" };
    let actions = selection_actions(context, selection, &name);
    html! {
        <ExplanationPanel name={name.clone()}>
            <header class="row-flush">
                <h2 title={name.clone()}><bdi>{ name }</bdi></h2>
                if !context.shows_twins() {
                    <button type="button" class="quiet"
                        onclick={context.arrangement.details.on_tab.reform(|_| Panel::Inspector.name())}>{ texts.inspect() }</button>
                }
            </header>
            <div class="caption-said" aria-label={texts.caption()} role="group" tabindex="0">
                { way_back(context) }
                { renderer.command(selection) }
                { reasons(context, &answer, live) }
                if let Some(fate) = fate { <p aria-live={live}>{ glossed(&fate, context.lang) }</p> }
                if let Some(card) = card { <article class="decision">{ card.heading() }{ card.steps(None) }</article> }
                { for rpc.map(|(rpc, id)| renderer.rpc(&rpc, id)) }
                if context.has_tools() || context.shows_twins() { { background(context, &answer) } }
            </div>
            { for actions }
        </ExplanationPanel>
    }
}

pub(crate) fn selection_actions(
    context: &RunContext,
    selection: Selection,
    name: &str,
) -> Option<Html> {
    match selection {
        _ if context.run.is_watched || context.shows_twins() => None,
        Selection::Node(id) => server_actions(context, id),
        Selection::Message(id) => message_actions(context, id, name),
        _ => None,
    }
}

fn server_actions(context: &RunContext, id: NodeId) -> Option<Html> {
    let menus = context.menus();
    let node = context.view.nodes.iter().find(|node| node.id == id)?;
    let buttons = match node.role {
        RoleView::Down => vec![menus.crash(node), menus.wipe(id)],
        _ => vec![menus.crash(node), menus.pause(node), menus.isolate(id)],
    };

    let on_select = context.on_select.clone();
    Some(subject_actions(
        context,
        &id.to_string(),
        buttons,
        move || menus.of_server(id, true, &on_select),
    ))
}

/// `None` once the message is gone.
fn message_actions(context: &RunContext, id: u64, name: &str) -> Option<Html> {
    let items = context.menus().of_message(id);
    let (buttons, more) = items.split_at_checked(MESSAGE_BUTTONS)?;
    let more = more.to_vec();
    Some(subject_actions(
        context,
        name,
        buttons.to_vec(),
        move || more.clone(),
    ))
}

/// The subject in each button's name tells *Pause* from the run's button.
fn subject_actions(
    context: &RunContext,
    subject: &str,
    buttons: Vec<Item>,
    more: impl Fn() -> Vec<Item> + 'static,
) -> Html {
    let label = ActionTexts::new(context.lang).more();
    let button = |item: Item| {
        let onclick = item.barred.is_none().then(|| item.on_pick.reform(|_| ()));
        html! {
            <button type="button" aria-label={labelled(&item.label, subject, context.lang)}
                aria-disabled={item.barred.as_ref().map(|_| "true")} title={item.barred} {onclick}>
                { item.label.clone() }
            </button>
        }
    };
    html! {
        <div class="buttons">
            <>{ for buttons.into_iter().map(button) }</>
            <Dropdown id="card-menu" label={labelled(label, subject, context.lang)} panel={menu_panel(subject.to_owned(), more)}>
                { label }{ icon(icon::DOWN) }
            </Dropdown>
        </div>
    }
}
