//! The way of a client's operation: from the client through the proxy to a node, and back.

use std::hash::Hash;

use flotilla_raft::{Input, Node, NodeId, NodeSet, Refusal, RequestId, Span, Time};
use itertools::Itertools;

use super::client::{OperationFailure, OperationRecord, Outcome};
use super::config::{ReadMode, SpanRange};
use super::event::{Happening, OperationStep};
use super::legs::{Leg, LegEnd, LegLoad, OperationAnswer};
use super::proxy::{ProxyDecision, SearchAttempts};
use super::queue::Trigger;
use super::regions::RegionName;
use super::world::World;
use crate::sim::kv::{ClientId, Command, Operation, Response, SessionExpired};

/// A request id has the attempt in these low bits, and the operation above them.
const ATTEMPT_BITS: u32 = 20;
/// An operation that bypasses the proxy has only one attempt.
const DIRECT_ATTEMPT: u32 = 1;

/// The client's side.
impl World {
    /// Sends the operation as soon as the client's earlier ones are answered.
    pub(super) fn client_asks(
        &mut self,
        client: ClientId,
        operation: Operation,
        direct: Option<NodeId>,
    ) {
        let (number, is_free) = self.record_operation(client, operation, direct);
        if is_free {
            self.client_sends(number);
        }
        if self.clients.has_surplus() {
            self.clients.forget_old(self.legs.operations());
        }
    }

    /// Returns the number of the new operation, and `true` if the client can send it at once.
    pub(super) fn record_operation(
        &mut self,
        client: ClientId,
        operation: Operation,
        direct: Option<NodeId>,
    ) -> (u64, bool) {
        // No happening contains the operation, but runs with different operations need different
        // digests.
        operation.hash(&mut self.digest);
        let (number, is_free) = self
            .clients
            .add_operation(client, operation, direct, self.now);
        self.operation_step(number, OperationStep::Asked(client));
        (number, is_free)
    }

    pub(super) fn client_sends(&mut self, number: u64) {
        let record = self.clients.record_mut(number);
        record.began.get_or_insert(self.now);
        match record.direct {
            Some(node) => self.ask_node(number, LegEnd::Client, node, DIRECT_ATTEMPT),
            None => self.send_leg(number, 0, (LegEnd::Client, LegEnd::Proxy), LegLoad::Request),
        }
    }

    pub(super) fn client_hears(
        &mut self,
        number: u64,
        answer: OperationAnswer,
        by: Option<NodeId>,
    ) {
        if !self.clients.is_open(number) {
            return;
        }
        let record = self.clients.record_mut(number);
        if let (OperationAnswer::SessionExpired(time), Some(node)) = (&answer, by) {
            // The client repeats the operation: the only attempt so far was not executed.
            let client = record.client;
            self.clients.open_session(client, *time, self.now);
            self.operation_step(number, OperationStep::SessionExpired(node));
            return self.ask_node(number, LegEnd::Client, node, DIRECT_ATTEMPT);
        }
        record.answered_by = by;
        let outcome = match answer {
            OperationAnswer::Response(Response::Mismatch(found)) => {
                Outcome::Failed(OperationFailure::Mismatch(found))
            }
            OperationAnswer::Response(response) => Outcome::Ok(response),
            OperationAnswer::Refused(Refusal::NotLeader { .. } | Refusal::HandsOver { .. })
                if let Some(node) = by =>
            {
                Outcome::Failed(OperationFailure::NotLeader(node))
            }
            _ => Outcome::Unknown,
        };
        self.finish_operation(number, outcome);
    }

    pub(super) fn finish_operation(&mut self, number: u64, outcome: Outcome) {
        self.requests.end(number);
        let step = match outcome {
            Outcome::Ok(_) => OperationStep::Ok,
            Outcome::Failed(_) => OperationStep::Failed,
            Outcome::Unknown | Outcome::Pending => OperationStep::Unknown,
        };
        self.operation_step(number, step);
        if let Some(next) = self.clients.finish(number, outcome, self.now) {
            self.client_sends(next);
        }
    }
}

