//! The help: a sheet with the legend, the glossary and the keys, and hints for terms under the
//! pointer.

pub(crate) mod glossary;
mod hint;
mod legend;
mod sheet;
pub(crate) mod texts;

pub(crate) use hint::Asked;
pub(crate) use sheet::Help;
