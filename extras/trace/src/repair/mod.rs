//! Corrects the habits of hand-written logging that would otherwise look like violations.
//!
//! A program changes its term, vote, role, log and commit index one assignment at a time, and may
//! print in between. Such a mix of old and new is no state of the server if its next lines complete
//! the update and no other server has acted on it.
//!
//! Where a bug prints the same lines, the repair is a *guess*. Every repair keeps the printed line,
//! so that `readings` can check the run without it.

mod logs;
mod restarts;
mod roles;
mod votes;

use std::collections::BTreeMap;
use std::ops::Deref;

use flotilla_raft::{ObservedRole, Term};
pub(super) use restarts::infer_restarts;
pub(super) use roles::drop_unelected;

use super::event::{EventName, TraceEvent};

/// The most lines that one update takes after its first.
pub(super) const UPDATE_LINES: usize = 6;
/// A mix that lasts longer, in µs, earns a warning.
const UPDATE_MICROS: u64 = 100_000;

/// A line that is no violation by itself, and may still show a mistake.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Doubt {
    /// The vote changes to this node, which leads the term already.
    NotedLeader(u64),
    /// A candidate becomes the leader without having increased its term from 0.
    ElectedInTermZero,
    /// The commit index rises to this entry before the log gets it.
    EarlyCommit(u64),
    /// The entries from this index on are removed, and come back in the next lines.
    Rewritten(u64),
    /// The line seems to come from the server as it was before its last restart.
    Stopped,
    /// The server restarts in term 0, and never shows that it has loaded this term.
    Unloaded(Term),
    /// The log does not fit the snapshot or the commit index for a while.
    SlowSnapshot,
    /// The commit index stays below the snapshot, which ends at this index.
    BelowSnapshot(u64),
    /// The snapshot ends at the first index, and takes the server back from the second commit index.
    OldSnapshot(u64, u64),
    /// The snapshot ends at this committed entry, and gives the first term in place of the second.
    SnapshotTerm(u64, Term, Term),
}

/// A line as it was before a repair.
pub(super) struct RepairedLine {
    pub(super) position: usize,
    pub(super) printed: TraceEvent,
    pub(super) is_guess: bool,
}

/// The lines of a run, with the repairs so far.
struct RunLines<'e> {
    events: &'e mut [TraceEvent],
    repairs: Vec<RepairedLine>,
}

impl Deref for RunLines<'_> {
    type Target = [TraceEvent];

    fn deref(&self) -> &[TraceEvent] {
        self.events
    }
}

impl RunLines<'_> {
    fn repair(&mut self, position: usize, is_guess: bool) -> &mut TraceEvent {
        self.repairs.push(RepairedLine {
            position,
            printed: self.events[position].clone(),
            is_guess,
        });
        &mut self.events[position]
    }

    /// The positions of the lines that may complete the update in the first of a node's lines.
    fn following<'o>(&self, own: &'o [usize]) -> &'o [usize] {
        let next = own[1..].iter().take(UPDATE_LINES);
        &own[1..=next.take_while(|&&position| self.goes_on(position)).count()]
    }

    /// `false` for a line that no update from before can include.
    fn goes_on(&self, position: usize) -> bool {
        let name = self[position].name;
        !name.is_power() && name != EventName::Receive
    }

    fn is_slow(&self, first: usize, last: usize) -> bool {
        self[last].micros.saturating_sub(self[first].micros) > UPDATE_MICROS
    }

    /// The term, vote and role of a node after each of its lines, which may leave them out.
    fn standings(&self) -> Vec<ElectionState> {
        let mut last: BTreeMap<u64, ElectionState> = BTreeMap::new();
        let mut standings = Vec::with_capacity(self.len());
        for event in self.iter() {
            let state = last.entry(event.node).or_default();
            let term = event.term.unwrap_or(state.term);
            let is_same = term == state.term;
            let still_leads = state.leads && is_same && !event.name.is_power();
            *state = ElectionState {
                term,
                vote: event.vote.unwrap_or(if is_same { state.vote } else { 0 }),
                leads: (event.role).map_or(still_leads, |role| role == ObservedRole::Leader),
            };
            standings.push(*state);
        }
        standings
    }
}

#[derive(Clone, Copy, PartialEq, Default, Debug)]
struct ElectionState {
    term: u64,
    vote: u64,
    leads: bool,
}

/// Replaces each mix of two states by one of them. Returns the repairs in the order in which they were made.
pub(super) fn complete_updates(events: &mut [TraceEvent]) -> Vec<RepairedLine> {
    let by_node = lines_by_node(events);
    let repairs = Vec::new();
    let mut lines = RunLines { events, repairs };
    for own in &by_node {
        restarts::settle(&mut lines, own);
    }
    logs::skip_detours(&mut lines, &by_node);
    roles::drop_stale(&mut lines, &by_node);
    votes::drop_carried(&mut lines, &by_node);
    votes::drop_early(&mut lines, &by_node);
    if lines.iter().all(|event| event.lost.is_none()) {
        for own in &by_node {
            logs::doubt_snapshots(&mut lines, own);
        }
        restarts::doubt_loading(&mut lines, &by_node);
    }
    lines.repairs
}

/// The positions of each node's lines.
pub(super) fn lines_by_node(events: &[TraceEvent]) -> Vec<Vec<usize>> {
    let mut by_node: BTreeMap<u64, Vec<usize>> = BTreeMap::new();
    for (position, event) in events.iter().enumerate() {
        by_node.entry(event.node).or_default().push(position);
    }
    by_node.into_values().collect()
}
