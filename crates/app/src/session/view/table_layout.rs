//! Decides the measures of the table of logs. An entry is wide, with its term and its whole command, or narrow, with only
//! its term. Entries for which even that has no room are folded. Lengths are in pixels at scale 1.

use std::ops::RangeInclusive;

use super::log_table::TableColumns;
use super::{EntryForm, FeaturedEntries, RowTerms, TableColumn};

/// The least, the usual and the greatest height of a row.
const ROW_MIN: f64 = 22.0;
const ROW: f64 = 46.0;
const ROW_MAX: f64 = 54.0;
/// A lower row has room for one line only.
const TWO_LINES: f64 = 28.0;
/// A table with lower rows, or with less width, has small type and no line above the indices.
const COMPACT_ROW: f64 = 31.0;
const COMPACT_WIDTH: f64 = 420.0;
/// The height above the first row, in a usual and in a compact table.
const HEAD: f64 = 48.0;
const COMPACT_HEAD: f64 = 24.0;
/// The height of a river, in rows.
const RIVER: f64 = 0.9;
const SCALE_MAX: f64 = 2.4;

/// The width after the longest log for "2 of 5, needs 3", with its dots and without them.
pub const GUTTER: f64 = 104.0;
pub const NARROW_GUTTER: f64 = 70.0;
/// The width of a column with a short command, and of a narrow one that has room to spare.
const COLUMN: f64 = 92.0;
const BARE: f64 = 29.0;
/// The table grows once its logs have the second width. Neither the stores nor the gutter leave them less than the first.
const LOG_WIDTH: RangeInclusive<f64> = 320.0..=450.0;
/// A log of this length is rather unfolded than given more commands. The logs of Figure 7 have twelve entries.
const UNFOLDED_MAX: usize = 14;

/// All that the layout has to know of a table.
pub struct TableNeeds<'a> {
    pub rows: Vec<&'a RowTerms>,
    pub rivers: usize,
    pub span: RangeInclusive<u64>,
    /// The logs of a run can grow, so their table fills its width and has a gutter.
    pub is_of_run: bool,
    /// The table keeps room for the least number of columns, even if the logs are shorter.
    pub columns: RangeInclusive<usize>,
    /// The first index of the part that the user has unfolded.
    pub opened: Option<u64>,
    /// The indices that the user or a lesson has picked.
    pub picked: Vec<u64>,
    pub featured: &'a FeaturedEntries,
    /// The width of the longest command at an index, or 0 if there is none.
    pub command_width: &'a dyn Fn(u64, EntryForm) -> f64,
    pub is_no_op: &'a dyn Fn(u64) -> bool,
    pub name_width: f64,
    /// The title stands above the names, unless the table is compact.
    pub title_width: f64,
    pub notes_width: f64,
    /// From the width for one whole pair to that for all. `None` if the rows have no stores.
    pub store_width: Option<RangeInclusive<f64>>,
    /// The width in which the first column shows the values of the snapshots, or 0.
    pub snapshot_width: f64,
    /// The height of the lines under the table.
    pub foot: f64,
}

pub struct TableLayout {
    pub scale: f64,
    pub row: f64,
    pub is_compact: bool,
    pub form: EntryForm,
    pub name_width: f64,
    pub columns: Vec<TableColumn>,
    /// The width between the last column and the notes. It includes the gutter.
    pub rest: f64,
    /// `None` if the stores have no room beside the logs.
    pub store_width: Option<f64>,
    /// The number of indices that a press on a fold opens.
    pub page: u64,
}

