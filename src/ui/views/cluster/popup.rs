//! The one thing that floats over the stage: the menu of a server or a link, or the note of a message.

use std::cell::RefCell;
use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use super::menus::{Menus, link_name};
use super::note::Note;
use crate::raft::NodeId;
use crate::scenario::{InFlight, Verb};
use crate::ui::session::act::Act;
use crate::ui::session::selection::Selection;
use crate::ui::session::view::{Flight, FlightKey, Freight};
use crate::ui::widgets::dom;
use crate::ui::widgets::hooks::{After, use_frames_while};
use crate::ui::widgets::menu::{Item, focus};
use crate::ui::widgets::point::Point;
use crate::ui::widgets::popover::ContextMenu;

/// Points are in page pixels from the stage's corner.
#[derive(Clone, PartialEq)]
pub enum Popup {
    Node(NodeId, Point),
    Link(NodeId, NodeId, Point),
    Note {
        flight: Flight,
        at: Point,
        /// The message has arrived or was lost since.
        gone: bool,
    },
}

impl Popup {
    /// Returns the key of the note's flight.
    pub fn noted(&self) -> Option<FlightKey> {
        match self {
            Self::Note { flight, .. } => Some(flight.key()),
            _ => None,
        }
    }

    /// Returns the note's message or operation.
    pub(crate) fn selection(&self) -> Option<Selection> {
        match self {
            Self::Note { flight, .. } => Some(match flight.freight {
                Freight::Operation { number, .. } => Selection::Operation(number),
                _ => Selection::Message(flight.id),
            }),
            _ => None,
        }
    }

    /// Updates a note after its message has ended, or has reappeared through a move in time.
    pub fn gone(self, gone: bool) -> Self {
        match self {
            Self::Note { flight, at, .. } => Self::Note { flight, at, gone },
            other => other,
        }
    }
}

#[derive(Properties, PartialEq, Clone)]
pub struct FloatingProps {
    pub popup: UseStateHandle<Option<Popup>>,
    pub menus: Menus,
    pub selected: Option<NodeId>,
    pub(crate) on_select: Callback<Option<Selection>>,
}

/// Closing a popup returns the focus to its opener.
#[function_component]
pub fn Floating(props: &FloatingProps) -> Html {
    let (menus, lang) = (&props.menus, props.menus.lang);
    let opener = use_opener(props.popup.is_some());
    // While time runs, the reasons in a menu can change.
    let update = use_force_update();
    let again = use_callback((), move |_: f64, ()| {
        update.force_update();
        After::Rest
    });
    let is_menu = matches!(*props.popup, Some(Popup::Node(..) | Popup::Link(..)));
    use_frames_while(is_menu, again);
    let close = {
        let popup = props.popup.clone();
        Callback::from(move |back: bool| {
            if let Some(element) = opener.borrow().as_ref().filter(|_| back) {
                focus(element);
            }
            popup.set(None);
        })
    };
    match &*props.popup {
        None => Html::default(),
        Some(Popup::Node(id, at)) => {
            let items = menus.of_server(*id, props.selected == Some(*id), &props.on_select);
            menu(id.to_string(), *at, items, close)
        }
        Some(Popup::Link(one, other, at)) => menu(
            link_name(*one, *other, lang),
            *at,
            menus.of_link(*one, *other),
            close,
        ),
        Some(Popup::Note { flight, at, gone }) => {
            let act = menus.on_act.clone();
            let then = close.clone();
            let on_drop = Callback::from(move |id| {
                act.emit(Act::DoToMessage(id, Verb::Drop(InFlight::default())));
                then.emit(true);
            });
            let on_drop = (!menus.session.run().is_trace).then_some(on_drop);
            let on_close = close.reform(|()| true);
            html! { <Note flight={flight.clone()} at={*at} gone={*gone} {on_drop} {on_close} /> }
        }
    }
}

/// The element that had the focus when the popup opened.
#[hook]
fn use_opener(open: bool) -> Rc<RefCell<Option<Element>>> {
    let opener = use_mut_ref(|| None::<Element>);
    let was = use_mut_ref(|| false);
    // Read it during the render, because the mounted menu takes the focus.
    if open && !was.replace(open) {
        *opener.borrow_mut() = dom::document().and_then(|page| page.active_element());
    }
    was.replace(open);
    opener
}

/// Every item also closes the menu.
fn menu(label: String, at: Point, mut items: Vec<Item>, on_close: Callback<bool>) -> Html {
    for item in &mut items {
        let (on_pick, on_close) = (item.on_pick.clone(), on_close.clone());
        item.on_pick = Callback::from(move |()| {
            on_pick.emit(());
            on_close.emit(true);
        });
    }
    html! { if !items.is_empty() { <ContextMenu {label} {at} {items} {on_close} /> } }
}
