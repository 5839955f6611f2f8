//! The rows that a repair adds to the table. Beside an answer, the AppendEntries stands above the follower's row, and
//! frames join the terms that the follower has compared. Otherwise only the deleted entries stand under that row.

use std::cmp::Ordering;

use flotilla_app::session::view::{
    ColumnKind, RowTerms, SMALL_LETTER, TableColumn, TableLayout, total_width,
};
use flotilla_decision::{LogRepair, RepairStep};
use flotilla_raft::{Entry, LogIndex, Term};
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_text::i18n::{Lang, catalogue, list, width_in_letters};
use yew::prelude::*;

use super::content::CommandRoom;
use super::entry::{described_entry, fold_mark, payload_text};
use super::texts::{EntryState, LogsTexts};

/// The height of the line that names the message, and of the one with the signs. `logs/repair.css` has the same.
const CAPTION: f64 = 18.0;
const SIGNS: f64 = 15.0;
/// The height of a row of deleted entries, unless entries have several lines.
const DELETED: f64 = 18.0;
/// The width of the heading of the message's row.
const NAME: f64 = 50.0;
const PREV_LOG_TERM: &str = "prevLogTerm";

catalogue! {
    RepairTexts {
        caption(leader: &str, follower: &str, index: LogIndex, term: Term): "AppendEntries {leader} → {follower}: prevLogIndex {index}, prevLogTerm {term}";
        /// After an arrow from this index back to the new one.
        moved_back(index: LogIndex): "prevLogIndex was {index}";
        /// The heading of the row with the entries of an AppendEntries. At most 8 letters with the name.
        message(leader: &str): "{leader} sent" as "row";
        /// The heading of the row with the follower's log before a deletion. At most 8 letters with the name.
        before(follower: &str): "{follower} had" as "row";
        /// Also the heading of a row with deleted entries. At most 8 letters.
        deleted: "deleted" as "entries";
        /// The next three follow the sign "=" or "≠".
        equal_terms: "equal terms";
        other_terms: "different terms";
        no_entry: "no entry here";
    }
}

pub(crate) struct TableRepair {
    pub repair: LogRepair,
    /// The key of the follower's row.
    pub follower: usize,
    /// The names of the leader and of the follower.
    pub names: [String; 2],
}

impl TableRepair {
    /// The number of whole rows that it inserts, and the height of its other lines.
    pub(super) const fn size(&self) -> (usize, f64) {
        let rows = match self.repair.step {
            RepairStep::Deletion { .. } => 2,
            RepairStep::Match | RepairStep::Rejection | RepairStep::NextTry { .. } => 1,
        };
        (rows, CAPTION + SIGNS)
    }
}

pub(super) struct RepairRows<'a> {
    pub table: &'a TableRepair,
    /// The follower's log at present.
    pub terms: &'a RowTerms,
    pub measures: &'a TableLayout,
    /// The number of columns after the logs.
    pub notes: usize,
    pub lang: Lang,
}

