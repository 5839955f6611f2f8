//! The buttons that save, open and delete all marks of a homework.

use flotilla_app::Msg;
use flotilla_app::grading::{GradingMsg, Marking, MarkingMsg, MarkingNote};
use flotilla_text::i18n::paragraph;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

use super::texts::GradingTexts;
use crate::ui::browser::{AppHandle, safari};
use crate::ui::widgets::button::button;
use crate::ui::widgets::dom;
use crate::ui::widgets::hooks::{focus, focus_new};
use crate::ui::workbench::playback::texts::TransportTexts;

const FILE_FIELD: &str = "marks-file";
const OPEN: &str = "open-marks";
const UNDO: &str = "undo-marks";
/// The browser could not store a larger file.
const MAX_FILE_BYTES: f64 = 5e6;

pub(super) fn footer(app: &AppHandle) -> Html {
    let state = app.state();
    let marking = &state.grading().marking;
    let texts = GradingTexts::new(state.lang());
    let send = |msg: fn() -> MarkingMsg| app.on(move |_| Msg::Grading(GradingMsg::Mark(msg())));

    let choose = |_| {
        let field = dom::document().and_then(|page| page.get_element_by_id(FILE_FIELD));
        if let Some(field) = field {
            field.unchecked_ref::<HtmlElement>().click();
        }
    };
    let opener = app.clone();
    let onchange = move |event: Event| open(&opener, &event.target_unchecked_into());
    let delete = send(|| {
        focus_new(UNDO.to_owned());
        MarkingMsg::Delete
    });
    let undo = send(|| {
        focus(&[OPEN]);
        MarkingMsg::Undo
    });

    let save_class = if marking.is_kept { "quiet" } else { "primary" };
    html! {
        <footer class={classes!("markbook", "row-lines", (!marking.is_kept).then_some("unkept"))}>
            <div role="status">{ for marking.notes().map(|outcome| note(outcome, texts)) }{ keeping(marking, texts) }</div>
            if marking.can_undo() {
                <button type="button" id={UNDO} onclick={undo}>{ TransportTexts::new(texts.lang()).undo_nothing() }</button>
            }
            if !marking.book.is_empty() { { button(save_class, texts.save_marks(), send(|| MarkingMsg::Save)) } }
            <button type="button" class="quiet" id={OPEN} onclick={choose}>{ texts.open_marks() }</button>
            if !marking.book.is_empty() { { button("quiet", texts.delete_marks(), delete) } }
            <input id={FILE_FIELD} type="file" hidden=true {onchange} />
        </footer>
    }
}

/// Says whether the marks outlast the visit. A note takes the place of the good news only.
fn keeping(marking: &Marking, texts: GradingTexts) -> Html {
    html! {
        if !marking.is_kept {
            <p class="trouble">{ texts.marks_are_not_kept() }</p>
        } else if safari::expires_storage() {
            <p class="hint">{ texts.marks_are_kept() }{ " " }{ texts.safari_deletes() }</p>
        } else if marking.notes().next().is_none() {
            <p class="hint">{ texts.marks_are_kept() }</p>
        }
    }
}

fn note(note: &MarkingNote, texts: GradingTexts) -> Html {
    let (class, text) = match note {
        &MarkingNote::Opened {
            marks,
            replaced,
            changes_choices,
        } => {
            let mut sentences = vec![texts.opened_marks(marks)];
            sentences.extend((replaced > 0).then(|| texts.replaced_marks(replaced)));
            sentences.extend(changes_choices.then(|| texts.changed_choices().to_owned()));
            ("", paragraph(sentences, texts.lang()))
        }
        MarkingNote::Deleted => ("", texts.deleted_marks().to_owned()),
        MarkingNote::MadeEqual(..) => ("", texts.made_equal().to_owned()),
        &MarkingNote::ReplacedByOtherTab(count) => ("trouble", texts.replaced_by_other_tab(count)),
        MarkingNote::NoMarkbook => ("trouble", texts.no_markbook().to_owned()),
        MarkingNote::OtherHomework(id) => ("trouble", texts.other_homework(id)),
    };
    html! { <p {class}>{ text }</p> }
}

/// Offers the files of marks among the submissions. One may be a student's, so only the lecturer opens it.
pub(super) fn offers(app: &AppHandle) -> Html {
    let state = app.state();
    let texts = GradingTexts::new(state.lang());
    let offer = |(path, text): &(String, String)| {
        let text = text.clone();
        let open = app.on(move |_| {
            focus(&[OPEN]);
            Msg::Grading(GradingMsg::Mark(MarkingMsg::Open(Some(text.clone()))))
        });
        html! { <p class="homework-offer row-wraps apart">{ texts.mark_file(path) }{ button("", texts.open_mark_file(), open) }</p> }
    };
    state.grading().unopened_mark_files().map(offer).collect()
}

fn open(app: &AppHandle, field: &HtmlInputElement) {
    let Some(file) = field.files().and_then(|files| files.get(0)) else {
        return;
    };
    // So that the same file can be opened again.
    field.set_value("");

    app.send_later(async move {
        let mut text = None;
        if file.size() <= MAX_FILE_BYTES {
            text = JsFuture::from(file.text()).await.ok();
        }
        let text = text.and_then(|text| text.as_string());
        Msg::Grading(GradingMsg::Mark(MarkingMsg::Open(text)))
    });
}
