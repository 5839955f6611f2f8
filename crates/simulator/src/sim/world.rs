//! The simulated world: one cluster with its network, clients and proxy, in virtual time.
//!
//! [`World`] moves from event to event. An event comes from the queue ([`World::step`]) or from
//! outside ([`World::act`]). [`World::happenings`] tells its effects until the next event. The same
//! configuration, seed and actions give the same events on every platform.

mod memory;
mod queries;
mod start;

use std::hash::Hash;
use std::sync::Arc;

use flotilla_raft::{LogIndex, NodeId, NodeSet, Output, Time};
use flotilla_text::util::invariant::invariant;
use start::starting_state;
pub use start::{StartingWrite, is_starting_entry};

use super::action::NodeChange;
use super::chaos::Chaos;
use super::client::Clients;
use super::clock::{ClockRate, ServerClock};
use super::config::Config;
use super::digest::Digest;
use super::event::{EventId, Happening};
use super::lab_clients::LabClients;
use super::legs::{Leg, Legs};
use super::load::Load;
use super::network::{Flight, Network};
use super::proxy::Proxy;
use super::queue::{Queue, QueuedEvent, Trigger};
use super::replay::Replay;
use super::requests::Requests;
use super::retries::Appends;
use super::server::{Server, TimerDue};
use super::servers::Servers;
use crate::sim::kv::SharedCommand;

/// A simulated cluster. A clone is cheap: logs, stores and histories share their structure.
#[derive(Clone, Debug)]
pub struct World {
    pub(super) config: Arc<Config>,
    pub(super) seed: u64,
    pub(super) now: Time,
    /// The time of the last event.
    last_event: Time,
    /// The number of the current event.
    event: EventId,
    /// The earlier event that scheduled the current one.
    cause: EventId,
    pub(super) queue: Queue,
    /// `true` once the first event in the queue is known to be neither outdated nor held back.
    next_is_checked: bool,
    pub(super) servers: Servers,
    pub(super) network: Network,
    /// The groups of the current partition. Empty without one.
    pub(super) groups: Vec<NodeSet>,
    pub(super) clients: Clients,
    pub(super) appends: Appends,
    /// The requests and replies on their way between clients, proxy and servers.
    pub(super) legs: Legs,
    pub(super) proxy: Proxy,
    pub(super) requests: Requests,
    pub(super) lab_clients: LabClients,
    /// `true` while only leaders have an election timer, for their quorum check.
    pub(super) manual_timeouts: bool,
    pub(super) loads: Vec<Load>,
    /// Present while random faults are on.
    pub(super) chaos: Option<Chaos>,
    /// The number of times that random faults were switched on.
    pub(super) chaos_count: u64,
    /// Present if the world replays a recording of a real cluster.
    pub(super) replay: Option<Box<Replay>>,
    /// The facts about the last event.
    happenings: Vec<Happening>,
    /// Messages lost in the last event.
    pub(super) lost: Vec<Flight>,
    /// The requests and replies that arrived or were lost in the last event.
    pub(super) ended_legs: Vec<Leg>,
    /// A hash of all events so far. Equal runs have equal digests.
    pub(super) digest: Digest,
    /// `true` if the digest takes only the time of an event, and none of its happenings.
    pub(crate) has_coarse_digest: bool,
    /// Reused by every event, to save allocations.
    pub(super) output: Output<SharedCommand>,
}

