//! The two ways in which a value becomes words.

use flotilla_text::i18n::{Lang, with_decimal_sign};

/// Says a value in a language.
pub trait Say {
    fn say(&self, lang: Lang) -> String;
}

/// Writes a time without microseconds, which tell a reader nothing.
pub trait Rounded {
    fn rounded(self) -> String;

    fn rounded_in(self, lang: Lang) -> String
    where
        Self: Sized,
    {
        with_decimal_sign(self.rounded(), lang)
    }
}
