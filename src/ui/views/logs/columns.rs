//! The measures of the table of logs. It grows with its room. If the logs are too long for it, older entries shrink to
//! their term, and then fold.

use std::ops::RangeInclusive;

use flotilla_app::session::view::table_columns;

use super::table::{SNAPSHOT_LETTER, TableContent};

/// Lengths are in pixels at scale 1.
const ROW_MIN: f64 = 22.0;
const ROW_MAX: f64 = 46.0;
/// Lower rows have smaller letters, and no line above the indices.
const COMPACT: f64 = 31.0;
/// A narrower table is compact too. `details.css` has the same width.
const COMPACT_WIDTH: f64 = 420.0;
/// The height above the first row, in a usual and in a compact table.
const HEAD: f64 = 54.0;
const COMPACT_HEAD: f64 = 26.0;
/// The height that the scale allows for the head, in rows.
const HEAD_ROWS: f64 = 1.3;
const SCALE_MAX: f64 = 1.6;
/// The height of a river, in rows.
const RIVER: f64 = 0.9;
const FOOT: f64 = 30.0;
const DIGIT: f64 = 7.6;
/// The width for a remark after the longest log.
const REMARK: f64 = 104.0;
/// A narrower log has no room to spare for remarks.
const LOG_WIDTH_MIN: f64 = 150.0;
/// The width of a column with a short command.
const COLUMN: f64 = 92.0;
/// A longer log is folded, instead of making the table smaller.
const LOG_WIDTH_MAX: f64 = 460.0;
/// The letters of `no-op`, and of the longest command that is shown in full.
const LETTERS: RangeInclusive<usize> = 5..=14;
/// So many of the newest columns keep their commands, whatever is folded for that.
const NEWEST: usize = 3;
/// Rather than fold a log of this length, the table hides its commands. The logs of Figure 7 have twelve entries.
const UNFOLDED_MAX: f64 = 14.0;
/// The width of a column with only a term, in such a log.
const TERM_WIDTH: f64 = 23.0;
/// The letters of `snapshot 1–10: `, and its margins.
const SNAPSHOT_NAME: usize = 18;

pub(super) struct TableColumn {
    /// Several indices are a fold.
    pub indices: RangeInclusive<u64>,
    pub width: f64,
    /// The letters of a command that it has room for.
    pub letters: usize,
}

impl TableColumn {
    const fn without_command(indices: RangeInclusive<u64>, width: f64) -> Self {
        Self {
            indices,
            width,
            letters: 0,
        }
    }
}

pub(super) struct TableMeasures {
    pub scale: f64,
    pub row: f64,
    pub is_compact: bool,
    pub columns: Vec<TableColumn>,
    /// The width between the last column and the notes.
    pub rest: f64,
    /// The number of columns if none has a command.
    pub room: usize,
}

impl TableMeasures {
    /// The indices that are `wanted` get their own columns first.
    pub fn new(
        content: &TableContent,
        size: (f64, f64),
        wanted: &dyn Fn(usize) -> Vec<u64>,
    ) -> Self {
        let whole = Self::within(content, size, wanted);
        if whole.has_folds() {
            Self::within(content, (size.0, size.1 - FOOT), wanted)
        } else {
            whole
        }
    }

    pub fn has_folds(&self) -> bool {
        self.columns
            .iter()
            .any(|column| column.indices.start() != column.indices.end())
    }

