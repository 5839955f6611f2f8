//! Forms. A form is a list of fields, and each field borrows its value. [`rows`] renders the list, and
//! [`FilledForm::read`] writes the typed values back. Meanwhile the browser holds the text, and shows our
//! message at a wrong field.

mod editing;
mod filled;
mod number_field;

pub(crate) use editing::{
    confirm_or_cancel, keep_selection, select_on_first_click, select_on_focus,
};
pub(crate) use filled::FilledForm;
use flotilla_app::typed_number::{NumberLimits, NumberUnit};
use flotilla_raft::Span;
use flotilla_simulator::sim::{Probability, SpanRange};
use flotilla_text::i18n::{catalogue, labelled, with_decimal_sign};
use number_field::on_key;
pub(crate) use number_field::read_field;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::number::{millis, percent, span_of_millis};
use super::text::{Decimal, Lang};

catalogue! {
    FormTexts {
        characters(least: usize, most: usize): "Type {least} to {most} characters.";
        order: "The maximum must be at least the minimum.";
        from: "from" as "range";
        to: "to";
    }
}

/// The longest time that a field takes.
const MILLIS_MAX: f64 = 60_000.0;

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
            (least, MILLIS_MAX, NumberUnit::Millis),
            Box::new(|typed| *span = span_of_millis(typed)),
        )
    }

    pub(crate) fn percent(share: &'a mut Probability) -> Self {
        let shown = percent(*share);
        let set = |typed| *share = Probability::new(typed / 100.0).unwrap_or(*share);
        Self::Number(shown, (0.0, 100.0, NumberUnit::Percent), Box::new(set))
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
            FormValue::Number(_, (_, _, unit), _) => ("label", unit.sign()),
            // A label can name only one input.
            FormValue::Range(..) => ("div", NumberUnit::Millis.sign()),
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
        let lang = texts.lang();
        match &self.value {
            FormValue::Number(number, ..) => number_input(name.into(), None, *number, lang),
            FormValue::Whole(number, ..) => number_input(name.into(), None, *number as f64, lang),
            FormValue::Range(range, _) => {
                let from = Some(labelled(label, texts.from(), lang));
                let to = Some(labelled(label, texts.to(), lang));

                let low = number_input(name.into(), from, millis(range.low()), lang);
                let high = number_input(upper(name), to, millis(range.high()), lang);
                Html::from_iter([low, "–".into(), high])
            }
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

fn number_input(name: String, label: Option<String>, number: f64, lang: Lang) -> Html {
    html! {
        <input type="text" inputmode="decimal" spellcheck="false" {name} aria-label={label}
            ~defaultValue={with_decimal_sign(Decimal(number), lang)} />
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

    // The browser's own messages would be in its language, not the page's.
    html! {
        <form {class} novalidate=true autocomplete="off" {onchange} {onsubmit} {oninput}
            onfocusin={select_on_focus} onmousedown={select_on_first_click} onkeydown={move |event| on_key(event, lang)}>{ content }</form>
    }
}
