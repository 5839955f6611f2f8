//! One row of the story, with its time and its question.

use std::sync::Arc;

use flotilla_app::effect::WhyButton;
use flotilla_app::session::act::Act;
use flotilla_app::session::selection::Selection;
use flotilla_app::session::{AskedQuestion, Session, WhyAct};
use flotilla_explain::narration::{Sentence, StoryRow};
use flotilla_explain::wording::Rounded;
use flotilla_text::i18n::labelled;
use yew::prelude::*;

use crate::ui::texts::PageTexts;
use crate::ui::widgets::hooks::{use_act, why_button_id};
use crate::ui::widgets::text::use_lang;

/// A press of the button at the end of a row.
#[derive(Clone)]
pub(crate) enum RowRequest {
    Why(WhyButton, WhyAct),
    /// Asks for the run without the step at this index.
    WhatIfNot(usize),
}

#[derive(Properties, PartialEq)]
pub(super) struct StoryRowProps {
    pub(super) row: Arc<StoryRow>,
    pub(super) session: Session,
    pub(super) is_current: bool,
    /// `true` for a row after the playhead.
    pub(super) is_later: bool,
    /// Tab reaches only the last row. The arrows lead to the others.
    pub(super) is_last: bool,
    pub(super) offers_what_if: bool,
    pub(super) on_request: Callback<RowRequest>,
}

#[component]
pub(super) fn Row(props: &StoryRowProps) -> Html {
    let lang = use_lang();
    let texts = PageTexts::new(lang);
    let StoryRowProps { row, session, .. } = props;

    let words = session.timeline(|timeline| row.say(timeline.branch().script(), lang));
    let words = session.names().in_sentence(&words, lang);
    let class = classes!(
        row.step().map(|_| "is-action"),
        row.sentence()
            .is_some_and(Sentence::is_violation)
            .then_some("bad"),
        props.is_later.then_some("is-later")
    );

    let tabindex = if props.is_last { "0" } else { "-1" };
    let event = row.event;
    let visit = use_act().reform(move |_: MouseEvent| Act::SeekEvent(event));
    let what_if = row
        .step()
        .filter(|_| props.offers_what_if)
        .map(RowRequest::WhatIfNot);
    let further = [why(row), what_if].into_iter().flatten().map(|request| {
        let (id, text) = match request {
            RowRequest::Why(button, _) => (Some(why_button_id(button)), texts.why()),
            RowRequest::WhatIfNot(_) => (None, texts.what_if_not()),
        };
        html! {
            <button type="button" class="link" {id} {tabindex} aria-label={labelled(text, &words, lang)}
                onclick={props.on_request.reform(move |_| request.clone())}>{ text }</button>
        }
    });

    html! {
        <li {class} aria-current={props.is_current.then_some("step")}>
            <button type="button" class="story-moment" {tabindex} title={texts.narration()} onclick={visit}>
                <time>{ row.at.rounded_in(lang) }</time>{ " " }<bdi>{ &*words }</bdi>
            </button>
            { for further }
        </li>
    }
}

fn why(row: &StoryRow) -> Option<RowRequest> {
    // A request explains its own reply.
    let act = match AskedQuestion::of_row(row) {
        Some(asked) => WhyAct::Ask(asked),
        None => WhyAct::Select(Selection::Operation(row.sentence()?.request()?)),
    };
    Some(RowRequest::Why(WhyButton::Row(row.number), act))
}
