//! Names a client's write in a resting headline, a question or an answer.

use std::fmt::Display;
use std::ops::Deref;

use flotilla_simulator::sim::kv::Operation;
use flotilla_text::i18n::{Lang, Placeholder, say};

use super::{quoted, short_form};

/// `x=1`, or `“delete x”`. It dereferences to the write's name in the table of logs, which is `−x` for a deletion and
/// makes no sense in a sentence.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WriteName {
    in_table: String,
    /// The key of a write that deletes it.
    deleted: Option<String>,
}

impl WriteName {
    pub fn of(write: &Operation) -> Self {
        Self {
            in_table: short_form(write),
            deleted: matches!(write, Operation::Delete { .. }).then(|| quoted(write.key())),
        }
    }

    /// The same name for a place with little room.
    #[must_use]
    pub fn shortened(&self, shorten: impl Fn(&str) -> String) -> Self {
        Self {
            in_table: shorten(&self.in_table),
            deleted: self.deleted.as_deref().map(shorten),
        }
    }

    pub fn say(&self, lang: Lang) -> String {
        let Some(key) = self.deleted.as_deref() else {
            return self.in_table.clone();
        };
        let operation = Operation::Delete { key: key.into() }.text(lang);
        say!(lang, "“{operation}”", operation)
    }
}

impl Deref for WriteName {
    type Target = str;

    fn deref(&self) -> &str {
        &self.in_table
    }
}

impl Placeholder for WriteName {
    fn in_lang(&self, lang: Lang) -> impl Display {
        self.say(lang)
    }
}
