//! Splits a text into the tokens that the search compares: stems of words, and pairs of Chinese letters.

use std::collections::HashSet;

use flotilla_text::i18n::{Lang, is_wide};
use rust_stemmers::{Algorithm, Stemmer};

use super::keywords::{COMMAS, Keywords, plain_letters};

pub(super) struct Tokenizer {
    stemmer: Stemmer,
    /// Endings of plurals, each with that of the singular. Words have lost their accents by then, and the stemmer would
    /// give these two forms different stems.
    plurals: &'static [(&'static str, &'static str)],
    stop_words: HashSet<String>,
    /// No spaces surround these stop words. They are removed in this order.
    chinese_stop_words: Vec<String>,
}

impl Tokenizer {
    pub(super) fn new(keywords: &Keywords, lang: Lang) -> Self {
        let stemmer = match lang.code() {
            "es" => Stemmer::create(Algorithm::Spanish),
            "pt" => Stemmer::create(Algorithm::Portuguese),
            _ => Stemmer::create(Algorithm::English),
        };
        let plurals: &[_] = match lang.code() {
            "es" => &[("iones", "ion")],
            "pt" => &[("oes", "ao"), ("gens", "gem"), ("eis", "el")],
            _ => &[],
        };
        let stop_words = plain_letters(&keywords.stop_words(lang));
        let stop_words = stop_words.split_whitespace().map(str::to_owned);
        Self {
            stemmer,
            plurals,
            stop_words: stop_words.clone().collect(),
            chinese_stop_words: stop_words
                .filter(|word| word.starts_with(is_wide))
                .collect(),
        }
    }

    pub(super) fn tokens(&self, text: &str) -> Vec<String> {
        self.words(text)
            .iter()
            .map(|word| self.stem(word))
            .collect()
    }

    pub(super) fn stem(&self, word: &str) -> String {
        for (plural, singular) in self.plurals {
            if let Some(root) = word.strip_suffix(plural) {
                return self.stemmer.stem(&format!("{root}{singular}")).into_owned();
            }
        }
        self.stemmer.stem(word).into_owned()
    }

    /// The tokens before they are stemmed.
    pub(super) fn words(&self, text: &str) -> Vec<String> {
        let mut text = plain_letters(&with_parts_of_names(text));
        for word in &self.chinese_stop_words {
            text = text.replace(word, " ");
        }
        let mut words = Vec::new();
        for word in text.split_whitespace() {
            if word.starts_with(is_wide) {
                let letters = Vec::from_iter(word.chars());
                words.extend(letters.windows(letters.len().min(2)).map(String::from_iter));
            } else if !self.stop_words.contains(word) {
                words.push(word.to_owned());
            }
        }
        words
    }
}

/// Cuts a text at its commas, and at each of the words in `separators`. The parts have plain letters.
pub(super) fn parts_between(text: &str, separators: &str) -> Vec<String> {
    let separators = plain_letters(separators);
    let separators = Vec::from_iter(separators.split_whitespace());

    let mut parts = Vec::new();
    for clause in text.split(COMMAS) {
        let mut clause = plain_letters(clause);
        // No spaces surround a Chinese word.
        for word in separators.iter().filter(|word| word.starts_with(is_wide)) {
            clause = clause.replace(word, &format!(" {word} "));
        }

        let words = Vec::from_iter(clause.split_whitespace());
        let between = words.split(|word| separators.contains(word));
        parts.extend(between.map(|words| words.join(" ")));
    }
    parts
}

/// Appends "commit Index" for `commitIndex`, because people write it both ways.
fn with_parts_of_names(text: &str) -> String {
    let mut extended = text.to_owned();
    for word in text.split(|letter: char| !letter.is_ascii_alphabetic()) {
        let mut parts = String::new();
        for letter in word.chars() {
            if letter.is_uppercase() && parts.ends_with(char::is_lowercase) {
                parts.push(' ');
            }
            parts.push(letter);
        }
        if parts != word {
            extended.push(' ');
            extended += &parts;
        }
    }
    extended
}
