//! The form for loss, duplication and latency on all links.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::menu_text::MenuText;
use super::text::StageText;
use crate::raft::Span;
use crate::scenario::Verb;
use crate::sim::{NetworkChange, NetworkConfig, Probability, SpanRange};
use crate::ui::session::act::Act;
use crate::ui::widgets::dialog::Dialog;
use crate::ui::widgets::number::{NumberField, millis, percent, span_of_millis};
use crate::ui::widgets::text::Lang;

/// The longest latency that can be set.
const LATENCY_MS_MAX: f64 = 10_000.0;

/// Every change takes effect at once.
pub fn conditions(
    network: NetworkConfig,
    on_act: &Callback<Act>,
    on_close: Callback<()>,
    lang: Lang,
) -> Html {
    let NetworkConfig {
        latency,
        loss,
        duplicate,
        reorder,
    } = network;
    let change = |make: fn(f64) -> NetworkChange| {
        let act = on_act.clone();
        Callback::from(move |value| act.emit(Act::Do(Verb::Network(make(value)))))
    };
    let on_reorder = on_act.reform(|event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        Act::Do(Verb::Network(NetworkChange {
            reorder: Some(input.checked()),
            ..NetworkChange::default()
        }))
    });
    let from = delay(network, on_act, |low, high| (low, high.max(low)), true);
    let to = delay(network, on_act, |low, high| (low.min(high), high), false);
    html! {
        <Dialog title={StageText::Conditions.get(lang)} class="form-dialog" {on_close}>
            <p class="hint">{ MenuText::ConditionsHint.get(lang) }</p>
            <div class="stage-form">
                { field(MenuText::Loss, "%", (percent(loss), 100.0), change(lose), lang) }
                { field(MenuText::Duplication, "%", (percent(duplicate), 100.0), change(double), lang) }
                { field(MenuText::LatencyFrom, "ms", (millis(latency.low()), LATENCY_MS_MAX), from, lang) }
                { field(MenuText::LatencyTo, "ms", (millis(latency.high()), LATENCY_MS_MAX), to, lang) }
                <label title={MenuText::ReorderHint.get(lang)}>
                    <span>{ MenuText::Reorder.get(lang) }</span>
                    <input type="checkbox" checked={reorder} onchange={on_reorder} />
                </label>
            </div>
        </Dialog>
    }
}

fn field(
    label: MenuText,
    unit: &'static str,
    (value, most): (f64, f64),
    on_change: Callback<f64>,
    lang: Lang,
) -> Html {
    html! {
        <label>
            <span>{ label.get(lang) }</span>
            <span><NumberField {value} {most} {on_change} />{ " " }{ unit }</span>
        </label>
    }
}

fn lose(percent: f64) -> NetworkChange {
    NetworkChange {
        loss: Probability::new(percent / 100.0),
        ..NetworkChange::default()
    }
}

fn double(percent: f64) -> NetworkChange {
    NetworkChange {
        duplicate: Probability::new(percent / 100.0),
        ..NetworkChange::default()
    }
}

/// Changes one end of the latency. `keep` moves the other end so that the range stays valid.
fn delay(
    network: NetworkConfig,
    on_act: &Callback<Act>,
    keep: fn(Span, Span) -> (Span, Span),
    is_low: bool,
) -> Callback<f64> {
    let (act, now) = (on_act.clone(), network.latency);
    Callback::from(move |millis: f64| {
        let span = span_of_millis(millis);
        let (low, high) = if is_low {
            keep(span, now.high())
        } else {
            keep(now.low(), span)
        };
        act.emit(Act::Do(Verb::Network(NetworkChange {
            latency: SpanRange::new(low, high),
            ..NetworkChange::default()
        })));
    })
}
