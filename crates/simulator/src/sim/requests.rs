//! Requests: operations that a person sends by hand, each in a session of its own. A write has no deadline: it stays
//! open until a definite reply, so that a retry can use its session and its number.
//!
//! `lab_clients` sends the requests that have a place in the network. This file sends the placeless ones of lessons,
//! homework and older runs. They reach a named server or the true leader without latency, across any cut. A read then
//! goes the usual way of `service`.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use flotilla_raft::{NodeId, Refusal, Span, Time};

use super::client::{OperationFailure, Outcome};
use super::config::{ReadFrom, ReadMode};
use super::event::OperationStep;
use super::legs::{Leg, LegEnd, OperationAnswer};
use super::obstacle::Obstacle;
use super::queue::Trigger;
use super::world::World;
use crate::sim::kv::{ClientId, Operation};

/// The limit on open requests, and on the ended requests that a run remembers.
pub const REQUESTS_MAX: usize = 40;

/// The wait after a refusal. A leader that transfers its leadership would only refuse again.
const PAUSE: Span = Span::from_millis(20);

/// With the default latency, a write is committed long before this time.
const LATE: Span = Span::from_millis(100);

/// The state of an open request, as its client knows it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RequestState {
    WaitsForLeader,
    /// The last attempt began at this time.
    Sent(Time),
    /// The server crashed or stepped down before it replied.
    Unknown,
}

#[derive(Clone, Copy, Debug)]
struct PlacelessRequest {
    state: RequestState,
    is_read: bool,
    /// The server that the person has named.
    node: Option<NodeId>,
    /// An earlier attempt may take effect, so the client must keep its session.
    is_retry: bool,
    /// A crash has ended the last attempt whose outcome is unknown.
    has_lost_connection: bool,
}

#[derive(Clone, Default, Debug)]
pub(super) struct Requests {
    /// By the number of the operation, which is the order of the presses.
    open: BTreeSet<u64>,
    placeless: BTreeMap<u64, PlacelessRequest>,
    ended: VecDeque<u64>,
    /// The server that the person has named for an open or ended request.
    named: BTreeMap<u64, NodeId>,
    /// `true` while the queue has a [`Trigger::Request`].
    is_scheduled: bool,
    paused_until: Time,
    pub(super) auto_retry: bool,
}

impl Requests {
    fn abandon(&mut self, number: u64, has_lost_connection: bool) {
        let request = self.get_mut(number);
        request.state = RequestState::Unknown;
        request.has_lost_connection = has_lost_connection;
    }

    pub(super) fn is_placeless_write(&self, number: u64) -> bool {
        self.placeless
            .get(&number)
            .is_some_and(|request| !request.is_read)
    }

    /// `true` if this attempt travels without latency. The proxy's further attempts at a read take their time.
    pub(super) fn is_instant(&self, number: u64, attempt: u32) -> bool {
        self.placeless
            .get(&number)
            .is_some_and(|request| !request.is_read || attempt <= 1)
    }

    pub(super) fn end(&mut self, number: u64) {
        if self.open.remove(&number) {
            self.placeless.remove(&number);
            if let Some(oldest) = self.ended.remove(REQUESTS_MAX - 1) {
                self.named.remove(&oldest);
            }
            self.ended.push_front(number);
        }
    }

    fn get_mut(&mut self, number: u64) -> &mut PlacelessRequest {
        self.placeless
            .get_mut(&number)
            .expect("the request is open")
    }
}

impl World {
    /// The numbers of the open requests, the oldest first.
    pub fn open_requests(&self) -> impl DoubleEndedIterator<Item = u64> {
        self.requests.open.iter().copied()
    }

    /// The numbers of the open requests, and then of the latest ones that have ended.
    pub fn requests(&self) -> impl Iterator<Item = u64> {
        self.open_requests()
            .chain(self.requests.ended.iter().copied())
    }

    /// The server to which the person has sent one of these requests. A retry may have gone elsewhere.
    pub fn named_server_of(&self, number: u64) -> Option<NodeId> {
        self.requests.named.get(&number).copied()
    }

    /// `None` unless the operation is an open request.
    pub fn request_state(&self, number: u64) -> Option<RequestState> {
        match self.lab_client_of(number) {
            Some(client) => client.state(number),
            None => Some(self.requests.placeless.get(&number)?.state),
        }
    }

    /// For a request in the state [`RequestState::Unknown`], `true` if its server has crashed instead of replying.
    pub fn has_lost_connection(&self, number: u64) -> bool {
        match self.lab_client_of(number) {
            Some(client) => client.has_lost_connection(number),
            None => self
                .requests
                .placeless
                .get(&number)
                .is_some_and(|request| request.has_lost_connection),
        }
    }

