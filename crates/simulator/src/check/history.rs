//! Remembers every entry that any log ever had at each index, and which of them was committed and applied.

use std::sync::Arc;

use flotilla_raft::{Entry, LogIndex, NodeId, Term};
use flotilla_text::util::invariant::invariant;

use super::detail::Detail;
use super::property::{Findings, Property};
use crate::recent_vec::RecentVec;
use crate::sim::kv::SharedCommand;
use crate::sim::{Server, World};

/// An entry of some log with the term of the entry before it. If there is only one such pair for each index and term,
/// then two logs that share an entry share all entries before it, by induction.
#[derive(Clone, PartialEq, Debug)]
struct StoredEntry {
    entry: Entry<SharedCommand>,
    previous: Term,
}

#[derive(Clone, Debug)]
struct IndexHistory {
    first: StoredEntry,
    /// Entries of other terms or, if log matching is violated, further ones of the same term.
    others: Option<Arc<Vec<StoredEntry>>>,
    committed: Option<Committed>,
    /// The position in `all` of the entry that was committed first.
    committed_position: u32,
    /// The position in `all` of the entry that was applied first.
    applied: Option<u32>,
}

impl IndexHistory {
    fn all(&self) -> impl Iterator<Item = &StoredEntry> {
        std::iter::once(&self.first).chain(self.others.iter().flat_map(|others| others.iter()))
    }

