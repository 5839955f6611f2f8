//! Finds the lines in the middle of a change of the log. The entries, the snapshot's index, its term
//! and the commit index change one after another, in any order.
//!
//! One rule covers all orders. A line that cannot follow the line before begins a *detour*. The detour
//! is skipped if it ends in a line that can follow the state from before. That is a guess, unless the
//! detour leads quickly to a new snapshot. `own` has the positions of one node's lines.

use flotilla_simulator::sim::RecordedCommand;

use super::{Doubt, RunLines, UPDATE_LINES};
use crate::event::{EventName, PrintedLog, TraceEvent};
use crate::spans::TermSpans;

/// The most lines of a detour in which each line adds entries.
const GROWING_LINES: usize = 64;

/// Leaves the log and the indices unchanged during each detour.
pub(super) fn skip_detours(lines: &mut RunLines<'_>, by_node: &[Vec<usize>]) {
    let mut highest = None;
    let mut rises = Vec::new();
    for (position, line) in lines.iter().enumerate() {
        if line.commit > highest {
            highest = line.commit;
            rises.push(position);
        }
    }

    let mut detours = Vec::new();
    let mut unfinished = Vec::new();
    for mut own in by_node.iter().map(Vec::as_slice) {
        drop_changing_terms(lines, own);
        let mut place = 1;
        while place < own.len() {
            if let Some((start, end, doubt)) = detour(lines, &rises, own, place) {
                detours.push((&own[start + 1..end], doubt));
                own = &own[end..];
                place = 0;
            } else if let Some(last_lines) = unfinished_snapshot(lines, own, place) {
                unfinished.push((last_lines, None));
            }
            place += 1;
        }
    }

    // Nothing completes a server's last lines, so only the program's habit can excuse them.
    if detours
        .iter()
        .any(|(_, doubt)| matches!(doubt, None | Some(Doubt::SlowSnapshot)))
    {
        detours.append(&mut unfinished);
    }

    for (skipped, doubt) in detours {
        for &position in skipped {
            lines.repair(position, doubt.is_some()).forget_log();
        }
        lines.events[skipped[0]].doubt = doubt;
    }
}

/// A line that gives the terms of its entries.
#[derive(Clone, Copy)]
struct LogLine<'e> {
    event: &'e TraceEvent,
    first: u64,
    last: u64,
    terms: &'e TermSpans,
    commands: &'e [Option<RecordedCommand>],
}

impl<'e> LogLine<'e> {
    fn of(event: &'e TraceEvent) -> Option<Self> {
        let Some(PrintedLog::From {
            first,
            terms,
            commands,
            ..
        }) = &event.log
        else {
            return None;
        };
        Some(Self {
            event,
            first: *first,
            last: event.last()?,
            terms,
            commands,
        })
    }

