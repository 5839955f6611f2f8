//! The history of the clients. Each operation is a bar from its
//! call to its reply. A verdict says whether the history is linearizable.

mod arrow;
mod bar;
mod intervals;
mod paint;
pub(crate) mod texts;

use std::rc::Rc;

use flotilla_app::diagram::history::command_with_result;
use flotilla_app::diagram::order::HistoryEvidence;
use flotilla_app::session::act::Act;
use flotilla_app::session::selection::Selection;
use flotilla_app::session::view::MomentKey;
use flotilla_explain::Run;
use flotilla_explain::wording::{Rounded, why_impossible};
use flotilla_simulator::check::{Linearizability, NotLinearizable};
use flotilla_simulator::sim::kv::Response;
use flotilla_simulator::sim::{Outcome, World};
use flotilla_text::i18n::paragraph;
use intervals::Intervals;
pub(crate) use paint::{draw_in_figure, draw_instants};
use texts::HistoryTexts;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::chart::{ChartHandle, ChartInputs, ChartItem, Framing, use_chart};
use crate::ui::widgets::axis::sign_button;
use crate::ui::widgets::panel::panel;
use crate::ui::widgets::text::use_lang;

/// The id of the list of suggested keys, and its greatest length.
const KEYS: &str = "history-keys";
const KEYS_MAX: usize = 100;

#[derive(Properties, PartialEq)]
pub(crate) struct HistoryProps {
    pub(crate) inputs: ChartInputs,
    /// Renders the verdict again at each new moment.
    pub(crate) still: MomentKey,
}

#[component]
pub(crate) fn History(props: &HistoryProps) -> Html {
    let texts = HistoryTexts::new(use_lang());
    let intervals = use_mut_ref(Intervals::default);
    let key = use_state_eq(|| Rc::<str>::from(""));
    let session = &props.inputs.session;
    let progress = session.timeline(|timeline| timeline.run().world().tally());
    let evidence = use_memo((session.run_id(), props.still.0, progress), |_| {
        session.timeline(|timeline| HistoryEvidence::of(timeline.run()))
    });
    intervals.borrow_mut().show(&key, &evidence);
    let chart = use_chart(intervals, &props.inputs, Framing::Whole);

    let inputs = props.inputs.clone();
    let controls = Rc::new(HistoryControls {
        chart,
        key,
        evidence,
        inputs,
    });
    let content = props.inputs.session.timeline(|timeline| {
        let run = timeline.run();
        let world = run.world();
        let is_empty = world.operations().is_empty();
        let field = controls.key_field(world, texts);
        html! {
            <div class="history column-fills">
                if is_empty {
                    <p class="empty">{ texts.nothing() }</p>
                } else {
                    { controls.verdict(run, texts) }
                }
                // Always render this, so that its size is known as soon as it appears.
                <div class="chart column-fills" hidden={is_empty}>
                    { controls.chart.html("history-caption", texts.intervals(), field) }
                </div>
            </div>
        }
    });
    panel("panel-history", texts.title(), Html::default(), content)
}

struct HistoryControls {
    chart: Rc<ChartHandle>,
    /// Only operations on this key are shown; empty shows all.
    key: UseStateHandle<Rc<str>>,
    evidence: Rc<HistoryEvidence>,
    inputs: ChartInputs,
}

impl HistoryControls {
    /// Renders the verdict on linearizability, with buttons that lead to the offending operations.
    fn verdict(self: &Rc<Self>, run: &Run, texts: HistoryTexts) -> Html {
        let verdict = verdict_text(run, &self.evidence, self.chart.is_true_time(), texts);
        let stale = run.monitor().stale_reads().size();
        // The verdict may tell of the only stale read.
        let told = usize::from(matches!(
            *self.evidence,
            HistoryEvidence::MissedWrite { .. }
        ));
        let stale = (stale > told).then(|| texts.stale_count(stale));

        let go_to_misfit = misfit(run).map(|misfit| {
            let controls = self.clone();
            let NotLinearizable {
                operation, event, ..
            } = *misfit;
            move |_| {
                controls.select(operation);
                controls.chart.go(Act::SeekEvent(event));
            }
        });

        let holds = *run.monitor().linearizability() == Linearizability::Holds;
        html! {
            <div class={classes!("history-verdict", misfit(run).map(|_| "broken-history"), holds.then_some("good"))}>
                <p role="status">
                    <span data-term="linearizable">{ verdict }</span>{ " " }{ stale.clone() }
                    for sentence in self.evidence.explanations(run.world(), texts.lang()) { <span class="precedence">{ sentence }</span> }
                </p>
                if stale.is_some() {
                    <span class="stale-steps row" role="group" aria-label={texts.stale_reads()}>
                        <span aria-hidden="true">{ texts.stale_reads() }</span>
                        { sign_button(texts.stale_before(), "‹", self.on_step_stale(true)) }
                        { sign_button(texts.stale_after(), "›", self.on_step_stale(false)) }
                    </span>
                }
                if let Some(onclick) = go_to_misfit {
                    <button type="button" {onclick}>{ texts.go_to_first() }</button>
                }
            </div>
        }
    }

