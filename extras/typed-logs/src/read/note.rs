//! Accounts for the parts of a text that became neither a name nor an entry.

use std::collections::BTreeSet;

use flotilla_logs::Logs;
use flotilla_text::i18n::catalogue;

use super::row::TypedRow;
use super::table::TypedTable;
use super::text::{as_typed, quote};
use super::{commands, prefix, words};

catalogue! {
    pub enum ReadingNote {
        Heading(line: usize): "Line {line} gives the indices.";
        ColumnHeadings(line: usize): "Line {line} gives the headings of the columns.";
        Transposed: "Each column of the table is a server.";
        Line(line: usize, text: String): "Line {line} is left out: “{text}”.";
        /// `text` is a list that stands beside a list of terms.
        Commands(line: usize, text: String): "Line {line} is left out: “{text}”.";
        Down(line: usize, servers: String): "Line {line} marks {servers} as down.";
        /// The line may be something else, such as a caption.
        Server(line: usize, name: String): "Line {line} is read as the log of a server called “{name}”.";
        Column(heading: String): "The column “{heading}” is left out.";
        /// `text` is a mark or a command, such as "leader" or "x=3".
        Ignored(server: String, text: String): "The answers ignore “{text}” in the log of {server}.";
        Pair(entry: String, term: u64): "The entry “{entry}” has term {term}, and the other entries are read likewise.";
    }
}

impl ReadingNote {
    pub(super) const fn leaves_out(&self) -> bool {
        matches!(
            self,
            Self::Line(..) | Self::Commands(..) | Self::Column(_) | Self::Ignored(..)
        )
    }
}

/// The notes on the table, and then those on each row. They quote the typed `lines`.
pub(super) fn all(table: &TypedTable, logs: &Logs, lines: &[String]) -> Vec<ReadingNote> {
    let mut notes = on_table(table, lines);
    let agreed = commands::agreed(table);
    for (row, &id) in table.rows.iter().zip(logs.order()) {
        let ignored = ignored_in(row, lines, &agreed);
        if !ignored.is_empty() {
            notes.push(ReadingNote::Ignored(logs.name(id), ignored.join(", ")));
        }
    }
    notes
}

/// Each piece of the typed `lines` that the table leaves out, once. Roles and the `agreed` commands do not count.
pub(super) fn left_out(table: &TypedTable, lines: &[String], agreed: &[String]) -> Vec<String> {
    let mut pieces = Vec::new();
    for note in on_table(table, lines) {
        if let ReadingNote::Line(_, text)
        | ReadingNote::Commands(_, text)
        | ReadingNote::Column(text) = note
        {
            pieces.push(text);
        }
    }
    for row in &table.rows {
        pieces.extend(ignored_in(row, lines, agreed));
    }

    let mut seen = BTreeSet::new();
    pieces
        .retain(|piece| !piece.is_empty() && !words::is_role(piece) && seen.insert(piece.clone()));
    pieces
}

fn on_table(table: &TypedTable, lines: &[String]) -> Vec<ReadingNote> {
    let mut notes = table.notes.clone();
    if notes.contains(&ReadingNote::Transposed) {
        // These would speak of the lines after the swap.
        notes.retain(|note| {
            !matches!(
                note,
                ReadingNote::Heading(_) | ReadingNote::ColumnHeadings(_)
            )
        });
    }

    for note in &mut notes {
        if let ReadingNote::Line(line, text) | ReadingNote::Commands(line, text) = note {
            let typed = &lines[*line - 1];
            let is_shared = table.rows.iter().any(|row| row.line == *line);
            *text = if is_shared {
                as_typed(text.trim(), typed)
            } else {
                quote(typed)
            };
        }
    }
    notes
}

fn ignored_in(row: &TypedRow, lines: &[String], agreed: &[String]) -> Vec<String> {
    let line = &lines[row.line - 1];
    let prefix = prefix::split(line).0.trim().to_owned();
    let entries = row.with_strays.as_ref().unwrap_or(&row.entries);
    let commands = entries.iter().map(|entry| &entry.command);

    let parts = [&prefix].into_iter().chain(&row.ignored).chain(commands);
    parts
        .filter(|part| !agreed.contains(part))
        .filter(|part| !part.is_empty() && (*part != "?" || row.has_log()))
        .map(|part| as_typed(part, line))
        .collect()
}
