//! Turns events of the pointer and the keyboard into [`Press`]es. One listener on the stage gets the events of the
//! canvas and of the servers' buttons. The buttons of messages, clients, regions and quick actions emit their own presses.

use std::cell::RefCell;
use std::rc::Rc;

use flotilla_raft::NodeId;
use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::Press;
use super::player::{MOUSE_REACH, StagePlayer};
use super::target::HitTarget;
use crate::ui::widgets::arrows::move_focus;
use crate::ui::widgets::hooks::wake;
use crate::ui::widgets::menu::focus;
use crate::ui::widgets::point::Point;

/// Before an audience, the arrows turn the stops or the cards even while a server has the focus.
pub(crate) const PRESENTED_SERVER: &str =
    ":is(.presentation, :fullscreen .lesson:has(.story)) [data-node]";

/// A finger that rests this long on a server opens its menu.
const LONG_PRESS_MS: u32 = 500;
/// A pointer that moves further, in pixels, drags.
const SLOP: f64 = 8.0;
const FINGER_REACH: f64 = 24.0;
/// A mouse that moves further from its click gets tips again.
const CLICK_REACH: f64 = 40.0;

#[derive(Clone)]
pub(super) struct Gestures {
    pub root: NodeRef,
    pub player: Rc<RefCell<StagePlayer>>,
    pub held: Rc<RefCell<HeldPointer>>,
    pub can_drag: bool,
    pub on_press: Callback<Press>,
}

/// A pointer that went down on a server or a message.
#[derive(Default)]
pub(super) struct HeldPointer {
    start: Option<(NodeId, Point)>,
    /// A message moves on before the click ends.
    flight: Option<HitTarget>,
    /// Dropping the timer cancels the long press.
    long_press: Option<Timeout>,
    /// `true` if the next click only ends a long press or a drag.
    swallows_click: bool,
    /// The place of the last click on a server. Near it, no tip appears, because it would cover the effect of the click.
    clicked: Option<Point>,
}

