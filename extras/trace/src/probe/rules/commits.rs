//! The rules for counting, committing and applying entries (§5.3, §5.4.2).

use flotilla_raft::{NodeId, Term};

use super::RuleChecker;
use crate::probe::cluster::{Cluster, StateChange};
use crate::probe::line::LineContent;
use crate::probe::printable;
use crate::probe::texts::BrokenRule::{self, *};

impl RuleChecker {
    fn acknowledged(&self, leader: NodeId, term: Term, follower: NodeId) -> u64 {
        let mandate = self.mandates.get(&(leader, term));
        mandate
            .and_then(|mandate| mandate.acknowledged.get(&follower))
            .copied()
            .unwrap_or(0)
    }

    pub(super) fn leader_commits(
        &self,
        cluster: &Cluster<'_>,
        id: NodeId,
        term: Term,
        index: u64,
    ) -> Option<BrokenRule> {
        if index <= self.highest_commit || !cluster.reading.trust.successes {
            return None;
        }

        let has_it = |other: &NodeId| *other == id || self.acknowledged(id, term, *other) >= index;
        let copies = cluster.ids().filter(has_it).count();
        let printed_index = cluster.reading.numbering.own(index);
        if !cluster.is_majority(copies) {
            return Some(CommittedWithoutMajority(
                id,
                printed_index,
                copies,
                cluster.servers.len(),
            ));
        }

        let state = &cluster.server(id).state;
        let of_entry = state.log.at(index)?;
        if of_entry >= term || state.term != term {
            return None;
        }

        // An entry that every server has can never be overwritten (§5.4.2).
        let is_everywhere = cluster
            .servers
            .iter()
            .all(|server| server.state.log.covers(index, of_entry));
        (!is_everywhere).then_some(CommittedPriorTerm(id, term, printed_index, of_entry))
    }

    pub(super) fn match_index(
        &self,
        cluster: &Cluster<'_>,
        step: &StateChange<'_, '_>,
    ) -> Option<BrokenRule> {
        let StateChange { id, old, new, .. } = *step;
        let reading = cluster.reading;
        if !(reading.trust.matched && old.leads() && new.leads()) {
            return None;
        }
        let matched = &cluster.server(id).fields.matched;
        let mut values = cluster.ids().zip(step.old_matched.iter().zip(matched));
        values.find_map(|(follower, (before, &value))| {
            let acknowledged = self.acknowledged(id, new.term, follower);
            let index = reading.numbering.index(value);
            let is_wrong =
                follower != id && value > *before && index > acknowledged.max(self.highest_commit);
            // A rejection may tell the leader where the logs agree.
            let log = &cluster.server(follower).state.log;
            let has_it = new
                .log
                .at(index)
                .is_some_and(|term| log.covers(index, term));
            (is_wrong && reading.trust.successes && !has_it)
                .then_some(Unacknowledged(id, follower, value))
        })
    }

    pub(super) fn commit(
        &mut self,
        cluster: &Cluster<'_>,
        step: &StateChange<'_, '_>,
    ) -> Option<BrokenRule> {
        let StateChange { id, old, new, .. } = *step;
        if new.commit <= old.commit {
            return None;
        }

        let risen = old.commit.max(new.log.base) + 1..=new.commit.min(new.log.last());
        let rule = if new.leads() && old.leads() {
            self.leader_commits(cluster, id, new.term, new.commit)
        } else if let Some(rpc) = step.handles
            && let LineContent::Append {
                commit: Some(commit),
                ..
            } = cluster.rpcs[&rpc].request.body
            && new.commit > self.highest_commit
        {
            let index = cluster.reading.numbering.own(new.commit);
            Some(CommittedAhead(id, index, commit))
        } else {
            risen.clone().find_map(|index| {
                let stored = new.log.at(index)?;
                let committed = *self.committed.get(&index).filter(|term| **term != stored)?;
                let index = cluster.reading.numbering.own(index);
                Some(CommittedOther(id, index, stored, committed))
            })
        };

        self.highest_commit = self.highest_commit.max(new.commit);
        for index in risen {
            self.committed.entry(index).or_insert(new.log.at(index)?);
        }
        rule
    }

    pub(in crate::probe) fn restore(&mut self, id: NodeId, index: i64) {
        self.servers[id.index()].restored = Some(index);
    }

    /// The indices are those of the tester, which does not see a program's no-op entries.
    pub(in crate::probe) fn apply(
        &mut self,
        cluster: &Cluster<'_>,
        id: NodeId,
        index: i64,
        command: &str,
    ) {
        if index <= 0 {
            return;
        }

        let server = &mut self.servers[id.index()];
        // Until 2022, the tester may refuse a snapshot.
        let restored = server
            .restored
            .take()
            .filter(|snapshot| index == snapshot + 1 || server.applied.is_none());
        let applied = server.applied.replace(index);
        let command = printable(command);
        let (other, first) = self.commands.entry(index).or_insert((id, command.clone()));

        let rule = match (applied, restored) {
            (Some(applied), Some(snapshot)) if snapshot < applied => {
                RestoredOlder(id, snapshot, applied)
            }
            (Some(last), None) | (_, Some(last)) if index != last + 1 => {
                AppliedOutOfOrder(id, index, last)
            }
            (None, None) if index == 1 && server.has_started_with_snapshot => {
                AppliedBeforeSnapshot(id)
            }
            _ if *first != command => AppliedOther(id, index, command, *other, first.clone()),
            _ => return,
        };
        self.report(cluster, rule, None, None);
    }
}
