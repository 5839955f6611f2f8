//! What a place asks the [table of logs](super::table) to show. An exam needs only rows and entries; a run adds the rest.

use std::ops::RangeInclusive;

use flotilla_app::session::view::{
    CommandWords, EntryForm, RowTerms, SMALL_LETTER, TableNeeds, TablePlay,
};
use flotilla_raft::Term;
use flotilla_text::i18n::width_in_letters;
use yew::prelude::*;

use super::beside::{Beside, BesideColumn};
use super::commit_note::TableNote;
use super::decision::TableDecision;
use super::entry::ShownCommand;
use super::remarks::RowRemark;
use super::repair::TableRepair;
use super::texts::LogsTexts;
use super::verdict::TableVerdicts;

/// Under a load, every cell changes all the time, so each further column costs time in every frame.
const LOAD_COLUMNS_MAX: usize = 7;
/// In shorter logs, a few presses on the folds reach every index.
const LONG_LOG: u64 = 40;
/// The height of each line under the table, in pixels. `logs/rows.css` has the same.
const FOOT_LINE: f64 = 32.0;
/// The further height of the key, where it has a line of its own.
const KEY_LINE: f64 = 22.0;
/// The height of the line with the names of groups of columns, and of the one for folded rows.
const LOW_LINE: f64 = 16.0;
/// The letters that a snapshot's indices and margins take before its values.
const SNAPSHOT_INDICES: usize = 10;

pub(crate) struct TableRow {
    /// Stays the same when the rows change their order.
    pub key: usize,
    pub terms: RowTerms,
    /// The last index that the server knows to be committed.
    pub committed: u64,
    /// The last of its entries that is only declared committed, or 0. A dashed line follows it.
    pub declared: u64,
    /// An index that gets an arrow.
    pub next_index: Option<u64>,
    /// The entry whose copies are counted. Its column has the tint of its term.
    pub counted: Option<(u64, Term)>,
    pub is_receded: bool,
    /// `true` in the picture of what another server knows.
    pub is_unseen: bool,
    /// `true` if a river runs above the row.
    pub has_river: bool,
    /// `true` if the server is cut off, but no river can part its row from the others.
    pub is_in_water: bool,
    /// The content of the row's heading.
    pub name: Html,
    pub remark: Option<RowRemark>,
    /// The cells at the end of the row.
    pub notes: Html,
    /// The first keys and values of its snapshot, if they are known.
    pub snapshot_pairs: String,
}

impl TableRow {
    pub fn new(key: usize, terms: RowTerms, name: Html) -> Self {
        Self {
            key,
            terms,
            committed: 0,
            declared: 0,
            next_index: None,
            counted: None,
            is_receded: false,
            is_unseen: false,
            has_river: false,
            is_in_water: false,
            name,
            remark: None,
            notes: Html::default(),
            snapshot_pairs: String::new(),
        }
    }
}

/// The room that a column has for its commands.
#[derive(Clone, Copy)]
pub(crate) struct CommandRoom {
    pub form: EntryForm,
    pub width: f64,
    /// `true` if its entries show only their terms.
    pub is_tight: bool,
}

impl CommandRoom {
    /// The command as the column shows it.
    pub(super) fn show(self, words: Option<CommandWords>) -> Option<ShownCommand> {
        Some((words.filter(|_| !self.is_tight)?, self.form))
    }
}

/// The width in which a snapshot's mark shows so many letters.
pub(super) fn snapshot_width(letters: usize) -> f64 {
    SMALL_LETTER * (letters + 1) as f64 + 4.0
}

/// Draws the place of a row, by its key, at an index.
type DrawEntry = Box<dyn Fn(usize, u64, CommandRoom) -> Html>;

pub(crate) struct TableContent {
    pub rows: Vec<TableRow>,
    pub span: RangeInclusive<u64>,
    pub entry: DrawEntry,
    pub name_width: f64,
    /// The heading and the width of each column after the logs.
    pub note_headings: Vec<(Html, f64)>,
    pub indices: TableIndices,
    pub commands: TableCommands,
    /// `None` for logs that cannot grow.
    pub run: Option<TableRun>,
    /// The tabs, and the column that they have chosen.
    pub beside: Option<Beside>,
    pub column: Option<BesideColumn>,
    /// `None` if the table has no line under its logs.
    pub under: Option<UnderLogs>,
    /// `None` if the rows never have verdicts.
    pub verdicts: Option<TableVerdicts>,
    pub commit_note: Option<TableNote>,
    /// The line that stands for the rows that are left out.
    pub folded_rows: Option<String>,
}

#[derive(Default)]
pub(crate) struct TableIndices {
    pub are_hidden: bool,
    /// The amount by which the indices that are written are lower.
    pub shift: u64,
    /// `true` if an index is red where the logs have different terms.
    pub marks_differences: bool,
    /// Indices that stay in sight.
    pub wanted: Vec<u64>,
    /// If there are any, the other columns recede.
    pub pointed: Vec<u64>,
}

/// Decides the widths of the columns, and which entries fold last.
pub(crate) struct TableCommands {
    /// The width of the longest command at an index, or 0 if there is none.
    pub width: Box<dyn Fn(u64, EntryForm) -> f64>,
    /// The indices that a headline, a decision, a card or a caption names.
    pub named: Vec<u64>,
    /// `true` if the terms are hidden, so that every entry keeps its command.
    pub are_kept: bool,
}

