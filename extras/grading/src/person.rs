//! Tells students apart, and compares the name in a link with the name in the list.

use super::columns::Column;
use super::links::without_links;
use super::list::ListRow;
use unicode_normalization::UnicodeNormalization;

/// Latin letters that have no decomposition, and their usual spelling in ASCII.
const SPELLINGS: [(&str, &str); 8] = [
    ("ßẞ", "ss"),
    ("æÆ", "ae"),
    ("œŒ", "oe"),
    ("øØ", "o"),
    ("łŁ", "l"),
    ("đĐðÐ", "d"),
    ("þÞ", "th"),
    ("ı", "i"),
];

/// The time to compare two names grows with the product of their lengths.
const MAX_NAME_CHARS: usize = 200;

/// A student as the list describes them. Fields that the list lacks are empty.
#[derive(Clone, PartialEq, Eq, Default)]
pub struct Person {
    pub name: String,
    pub number: String,
    pub email: String,
}

/// The lower-case words of a text, so that punctuation does not matter.
pub(super) fn words(text: &str) -> Vec<String> {
    let text = text.to_lowercase();
    let words = text.split(|c: char| !c.is_alphanumeric());
    words
        .filter(|word| !word.is_empty())
        .map(str::to_owned)
        .collect()
}

/// `false` for a signature such as "-". It has no words, so it would contradict no name.
pub(super) fn is_name(signed: &str) -> bool {
    signed.contains(char::is_alphanumeric)
}

/// The letters and digits of a name, without accents. Platforms leave the rest out of a file's name.
pub(super) fn letters(name: &str) -> String {
    words(&without_accents(name)).concat()
}

/// The same text for the usual spellings of a name.
pub(super) fn name_key(name: &str) -> String {
    name_words(name).join(" ")
}

/// The words of a name in alphabetical order, without accents. `Müller` and `Mueller` give the same word.
fn name_words(name: &str) -> Vec<String> {
    let mut words = words(&without_accents(name));
    for word in &mut words {
        *word = word
            .replace("ae", "a")
            .replace("oe", "o")
            .replace("ue", "u");
    }
    words.sort();
    words
}

/// `true` if the names differ in at most two letters, and in less than a third of them.
pub(super) fn is_typo(typed: &str, name: &str) -> bool {
    let name = letters(name);
    let distance = strsim::levenshtein(&letters(typed), &name);
    distance <= 2 && 3 * distance < name.chars().count()
}

/// The start of a text that was taken for a name.
pub(super) fn shortened(name: &str) -> String {
    name.chars().take(MAX_NAME_CHARS).collect()
}

fn is_latin(name: &str) -> bool {
    let plain = without_accents(name);
    let mut non_ascii = plain.chars().filter(|sign| !sign.is_ascii());
    !non_ascii.any(|sign| sign.is_alphabetic() || sign == char::REPLACEMENT_CHARACTER)
}

/// `true` if `joined` is a single word that has all words of `spaced`, or consists of some of them.
fn is_joined(joined: &str, spaced: &str) -> bool {
    let joined = words(&without_accents(joined));
    let parts = words(&without_accents(spaced));
    let [word] = &joined[..] else { return false };

    let mut rest = word.clone();
    for part in &parts {
        rest = rest.replacen(part, "", 1);
    }
    parts.iter().all(|part| word.contains(part.as_str())) || rest.is_empty()
}

/// `true` if each word of `short` begins a word of `long`.
fn abbreviates(short: &[String], long: &[String]) -> bool {
    short
        .iter()
        .all(|word| long.iter().any(|other| other.starts_with(word)))
}

/// The row's texts in the columns of one kind, without links and empty cells.
fn texts_in(row: &ListRow, columns: &[Column], wanted: Column) -> impl Iterator<Item = String> {
    row.cells
        .iter()
        .zip(columns)
        .filter(move |(_, column)| **column == wanted)
        .map(|(cell, _)| without_links(cell))
        .filter(|cell| !cell.is_empty())
}

