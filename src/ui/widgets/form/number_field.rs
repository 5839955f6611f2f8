//! A number field is a text field with a keyboard of digits. A browser's own would drop characters, and follow the wheel.

use flotilla_text::i18n::{Lang, decimal_sign, with_decimal_sign};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::editing::{announce, confirm_or_cancel};
use crate::ui::widgets::text::Decimal;

pub(super) fn on_key(event: KeyboardEvent, lang: Lang) {
    let by = match event.key().as_str() {
        "ArrowUp" => 1.0,
        "ArrowDown" => -1.0,
        _ => return confirm_or_cancel(event),
    };
    if let Some(field) = event.target_dyn_into()
        && count(&field, by, lang).is_some()
    {
        event.prevent_default();
        event.stop_propagation();
    }
}

/// Adds to a plain number, and confirms it. A seed has too many digits for that.
fn count(field: &HtmlInputElement, by: f64, lang: Lang) -> Option<()> {
    if field.get_attribute("inputmode")? != "decimal" {
        return None;
    }
    let number: f64 = field
        .value()
        .replace(&decimal_sign(lang), ".")
        .parse()
        .ok()?;
    field.set_value(&with_decimal_sign(Decimal((number + by).max(0.0)), lang));
    announce(field, "change")
}

/// Reads a field outside a form with a function of `typed_number`. Returns `None` after telling the user what is wrong.
pub(crate) fn read_field<T>(
    field: &HtmlInputElement,
    read: impl FnOnce(&str) -> Result<T, String>,
) -> Option<T> {
    let typed = read(&field.value());
    if let Err(message) = &typed {
        field.set_custom_validity(message);
        field.report_validity();
    }
    typed.ok()
}
