//! Gives a finished sentence the punctuation of its language.

use flotilla_text::i18n::{Lang, is_wide, list};

/// Groups of servers are written alike in every language, as `S1, S2`, and a translation cannot know whether a
/// placeholder begins with a number or a word. So Chinese gets its own commas here, and no space between two characters.
pub fn typeset(text: &str, lang: Lang) -> String {
    let separator = list(["", ""], lang);
    if separator == ", " {
        return text.to_owned();
    }

    let mut result = String::new();
    let mut rest = text;
    while let Some(next) = rest.chars().next() {
        let after = &rest[next.len_utf8()..];
        if next == ','
            && ends_with_server(&result)
            && after.strip_prefix(' ').is_some_and(begins_with_server)
        {
            result += &separator;
            rest = &after[1..];
            continue;
        }

        if next != ' ' || !result.ends_with(is_wide) || !after.starts_with(is_wide) {
            result.push(next);
        }
        rest = after;
    }
    result
}

fn begins_with_server(text: &str) -> bool {
    text.strip_prefix('S')
        .is_some_and(|number| number.starts_with(|c: char| c.is_ascii_digit()))
}

fn ends_with_server(text: &str) -> bool {
    let before = text.trim_end_matches(|c: char| c.is_ascii_digit());
    before.len() < text.len() && before.ends_with('S')
}
