//! *Why?*: the question, its reasons, the check that decided it, how it came to this, and the rule.

use flotilla_app::Msg;
use flotilla_app::details::WHY;
use flotilla_app::effect::WhyButton;
use flotilla_app::screen::Screen;
use flotilla_app::session::act::Act;
use flotilla_app::session::{AskedQuestion, ButtonAttention, DecisionView, WhyAct};
use flotilla_app::what_if::{RunChange, WhatIfMsg};
use flotilla_decision::RuleCheck;
use flotilla_simulator::explain::answer::{Cause, Reasoning};
use flotilla_simulator::explain::why::Rounded;
use flotilla_simulator::explain::wording::Principle;
use flotilla_text::i18n::{catalogue, labelled};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::Workbench;
use super::explanation::ExplanationPanel;
use crate::ui::views::decision::{self, DecisionCard, DecisionTexts, WhyTab};
use crate::ui::widgets::button::button;
use crate::ui::widgets::glossed::glossed;
use crate::ui::widgets::hooks::{ANSWER, CLUSTER, focus_new, why_button_id};
use crate::ui::widgets::manual::plain_page;

/// The id of the reasons.
const REASONS: &str = "answer-reasons";

catalogue! {
    pub(super) WhyTexts {
        close: "Close the explanation";
        needs_no_reason: "This headline needs no reason.";
        no_question: "This headline needs no reason. Choose a server, an entry, a message or a request to have it explained.";
        choose_in_trace: "Choose a server or an entry to read about its state.";
        causes: "How it came to this";
        setting: "setting" as "cause";
        go_there: "Go to this moment";
        back(time: &str): "Back to {time}";
        rule: "Raft's rule";
    }
}

impl Workbench {
    /// `None` where a press on the mark could not show an answer.
    pub(super) fn on_mark(&self) -> Option<Callback<MouseEvent>> {
        (self.app.state().offers_why() && !self.shows_twins()).then(|| self.on_mark.clone())
    }

    /// The button beside the headline.
    pub(crate) fn why(&self) -> Html {
        self.why_button(AskedQuestion::of(&self.view.narration))
    }

    /// The button for a screen that may show other words than the headline. It asks about a caption's decision, or else about
    /// the last event with a reason.
    pub(crate) fn why_of_latest(&self) -> Html {
        let of_caption = self.session.question_of_caption();
        self.why_button(of_caption.or_else(|| AskedQuestion::latest(&self.view.narration)))
    }

    /// Without a question, the button stays in its place, so that neither the headline nor the focus jumps.
    fn why_button(&self, asked: Option<AskedQuestion>) -> Html {
        let state = self.app.state();
        if !state.offers_why() || self.arrangement.cut.is_some() {
            return Html::default();
        }

        let button = if self.session == *state.session() {
            WhyButton::Headline
        } else {
            WhyButton::Twin
        };
        let has_decision = || {
            matches!(
                self.session.decision_view(),
                DecisionView::Card {
                    decision: Some(_),
                    ..
                }
            )
        };
        let act = self
            .session
            .why_of_click()
            .or(asked.map(WhyAct::Ask))
            .or_else(|| has_decision().then_some(WhyAct::Open));
        let hint = act
            .is_none()
            .then(|| WhyTexts::new(self.lang).needs_no_reason());
        let onclick = act.map(|act| self.app.on(move |_| Msg::AskWhy(button, act.clone())));
        // The focus also returns here from an answer that closes. The run then plays on, and the headline must follow it.
        // After Escape, the focus comes by way of the cluster.
        let onfocus = self
            .on_hold(ButtonAttention::Focus)
            .filter_reform(|event: FocusEvent| {
                let before = event.related_target()?.dyn_into::<Element>().ok()?;
                let answer = before.closest(&format!("#{ANSWER}")).ok()?;
                (answer.is_none() && before.id() != CLUSTER).then_some(())
            });
        let onfocus = move |event| _ = onfocus.emit(event);

        html! {
            <button type="button" class="why" id={why_button_id(button)} aria-disabled={hint.map(|_| "true")} title={hint} {onclick}
                onpointerenter={self.on_hold(ButtonAttention::Pointer)} onpointerleave={self.on_let_go(ButtonAttention::Pointer)}
                {onfocus} onblur={self.on_let_go(ButtonAttention::Focus)}>{ self.texts().why() }</button>
        }
    }

