//! Texts for readers with their translations, and the helpers that read and write text.
//!
//! Of the core, this crate knows only the types for times, which get a language's decimal sign.

pub mod i18n;
pub mod typed_number;
pub mod util;