/// The proxy's side.
impl World {
    /// `true` if `attempt` still needs its timeout or its retry.
    pub(super) fn is_waited_for(&self, number: u64, attempt: u32) -> bool {
        if self.clients.is_direct(number) {
            self.clients.is_open(number)
        } else {
            self.proxy.is_current(number, attempt)
        }
    }

    /// A node did not answer the proxy, or the client itself, in time.
    pub(super) fn answer_timeout_due(&mut self, number: u64) {
        let record = self.clients.record(number);
        if let Some(node) = record.and_then(|record| record.asked_of) {
            self.operation_step(number, OperationStep::TimedOut(node));
        }
        if self.clients.is_direct(number) {
            self.finish_operation(number, Outcome::Unknown);
        } else {
            let decision = self.proxy.timed_out(number, self.voters(), self.now);
            self.carry_out_decision(number, decision);
        }
    }

    pub(super) fn proxy_retry_due(&mut self, number: u64) {
        let decision = self.proxy.ask_next(number, self.voters(), self.now);
        self.carry_out_decision(number, decision);
    }

    fn proxy_accepts(&mut self, number: u64) {
        let voters = self.voters();
        let leader = self.leader();
        let operation = &self.clients.record_mut(number).operation;
        let decision = self
            .proxy
            .accept(number, operation, voters, leader, self.now);
        self.carry_out_decision(number, decision);
    }

    fn proxy_hears(&mut self, leg: Leg, answer: OperationAnswer, by: NodeId) {
        let number = leg.operation;
        if let OperationAnswer::Response(_) = answer {
            // A late response to an earlier attempt is as good as one to the current attempt.
            self.operation_step(number, OperationStep::Answered(by));
            self.proxy.served(number, by, leg.hint, self.now);
            let by = Some(by);
            let load = LegLoad::Answer { answer, by };
            return self.send_leg(number, 0, (LegEnd::Proxy, LegEnd::Client), load);
        }
        if !self.proxy.is_current(number, leg.attempt) {
            return;
        }

        match answer {
            OperationAnswer::Refused(refusal) => {
                self.operation_step(number, OperationStep::Refused(by, refusal));
            }
            OperationAnswer::SessionExpired(time) => {
                self.operation_step(number, OperationStep::SessionExpired(by));
                let client = self.clients.record_mut(number).client;
                self.clients.open_session(client, time, self.now);
            }
            _ => {}
        }

        let voters = self.voters();
        if let Some(decision) = self.proxy.refused(number, by, &answer, voters, self.now) {
            self.carry_out_decision(number, decision);
        }
    }

    /// Predicts which node the proxy asks next for an operation, and when, unless another answer
    /// comes first. `None` if the proxy will give up, or does not have the operation.
    pub fn proxy_asks_next(&self, number: u64) -> Option<(NodeId, Time)> {
        let answers = self.legs.iter().filter_map(|leg| match &leg.load {
            LegLoad::Answer {
                answer,
                by: Some(by),
            } if leg.operation == number && leg.to == LegEnd::Proxy => {
                let counts = matches!(answer, OperationAnswer::Response(_))
                    || self.proxy.is_current(number, leg.attempt);
                counts.then_some((*by, answer, leg.arrives))
            }
            _ => None,
        });
        let first = answers.min_by_key(|&(_, _, arrives)| arrives);
        self.proxy.predict_next(number, first, self.voters())
    }

    /// The server to which the proxy would send a write.
    pub const fn proxy_presumes(&self) -> Option<NodeId> {
        self.proxy.presumed_leader()
    }

    /// `None` unless the proxy or one of the lab's clients has the operation open.
    pub fn attempts(&self, number: u64) -> Option<SearchAttempts> {
        match self.lab_client_of(number) {
            Some(client) => client.attempts(number),
            None => self.proxy.attempts(number),
        }
    }

