//! A student's homework as a page to print: each item with its question, pictures and answer.

use flotilla_app::grading::{HomeworkTask, ItemPosition};
use flotilla_app::learn::{CardMsg, LearnMsg, WorkSummary};
use flotilla_text::i18n::Lang;
use yew::prelude::*;

use super::experiment::{FigureSize, MomentFigure, step_list, written_answer};
use super::homework::{name_form, outcome};
use super::press;
use super::texts::LessonTexts;
use crate::ui::browser::AppHandle;
use crate::ui::widgets::button::button;
use crate::ui::widgets::hooks::CLUSTER;
use crate::ui::workbench::pictures::printing;

pub(in crate::ui::places) fn report(app: &AppHandle) -> Html {
    let state = app.state();
    let learn = state.learn();
    let lang = state.lang();
    let texts = LessonTexts::new(lang);
    let Some(summary) = &learn.homework.summary else {
        return Html::default();
    };
    let items = summary.assignment.items().into_iter();
    let items = items
        .filter_map(|(item, position)| Some((item, work_on(item, position, summary, app, lang)?)));

    html! {
        <main key="report" class="place work-report" id={CLUSTER} tabindex="-1">
            <div class="row-wraps apart" onsubmit={|_| printing::open_dialog()}>
                { name_form(app, learn, texts.print(), CardMsg::Sign, texts) }
                { button("", texts.back(), press(app, || LearnMsg::Card(CardMsg::ShowReport(false)))) }
            </div>
            <header><h2>{ summary.assignment.lesson.title.get(lang) }</h2><p>{ &learn.homework.last_name }</p></header>
            if let Err(problem) = &summary.graded { <p class="problem">{ problem.say(lang) }</p> }
            for (item, work) in items {
                <section>
                    <h3>{ item.place + 1 }{ ". " }{ item.ask(lang) }</h3>
                    <p class="hint">{ item.introduction(lang) }</p>
                    { for item.steps(lang).as_deref().map(step_list) }
                    { work }
                </section>
            }
        </main>
    }
}

/// `None` for a task that could not be graded.
fn work_on(
    item: &HomeworkTask,
    position: ItemPosition,
    summary: &WorkSummary,
    app: &AppHandle,
    lang: Lang,
) -> Option<Html> {
    Some(match position {
        ItemPosition::Task(task) => {
            let graded = summary.graded.as_ref().ok()?.get(task)?;
            let chosen = item.chosen(summary.reply(&item.id), lang);
            html! { <p class="written">{ for chosen }{ " " }{ outcome(graded, lang) }</p> }
        }
        ItemPosition::Experiment(experiment) => {
            let notes = summary.notes.get(experiment)?;
            html! {
                <>
                    <div class="figures stack">
                        for (place, moment) in notes.moments.iter().enumerate() {
                            <MomentFigure app={app.clone()} number={place + 1} moment={moment.clone()} size={FigureSize::Wide} />
                        }
                    </div>
                    { written_answer(notes, lang) }
                </>
            }
        }
    })
}