    /// `true` for an open write that is late, or whose server will never reply.
    pub fn is_stuck(&self, number: u64) -> bool {
        match self.request_state(number) {
            None | Some(RequestState::WaitsForLeader) => false,
            Some(RequestState::Sent(at)) => at + LATE < self.now && self.is_open_write(number),
            Some(RequestState::Unknown) => true,
        }
    }

    /// `true` while a client expects a reply. A stuck write and a search in vain do not count, because they may last for ever.
    pub fn expects_reply(&self) -> bool {
        self.expects_reply_except(|_| false)
    }

    /// The same without the requests that the caller knows to be held up.
    pub fn expects_reply_except(&self, is_held_up: impl Fn(u64) -> bool) -> bool {
        let stuck = self.open_requests().filter(|&number| {
            self.is_stuck(number) && !self.has_reply_under_way(number)
                || self.searches_in_vain(number)
                || is_held_up(number)
        });
        self.tally().pending > stuck.count() as u64
    }

    pub const fn has_auto_retry(&self) -> bool {
        self.requests.auto_retry
    }
}

impl World {
    pub(super) fn must_take_request(&self, node: Option<NodeId>) -> Result<(), Obstacle> {
        if self.requests.open.len() >= REQUESTS_MAX {
            return Err(Obstacle::TooManyRequests(REQUESTS_MAX));
        }
        node.map_or(Ok(()), |id| self.must_exist(id))
    }

    pub(super) fn is_open_write(&self, number: u64) -> bool {
        self.requests.open.contains(&number)
            && self
                .operation(number)
                .is_some_and(|record| !record.operation.is_read())
    }

    /// Returns the number of the new request. Its client must be free.
    pub(super) fn open_request(
        &mut self,
        client: ClientId,
        operation: Operation,
        node: Option<NodeId>,
    ) -> u64 {
        self.clients.use_for_requests(client);
        let (number, _) = self.record_operation(client, operation, node);
        self.clients.record_mut(number).began = Some(self.now);
        self.requests.open.insert(number);
        number
    }

    pub(super) fn request(&mut self, operation: Operation, node: Option<NodeId>) {
        let is_read = operation.is_read();
        let is_for_any_server = is_read
            && (self.proxy.config.reads == ReadFrom::Followers
                || self.config.raft.reads == ReadMode::Local);
        let client = self.free_client();
        let number = self.open_request(client, operation, node);
        let request = PlacelessRequest {
            state: RequestState::WaitsForLeader,
            has_lost_connection: false,
            is_read,
            node,
            is_retry: false,
        };
        self.requests.placeless.insert(number, request);
        self.requests.named.extend(node.map(|node| (number, node)));
        if node.is_some() || is_for_any_server || self.due_request() == Some(number) {
            self.send_request(number);
        }
    }

    /// Sends an open write to the leader, or lets it wait for one.
    pub(super) fn retry(&mut self, number: u64) {
        if let Some(trail) = self.trail(number) {
            return self.retry_at_client(trail.beside, number);
        }

        let request = self.requests.get_mut(number);
        request.is_retry |= request.state != RequestState::WaitsForLeader;
        request.state = RequestState::WaitsForLeader;
        request.node = None;
        self.operation_step(number, OperationStep::Retried);
    }

    /// Passes over a client with an attempt under way, whose session a new one would end.
    fn free_client(&mut self) -> ClientId {
        let mut count = 0;
        loop {
            count += 1;
            let id = self.clients.named(&format!("lab-{count}"));
            let is_busy = self
                .client(id)
                .is_some_and(|client| client.current().is_some());
            if !is_busy && !self.has_leg_under_way(id) {
                return id;
            }
        }
    }

    fn has_leg_under_way(&self, client: ClientId) -> bool {
        self.legs.iter().any(|leg| {
            self.operation(leg.operation)
                .is_some_and(|record| record.client == client)
        })
    }

    /// The oldest request that should go to the leader now.
    fn due_request(&self) -> Option<u64> {
        let leader = self.leader()?;
        self.requests
            .placeless
            .keys()
            .copied()
            .find(|&number| self.request_is_due(number, leader))
    }

