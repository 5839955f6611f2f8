//! Decides the measures of the table of logs. Lengths are in pixels at scale 1.
//!
//! If the width is short, things give way in this order: the arrows, the room for remarks, the spare width of the store,
//! the entries in one line, the commands, and last the oldest entries. The layout hands the width out in the reverse order.

use std::ops::RangeInclusive;

use super::log_table::{TableColumns, digits_width, fold_width};
use super::{ColumnKind, EntryForm, RowTerms, TableColumn, total_width};

/// The least and the usual height of a row.
const ROW_MIN: f64 = 22.0;
const ROW: f64 = 46.0;
/// Beside the ring, a row grows to this height, as far as that leaves the second one to the list of requests.
const DECK_ROW: f64 = 56.0;
const LEFT_TO_REQUESTS: f64 = 48.0;
/// The least height of a row while a message stands in the table.
const SQUEEZED_ROW: f64 = 20.0;
/// The least height of a row whose entries have two lines, and three.
const TWO_LINES: f64 = 28.0;
const THREE_LINES: f64 = 42.0;
/// The key gets a line of its own only if the rows keep this height.
const ROW_BEFORE_KEY: f64 = 34.0;
/// A table with lower rows, or with less width, has small type and no line above the indices.
const COMPACT_ROW: f64 = 31.0;
const COMPACT_WIDTH: f64 = 420.0;
/// The height above the first row, in a usual and in a compact table.
const HEAD: f64 = 48.0;
const COMPACT_HEAD: f64 = 24.0;
/// The height of the tabs, where they need a line of their own.
const TABS: f64 = 24.0;
/// The height of a river, in rows.
const RIVER: f64 = 0.9;
const SCALE_MAX: f64 = 2.4;

/// The width after a log that holds "2 of 5, needs 3", and the least that holds any remark.
pub const GUTTER: f64 = 104.0;
pub const NARROW_GUTTER: f64 = 70.0;
/// The width after the logs that holds a verdict with its reason and its button, and the one that holds only its sign.
const VERDICT: f64 = 280.0;
pub const VERDICT_SIGN: f64 = 24.0;
/// The width of a column with a short command, and that of a tight one, unless the table is compact.
const COLUMN: f64 = 92.0;
const TIGHT: f64 = 22.0;
/// Entries get this width before the column beside them gets more than its least.
const ROOMY: f64 = 35.0;
/// The width of the empty column of the next index.
const NEXT: f64 = 64.0;
/// A table without a given scale grows once its logs have this width.
const LOG_WIDTH: f64 = 450.0;
/// A table asks for the width of so many entries in one line. More entries take two lines before they ask for more.
const NEWEST: usize = 6;
/// It asks for the width of a no-op and a short write from the start, so that the first write moves nothing.
const FIRST_ENTRIES: f64 = 190.0;
/// Longer logs fold at any width.
const UNFOLDED_MAX: usize = 24;
/// A narrower table has no room for a column beside the logs.
const BESIDE_TABLE: f64 = 440.0;
/// That column makes entries take two lines only as far as it leaves the logs this width.
const BEFORE_BESIDE: f64 = 380.0;
/// They keep this width if that column comes first.
const BEFORE_FIRST: f64 = 90.0;

/// All that the layout has to know of a table.
#[derive(Clone)]
pub struct TableNeeds<'a> {
    pub rows: Vec<&'a RowTerms>,
    pub rivers: usize,
    pub span: RangeInclusive<u64>,
    /// The logs of a run can grow, so their table fills its width.
    pub is_of_run: bool,
    /// The scale that it shares with the ring. Without one, the table grows with its room.
    pub scale: Option<f64>,
    /// The type has the size for the least number of columns, even if the logs are shorter.
    pub columns: RangeInclusive<usize>,
    /// The middle of the part that the user has unfolded.
    pub opened: Option<u64>,
    /// The indices that the user or a lesson has picked.
    pub picked: Vec<u64>,
    /// The indices that a headline, a decision, a card or a caption names.
    pub named: &'a [u64],
    /// `None` if the rows of this table never have verdicts.
    pub verdicts: Option<VerdictNeeds>,
    /// The width of the longest command at an index, or 0 if there is none.
    pub command_width: &'a dyn Fn(u64, EntryForm) -> f64,
    /// `true` if the terms are hidden, so that an entry would say nothing without its command.
    pub keeps_commands: bool,
    pub widest_form: EntryForm,
    pub name_width: f64,
    /// The title stands above the names, unless the table is compact.
    pub title_width: f64,
    pub notes_width: f64,
    /// `true` if tabs choose the column beside the logs, even if none is chosen.
    pub has_tabs: bool,
    pub beside: Option<BesideNeeds>,
    /// `true` if the logs fold before that column leaves anything out.
    pub is_beside_first: bool,
    /// From the width in which a snapshot shows its name to that in which it shows its values too.
    pub snapshot_width: RangeInclusive<f64>,
    /// The height of the lines under the table, and of any further line above its rows.
    pub foot: f64,
    /// The height that the key would add in a line of its own. `None` if the table has no key.
    pub key_line: Option<f64>,
}

