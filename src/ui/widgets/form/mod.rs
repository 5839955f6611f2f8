//! Forms. A form is a list of fields, and each field borrows its value. [`rows`] renders the list, and
//! [`FilledForm::read`] writes the typed values back. Meanwhile the browser holds the text. It also checks the limits,
//! and shows our message at a wrong field.

mod filled;

pub(crate) use filled::FilledForm;
use flotilla_raft::Span;
use flotilla_simulator::sim::{Probability, SpanRange};
use flotilla_text::i18n::{catalogue, labelled};
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use super::number::{millis, percent, span_of_millis};
use super::text::{Decimal, Lang};

catalogue! {
    FormTexts {
        number(least: Decimal, most: Decimal): "Enter a number from {least} to {most}.";
        whole(least: u64, most: u64): "Enter a whole number from {least} to {most}.";
        characters(least: usize, most: usize): "Type {least} to {most} characters.";
        order: "The maximum must be at least the minimum.";
        from: "from" as "range";
        to: "to";
    }
}

/// The longest time that a field takes.
const MILLIS_MAX: f64 = 60_000.0;

/// The least and the greatest number that a field takes, and their unit.
pub(crate) type NumberLimits = (f64, f64, &'static str);

pub(crate) struct FormField<'a> {
    name: &'static str,
    label: &'static str,
    hint: Option<&'static str>,
    value: FormValue<'a>,
}

