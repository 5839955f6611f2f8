//! Splits the text of a log into pieces: entries, gaps, and words that are something else.

use itertools::join;

use super::problem::LogsProblem;
use super::row::counts_up;
use super::style::RowStyle;
use super::{indexed, words};

/// The search for a closing bracket ends here, so that a text full of opening ones is refused quickly.
const MAX_GROUP_CHARS: usize = 2_000;

/// An entry such as `1: SET x = 5, term 2` has at most so many tokens.
const MAX_ENTRY_TOKENS: usize = 8;

/// Go prints this for an entry without a command.
pub(super) const NIL: &str = "<nil>";

/// A word, a separator, or a group with its brackets.
#[derive(Clone, Copy)]
pub(super) struct TextToken<'a> {
    pub text: &'a str,
    pub end: usize,
}

impl<'a> TextToken<'a> {
    pub(crate) const fn start(&self) -> usize {
        self.end - self.text.len()
    }

    /// The text between the brackets of a group.
    pub(crate) fn inside(&self) -> Option<&'a str> {
        let len = group_len(self.text)?;
        Some(self.text[1..len - 1].trim())
    }

    fn is_separator(&self) -> bool {
        matches!(self.text, "|" | "," | ";")
    }

    /// Drops a final full stop, but keeps a row of dots.
    fn without_full_stop(&self) -> &'a str {
        match self.text.strip_suffix('.') {
            Some(word) if !word.ends_with('.') => word,
            _ => self.text,
        }
    }

    /// The text of `next`, if it is a word that follows in the same sentence after at most one space.
    fn word_after(&self, next: Option<&Self>) -> Option<&'a str> {
        let next = next?;
        let is_beside = self.without_full_stop() == self.text && next.start() <= self.end + 1;
        let word = next.text.trim_end_matches('.');
        (is_beside && is_word(word)).then_some(word)
    }
}

/// The length of the group with which the text begins.
fn group_len(text: &str) -> Option<usize> {
    let mut brackets = [('(', ')'), ('[', ']'), ('{', '}'), ('<', '>')].into_iter();
    let (open, close) =
        brackets.find(|pair| text.starts_with(pair.0) && !text.starts_with("<-"))?;
    let mut depth = 0;
    for (at, c) in text.char_indices().take(MAX_GROUP_CHARS) {
        depth += i32::from(c == open && !text[at..].starts_with("<-")) - i32::from(c == close);
        if depth == 0 {
            return Some(at + 1);
        }
    }
    None
}

fn is_group(text: &str) -> bool {
    group_len(text) == Some(text.len())
}

/// The length in bytes of the word at the start of `text`.
fn word_len(text: &str) -> usize {
    for (at, c) in text.char_indices().skip(1) {
        let opens_angle = c == '<' && !text[at..].starts_with("<-");
        if c.is_whitespace() || "|,;([{".contains(c) || opens_angle {
            return at;
        }
    }
    text.len()
}

/// `true` for two or more dots.
fn is_ellipsis(text: &str) -> bool {
    text.len() > 1 && text.chars().all(|c| matches!(c, '.' | '…'))
}

/// The length in bytes of the separator, dots, group or word at the start of `text`.
fn token_len(text: &str) -> usize {
    if text.starts_with(['|', ',', ';']) {
        return 1;
    }

    // Dots need no space after them.
    let after = text.trim_start_matches(['.', '…']);
    let len = text.len() - after.len();
    if is_ellipsis(&text[..len]) && after.starts_with(char::is_alphanumeric) {
        return len;
    }

    group_len(text).unwrap_or_else(|| word_len(text))
}

pub(super) fn tokens(text: &str) -> Vec<TextToken<'_>> {
    let mut tokens = Vec::new();
    let mut rest = text.trim_start();
    while !rest.is_empty() {
        let len = token_len(rest);
        let end = text.len() - rest.len() + len;
        tokens.push(TextToken {
            text: &rest[..len],
            end,
        });
        rest = rest[len..].trim_start();
    }
    tokens
}

