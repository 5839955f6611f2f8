//! The branches of the run: a tree along time to choose from, and two of them side by side.

mod comparison;
mod panel;
pub(crate) mod texts;
mod tree;

pub(crate) use comparison::Comparison;
pub(crate) use panel::Branches;
use texts::BranchesTexts;

use crate::words::Told;

/// What a branch is called: what was done where it begins.
fn name_of(name: &Option<Told>, texts: BranchesTexts) -> String {
    match name {
        Some(told) => told.text(texts.lang()),
        None => texts.first().to_owned(),
    }
}
