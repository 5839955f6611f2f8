//! Bounds each search in the past, so that an event costs the same however long the run is.

use std::ops::Range;

use flotilla_raft::{Log, LogIndex, Payload, Term};
use flotilla_simulator::sim::kv::{Operation, SharedCommand};
use flotilla_simulator::sim::{OperationRecord, World};

/// A search among operations or entries reads at most this many.
pub(crate) const SEARCHED_MAX: usize = 64;

/// The newest comes first.
pub(crate) fn recent_operations(world: &World) -> impl Iterator<Item = &OperationRecord> {
    world.operations().iter().rev().take(SEARCHED_MAX)
}

/// `last` comes first.
pub(crate) fn recent_indices(last: LogIndex) -> impl Iterator<Item = LogIndex> {
    (1..=last.0).rev().take(SEARCHED_MAX).map(LogIndex)
}

/// The index and term of each entry near `around` whose command has the wanted name. A sentence that gives only that name
/// may mean any of them. A shorter log is searched at its end.
pub fn namesakes(
    log: &Log<SharedCommand>,
    around: LogIndex,
    has_name: impl Fn(&Operation) -> bool,
) -> impl Iterator<Item = (LogIndex, Term)> {
    let middle = around.min(log.last_index()).0;
    let reach = SEARCHED_MAX as u64;

    log.iter_from(LogIndex(middle.saturating_sub(reach)))
        .take_while(move |(index, _)| index.0 <= middle + reach)
        .filter(move |(_, entry)| {
            matches!(&entry.payload, Payload::Command(command) if has_name(&command.operation))
        })
        .map(|(index, entry)| (index, entry.term))
}

/// A binary search: `holds` must stay true once it is.
pub fn first_where(indices: Range<u64>, holds: &dyn Fn(u64) -> bool) -> Option<u64> {
    let mut left = indices.clone();
    while !left.is_empty() {
        let middle = left.start.midpoint(left.end);
        if holds(middle) {
            left.end = middle;
        } else {
            left.start = middle + 1;
        }
    }
    indices.contains(&left.start).then_some(left.start)
}