/// Entries of one log look alike.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Shape {
    Bare,
    Enclosed,
    /// With the word "term", which may also give a server's current term.
    Named,
}

#[derive(Clone)]
pub(super) struct TypedEntry {
    /// At least one: the term, and perhaps an index, in any order.
    pub numbers: Vec<u64>,
    pub command: String,
    /// The words between it and the next entry. They may be its command, too.
    pub remarks: Vec<String>,
    /// If the command is Go's `<nil>`: how many of the numbers stand before it.
    pub nil_place: Option<usize>,
    /// `true` if its only number is called an index, as in `(logterm: 8, index: 512)`.
    pub has_only_index: bool,
    /// `true` if [`indexed`] has read it. Its numbers are then the term and the index.
    pub is_indexed: bool,
    pub typed: String,
    pub shape: Shape,
    /// The place of its end in the line.
    pub end: usize,
    /// The text since the entry before, or since the label.
    pub before: String,
    /// The word that follows it after one space.
    pub word_after: Option<String>,
}

impl TypedEntry {
    pub(crate) fn of(term: u64) -> Self {
        Self {
            numbers: vec![term],
            command: String::new(),
            remarks: Vec::new(),
            nil_place: None,
            has_only_index: false,
            is_indexed: false,
            typed: term.to_string(),
            shape: Shape::Bare,
            end: 0,
            before: String::new(),
            word_after: None,
        }
    }

    /// `true` if the text says that the first number is the term.
    pub(crate) fn states_term(&self) -> bool {
        self.is_indexed || self.shape == Shape::Named
    }

    /// The word before it, unless punctuation parts them.
    pub(crate) fn word_before(&self) -> Option<&str> {
        let last = self.before.trim_end().rsplit([' ', '|', ',']).next();
        last.filter(|word| is_word(word))
    }
}

fn is_word(text: &str) -> bool {
    !text.is_empty() && text.chars().all(char::is_alphabetic)
}

pub(super) enum Piece {
    Entry(TypedEntry),
    /// The inside of the only square brackets.
    List(Vec<Self>),
    Nothing,
    /// Dots that stand for a common beginning.
    Ellipsis,
    CellEnd,
    Comma,
    /// A number after it may belong to it.
    Word(String),
    /// Words with a clear end: `(leader)`, `x=3`, `<- up to date`.
    Remark(String),
}

impl Piece {
    /// `true` for a list that is empty or has entries.
    pub(crate) fn is_log(&self) -> bool {
        let is_cell = |piece: &Self| matches!(piece, Self::Entry(_) | Self::Nothing);
        matches!(self, Self::List(inside) if inside.is_empty() || inside.iter().any(is_cell))
    }
}

/// Reads `3` or `T3`. A number beyond `u64` becomes the highest one, which every limit refuses.
pub(super) fn number(word: &str) -> Option<u64> {
    let digits = word.strip_prefix(['t', 'T']).unwrap_or(word);
    let is_number = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    is_number.then(|| digits.parse().unwrap_or(u64::MAX))
}

/// Reads `term 3` or `index=3`.
pub(super) fn named_number(text: &str) -> Option<(&str, u64)> {
    let name = text.trim_end_matches(|c: char| c.is_ascii_digit());
    let is_name = !name.contains(|c: char| c.is_ascii_digit());
    let number = number(&text[name.len()..])?;
    is_name.then_some((name, number))
}

/// What holds for all tokens of a text.
#[derive(Clone, Copy)]
struct TokenContext<'a> {
    /// A number after one of these words and a colon is an entry.
    log_words: &'a [String],
    /// `true` within the brackets of a list.
    is_listed: bool,
    /// `true` if a number before a stated term is the index of that entry.
    is_indexed: bool,
}

