//! Finds the standstills of a run, which the manual calls outages. Every number about them comes from here.
//!
//! A standstill begins when no leader [can commit](super::can_commit). It also begins when the leader has made no
//! progress for the time of [`patience`], although an entry of its own term is uncommitted or a read is unconfirmed.
//! It then counts from the append or from the sending of the read, or from the last progress if that is later. It ends
//! at the next progress, or when a leader can commit and has no such work.
//!
//! Progress is a commit. While no entry waits, a confirmed read is progress, too.
//!
//! The first election is a standstill only for as long as there has never been a leader.

use std::ops::Range;

use flotilla_raft::{LogIndex, Node, Span, Time};

use crate::sim::{Server, World};

/// The standstills up to one moment.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Standstills {
    pub count: usize,
    pub total: Span,
    /// The length of the last one, if it has not ended. Then `total` is a lower bound.
    pub ongoing: Option<Span>,
}

impl Standstills {
    fn add(&mut self, length: Span) {
        self.count += 1;
        self.total = self.total + length;
    }

    /// Tells if an operation that is open at the end of a run counts as a wait without an end. A young one in a
    /// working cluster does not: every load has such operations under way. `timeout` is that of the proxy.
    pub fn makes_overdue(self, waited: Span, timeout: Span) -> bool {
        self.ongoing.is_some() || waited >= timeout
    }
}

/// A time without progress.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct ProgressGap {
    since: Time,
    /// The gap is a standstill if it lasts until this time.
    overdue_at: Time,
}

impl ProgressGap {
    const fn certain(since: Time) -> Self {
        Self {
            since,
            overdue_at: since,
        }
    }

    fn is_standstill(self, now: Time) -> bool {
        now > self.since && now >= self.overdue_at
    }
}

/// The state of the commits after an event.
#[derive(Clone, Copy)]
pub(super) struct CommitState {
    /// The highest index that was ever committed.
    pub(super) committed: LogIndex,
    /// The event has raised that index.
    pub(super) has_committed: bool,
    pub(super) has_confirmed_read: bool,
    pub(super) can_commit: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct StandstillMeter {
    pub(super) has_had_leader: bool,
    gap: Option<ProgressGap>,
    /// The end of the first election or of a standstill counts, too.
    last_progress: Time,
    pub(super) ended: Standstills,
}

impl StandstillMeter {
    pub(super) fn new(start: Time) -> Self {
        Self {
            has_had_leader: false,
            gap: Some(ProgressGap::certain(start)),
            last_progress: start,
            ended: Standstills::default(),
        }
    }

    /// Returns the standstill that the world's last event ends.
    pub(super) fn observe(&mut self, world: &World, state: CommitState) -> Option<Range<Time>> {
        let now = world.now();
        let leader = world.leader().and_then(|id| world.server(id));
        if !self.has_had_leader {
            leader?;
            self.has_had_leader = true;
            self.gap = None;
            self.last_progress = now;
        }

        let entry_waits = leader.is_some_and(|leader| has_own_entry_above(leader, state.committed));
        let is_waiting = entry_waits || leader.is_some_and(has_unconfirmed_read);
        let has_progressed = state.has_committed || state.has_confirmed_read && !entry_waits;
        let goes_on = has_progressed || state.can_commit && !is_waiting;
        let ended = self.gap.take_if(|_| goes_on).filter(|gap| {
            // A reply that was under way can still bring progress just after a fault. The standstill begins there.
            let is_straggler = !state.can_commit && now.since(gap.since) < patience(world);
            gap.is_standstill(now) && !is_straggler
        });
        if let Some(gap) = ended {
            self.ended.add(now.since(gap.since));
        }

        if has_progressed || ended.is_some() {
            self.last_progress = now;
        }

        if !state.can_commit && self.ongoing_since(now).is_none() {
            self.gap = Some(ProgressGap::certain(now));
        } else if is_waiting && self.gap.is_none() {
            let mut since = now;
            if !entry_waits && self.last_progress < now {
                since =
                    first_read_at_leader(world).map_or(now, |sent| sent.max(self.last_progress));
            }
            self.gap = Some(ProgressGap {
                since,
                overdue_at: now + patience(world),
            });
        }
        ended.map(|gap| gap.since..now)
    }

    pub(super) fn ongoing_since(&self, now: Time) -> Option<Time> {
        let gap = self.gap.filter(|gap| gap.is_standstill(now))?;
        Some(gap.since)
    }

    pub(super) fn until(&self, now: Time) -> Standstills {
        let mut all = self.ended;
        if let Some(since) = self.ongoing_since(now) {
            all.add(now.since(since));
            all.ongoing = Some(now.since(since));
        }
        all
    }
}

fn has_own_entry_above(leader: &Server, committed: LogIndex) -> bool {
    leader.log().last_index() > committed && !leader.lacks_own_entry()
}

fn has_unconfirmed_read(leader: &Server) -> bool {
    let waiting = leader.node().map(Node::waiting).unwrap_or_default();
    waiting.early_reads + waiting.confirming_reads > 0
}

/// The earliest time at which a client sent a read that now waits for the leader. It may have waited at followers.
fn first_read_at_leader(world: &World) -> Option<Time> {
    let leader = world.leader();
    let sent = world.sent_operations();
    let reads = sent.filter(|record| record.operation.is_read() && record.asked_of == leader);
    reads.filter_map(|record| record.began).min()
}

/// The cluster's longest election timeout, or the proxy's timeout if that is shorter. The settings of single servers
/// do not count, because a client knows nothing of them.
fn patience(world: &World) -> Span {
    let election_timeout = world.config().raft.election_timeout.high();
    election_timeout.min(world.proxy().timeout)
}
