//! The world around the nodes: it feeds inputs to each node and carries out the effects that the
//! node returns.

use flotilla_raft::{
    Effect, Input, LogIndex, Message, NodeId, Output, Payload, RequestId, Rule, Snapshot, Span,
    Time, Write, WriteSeq,
};

use super::Unwritten;
use super::action::NodeChange;
use super::client::Outcome;
use super::clock::ClockRate;
use super::config::SpanRange;
use super::event::{Happening, LossCause, MessageHead, SnapshotHead};
use super::legs::OperationAnswer;
use super::network::Flight;
use super::queue::{QueuedEvent, Trigger};
use super::random::Stream;
use super::retries::WaitingRetries;
use super::server::{ArmedTimer, Power};
use super::world::World;
use crate::sim::kv::{Applied, Operation, Response, SharedCommand, Store};

/// Events that reach a node.
impl World {
    pub(super) fn flight_due(&mut self, slot: u32, id: u64) {
        let Some(flight) = self.network.take(slot, id) else {
            return;
        };
        let head = flight.head();
        if flight.dies.is_some() {
            self.lose(flight, LossCause::Loss);
        } else if !self.servers[head.to].is_up() {
            self.lose(flight, LossCause::Down);
        } else {
            self.emit(Happening::Delivered(head));
            self.input(head.to, Input::Message(flight.message));
        }
    }

    pub(super) fn election_due(&mut self, node: NodeId) {
        let timer = &mut self.servers[node].election_timer;
        timer.leave_queue();
        let cause = timer.armed().map(|armed| armed.cause);
        self.set_cause(cause.unwrap_or_default());
        self.fire_election_timer(node);
    }

    /// Fires the timer, whether its time has come or the user demands it.
    pub(super) fn fire_election_timer(&mut self, node: NodeId) {
        self.servers[node].election_timer.disarm();
        self.emit(Happening::ElectionTimeout(node));
        self.input(node, Input::ElectionTimeout);
    }

    pub(super) fn heartbeat_due(&mut self, node: NodeId) {
        let timer = &mut self.servers[node].heartbeat_timer;
        timer.leave_queue();
        let cause = timer.armed().map(|armed| armed.cause);
        timer.disarm();
        self.set_cause(cause.unwrap_or_default());
        self.emit(Happening::HeartbeatTimeout(node));
        self.input(node, Input::HeartbeatTimeout);
    }

    pub(super) fn disk_due(&mut self, node: NodeId, seq: WriteSeq) {
        self.write_is_durable(node, seq);
        self.input(node, Input::Durable(seq));
    }

    fn write_is_durable(&mut self, node: NodeId, seq: WriteSeq) {
        // A write without latency also completes earlier ones. The safety checks must see each vote.
        while let Some(vote) = self.servers[node].disk.replaced_vote(seq) {
            self.write_is_durable(node, vote);
        }
        let hard_state = self.servers[node].disk.complete(seq);
        self.emit(Happening::Durable {
            node,
            seq,
            hard_state,
        });
    }
}

/// Starting, crashing and resuming.
impl World {
    /// Starts a node from the server's disk. Returns `false` if the server was already up.
    pub(super) fn start_server(&mut self, id: NodeId, commit: LogIndex) -> bool {
        let configuration = self.first_configuration(id);
        let now = self.now;
        let config = self.config.clone();
        let mut output = std::mem::take(&mut self.output);
        let server = &mut self.servers[id];
        let started = server.start(configuration, &config, commit, now, &mut output);
        self.carry_out(id, &mut output);
        self.output = output;
        started
    }

    /// The state that this server would lose in a crash now, because it is not on its disk yet.
    pub fn unwritten(&self, id: NodeId) -> Unwritten {
        let writing = self
            .server(id)
            .filter(|server| server.disk.pending_writes() > 0);
        let Some(mut server) = writing.cloned() else {
            return Unwritten::default();
        };
        server.power_off(self.now, self.disk_of(&server));
        server.lost_in_crash
    }