impl RepairRows<'_> {
    pub fn all(&self) -> Vec<Html> {
        let mut rows = vec![self.caption(), self.message(), self.signs()];
        rows.extend(self.former_log());
        rows
    }

    const fn repair(&self) -> &LogRepair {
        &self.table.repair
    }

    fn columns(&self) -> &[TableColumn] {
        &self.measures.columns
    }

    /// The column with this index. `None` for index 0, and within the follower's snapshot.
    fn position(&self, index: LogIndex) -> Option<usize> {
        let mut columns = self.columns().iter();
        let position = columns.position(|column| column.indices.contains(&index.0));
        position.filter(|_| index > self.terms.snapshot().0)
    }

    /// One cell for the columns from `first` on, and for all after the logs. It has the words if they fit.
    fn rest(&self, first: usize, words: Option<&str>) -> Html {
        let span = self.columns().len() - first + 1 + self.notes;
        let beside = self.measures.beside_width.unwrap_or(0.0);
        let width = total_width(&self.columns()[first..]) + self.measures.rest + beside;
        let words = words.filter(|words| SMALL_LETTER * width_in_letters(words) as f64 <= width);
        html! { <td key={format!("{span} rest")} class="repair-rest" colspan={span.to_string()}>{ words }</td> }
    }

    fn caption(&self) -> Html {
        let repair = self.repair();
        let [leader, follower] = &self.table.names;
        let texts = RepairTexts::new(self.lang);
        let words = texts.caption(
            leader,
            follower,
            repair.prev_log_index,
            repair.prev_log_term,
        );

        // The names and the remarks have a column each.
        let span = self.columns().len() + self.notes + 2;
        html! {
            <tr key="repair caption" class="repair repair-caption">
                <td key={span} colspan={span.to_string()}>{ words }</td>
            </tr>
        }
    }

    fn message(&self) -> Html {
        let repair = self.repair();
        let previous = self.position(repair.prev_log_index);
        let first = previous.unwrap_or(0);
        // The name may reach into the free part of the first column.
        let room = total_width(&self.columns()[..first]) + self.measures.name_width - NAME;
        let has_name = room >= SMALL_LETTER * PREV_LOG_TERM.len() as f64;

        let terms = repair.entries.iter().map(|entry| entry.term).collect();
        let terms = RowTerms::Typed(repair.prev_log_index.0 + 1, terms);
        let cell = |(position, column): (usize, &TableColumn)| {
            if Some(position) == previous && !column.is_fold() {
                // No entry travels here, so the number has no chip.
                return html! { <td class="repair-previous" title={PREV_LOG_TERM}>{ repair.prev_log_term.0 }</td> };
            }
            self.cells().cell(
                column,
                &terms,
                |index| repair.entry(index),
                LogIndex::ZERO,
                false,
            )
        };

        html! {
            <tr key="repair message" class="repair">
                <th scope="row" class="log-name">{ RepairTexts::new(self.lang).message(&self.table.names[0]) }</th>
                if first > 0 {
                    <td key={first} class="repair-field" colspan={first.to_string()}>if has_name { { PREV_LOG_TERM } }</td>
                }
                <>{ for self.columns().iter().enumerate().skip(first).map(cell) }</>
                { self.rest(self.columns().len(), None) }
            </tr>
        }
    }

    fn signs(&self) -> Html {
        let (cells, words) = match self.repair().step {
            RepairStep::NextTry { rejected } => {
                let words = RepairTexts::new(self.lang).moved_back(rejected);
                (self.arrow(rejected), Some(words))
            }
            RepairStep::Match | RepairStep::Rejection | RepairStep::Deletion { .. } => {
                self.comparisons()
            }
        };
        html! {
            <tr key="repair signs" class="repair repair-signs">
                <td />
                <>{ for cells.iter().cloned() }</>
                { self.rest(cells.len(), words.as_deref()) }
            </tr>
        }
    }

    /// The cells up to the last comparison, and the meaning of its sign.
    fn comparisons(&self) -> (Vec<Html>, Option<String>) {
        let texts = RepairTexts::new(self.lang);
        let is_rejection = self.repair().step == RepairStep::Rejection;
        let mut cells = Vec::new();
        let mut words = None;

        for (index, is_equal) in self.repair().comparisons() {
            let Some(position) = self.position(index) else {
                continue;
            };
            let (sign, class, meaning) = if is_equal {
                ("=", None, texts.equal_terms())
            } else if is_rejection && self.terms.at(index.0).is_none() {
                ("≠", Some("differs"), texts.no_entry())
            } else {
                ("≠", Some("differs"), texts.other_terms())
            };
            cells.resize(position, html! { <td /> });
            cells.push(html! { <td class={classes!("repair-sign", class)} title={meaning}><i /><span>{ sign }</span></td> });
            words = Some(meaning.to_owned());
        }
        (cells, words)
    }

    /// Leads from the rejected prevLogIndex back to the new one.
    fn arrow(&self, rejected: LogIndex) -> Vec<Html> {
        let Some(from) = self.position(rejected) else {
            return Vec::new();
        };
        let to = self.position(self.repair().prev_log_index);

        let cell = |position: usize| {
            let class = match (Some(position).cmp(&to), position == from) {
                (Ordering::Less, _) | (Ordering::Equal, true) => None,
                (Ordering::Equal, false) => Some("repair-arrow is-head"),
                (Ordering::Greater, true) => Some("repair-arrow is-tail"),
                (Ordering::Greater, false) => Some("repair-arrow"),
            };
            html! { <td {class} /> }
        };
        (0..=from).map(cell).collect()
    }

    /// The follower's log as the message found it.
    fn former_log(&self) -> Option<Html> {
        let RepairStep::Deletion {
            former,
            former_commit,
            first,
        } = &self.repair().step
        else {
            return None;
        };
        let texts = RepairTexts::new(self.lang);
        let terms = RowTerms::UpTo(former.clone(), former.last_index());
        let columns = self.columns().iter();
        let columns = columns.take_while(|column| *column.indices.start() <= former.last_index().0);

        let cells = Vec::from_iter(columns.map(|column| {
            let is_deleted = *column.indices.end() >= first.0;
            self.cells().cell(
                column,
                &terms,
                |index| former.get(index),
                *former_commit,
                is_deleted,
            )
        }));
        Some(html! {
            <tr key="repair former" class="repair repair-former">
                <th scope="row" class="log-name">{ texts.before(&self.table.names[1]) }</th>
                <>{ for cells.iter().cloned() }</>
                { self.rest(cells.len(), None) }
            </tr>
        })
    }

    const fn cells(&self) -> RepairCells<'_> {
        RepairCells {
            measures: self.measures,
            lang: self.lang,
        }
    }
}

