//! Reads Raft logs as exams print them and as students paste them.
//!
//! [`Reading::of`] turns a text such as `S1: 1 2 4 / S2: 1 2` into [`TypedLogs`], and says what became of the rest of the
//! text. A text with two readings gets a [`ReadingError`] that offers both. [`flotilla_logs`] answers questions about the
//! logs, and [`write()`] turns logs back into text.
//!
//! **Add no input form.** Links store the typed text, and a new form could change how a stored text is read. A
//! text that the reader cannot read gets a question, or a refusal with an example that works: see `read/unknown_forms.rs`.
//!
//! This crate is an extra: the lab and the course do not depend on it.

mod read;
mod typed_logs;

pub use read::{
    ChoiceLabel, Correction, LogsProblem, MAX_ENTRIES, OfferedReading, Reading, ReadingChoice,
    ReadingError, ReadingNote, ReadingPremise, read_log, say_possibility, write,
};
pub use typed_logs::TypedLogs;
