//! Turns pointer and wheel events into drags, zooms and presses on a [`Surface`].

use std::cell::RefCell;
use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use super::surface::Surface;

/// Pixels that a pointer must move before it drags.
const SLACK: f64 = 5.0;
/// The zoom per pixel of the wheel, and the pixels in a wheel's line and page.
const WHEEL: f64 = 0.0016;
const LINE: f64 = 16.0;
const PAGE: f64 = 320.0;

#[derive(Clone)]
pub(crate) struct AxisGestures {
    held: Rc<RefCell<Pointers>>,
    area: NodeRef,
    surface: Rc<dyn Surface>,
    /// Page pixels per pixel of the drawing.
    scale: f64,
}

#[derive(Default)]
pub(crate) struct Pointers {
    down: Vec<(i32, (f64, f64))>,
    /// The point where the only pointer went down, until it drags.
    pressed: Option<(f64, f64)>,
}

impl AxisGestures {
    pub(crate) const fn new(
        held: Rc<RefCell<Pointers>>,
        area: NodeRef,
        surface: Rc<dyn Surface>,
        scale: f64,
    ) -> Self {
        Self {
            held,
            area,
            surface,
            scale,
        }
    }

    /// Returns the pointer's position in pixels of the drawing.
    fn place(&self, event: &MouseEvent) -> Option<(f64, f64)> {
        let area = self.area.cast::<Element>()?.get_bounding_client_rect();
        let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
        let place = |away: f64| away / self.scale;
        Some((place(x - area.left()), place(y - area.top())))
    }

    pub(crate) fn pointer_down(&self, event: &PointerEvent) {
        let area = self.area.cast::<Element>();
        let Some((area, at)) = area.zip(self.place(event)) else {
            return;
        };
        if event.button() != 0 || area.set_pointer_capture(event.pointer_id()).is_err() {
            return;
        }
        let mut held = self.held.borrow_mut();
        held.down.retain(|&(id, _)| id != event.pointer_id());
        held.down.push((event.pointer_id(), at));
        held.pressed = (held.down.len() == 1).then_some(at);
    }

    pub(crate) fn pointer_move(&self, event: &PointerEvent) {
        let Some(at) = self.place(event) else {
            return;
        };
        let mut held = self.held.borrow_mut();
        let Pointers { down, pressed } = &mut *held;
        let Some(place) = down.iter().position(|&(id, _)| id == event.pointer_id()) else {
            drop(held);
            if event.pointer_type() == "mouse" {
                self.surface.point(Some(at));
            }
            return;
        };
        if let Some(began) = *pressed {
            if (at.0 - began.0).hypot(at.1 - began.1) < SLACK {
                return;
            }
            *pressed = None;
        }
        let before = std::mem::replace(&mut down[place].1, at);
        let other = down[..].iter().find(|&&(id, _)| id != event.pointer_id());
        let other = other.map(|&(_, at)| at).filter(|_| down.len() == 2);
        drop(held);
        match other {
            Some(other) => self.pinch(before, at, other),
            None => self.surface.drag(at.0 - before.0, at.1 - before.1),
        }
    }

    fn pinch(&self, before: (f64, f64), at: (f64, f64), other: (f64, f64)) {
        let apart = |one: (f64, f64)| (one.0 - other.0).hypot(one.1 - other.1).max(1.0);
        let middle = (at.0 + other.0) / 2.0;
        self.surface.zoom(apart(before) / apart(at), Some(middle));
        self.surface.drag((at.0 - before.0) / 2.0, 0.0);
    }

    /// A pointer that has not dragged presses the surface.
    pub(crate) fn pointer_up(&self, event: &PointerEvent) {
        if let Some(at) = self.release(event) {
            self.surface.press(at, event.pointer_type() == "mouse");
        }
    }

    pub(crate) fn pointer_cancel(&self, event: &PointerEvent) {
        self.release(event);
    }

    fn release(&self, event: &PointerEvent) -> Option<(f64, f64)> {
        let mut held = self.held.borrow_mut();
        held.down.retain(|&(id, _)| id != event.pointer_id());
        held.pressed.take()
    }

    pub(crate) fn pointer_leave(&self, _: &PointerEvent) {
        self.surface.point(None);
    }

    /// Vertical scrolling zooms, and horizontal scrolling pans.
    pub(crate) fn wheel(&self, event: &WheelEvent) {
        event.prevent_default();
        let unit = match event.delta_mode() {
            WheelEvent::DOM_DELTA_LINE => LINE,
            WheelEvent::DOM_DELTA_PAGE => PAGE,
            _ => 1.0,
        } / self.scale;
        let (right, down) = (event.delta_x() * unit, event.delta_y() * unit);
        if event.shift_key() && right == 0.0 {
            self.surface.drag(-down, 0.0);
        } else if right.abs() > down.abs() {
            self.surface.drag(-right, 0.0);
        } else {
            let x = self.place(event).map(|(x, _)| x);
            self.surface.zoom((down * self.scale * WHEEL).exp(), x);
        }
    }
}
