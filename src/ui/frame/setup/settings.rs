//! The groups of less common settings in the sheet *New run…*.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::draft::SetupField;
use super::form::SetupForm;
use super::texts::SettingsTexts;
use crate::raft::Mutant;
use crate::scenario::settings::{Group, Kind, Setting, of_group};
use crate::sim::{Config, ReadMode};
use crate::ui::frame::safety::wrong_rule;
use crate::ui::frame::wrong_rules::WrongRulesTexts;
use crate::ui::widgets::choice::Choice;
use crate::ui::widgets::form::check_row;

pub(super) fn settings(state: &SetupForm) -> Html {
    html! { <>{ for Group::ALL.map(|one| group(state, one)) }</> }
}

/// A closed group names its settings.
fn group(state: &SetupForm, group: Group) -> Html {
    let texts = SettingsTexts::new(state.texts.lang());
    let title = match group {
        Group::Elections => texts.elections(),
        Group::Clients => texts.clients(),
        Group::Storage => texts.storage(),
        Group::Replication => texts.replication(),
    };
    let settings = of_group(group);
    let settings = settings.map(|(it, name)| setting(state, it, name[texts.lang() as usize]));
    let names: Vec<_> = of_group(group)
        .map(|(_, name)| name[texts.lang() as usize])
        .collect();
    html! {
        <details>
            <summary>{ title }<small aria-hidden="true">{ names.join(", ") }</small></summary>
            { for settings }
        </details>
    }
}

fn setting(state: &SetupForm, setting: &Setting, title: &'static str) -> Html {
    let field = SetupField::of(setting.key);
    match setting.kind {
        Kind::Whole { .. } | Kind::ClockBound(_) => number(state, field, title, ""),
        Kind::Span(_) => number(state, field, title, " ms"),
        Kind::Range(_) | Kind::PositiveRange(_) => range(state, field, title),
        Kind::Switch(of) => switch(state, title, of),
        Kind::ReadMode(of) => reads(state, title, of),
        // Only files have the first two, and the wrong rules have their own list.
        Kind::Probability(_) | Kind::ReadFrom(_) | Kind::Policy(_) => Html::default(),
    }
}

fn number(state: &SetupForm, field: SetupField, title: &'static str, unit: &'static str) -> Html {
    html! {
        <div class="setting">
            <label>
                <span>{ title }</span>
                <span class="with-unit">{ state.number(field, Some(title.to_owned())) }{ unit }</span>
            </label>
        </div>
    }
}

/// Renders two labelled fields for a range of milliseconds.
fn range(state: &SetupForm, low: SetupField, title: &'static str) -> Html {
    let texts = SettingsTexts::new(state.texts.lang());
    let end = |(field, word): (SetupField, &'static str)| {
        html! {
            <span class="with-unit">
                <span aria-hidden="true">{ word }{ " " }</span>
                { state.number(field, Some(format!("{title}: {word}"))) }{ " ms" }
            </span>
        }
    };
    let ends = [(low, texts.from()), (low.end(), texts.to())];
    html! {
        <div class="setting" role="group" aria-label={title}>
            <span>{ title }</span>
            <span class="range">{ for ends.map(end) }</span>
        </div>
    }
}

fn switch(state: &SetupForm, title: &'static str, of: fn(&mut Config) -> &mut bool) -> Html {
    let on_change = state.change(move |draft, is_on| *of(&mut draft.config) = is_on);
    check_row(title, *of(&mut state.draft.config.clone()), &on_change)
}

pub(super) fn wrong_rules(state: &SetupForm, is_open: bool) -> Html {
    let texts = WrongRulesTexts::new(state.texts.lang());
    let rule = |mutant: Mutant| {
        let onchange = state.change(move |draft, event: Event| {
            match event.target_unchecked_into::<HtmlInputElement>().checked() {
                true => draft.config.raft.policy.insert(mutant),
                false => draft.config.raft.policy.remove(mutant),
            }
        });
        html! {
            <label>
                <input type="checkbox" checked={state.draft.config.raft.policy.has(mutant)} {onchange} />
                { wrong_rule(mutant, texts) }
            </label>
        }
    };
    let broken = state.draft.config.raft.policy.iter().count();
    html! {
        <details class="wrong-rules" open={is_open}>
            <summary>{ texts.title() }if broken > 0 { { format!(" ({broken})") } }</summary>
            <div class="wrong-rules-list">{ for Mutant::ALL.map(rule) }</div>
        </details>
    }
}

fn reads(state: &SetupForm, title: &'static str, of: fn(&mut Config) -> &mut ReadMode) -> Html {
    let on_choose = state.change(move |draft, chosen: String| {
        let mode = ReadMode::ALL.into_iter().find(|mode| mode.name() == chosen);
        *of(&mut draft.config) = mode.unwrap_or_default();
    });
    let options: Vec<_> = ReadMode::ALL
        .map(|mode| (mode.name().into(), mode.name().into()))
        .into();
    let chosen = of(&mut state.draft.config.clone()).name();
    html! {
        <label class="setting">
            <span>{ title }</span>
            <Choice class="mono" {options} {chosen} {on_choose} />
        </label>
    }
}
