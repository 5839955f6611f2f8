//! Help where it is needed: the sheet with keys, legend and glossary, and what a term means
//! where the pointer rests on it.

pub(crate) mod glossary;
mod hint;
mod legend;
mod sheet;
pub(crate) mod texts;

pub(crate) use hint::Asked;
pub(crate) use sheet::Help;
