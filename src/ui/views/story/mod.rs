//! The story so far: the user's actions and the headlines in one list.

mod row;
pub(crate) mod texts;

use std::rc::Rc;

use flotilla_app::session::Session;
use flotilla_explain::narration::RunStory;
use row::Row;
pub(crate) use row::RowRequest;
use texts::StoryTexts;
use wasm_bindgen::JsCast;
use web_sys::{Element, Node};
use yew::prelude::*;

use crate::ui::views::events::END_SLACK;
use crate::ui::views::events::texts::EventsTexts;
use crate::ui::widgets::arrows::{Arrow, move_focus};
use crate::ui::widgets::dom;
use crate::ui::widgets::hooks::{CLUSTER, focus_in_place, use_size};
use crate::ui::widgets::text::use_lang;

/// While the list follows a playing run, it renders only so many rows. They fill a high window.
const MOVING_ROWS: usize = 40;

#[derive(Properties, PartialEq)]
pub(crate) struct StoryListProps {
    pub(crate) session: Session,
    pub(crate) story: RunStory,
    pub(crate) is_playing: bool,
    pub(crate) offers_what_if: bool,
    pub(crate) keeps_current_in_sight: bool,
    pub(crate) on_request: Callback<RowRequest>,
}

/// The signs that the user reads the list.
#[derive(Clone, Copy, PartialEq, Default)]
struct ReadingSigns {
    is_pointed: bool,
    has_focus: bool,
    is_scrolled: bool,
}

/// The list follows the playhead, and stands still while the user reads it. Give each branch a list of its own.
#[component]
pub(crate) fn StoryList(props: &StoryListProps) -> Html {
    let texts = StoryTexts::new(use_lang());
    let scroller = use_node_ref();
    let (signs, change) = use_reading_signs(props.is_playing);

    let is_read = signs != ReadingSigns::default();
    let last_shown = use_mut_ref(|| props.story.clone());
    if !is_read {
        last_shown.replace(props.story.clone());
    }
    let story = last_shown.borrow();

    let count = story.rows().len();
    let skipped = if props.is_playing && !is_read {
        count.saturating_sub(MOVING_ROWS)
    } else {
        0
    };

    // The playhead may have gone back since the list stood still.
    let reached = props.story.rows().next_back().map_or(0, |row| row.number);
    let current = story
        .rows()
        .rev()
        .map(|row| row.number)
        .find(|&number| number <= reached);
    use_row_in_sight(
        &scroller,
        current.filter(|_| props.keeps_current_in_sight),
        count,
    );

    let rows = story.rows().enumerate().skip(skipped).map(|(index, row)| {
        html! {
            <Row key={row.number} row={row.clone()} session={props.session.clone()} is_current={current == Some(row.number)}
                is_later={row.number > reached} is_last={index + 1 == count} offers_what_if={props.offers_what_if}
                on_request={&props.on_request} />
        }
    });

    let onscroll = change.reform(|event: Event| {
        // The list is laid out from its end, so the offset is negative.
        let below = -event.target_unchecked_into::<Element>().scroll_top();
        SignChange::Scrolled(below > END_SLACK)
    });
    let follow = change.reform({
        let scroller = scroller.clone();
        move |_| {
            // The focused button is about to disappear.
            focus_in_place(&[CLUSTER]);
            if let Some(list) = scroller.cast::<Element>() {
                list.set_scroll_top(0);
            }
            SignChange::Follow
        }
    });

    html! {
        <div class="story-list">
            <div ref={scroller.clone()} class="scroller" tabindex="-1" {onscroll} onkeydown={move_among_rows}
                onpointerenter={change.reform(|_| SignChange::Pointed(true))}
                onpointerleave={change.reform(|_| SignChange::Pointed(false))}
                onfocusin={change.reform(|_| SignChange::Focused(true))}
                onfocusout={change.reform(move |event| SignChange::Focused(stays_within(&event, &scroller)))}>
                <div>
                    if count == 0 { <p class="empty">{ texts.empty() }</p> }
                    if story.is_shortened() && skipped == 0 { <p class="empty">{ texts.left_out() }</p> }
                    <ol class="story-rows">{ for rows }</ol>
                </div>
            </div>
            if signs.is_scrolled || reached > story.rows().next_back().map_or(0, |row| row.number) {
                <button type="button" class="to-newest" onclick={follow}>{ EventsTexts::new(texts.lang()).jump() }</button>
            }
        </div>
    }
}

/// Scrolls to the current row, which has this number. A slow jump reaches that row several frames after the tap, and the
/// list may change its rows or its height even later.
#[hook]
fn use_row_in_sight(scroller: &NodeRef, number: Option<u64>, row_count: usize) {
    let size = use_size(scroller);
    use_effect_with(
        (scroller.clone(), number, row_count, size),
        |(scroller, number, ..)| {
            let list = scroller.cast::<Element>().filter(|_| number.is_some());
            if let Some(row) = list.and_then(|list| list.query_selector("[aria-current]").ok()?) {
                dom::scroll_into_sight(&row);
            }
        },
    );
}

#[derive(Clone, Copy)]
enum SignChange {
    Pointed(bool),
    Focused(bool),
    Scrolled(bool),
    Follow,
}

impl Reducible for ReadingSigns {
    type Action = SignChange;

    fn reduce(self: Rc<Self>, change: SignChange) -> Rc<Self> {
        let mut signs = *self;
        match change {
            SignChange::Pointed(is_so) => signs.is_pointed = is_so,
            SignChange::Focused(is_so) => signs.has_focus = is_so,
            SignChange::Scrolled(is_so) => signs.is_scrolled = is_so,
            SignChange::Follow => signs = Self::default(),
        }
        signs.into()
    }
}

#[hook]
fn use_reading_signs(is_playing: bool) -> (ReadingSigns, Callback<SignChange>) {
    let signs = use_reducer_eq(ReadingSigns::default);
    let change = use_callback(signs.dispatcher(), |change, signs| signs.dispatch(change));

    // A click leaves the focus on its row. The list must still follow the run when it plays.
    use_effect_with((is_playing, change.clone()), |(is_playing, change)| {
        if *is_playing {
            change.emit(SignChange::Focused(false));
        }
    });
    (*signs, change)
}

fn stays_within(event: &FocusEvent, list: &NodeRef) -> bool {
    let next = event
        .related_target()
        .and_then(|next| next.dyn_into::<Node>().ok());
    list.get().is_some_and(|list| list.contains(next.as_ref()))
}

/// Left and right move within a row, and the other arrows among the rows.
fn move_among_rows(event: KeyboardEvent) {
    match Arrow::of(&event) {
        Some(Arrow::Left | Arrow::Right) => move_focus(&event, "li", "button"),
        Some(Arrow::Up | Arrow::Down | Arrow::Home | Arrow::End) => {
            move_focus(&event, ".story-rows", ".story-moment")
        }
        None => None,
    };
}
