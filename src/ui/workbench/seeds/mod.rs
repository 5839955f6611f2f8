//! The tab that repeats the scenario with many seeds in a worker.

mod table;
pub(crate) mod texts;

use std::cell::{OnceCell, RefCell};
use std::rc::Rc;

use flotilla_app::by_address::ByAddress;
use flotilla_app::session::act::Act;
use flotilla_search::experiment::{Experiment, OriginalRun};
use flotilla_simulator::scenario::{Scenario, parse, write};
use gloo_events::EventListener;
use js_sys::Array;
use table::table;
use texts::SeedsTexts;
use wasm_bindgen::JsCast;
use web_sys::{MessageEvent, Worker, WorkerOptions, WorkerType};
use yew::prelude::*;

use super::context::RunContext;
use crate::ui::browser::repeating::SEEDS;
use crate::ui::widgets::button::button;
use crate::ui::widgets::hooks::use_act;
use crate::ui::widgets::text::use_lang;
use crate::ui::widgets::{dom, fetch};

struct Repetition {
    /// The script of the user's run.
    original: Scenario,
    /// The runs of the table that the user has opened.
    watched: RefCell<Vec<Rc<Scenario>>>,
    /// The results of all seeds outlive the tab.
    finished: OnceCell<Experiment>,
}

impl Repetition {
    /// `true` for the user's run, and for a run of the table.
    fn is_about(&self, script: &Scenario) -> bool {
        let is_same = |own: &Scenario| own.config == script.config && own.steps == script.steps;
        is_same(&self.original) || self.watched.borrow().iter().any(|own| is_same(own))
    }

    /// The run of the table with this seed. It begins from the same text as the worker, so that the runs are equal.
    fn watch(&self, seed: u64) -> Option<Rc<Scenario>> {
        let original = parse(&write(&self.original)).ok()?;
        let scenario = Rc::new(OriginalRun::of(&original).with_seed(seed).scenario);
        self.watched.borrow_mut().push(scenario.clone());
        Some(scenario)
    }
}

#[derive(Clone)]
pub(crate) struct SeedsPart {
    context: Rc<RunContext>,
    /// The content of the section *200 seeds*.
    repetition: UseStateHandle<Option<Rc<Repetition>>>,
}

#[hook]
pub(super) fn use_seeds(context: &Rc<RunContext>) -> SeedsPart {
    SeedsPart {
        context: context.clone(),
        repetition: use_state(|| None),
    }
}

impl SeedsPart {
    /// The table keeps its scenario while the user watches single runs of it.
    pub(super) fn section(&self) -> Html {
        let texts = SeedsTexts::new(self.context.lang);
        let session = self.context.session.clone();
        let repetition = self.repetition.setter();
        let repeat = Callback::from(move |_| {
            repetition.set(Some(Rc::new(Repetition {
                original: session.script(),
                watched: RefCell::default(),
                finished: OnceCell::new(),
            })));
        });
        html! {
            <div class="seeds column-fills">
                if let Some(of) = &*self.repetition {
                    if !of.is_about(&self.context.session.script()) { <p role="status"><span class="warning">{ texts.is_earlier() }</span></p> }
                    <SeedsTable of={ByAddress::new(of)} />
                }
                { button("", if self.repetition.is_some() { texts.again() } else { texts.repeat() }, repeat) }
                <p class="hint">{ texts.hint() }</p>
            </div>
        }
    }
}

/// Dropping this ends the worker.
struct SeedsWorker {
    worker: Worker,
    _listeners: [EventListener; 2],
}

impl Drop for SeedsWorker {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

/// The results so far, or `Err` if the worker cannot start.
type SeedsResults = Result<Option<Experiment>, ()>;

impl SeedsWorker {
    fn start(of: ByAddress<Repetition>, results: UseStateSetter<SeedsResults>) -> Option<Self> {
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        let worker =
            Worker::new_with_options(&fetch::versioned("repeat-worker.js"), &options).ok()?;

        let text = write(&of.original);
        let port = worker.clone();
        let failed = results.clone();
        let on_message = EventListener::new(&worker, "message", move |event| {
            let message = event.unchecked_ref::<MessageEvent>().data().as_string();
            let message = message.unwrap_or_default();
            // An empty message means that the worker is ready.
            if message.is_empty() {
                let _ = port.post_message(&text.as_str().into());
                return;
            }

            let Ok(experiment) = serde_json::from_str::<Experiment>(&message) else {
                return results.set(Err(()));
            };
            if experiment.runs == SEEDS {
                of.finished.get_or_init(|| experiment.clone());
            }
            results.set(Ok(Some(experiment)));
        });
        let on_error = EventListener::new(&worker, "error", move |_| failed.set(Err(())));

        // The worker gets the program as the page has unpacked and compiled it.
        let program = Array::of2(&script_address()?.into(), &wasm_bindgen::module());
        worker.post_message(&program).ok()?;
        Some(Self {
            worker,
            _listeners: [on_message, on_error],
        })
    }
}

/// The script that starts the program. `src/js/start.js` reads the same link.
fn script_address() -> Option<String> {
    let link = dom::document()?
        .query_selector("link[rel=modulepreload]")
        .ok()??;
    link.get_attribute("href")
}

#[derive(Properties, PartialEq)]
struct SeedsTableProps {
    of: ByAddress<Repetition>,
}

#[component]
fn SeedsTable(SeedsTableProps { of }: &SeedsTableProps) -> Html {
    let texts = SeedsTexts::new(use_lang());
    let results = use_state(|| Ok(None));
    use_effect_with(of.clone(), {
        let results = results.setter();
        move |of| {
            let must_run = of.finished.get().is_none();
            let worker = must_run.then(|| SeedsWorker::start(of.clone(), results.clone()));
            results.set(match worker {
                Some(None) => Err(()),
                _ => Ok(of.finished.get().cloned()),
            });
            move || drop(worker)
        }
    });

    let on_act = use_act();
    let on_seed = Callback::from({
        let of = of.clone();
        move |seed| {
            if let Some(scenario) = of.watch(seed) {
                on_act.emit(Act::Open(scenario));
            }
        }
    });

    let Ok(experiment) = &*results else {
        return html! { <p role="alert">{ texts.failed() }</p> };
    };
    let runs = experiment.as_ref().map_or(0, |experiment| experiment.runs);

    html! {
        <>
            <progress max={SEEDS.to_string()} value={runs.to_string()} aria-label={texts.runs()} />
            if let Some(experiment) = experiment { { table(&of.original, experiment, &on_seed, texts) } }
        </>
    }
}