    fn carry_out_decision(&mut self, operation: u64, decision: ProxyDecision) {
        match decision {
            ProxyDecision::Ask(node, attempt) => {
                self.ask_node(operation, LegEnd::Proxy, node, attempt);
            }
            ProxyDecision::Wait(until, attempt) => {
                self.schedule(until, Trigger::ProxyRetry { operation, attempt });
            }
            ProxyDecision::GiveUp => {
                self.proxy.forget(operation);
                let load = LegLoad::Answer {
                    answer: OperationAnswer::Unknown,
                    by: None,
                };
                self.send_leg(operation, 0, (LegEnd::Proxy, LegEnd::Client), load);
            }
        }
    }

    fn ask_node(&mut self, operation: u64, from: LegEnd, node: NodeId, attempt: u32) {
        self.try_node(operation, from, node, attempt);
        let times_out_at = self.now + self.proxy.config.timeout;
        self.schedule(times_out_at, Trigger::AnswerTimeout { operation, attempt });
    }

    /// Sends an attempt that has no deadline.
    pub(super) fn try_node(&mut self, operation: u64, from: LegEnd, node: NodeId, attempt: u32) {
        let leg = self.begin_attempt(operation, from, node, attempt);
        self.dispatch(leg);
    }

    /// Counts an attempt, and returns its leg.
    pub(super) fn begin_attempt(
        &mut self,
        operation: u64,
        from: LegEnd,
        node: NodeId,
        attempt: u32,
    ) -> Leg {
        let record = self.clients.record_mut(operation);
        record.asked_of = Some(node);
        record.tries += 1;
        let client = record.client;
        let step = OperationStep::Tried {
            node,
            attempt: record.tries,
        };
        self.operation_step(operation, step);

        let ends = (from, LegEnd::Node(node));
        Leg {
            session: self.clients.session(client),
            ..self.new_leg(operation, attempt, ends, LegLoad::Request)
        }
    }

    /// The nodes that the proxy knows.
    fn voters(&self) -> NodeSet {
        let leader = self.leader().and_then(|id| self.servers[id].node());
        self.proxy.known_nodes(self.configuration(), leader)
    }
}

/// The node's side.
impl World {
    /// Returns the number of the operation to which a node's request belongs.
    pub const fn operation_of(request: RequestId) -> u64 {
        request.0 >> ATTEMPT_BITS
    }

    fn node_hears(&mut self, leg: &Leg, node: NodeId) {
        let number = leg.operation;
        if !self.servers[node].is_up() {
            let refused = OperationAnswer::ConnectionRefused;
            return if self.requests.is_placeless_write(number) {
                self.write_refused(leg, &refused, node);
            } else if self.trail(number).is_some()
                || leg.from == LegEnd::Proxy && self.proxy.config.detect_down
            {
                self.disconnect(number, leg.attempt, node, refused);
            } else {
                self.operation_step(number, OperationStep::NodeDown(node));
            };
        }

        let attempt = u64::from(leg.attempt) & ((1 << ATTEMPT_BITS) - 1);
        let request = RequestId((number << ATTEMPT_BITS) | attempt);
        // Always present: clients keep the records of operations that are on a leg.
        let Some(record) = self.clients.record(number) else {
            return;
        };

        let is_read = record.operation.is_read();
        match self.config.raft.reads {
            ReadMode::Local if is_read => self.read(node, request),
            ReadMode::ReadIndex | ReadMode::Lease if is_read => {
                self.input(node, Input::ReadIndex { request });
            }
            _ => {
                let client = record.client;
                let operation = record.operation.clone();
                let command = Command {
                    session: Some((client, record.sequence)),
                    opened: leg
                        .session
                        .unwrap_or_else(|| self.clients.first_session(client, self.now)),
                    stamp: self.servers[node].clock.shows(self.now),
                    retry_of: None,
                    operation,
                };
                self.propose(node, client, request, command);
            }
        }
    }