    /// Stops a server, which loses its memory and its connections. Returns `false` if it was already down.
    pub(super) fn crash_server(&mut self, id: NodeId) -> bool {
        let disk_config = self.config.disk.changed(self.servers[id].own_settings);
        let server = &mut self.servers[id];
        if !server.power_off(self.now, disk_config) {
            return false;
        }

        server.store = Store::default();
        server.retries = WaitingRetries::default();
        server.paused = false;
        server.election_timer.disarm();
        server.heartbeat_timer.disarm();
        let held = std::mem::take(&mut server.held_events);
        server.held_writes.clear();
        self.emit(Happening::Crashed(id));

        // The messages that waited for a paused server are lost with it.
        for event in held {
            match event.trigger {
                _ if event.at > self.now => self.put_back(event),
                Trigger::Flight { slot, id } => self.lose_flight(slot, id, LossCause::Down),
                Trigger::Leg(leg) => self.lose_leg(leg),
                _ => {}
            }
        }

        self.reset_connections(id);
        self.reset_requests(id);
        true
    }

    /// Crashes a server before the messages that it has sent in this instant can leave.
    pub(super) fn unplug(&mut self, node: NodeId) {
        self.crash_server(node);
        let unsent = self.network.find(self.now, |flight| {
            flight.message.from == node && flight.sent == self.now
        });
        for (slot, id) in unsent {
            self.lose_flight(slot, id, LossCause::Unsent);
        }
    }

    /// Stops the election timers, or starts them anew.
    pub(super) fn set_manual_timeouts(&mut self, is_on: bool) {
        self.emit(Happening::ManualTimeouts(is_on));
        if std::mem::replace(&mut self.manual_timeouts, is_on) == is_on {
            return;
        }
        for id in Vec::from_iter(self.servers.ids()) {
            if self.servers[id].is_up() && !self.servers[id].is_leader() {
                self.arm_election_timer(id);
            }
        }
    }

    pub(super) fn resume_server(&mut self, id: NodeId) {
        let now = self.now;
        let server = &mut self.servers[id];
        server.paused = false;
        let held = std::mem::take(&mut server.held_events);
        let election = server.election_timer.requeue(now);
        let heartbeat = server.heartbeat_timer.requeue(now);
        self.queue_again(held);
        self.schedule_timers(id, election, heartbeat);
    }

    pub(super) fn restart_server(&mut self, id: NodeId) {
        if !self.servers[id].is_up() {
            self.emit(Happening::Restarted(id));
            self.start_server(id, LogIndex::ZERO);
        }
    }

    /// Changes the settings of one server. `None` restores those of the cluster.
    pub(super) fn change_node(&mut self, id: NodeId, change: Option<NodeChange>) {
        let server = &mut self.servers[id];
        let hung = server.disk_hangs();
        server.own_settings =
            change.map_or(NodeChange::NONE, |change| change.over(server.own_settings));
        let recovers = hung && !server.disk_hangs();
        self.emit(Happening::Node { node: id, change });
        if recovers {
            self.emit(Happening::DiskGoesOn(id));
            let writes = std::mem::take(&mut self.servers[id].held_writes);
            self.queue_again(writes);
        }
    }

    fn schedule_timers(&mut self, id: NodeId, election: Option<Time>, heartbeat: Option<Time>) {
        if let Some(at) = election {
            self.schedule(at, Trigger::Election(id));
        }
        if let Some(at) = heartbeat {
            self.schedule(at, Trigger::Heartbeat(id));
        }
    }

    /// Queues events again that a paused server or a hanging disk held back: for now, or for their own
    /// time if that is later.
    pub(super) fn queue_again(&mut self, held: Vec<QueuedEvent>) {
        for event in held {
            if event.at > self.now {
                self.put_back(event);
            } else {
                self.release(event.trigger);
                self.schedule(self.now, event.trigger);
            }
        }
    }

    fn put_back(&mut self, event: QueuedEvent) {
        self.release(event.trigger);
        self.queue.put_back(event);
    }

