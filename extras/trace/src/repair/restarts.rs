//! Finds the restarts that no line marks, and the states around a restart that the new life does
//! not build on.

use std::collections::HashMap;

use flotilla_raft::{ObservedRole, Term};

use super::{Doubt, RunLines, UPDATE_LINES};
use crate::SourceLine;
use crate::event::{EventName, TraceEvent};

/// The threads of a stopped server may print on after its restart, and a server may lower its indices
/// once more after it has printed its start. `own` has the positions of one node's lines.
pub(super) fn settle(lines: &mut RunLines<'_>, own: &[usize]) {
    for (place, &start) in own.iter().enumerate() {
        if lines[start].name != EventName::InitState {
            continue;
        }
        let life = own[place + 1..].iter().copied();
        let life = Vec::from_iter(life.take_while(|&position| !lines[position].name.is_power()));
        if place > 0 && lines[start].has_terms() {
            skip_stopped(lines, own[place - 1], start, &life);
        }
        let next = life
            .first()
            .map(|&at| [lines[at].commit, lines[at].applied]);
        let [commit, applied] = next.unwrap_or_default();
        if commit.is_some() && commit < lines[start].commit {
            lines.repair(start, false).commit = commit;
        }
        if applied.is_some() && applied < lines[start].applied {
            lines.repair(start, false).applied = applied;
        }
    }
}

/// Empties each line of a `life` that continues the `old` line from before the restart, unless the new life builds on it.
fn skip_stopped(lines: &mut RunLines<'_>, old: usize, start: usize, life: &[usize]) {
    let old = lines[old].clone();
    // A server that has forgotten its term may win that term again.
    let campaign = life.iter().position(|&at| {
        lines[at].role == Some(ObservedRole::Candidate) && lines[at].term == old.term
    });

    let mut next = [None; 2];
    for (count, &position) in life.iter().enumerate().rev() {
        let event = &lines[position];
        // A stopped server finishes its handlers, and then hears of no further commit.
        let commits_on =
            event.commit == old.commit || event.commit > old.commit && count < UPDATE_LINES;
        let continues = event.term >= old.term && commits_on && event.last() >= old.last();
        let leads_on = old.leads()
            && event.leads()
            && event.term == old.term
            && !lines[start].leads()
            && campaign.is_none_or(|campaign| count < campaign);
        let current = [event.term, event.commit];
        let is_undone = current
            .iter()
            .zip(next)
            .any(|(current, next)| next.is_some() && next < *current);
        if continues && (leads_on || is_undone) && event.message.is_none() {
            let event = lines.repair(position, true);
            event.forget_log();
            event.term = None;
            event.vote = None;
            event.role = None;
            event.doubt = Some(Doubt::Stopped);
        } else {
            next = current;
        }
    }
}

/// A server may print its start before it reads its disk, so a start in term 0 without a log is no mistake. But then
/// the next line of some restart should have the old term and vote, or an election in the term after it.
pub(super) fn doubt_loading(lines: &mut RunLines<'_>, by_node: &[Vec<usize>]) {
    let standings = lines.standings();
    for own in by_node {
        let mut unloaded = Vec::new();
        let mut has_loaded = false;
        for (place, &start) in own.iter().enumerate().skip(1) {
            let old = standings[own[place - 1]];
            let line = &lines[start];
            let is_blank =
                line.name == EventName::InitState && line.term == Some(0) && !line.has_terms();
            if !is_blank || old.term == 0 {
                continue;
            }

            let mut later = own[place + 1..].iter().map(|&position| &lines[position]);
            let next = later.find(|next| next.name != EventName::Configure && next.term.is_some());
            match next.filter(|next| next.name != EventName::InitState || next.term > Some(0)) {
                // This line counts as the content of the disk, so a loss is reported as a fact.
                Some(next) if next.term <= Some(old.term) => {
                    has_loaded |=
                        next.term == Some(old.term) && old.vote > 0 && next.vote == Some(old.vote);
                }
                Some(next)
                    if next.role == Some(ObservedRole::Candidate)
                        && next.term == Some(old.term + 1) =>
                {
                    has_loaded = true
                }
                _ => unloaded.push((start, Term(old.term))),
            }
        }

        if !has_loaded {
            for (start, term) in unloaded {
                lines.events[start].doubt = Some(Doubt::Unloaded(term));
            }
        }
    }
}

/// If no line marks a start, a commit index that falls back to the start of the log shows a restart.
/// Returns the first such line. After a lost line, any term or commit index that falls shows one.
pub(crate) fn infer_restarts(events: &mut [TraceEvent]) -> Option<SourceLine> {
    let marks_starts = events.iter().any(|event| event.name.is_power());
    // For each node: the position, term and commit index of its last line.
    let mut last = HashMap::new();
    let mut first = None;
    let mut last_loss = None;

    for (position, event) in events.iter_mut().enumerate() {
        let latest = last.entry(event.node).or_insert((position, None, None));
        let (before, term, commit) = *latest;
        *latest = (position, event.term.or(term), event.commit.or(commit));

        let term_falls = latest.1 < term;
        let commit_falls = latest.2 < commit;
        let snapshot = event.first_printed().map_or(0, |first| first - 1);
        let is_at_start = event.commit == Some(0) || event.commit == Some(snapshot);
        if !marks_starts && commit_falls && is_at_start && !event.leads() && event.message.is_none()
        {
            event.name = EventName::Restart;
            first = first.or(Some(event.line));
        } else if last_loss >= Some(before)
            && (term_falls || commit_falls)
            && !event.name.is_power()
        {
            event.name = EventName::Restart;
        }

        if event.lost.is_some() {
            last_loss = Some(position);
        }
    }
    first
}
