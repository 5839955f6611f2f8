//! The rules that the run needs, each with the harm that it prevents. All but the gravest are folded.

use flotilla_app::Msg;
use flotilla_app::screen::Place;
use flotilla_app::what_if::{
    NeededRule, NeededRules, RankedRules, RunChange, RunComparison, WhatIfMsg,
};
use flotilla_explain::wording::Rounded;
use flotilla_raft::RuleChange;
use flotilla_rules::plain_rule;
use flotilla_text::i18n::{between_sentences, paragraph};
use yew::prelude::*;

use super::choice::ask;
use super::outcome::OutcomeTexts;
use super::texts::WhatIfTexts;
use crate::ui::texts::RunTexts;
use crate::ui::widgets::button::{button, link};
use crate::ui::widgets::hooks::use_kept_focus;
use crate::ui::workbench::context::RunContext;

pub(super) fn rules(context: &RunContext, what_if: &RunComparison) -> Html {
    let texts = WhatIfTexts::new(context.lang);
    let needed = &what_if.needed;

    // A growing list would keep moving the buttons below it.
    let is_searching = !needed.is_complete() && !needed.is_stopped;
    let ranked = if is_searching {
        RankedRules::default()
    } else {
        needed.ranked()
    };

    let shown = items(context, &ranked.shown);
    let basic = items(context, &ranked.basic);
    let mut further = items(context, &ranked.further);
    for &change in &needed.flooding {
        let title = texts.change(RunChange::Rule(change), &what_if.original);
        further.push(item(context, change, texts.floods(&title).into()));
    }

    html! {
        <KeepsFocus>
            <h4>{ texts.rules() }</h4>
            <p class="sub" role="status">{ summary(needed, &ranked, texts) }</p>
            if !needed.is_complete() { { progress(context, needed, texts) } }
            if !shown.is_empty() { <ul class="needed-rules">{ for shown }</ul> }
            <div class="folded-rules">
                { fold(texts.further_rules(further.len()), further) }
                { fold(texts.basic_rules(basic.len()), basic) }
                { all_changes(context, what_if, texts) }
            </div>
            <p class="sub">{ link("", texts.to_rules(), &context.app.state().route_to(Place::Rules)) }</p>
        </KeepsFocus>
    }
}

fn items(context: &RunContext, rules: &[NeededRule]) -> Vec<Html> {
    let texts = OutcomeTexts::new(context.lang);
    let items = rules.iter().map(|rule| {
        let name = plain_rule(rule.change).get(context.lang);
        let harm = texts.fact(texts.without_that(), &rule.harm.changed);
        let words = html! { <><b>{ name }</b>{ between_sentences(context.lang) }{ harm }</> };
        item(context, rule.change, words)
    });
    items.collect()
}

fn item(context: &RunContext, change: RuleChange, words: Html) -> Html {
    let onclick = ask(&context.app, Some(RunChange::Rule(change)));
    html! { <li key={change.name()}><button type="button" {onclick}>{ words }</button></li> }
}

fn fold(name: String, items: Vec<Html>) -> Html {
    html! {
        if !items.is_empty() {
            <details><summary>{ name }</summary><ul class="needed-rules">{ for items }</ul></details>
        }
    }
}

fn all_changes(context: &RunContext, what_if: &RunComparison, texts: WhatIfTexts) -> Html {
    let offers = what_if.offers.iter().copied();
    let changes = offers.filter(|change| matches!(change, RunChange::Rule(_)));
    html! {
        <details>
            <summary>{ texts.all_changes() }</summary>
            <p>{ texts.only_this_run() }</p>
            <div class="buttons">
                for change in changes { { button("", &texts.change(change, &what_if.original), ask(&context.app, Some(change))) } }
            </div>
        </details>
    }
}

/// Empty while the search goes on.
fn summary(needed: &NeededRules, ranked: &RankedRules, texts: WhatIfTexts) -> String {
    let (tried, all) = needed.progress();
    if !needed.is_complete() {
        let stopped = needed.is_stopped.then(|| texts.stopped_trying(tried, all));
        return stopped.unwrap_or_default();
    }

    let end = needed.end.rounded_in(texts.lang());
    let advice = if ranked.shown.is_empty() {
        texts.needs_none(&end)
    } else {
        texts.press_rule(&end)
    };
    let no_loss = needed.loses_no_write().then(|| texts.loses_no_write());
    paragraph(no_loss.into_iter().chain([advice.as_str()]), texts.lang())
}

fn progress(context: &RunContext, needed: &NeededRules, texts: WhatIfTexts) -> Html {
    let (tried, all) = needed.progress();
    let is_stopped = needed.is_stopped;
    let name = if is_stopped {
        texts.try_rest()
    } else {
        RunTexts::new(context.lang).stop()
    };

    html! {
        <div class="row-lines apart">
            <label class="stack-dense">
                <span>{ texts.trying(tried, all) }</span><progress max={all.to_string()} value={tried.to_string()} />
            </label>
            { button("", name, context.app.on(move |_| Msg::WhatIf(WhatIfMsg::TryRules(is_stopped)))) }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct KeepsFocusProps {
    children: Html,
}

/// Takes the focus when *Stop* disappears.
#[component]
fn KeepsFocus(props: &KeepsFocusProps) -> Html {
    let root = use_node_ref();
    use_kept_focus(&root, &[]);
    html! { <div ref={root} tabindex="-1">{ props.children.clone() }</div> }
}
