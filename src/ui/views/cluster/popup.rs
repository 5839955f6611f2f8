//! What floats over the figure: the menu of a node or a link, the note of a message, what a load, a chaos
//! or the network is to be like. One at a time.

use std::cell::RefCell;
use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use super::conditions::{ConditionsProps, conditions};
use super::course::CourseForm;
use super::menus::{Choice, link_name, of_link, of_node_menu};
use super::note::Note;
use crate::raft::NodeId;
use crate::scenario::{InFlight, Verb};
use crate::sim::{Activity, NetworkConfig};
use crate::ui::session::act::Act;
use crate::ui::session::selection::Selection;
use crate::ui::session::view::{Flight, FlightKey, Freight, MovingRef, NodeView};
use crate::ui::widgets::hooks::{After, use_frames_while};
use crate::ui::widgets::menu::{Item, Menu, focus};
use crate::ui::widgets::point::Point;
use crate::ui::widgets::text::{Lang, sentence, use_lang};

/// What floats, at a point in pixels of the page from the figure's corner.
#[derive(Clone, PartialEq)]
pub enum Popup {
    /// The menu of a node.
    Node(NodeId, Point),
    /// The menu of a link.
    Link(NodeId, NodeId, Point),
    /// What a load or a chaos is to be.
    Course(Activity),
    /// What the network is like.
    Conditions,
    /// The note of a message.
    Note {
        /// The message.
        flight: Flight,
        /// Where it was.
        at: Point,
        /// Whether it has arrived or died since.
        gone: bool,
    },
}

impl Popup {
    /// The number of what it is a note of.
    pub fn noted(&self) -> Option<FlightKey> {
        match self {
            Self::Note { flight, .. } => Some(flight.key()),
            _ => None,
        }
    }

    /// The message between nodes whose note it is, or the operation.
    pub(crate) fn selection(&self) -> Option<Selection> {
        match self {
            Self::Note { flight, .. } => Some(match flight.freight {
                Freight::Operation { number, .. } => Selection::Operation(number),
                _ => Selection::Message(flight.id),
            }),
            _ => None,
        }
    }

    /// The same, its message being no longer on its way, or again.
    pub fn gone(self, gone: bool) -> Self {
        match self {
            Self::Note { flight, at, .. } => Self::Note { flight, at, gone },
            other => other,
        }
    }
}

/// Props of [`Floating`].
#[derive(Properties, PartialEq, Clone)]
pub struct FloatingProps {
    /// What floats.
    pub popup: UseStateHandle<Option<Popup>>,
    /// The nodes.
    pub nodes: Rc<[NodeView]>,
    /// What is cut.
    pub cuts: Rc<[(NodeId, NodeId)]>,
    /// What moves.
    pub moving: MovingRef,
    /// What the network is like.
    pub network: NetworkConfig,
    /// The run's seed.
    pub seed: u64,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// Another selection.
    pub on_select: Callback<Option<NodeId>>,
    /// What the user does.
    pub on_act: Callback<Act>,
}

/// What floats over the figure now, if anything; the focus goes back to what had it before.
#[function_component]
pub fn Floating(props: &FloatingProps) -> Html {
    let lang = use_lang();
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
        Some(Popup::Node(id, at)) => match props.nodes.iter().find(|node| node.id == *id) {
            Some(node) => {
                let selected = props.selected == Some(*id);
                let items = of_node_menu(node, &props.nodes, &props.cuts, selected, lang);
                choices(props, lang, id.to_string(), *at, items, close)
            }
            None => Html::default(),
        },
        Some(Popup::Link(one, other, at)) => {
            let items = of_link(*one, *other, &props.cuts, lang);
            choices(
                props,
                lang,
                link_name(*one, *other, lang),
                *at,
                items,
                close,
            )
        }
        Some(Popup::Course(course)) => {
            let (moving, seed) = (props.moving.clone(), props.seed);
            let on_act = props.on_act.clone();
            html! { <CourseForm course={*course} {moving} {seed} {on_act} on_close={close} /> }
        }
        Some(Popup::Conditions) => {
            let on_act = props.on_act.clone();
            let network = props.network;
            let form = ConditionsProps {
                network,
                on_act,
                on_close: close,
            };
            conditions(&form, lang)
        }
        Some(Popup::Note { flight, at, gone }) => {
            let act = props.on_act.clone();
            let then = close.clone();
            let on_drop = Callback::from(move |id| {
                act.emit(Act::DoToMessage(id, Verb::Drop(InFlight::default())));
                then.emit(true);
            });
            let on_close = close.reform(|()| true);
            html! { <Note flight={flight.clone()} at={*at} gone={*gone} {on_drop} {on_close} /> }
        }
    }
}

/// What had the focus when something first floated.
#[hook]
fn use_opener(open: bool) -> Rc<RefCell<Option<Element>>> {
    let opener = use_mut_ref(|| None::<Element>);
    let was = use_mut_ref(|| false);
    // While rendering: once the menu is in the page, it has the focus.
    if open && !was.replace(open) {
        let page = web_sys::window().and_then(|window| window.document());
        *opener.borrow_mut() = page.and_then(|page| page.active_element());
    }
    was.replace(open);
    opener
}

/// A menu each of whose items is a choice.
fn choices(
    props: &FloatingProps,
    lang: Lang,
    label: String,
    at: Point,
    all: Vec<(Item, Choice)>,
    on_close: Callback<bool>,
) -> Html {
    let (mut items, choices): (Vec<Item>, Vec<Choice>) = all.into_iter().unzip();
    for (item, choice) in items.iter_mut().zip(&choices) {
        if let Choice::Act(Act::Do(verb)) = choice
            && item.barred.is_none()
        {
            let obstacle = props.moving.0.obstacle(verb);
            item.barred = obstacle.map(|obstacle| sentence(obstacle.say(lang)).into());
        }
    }
    let (act, select, close) = (
        props.on_act.clone(),
        props.on_select.clone(),
        on_close.clone(),
    );
    let on_pick = Callback::from(move |index: usize| {
        match choices.get(index) {
            Some(Choice::Act(then)) => act.emit(then.clone()),
            Some(Choice::Select(then)) => select.emit(*then),
            None => {}
        }
        close.emit(true);
    });
    html! { <Menu {label} {at} {items} {on_pick} {on_close} /> }
}
