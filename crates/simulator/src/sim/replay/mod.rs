//! A world that replays the recording of a real cluster. It emits the same happenings as a
//! simulation, so the safety checks and the page work as usual. Nothing happens that was not
//! recorded.

mod happenings;
mod power;

use std::collections::BTreeMap;
use std::sync::Arc;

use flotilla_raft::{Configuration, HardState, LogIndex, NodeId, NodeSet, Term, Time};

use super::config::Config;
use super::event::{EventId, Happening, LossCause, MessageHead, MessageSummary};
use super::network::Flight;
use super::recording::{
    Coverage, NodeEvent, NodeState, Observation, Observed, ObservedMessage, Recording,
};
use super::world::World;

/// The progress of a replay.
#[derive(Clone, Debug)]
pub(super) struct Replay {
    recording: Arc<Recording>,
    names: Arc<[(NodeId, String)]>,
    /// Position of the next observation in the recording.
    next: usize,
    /// The network's slots of the messages in flight, by message number.
    flights: BTreeMap<u64, u32>,
    /// By [`NodeId::index`].
    nodes: Vec<NodeReplay>,
}

/// Facts about a node that its simulated server does not keep.
#[derive(Clone, Default, Debug)]
struct NodeReplay {
    last_event: EventId,
    /// Sender and term of the last message.
    last_heard: Option<(NodeId, Term)>,
    /// Sender of the last message that only a leader sends, with its term.
    leader: Option<(Term, NodeId)>,
    configuration: Configuration,
    durable: HardState,
    snapshot: LogIndex,
    /// Happenings have reported commits up to this entry of the current log. A crash leaves this
    /// unchanged, so that a restarted node does not report them again.
    reported_commit: LogIndex,
    /// The same for applied entries.
    reported_applied: LogIndex,
}

impl World {
    /// Returns a world at the start of the recording.
    pub(crate) fn observed(recording: Arc<Recording>) -> Self {
        let start = &recording.start;
        let nodes: NodeSet = start.iter().map(|&(id, _)| id).collect();
        let config = Config {
            nodes,
            ..Config::default()
        };
        let mut world = Self::new(config, 0);
        let node_count = nodes.iter().last().map_or(0, |last| last.index() + 1);
        let mut replay = Box::new(Replay {
            recording: recording.clone(),
            names: Arc::default(),
            next: 0,
            flights: BTreeMap::new(),
            nodes: vec![NodeReplay::default(); node_count],
        });
        let mut replayer = Replayer {
            world: &mut world,
            replay: &mut replay,
        };
        for (id, state) in start {
            replayer.set_initial_state(*id, state);
        }
        world.replay = Some(replay);
        world
    }

    /// `true` if the world replays the log of a real cluster, and simulates nothing.
    pub const fn is_trace(&self) -> bool {
        self.replay.is_some()
    }

    /// The facts that the trace records. Returns `None` if the world is simulated.
    pub fn coverage(&self) -> Option<Coverage> {
        self.replay.as_ref().map(|replay| replay.recording.sight)
    }

    /// `false` if a test may have set the recorded state by hand.
    pub(crate) fn is_vouched(&self) -> bool {
        let replay = self.replay.as_ref();
        replay.is_none_or(|replay| replay.recording.vouched.contains(&self.events()))
    }

    /// `true` if another reading of the log does not violate the property of this name.
    pub(crate) fn is_disputed(&self, property: &str) -> bool {
        let replay = self.replay.as_ref();
        replay.is_some_and(|replay| replay.recording.disputed.contains(&property))
    }

    /// The observation of the last event, or the first one at the start. `None` if the world is simulated.
    pub(crate) fn observation(&self) -> Option<&Observation> {
        let replay = self.replay.as_ref()?;
        replay.recording.events.get(replay.next.saturating_sub(1))
    }

    pub(crate) fn set_recorded_names(&mut self, names: Arc<[(NodeId, String)]>) {
        if let Some(replay) = &mut self.replay {
            replay.names = names;
        }
    }

    /// The name of a node in its trace, such as `0` or `node-a`. Returns `None` if the world is
    /// simulated, or if the trace numbers all nodes as their ids do.
    pub fn recorded_name(&self, id: NodeId) -> Option<&str> {
        let names = &self.replay.as_ref()?.names;
        let (_, name) = names.iter().find(|(of, _)| *of == id)?;
        let any_renamed = names
            .iter()
            .any(|(id, name)| name.parse() != Ok(id.number()));
        any_renamed.then_some(name)
    }

    /// The last index in the snapshot of a recorded node. Its replayed log keeps these entries, for the safety checks.
    pub fn recorded_snapshot(&self, id: NodeId) -> Option<LogIndex> {
        Some(self.replay.as_ref()?.nodes.get(id.index())?.snapshot)
    }

