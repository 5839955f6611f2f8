//! Splits the events of a file into runs. A runner prints one test after another, and most tests
//! have a new cluster.

use std::collections::{HashMap, HashSet};

use flotilla_raft::Span;

use super::event::{EventName, TraceEvent};
use super::problems::{Problems, RemarkText};
use super::strays::StrayFilter;
use super::tester::{Test, TestFailure, TestSection, Tester};
use super::{Evidence, FileError, SourceLine, parallel};

/// The places where a new run begins.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Split {
    Never,
    /// Where the test runner begins a test that has a cluster of its own.
    AtTests,
    /// Also where all servers start again in their first state.
    AtTestsAndNewStarts,
}

/// The place of a run in its file, and the end of its test.
#[derive(Clone, Default, Debug)]
pub(super) struct Origin {
    pub(super) line: SourceLine,
    pub(super) test: Option<String>,
    pub(super) starts_anew: bool,
    pub(super) failure: Option<TestFailure>,
    /// `true` if the runner says that the test has passed.
    pub(super) has_passed: bool,
    /// The time from the start of the run to the failure, if the runner gives it.
    pub(super) fails_after: Option<Span>,
    /// `true` if the test ended at once, and did not wait for the cluster.
    pub(super) has_crashed: bool,
    /// `true` if a test of the file has failed, and the output does not show which one.
    pub(super) may_have_failed: bool,
    pub(super) evidence: Vec<Evidence>,
    /// For a recording of a failed test: the number of findings in `evidence` that concern the failure. They come first.
    pub(super) explaining: Option<usize>,
    /// For a recording: `file=checksum` for each source file.
    pub(super) checksums: std::sync::Arc<str>,
}

/// Sections in a row that share a cluster.
#[derive(Default)]
struct SectionGroup<'t> {
    events: Vec<TraceEvent>,
    /// The tests with events of their own.
    tests: Vec<&'t Test>,
    silent_tests: Vec<&'t Test>,
    /// The last term of each node, with its last index then.
    ends: HashMap<u64, (u64, Option<u64>)>,
}

/// Returns the events of each run in order of time. Lines with the same time keep their order.
///
/// # Errors
/// If all events are of tests that ran at the same time.
pub(super) fn runs(
    mut events: Vec<TraceEvent>,
    testers: &[Tester],
    split: Split,
    problems: &mut Problems,
) -> Result<Vec<(Origin, Vec<TraceEvent>)>, FileError> {
    let sections = &testers[0].sections;
    let files_agree = testers
        .iter()
        .all(|tester| tester.sections.len() == sections.len());
    // A clock that begins at 0 for each run would shuffle the runs.
    let is_by_time = !has_clock_reset(&events) || testers.len() > 1;

    let groups = if files_agree && split != Split::Never {
        events.retain(|event| !sections[event.section as usize].is_repeat);
        events.sort_by_key(|event| event.section);
        parallel::remove_mixed(&mut events, sections, problems)?;
        groups(events, testers)
    } else {
        let tests = testers.iter().flat_map(|tester| &tester.tests);
        let whole = SectionGroup {
            events,
            silent_tests: tests.filter(|test| test.failure().is_some()).collect(),
            ..SectionGroup::default()
        };
        vec![whole]
    };

    let mut runs = Vec::new();
    let mut strays = StrayFilter::default();
    for mut group in groups {
        if is_by_time {
            group.events.sort_by_key(|event| event.micros);
        }
        if let Some(line) = strays.filter(&mut group.events) {
            problems.remark(line, RemarkText::Late);
        }
        runs.extend(group.into_runs(split));
    }
    if !is_by_time {
        for (_, run) in &mut runs {
            run.sort_by_key(|event| event.micros);
        }
    }

    if testers.iter().any(Tester::have_all_passed) {
        for (origin, _) in &mut runs {
            origin.has_passed = true;
        }
    }

    note_unplaced_failures(&mut runs, testers, problems);
    Ok(runs)
}