#[derive(Clone, Default)]
pub struct VerdictNeeds {
    /// The indices that have a frame. They fold last.
    pub framed: Vec<u64>,
    /// `true` if the verdicts tell a repair. Their signs then get room before any entry.
    pub is_repair: bool,
    /// `false` while no row has a verdict.
    pub are_shown: bool,
    /// The number of low rows that they add, for deleted entries and earlier verdicts.
    pub added_rows: usize,
}

/// The widths of the column beside the logs.
#[derive(Clone, Copy, Default)]
pub struct BesideNeeds {
    pub tab: &'static str,
    pub least: f64,
    /// The width in which it shows all that it has.
    pub whole: f64,
    /// The width that it asks the ring to leave.
    pub wished: f64,
    /// It grows up to this width in the room that the logs leave.
    pub most: f64,
    /// That growth leaves this width free after the logs.
    pub leaves: f64,
}

#[derive(Clone)]
pub struct TableLayout {
    pub scale: f64,
    pub row: f64,
    pub is_compact: bool,
    pub form: EntryForm,
    pub name_width: f64,
    pub columns: Vec<TableColumn>,
    /// The free width after the last column.
    pub rest: f64,
    /// `false` on a phone, where the column beside the logs can only take their place.
    pub has_room_beside: bool,
    pub beside_width: Option<f64>,
    /// `true` if the tabs have a line of their own. Otherwise they share the line of the title.
    pub has_line_of_tabs: bool,
    pub has_key_line: bool,
    /// The height that all rows may take, and their number. A river counts as a part of a row.
    rows: (f64, f64),
}

impl TableLayout {
    pub(crate) fn of(needs: &TableNeeds<'_>, (width, height): (f64, f64)) -> Self {
        let rows = needs.rows.len() as f64 + RIVER * needs.rivers as f64;
        let has_room_beside = width >= BESIDE_TABLE;
        let beside = needs.beside.filter(|_| has_room_beside);
        let tabs = if needs.has_tabs { TABS } else { 0.0 };
        let head = if beside.is_some() { HEAD } else { HEAD + tabs };
        let key_line = needs.key_line.unwrap_or(0.0);
        let scale = needs.scale.unwrap_or_else(|| {
            let whole_height = head + ROW * rows + needs.foot + key_line;
            let fitting = (width / needs.usual_width()).min(height / whole_height);
            fitting.clamp(1.0, SCALE_MAX)
        });

        let row_below = |head: f64| ((height / scale - needs.foot - head) / rows).floor();
        let is_compact = row_below(head) < COMPACT_ROW || width < COMPACT_WIDTH;
        let tallest = match needs.scale {
            Some(_) => row_below(head + key_line + LEFT_TO_REQUESTS).clamp(ROW, DECK_ROW),
            None => ROW,
        };
        let has_key_line =
            needs.key_line.is_some() && !is_compact && row_below(head + key_line) >= ROW_BEFORE_KEY;
        let (taken, highest_row) = match (is_compact, has_key_line) {
            (true, _) => (COMPACT_HEAD + tabs, COMPACT_ROW + 3.0),
            (false, true) => (head + key_line, tallest),
            (false, false) => (head, tallest),
        };
        let row = row_below(taken).clamp(ROW_MIN, highest_row);

        // The names of a compact table have less padding.
        let name_width = if is_compact && needs.is_of_run {
            needs.name_width - 16.0
        } else {
            needs.name_width.max(needs.title_width)
        };
        let signs = needs.signs_width();
        let room = width / scale - name_width - needs.notes_width - signs;
        let wishes = beside.unwrap_or_default();
        let [least, wanted] = needs.beside_widths(wishes, room);

        // Any table has room for one entry between two folds.
        let verdicts = needs.verdicts.clone().unwrap_or_default();
        let squeezed = row_below(taken) * rows / (rows + verdicts.added_rows as f64);
        let cells = CellMeasure::new(needs, row, squeezed, is_compact);
        let last = *needs.span.end();
        let log_width = (room - least).max(cells.tight + 2.0 * fold_width(&(last..=last)));
        let least_width = |index| cells.least_width(index);
        let count_max = *needs.columns.end();
        let mut columns = TableColumns::new(needs.span.clone(), log_width, &least_width, count_max);
        needs.unfold(&mut columns);

        let form = cells.form(&columns, columns.spare - (wanted - least));
        needs.add_commands(&mut columns, form);

        let gutter = if needs.is_of_run { GUTTER - signs } else { 0.0 };
        let words = (needs.verdicts_width() - signs).max(0.0);
        if wanted > least || words > 0.0 {
            cells.widen_bare(&mut columns, ROOMY.min(row), 0.0);
        }
        let mut beside_width =
            least + columns.take_spare(wanted - least, words * f64::from(verdicts.is_repair));
        cells.loosen(&mut columns, gutter.max(words));
        beside_width += columns.take_spare(wishes.most - beside_width, wishes.leaves.max(words));
        // Verdicts must not stand under an index.
        let has_next = needs.is_of_run && !verdicts.are_shown;
        if has_next && columns.all.len() < count_max && columns.spare >= gutter + NEXT {
            let width = columns.take_spare(NEXT, gutter);
            columns.all.push(TableColumn {
                indices: last + 1..=last + 1,
                width,
                kind: ColumnKind::Whole,
            });
        }

        Self {
            scale,
            row,
            is_compact,
            form,
            name_width,
            rest: columns.spare + signs,
            columns: columns.all,
            has_room_beside,
            beside_width: beside.map(|_| beside_width),
            has_line_of_tabs: needs.has_tabs && (is_compact || beside.is_none()),
            has_key_line,
            rows: (height / scale - needs.foot - taken, rows),
        }
    }