pub(super) fn pieces(text: &str, style: &RowStyle) -> Result<Vec<Piece>, LogsProblem> {
    let read = |is_indexed| {
        let context = TokenContext {
            log_words: &style.log_words,
            is_listed: false,
            is_indexed,
        };
        pieces_of(text, context)
    };
    let states_terms = !indexed::stated_terms(text).is_empty();
    let mut pieces = match states_terms.then(|| read(true)) {
        Some(Ok(pieces)) if is_indexed_log(&pieces, style) => pieces,
        _ => read(false)?,
    };

    let enclosed = pieces
        .iter()
        .filter(|piece| matches!(piece, Piece::Entry(entry) if entry.shape == Shape::Enclosed));
    if pieces.iter().any(Piece::is_log) || enclosed.count() > 1 {
        turn_lone_numbers_into_words(&mut pieces);
    }
    Ok(pieces)
}

/// `true` if each entry has an index, and these count up. Alone, `1 (term 3)` rather gives a log and the current term.
fn is_indexed_log(pieces: &[Piece], style: &RowStyle) -> bool {
    let mut entries = entries_in(pieces);
    entries.retain(|entry| entry.shape != Shape::Named);
    if !entries.iter().all(|entry| entry.is_indexed) {
        return false;
    }

    match entries[..] {
        [] => false,
        [only] => {
            style.has_indexed_entries || (only.typed.starts_with("[1:") && is_group(&only.typed))
        }
        _ => counts_up(&Vec::from_iter(
            entries.iter().map(|entry| entry.numbers[1]),
        )),
    }
}

fn entries_in(pieces: &[Piece]) -> Vec<&TypedEntry> {
    let mut entries = Vec::new();
    for piece in pieces {
        if let Piece::Entry(entry) = piece {
            entries.push(entry);
        } else if let Piece::List(inside) = piece {
            entries.extend(entries_in(inside));
        }
    }
    entries
}

/// If brackets show what the log is, a single number after a word belongs to a remark.
fn turn_lone_numbers_into_words(pieces: &mut [Piece]) {
    for at in 1..pieces.len() {
        if let [Piece::Word(_), Piece::Entry(entry), rest @ ..] = &pieces[at - 1..]
            && entry.shape == Shape::Bare
            && !matches!(
                rest,
                [Piece::Entry(_), ..] | [Piece::Comma, Piece::Entry(_), ..]
            )
        {
            pieces[at] = Piece::Word(entry.typed.clone());
        }
    }
}

fn pieces_of(text: &str, context: TokenContext<'_>) -> Result<Vec<Piece>, LogsProblem> {
    let tokens = join_fields(text, context);
    let first_number = text.find(char::is_numeric);
    let squares = tokens
        .iter()
        .filter(|token| token.text.starts_with('['))
        .count();

    let mut pieces = Vec::new();
    let mut last_end = 0;
    for (place, token) in tokens.iter().enumerate() {
        let word = token.without_full_stop();
        let mut locate = |entry| {
            let start = std::mem::replace(&mut last_end, token.end);
            Piece::Entry(TypedEntry {
                before: text[start..token.start()].to_owned(),
                word_after: token.word_after(tokens.get(place + 1)).map(str::to_owned),
                typed: word.to_owned(),
                end: token.end,
                ..entry
            })
        };

        if let Some(found) = indexed_entry(word, context) {
            pieces.push(locate(found));
        } else if let Some(inside) = token.inside() {
            let is_first = first_number.is_some_and(|at| (token.start()..token.end).contains(&at));
            let is_list = (word.starts_with('[') && squares == 1)
                || inside.starts_with(['(', '<', '{', '['])
                || (is_first && !word.starts_with('[') && lists_whole_entries(inside, context));
            // In `put(term 1)`, the word is the command.
            let has_command = inside.starts_with(['t', 'T'])
                && text[..token.start()].ends_with(char::is_alphanumeric);
            let piece = if is_list && !context.is_listed {
                bracketed_list(inside, token.end, context)?
            } else if let Some(terms) = listed_terms(inside) {
                Piece::List(terms)
            } else if words::is_nothing(inside) {
                Piece::Nothing
            } else if let Some(mut found) = enclosed_entry(inside) {
                if has_command && let Some(Piece::Word(command)) = pieces.last() {
                    found.command.insert_str(0, command);
                    pieces.pop();
                }
                locate(found)
            } else {
                Piece::Remark(inside.to_owned())
            };
            pieces.push(piece);
        } else if matches!(word, "<-" | "←" | "<--" | "//" | "%") || word.starts_with('#') {
            let remark = text[token.start()..].trim_start_matches(['<', '-', '←', '/', '%', '#']);
            pieces.push(Piece::Remark(remark.trim().to_owned()));
            break;
        } else if !matches!(token.text, ":" | "=") {
            pieces.push(match word {
                "|" => Piece::CellEnd,
                "," | ";" => Piece::Comma,
                _ if is_ellipsis(word) => Piece::Ellipsis,
                _ if words::is_nothing(word) => Piece::Nothing,
                _ => match bare_entry(word) {
                    Some(found) => locate(found),
                    None => word_or_remark(word)?,
                },
            });
        }
    }
    Ok(pieces)
}