    /// Suggests the keys of the server that has applied the most.
    fn key_field(&self, world: &World, texts: HistoryTexts) -> Html {
        let server = world
            .servers()
            .iter()
            .max_by_key(|server| server.last_applied());
        let keys = server
            .into_iter()
            .flat_map(|server| server.store().iter())
            .take(KEYS_MAX);

        let key = self.key.setter();
        let oninput = move |event: InputEvent| {
            let input: HtmlInputElement = event.target_unchecked_into();
            key.set(input.value().into());
        };

        html! {
            <label class="field">
                { texts.key() }
                <input type="text" list={KEYS} value={self.key.to_string()} placeholder={texts.any_key()} {oninput}
                    autocomplete="off" spellcheck="false" />
                <datalist id={KEYS}>{ for keys.map(|(key, _)| html! { <option value={key.to_string()} /> }) }</datalist>
            </label>
        }
    }

    fn on_step_stale(self: &Rc<Self>, back: bool) -> Callback<MouseEvent> {
        let controls = self.clone();
        Callback::from(move |_| controls.step_stale(back))
    }

    /// Selects the stale read before or after the cursor, wrapping around.
    fn step_stale(&self, back: bool) {
        let from = match self.chart.cursor() {
            Some(ChartItem::Operation(number)) => number,
            _ => 0,
        };
        let found = self.inputs.session.timeline(|timeline| {
            let all = timeline.run().monitor().stale_reads();
            let next = if back {
                all.iter()
                    .take_while(|&&number| number < from)
                    .last()
                    .or(all.last())
            } else {
                all.iter().find(|&&number| number > from).or(all.first())
            };
            next.copied()
        });
        if let Some(number) = found {
            self.select(number);
        }
    }

    /// Selects and reveals an operation. Clears the filter if that hides it.
    fn select(&self, number: u64) {
        let has_key = self.inputs.session.timeline(|timeline| {
            let record = timeline.run().world().operation(number);
            record.is_some_and(|record| **record.operation.key() == **self.key)
        });
        if !has_key {
            self.key.set("".into());
        }

        self.inputs
            .on_select
            .emit(Some(Selection::Operation(number)));
        self.chart.show(ChartItem::Operation(number));
    }
}

fn verdict_text(
    run: &Run,
    evidence: &HistoryEvidence,
    is_true_time: bool,
    texts: HistoryTexts,
) -> String {
    match run.monitor().linearizability() {
        Linearizability::Holds if is_true_time || evidence.order().is_empty() => {
            texts.holds().to_owned()
        }
        Linearizability::Holds => texts.ordered().to_owned(),
        Linearizability::Broken(misfit) => {
            let reason = missed_write(run.world(), evidence, texts)
                .unwrap_or_else(|| why_impossible(&misfit.detail, texts.lang()));
            let mut sentences = vec![texts.broken().to_owned(), reason];
            sentences
                .extend(is_true_time.then(|| texts.prefix(&misfit.at.rounded_in(texts.lang()))));
            paragraph(sentences, texts.lang())
        }
        Linearizability::Undecided { key, at } => {
            texts.undecided(&at.rounded_in(texts.lang()), key)
        }
    }
}

/// Returns the first operation that no order of the operations explains.
fn misfit(run: &Run) -> Option<&NotLinearizable> {
    match run.monitor().linearizability() {
        Linearizability::Broken(misfit) => Some(misfit),
        Linearizability::Holds | Linearizability::Undecided { .. } => None,
    }
}

/// The sentence for a stale read.
fn missed_write(world: &World, evidence: &HistoryEvidence, texts: HistoryTexts) -> Option<String> {
    let HistoryEvidence::MissedWrite { write, read } = *evidence else {
        return None;
    };
    let Outcome::Ok(Response::Value(found)) = &world.operation(read)?.outcome else {
        return None;
    };
    let command = command_with_result(world.operation(write)?, texts.lang());
    Some(texts.missed(&command, found.as_deref().unwrap_or("∅")))
}
