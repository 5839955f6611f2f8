//! Scrolls the current part of a card into view. A narrow screen needs this, because the card is below the cluster.

use std::ops::Range;

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use super::reading::Onward;

/// The part of a narrow window between the cluster and the transport bar, as fractions of the window's height.
const FREE: Range<f64> = 0.42..0.9;

/// Focuses the heading of a new card. If the page's header was scrolled away, it stays so.
pub(super) fn begin(head: &NodeRef) {
    let (Some(window), Some(head)) = (web_sys::window(), head.cast::<HtmlElement>()) else {
        return;
    };
    let lab = head.closest(".lab").ok().flatten();
    let lab = lab.and_then(|lab| lab.dyn_into::<HtmlElement>().ok());
    let top = lab.map_or(0.0, |lab| f64::from(lab.offset_top()));
    let is_out_of_sight = window.scroll_y().is_ok_and(|scrolled| scrolled >= top);
    // The heading has a `tabindex`, so this cannot fail.
    let _ = head.focus();
    window.scroll_to_with_x_and_y(0.0, if is_out_of_sight { top } else { 0.0 });
}

/// Scrolls to the cluster at the top of the lab.
pub(super) fn leave() {
    if let Some(window) = web_sys::window() {
        window.scroll_to_with_x_and_y(0.0, 0.0);
    }
}

/// Scrolls to the views of a question while the run plays, and to the explanation afterwards.
pub(super) fn show(told: &NodeRef, onward: Onward, is_task: bool) {
    let (Some(window), Some(told)) = (web_sys::window(), told.cast::<HtmlElement>()) else {
        return;
    };
    let side = told.closest(".lesson-side").ok().flatten();
    let views = side.and_then(|side| side.query_selector(".card-views").ok().flatten());
    if let Some(views) = views.filter(|_| !is_task && onward == Onward::Skip) {
        return views.scroll_into_view();
    }
    let height = window
        .inner_height()
        .ok()
        .and_then(|height| height.as_f64());
    let place = told.get_bounding_client_rect();
    let is_free = |at: f64| FREE.contains(&(at / height.unwrap_or(f64::INFINITY)));
    if !is_free(place.top()) || !is_free(place.bottom()) {
        told.scroll_into_view_with_bool(false);
    }
}
