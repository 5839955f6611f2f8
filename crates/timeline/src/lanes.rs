//! The data for the time axis: a lane for each node with its role over time, and the marks of rare events.

use flotilla_explain::Run;
use flotilla_raft::{NodeId, NodeSet, Role, Term, Time};
use flotilla_simulator::sim::{Aspect, Server, World};

use super::mark::Mark;

/// The maximum number of changes, and of marks. At this number, the older half is dropped.
const KEPT_MAX: usize = 1 << 16;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum LaneState {
    /// A follower or a learner.
    Follows,
    /// A candidate or a pre-candidate.
    Campaigns,
    Leads,
    Paused,
    Down,
}

/// A node's new state or term. It holds until the node's next change.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LaneChange {
    /// The tick of the change.
    pub tick: u64,
    pub at: Time,
    pub node: NodeId,
    pub state: LaneState,
    pub term: Term,
}

#[derive(Clone, Default, Debug)]
pub(super) struct Lanes {
    changes: Vec<LaneChange>,
    marks: Vec<Mark>,
    /// The latest state and term of each node, by [`NodeId::index`].
    latest: Vec<Option<(LaneState, Term)>>,
}

impl Lanes {
    /// The lanes of a run at its start.
    pub(super) fn of(run: &Run) -> Self {
        let mut lanes = Self::default();
        for server in run.world().servers() {
            lanes.record_server(run, server);
        }
        lanes
    }

    /// Records the changes of the run's last tick.
    pub(super) fn record(&mut self, run: &Run) {
        let world = run.world();
        for happening in world.happenings() {
            let facts = happening.facts();
            if facts.may_change(Aspect::Role)
                && let Some(server) = facts.site.node().and_then(|id| world.server(id))
            {
                self.record_server(run, server);
            }
        }
    }

    pub(super) fn mark(&mut self, mark: Mark) {
        if self.marks.len() == KEPT_MAX {
            self.marks.drain(..KEPT_MAX / 2);
        }
        self.marks.push(mark);
    }

    fn record_server(&mut self, run: &Run, server: &Server) {
        let id = server.id();
        let state = state(server);
        let term = server.hard_state().current_term;

        if id.index() >= self.latest.len() {
            self.latest.resize(id.index() + 1, None);
        }
        let latest = &mut self.latest[id.index()];
        if *latest == Some((state, term)) {
            return;
        }
        *latest = Some((state, term));

        self.make_room();
        self.changes.push(LaneChange {
            tick: run.ticks(),
            at: run.world().now(),
            node: id,
            state,
            term,
        });
    }

    /// Drops the older half of the changes, but keeps each node's last change in it.
    fn make_room(&mut self) {
        if self.changes.len() < KEPT_MAX {
            return;
        }
        let newer = self.changes.split_off(KEPT_MAX / 2);
        let mut seen = NodeSet::EMPTY;
        let mut last: Vec<_> = std::mem::take(&mut self.changes);
        last.reverse();
        last.retain(|change| seen.insert(change.node));
        last.reverse();
        last.extend(newer);
        self.changes = last;
    }

    /// Forgets everything after `tick`. `world` is the world at that tick.
    pub(super) fn truncate(&mut self, tick: u64, world: &World) {
        let kept = self.changes.partition_point(|change| change.tick <= tick);
        self.changes.truncate(kept);
        let kept = self.marks.partition_point(|mark| mark.tick <= tick);
        self.marks.truncate(kept);

        self.latest.clear();
        for server in world.servers() {
            let index = server.id().index();
            let state = state(server);
            let term = server.hard_state().current_term;
            self.latest.resize(index + 1, None);
            self.latest[index] = Some((state, term));

            // All earlier changes of this node may have been dropped, so its lane begins here.
            if self.changes.iter().all(|change| change.node != server.id()) {
                self.changes.push(LaneChange {
                    tick,
                    at: world.now(),
                    node: server.id(),
                    state,
                    term,
                });
            }
        }
    }

    /// Oldest first.
    pub(super) fn changes(&self) -> &[LaneChange] {
        &self.changes
    }

    /// Every node that has existed on this branch.
    pub(super) fn nodes(&self) -> NodeSet {
        self.latest
            .iter()
            .enumerate()
            .filter(|(_, state)| state.is_some())
            .map(|(index, _)| NodeId::from_index(index))
            .collect()
    }

    /// Oldest first.
    pub(super) fn marks(&self) -> &[Mark] {
        &self.marks
    }
}

fn state(server: &Server) -> LaneState {
    match server.node() {
        None => LaneState::Down,
        Some(_) if server.is_paused() => LaneState::Paused,
        Some(node) => match node.role() {
            Role::Follower => LaneState::Follows,
            Role::PreCandidate { .. } | Role::Candidate { .. } => LaneState::Campaigns,
            Role::Leader(_) => LaneState::Leads,
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Full lanes: one change of the second node, and then only changes of the first. All ticks are at least 1,000.
    fn full(run: &Run) -> Lanes {
        let mut lanes = Lanes::of(run);
        let change = |tick: usize, node| LaneChange {
            tick: 1_000 + tick as u64,
            at: Time(tick as u64),
            node: NodeId::from_index(node),
            state: LaneState::Leads,
            term: Term(tick as u64),
        };
        lanes.changes.clear();
        lanes.changes.push(change(0, 1));
        lanes
            .changes
            .extend((1..KEPT_MAX).map(|tick| change(tick, 0)));
        lanes
    }

    #[test]
    fn pruning_keeps_last_change_per_server() {
        let mut lanes = full(&Run::live(Default::default(), 1));
        lanes.make_room();
        assert_eq!(lanes.changes[0].node, NodeId::from_index(1));
        assert_eq!(lanes.changes.len(), KEPT_MAX / 2 + 2);
        let ticks = lanes.changes.iter().map(|change| change.tick);
        assert!(ticks.is_sorted());
    }

    #[test]
    fn early_fork_has_lane_per_server() {
        let run = Run::live(Default::default(), 1);
        let mut lanes = full(&run);
        lanes.truncate(500, run.world());
        let nodes: Vec<_> = lanes.changes.iter().map(|change| change.node).collect();
        assert_eq!(nodes, lanes.nodes().iter().collect::<Vec<_>>());
        assert!(lanes.changes.iter().all(|change| change.tick == 500));
    }
}
