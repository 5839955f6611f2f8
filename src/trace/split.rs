//! Splits the events of a file into runs. `go test` prints one test after another, and each test
//! has a new cluster.

use std::collections::{HashMap, HashSet};

use crate::sorted::sort_by_key;

use super::SourceLine;
use super::event::{EventName, TraceEvent};

/// The places where a new run begins.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Split {
    Never,
    /// At lines such as `=== RUN` and `--- PASS`.
    AtTests,
    /// Also where all servers start anew in term 0.
    AtTestsAndNewStarts,
}

/// The place of a run in its file.
#[derive(Clone, Debug)]
pub(super) struct Origin {
    pub(super) line: SourceLine,
    pub(super) test: Option<String>,
    pub(super) starts_anew: bool,
}

/// The lines with which `go test` begins and ends a test divide a file into sections.
#[derive(Default)]
pub(super) struct TestNames {
    /// The test of each section of each file.
    files: Vec<Vec<Option<String>>>,
}

impl TestNames {
    pub(super) fn begin_file(&mut self) {
        self.files.push(vec![None]);
    }

    pub(super) fn look_at(&mut self, line: &str) {
        // The marks may follow a time, as in the log of a CI job.
        let head = line.split('{').next().unwrap_or_default();
        let name_after = |mark| {
            let name = head.split_once(mark)?.1.split_whitespace().next();
            Some(name.map(str::to_owned))
        };
        let Some(sections) = self.files.last_mut() else {
            return;
        };
        if let Some(name) = name_after("=== RUN") {
            sections.push(name);
        } else if let Some(name) = ["--- PASS:", "--- FAIL:", "--- SKIP:"]
            .into_iter()
            .find_map(name_after)
        {
            if let Some(ended @ None) = sections.last_mut() {
                *ended = name;
            }
            sections.push(None);
        }
    }

    pub(super) fn section(&self) -> u32 {
        self.files
            .last()
            .map_or(0, |sections| sections.len() as u32 - 1)
    }

    /// The sections, unless the files of a cluster disagree on their number.
    fn shared(&self) -> Option<&[Option<String>]> {
        let first = self.files.first()?;
        let agree = self.files.iter().all(|file| file.len() == first.len());
        agree.then_some(first)
    }
}

/// Returns the events of each run in order of time. Lines with the same time keep their order.
pub(super) fn runs(
    mut events: Vec<TraceEvent>,
    tests: &TestNames,
    split: Split,
) -> Vec<(Origin, Vec<TraceEvent>)> {
    let tests = tests.shared().filter(|_| split != Split::Never);
    let section = |event: &TraceEvent| tests.map_or(0, |_| event.section);
    // A clock that begins at 0 for each run would shuffle the runs.
    let is_by_time = !has_clock_reset(&events) || events.iter().any(|event| event.line.file > 0);
    let time = |event: &TraceEvent| if is_by_time { event.micros } else { 0 };
    sort_by_key(&mut events, |event| (section(event), time(event)));
    let mut origins = Vec::new();
    for events in events.chunk_by(|one, next| section(one) == section(next)) {
        let mut bounds = vec![0];
        if split == Split::AtTestsAndNewStarts {
            bounds.extend(new_starts(events));
        }
        bounds.push(events.len());
        for run in bounds.windows(2) {
            let first = &events[run[0]];
            let origin = Origin {
                line: first.line,
                test: tests.and_then(|tests| tests[first.section as usize].clone()),
                starts_anew: run[0] > 0,
            };
            origins.push((origin, run[1] - run[0]));
        }
    }
    let mut runs = Vec::new();
    for (origin, count) in origins.into_iter().rev() {
        let mut run = match events.len() - count {
            0 => std::mem::take(&mut events),
            rest => events.split_off(rest),
        };
        if !is_by_time {
            sort_by_key(&mut run, |event| event.micros);
        }
        runs.push((origin, run));
    }
    runs.reverse();
    runs
}

/// `true` if a node's time falls at a line in term 0.
fn has_clock_reset(events: &[TraceEvent]) -> bool {
    let mut last = HashMap::new();
    events.iter().any(|event| {
        let before = last.insert(event.node, event.micros);
        event.term == Some(0) && before.is_some_and(|before| before > event.micros)
    })
}

/// Finds the positions where the servers start anew: the cluster has left term 0, and the next line
/// of every server that prints again shows a blank state.
fn new_starts(events: &[TraceEvent]) -> Vec<usize> {
    let marks_starts = events.iter().any(|event| event.name.is_power());
    let is_blank = |event: &TraceEvent| {
        let is_empty = event.log.as_ref().is_none_or(|log| log.last() == 0);
        (event.name == EventName::InitState || !marks_starts) && event.term == Some(0) && is_empty
    };
    // For each position: the number of servers that print again, or 0 if one of them is not blank.
    let mut blank_ahead = vec![0; events.len()];
    // For each server: its last position, and `true` if its next line is blank.
    let mut ahead: HashMap<u64, (usize, bool)> = HashMap::new();
    let mut not_blank = 0;
    for (position, event) in events.iter().enumerate().rev() {
        let (_, next_is_blank) = ahead.entry(event.node).or_insert((position, true));
        not_blank -= usize::from(!*next_is_blank);
        *next_is_blank = is_blank(event);
        not_blank += usize::from(!*next_is_blank);
        if not_blank == 0 {
            blank_ahead[position] = ahead.len();
        }
    }
    let mut starts = Vec::new();
    // Of the current run: its servers, and the last position of those that have left term 0.
    let (mut servers, mut last) = (HashSet::new(), 0);
    for (position, event) in events.iter().enumerate() {
        if position > 0 && position <= last && blank_ahead[position] >= servers.len().min(2) {
            starts.push(position);
            (servers, last) = (HashSet::new(), 0);
        }
        servers.insert(event.node);
        if event.term > Some(0) {
            last = last.max(ahead[&event.node].0);
        }
    }
    starts
}
