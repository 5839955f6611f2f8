//! The verdict of the safety checks. The headline tells a fresh violation; the badge in the header names it from then
//! on, and a press on the badge brings the sentence back. A line under the headline names the changed rules.

use std::rc::Rc;

use flotilla_app::by_address::ByAddress;
use flotilla_app::route::{Route, RulesStage};
use flotilla_app::rules::rules_address;
use flotilla_app::session::act::Act;
use flotilla_app::session::names::ServerNames;
use flotilla_app::session::view::SafetyView;
use flotilla_app::session::{Session, told_violation};
use flotilla_app::settings::ClusterSettings;
use flotilla_exam::StartFlaw;
use flotilla_explain::wording::{Rounded, why_impossible};
use flotilla_raft::{Policy, Time};
use flotilla_rules::ChangedRule;
use flotilla_simulator::check::{Linearizability, Property, Violation};
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::sim::Config;
use flotilla_text::i18n::list;
use yew::prelude::*;

use super::context::RunContext;
use crate::ui::texts::PageTexts;
use crate::ui::widgets::button::{button, link};
use crate::ui::widgets::hooks::{CLUSTER, focus};
use crate::ui::widgets::lesson_link::{lesson_sign, to_lesson};
use crate::ui::widgets::popover::{Dropdown, close_around};
use crate::ui::widgets::text::use_lang;

/// The class and the text of the badge.
pub(crate) fn verdict(context: &RunContext) -> (&'static str, String) {
    let texts = context.texts();
    let policy = context.run.config.raft.policy;
    match checks(context).first_harm() {
        Some(first) => (first.mark.0, format!("{} {}", first.mark.1, first.verdict)),
        None if policy.is_correct() => ("good", format!("✓ {}", texts.safe_so_far())),
        None => ("", texts.safe_so_far().to_owned()),
    }
}

pub(crate) fn badge(context: &RunContext) -> Html {
    let texts = context.texts();
    let checks = checks(context);
    let (class, verdict) = verdict(context);
    let config = context.run.config.clone();
    let panel = move |()| {
        html! {
            <div role="dialog" aria-label={texts.checked()}>{ checks.list(&config) }</div>
        }
    };

    // The live region always exists, so that screen readers announce a violation.
    html! {
        <div class={classes!("safety", class)} role="status" aria-label={texts.safety()}>
            if !has_guarantees_in_menu(context) {
                <Dropdown id="safety" class="quiet" {panel}><span>{ verdict }</span></Dropdown>
            }
        </div>
    }
}

/// The header of a phone has room only for bad news.
pub(crate) fn has_guarantees_in_menu(context: &RunContext) -> bool {
    context.has_phone_frame() && !context.run.is_trace && checks(context).first_harm().is_none()
}

pub(crate) fn guarantees(context: &RunContext) -> Html {
    checks(context).list(&context.run.config)
}

fn checks(context: &RunContext) -> Checks {
    Checks {
        safety: context.view.safety.clone(),
        names: context.session.names(),
        on_act: context.on_act.clone(),
        texts: context.texts(),
    }
}

const HARM: (&str, &str) = ("bad", "✕");
const FAILED_CHECK: (&str, &str) = ("warning", "⚠");

/// `false` for the simulator's own checks.
fn is_guarantee(property: Property) -> bool {
    property.is_in_figure_3() || property == Property::Liveness
}

/// A violation or a wrong read, in words.
struct ViolationText {
    at: Time,
    /// The class and the sign: of harm, or of a failed check.
    mark: (&'static str, &'static str),
    /// The property and the time.
    verdict: String,
    detail: String,
}

/// Puts the results of the safety checks into words.
struct Checks {
    safety: Rc<SafetyView>,
    names: ServerNames,
    on_act: Callback<Act>,
    texts: PageTexts,
}

impl Checks {
    /// Harm goes before a failed check.
    fn first_harm(&self) -> Option<ViolationText> {
        match told_violation(&self.safety.violations) {
            Some(violation) if is_guarantee(violation.property) => Some(self.harm(violation)),
            check => self.wrong_read().or_else(|| Some(self.harm(check?))),
        }
    }

    fn harm(&self, violation: &Violation) -> ViolationText {
        let lang = self.texts.lang();
        let at = violation.at;
        let property = violation.property.title(lang);
        let (mark, verdict) = if violation.property == Property::Liveness {
            (HARM, self.texts.liveness_violated(&at.rounded_in(lang)))
        } else if is_guarantee(violation.property) {
            (HARM, self.texts.violated(property, &at.rounded_in(lang)))
        } else {
            (
                FAILED_CHECK,
                self.texts.check_failed(property, &at.rounded_in(lang)),
            )
        };
        ViolationText {
            at,
            mark,
            verdict,
            detail: self.names.in_sentence(&violation.detail.say(lang), lang),
        }
    }

    fn wrong_read(&self) -> Option<ViolationText> {
        let Linearizability::Broken(broken) = &self.safety.linearizability else {
            return None;
        };
        Some(ViolationText {
            at: broken.at,
            mark: HARM,
            verdict: self
                .texts
                .not_linearizable(&broken.at.rounded_in(self.texts.lang())),
            detail: why_impossible(&broken.detail, self.texts.lang()),
        })
    }

