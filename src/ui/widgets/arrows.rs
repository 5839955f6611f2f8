//! Moves the focus through a list with the arrow keys, Home and End.

use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::menu::focus;

/// Moves the focus among the `items` within the `list` around the event's target; both are selectors. Returns the
/// item that now has the focus.
pub(crate) fn move_focus(event: &KeyboardEvent, list: &str, items: &str) -> Option<Element> {
    let target = event.target_dyn_into::<Element>()?;
    let items = target.closest(list).ok()??.query_selector_all(items).ok()?;
    let count = items.length();
    let current = (0..count).find(|&place| items.get(place).as_ref() == Some(&*target))?;
    let next: Element = items
        .get(place_after(current, count, &event.key())?)?
        .unchecked_into();
    event.prevent_default();
    focus(&next);
    Some(next)
}

fn place_after(current: u32, count: u32, key: &str) -> Option<u32> {
    match key {
        "ArrowRight" | "ArrowDown" => Some((current + 1) % count),
        "ArrowLeft" | "ArrowUp" => Some((current + count - 1) % count),
        "Home" => Some(0),
        "End" => Some(count - 1),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;

    #[test]
    fn the_arrows_go_round() {
        assert_eq!(place_after(3, 4, "ArrowRight"), Some(0));
        assert_eq!(place_after(0, 4, "ArrowUp"), Some(3));
        assert_eq!(place_after(2, 4, "Home"), Some(0));
        assert_eq!(place_after(2, 4, "x"), None);
    }
}
