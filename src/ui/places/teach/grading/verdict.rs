//! The result of one submission, in a note beside its run.

use flotilla_app::Msg;
use flotilla_app::grading::{GradingMsg, HomeworkTask};
use flotilla_grading::Graded;
use yew::prelude::*;

use super::table::{name, problems};
use super::texts::GradingTexts;
use crate::ui::browser::AppHandle;
use crate::ui::places::learn::outcome;
use crate::ui::texts::RunTexts;
use crate::ui::widgets::button::button;
use crate::ui::widgets::hooks::{CLUSTER, focus};

/// The id of the link that leads back to the table.
pub(crate) const BACK: &str = "back-to-grades";

pub(crate) fn verdict_note(app: &AppHandle) -> Option<Html> {
    let state = app.state();
    let texts = GradingTexts::new(state.lang());
    let verdict = state.grading().watched.verdict.as_ref()?;
    let work = &verdict.work;
    let tasks = &verdict.assignment.tasks;
    let dismiss = app.on(|_| {
        focus(&[CLUSTER]);
        Msg::Grading(GradingMsg::DismissVerdict)
    });

    Some(html! {
        <div class={classes!("run-note", "row-lines", "apart", "verdict-note", state.session().is_playing().then_some("playing"))}>
            if verdict.row.is_some() {
                <div class="students row-dense">
                    { neighbour_button(app, texts.previous_student(), true) }
                    { neighbour_button(app, texts.next_student(), false) }
                </div>
            }
            <p aria-live="polite"><strong>
                if !work.has_results() {
                    { texts.not_graded(name(work)) }
                } else if tasks.is_empty() {
                    { name(work) }
                } else {
                    { texts.verdict(name(work), work.met(), tasks.len()) }
                }
            </strong></p>
            <ul>{ for work.graded.iter().enumerate().map(|(place, graded)| task_result(app, place, &tasks[place], graded, texts)) }</ul>
            { problems(work, texts.lang()) }
            if let Some(back) = state.way_back() {
                <a id={BACK} class="button primary" href={format!("#{back}")}>
                    { if state.grading().question.is_some() { texts.back_to_answers() } else { texts.back() } }
                </a>
            } else {
                <p class="hint">{ if verdict.is_by_own { texts.by_own() } else { texts.by_link() } }</p>
                if work.notes.is_empty() { { button("quiet", RunTexts::new(texts.lang()).dismiss(), dismiss) } }
            }
        </div>
    })
}

fn task_result(
    app: &AppHandle,
    place: usize,
    task: &HomeworkTask,
    graded: &Graded,
    texts: GradingTexts,
) -> Html {
    let onclick = app.on(move |_| Msg::Grading(GradingMsg::WatchTask(place)));
    html! {
        <li class="row-lines apart">
            if graded.answered.is_none() {
                <button type="button" class="link" title={texts.watch(&task.ask(texts.lang()))} {onclick}>{ texts.item(task.place + 1) }</button>
            } else {
                <span title={task.ask(texts.lang())}>{ texts.item(task.place + 1) }</span>
            }
            { outcome(graded, texts.lang()) }
        </li>
    }
}

/// Leads to the next student, or `back` to the previous one.
fn neighbour_button(app: &AppHandle, name: &'static str, back: bool) -> Html {
    let is_last = app.state().grading().neighbour(back).is_none();
    let onclick = app.on(move |_| Msg::Grading(GradingMsg::WatchNeighbour { back }));
    html! { <button type="button" aria-disabled={is_last.then_some("true")} {onclick}>{ name }</button> }
}
