//! The words that people use for the subjects of the course.

use flotilla_simulator::scenario::lesson::Phrase;
use flotilla_text::i18n::{Lang, is_wide};
use itertools::join;

use crate::guide::{entries, phrase, string};

/// The signs between keywords, in all scripts.
pub(super) const COMMAS: [char; 3] = [',', '，', '、'];

/// The words of a search, without case, accents and punctuation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Query(String);

impl Query {
    /// `None` if the text has no word.
    pub fn new(text: &str) -> Option<Self> {
        Some(Self(fold(text))).filter(|query| !query.0.is_empty())
    }

    /// `true` if the text has just these words. Spaces do not count, so "commit index" is `commitIndex`.
    pub(crate) fn is(&self, text: &str) -> bool {
        fold(text).replace(' ', "") == self.0.replace(' ', "")
    }
}

/// The text without case, accents and punctuation, and with spaces around Chinese.
pub(super) fn plain_letters(text: &str) -> String {
    let plain = text.chars().flat_map(char::to_lowercase);
    let plain = plain.filter_map(|letter| match letter {
        '\u{300}'..='\u{36f}' => None,
        'à'..='å' => Some('a'),
        'ç' => Some('c'),
        'è'..='ë' => Some('e'),
        'ì'..='ï' => Some('i'),
        'ñ' => Some('n'),
        'ò'..='ö' => Some('o'),
        'ù'..='ü' => Some('u'),
        _ if letter.is_alphanumeric() => Some(letter),
        _ => Some(' '),
    });

    let mut spaced = String::new();
    for letter in plain {
        if is_wide(letter) != spaced.ends_with(is_wide) {
            spaced.push(' ');
        }
        spaced.push(letter);
    }
    spaced
}

/// Also drops the `s` of a plural, so that "split votes" finds "split vote".
fn fold(text: &str) -> String {
    let plain = plain_letters(text);
    let words = plain.split_whitespace().map(|word| {
        let singular = word.strip_suffix('s').filter(|rest| rest.len() > 2);
        singular.unwrap_or(word)
    });
    join(words, " ")
}

/// The content of `course/keywords.toml`.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Keywords {
    /// The id of each lesson, and its keywords with commas between them. The main subject comes first.
    pub lessons: Vec<(String, Phrase)>,
    /// Words that the lessons avoid, and the one that they use instead.
    synonyms: Vec<(Phrase, Phrase)>,
    /// Lists of words that say nothing about the subject of a search.
    stop_words: Vec<Phrase>,
}

impl Keywords {
    /// # Errors
    /// The entry that is faulty.
    pub fn parse(text: &str) -> Result<Self, String> {
        Ok(Self {
            lessons: entries(text, "lesson", |table| {
                Some((
                    string(table, "id")?.to_owned(),
                    phrase(table, "words", "keywords")?,
                ))
            })?,
            synonyms: entries(text, "synonym", |table| {
                Some((
                    phrase(table, "words", "keywords")?,
                    phrase(table, "here", "keywords")?,
                ))
            })?,
            // A file need not have any.
            stop_words: entries(text, "ignored", |table| phrase(table, "words", "keywords"))
                .unwrap_or_default(),
        })
    }

    pub(super) fn of_lesson(&self, lesson: &str, lang: Lang) -> &str {
        let entry = self.lessons.iter().find(|(id, _)| id == lesson);
        entry.map_or("", |(_, words)| words.get(lang))
    }

    /// Those of `lang`, and the English ones.
    pub(super) fn stop_words(&self, lang: Lang) -> String {
        let lists = self.stop_words.iter();
        join(
            lists.flat_map(|list| [list.get(lang), list.get(Lang::English)]),
            " ",
        )
    }

    /// Each word that the lessons avoid, in `lang` and in English, with the word that they use instead.
    pub(super) fn synonyms(&self, lang: Lang) -> impl Iterator<Item = (&str, &str)> {
        self.synonyms.iter().flat_map(move |(words, here)| {
            let lists = [lang, Lang::English].into_iter();
            let words = lists.flat_map(|lang| words.get(lang).split(COMMAS));
            words.map(move |word| (word, here.get(lang)))
        })
    }

    /// The word that the lessons use for the one that is searched.
    pub fn word_for(&self, query: &Query, lang: Lang) -> Option<&str> {
        let found = self.synonyms(lang).find(|(word, _)| query.is(word));
        found.map(|(_, here)| here)
    }
}
