//! Scrolling for long tables that render only their visible part.

use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;

use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::observer::Observer;
use crate::ui::widgets::text::Decimal;
use crate::ui::widgets::theme::use_theme;

/// The direction in which a table scrolls.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Axis {
    Across,
    Down,
}

impl Axis {
    fn offset(self, element: &Element) -> f64 {
        f64::from(match self {
            Self::Across => element.scroll_left(),
            Self::Down => element.scroll_top(),
        })
    }

    fn set_offset(self, element: &Element, pixels: i32) {
        match self {
            Self::Across => element.set_scroll_left(pixels),
            Self::Down => element.set_scroll_top(pixels),
        }
    }

    fn extent(self, element: &Element) -> f64 {
        f64::from(match self {
            Self::Across => element.client_width(),
            Self::Down => element.client_height(),
        })
    }

    fn length(self, element: &Element) -> i32 {
        match self {
            Self::Across => element.scroll_width(),
            Self::Down => element.scroll_height(),
        }
    }
}

/// Offsets are rounded, so this many pixels from the end count as the end.
const END_SLACK: f64 = 4.0;

/// The scroll position of a table, and the handles that keep it up to date.
pub(crate) struct Scroll {
    /// Attach this and `onscroll` to the scrolling element.
    pub(crate) node: NodeRef,
    pub(crate) onscroll: Callback<Event>,
    /// Page pixels per pixel of the table.
    pub(crate) unit: f64,
    /// In pixels of the table.
    pub(crate) offset: f64,
    /// The visible length in pixels of the table.
    pub(crate) extent: f64,
    /// `true` while the table stays at its end as it grows.
    pub(crate) follows: bool,
    /// Scrolls to the end and follows it.
    pub(crate) jump: Callback<MouseEvent>,
    /// Scrolls to this many pixels from the start.
    pub(crate) go: Callback<f64>,
}

impl Scroll {
    /// Returns the visible ones of `count` items of `size` pixels, plus `spare` on each side so
    /// that a short scroll shows no gap.
    pub(crate) fn window(&self, size: f64, count: usize, spare: usize) -> Range<usize> {
        let first = (self.offset / size) as usize;
        let last = ((self.offset + self.extent) / size).ceil() as usize;
        first.saturating_sub(spare).min(count)..last.saturating_add(spare).min(count)
    }

    /// Returns the fully visible items, or else the first partly visible one. Fixed content covers
    /// `beside` pixels of the element.
    pub(crate) fn in_sight(&self, size: f64, count: usize, beside: f64) -> Range<usize> {
        let first = (self.offset / size).ceil() as usize;
        let end = ((self.offset + self.extent - beside) / size) as usize;
        let first = first.min(count.saturating_sub(1));
        first..end.max(first + 1).min(count)
    }
}

/// While `follows` is set, the offset is implicitly the end, so following causes no extra render.
#[derive(Clone, Copy, PartialEq)]
struct ScrollPosition {
    offset: f64,
    extent: f64,
    follows: bool,
}

enum ScrollChange {
    Scrolled {
        offset: f64,
        at_end: bool,
        /// `true` if no change of size can have caused the scroll.
        by_user: bool,
    },
    Resized {
        extent: f64,
    },
    Jump,
}

impl Reducible for ScrollPosition {
    type Action = ScrollChange;

    fn reduce(self: Rc<Self>, change: ScrollChange) -> Rc<Self> {
        Rc::new(match change {
            ScrollChange::Scrolled { at_end: true, .. } | ScrollChange::Jump => Self {
                offset: 0.0,
                follows: true,
                ..*self
            },
            // The content has just changed its size, and will be scrolled to its end.
            ScrollChange::Scrolled { by_user: false, .. } if self.follows => *self,
            ScrollChange::Scrolled { offset, .. } => Self {
                offset,
                follows: false,
                ..*self
            },
            ScrollChange::Resized { extent } => Self { extent, ..*self },
        })
    }
}

/// Returns a CSS length for `pixels` of a table.
pub(crate) fn length(pixels: f64) -> String {
    format!("calc({} * var(--unit))", Decimal(pixels))
}

