//! The branches of the run, as a tree to choose from.

pub(crate) mod texts;
mod tree;

use flotilla_explain::wording::EventLine;
use texts::BranchesTexts;
pub(crate) use tree::Branches;

/// A branch is named after the act that began it.
pub(crate) fn name_of(name: &Option<EventLine>, texts: BranchesTexts) -> String {
    match name {
        Some(told) => told.text(texts.lang()),
        None => texts.first().to_owned(),
    }
}