    fn command_at(self, index: u64) -> Option<&'e RecordedCommand> {
        let from_end = usize::try_from(self.last.checked_sub(index)?).ok()?;
        self.commands.iter().nth_back(from_end)?.as_ref()
    }

    /// `true` if both lines print the same entries, at whatever indices.
    fn repeats(self, old: Self) -> bool {
        self.terms == old.terms && self.commands == old.commands
    }

    /// `true` if the line prints the commands of `old` at other indices.
    fn moves(self, old: Self) -> bool {
        self.first != old.first && self.command_at(self.last).is_some() && self.repeats(old)
    }

    /// The first index at which the lines do not print the same term.
    fn parts_from(self, old: Self) -> u64 {
        if self.first < old.first {
            return old.parts_from(self);
        }
        self.first + self.terms.shared_with(old.terms, self.first - old.first)
    }

    /// `true` if the line has every entry of `old` at its index, or in its snapshot.
    fn keeps(self, old: Self) -> bool {
        let commands = self.command_at(old.last).zip(old.command_at(old.last));
        // A new entry of term 0 is a placeholder for the snapshot.
        let is_placeholder = self.terms.at(0) == Some(0) && old.terms.at(0) != Some(0);
        self.last >= old.last
            && self.parts_from(old) > old.last
            && commands.is_none_or(|(own, had)| own == had)
            && !self.moves(old)
            && !is_placeholder
    }

    /// `true` if the snapshot replaces an entry that `old` has committed.
    fn overrules(self, old: Self) -> bool {
        let index = self.first - 1;
        let terms = self.event.term_at(index).zip(old.event.term_at(index));
        old.event.commit >= Some(index) && terms.is_some_and(|(own, had)| own > had)
    }

    /// `true` if a right server can go from `old` to this line: it removes only uncommitted entries, at a conflict.
    fn follows(self, old: Self) -> bool {
        let parting = self.parts_from(old);
        let conflicts = parting <= self.last.min(old.last)
            && old.event.commit < Some(parting)
            && self.event.term_at(parting) > Some(0)
            && !self.repeats(old);
        (self.keeps(old) || conflicts)
            && !self.overrules(old)
            && self.event.commit <= Some(self.last)
    }

    /// `true` if the line has a later snapshot than `old`, with the rest of its entries or with none.
    fn compacts(self, old: Self) -> bool {
        self.first > old.first
            && (self.terms.is_empty() || self.keeps(old))
            && !self.overrules(old)
            && old.event.commit <= Some(old.last)
    }

    /// `true` if the snapshot and the commit index may be on their way from `old` to `new`.
    fn is_between(self, old: Self, new: Self) -> bool {
        // A placeholder that holds the index of the snapshot starts with 0.
        [old.first, new.first, 1].contains(&self.first) && self.event.commit >= old.event.commit
    }

    /// The bug that would print this line between `old` and `new`, too. `committed` gives the term of a committed entry.
    fn doubt(self, old: Self, new: Self, committed: impl Fn(u64) -> Option<u64>) -> Option<Doubt> {
        let removed = old.event.term_at(self.last + 1);
        let commit = self.event.commit.unwrap_or(0);
        let term = new.event.term_at(commit);
        let is_early = self.event.commit > old.event.commit.max(self.event.applied)
            && term.is_some_and(|term| committed(commit).is_none_or(|known| known == term))
            && term != self.event.term_at(commit);
        if self.first != new.first {
            None
        } else if removed.is_some() && removed == new.event.term_at(self.last + 1) {
            Some(Doubt::Rewritten(self.last + 1))
        } else {
            (is_early && old.first == new.first).then_some(Doubt::EarlyCommit(commit))
        }
    }
}

/// Returns a node's line `place` and the one before, if it cannot follow that one.
fn jump<'e>(lines: &'e [TraceEvent], own: &[usize], place: usize) -> Option<[LogLine<'e>; 2]> {
    let old = LogLine::of(&lines[own[place - 1]])?;
    let new = LogLine::of(&lines[own[place]])?;
    (!new.event.name.is_power() && !new.follows(old)).then_some([old, new])
}

/// Finds a detour through a node's line `place`. Returns the places of the lines before and after it.
/// `rises` has the positions of the lines that raise the highest commit index.
fn detour(
    lines: &RunLines<'_>,
    rises: &[usize],
    positions: &[usize],
    place: usize,
) -> Option<(usize, usize, Option<Doubt>)> {
    let [previous, _] = jump(lines, positions, place)?;
    let line = |place: usize| LogLine::of(&lines[*positions.get(place)?]);
    let committed = |index| {
        let first = rises.partition_point(|&at| lines[at].commit < Some(index));
        lines[*rises.get(first)?].term_at(index)
    };

    let starts = detour_starts(lines, positions, place, previous);
    for end in place..place + GROWING_LINES {
        let new = line(end)?;
        let before = line(end - 1)?;
        let is_in_update = end <= place + UPDATE_LINES || new.last > before.last;
        let goes_on = end == place || is_in_update && lines.goes_on(positions[end]);
        if !goes_on || new.event.commit < before.event.commit {
            break;
        }

        let is_refilled =
            line(end + 1).is_some_and(|next| next.first == new.first && next.last > new.last);
        for &(start, old) in &starts {
            let mut between = (start + 1..end).filter_map(line);
            let doubt = between
                .clone()
                .find_map(|line| line.doubt(old, new, committed));
            let is_snapshot = new.compacts(old) && !(new.last < old.last && is_refilled);
            let fits = is_snapshot || doubt.is_some() && new.follows(old);
            if fits && between.all(|line| line.is_between(old, new)) {
                let slow = lines
                    .is_slow(positions[start + 1], positions[end])
                    .then_some(Doubt::SlowSnapshot);
                return (start + 1 < end).then_some((start, end, doubt.or(slow)));
            }
        }

        if new.follows(previous) {
            break;
        }
    }
    None
}

