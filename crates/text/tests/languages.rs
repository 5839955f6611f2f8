//! Texts in other languages. No test here needs a complete translation.

#[expect(dead_code, reason = "only Cargo calls its `main`")]
#[path = "../build.rs"]
mod build_script;

use std::path::Path;

use flotilla_locales::Locale;
use flotilla_text::i18n::{Lang, Translated, catalogue, say, text};

catalogue! {
    ShipTexts {
        ships(port: &str, count: usize): "one ship in {port}" | "{count} ships in {port}" for count as "test";
    }
}

#[test]
fn every_file_is_a_variant() {
    // The template keeps its date when it changes, so Cargo would not include it again.
    let template = std::fs::read_to_string("../../locales/flotilla.pot").unwrap();
    let locales = ["de.po", "es.po", "pt-BR.po"]
        .map(|file| Locale::parse(Path::new(file), &template).unwrap());

    let code = build_script::languages(&locales);
    assert!(code.contains("English, De, Es, PtBr }"), "{code}");
}

#[test]
fn missing_text_falls_back_to_english_plural() {
    for lang in Lang::ALL {
        let said = [0, 1, 101, 1_001].map(|count| ShipTexts::new(lang).ships("{count}", count));
        let expected = ["0 ships", "one ship", "101 ships", "1001 ships"];
        assert_eq!(said, expected.map(|ships| format!("{ships} in {{count}}")));
    }
}

#[test]
fn values_are_said_in_the_readers_language() {
    let name = Translated::new(|lang| text!("English" as "language name").get(lang).to_owned());
    for lang in Lang::ALL {
        let said = say!(lang, "{code} is {name}", name, code = lang.code());
        assert_eq!(said, format!("{} is {}", lang.code(), lang.name()));
    }
}

#[test]
fn finds_language_of_region() {
    // Nobody translates for the private region ZZ.
    let found =
        ["pt-ZZ", "ES", "zh-Hans-ZZ", "tlh", ""].map(|code| Lang::from_code(code).map(Lang::code));
    assert_eq!(found, [Some("pt"), Some("es"), Some("zh"), None, None]);
}