fn indexed_entry(text: &str, context: TokenContext<'_>) -> Option<TypedEntry> {
    let found = context.is_indexed.then(|| indexed::entry(text))??;

    // The fields of `(1, T2, x=5, committed)` tell the command from its marks.
    if is_group(text)
        && let Some(plain) = enclosed_entry(text[1..text.len() - 1].trim())
        && plain.numbers.len() == 2
    {
        return Some(TypedEntry {
            command: plain.command,
            nil_place: plain.nil_place,
            ..found
        });
    }
    Some(found)
}

/// `true` for `1:x, 1:y` and for `T1, T2`. Bare numbers could also be the parts of one entry.
fn lists_whole_entries(inside: &str, context: TokenContext<'_>) -> bool {
    if context.is_listed {
        return false;
    }
    let Ok(Piece::List(mut listed)) = bracketed_list(inside, inside.len(), context) else {
        return false;
    };
    let is_command = |piece: &Piece| matches!(piece, Piece::Remark(text) if text.contains('='));
    listed.retain(|piece| !matches!(piece, Piece::Comma | Piece::CellEnd) && !is_command(piece));

    let entries = entries_in(&listed);
    let is_bare = |entry: &&TypedEntry| entry.typed.parse::<u64>().is_ok();
    let may_be_one = entries.iter().any(is_bare) && enclosed_entry(inside).is_some();
    entries.len() > 1 && entries.len() == listed.len() && !may_be_one
}

/// Reads the inside of a list whose brackets end at `end` in the line.
fn bracketed_list(
    inside: &str,
    end: usize,
    context: TokenContext<'_>,
) -> Result<Piece, LogsProblem> {
    let context = TokenContext {
        is_listed: true,
        ..context
    };
    let mut listed = pieces_of(inside, context)?;
    for piece in &mut listed {
        if let Piece::Entry(entry) = piece {
            entry.end += end - inside.len();
        }
    }
    Ok(Piece::List(listed))
}

/// Reads `terms: 1, 1, 2`.
fn listed_terms(text: &str) -> Option<Vec<Piece>> {
    let (name, list) = text.split_once(':')?;
    let terms = list.split([',', ' ']).filter(|word| !word.is_empty());
    let entries = terms.map(|word| number(word).map(|term| Piece::Entry(TypedEntry::of(term))));
    let entries: Vec<Piece> = entries.collect::<Option<_>>()?;
    (entries.len() > 1 && (words::is_term(name) || words::is_log(name))).then_some(entries)
}

fn word_or_remark(word: &str) -> Result<Piece, LogsProblem> {
    let has_digit = word.contains(|c: char| c.is_ascii_digit());
    let is_field = word
        .trim_end_matches(['=', ':'])
        .contains(['=', ':', '←', '<', ' ']);
    if word.starts_with(char::is_alphabetic) && is_field {
        Ok(Piece::Remark(word.to_owned()))
    } else if word.starts_with(char::is_alphabetic)
        || !(has_digit || word.contains(['/', '[', ']', '(', ')']))
    {
        Ok(Piece::Word(word.to_owned()))
    } else {
        Err(LogsProblem::NotATerm(word.to_owned()))
    }
}

