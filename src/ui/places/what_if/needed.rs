//! The changed rules. Those that break the run come first, each with its harm, and the others are folded.

use flotilla_app::Msg;
use flotilla_app::what_if::{NeededRules, RunChange, RunComparison, WhatIfMsg};
use flotilla_raft::RuleChange;
use flotilla_simulator::explain::why::Rounded;
use flotilla_text::i18n::paragraph;
use yew::prelude::*;

use super::choice::ask;
use super::outcome::OutcomeTexts;
use super::texts::WhatIfTexts;
use crate::ui::texts::RunTexts;
use crate::ui::widgets::button::button;
use crate::ui::widgets::hooks::use_kept_focus;
use crate::ui::workbench::Workbench;

pub(super) fn rules(bench: &Workbench, what_if: &RunComparison) -> Html {
    let texts = WhatIfTexts::new(bench.lang);
    let outcome_texts = OutcomeTexts::new(bench.lang);
    let needed = &what_if.needed;
    let offer = |rule: RuleChange| {
        let change = RunChange::Rule(rule);
        let title = texts.change(change, &what_if.original);
        html! { <button key={rule.name()} type="button" onclick={ask(&bench.app, Some(change))}>{ title }</button> }
    };

    let mut listed = Vec::new();
    for (rule, harm) in &needed.breaking {
        let words = outcome_texts.fact(outcome_texts.with_this_change(), &harm.changed);
        listed.push((*rule, words));
    }
    for &rule in &needed.flooding {
        listed.push((rule, texts.floods().to_owned()));
    }

    let mut others = Vec::new();
    for &change in what_if.offers.iter() {
        if let RunChange::Rule(rule) = change
            && listed.iter().all(|&(other, _)| other != rule)
        {
            others.push(offer(rule));
        }
    }

    html! {
        <KeepsFocus>
            <h4>{ texts.rules() }</h4>
            <p role="status">{ summary(needed, texts) }</p>
            if !needed.is_complete() { { progress(bench, needed, texts) } }
            <ul class="needed-rules">
                for (rule, words) in listed { <li key={rule.name()}>{ offer(rule) }<span>{ words }</span></li> }
            </ul>
            <details><summary>{ texts.other_rules(others.len()) }</summary><div class="buttons">{ for others }</div></details>
        </KeepsFocus>
    }
}

/// Empty while the search goes on.
fn summary(needed: &NeededRules, texts: WhatIfTexts) -> String {
    let (tried, all) = needed.progress();
    let result = if needed.is_complete() {
        texts.breaking(needed.breaking.len(), all, &needed.end.rounded())
    } else if needed.is_stopped {
        texts.stopped_trying(tried, all)
    } else {
        return String::new();
    };
    paragraph([&result, texts.only_this_run()], texts.lang())
}

fn progress(bench: &Workbench, needed: &NeededRules, texts: WhatIfTexts) -> Html {
    let (tried, all) = needed.progress();
    let is_stopped = needed.is_stopped;
    let name = if is_stopped {
        texts.try_rest()
    } else {
        RunTexts::new(bench.lang).stop()
    };

    html! {
        <div class="row-lines apart">
            <label class="stack-dense">
                <span>{ texts.trying(tried, all) }</span><progress max={all.to_string()} value={tried.to_string()} />
            </label>
            { button("", name, bench.app.on(move |_| Msg::WhatIf(WhatIfMsg::TryRules(is_stopped)))) }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct KeepsFocusProps {
    children: Html,
}

/// Takes the focus when *Stop* disappears, or when a change moves into the list.
#[component]
fn KeepsFocus(props: &KeepsFocusProps) -> Html {
    let root = use_node_ref();
    use_kept_focus(&root, &[]);
    html! { <div ref={root} tabindex="-1">{ props.children.clone() }</div> }
}
