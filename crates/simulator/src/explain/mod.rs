//! A run in words: what happened, and why.
//!
//! [`words`] tells what happened, and [`why`] explains a server, an entry, a message or an operation.

// The modules follow the steps of the work. `observed` remembers the past, and `state` tells how a thing stands now.
// `narration` chooses the sentences of an event. `answer` says why something happened. `wording` has the words.
#[doc(hidden)]
pub mod answer;
#[doc(hidden)]
pub mod narration;
#[doc(hidden)]
pub mod observed;
mod promised;
#[doc(hidden)]
pub mod state;
#[doc(hidden)]
pub mod wording;

pub use promised::{why, words};

use crate::check::Monitor;
use crate::sim::{Config, World};

/// A world, and all that a run knows about it.
#[derive(Clone, Copy)]
pub(crate) struct Observers<'a> {
    pub world: &'a World,
    pub witness: &'a observed::Witness,
    pub chronicle: &'a observed::Chronicle,
    pub monitor: &'a Monitor,
    pub is_lesson: bool,
    /// This is a search, so it runs only after a violation.
    pub has_impossible_start: fn(&Config) -> bool,
    /// The same for the logs and commits alone. It runs only for a click.
    pub has_impossible_logs: fn(&Config) -> bool,
}
