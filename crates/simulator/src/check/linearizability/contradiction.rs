//! Describes an answer that contradicts the client history, in all languages.

use std::fmt;
use std::sync::Arc;

use flotilla_raft::Time;
use flotilla_text::i18n::{Lang, list, say};

use super::Disproof;
use super::effect::StoredValue;
use crate::sim::kv::Operation;
use crate::sim::{OperationRecord, Sender};

/// Largest number of possible values in a text.
pub(super) const POSSIBLE_MAX: usize = 4;

/// An operation whose answer contradicts the history. `to_string()` returns the English text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Contradiction {
    operation: Operation,
    pub(super) sender: Sender,
    began: Time,
    ended: Time,
    /// The value that the operation found, and those that it could have found; `None` if it was refused, and its effect
    /// was seen.
    read: Option<(StoredValue, Vec<StoredValue>)>,
    pub(super) disproof: Option<Arc<Disproof>>,
}

impl Contradiction {
    pub(super) fn of(
        record: &OperationRecord,
        client: &str,
        read: Option<(StoredValue, Vec<StoredValue>)>,
    ) -> Self {
        Self {
            operation: record.operation.clone(),
            sender: Sender::Proxy(client.into()),
            began: record.began.unwrap_or_default(),
            ended: record.ended.unwrap_or_default(),
            read,
            disproof: None,
        }
    }

    /// `None` for a stale read, and if the history is too long for the search.
    pub const fn disproof(&self) -> Option<&Arc<Disproof>> {
        self.disproof.as_ref()
    }

    pub fn say(&self, lang: Lang) -> String {
        let Self {
            operation,
            sender,
            began,
            ended,
            read,
            ..
        } = self;
        let operation = operation.text(lang).escape_debug().to_string();
        let client = sender.label(lang).escape_debug().to_string();
        let Some((found, possible)) = read else {
            return say!(
                lang,
                "“{operation}” by {client} ran from {began} to {ended}. It was rejected, but its effect was observed.",
                operation,
                client,
                began,
                ended
            );
        };

        let value_text = |value: &StoredValue| match value {
            Some(value) => format!("{value:?}"),
            None => say!(lang, "no value"),
        };
        let found = value_text(found);
        let mut names: Vec<String> = possible.iter().take(POSSIBLE_MAX).map(value_text).collect();
        if possible.len() > POSSIBLE_MAX {
            names.push("…".into());
        }
        let possible = list(names, lang);

        if sender.is_by_hand() {
            return say!(
                lang,
                "Your “{operation}” found {found}, but the writes that were saved or still open allow only {possible}.",
                operation,
                found,
                possible
            );
        }

        say!(
            lang,
            "“{operation}” by {client} ran from {began} to {ended}, and found {found}. In a linearizable history, it could have found only {possible}.",
            operation,
            client,
            began,
            ended,
            found,
            possible
        )
    }
}

impl fmt::Display for Contradiction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.say(Lang::English))
    }
}
