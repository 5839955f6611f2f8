//! Repeats the scenario with many seeds in a worker, and shows the results in a table.

use std::rc::Rc;

use gloo_events::EventListener;
use js_sys::Array;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, Worker, WorkerOptions, WorkerType};
use yew::prelude::*;

use super::texts::RepeatTexts;
use crate::catalogue::Lang;
use crate::experiment::{Distribution, Experiment, QUANTITIES, Quantity, Unit, for_any_seed};
use crate::raft::Span;
use crate::scenario::{Scenario, write};
use crate::ui::repeating::SEEDS;
use crate::ui::session::Session;
use crate::ui::session::act::{Act, use_act};
use crate::ui::widgets::dialog::Dialog;
use crate::ui::widgets::dom;
use crate::ui::widgets::fetch;
use crate::ui::widgets::text::{Decimal, use_lang};

/// In thousandths.
const QUANTILES: [u64; 3] = [500, 900, 990];
/// The size of a plot in pixels.
const PLOT: (f64, f64) = (120.0, 24.0);

#[derive(Properties, PartialEq)]
pub(super) struct RepeatProps {
    pub(super) session: Session,
    pub(super) on_close: Callback<()>,
}

/// Dropping this ends the worker.
struct Repeating {
    worker: Worker,
    _listeners: [EventListener; 2],
}

impl Drop for Repeating {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

/// The addresses of the page's own program and of its module, which `scripts/start.js` reads as well.
fn program() -> Option<JsValue> {
    let document = dom::document()?;
    let address = |link: &str| document.query_selector(link).ok()??.get_attribute("href");
    let files = ["link[rel=modulepreload]", "link[as=fetch]"].map(address);
    let files: Option<Vec<_>> = files
        .into_iter()
        .map(|file| file.map(JsValue::from))
        .collect();
    Some(files?.into_iter().collect::<Array>().into())
}

impl Repeating {
    /// Starts the worker, and calls `on_told` now and then with the results so far, and `on_failed` if it cannot start.
    fn begin(
        scenario: &Scenario,
        on_told: impl Fn(Experiment) + 'static,
        on_failed: impl Fn() + 'static,
    ) -> Option<Self> {
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        let worker = Worker::new_with_options(&fetch::versioned("repeat.js"), &options).ok()?;
        let text = write(scenario);
        let on_message = EventListener::new(&worker, "message", {
            let worker = worker.clone();
            move |event| match { event.unchecked_ref::<MessageEvent>().data() }
                .as_string()
                .as_deref()
            {
                // An empty message means that the worker is ready.
                Some("") => drop(worker.post_message(&text.as_str().into())),
                Some(told) => {
                    if let Ok(experiment) = serde_json::from_str(told) {
                        on_told(experiment);
                    }
                }
                None => {}
            }
        });
        let on_error = EventListener::new(&worker, "error", move |_| on_failed());
        worker.post_message(&program()?).ok()?;
        Some(Self {
            worker,
            _listeners: [on_message, on_error],
        })
    }
}

#[component]
pub(super) fn Repeat(props: &RepeatProps) -> Html {
    let on_act = use_act();
    let lang = use_lang();
    let texts = RepeatTexts::new(lang);
    let experiment = use_state(|| None::<Experiment>);
    let has_failed = use_state_eq(|| false);
    let scenario = use_memo((), |()| for_any_seed(&props.session.script()));
    use_effect_with((), {
        let (scenario, told) = (scenario.clone(), experiment.setter());
        let failed = has_failed.setter();
        move |()| {
            let on_failed = failed.clone();
            let repeating = Repeating::begin(
                &scenario,
                move |experiment| told.set(Some(experiment)),
                move || on_failed.set(true),
            );
            failed.set(repeating.is_none());
            move || drop(repeating)
        }
    });
    let runs = experiment.as_ref().map_or(0, |experiment| experiment.runs);
    let on_seed = {
        let (on_act, on_close) = (on_act.clone(), props.on_close.clone());
        Callback::from(move |seed: u64| {
            on_close.emit(());
            on_act.emit(Act::Open(Rc::new(Scenario {
                seed,
                // Show the run instead of the lesson's card.
                lesson: None,
                ..(*scenario).clone()
            })));
        })
    };
    html! {
        <Dialog title={texts.title()} class="medium" on_close={&props.on_close}>
            <p class="hint">{ texts.hint() }</p>
            if *has_failed {
                <p role="alert">{ texts.failed() }</p>
            } else {
                <progress max={SEEDS.to_string()} value={runs.to_string()} aria-label={texts.runs()} />
            }
            if let Some(experiment) = &*experiment {
                <table class="repeat">
                    <tr><th />{ for ["p50", "p90", "p99", texts.most()].map(|name| html! { <th>{ name }</th> }) }<th /></tr>
                    { for names(&props.session.script(), lang).zip(&experiment.measured).map(|((name, unit), values)| {
                        row(name, unit, values, &on_seed, lang)
                    }) }
                </table>
            }
        </Dialog>
    }
}

/// The name and the unit of each distribution in [`Experiment::measured`].
fn names(scenario: &Scenario, lang: Lang) -> impl Iterator<Item = (String, Unit)> {
    let quantities = Quantity::ALL.into_iter().zip(QUANTITIES);
    let quantities =
        quantities.map(move |(quantity, (_, unit, _))| (quantity.get(lang).to_owned(), unit));
    let stretches = scenario.measures.iter();
    quantities.chain(stretches.map(|stretch| (stretch.name.clone(), Unit::Time)))
}

fn row(
    name: String,
    unit: Unit,
    values: &Distribution,
    on_seed: &Callback<u64>,
    lang: Lang,
) -> Html {
    let texts = RepeatTexts::new(lang);
    let said = |value: u64| match unit {
        Unit::Time => Span(value).to_string(),
        Unit::Count => value.to_string(),
        Unit::Share => Decimal(value as f64 / 100.0).to_string(),
    };
    let cell = |thousandths| {
        values
            .quantile(thousandths)
            .map_or_else(|| "–".to_owned(), said)
    };
    let most = values.largest();
    html! {
        <tr>
            <th scope="row">{ name }</th>
            { for QUANTILES.map(|thousandths| html! { <td>{ cell(thousandths) }</td> }) }
            <td>
                if let Some((value, seed)) = most {
                    <button type="button" class="quiet" title={texts.watch(seed)}
                        onclick={on_seed.reform(move |_: MouseEvent| seed)}>{ said(value) }</button>
                } else {
                    { "–" }
                }
            </td>
            <td>{ plot(values, most.map_or(0, |(value, _)| value)) }</td>
        </tr>
    }
}

/// Plots the cumulative distribution.
fn plot(values: &Distribution, most: u64) -> Html {
    if most == 0 {
        return Html::default();
    }
    let (width, height) = PLOT;
    let point = |(value, share, _): (u64, f64, u64)| {
        let (x, y) = (value as f64 / most as f64 * width, (1.0 - share) * height);
        format!("{},{} ", Decimal(x), Decimal(y))
    };
    let points: String = values.curve().map(point).collect();
    html! {
        <svg width={width.to_string()} height={(height + 2.0).to_string()} viewBox={format!("0 -1 {width} {}", height + 2.0)}
            aria-hidden="true">
            <polyline {points} fill="none" stroke="currentColor" stroke-width="1.5" />
        </svg>
    }
}