    /// Lowers the rows, so that so many more fit, and lines of this height. The columns stay where they are.
    pub fn insert(&mut self, rows: usize, lines: f64) {
        let least = match self.form {
            EntryForm::OneLine | EntryForm::SmallLine => SQUEEZED_ROW,
            EntryForm::TwoLines => TWO_LINES,
            EntryForm::ThreeLines => THREE_LINES,
        };
        let (height, count) = self.rows;
        let fitting = ((height - lines) / (count + rows as f64)).floor();
        self.row = self.row.min(fitting.max(least));
    }

    /// Gives the column beside the logs their place. The rows stay where they are.
    pub fn show_only_beside(&mut self) {
        let logs = total_width(&std::mem::take(&mut self.columns));
        self.beside_width = Some(logs + std::mem::take(&mut self.rest));
    }

    /// `None` if no column has this index.
    pub(super) fn kind_at(&self, index: u64) -> Option<ColumnKind> {
        let mut columns = self.columns.iter();
        Some(columns.find(|column| column.indices.contains(&index))?.kind)
    }

    pub fn has_folds(&self) -> bool {
        self.columns.iter().any(TableColumn::is_fold)
    }

    /// `true` if arrows lead from the logs to their stores.
    pub fn has_arrows(&self) -> bool {
        self.rest >= NARROW_GUTTER
    }
}