impl World {
    pub fn new(config: Config, seed: u64) -> Self {
        let servers: Servers = config
            .nodes
            .iter()
            .map(|id| Self::starting_server(&config, id, seed))
            .collect();
        let mut world = Self {
            network: Network::new(config.network, config.nodes, seed, &config.regions),
            proxy: Proxy::new(config.proxy),
            requests: Requests::default(),
            lab_clients: LabClients::new(seed),
            manual_timeouts: false,
            seed,
            now: Time::ZERO,
            last_event: Time::ZERO,
            event: EventId::default(),
            cause: EventId::default(),
            queue: Queue::default(),
            next_is_checked: false,
            servers,
            groups: Vec::new(),
            clients: Clients::default(),
            appends: Appends::default(),
            legs: Legs::new(seed),
            loads: Vec::new(),
            chaos: None,
            chaos_count: 0,
            replay: None,
            happenings: Vec::new(),
            lost: Vec::new(),
            ended_legs: Vec::new(),
            digest: Digest::default(),
            has_coarse_digest: false,
            output: Output::default(),
            config: Arc::new(config),
        };

        // The starting state is no event, but runs with different starting states must have
        // different digests.
        for start in &world.config.start {
            start.hash(&mut world.digest);
        }

        for id in world.config.nodes.iter() {
            match world.config.start_of(id) {
                Some(start) if start.down => {}
                Some(start) => {
                    world.start_server(id, start.commit);
                }
                None => {
                    world.start_server(id, LogIndex::ZERO);
                }
            }
        }
        world
    }

    /// A server with its starting state on disk. It does not run yet.
    fn starting_server(config: &Config, id: NodeId, seed: u64) -> Server {
        let start = config.start_of(id);
        let clock = ServerClock::new(start.map_or(ClockRate::TRUE, |start| start.clock));
        let settings = start.map_or(NodeChange::NONE, |start| start.own);
        let persistent = start.map(starting_state).unwrap_or_default();
        Server::new(id, seed, clock, settings, persistent)
    }

    /// Returns the time of the next event, or `None` if there will be none.
    pub fn next_time(&mut self) -> Option<Time> {
        if self.is_trace() {
            return self.next_observation();
        }
        self.skip_to_next_event();
        self.queue.peek().map(|event| event.at)
    }

    /// Runs the next event. Returns `false` if there is none.
    pub fn step(&mut self) -> bool {
        if self.is_trace() {
            return self.replay_next();
        }
        self.skip_to_next_event();
        let Some(event) = self.queue.pop() else {
            return false;
        };
        self.begin_event(event.at, event.cause);
        self.run_event(event);
        self.end_event();
        true
    }

    /// Lets time pass without an event.
    ///
    /// # Panics
    /// If `until` is in the past, or after the next event.
    pub fn pass_to(&mut self, until: Time) {
        assert!(until >= self.now, "time does not go back");
        let next = self.next_time();
        assert!(next.is_none_or(|next| next >= until), "an event is due");
        self.now = until;
    }

    pub(super) fn begin_event(&mut self, at: Time, cause: EventId) {
        invariant("events come in order of time", || at >= self.now);
        self.next_is_checked = false;
        self.now = at;
        self.last_event = at;
        self.event = EventId(self.event.0 + 1);
        self.cause = cause;
        self.happenings.clear();
        self.lost.clear();
        self.ended_legs.clear();
    }

    pub(super) fn end_event(&mut self) {
        self.schedule_request();
        if self.lab_clients().next().is_some() {
            self.happenings
                .sort_by_key(|happening| matches!(happening, Happening::Client(_)));
        }

        self.digest.add(self.now.0);
        if !self.has_coarse_digest {
            for happening in &self.happenings {
                happening.hash(&mut self.digest);
            }
        }
    }

    /// Records a fact about the current event.
    pub(super) fn emit(&mut self, happening: Happening) {
        self.happenings.push(happening);
    }

    /// Schedules an event that the current one causes.
    pub(super) fn schedule(&mut self, at: Time, trigger: Trigger) {
        self.queue.push(at, trigger, self.event);
    }

    /// Removes events from the head of the queue that will not happen: those that are out of date,
    /// and those that a paused server or a hanging disk holds back. The clock does not move.
    pub(super) fn skip_to_next_event(&mut self) {
        while !self.next_is_checked
            && let Some(&event) = self.queue.peek()
        {
            self.next_is_checked = self.will_happen(event);
            if !self.next_is_checked {
                self.queue.pop();
            }
        }
    }

