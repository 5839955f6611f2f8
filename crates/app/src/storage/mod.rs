//! The browser's storage. A value that the browser refuses leaves the older one intact, and lasts for this visit or until
//! it fits.

mod dated;
mod refusal;
mod shelf;
mod table;

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

pub(crate) use dated::{ChangeTimes, DatedValue, part_of_work};
use refusal::RefusedWrite;
pub(crate) use shelf::Shelf;
pub use shelf::ShelvedText;
use table::Sharing;
pub use table::Stored;
pub(crate) use table::{Merge, StorageKey};

use crate::host::{PageHost, StorageArea};

/// A place whose runs the browser remembers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RunPlace {
    Lab,
    Teach,
}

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

    pub(crate) const fn key(self) -> Stored {
        match self {
            Self::Language => Stored::Language,
            Self::Theme => Stored::Theme,
            Self::Shortcuts => Stored::Shortcuts,
            Self::PictureKey => Stored::PictureKey,
            Self::DetailsWidth => Stored::DetailsWidth,
            Self::Indices => Stored::Indices,
            Self::TrueTime => Stored::TrueTime,
        }
    }
}

/// A handle to the storage. Clones share it.
#[derive(Clone)]
pub(crate) struct Storage {
    host: Rc<dyn PageHost>,
    /// At most one for each key.
    refusals: Rc<RefCell<Vec<RefusedWrite>>>,
}

impl Storage {
    pub(crate) fn new(host: Rc<dyn PageHost>) -> Self {
        Self {
            host,
            refusals: Rc::default(),
        }
    }

    pub(crate) fn recall(&self, key: impl Into<StorageKey>) -> Option<String> {
        let key = key.into();
        let stored = self.recall_stored(&key);
        let refusals = self.refusals.borrow();
        match refusals.iter().find(|refusal| refusal.key == key) {
            Some(refusal) => refusal.text(stored.as_deref()),
            None => stored,
        }
    }

    /// The value that other tabs see, even if the browser has refused a newer one from this tab.
    pub(crate) fn recall_stored(&self, key: &StorageKey) -> Option<String> {
        if self.host.is_embedded() {
            return None;
        }
        self.host.read(key.row.area(), &key.name())
    }

    /// Stores a value that the user can do without. Returns `false` if the browser refuses it.
    pub(crate) fn remember(&self, key: impl Into<StorageKey>, value: &str) -> bool {
        let key = key.into();
        let value = self.dated_now(&key, value);
        self.write(key, value, false)
    }

    /// Like [`Self::remember`], for something that the user has made. A refusal leads to a warning.
    pub(crate) fn keep(&self, key: impl Into<StorageKey>, value: &str) -> bool {
        let key = key.into();
        let value = self.dated_now(&key, value);
        self.write(key, value, true)
    }

    pub(crate) fn forget(&self, key: impl Into<StorageKey>) {
        let key = key.into();
        self.withdraw(&key);
        if !self.host.is_embedded() {
            self.host.remove(key.row.area(), &key.name());
        }
        self.set_times(&key, &ChangeTimes::new());
    }

    /// The keys that have a value, in the order of their names.
    pub(crate) fn keys(&self) -> Vec<StorageKey> {
        let refusals = self.refusals.borrow();
        let mut keys = Vec::from_iter(refusals.iter().map(|refusal| refusal.key.clone()));
        if !self.host.is_embedded() {
            for area in [StorageArea::Browser, StorageArea::Tab] {
                for name in self.host.names(area) {
                    keys.extend(StorageKey::named(&name).filter(|key| key.row.area() == area));
                }
            }
        }
        keys.sort_by_cached_key(|key| (key.name(), key.row as u8));
        keys.dedup();
        keys
    }

    pub(crate) fn recall_dated(&self, key: &StorageKey) -> Option<DatedValue> {
        let stored = self.recall_stored(key).map(|text| DatedValue {
            text,
            changed: self.times().remove(&key.name()).unwrap_or_default(),
        });
        let refusals = self.refusals.borrow();
        match refusals.iter().find(|refusal| refusal.key == *key) {
            Some(refusal) => refusal.dated(stored.as_ref()),
            None => stored,
        }
    }

    /// Like [`Self::keep`], but the value brings its own times.
    pub(crate) fn keep_dated(&self, key: StorageKey, value: DatedValue) {
        self.write(key, value, true);
    }