    fn within(
        content: &TableContent,
        (width, height): (f64, f64),
        wanted: &dyn Fn(usize) -> Vec<u64>,
    ) -> Self {
        let notes: f64 = content.note_headings.iter().map(|(_, width)| width).sum();
        let beside_logs = content.name_width + notes;
        let remark = if content.is_of_run { REMARK } else { 0.0 };
        let rivers = content.rows.iter().filter(|row| row.has_river).count();
        let rows = content.rows.len() as f64 + RIVER * rivers as f64;

        // The table grows until it fills the width or the height.
        let scale = (width / (beside_logs + usual_log_width(content) + remark))
            .min(height / (ROW_MAX * (rows + HEAD_ROWS)))
            .clamp(1.0, SCALE_MAX);

        let usual_row = row_height(height / scale - HEAD, rows);
        let is_compact = usual_row < COMPACT || width < COMPACT_WIDTH;
        let row = if is_compact {
            row_height(height / scale - COMPACT_HEAD, rows).min(COMPACT + 3.0)
        } else {
            usual_row
        };

        // The logs and the remarks share the width between the names and the notes.
        let free = width / scale - beside_logs;
        let remark = if is_compact { 0.85 * remark } else { remark };
        let log_width = if free - remark < LOG_WIDTH_MIN {
            free
        } else {
            free - remark
        };
        let remark_width = free - log_width;

        let sizes = ColumnSizes::new(content, log_width, is_compact);
        let (narrow, room) = sizes.narrow_columns();
        let wanted = wanted(room);

        // All columns begin narrow. Each step takes some of the width that is left.
        let mut layout = ColumnLayout::new(sizes, narrow, room, &wanted);
        layout.show_commands(&wanted, remark_width);
        layout.widen_snapshot();
        layout.widen_narrow_columns(row.max(29.0));
        layout.add_empty_columns();

        Self {
            scale,
            row,
            is_compact,
            columns: layout.columns,
            rest: (remark_width + layout.spare).max(0.0),
            room,
        }
    }
}

fn usual_log_width(content: &TableContent) -> f64 {
    let column = if content.is_of_run { COLUMN } else { ROW_MAX };
    let count = content.span.clone().count().max(content.columns_min);
    LOG_WIDTH_MAX.min(column * count as f64)
}

fn row_height(body_height: f64, rows: f64) -> f64 {
    (body_height / rows).floor().clamp(ROW_MIN, ROW_MAX)
}

/// The widths that columns need, with and without a command.
struct ColumnSizes<'a> {
    content: &'a TableContent,
    /// The width for all columns together.
    log_width: f64,
    /// The width of a column beside its command.
    padding: f64,
    letter: f64,
}

impl<'a> ColumnSizes<'a> {
    const fn new(content: &'a TableContent, log_width: f64, is_compact: bool) -> Self {
        Self {
            content,
            log_width,
            padding: if is_compact { 31.0 } else { 46.0 },
            letter: if is_compact { 7.3 } else { 8.4 },
        }
    }

    fn width_for(&self, letters: usize) -> f64 {
        self.padding + self.letter * letters as f64
    }

    /// The letters to show of the commands at `index`, or 0 if there are none.
    fn letters_at(&self, index: u64) -> usize {
        let in_half_width = ((self.log_width / 2.0 - self.padding) / self.letter) as usize;
        match (self.content.letters)(index) {
            0 => 0,
            letters => letters
                .min(in_half_width)
                .clamp(*LETTERS.start(), *LETTERS.end()),
        }
    }

    /// Returns the width of a column without a command, and the number of columns that fit.
    fn narrow_columns(&self) -> (f64, usize) {
        let span = &self.content.span;
        let log_width = self.log_width;

        let mut newest_widths = Vec::new();
        for index in span.clone().rev().take(NEWEST) {
            let letters = self.letters_at(index);
            if letters > 0 {
                newest_widths.push(self.width_for(letters));
            }
        }

        let index_width = DIGIT * f64::from(span.end().max(&1).ilog10() + 1) + 4.0;
        let entry_width = if newest_widths.is_empty() {
            19.0
        } else {
            0.8 * self.padding
        };
        let narrow = index_width.max(entry_width);

        let for_commands: f64 = newest_widths.iter().map(|width| width - narrow).sum();
        let room = ((log_width - for_commands) / narrow).max(3.0) as usize;
        // The folds, and the column between two of them, need room in a table of any width.
        let with_folds = log_width / self.width_for(*LETTERS.start()) + 3.0;
        let room = room.max(with_folds.min(log_width / narrow) as usize);

        let count = span.clone().count() as f64;
        let fits_unfolded = count <= UNFOLDED_MAX && count * TERM_WIDTH <= log_width;
        if (room as f64) < count && fits_unfolded {
            return (narrow.min(TERM_WIDTH), count as usize);
        }
        (narrow, room)
    }
}