impl Person {
    pub(super) fn of(row: &ListRow, columns: &[Column]) -> Self {
        let names: Vec<_> = texts_in(row, columns, Column::Name).collect();
        Self {
            name: shortened(&names.join(" ")),
            number: texts_in(row, columns, Column::Number)
                .next()
                .unwrap_or_default(),
            // Anonymous forms write a word in this column.
            email: texts_in(row, columns, Column::Email)
                .find(|cell| cell.contains('@'))
                .unwrap_or_default(),
        }
    }

    /// Compares two rows that have the same number. Two sites may give it to different students, but a name can also
    /// change or be hidden.
    pub(super) fn may_be(&self, other: &Self) -> bool {
        let is_hidden = self.name.is_empty() || other.name.is_empty();
        let has_same_address = !self.email.is_empty() && self.email == other.email;
        is_hidden || has_same_address || self.name == other.name
    }

    /// `false` if there is no name, or if the two are in different scripts.
    pub(super) fn can_compare(&self, signed: &str) -> bool {
        !self.name.is_empty() && is_latin(signed) == is_latin(&self.name)
    }

    /// `false` if the name in a link contradicts the list. Either name may leave out or shorten words of the other, and
    /// students may sign with their number or address.
    pub(super) fn may_sign_as(&self, signed: &str) -> bool {
        if !self.can_compare(signed) {
            return true;
        }

        // Chinese, Japanese and Korean names are written with and without spaces. Canvas's files have none either.
        if is_joined(signed, &self.name) || is_joined(&self.name, signed) {
            return true;
        }

        let all_fields = format!("{} {} {}", self.name, self.number, self.email);
        let all_fields = name_words(&all_fields);
        let signed = name_words(signed);
        let name = name_words(&self.name);
        abbreviates(&signed, &all_fields) || abbreviates(&name, &signed)
    }

    /// The name in the link counts only if the list has none.
    pub(super) fn identity(&self, signed: &str) -> Identity {
        let name = if self.name.is_empty() {
            signed
        } else {
            &self.name
        };
        Identity([
            self.number.to_lowercase(),
            self.email.to_lowercase(),
            name_key(name),
        ])
    }
}

/// The number, the address and the name of a [`Person`], in the spelling in which two are compared. The first of them
/// that both have decides.
pub(super) struct Identity([String; 3]);

const NAME: usize = 2;

/// Finds a student by one part of their identity.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct IdentityKey {
    /// Whether that student has a number, and an address.
    has: [bool; NAME],
    part: usize,
    value: String,
}

impl IdentityKey {
    /// `false` for a name, because two students may have the same.
    pub(super) const fn is_certain(&self) -> bool {
        self.part != NAME
    }
}

impl Identity {
    fn key(&self, has: [bool; NAME], part: usize) -> Option<IdentityKey> {
        let value = self.0[part].clone();
        (!value.is_empty()).then_some(IdentityKey { has, part, value })
    }

    /// The keys under which others find this student.
    pub(super) fn keys(&self) -> impl Iterator<Item = IdentityKey> {
        let has = [0, 1].map(|part| !self.0[part].is_empty());
        (0..=NAME).filter_map(move |part| self.key(has, part))
    }

    /// The keys of the same student, whichever parts their other row has.
    pub(super) fn sought_keys(&self) -> impl Iterator<Item = IdentityKey> {
        let all = [[true, true], [true, false], [false, true], [false, false]];
        all.into_iter().filter_map(|has| {
            let common = (0..NAME).find(|&part| has[part] && !self.0[part].is_empty());
            self.key(has, common.unwrap_or(NAME))
        })
    }
}

/// The text without accents. Letters of other scripts stay.
pub fn without_accents(text: &str) -> String {
    if text.is_ascii() {
        return text.to_owned();
    }

    let mut plain = String::new();
    // In this normal form, an accent follows its letter.
    for letter in text.nfkd() {
        match SPELLINGS.iter().find(|(all, _)| all.contains(letter)) {
            Some((_, spelling)) => plain.push_str(spelling),
            None if matches!(letter, '\u{300}'..='\u{36f}') => {}
            None => plain.push(letter),
        }
    }
    plain
}
