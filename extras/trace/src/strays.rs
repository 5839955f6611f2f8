//! Removes the lines that show no state of the cluster: those of a server that is still being set
//! up, and those of a server of an earlier test that has not stopped yet.

use std::collections::{HashMap, HashSet};

use super::SourceLine;
use super::event::{EventName, TraceEvent};
use super::repair::{UPDATE_LINES, lines_by_node};

/// Follows the tests of a file in their order.
#[derive(Default)]
pub(super) struct StrayFilter {
    /// The node, last index and last term with which each server of an earlier test has ended.
    ends: HashSet<(u64, Option<u64>, Option<u64>)>,
}

impl StrayFilter {
    /// Returns the first line of a server of an earlier test.
    pub(super) fn filter(&mut self, events: &mut Vec<TraceEvent>) -> Option<SourceLine> {
        let late = self.late_lines(events);
        let first = late.iter().min().map(|&position| events[position].line);
        remove(events, &late);
        let by_node = lines_by_node(events);
        let early = by_node
            .iter()
            .flat_map(|positions| setup_lines(events, positions));
        let early = early.collect();
        let ends = by_node.iter().filter_map(|positions| positions.last());
        self.ends.extend(ends.map(|&last| end(&events[last])));
        remove(events, &early);
        first
    }

    fn late_lines(&self, events: &[TraceEvent]) -> HashSet<usize> {
        let mut late = HashSet::new();
        let begins = |event: &TraceEvent| event.name == EventName::InitState && event.is_blank();
        let start = events.iter().find(|event| event.name.is_power());
        if self.ends.is_empty() || !start.is_some_and(begins) {
            return late;
        }

        // For each line: `true` if its server shows a lower term later, without a restart.
        let mut falls = vec![false; events.len()];
        let mut lowest: HashMap<u64, u64> = HashMap::new();
        for (position, event) in events.iter().enumerate().rev() {
            let later = lowest.remove(&event.node).unwrap_or(u64::MAX);
            falls[position] = event.term > Some(later);
            if !event.name.is_power() {
                lowest.insert(event.node, later.min(event.term.unwrap_or(later)));
            }
        }

        // Terms and logs of the new cluster grow step by step.
        let mut has_begun = false;
        let mut highest = 0;
        let mut longest = 0;
        let starts = events.iter().filter(|event| begins(event));
        let mut unborn: HashSet<u64> = starts.map(|event| event.node).collect();
        for (position, event) in events.iter().enumerate() {
            let term = event.term.unwrap_or(0);
            let last = event.last().unwrap_or(0);
            if event.name.is_power() {
                has_begun = true;
                unborn.remove(&event.node);
            }

            let is_ahead = term > highest + 1 && (falls[position] || last > longest)
                || last > longest && !event.leads() && falls[position];
            let is_known = self.ends.contains(&end(event));
            let is_unborn = unborn.contains(&event.node) && (is_known || !has_begun);
            if !event.name.is_power() && term > 0 && (is_unborn || is_known && is_ahead) {
                late.insert(position);
            } else {
                highest = highest.max(term);
                longest = longest.max(last);
            }
        }
        late
    }
}

fn end(event: &TraceEvent) -> (u64, Option<u64>, Option<u64>) {
    (event.node, event.last(), event.last_term())
}

/// The lines that a starting server prints before it has read its saved state. `positions` lists
/// all its lines.
fn setup_lines(events: &mut [TraceEvent], positions: &[usize]) -> Vec<usize> {
    let mut early = Vec::new();
    for (place, &position) in positions.iter().enumerate() {
        let start = &events[position];
        if start.name != EventName::InitState {
            continue;
        }

        let line = |place: usize| &events[positions[place]];
        let near = (0..place).rev().take(UPDATE_LINES);
        let near = near.take_while(|&place| !line(place).name.is_power());
        let is_first = |first: &usize| match first.checked_sub(1) {
            Some(before) => is_reset(line(before), line(*first), start),
            None => (0..place).all(|place| line(place).is_blank()),
        };
        let first = near.filter(is_first).last().unwrap_or(place);
        early.extend(&positions[first..place]);

        // `InitState` came too early if the next line has all that the server had.
        let saved = |event: &TraceEvent| (event.term, event.vote, end(event));
        if let Some((before, &next)) = place.checked_sub(1).map(line).zip(positions.get(place + 1))
            && start.is_blank()
            && start.has_terms()
            && before.vote > Some(0)
            && before.last() > Some(0)
            && saved(before) == saved(&events[next])
        {
            early.push(position);
            events[next].name = EventName::InitState;
        }
    }
    early
}

/// `true` if a part of the state falls back to 0, or to its value at the `start` that follows.
fn is_reset(before: &TraceEvent, event: &TraceEvent, start: &TraceEvent) -> bool {
    let falls_back = |of: fn(&TraceEvent) -> Option<u64>| {
        of(event).is_some_and(|now| Some(now) < of(before) && (now == 0 || Some(now) == of(start)))
    };
    falls_back(|line| line.term) || falls_back(|line| line.commit)
}

/// Keeps the count of the lost lines after the removed events.
fn remove(events: &mut Vec<TraceEvent>, positions: &HashSet<usize>) {
    if positions.is_empty() {
        return;
    }
    let mut kept = (0..events.len()).find(|position| !positions.contains(position));
    for position in 0..events.len() {
        if !positions.contains(&position) {
            kept = Some(position);
        } else if let Some((lost, kept)) = events[position].lost.zip(kept) {
            events[kept].lost = lost.and(events[kept].lost);
        }
    }
    let mut position = 0;
    events.retain(|_| {
        position += 1;
        !positions.contains(&(position - 1))
    });
}