/// Reports the failed tests that belong to no run.
fn note_unplaced_failures(
    runs: &mut [(Origin, Vec<TraceEvent>)],
    testers: &[Tester],
    problems: &mut Problems,
) {
    let placed = runs
        .iter()
        .filter_map(|(origin, _)| origin.failure.as_ref());
    let placed: HashSet<SourceLine> = placed.map(|failure| failure.line).collect();
    let tests = testers.iter().flat_map(|tester| &tester.tests);
    let failed = tests.filter_map(|test| Some((test, test.failure()?)));
    let mut others = failed.filter(|(_, failure)| !placed.contains(&failure.line));

    let is_unknown = others.clone().any(|(test, _)| !test.is_announced);
    for (origin, _) in runs {
        origin.may_have_failed = is_unknown;
    }
    if let Some((_, first)) = others.next() {
        let text = RemarkText::OtherFailure(first.text.replace('`', "'"), 1 + others.count());
        problems.remark(first.line, text);
    }
}

/// `events` are sorted by section.
fn groups(events: Vec<TraceEvent>, testers: &[Tester]) -> Vec<SectionGroup<'_>> {
    let marks_starts = events.iter().any(|event| event.name.is_power());
    let mut events = events.into_iter();
    let mut groups = Vec::new();
    let mut group = SectionGroup::default();

    for (number, TestSection { is_apart, .. }) in testers[0].sections.iter().enumerate() {
        let rest = events.as_slice();
        let section_events =
            &rest[..rest.partition_point(|event| event.section as usize <= number)];
        if *is_apart || group.is_left_by(section_events, marks_starts) {
            groups.push(std::mem::take(&mut group));
        }

        let tests = testers
            .iter()
            .map(|tester| &tester.tests[tester.sections[number].test]);
        if section_events.is_empty() {
            group
                .silent_tests
                .extend(tests.filter(|test| !test.stands_alone));
        } else {
            group.tests.extend(tests);
        }

        let end = |event: &TraceEvent| Some((event.node, (event.term?, event.last())));
        group.ends.extend(section_events.iter().filter_map(end));
        let count = section_events.len();
        group.events.extend(events.by_ref().take(count));
    }

    groups.push(group);
    groups.retain(|group| !group.events.is_empty());
    groups
}

impl SectionGroup<'_> {
    /// `true` if at least half of the servers in the next section are not those of this cluster.
    fn is_left_by(&self, section: &[TraceEvent], marks_starts: bool) -> bool {
        let mut are_new: HashMap<u64, bool> = HashMap::new();
        for event in section {
            let (known, last) = self.ends.get(&event.node).copied().unzip();
            let term = event.term;
            // A server that restarts has the term and the log that it had.
            let starts = event.name == EventName::InitState;
            let is_new = are_new.entry(event.node).or_insert_with(|| {
                let is_early = !marks_starts && term <= Some(1);
                let differs = starts && (term, event.last()) != (known, last.flatten());
                known.is_none() || term.is_some() && term < known || differs || is_early
            });
            *is_new |= starts && (term == Some(0) || term < known);
        }
        let new = are_new.values().filter(|is_new| **is_new).count();
        !self.events.is_empty() && new > 0 && 2 * new >= are_new.len()
    }

    fn into_runs(mut self, split: Split) -> Vec<(Origin, Vec<TraceEvent>)> {
        let mut starts = vec![(0, false)];
        if split == Split::AtTestsAndNewStarts {
            starts.extend(new_starts(&self.events));
        }

        let is_single = starts.len() == 1;
        let tests = self.tests.iter().chain(&self.silent_tests);
        let tests = tests.filter(|test| is_single || !test.is_guessed);
        let named = tests.clone().find(|test| test.name.is_some());
        let failed = tests.clone().find(|test| test.failure().is_some());

        let mut runs = Vec::new();
        for (start, starts_anew) in starts.into_iter().rev() {
            let events = match start {
                0 => std::mem::take(&mut self.events),
                _ => self.events.split_off(start),
            };

            // The end of a test, and a name that only its end gives, belong to its last run.
            let is_last = runs.is_empty();
            let named = named.filter(|test| is_last || test.is_announced);
            let failed = if is_last { failed } else { None };
            let timed =
                failed.filter(|test| self.is_first_test(test) && (is_single || !test.is_announced));

            let origin = Origin {
                line: events[0].line,
                test: named.and_then(|test| test.name.clone()),
                starts_anew,
                failure: failed.and_then(|test| test.failure().cloned()),
                has_passed: !self.tests.is_empty()
                    && self.tests.iter().all(|test| test.has_passed()),
                fails_after: timed.and_then(|test| test.duration),
                has_crashed: failed.is_some_and(|test| test.has_crashed()),
                evidence: failed.map_or_else(Vec::new, |test| test.signs()),
                ..Origin::default()
            };
            runs.push((origin, events));
        }

        runs.reverse();
        runs
    }

    fn is_first_test(&self, test: &Test) -> bool {
        self.tests
            .first()
            .is_some_and(|first| std::ptr::eq(*first, test))
    }
}

