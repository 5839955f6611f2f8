//! Texts for readers with their translations, and the helpers that read and write text.
//!
//! This crate does not know Raft.

pub mod i18n;
pub mod typed_number;
pub mod util;