    fn release(&mut self, trigger: Trigger) {
        if let Trigger::Flight { slot, id } = trigger
            && let Some(flight) = self.network.flight_mut(slot, id)
        {
            flight.meets_pause = false;
        }
    }

    pub(super) fn lose_flight(&mut self, slot: u32, id: u64, cause: LossCause) {
        if let Some(flight) = self.network.take(slot, id) {
            self.lose(flight, cause);
        }
    }

    fn lose(&mut self, flight: Flight, cause: LossCause) {
        self.emit(Happening::Lost(flight.head(), cause));
        self.lost.push(flight);
    }
}

/// Inputs and effects.
impl World {
    /// Gives an input to a node; does nothing if the server is down.
    pub(super) fn input(&mut self, id: NodeId, input: Input<SharedCommand>) {
        let mut output = std::mem::take(&mut self.output);
        let server = &mut self.servers[id];
        let now = server.clock.shows(self.now);
        if let Power::Up(node) = &mut server.power {
            node.step(now, input, &mut output);
        }
        self.carry_out(id, &mut output);
        self.output = output;
    }

    /// Carries out the effects that a node returned. Writes without latency and a saved state go
    /// back to the node within the same event, which may return more effects.
    fn carry_out(&mut self, id: NodeId, output: &mut Output<SharedCommand>) {
        loop {
            for rule in output.rules.drain(..) {
                self.emit(Happening::Rule(id, rule));
            }

            let mut durable = None;
            let mut saved = None;
            for effect in output.effects.drain(..) {
                match effect {
                    Effect::Persist(write) => durable = self.persist(id, write).or(durable),
                    Effect::SaveState { index } => saved = Some(self.save_state(id, index)),
                    other => self.carry_out_effect(id, other),
                }
            }

            let server = &mut self.servers[id];
            let now = server.clock.shows(self.now);
            let Power::Up(node) = &mut server.power else {
                return;
            };
            if saved.is_none() && durable.is_none() {
                return;
            }
            if let Some(saved) = saved {
                node.step(now, saved, output);
            }
            if let Some(seq) = durable {
                node.step(now, Input::Durable(seq), output);
                self.write_is_durable(id, seq);
            }
        }
    }

    fn carry_out_effect(&mut self, id: NodeId, effect: Effect<SharedCommand>) {
        match effect {
            Effect::Send(message) => self.send(message),
            Effect::Apply { index, request } => self.apply(id, index, request),
            Effect::RestoreState(snapshot) => self.restore_state(id, &snapshot),
            Effect::Read(request) => self.read(id, request),
            Effect::Refuse { request, refusal } => {
                self.answer(id, request, OperationAnswer::Refused(refusal));
            }
            Effect::ArmElectionTimer => self.arm_election_timer(id),
            Effect::DisarmElectionTimer => self.servers[id].election_timer.disarm(),
            Effect::ArmHeartbeatTimer => self.arm_heartbeat_timer(id),
            Effect::DisarmHeartbeatTimer => {
                self.servers[id].heartbeat_timer.disarm();
                // Only a leader that steps down stops its heartbeats.
                self.refuse_retries(id);
                if self.manual_timeouts {
                    self.servers[id].election_timer.disarm();
                }
            }
            Effect::Persist(_) | Effect::SaveState { .. } => {
                unreachable!("`carry_out` handles these effects")
            }
        }
    }

    fn send(&mut self, message: Message<SharedCommand>) {
        let Message { from, to, .. } = message;
        if !self.network.carries(from, to) {
            let flight = self.network.undeliverable(message, self.now, self.event());
            self.emit(Happening::Sent(flight.head()));
            return self.lose(flight, LossCause::Cut);
        }

        self.emit(Happening::Sent(MessageHead::of(
            self.network.next_id(),
            &message,
        )));
        if self.network.duplicates(from, to) {
            self.depart(message.clone());
            let head = MessageHead::of(self.network.next_id(), &message);
            self.emit(Happening::Duplicated(head));
        }
        self.depart(message);
    }

