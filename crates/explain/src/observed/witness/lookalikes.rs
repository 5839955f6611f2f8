//! Tells a committed entry from its lookalike: another entry with the same index and term.
//!
//! By Log Matching there are no lookalikes. That rests on Election Safety, which a wiped disk or a changed rule can violate.

use flotilla_raft::{Entry, LogIndex, Payload, Term};
use flotilla_simulator::recent_vec::RecentVec;
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_simulator::sim::{Server, World, are_lookalikes};
use rpds::RedBlackTreeMapSync;

use super::OperationEntry;

/// The least number of committed entries that are remembered while Log Matching holds.
const ENTRIES_KEPT: usize = 64;

/// It stays empty until a run can have lookalikes.
///
/// An entry is forgotten only while Log Matching holds, so it has no lookalike then. A later lookalike is among the `latecomers`.
#[derive(Clone, Debug, Default)]
pub(super) struct CommittedContents {
    pub is_needed: bool,
    /// The last committed index. `None` until a run can have lookalikes.
    last: Option<LogIndex>,
    /// The committed entries, in order of their indices.
    entries: RecentVec<(LogIndex, Entry<SharedCommand>)>,
    /// The entries that a leader appended at an index at which an entry of its term was already committed.
    latecomers: RedBlackTreeMapSync<LogIndex, Vec<Entry<SharedCommand>>>,
}

impl CommittedContents {
    /// Notes the entries up to `last`, whose terms `term_at` gives.
    pub(crate) fn extend(
        &mut self,
        world: &World,
        last: LogIndex,
        term_at: impl Fn(LogIndex) -> Option<Term>,
        do_logs_match: impl Fn() -> bool,
    ) {
        let recent = LogIndex(last.0.saturating_sub(ENTRIES_KEPT as u64));
        let noted = self.last.replace(last).unwrap_or(recent);

        for index in (noted.0 + 1..=last.0).map(LogIndex) {
            if let Some(entry) = committed_entry(world, index, term_at(index)) {
                self.entries.push((index, entry.clone()));
                if self.entries.is_due(ENTRIES_KEPT) && do_logs_match() {
                    self.entries.forget_before(usize::MAX);
                }
            }
        }
    }

    /// Looks at the entry that a leader has just appended. `committed` is the term of the committed entry at that index.
    pub(crate) fn appended(
        &mut self,
        leader: &Server,
        index: LogIndex,
        committed: Term,
        world: &World,
    ) {
        let entry = leader.log().get(index);
        let Some(entry) = entry.filter(|entry| entry.term == committed) else {
            return;
        };
        // Two leaders of one term may both append a no-op at the same index.
        let servers = world.servers().iter();
        let copies = servers.filter(|server| server.log().get(index) == Some(entry));

        if Some(index) <= self.last && copies.count() == 1 {
            let mut all = self.latecomers.get(&index).cloned().unwrap_or_default();
            all.push(entry.clone());
            self.latecomers.insert_mut(index, all);
        }
    }

    pub(crate) fn is_lookalike(&self, index: LogIndex, entry: &Entry<SharedCommand>) -> bool {
        match self.committed_at(index) {
            Some(committed) => are_lookalikes(entry, committed),
            None => self.latecomers_at(index).any(|late| late == entry),
        }
    }

    pub(crate) fn has_lookalike_of(&self, entry: OperationEntry) -> bool {
        match self.committed_at(entry.index) {
            Some(committed) => entry.is_lookalike_of(committed),
            None => self
                .latecomers_at(entry.index)
                .any(|late| late.term == entry.term && !entry.is_lookalike_of(late)),
        }
    }

    fn committed_at(&self, index: LogIndex) -> Option<&Entry<SharedCommand>> {
        let place = self.entries.partition_point(|(at, _)| *at < index);
        let (at, entry) = self.entries.get(place)?;
        (*at == index).then_some(entry)
    }

    fn latecomers_at(&self, index: LogIndex) -> impl Iterator<Item = &Entry<SharedCommand>> {
        self.latecomers.get(&index).into_iter().flatten()
    }
}

/// Of lookalikes, a leader has just declared its own committed, or else one has just reached a quorum.
fn committed_entry(
    world: &World,
    index: LogIndex,
    term: Option<Term>,
) -> Option<&Entry<SharedCommand>> {
    let servers = world.servers().iter();
    let copies = servers.filter_map(|server| Some((server, server.log().get(index)?)));
    let copies = copies.filter(|(_, entry)| Some(entry.term) == term);

    let best = copies.clone().max_by_key(|&(server, entry)| {
        let alike = copies.clone().filter(|&(_, other)| other == entry);
        (server.commit_index() >= index, alike.count())
    });
    best.map(|(_, entry)| entry)
}

impl OperationEntry {
    /// `true` if an entry at the same index has the same term, but is not this request.
    pub(crate) fn is_lookalike_of(&self, other: &Entry<SharedCommand>) -> bool {
        let session = match &other.payload {
            Payload::Command(command) => command.session,
            _ => None,
        };
        other.term == self.term && self.session.is_some() && session != self.session
    }
}
