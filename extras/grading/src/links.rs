//! Finds links in text that people typed, and that learning platforms and mail programs have changed.

use std::ops::Range;

use flotilla_timeline::share::{self, MAX_LINK_CHARS};

/// The start of a link's fragment.
const VERSION: &str = "1.";
/// The mark before the fragment. Mail programs and HTML may encode it.
const MARKS: [&str; 3] = ["#", "%23", "&#35;"];
/// The least number of letters after [`VERSION`]. A file name such as `Homework #1.csv` has fewer.
pub(super) const FEWEST_LETTERS: usize = 32;
/// Signs that decorate a name in a list, in Markdown or in a quoted mail.
const DECORATION: [char; 6] = ['-', '*', ':', '|', ' ', '>'];
/// Mail programs put these signs into a long line: a line break, marks of a quotation, or a mark of the break.
const WRAPPING: [char; 7] = ['\r', '\n', ' ', '\t', '>', '=', '!'];
/// Stands for a sign of [`WRAPPING`] inside a link.
pub(super) const FILLER: char = '\0';

const fn is_letter(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '-' | '_')
}

/// The places where a fragment may begin, each with the text after its [`VERSION`].
fn starts(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let starts = text.match_indices(VERSION).map(|(at, _)| at);
    starts
        .filter(|&at| MARKS.iter().any(|mark| text[..at].ends_with(mark)))
        .map(|at| (at, &text[at + VERSION.len()..]))
}

/// The places of the fragments, with all the letters that follow them.
fn candidates(text: &str) -> impl Iterator<Item = Range<usize>> {
    starts(text).filter_map(|(at, letters)| {
        let count = letters.find(|c| !is_letter(c)).unwrap_or(letters.len());
        (count >= FEWEST_LETTERS).then(|| at..at + VERSION.len() + count)
    })
}

/// The text with a [`FILLER`] for each sign that a mail program put into a link, so that all positions stay. Pieces are
/// joined only if the link's checksum proves that they belong together.
pub(super) fn with_fillers(text: &str) -> String {
    let mut filled = String::with_capacity(text.len());
    for (at, rest) in starts(text) {
        let rest = before_line_of_next_link(rest);
        let pieces = rest
            .chars()
            .take_while(|&c| is_letter(c) || WRAPPING.contains(&c));
        let letters = pieces.filter(|&c| is_letter(c)).take(MAX_LINK_CHARS);
        let joined: String = VERSION.chars().chain(letters).collect();
        let Some(whole) = share::whole_fragment(&joined) else {
            continue;
        };

        filled.push_str(&text[filled.len()..at + VERSION.len()]);
        let mut missing = whole.len() - VERSION.len();
        for sign in rest.chars() {
            if missing == 0 {
                break;
            }
            missing -= usize::from(is_letter(sign));
            filled.push(if is_letter(sign) { sign } else { FILLER });
        }
    }
    filled.push_str(&text[filled.len()..]);
    filled
}

/// A line with a link of its own continues no other, although its first letter may complete a cut link by chance.
fn before_line_of_next_link(text: &str) -> &str {
    let next = starts(text).next();
    let line = next.and_then(|(at, _)| text[..at].rfind(['\r', '\n']));
    &text[..line.unwrap_or(text.len())]
}

/// The text with each wrapped link in one piece.
pub(super) fn unwrapped(text: &str) -> String {
    with_fillers(text).replace(FILLER, "")
}

/// Leaves out a word that has fused with the fragment, as it does when Moodle drops a line break.
fn trimmed(text: &str, place: Range<usize>) -> &str {
    let candidate = &text[place];
    if let Some(fragment) = share::whole_fragment(candidate) {
        return fragment;
    }

    // One letter too many is enough to refuse it.
    candidate.get(..=MAX_LINK_CHARS).unwrap_or(candidate)
}

/// The fragments of the links in a text.
pub fn fragments(text: &str) -> impl Iterator<Item = &str> {
    candidates(text).map(|place| trimmed(text, place))
}

