//! The parts of a card for homework: the choice of the student, what a card is worth, and the dialog that hands
//! the work in.

use flotilla_app::Msg;
use flotilla_app::grading::ItemPosition;
use flotilla_app::learn::{CardMsg, HandIn, Learn, LearnMsg, LessonState, Student, WorkSummary};
use flotilla_app::route::{CardRoute, Route};
use flotilla_course::LabNotes;
use flotilla_course::draft::ReadyWorksheet;
use flotilla_grading::{Answered, Graded};
use flotilla_simulator::scenario::lesson::Task;
use flotilla_text::i18n::{Lang, paragraph};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{HtmlFormElement, HtmlInputElement};
use yew::prelude::*;

use super::experiment::ExperimentTexts;
use super::layout::CardRows;
use super::press;
use super::texts::LessonTexts;
use crate::ui::browser::{AppHandle, safari};
use crate::ui::views::cluster::menu_text::item;
use crate::ui::widgets::button::{button, link};
use crate::ui::widgets::dialog::Dialog;
use crate::ui::widgets::link_field::link_field;

/// Opens a built-in worksheet where the student left it.
pub(super) fn worksheet_link(worksheet: ReadyWorksheet, lang: Lang) -> Html {
    let route = Route::Card(CardRoute::of_course(worksheet.id, ""));
    link("", worksheet.title.get(lang), &route)
}

/// Stands in for the card until the reader has said whether they are one of the earlier students.
pub(super) fn student_question(app: &AppHandle, learn: &Learn, texts: LessonTexts) -> CardRows {
    let students = &learn.homework.earlier_students;
    let choices = students.iter().map(Some).chain([None]);
    let answers = choices.map(|student| student_answer(app, student, texts));
    CardRows {
        task: html! { <><h2 class="ask">{ texts.who_goes_on() }</h2><p class="worth">{ texts.restart_is_told() }</p></> },
        answers: html! { <ul class="answers">{ for answers }</ul> },
        ..CardRows::default()
    }
}

/// The button that goes on as this student, or with `None` as somebody else.
fn student_answer(app: &AppHandle, student: Option<&Student>, texts: LessonTexts) -> Html {
    let text = match student {
        Some(Student { name, .. }) if !name.is_empty() => texts.go_on_as(name),
        Some(Student { id: 0, .. }) => texts.go_on_unnamed().to_owned(),
        Some(student) => {
            let began = js_sys::Date::new(&JsValue::from_f64(student.id as f64));
            let began = began.to_locale_string("default", &JsValue::UNDEFINED);
            texts.go_on_since(&String::from(began))
        }
        None => texts.somebody_else().to_owned(),
    };

    let student = student.cloned();
    let identify = press(app, move || LearnMsg::Identify(student.clone()));
    html! { <li>{ button("", &text, identify) }</li> }
}

/// Says whether a card of homework counts. Empty in other lessons, and for a card that only shows something.
pub(in crate::ui::places) fn worth(reading: &LessonState, texts: LessonTexts) -> Html {
    let card = reading.card();
    if !reading.lesson.has_homework() || !card.task.asks() {
        return Html::default();
    }
    let points = card.points.map(|points| texts.worth(&points.to_string()));
    let rule = match card.task {
        _ if !card.is_graded() || reading.is_practice() => Some(texts.not_graded()),
        Task::Do { .. } => points.is_none().then(|| texts.is_graded()),
        Task::Look(_)
        | Task::Predict { .. }
        | Task::Exercise { .. }
        | Task::Step(_)
        | Task::Puzzle(_)
        | Task::Experiment { .. } => Some(texts.first_counts()),
    };
    let sentences = [points.as_deref(), rule, safari_warning(reading, texts)]
        .into_iter()
        .flatten();
    html! { <p class="worth">{ paragraph(sentences, texts.lang()) }</p> }
}

/// Only the first item of a homework has it.
pub(super) fn safari_warning(reading: &LessonState, texts: LessonTexts) -> Option<&'static str> {
    let first = reading
        .lesson
        .cards
        .iter()
        .position(|card| card.is_handed_in());
    (first == Some(reading.place) && !reading.is_practice() && safari::expires_storage())
        .then(|| texts.safari_deletes_work())
}

/// The result of one graded card.
pub(in crate::ui::places) fn outcome(graded: &Graded, lang: Lang) -> Html {
    let texts = LessonTexts::new(lang);
    let (class, words) = match (&graded.answered, graded.forbidden) {
        (Some(Answered::Not), _) => ("untried", texts.not_answered().to_owned()),
        (Some(Answered::Right(_)), _) => ("met", texts.answered_right().to_owned()),
        (Some(Answered::Wrong(_)), _) => ("missed", texts.answered_wrong().to_owned()),
        (None, _) if graded.is_met() => ("met", texts.is_solved().to_owned()),
        (None, Some((_, verb))) => ("missed", texts.forbidden(item(verb, lang))),
        (None, None) if graded.steps == 0 => ("untried", texts.not_tried().to_owned()),
        (None, None) if graded.lost.is_some() => ("missed", texts.not_lasting().to_owned()),
        (None, None) => ("missed", texts.not_reached().to_owned()),
    };
    html! { <span class={classes!("outcome", class)}>{ words }</span> }
}