    /// Breaks every connection on which the proxy waits for the crashed node.
    pub(super) fn reset_connections(&mut self, node: NodeId) {
        if !self.proxy.config.detect_down {
            return;
        }
        for (number, attempt) in self.proxy.waiting_for(node) {
            // A leg under way still arrives: the answer at the proxy, or the request at the node,
            // which refuses it.
            let is_under_way = self
                .legs
                .iter()
                .any(|leg| leg.operation == number && leg.attempt == attempt);
            if !is_under_way {
                self.disconnect(number, attempt, node, OperationAnswer::ConnectionReset);
            }
        }
    }

    /// Tells the sender of an attempt that the node's process is down.
    pub(super) fn disconnect(
        &mut self,
        number: u64,
        attempt: u32,
        node: NodeId,
        answer: OperationAnswer,
    ) {
        let step = match answer {
            OperationAnswer::ConnectionReset => OperationStep::ConnectionReset(node),
            _ => OperationStep::ConnectionRefused(node),
        };
        self.operation_step(number, step);
        let leg = self.reply_leg(node, number, attempt, answer);
        self.dispatch(leg);
    }

    /// Sends a node's answer to the sender of the request.
    pub(super) fn answer(&mut self, node: NodeId, request: RequestId, answer: OperationAnswer) {
        let leg = self.reply_leg(
            node,
            Self::operation_of(request),
            attempt_of(request),
            answer,
        );
        let leader = self.servers[node].node().and_then(Node::leader);
        let hint = leader.filter(|&leader| leader != node && leg.has_result());
        self.dispatch(Leg { hint, ..leg });
    }

    /// The same for the result of a command. A duplicate has changed nothing.
    pub(super) fn answer_command(
        &mut self,
        node: NodeId,
        request: RequestId,
        result: Result<Response, SessionExpired>,
        is_duplicate: bool,
    ) {
        let is_repeated = is_duplicate && result.is_ok();
        let leg = self.reply_leg(
            node,
            Self::operation_of(request),
            attempt_of(request),
            result.into(),
        );
        self.dispatch(Leg { is_repeated, ..leg });
    }

    fn reply_leg(&self, node: NodeId, number: u64, attempt: u32, answer: OperationAnswer) -> Leg {
        let to = if self.clients.is_direct(number) {
            LegEnd::Client
        } else {
            LegEnd::Proxy
        };
        let by = Some(node);
        self.new_leg(
            number,
            attempt,
            (LegEnd::Node(node), to),
            LegLoad::Answer { answer, by },
        )
    }
}

const fn attempt_of(request: RequestId) -> u32 {
    (request.0 & ((1 << ATTEMPT_BITS) - 1)) as u32
}

/// The legs between clients, proxy and nodes.
impl World {
    pub(super) fn leg_due(&mut self, id: u64) {
        let Some(leg) = self.legs.take(id) else {
            return;
        };
        if leg.to == LegEnd::Client
            && let Some(trail) = self.trail(leg.operation)
        {
            return self.reply_due(trail.beside, leg);
        }

        self.ended_legs.push(leg.clone());
        match (leg.to, leg.load.clone()) {
            (LegEnd::Node(node), _) if self.would_overtake(&leg, node) => {}
            (LegEnd::Node(node), _) => self.node_hears(&leg, node),
            (LegEnd::Proxy, LegLoad::Request) => self.proxy_accepts(leg.operation),
            (LegEnd::Proxy, LegLoad::Answer { answer, by }) => {
                self.proxy_hears(leg, answer, by.expect("only nodes answer the proxy"));
            }
            (
                LegEnd::Client,
                LegLoad::Answer {
                    answer,
                    by: Some(by),
                },
            ) if self.requests.is_placeless_write(leg.operation)
                && !matches!(answer, OperationAnswer::Response(_)) =>
            {
                self.write_refused(&leg, &answer, by);
            }
            (LegEnd::Client, LegLoad::Answer { answer, by }) => {
                self.client_hears(leg.operation, answer, by);
            }
            (LegEnd::Client, LegLoad::Request) => unreachable!("clients get no requests"),
        }
    }

