//! A student's notes on the experiments, beside the run of a moment that they kept.

use std::rc::Rc;

use flotilla_app::Msg;
use flotilla_app::grading::GradingMsg;
use flotilla_explain::wording::Rounded;
use yew::prelude::*;

use super::answers::checked_answer;
use super::texts::GradingTexts;
use super::verdict::verdict_note;
use crate::ui::browser::AppHandle;
use crate::ui::places::learn::{ExperimentTexts, beside_lab, step_list};
use crate::ui::workbench::Workbench;

pub(in crate::ui::places) fn notes_beside_run(bench: &Rc<Workbench>) -> Html {
    let app = &bench.app;
    let lang = bench.lang;
    let texts = ExperimentTexts::new(lang);

    let state = app.state();
    let watched = &state.grading().watched;
    let Some(verdict) = &watched.verdict else {
        return Html::default();
    };
    let experiments = &verdict.assignment.experiments;
    let shown = watched.experiment;
    let (Some(item), Some(notes)) = (experiments.get(shown), verdict.work.notes.get(shown)) else {
        return Html::default();
    };

    let items = experiments.iter().enumerate().map(|(place, other)| {
        let name = GradingTexts::new(lang).item(other.place + 1);
        notes_button(app, name, place == shown, place, 0)
    });
    let moments = notes.moments.iter().enumerate().map(|(place, moment)| {
        let name = texts.moment(place + 1, &moment.at().rounded_in(lang));
        notes_button(app, name, watched.moment == Some(place), shown, place)
    });

    let model_answer = item.model_answer(lang);
    let column = html! {
        <aside class="notebook" aria-label={texts.title()}>
            { verdict_note(app) }
            <div class="stack">
                <div class="row-dense">{ for items }</div>
                <strong>{ item.ask(lang) }</strong>
                { checked_answer(item, notes, GradingTexts::new(lang)) }
                <div class="row-dense">{ for moments }if notes.moments.is_empty() { { texts.kept(0) } }</div>
                if watched.moment.is_none() { <p class="hint">{ texts.other_run() }</p> }
                if !model_answer.is_empty() { <details><summary>{ texts.model_answer() }</summary><p>{ model_answer }</p></details> }
                <details><summary>{ texts.steps() }</summary>{ for item.steps(lang).as_deref().map(step_list) }</details>
            </div>
        </aside>
    };
    beside_lab(bench, column)
}

/// Opens the notes on an experiment at one of its kept moments.
fn notes_button(
    app: &AppHandle,
    name: String,
    is_shown: bool,
    experiment: usize,
    moment: usize,
) -> Html {
    let onclick = app.on(move |_| Msg::Grading(GradingMsg::ReadNotes { experiment, moment }));
    html! { <button type="button" aria-pressed={is_shown.to_string()} {onclick}>{ name }</button> }
}