pub fn has_link(text: &str) -> bool {
    candidates(text).next().is_some()
}

/// `true` if the text has a link, or a file that stands in for one.
pub fn has_work(text: &str) -> bool {
    has_link(text) || text.contains(share::FILE_HEADING)
}

/// The files that stand in for links, each with its place in the text, and as the page saved it. The checksum tells where
/// a file ends, so it may be wrapped, quoted or signed.
pub(super) fn work_files(text: &str) -> impl Iterator<Item = (Range<usize>, String)> {
    text.match_indices(share::FILE_HEADING)
        .map(|(start, heading)| {
            let body = text[start + heading.len()..].trim_start_matches(WRAPPING);
            let digits = body
                .find(|sign: char| !sign.is_ascii_digit())
                .unwrap_or(body.len());
            let (version, rest) =
                body.split_at(digits + usize::from(body[digits..].starts_with('.')));
            let letters = before_line_of_next_link(rest.split(heading).next().unwrap_or(rest))
                .char_indices()
                .take_while(|&(_, sign)| is_letter(sign) || WRAPPING.contains(&sign))
                .filter(|&(_, sign)| is_letter(sign));

            let joined: String = version
                .chars()
                .chain(letters.clone().map(|(_, letter)| letter))
                .collect();
            let fragment = share::whole_fragment_within(&joined, joined.len()).unwrap_or(&joined);
            let last = letters.take(fragment.len() - version.len()).last();
            let end = text.len() - rest.len() + last.map_or(0, |(at, _)| at + 1);
            (start..end, format!("{heading}\n{fragment}\n"))
        })
}

/// The text without its [`work_files`]. The other lines keep their numbers.
pub(super) fn without_work_files(text: &str) -> String {
    let mut rest = String::new();
    let mut copied = 0;
    for (place, _) in work_files(text) {
        rest.push_str(&text[copied..place.start]);
        copied = place.end;
        rest.extend(text[place].matches('\n'));
    }
    rest + &text[copied..]
}

/// `true` if the text has the address that the browser shows on a card of homework.
pub fn has_page_address(text: &str) -> bool {
    MARKS
        .iter()
        .any(|mark| text.contains(&format!("{mark}my-lesson/")))
}

/// The words of a cell, without its links and its decoration.
pub(super) fn without_links(cell: &str) -> String {
    let cell = without_work_files(cell);
    let words: Vec<_> = cell.split_whitespace().flat_map(around_links).collect();
    let words = words.join(" ");

    let mut rest = words.trim_end_matches(DECORATION);
    // A minus is a bullet only before a space.
    while let Some(after) = rest
        .strip_prefix("- ")
        .or(rest.strip_prefix(&DECORATION[1..]))
    {
        rest = after;
    }
    rest.to_owned()
}

/// The word itself, or the words that have fused with the links in it.
fn around_links(mut word: &str) -> Vec<&str> {
    let mut words = Vec::new();
    while let Some(place) = candidates(word).next() {
        let start = place.start;
        let before = word[..start].split_once("http").unwrap_or_default().0;
        // Brackets and quotes belong to the markup of the link.
        if !before.contains(['(', '[', '<', '"', '=']) {
            words.push(before);
        }
        word = &word[start + trimmed(word, place).len()..];
        if !word.starts_with(char::is_alphanumeric) && !has_link(word) {
            word = "";
        }
    }
    words.push(word);
    words.retain(|word| word.contains(|letter| letter != '`'));
    words
}

#[cfg(test)]
mod tests {
    use super::unwrapped;

    #[test]
    fn cut_link_takes_no_letter_from_the_next_row() {
        let link = include_str!("../../../tests/data/links/live.txt").trim();
        let (cut, last) = link.split_at(link.len() - 1);
        assert_eq!(unwrapped(&format!("#{cut}\n{last}")), format!("#{link}"));
        let rows = format!("#{cut}\n{last}na,#{link}");
        assert_eq!(unwrapped(&rows), rows);
    }
}