    fn on_hold<E: 'static>(&self, attention: ButtonAttention) -> Callback<E> {
        let session = self.session.clone();
        let shown = self.view.narration.clone();
        Callback::from(move |_| session.hold_headline(attention, &shown))
    }

    fn on_let_go<E: 'static>(&self, attention: ButtonAttention) -> Callback<E> {
        let session = self.session.clone();
        Callback::from(move |_| session.let_go_of_headline(attention))
    }

    fn on_why(&self, act: WhyAct) -> Callback<MouseEvent> {
        let on_tab = self
            .has_tools()
            .then(|| self.arrangement.details.on_tab.clone());
        self.on_act.reform(move |_| {
            match &on_tab {
                // A question ends the selection, which may be all that keeps the panel open.
                Some(on_tab) => on_tab.emit(WHY),
                None => focus_new(ANSWER.to_owned()),
            }
            Act::Why(act.clone())
        })
    }

    /// The answer in a place without *Details*. It lies over the ring, so the logs stay in sight.
    pub(crate) fn floating_answer(&self) -> Html {
        let close = WhyTexts::new(self.lang).close();
        html! {
            if self.app.state().has_floating_answer() {
                <div class="tile floating-answer">
                    { self.answer() }
                    <button type="button" class="quiet icon-button" aria-label={close} title={close}
                        onclick={self.app.on(|_| Msg::Escape)}>{ "✕" }</button>
                </div>
            }
        }
    }

    pub(super) fn why_tab(&self) -> Html {
        // A presented trace has no answers.
        let shows_rules =
            self.app.state().details().shows_rules || self.run.is_trace && !self.has_tools();
        let content = if shows_rules {
            self.all_rules()
        } else if let Some(quiz) = decision::quiz(&self.session, self.lang, &self.on_act) {
            html! { <ExplanationPanel name={DecisionTexts::new(self.lang).let_me()}>{ quiz }</ExplanationPanel> }
        } else if self.has_tools() {
            self.picked_or_answer()
        } else {
            self.answer()
        };
        html! {
            <WhyTab session={self.session.clone()} {content} {shows_rules} on_rules={self.app.on(Msg::ShowRules)} asks={self.session.lets_user_decide()} />
        }
    }

    pub(super) fn picked_or_answer(&self) -> Html {
        match self.selected {
            Some(selection) if !self.session.has_clicked_deed() => self.explanation(selection),
            _ => self.answer(),
        }
    }

    fn answer(&self) -> Html {
        let view = self.session.decision_view();
        let decision = match &view {
            DecisionView::Card { decision, .. } => decision.as_deref(),
            DecisionView::TooFast | DecisionView::Question(..) => None,
        };
        let (asked, reasoning) = self.session.answer(&self.view.narration).unzip();
        let (title, at) = match (&asked, decision) {
            (Some(asked), _) => (asked.question.say(self.lang), asked.at),
            (None, Some(decision)) => (decision.title(self.lang), decision.at),
            (None, None) => return self.no_answer(&view),
        };
        let title = self.with_names(&title);

        let question = asked.as_ref().map(|asked| &asked.question);
        let check = decision.and_then(|decision| decision.answer_to(question));
        let mut reasoning = reasoning.as_deref().cloned().unwrap_or_default();
        reasoning.principle = reasoning
            .principle
            .or_else(|| Some(check?.operands.principle()));

        // An answer never begins with a formula.
        let deed = decision
            .filter(|_| reasoning.reasons.is_empty())
            .map(|decision| self.with_names(&decision.summary().get(self.lang)));
        let has_words = deed.is_some() || !reasoning.reasons.is_empty();

        html! {
            <ExplanationPanel name={title.clone()} described_by={has_words.then_some(REASONS)}>
                <header class="why-question row-flush"><h2>{ title }</h2><small>{ at.rounded_in(self.lang) }</small></header>
                <div class="caption-said">
                    { self.way_back() }
                    { self.quiz_hint() }
                    if let Some(deed) = deed { <div id={REASONS} class="why-answer"><p>{ glossed(&deed, self.lang) }</p></div> }
                    { self.reasons(&reasoning, "polite") }
                    { self.decision(&view, check) }
                    { self.background(&reasoning) }
                </div>
            </ExplanationPanel>
        }
    }

    fn no_answer(&self, view: &DecisionView) -> Html {
        let words = match view {
            _ if self.run.is_trace => WhyTexts::new(self.lang).choose_in_trace(),
            DecisionView::TooFast => DecisionTexts::new(self.lang).too_fast(),
            DecisionView::Card { .. } | DecisionView::Question(..) => {
                WhyTexts::new(self.lang).no_question()
            }
        };
        html! {
            <ExplanationPanel name={self.texts().why()}>
                <div class="caption-said">{ self.way_back() }{ self.quiz_hint() }<p>{ words }</p></div>
            </ExplanationPanel>
        }
    }

    fn quiz_hint(&self) -> Html {
        html! { if self.session.lets_user_decide() == Some(true) { <p class="hint">{ DecisionTexts::new(self.lang).press_step() }</p> } }
    }

    /// The check that answers the question, and the rest of the decision, which unfolds.
    fn decision(&self, view: &DecisionView, apart: Option<&RuleCheck>) -> Html {
        let DecisionView::Card {
            decision: Some(decision),
            others,
            is_undelivered,
            ..
        } = view
        else {
            return Html::default();
        };
        let texts = DecisionTexts::new(self.lang);
        let mut card = DecisionCard::new(&self.session, decision, self.lang);
        card.stressed = apart;

        let is_unfolded = self.app.state().details().unfolds_decision;
        let on_unfold = self.app.on(move |_| Msg::UnfoldDecision(!is_unfolded));
        // A card, a slide and a twin decide where their playhead stands.
        let can_move = self.has_tools() || self.screen == Screen::Present;
        let live = if self.run.playing { "off" } else { "polite" };

        let check = apart.map(|check| html! { <ol class="decision decision-checks" aria-live={live}>{ card.check(check) }</ol> });
        let rest = html! {
            <article class="decision">
                <button type="button" class="link decision-fold" aria-expanded={is_unfolded.to_string()} onclick={on_unfold}>{ texts.unfold() }</button>
                if is_unfolded {
                    { card.heading() }
                    if can_move { { decision::other_servers(&card, others, &self.on_act) } }
                    { card.message() }
                    { card.steps(apart) }
                    { decision::changed_rules(&self.session, texts) }
                }
                if can_move { { decision::sequel(&card, *is_undelivered, &self.on_act) } }
            </article>
        };
        html! { <>{ for check }{ rest }</> }
    }

    pub(super) fn way_back(&self) -> Html {
        let onclick = self.on_act.reform(|_| Act::Why(WhyAct::Return));
        html! {
            if let Some(at) = self.session.visit_start() {
                { button("why-back", &WhyTexts::new(self.lang).back(&at.rounded_in(self.lang)), onclick) }
            }
        }
    }

    /// `live` tells a screen reader whether to read changes out.
    pub(super) fn reasons(&self, reasoning: &Reasoning, live: &'static str) -> Html {
        html! {
            if !reasoning.reasons.is_empty() {
                <div id={REASONS} class="why-answer" aria-live={live}>
                    for text in reasoning.paragraphs(self.lang) { <p>{ glossed(&self.with_names(&text), self.lang) }</p> }
                    if let Some(outlook) = &reasoning.outlook { <p class="outlook">{ outlook.say(self.lang) }</p> }
                </div>
            }
        }
    }

    /// The causes and the rule.
    pub(super) fn background(&self, reasoning: &Reasoning) -> Html {
        html! {
            <>
                if !reasoning.causes.is_empty() {
                    <h3 class="why-heading">{ WhyTexts::new(self.lang).causes() }</h3>
                    <ol class="why-causes">{ for reasoning.causes.iter().map(|cause| self.cause(cause)) }</ol>
                }
                if let Some(caveat) = reasoning.caveat(self.lang) { <p class="why-caveat">{ caveat }</p> }
                { for reasoning.principle.map(|principle| self.principle(principle)) }
            </>
        }
    }

    fn cause(&self, cause: &Cause) -> Html {
        let texts = WhyTexts::new(self.lang);
        let sentence = self.cause_sentence(cause);
        let what_if = self.what_if(cause, &sentence);
        let class = cause.is_root().then_some("is-root");
        let Some(occasion) = cause.occasion else {
            return html! { <li {class}><p class="why-moment">{ sentence }{ " " }<small>{ texts.setting() }</small></p>{ what_if }</li> };
        };

        // A card decides where its playhead stands.
        if self.is_card() {
            return html! { <li {class}><p class="why-moment">{ sentence }{ " " }<small>{ occasion.at.rounded_in(texts.lang()) }</small></p></li> };
        }

        let visit = |question| self.on_why(WhyAct::Visit(occasion, question));
        // A twin follows the time, so it may stand after further events of the same instant.
        let is_current = occasion.event == self.view.events
            || self.shows_twins() && occasion.at == self.view.now;
        html! {
            <li {class} aria-current={is_current.then_some("step")}>
                <button type="button" class="why-moment" title={texts.go_there()} onclick={visit(None)}>
                    <span>{ &*sentence }</span>{ " " }<small>{ occasion.at.rounded_in(texts.lang()) }</small>
                </button>
                if let Some(question) = cause.question() {
                    <button type="button" class="link" aria-label={labelled(self.texts().why(), &sentence, self.lang)}
                        onclick={visit(Some(question))}>{ self.texts().why() }</button>
                }
                { what_if }
            </li>
        }
    }

    fn what_if(&self, cause: &Cause, sentence: &str) -> Html {
        let text = self.texts().what_if_not();
        html! {
            if self.is_lab() && let Some(change) = RunChange::without(cause, &self.run.config) {
                <button type="button" class="link" aria-label={labelled(text, sentence, self.lang)}
                    onclick={self.app.on(move |_| Msg::WhatIf(WhatIfMsg::Ask(Some(change))))}>{ text }</button>
            }
        }
    }

    fn cause_sentence(&self, cause: &Cause) -> String {
        let sentence = self.session.timeline(|timeline| {
            let scenario = timeline.run().scenario();
            // The scripts of *Rules* mark their steps as a user's, but the reader took none of them.
            if self.screen == Screen::Demonstration {
                cause.say_impersonally(scenario, self.lang)
            } else {
                cause.say(scenario, self.lang)
            }
        });
        self.with_names(&sentence)
    }

    fn principle(&self, principle: Principle) -> Html {
        let texts = WhyTexts::new(self.lang);
        let href = format!(
            "{}#{}",
            plain_page(principle.topic, self.lang),
            principle.answer
        );
        html! {
            <>
                <h3 class="why-heading">{ texts.rule() }</h3>
                <p class="why-rule">{ glossed(principle.text.get(self.lang), self.lang) }</p>
                <p><a {href} target="_blank">{ principle.question.get(self.lang) }</a></p>
            </>
        }
    }

    fn with_names(&self, sentence: &str) -> String {
        self.session.names().in_sentence(sentence, self.lang)
    }
}
