//! Names a log entry in a sentence.

use std::fmt::Display;

use flotilla_raft::{LogIndex, Term};
use flotilla_simulator::sim::kv::Operation;
use flotilla_text::i18n::{Lang, Placeholder, say};

use super::{on_one_line, short_form};

/// The name of an entry in a line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct EntryName {
    pub(crate) command: String,
    /// The index and term, if another entry has the same command.
    place: Option<(LogIndex, Term)>,
    /// A compare-and-set keeps its condition. Its short form would read as if the commit had set the value.
    attempt: Option<Operation>,
}

impl EntryName {
    pub(crate) fn new(operation: &Operation, place: Option<(LogIndex, Term)>) -> Self {
        Self {
            command: short_form(operation),
            place,
            attempt: matches!(operation, Operation::Cas { .. }).then(|| operation.clone()),
        }
    }

    /// The command, and the index and term if the sentence gives them.
    pub fn parts(&self) -> (&str, Option<(LogIndex, Term)>) {
        (&self.command, self.place)
    }
}

impl Placeholder for EntryName {
    fn in_lang(&self, lang: Lang) -> impl Display {
        let command = match &self.attempt {
            Some(attempt) => say!(
                lang,
                "“{operation}”",
                operation = on_one_line(&attempt.text(lang))
            ),
            None => self.command.clone(),
        };
        match self.place {
            Some((index, term)) => say!(
                lang,
                "{command} (index {index}, term {term})",
                command,
                index,
                term
            ),
            None => command,
        }
    }
}

/// The state of an entry at the moment of the line that names it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EntryFate {
    /// The client has asked for it; no log has it yet.
    Requested,
    Stored,
    Committed,
    Removed,
}
