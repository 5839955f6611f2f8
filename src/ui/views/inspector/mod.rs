//! The inspector shows all facts about the selection.

mod copy;
mod groups;
mod panel;
pub(crate) mod subject;
mod terms;
pub(crate) mod texts;
mod value;

pub(crate) use panel::Inspector;
pub(crate) use terms::term_of;