/// The field for the student's name, and a button that sends it.
pub(in crate::ui::places) fn name_form(
    app: &AppHandle,
    learn: &Learn,
    submit: &'static str,
    msg: fn(String) -> CardMsg,
    texts: LessonTexts,
) -> Html {
    let oninput = app.on(|event: InputEvent| {
        let name = event.target_unchecked_into::<HtmlInputElement>().value();
        Msg::Learn(LearnMsg::Card(CardMsg::Sign(name)))
    });
    let onsubmit = app.on(move |event: SubmitEvent| {
        event.prevent_default();
        let field = event
            .target_unchecked_into::<HtmlFormElement>()
            .elements()
            .named_item("student");
        let name = field.map(|field| field.unchecked_into::<HtmlInputElement>().value());
        Msg::Learn(LearnMsg::Card(msg(name.unwrap_or_default())))
    });

    html! {
        <form class="name-form row-wraps" {onsubmit}>
            <label class="field">
                <span>{ texts.name() }</span>
                <input name="student" required=true pattern=".*\\S.*" maxlength="100" autocomplete="name"
                    ~defaultValue={learn.homework.last_name.clone()} {oninput} />
            </label>
            <button type="submit" class="primary">{ submit }</button>
        </form>
    }
}

/// The number of kept moments, and whether there is an answer.
fn notes_in_brief(notes: &LabNotes, texts: LessonTexts) -> (Option<String>, Html) {
    let experiment_texts = ExperimentTexts::new(texts.lang());
    let result = match notes.text.trim() {
        "" => html! { <span class="outcome untried">{ texts.not_answered() }</span> },
        _ => html! { <span class="outcome">{ experiment_texts.answered() }</span> },
    };
    (Some(experiment_texts.kept(notes.moments.len())), result)
}

/// Each item with its result, and a way back to it.
fn work_list(app: &AppHandle, summary: &WorkSummary, texts: LessonTexts) -> Html {
    let lang = texts.lang();
    let graded = match &summary.graded {
        Ok(graded) => graded,
        Err(problem) => return html! { <p class="problem">{ problem.say(lang) }</p> },
    };

    let rows = summary
        .assignment
        .items()
        .into_iter()
        .filter_map(|(item, position)| {
            let (detail, result) = match position {
                ItemPosition::Task(_) if summary.unsubmitted.contains(&item.id) => (
                    None,
                    html! { <span class="outcome missed">{ texts.ticked() }</span> },
                ),
                ItemPosition::Task(task) => {
                    let goal = item.goal(lang).map(|goal| texts.goal(&goal));
                    (goal, outcome(graded.get(task)?, lang))
                }
                ItemPosition::Experiment(experiment) => {
                    notes_in_brief(summary.notes.get(experiment)?, texts)
                }
            };
            let place = item.place;
            let name = format!("{}. {}", place + 1, item.ask(lang));
            Some(html! {
                <li>
                    <div>
                        { button("link", &name, press(app, move || LearnMsg::GoTo(place))) }
                        if let Some(detail) = detail { <p class="hint">{ detail }</p> }
                    </div>
                    { result }
                </li>
            })
        });

    let solved = graded.iter().filter(|task| task.is_met()).count();
    html! {
        <>
            <ol>{ for rows }</ol>
            if !graded.is_empty() { <p><strong>{ texts.solved(solved, graded.len()) }</strong></p> }
        </>
    }
}

/// The name of the button that opens [`hand_in_dialog`].
pub(super) fn to_hand_in(reading: &LessonState, texts: LessonTexts) -> &'static str {
    if reading.is_practice() {
        texts.to_results()
    } else {
        texts.to_hand_in()
    }
}

/// Shows what the link holds, and copies it. Practice has no link.
pub(crate) fn hand_in_dialog(app: &AppHandle, on_close: Callback<()>) -> Html {
    let state = app.state();
    let learn = state.learn();
    let lang = state.lang();
    let texts = LessonTexts::new(lang);
    let Some(summary) = &learn.homework.summary else {
        return Html::default();
    };

    let experiment_texts = ExperimentTexts::new(lang);
    let report = button(
        "",
        experiment_texts.report(),
        press(app, || LearnMsg::Card(CardMsg::ShowReport(true))),
    );
    if learn.shown_card().is_some_and(LessonState::is_practice) {
        return html! {
            <Dialog title={texts.results()} class="hand-in" {on_close}>
                <p class="hint">{ texts.not_graded() }</p>
                { work_list(app, summary, texts) }
                <div class="buttons">{ report }</div>
            </Dialog>
        };
    }

    let (status, link) = match &learn.homework.hand_in {
        None => (None, None),
        Some(HandIn::Copied) => (Some(texts.handed_in().into()), None),
        Some(HandIn::CopyYourself(link)) => (Some(texts.copy_yourself().into()), Some(link)),
        Some(HandIn::Saved(file)) => (Some(experiment_texts.saved(file)), None),
        Some(HandIn::LongAnswer(item)) => (
            Some(experiment_texts.long_answer(*item, LabNotes::MAX_CHARS)),
            None,
        ),
        Some(HandIn::TooLarge) => (Some(experiment_texts.too_large().into()), None),
    };

    html! {
        <Dialog title={texts.your_work()} class="hand-in" {on_close}>
            <p class="hint">{ texts.in_link() }</p>
            { work_list(app, summary, texts) }
            if summary.tells_restart { <p class="hint">{ texts.tells_restart() }</p> }
            <div class="row-wraps apart">
                { name_form(app, learn, texts.hand_in(), CardMsg::HandIn, texts) }
                { report }
            </div>
            <div role="status">{ for status }if let Some(link) = link { { link_field(link, lang) } }</div>
        </Dialog>
    }
}
