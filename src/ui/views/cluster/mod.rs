//! The region *Cluster*: the picture from `stage`, with the menus and notes over it. This module decides what a press
//! on the picture does.

pub(crate) mod conditions;
pub(crate) mod course;
pub(crate) mod course_texts;
mod grouping;
pub(crate) mod menu_text;
pub(crate) mod menus;
mod note;
mod popup;
mod text;

use yew::prelude::*;

use crate::sim::Config;
use crate::timeline::BranchId;
use crate::ui::session::act::Act;
use crate::ui::session::selection::Selection;
use crate::ui::views::stage::{Press, StageCanvas};
use crate::ui::widgets::shared::Shared;
pub(crate) use grouping::Grouping;
use menus::Menus;
use popup::{Floating, Popup};
use text::node_name;
pub use text::role;
pub(crate) use text::{StageText, terms};

#[derive(Properties, PartialEq, Clone)]
pub(crate) struct StageProps {
    pub menus: Menus,
    /// Identifies the run and its branch.
    pub run: (Shared<Config>, Option<BranchId>),
    pub selected: Option<Selection>,
    pub on_select: Callback<Option<Selection>>,
    /// The groups of a cut while they are chosen.
    pub draft: Option<Grouping>,
    pub on_draft: Callback<Grouping>,
}

#[component]
pub(crate) fn Stage(props: &StageProps) -> Html {
    let lang = props.menus.lang;
    let popup = use_state_eq(|| None::<Popup>);
    // In another run or branch, the same number means another message.
    use_effect_with(props.run.clone(), {
        let popup = popup.clone();
        move |_| {
            if popup.as_ref().is_some_and(|popup| popup.noted().is_some()) {
                popup.set(None);
            }
        }
    });
    let onkeydown = {
        let popup = popup.clone();
        move |event: KeyboardEvent| {
            if event.key() == "Escape" && popup.is_some() {
                // The selection stays.
                event.prevent_default();
                popup.set(None);
            }
        }
    };
    let on_press = use_callback(
        (props.clone(), popup.setter()),
        |pressed, (props, popup)| popup.set(press(props, pressed)),
    );
    let on_gone = use_callback(popup.clone(), |gone: bool, popup| {
        let then = (**popup).clone().map(|popup| popup.gone(gone));
        if then != **popup {
            popup.set(then);
        }
    });
    let name = use_callback(lang, |node, &lang| node_name(&node, lang));
    let selected = props.selected.and_then(Selection::node);
    let message = props.selected.and_then(Selection::message);
    let selected_flight = (popup.as_ref().and_then(Popup::noted)).or(message.map(|id| (true, id)));
    html! {
        <section class="stage" tabindex="-1" aria-label={StageText::Cluster.get(lang)} {onkeydown}>
            <StageCanvas session={props.menus.session.clone()} {selected} {selected_flight}
                draft={props.draft.as_ref().map(Grouping::groups)} {name} {on_press} {on_gone}>
                <Floating {popup} menus={props.menus.clone()} {selected} on_select={&props.on_select} />
            </StageCanvas>
        </section>
    }
}

/// Acts on a press, and returns the popup that it opens.
fn press(props: &StageProps, press: Press) -> Option<Popup> {
    let select = |selection| props.on_select.emit(Some(selection));
    // A recorded run cannot be changed, so a press only selects.
    let is_recorded = props.menus.session.run().is_trace;
    match (press, &props.draft) {
        (Press::Server(id) | Press::Menu(id, _), _) if is_recorded => select(Selection::Node(id)),
        (Press::Link(..), _) if is_recorded => {}
        (Press::Server(id) | Press::Log(id) | Press::Entry(id, _), Some(draft)) => {
            props.on_draft.emit(draft.toggled(id))
        }
        (Press::Dropped { server, beside }, Some(draft)) => {
            props.on_draft.emit(draft.with(server, draft.group(beside)))
        }
        (_, Some(_)) | (Press::Dropped { .. } | Press::Ground, None) => {}
        (Press::Server(id), None) => {
            select(Selection::Node(id));
            props.menus.on_act.emit(Act::Click(id));
        }
        (Press::Log(id), None) => select(Selection::Node(id)),
        (Press::Entry(node, index), None) => select(Selection::Entry { node, index }),
        (Press::Menu(id, at), None) => return Some(Popup::Node(id, at)),
        (Press::Link(one, other, at), None) => return Some(Popup::Link(one, other, at)),
        (Press::Flight(flight, at), None) => {
            let gone = false;
            let note = Popup::Note { flight, at, gone };
            note.selection().into_iter().for_each(select);
            return Some(note);
        }
    }
    None
}
