//! The sheet *New run…*: servers, seed, the settings in groups, and the wrong rules.

use web_sys::Element;
use yew::prelude::*;

use super::draft::{SetupDraft, SetupField};
use super::settings::{settings, wrong_rules};
use super::texts::SetupTexts;
use crate::sim::Config;
use crate::ui::frame::files::choose_files;
use crate::ui::frame::recorded::Entrance;
use crate::ui::session::act::{Act, use_act};
use crate::ui::session::view::NODES_MAX;
use crate::ui::widgets::dialog::Dialog;
use crate::ui::widgets::form::{edit, refuse, typed};
use crate::ui::widgets::shared::Shared;
use crate::ui::widgets::text::use_lang;

#[derive(Properties, PartialEq)]
pub(crate) struct SetupProps {
    /// The sheet opens with the settings and the seed of the run that is shown.
    pub(crate) config: Shared<Config>,
    pub(crate) seed: u64,
    /// Opens the list of wrong rules.
    pub(crate) shows_rules: bool,
    pub(crate) on_close: Callback<()>,
}

pub(super) struct SetupForm {
    pub(super) draft: UseStateHandle<SetupDraft>,
    pub(super) texts: SetupTexts,
}

#[component]
pub(crate) fn Setup(props: &SetupProps) -> Html {
    let (texts, on_act) = (SetupTexts::new(use_lang()), use_act());
    let draft = use_state_eq(|| SetupDraft::of(&props.config, props.seed));
    let onsubmit = {
        let (draft, on_close) = (draft.clone(), props.on_close.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            match draft.check() {
                Ok((config, seed)) => {
                    let config = Box::new(config);
                    on_act.emit(Act::NewRun { config, seed });
                    on_close.emit(());
                }
                Err(problems) => {
                    let (field, problem) = problems[0];
                    refuse(".setup", &field.name(), &problem.text(texts.lang()));
                }
            }
        }
    };
    // A link opens its run or lesson behind the sheet.
    let on_close = props.on_close.clone();
    let onclick = move |event: MouseEvent| {
        if event
            .target_unchecked_into::<Element>()
            .has_attribute("href")
        {
            on_close.emit(());
        }
    };
    let form = SetupForm { draft, texts };
    let roll = form.change(|draft, _| draft.set(SetupField::SEED, random_seed().to_string()));
    let defaults = form.change(|draft, _| *draft = draft.with_defaults());
    html! {
        <Dialog title={texts.new_run()} class="sheet" on_close={&props.on_close}>
            <form class="setup" {onsubmit} {onclick} novalidate=true autocomplete="off">
                <div class="setup-fields">
                    { servers(&form) }
                    <div class="setup-line">
                        <label class="field">
                            <span data-term="seed">{ texts.seed() }</span>
                            { form.number(SetupField::SEED, None) }
                        </label>
                        <button type="button" onclick={roll}>{ texts.random_seed() }</button>
                        <small>{ texts.seed_hint() }</small>
                    </div>
                    { settings(&form) }
                    { wrong_rules(&form, props.shows_rules) }
                    <Entrance>
                        <button type="button" onclick={props.on_close.reform(|_| choose_files())}>{ texts.open() }</button>
                    </Entrance>
                </div>
                <footer class="buttons">
                    <button type="submit" class="primary" autofocus=true>{ texts.start() }</button>
                    <button type="button" class="quiet" onclick={defaults}>{ texts.defaults() }</button>
                </footer>
            </form>
        </Dialog>
    }
}

fn servers(form: &SetupForm) -> Html {
    let choice = |count: usize| {
        let text = count.to_string();
        let checked = form.draft.get(SetupField::NODES) == text;
        let onchange = form.change(move |draft, _| draft.set(SetupField::NODES, count.to_string()));
        html! { <label><input type="radio" name={SetupField::NODES.name()} {checked} {onchange} /><span>{ text }</span></label> }
    };
    html! {
        <div class="setup-line" role="radiogroup" aria-label={form.texts.nodes()}>
            <span aria-hidden="true">{ form.texts.nodes() }</span>
            <div class="segments">{ for (1..=NODES_MAX).map(choice) }</div>
        </div>
    }
}

/// A seed that is short enough to read out.
fn random_seed() -> u64 {
    (js_sys::Math::random() * 1e5) as u64
}

impl SetupForm {
    /// A text field, because seeds are longer than the browser's number fields allow, and people type commas.
    pub(super) fn number(&self, field: SetupField, label: Option<String>) -> Html {
        let oninput = self.change(move |draft, event| draft.set(field, typed(&event)));
        html! {
            <input type="text" inputmode="decimal" class="number" name={field.name()} aria-label={label}
                value={self.draft.get(field).to_owned()} {oninput} />
        }
    }

    pub(super) fn change<E: 'static>(
        &self,
        change: impl Fn(&mut SetupDraft, E) + 'static,
    ) -> Callback<E> {
        edit(&self.draft, change)
    }
}
