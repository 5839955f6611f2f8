//! Tells whether a written answer repeats the model answer. It compares words, so it misses a paraphrase or a
//! translation, and it changes no grade.

use std::collections::BTreeSet;

/// The number of words in a phrase.
const PHRASE_WORDS: usize = 5;
/// Two honest answers may share fewer phrases.
const SHARED_MIN: usize = 8;

pub struct ModelAnswer {
    phrases: BTreeSet<String>,
}

impl ModelAnswer {
    /// Students may repeat the `given` texts, such as the question.
    pub fn new(model: &str, given: &str) -> Self {
        Self {
            phrases: &phrases(model) - &phrases(given),
        }
    }

    /// `true` if the shared phrases make up half of the model, or half of the answer.
    pub fn is_repeated_by(&self, answer: &str) -> bool {
        let answer = phrases(answer);
        let shared = answer.intersection(&self.phrases).count();
        shared >= SHARED_MIN && 2 * shared >= answer.len().min(self.phrases.len())
    }
}

/// Case and punctuation do not count. Each Chinese character is a word.
fn phrases(text: &str) -> BTreeSet<String> {
    let mut spaced = String::new();
    for letter in text.to_lowercase().chars() {
        match letter {
            '\u{3400}'..='\u{9fff}' => spaced.extend([' ', letter, ' ']),
            _ if letter.is_alphanumeric() => spaced.push(letter),
            _ => spaced.push(' '),
        }
    }
    let words = Vec::from_iter(spaced.split_whitespace());
    words
        .windows(PHRASE_WORDS)
        .map(|phrase| phrase.join(" "))
        .collect()
}