/// Makes one token of a name and its value, as in `commitIndex = 2`, and of an entry such as `1 (T2)`. Splits `log=1`.
fn join_fields<'a>(text: &'a str, context: TokenContext<'_>) -> Vec<TextToken<'a>> {
    let all = tokens(text);
    let mut joined = Vec::new();
    let mut place = 0;
    while let Some(&token) = all.get(place) {
        place += 1;
        let (name, value) = token
            .text
            .split_once([':', '='])
            .unwrap_or((token.text, ""));
        if token.inside().is_none() && words::is_log(name) {
            if !value.is_empty() {
                joined.push(TextToken {
                    text: value,
                    ..token
                });
            }
            continue;
        }

        let up_to = |last: &TextToken<'_>| TextToken {
            text: &text[token.start()..last.end],
            end: last.end,
        };
        let ends_entry = |last| indexed_entry(up_to(last).without_full_stop(), context).is_some();
        let mut ahead = all[place - 1..].iter().take(MAX_ENTRY_TOKENS);
        if !token.is_separator()
            && let Some(offset) = ahead.position(ends_entry)
        {
            place += offset;
        } else if value.is_empty()
            && let Some(offset) = find_value(token.text, name, &all[place..], context.log_words)
        {
            place += offset + 1;
        }
        joined.push(up_to(&all[place - 1]));
    }
    joined
}

