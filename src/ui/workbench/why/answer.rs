//! An answer: the question, its reasons, the check that decided it, how it came to this, and the rule.

use flotilla_app::Msg;
use flotilla_app::details::WHY;
use flotilla_app::screen::Screen;
use flotilla_app::session::act::Act;
use flotilla_app::session::view::KnowledgeTexts;
use flotilla_app::session::{DecisionView, WhyAct};
use flotilla_app::what_if::{RunChange, WhatIfMsg};
use flotilla_decision::RuleCheck;
use flotilla_explain::answer::{Cause, Reasoning, WhyQuestion};
use flotilla_explain::wording::{Principle, Rounded};
use flotilla_text::i18n::labelled;
use yew::prelude::*;

use super::panel::ExplanationPanel;
use super::texts::WhyTexts;
use crate::ui::views::decision::{self, DecisionCard, DecisionTexts};
use crate::ui::widgets::button::button;
use crate::ui::widgets::glossed::glossed;
use crate::ui::widgets::hooks::{ANSWER, focus_new};
use crate::ui::widgets::manual::plain_page;
use crate::ui::workbench::context::RunContext;

/// The id of the reasons.
const REASONS: &str = "answer-reasons";

pub(super) fn answer(context: &RunContext) -> Html {
    let view = context.session.decision_view();
    let decision = match &view {
        DecisionView::Card { decision, .. } => decision.as_deref(),
        DecisionView::TooFast | DecisionView::Question(..) => None,
    };
    let (asked, reasoning) = context.session.answer(&context.view.narration).unzip();
    let (title, at) = match (&asked, decision) {
        (Some(asked), _) => (asked.question.say(context.lang), asked.at),
        (None, Some(decision)) => (decision.title(context.lang), decision.at),
        (None, None) => return no_answer(context, &view),
    };
    let title = with_names(context, &title);

    let question = asked.as_ref().map(|asked| &asked.question);
    let check = decision.and_then(|decision| decision.answer_to(question));
    let mut reasoning = reasoning.as_deref().cloned().unwrap_or_default();
    reasoning.principle = reasoning
        .principle
        .or_else(|| Some(check?.operands.principle()));

    // An answer never begins with a formula.
    let deed = decision
        .filter(|_| reasoning.reasons.is_empty())
        .map(|decision| with_names(context, &decision.summary().get(context.lang)));
    let has_words = deed.is_some() || !reasoning.reasons.is_empty();

    html! {
        <ExplanationPanel name={title.clone()} described_by={has_words.then_some(REASONS)}>
            <header class="why-question row-flush"><h2>{ title }</h2><small>{ at.rounded_in(context.lang) }</small></header>
            <div class="caption-said">
                { way_back(context) }
                { quiz_hint(context) }
                if let Some(deed) = deed { <div id={REASONS} class="why-answer"><p>{ glossed(&deed, context.lang) }</p></div> }
                { reasons(context, &reasoning, "polite") }
                { for question.and_then(|question| knowledge_offer(context, question)) }
                { decision_checks(context, &view, check) }
                { background(context, &reasoning) }
            </div>
        </ExplanationPanel>
    }
}

/// Offers the view of a server that does not know what the answer tells.
fn knowledge_offer(context: &RunContext, question: &WhyQuestion) -> Option<Html> {
    let server = context.session.unknowing_server(question);
    let server = server.filter(|_| context.app.state().offers_knowledge())?;
    let label = KnowledgeTexts::new(context.lang).see(server);
    let onclick = context.on_see.reform(move |_| Some(server));
    Some(html! { <p>{ button("link", &label, onclick) }</p> })
}

fn no_answer(context: &RunContext, view: &DecisionView) -> Html {
    let words = match view {
        _ if context.run.is_trace => WhyTexts::new(context.lang).choose_in_trace(),
        DecisionView::TooFast => DecisionTexts::new(context.lang).too_fast(),
        DecisionView::Card { .. } | DecisionView::Question(..) => {
            WhyTexts::new(context.lang).no_question()
        }
    };
    html! {
        <ExplanationPanel name={context.texts().why()}>
            <div class="caption-said">{ way_back(context) }{ quiz_hint(context) }<p>{ words }</p></div>
        </ExplanationPanel>
    }
}

fn quiz_hint(context: &RunContext) -> Html {
    html! { if context.session.lets_user_decide() == Some(true) { <p class="hint">{ DecisionTexts::new(context.lang).press_step() }</p> } }
}

/// The check that answers the question, and the rest of the decision, which unfolds.
fn decision_checks(context: &RunContext, view: &DecisionView, apart: Option<&RuleCheck>) -> Html {
    let DecisionView::Card {
        decision: Some(decision),
        others,
        is_undelivered,
        ..
    } = view
    else {
        return Html::default();
    };
    let texts = DecisionTexts::new(context.lang);
    let mut card = DecisionCard::new(&context.session, decision, context.lang);
    card.stressed = apart;

    let is_unfolded = context.app.state().details().unfolds_decision;
    let on_unfold = context.app.on(move |_| Msg::UnfoldDecision(!is_unfolded));
    // A card, a slide and a twin decide where their playhead stands.
    let can_move = context.has_tools() || context.screen == Screen::Present;
    let live = if context.run.playing { "off" } else { "polite" };

    let check = apart.map(|check| html! { <ol class="decision decision-checks" aria-live={live}>{ card.check(check) }</ol> });
    let rest = html! {
        <article class="decision">
            <button type="button" class="link decision-fold" aria-expanded={is_unfolded.to_string()} onclick={on_unfold}>{ texts.unfold() }</button>
            if is_unfolded {
                { card.heading() }
                if can_move { { decision::other_servers(&card, others, &context.on_act) } }
                { card.message() }
                { card.steps(apart) }
                { decision::changed_rules(&context.session, texts) }
            }
            if can_move { { decision::sequel(&card, *is_undelivered, &context.on_act) } }
        </article>
    };
    html! { <>{ for check }{ rest }</> }
}

