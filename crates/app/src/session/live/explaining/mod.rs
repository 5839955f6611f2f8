//! Chooses the headline, the decision and the answer that explain the shown moment.

pub(crate) mod card;
pub(crate) mod decision;
pub(crate) mod frames;
pub(crate) mod headline;
pub(crate) mod race;
pub(crate) mod remedy;
pub(crate) mod why;
