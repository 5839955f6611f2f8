//! Copies text to the clipboard.

use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::Clipboard;
use yew::platform::spawn_local;

/// Calls `done` with `true` if the browser allowed the copy.
pub(crate) fn copy(text: &str, done: impl FnOnce(bool) + 'static) {
    let written = clipboard().map(|clipboard| clipboard.write_text(text));
    spawn_local(async move {
        done(match written {
            Some(promise) => JsFuture::from(promise).await.is_ok(),
            None => false,
        });
    });
}

/// Browsers offer no clipboard to an insecure page, but the binding assumes that there is one.
fn clipboard() -> Option<Clipboard> {
    let navigator = web_sys::window()?.navigator();
    let clipboard = js_sys::Reflect::get(&navigator, &"clipboard".into()).ok()?;
    clipboard.is_object().then(|| clipboard.unchecked_into())
}
