//! Clients, and the records of their operations.

use std::collections::VecDeque;
use std::sync::Arc;

use flotilla_raft::{NodeId, Span, Time};
use serde::Serialize;

use super::regions::RegionName;
use crate::recent_vec::RecentVec;
use crate::sim::kv::{ClientId, Operation, Response};

/// The outcome of an operation as its client knows it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Outcome {
    Pending,
    /// The operation was executed.
    Ok(Response),
    /// The operation was certainly not executed.
    Failed(OperationFailure),
    /// No answer came in time: the operation may have been executed, or may still be.
    Unknown,
}

/// The reason why an operation was not executed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum OperationFailure {
    /// A compare-and-set found this value, or no key.
    Mismatch(Option<Arc<str>>),
    /// This node was asked directly and does not lead.
    NotLeader(NodeId),
    /// This node was asked directly and refused the connection.
    Down(NodeId),
}

/// A run keeps the records of this many operations at least, and of twice as many at most. With
/// five nodes and 50 writes a second, that covers the last million events.
pub const OPERATIONS_KEPT: usize = 1 << 16;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OperationRecord {
    /// Number within the run, from 1.
    pub number: u64,
    pub client: ClientId,
    /// Number among the client's operations, from 1.
    pub sequence: u64,
    pub operation: Operation,
    /// The node that the client asked directly, without the proxy.
    pub direct: Option<NodeId>,
    /// The time of the request.
    pub asked: Time,
    /// The time of sending; a client sends an operation only when the previous one has ended.
    pub began: Option<Time>,
    /// The time when the client learned the outcome.
    pub ended: Option<Time>,
    pub outcome: Outcome,
    /// The last node that was asked.
    pub asked_of: Option<NodeId>,
    pub answered_by: Option<NodeId>,
    /// Number of attempts at all nodes.
    pub tries: u32,
}

impl OperationRecord {
    /// Returns the time between request and answer, which includes the wait for the client's
    /// earlier operations.
    pub fn waited(&self) -> Option<Span> {
        Some(self.ended?.since(self.asked))
    }

    /// `true` if the server that was asked could not serve the operation at all. Measurements count no wait for it,
    /// because a quick refusal would look like a quick service.
    pub const fn is_refused(&self) -> bool {
        matches!(
            self.outcome,
            Outcome::Failed(OperationFailure::NotLeader(_) | OperationFailure::Down(_))
        )
    }
}

/// Numbers of operations by outcome.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug, Serialize)]
pub struct OutcomeCounts {
    pub ok: u64,
    pub failed: u64,
    pub unknown: u64,
    pub pending: u64,
}

impl OutcomeCounts {
    /// Number of all operations, which is also the number of the latest one.
    pub const fn all(self) -> u64 {
        self.ok + self.failed + self.unknown + self.pending
    }
}

/// A client with a session, which sends one operation at a time.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Client {
    name: Arc<str>,
    /// `true` once a `request` has used its session. Its name then means nothing to a reader.
    pub(super) is_for_requests: bool,
    /// The region of its load.
    pub(super) region: Option<RegionName>,
    operations: u64,
    current: Option<u64>,
    queue: VecDeque<u64>,
    last_read: Option<Option<Arc<str>>>,
    /// The time when the client opened its session.
    opened: Option<Time>,
    /// The arrival of the first attempt that left without a session.
    first_opened: Option<Time>,
}

impl Client {
    pub const fn name(&self) -> &Arc<str> {
        &self.name
    }

    /// Returns the result of the client's last read; the inner `None` means that the key was
    /// absent.
    pub(crate) const fn last_read(&self) -> Option<&Option<Arc<str>>> {
        self.last_read.as_ref()
    }

    /// `false` until its first operation.
    pub const fn has_asked(&self) -> bool {
        self.operations > 0
    }

    /// Returns the number of the operation that waits for its answer.
    pub const fn current(&self) -> Option<u64> {
        self.current
    }

    /// Number of operations that the client has not sent yet.
    pub(super) fn backlog(&self) -> usize {
        self.queue.len()
    }
}

/// All clients, the records of their latest operations, and those of all open operations.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(super) struct Clients {
    clients: Vec<Client>,
    records: RecentVec<OperationRecord>,
    /// Numbers of the operations that bypass the proxy: few, because only a user or a scenario
    /// makes them.
    direct: Arc<Vec<u64>>,
    tally: OutcomeCounts,
    /// Number of operations that a load never asked for.
    pub(super) skipped: u64,
}

impl Clients {
    /// Returns the client with this name; creates it if it is new.
    pub(super) fn named(&mut self, name: &str) -> ClientId {
        let position = self.clients.iter().position(|client| &*client.name == name);
        let position = position.unwrap_or_else(|| {
            self.clients.push(Client {
                name: name.into(),
                is_for_requests: false,
                region: None,
                operations: 0,
                current: None,
                queue: VecDeque::new(),
                last_read: None,
                opened: None,
                first_opened: None,
            });
            self.clients.len() - 1
        });
        ClientId(position as u32)
    }

    pub(super) fn use_for_requests(&mut self, id: ClientId) {
        self.clients[id.0 as usize].is_for_requests = true;
    }

    pub(super) fn set_region(&mut self, id: ClientId, region: Option<RegionName>) {
        self.clients[id.0 as usize].region = region;
    }