pub(crate) enum FormValue<'a> {
    Number(f64, NumberLimits, Box<dyn FnMut(f64) + 'a>),
    /// A whole number from the least to the greatest.
    Whole(u64, (u64, u64), Box<dyn FnMut(u64) + 'a>),
    /// Two times, of at least so many milliseconds.
    Range(&'a mut SpanRange, f64),
    /// The second seed is the placeholder. Only a field that has one may stay empty.
    Seed(&'a mut Option<u64>, Option<u64>),
    /// A text with the least and the greatest number of characters.
    Text(&'a mut String, (usize, usize)),
    Switch(&'a mut bool),
    /// The position of the chosen option, and the options.
    Choice(usize, Vec<String>, Box<dyn FnMut(usize) + 'a>),
}

impl<'a> FormValue<'a> {
    pub(crate) fn number(number: &'a mut f64, limits: NumberLimits) -> Self {
        Self::Number(*number, limits, Box::new(|typed| *number = typed))
    }

    /// A number from 1 to `most`.
    pub(crate) fn count(count: &'a mut u32, most: u32) -> Self {
        let shown = u64::from(*count);
        Self::Whole(
            shown,
            (1, most.into()),
            Box::new(|typed| *count = typed as u32),
        )
    }

    pub(crate) fn millis(span: &'a mut Span, least: f64) -> Self {
        Self::Number(
            millis(*span),
            (least, MILLIS_MAX, "ms"),
            Box::new(|typed| *span = span_of_millis(typed)),
        )
    }

    pub(crate) fn percent(share: &'a mut Probability) -> Self {
        let shown = percent(*share);
        let set = |typed| *share = Probability::new(typed / 100.0).unwrap_or(*share);
        Self::Number(shown, (0.0, 100.0, "%"), Box::new(set))
    }

    pub(crate) fn choice<T: Clone + PartialEq>(value: &'a mut T, options: &[(T, &str)]) -> Self {
        let chosen = options.iter().position(|(option, _)| option == value);
        let names = options.iter().map(|&(_, name)| name.to_owned()).collect();
        let values: Vec<T> = options.iter().map(|(option, _)| option.clone()).collect();
        let set = move |place: usize| *value = values[place].clone();
        Self::Choice(chosen.unwrap_or(0), names, Box::new(set))
    }
}

pub(crate) fn field<'a>(
    name: &'static str,
    label: &'static str,
    value: FormValue<'a>,
) -> FormField<'a> {
    FormField {
        name,
        label,
        hint: None,
        value,
    }
}

impl FormField<'_> {
    pub(crate) const fn name(&self) -> &'static str {
        self.name
    }

    /// Adds a tooltip.
    pub(crate) const fn hint(mut self, hint: &'static str) -> Self {
        self.hint = Some(hint);
        self
    }

    fn row(&self, texts: FormTexts) -> Html {
        let (tag, unit) = match self.value {
            FormValue::Number(_, (_, _, unit), _) => ("label", unit),
            // A label can name only one input.
            FormValue::Range(..) => ("div", "ms"),
            FormValue::Whole(..)
            | FormValue::Seed(..)
            | FormValue::Text(..)
            | FormValue::Switch(_)
            | FormValue::Choice(..) => ("label", ""),
        };

        html! {
            <@{tag} key={self.name} class="setting" title={self.hint}>
                <span>{ self.label }</span>
                <span class="control row">{ self.control(texts) }<small>{ unit }</small></span>
            </@>
        }
    }

    fn control(&self, texts: FormTexts) -> Html {
        let Self { name, label, .. } = *self;
        match &self.value {
            FormValue::Number(number, limits, _) => {
                number_input(name.into(), None, *number, *limits, "any")
            }
            FormValue::Whole(number, (least, most), _) => number_input(
                name.into(),
                None,
                *number as f64,
                (*least as f64, *most as f64, ""),
                "1",
            ),
            FormValue::Range(range, least) => {
                let limits = (*least, MILLIS_MAX, "ms");
                let from = Some(labelled(label, texts.from(), texts.lang()));
                let to = Some(labelled(label, texts.to(), texts.lang()));

                let low = number_input(name.into(), from, millis(range.low()), limits, "any");
                let high = number_input(upper(name), to, millis(range.high()), limits, "any");
                Html::from_iter([low, "–".into(), high])
            }
            // A number field cannot hold all digits of a seed.
            FormValue::Seed(seed, usual) => html! {
                <input type="text" inputmode="numeric" {name} placeholder={usual.map(|seed| seed.to_string())}
                    ~defaultValue={seed.map(|seed| seed.to_string()).unwrap_or_default()} />
            },
            FormValue::Text(text, _) => html! {
                <input type="text" class="mono" {name} placeholder={label} spellcheck="false" autocapitalize="off"
                    ~defaultValue={text.as_str()} />
            },
            FormValue::Switch(is_on) => checkbox(name, **is_on),
            FormValue::Choice(chosen, options, _) => {
                let options = options.iter().enumerate().map(|(place, text)| {
                    html! { <option value={place.to_string()} selected={place == *chosen}>{ text }</option> }
                });
                html! { <select {name}>{ for options }</select> }
            }
        }
    }
}

/// The name of the input for the upper end of a range.
fn upper(name: &str) -> String {
    format!("{name}-end")
}

fn number_input(
    name: String,
    label: Option<String>,
    number: f64,
    (least, most, _): NumberLimits,
    step: &'static str,
) -> Html {
    let [number, min, max] = [number, least, most].map(|number| Decimal(number).to_string());
    html! {
        <input type="number" inputmode="decimal" required=true {name} aria-label={label} {min} {max} {step}
            ~defaultValue={number} />
    }
}

pub(crate) fn checkbox(name: &'static str, is_on: bool) -> Html {
    html! { <input type="checkbox" {name} ~defaultChecked={is_on} /> }
}

/// A field shows its value until the user changes it, and again after the form is reset.
pub(crate) fn rows(fields: &[FormField], lang: Lang) -> Html {
    fields
        .iter()
        .map(|field| field.row(FormTexts::new(lang)))
        .collect()
}

#[wasm_bindgen]
extern "C" {
    /// The only way to insert a character at the caret of a number field.
    #[wasm_bindgen(js_namespace = document, js_name = execCommand)]
    fn exec_command(command: &str, shows_ui: bool, text: &str);
}

/// Renders a form around its rows and buttons. `on_event` hears of each changed field and of the submission.
pub(crate) fn form(
    class: &'static str,
    on_event: Callback<FilledForm>,
    content: Html,
    lang: Lang,
) -> Html {
    let onchange = on_event.reform(move |event: Event| FilledForm::around(&event, lang));
    let onsubmit = on_event.reform(move |event: SubmitEvent| {
        event.prevent_default();
        FilledForm::around(&event, lang).submitted()
    });
    let oninput = |event: InputEvent| {
        event
            .target_unchecked_into::<HtmlInputElement>()
            .set_custom_validity("");
    };

    // An English browser drops a decimal comma, and would read 0,5 as 5.
    let onkeydown = |event: KeyboardEvent| {
        let target: Element = event.target_unchecked_into();
        if event.key() == "," && target.matches("[type=number]") == Ok(true) {
            event.prevent_default();
            exec_command("insertText", false, ".");
        }
    };

    // The browser's own messages would be in its language, not the page's.
    html! { <form {class} novalidate=true autocomplete="off" {onchange} {onsubmit} {oninput} {onkeydown}>{ content }</form> }
}
