//! The rows of forms, and their errors: the browser shows our text at the field that is wrong.

use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::number::NumberField;

/// A labelled number from 0 to `most`.
pub(crate) fn number_row(
    label: &'static str,
    unit: &'static str,
    (value, most): (f64, f64),
    on_change: Callback<f64>,
) -> Html {
    html! {
        <label>
            <span>{ label }</span>
            <span><NumberField {value} {most} {on_change} />{ " " }{ unit }</span>
        </label>
    }
}

pub(crate) fn check_row(label: &str, checked: bool, on_change: &Callback<bool>) -> Html {
    let onchange = on_change
        .reform(|event: Event| event.target_unchecked_into::<HtmlInputElement>().checked());
    html! { <label class="setting"><span>{ label }</span><input type="checkbox" {checked} {onchange} /></label> }
}

/// Changes a form's draft with the value of an event.
pub(crate) fn edit<T: Clone + 'static, E: 'static>(
    draft: &UseStateHandle<T>,
    change: impl Fn(&mut T, E) + 'static,
) -> Callback<E> {
    let draft = draft.clone();
    Callback::from(move |event| {
        let mut changed = (*draft).clone();
        change(&mut changed, event);
        draft.set(changed);
    })
}

use crate::ui::widgets::dom;

/// Opens the field's section, focuses the field and shows the problem there.
pub(crate) fn refuse(form: &str, name: &str, problem: &str) {
    let document = dom::document();
    let selector = format!("{form} input[name='{name}']");
    let Some(field) = document.and_then(|document| document.query_selector(&selector).ok()?) else {
        return;
    };
    if let Ok(Some(section)) = field.closest("details") {
        // A valid name cannot fail.
        let _ = section.set_attribute("open", "");
    }
    let field: HtmlInputElement = field.unchecked_into();
    field.set_custom_validity(problem);
    field.report_validity();
}

/// The text of the field that was typed in. Its problem is forgotten.
pub(crate) fn typed(event: &InputEvent) -> String {
    let field: HtmlInputElement = event.target_unchecked_into();
    field.set_custom_validity("");
    field.value()
}
