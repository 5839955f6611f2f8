//! A field for a number, and conversions to the units that users type.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::text::Decimal;
use crate::raft::Span;
use crate::sim::Probability;

pub fn millis(span: Span) -> f64 {
    span.as_micros() as f64 / 1e3
}

/// Rounds to the microsecond.
pub fn span_of_millis(millis: f64) -> Span {
    Span((millis * 1e3).round() as u64)
}

/// Rounds to a hundredth of a percent.
pub fn percent(probability: Probability) -> f64 {
    (probability.as_f64() * 1e4).round() / 1e2
}

#[derive(Properties, PartialEq)]
pub struct NumberFieldProps {
    /// The accessible name, if no visible label gives one.
    #[prop_or_default]
    pub label: Option<&'static str>,
    pub value: f64,
    pub most: f64,
    pub on_change: Callback<f64>,
}

/// A field for a number from 0 to `most`.
#[function_component]
pub fn NumberField(props: &NumberFieldProps) -> Html {
    let NumberFieldProps { value, most, .. } = *props;
    // The text being typed must survive a render.
    let typed = use_state_eq(|| None::<String>);
    let oninput = {
        let typed = typed.clone();
        Callback::from(move |event: InputEvent| {
            let input: HtmlInputElement = event.target_unchecked_into();
            typed.set(Some(input.value()));
        })
    };
    let onchange = {
        let (typed, on_change) = (typed.clone(), props.on_change.clone());
        Callback::from(move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            // Ignore a text that is no number, and clamp a number that is out of range.
            let number = Some(input.value_as_number()).filter(|number| number.is_finite());
            let then = number.map_or(value, |number| number.max(0.0).min(most));
            input.set_value(&Decimal(then).to_string());
            typed.set(None);
            if then != value {
                on_change.emit(then);
            }
        })
    };
    // The browser sends no `change` if the user retypes the old value.
    let onblur = {
        let typed = typed.clone();
        move |_: FocusEvent| typed.set(None)
    };
    let shown = (*typed)
        .clone()
        .unwrap_or_else(|| Decimal(value).to_string());
    html! {
        <input type="number" min="0" max={Decimal(most).to_string()} step="any" inputmode="decimal"
            aria-label={props.label} value={shown} {oninput} {onchange} {onblur} />
    }
}
