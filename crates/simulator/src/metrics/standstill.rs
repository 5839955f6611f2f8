//! Finds the standstills of a run, which the manual calls outages. Every number about them comes from here.
//!
//! A standstill begins when no leader [can commit](super::can_commit). It also begins when the leader has held an
//! uncommitted entry of its own term for the longest election timeout, and then counts from the append or the last
//! commit. It ends at a commit, or when a leader can commit and has no such entry.
//!
//! The first election is a standstill only for as long as there has never been a leader.

use std::ops::Range;

use flotilla_raft::{LogIndex, Span, Time};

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
}

/// A time without a commit. It is a standstill once it has lasted longer than `grace`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct CommitGap {
    since: Time,
    grace: Span,
}

impl CommitGap {
    const fn certain(since: Time) -> Self {
        Self {
            since,
            grace: Span::ZERO,
        }
    }

    fn is_standstill(self, now: Time) -> bool {
        now > self.since && now.since(self.since) >= self.grace
    }
}

/// The state of the commits after an event.
#[derive(Clone, Copy)]
pub(super) struct CommitState {
    /// The highest index that was ever committed.
    pub(super) committed: LogIndex,
    /// The event has raised that index.
    pub(super) has_committed: bool,
    pub(super) can_commit: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct StandstillMeter {
    pub(super) has_had_leader: bool,
    gap: Option<CommitGap>,
    pub(super) ended: Standstills,
}

impl StandstillMeter {
    pub(super) fn new(start: Time) -> Self {
        Self {
            has_had_leader: false,
            gap: Some(CommitGap::certain(start)),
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
        }

        let is_waiting = leader.is_some_and(|leader| has_own_entry_above(leader, state.committed));
        let goes_on = state.has_committed || state.can_commit && !is_waiting;
        let ended = self.gap.take_if(|_| goes_on).filter(|gap| {
            // A reply that was under way can still commit an entry just after a fault. The standstill begins there.
            let is_straggler = !state.can_commit && now.since(gap.since) < patience(world);
            gap.is_standstill(now) && !is_straggler
        });
        if let Some(gap) = ended {
            self.ended.add(now.since(gap.since));
        }

        if !state.can_commit && self.ongoing_since(now).is_none() {
            self.gap = Some(CommitGap::certain(now));
        } else if is_waiting && self.gap.is_none() {
            self.gap = Some(CommitGap {
                since: now,
                grace: patience(world),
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

/// The longest election timeout of any server.
fn patience(world: &World) -> Span {
    let servers = world.servers().iter();
    let timeouts = servers.map(|server| server.raft().election_timeout.high());
    timeouts.max().unwrap_or_default()
}
