//! Tells that a restarted server has its store again.

use flotilla_raft::{LogIndex, NodeId, Payload, Rule};
use flotilla_simulator::sim::Server;
use flotilla_simulator::sim::kv::Operation;

use super::requests::NAMED_MAX;
use super::selection::is_taught;
use super::short_form;
use crate::facts::{EntryStanding, has_fates, recent_indices, recent_operations};
use crate::observed::{ObservedRun, rules_of};
use crate::wording::{InWords, Line, Recovery, StoreSource};

/// The restarted servers whose stores are not current yet, each with the last index of the snapshot on its disk.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(super) struct Recoveries(Vec<(NodeId, LogIndex)>);

impl Recoveries {
    pub(super) fn begin(&mut self, id: NodeId, run: ObservedRun<'_>) {
        let server = run.world.server(id).filter(|server| had_store(server, run));
        self.0
            .extend(server.map(|server| (id, server.snapshot_index())));
    }

    pub(super) fn of_event(&mut self, run: ObservedRun<'_>) -> Option<Line> {
        let world = run.world;
        let mut told = None;
        self.0.retain(|&(id, snapshot)| {
            // The leader's snapshot has a sentence of its own.
            let is_replaced =
                rules_of(id, world).any(|rule| matches!(rule, Rule::InstallSnapshot { .. }));
            let Some(server) = world
                .server(id)
                .filter(|server| server.is_up() && !is_replaced)
            else {
                return false;
            };

            let is_current = Some(server.last_applied()) >= run.witness.last_committed();
            if is_current {
                told = recovery(server, snapshot, run);
            }
            !is_current
        });
        told.map(|recovery| Line::Rebuilds(InWords(recovery)))
    }
}

/// `true` if a server that has just restarted had stored a value before. Otherwise, its store comes from the leader.
fn had_store(server: &Server, run: ObservedRun<'_>) -> bool {
    let mut applied = recent_indices(last_applied_before_crash(server, run));
    server.store().keys() > 0 || applied.any(|index| has_put_at(server, index))
}

/// A deletion and a failed compare-and-set leave an empty store empty.
fn has_put_at(server: &Server, index: LogIndex) -> bool {
    let payload = server.log().get(index).map(|entry| &entry.payload);
    matches!(payload, Some(Payload::Command(command)) if matches!(command.operation, Operation::Put { .. }))
}

fn last_applied_before_crash(server: &Server, run: ObservedRun<'_>) -> LogIndex {
    let forgotten = run.chronicle.backlogs.of(server.id()).forgotten;
    forgotten.map_or(LogIndex::ZERO, |forgotten| forgotten.index)
}

fn recovery(server: &Server, snapshot: LogIndex, run: ObservedRun<'_>) -> Option<Recovery> {
    if server.store().keys() == 0 || !has_fates(run) || is_taught(run) {
        return None;
    }

    let source = if snapshot == LogIndex::ZERO {
        StoreSource::Log
    } else if snapshot == server.last_applied() {
        StoreSource::Snapshot
    } else {
        StoreSource::Both
    };
    Some(Recovery {
        servers: server.id().into(),
        source,
        values: values_back(server, run),
    })
}

/// The latest writes that the server had applied before its crash, and that no later one has overwritten.
fn values_back(server: &Server, run: ObservedRun<'_>) -> Vec<String> {
    let had = last_applied_before_crash(server, run);

    let mut values = Vec::new();
    for write in recent_operations(run.world) {
        let name = short_form(&write.operation);
        if let Operation::Put { key, value } = &write.operation
            && server.store().get(key) == Some(value)
            && let EntryStanding::Committed(entry) = EntryStanding::of(write.number, run.witness)
            && entry.index <= had
            && values.len() < NAMED_MAX
            && !values.contains(&name)
        {
            values.insert(0, name);
        }
    }
    values
}