    /// `true` while the browser lacks something that the user has made.
    pub(crate) fn has_lost_work(&self) -> bool {
        self.refusals.borrow().iter().any(|refusal| refusal.is_work)
    }

    /// Like [`Self::has_lost_work`], for the work of a student or a lecturer.
    pub(crate) fn has_lost_coursework(&self) -> bool {
        let refusals = self.refusals.borrow();
        let mut work = refusals.iter().filter(|refusal| refusal.is_work);
        work.any(|refusal| refusal.key.row.is_coursework())
    }

    /// The work under this key that the browser has refused.
    pub(crate) fn refused_work(&self, key: impl Into<StorageKey>) -> Option<String> {
        let key = key.into();
        let refusals = self.refusals.borrow();
        let refusal = refusals.iter().find(|refusal| refusal.key == key)?;
        refusal.is_work.then(|| refusal.value.text.clone())
    }

    /// Counts work as refused without trying to write it, because it would overwrite that of another tab.
    pub(crate) fn postpone(&self, key: Stored, text: String) {
        self.refuse(key.into(), DatedValue::undated(text), true);
    }

    /// Drops the value that the browser has refused, if there is one. The stored one stays.
    pub(crate) fn withdraw(&self, key: &StorageKey) {
        let mut refusals = self.refusals.borrow_mut();
        refusals.retain(|refusal| refusal.key != *key);
    }

    /// Writes the refused values again, except the [guarded](Sharing::Guarded) ones. The user's work gets the room first.
    pub(crate) fn retry(&self) {
        let mut waiting = Vec::new();
        for refusal in self.refusals.borrow().iter() {
            if refusal.key.row.sharing() != Sharing::Guarded {
                waiting.push((refusal.key.clone(), refusal.is_work));
            }
        }
        waiting.sort_by_key(|&(_, is_work)| !is_work);

        for (key, is_work) in waiting {
            match self.recall_dated(&key) {
                Some(value) => _ = self.write(key, value, is_work),
                None => self.withdraw(&key),
            }
        }
    }

    /// `false` if the browser stores nothing.
    pub(crate) fn works(&self) -> bool {
        let works = self.remember(Stored::Probe, "");
        self.forget(Stored::Probe);
        works
    }

    /// The text as the next value of this key. The parts that differ from the present value have changed now.
    fn dated_now(&self, key: &StorageKey, text: &str) -> DatedValue {
        let Some(merge) = key.row.merge() else {
            return DatedValue::undated(text.to_owned());
        };
        let before = self.recall_dated(key).unwrap_or_default();
        before.with_text(text.to_owned(), merge, |_| self.host.date())
    }

    /// Returns `true` if the text is stored. Its times come second, so that an older text never gets them.
    fn write(&self, key: StorageKey, value: DatedValue, is_work: bool) -> bool {
        let is_stored = self.write_text(&key, &value.text);
        if is_stored && self.set_times(&key, &value.changed) {
            self.withdraw(&key);
        } else {
            self.refuse(key, value, is_work && !is_stored);
        }
        is_stored
    }

    fn write_text(&self, key: &StorageKey, text: &str) -> bool {
        !self.host.is_embedded() && self.host.write(key.row.area(), &key.name(), text)
    }

    fn refuse(&self, key: StorageKey, value: DatedValue, is_work: bool) {
        self.withdraw(&key);
        self.refusals.borrow_mut().push(RefusedWrite {
            base: self.recall_stored(&key),
            key,
            value,
            is_work,
        });
    }

    /// The stored times of all keys. A refused copy of this map would hide the times that other tabs store later.
    fn times(&self) -> BTreeMap<String, ChangeTimes> {
        let text = self.recall_stored(&Stored::Changed.into());
        serde_json::from_str(&text.unwrap_or_default()).unwrap_or_default()
    }

    /// Returns `false` if the browser refuses them. Only a student's values have times.
    fn set_times(&self, key: &StorageKey, changed: &ChangeTimes) -> bool {
        if key.row.merge().is_none() {
            return true;
        }
        let mut times = self.times();
        if times.remove(&key.name()).unwrap_or_default() == *changed {
            return true;
        }

        if !changed.is_empty() {
            times.insert(key.name(), changed.clone());
        }
        // Serialising texts and numbers cannot fail.
        let text = serde_json::to_string(&times).unwrap_or_default();
        self.write_text(&Stored::Changed.into(), &text)
    }
}