impl Default for TableCommands {
    fn default() -> Self {
        Self {
            width: Box::new(|_, _| 0.0),
            named: Vec::new(),
            are_kept: false,
        }
    }
}

/// The logs of a run can grow, so their table fills its width.
#[derive(Default)]
pub(crate) struct TableRun {
    /// `true` if the logs are likely to stay short, as in a lesson. The table can then be larger.
    pub is_short: bool,
    /// While such a run plays, its entries change in every frame.
    pub is_under_load: bool,
    pub play: TablePlay,
    pub title_width: f64,
    /// `true` while the rivers show a cut that the user has not made yet.
    pub previews_cut: bool,
    /// `true` if a river runs along the edge between two rows, and so pushes no row aside.
    pub has_thin_rivers: bool,
}

/// The line under the logs has one voice at a time: a button, a decision, or the words of the column beside the logs.
/// Without a voice, it has what found no room in the table, or else the key. A high table gives the key a line of its own.
pub(crate) struct UnderLogs {
    pub remedy: Option<Html>,
    pub decision: Option<TableDecision>,
    /// Explains the table to a newcomer. It goes before the key.
    pub introduction: Option<Html>,
    pub key: Option<Html>,
    /// The button at its end.
    pub legend: Html,
}

impl TableContent {
    pub fn new(rows: Vec<TableRow>, span: RangeInclusive<u64>, entry: DrawEntry) -> Self {
        Self {
            rows,
            span,
            entry,
            name_width: 64.0,
            note_headings: Vec::new(),
            indices: TableIndices::default(),
            commands: TableCommands::default(),
            run: None,
            beside: None,
            column: None,
            under: None,
            verdicts: None,
            commit_note: None,
            folded_rows: None,
        }
    }

    pub(super) fn needs(
        &self,
        opened: Option<u64>,
        scale: Option<f64>,
        texts: LogsTexts,
    ) -> TableNeeds<'_> {
        let name = width_in_letters(texts.snapshot());
        let pairs = self
            .rows
            .iter()
            .map(|row| width_in_letters(&row.snapshot_pairs));
        let with_values = match pairs.clone().min() {
            Some(1..) => name + SNAPSHOT_INDICES + pairs.max().unwrap_or(0),
            _ => name,
        };
        let foot_lines = u8::from(self.has_foot(opened)) + u8::from(self.under.is_some());
        let has_key = self.under.as_ref().is_some_and(|under| under.key.is_some());
        let low_lines = u8::from(!self.groups().is_empty()) + u8::from(self.folded_rows.is_some());
        let rivers = self.rows.iter().filter(|row| row.has_river).count();

        let run = self.run.as_ref();
        let columns_min = if run.is_some_and(|run| run.is_short) {
            3
        } else {
            5
        };
        let columns_max = if run.is_some_and(|run| run.is_under_load && run.play.is_playing) {
            LOAD_COLUMNS_MAX
        } else {
            usize::MAX
        };

        TableNeeds {
            rows: self.rows.iter().map(|row| &row.terms).collect(),
            rivers: if self.has_thin_rivers() { 0 } else { rivers },
            span: self.span.clone(),
            is_of_run: run.is_some(),
            scale,
            columns: columns_min..=columns_max,
            opened,
            picked: [&self.indices.wanted[..], &self.indices.pointed].concat(),
            named: &self.commands.named,
            verdicts: self.verdicts.as_ref().map(TableVerdicts::needs),
            keeps_commands: self.commands.are_kept,
            command_width: &self.commands.width,
            widest_form: EntryForm::OneLine,
            name_width: self.name_width,
            title_width: run.map_or(0.0, |run| run.title_width),
            notes_width: self.note_headings.iter().map(|(_, width)| width).sum(),
            has_tabs: self.beside.is_some(),
            beside: self.column.as_ref().map(|column| column.needs),
            is_beside_first: self.beside.as_ref().is_some_and(Beside::comes_first),
            snapshot_width: snapshot_width(name)..=snapshot_width(with_values),
            foot: FOOT_LINE * f64::from(foot_lines) + LOW_LINE * f64::from(low_lines),
            key_line: has_key.then_some(KEY_LINE),
        }
    }

    pub(super) fn repair(&self) -> Option<&TableRepair> {
        self.under.as_ref()?.decision.as_ref()?.repair.as_ref()
    }

    pub(super) fn previews_cut(&self) -> bool {
        self.run.as_ref().is_some_and(|run| run.previews_cut)
    }

    pub(super) fn has_thin_rivers(&self) -> bool {
        self.run.as_ref().is_some_and(|run| run.has_thin_rivers)
    }

    /// The index after which the furthest dashed line runs, or 0. Its name stands above the indices.
    pub(super) fn last_declared(&self) -> u64 {
        self.rows.iter().map(|row| row.declared).max().unwrap_or(0)
    }

    pub(super) fn groups(&self) -> &[(String, usize)] {
        self.column.as_ref().map_or(&[], |column| &column.groups)
    }

    pub(super) fn is_long(&self) -> bool {
        self.span.end().saturating_sub(*self.span.start()) >= LONG_LOG
    }

    /// `true` if a line under the table leads to other indices.
    pub(super) fn has_foot(&self, opened: Option<u64>) -> bool {
        opened.is_some() || self.is_long()
    }
}
