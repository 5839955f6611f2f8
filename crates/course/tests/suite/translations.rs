//! Lessons in other languages. No test here needs a complete translation.

use std::collections::BTreeSet;

use flotilla_course::{COURSE, reseed};
use flotilla_explain::wording::Rounded;
use flotilla_raft::Time;
use flotilla_simulator::scenario::lesson::Phrase;
use flotilla_simulator::scenario::{Scenario, parse};
use flotilla_text::i18n::Lang;

fn phrases(scenario: &Scenario) -> Vec<&Phrase> {
    let cards = scenario.lesson.iter().flat_map(|lesson| &lesson.cards);
    cards.flat_map(|card| card.phrases()).collect()
}

fn servers(text: &str) -> BTreeSet<usize> {
    (1..=9)
        .filter(|number| text.contains(&format!("S{number}")))
        .collect()
}

#[test]
fn shuffled_lessons_keep_their_translations() {
    for listed in COURSE.iter().copied().flatten() {
        let path = format!(
            "{}/../../course/lessons/{}.toml",
            env!("CARGO_MANIFEST_DIR"),
            listed.id
        );
        let written =
            parse(&std::fs::read_to_string(path).expect("it is there")).expect("a lesson");
        let dealt = reseed(&written, 7);
        for (before, after) in phrases(&written).into_iter().zip(phrases(&dealt)) {
            for lang in Lang::ALL {
                let is_translated = |phrase: &Phrase| phrase.get(lang) != phrase.get(Lang::English);
                assert_eq!(
                    is_translated(before),
                    is_translated(after),
                    "{}",
                    before.get(lang)
                );
                assert!(
                    servers(after.get(lang)).is_subset(&servers(after.get(Lang::English))),
                    "{}",
                    after.get(lang)
                );
            }
        }
    }
}

#[test]
fn saved_file_of_a_merged_lesson_keeps_its_translations() {
    let text = include_str!("../../../../tests/stored/files/a-fourth-server.toml");
    let scenario = parse(text).expect("a lesson");
    let written = phrases(&scenario)
        .into_iter()
        .filter(|phrase| !phrase.is_empty());
    for phrase in written {
        assert_ne!(phrase.get(Lang::Pt), phrase.get(Lang::English));
    }
}

#[test]
fn lecturers_lesson_has_only_its_own_languages() {
    let text = "title = \"t\"\n[lesson]\nid = \"own\"\n[[lesson.card]]\nid = \"c\"\ntext.es = \"Hola\"\nwhy = \"Yes.\"";
    let scenario = parse(text).expect("a lesson");
    for lang in Lang::ALL {
        let said = Vec::from_iter(
            phrases(&scenario)
                .into_iter()
                .map(|phrase| phrase.get(lang)),
        );
        assert_eq!(said, ["Hola", "Yes."]);
    }
}

#[test]
fn times_have_the_decimal_sign_of_their_language() {
    let written = ["en", "pt", "zh"]
        .map(|code| Time(1_800_000).rounded_in(Lang::from_code(code).expect(code)));
    assert_eq!(written, ["1.800 s", "1,800 s", "1.800 s"]);
}