    /// A paused node crashed: the leg that waited for it is lost.
    pub(super) fn lose_leg(&mut self, id: u64) {
        if let Some(leg) = self.legs.take(id)
            && let LegEnd::Node(node) = leg.to
        {
            if leg.from == LegEnd::Client || !self.proxy.config.detect_down {
                self.operation_step(leg.operation, OperationStep::NodeDown(node));
            }
            self.ended_legs.push(leg);
        }
    }

    fn send_leg(&mut self, operation: u64, attempt: u32, ends: (LegEnd, LegEnd), load: LegLoad) {
        let leg = self.new_leg(operation, attempt, ends, load);
        self.dispatch(leg);
    }

    /// The leg gets its id and its time of arrival when it is sent.
    const fn new_leg(
        &self,
        operation: u64,
        attempt: u32,
        (from, to): (LegEnd, LegEnd),
        load: LegLoad,
    ) -> Leg {
        Leg {
            id: 0,
            operation,
            attempt,
            from,
            to,
            load,
            sent: self.now,
            arrives: self.now,
            cause: self.event(),
            session: None,
            is_repeated: false,
            hint: None,
            is_withdrawn: false,
        }
    }

    fn dispatch(&mut self, leg: Leg) {
        if self.trail(leg.operation).is_some() {
            return self.send_on_connection(leg, false);
        }

        let latency = self.latency_of(&leg);
        let (id, arrives) = self.legs.send(leg, latency);
        self.schedule(arrives, Trigger::Leg(id));
    }

    /// No leg is faster than the way between its regions, unless its client has a distance of its own.
    fn latency_of(&self, leg: &Leg) -> SpanRange {
        let config = &self.config;
        let has_places = !config.distances.is_empty() || !config.regions.is_empty();
        let mut distance = None;
        let mut between_regions = None;
        if has_places
            && let Some(node) = leg.server()
            && let Some(record) = self.clients.record(leg.operation)
        {
            distance = config.distance(record.client, node);
            let region = self.region_of_sender(record);
            between_regions = region.and_then(|region| self.latency_across(region, leg));
        }

        let is_instant =
            leg.load == LegLoad::Request && self.requests.is_instant(leg.operation, leg.attempt);
        if is_instant && between_regions.is_none() {
            return SpanRange::exactly(Span::ZERO);
        }
        let latency = distance.or(between_regions);
        latency.unwrap_or(self.proxy.config.latency)
    }

    /// The latency that all links between the client's region and the server share, in the leg's direction. If they share
    /// none, it is that of the two regions. `None` for a server in the client's own region.
    fn latency_across(&self, of_client: RegionName, leg: &Leg) -> Option<SpanRange> {
        let regions = &self.config.regions;
        let server = leg.server()?;
        let usual = regions.latency(of_client, regions.of(server)?)?;

        let mut latencies = self.servers_in(of_client).iter().map(|neighbour| {
            if leg.to == LegEnd::Node(server) {
                self.link(neighbour, server).latency
            } else {
                self.link(server, neighbour).latency
            }
        });
        Some(latencies.all_equal_value().unwrap_or(usual))
    }

    /// A request that begins at a server, or beside one, comes from that server's region.
    pub fn region_of_sender(&self, record: &OperationRecord) -> Option<RegionName> {
        let regions = &self.config.regions;
        let beside = self.trail(record.number).map(|trail| trail.beside);
        if let Some(server) = beside.or_else(|| self.named_server_of(record.number)) {
            return regions.of(server);
        }
        let of_load = self.clients.get(record.client)?.region;
        of_load
            .or_else(|| self.config.region_of_client(record.client))
            .or_else(|| regions.first())
    }

    pub(super) fn operation_step(&mut self, number: u64, step: OperationStep) {
        self.emit(Happening::Operation { number, step });
    }
}