/// Draws entries that are in no log at present.
pub(super) struct RepairCells<'a> {
    pub measures: &'a TableLayout,
    pub lang: Lang,
}

impl RepairCells<'_> {
    /// The number of whole rows that so many rows of deleted entries take, or else their height.
    pub fn size_of_deleted(&self, count: usize) -> (usize, f64) {
        if self.measures.form.is_stacked() {
            (count, 0.0)
        } else {
            (0, DELETED * count as f64)
        }
    }

    /// The entries that a follower has deleted, struck out. A frame may pass through their row.
    pub fn deleted_row(
        &self,
        repair: &LogRepair,
        name: &str,
        is_framed: impl Fn(&TableColumn) -> bool,
        notes: usize,
    ) -> Option<Html> {
        let RepairStep::Deletion { former, first, .. } = &repair.step else {
            return None;
        };
        let terms = former.iter_from(*first).map(|(_, entry)| entry.term);
        let terms = RowTerms::Typed(first.0, terms.collect());
        let entry_at = |index| former.get(index).filter(|_| index >= *first);

        let cell = |column: &TableColumn| {
            if is_framed(column) && terms.within(&column.indices).is_none() {
                return html! { <td><i class="verdict-frame joins-above joins-below" /></td> };
            }
            self.cell(column, &terms, entry_at, LogIndex::ZERO, true)
        };
        let span = notes + 1;
        Some(html! {
            <tr key={format!("deleted {}", repair.follower)} class="deleted-row">
                <th scope="row" class="log-name">
                    <span class="visually-hidden">{ name }{ " " }</span>{ RepairTexts::new(self.lang).deleted() }
                </th>
                <>{ for self.measures.columns.iter().map(cell) }</>
                <td key={format!("{span} rest")} colspan={span.to_string()} />
            </tr>
        })
    }

    fn cell<'a>(
        &self,
        column: &TableColumn,
        terms: &RowTerms,
        entry_at: impl Fn(LogIndex) -> Option<&'a Entry<SharedCommand>>,
        commit: LogIndex,
        is_deleted: bool,
    ) -> Html {
        let index = LogIndex(*column.indices.start());
        let content = if column.is_fold() {
            terms.within(&column.indices).map(|(indices, _)| {
                let slivers = terms.slivers(&indices).into_iter();
                fold_mark(slivers.map(|(index, term)| (term, index <= commit.0)))
            })
        } else {
            entry_at(index).map(|entry| self.entry(index, entry, column, commit, is_deleted))
        };
        html! { <td class={classes!(is_deleted.then_some("is-deleted"))}>{ content }</td> }
    }

    fn entry(
        &self,
        index: LogIndex,
        entry: &Entry<SharedCommand>,
        column: &TableColumn,
        commit: LogIndex,
        is_deleted: bool,
    ) -> Html {
        let room = CommandRoom {
            form: self.measures.form,
            width: column.width,
            is_tight: column.kind == ColumnKind::Tight,
        };
        let command = payload_text(entry, self.lang);
        let name = LogsTexts::new(self.lang).entry_of(index.0, entry.term.0, &command);
        let deleted = is_deleted.then(|| RepairTexts::new(self.lang).deleted());
        let description = list([&*name].into_iter().chain(deleted), self.lang);
        let state = EntryState {
            committed: index <= commit,
            ..EntryState::STORED
        };
        described_entry(index, entry, state, room, description)
    }
}