impl TableLayout {
    pub fn of(needs: &TableNeeds<'_>, (width, height): (f64, f64)) -> Self {
        let rows = needs.rows.len() as f64 + RIVER * needs.rivers as f64;
        let scale = (width / needs.usual_width())
            .min(height / (HEAD + ROW * rows + needs.foot))
            .clamp(1.0, SCALE_MAX);

        let row_below = |head: f64| ((height / scale - needs.foot - head) / rows).floor();
        let is_compact = row_below(HEAD) < COMPACT_ROW || width < COMPACT_WIDTH;
        let row = if is_compact {
            row_below(COMPACT_HEAD).clamp(ROW_MIN, COMPACT_ROW + 3.0)
        } else {
            row_below(HEAD).min(if needs.is_of_run { ROW_MAX } else { ROW })
        };

        // The names of a compact table have less padding.
        let name_width = if is_compact && needs.is_of_run {
            needs.name_width - 16.0
        } else {
            needs.name_width.max(needs.title_width)
        };
        let mut log_width = width / scale - name_width - needs.notes_width;
        let mut reserve = |wished: f64| {
            let fits = log_width - wished >= *LOG_WIDTH.start();
            log_width -= if fits { wished } else { 0.0 };
            fits
        };
        // The gutter keeps its width while it is empty, so that a count moves no column.
        let has_gutter = needs.is_of_run && reserve(GUTTER);
        let stores = needs
            .store_width
            .clone()
            .filter(|store| has_gutter && reserve(*store.start()));

        let lacks_gutter = needs.is_of_run && !has_gutter;
        let form = needs.form(
            log_width - if lacks_gutter { NARROW_GUTTER } else { 0.0 },
            is_compact,
            row,
        );
        let mut sharing = WidthSharing::new(needs, form, log_width);
        let page = sharing.page_length();
        sharing.show_subjects(page);

        let mut gutter = if has_gutter { GUTTER } else { 0.0 };
        if lacks_gutter && sharing.columns.spare >= NARROW_GUTTER {
            gutter = sharing.columns.take_spare(NARROW_GUTTER);
        }
        sharing.show_latest();
        let store_width = stores
            .map(|store| store.start() + sharing.columns.take_spare(store.end() - store.start()));
        sharing.show_others(row.min(ROW));

        Self {
            scale,
            row,
            is_compact,
            form,
            name_width,
            rest: gutter + sharing.columns.spare,
            columns: sharing.columns.all,
            store_width,
            page,
        }
    }

    /// Gives the stores the place of the logs. The rows stay where they are.
    pub fn show_only_stores(&mut self) {
        let logs: f64 = self.columns.drain(..).map(|column| column.width).sum();
        self.store_width = Some(logs + std::mem::take(&mut self.rest));
    }

    pub fn has_folds(&self) -> bool {
        self.columns.iter().any(TableColumn::is_fold)
    }

    pub fn has_two_lines(&self) -> bool {
        self.row >= TWO_LINES
    }
}

impl TableNeeds<'_> {
    /// The width beyond which the table grows. It depends on no word, so a write leaves the size of the type alone.
    fn usual_width(&self) -> f64 {
        let count = self.span.clone().count().max(*self.columns.start()) as f64;
        let logs = if self.is_of_run {
            LOG_WIDTH.end().min(COLUMN * count) + GUTTER
        } else {
            ROW * count.min(10.0)
        };
        let stores = if self.store_width.is_some() {
            1.5 * COLUMN
        } else {
            0.0
        };
        self.name_width + logs + self.notes_width + stores
    }

    /// Entries keep one line as long as all writes fit that way.
    fn form(&self, log_width: f64, is_compact: bool, row: f64) -> EntryForm {
        let one_line = if is_compact {
            EntryForm::SmallLine
        } else {
            EntryForm::OneLine
        };
        if row < TWO_LINES || !self.is_of_run {
            return one_line;
        }

        let mut needed = 0.0;
        for index in self.span.clone().rev() {
            needed += self.write_width(index, one_line).max(BARE);
            if needed > log_width {
                return EntryForm::TwoLines;
            }
        }
        one_line
    }

    fn write_width(&self, index: u64, form: EntryForm) -> f64 {
        if (self.is_no_op)(index) {
            0.0
        } else {
            (self.command_width)(index, form)
        }
    }

    /// The width in which the highest index and the highest term are whole.
    fn narrow_width(&self) -> f64 {
        let terms = self.rows.iter().filter_map(|row| row.within(&self.span));
        let term = terms.map(|(_, [_, highest])| highest.0).max();
        let digits = |number: u64| 7.6 * f64::from(number.max(1).ilog10() + 1);
        (digits(*self.span.end()) + 4.0).max(digits(term.unwrap_or(0)) + 11.4)
    }
}