    /// Returns `false` for an outdated event, and for one that it hands to a paused server or a hanging disk.
    fn will_happen(&mut self, event: QueuedEvent) -> bool {
        match event.trigger {
            Trigger::Flight { slot, id } => self.flight_will_happen(slot, id, event),
            Trigger::Leg(id) => match self.legs.to_node(id) {
                Some(node) => !self.hold_if_paused(node, event),
                None => self.legs.contains(id),
            },
            Trigger::Election(node) => self.timer_will_happen(node, event, true),
            Trigger::Heartbeat(node) => self.timer_will_happen(node, event, false),
            Trigger::Disk { node, starts, .. } => {
                let server = &self.servers[node];
                server.is_up()
                    && server.starts == starts
                    && !self.hold_if_paused(node, event)
                    && !self.hold_if_disk_hangs(node, event)
            }
            Trigger::AnswerTimeout { operation, attempt }
            | Trigger::ProxyRetry { operation, attempt } => self.is_waited_for(operation, attempt),
            Trigger::Request => true,
            Trigger::ClientAlarm { beside, alarm } => self.lab_clients.is_last_alarm(beside, alarm),
            Trigger::Load(number) => event.at < self.loads[number as usize].until(),
            Trigger::Chaos(number) => self.in_chaos() && number == self.chaos_count,
            Trigger::LinkTurn(action) => self.has_links_of(action),
        }
    }

    fn flight_will_happen(&mut self, slot: u32, id: u64, event: QueuedEvent) -> bool {
        let Some(flight) = self.network.flight(slot, id) else {
            return false;
        };
        if event.at < flight.ends_at() {
            return false; // The message was delayed.
        }

        let is_lost = flight.dies.is_some();
        if is_lost || !self.hold_if_paused(flight.message.to, event) {
            return true;
        }
        if let Some(flight) = self.network.flight_mut(slot, id) {
            flight.meets_pause = true;
        }
        false
    }

    /// If the server is paused, stores the event until it resumes, and returns `true`.
    fn hold_if_paused(&mut self, node: NodeId, event: QueuedEvent) -> bool {
        let server = &mut self.servers[node];
        if server.paused {
            server.held_events.push(event);
        }
        server.paused
    }

    /// If the server's disk hangs, stores the write until the disk recovers, and returns `true`.
    fn hold_if_disk_hangs(&mut self, node: NodeId, event: QueuedEvent) -> bool {
        let server = &mut self.servers[node];
        let hangs = server.disk_hangs();
        if hangs {
            server.held_writes.push(event);
        }
        hangs
    }

    fn timer_will_happen(&mut self, node: NodeId, event: QueuedEvent, election: bool) -> bool {
        let server = &mut self.servers[node];
        let paused = server.paused;
        let timer = if election {
            &mut server.election_timer
        } else {
            &mut server.heartbeat_timer
        };
        match timer.due(event.at) {
            TimerDue::Stale => false,
            TimerDue::Later(at) => {
                self.queue.push(at, event.trigger, event.cause);
                false
            }
            TimerDue::Fires if paused => {
                timer.leave_queue();
                false
            }
            TimerDue::Fires => true,
        }
    }

    fn run_event(&mut self, event: QueuedEvent) {
        match event.trigger {
            Trigger::Flight { slot, id } => self.flight_due(slot, id),
            Trigger::Leg(id) => self.leg_due(id),
            Trigger::Election(node) => self.election_due(node),
            Trigger::Heartbeat(node) => self.heartbeat_due(node),
            Trigger::Disk { node, seq, .. } => self.disk_due(node, seq),
            Trigger::AnswerTimeout { operation, .. } => self.answer_timeout_due(operation),
            Trigger::ProxyRetry { operation, .. } => self.proxy_retry_due(operation),
            Trigger::Load(number) => self.load_due(number),
            Trigger::Chaos(_) => self.chaos_due(),
            Trigger::LinkTurn(action) => self.turn_links(action),
            Trigger::Request => self.request_due(),
            Trigger::ClientAlarm { beside, .. } => self.client_alarm_due(beside),
        }
    }

    /// Replaces the cause that the queue gave for the current event.
    pub(super) const fn set_cause(&mut self, cause: EventId) {
        self.cause = cause;
    }

    pub(super) const fn event(&self) -> EventId {
        self.event
    }
}
