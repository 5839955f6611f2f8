//! Reads servers that keep their values in a list called `log`, and the terms of these in a list called `term`.

use std::ops::Range;

use super::note::ReadingNote;
use super::pieces::{TextToken, number, tokens};
use super::text::{PlainLine, quote};
use super::words;

/// `log [1, 2, 3]` or `term: 1 1 2`.
struct NamedList {
    /// The position of its line.
    line: usize,
    /// Its bytes in that line, with the name.
    bytes: Range<usize>,
    items: Vec<String>,
    has_brackets: bool,
}

/// If each log has a list of as many terms, puts these terms in its place.
pub(super) fn take_as_logs(lines: &mut [PlainLine], notes: &mut Vec<ReadingNote>) {
    let logs = lists(lines, &|name| {
        words::is_log(name) && !words::names_terms(name)
    });
    let mut terms = lists(lines, &words::names_terms);
    terms.retain(|list| list.items.iter().all(|item| number(item).is_some()));
    // Beside lists in brackets, `term 3` is the current term.
    if terms.iter().any(|list| list.has_brackets) {
        terms.retain(|list| list.has_brackets);
    }

    let are_lists = terms
        .iter()
        .any(|list| list.has_brackets || list.items.len() > 1);
    let length = |list: &NamedList| list.items.len();
    if !are_lists || !logs.iter().map(length).eq(terms.iter().map(length)) {
        return;
    }

    // Blanks keep the bytes of the logs in their places.
    for list in &terms {
        lines[list.line]
            .text
            .replace_range(list.bytes.clone(), &" ".repeat(list.bytes.len()));
    }
    for (log, terms) in logs.iter().zip(&terms) {
        let line = &mut lines[log.line];
        if !log.items.is_empty() {
            notes.push(ReadingNote::Commands(
                line.number,
                quote(&line.text[log.bytes.clone()]),
            ));
        }
        line.text.replace_range(
            log.bytes.clone(),
            &format!("log: [{}]", terms.items.join(" ")),
        );
    }

    // Of `S1 term: 1 1` below `S1 log: 7 8`, only the name is left.
    for (log, terms) in logs.iter().zip(&terms) {
        let left = lines[terms.line].text.trim();
        if terms.line != log.line && lines[log.line].text.starts_with(left) {
            lines[terms.line].text.clear();
        }
    }
}

/// The longest list with such a name in each line.
fn lists(lines: &[PlainLine], is_name: &dyn Fn(&str) -> bool) -> Vec<NamedList> {
    let mut found = Vec::new();
    for (index, line) in lines.iter().enumerate() {
        let mut all = tokens(&line.text);
        all.retain(|token| !matches!(token.text, ":" | "=" | ","));

        let names = (0..all.len()).filter(|&at| {
            let word = all[at].text.trim_end_matches([':', '=']);
            word.chars().all(char::is_alphabetic) && is_name(word)
        });
        let named = names.filter_map(|at| list_after(all[at], &all[at + 1..], index));
        found.extend(named.max_by_key(|list| (list.has_brackets, list.items.len())));
    }
    found
}

fn list_after(name: TextToken<'_>, following: &[TextToken<'_>], line: usize) -> Option<NamedList> {
    let first = following.first()?;
    let has_brackets = first.text.starts_with('[');
    let (items, end) = if has_brackets {
        let mut items = tokens(first.inside()?);
        if items.iter().any(|token| token.text == ",") {
            // An item between commas may have several words.
            items = items
                .split(|token| token.text == ",")
                .filter_map(|item| item.first().copied())
                .collect();
        }
        (items, first.end)
    } else {
        let numbers = Vec::from_iter(
            following
                .iter()
                .copied()
                .take_while(|token| number(token.text).is_some()),
        );
        let end = numbers.last()?.end;
        (numbers, end)
    };

    Some(NamedList {
        line,
        bytes: name.start()..end,
        items: items.iter().map(|token| token.text.to_owned()).collect(),
        has_brackets,
    })
}
