//! Finds what the rows of a text show about each other's words. A row with one number is too short to show it alone.

use super::pieces::named_number;
use super::row::TypedRow;
use super::text::PlainLine;
use super::words;

#[derive(Clone, Default)]
pub(super) struct RowStyle {
    /// `true` if `term 3` is an entry. Otherwise it is a mark.
    pub has_named_entries: bool,
    /// `true` if `1 (term 3)` is an entry with its index. Otherwise it is a log with a mark.
    pub has_indexed_entries: bool,
    /// The words that lead a log, in lower case. `stores: 1` is then a log, while `vote: 1` stays a field.
    pub log_words: Vec<String>,
}

impl RowStyle {
    pub(crate) const NAMED_ENTRIES: Self = Self {
        has_named_entries: true,
        has_indexed_entries: false,
        log_words: Vec::new(),
    };

    pub(crate) const INDEXED_ENTRIES: Self = Self {
        has_named_entries: false,
        has_indexed_entries: true,
        log_words: Vec::new(),
    };

    pub(crate) fn of(lines: &[PlainLine]) -> Self {
        let rows = Self::NAMED_ENTRIES.read(lines);
        let mut style = Self {
            has_named_entries: rows.iter().any(TypedRow::has_named_entries),
            has_indexed_entries: rows.iter().any(has_indexed_entries),
            log_words: Vec::new(),
        };

        let (logs, others): (Vec<_>, Vec<_>) = style
            .read(lines)
            .into_iter()
            .partition(|row| row.has_log() && !may_begin_with_entry(row));
        let beside_logs = Vec::from_iter(logs.iter().flat_map(unknown_fields));
        let alone = others.iter().filter_map(field_that_leads);

        style
            .log_words
            .extend(logs.iter().flat_map(words_before_log));
        style
            .log_words
            .extend(alone.filter(|word| !beside_logs.contains(word)));
        style
    }

    pub(crate) fn read(&self, lines: &[PlainLine]) -> Vec<TypedRow> {
        lines
            .iter()
            .map(|line| TypedRow::read(&line.text, line.number, self))
            .collect()
    }
}

fn has_indexed_entries(row: &TypedRow) -> bool {
    !row.is_sentence() && row.entries.iter().any(|entry| entry.is_indexed)
}

/// `true` for `stores: 1 (x) 2 (y)`: the field has a command after it, as each entry has.
fn may_begin_with_entry(row: &TypedRow) -> bool {
    let Some((_, value)) = row
        .entries
        .first()
        .and_then(|first| first.before.rsplit_once(": "))
    else {
        return false;
    };
    let after = value.trim_start_matches(|c: char| c.is_ascii_digit());
    let has_command = after != value && after.contains(char::is_alphabetic);
    has_command && row.entries.iter().all(|entry| !entry.remarks.is_empty())
}

/// A word with a colon that has taken no value leads the log.
fn words_before_log(row: &TypedRow) -> impl Iterator<Item = String> {
    let phrases = row
        .ignored
        .iter()
        .filter_map(|phrase| phrase.strip_suffix(':'));
    phrases.filter_map(|phrase| Some(phrase.rsplit(' ').next()?.to_lowercase()))
}

/// The names in remarks such as `vote: 2`, without the variables that the reader knows.
fn unknown_fields(row: &TypedRow) -> Vec<String> {
    let fields = row.ignored.iter().filter_map(|remark| named_number(remark));
    fields
        .filter_map(|(name, _)| name.trim().strip_suffix(':'))
        .filter(|name| !words::takes_number(name) && !words::is_state(name))
        .map(str::to_lowercase)
        .collect()
}

/// The word in `S4 stores: 1`. A single letter is a key, and so is one of several unknown words.
fn field_that_leads(row: &TypedRow) -> Option<String> {
    let fields = unknown_fields(row);
    let (first, later) = fields.split_first()?;
    let is_key =
        first.len() == 1 || (!row.has_log() && !later.iter().all(|word| words::has_role(word)));
    let is_first = !row
        .text
        .to_lowercase()
        .split(first)
        .next()?
        .contains(['}', ']']);

    let verb = fields.iter().find(|word| words::says_stores(word));
    verb.or((is_first && !is_key).then_some(first)).cloned()
}
