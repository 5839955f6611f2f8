//! Decides whether `Q1` and `Q2` are servers, or the numbers of questions.

use super::row::TypedRow;
use super::words;

/// Beside a series such as `S1` and `S2`, they are questions. Beside other names, one of their rows must look like a log.
pub(super) fn are_servers(rows: &[TypedRow]) -> bool {
    let is_called_q = |row: &&TypedRow| words::may_number_question(row.name());
    let called_q = Vec::from_iter(rows.iter().filter(is_called_q));
    if called_q.is_empty() {
        return false;
    }

    // `Q1 (1, 1, 2)` counts as a single entry so far.
    let mut entries = called_q.iter().flat_map(|row| &row.entries);
    if entries.any(|entry| entry.numbers.len() > 1) {
        return true;
    }

    let mut logs = Vec::from_iter(rows.iter().filter(|row| !is_called_q(row)));
    logs.retain(|row| row.has_log() && !row.is_sentence());
    let is_in_series = |log: &&TypedRow| {
        let kin = logs.iter().filter(|other| other.family() == log.family());
        log.family().is_some() && log.entries.len() > 1 && kin.count() > 1
    };
    if logs.iter().any(is_in_series) {
        return false;
    }

    called_q
        .iter()
        .any(|row| logs.iter().any(|log| looks_like(row, log)))
}

fn looks_like(row: &TypedRow, log: &TypedRow) -> bool {
    let Some(entry) = row.entries.first() else {
        // Above the logs, `Q1:` is a caption.
        return row.says_empty || (row.after_name().trim() == ":" && row.line > log.line);
    };
    let has_extras = |row: &TypedRow| {
        row.with_strays.is_some() || row.entries.iter().any(|entry| entry.word_after.is_some())
    };
    let is_task = row.is_sentence() && row.text.trim_end().ends_with(['?', '.']);
    let says_more = is_task || (has_extras(row) && !has_extras(log));
    let is_title = row.line < log.line && !row.has_marked_label;
    if says_more || is_title || !has_same_lead(row, log) {
        return false;
    }

    // A single number may be the points for a question.
    let has_words = |row: &TypedRow| row.after_name().contains(char::is_alphabetic);
    let is_follower = words::has_role(log.name()) && (!has_words(row) || has_words(log));
    is_follower || log.terms().first() == entry.numbers.first()
}

/// Compares the signs and words before the first number. In `Leader stores: 1`, a word has become part of the name.
fn has_same_lead(row: &TypedRow, log: &TypedRow) -> bool {
    let lead = |row: &TypedRow| {
        let before = row.after_name().split(char::is_numeric).next();
        before.unwrap_or_default().replace(' ', "")
    };
    let word = log.name().rsplit(' ').next().unwrap_or_default();
    [lead(log), word.to_owned() + &lead(log)].contains(&lead(row))
}
