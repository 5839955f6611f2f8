//! Corrects a reading. Each correction returns a new text, which is then read like any other.

use flotilla_logs::Logs;
use flotilla_raft::{LogIndex, NodeId};

use super::row::TypedRow;
use super::table::TypedTable;
use super::table_of;
use crate::TypedLogs;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Correction {
    /// Marks the server as down, or as up again.
    ToggleDown(NodeId),
    LeaveOutRow(NodeId),
    LeaveOutColumn(LogIndex),
    /// Takes the server's row as the heading of indices.
    TakeAsHeading(NodeId),
    /// Makes a server of each column.
    Swap,
}

impl Correction {
    /// `false` if the logs lack what the correction needs. Unlike [`Self::apply`], this reads no text, and so is quick.
    pub fn fits(self, logs: &Logs) -> bool {
        self.table(logs).is_some()
    }

    /// Returns `None` if the correction does not fit these logs, or if its result cannot be read.
    pub fn apply(self, logs: &Logs) -> Option<String> {
        let mut table = self.table(logs)?;
        let text = table.to_string();
        if TypedLogs::read(&text).is_ok() {
            return Some(text);
        }

        // Brackets settle what the plain text leaves open.
        table.change_rows(&|row| row.has_brackets = true);
        Some(table.to_string()).filter(|text| TypedLogs::read(text).is_ok())
    }

    fn table(self, logs: &Logs) -> Option<TypedTable> {
        let mut table = table_of(logs);
        let place = |id| logs.order().iter().position(|&other| other == id);

        match self {
            Self::ToggleDown(id) => {
                let row = &mut table.rows[place(id)?];
                row.is_down = !row.is_down;
                if !row.has_log() {
                    return None;
                }
            }
            Self::LeaveOutRow(id) => {
                table.rows.remove(place(id)?);
                close_gaps(&mut table);
            }
            Self::LeaveOutColumn(index) => {
                if logs.partial() != logs.unknown() {
                    return None;
                }
                let column = index.0.checked_sub(table.first_index)? as usize;
                for row in table
                    .rows
                    .iter_mut()
                    .filter(|row| column < row.entries.len())
                {
                    row.entries.remove(column);
                    row.says_empty = true;
                }
            }
            Self::TakeAsHeading(id) => {
                let place = place(id).filter(|&place| table.rows[place].counts_up())?;
                table.remove_heading(place);
                close_gaps(&mut table);
            }
            Self::Swap if logs.partial().is_empty() && logs.down().is_empty() => {
                table.rows = columns(&table.rows)?
            }
            Self::Swap => return None,
        }
        (!table.rows.is_empty()).then_some(table)
    }
}

/// Numbers the servers again if they have only numbers.
fn close_gaps(table: &mut TypedTable) {
    if table.rows.iter().all(|row| row.server_number().is_some()) {
        table.renumber();
    }
}

/// Returns `None` if a column has a gap.
fn columns(rows: &[TypedRow]) -> Option<Vec<TypedRow>> {
    let column = |at: usize| TypedRow {
        entries: rows
            .iter()
            .filter_map(|row| row.entries.get(at).cloned())
            .collect(),
        ..TypedRow::named(format!("S{}", at + 1))
    };
    let has_no_gap = rows.is_sorted_by(|one, next| one.entries.len() >= next.entries.len());
    has_no_gap.then(|| (0..rows[0].entries.len()).map(column).collect())
}
