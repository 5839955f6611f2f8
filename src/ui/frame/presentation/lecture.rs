//! The part of the tab *Presentation* that joins runs to a lecture.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::prepare::{Prepare, Request, sign_button};
use super::show;
use super::texts::PresentationTexts;
use crate::scenario::{MAX_CAPTION_CHARS, MAX_LECTURE_RUNS};
use crate::ui::frame::transport::texts::TransportTexts;
use crate::ui::session::act::{Act, LectureAct};
use crate::ui::widgets::hooks::focus_new;

const UNDO: &str = "lecture-undo";
const TITLE: &str = "lecture-title";

pub(super) fn lecture(props: &Prepare, texts: PresentationTexts) -> Html {
    let lecture = props.session.lecture_view();
    // Buttons move or go away, so each act says where the focus goes.
    let on = |act: LectureAct, focus: String| {
        let (session, on_act) = (props.session.clone(), props.on_act.clone());
        Callback::from(move |_: MouseEvent| {
            if act == LectureAct::Add {
                on_act.emit(show(&session, false));
            }
            on_act.emit(Act::Lecture(act.clone()));
            focus_new(focus.clone());
        })
    };
    let field = |id: String, label: String, text: &str, place: Option<usize>| {
        let oninput = props.on_act.reform(move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            Act::Lecture(match place {
                Some(place) => LectureAct::Rename(place, text),
                None => LectureAct::Title(text),
            })
        });
        html! {
            <div class="field">
                <input {id} aria-label={label.clone()} placeholder={label} value={text.to_owned()}
                    maxlength={MAX_CAPTION_CHARS.to_string()} {oninput} />
            </div>
        }
    };
    let id = |place: usize| format!("lecture-run-{place}");
    let row = |(place, (title, stops)): (usize, &(String, usize))| {
        let number = place + 1;
        html! {
            <li key={place} aria-current={(lecture.shown == Some(place)).then_some("true")}>
                { sign_button(texts.show_run(number), number.to_string(),
                    props.on_act.reform(move |_| Act::Lecture(LectureAct::Show(place)))) }
                { field(id(place), texts.run_title(number), title, Some(place)) }
                <small>{ texts.count_of_stops(*stops) }</small>
                if place > 0 { { sign_button(texts.run_up(number), "↑".into(), on(LectureAct::MoveUp(place), id(place - 1))) } }
                { sign_button(texts.remove_run(number), "×".into(), on(LectureAct::Remove(place), UNDO.into())) }
            </li>
        }
    };
    let button = |id: Option<&'static str>, text: &'static str, onclick: Callback<MouseEvent>| {
        html! { <button type="button" {id} {onclick}>{ text }</button> }
    };
    let count = lecture.runs.len();
    let mut buttons = Vec::new();
    if lecture.shown.is_none() && count < MAX_LECTURE_RUNS && !props.session.run().is_trace {
        buttons.push(button(
            None,
            texts.add_run(),
            on(LectureAct::Add, id(count)),
        ));
    }
    if count > 0 {
        buttons.extend([
            button(
                None,
                texts.present_lecture(),
                props.on_act.reform(|_| Act::Lecture(LectureAct::Present)),
            ),
            button(
                None,
                texts.save_lecture(),
                props.on_request.reform(|_| Request::SaveLecture),
            ),
            button(
                None,
                texts.link_lecture(),
                props.on_request.reform(|_| Request::LinkToLecture),
            ),
        ]);
    }
    let undo = TransportTexts::new(texts.lang()).undo_nothing();
    html! {
        <div class="lecture" role="group" aria-label={texts.lecture()}>
            <h3>{ texts.lecture() }</h3>
            if count == 0 {
                <p class="hint">{ texts.lecture_hint() }</p>
            } else {
                { field(TITLE.into(), texts.lecture_title().into(), &lecture.title, None) }
            }
            <ol>{ for lecture.runs.iter().enumerate().map(row) }</ol>
            <div class="buttons">
                if lecture.can_undo { { button(Some(UNDO), undo, on(LectureAct::Undo, UNDO.into())) } }
                { for buttons }
            </div>
        </div>
    }
}
