//! Selects entries by pointer or key. Tab reaches one visible entry, and the arrows reach the
//! others.

use std::ops::Range;

use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::raft::{LogIndex, NodeId};
use crate::ui::session::selection::Selection;
use crate::ui::session::view::LogView;
use crate::ui::widgets::hooks::Axis;
use crate::ui::widgets::menu::focus;

/// Identifies an entry of a server's log.
pub(crate) type EntryPlace = (NodeId, LogIndex);

#[derive(Clone, Copy)]
pub(crate) struct Chosen {
    pub(crate) selected: Option<EntryPlace>,
    /// The entry that Tab reaches.
    pub(crate) stop: Option<EntryPlace>,
}

/// Returns the entry that Tab reaches: the first of `wanted` among the rendered indices `shown`, or
/// else the last one `in_sight`.
pub(crate) fn stop(
    logs: &[LogView],
    shown: Range<u64>,
    in_sight: Range<u64>,
    wanted: [Option<EntryPlace>; 2],
) -> Option<EntryPlace> {
    let is_there = |&(node, index): &EntryPlace| {
        let log = logs.iter().find(|log| log.id == node);
        shown.contains(&index.0) && log.is_some_and(|log| log.log.get(index).is_some())
    };
    wanted.into_iter().flatten().find(is_there).or_else(|| {
        let last = |log: &LogView| {
            let last = log.log.last_index().0.min(in_sight.end.checked_sub(1)?);
            Some((log.id, LogIndex(last)))
        };
        logs.iter().filter_map(last).find(is_there)
    })
}

/// Returns the entry's `data-entry` attribute.
pub(crate) fn name((node, index): EntryPlace) -> String {
    format!("{}-{index}", node.number())
}

fn place(name: &str) -> Option<EntryPlace> {
    let (node, index) = name.split_once('-')?;
    let node = NodeId::new(node.parse().ok()?)?;
    Some((node, LogIndex(index.parse().ok()?)))
}

/// Returns the entry that contains the event's target.
fn entry_of(event: &Event) -> Option<(EntryPlace, Element)> {
    let target = event.target()?.dyn_into::<Element>().ok()?;
    let entry = target.closest("[data-entry]").ok()??;
    let place = place(&entry.get_attribute("data-entry")?)?;
    Some((place, entry))
}

/// Selects the entry that is pressed.
pub(crate) fn on_click(on_select: &Callback<Option<Selection>>) -> Callback<MouseEvent> {
    let on_select = on_select.clone();
    Callback::from(move |event: MouseEvent| {
        if let Some(((node, index), _)) = entry_of(&event) {
            on_select.emit(Some(Selection::Entry { node, index }));
        }
    })
}

/// Makes Tab return to the entry that was focused last.
pub(crate) fn on_focus(focused: UseStateSetter<Option<EntryPlace>>) -> Callback<FocusEvent> {
    Callback::from(move |event: FocusEvent| {
        if let Some((place, _)) = entry_of(&event) {
            focused.set(Some(place));
        }
    })
}

/// The arrows move the focus to the next entry that is there.
pub(crate) fn on_key(nodes: Vec<NodeId>, axis: Axis) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        let Some((place, entry)) = entry_of(&event) else {
            return;
        };
        let table = entry.closest("table").ok().flatten();
        let mut next = place;
        while let Some(there) = step(next, &nodes, axis, &event.key()) {
            let selector = format!("[data-entry=\"{}\"]", name(there));
            let found = table
                .as_ref()
                .and_then(|table| table.query_selector(&selector).ok()?);
            if let Some(found) = found {
                event.prevent_default();
                focus(&found);
                return;
            }
            // A log has no gaps: a missing entry is beyond its end.
            if next.0 == there.0 {
                return;
            }
            next = there;
        }
    })
}

/// The place to which an arrow leads, even if it has no entry.
fn step((node, index): EntryPlace, nodes: &[NodeId], axis: Axis, key: &str) -> Option<EntryPlace> {
    let server = nodes.iter().position(|id| *id == node)?;
    Some(match (axis, key) {
        (Axis::Across, "ArrowRight") | (Axis::Down, "ArrowDown") => (node, index.next()),
        (Axis::Across, "ArrowLeft") | (Axis::Down, "ArrowUp") if index.0 > 1 => {
            (node, index.previous())
        }
        (Axis::Across, "ArrowDown") | (Axis::Down, "ArrowRight") => {
            (*nodes.get(server + 1)?, index)
        }
        (Axis::Across, "ArrowUp") | (Axis::Down, "ArrowLeft") => {
            (*nodes.get(server.checked_sub(1)?)?, index)
        }
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;

    #[test]
    fn the_arrows_lead_along_a_log_and_to_the_other_nodes() {
        let nodes = [0, 1].map(NodeId::from_index);
        let [one, two] = nodes;
        let from = |place, key| step(place, &nodes, Axis::Across, key);
        let at = LogIndex;
        assert_eq!(from((one, at(2)), "ArrowRight"), Some((one, at(3))));
        assert_eq!(from((one, at(1)), "ArrowLeft"), None);
        assert_eq!(from((one, at(2)), "ArrowDown"), Some((two, at(2))));
        assert_eq!(from((two, at(2)), "ArrowDown"), None);
        assert_eq!(from((one, at(2)), "x"), None);
        assert_eq!(place(&name((two, at(12)))), Some((two, at(12))));
    }
}
