//! The browser's storage. If the browser refuses it, the page works with its defaults. An embedded
//! page never uses storage, because the embedding site decides what it shows.

use web_sys::Storage;
use yew::prelude::*;

/// State that the browser remembers between visits. It is empty until it is first set.
#[hook]
pub(crate) fn use_stored(name: &'static str) -> (AttrValue, Callback<AttrValue>) {
    let state =
        use_state_eq(|| AttrValue::from(StorageArea::Browser.recall(name).unwrap_or_default()));
    let set = use_callback(state.setter(), move |value: AttrValue, state| {
        StorageArea::Browser.remember(name, &value);
        state.set(value);
    });
    ((*state).clone(), set)
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum StorageArea {
    /// Lasts between visits and is shared by all tabs.
    Browser,
    /// Lasts as long as the tab, across reloads.
    Tab,
}

impl StorageArea {
    fn storage(self) -> Option<Storage> {
        let window = web_sys::window()?;
        // Only an embedded page has a parent other than itself.
        if window.parent().ok()?.is_none_or(|around| around != window) {
            return None;
        }
        match self {
            Self::Browser => window.local_storage().ok()?,
            Self::Tab => window.session_storage().ok()?,
        }
    }

    pub(crate) fn is_available(self) -> bool {
        self.storage().is_some()
    }

    pub(crate) fn recall(self, name: &str) -> Option<String> {
        self.storage()?.get_item(name).ok()?
    }

    /// Returns `true` on success. A failure also removes the older value.
    pub(crate) fn remember(self, name: &str, value: &str) -> bool {
        let storage = self.storage();
        let kept = storage.is_some_and(|storage| storage.set_item(name, value).is_ok());
        if !kept {
            self.forget(name);
        }
        kept
    }

    pub(crate) fn forget(self, name: &str) {
        if let Some(storage) = self.storage() {
            // A storage that refuses removal has stored nothing.
            let _ = storage.remove_item(name);
        }
    }
}
