//! Small helpers that several crates share.

pub mod at_once;
pub mod csv;
pub mod encoding;
pub mod error;
pub mod invariant;
mod named_enum;
