//! The inspector shows all facts about the selection, and the caption explains it.

mod caption;
mod changes;
mod copies;
mod copy;
mod group;
mod panel;
mod subject;
mod terms;
pub(crate) mod texts;
mod value;

pub(crate) use caption::Caption;
pub(crate) use panel::Inspector;
pub(crate) use terms::term_of;
