//! The card of a decision: the input, the checks with their values, the changes, and the messages that leave.

use flotilla_app::session::Session;
use flotilla_app::session::names::ServerNames;
use flotilla_decision::{Decision, RuleCheck, Ruling};
use flotilla_explain::wording::Say;
use flotilla_simulator::sim::Happening;
use flotilla_text::i18n::{Lang, labelled, paragraph};
use yew::prelude::*;

use super::texts::DecisionTexts;
use crate::ui::views::inspector::ValueRenderer;

pub(crate) struct DecisionCard<'a> {
    session: &'a Session,
    pub(super) decision: &'a Decision,
    /// The deciding check, or the one that a wrong answer has missed.
    pub(crate) stressed: Option<&'a RuleCheck>,
    pub(super) names: ServerNames,
    pub(super) texts: DecisionTexts,
}

impl<'a> DecisionCard<'a> {
    pub(crate) fn new(session: &'a Session, decision: &'a Decision, lang: Lang) -> Self {
        Self {
            session,
            decision,
            stressed: decision.deciding(),
            names: session.names(),
            texts: DecisionTexts::new(lang),
        }
    }

    pub(super) fn with_names(&self, text: &str) -> String {
        self.names.in_sentence(text, self.texts.lang())
    }

    pub(crate) fn heading(&self) -> Html {
        html! { <h3>{ self.with_names(&self.decision.title(self.texts.lang())) }</h3> }
    }

    pub(crate) fn message(&self) -> Html {
        // The fields have no buttons.
        let renderer = ValueRenderer::new(
            self.session,
            self.texts.lang(),
            &Callback::noop(),
            &Callback::noop(),
        );
        html! {
            if let Some(message) = self.decision.message() { <div class="rpc decision-values">{ renderer.fields(message) }</div> }
        }
    }

    /// All that the server does, without a check that stands `apart`.
    pub(crate) fn steps(&self, apart: Option<&RuleCheck>) -> Html {
        let Self {
            decision, texts, ..
        } = *self;
        let lang = texts.lang();

        let mut changes = Vec::from_iter(decision.changes.iter().map(|change| change.say(lang)));
        if decision.restarts_timer {
            changes.push(texts.timer().to_owned());
        }
        if changes.is_empty() {
            changes.push(texts.no_changes().to_owned());
        }
        let refinements = paragraph(
            decision
                .refinements
                .iter()
                .map(|refinement| refinement.get(lang)),
            lang,
        );

        html! {
            <>
                <ol class="decision-checks">
                    for check in decision.checks.iter().filter(|&check| Some(check) != apart) { { self.check(check) } }
                    for rule in decision.further_rules() {
                        <li>{ sign("→", texts.done()) }<p>{ self.with_names(&Happening::Rule(decision.server, *rule).say(lang)) }</p></li>
                    }
                </ol>
                <dl class="decision-effects">
                    { self.effects(texts.changes(), &changes) }
                    { self.effects(texts.sends(), &decision.say_sends(lang)) }
                </dl>
                if !refinements.is_empty() { <p class="hint">{ labelled(texts.beyond(), &refinements, lang) }</p> }
            </>
        }
    }

    pub(crate) fn check(&self, check: &RuleCheck) -> Html {
        let texts = self.texts;
        let lang = texts.lang();
        let is_reached = check.actual != Ruling::NotReached;
        let deviates = self.decision.deviation() == Some(check);

        // The sign answers the check's question, even if a changed rule makes the server ignore the answer.
        let (class, symbol, meaning) = match (check.actual, check.operands.demand()) {
            (Ruling::NotReached, _) => ("is-idle", "–", texts.not_reached()),
            (_, Ruling::GoOn) => ("holds", "✓", texts.holds()),
            (_, Ruling::Stop) => ("fails", "✕", texts.fails()),
            (Ruling::Nothing, _) => ("is-idle", "–", texts.idle()),
            _ => ("acts", "→", texts.done()),
        };

        html! {
            <li class={classes!(class, (self.stressed == Some(check)).then_some("decides"))}>
                { sign(symbol, meaning) }
                <p>
                    <b>{ check.operands.title(lang) }</b>{ " " }
                    if is_reached { <span>{ self.with_names(&check.operands.say(lang)) }</span> }
                </p>
                if deviates {
                    <p class="decision-deviation">
                        <span>{ self.ruling(texts.demands(), check.demanded) }</span>{ " " }
                        <span>{ self.ruling(&self.names.of(self.decision.server), check.actual) }</span>
                    </p>
                }
            </li>
        }
    }

    fn ruling(&self, whose: &str, ruling: Ruling) -> String {
        let lang = self.texts.lang();
        labelled(whose, &self.with_names(&ruling.say(lang)), lang)
    }

    fn effects(&self, name: &'static str, items: &[String]) -> Html {
        html! {
            if !items.is_empty() {
                <div><dt>{ name }</dt>for item in items { <dd>{ self.with_names(item) }</dd> }</div>
            }
        }
    }
}

fn sign(symbol: &'static str, meaning: &'static str) -> Html {
    html! { <span role="img" aria-label={meaning} title={meaning}>{ symbol }</span> }
}
