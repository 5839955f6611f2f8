//! Reads a sentence that lists servers with their logs: `A [1, 2], B and C (1), D empty, E down`.
//!
//! From the first name on, each word is a name, a part of a log, or a link such as "has". So the logs may have any form.
//! `named_lists` also finds logs with other words between them, but only in square brackets.

use std::ptr;

use super::label::{Family, family};
use super::lone_values::LoneValue;
use super::named_lists::{is_plain_name, rows_of_servers};
use super::pieces::{TextToken, number, tokens};
use super::row::TypedRow;
use super::style::RowStyle;
use super::text::{PlainLine, plain_lines};
use super::{MAX_LINES, MAX_SERVERS, words};

/// So many words may stand before the first name, as "The logs are" does.
const MAX_LEAD_WORDS: usize = 20;

const OPENING_BRACKETS: [char; 3] = ['(', '[', '{'];

/// One or more servers, and what the line says about them.
struct ServerClause<'a> {
    names: Vec<&'a str>,
    /// A log, or the word for "down".
    log: &'a str,
    /// The text between the last name and the log.
    link: &'a str,
}

impl ServerClause<'_> {
    fn row(&self) -> TypedRow {
        let style = RowStyle {
            has_named_entries: true,
            ..RowStyle::INDEXED_ENTRIES
        };
        TypedRow::read(&format!("S1: {}", self.log), 1, &style)
    }

    /// `true` if the log is a single number or "none", which could also be the value of a field.
    fn is_short(&self) -> bool {
        matches!(&self.row().entries[..], [only] if only.numbers.len() == 1)
            || words::is_unset(self.log)
    }

    /// The name, if the clause gives a single value to a single name.
    fn lone_name(&self) -> Option<&str> {
        (self.names.len() == 1 && self.is_short()).then_some(self.names[0])
    }

    /// `true` for `A(1)`, which may be a command with its term.
    fn is_glued(&self) -> bool {
        self.link.is_empty() && self.log.starts_with(OPENING_BRACKETS)
    }

    /// The sign after the name, and the bracket before the log.
    fn signs(&self) -> [Option<char>; 2] {
        let sign = self.link.chars().find(|c| ":=".contains(*c));
        let first = self.log.chars().next();
        [sign, first.filter(|c| OPENING_BRACKETS.contains(c))]
    }
}

/// A text with a line for each server of each clause.
pub(super) struct SplitClauses {
    pub lines: Vec<PlainLine>,
    pub servers: Vec<TypedRow>,
    /// The names in the clauses.
    names: Vec<String>,
    pub values: Vec<LoneValue>,
}

impl SplitClauses {
    pub(crate) fn lists(&self, row: &TypedRow) -> bool {
        self.names.iter().any(|name| name == row.name())
    }
}

/// `None` unless the text has clauses, and they fit its other lines.
pub(super) fn split(text: &str) -> Option<SplitClauses> {
    split_with(text, MAX_LEAD_WORDS).or_else(|| split_with(text, 0))
}

fn split_with(text: &str, max_lead: usize) -> Option<SplitClauses> {
    let mut names = Vec::new();
    let mut values = Vec::new();
    let mut has_lead = false;
    let lines = plain_lines(text, &mut |line| {
        let (lead, clauses, after) = find(line, max_lead)?;
        has_lead |= !lead.is_empty();
        values.extend(lone_values_in(&clauses));

        let mut parts = Vec::from_iter(sentence(lead));
        for clause in clauses {
            for name in clause.names {
                names.push(name.to_owned());
                parts.push(format!("{name}: {}", clause.log));
            }
        }
        parts.extend(sentence(after));
        Some(parts)
    });
    if names.is_empty() || lines.len() > MAX_LINES {
        return None;
    }

    let servers = rows_of_servers(&lines);
    are_servers(&names, &servers, has_lead).then_some(SplitClauses {
        lines,
        servers,
        names,
        values,
    })
}

