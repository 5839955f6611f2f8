//! A hook for events that bubble up to the document.

use gloo_events::{EventListener, EventListenerOptions};
use yew::prelude::*;

use crate::ui::widgets::dom;

/// Calls `callback` for each event of this name while the component is mounted.
#[hook]
pub(crate) fn use_document_event(name: &'static str, callback: Callback<Event>) {
    use_effect_with(callback, move |callback| {
        let callback = callback.clone();
        let listener = dom::document().map(|document| {
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&document, name, options, move |event| {
                callback.emit(event.clone());
            })
        });
        move || drop(listener)
    });
}
