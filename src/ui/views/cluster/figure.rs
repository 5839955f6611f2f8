//! The stage's canvas with the menus and notes over it. This module decides what a press does.

use std::rc::Rc;

use yew::prelude::*;

use super::grouping::Grouping;
use super::popup::{Floating, FloatingProps, Popup};
use super::text::node_name;
use crate::raft::NodeId;
use crate::sim::NetworkConfig;
use crate::ui::session::act::Act;
use crate::ui::session::selection::Selection;
use crate::ui::session::view::{MovingRef, NodeView};
use crate::ui::views::stage::{Press, StageCanvas};
use crate::ui::widgets::text::use_lang;

#[derive(Properties, PartialEq, Clone)]
pub struct FigureProps {
    pub nodes: Rc<[NodeView]>,
    /// Each cut link in one direction.
    pub cuts: Rc<[(NodeId, NodeId)]>,
    pub moving: MovingRef,
    pub selected: Option<NodeId>,
    pub on_select: Callback<Option<NodeId>>,
    /// The number of the selected message.
    pub message: Option<u64>,
    /// Selects a message, an operation or an entry.
    pub(crate) on_flight: Callback<Selection>,
    pub on_act: Callback<Act>,
    /// The groups of a partition while the reader chooses them.
    pub draft: Option<Grouping>,
    pub on_draft: Callback<Grouping>,
    pub popup: UseStateHandle<Option<Popup>>,
    pub network: NetworkConfig,
    pub seed: u64,
}

#[function_component]
pub fn Figure(props: &FigureProps) -> Html {
    let on_press = use_callback(props.clone(), |pressed, props| press(props, pressed));
    let on_gone = use_callback(props.popup.clone(), |gone: bool, popup| {
        let then = (**popup).clone().map(|popup| popup.gone(gone));
        if then != **popup {
            popup.set(then);
        }
    });
    let lang = use_lang();
    let name = use_callback(lang, |node, &lang| node_name(&node, lang));
    let noted = (*props.popup).as_ref().and_then(Popup::noted);
    let floating = FloatingProps {
        popup: props.popup.clone(),
        nodes: props.nodes.clone(),
        cuts: props.cuts.clone(),
        moving: props.moving.clone(),
        network: props.network,
        seed: props.seed,
        selected: props.selected,
        on_select: props.on_select.clone(),
        on_act: props.on_act.clone(),
    };
    html! {
        <StageCanvas session={props.moving.0.clone()} selected={props.selected}
            selected_flight={noted.or(props.message.map(|id| (true, id)))}
            draft={props.draft.as_ref().map(Grouping::groups)} {name} {on_press} {on_gone}>
            <Floating ..floating />
        </StageCanvas>
    }
}

fn press(props: &FigureProps, press: Press) {
    if let Some(draft) = &props.draft {
        return match press {
            Press::Server(id) | Press::Log(id) | Press::Entry(id, _) => {
                props.on_draft.emit(draft.toggled(id))
            }
            Press::Dropped { server, beside } => {
                props.on_draft.emit(draft.with(server, draft.group(beside)))
            }
            Press::Menu(..) | Press::Flight(..) | Press::Link(..) | Press::Ground => {}
        };
    }
    let mut popup = None;
    match press {
        Press::Server(id) => {
            props.on_select.emit(Some(id));
            props.on_act.emit(Act::Click(id));
        }
        Press::Log(id) => props.on_select.emit(Some(id)),
        Press::Entry(node, index) => props.on_flight.emit(Selection::Entry { node, index }),
        Press::Menu(id, at) => popup = Some(Popup::Node(id, at)),
        Press::Link(one, other, at) => popup = Some(Popup::Link(one, other, at)),
        Press::Flight(flight, at) => {
            popup = Some(Popup::Note {
                flight,
                at,
                gone: false,
            })
        }
        Press::Dropped { .. } | Press::Ground => {}
    }
    if let Some(selection) = popup.as_ref().and_then(Popup::selection) {
        props.on_flight.emit(selection);
    }
    props.popup.set(popup);
}