/// The lines from which a detour through `place` may start, with their places. The first is `previous`, the line
/// before `place`. Earlier ones count because the snapshot or the commit index may have changed before the entries.
fn detour_starts<'l>(
    lines: &'l RunLines<'_>,
    positions: &[usize],
    place: usize,
    previous: LogLine<'l>,
) -> Vec<(usize, LogLine<'l>)> {
    let mut starts = vec![(place - 1, previous)];
    let mut is_unbroken = true;
    let earlier = (0..place - 1).rev().take(UPDATE_LINES);
    for start in earlier.take_while(|start| lines.goes_on(positions[start + 1])) {
        let Some(old) = LogLine::of(&lines[positions[start]]) else {
            break;
        };
        is_unbroken &= previous.repeats(old);
        if is_unbroken || previous.moves(old) {
            starts.push((start, old));
        }
    }
    starts
}

/// The positions of a node's lines from `place` on, if they begin a snapshot and the node then stops.
fn unfinished_snapshot<'o>(
    lines: &RunLines<'_>,
    positions: &'o [usize],
    place: usize,
) -> Option<&'o [usize]> {
    let [old, new] = jump(lines, positions, place)?;
    let (last_lines, later) =
        positions[place..].split_at(1 + lines.following(&positions[place..]).len());
    let stops = later
        .first()
        .is_none_or(|&next| lines[next].name.is_power());
    let is_cut = new.first <= old.first && new.last < old.last;
    let waits = |&position: &usize| {
        LogLine::of(&lines[position])
            .is_some_and(|line| line.repeats(new) && line.is_between(old, new))
    };
    let has_begun = is_cut || new.first > old.first && new.repeats(old);
    (stops && has_begun && last_lines.iter().all(waits)).then_some(last_lines)
}

/// A snapshot has one last term. If its lines give several, the term was set apart from the index.
fn drop_changing_terms(lines: &mut RunLines<'_>, positions: &[usize]) {
    let is_same_snapshot = |&one: &usize, &next: &usize| {
        lines[one].first_printed() == lines[next].first_printed() && !lines[next].name.is_power()
    };
    let changes = |same: &&[usize]| {
        let mut terms = same.iter().filter_map(|&at| Some(lines[at].snapshot()?.1));
        let first = terms.next();
        terms.any(|term| Some(term) != first)
    };
    let unsure = positions.chunk_by(is_same_snapshot).filter(changes);
    for position in Vec::from_iter(unsure.flatten().copied()) {
        if let Some(PrintedLog::From { before, .. }) = &mut lines.repair(position, false).log {
            *before = None;
        }
    }
}

/// Marks the lines whose new snapshot does not fit the commit index.
pub(super) fn doubt_snapshots(lines: &mut RunLines<'_>, own: &[usize]) {
    let mut previous: Option<usize> = None;
    for (place, &position) in own.iter().enumerate() {
        let event = &lines[position];
        let Some((first, commit)) = event.first_printed().zip(event.commit) else {
            continue;
        };
        let old = previous.replace(position).map(|at| &lines[at]);
        let old = old.filter(|old| old.first_printed() != Some(first) && !event.name.is_power());
        let committed = old.and_then(|old| old.commit).unwrap_or(0);
        let snapshot = first - 1;
        let mut next = lines.following(&own[place..]).iter().take(2);
        let is_installed = old.is_some_and(|old| old.last() < Some(snapshot))
            && !next.any(|&next| lines[next].commit >= Some(snapshot));
        let goes_back = event.last().min(event.commit) < Some(committed);
        if commit < snapshot && (is_installed || event.name == EventName::InitState) {
            lines.events[position].doubt = Some(Doubt::BelowSnapshot(snapshot));
        } else if event.snapshot().is_some() && (1..committed).contains(&snapshot) && goes_back {
            lines.events[position].doubt = Some(Doubt::OldSnapshot(snapshot, committed));
        }
    }
}
