//! The language of the page, and the formatting of numbers and commands.
//!
//! Components contain no words: each view has its own [`catalogue`](flotilla_text::i18n) of texts.

mod number;

pub use flotilla_text::i18n::Lang;
pub(crate) use number::{
    Decimal, at_least, command_text, count_text, cut, latency_text, millis_text, round_up, within,
};
use yew::prelude::*;

/// Returns the language of the enclosing context, or English.
#[hook]
pub fn use_lang() -> Lang {
    use_context::<Lang>().unwrap_or_default()
}
