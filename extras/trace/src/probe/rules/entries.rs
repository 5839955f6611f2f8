//! The rules for storing and removing entries (§5.3, Figure 13).

use flotilla_raft::Term;

use super::RuleChecker;
use crate::probe::cluster::{Cluster, StateChange};
use crate::probe::line::{self, LineContent};
use crate::probe::state::RecordedState;
use crate::probe::texts::BrokenRule::{self, *};

impl RuleChecker {
    pub(super) fn accepts(&self, cluster: &Cluster<'_>, number: i64) -> Option<BrokenRule> {
        let rpc = &cluster.rpcs[&number];
        let request = rpc.request;
        let LineContent::Append {
            previous: (sent_previous, term),
            entries,
            ..
        } = &request.body
        else {
            return None;
        };
        let id = request.to;
        let numbering = cluster.reading.numbering;
        let states = &cluster.handlers[&number].states;

        let previous = numbering
            .is_index(*sent_previous)
            .then(|| numbering.index(*sent_previous))?;
        if *term > Term(0) && !states.iter().any(|state| state.log.covers(previous, *term)) {
            return Some(match states[0].log.at(previous) {
                Some(other) => AcceptedAfterOther(id, *sent_previous, *term, other),
                None => AcceptedAfterGap(id, *sent_previous, numbering.own(states[0].log.last())),
            });
        }

        // No leader has the term 0, so such an entry is a placeholder.
        let last_term = entries.last_term().filter(|term| *term > Term(0))?;
        let last = previous + entries.len() as u64;
        let leader = &cluster.server(rpc.from).state;
        // After a snapshot, the messages confirm the index of only the last entry.
        let is_exact = leader.log.base == 0 && states.iter().all(|state| state.log.base == 0);

        let first = previous + 1;
        let has_placeholder = |state: &RecordedState| state.log.at(first) == Some(Term(0));
        // A request may begin with the leader's placeholder. That does no harm if the follower leaves it out.
        if entries.values().next().map(line::term) == Some(Term(0))
            && leader.log.at(first) > Some(Term(0))
        {
            let is_stored = is_exact && states.iter().any(has_placeholder);
            return is_stored.then(|| SentUnlogged(rpc.from, numbering.own(first), Term(0)));
        }

        for (index, term) in (first..).zip(entries.values().map(line::term)) {
            if term == Term(0) || !is_exact && index != last {
                continue;
            }

            let is_stored = states.iter().any(|state| state.log.covers(index, term));
            // Within its term, a leader keeps each entry that it has sent.
            let is_unlogged = leader.term == request.term && !leader.log.covers(index, term);
            if is_unlogged && (!is_stored || is_exact && leader.log.at(index).is_some()) {
                return Some(SentUnlogged(rpc.from, numbering.own(index), term));
            }
            if !is_stored {
                // A flag of the program's own may tell the leader that the entries are not stored.
                let is_qualified = rpc.hints.contains(" true");
                return (!is_qualified).then(|| Unstored(id, numbering.own(index), term));
            }
        }

        let disk = self.servers[id.index()].disk;
        let is_unsaved = disk.last < last || disk.last_term < last_term && disk.last_term > Term(0);
        let is_kept = cluster.server(id).state.log.at(last) == Some(last_term);
        (cluster.reading.persists && is_unsaved && is_kept)
            .then(|| UnsavedEntries(id, numbering.own(last)))
    }

    pub(super) fn removal(
        &self,
        cluster: &Cluster<'_>,
        step: &StateChange<'_, '_>,
    ) -> Option<BrokenRule> {
        let StateChange { id, old, new, .. } = *step;
        let own = |index| cluster.reading.numbering.own(index);
        if std::rc::Rc::ptr_eq(&old.log, &new.log) {
            return None;
        }
        if new.log.base < old.log.base {
            return Some(OlderSnapshot(id, own(new.log.base), own(old.log.base)));
        }

        let first = (new.log.base + 1..=old.log.last())
            .find(|&index| new.log.at(index) != old.log.at(index))?;
        let removed = old.log.at(first)?;
        let leader = cluster
            .servers
            .iter()
            .map(|server| &server.state)
            .find(|state| state.leads() && state.term == new.term);
        let is_needed = removed == new.term
            || self.committed.get(&first) == Some(&removed)
            || leader.is_some_and(|leader| leader.log.at(first) == Some(removed));

        let rule = match new.log.at(first) {
            _ if new.leads() && old.leads() && new.log.base == old.log.base => {
                LeaderRemoved(id, own(first))
            }
            // After a real conflict, the mistake is that of the election or the commit.
            Some(_) => return None,
            None if !is_needed => return None,
            None if new.log.base > old.log.base || is_snapshot(cluster, step) => {
                DiscardedAfterSnapshot(id, own(new.log.base), own(first), own(old.log.last()))
            }
            None if is_conflict(cluster, step, first) || is_unknown(cluster, step) => return None,
            None => Truncated(id, own(first), own(old.log.last())),
        };
        Some(rule)
    }
}

/// A request lets the log grow only up to its last entry.
pub(super) fn surplus(cluster: &Cluster<'_>, step: &StateChange<'_, '_>) -> Option<BrokenRule> {
    let StateChange { id, old, new, .. } = *step;
    let (sent, _) = cluster.append_end(step.handles?)?;
    let numbering = cluster.reading.numbering;
    let is_longer = new.log.last() > sent.max(old.log.last()) && new.log.base == old.log.base;
    is_longer.then(|| StoredSurplus(id, numbering.own(sent), numbering.own(new.log.last())))
}

fn is_snapshot(cluster: &Cluster<'_>, step: &StateChange<'_, '_>) -> bool {
    step.handles
        .is_some_and(|rpc| matches!(cluster.rpcs[&rpc].request.body, LineContent::Snapshot(..)))
}

/// A request that Flotilla does not understand may be a snapshot.
fn is_unknown(cluster: &Cluster<'_>, step: &StateChange<'_, '_>) -> bool {
    step.handles
        .is_some_and(|rpc| matches!(cluster.rpcs[&rpc].request.body, LineContent::Other))
}

/// `true` if the request shows that the entry at `first` differs from the leader's.
fn is_conflict(cluster: &Cluster<'_>, step: &StateChange<'_, '_>, first: u64) -> bool {
    let Some(LineContent::Append { previous, .. }) =
        step.handles.map(|rpc| &cluster.rpcs[&rpc].request.body)
    else {
        return false;
    };
    cluster.reading.numbering.index(previous.0) == first
        && step.old.log.at(first) != Some(previous.1)
}
