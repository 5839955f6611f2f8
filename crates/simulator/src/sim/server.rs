//! One server: a machine with a disk, a clock and a state machine, and the Raft node that runs on
//! it.

use flotilla_raft::{
    Configuration, Entry, HardState, LogIndex, MembershipChange, Node, NodeId, Output, Payload,
    Persistent, Settings, Snapshot, Span, Term, Time,
};
use flotilla_text::util::invariant::invariant;

use super::action::NodeChange;
use super::clock::{ClockRate, ServerClock};
use super::config::{Config, DiskConfig, RaftConfig, ReadMode};
use super::disk::Disk;
use super::event::EventId;
use super::queue::{QueuedEvent, Trigger};
use super::random::Stream;
use super::retries::WaitingRetries;
use crate::sim::kv::{SharedCommand, Store};

/// Bytes of a snapshot in one message. The state of a handwritten scenario fits into one message; a
/// load leaves enough for several, so that users see the transfer.
const SNAPSHOT_CHUNK: usize = 4096;

/// A timer with at most one event in the queue. Rearming it only moves the deadline: an event that
/// comes too early is queued again.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(super) struct QueuedTimer {
    armed: Option<ArmedTimer>,
    /// The time of the timer's event in the queue.
    queued: Option<Time>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ArmedTimer {
    /// The time when the timer was last set.
    pub since: Time,
    /// The true time when the timer fires, unless the clock's rate changes.
    pub fires: Time,
    /// The reading of the server's clock at that time.
    pub(super) deadline: Time,
    /// The reading of that clock when the timer was set.
    pub(super) started: Time,
    /// The event that set the timer.
    pub(super) cause: EventId,
}

impl ArmedTimer {
    /// The whole timeout, on the server's clock.
    pub fn length(&self) -> Span {
        self.deadline.since(self.started)
    }

    /// The part of the timeout that has passed at the true time `now`, on the clock of the timer's `server`.
    pub fn has_run(&self, server: &Server, now: Time) -> Span {
        server.clock_shows(now).since(self.started)
    }
}

/// The meaning of a timer's event in the queue.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum TimerDue {
    /// The timer was stopped or set again: ignore the event.
    Stale,
    /// Queue the event again for this time.
    Later(Time),
    Fires,
}

impl QueuedTimer {
    /// Sets the timer. Returns a time for which the caller must queue an event, if any.
    pub(super) fn arm(&mut self, armed: ArmedTimer) -> Option<Time> {
        self.armed = Some(armed);
        if self.queued.is_some_and(|queued| queued <= armed.fires) {
            return None;
        }
        self.queued = Some(armed.fires);
        self.queued
    }

    /// Adapts the timer to a new clock rate. Returns a time for which the caller must queue an
    /// event, if any.
    pub(super) fn follow_clock(&mut self, clock: &ServerClock, now: Time) -> Option<Time> {
        let armed = self.armed?;
        let fires = clock.true_time(armed.deadline, now);
        self.arm(ArmedTimer { fires, ..armed })
    }

    pub(super) const fn disarm(&mut self) {
        self.armed = None;
    }

    pub(super) const fn armed(&self) -> Option<ArmedTimer> {
        self.armed
    }

    /// Interprets the timer's event at `at`.
    pub(super) fn due(&mut self, at: Time) -> TimerDue {
        if self.queued != Some(at) {
            return TimerDue::Stale;
        }
        match self.armed {
            Some(armed) if armed.fires <= at => TimerDue::Fires,
            Some(armed) => {
                self.queued = Some(armed.fires);
                TimerDue::Later(armed.fires)
            }
            None => {
                self.queued = None;
                TimerDue::Stale
            }
        }
    }

    /// The timer's event has left the queue: the timer fires, or its server is paused.
    pub(super) const fn leave_queue(&mut self) {
        self.queued = None;
    }