    /// Returns the recorded configuration of a node, or `None` if the world is simulated.
    pub(super) fn observed_configuration(&self, id: NodeId) -> Option<Configuration> {
        let replay = self.replay.as_ref()?;
        Some(replay.nodes[id.index()].configuration)
    }

    pub(super) fn next_observation(&self) -> Option<Time> {
        let replay = self.replay.as_ref()?;
        let next = replay.recording.events.get(replay.next)?;
        // Time may have passed the observation already.
        Some(next.at.max(self.now))
    }

    /// Replays the next observation. Returns `false` at the end of the recording.
    pub(super) fn replay_next(&mut self) -> bool {
        let Some(mut replay) = self.replay.take() else {
            return false;
        };
        let recording = replay.recording.clone();
        let observation = recording.events.get(replay.next);
        if let Some(observation) = observation {
            replay.next += 1;
            let mut replayer = Replayer {
                world: self,
                replay: &mut replay,
            };
            replayer.observe(observation);
        }
        self.replay = Some(replay);
        observation.is_some()
    }
}

struct Replayer<'w> {
    world: &'w mut World,
    replay: &'w mut Replay,
}

impl Replayer<'_> {
    fn set_initial_state(&mut self, id: NodeId, state: &NodeState) {
        self.stop_timers(id);
        self.set(id, state);
        let node = self.node(id);
        node.durable = state.hard_state;
        node.reported_commit = state.commit;
        node.reported_applied = state.applied;
        self.world.servers[id].disk.observe(state.hard_state);
    }

    fn observe(&mut self, observation: &Observation) {
        let at = observation.at.max(self.world.now);
        self.world.begin_event(at, EventId::default());
        match &observation.what {
            Observed::Lost(number) => self.observe_loss(*number),
            Observed::Partition(groups) if groups.is_empty() => self.world.heal_all(),
            Observed::Partition(groups) => self.world.partition(groups.clone()),
            Observed::Node { node, seen, state } => {
                let cause = self.node(*node).last_event;
                self.world.set_cause(cause);
                self.observe_node(*node, seen, state);
                self.node(*node).last_event = self.world.event();
            }
        }
        self.world.end_event();
    }

    fn node(&mut self, id: NodeId) -> &mut NodeReplay {
        &mut self.replay.nodes[id.index()]
    }

    fn observe_node(&mut self, id: NodeId, event: &NodeEvent, state: &NodeState) {
        match event {
            NodeEvent::State => self.update(id, state),
            NodeEvent::Sent(message) => {
                self.update(id, state);
                self.observe_departure(message);
            }
            NodeEvent::Received(message) => {
                self.observe_arrival(id, message);
                self.update(id, state);
            }
            NodeEvent::Crashed => self.go_down(id, state),
            NodeEvent::Restarted if self.world.servers[id].is_up() => {
                self.go_down(id, state);
                self.update(id, &state.without_log());
            }
            NodeEvent::Restarted => self.update(id, state),
            NodeEvent::Wiped => {
                self.go_down(id, state);
                self.world.servers[id].wipe();
                let node = self.node(id);
                node.reported_commit = LogIndex::ZERO;
                node.reported_applied = LogIndex::ZERO;
                node.durable = HardState::default();
                self.world.emit(Happening::Wiped(id));
            }
        }
    }

    fn observe_departure(&mut self, message: &ObservedMessage) {
        let arrives = message.arrives.max(self.world.now);
        let flight = Flight {
            id: message.number,
            message: self.replay.recording.message(message),
            sent: self.world.now,
            arrives,
            dies: message.lost.then_some(arrives),
            cause: self.world.event(),
            meets_pause: false,
        };
        self.world.emit(Happening::Sent(flight.head()));
        let slot = self.world.network.insert(flight);
        self.replay.flights.insert(message.number, slot);
    }

    fn observe_arrival(&mut self, id: NodeId, message: &ObservedMessage) {
        let slot = self.replay.flights.remove(&message.number);
        let flight = slot.and_then(|slot| self.world.network.take(slot, message.number));
        if let Some(flight) = flight {
            self.world.set_cause(flight.cause);
        }
        let is_from_leader = matches!(
            message.says,
            MessageSummary::AppendEntries { .. } | MessageSummary::InstallSnapshot { .. }
        );
        let node = self.node(id);
        node.last_heard = Some((message.from, message.term));
        if is_from_leader && node.leader.is_none_or(|(term, _)| term <= message.term) {
            node.leader = Some((message.term, message.from));
        }
        let head = MessageHead::of(message.number, &self.replay.recording.message(message));
        self.world.emit(Happening::Delivered(head));
    }

    fn observe_loss(&mut self, number: u64) {
        if let Some(slot) = self.replay.flights.remove(&number) {
            let flight = self.world.network.flight(slot, number);
            let cause = flight.map(|flight| flight.cause);
            self.world.set_cause(cause.unwrap_or_default());
            self.world.lose_flight(slot, number, LossCause::Loss);
        }
    }
}