/// Shares the width of the logs among the columns. Each step takes some of the width that is left.
struct WidthSharing<'a> {
    needs: &'a TableNeeds<'a>,
    form: EntryForm,
    columns: TableColumns,
    /// The indices of the latest writes, the newest first.
    latest: Vec<u64>,
}

impl<'a> WidthSharing<'a> {
    fn new(needs: &'a TableNeeds<'a>, form: EntryForm, width: f64) -> Self {
        let last_entries = needs.span.clone().rev().take(UNFOLDED_MAX);
        let mut latest = Vec::new();
        for index in needs.featured.latest.iter().copied().chain(last_entries) {
            if latest.len() < FeaturedEntries::LATEST_MAX
                && !latest.contains(&index)
                && needs.write_width(index, form) > 0.0
            {
                latest.push(index);
            }
        }

        let columns = TableColumns::new(
            needs.span.clone(),
            width,
            needs.narrow_width(),
            *needs.columns.end(),
        );
        Self {
            needs,
            form,
            columns,
            latest,
        }
    }

    /// Three columns remain for the folds around the opened part, and for the last entry.
    fn page_length(&self) -> u64 {
        let narrow = self.needs.narrow_width();
        let widths = self
            .latest
            .iter()
            .map(|&index| self.needs.write_width(index, self.form));
        let fitting = (self.columns.spare - 2.0 * narrow) / widths.fold(narrow, f64::max);
        (fitting as usize).clamp(1, self.needs.columns.end() - 2) as u64
    }

    /// Shows what the user has asked for, what the headline names, the very latest writes, and where the logs differ.
    fn show_subjects(&mut self, page: u64) {
        let needs = self.needs;
        let opened = needs
            .opened
            .into_iter()
            .flat_map(|first| first..first + page);
        let asked = Vec::from_iter(opened.chain(needs.picked.iter().copied()));
        self.columns
            .unfold(asked.iter().copied().chain([*needs.span.end()]));

        self.widen(asked);
        self.widen(needs.featured.named.iter().copied());
        if needs.opened.is_some() {
            self.latest.clear();
        }
        self.widen(
            self.latest
                .clone()
                .into_iter()
                .take(FeaturedEntries::LATEST_MAX / 2),
        );
        self.columns.unfold_differences(&needs.rows);
    }

    fn show_latest(&mut self) {
        self.widen(self.latest.clone());
        if self.needs.span.clone().count() <= UNFOLDED_MAX {
            self.columns.unfold_all();
        }
        if !self.columns.all.iter().any(TableColumn::is_fold) {
            self.widen_older_writes();
        }
    }

    /// Gives the rest of the width to older writes, and last to the no-ops.
    fn show_others(&mut self, square: f64) {
        let needs = self.needs;
        self.widen_older_writes();
        self.columns.unfold_history(&needs.rows);
        self.columns
            .loosen(BARE - needs.narrow_width(), |column| !column.has_commands);

        let shown = self
            .columns
            .all
            .iter()
            .rev()
            .filter(|column| !column.is_fold());
        self.widen(Vec::from_iter(shown.map(|column| *column.indices.end())));
        if let Some(first) = self.columns.all.first() {
            let growth = self.columns.take_spare(needs.snapshot_width - first.width);
            self.columns.all[0].width += growth;
        }

        self.columns
            .loosen(square - BARE, |column| !column.has_commands);
        self.columns
            .loosen(BARE / 2.0, |column| column.has_commands);
        if needs.is_of_run {
            self.columns.add_empty(*needs.columns.start(), 2.0 * square);
        }
    }

