//! The released traits. Their only public path is `explain::why`: with a second, hidden one, `cargo semver-checks` would
//! take them for sealed.

use flotilla_text::i18n::Lang;

/// Says a value in a language.
pub trait Say {
    fn say(&self, lang: Lang) -> String;
}

/// Writes a time without microseconds, which tell a reader nothing.
pub trait Rounded {
    fn rounded(self) -> String;
}
