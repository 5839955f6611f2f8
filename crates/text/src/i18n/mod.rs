//! Texts for readers. The English stands beside the code, and the files in `locales` have the translations.
//!
//! ```text
//! catalogue! {
//!     pub(crate) VoteTexts {
//!         title: "Votes";
//!         /// Translators see this comment.
//!         wins(server: NodeId, term: Term): "{server} wins term {term}.";
//!         votes(count: usize): "one vote" | "{count} votes" for count;
//!         vote: "Vote" as "verb";
//!     }
//! }
//! VoteTexts::new(lang).votes(7);
//! ```
//!
//! `|` adds a plural, and `for` names the argument that chooses the form. Equal English texts share one translation,
//! unless `as` gives them different contexts. The compiler rejects a text whose placeholders differ from its arguments.
//!
//! - `enum Name { … }` defines texts as values, for code that does not know the language; `get(lang)` returns the text.
//!   Variants can have fields, as in `Crashed(server: NodeId): "{server} crashed"`. Then `say(lang)` returns the text,
//!   and `to_string()` the English one. A field with words of its own is a [`Text`] or a [`Translated`].
//!   `, limit = MAX_SERVERS` after the text fills a placeholder with a constant.
//! - `fn VoteTexts::role(Role) { Leader: "leader"; … }` adds a method with a text for each variant of an enum that is
//!   defined elsewhere. The compiler demands all variants.
//! - `say!(lang, "{server} votes for {candidate}", server, candidate = vote.to)` formats a single text in place.
//! - `text!("Disk sync")` is a constant [`Text`].
//!
//! A text is a whole sentence or a whole label. [`paragraph`] joins sentences, and [`list`] joins names. A number outside
//! a text gets its decimal sign from [`with_decimal_sign`].
//!
//! `cargo xtask translations` reads the literals in these three macros from the source files.

mod decimals;
mod lang;
mod lists;
mod macros;
mod placeholders;

use std::fmt::{self, Display};
use std::sync::Arc;

pub use decimals::{Fractional, decimal_sign, with_decimal_sign};
use flotilla_locales::{AFTER_CONTEXT, BETWEEN_FORMS, key};
pub use flotilla_locales::{Section, is_in_word, is_wide, line_pieces, width_in_letters};
pub use lang::Lang;
pub use lists::{add_sentence, between_sentences, labelled, list, list_with_and, paragraph};
pub use placeholders::{Argument, Placeholder, PluralCount, has_placeholders, sets_direction};

pub use crate::{catalogue, say, text};

/// An English text with its context and its plural. The macros of this module make it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Text(#[doc(hidden)] pub &'static str);

impl Text {
    /// The translation, or the English if there is none.
    pub fn get(self, lang: Lang) -> &'static str {
        self.form(lang, 1)
    }

    /// The plural form for `count` with its placeholders filled in.
    #[doc(hidden)]
    pub fn say(self, lang: Lang, count: u64, values: &[(&str, &dyn Display)]) -> String {
        placeholders::fill_named(self.form(lang, count), values)
    }

    fn form(self, lang: Lang, count: u64) -> &'static str {
        if lang != Lang::English
            && let Some(forms) = lang.translation(Section::Page, key(self.0))
        {
            return choose_form(forms, lang, count);
        }

        let english = self
            .0
            .split_once(AFTER_CONTEXT)
            .map_or(self.0, |(_context, forms)| forms);
        choose_form(english, Lang::English, count)
    }
}

/// The plural form for `count`, or the last one if the text has fewer forms.
fn choose_form(forms: &'static str, lang: Lang, count: u64) -> &'static str {
    let forms = forms.split(BETWEEN_FORMS).take(lang.plural_form(count) + 1);
    forms.last().unwrap_or_default()
}

/// Words that were put together at run time. They are translated when they are read, because the page may load a
/// language later. The default is empty.
#[derive(Clone, Default)]
pub struct Translated(Option<Arc<dyn Fn(Lang) -> String + Send + Sync>>);

impl Translated {
    pub fn new(text: impl Fn(Lang) -> String + Send + Sync + 'static) -> Self {
        Self(Some(Arc::new(text)))
    }

    pub fn get(&self, lang: Lang) -> String {
        self.0.as_ref().map_or_else(String::new, |text| text(lang))
    }
}

impl PartialEq for Translated {
    fn eq(&self, other: &Self) -> bool {
        self.get(Lang::English) == other.get(Lang::English)
    }
}

impl Eq for Translated {}

// The function only puts words together, so a panic leaves nothing half done.
impl std::panic::UnwindSafe for Translated {}
impl std::panic::RefUnwindSafe for Translated {}

impl fmt::Debug for Translated {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(&self.get(Lang::English), f)
    }
}