    fn widen_older_writes(&mut self) {
        let needs = self.needs;
        let newest = needs.span.clone().rev().take(self.columns.room());
        self.widen(newest.filter(|&index| !(needs.is_no_op)(index)));
    }

    /// Stops at the first command that has no room.
    fn widen(&mut self, indices: impl IntoIterator<Item = u64>) {
        for index in indices {
            if self.needs.span.contains(&index)
                && !self
                    .columns
                    .show(index, (self.needs.command_width)(index, self.form))
            {
                return;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use flotilla_raft::Term;
    use test_support::Random;

    use super::*;
    use crate::session::view::CommandWords;

    fn layout(
        rows: &[RowTerms],
        commands: &[CommandWords],
        named: &[u64],
        size: (f64, f64),
    ) -> TableLayout {
        let needs = TableNeeds {
            rows: rows.iter().collect(),
            rivers: 0,
            span: 1..=commands.len() as u64,
            is_of_run: true,
            columns: 1..=usize::MAX,
            opened: None,
            picked: Vec::new(),
            featured: &FeaturedEntries {
                named: named.to_vec(),
                latest: Vec::new(),
            },
            command_width: &|index, form| commands[index as usize - 1].width(Term(1), form),
            is_no_op: &|index| index == 1,
            name_width: 64.0,
            title_width: 0.0,
            notes_width: 0.0,
            store_width: Some(140.0..=220.0),
            snapshot_width: 0.0,
            foot: 32.0,
        };
        TableLayout::of(&needs, size)
    }

    #[test]
    fn each_screen_has_its_number_of_wide_writes() {
        let rows = vec![RowTerms::Typed(1, vec![Term(1); 30]); 5];
        let commands = vec![CommandWords::of_text("stock=250"); 30];

        // A laptop, the same beside the panel, and two phones.
        for (size, wide, has_stores) in [
            ((854.0, 330.0), 6, true),
            ((505.0, 330.0), 3, false),
            ((374.0, 170.0), 3, false),
            ((344.0, 170.0), 2, false),
        ] {
            let layout = layout(&rows, &commands, &[], size);
            let latest = layout
                .columns
                .iter()
                .rev()
                .take_while(|column| column.has_commands);
            assert!(latest.count() >= wide, "{size:?}");
            assert_eq!(layout.store_width.is_some(), has_stores, "{size:?}");
        }
    }

    #[test]
    fn any_table_fits_its_width_and_cuts_no_command() {
        for seed in 0..3_000 {
            let random = &mut Random(seed);
            let length = 1 + random.below(60);
            let commands = Vec::from_iter((0..length).map(|_| {
                let [key, value] =
                    ["k", "城"].map(|letter| letter.repeat(random.below(14) as usize));
                CommandWords::of_text(&format!("{key}={value}"))
            }));
            let rows = Vec::from_iter((0..=random.below(9)).map(|_| {
                let per_term = 1 + random.below(20);
                RowTerms::Typed(
                    1,
                    (0..=random.below(length))
                        .map(|index| Term(1 + index / per_term))
                        .collect(),
                )
            }));
            let named = 1 + random.below(length);
            let size = (
                300.0 + random.below(1_500) as f64,
                random.below(1_100) as f64,
            );

            let layout = layout(&rows, &commands, &[named], size);

            let columns = &layout.columns;
            assert!(
                columns
                    .iter()
                    .flat_map(|column| column.indices.clone())
                    .eq(1..=length),
                "{seed}"
            );
            let logs: f64 = columns.iter().map(|column| column.width).sum();
            let width = layout.name_width + logs + layout.rest + layout.store_width.unwrap_or(0.0);
            assert!(
                layout.rest >= 0.0 && (layout.scale * width - size.0).abs() < 0.01,
                "{seed}"
            );
            for column in columns {
                let whole =
                    commands[*column.indices.end() as usize - 1].width(Term(1), layout.form);
                assert!(!column.has_commands || column.width >= whole, "{seed}");
                assert!(
                    column.has_commands || !column.indices.contains(&named),
                    "{seed}"
                );
            }
        }
    }
}
