//! The browser's storage. A value that the browser refuses still lasts for this visit, and leaves the older one intact.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use crate::host::{PageHost, StorageArea};

/// Present after a panic in this tab. Holds the address at which it happened.
pub const PANICKED: &str = "flotilla-panicked";

/// A setting that the browser remembers as text. It is empty until the user sets it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Preference {
    Language,
    Theme,
    Shortcuts,
    PictureKey,
    DetailsWidth,
    Indices,
    TrueTime,
}

impl Preference {
    pub(crate) const ALL: [Self; 7] = [
        Self::Language,
        Self::Theme,
        Self::Shortcuts,
        Self::PictureKey,
        Self::DetailsWidth,
        Self::Indices,
        Self::TrueTime,
    ];

    pub(crate) const fn key(self) -> &'static str {
        match self {
            // `start.js` reads it.
            Self::Language => "flotilla-language",
            Self::Theme => "flotilla-theme",
            Self::Shortcuts => "flotilla-shortcuts",
            Self::PictureKey => "flotilla-key",
            Self::DetailsWidth => "flotilla-details-width",
            Self::Indices => "flotilla-indices",
            Self::TrueTime => "flotilla-true-time",
        }
    }
}

/// A handle to the storage. Clones share it.
#[derive(Clone)]
pub(crate) struct Storage {
    host: Rc<dyn PageHost>,
    refused: Rc<RefCell<Vec<(StorageArea, String, String)>>>,
    has_lost_work: Rc<Cell<bool>>,
}

impl Storage {
    pub(crate) fn new(host: Rc<dyn PageHost>) -> Self {
        Self {
            host,
            refused: Rc::default(),
            has_lost_work: Rc::default(),
        }
    }

    pub(crate) fn recall(&self, area: StorageArea, key: &str) -> Option<String> {
        let refused = self.refused.borrow();
        match refused
            .iter()
            .find(|(of, name, _)| *of == area && name == key)
        {
            Some((.., value)) => Some(value.clone()),
            None => self.recall_stored(area, key),
        }
    }

    /// The value that other tabs see, even if the browser has refused a newer one from this tab.
    pub(crate) fn recall_stored(&self, area: StorageArea, key: &str) -> Option<String> {
        if self.host.is_embedded() {
            return None;
        }
        self.host.read(area, key)
    }

    /// Stores a value that the user can do without. Returns `false` if the browser refuses it.
    pub(crate) fn remember(&self, area: StorageArea, key: &str, value: &str) -> bool {
        self.drop_refused(area, key);
        let is_stored = !self.host.is_embedded() && self.host.write(area, key, value);
        if !is_stored {
            self.refused
                .borrow_mut()
                .push((area, key.to_owned(), value.to_owned()));
        }
        is_stored
    }

    /// Stores something that the user has made. A refusal leads to a warning.
    pub(crate) fn keep(&self, area: StorageArea, key: &str, value: &str) {
        if !self.remember(area, key, value) {
            self.has_lost_work.set(true);
        }
    }

    pub(crate) fn forget(&self, area: StorageArea, key: &str) {
        self.drop_refused(area, key);
        if !self.host.is_embedded() {
            self.host.remove(area, key);
        }
    }

    /// `true` once the browser has refused something that the user made.
    pub(crate) fn has_lost_work(&self) -> bool {
        self.has_lost_work.get()
    }

    /// `false` if the browser stores nothing.
    pub(crate) fn works(&self) -> bool {
        const PROBE: &str = "flotilla-probe";
        let works = self.remember(StorageArea::Browser, PROBE, "");
        self.forget(StorageArea::Browser, PROBE);
        works
    }

    fn drop_refused(&self, area: StorageArea, key: &str) {
        self.refused
            .borrow_mut()
            .retain(|(of, name, _)| *of != area || name != key);
    }
}
