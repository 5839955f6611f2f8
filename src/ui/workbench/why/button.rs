//! The button *Why?*. The headline stays while the pointer or the focus is on it.

use flotilla_app::Msg;
use flotilla_app::effect::WhyButton;
use flotilla_app::session::{AskedQuestion, ButtonAttention, DecisionView, WhyAct};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::texts::WhyTexts;
use crate::ui::widgets::hooks::{ANSWER, CLUSTER, why_button_id};
use crate::ui::workbench::context::RunContext;

/// The button beside the headline.
pub(crate) fn button_of_headline(context: &RunContext) -> Html {
    why_button(context, AskedQuestion::of(&context.view.narration))
}

/// The button for a screen that may show other words than the headline. It asks about a caption's decision, or else about
/// the last event with a reason.
pub(crate) fn button_of_latest(context: &RunContext) -> Html {
    let of_caption = context.session.question_of_caption();
    why_button(
        context,
        of_caption.or_else(|| AskedQuestion::latest(&context.view.narration)),
    )
}

/// Without a question, the button stays in its place, so that neither the headline nor the focus jumps.
fn why_button(context: &RunContext, asked: Option<AskedQuestion>) -> Html {
    let state = context.app.state();
    let of_belief = context.session.why_of_belief();
    // Only the side panel explains a server.
    let lacks_panel = of_belief.is_some() && !context.has_tools();
    if !state.offers_why() || context.arrangement.cut.is_some() || lacks_panel {
        return Html::default();
    }

    let button = if context.session == *state.session() {
        WhyButton::Headline
    } else {
        WhyButton::Twin
    };
    let has_decision = || {
        matches!(
            context.session.decision_view(),
            DecisionView::Card {
                decision: Some(_),
                ..
            }
        )
    };
    let act = of_belief
        .or_else(|| context.session.why_of_click())
        .or(asked.map(WhyAct::Ask))
        .or_else(|| has_decision().then_some(WhyAct::Open));
    let hint = act
        .is_none()
        .then(|| WhyTexts::new(context.lang).needs_no_reason());
    let onclick = act.map(|act| context.app.on(move |_| Msg::AskWhy(button, act.clone())));
    // The focus also returns here from an answer that closes. The run then plays on, and the headline must follow it.
    // After Escape, the focus comes by way of the cluster.
    let onfocus = on_hold(context, ButtonAttention::Focus).filter_reform(|event: FocusEvent| {
        let before = event.related_target()?.dyn_into::<Element>().ok()?;
        let answer = before.closest(&format!("#{ANSWER}")).ok()?;
        (answer.is_none() && before.id() != CLUSTER).then_some(())
    });
    let onfocus = move |event| _ = onfocus.emit(event);

    html! {
        <button type="button" class="why" id={why_button_id(button)} aria-disabled={hint.map(|_| "true")} title={hint} {onclick}
            onpointerenter={on_hold(context, ButtonAttention::Pointer)} onpointerleave={on_let_go(context, ButtonAttention::Pointer)}
            {onfocus} onblur={on_let_go(context, ButtonAttention::Focus)}>{ context.texts().why() }</button>
    }
}

fn on_hold<E: 'static>(context: &RunContext, attention: ButtonAttention) -> Callback<E> {
    let session = context.session.clone();
    let shown = context.view.narration.clone();
    Callback::from(move |_| session.hold_headline(attention, &shown))
}

fn on_let_go<E: 'static>(context: &RunContext, attention: ButtonAttention) -> Callback<E> {
    let session = context.session.clone();
    Callback::from(move |_| session.let_go_of_headline(attention))
}
