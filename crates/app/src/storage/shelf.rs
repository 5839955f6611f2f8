//! Keeps the things that the user has made, and that something else replaces.

use super::{Storage, Stored};

/// Follows each text. Neither a link nor TOML can have this sign.
const AFTER_TEXT: char = '\u{1e}';

/// A list of texts under one key, the latest first. All tabs share it, so each change begins with what is stored.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Shelf(pub(crate) Stored);

impl Shelf {
    pub(crate) fn texts(self, storage: &Storage) -> Vec<String> {
        let stored = storage.recall(self.0).unwrap_or_default();
        split(&stored).into_iter().map(str::to_owned).collect()
    }

    /// Returns `false` if the browser refuses the list. It still lasts for this visit.
    ///
    /// A frame stores nothing by design, so it never refuses.
    pub(crate) fn store(self, texts: &[String], storage: &Storage) -> bool {
        if texts.is_empty() {
            storage.forget(self.0);
            return true;
        }
        let stored = join(texts.iter().map(String::as_str));
        storage.keep(self.0, &stored) || storage.host.is_embedded()
    }

    pub(crate) const fn with(self, text: String) -> ShelvedText {
        ShelvedText { shelf: self, text }
    }
}

/// Names something on a shelf by its text, because another tab can change its position.
#[derive(Clone, PartialEq)]
pub struct ShelvedText {
    shelf: Shelf,
    text: String,
}

impl ShelvedText {
    pub(crate) fn remove(&self, storage: &Storage) {
        let mut texts = self.shelf.texts(storage);
        if texts.contains(&self.text) {
            texts.retain(|other| *other != self.text);
            self.shelf.store(&texts, storage);
        }
    }
}

pub(super) fn split(stored: &str) -> Vec<&str> {
    stored.split_terminator(AFTER_TEXT).collect()
}

pub(super) fn join<'a>(texts: impl Iterator<Item = &'a str>) -> String {
    let mut stored = String::new();
    for text in texts {
        stored += &text.replace(AFTER_TEXT, "");
        stored.push(AFTER_TEXT);
    }
    stored
}
