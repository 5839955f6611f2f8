//! Wrong fields of forms: the browser shows our text at the field.

use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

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
