//! Shortcuts to the browser's document.

use wasm_bindgen::JsCast;
use web_sys::{
    Document, Element, HtmlCanvasElement, HtmlElement, ScrollIntoViewOptions, ScrollLogicalPosition,
};
use yew::NodeRef;

/// Returns `None` in a worker.
pub(crate) fn document() -> Option<Document> {
    web_sys::window()?.document()
}

/// Returns the `<html>` element.
pub(crate) fn root() -> Option<Element> {
    document()?.document_element()
}

/// Focuses the first element within `parent` that matches `selector`, if there is one.
pub(crate) fn focus_within(parent: &NodeRef, selector: &str) {
    let parent = parent.cast::<Element>();
    if let Some(found) = parent.and_then(|parent| parent.query_selector(selector).ok()?) {
        // An element that cannot take the focus leaves it where it is.
        let _ = found.unchecked_into::<HtmlElement>().focus();
    }
}

/// Returns the elements within `parent` that match `selector`.
pub(crate) fn all(parent: &Element, selector: &str) -> Vec<Element> {
    let Ok(found) = parent.query_selector_all(selector) else {
        return Vec::new();
    };
    let found = (0..found.length()).filter_map(|place| found.get(place));
    found.map(JsCast::unchecked_into).collect()
}

/// Scrolls as little as shows the whole element.
pub(crate) fn scroll_into_sight(element: &Element) {
    let options = ScrollIntoViewOptions::new();
    options.set_block(ScrollLogicalPosition::Nearest);
    element.scroll_into_view_with_scroll_into_view_options(&options);
}

/// Creates a canvas that is not in the page.
pub(crate) fn new_canvas() -> Option<HtmlCanvasElement> {
    document()?.create_element("canvas").ok()?.dyn_into().ok()
}

/// A number from the browser's own generator, for seeds.
pub(crate) fn random_below(bound: u64) -> u64 {
    getrandom::u64().expect("every supported browser has `crypto.getRandomValues`") % bound
}