    /// Finds the entry of a log in `all`. If a snapshot has replaced the entry in that log, `shown` is `None`, and the
    /// first entry of the term counts.
    fn position(&self, shown: Option<&Entry<SharedCommand>>, term: Term) -> Option<usize> {
        // This is the usual case, and cheap.
        if self.others.is_none() {
            return (self.first.entry.term == term).then_some(0);
        }
        let exact = shown.and_then(|shown| self.all().position(|stored| stored.entry == *shown));
        exact.or_else(|| self.all().position(|stored| stored.entry.term == term))
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Committed {
    /// The term of the entry.
    pub(super) term: Term,
    /// The term in which the entry was first committed.
    pub(super) in_term: Term,
}

/// Number of indices that are remembered beyond the length of the longest log.
const KEPT: usize = 1 << 8;

/// Covers at least the indices that any log still has.
#[derive(Clone, Default, Debug)]
pub(super) struct LogHistory {
    indices: RecentVec<IndexHistory>,
    /// The highest index that was ever committed.
    committed: LogIndex,
}

impl LogHistory {
    fn at(&self, index: LogIndex) -> Option<&IndexHistory> {
        self.indices.get(place(index)?)
    }

    /// Copies a chunk that a checkpoint shares. A restarted node passes every index again, so look before you change.
    fn change(&mut self, index: LogIndex, change: impl FnOnce(&mut IndexHistory)) {
        if let Some(known) = place(index).and_then(|place| self.indices.get_mut(place)) {
            change(known);
        }
    }

    pub(super) const fn last_committed(&self) -> LogIndex {
        self.committed
    }

    pub(super) fn committed_at(&self, index: LogIndex) -> Option<Committed> {
        self.at(index)?.committed
    }

    pub(super) fn committed_entry(&self, index: LogIndex) -> Option<&Entry<SharedCommand>> {
        let history = self.at(index).filter(|known| known.committed.is_some())?;
        let stored = history.all().nth(history.committed_position as usize)?;
        Some(&stored.entry)
    }

    pub(super) fn entry(&self, index: LogIndex, term: Term) -> Option<&Entry<SharedCommand>> {
        let all = self.at(index)?.all();
        let mut entries = all.map(|stored| &stored.entry);
        entries.find(|entry| entry.term == term)
    }

    /// The highest remembered index that was first committed before `term`. The search relies on `in_term`, which never
    /// falls from one index to the next.
    pub(super) fn last_committed_before(&self, term: Term) -> LogIndex {
        let mut low = self.indices.begin() as u64;
        let mut high = self.committed.0;
        while low < high {
            let middle = low + (high - low).div_ceil(2);
            let in_term = self.committed_at(LogIndex(middle));
            if in_term.is_some_and(|committed| committed.in_term < term) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        LogIndex(low)
    }

    /// Forgets indices that no log has any more, once there are many of them.
    pub(super) fn forget_old(&mut self, world: &World) {
        if self.indices.is_due(KEPT) {
            let logs = world.servers().iter().map(|server| server.log().len());
            let longest = logs.max().unwrap_or_default();
            let needed = self.committed.0.saturating_sub(longest as u64);
            self.indices.forget_before(needed as usize);
        }
    }

    /// Checks an entry that a node has written to its log after one of the term `previous`. Returns `true` if it
    /// violates Log Matching.
    pub(super) fn stored(
        &mut self,
        index: LogIndex,
        entry: &Entry<SharedCommand>,
        previous: Term,
    ) -> bool {
        let Some(place) = place(index) else {
            return false;
        };
        if place < self.indices.begin() {
            return false;
        }

        let Some(history) = self.indices.get(place) else {
            let first = StoredEntry {
                entry: entry.clone(),
                previous,
            };
            invariant("logs grow by one", || self.indices.len() == place);
            self.indices.push(IndexHistory {
                first,
                others: None,
                committed: None,
                committed_position: 0,
                applied: None,
            });
            return false;
        };

        let is_same = |stored: &StoredEntry| stored.entry == *entry && stored.previous == previous;
        let of_its_term = history.all().find(|stored| stored.entry.term == entry.term);
        if of_its_term.is_some_and(is_same) {
            return false;
        }

        let is_violation = of_its_term.is_some();
        if !history.all().any(is_same) {
            self.also_stored(place, entry, previous);
        }
        is_violation
    }

    fn also_stored(&mut self, place: usize, entry: &Entry<SharedCommand>, previous: Term) {
        if let Some(history) = self.indices.get_mut(place) {
            let others = history.others.get_or_insert_default();
            Arc::make_mut(others).push(StoredEntry {
                entry: entry.clone(),
                previous,
            });
        }
    }

    /// Checks an entry that a server considers committed. Returns `true` for the first server that does.
    pub(super) fn commit(
        &mut self,
        server: &Server,
        index: LogIndex,
        committed: Committed,
        findings: &mut Findings,
    ) -> bool {
        let Some(history) = self.at(index) else {
            return false;
        };
        match history.committed {
            None => {
                let position = history.position(server.log().get(index), committed.term);
                self.change(index, |history| {
                    history.committed = Some(committed);
                    history.committed_position = position.unwrap_or(0) as u32;
                });
                self.committed = self.committed.max(index);
                true
            }
            Some(before) => {
                if before.term != committed.term {
                    findings.add(
                        Property::CommitStability,
                        Detail::CommittedAnother(server.id(), index, committed.term, before.term),
                    );
                }
                false
            }
        }
    }

    /// Checks an entry that a node applies. `shown` is the entry in the node's log, if the log still has it.
    pub(super) fn applied(
        &mut self,
        node: NodeId,
        index: LogIndex,
        term: Term,
        shown: Option<&Entry<SharedCommand>>,
        findings: &mut Findings,
    ) {
        let Some(history) = self.at(index) else {
            return;
        };
        let Some(position) = history.position(shown, term) else {
            return;
        };

        let Some(first) = history.applied else {
            self.change(index, |history| history.applied = Some(position as u32));
            return;
        };

        // Every node must apply the entry that the first one applied.
        let Some(before) = history.all().nth(first as usize) else {
            return;
        };
        if before.entry.term != term {
            findings.add(
                Property::StateMachineSafety,
                Detail::AppliedAnother(node, index, term, before.entry.term),
            );
        } else if history.others.is_some() && shown.is_some_and(|shown| *shown != before.entry) {
            findings.add(
                Property::StateMachineSafety,
                Detail::AppliedOtherCommand(node, index, term),
            );
        }
    }
}

fn place(index: LogIndex) -> Option<usize> {
    usize::try_from(index.0.checked_sub(1)?).ok()
}