pub(super) fn way_back(context: &RunContext) -> Html {
    let onclick = context.on_act.reform(|_| Act::Why(WhyAct::Return));
    html! {
        if let Some(at) = context.session.visit_start() {
            { button("why-back", &WhyTexts::new(context.lang).back(&at.rounded_in(context.lang)), onclick) }
        }
    }
}

/// `live` tells a screen reader whether to read changes out.
pub(super) fn reasons(context: &RunContext, reasoning: &Reasoning, live: &'static str) -> Html {
    html! {
        if !reasoning.reasons.is_empty() {
            <div id={REASONS} class="why-answer" aria-live={live}>
                for text in reasoning.paragraphs(context.lang) { <p>{ glossed(&with_names(context, &text), context.lang) }</p> }
                if let Some(outlook) = &reasoning.outlook { <p class="outlook">{ outlook.say(context.lang) }</p> }
            </div>
        }
    }
}

/// The causes and the rule.
pub(super) fn background(context: &RunContext, reasoning: &Reasoning) -> Html {
    html! {
        <>
            if !reasoning.causes.is_empty() {
                <h3 class="why-heading">{ WhyTexts::new(context.lang).causes() }</h3>
                <ol class="why-causes">{ for reasoning.causes.iter().map(|cause| cause_row(context, cause)) }</ol>
            }
            if let Some(caveat) = reasoning.caveat(context.lang) { <p class="why-caveat">{ caveat }</p> }
            { for reasoning.principle.map(|principle| rule_section(context, principle)) }
        </>
    }
}

fn cause_row(context: &RunContext, cause: &Cause) -> Html {
    let texts = WhyTexts::new(context.lang);
    let sentence = cause_sentence(context, cause);
    let what_if = what_if(context, cause, &sentence);
    let class = cause.is_root().then_some("is-root");
    let Some(occasion) = cause.occasion else {
        return html! { <li {class}><p class="why-moment">{ sentence }{ " " }<small>{ texts.setting() }</small></p>{ what_if }</li> };
    };

    // A card decides where its playhead stands.
    if context.is_card() {
        return html! { <li {class}><p class="why-moment">{ sentence }{ " " }<small>{ occasion.at.rounded_in(texts.lang()) }</small></p></li> };
    }

    let visit = |question| on_why(context, WhyAct::Visit(occasion, question));
    // A twin follows the time, so it may stand after further events of the same instant.
    let is_current = occasion.event == context.view.events
        || context.shows_twins() && occasion.at == context.view.now;
    html! {
        <li {class} aria-current={is_current.then_some("step")}>
            <button type="button" class="why-moment" title={texts.go_there()} onclick={visit(None)}>
                <span>{ &*sentence }</span>{ " " }<small>{ occasion.at.rounded_in(texts.lang()) }</small>
            </button>
            if let Some(question) = cause.question() {
                <button type="button" class="link" aria-label={labelled(context.texts().why(), &sentence, context.lang)}
                    onclick={visit(Some(question))}>{ context.texts().why() }</button>
            }
            { what_if }
        </li>
    }
}

fn on_why(context: &RunContext, act: WhyAct) -> Callback<MouseEvent> {
    let on_tab = context
        .has_tools()
        .then(|| context.arrangement.details.on_tab.clone());
    context.on_act.reform(move |_| {
        match &on_tab {
            // A question ends the selection, which may be all that keeps the panel open.
            Some(on_tab) => on_tab.emit(WHY),
            None => focus_new(ANSWER.to_owned()),
        }
        Act::Why(act.clone())
    })
}

fn what_if(context: &RunContext, cause: &Cause, sentence: &str) -> Html {
    let text = context.texts().what_if_not();
    html! {
        if context.is_lab() && let Some(change) = RunChange::without(cause, &context.run.config) {
            <button type="button" class="link" aria-label={labelled(text, sentence, context.lang)}
                onclick={context.app.on(move |_| Msg::WhatIf(WhatIfMsg::Ask(Some(change))))}>{ text }</button>
        }
    }
}

fn cause_sentence(context: &RunContext, cause: &Cause) -> String {
    let sentence = context.session.timeline(|timeline| {
        let scenario = timeline.run().scenario();
        // The scripts of *Rules* mark their steps as a user's, but the reader took none of them.
        if context.screen == Screen::Demonstration {
            cause.say_impersonally(scenario, context.lang)
        } else {
            cause.say(scenario, context.lang)
        }
    });
    with_names(context, &sentence)
}

fn rule_section(context: &RunContext, principle: Principle) -> Html {
    let texts = WhyTexts::new(context.lang);
    let href = format!(
        "{}#{}",
        plain_page(principle.topic, context.lang),
        principle.answer
    );
    html! {
        <>
            <h3 class="why-heading">{ texts.rule() }</h3>
            <p class="why-rule">{ glossed(principle.text.get(context.lang), context.lang) }</p>
            <p><a {href} target="_blank">{ principle.question.get(context.lang) }</a></p>
        </>
    }
}

fn with_names(context: &RunContext, sentence: &str) -> String {
    context.session.names().in_sentence(sentence, context.lang)
}