impl TableNeeds<'_> {
    /// The width that the column beside the logs gets before any entry, and the one that it gets before entries in one line.
    fn beside_widths(&self, beside: BesideNeeds, room: f64) -> [f64; 2] {
        let leaving = |logs: f64| beside.whole.min(room - logs).max(beside.least);
        if self.is_beside_first {
            [leaving(BEFORE_FIRST); 2]
        } else {
            [beside.least, leaving(BEFORE_BESIDE)]
        }
    }

    /// The width in which the table shows its commands, its remarks and the column beside them. Nobody reads each entry of
    /// a load, so that asks for little.
    pub fn wished_width(&self, is_under_load: bool) -> f64 {
        let newest = |count: usize, form| -> f64 {
            let indices = self.span.clone().rev().take(count);
            let widths = indices.map(|index| (self.command_width)(index, form).max(ROOMY));
            widths.sum::<f64>().max(FIRST_ENTRIES)
        };
        let count = self.span.clone().take(UNFOLDED_MAX + 1).count();

        let logs = if is_under_load {
            fold_width(&self.span) + newest(NEWEST, EntryForm::TwoLines)
        } else if count > UNFOLDED_MAX {
            let entries = newest(2 * NEWEST, EntryForm::TwoLines);
            fold_width(&self.span) + entries.max(newest(NEWEST, EntryForm::OneLine))
        } else {
            // The next entry comes while the user watches, so it has its room now.
            newest(NEWEST, EntryForm::OneLine).max(newest(count, EntryForm::TwoLines)) + NEXT
        };
        let has_snapshot = self.snapshot_ends().next().is_some();
        let snapshot = self.snapshot_width.start() * f64::from(has_snapshot);
        let beside = self.beside.map_or(0.0, |beside| beside.wished);

        let names = self.name_width.max(self.title_width);
        // A verdict also takes the empty column of the next index.
        let remarks = GUTTER.max(self.verdicts_width() - NEXT);

        names + snapshot + logs + remarks + self.notes_width + beside
    }

    pub(super) fn framed(&self) -> &[u64] {
        self.verdicts
            .as_ref()
            .map_or(&[], |verdicts| &verdicts.framed)
    }

    pub(super) fn signs_width(&self) -> f64 {
        let is_repair = self
            .verdicts
            .as_ref()
            .is_some_and(|verdicts| verdicts.is_repair);
        VERDICT_SIGN * f64::from(is_repair)
    }

    /// The width that is left for verdicts, as far as no command needs it. Logs that conflict leave it before their repair
    /// begins, so that its first verdict moves nothing.
    fn verdicts_width(&self) -> f64 {
        let verdicts = self.verdicts.as_ref();
        let is_due =
            verdicts.is_some_and(|verdicts| verdicts.is_repair || self.conflict().is_some());
        VERDICT * f64::from(is_due)
    }

    /// The first index at which a log conflicts with the longest one.
    fn conflict(&self) -> Option<u64> {
        let longest = self.longest_row()?;
        self.rows
            .iter()
            .filter_map(|row| row.conflict(longest))
            .min()
    }

    /// The width beyond which the table grows. It depends on no word, so a write leaves the size of the type alone.
    fn usual_width(&self) -> f64 {
        let count = self.span.clone().count().max(*self.columns.start()) as f64;
        let logs = if self.is_of_run {
            LOG_WIDTH.min(COLUMN * count) + GUTTER
        } else {
            ROW * count.min(10.0)
        };
        let beside = match self.beside {
            Some(beside) if self.is_beside_first => beside.whole.max(1.5 * COLUMN),
            Some(_) => 2.0 * COLUMN,
            None => 0.0,
        };
        self.name_width + logs + self.notes_width + beside
    }

    fn has_command(&self, index: u64) -> bool {
        (self.command_width)(index, EntryForm::OneLine) > 0.0
    }

    fn longest_row(&self) -> Option<&RowTerms> {
        let rows = self.rows.iter().copied();
        rows.max_by_key(|row| row.indices().end)
    }

    /// The last index of each snapshot.
    fn snapshot_ends(&self) -> impl Iterator<Item = u64> {
        let ends = self.rows.iter().map(|row| row.snapshot().0.0);
        ends.filter(|&end| end > 0)
    }

    /// `true` if two logs have entries of different terms at this index.
    fn differs_at(&self, index: u64) -> bool {
        let mut terms = self.rows.iter().filter_map(|row| row.at(index));
        let first = terms.next();
        terms.any(|term| Some(term) != first)
    }

    /// Gives the entries their own columns, in the order of their importance.
    fn unfold(&self, columns: &mut TableColumns<'_>) {
        let (first, last) = self.span.clone().into_inner();
        let longest = self.longest_row();
        let conflict = self.conflict();

        columns.unfold_each(self.snapshot_ends().min());
        columns.unfold_each(self.opened);
        columns.unfold_each(self.picked.iter().copied());
        columns.unfold_each(self.framed().iter().copied());
        columns.unfold_each(conflict);
        columns.unfold_each(self.named.iter().copied());
        columns.unfold_each([last]);
        if let Some(middle) = self.opened {
            let around = |distance| [middle.saturating_sub(distance), middle + distance];
            columns.unfold_until_full((1..=last - first).flat_map(around));
        }

        columns.unfold_each(conflict.map(|index| index - 1));
        columns.unfold_each(self.rows.iter().map(|row| row.indices().end - 1));
        columns.unfold_each(self.snapshot_ends());
        // Without commands, the terms are all that a log tells.
        let starts = longest.into_iter().flat_map(RowTerms::term_starts);
        columns.unfold_until_full(starts.take_while(|&index| !self.has_command(index)));
        columns.unfold_until_full(self.span.clone().rev());
    }

    /// Gives the entries their commands: first those that are picked or named, then where the logs differ, then the newest.
    fn add_commands(&self, columns: &mut TableColumns<'_>, form: EntryForm) {
        let shown = Vec::from_iter(columns.entries().map(|(index, _)| index));
        let mut widen = |index| columns.widen(index, || (self.command_width)(index, form));

        let differing = shown.iter().filter(|&&index| self.differs_at(index));
        for &index in self.picked.iter().chain(self.named).chain(differing) {
            widen(index);
        }
        for index in shown.into_iter().rev() {
            if !widen(index) {
                break;
            }
        }
    }
}

