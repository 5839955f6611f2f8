//! The rows of *Settings*. Each shows the value in force, and reports a change once it is confirmed and valid.

use flotilla_app::session::RunId;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlFormElement, Node};
use yew::prelude::*;

use super::SettingsProps;
use crate::ui::widgets::dom;
use crate::ui::widgets::form::{FilledForm, FormField, form, keep_selection, rows};
use crate::ui::widgets::text::use_lang;

impl SettingsProps {
    /// Renders a row for one field of `value`. Each row is a form of its own, so a wrong number holds up no other row.
    pub(super) fn row<T: Clone + PartialEq + 'static>(
        &self,
        value: &T,
        field: impl Fn(&mut T) -> FormField<'_> + 'static,
        on_change: &Callback<T>,
    ) -> Html {
        let mut shown = value.clone();
        let shown = field(&mut shown);
        let key = shown.name();
        let content = rows(&[shown], self.lang);

        let value = value.clone();
        let on_change = on_change.clone();
        let on_confirm = Callback::from(move |form: FilledForm| {
            let mut typed = value.clone();
            form.check(field(&mut typed))?;

            form.reset();
            if typed != value {
                on_change.emit(typed);
            }
            Ok(())
        });
        html! { <Row {key} run={self.run} {on_confirm}>{ content }</Row> }
    }
}

#[derive(Properties, PartialEq)]
struct SettingRowProps {
    run: RunId,
    /// Returns the reason why the typed text is invalid.
    on_confirm: Callback<FilledForm, Result<(), String>>,
    children: Html,
}

#[component]
fn Row(props: &SettingRowProps) -> Html {
    let lang = use_lang();
    let node = use_node_ref();
    let problem = use_state_eq(|| None::<String>);
    // The user has gone on from one end of a range to the other.
    let is_half_typed = use_state_eq(|| false);
    let shown = (*problem).clone().filter(|_| !*is_half_typed);
    keep_selection();

    // An invalid text must not stand for a setting of the next run.
    use_effect_with(props.run, {
        let node = node.clone();
        let problem = problem.clone();
        move |_| {
            let row = node.cast::<Element>().filter(|_| problem.is_some());
            if let Some(form) = row.and_then(|row| row.first_element_child()) {
                form.unchecked_into::<HtmlFormElement>().reset();
            }
        }
    });

    use_effect_with((node.clone(), shown.clone()), |(node, problem)| {
        if let Some(row) = node.cast::<Element>() {
            mark_problem(&row, problem.is_some());
        }
    });

    let on_confirm = props.on_confirm.clone();
    let set_problem = problem.setter();
    let set_half_typed = is_half_typed.setter();
    let on_event = Callback::from(move |form| {
        set_half_typed.set(false);
        set_problem.set(on_confirm.emit(form).err());
    });
    let onfocusout = {
        let node = node.clone();
        let is_half_typed = is_half_typed.setter();
        move |event: FocusEvent| {
            let next = event
                .related_target()
                .and_then(|it| it.dyn_into::<Node>().ok());
            is_half_typed.set(node.get().is_some_and(|row| row.contains(next.as_ref())));
        }
    };
    let set_problem = problem.setter();

    // Without a submit button, Enter does not submit a form with two fields.
    let content = html! { <>{ props.children.clone() }<button type="submit" hidden=true /></> };
    html! {
        <div ref={node} {onfocusout} onreset={move |_| set_problem.set(None)}>
            { form("", on_event, content, lang) }
            if let Some(problem) = shown { <p class="problem" role="alert">{ problem }</p> }
        </div>
    }
}

/// Marks the fields of a refused row, and scrolls its message into sight.
fn mark_problem(row: &Element, is_refused: bool) {
    for field in dom::all(row, "input[inputmode]") {
        // A valid name cannot fail.
        let _ = field.set_attribute("aria-invalid", &is_refused.to_string());
    }

    if is_refused {
        dom::scroll_into_sight(row);
    }
}

/// A row that chooses one of a few short options. `chosen` is its position.
pub(super) fn segments(
    name: &'static str,
    label: &'static str,
    options: impl IntoIterator<Item = String>,
    chosen: usize,
    on_choose: &Callback<usize>,
) -> Html {
    let options = options.into_iter().enumerate().map(|(place, text)| {
        html! {
            <label>
                <input type="radio" {name} checked={place == chosen} onchange={on_choose.reform(move |_| place)} />{ text }
            </label>
        }
    });
    html! {
        <div class="setting" role="radiogroup" aria-label={label}>
            <span aria-hidden="true">{ label }</span>
            <div class="segments">{ for options }</div>
        </div>
    }
}

pub(super) fn hint(text: &str) -> Html {
    html! { <p class="hint">{ text }</p> }
}
