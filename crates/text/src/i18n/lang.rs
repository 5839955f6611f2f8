//! The languages, and their translations. The build script makes [`Lang`] from the files in `locales`.
//!
//! A native program contains all translations. The page fetches those that it needs, and installs them.

use std::sync::OnceLock;

use flotilla_locales::{Section, Table};

struct Language {
    code: &'static str,
    name: &'static str,
    /// The plural form of each number below 200.
    plurals: [u8; 200],
    #[cfg(not(target_arch = "wasm32"))]
    compiled: [&'static str; Section::ALL.len()],
}

// Defines `Lang`, `Lang::ALL` and `LANGUAGES`.
include!(concat!(env!("OUT_DIR"), "/languages.rs"));

static TABLES: [[OnceLock<Table>; Section::ALL.len()]; Lang::ALL.len()] =
    [const { [const { OnceLock::new() }; _] }; _];

impl Lang {
    /// The BCP 47 code for the page's `lang` attribute.
    pub const fn code(self) -> &'static str {
        LANGUAGES[self as usize].code
    }

    /// The language's name in the language itself.
    pub const fn name(self) -> &'static str {
        LANGUAGES[self as usize].name
    }

    /// The language with this code, or else one that differs only in its region: `pt-BR` finds `pt`.
    pub fn from_code(code: &str) -> Option<Self> {
        let exact = Self::ALL
            .into_iter()
            .find(|lang| lang.code().eq_ignore_ascii_case(code));
        if exact.is_some() {
            return exact;
        }

        let language = primary_language(code);
        Self::ALL
            .into_iter()
            .find(|lang| primary_language(lang.code()).eq_ignore_ascii_case(language))
    }

    /// `false` while the texts of this section fall back to English because nobody has installed them.
    pub fn has(self, section: Section) -> bool {
        self == Self::English || self.table(section).is_some()
    }

    /// Takes the content of [`Section::file`], and ignores any other text.
    pub fn install(self, section: Section, compiled: String) {
        if let Some(table) = Table::parse(compiled.leak()) {
            TABLES[self as usize][section as usize].get_or_init(|| table);
        }
    }

    pub fn translation(self, section: Section, key: u32) -> Option<&'static str> {
        self.table(section)?.get(key)
    }

    pub(super) fn plural_form(self, count: u64) -> usize {
        let count = count.min(100 + count % 100);
        LANGUAGES[self as usize].plurals[count as usize].into()
    }

    fn table(self, section: Section) -> Option<&'static Table> {
        let table = &TABLES[self as usize][section as usize];
        #[cfg(not(target_arch = "wasm32"))]
        if table.get().is_none() {
            let compiled = Table::parse(LANGUAGES[self as usize].compiled[section as usize])?;
            table.get_or_init(|| compiled);
        }
        table.get()
    }
}

fn primary_language(code: &str) -> &str {
    code.split('-').next().unwrap_or(code)
}
