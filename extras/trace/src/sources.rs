//! Finds the first state that the log cannot vouch for.
//!
//! Even a wrong Raft makes nothing up: a leader was a candidate, and entries and commit indices
//! come from leaders. A state without such a source was set by a test, or follows from lines that
//! are missing. A violation that rests on it says nothing about the program.

use std::collections::{HashMap, HashSet};

use flotilla_raft::{NodeId, ObservedRole};
use flotilla_simulator::check::Property;

use super::event::{EventName, PrintedLog, TraceEvent};
use super::{ClueText, SourceLine};

/// Makes the warning that says why the log cannot vouch for a line.
pub(super) type Unvouched = fn(NodeId, Property) -> ClueText;

/// The first line of a run that the log cannot vouch for.
#[derive(Clone, Copy, Debug)]
pub(super) struct UnvouchedLine {
    pub(super) event: u64,
    pub(super) line: SourceLine,
    pub(super) node: NodeId,
    pub(super) reason: Unvouched,
}

/// `true` if the lines show how each server starts.
pub(super) fn shows_starts(events: &[TraceEvent]) -> bool {
    let mut seen = HashSet::new();
    let mut firsts = events.iter().filter(|event| seen.insert(event.node));
    firsts.all(|first| first.name == EventName::InitState && first.has_terms())
}

/// Returns the line's position. `has_silent` is `true` if the lines mention a server that prints none.
pub(super) fn first_unvouched(
    events: &[TraceEvent],
    has_silent: bool,
) -> Option<(usize, Unvouched)> {
    if !shows_starts(events) {
        return None;
    }
    let made_up =
        without_source(events, has_silent).map(|at| (at, ClueText::WithoutSource as Unvouched));
    let reduced = without_leavers(events).map(|at| (at, ClueText::WithoutLeavers as Unvouched));
    made_up.into_iter().chain(reduced).min_by_key(|&(at, _)| at)
}

/// `true` if the followers print new entries, but only in lines with a new commit index.
pub(super) fn prints_only_commits(events: &[TraceEvent]) -> bool {
    let mut last = HashMap::new();
    let mut gains = events.iter().filter_map(|event| {
        let before = last.insert(event.node, event)?;
        let gains = !event.leads() && !event.name.is_power() && event.last() > before.last();
        gains.then_some(event.commit > before.commit)
    });
    gains.next() == Some(true) && gains.all(|commits| commits)
}

fn entry_terms(event: &TraceEvent) -> impl Iterator<Item = u64> {
    let terms = match &event.log {
        Some(PrintedLog::From { terms, .. }) => Some(terms.distinct()),
        _ => None,
    };
    terms.into_iter().flatten()
}

fn without_source(events: &[TraceEvent], has_silent: bool) -> Option<usize> {
    // The clocks of several machines differ, so a source may come after its effect.
    let leading = events.iter().filter(|event| event.leads());
    let led: HashSet<u64> = leading.filter_map(|event| event.term).collect();
    let mut candidates: HashSet<u64> = events.iter().filter_map(|event| event.vote).collect();

    let mut last = HashMap::new();
    let mut known_terms = led.clone();
    let mut highest_term = 0;
    let mut has_leader = false;
    events.iter().position(|event| {
        let term = event.term.unwrap_or(0);
        let before: Option<&TraceEvent> = last.insert(event.node, event);
        // A wrong Raft may start as a leader.
        if event.role == Some(ObservedRole::Candidate) || event.name.is_power() && event.leads() {
            candidates.insert(event.node);
        }
        has_leader |= event.leads();
        let Some(before) = before else {
            known_terms.extend(entry_terms(event));
            highest_term = highest_term.max(term);
            return false;
        };

        // A wrong Raft may append a command although it does not lead.
        if before.term == event.term {
            known_terms.extend(before.term);
        }
        let is_follower = event.role.unwrap_or_default() == ObservedRole::Follower;
        let hears_silent = has_silent && is_follower && !event.name.is_power();
        if hears_silent {
            known_terms.extend(entry_terms(event));
            has_leader = true;
        }

        let is_unelected =
            event.leads() && event.vote.is_some() && !candidates.contains(&event.node);
        let has_unknown_entry =
            entry_terms(event).any(|term| term > 0 && !known_terms.contains(&term));
        let commits_alone = event.commit > before.commit.or(Some(0))
            && !event.name.is_power()
            && !(has_leader || is_follower && led.contains(&term));
        let reads_unknown_term = event.name.is_power() && term > highest_term + 1;
        highest_term = highest_term.max(term);
        is_unelected || has_unknown_entry || commits_alone || reads_unknown_term
    })
}

/// Without `conf`, all servers count as voters. Finds the first commit by a minority of several
/// servers, if the others never catch up or lead again.
fn without_leavers(events: &[TraceEvent]) -> Option<usize> {
    if events.iter().any(|event| event.members.is_some()) {
        return None;
    }
    // For each server: its highest last index, and the position of its last line as leader.
    let mut reach: HashMap<u64, (Option<u64>, Option<usize>)> = HashMap::new();
    for (position, event) in events.iter().enumerate() {
        let (last, led_at) = reach.entry(event.node).or_default();
        *last = event.last().max(*last);
        *led_at = event.leads().then_some(position).or(*led_at);
    }
    (0..events.len()).find(|&position| {
        let event = &events[position];
        let stays = |(last, led_at): &&_| *last >= event.commit || *led_at > Some(position);
        event.leads() && (2..=reach.len() / 2).contains(&reach.values().filter(stays).count())
    })
}
