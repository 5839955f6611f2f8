//! Tests the crate from outside. All files form one program, which builds much faster than one for each file.

mod combined;
mod forms;
mod ignored;
mod premise;
mod printed;
mod promised;
mod reading;
mod unknown_forms;
mod weighty;

use flotilla_typed_logs::{LogsProblem, ReadingError, TypedLogs};

/// Reads the text, and confirms its logs if the reader asks about the text that it ignores.
fn confirmed(text: &str) -> Result<TypedLogs, ReadingError> {
    TypedLogs::read(text).or_else(|error| match *error.problem {
        LogsProblem::Ignored(_) => TypedLogs::read(&error.choices[0].text),
        _ => Err(error),
    })
}