/// Shares the width of the logs among the columns.
struct ColumnLayout<'a> {
    sizes: ColumnSizes<'a>,
    /// The width with which every column begins.
    narrow: f64,
    columns: Vec<TableColumn>,
    /// The width that no column has taken. It is negative once commands reach into the room for remarks.
    spare: f64,
}

impl<'a> ColumnLayout<'a> {
    fn new(sizes: ColumnSizes<'a>, narrow: f64, room: usize, wanted: &[u64]) -> Self {
        let content = sizes.content;
        let terms = Vec::from_iter(content.rows.iter().map(|row| &row.terms));
        let columns: Vec<_> = table_columns(&terms, content.span.clone(), wanted, room)
            .into_iter()
            .map(|indices| TableColumn::without_command(indices, narrow))
            .collect();
        let spare = sizes.log_width - narrow * columns.len() as f64;
        Self {
            sizes,
            narrow,
            columns,
            spare,
        }
    }

    /// Widens one column after another for its command, until the width runs out.
    fn show_commands(&mut self, wanted: &[u64], remark_width: f64) {
        // Commands may take the room for remarks while there are none.
        let rows = &self.sizes.content.rows;
        let has_remark = rows.iter().any(|row| row.remark.is_some());
        let borrowed = if has_remark { 0.0 } else { remark_width };

        for index in self.indices_by_priority(wanted) {
            let letters = self.sizes.letters_at(index);
            let mut columns = self.columns.iter_mut();
            let Some(column) = columns.find(|column| column.indices == (index..=index)) else {
                continue;
            };
            if column.letters > 0 || letters == 0 {
                continue;
            }

            let width = self.sizes.width_for(letters);
            let growth = width - self.narrow;
            if growth > self.spare + borrowed {
                break;
            }
            column.letters = letters;
            column.width = width;
            self.spare -= growth;
        }
    }

    /// The first wanted index, the newest command, the ends of logs with a remark, then the rest. Indices may repeat.
    fn indices_by_priority(&self, wanted: &[u64]) -> Vec<u64> {
        let content = self.sizes.content;
        let ends = self.columns.iter().map(|column| *column.indices.end());
        let mut newest_first = Vec::from_iter(ends.rev());
        // No-ops shrink before the user's commands do.
        newest_first.sort_by_key(|&index| (content.is_no_op)(index));

        let mut indices = Vec::new();
        indices.extend(wanted.first().copied());
        indices.extend(newest_first.first().copied());
        for row in &content.rows {
            if row.remark.is_some() {
                indices.push(row.terms.indices().end - 1);
            }
        }
        indices.extend(newest_first);
        indices
    }

    /// If every row has a snapshot with values, the first column takes spare room for its name and those values.
    fn widen_snapshot(&mut self) {
        let rows = &self.sizes.content.rows;
        if rows.iter().any(|row| row.snapshot_pairs.is_empty()) {
            return;
        }

        let letters = rows.iter().map(|row| row.snapshot_pairs.chars().count());
        if let Some(longest) = letters.max()
            && let Some(first) = self.columns.first_mut()
        {
            let needed = SNAPSHOT_LETTER * (SNAPSHOT_NAME + longest) as f64;
            let growth = (needed - first.width).min(self.spare).max(0.0);
            first.width += growth;
            self.spare -= growth;
        }
    }

    fn widen_narrow_columns(&mut self, width_max: f64) {
        let count = self
            .columns
            .iter()
            .filter(|column| column.letters == 0)
            .count();
        let share = self.spare / count.max(1) as f64;
        let growth = share.min(width_max - self.narrow).max(0.0);

        for column in self.columns.iter_mut().filter(|column| column.letters == 0) {
            column.width += growth;
            self.spare -= growth;
        }
    }

    /// Keeps room for the next entries of a run with short logs.
    fn add_empty_columns(&mut self) {
        let content = self.sizes.content;
        let width = match self.columns.last() {
            Some(last) if last.letters == 0 => last.width,
            _ => self.sizes.width_for(*LETTERS.start()),
        };

        while content.is_of_run && self.columns.len() < content.columns_min && self.spare >= width {
            let index = match self.columns.last() {
                Some(last) => last.indices.end() + 1,
                None => *content.span.start(),
            };
            self.columns
                .push(TableColumn::without_command(index..=index, width));
            self.spare -= width;
        }
    }
}
