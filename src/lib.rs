//! Flotilla: a Raft laboratory in a web page.
//!
//! This library offers the consensus core as [`raft`], and every module of the lab. `ARCHITECTURE.md` shows how they
//! fit together.

mod released;

pub use flotilla_lab::{batch, course, exam, explain, export, i18n, metrics, share};
pub use released::*;
