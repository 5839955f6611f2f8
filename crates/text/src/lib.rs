//! The macros that define English texts and look up their translations, and helpers that parse and format text.
//!
//! This crate uses the Raft core only for its time types, which it prints with each language's decimal sign.

pub mod i18n;
pub mod typed_number;
pub mod util;