    fn depart(&mut self, message: Message<SharedCommand>) {
        let (at, trigger) = self.network.send(message, self.now, self.event());
        self.schedule(at, trigger);
    }

    /// `true` if a simulated server has deleted entries in the last event, and has put none in their place.
    pub fn has_only_deleted(&self) -> bool {
        !self.is_trace() && self.happenings().iter().any(|happening| {
            matches!(*happening, Happening::Wrote { log: Some((first, last, 1..)), .. } if last < first)
        })
    }

    fn persist(&mut self, id: NodeId, write: Write<SharedCommand>) -> Option<WriteSeq> {
        let seq = write.seq;
        let hides_no_entry = self.has_only_taken_snapshots();
        let follows_snapshot = self
            .happenings()
            .iter()
            .any(|happening| matches!(happening, Happening::WroteSnapshot { .. }));

        self.emit(Happening::Wrote {
            node: id,
            seq,
            hard_state: write.hard_state,
            log: write
                .log
                .as_ref()
                .map(|log| (log.first, log.last, log.removed.len() as u64)),
        });
        let new_snapshot = write.snapshot.as_ref().map(|new| head(&new.snapshot));
        if let Some(snapshot) = new_snapshot {
            self.emit(Happening::WroteSnapshot { node: id, snapshot });
        }

        let now = self.now;
        let server = &mut self.servers[id];
        let config = self.config.disk.changed(server.own_settings);
        let starts = server.starts;
        if let Some(change) = &write.log {
            server.deleted_term = change.removed.first().map(|entry| entry.term);
        }
        let done = server.disk.write(write, now, config);

        // Without latency, this write and all earlier ones are durable now. A snapshot removes log
        // entries, though. If this event has other happenings, the snapshot becomes durable in a
        // later event, and so do the writes after it: the safety checks then see the entries first.
        let at_once = config.sync == SpanRange::exactly(Span::ZERO) && !server.disk_hangs();
        if at_once && (hides_no_entry || new_snapshot.is_none() && !follows_snapshot) {
            return Some(seq);
        }
        self.schedule(
            done,
            Trigger::Disk {
                node: id,
                starts,
                seq,
            },
        );
        None
    }

    /// `true` if this event has done nothing but take snapshots, as a user demands.
    fn has_only_taken_snapshots(&self) -> bool {
        self.happenings()
            .iter()
            .all(|happening| matches!(happening, Happening::Rule(_, Rule::TakeSnapshot { .. })))
    }

    fn apply(&mut self, id: NodeId, index: LogIndex, mut request: Option<RequestId>) {
        let server = &mut self.servers[id];
        let Some(entry) = server.node().and_then(|node| node.log().get(index)) else {
            return;
        };
        let term = entry.term;

        let applied = match &entry.payload {
            Payload::Command(command) => {
                let command = command.clone();
                // Only the latest try gets the answer.
                request = request.max(server.take_retry(&command));
                Some(server.store.apply(&command))
            }
            Payload::Noop | Payload::Configuration(_) | Payload::Unknown | Payload::Recorded(_) => {
                None
            }
        };
        self.emit(Happening::Applied {
            node: id,
            index,
            term,
            duplicate: applied.as_ref().is_some_and(|applied| applied.duplicate),
        });

        let Some(Applied {
            response,
            duplicate,
        }) = applied
        else {
            return;
        };
        if response.is_err() {
            self.emit(Happening::SessionExpired { node: id, index });
        }
        if let Some(request) = request {
            self.answer_command(id, request, response, duplicate);
        }
    }

    /// Returns the state of a node that has applied all entries up to `index`.
    fn save_state(&self, id: NodeId, index: LogIndex) -> Input<SharedCommand> {
        let data = self.servers[id].store.to_bytes().into();
        Input::StateSaved { index, data }
    }

