//! The part of the tab *Presentation* that joins runs to a lecture.

use std::rc::Rc;

use flotilla_app::Msg;
use flotilla_app::screen::{Handout, Sheet};
use flotilla_app::session::act::{Act, LectureAct};
use flotilla_simulator::scenario::MAX_LECTURE_RUNS;
use yew::prelude::*;

use super::offer::{add_to_lecture, title_id};
use crate::ui::texts::PresentationTexts;
use crate::ui::widgets::button::{button, named_button};
use crate::ui::widgets::hooks::focus_new;
use crate::ui::workbench::Workbench;
use crate::ui::workbench::transport::texts::TransportTexts;

const UNDO: &str = "lecture-undo";

impl Workbench {
    pub(super) fn lecture(self: &Rc<Self>, texts: PresentationTexts) -> Html {
        let lecture = self.session.lecture_view();
        // Buttons move or go away, so an act can say where the focus goes.
        let on = |act: LectureAct, focus: Option<String>| {
            self.on_act.reform(move |_: MouseEvent| {
                focus.clone().into_iter().for_each(focus_new);
                Act::Lecture(act.clone())
            })
        };
        let row = |(place, (title, stops)): (usize, &(String, usize))| {
            let (number, label) = (place + 1, texts.run_title(place + 1));
            let title = self.text_field(
                title_id(place),
                &label,
                (title, &label),
                place,
                |bench, place, title| {
                    bench
                        .on_act
                        .emit(Act::Lecture(LectureAct::Rename(place, title)));
                },
            );
            html! {
                <li class="row" key={place} aria-current={(lecture.shown == Some(place)).then_some("true")}>
                    { named_button(texts.show_run(number), &number.to_string(), on(LectureAct::Show(place), None)) }
                    <div class="field">{ title }</div>
                    <small>{ texts.count_of_stops(*stops) }</small>
                    if place > 0 { { named_button(texts.run_up(number), "↑", on(LectureAct::MoveUp(place), Some(title_id(place - 1)))) } }
                    { named_button(texts.remove_run(number), "×", on(LectureAct::Remove(place), Some(UNDO.into()))) }
                </li>
            }
        };
        let (count, label) = (lecture.runs.len(), texts.lecture_title());
        let title = self.text_field(
            "lecture-title".into(),
            label,
            (&lecture.title, label),
            0,
            |bench, _, title| {
                bench.on_act.emit(Act::Lecture(LectureAct::Title(title)));
            },
        );
        let can_add = lecture.shown.is_none() && !self.run.is_trace && count < MAX_LECTURE_RUNS;
        let app = self.app.clone();
        let add = Callback::from(move |_| add_to_lecture(&app));
        let is_in_lecture = lecture.shown.is_some();
        let hand_out = |handout| {
            self.app.on(move |_| {
                if is_in_lecture {
                    Msg::HandOutLecture(handout)
                } else {
                    Msg::Sheet(Some(Sheet::AddToLecture(handout)))
                }
            })
        };
        html! {
            <div class="lecture stack" role="group" aria-label={texts.lecture()}>
                <h3>{ texts.lecture() }</h3>
                if count == 0 { <p class="hint">{ texts.lecture_hint() }</p> } else { <div class="field">{ title }</div> }
                <ol class="stack">{ for lecture.runs.iter().enumerate().map(row) }</ol>
                <div class="buttons">
                    if lecture.can_undo {
                        <button type="button" id={UNDO} onclick={on(LectureAct::Undo, Some(UNDO.into()))}>
                            { TransportTexts::new(self.lang).undo_nothing() }
                        </button>
                    }
                    if can_add { { button("", texts.add_run(), add) } }
                    if count > 0 {
                        { button("", texts.present_lecture(), on(LectureAct::Present, None)) }
                        { button("", texts.save_lecture(), hand_out(Handout::File)) }
                        { button("", texts.link_lecture(), hand_out(Handout::Link)) }
                    }
                </div>
            </div>
        }
    }
}