/// Tracks an element whose content is `content` pixels long. With `may_follow`, it stays at the end
/// as the content grows, until the user scrolls back.
#[hook]
pub(crate) fn use_scroll(axis: Axis, content: f64, may_follow: bool) -> Scroll {
    let node = use_node_ref();
    let unit = use_theme().figure;
    let place = use_reducer_eq(|| ScrollPosition {
        offset: 0.0,
        extent: 0.0,
        follows: may_follow,
    });
    use_resize(node.clone(), axis, place.dispatcher());

    let extent = place.extent / unit;
    let end = (content - extent).max(0.0);
    let settled = use_mut_ref(|| (0, 0.0));
    let settler = use_settler(node.clone(), axis, settled.clone());
    {
        let node = node.clone();
        use_effect_with((end, place.follows), move |&(_, follows)| {
            if let Some(element) = node.cast::<Element>().filter(|_| follows) {
                settler.observe(&element);
            }
        });
    }
    let onscroll = {
        let (node, dispatcher) = (node.clone(), place.dispatcher());
        use_callback((), move |_: Event, ()| {
            let Some(element) = node.cast::<Element>() else {
                return;
            };
            let offset = axis.offset(&element);
            let (length, extent) = (axis.length(&element), axis.extent(&element));
            dispatcher.dispatch(ScrollChange::Scrolled {
                offset,
                at_end: may_follow && f64::from(length) - extent - offset <= END_SLACK,
                by_user: *settled.borrow() == (length, extent),
            });
        })
    };
    let jump = {
        let (node, dispatcher) = (node.clone(), place.dispatcher());
        use_callback((), move |_: MouseEvent, ()| {
            if let Some(element) = node.cast::<HtmlElement>() {
                // The focused button disappears, so the table takes the focus.
                let _ = element.focus();
            }
            dispatcher.dispatch(ScrollChange::Jump)
        })
    };
    let go = {
        let (node, dispatcher) = (node.clone(), place.dispatcher());
        use_callback(unit, move |pixels: f64, unit| {
            if let Some(element) = node.cast::<Element>() {
                axis.set_offset(&element, (pixels * unit) as i32);
                dispatcher.dispatch(ScrollChange::Scrolled {
                    offset: axis.offset(&element),
                    at_end: false,
                    by_user: true,
                });
            }
        })
    };
    Scroll {
        node,
        onscroll,
        unit,
        offset: if place.follows {
            end
        } else {
            place.offset / unit
        },
        extent,
        follows: place.follows,
        jump,
        go,
    }
}

/// The length of the content and the visible extent at the last automatic scroll to the end.
type Settled = Rc<RefCell<(i32, f64)>>;

/// Returns an observer that scrolls the element to its end once after each `observe`.
#[hook]
fn use_settler(node: NodeRef, axis: Axis, settled: Settled) -> Rc<Observer> {
    let settler = use_memo((), move |()| {
        Observer::new(move |observer| {
            observer.disconnect();
            let Some(element) = node.cast::<Element>() else {
                return;
            };
            let length = axis.length(&element);
            // The browser clamps the offset.
            axis.set_offset(&element, length);
            settled.replace((length, axis.extent(&element)));
        })
    });
    let observer = settler.clone();
    use_effect_with((), move |()| move || observer.disconnect());
    settler
}

/// Tracks the element's extent, which is 0 while it is hidden.
#[hook]
fn use_resize(node: NodeRef, axis: Axis, place: UseReducerDispatcher<ScrollPosition>) {
    use_effect_with(node, move |node| {
        let element = node.cast::<Element>();
        let measure = {
            let element = element.clone();
            move || {
                if let Some(element) = &element {
                    place.dispatch(ScrollChange::Resized {
                        extent: axis.extent(element),
                    });
                }
            }
        };
        measure();
        let observer = Observer::new(move |_| measure());
        if let Some(element) = &element {
            observer.observe(element);
        }
        move || observer.disconnect()
    });
}
