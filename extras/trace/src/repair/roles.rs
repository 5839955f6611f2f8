//! Finds the lines in which a server has the role of a leader, and does not lead.

use std::collections::HashMap;
use std::ops::Range;

use flotilla_raft::ObservedRole;

use super::{Doubt, ElectionState, RunLines, UPDATE_LINES};
use crate::SourceLine;
use crate::event::{EventName, TraceEvent};

/// Makes a follower of each leader in term 0, and doubts each election in that term. Returns the first such leader's line.
pub(crate) fn drop_unelected(events: &mut [TraceEvent]) -> Option<SourceLine> {
    let mut first = None;
    let mut roles = HashMap::new();
    for event in events.iter_mut().filter(|event| event.term == Some(0)) {
        let before = event.role.and_then(|role| roles.insert(event.node, role));
        if !event.leads() {
            continue;
        }

        if before == Some(ObservedRole::Candidate) && !event.name.is_power() {
            event.doubt = Some(Doubt::ElectedInTermZero);
        }
        event.role = Some(ObservedRole::Follower);
        first = first.or(Some(event.line));
    }
    first
}

/// A server may start, take a higher term, or take the entries of a later leader, before it sets its role.
pub(super) fn drop_stale(lines: &mut RunLines<'_>, by_node: &[Vec<usize>]) {
    let states = lines.standings();
    let last_loss = lines.iter().rposition(|event| event.lost.is_some());
    let elected = first_leader_lines(&states, by_node);
    let holders = lines_by_last_term(lines);

    for positions in by_node {
        for (place, &position) in positions.iter().enumerate() {
            let ElectionState { term, leads, .. } = states[position];
            let stays = |next: &&usize| states[**next].leads && states[**next].term == term;
            let count = positions[place..]
                .iter()
                .take(UPDATE_LINES + 1)
                .take_while(stays)
                .count();
            if !leads || count > UPDATE_LINES {
                continue;
            }

            let event = &lines[position];
            let stale = &positions[place..place + count];
            let before = place.checked_sub(1).map(|before| positions[before]);
            let has_risen = before.is_some_and(|at| states[at].leads && states[at].term < term);
            let next = positions.get(place + count);
            let steps_down = next.map_or(last_loss >= Some(position), |&at| !states[at].leads);

            // A crash or a long time before the next line completes no update.
            let is_completed =
                next.is_none_or(|&at| !lines[at].name.is_power() && !lines.is_slow(position, at));

            let leader = elected.get(&term).copied();
            let in_term = holders.get(&term).map_or(&[][..], Vec::as_slice);
            let origin = |&at: &usize| EntryOrigin::of(at, term, leader, in_term, lines);
            let acts = |at: &usize| {
                matches!(lines[*at].name, EventName::Send | EventName::BecomeLeader)
                    || origin(at) == EntryOrigin::Own
            };
            let is_idle = has_risen && steps_down && !stale.iter().any(acts);
            let only_follows = || stale.iter().all(|at| origin(at) == EntryOrigin::Others);

            let rests =
                |&at: &usize| lines[at].last() == event.last() && lines[at].message.is_none();
            let starts = event.name == EventName::InitState && stale.iter().all(rests);
            let only_starts = stale.iter().all(|&at| lines[at].name.is_power());

            let rises = lines
                .following(&positions[place..])
                .iter()
                .any(|&at| states[at].term > term);
            let is_sure = is_idle && is_completed && only_follows()
                || starts && (only_starts || steps_down && is_completed)
                || rises && event.last_term() > Some(term);

            // A leader with a bug may overwrite its entries, too.
            let end = before.and_then(|at| lines[at].last().zip(lines[at].last_term()));
            let replaces = end.is_some_and(|(last, of)| event.term_at(last) != Some(of));
            let may_be_stale =
                is_sure || is_idle || starts || rises && replaces && event.has_terms();

            let span = position..next.copied().unwrap_or(lines.len());
            if may_be_stale && !spreads_earlier_entry(span, leader, &holders, lines) {
                for &position in stale {
                    lines.repair(position, !is_sure).role = Some(ObservedRole::Follower);
                }
            }
        }
    }
}

/// `true` if the first line of the `span` ends in an entry from an earlier term that the elected `leader` lacks, and a third
/// server takes that entry within the span.
fn spreads_earlier_entry(
    span: Range<usize>,
    leader: Option<usize>,
    holders: &HashMap<u64, Vec<usize>>,
    lines: &[TraceEvent],
) -> bool {
    let line = &lines[span.start];
    let (Some(leader), Some(last), Some(term)) = (leader, line.last(), line.last_term()) else {
        return false;
    };
    if Some(term) >= line.term || lines[leader].term_at(last) == Some(term) {
        return false;
    }

    let has_entry = |&at: &usize| lines[at].node != line.node && lines[at].last() >= Some(last);
    let first = holders[&term].iter().copied().find(has_entry);
    first.is_some_and(|at| {
        span.contains(&at) && lines[at].term == line.term && lines[at].node != lines[leader].node
    })
}

/// The source of the last entry in a line of a leader that has not won its term.
#[derive(Clone, Copy, PartialEq)]
enum EntryOrigin {
    /// The entry has an earlier term, or another server has shown it before.
    Others,
    /// The term has no other leader, or a third server has taken the entry before that leader shows it.
    Own,
    Unknown,
}

impl EntryOrigin {
    /// `leader` is the position of the first line of the term's elected leader. `holders` are the lines whose logs end in `term`.
    fn of(
        position: usize,
        term: u64,
        leader: Option<usize>,
        holders: &[usize],
        lines: &[TraceEvent],
    ) -> Self {
        let line = &lines[position];
        if line.last_term() != Some(term) {
            return Self::Others;
        }
        let Some(leader) = leader.filter(|&first| first < position) else {
            return Self::Own;
        };

        let has_entry =
            |&at: &usize| lines[at].node != line.node && lines[at].last() >= line.last();
        match holders.iter().copied().find(has_entry) {
            Some(first) if first < position => Self::Others,
            Some(first) if lines[first].node != lines[leader].node => Self::Own,
            _ => Self::Unknown,
        }
    }
}

/// For each term, the positions of the lines whose logs end in an entry of that term.
fn lines_by_last_term(lines: &[TraceEvent]) -> HashMap<u64, Vec<usize>> {
    let mut holders: HashMap<u64, Vec<usize>> = HashMap::new();
    for (position, line) in lines.iter().enumerate() {
        if let Some(term) = line.last_term() {
            holders.entry(term).or_default().push(position);
        }
    }
    holders
}

/// The position of the first line of a leader in each term, among the servers that did not lead in their line before.
fn first_leader_lines(states: &[ElectionState], by_node: &[Vec<usize>]) -> HashMap<u64, usize> {
    let mut elected: HashMap<u64, usize> = HashMap::new();
    for pair in by_node.iter().flat_map(|positions| positions.windows(2)) {
        if states[pair[1]].leads && !states[pair[0]].leads {
            let first = elected.entry(states[pair[1]].term).or_insert(pair[1]);
            *first = pair[1].min(*first);
        }
    }
    elected
}
