//! The help: a sheet with the legend, the glossary and the keys, and tooltips for terms under the
//! pointer.

pub(crate) mod glossary;
mod legend;
mod sheet;
pub(crate) mod texts;
mod tooltip;

pub(crate) use sheet::Help;
pub(crate) use tooltip::TermTooltip;