/// The position of a field's value among the `following` tokens, or `None` if `name` begins no field. `typed` is the
/// name with the `:` or `=` that may be attached to it.
fn find_value(
    typed: &str,
    name: &str,
    following: &[TextToken<'_>],
    log_words: &[String],
) -> Option<usize> {
    let has_sign = matches!(following.first()?.text, "=" | ":" | "←" | "<-");
    let is_variable = words::takes_number(name);
    let is_name = name.chars().all(|c| c.is_alphabetic() || c == '_');
    let names_number = typed.ends_with(':')
        && !log_words.contains(&name.to_lowercase())
        && following[0].without_full_stop().parse::<u64>().is_ok();
    let expects_value = has_sign || is_variable || names_number || typed.ends_with('=');
    if !is_name || !expects_value {
        return None;
    }

    let position = usize::from(has_sign);
    let value = following.get(position)?;
    let is_value = if value.inside().is_some() {
        words::is_variable(name)
    } else if number(value.text.trim_end_matches('.')).is_some() {
        let is_last_number = following[position + 1..]
            .iter()
            .find(|next| !next.is_separator())
            .is_none_or(|next| number(next.text).is_none());
        is_last_number || (has_sign && !is_variable)
    } else {
        !value.is_separator() && (has_sign || typed != name)
    };
    is_value.then_some(position)
}

/// Reads `2`, `2.3`, `2-3`, `2:x=1`, `x:T2`, `2a` or `term 2`.
fn bare_entry(word: &str) -> Option<TypedEntry> {
    if let Some((name, term)) = named_number(word)
        && words::is_term(name)
        && number(word).is_none()
    {
        return Some(TypedEntry {
            shape: Shape::Named,
            ..TypedEntry::of(term)
        });
    }

    if let Some((command, term)) = word.rsplit_once([':', '@'])
        && term.starts_with(['t', 'T'])
        && command.starts_with(char::is_alphabetic)
        && number(command).is_none()
        && !words::is_field(command)
    {
        return Some(TypedEntry {
            command: command.to_owned(),
            ..TypedEntry::of(number(term)?)
        });
    }

    const JOINTS: [char; 5] = ['.', ':', '-', '/', '@'];
    let mut numbers = Vec::new();
    let mut rest = word;
    while let (first, others) = rest.split_once(JOINTS).unwrap_or((rest, ""))
        && let Some(number) = number(first)
    {
        numbers.push(number);
        rest = others;
    }
    if numbers.is_empty() {
        rest = word.trim_start_matches(|c: char| c.is_ascii_digit());
        numbers.push(number(&word[..word.len() - rest.len()])?);
        // A count such as `1x3` is no command.
        if rest.contains(|c: char| c.is_ascii_digit() || ".)]>}".contains(c)) {
            return None;
        }
    }

    let is_command = rest.is_empty()
        || rest.starts_with(char::is_alphabetic)
        || !rest.contains(|c: char| c.is_ascii_digit() || c == '.');
    is_command.then(|| TypedEntry {
        numbers,
        command: rest.to_owned(),
        ..TypedEntry::of(0)
    })
}

/// Reads the inside of `(2, 1)`, `(1, x)`, `<1, 1, add>` or `{term: 1, command: x}`.
fn enclosed_entry(inside: &str) -> Option<TypedEntry> {
    let mut parts = Vec::from_iter(inside.split([',', ';', '|']).map(str::trim));
    if let [only] = parts[..] {
        if let Some(entry) = bare_entry(only)
            && entry.shape == Shape::Bare
            && !only.contains(' ')
        {
            return Some(TypedEntry {
                shape: Shape::Enclosed,
                ..entry
            });
        }
        parts = split_fields(only);
    }

    let mut entry = TypedEntry {
        numbers: Vec::new(),
        shape: Shape::Enclosed,
        ..TypedEntry::of(0)
    };
    let mut commands = Vec::new();
    let mut index_count = 0;
    for part in parts {
        match (number(part), named_number(part)) {
            (Some(number), _) => entry.numbers.push(number),
            (None, Some((name, term))) if words::is_term(name) => {
                entry.numbers.insert(0, term);
                entry.shape = Shape::Named;
            }
            (None, Some((name, index)))
                if words::has_index(name) && inside.to_lowercase().contains("term") =>
            {
                entry.numbers.push(index);
                index_count += 1;
            }
            (None, _) => {
                if part.ends_with(NIL) {
                    entry.nil_place = Some(entry.numbers.len());
                }
                commands.push(part);
            }
        }
    }

    entry.command = join(commands, ", ");
    if entry.numbers.is_empty()
        && let Some((command, term)) = term_after_command(inside)
    {
        entry.numbers.push(term);
        entry.command = command.to_owned();
        return Some(entry);
    }

    entry.has_only_index = index_count == entry.numbers.len();
    (!entry.numbers.is_empty()).then_some(entry)
}

/// Reads `x=5 (T2)` or `SET x=5 (term 2)`.
fn term_after_command(text: &str) -> Option<(&str, u64)> {
    let (command, stated) = text.strip_suffix(')')?.split_once('(')?;
    let (name, term) = named_number(stated)?;
    let is_command = command.contains(['=', '←']) && command.starts_with(char::is_alphabetic);
    (is_command && words::is_term(name) && !words::is_variable(command))
        .then(|| (command.trim(), term))
}

/// Splits a struct that Go has printed, such as `<nil> 0` or `Term:1 Command:set x`.
fn split_fields(text: &str) -> Vec<&str> {
    if text
        .split(' ')
        .all(|word| word == NIL || number(word).is_some())
    {
        return text.split(' ').collect();
    }

    let begins_field = |rest: &str| rest.split_once(':').is_some_and(|(name, _)| is_word(name));
    if !begins_field(text) {
        return split_leading_numbers(text);
    }

    let mut fields = Vec::new();
    let mut start = 0;
    for (at, _) in text.match_indices(' ') {
        if begins_field(&text[at + 1..]) {
            fields.push(text[start..at].trim());
            start = at + 1;
        }
    }
    fields.push(&text[start..]);
    fields
}

/// Splits `1 2 add x` into `1`, `2` and `add x`.
fn split_leading_numbers(text: &str) -> Vec<&str> {
    let mut parts = Vec::new();
    let mut rest = text;
    while let Some((first, others)) = rest.split_once([' ', ':'])
        && number(first).is_some()
    {
        parts.push(first);
        rest = others.trim();
    }
    parts.push(rest);
    parts
}
