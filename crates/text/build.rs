//! Turns the files in `locales` into the enum `Lang`.

use std::error::Error;
use std::path::Path;
use std::{env, fs};

use flotilla_locales::{Locale, Section};

const LOCALES: &str = "../../locales";
/// trunk updates this list before each build of the page, by `cargo xtask prepare`.
const LANGUAGE_LIST: &str = "../../target/languages.txt";

fn main() -> Result<(), Box<dyn Error>> {
    // The page fetches its translations, so only a change in the list of languages concerns it.
    let is_page = env::var("CARGO_CFG_TARGET_ARCH")? == "wasm32";
    if is_page && Path::new(LANGUAGE_LIST).exists() {
        println!("cargo::rerun-if-changed={LANGUAGE_LIST}");
    } else {
        println!("cargo::rerun-if-changed={LOCALES}");
    }

    let locales = Locale::all(Path::new(LOCALES))?;
    let code = languages(&locales);
    fs::write(Path::new(&env::var("OUT_DIR")?).join("languages.rs"), code)?;
    Ok(())
}

pub(crate) fn languages(locales: &[Locale]) -> String {
    let english_plurals: Vec<_> = (0..200).map(|count| u8::from(count != 1)).collect();
    let mut variants = vec!["English".to_owned()];
    let mut rows = language("en", "English", &english_plurals, Default::default());
    for locale in locales {
        let compiled = Section::ALL.map(|section| locale.compile(section));
        rows += &language(&locale.code, locale.name(), &locale.plurals, compiled);
        variants.push(variant(&locale.code));
    }

    let count = variants.len();
    format!(
        "/// A language of the texts: English, or that of a file in `locales`, named by its code.
        #[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
        pub enum Lang {{ #[default] {} }}
        impl Lang {{
            /// In the order of the language menu.
            pub const ALL: [Self; {count}] = [Self::{}];
        }}
        static LANGUAGES: [Language; {count}] = [{rows}];",
        variants.join(", "),
        variants.join(", Self::"),
    )
}

fn language(code: &str, name: &str, plurals: &[u8], compiled: [String; 2]) -> String {
    format!(
        "Language {{
            code: {code:?}, name: {name:?}, plurals: {plurals:?},
            #[cfg(not(target_arch = \"wasm32\"))] compiled: {compiled:?},
        }},"
    )
}

/// `pt-br` gives `PtBr`.
fn variant(code: &str) -> String {
    let capitalize = |part: &str| part[..1].to_uppercase() + &part[1..].to_lowercase();
    code.split('-').map(capitalize).collect()
}
