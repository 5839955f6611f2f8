//! Turns the fields of a student's Raft struct into the state of the paper.

use std::rc::Rc;

use flotilla_raft::{NodeId, ObservedRole, Term};

use super::line::{LogShape, MAX_ENTRIES, Update, term};

/// The fields as the program has them. `None` if it lacks the field.
#[derive(Clone, Default)]
pub(super) struct Fields<'t> {
    pub(super) term: Option<Term>,
    pub(super) vote: Option<i64>,
    pub(super) role: Option<&'t str>,
    pub(super) commit: Option<i64>,
    pub(super) shape: LogShape,
    pub(super) terms: Option<Vec<Term>>,
    pub(super) log_end: Option<i64>,
    pub(super) matched: Vec<i64>,
    pub(super) next: Vec<i64>,
    pub(super) applied: Option<i64>,
}

impl<'t> Fields<'t> {
    /// Returns `true` if the log may have changed.
    pub(super) fn update(&mut self, update: &Update<'t>) -> bool {
        self.term = update.term.map(term).or(self.term);
        self.vote = update.vote.or(self.vote);
        self.role = update.role.or(self.role);
        self.commit = update.commit.or(self.commit);
        self.log_end = update.log_end.or(self.log_end);
        self.shape.snapshot = update.snapshot.unwrap_or(self.shape.snapshot);
        self.shape.last_index = update.last_index.unwrap_or(self.shape.last_index);
        if let Some((keep, added)) = &update.log {
            let terms = self.terms.get_or_insert_default();
            terms.truncate(*keep);
            terms.extend(added.values().map(term));
            self.shape.length = terms.len() as i64;
        }
        if let Some(matched) = &update.matched {
            self.matched = matched.values().take(64).collect();
        }
        if let Some(next) = &update.next {
            self.next = next
                .values()
                .take(64)
                .map(|index| index.clamp(-MAX_ENTRIES, 8 * MAX_ENTRIES))
                .collect();
        }
        self.applied = update.applied.or(self.applied);
        update.log.is_some() || update.snapshot.or(update.last_index).is_some()
    }
}

/// A way to find the index of the first element of the slice of entries after a snapshot.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum SliceLayout {
    /// Each entry has its index as a field.
    Indexed,
    /// It is this much above the field for the snapshot's index.
    Offset(i64),
}

/// How the program counts its entries.
#[derive(Clone, Copy)]
pub(super) struct Numbering {
    /// 1 if its first entry has the index 0.
    pub(super) shift: i64,
    /// The log of a new server.
    pub(super) empty: LogShape,
    pub(super) layout: SliceLayout,
}

impl Numbering {
    /// Converts to the paper's index.
    pub(super) fn index(self, own: i64) -> u64 {
        (own + self.shift).max(0) as u64
    }

    /// `false` for a number below the index that stands before the first entry.
    pub(super) const fn is_index(self, own: i64) -> bool {
        own + self.shift >= 0
    }

    pub(super) const fn own(self, index: u64) -> i64 {
        index as i64 - self.shift
    }

    /// The index before the first real entry, and the number of placeholders before that entry.
    pub(super) fn start(self, shape: LogShape) -> (u64, usize) {
        let has_placeholder = self.empty.length > 0;
        let has_snapshot = shape.snapshot != self.empty.snapshot && shape.snapshot + self.shift > 0;
        let snapshot = if has_snapshot {
            shape.snapshot + self.shift
        } else {
            0
        };

        let (first, is_placeholder) = match self.layout {
            SliceLayout::Indexed if shape.length == 0 => (snapshot + 1, false),
            SliceLayout::Indexed => {
                let first = shape.last_index + self.shift - shape.length + 1;
                // The slice may keep entries that the snapshot covers, until a later lock trims it.
                if has_snapshot && first <= snapshot {
                    let covered = (snapshot - first + 1).min(shape.length).max(0);
                    return (snapshot as u64, covered as usize);
                }
                (first.max(0), first <= 0 || !has_snapshot && has_placeholder)
            }
            SliceLayout::Offset(_) if !has_snapshot => {
                (i64::from(!has_placeholder), has_placeholder)
            }
            // A field that starts at 1 has the first index, and not that of the snapshot.
            SliceLayout::Offset(offset) => {
                let is_placeholder = offset <= self.shift && self.empty.snapshot != 1;
                (shape.snapshot + offset, is_placeholder)
            }
        };

        let skipped = usize::from(is_placeholder && shape.length > 0);
        ((first - i64::from(!is_placeholder)).max(0) as u64, skipped)
    }

    pub(super) fn last(self, shape: LogShape) -> u64 {
        let (base, skipped) = self.start(shape);
        base + shape.length.max(0) as u64 - skipped as u64
    }

    pub(super) fn log(self, fields: &Fields<'_>) -> RecordedLog {
        let (base, skipped) = self.start(fields.shape);
        let terms = fields.terms.as_deref().unwrap_or_default();
        let terms = terms[skipped..].to_vec();
        RecordedLog {
            base,
            base_term: None,
            terms,
        }
    }
}

#[derive(Default)]
pub(super) struct RecordedLog {
    /// The last index in the snapshot.
    pub(super) base: u64,
    /// The term of that entry, if a server has had it in its log.
    pub(super) base_term: Option<Term>,
    pub(super) terms: Vec<Term>,
}

impl RecordedLog {
    pub(super) const fn last(&self) -> u64 {
        self.base + self.terms.len() as u64
    }

    /// The term and the index of the last entry. `None` if that term is unknown.
    pub(super) fn end(&self) -> Option<(Term, u64)> {
        let term = self
            .terms
            .last()
            .copied()
            .or(self.base_term)
            .or((self.base == 0).then_some(Term(0)))?;
        Some((term, self.last()))
    }

    /// `None` also for an entry in the snapshot.
    pub(super) fn at(&self, index: u64) -> Option<Term> {
        let place = index.checked_sub(self.base + 1)?;
        self.terms.get(place as usize).copied()
    }

    /// `true` if the log has this entry, or a snapshot that covers its index.
    pub(super) fn covers(&self, index: u64, term: Term) -> bool {
        index <= self.base || self.at(index) == Some(term)
    }
}

/// A field that cannot be trusted has its default. A clone is cheap.
#[derive(Clone, Default)]
pub(super) struct RecordedState {
    pub(super) term: Term,
    pub(super) vote: Option<NodeId>,
    pub(super) role: ObservedRole,
    pub(super) commit: u64,
    pub(super) log: Rc<RecordedLog>,
}

impl RecordedState {
    /// A step that leaves the log alone shares it with the state before.
    pub(super) fn is_same(&self, before: &Self) -> bool {
        let fields = |state: &Self| (state.term, state.vote, state.role, state.commit);
        fields(self) == fields(before) && Rc::ptr_eq(&self.log, &before.log)
    }

    pub(super) fn leads(&self) -> bool {
        self.role == ObservedRole::Leader
    }
}
