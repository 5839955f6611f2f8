//! Reads an entry that begins with its index, and states its term later: `1(T2)`, `[1: T2, x=5]`, `1: SET x=5 (term 2)`.
//!
//! Brackets and separators do not matter here. `pieces` decides whether a whole log has this form.

use super::pieces::{Shape, TypedEntry, named_number, number};
use super::words;

const SEPARATORS: [char; 16] = [
    ' ', ',', ';', ':', '|', '(', ')', '[', ']', '{', '}', '@', '/', '#', '\'', '>',
];

fn words_of(text: &str) -> Vec<&str> {
    let words = text.trim_start_matches('<').split(SEPARATORS);
    words.filter(|word| !word.is_empty()).collect()
}

/// Removes each `T2`, `term=2` or `term 2` from the words. Returns these terms, and the other words.
fn take_terms<'a>(mut all: &[&'a str]) -> (Vec<u64>, Vec<&'a str>) {
    let mut terms = Vec::new();
    let mut others = Vec::new();
    while let [word, rest @ ..] = all {
        all = rest;
        if let Some((name, term)) = named_number(word) {
            if words::is_term(name) {
                terms.push(term);
                continue;
            }
        } else if let ["=", value, after @ ..] | [value, after @ ..] = rest
            && words::is_term(word)
            && let Ok(term) = value.parse()
        {
            terms.push(term);
            all = after;
            continue;
        }
        others.push(*word);
    }
    (terms, others)
}

/// The terms that the text calls terms.
pub(super) fn stated_terms(text: &str) -> Vec<u64> {
    take_terms(&words_of(text)).0
}

/// `None` unless the text is an index, one stated term, and perhaps a command.
pub(super) fn entry(text: &str) -> Option<TypedEntry> {
    let all = words_of(text);
    let (index, rest) = match &all[..] {
        [name, index, rest @ ..] if words::is_index(name) && named_number(name).is_none() => {
            (*index, rest)
        }
        [index, rest @ ..] => (*index, rest),
        [] => return None,
    };
    let index = match named_number(index)? {
        (name, index) if name.is_empty() || words::is_index(name) => index,
        _ => return None,
    };

    let (terms, command) = take_terms(rest);
    let &[term] = &terms[..] else {
        return None;
    };

    // A number may end a command such as `set x 5`. Anywhere else, it begins another entry.
    let before_value = command.split_last().map(|(_, before)| before);
    let before_value = before_value.filter(|before| !before.is_empty());
    let mut keys = before_value.unwrap_or(&command).iter();
    keys.all(|word| number(word).is_none()).then(|| TypedEntry {
        numbers: vec![term, index],
        command: command.join(" "),
        shape: Shape::Enclosed,
        is_indexed: true,
        ..TypedEntry::of(term)
    })
}
