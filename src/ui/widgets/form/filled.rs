//! Reads a form, and shows the message of a wrong field.

use flotilla_app::typed_number::{NumberLimits, NumberUnit, read_number, read_whole};
use flotilla_simulator::sim::SpanRange;
use flotilla_text::i18n::with_decimal_sign;
use wasm_bindgen::JsCast;
use web_sys::{Element, FormData, HtmlFormElement, HtmlInputElement};
use yew::prelude::*;

use super::editing::focused_field;
use super::{FormField, FormTexts, FormValue, MILLIS_MAX, upper};
use crate::ui::widgets::dom;
use crate::ui::widgets::number::span_of_millis;
use crate::ui::widgets::text::{Decimal, Lang};

/// A form in the page, with what the user has typed.
pub(crate) struct FilledForm {
    element: HtmlFormElement,
    texts: FormTexts,
    /// `false` while the user is still filling it.
    pub(crate) is_submitted: bool,
}

/// A wrong input and its message.
type FieldProblem = (HtmlInputElement, String);

impl FilledForm {
    /// The event's target must be within a form.
    pub(crate) fn around(event: &Event, lang: Lang) -> Self {
        let target: Element = event.target_unchecked_into();
        Self::new(
            target.closest("form").ok().flatten().unwrap_or(target),
            lang,
        )
    }

    pub(crate) fn find(selector: &str, lang: Lang) -> Option<Self> {
        Some(Self::new(
            dom::document()?.query_selector(selector).ok()??,
            lang,
        ))
    }

    fn new(element: Element, lang: Lang) -> Self {
        Self {
            element: element.unchecked_into(),
            texts: FormTexts::new(lang),
            is_submitted: false,
        }
    }

    pub(crate) const fn submitted(mut self) -> Self {
        self.is_submitted = true;
        self
    }

    /// Writes the typed values into the fields. Until the form is submitted, it skips wrong ones. Then it shows the
    /// message of the first wrong one, and returns `false`.
    pub(crate) fn read(&self, fields: Vec<FormField>) -> bool {
        for field in fields {
            if let Err(problem) = self.take(field)
                && self.is_submitted
            {
                show_problem(problem);
                return false;
            }
        }
        true
    }

    /// Writes the typed value into the field, or returns the reason why it is wrong.
    pub(crate) fn check(&self, field: FormField) -> Result<(), String> {
        self.take(field).map_err(|(_, message)| message)
    }

    /// Discards the typed text, so that the fields follow their values again. The next key replaces the focused one.
    pub(crate) fn reset(&self) {
        self.element.reset();
        if let Some(field) = focused_field().filter(|field| self.element.contains(Some(field))) {
            field.select();
        }
    }

    /// The value of the control with this name. A checkbox has one only while it is checked.
    pub(crate) fn value(&self, name: &str) -> Option<String> {
        FormData::new_with_form(&self.element)
            .ok()?
            .get(name)
            .as_string()
    }

    pub(crate) fn input(&self, name: &str) -> Option<HtmlInputElement> {
        let input = self
            .element
            .query_selector(&format!("[name='{name}']"))
            .ok()??;
        let input: HtmlInputElement = input.unchecked_into();
        input.set_custom_validity("");
        Some(input)
    }

    /// A field that the form does not show keeps its value. So does an unchanged number, which may be rounded, or come
    /// from a file with wider limits.
    fn take(&self, field: FormField) -> Result<(), FieldProblem> {
        let texts = self.texts;
        let Some(input) = self.input(field.name) else {
            return Ok(());
        };
        let text = self.value(field.name).unwrap_or_default();
        let is_shown = |number| text == with_decimal_sign(Decimal(number), texts.lang());

        match field.value {
            FormValue::Number(shown, ..) if is_shown(shown) => {}
            FormValue::Number(_, limits, mut set) => set(self.number(&input, limits)?),
            FormValue::Whole(shown, ..) if is_shown(shown as f64) => {}
            FormValue::Whole(_, limits, mut set) => set(self.whole(&input, limits)?),
            FormValue::Range(range, least) => {
                let limits = (least, MILLIS_MAX, NumberUnit::Millis);
                let end = self.input(&upper(field.name)).unwrap_or(input.clone());
                let low = span_of_millis(self.number(&input, limits)?);
                let mut high = span_of_millis(self.number(&end, limits)?);
                // One number in the first field is enough to raise a fixed time.
                if *range == SpanRange::exactly(high) {
                    high = high.max(low);
                }
                *range = SpanRange::new(low, high).ok_or((end, texts.order().to_owned()))?;
            }
            FormValue::Seed(seed, Some(_)) if text.trim().is_empty() => *seed = None,
            FormValue::Seed(seed, _) => *seed = Some(self.whole(&input, (0, u64::MAX))?),
            // `maxlength` would cut a pasted text without a warning.
            FormValue::Text(value, (least, most)) => {
                if (least..=most).contains(&text.chars().count()) {
                    *value = text;
                } else {
                    return Err((input, texts.characters(least, most)));
                }
            }
            FormValue::Switch(is_on) => *is_on = input.checked(),
            FormValue::Choice(_, options, mut set) => {
                if let Ok(place) = text.parse::<usize>()
                    && place < options.len()
                {
                    set(place);
                }
            }
        }
        Ok(())
    }

    fn number(&self, input: &HtmlInputElement, limits: NumberLimits) -> Result<f64, FieldProblem> {
        read_number(&input.value(), limits, self.texts.lang())
            .map_err(|message| (input.clone(), message))
    }

    fn whole(&self, input: &HtmlInputElement, limits: (u64, u64)) -> Result<u64, FieldProblem> {
        read_whole(&input.value(), limits, self.texts.lang())
            .map_err(|message| (input.clone(), message))
    }
}

/// Opens the section around a wrong input, and lets the browser show the message there.
fn show_problem((input, message): FieldProblem) {
    if let Ok(Some(section)) = input.closest("details") {
        // A valid name cannot fail.
        let _ = section.set_attribute("open", "");
    }
    input.set_custom_validity(&message);
    input.report_validity();
}
