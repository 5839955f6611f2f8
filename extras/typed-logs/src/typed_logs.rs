//! Logs together with their text form.

use std::fmt;
use std::ops::Deref;

use flotilla_logs::Logs;
use flotilla_raft::Term;

use crate::{Reading, ReadingError, write};

/// The log of each server, as the terms of its entries. It can be read from a text, and written as one.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TypedLogs(pub Logs);

impl TypedLogs {
    /// # Panics
    /// Unless there are 1 to [`NodeId::MAX`](flotilla_raft::NodeId::MAX) logs.
    pub fn new(all: Vec<Vec<Term>>) -> Self {
        Self(Logs::new(all))
    }

    /// Like [`Reading::of`], without the notes. Show those to the person who typed the text.
    ///
    /// # Errors
    /// If the text has no reading, has several, or exceeds a limit.
    pub fn read(text: &str) -> Result<Self, ReadingError> {
        Reading::of(text).map(|reading| reading.logs)
    }
}

impl Deref for TypedLogs {
    type Target = Logs;

    fn deref(&self) -> &Logs {
        &self.0
    }
}

/// Writes the text that [`TypedLogs::read`] reads as these logs, without a question.
impl fmt::Display for TypedLogs {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&write(self))
    }
}