fn lone_values_in(clauses: &[ServerClause<'_>]) -> Vec<LoneValue> {
    let longer = || clauses.iter().filter(|clause| clause.lone_name().is_none());
    let values = clauses.iter().filter_map(|clause| {
        Some(LoneValue {
            name: clause.lone_name()?.to_owned(),
            looks_like_log: longer().any(|other| other.signs() == clause.signs()),
            has_own_line: longer().next().is_none(),
            is_assignment: clause.link == "=",
        })
    });
    values.collect()
}

fn sentence(text: &str) -> Option<String> {
    text.contains(char::is_alphabetic)
        .then(|| text.trim().to_owned())
}

/// `false` if the clauses may be a remark on other rows, or the entries of a server whose name stands above them.
fn are_servers(names: &[String], rows: &[TypedRow], has_lead: bool) -> bool {
    let is_listed = |row: &TypedRow| names.iter().any(|name| name == row.name());
    let listed = || rows.iter().filter(|row| is_listed(row));

    // `A [2], B [3]` may give the points for two tasks.
    let are_clear =
        listed().any(|row| row.entries.len() > 1 || row.name().ends_with(char::is_numeric));
    let fits = |row: &TypedRow, other: &TypedRow| {
        let is_title = other.is_void() && other.line + 1 == row.line;
        let may_differ = are_clear && !has_lead && !is_title && is_plain_name(row.name());
        // Words such as `Alice` have no family, so they show nothing in a longer sentence.
        let may_be_alike = !has_lead || is_listed(other) || row.family().is_some();
        let is_alike = (may_be_alike && other.family() == row.family())
            || other.leads_followers(row.family().as_ref())
            || row.leads_followers(other.family().as_ref());
        let has_role = words::has_role(row.name()) || words::has_role(other.name());
        (has_role && (!has_lead || is_listed(other)))
            || (other.label.is_some() && other.name() != row.name() && (is_alike || may_differ))
    };
    listed().all(|row| {
        rows.iter()
            .all(|other| ptr::eq(row, other) || fits(row, other))
    })
}

/// Returns the clauses of the line, with the text before and after them.
fn find(line: &str, max_lead: usize) -> Option<(&str, Vec<ServerClause<'_>>, &str)> {
    let is_word = |token: &TextToken<'_>| token.inside().is_none();
    let lead = tokens(line).into_iter().take_while(is_word).take(max_lead);
    let mut starts = [0].into_iter().chain(lead.map(|token| token.end));

    starts.find_map(|start| {
        let (lead, rest) = line.split_at(start);
        let inside = without_braces(rest);
        let (clauses, after) = clauses(inside)?;

        let count: usize = clauses.iter().map(|clause| clause.names.len()).sum();
        // Among other words, a bare number may be anything.
        let is_clear = clauses[0].log.starts_with(OPENING_BRACKETS) && !clauses[0].is_glued();
        let is_list = match (lead, count) {
            ("", 1) => is_clear && inside != rest.trim(),
            ("", _) => true,
            _ => is_clear && count > 1,
        };
        (is_list && are_alike(&clauses)).then_some((lead, clauses, after))
    })
}

/// A program prints a map in braces, on one line or on several.
fn without_braces(text: &str) -> &str {
    let text = text.trim();
    let surplus = |open, close| text.matches(open).count() > text.matches(close).count();
    match text.strip_prefix('{') {
        Some(inside) if surplus('{', '}') => inside,
        Some(inside) => inside.strip_suffix('}').unwrap_or(text),
        None if surplus('}', '{') => text.strip_suffix('}').unwrap_or(text),
        None => text,
    }
}

/// `true` for servers of one family, beside which a role may have any name.
fn are_alike(clauses: &[ServerClause<'_>]) -> bool {
    let mut families: Vec<Option<Family>> = Vec::new();
    for (place, clause) in clauses.iter().enumerate() {
        // In `S1: 1 2, leader: 3`, the role is a field.
        let may_be_role = clause.names.len() == 1 && (place == 0 || !clause.is_short());
        let is_role = |name: &str| may_be_role && (words::has_role(name) || name == words::LEADER);
        let names = clause.names.iter().filter(|name| !is_role(name));
        families.extend(names.map(|name| family(name)));
    }
    families.dedup();

    let may_be_entry = |clause: &ServerClause<'_>| clause.is_glued() && clause.is_short();
    families.len() <= 1
        && clauses.iter().any(|clause| clause.row().has_log())
        && !clauses.iter().all(may_be_entry)
}

/// Reads whole sentences of clauses, and returns the text after them.
fn clauses(mut text: &str) -> Option<(Vec<ServerClause<'_>>, &str)> {
    let mut all = Vec::new();
    let mut last_stop = None;
    while all.len() <= MAX_SERVERS
        && let Some((clause, rest)) = split_clause(text)
    {
        // In `S2 [1], (crashed) S3 [1]`, the brackets may belong to the next name.
        let after_comma = clause.log.rsplit_once(',').map_or("", |(_, last)| last);
        let has_clear_end = clause.log.ends_with([')', ']', '}']) && !words::is_down(after_comma);
        all.push(clause);

        if rest.starts_with('.') || rest.chars().all(|c| ",; ".contains(c)) {
            text = rest.trim_start_matches('.');
            last_stop = Some((all.len(), text));
        } else if let Some(next) = after_separator(rest).or(has_clear_end.then_some(rest)) {
            text = next;
        } else {
            break;
        }
    }

    let (count, after) = last_stop?;
    all.truncate(count);
    Some((all, after))
}

fn split_clause(text: &str) -> Option<(ServerClause<'_>, &str)> {
    let (names, after_names) = split_names(text)?;
    // In `Follower 1 1 2`, the first number may belong to the name.
    if family(names[0]).is_none() && after_names.trim_start().starts_with(char::is_numeric) {
        return None;
    }

    let from_log = after_links(after_names);
    let (log, rest) = split_log(from_log)?;
    let clause = ServerClause {
        names,
        log,
        link: &after_names[..after_names.len() - from_log.len()],
    };
    (!clause.row().is_void()).then_some((clause, rest))
}

/// Returns the names with which the text begins, and the rest.
fn split_names(text: &str) -> Option<(Vec<&str>, &str)> {
    let (first, mut rest) = split_name(text)?;
    let mut names = vec![first];
    while let Some((name, after)) = after_separator(rest).and_then(split_name) {
        names.push(name);
        rest = after;
    }
    Some((names, rest))
}

/// The text after a comma, an "and" or both.
fn after_separator(text: &str) -> Option<&str> {
    let text = text.trim_start();
    let after_sign = text.strip_prefix([',', ';', '&', '|']);
    let (word, after_word) = split_word(after_sign.unwrap_or(text));
    if words::is_and(word) && split_name(after_word).is_some() {
        return Some(after_word);
    }
    after_sign
}

/// Reads `S1`, `Alice`, `'a'`, `:a`, `Server 1` or `Leader S1`.
fn split_name(text: &str) -> Option<(&str, &str)> {
    let text = text.trim_start_matches([' ', '\'', ':']);
    let (first, after_first) = split_word(text);
    let (second, after_second) = split_word(after_first);

    // In `Leader 1 2`, the number is an entry.
    let goes_on = after_second
        .trim_start()
        .starts_with(|c: char| c == ',' || c.is_numeric());
    let has_id = family(first).is_none()
        && (family(second).is_some() || second.parse::<u8>().is_ok())
        && !is_link(second)
        && (words::is_server(first) || !goes_on);
    let rest = if has_id { after_second } else { after_first };
    let name = &text[..text.len() - rest.len()];

    let is_name = name.starts_with(char::is_uppercase)
        || (name.starts_with(char::is_alphabetic) && family(name).is_some())
        || words::is_role(name);
    let is_known = words::is_about_rows(name)
        || words::is_state(first)
        || words::names_part_of_text(first)
        || words::may_number_question(first)
        || (first.len() > 1 && (is_link(first) || is_part_of_log(first)));
    let rest = rest.strip_prefix("'s ").unwrap_or(rest);
    (is_name && !is_known).then(|| (name, rest.trim_start_matches('\'')))
}

/// A number after a hyphen belongs to the word, as in `node-1`.
fn split_word(text: &str) -> (&str, &str) {
    let text = text.trim_start();
    let mut rest = text.trim_start_matches(|c: char| c.is_alphanumeric() || c == '_');
    if text[..text.len() - rest.len()].ends_with(char::is_alphabetic)
        && let Some(id) = rest.strip_prefix('-')
        && id.starts_with(char::is_numeric)
    {
        rest = id.trim_start_matches(char::is_numeric);
    }
    text.split_at(text.len() - rest.len())
}

/// Skips what leads from a name to its log: a sign, or words such as "has the log".
fn after_links(mut text: &str) -> &str {
    loop {
        text = text.trim_start_matches([' ', ':', '=']);
        text = text.strip_prefix("- ").unwrap_or(text);
        match split_word(text) {
            (word, rest) if is_link(word) || word == "a" => text = rest,
            _ => return text,
        }
    }
}

fn is_link(word: &str) -> bool {
    let is_known = words::is_joiner(word) || words::says_stores(word) || words::is_log(word);
    (is_known && word.len() > 1 && !words::is_and(word) && !word.contains(char::is_numeric))
        || matches!(word, "an" | "with")
}

/// Returns the log with which the text begins, and the rest. A full stop belongs to the rest.
fn split_log(text: &str) -> Option<(&str, &str)> {
    let mut end = 0;
    for token in tokens(text) {
        let word = token.text.strip_suffix('.').unwrap_or(token.text);
        let ends_empty_log = words::is_log(word) && words::is_nothing(&text[..end]);
        if matches!(word, "," | "|") && end > 0 {
            continue;
        }
        if word.is_empty() || !(token.inside().is_some() || is_part_of_log(word) || ends_empty_log)
        {
            break;
        }

        end = token.start() + word.len();
        if word != token.text {
            break;
        }
    }
    (end > 0).then(|| text.split_at(end))
}

/// `true` for an entry, for a command such as `x=1`, and for the words "empty" and "down".
fn is_part_of_log(word: &str) -> bool {
    let is_command = word
        .split_once('=')
        .is_some_and(|(key, value)| !is_plain_name(key) && !value.is_empty());
    word.starts_with(char::is_numeric)
        || number(word).is_some()
        || is_command
        || words::is_nothing(word)
        || words::is_down(word)
}
