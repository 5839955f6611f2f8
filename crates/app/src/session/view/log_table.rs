//! Chooses the columns of the table of logs. An index gets a column for its term first, and room for its command only
//! after that.

use std::ops::{Range, RangeInclusive};

use flotilla_explain::facts::first_where;
use flotilla_raft::{Log, LogIndex, Term};
use flotilla_simulator::sim::kv::SharedCommand;

/// A fold shows so many slivers at most.
pub const SLIVERS_MAX: usize = 5;
/// Rounding must not cost an entry or a command.
const TOLERANCE: f64 = 0.001;

/// The indices that get the room of the table first.
#[derive(PartialEq, Eq, Default, Debug)]
pub struct FeaturedEntries {
    /// The headline names these.
    pub named: Vec<u64>,
}

/// The terms in one row of the table.
#[derive(Clone)]
pub enum RowTerms {
    OfServer(Log<SharedCommand>),
    /// The entries of a log up to this index, without its snapshot.
    UpTo(Log<SharedCommand>, LogIndex),
    /// Has the index of the first term. The terms of a typed log may decrease.
    Typed(u64, Vec<Term>),
}

impl RowTerms {
    /// The indices at which the row has entries.
    pub fn indices(&self) -> Range<u64> {
        match self {
            Self::OfServer(log) => log.first_index().0..log.last_index().0 + 1,
            Self::UpTo(log, last) => {
                let end = last.min(&log.last_index()).0 + 1;
                log.first_index().0.min(end)..end
            }
            Self::Typed(first, terms) => *first..first + terms.len() as u64,
        }
    }

    /// The last index and term that a snapshot has replaced, or zeros.
    pub fn snapshot(&self) -> (LogIndex, Term) {
        match self {
            Self::OfServer(log) => log.base(),
            Self::UpTo(..) | Self::Typed(..) => Default::default(),
        }
    }

    pub fn at(&self, index: u64) -> Option<Term> {
        match self {
            Self::OfServer(log) => Some(log.get(LogIndex(index))?.term),
            Self::UpTo(log, last) => {
                Some(log.get(LogIndex(index)).filter(|_| index <= last.0)?.term)
            }
            Self::Typed(first, terms) => terms.get(index.checked_sub(*first)? as usize).copied(),
        }
    }

    /// The part of a column at which the row has entries, and their lowest and highest term.
    pub fn within(&self, column: &RangeInclusive<u64>) -> Option<(RangeInclusive<u64>, [Term; 2])> {
        let indices = self.indices();
        let first = indices.start.max(*column.start());
        let last = indices.end.checked_sub(1)?.min(*column.end());
        let terms = (first..=last).filter_map(|index| self.at(index));
        let terms = match self {
            Self::OfServer(_) | Self::UpTo(..) => [terms.clone().next()?, self.at(last)?],
            Self::Typed(..) => [terms.clone().min()?, terms.max()?],
        };
        Some((first..=last, terms))
    }

    /// The index and the term of each sliver of a fold. A short fold has one for each entry. In a longer one, the last
    /// entries of its newest terms share the slivers.
    pub fn slivers(&self, indices: &RangeInclusive<u64>) -> Vec<(u64, Term)> {
        let with_term = |index| Some((index, self.at(index)?));
        if indices.end() - indices.start() < SLIVERS_MAX as u64 {
            return indices.clone().filter_map(with_term).collect();
        }

        let previous = |&end: &u64| Some(self.term_start_before(end + 1)? - 1);
        let ends = std::iter::successors(Some(*indices.end()), previous);
        let ends = ends.take_while(|end| indices.contains(end));
        let ends = Vec::from_iter(ends.take(SLIVERS_MAX));
        (0..SLIVERS_MAX)
            .rev()
            .filter_map(|sliver| with_term(ends[sliver * ends.len() / SLIVERS_MAX]))
            .collect()
    }

    /// The first index at which both rows have entries with different terms. By Log Matching, all later ones differ too.
    pub(super) fn conflict(&self, other: &Self) -> Option<u64> {
        let indices = self.indices();
        let other_indices = other.indices();
        let both = indices.start.max(other_indices.start)..indices.end.min(other_indices.end);
        first_where(both, &|index| self.at(index) != other.at(index))
    }

    /// The first index of each term, from the newest term back.
    pub(super) fn term_starts(&self) -> impl Iterator<Item = u64> {
        let newest = self.term_start_before(self.indices().end);
        std::iter::successors(newest, |&start| self.term_start_before(start))
    }

