//! Records the past of a figure's run as bars in true time: terms, leases, promises, and the time without commits.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use flotilla_explain::Run;
use flotilla_raft::{NodeId, Term, Time};
use flotilla_simulator::scenario::Advance;
use flotilla_simulator::sim::Server;

/// The end of a period that still lasts.
const OPEN: Time = Time(u64::MAX);

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TermRole {
    pub term: Term,
    pub leads: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LaneBar {
    pub state: TermRole,
    /// It may end in the future.
    pub period: Range<Time>,
}

#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct ServerLanes {
    /// A server has no bar while it is down.
    pub terms: BTreeMap<NodeId, Vec<LaneBar>>,
    /// A leader's latest lease in each term, and a follower's latest promise.
    pub leases: BTreeMap<NodeId, Vec<LaneBar>>,
    /// The periods in which no leader could commit.
    pub standstills: Vec<Range<Time>>,
}

/// Repeats the shown run, because a run does not remember these periods.
pub(super) struct LaneRecorder {
    run: Run,
    lanes: ServerLanes,
}

impl LaneRecorder {
    pub(crate) fn new(shown: &Run) -> Self {
        Self {
            run: Run::new(shown.script().clone(), shown.world().seed()),
            lanes: ServerLanes::default(),
        }
    }

    pub(crate) fn leads_to(&self, shown: &Run) -> bool {
        Arc::ptr_eq(self.run.script(), shown.script()) && self.run.ticks() <= shown.ticks()
    }

    pub(crate) fn catch_up(&mut self, shown: &Run) -> &ServerLanes {
        let now = shown.world().now();
        while self.run.ticks() < shown.ticks() && self.run.advance(now) != Advance::Idle {
            self.lanes.observe(&self.run);
        }
        &self.lanes
    }
}

impl ServerLanes {
    fn observe(&mut self, run: &Run) {
        let now = run.world().now();
        for server in run.world().servers() {
            let state = TermRole {
                term: server.hard_state().current_term,
                leads: server.is_leader(),
            };
            let terms = self.terms.entry(server.id()).or_default();
            note_term(terms, server.is_up().then_some(state), now);
            let leases = self.leases.entry(server.id()).or_default();
            note_lease(leases, state, running_lease(server, now), now);
        }

        let open = self.standstills.last_mut().filter(|last| last.end == OPEN);
        match (open, run.tallies().can_commit()) {
            (Some(standstill), true) => standstill.end = now,
            (None, false) => self.standstills.push(now..OPEN),
            (Some(_), false) | (None, true) => {}
        }
    }
}

fn note_term(bars: &mut Vec<LaneBar>, state: Option<TermRole>, now: Time) {
    if let Some(last) = bars.last_mut()
        && last.period.end == OPEN
    {
        if Some(last.state) == state {
            return;
        }
        last.period.end = now;
    }
    bars.extend(state.map(|state| LaneBar {
        state,
        period: now..OPEN,
    }));
}

fn note_lease(bars: &mut Vec<LaneBar>, state: TermRole, running: Option<Range<Time>>, now: Time) {
    if let Some(last) = bars.last_mut() {
        last.period.end = last.period.end.min(now);
    }
    if let Some(period) = running {
        bars.pop_if(|last| last.state == state);
        bars.push(LaneBar { state, period });
    }
}

/// A leader's lease or another server's promise, in true time. `None` if it has run out.
fn running_lease(server: &Server, now: Time) -> Option<Range<Time>> {
    let node = server.node()?;
    let (start, length) = if node.is_leader() {
        node.latest_lease()?
    } else {
        node.latest_promise()?
    };

    let own_now = server.clock_shows(now);
    let age = server.clock_rate().true_span(own_now.since(start));
    let left = server
        .clock_rate()
        .true_span((start + length).since(own_now));
    (left.0 > 0).then(|| Time(now.0.saturating_sub(age.0))..now + left)
}
