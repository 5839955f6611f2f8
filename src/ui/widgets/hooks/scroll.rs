//! Scrolling for long tables that render only their visible part.

use std::ops::Range;

use web_sys::Element;
use yew::prelude::*;

use super::size::{SizeObserver, use_size};
use crate::ui::widgets::menu::focus;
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

    /// Returns the length of the content, and its visible length.
    fn lengths(self, element: &Element) -> (i32, i32) {
        match self {
            Self::Across => (element.scroll_width(), element.client_width()),
            Self::Down => (element.scroll_height(), element.client_height()),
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
    /// In pixels of the table.
    pub(crate) offset: f64,
    /// The visible length in pixels of the table.
    pub(crate) extent: f64,
    /// `true` while the table stays at its end as it grows.
    pub(crate) follows: bool,
    /// Scrolls to this many pixels from the start. `None` scrolls to the end and follows it.
    pub(crate) show: Callback<Option<f64>>,
    /// Like `show`, for a control that then disappears: the table takes the focus.
    pub(crate) go: Callback<Option<f64>>,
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

/// Returns a CSS length for `pixels` of a table.
pub(crate) fn length(pixels: f64) -> String {
    format!("calc({} * var(--unit))", Decimal(pixels))
}

/// Tracks an element whose content is `content` pixels long. With `may_follow`, it stays at the end
/// as the content grows, until the user scrolls back.
#[hook]
pub(crate) fn use_scroll(axis: Axis, content: f64, may_follow: bool) -> Scroll {
    let (node, unit) = (use_node_ref(), use_theme().figure);
    let (width, height) = use_size(&node).unwrap_or_default();
    let extent = if axis == Axis::Down { height } else { width } / unit;
    let end = (content - extent).max(0.0);
    // In page pixels. `None` follows the end, which so causes no extra render.
    let offset = use_state_eq(|| (!may_follow).then_some(0.0));
    let follows = offset.is_none();
    // The lengths at the last automatic scroll to the end. The listeners read `is_following` instead of `offset`,
    // because a slow rendering lags behind their events.
    let (settled, is_following) = (use_mut_ref(|| (0, 0)), use_mut_ref(|| may_follow));
    let (following, setter) = (is_following.clone(), offset.setter());
    let set_offset = Callback::from(move |offset: Option<f64>| {
        following.replace(offset.is_none());
        setter.set(offset);
    });
    use_effect_with((node.clone(), follows.then_some(end)), {
        let (settled, is_following) = (settled.clone(), is_following.clone());
        move |(node, end)| {
            let scroll_to_end = Box::new(move |element: &Element| {
                if *is_following.borrow() {
                    let lengths = axis.lengths(element);
                    // The browser clamps the offset.
                    axis.set_offset(element, lengths.0);
                    settled.replace(lengths);
                }
            });
            let observer = end.and_then(|_| SizeObserver::new(node, scroll_to_end));
            move || drop(observer)
        }
    });
    let (scrolled, set) = (node.clone(), set_offset.clone());
    let onscroll = Callback::from(move |_| {
        let Some(element) = scrolled.cast::<Element>() else {
            return;
        };
        let (offset, (length, extent)) = (axis.offset(&element), axis.lengths(&element));
        let is_at_end = may_follow && f64::from(length - extent) - offset <= END_SLACK;
        // A change of size also scrolls, before the table is back at its end.
        let is_by_user = *settled.borrow() == (length, extent);
        if is_at_end || is_by_user || !*is_following.borrow() {
            set.emit((!is_at_end).then_some(offset));
        }
    });
    let (scrolled, set) = (node.clone(), set_offset.clone());
    let show = Callback::from(move |pixels: Option<f64>| {
        let Some(element) = scrolled.cast::<Element>() else {
            return;
        };
        set.emit(pixels.map(|pixels| {
            axis.set_offset(&element, (pixels * unit) as i32);
            axis.offset(&element)
        }));
    });
    let scrolled = node.clone();
    let go = show.reform(move |pixels| {
        scrolled.cast::<Element>().inspect(focus);
        pixels
    });
    Scroll {
        node,
        onscroll,
        offset: offset.map_or(end, |offset| offset / unit),
        extent,
        follows,
        show,
        go,
    }
}
