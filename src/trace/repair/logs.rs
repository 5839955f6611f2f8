//! Finds the lines in which a follower is in the middle of changing its log. `own` has the
//! positions of one node's lines.

use crate::trace::event::{EventName, TraceEvent};

use super::{Doubt, following};

/// The longest time in µs between two lines of one handler. A right and a wrong program print the
/// same lines here, but the wrong one waits for another message in between.
const HANDLER_MICROS: u64 = 1_000;

fn is_same_handler(one: &TraceEvent, next: &TraceEvent) -> bool {
    next.stamp.is_some() && next.micros <= one.micros + HANDLER_MICROS
}

/// Lets the commit index wait for the entries or the snapshot that follow it at once.
pub(super) fn delay_commits(events: &mut [TraceEvent], own: &[usize]) {
    let mut committed = 0;
    for (place, &position) in own.iter().enumerate() {
        let event = &events[position];
        let Some(commit) = event.commit else {
            continue;
        };
        let before = std::mem::replace(&mut committed, commit);
        if commit <= before || event.leads() || event.name.is_power() || !event.has_terms() {
            continue;
        }
        let is_missing = event.last() < Some(commit);
        let installs = |next: &TraceEvent| {
            next.first_printed() == Some(commit + 1) && event.first_printed() <= Some(commit)
        };
        let brings = |next: &TraceEvent| {
            let differs = next
                .term_at(commit)
                .is_some_and(|term| event.term_at(commit).map_or(is_missing, |own| own != term));
            differs && (installs(next) || is_same_handler(event, next))
                || is_missing && installs(next)
        };
        let next = following(events, own, place).map(|next| &events[next]);
        let mut next = next.take_while(|next| next.commit == Some(commit));
        if let Some(is_snapshot) = next.find(|next| brings(next)).map(installs) {
            committed = before;
            events[position].commit = Some(before);
            if !is_snapshot {
                events[position].doubt = Some(Doubt::EarlyCommit(commit));
            }
        }
    }
}

/// Keeps the entries that a follower removes and appends again at once.
pub(super) fn skip_rewrites(events: &mut [TraceEvent], own: &[usize]) {
    for place in 1..own.len() {
        let (before, event) = (&events[own[place - 1]], &events[own[place]]);
        let Some((had, has)) = before.last().zip(event.last()) else {
            continue;
        };
        if has >= had || event.name.is_power() || before.last_term().is_none() {
            continue;
        }
        // The entries may come back one by one.
        let steps = own[place..]
            .windows(2)
            .map(|pair| (&events[pair[0]], &events[pair[1]]));
        let mut steps = steps.take_while(|(one, next)| {
            is_same_handler(one, next) && next.last() >= one.last() && !next.name.is_power()
        });
        if let Some(count) = steps.position(|(_, next)| next.term_at(had) == before.last_term()) {
            for &position in &own[place..=place + count] {
                events[position].log = None;
            }
            events[own[place]].doubt = Some(Doubt::Rewritten(has + 1));
        }
    }
}

/// Marks the lines that take a snapshot from the disk or the leader, and leave the commit index
/// below it.
pub(super) fn doubt_snapshots(events: &mut [TraceEvent], own: &[usize]) {
    let mut last = None;
    for (place, &position) in own.iter().enumerate() {
        let event = &events[position];
        let had = last;
        last = event.last().or(last);
        let Some((first, commit)) = event.first_printed().zip(event.commit) else {
            continue;
        };
        let snapshot = first - 1;
        let mut next = following(events, own, place)
            .map(|next| &events[next])
            .take(2);
        let is_installed = had.is_some_and(|had| had < snapshot)
            && !event.name.is_power()
            && !next.any(|next| next.commit >= Some(snapshot));
        if commit < snapshot && (is_installed || event.name == EventName::InitState) {
            events[position].doubt = Some(Doubt::BelowSnapshot(snapshot));
        }
    }
}