    /// Raft's guarantees, liveness and the simulator's checks each have a list, with the violated ones first.
    fn list(&self, config: &Config) -> Html {
        let texts = self.texts;
        let lang = texts.lang();
        let changed_rules = ChangedRule::all(config.raft.policy, config.nodes.len(), lang);
        let reads = match &self.safety.linearizability {
            Linearizability::Holds => line(
                "good",
                "✓",
                html! { <span data-term="linearizable">{ texts.linearizable() }</span> },
            ),
            Linearizability::Undecided { key, at } => {
                line("", "?", texts.undecided(key, &at.rounded_in(lang)).into())
            }
            Linearizability::Broken(_) => Html::default(),
        };

        html! {
            <div class="properties" tabindex="0">
                { for changed_rules.into_iter().map(|rule| self.changed_rule(rule)) }
                <h2>{ texts.properties() }</h2>
                <ul>
                    { for self.wrong_read().map(|harm| self.harm_line(harm, Html::default())) }
                    { self.property_lines(Property::is_in_figure_3) }
                    { reads }
                </ul>
                <h2>{ texts.progress() }</h2>
                <ul>{ self.property_lines(|property| property == Property::Liveness) }</ul>
                <details open={self.safety.violations.iter().any(|violation| !is_guarantee(violation.property))}>
                    <summary>{ texts.own_checks() }</summary>
                    <p class="sub">{ texts.about_own_checks() }</p>
                    <ul>{ self.property_lines(|property| !is_guarantee(property)) }</ul>
                </details>
            </div>
        }
    }

    fn changed_rule(&self, rule: ChangedRule) -> Html {
        let texts = self.texts;
        let lesson = rule
            .change
            .map(|change| to_lesson(change.name(), texts.lang()));
        html! { <p><b>{ texts.changed_rules(&rule.title) }</b><br />{ rule.new }{ " " }{ lesson }</p> }
    }

    /// A line for each property that `belongs` to a list, the violated ones first.
    fn property_lines(&self, belongs: fn(Property) -> bool) -> Html {
        let lang = self.texts.lang();
        let mut first_violations = Vec::new();
        let mut held = Vec::new();
        for property in Property::ALL {
            if !belongs(property) {
                continue;
            }
            let mut violations = self.safety.violations.iter();
            match violations.find(|violation| violation.property == property) {
                Some(violation) => first_violations.push(violation),
                None => held.push(property),
            }
        }

        html! {
            <>
                for violation in first_violations {
                    { self.harm_line(self.harm(violation), to_lesson(violation.property.name(), lang)) }
                }
                for property in held {
                    { line("good", "✓", html! { <>{ property.title(lang) }{ " " }{ lesson_sign(property.name(), lang) }</> }) }
                }
            </>
        }
    }

    fn harm_line(&self, harm: ViolationText, lesson: Html) -> Html {
        let go = self.on_act.reform(move |event: MouseEvent| {
            close_around(&event);
            Act::Seek(harm.at)
        });
        let go = button("link", self.texts.go_there(), go);
        let about = html! { <p>{ harm.detail }{ " " }{ go }{ " " }{ lesson }</p> };
        line(
            harm.mark.0,
            harm.mark.1,
            html! { <><b>{ harm.verdict }</b>{ about }</> },
        )
    }
}

fn line(class: &'static str, sign: &'static str, text: Html) -> Html {
    html! { <li><span {class}>{ sign }</span><div>{ text }</div></li> }
}

#[derive(Properties, PartialEq)]
struct StartWarningProps {
    config: ByAddress<Config>,
    is_violated: bool,
}

/// Says why Raft cannot reach the starting state. A component, so that the state is not checked in each frame.
#[component]
fn StartWarning(
    StartWarningProps {
        config,
        is_violated,
    }: &StartWarningProps,
) -> Html {
    let lang = use_lang();
    let cause = is_violated.then(|| StartFlaw::as_cause(config)).flatten();
    let text = match cause {
        Some(flaw) => Some(flaw.say_cause(lang)),
        None => StartFlaw::of(config).map(|flaw| flaw.say(lang)),
    };
    let raised = config.raised_terms.say(lang);
    html! { for text in raised.into_iter().chain(text) { <p>{ "⚠ " }{ text }</p> } }
}

/// Warns of an impossible starting state. Names the changed rules, and offers to run by Raft's.
pub(crate) fn warnings(context: &RunContext) -> Html {
    let texts = context.texts();
    let policy = context.run.config.raft.policy;
    let nodes = context.run.config.nodes.len();
    let rules = ChangedRule::all(policy, nodes, context.lang);
    let titles = rules.iter().map(|rule| &rule.title);

    html! {
        <div class="warnings">
            <StartWarning config={ByAddress::new(&context.run.config)} is_violated={!context.view.safety.violations.is_empty()} />
            if !policy.is_correct() {
                <p>
                    { texts.changed_rules(&list(titles, context.lang)) }
                    if context.tools.has_own_run() {
                        { " · " }{ link("to-lesson", texts.to_verdict(), &Route::Rules(rules_address(policy, nodes), RulesStage::Verdict)) }
                    }
                    if !context.run.is_watched { { " · " }{ button("link", context.texts().mend(), mend(&context.session, &context.on_act)) } }
                </p>
            }
        </div>
    }
}

/// Starts the run again by the right rules. A scenario repeats its steps.
fn mend(session: &Session, on_act: &Callback<Act>) -> Callback<MouseEvent> {
    let session = session.clone();
    let on_act = on_act.clone();
    Callback::from(move |_| {
        let mut script = session.script();
        // The focused button is about to disappear.
        focus(&[CLUSTER]);
        if script.is_live() {
            let mut settings = session.timeline(|timeline| ClusterSettings::of(timeline.run()));
            settings.config.raft.policy = Policy::CORRECT;
            return on_act.emit(Act::StartWith(Box::new(settings)));
        }

        script.config.raft.policy = Policy::CORRECT;
        // The expectations describe the wrong rule.
        script
            .steps
            .retain(|step| !matches!(step.verb, Verb::Expect(_)));
        script.lesson = None;
        on_act.emit(Act::Open(Rc::new(script)));
        on_act.emit(Act::Play);
    })
}