    fn restore_state(&mut self, id: NodeId, snapshot: &Snapshot) {
        let store = self.servers[id].store.restored(&snapshot.data);
        let store = store.expect("the data of a snapshot is what a store has written");
        let last = (snapshot.last_index, snapshot.last_term);
        // The checks compare the state that the server now has, not the bytes that arrived.
        let restored = SnapshotHead::of(last, &snapshot.configuration, &store.to_bytes());
        self.servers[id].store = store;
        self.emit(Happening::Restored {
            node: id,
            snapshot: restored,
        });
    }

    /// Answers a read from the node's current state.
    pub(super) fn read(&mut self, id: NodeId, request: RequestId) {
        // An operation without a record is over.
        let record = self.clients.record(Self::operation_of(request));
        let open = record.filter(|record| record.outcome == Outcome::Pending);
        if let Some(Operation::Get { key }) = open.map(|record| &record.operation) {
            let value = self.servers[id].store.get(key).cloned();
            self.answer(
                id,
                request,
                OperationAnswer::Response(Response::Value(value)),
            );
        }
    }

    /// `true` if the last event has set the server's election timer.
    pub fn has_set_election_timer(&self, id: NodeId) -> bool {
        let timer = self.servers[id].election_timer.armed();
        timer.is_some_and(|timer| timer.cause == self.event())
    }

    fn arm_election_timer(&mut self, id: NodeId) {
        if self.manual_timeouts && !self.servers[id].is_leader() {
            return self.servers[id].election_timer.disarm();
        }
        let range = self.servers[id].started_with.election_timeout;
        let span = self.servers[id].timeouts.span(range);
        let armed = self.armed_for(id, span);
        if let Some(at) = self.servers[id].election_timer.arm(armed) {
            self.schedule(at, Trigger::Election(id));
        }
    }

    /// Draws all election timeouts from another seed, also those of the running timers. A timer stays as it is if its
    /// new timeout would have passed already.
    pub(crate) fn redraw_timeouts(&mut self, seed: u64) {
        for id in Vec::from_iter(self.servers().iter().map(|server| server.id())) {
            let server = &mut self.servers[id];
            server.timeouts = Stream::new(seed, "other timeouts", u64::from(id.number()));
            let Some(running) = server.election_timer.armed() else {
                continue;
            };
            let fires = running.since + server.timeouts.span(server.started_with.election_timeout);
            if fires > self.now {
                let armed = self.armed_for(id, fires.since(self.now));
                if let Some(at) = self.servers[id].election_timer.arm(armed) {
                    self.schedule(at, Trigger::Election(id));
                }
            }
        }
    }

    fn arm_heartbeat_timer(&mut self, id: NodeId) {
        let armed = self.armed_for(id, self.servers[id].started_with.heartbeat);
        if let Some(at) = self.servers[id].heartbeat_timer.arm(armed) {
            self.schedule(at, Trigger::Heartbeat(id));
        }
    }

    /// Returns a timer that is set now and fires after `span` by the server's clock.
    fn armed_for(&self, id: NodeId, span: Span) -> ArmedTimer {
        let clock = &self.servers[id].clock;
        let started = clock.shows(self.now);
        let deadline = started + span;
        ArmedTimer {
            since: self.now,
            fires: clock.true_time(deadline, self.now),
            deadline,
            started,
            cause: self.event(),
        }
    }

    /// Changes the rate of a server's clock; its timers follow the clock.
    pub(super) fn set_clock_rate(&mut self, id: NodeId, rate: ClockRate) {
        let now = self.now;
        let server = &mut self.servers[id];
        server.clock.set_rate(rate, now);
        let clock = server.clock;
        let election = server.election_timer.follow_clock(&clock, now);
        let heartbeat = server.heartbeat_timer.follow_clock(&clock, now);
        self.schedule_timers(id, election, heartbeat);
    }
}

fn head(snapshot: &Snapshot) -> SnapshotHead {
    let last = (snapshot.last_index, snapshot.last_term);
    SnapshotHead::of(last, &snapshot.configuration, &snapshot.data)
}
