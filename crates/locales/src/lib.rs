//! The translations in `locales`. The build reads each gettext file as a `Locale` and compiles it; the page and the
//! command line read the result as a [`Table`].
//!
//! Each language has two tables, one for the page and one for the course. In both, a hash of the English finds the
//! translation. A native program contains all tables. The page contains none: it fetches its own table before it shows
//! a language, and the course's table when it needs the course. So `trunk serve` compiles the page again only if a
//! language is added or removed, or changes its name or its plural rule.

#[cfg(not(target_arch = "wasm32"))]
mod locale;
#[cfg(not(target_arch = "wasm32"))]
mod plural;
mod script;
mod servers;
mod table;

#[cfg(not(target_arch = "wasm32"))]
pub use locale::{Locale, forms, section, source};
pub use script::{is_in_word, is_wide, line_pieces, width_in_letters};
pub use servers::{Mentions, rename_servers};
pub use table::{AFTER_CONTEXT, BETWEEN_FORMS, Section, Table, key};