impl Gestures {
    /// Returns a listener that calls `handle`.
    pub fn on<E: 'static>(&self, handle: fn(&Self, &E)) -> Callback<E> {
        let gestures = self.clone();
        Callback::from(move |event: E| handle(&gestures, &event))
    }

    /// Turns a point of the window into one of the stage.
    fn within(&self, x: f64, y: f64) -> Point {
        let stage = self
            .root
            .cast::<Element>()
            .map(|root| root.get_bounding_client_rect());
        stage.map_or(Point::new(x, y), |stage| {
            Point::new(x - stage.left(), y - stage.top())
        })
    }

    fn point(&self, event: &MouseEvent) -> Point {
        self.within(event.client_x().into(), event.client_y().into())
    }

    pub fn down(&self, event: &PointerEvent) {
        let at = self.point(event);
        let server = if event.button() == 0 {
            server_of(event)
        } else {
            None
        };
        let start = server.as_ref().map(|&(id, _)| (id, at));
        let is_long_press = event.pointer_type() != "mouse" && !self.can_drag;
        let long_press = match server {
            Some((id, button)) if is_long_press => Some(self.start_long_press(id, button, at)),
            _ => None,
        };

        let target = self.player.borrow().target(at, reach(event));
        self.held.replace(HeldPointer {
            start,
            flight: target.filter(|target| matches!(target, HitTarget::Flight(..))),
            long_press,
            swallows_click: false,
            clicked: None,
        });
    }

    fn start_long_press(&self, id: NodeId, button: Element, at: Point) -> Timeout {
        let gestures = self.clone();
        Timeout::new(LONG_PRESS_MS, move || {
            gestures.held.borrow_mut().swallows_click = true;
            // The menu returns the focus to the element that had it.
            focus(&button);
            gestures.on_press.emit(Press::Menu(id, at));
        })
    }

    pub fn moved(&self, event: &PointerEvent) {
        let at = self.point(event);
        let mut held = self.held.borrow_mut();
        let mut player = self.player.borrow_mut();
        held.clicked
            .take_if(|clicked| clicked.distance(at) > CLICK_REACH);
        player.mouse = (event.pointer_type() == "mouse" && held.clicked.is_none()).then_some(at);
        wake();

        let Some((id, start)) = held.start else {
            return;
        };
        let is_drag = player.dragged.is_some() || start.distance(at) > SLOP;
        if !is_drag {
            return;
        }

        held.long_press = None;
        if self.can_drag {
            if let Some((_, button)) = server_of(event) {
                // It fails only if the pointer is gone, and then the drag ends anyway.
                let _ = button.set_pointer_capture(event.pointer_id());
            }
            player.dragged = Some((id, at.moved(-start.x, -start.y)));
        }
    }

    /// The pointer is lifted or cancelled, or it leaves the stage.
    pub fn ended(&self, event: &PointerEvent) {
        let mut held = self.held.borrow_mut();
        let mut player = self.player.borrow_mut();
        let mut dropped = player.drop_dragged();
        if event.type_() != "pointerup" {
            dropped = None;
            player.mouse = None;
        }

        held.start = None;
        held.long_press = None;
        held.swallows_click |= dropped.is_some();
        drop((held, player));

        wake();
        if let Some((server, beside)) = dropped {
            self.on_press.emit(Press::Dropped { server, beside });
        }
    }

    /// After a touch the browser sends mouse events, which would take the focus from a menu and close it.
    pub fn touch_ended(&self, event: &TouchEvent) {
        if std::mem::take(&mut self.held.borrow_mut().swallows_click) {
            event.prevent_default();
        }
    }

    pub fn click(&self, event: &MouseEvent) {
        if std::mem::take(&mut self.held.borrow_mut().swallows_click) {
            return;
        }
        if let Some((id, _)) = server_in(event, "data-menu") {
            return self.on_press.emit(Press::Menu(id, self.point(event)));
        }
        if let Some((id, _)) = server_of(event).or_else(|| server_in(event, "data-restart")) {
            self.held.borrow_mut().clicked = Some(self.point(event));
            self.player.borrow_mut().mouse = None;
            wake();

            return self.on_press.emit(Press::Server(id));
        }

        let at = self.point(event);
        let flight = self.held.borrow_mut().flight.take();
        let target = flight.or_else(|| self.player.borrow().target(at, reach(event)));
        if is_finger(event) && matches!(target, Some(HitTarget::Sign(_))) {
            // A finger cannot hover, so the sentence of a mark stays until the next touch.
            self.player.borrow_mut().mouse = Some(at);
            wake();
        }

        self.on_press.emit(match target {
            Some(HitTarget::Server(id)) => Press::Server(id),
            Some(HitTarget::Label(id)) => Press::Label(id, at),
            Some(HitTarget::Flight(flight, at)) => Press::Flight(flight.selection(), at),
            Some(HitTarget::Link(one, other)) => Press::Link(one, other, at),
            Some(HitTarget::Line([one, other])) => Press::Line(one, other, at),
            Some(HitTarget::Sign(_)) | None => Press::Ground,
        });
    }

    pub fn context_menu(&self, event: &MouseEvent) {
        if let Some((id, _)) = server_of(event) {
            event.prevent_default();
            // A finger's long press has opened the menu already.
            if !self.held.borrow().swallows_click {
                self.on_press.emit(Press::Menu(id, self.point(event)));
            }
        }
    }

    pub fn key(&self, event: &KeyboardEvent) {
        let Some((id, button)) = server_of(event) else {
            return;
        };
        let key = event.key();
        if key == "ContextMenu" || key == "F10" && event.shift_key() {
            let disc = button.get_bounding_client_rect();
            let at = self.within(
                disc.left().midpoint(disc.right()),
                disc.top().midpoint(disc.bottom()),
            );
            event.prevent_default();
            self.on_press.emit(Press::Menu(id, at));
        } else if key == "Enter" && event.repeat() {
            event.prevent_default();
        } else if closest(event, PRESENTED_SERVER).is_none() {
            move_focus(event, "[role=group]", "[data-node]");
        }
    }
}

fn is_finger(event: &MouseEvent) -> bool {
    let pointer = event.dyn_ref::<PointerEvent>();
    pointer.is_some_and(|pointer| pointer.pointer_type() == "touch")
}

fn reach(event: &MouseEvent) -> f64 {
    if is_finger(event) {
        FINGER_REACH
    } else {
        MOUSE_REACH
    }
}

fn closest(event: &Event, selector: &str) -> Option<Element> {
    event
        .target()?
        .dyn_into::<Element>()
        .ok()?
        .closest(selector)
        .ok()?
}

pub(super) fn server_of(event: &Event) -> Option<(NodeId, Element)> {
    server_in(event, "data-node")
}

/// The button around the event's target whose `attribute` has the number of a server.
fn server_in(event: &Event, attribute: &str) -> Option<(NodeId, Element)> {
    let button = closest(event, &format!("[{attribute}]"))?;
    Some((
        NodeId::new(button.get_attribute(attribute)?.parse().ok()?)?,
        button,
    ))
}
