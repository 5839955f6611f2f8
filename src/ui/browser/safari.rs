//! Safari can delete a site's storage after seven days of use without a visit. Every browser on an iPhone has its engine.
//!
//! `navigator.storage.persist()` does not help: WebKit grants it only to sites that it spares anyway.

use flotilla_app::host::PageHost;
use js_sys::Reflect;

use super::host::BrowserHost;

/// `true` if the page stores the user's work, and the browser may delete it. A frame stores nothing.
pub(crate) fn expires_storage() -> bool {
    is_webkit() && !BrowserHost.is_embedded()
}

/// The HTML standard gives WebKit this vendor.
fn is_webkit() -> bool {
    let vendor = web_sys::window()
        .and_then(|window| Reflect::get(&window.navigator(), &"vendor".into()).ok());
    vendor.is_some_and(|vendor| vendor == "Apple Computer, Inc.")
}