    /// The first index with the same term as the entry before `end`.
    fn term_start_before(&self, end: u64) -> Option<u64> {
        let term = self.at(end.checked_sub(1)?)?;
        first_where(self.indices().start..end, &|index| {
            self.at(index) == Some(term)
        })
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ColumnKind {
    /// Slivers in the colours of the terms stand for several entries.
    Fold,
    /// An entry shows only its term.
    Tight,
    /// An entry shows its term and its command, if it has one.
    Whole,
}

#[derive(Clone, PartialEq, Debug)]
pub struct TableColumn {
    pub indices: RangeInclusive<u64>,
    pub width: f64,
    pub kind: ColumnKind,
}

impl TableColumn {
    pub fn is_fold(&self) -> bool {
        self.kind == ColumnKind::Fold
    }
}

pub(super) fn digits_width(number: u64) -> f64 {
    7.6 * f64::from(number.max(1).ilog10() + 1)
}

/// A fold has room for its heading, such as "4–52".
pub(super) fn fold_width(indices: &RangeInclusive<u64>) -> f64 {
    digits_width(*indices.start()) + digits_width(*indices.end()) + 13.6
}

/// Columns that cover a span of indices within a width. They begin as one fold, so whatever is asked for first gets the room.
pub(super) struct TableColumns<'a> {
    pub all: Vec<TableColumn>,
    /// The width that no column has taken.
    pub spare: f64,
    least_width: &'a dyn Fn(u64) -> f64,
    count_max: usize,
}

impl<'a> TableColumns<'a> {
    pub(crate) fn new(
        span: RangeInclusive<u64>,
        width: f64,
        least_width: &'a dyn Fn(u64) -> f64,
        count_max: usize,
    ) -> Self {
        let mut columns = Self {
            all: Vec::new(),
            spare: 0.0,
            least_width,
            count_max,
        };
        columns.all = columns.folded(span);
        columns.spare = (width - total_width(&columns.all)).max(0.0);
        columns
    }

    fn tight(&self, index: u64) -> TableColumn {
        TableColumn {
            indices: index..=index,
            width: (self.least_width)(index),
            kind: ColumnKind::Tight,
        }
    }

    /// One fold, unless the entries themselves are no wider. A single entry never folds.
    fn folded(&self, indices: RangeInclusive<u64>) -> Vec<TableColumn> {
        let width = fold_width(&indices);
        let first = Vec::from_iter(indices.clone().take(3).map(|index| self.tight(index)));
        if first.len() < 2 || first.len() == 2 && total_width(&first) <= width {
            return first;
        }
        vec![TableColumn {
            indices,
            width,
            kind: ColumnKind::Fold,
        }]
    }

    fn position(&self, index: u64, kind: ColumnKind) -> Option<usize> {
        self.all
            .iter()
            .position(|column| column.kind == kind && column.indices.contains(&index))
    }

    /// Gives `index` its own column. Returns `false` if there is no room for that.
    fn unfold(&mut self, index: u64) -> bool {
        let Some(position) = self.position(index, ColumnKind::Fold) else {
            return true;
        };
        let fold = &self.all[position];
        let mut parts = self.folded(*fold.indices.start()..=index - 1);
        parts.push(self.tight(index));
        parts.extend(self.folded(index + 1..=*fold.indices.end()));

        let growth = total_width(&parts) - fold.width;
        if self.all.len() + parts.len() - 1 > self.count_max || !self.take(growth) {
            return false;
        }
        self.all.splice(position..=position, parts);
        true
    }

    /// Passes over the indices that have no room.
    pub(crate) fn unfold_each(&mut self, indices: impl IntoIterator<Item = u64>) {
        for index in indices {
            self.unfold(index);
        }
    }

    /// Stops at the first index that has no room.
    pub(crate) fn unfold_until_full(&mut self, indices: impl Iterator<Item = u64>) {
        for index in indices {
            if !self.unfold(index) {
                return;
            }
        }
    }

    /// Gives a tight column the `width` of its command. Returns `false` if there is no room for that.
    pub(crate) fn widen(&mut self, index: u64, width: impl FnOnce() -> f64) -> bool {
        let Some(position) = self.position(index, ColumnKind::Tight) else {
            return true;
        };
        let growth = (width() - self.all[position].width).max(0.0);
        if !self.take(growth) {
            return false;
        }

        self.all[position].width += growth;
        self.all[position].kind = ColumnKind::Whole;
        true
    }

    /// The index and the width of each column that is no fold.
    pub(crate) fn entries(&self) -> impl Iterator<Item = (u64, f64)> {
        let entries = self.all.iter().filter(|column| !column.is_fold());
        entries.map(|column| (*column.indices.end(), column.width))
    }

    /// Takes all of this width from the spare one, or nothing.
    fn take(&mut self, width: f64) -> bool {
        let fits = width <= self.spare + TOLERANCE;
        if fits {
            self.spare = (self.spare - width).max(0.0);
        }
        fits
    }

    /// Returns as much of the `wished` width as leaves `kept` spare.
    pub(crate) fn take_spare(&mut self, wished: f64, kept: f64) -> f64 {
        let taken = wished.min(self.spare - kept).max(0.0);
        self.spare -= taken;
        taken
    }
}

pub fn total_width(columns: &[TableColumn]) -> f64 {
    columns.iter().map(|column| column.width).sum()
}
