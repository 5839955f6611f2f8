//! Records how well a cluster serves its clients: the writes saved, the followers' lag, the open operations and
//! the standstills.

use std::collections::BTreeMap;
use std::ops::Range;

use flotilla_raft::{LogIndex, SharedVec, Span, Time};

use super::series::Series;
use super::standstill::StandstillMeter;
use super::tallies::Tallies;
use crate::sim::{Server, World};

#[derive(Clone, Debug)]
pub(super) struct ServiceHistory {
    pub(super) saved_writes: Series,
    pub(super) lag: Series,
    /// The numbers of the open operations, and the times at which they were asked for.
    pub(super) open: BTreeMap<u64, Time>,
    /// The proxy's timeout.
    pub(super) timeout: Span,
    pub(super) ended_standstills: SharedVec<Range<Time>>,
    /// As it was after the last event.
    pub(super) standstill: StandstillMeter,
}

impl ServiceHistory {
    pub(super) fn new(world: &World, tallies: &Tallies) -> Self {
        Self {
            saved_writes: Series::default(),
            lag: Series::default(),
            open: BTreeMap::new(),
            timeout: world.proxy().timeout,
            ended_standstills: SharedVec::default(),
            standstill: tallies.standstill,
        }
    }

    pub(super) fn note_standstills(&mut self, tallies: &Tallies) {
        self.standstill = tallies.standstill;
        if let Some(ended) = tallies.ended_standstill() {
            self.ended_standstills.push(ended);
        }
    }

    /// Goes back to the moment of `world`, which is in `cell`.
    pub(super) fn truncate(&mut self, cell: u32, world: &World, tallies: &Tallies) {
        self.saved_writes.forget_from(cell);
        self.lag.forget_from(cell);

        let open = world.open_operations();
        self.open = open.map(|record| (record.number, record.asked)).collect();

        self.standstill = tallies.standstill;
        while self.ended_standstills.len() > self.standstill.ended.count {
            self.ended_standstills.pop();
        }
    }
}

/// The most entries of the leader that a member lacks, also one that is down. It is 0 without a leader.
pub(super) fn follower_lag(world: &World) -> u64 {
    let Some(leader) = world.leader().and_then(|id| world.server(id)) else {
        return 0;
    };

    let members = world.configuration_of(leader).members();
    let servers = members.iter().filter_map(|id| world.server(id));
    let last = leader.log().last_index().0;
    let lags = servers.map(|server| last - common_prefix(leader, server));
    lags.max().unwrap_or_default()
}

/// The length of the prefix in which both logs agree. An entry in a snapshot counts as equal.
fn common_prefix(one: &Server, other: &Server) -> u64 {
    let agree_at = |index| {
        let term = one.log().term_at(LogIndex(index));
        let terms = term.zip(other.log().term_at(LogIndex(index)));
        terms.is_none_or(|(one, other)| one == other)
    };

    let mut differing = one.log().last_index().min(other.log().last_index()).0;
    if agree_at(differing) {
        return differing;
    }

    let mut agreeing = 0;
    while agreeing + 1 < differing {
        let middle = u64::midpoint(agreeing, differing);
        if agree_at(middle) {
            agreeing = middle;
        } else {
            differing = middle;
        }
    }
    agreeing
}