/// Measures the entries of a table whose rows have a known height.
struct CellMeasure<'a> {
    needs: &'a TableNeeds<'a>,
    row: f64,
    /// The forms for which the rows are high enough, from the widest to the densest.
    forms: Vec<EntryForm>,
    /// The width of an entry that shows only its term.
    tight: f64,
    /// The last index of the shortest snapshot.
    snapshot_end: Option<u64>,
}

impl<'a> CellMeasure<'a> {
    /// `squeezed` is the height that is left to a row if the verdicts add theirs.
    fn new(needs: &'a TableNeeds<'a>, row: f64, squeezed: f64, is_compact: bool) -> Self {
        let mut forms = vec![if is_compact {
            EntryForm::SmallLine
        } else {
            EntryForm::OneLine
        }];
        forms.extend((row.min(squeezed) >= TWO_LINES).then_some(EntryForm::TwoLines));
        forms.extend((row.min(squeezed) >= THREE_LINES).then_some(EntryForm::ThreeLines));

        // The highest index and the highest term must be whole.
        let terms = needs.rows.iter().filter_map(|row| row.within(&needs.span));
        let term = terms.map(|(_, [_, highest])| highest.0).max();
        let digits =
            (digits_width(*needs.span.end()) + 4.0).max(digits_width(term.unwrap_or(0)) + 10.4);
        let tight = if is_compact || !needs.is_of_run {
            digits
        } else {
            digits.max(TIGHT)
        };

        Self {
            needs,
            row,
            forms,
            tight,
            snapshot_end: needs.snapshot_ends().min(),
        }
    }

    fn densest_form(&self) -> EntryForm {
        self.forms[self.forms.len() - 1]
    }

    /// Every snapshot covers the column in which the shortest one ends, and those before it. They have room for its name.
    fn least_width(&self, index: u64) -> f64 {
        let needs = self.needs;
        let mut width = self.tight;
        if self.snapshot_end == Some(index) {
            let before = self.tight * f64::from(index > *needs.span.start());
            width = width.max(needs.snapshot_width.start() - before);
        }
        if needs.keeps_commands {
            width = width.max((needs.command_width)(index, self.densest_form()));
        }
        width
    }

    /// The widest form in which all commands fit into the `spare` width, or else the first that needs the least.
    fn form(&self, columns: &TableColumns<'_>, spare: f64) -> EntryForm {
        let growth = |form| -> f64 {
            let of_column =
                |(index, width): (u64, f64)| (self.needs.command_width)(index, form) - width;
            let growths = columns.entries().map(of_column);
            growths.map(|growth| growth.max(0.0)).sum()
        };
        let densest = self.densest_form();
        let allowed = spare.max(growth(densest));

        let mut forms = self.forms.iter().copied();
        forms
            .find(|&form| form >= self.needs.widest_form && growth(form) <= allowed)
            .unwrap_or(densest)
    }

    /// Gives spare width to the values of the snapshots, and makes the entries that have no command square. An entry with a
    /// command takes none, because the spare width changes with every write.
    fn loosen(&self, columns: &mut TableColumns<'_>, kept: f64) {
        if self.snapshot_end == Some(*self.needs.span.start()) {
            let wished = self.needs.snapshot_width.end() - columns.all[0].width;
            let growth = columns.take_spare(wished, kept);
            columns.all[0].width += growth;
        }
        self.widen_bare(columns, self.row, kept);
    }

    /// Widens the entries that have no command towards `width`, and leaves the width `kept` free.
    fn widen_bare(&self, columns: &mut TableColumns<'_>, width: f64, kept: f64) {
        if columns.spare <= kept {
            return;
        }

        let is_bare = |position: &usize| {
            let column = &columns.all[*position];
            let is_narrow = !column.is_fold() && column.width < width;
            is_narrow && !self.needs.has_command(*column.indices.end())
        };
        let bare = Vec::from_iter((0..columns.all.len()).filter(is_bare));
        let lack =
            |columns: &TableColumns<'_>, position: usize| width - columns.all[position].width;
        let lacking: f64 = bare.iter().map(|&position| lack(columns, position)).sum();

        let growth = columns.take_spare(lacking, kept);
        for position in bare {
            columns.all[position].width += growth * lack(columns, position) / lacking;
        }
    }
}

#[cfg(test)]
mod tests;