/// `true` if a node's time falls at a line in term 0.
fn has_clock_reset(events: &[TraceEvent]) -> bool {
    let mut last = HashMap::new();
    events.iter().any(|event| {
        let before = last.insert(event.node, event.micros);
        event.term == Some(0) && before.is_some_and(|before| before > event.micros)
    })
}

/// Finds the positions where the servers start anew: the cluster has left its first state, and the
/// next line of every server that prints again is blank, or repeats that server's first line.
/// Each comes with `true` if a server of the cluster before takes part, so that it may be a restart.
fn new_starts(events: &[TraceEvent]) -> Vec<(usize, bool)> {
    let marks_starts = events.iter().any(|event| event.name.is_power());
    let mut firsts = HashMap::new();
    for event in events {
        firsts.entry(event.node).or_insert(event);
    }

    let is_prepared = |event: &TraceEvent| repeats_start(event, firsts[&event.node]);
    let is_new = |event: &TraceEvent| {
        (event.name == EventName::InitState || !marks_starts)
            && (event.is_blank() || is_prepared(event))
    };

    // For each position: the number of servers that print again, or 0 if one of them is not new.
    let mut new_ahead = vec![0; events.len()];
    // For each server: its last position, and `true` if its next line is new.
    let mut ahead: HashMap<u64, (usize, bool)> = HashMap::new();
    let mut not_new = 0;
    for (position, event) in events.iter().enumerate().rev() {
        let (_, next_is_new) = ahead.entry(event.node).or_insert((position, true));
        not_new -= usize::from(!*next_is_new);
        *next_is_new = is_new(event);
        not_new += usize::from(!*next_is_new);
        if not_new == 0 {
            new_ahead[position] = ahead.len();
        }
    }

    let mut starts = Vec::new();
    let mut servers = HashSet::new();
    // The last position of the current run's servers that have left their first state, and of all its servers.
    let mut last_of_active = 0;
    let mut last_of_all = 0;
    for (position, event) in events.iter().enumerate() {
        // A server that starts late belongs to the cluster that is running.
        let is_restart = servers.contains(&event.node) && position <= last_of_active;
        let is_other = last_of_active > 0 && position > last_of_all && new_ahead[position] > 1;
        if is_other || is_restart && new_ahead[position] >= servers.len().min(2) {
            starts.push((position, is_restart));
            servers.clear();
            last_of_active = 0;
        }

        servers.insert(event.node);
        last_of_all = last_of_all.max(ahead[&event.node].0);
        if event.term > Some(0) && !is_prepared(event) {
            last_of_active = last_of_active.max(ahead[&event.node].0);
        }
    }
    starts
}

/// `true` if the event has the state with which its server started in `first`. A test may prepare the same cluster
/// several times.
fn repeats_start(event: &TraceEvent, first: &TraceEvent) -> bool {
    first.name == EventName::InitState
        && first.has_terms()
        && (first.term, first.vote, &first.log) == (event.term, event.vote, &event.log)
}