    /// The server resumes. Returns a time for which the caller must queue an event, if any.
    pub(super) fn requeue(&mut self, now: Time) -> Option<Time> {
        if self.queued.is_some() {
            return None;
        }
        self.queued = self.armed.map(|armed| armed.fires.max(now));
        self.queued
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Power {
    Up(Box<Node<SharedCommand>>),
    /// The content of the disk.
    Down(Persistent<SharedCommand>),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Server {
    pub(super) id: NodeId,
    pub(super) power: Power,
    pub(super) store: Store,
    pub(super) retries: WaitingRetries,
    pub(super) paused: bool,
    /// Events kept until the server resumes. Some lie in the future, because the queue looks ahead.
    pub(super) held_events: Vec<QueuedEvent>,
    /// Completed writes that a hanging disk has not reported.
    pub(super) held_writes: Vec<QueuedEvent>,
    /// Settings that differ from those of the cluster.
    pub(super) own_settings: NodeChange,
    pub(super) started_with: RaftConfig,
    pub(super) starts: u32,
    was_wiped: bool,
    /// The term of the first entry that the last change of its log has deleted, if there was one.
    pub deleted_term: Option<Term>,
    /// The membership changes that waited in its memory at its last crash.
    pub lost_changes: Vec<MembershipChange>,
    /// The state that its last crash took, because the disk did not have it yet.
    pub lost_in_crash: Unwritten,
    pub(super) disk: Disk,
    pub(super) clock: ServerClock,
    pub(super) election_timer: QueuedTimer,
    pub(super) heartbeat_timer: QueuedTimer,
    pub(super) timeouts: Stream,
}

impl Server {
    pub(super) fn new(
        id: NodeId,
        seed: u64,
        clock: ServerClock,
        own_settings: NodeChange,
        persistent: Persistent<SharedCommand>,
    ) -> Self {
        Self {
            id,
            store: Store::default(),
            retries: WaitingRetries::default(),
            paused: false,
            held_events: Vec::new(),
            held_writes: Vec::new(),
            own_settings,
            started_with: RaftConfig::default(),
            starts: 0,
            was_wiped: false,
            deleted_term: None,
            lost_changes: Vec::new(),
            lost_in_crash: Unwritten::default(),
            disk: Disk::new(seed, id, persistent.hard_state),
            power: Power::Down(persistent),
            clock,
            election_timer: QueuedTimer::default(),
            heartbeat_timer: QueuedTimer::default(),
            timeouts: Stream::new(seed, "timeouts", u64::from(id.number())),
        }
    }

    /// Replaces the node by the content of its disk, and notes what is lost. Returns `false` if the server was down.
    pub(super) fn power_off(&mut self, now: Time, disk_config: DiskConfig) -> bool {
        self.finish_writes(now);
        let power = std::mem::replace(&mut self.power, Power::Down(Persistent::default()));
        let Power::Up(node) = power else {
            self.power = power;
            return false;
        };

        self.lost_changes = node.waiting_changes().collect();
        let durable = node.durable_index();
        let memory = node.into_persistent();
        let disk = self.disk.crash(memory.clone(), disk_config);
        self.lost_in_crash = Unwritten::between(&memory, durable, &disk);
        self.power = Power::Down(disk);
        true
    }

    /// Completes the writes that the disk has finished while the server was paused. The node has
    /// not heard of them.
    fn finish_writes(&mut self, now: Time) {
        if self.disk_hangs() {
            return;
        }
        for event in self.held_events.iter().filter(|event| event.at < now) {
            if let Trigger::Disk { seq, .. } = event.trigger {
                self.disk.complete(seq);
            }
        }
    }

    pub(super) fn wipe(&mut self) {
        invariant("only what is down is wiped", || !self.is_up());
        self.power = Power::Down(Persistent::default());
        self.disk.wipe();
        self.was_wiped = true;
    }

    /// Starts the node from its disk at the true time `now`, with all entries up to `commit`
    /// applied. Returns `false` if the server was up.
    pub(super) fn start(
        &mut self,
        configuration: Configuration,
        config: &Config,
        commit: LogIndex,
        now: Time,
        out: &mut Output<SharedCommand>,
    ) -> bool {
        let Power::Down(persistent) = &mut self.power else {
            return false;
        };
        let persistent = std::mem::take(persistent);

        let session_timeout = config.clients.session_timeout;
        // The promise uses the cluster's election timeout, not the server's own.
        let promise = config.raft.election_timeout.low();
        let config = config.raft.changed(self.own_settings);
        self.started_with = config;
        self.disk.start(persistent.snapshot.clone());

        let settings = Settings {
            max_batch: config.max_batch,
            max_inflight: config.max_inflight,
            pre_vote: config.pre_vote,
            check_quorum: config.check_quorum,
            election_timeout_min: config.election_timeout.low(),
            election_timeout_max: config.election_timeout.high(),
            lease: (config.reads == ReadMode::Lease).then_some(config.clock_bound),
            promise,
            snapshot_after: config.snapshot_after,
            snapshot_keeps: config.snapshot_keeps,
            write_before_send: config.write_before_send,
            fast_backup: config.fast_backup,
            no_op: config.no_op,
            snapshot_chunk: SNAPSHOT_CHUNK,
            policy: config.policy,
        };
        let mut node = Node::start(self.id, settings, configuration, persistent, commit, out);
        if self.starts > 0 {
            node.restarted(self.clock.shows(now));
        } else {
            node.never_promised();
        }

        self.store = Store::new(config.policy).with_session_timeout(session_timeout);
        for (_, entry) in node.log().iter_from(LogIndex(1)).take(commit.0 as usize) {
            if let flotilla_raft::Payload::Command(command) = &entry.payload {
                self.store.apply(command);
            }
        }

        self.power = Power::Up(Box::new(node));
        self.starts += 1;
        true
    }

    pub const fn id(&self) -> NodeId {
        self.id
    }

    /// Returns `None` if the server is down.
    pub fn node(&self) -> Option<&Node<SharedCommand>> {
        match &self.power {
            Power::Up(node) => Some(node),
            Power::Down(_) => None,
        }
    }

    /// `true` also for a paused server.
    pub const fn is_up(&self) -> bool {
        matches!(self.power, Power::Up(_))
    }

    pub fn disk_hangs(&self) -> bool {
        self.own_settings.disk_hangs == Some(true)
    }

    /// Settings that differ from those of the cluster.
    pub const fn own(&self) -> NodeChange {
        self.own_settings
    }

    /// The settings with which the node last started.
    pub const fn raft(&self) -> &RaftConfig {
        &self.started_with
    }

    pub const fn is_paused(&self) -> bool {
        self.paused
    }

    /// Up, and not paused.
    pub const fn is_running(&self) -> bool {
        self.is_up() && !self.paused
    }

    pub fn is_leader(&self) -> bool {
        self.node().is_some_and(Node::is_leader)
    }

    /// See [`Node::lacks_own_entry`]. `false` for a server that is down.
    pub fn lacks_own_entry(&self) -> bool {
        self.node().is_some_and(Node::lacks_own_entry)
    }

    /// The log of the node, or of the disk if the server is down.
    pub fn log(&self) -> &flotilla_raft::Log<SharedCommand> {
        match &self.power {
            Power::Up(node) => node.log(),
            Power::Down(persistent) => &persistent.log,
        }
    }

    /// The term and vote of the node, or of the disk if the server is down.
    pub fn hard_state(&self) -> HardState {
        match &self.power {
            Power::Up(node) => HardState {
                current_term: node.current_term(),
                voted_for: node.voted_for(),
            },
            Power::Down(persistent) => persistent.hard_state,
        }
    }

    /// The term and vote on the disk.
    pub const fn durable_hard_state(&self) -> HardState {
        self.disk.hard_state()
    }

    /// The last log index on the disk.
    pub fn durable_index(&self) -> LogIndex {
        match &self.power {
            Power::Up(node) => node.durable_index(),
            Power::Down(persistent) => persistent.log.last_index(),
        }
    }

    /// `true` if the disk has the committed entry: in the log, in the snapshot, or in the old log
    /// while a new snapshot is being written over it.
    pub fn keeps(&self, index: LogIndex, term: Term) -> bool {
        index <= self.durable_index() && self.log().covers(index, term)
            || self.disk.keeps_replaced(index, term)
    }

    /// `true` if the log has another entry of the same term at this index. That violates Log Matching.
    pub fn has_lookalike(&self, index: LogIndex, entry: &Entry<SharedCommand>) -> bool {
        let own = self.log().get(index);
        own.is_some_and(|own| are_lookalikes(own, entry))
    }

    /// The snapshot of the node, or of the disk if the server is down.
    pub fn snapshot(&self) -> Option<&Snapshot> {
        match &self.power {
            Power::Up(node) => node.snapshot(),
            Power::Down(persistent) => persistent.snapshot.as_ref(),
        }
    }

    /// The last index in the snapshot; 0 without a snapshot.
    pub fn snapshot_index(&self) -> LogIndex {
        self.snapshot()
            .map_or(LogIndex::ZERO, |snapshot| snapshot.last_index)
    }

    /// `true` if the server runs and has applied entries since its last snapshot.
    pub fn can_snapshot(&self) -> bool {
        !self.paused && self.node().is_some_and(Node::can_snapshot)
    }

    /// 0 if the server is down.
    pub fn commit_index(&self) -> LogIndex {
        self.node().map_or(LogIndex::ZERO, Node::commit_index)
    }

    /// 0 if the server is down.
    pub fn last_applied(&self) -> LogIndex {
        self.node().map_or(LogIndex::ZERO, Node::last_applied)
    }

    /// The state machine; empty if the server is down.
    pub const fn store(&self) -> &Store {
        &self.store
    }

    pub const fn clock_rate(&self) -> ClockRate {
        self.clock.rate()
    }

    /// Returns the clock's reading at a true time, now or later, unless its rate changes.
    pub fn clock_shows(&self, at: Time) -> Time {
        self.clock.shows(at)
    }

    /// Returns `None` if the timer does not run.
    pub const fn election_timer(&self) -> Option<ArmedTimer> {
        self.election_timer.armed()
    }

    /// Returns `None` if the timer does not run: only leaders have one.
    pub const fn heartbeat_timer(&self) -> Option<ArmedTimer> {
        self.heartbeat_timer.armed()
    }

    /// Number of starts.
    pub const fn starts(&self) -> u32 {
        self.starts
    }

    /// `true` if the server has ever lost its disk, and with it its promises.
    pub const fn was_wiped(&self) -> bool {
        self.was_wiped
    }

    /// Number of writes that are not durable yet.
    pub fn writes_under_way(&self) -> usize {
        self.disk.pending_writes()
    }
}

/// `true` if two entries at one index have the same term, but are known to differ.
pub fn are_lookalikes(one: &Entry<SharedCommand>, other: &Entry<SharedCommand>) -> bool {
    let is_known = one.payload != Payload::Unknown && other.payload != Payload::Unknown;
    one.term == other.term && one != other && is_known
}

/// The part of a server's persistent state that only its memory had.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Unwritten {
    /// The first and the last index.
    pub entries: Option<(LogIndex, LogIndex)>,
    pub term: Option<Term>,
    pub vote: Option<NodeId>,
}

impl Unwritten {
    /// The disk had the entries up to `durable`.
    fn between(
        memory: &Persistent<SharedCommand>,
        durable: LogIndex,
        disk: &Persistent<SharedCommand>,
    ) -> Self {
        let last = memory.log.last_index();
        let mut unsure = (durable.min(disk.log.last_index()).0 + 1..=last.0).map(LogIndex);
        let first = unsure.find(|&index| match memory.log.term_at(index) {
            Some(term) => !disk.log.covers(index, term),
            None => index > disk.log.last_index(),
        });

        let state = memory.hard_state;
        Self {
            entries: first.map(|first| (first, last)),
            term: Some(state.current_term).filter(|&term| term > disk.hard_state.current_term),
            vote: state.voted_for.filter(|_| state != disk.hard_state),
        }
    }
}
