//! The released paths of `explain`, and the items that only other people's programs use. Our own code takes its names
//! from the other modules.

mod say;
pub mod why;
pub mod words;
