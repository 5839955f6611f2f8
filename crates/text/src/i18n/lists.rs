//! Joins the items of a list, the sentences of a paragraph, and the parts of a number, as each language does.

use std::fmt::Display;

use itertools::join;

use super::{Lang, say};

/// `S1, S2, S5`.
pub fn list(items: impl IntoIterator<Item: Display>, lang: Lang) -> String {
    join(items, &between_items(lang))
}

/// `S1, S2 and S5`.
pub fn list_with_and(items: impl IntoIterator<Item: Display>, lang: Lang) -> String {
    let items = Vec::from_iter(items.into_iter().map(|item| item.to_string()));
    end_with_and(&items, lang)
}

/// `Speed: slow`. With an empty value, it returns a label that something else can follow.
pub fn labelled(label: &str, value: &str, lang: Lang) -> String {
    say!(
        lang,
        /// A label and its value, such as "Speed: slow". Write only your colon between the placeholders.
        "{label}: {value}",
        label,
        value
    )
}

/// Joins whole sentences, each with its full stop. It skips empty ones.
pub fn paragraph(sentences: impl IntoIterator<Item: AsRef<str>>, lang: Lang) -> String {
    let mut paragraph = String::new();
    for sentence in sentences {
        add_sentence(&mut paragraph, sentence.as_ref(), lang);
    }
    paragraph
}

/// Appends a whole sentence to a paragraph. Either may be empty.
pub fn add_sentence(paragraph: &mut String, sentence: &str, lang: Lang) {
    if !paragraph.is_empty() && !sentence.is_empty() {
        *paragraph += &between_sentences(lang);
    }
    *paragraph += sentence;
}

/// A space, or nothing in a language such as Chinese.
pub fn between_sentences(lang: Lang) -> String {
    say!(
        lang,
        /// Two sentences of a paragraph. Remove the space if your language has none after a full stop.
        "{sentence} {next}",
        sentence = "",
        next = ""
    )
}

/// A translation cannot be empty or only a space, so translators get the separator between two placeholders.
fn between_items(lang: Lang) -> String {
    say!(
        lang,
        /// Two items of a list, such as "S1, S2". Write only the separator between the placeholders.
        "{item}, {next}",
        item = "",
        next = ""
    )
}

fn end_with_and(items: &[String], lang: Lang) -> String {
    match items {
        [first @ .., last] if !first.is_empty() => {
            say!(lang, "{first} and {last}", first = list(first, lang), last)
        }
        _ => items.concat(),
    }
}
