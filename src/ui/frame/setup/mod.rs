//! The set-up of a new run.

mod draft;
mod form;
mod settings;
pub(crate) mod texts;

pub(crate) use form::Setup;
