//! *Why?*: its button, and the tab or tile that shows an answer, a selection, a quiz or all rules.

mod answer;
mod button;
mod panel;
mod selection;
mod texts;

use answer::answer;
pub(crate) use button::{button_of_headline, button_of_latest};
use flotilla_app::Msg;
use panel::ExplanationPanel;
use selection::explanation;
pub(super) use selection::selection_actions;
pub(super) use texts::WhyTexts;
use yew::prelude::*;

use super::context::RunContext;
use crate::ui::views::decision::{self, DecisionTexts, WhyTab};
use crate::ui::views::figure2::Figure;

/// The answer in a place without the side panel. It lies over the ring, so the logs stay in sight.
pub(crate) fn floating_answer(context: &RunContext) -> Html {
    let close = WhyTexts::new(context.lang).close();
    html! {
        if context.app.state().has_floating_answer() {
            <div class="tile floating-answer">
                { answer(context) }
                <button type="button" class="quiet icon-button" aria-label={close} title={close}
                    onclick={context.app.on(|_| Msg::Escape)}>{ "✕" }</button>
            </div>
        }
    }
}

pub(super) fn tab(context: &RunContext) -> Html {
    // A presented trace has no answers.
    let shows_rules =
        context.app.state().details().shows_rules || context.run.is_trace && !context.has_tools();
    let content = if shows_rules {
        all_rules(context)
    } else if let Some(quiz) = decision::quiz(&context.session, context.lang, &context.on_act) {
        html! { <ExplanationPanel name={DecisionTexts::new(context.lang).let_me()}>{ quiz }</ExplanationPanel> }
    } else if context.has_tools() {
        picked_or_answer(context)
    } else {
        answer(context)
    };
    html! {
        <WhyTab session={context.session.clone()} {content} {shows_rules} on_rules={context.app.on(Msg::ShowRules)} asks={context.session.lets_user_decide()} />
    }
}

pub(super) fn picked_or_answer(context: &RunContext) -> Html {
    match context.selected {
        Some(selection) if !context.session.has_clicked_deed() => explanation(context, selection),
        _ => answer(context),
    }
}

fn all_rules(context: &RunContext) -> Html {
    html! {
        <Figure session={context.session.clone()} at={(context.session.run_id(), context.moment.0, context.view.events)}
            node={context.selected_node()} nodes={context.node_ids()}
            on_select={&context.on_node} />
    }
}
