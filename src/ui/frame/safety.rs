//! The verdict of the safety checks and the rules that are wrong on purpose: a badge in the header, and a warning
//! under the headline.

use std::rc::Rc;

use yew::prelude::*;

use super::files::{RULE, address};
use super::lessons::to_lesson;
use super::page::Page;
use super::texts::ShellTexts;
use super::wrong_rules::WrongRulesTexts;
use crate::check::{Linearizability, Property, falls};
use crate::raft::{Mutant, Policy, Time};
use crate::scenario::{Step, Verb};
use crate::ui::session::Session;
use crate::ui::session::act::Act;
use crate::ui::session::live::HEADLINE_SPAN;
use crate::ui::session::view::SafetyView;
use crate::ui::widgets::hooks::{CLUSTER, focus};
use crate::ui::widgets::popover::Dropdown;

impl Page {
    /// A press lists the properties and the wrong rules.
    pub(super) fn safety_badge(&self) -> Html {
        let (texts, safety, policy) = (
            self.texts(),
            self.view.safety.clone(),
            self.run.config.raft.policy,
        );
        let (class, verdict) = match harms(&safety, texts).next() {
            Some(first) => ("bad", format!("✕ {}", first.verdict)),
            None if !policy.is_correct() => ("bad", format!("⚠ {}", texts.broken())),
            None => ("good", format!("✓ {}", texts.safe())),
        };
        let names_reads = class == "good" && safety.linearizability == Linearizability::Holds;
        let panel = Callback::from(move |()| properties(&safety, policy, texts));
        html! {
            <div class={classes!("safety", class)} role="status" aria-label={texts.safety()}>
                <Dropdown id="safety" class="quiet" {panel}>
                    <span>{ verdict }if names_reads { <span class="if-wide">{ texts.reads_correct() }</span> }</span>
                </Dropdown>
            </div>
        }
    }

    /// The first violation, while it is the headline. Lessons and recorded runs have their own words.
    pub(super) fn fresh_violation(&self) -> Option<Harm> {
        let first = harms(&self.view.safety, self.texts()).next();
        let is_fresh = |first: &Harm| self.view.narration.at <= first.at + HEADLINE_SPAN;
        first.filter(|first| is_fresh(first) && !self.is_lesson && !self.run.is_trace)
    }
}

/// A violation or a wrong read, in words.
pub(super) struct Harm {
    pub(super) at: Time,
    /// The property and the time.
    verdict: String,
    pub(super) detail: String,
    /// The number of later violations, and the link to a lesson.
    more: Html,
}

/// Returns the first violation and the first wrong read.
fn harms(safety: &SafetyView, texts: ShellTexts) -> impl Iterator<Item = Harm> {
    let (lang, later) = (texts.lang(), safety.violations.len().saturating_sub(1));
    let violation = safety.violations.first().map(|first| Harm {
        at: first.at,
        verdict: texts.violated(first.property.title(lang), first.at),
        detail: first.detail.say(lang),
        more: html! {
            <>if later > 0 { { format!("({}) ", texts.more_violations(later)) } }{ to_lesson(first.property.name(), lang) }</>
        },
    });
    let read = match &safety.linearizability {
        Linearizability::Broken(broken) => Some(Harm {
            at: broken.at,
            verdict: texts.not_linearizable(broken.at),
            detail: broken.detail.say(lang),
            more: Html::default(),
        }),
        _ => None,
    };
    violation.into_iter().chain(read)
}

fn properties(safety: &SafetyView, policy: Policy, texts: ShellTexts) -> Html {
    let lang = texts.lang();
    let line = |class: &'static str, sign: &'static str, text: Html| {
        html! { <li><span {class}>{ sign }</span>{ " " }{ text }</li> }
    };
    let property = |property: Property| {
        let (title, lesson) = (property.title(lang), to_lesson(property.name(), lang));
        match safety.violations.iter().find(|it| it.property == property) {
            Some(first) => line(
                "bad",
                "✕",
                html! { <>{ texts.violated(title, first.at) }{ " " }{ lesson }</> },
            ),
            None => line("good", "✓", html! { <>{ title }{ " " }{ lesson }</> }),
        }
    };
    let reads = match &safety.linearizability {
        Linearizability::Holds => line(
            "good",
            "✓",
            html! { <span data-term="linearizable">{ texts.linearizable() }</span> },
        ),
        Linearizability::Broken(broken) => {
            line("bad", "✕", texts.not_linearizable(broken.at).into())
        }
        Linearizability::Undecided { key, at } => line("", "?", texts.undecided(key, *at).into()),
    };
    let rule = |mutant| line("bad", "⚠", wrong_rule(mutant, WrongRulesTexts::new(lang)));
    html! {
        <div class="properties" role="dialog" aria-label={texts.checked()} tabindex="0">
            <h2>{ texts.checked() }</h2>
            <ul>{ for policy.iter().map(rule) }{ for Property::ALL.map(property) }{ reads }</ul>
        </div>
    }
}

/// The first violation, the first wrong read, and the offer to run by the right rules.
pub(super) fn warnings(page: &Page) -> Html {
    let (texts, headline) = (page.texts(), page.fresh_violation().map(|harm| harm.detail));
    let policy = page.run.config.raft.policy;
    let names: Vec<_> = policy.iter().map(Mutant::name).collect();
    html! {
        <div class="warnings">
            for harm in harms(&page.view.safety, texts) {
                <p>
                    <strong>{ harm.verdict }</strong>
                    if headline.as_ref() != Some(&harm.detail) { { ": " }{ harm.detail } }
                    { " " }{ harm.more }
                </p>
            }
            if !policy.is_correct() {
                <p>
                    <strong>{ texts.broken() }{ ": " }</strong>{ names.join(", ") }{ " " }
                    <button type="button" class="link" onclick={mend(&page.session, &page.on_act)}>{ texts.mend() }</button>
                </p>
            }
        </div>
    }
}

/// A wrong rule's name, its mistake, and the property that it breaks.
pub(super) fn wrong_rule(mutant: Mutant, texts: WrongRulesTexts) -> Html {
    html! {
        <span>
            <code class="mono">{ mutant.name() }</code>
            { " " }{ texts.what(mutant) }{ " " }
            <em>{ texts.falls(falls(mutant)) }</em>
            { " " }<a class="to-lesson" href={address(&format!("{RULE}{}", mutant.name()))}>{ texts.show() }</a>
            { " " }{ to_lesson(mutant.name(), texts.lang()) }
        </span>
    }
}

/// Starts the run again by the right rules. A scenario repeats its steps.
fn mend(session: &Session, on_act: &Callback<Act>) -> Callback<MouseEvent> {
    let (session, on_act) = (session.clone(), on_act.clone());
    Callback::from(move |_| {
        let mut script = session.script();
        script.config.raft.policy = Policy::CORRECT;
        // The focused button is about to disappear.
        focus(&[CLUSTER]);
        if script.is_live() {
            let (config, seed) = (Box::new(script.config), script.seed);
            return on_act.emit(Act::NewRun { config, seed });
        }
        // The expectations describe the wrong rule.
        let is_act = |step: &Step| !matches!(step.verb, Verb::Expect(_));
        script.steps.retain(is_act);
        script.lesson = None;
        on_act.emit(Act::Open(Rc::new(script)));
        on_act.emit(Act::Play);
    })
}
