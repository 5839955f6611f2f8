//! Sets servers to their recorded state while they run, and when they stop or start.

use flotilla_raft::{LogIndex, NodeId, ObservedNode, ObservedRole, Persistent};

use super::Replayer;
use crate::sim::event::Happening;
use crate::sim::queue::Queue;
use crate::sim::recording::NodeState;
use crate::sim::server::Power;

impl Replayer<'_> {
    /// No timer may fire: the recording determines all events.
    pub(super) fn stop_timers(&mut self, id: NodeId) {
        self.world.servers[id].election_timer.disarm();
        self.world.servers[id].heartbeat_timer.disarm();
        self.world.queue = Queue::default();
    }

    /// Sets a running node to its recorded state. Returns the first and last changed index of its
    /// log, and the number of removed entries.
    pub(super) fn set(
        &mut self,
        id: NodeId,
        state: &NodeState,
    ) -> Option<(LogIndex, LogIndex, u64)> {
        let term = state.hard_state.current_term;
        let known_leader = self.node(id).leader;
        let leader = match state.role {
            ObservedRole::Leader => Some(id),
            _ => known_leader
                .filter(|&(of, _)| of == term)
                .map(|(_, leader)| leader),
        };

        self.node(id).configuration = state.configuration;
        self.node(id).snapshot = state.snapshot;
        let Power::Up(node) = &mut self.world.servers[id].power else {
            return None;
        };
        node.observe(&ObservedNode {
            hard_state: state.hard_state,
            role: state.role,
            leader,
            commit_index: state.commit,
            last_applied: state.applied,
            configuration: state.configuration,
        });

        let change = state.log.as_ref()?;
        let entries = self.replay.recording.entries(change);
        let deleted_term = node.log().term_at(change.first);
        let removed = node.observe_log(change.first, entries) as u64;
        let last = node.log().last_index();
        self.world.servers[id].deleted_term = deleted_term;

        // The new entries have not been reported as committed or applied yet.
        let node = self.node(id);
        node.reported_commit = node.reported_commit.min(change.first.previous());
        node.reported_applied = node.reported_applied.min(change.first.previous());
        Some((change.first, last, removed))
    }

    /// Stops the node, if it runs, and sets the content of its disk.
    pub(super) fn go_down(&mut self, id: NodeId, state: &NodeState) {
        self.node(id).configuration = state.configuration;
        if let Power::Down(disk) = &mut self.world.servers[id].power {
            disk.hard_state = state.hard_state;
            if let Some(change) = &state.log {
                disk.log.truncate_from(change.first);
                for entry in self.replay.recording.entries(change) {
                    disk.log.append(entry);
                }
            }
            return;
        }

        self.set(id, state);
        let server = &mut self.world.servers[id];
        let stopped = std::mem::replace(&mut server.power, Power::Down(Persistent::default()));
        if let Power::Up(node) = stopped {
            server.power = Power::Down(node.into_persistent());
        }
        server.disk.observe(state.hard_state);

        let node = self.node(id);
        node.durable = state.hard_state;
        node.last_heard = None;
        node.leader = None;
        self.world.emit(Happening::Crashed(id));
    }

    /// Starts a node with its recorded state, except for the facts that it lost in the crash.
    pub(super) fn come_up(&mut self, id: NodeId, state: &NodeState) {
        if let Power::Down(disk) = &mut self.world.servers[id].power {
            // The core requires this of every disk; a recording may be inconsistent.
            let term = &mut disk.hard_state.current_term;
            *term = disk.log.last_term().max(*term);
        }
        self.world.start_server(id, LogIndex::ZERO);
        self.stop_timers(id);
        let fresh = NodeState {
            role: ObservedRole::Follower,
            commit: LogIndex::ZERO,
            applied: LogIndex::ZERO,
            ..state.clone()
        };
        self.set(id, &fresh);
        self.world.servers[id].disk.observe(state.hard_state);
        self.node(id).durable = state.hard_state;
        self.world.emit(Happening::Restarted(id));
    }
}
