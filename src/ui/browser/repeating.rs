//! The worker, which repeats a scenario with many seeds while the page stays responsive.

use flotilla_search::experiment::{Experiment, OriginalRun};
use flotilla_simulator::scenario::{self, Scenario};
use js_sys::Date;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent};

pub(crate) const SEEDS: u64 = 200;
/// The time between two reports to the page.
const TOLD_MILLIS: f64 = 200.0;

/// Reports that the worker is ready, then repeats each scenario that the page sends.
pub(crate) fn serve() {
    let scope: DedicatedWorkerGlobalScope = js_sys::global().unchecked_into();
    let on_message = Closure::<dyn FnMut(_)>::new({
        let scope = scope.clone();
        move |event: MessageEvent| {
            let text = event.data().as_string().unwrap_or_default();
            if let Ok(scenario) = scenario::parse(&text) {
                repeat(&scenario, &scope);
            }
        }
    });
    scope.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
    on_message.forget();
    post_message(&scope, "");
}

fn repeat(scenario: &Scenario, scope: &DedicatedWorkerGlobalScope) {
    let original = OriginalRun::of(scenario);
    let mut experiment = Experiment::new(scenario);
    let mut told = Date::now();
    for seed in 1..=SEEDS {
        experiment.repeat(&original, seed);
        if seed == SEEDS || Date::now() - told > TOLD_MILLIS {
            told = Date::now();
            // Serialising numbers and lists cannot fail.
            post_message(
                scope,
                &serde_json::to_string(&experiment).unwrap_or_default(),
            );
        }
    }
}

fn post_message(scope: &DedicatedWorkerGlobalScope, text: &str) {
    // Posting fails only for values that cannot be copied.
    let _ = scope.post_message(&text.into());
}
