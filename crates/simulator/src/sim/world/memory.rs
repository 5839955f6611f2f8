//! The memory that a world takes. All results count items of roughly 100 bytes.

use flotilla_raft::Node;

use super::World;
use crate::sim::server::Server;

impl World {
    /// Counts the events under way, the log entries, and the records of operations.
    pub fn weight(&self) -> usize {
        let logs = self.servers.all().iter().map(|server| server.log().len());
        self.pending_items() + logs.sum::<usize>() + self.operations().known()
    }

    /// Estimates the memory that neither a `later` world of the same run shares, nor an earlier
    /// one: events under way, and log entries that have been compacted in `later`.
    pub fn weight_before(&self, later: &Self) -> usize {
        let mut weight = self.pending_items();
        for (server, later_server) in self.servers.all().iter().zip(later.servers.all()) {
            let (base, _) = server.log().base();
            let (later_base, _) = later_server.log().base();
            let compacted = later_base.0.saturating_sub(base.0) as usize;
            weight += compacted.min(server.log().len());
        }
        weight
    }

    /// Forgets the records of finished operations, which the simulation does not need. Returns the
    /// position of the first remaining record.
    pub(crate) fn forget_operations(&mut self) -> usize {
        self.clients.forget_all(self.legs.operations());
        self.clients.records().indices().next().unwrap_or_default()
    }

    /// Takes back forgotten records from a `later` world of the same run.
    pub(crate) fn recall_operations(&mut self, later: &Self) {
        self.clients.recall(later.clients.records());
    }

    /// Counts the messages, their entries and the queued events: the part that a clone does not
    /// share.
    pub fn pending_items(&self) -> usize {
        let nodes = self.servers.all().iter().filter_map(Server::node);
        let held: usize = nodes.map(Node::held_messages).sum();
        self.network.weight() + self.queue.len() + held
    }
}
