//! Keeps the table of logs still while its run plays. The columns then change only with a log, with their room, or for a
//! turning point, and the entries never return to a wider form. A paused table depends only on its moment.

use std::ops::Range;

use flotilla_raft::Term;

use super::{ColumnKind, TableLayout, TableNeeds};
use crate::by_address::ByAddress;

/// The state of the run whose logs a table shows.
#[derive(Clone, Default)]
pub struct TablePlay {
    pub is_playing: bool,
    /// Changes with every jump in time. `None` if the logs belong to no run.
    pub jump_id: Option<ByAddress<()>>,
    /// The indices that the turning point is about, while time stands at one.
    pub turning_point: Vec<u64>,
}

/// Remembers the last layout of one table.
#[derive(Default)]
pub struct SteadyTable(Option<ShownTable>);

struct ShownTable {
    layout: TableLayout,
    choices: UserChoices,
    contents: LogsAndRoom,
    /// The width in which the column beside the logs was whole.
    beside_whole: f64,
}

/// If the user changes one of these, the layout starts afresh.
#[derive(PartialEq)]
struct UserChoices {
    jump_id: Option<ByAddress<()>>,
    width: f64,
    scale: Option<f64>,
    opened: Option<u64>,
    picked: Vec<u64>,
    has_notes: bool,
    tab: Option<&'static str>,
    columns_max: usize,
}

#[derive(PartialEq)]
struct LogsAndRoom {
    /// By Log Matching, logs that end alike are equal.
    logs: Vec<(Range<u64>, Option<Term>)>,
    rivers: usize,
    lengths: [f64; 4],
    has_key: bool,
    has_verdicts: bool,
}

impl SteadyTable {
    pub fn layout(
        &mut self,
        needs: &TableNeeds<'_>,
        size: (f64, f64),
        play: &TablePlay,
    ) -> TableLayout {
        let choices = UserChoices::of(needs, size.0, play);
        let contents = LogsAndRoom::of(needs, size.1);

        let before = self.0.take();
        let layout = match before.filter(|before| play.is_playing && before.choices == choices) {
            Some(before) if before.contents == contents && before.serves(needs, play) => {
                before.layout
            }
            Some(before) => before.next_layout(needs, size, play),
            None => TableLayout::of(needs, size),
        };

        self.0 = Some(ShownTable {
            layout: layout.clone(),
            choices,
            contents,
            beside_whole: needs.beside.map_or(0.0, |beside| beside.whole),
        });
        layout
    }
}

impl UserChoices {
    fn of(needs: &TableNeeds<'_>, width: f64, play: &TablePlay) -> Self {
        Self {
            jump_id: play.jump_id.clone(),
            width,
            scale: needs.scale,
            opened: needs.opened,
            picked: needs.picked.clone(),
            has_notes: needs.notes_width > 0.0,
            tab: needs.beside.map(|beside| beside.tab),
            columns_max: *needs.columns.end(),
        }
    }
}

impl LogsAndRoom {
    fn of(needs: &TableNeeds<'_>, height: f64) -> Self {
        let logs = needs.rows.iter().map(|row| {
            let indices = row.indices();
            let last_term = row.at(indices.end - 1);
            (indices, last_term)
        });
        Self {
            logs: logs.collect(),
            rivers: needs.rivers,
            lengths: [height, needs.foot, needs.name_width, needs.notes_width],
            has_key: needs.key_line.is_some(),
            has_verdicts: needs
                .verdicts
                .as_ref()
                .is_some_and(|verdicts| verdicts.are_shown),
        }
    }
}

impl ShownTable {
    /// `false` if the layout would cut something, fold a framed entry, or hide the entry of a turning point or its command.
    fn serves(&self, needs: &TableNeeds<'_>, play: &TablePlay) -> bool {
        let layout = &self.layout;
        let last = layout.columns.last().map_or(0, |last| *last.indices.end());
        let columns = layout.columns.iter();
        let mut whole = columns.filter(|column| column.kind == ColumnKind::Whole);
        let beside = layout.beside_width.zip(needs.beside);

        *needs.span.end() <= last
            && needs.signs_width() <= layout.rest
            && needs
                .framed()
                .iter()
                .all(|&index| layout.kind_at(index) != Some(ColumnKind::Fold))
            && whole.all(|column| {
                (needs.command_width)(*column.indices.end(), layout.form) <= column.width + 0.01
            })
            && beside.is_none_or(|(width, needed)| {
                needed.least <= width && needed.whole <= width.max(self.beside_whole)
            })
            && play.turning_point.iter().all(|&index| {
                layout.kind_at(index) == Some(ColumnKind::Whole) || !needs.span.contains(&index)
            })
    }

    fn next_layout(
        &self,
        needs: &TableNeeds<'_>,
        size: (f64, f64),
        play: &TablePlay,
    ) -> TableLayout {
        let steady = TableNeeds {
            named: &play.turning_point,
            widest_form: self.layout.form,
            ..needs.clone()
        };
        TableLayout::of(&steady, size)
    }
}
