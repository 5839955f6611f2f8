//! The form for loss, duplication and latency on all links.

use yew::prelude::*;

use super::menu_text::MenuText;
use super::text::StageText;
use crate::raft::Span;
use crate::scenario::Verb;
use crate::sim::{NetworkChange, NetworkConfig, Probability, SpanRange};
use crate::ui::session::act::Act;
use crate::ui::widgets::dialog::Dialog;
use crate::ui::widgets::form::{check_row, number_row};
use crate::ui::widgets::number::{millis, percent, span_of_millis};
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
    let on_reorder = on_act.reform(|reorder| {
        Act::Do(Verb::Network(NetworkChange {
            reorder: Some(reorder),
            ..NetworkChange::default()
        }))
    });
    let from = delay(network, on_act, |low, high| (low, high.max(low)), true);
    let to = delay(network, on_act, |low, high| (low.min(high), high), false);
    html! {
        <Dialog title={StageText::Conditions.get(lang)} class="form-dialog" {on_close}>
            <p class="hint">{ MenuText::ConditionsHint.get(lang) }</p>
            <div class="stage-form">
                { number_row(MenuText::Loss.get(lang), "%", (percent(loss), 100.0), change(lose)) }
                { number_row(MenuText::Duplication.get(lang), "%", (percent(duplicate), 100.0), change(double)) }
                { number_row(MenuText::LatencyFrom.get(lang), "ms", (millis(latency.low()), LATENCY_MS_MAX), from) }
                { number_row(MenuText::LatencyTo.get(lang), "ms", (millis(latency.high()), LATENCY_MS_MAX), to) }
                <div title={MenuText::ReorderHint.get(lang)}>{ check_row(MenuText::Reorder.get(lang), reorder, &on_reorder) }</div>
            </div>
        </Dialog>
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
