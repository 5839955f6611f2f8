//! Orders the work at the start, so that the page answers early.

use gloo_timers::callback::Timeout;
use gloo_timers::future::TimeoutFuture;
use js_sys::Promise;
use wasm_bindgen_futures::JsFuture;
use yew::prelude::*;

/// Without a frame for this long, the page counts as unseen.
const OUT_OF_SIGHT_MS: i32 = 200;

/// Resolves when something of the document has been painted, or at once where nobody sees it: what says that
/// the page is loading is there to be read while a slow machine makes the page. No frame comes within a
/// frame of another page that is out of sight (the next slide): there it resolves after a moment.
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
    // The frame's own call comes before it is painted, a task that is asked for in it after.
    let frame = Promise::new(&mut |resolve, _| {
        let _ = window.request_animation_frame(&resolve);
        let _ =
            window.set_timeout_with_callback_and_timeout_and_arguments_0(&resolve, OUT_OF_SIGHT_MS);
    });
    let _ = JsFuture::from(frame).await;
    TimeoutFuture::new(0).await;
}

/// Counts the browser's tasks since the component came, up to `last`. Less urgent parts wait for a later task, so that
/// no task is long.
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
