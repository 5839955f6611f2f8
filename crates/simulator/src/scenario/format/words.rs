//! Words for errors: quotes from the file, lists of right values, and guesses at a typo.

use itertools::join;
use toml::de::DeValue;

use super::lookalike::is_invisible;
use super::{steps, verbs};
use crate::scenario::settings::ALL_SETTINGS;

/// The maximum number of characters that an error quotes.
const MAX_QUOTED: usize = 40;

/// Words of the page and the manual, with the key that a file has for each.
const SYNONYMS: [(&str, &str); 5] = [
    ("servers", "nodes"),
    ("server", "node"),
    ("write", "put"),
    ("read", "get"),
    ("faults", "chaos"),
];

/// Longer words are not compared with known ones.
const MAX_GUESSED: usize = 64;

/// The beginning of `text`, on one line.
pub(super) fn clip(text: &str) -> String {
    let mut shown = String::new();
    for c in text.chars().take(MAX_QUOTED) {
        if c.is_control() || is_invisible(c) {
            shown.extend(c.escape_default());
        } else {
            shown.push(c);
        }
    }
    if text.chars().nth(MAX_QUOTED).is_some() {
        shown.push('…');
    }
    shown
}

/// A value as the end of "found …".
pub(super) fn found(value: &DeValue<'_>) -> String {
    match value {
        DeValue::String(text) => format!("the string \"{}\"", clip(text)),
        DeValue::Integer(number) => format!("the integer {}", clip(&number.to_string())),
        DeValue::Float(number) => format!("the number {}", clip(number.as_str())),
        DeValue::Boolean(value) => format!("`{value}`"),
        DeValue::Datetime(_) => "a date or time".to_owned(),
        DeValue::Array(_) => "an array".to_owned(),
        DeValue::Table(_) => "a table".to_owned(),
    }
}

pub(super) fn instead_of(expected: &str, value: &DeValue<'_>) -> String {
    format!("expected {expected}, found {}", found(value))
}

/// The words as "`a`, `b` or `c`". Each stands between two `mark`s; `last` is the conjunction.
pub(super) fn list(words: &[&str], mark: char, last: &str) -> String {
    match words {
        [] => "nothing".to_owned(),
        [only] => format!("{mark}{only}{mark}"),
        [first @ .., end] => {
            let first = first.join(&format!("{mark}, {mark}"));
            format!("{mark}{first}{mark} {last} {mark}{end}{mark}")
        }
    }
}

/// The right place for a key that is unknown in `place`.
pub(super) fn right_place(key: &str, place: &str) -> Option<String> {
    // In the table of a verb, the key is rather a typo.
    if place.starts_with("in `") {
        return None;
    }
    if ["within", "for"].contains(&key) {
        return Some("inside the braces of `expect`".to_owned());
    }
    if super::TOP_LEVEL_KEYS.contains(&key) && place != super::lesson::IN_SCENARIO {
        return Some("above the first table".to_owned());
    }
    let settings = ALL_SETTINGS.iter().filter(|setting| setting.key == key);
    let tables = join(settings.map(|setting| setting.table), "] or [");
    if !tables.is_empty() {
        return Some(format!("under [{tables}]"));
    }
    let is_known = steps::TIME_KEYS.contains(&key)
        || key == steps::CARDS_ONLY
        || verbs::reader_of(key).is_some();
    let is_of_steps = is_known && !place.starts_with("in [");
    is_of_steps.then(|| "in a [[step]]".to_owned())
}

/// The known word that means the same as `word`, or that differs least from it if it is similar enough.
pub(super) fn guess<'w>(word: &str, known: &[&'w str]) -> Option<&'w str> {
    if word.len() > MAX_GUESSED {
        return None;
    }

    let word = word.to_ascii_lowercase();
    let synonym = SYNONYMS
        .iter()
        .find(|(synonym, key)| *synonym == word && known.contains(key));
    if let Some((_, key)) = synonym {
        return Some(key);
    }

    // Allow one edit for every three characters, and at most three edits.
    let edits = |candidate: &&str| strsim::levenshtein(&word, &candidate.to_ascii_lowercase());
    known
        .iter()
        .copied()
        .filter(|candidate| edits(candidate) <= candidate.chars().count().min(9) / 3)
        .min_by_key(edits)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn suggests_only_for_typos() {
        let known = &["latency", "loss", "duplicate", "at", "S1"];
        assert_eq!(guess("latncy", known), Some("latency"));
        assert_eq!(guess("Loss", known), Some("loss"));
        assert_eq!(guess("delay", known), None);
        assert_eq!(guess("as", known), None);
        assert_eq!(guess(&"l".repeat(1_000_000), known), None);
    }

    #[test]
    fn quoted_input_is_one_short_line() {
        assert_eq!(clip("a\nb"), "a\\nb");
        assert_eq!(clip(&"é".repeat(41)), format!("{}…", "é".repeat(40)));
    }
}