    fn request_is_due(&self, number: u64, leader: NodeId) -> bool {
        let request = self.requests.placeless[&number];
        let retries = self.requests.auto_retry && !request.is_read && request.node.is_none();
        match request.state {
            RequestState::WaitsForLeader => true,
            RequestState::Unknown => retries,
            RequestState::Sent(at) => {
                retries
                    && at + self.proxy.config.timeout <= self.now
                    && !self.was_last_sent_to(number, leader)
            }
        }
    }

    fn was_last_sent_to(&self, number: u64, node: NodeId) -> bool {
        self.operation(number)
            .is_some_and(|record| record.asked_of == Some(node))
    }

    /// Runs after every event. Each due request leaves in an event of its own, which keeps their order.
    #[inline]
    pub(super) fn schedule_request(&mut self) {
        if !self.requests.placeless.is_empty()
            && !self.requests.is_scheduled
            && self.due_request().is_some()
        {
            self.requests.is_scheduled = true;
            self.schedule(self.now.max(self.requests.paused_until), Trigger::Request);
        }
    }

    pub(super) fn request_due(&mut self) {
        self.requests.is_scheduled = false;
        let Some(number) = self.due_request() else {
            return;
        };
        if self.request_state(number) != Some(RequestState::WaitsForLeader) {
            self.retry(number);
        }
        self.send_request(number);
    }

    fn send_request(&mut self, number: u64) {
        let request = self.requests.get_mut(number);
        request.state = RequestState::Sent(self.now);
        let request = *request;
        let record = self.clients.record_mut(number);
        let client = record.client;
        let attempt = record.tries + 1;
        if !request.is_retry {
            // The client's last session may have expired while the person did something else.
            self.clients.open_session(client, self.now, self.now);
        }
        if request.is_read {
            self.proxy.presume(self.leader());
            self.client_sends(number);
        } else if let Some(node) = request.node.or(self.leader()) {
            self.clients.redirect(number, node);
            self.try_node(number, LegEnd::Client, node, attempt);
        }
    }

    /// The client of an open write hears that `node` has not executed an attempt.
    pub(super) fn write_refused(&mut self, leg: &Leg, answer: &OperationAnswer, node: NodeId) {
        let number = leg.operation;
        let request = *self.requests.get_mut(number);
        let record = self.clients.record_mut(number);
        if leg.attempt != record.tries || request.state == RequestState::WaitsForLeader {
            return;
        }

        let client = record.client;
        let failure = match *answer {
            OperationAnswer::SessionExpired(time) => {
                self.operation_step(number, OperationStep::SessionExpired(node));
                self.clients.open_session(client, time, self.now);
                return if request.is_retry {
                    // A new session would not recognise the earlier attempt.
                    self.finish_operation(number, Outcome::Unknown);
                } else if request.node.is_some() {
                    self.send_request(number);
                } else {
                    self.wait_for_leader(number);
                };
            }
            OperationAnswer::Refused(refusal) => {
                self.operation_step(number, OperationStep::Refused(node, refusal));
                if refusal == Refusal::Deposed {
                    self.requests.abandon(number, false);
                    return;
                }
                OperationFailure::NotLeader(node)
            }
            OperationAnswer::ConnectionRefused => {
                self.operation_step(number, OperationStep::ConnectionRefused(node));
                OperationFailure::Down(node)
            }
            OperationAnswer::Response(_)
            | OperationAnswer::Unknown
            | OperationAnswer::ConnectionReset => return,
        };

        if request.node.is_some() {
            self.clients.record_mut(number).answered_by = Some(node);
            self.finish_operation(number, Outcome::Failed(failure));
        } else {
            self.wait_for_leader(number);
        }
    }

    fn wait_for_leader(&mut self, number: u64) {
        self.requests.get_mut(number).state = RequestState::WaitsForLeader;
        self.requests.paused_until = self.now + PAUSE;
    }

    /// Breaks the connections of the requests that wait at a crashed server. A reply that has left still arrives.
    pub(super) fn reset_requests(&mut self, node: NodeId) {
        for number in Vec::from_iter(self.open_requests()) {
            let attempt = self.clients.record_mut(number).tries;
            let is_under_way = self
                .legs
                .iter()
                .any(|leg| (leg.operation, leg.attempt) == (number, attempt));
            let waits = matches!(self.request_state(number), Some(RequestState::Sent(_)))
                && self.was_last_sent_to(number, node);
            if !waits || is_under_way {
                continue;
            }

            if self.trail(number).is_some() {
                self.disconnect(number, attempt, node, OperationAnswer::ConnectionReset);
            } else if self.requests.is_placeless_write(number) {
                self.requests.abandon(number, true);
                self.operation_step(number, OperationStep::ConnectionReset(node));
            }
        }
    }
}
