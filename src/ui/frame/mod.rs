//! The page around the stage: header, layout, set-up, notices, help, keys.

mod actions;
mod app;
mod arrangement;
mod card;
mod details;
pub(crate) mod files;
mod header;
pub(crate) mod help;
mod keys;
pub(crate) mod lessons;
mod notice;
mod page;
mod panels;
pub(crate) mod panic;
mod preference;
mod presentation;
mod pressed;
mod recorded;
mod safety;
mod selecting;
pub(crate) mod setup;
pub(crate) mod texts;
pub(crate) mod transport;
pub(crate) mod wrong_rules;

pub use app::{App, AppProps};