    /// The time when the client opened its present session, if it has one.
    pub(super) fn session(&self, id: ClientId) -> Option<Time> {
        self.clients[id.0 as usize].opened
    }

    /// The session of all attempts that left before the client had one. It opens when the first of them arrives.
    pub(super) fn first_session(&mut self, id: ClientId, now: Time) -> Time {
        let client = &mut self.clients[id.0 as usize];
        let first = *client.first_opened.get_or_insert(now);
        client.opened.get_or_insert(first);
        first
    }

    /// Opens a new session, because the old one has expired at `time` of the state machine.
    pub(super) fn open_session(&mut self, id: ClientId, time: Time, now: Time) {
        let opened = &mut self.clients[id.0 as usize].opened;
        *opened = (*opened).max(Some(time.max(now)));
    }

    pub(super) fn get(&self, id: ClientId) -> Option<&Client> {
        self.clients.get(id.0 as usize)
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &Client> {
        self.clients.iter()
    }

    pub(super) const fn count(&self) -> usize {
        self.clients.len()
    }

    pub(super) const fn tally(&self) -> OutcomeCounts {
        self.tally
    }

    pub(super) const fn records(&self) -> &RecentVec<OperationRecord> {
        &self.records
    }

    /// Returns `None` if the record was forgotten.
    pub(super) fn record(&self, number: u64) -> Option<&OperationRecord> {
        self.records.get(position(number))
    }

    /// Panics unless the operation is open.
    pub(super) fn record_mut(&mut self, number: u64) -> &mut OperationRecord {
        self.records
            .get_mut(position(number))
            .expect("the record of an open operation is kept")
    }

    /// `true` if the client still waits for the outcome.
    pub(super) fn is_open(&self, number: u64) -> bool {
        self.record(number)
            .is_some_and(|record| record.outcome == Outcome::Pending)
    }

    /// `true` if the operation bypasses the proxy.
    pub(super) fn is_direct(&self, number: u64) -> bool {
        match self.record(number) {
            Some(record) => record.direct.is_some(),
            None => self.direct.contains(&number),
        }
    }

    /// From now on, an open operation bypasses the proxy and goes to this node.
    pub(super) fn redirect(&mut self, number: u64, node: NodeId) {
        if self.record_mut(number).direct.replace(node).is_none() {
            Arc::make_mut(&mut self.direct).push(number);
        }
    }

    /// `true` if there are enough old records to forget some.
    pub(super) fn has_surplus(&self) -> bool {
        self.records.is_due(OPERATIONS_KEPT)
    }

    /// Forgets old records, except those of open operations and of the operations `under_way`.
    pub(super) fn forget_old(&mut self, under_way: impl Iterator<Item = u64>) {
        self.records
            .forget_older_half(needed(&self.clients, under_way));
    }

    /// Forgets all records, with the same exceptions.
    pub(super) fn forget_all(&mut self, under_way: impl Iterator<Item = u64>) {
        self.records.keep_only(needed(&self.clients, under_way));
    }

    /// Takes over the records that a later state of the run has.
    pub(super) fn recall(&mut self, later: &RecentVec<OperationRecord>) {
        self.records.recall(later);
    }

    /// Records a new operation. Returns its number, and `true` if the client can send it at once.
    pub(super) fn add_operation(
        &mut self,
        client: ClientId,
        operation: Operation,
        direct: Option<NodeId>,
        now: Time,
    ) -> (u64, bool) {
        let number = self.records.len() as u64 + 1;
        let asking = &mut self.clients[client.0 as usize];
        asking.operations += 1;

        self.records.push(OperationRecord {
            number,
            client,
            sequence: asking.operations,
            operation,
            direct,
            asked: now,
            began: None,
            ended: None,
            outcome: Outcome::Pending,
            asked_of: None,
            answered_by: None,
            tries: 0,
        });
        if direct.is_some() {
            Arc::make_mut(&mut self.direct).push(number);
        }
        self.tally.pending += 1;

        let is_free = asking.current.is_none();
        if is_free {
            asking.current = Some(number);
        } else {
            asking.queue.push_back(number);
        }
        (number, is_free)
    }

    /// Records the outcome of an operation. Returns the client's next one, which can now be sent.
    pub(super) fn finish(&mut self, number: u64, outcome: Outcome, now: Time) -> Option<u64> {
        self.tally.pending -= 1;
        match outcome {
            Outcome::Ok(_) => self.tally.ok += 1,
            Outcome::Failed(_) => self.tally.failed += 1,
            Outcome::Unknown | Outcome::Pending => self.tally.unknown += 1,
        }
        let record = self.record_mut(number);
        record.outcome = outcome.clone();
        record.ended = Some(now);
        let client = record.client;
        let client = &mut self.clients[client.0 as usize];
        if let Outcome::Ok(Response::Value(value)) = outcome {
            client.last_read = Some(value);
        }
        client.current = client.queue.pop_front();
        client.current
    }
}

/// The positions of the records that the simulation may still read.
fn needed(clients: &[Client], under_way: impl Iterator<Item = u64>) -> impl Iterator<Item = usize> {
    let open = clients
        .iter()
        .flat_map(|client| client.current.iter().chain(&client.queue));
    open.copied().chain(under_way).map(position)
}

/// Returns the position in `records`.
const fn position(number: u64) -> usize {
    (number - 1) as usize
}
