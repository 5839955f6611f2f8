//! Gives a picture that draws its own logs the columns that the table of logs would choose.

use std::ops::RangeInclusive;

use flotilla_raft::LogIndex;
use flotilla_simulator::sim::first_copy;

use super::Session;
use crate::session::logs::rows::chip;
use crate::session::selection::Selection;
use crate::session::view::{
    CHIPS_MAX, Chip, ColumnKind, EntryForm, LogView, RowTerms, Scene, TableColumn, TableLayout,
    TableNeeds,
};

/// Narrower entries have no text, and their tight columns and folds shrink with them.
const NARROW: f64 = 27.0;
/// A saved picture has larger type than a compact table.
const SAVED_SCALE: f64 = 1.3;
/// The least width in which a snapshot differs from an entry.
const SNAPSHOT: f64 = 44.0;

struct PicturedLogs<'a> {
    rows: Vec<RowTerms>,
    span: RangeInclusive<u64>,
    picked: Vec<u64>,
    named: &'a [u64],
    keeps_commands: bool,
    command_width: &'a dyn Fn(u64) -> f64,
    columns_max: usize,
}

impl PicturedLogs<'_> {
    /// `scale` magnifies the folds, and the entries that have only a term.
    fn columns(self, width: f64, scale: f64) -> Vec<TableColumn> {
        let needs = TableNeeds {
            rows: self.rows.iter().collect(),
            rivers: 0,
            span: self.span,
            is_of_run: false,
            scale: None,
            columns: 0..=self.columns_max,
            opened: None,
            picked: self.picked,
            named: self.named,
            verdicts: None,
            keeps_commands: self.keeps_commands,
            command_width: &|index, _| (self.command_width)(index) / scale,
            widest_form: EntryForm::OneLine,
            name_width: 0.0,
            title_width: 0.0,
            notes_width: 0.0,
            has_tabs: false,
            beside: None,
            is_beside_first: false,
            snapshot_width: SNAPSHOT..=SNAPSHOT,
            foot: 0.0,
            key_line: None,
        };

        // Without height, the table does not grow by itself.
        let mut columns = TableLayout::of(&needs, (width / scale, 0.0)).columns;
        for column in &mut columns {
            column.width *= scale;
        }
        columns
    }
}

impl Scene {
    /// The columns of a small picture, whose whole entries all have the width `wide`.
    pub fn log_columns(&self, width: f64, wide: f64) -> Vec<TableColumn> {
        let rows = self.servers.iter().map(|server| {
            let first = server.chips.first().map_or(1, |chip| chip.index);
            RowTerms::Typed(first, server.chips.iter().map(|chip| chip.term).collect())
        });
        let mut chips = self.servers.iter().flat_map(|server| &server.chips);
        let logs = PicturedLogs {
            rows: rows.collect(),
            span: 1..=self.last_index,
            picked: self.marked_indices(),
            named: &[],
            keeps_commands: chips.any(|chip| chip.digits() == 0 && chip.label.letters() > 0),
            command_width: &|_| wide,
            columns_max: CHIPS_MAX as usize + 1,
        };
        let chosen = logs.columns(width, (wide / NARROW).min(1.0));

        // The scene has no entries up to this index, so one fold stands for all of them.
        let older = self.last_index.saturating_sub(CHIPS_MAX);
        let mut columns: Vec<TableColumn> = Vec::new();
        for mut column in chosen {
            if *column.indices.start() <= older {
                column.kind = ColumnKind::Fold;
            }
            match columns.last_mut() {
                Some(fold) if fold.is_fold() && column.is_fold() => {
                    fold.indices = *fold.indices.start()..=*column.indices.end();
                }
                _ => columns.push(column),
            }
        }
        columns
    }

    fn marked_indices(&self) -> Vec<u64> {
        let chips = self.servers.iter().flat_map(|server| &server.chips);
        let suspects = chips.filter(|chip| chip.is_suspect).map(|chip| chip.index);
        let spots = self.decision.iter().flat_map(|mark| &mark.spots);
        let compared = spots.filter_map(|spot| spot.index);
        let pointed = self.spotlight.indices.iter().copied();
        suspects
            .chain(compared.chain(pointed).map(|index| index.0))
            .collect()
    }
}

impl Session {
    /// Chooses among all entries of the run, and gives the servers of `scene` those of the chosen columns. The
    /// entries take two lines before any of them loses its command.
    pub fn fill_log_columns(
        &self,
        scene: &mut Scene,
        width: f64,
        chip_width: &dyn Fn(&Chip, EntryForm) -> f64,
    ) -> (Vec<TableColumn>, EntryForm) {
        let view = self.view();
        let chips_at = |index| {
            view.logs
                .iter()
                .filter_map(move |log| self.chip_at(log, index))
        };
        let first = view.logs.iter().map(|log| log.log.base().0.0).min();
        let last = view.logs.iter().map(|log| log.log.last_index().0).max();

        let mut picked = scene.marked_indices();
        let selected = self.selected().and_then(Selection::entry);
        picked.extend(selected.map(|(_, index)| index.0));
        let columns_in = |form| {
            let rows = view
                .logs
                .iter()
                .map(|log| RowTerms::OfServer(log.log.clone()));
            let logs = PicturedLogs {
                rows: rows.collect(),
                span: first.unwrap_or(0).max(1)..=last.unwrap_or(0),
                picked: picked.clone(),
                named: &view.featured.named,
                keeps_commands: false,
                command_width: &|index| {
                    chips_at(index)
                        .map(|chip| chip_width(&chip, form))
                        .fold(0.0, f64::max)
                },
                columns_max: usize::MAX,
            };
            logs.columns(width, SAVED_SCALE)
        };
        let fits = columns_in(EntryForm::OneLine)
            .iter()
            .all(|column| column.kind == ColumnKind::Whole);
        let form = if fits {
            EntryForm::OneLine
        } else {
            EntryForm::TwoLines
        };
        let columns = columns_in(form);

        for (server, log) in scene.servers.iter_mut().zip(view.logs.iter()) {
            // A fold needs its first entry, and those of its slivers.
            let row = RowTerms::OfServer(log.log.clone());
            let stretches = columns
                .iter()
                .filter_map(|column| row.within(&column.indices));
            let drawn = stretches.flat_map(|(indices, _)| {
                let slivers = row.slivers(&indices).into_iter();
                slivers.map(|(index, _)| index).chain([*indices.start()])
            });
            for index in drawn {
                if server.chips.iter().all(|chip| chip.index != index) {
                    server.chips.extend(self.chip_at(log, index));
                }
            }
            server.chips.sort_by_key(|chip| chip.index);
        }
        (columns, form)
    }

    fn chip_at(&self, log: &LogView, index: u64) -> Option<Chip> {
        let shown = self.shown();
        let world = shown.playback.run().world();
        let entry = log.log.get(LogIndex(index))?;
        Some(Chip {
            differs: self.marks_conflicts() && log.conflicting.contains(&index),
            is_unwritten: index > log.durable.0,
            is_retry: first_copy(&log.log, LogIndex(index)).is_some(),
            ..chip(
                index,
                entry,
                index <= log.commit.0,
                world.server(log.id)?,
                world,
            )
        })
    }
}
