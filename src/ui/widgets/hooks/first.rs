//! Orders the work of starting the page, so that it appears and responds early.

use gloo_timers::callback::Timeout;
use gloo_timers::future::TimeoutFuture;
use js_sys::Promise;
use wasm_bindgen_futures::JsFuture;
use yew::prelude::*;

/// Without a frame for this long, the page counts as invisible.
const OUT_OF_SIGHT_MS: i32 = 200;

/// Resolves after the first paint, so that a slow machine shows the loading message while it builds
/// the page. Resolves at once in a hidden tab, and after a timeout in an invisible `<iframe>` such
/// as the next slide, which gets no frames.
pub(crate) async fn first_painted() {
    let Some(window) = web_sys::window() else {
        return;
    };
    let is_hidden = window.document().is_none_or(|document| document.hidden());
    let is_painted = (window.performance())
        .is_some_and(|performance| performance.get_entries_by_type("paint").length() > 0);
    if is_hidden || is_painted {
        return;
    }
    // The frame's callback runs before the paint; a task queued in it runs after.
    let frame = Promise::new(&mut |resolve, _| {
        let _ = window.request_animation_frame(&resolve);
        let _ =
            window.set_timeout_with_callback_and_timeout_and_arguments_0(&resolve, OUT_OF_SIGHT_MS);
    });
    let _ = JsFuture::from(frame).await;
    TimeoutFuture::new(0).await;
}

/// Counts the browser's tasks since mounting, up to `last`. Components render their less urgent
/// parts in later tasks, so that no single task blocks input for long.
#[hook]
pub(crate) fn use_tasks(last: u8) -> u8 {
    let passed = use_state_eq(|| 0);
    let (count, set) = (*passed, passed.setter());
    use_effect_with(count, move |&count| {
        let timeout = (count < last).then(|| Timeout::new(0, move || set.set(count + 1)));
        move || drop(timeout)
    });
    count
}
