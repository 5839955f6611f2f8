//! Follows the output of a test runner around the events: where a test begins and ends, and why it
//! failed. `runners` has the lines of each runner, and `reasons` those that explain a failure.
//! `summaries` catches the failures that neither can assign to a test.

mod reasons;
mod runners;
mod summaries;

use std::collections::{HashMap, VecDeque};

use flotilla_raft::Span;
use reasons::{Expected, ReasonPriority};

use super::{Evidence, SourceLine, goroutines};

/// Number of characters that are quoted of a line.
const QUOTED: usize = 200;

/// The line with which a tester says why a test failed, or else that it failed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TestFailure {
    pub line: SourceLine,
    pub text: String,
}

impl TestFailure {
    /// `true` if Go's race detector failed the test, whatever the cluster did.
    pub(super) fn is_race(&self) -> bool {
        self.text.contains("race detected during execution")
    }
}

/// The lines between two marks of the runner.
#[derive(Clone, Copy, Debug)]
pub(super) struct TestSection {
    /// The position in [`Tester::tests`].
    pub(super) test: usize,
    /// `true` if the section never goes on with the cluster of the one before.
    pub(super) is_apart: bool,
    pub(super) batch: Option<Batch>,
    /// `true` if the runner prints the output of a test a second time.
    pub(super) is_repeat: bool,
}

/// Tests that the runner may run at the same time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Batch {
    pub(super) line: SourceLine,
    /// The option that makes the runner take one test at a time.
    pub(super) option: &'static str,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum TestOutcome {
    Passed,
    Failed,
    /// It was skipped, or has failed as expected.
    Excused,
}

#[derive(Default, Debug)]
pub(super) struct Test {
    pub(super) name: Option<String>,
    /// `true` if a line marks its beginning. Otherwise its section may hold earlier tests, too.
    pub(super) is_announced: bool,
    /// `true` if only a report after all tests has named it, so its end is unknown.
    pub(super) is_guessed: bool,
    /// `true` if it has nothing to do with the events before it.
    pub(super) stands_alone: bool,
    pub(super) duration: Option<Span>,
    outcome: Option<TestOutcome>,
    /// The line that says that it failed.
    result: Option<TestFailure>,
    reason: Option<(ReasonPriority, TestFailure)>,
    /// The lines from Go's `panic:` on.
    dump: Vec<(SourceLine, String)>,
    has_events: bool,
    has_events_after_reason: bool,
    /// `true` if a subtest has failed, and so explains its failure.
    has_failed_subtest: bool,
    is_paused: bool,
    is_parallel: bool,
}

impl Test {
    pub(super) fn failure(&self) -> Option<&TestFailure> {
        let reason = self.reason.as_ref().map(|(_, reason)| reason);
        match (self.outcome, self.reason.as_ref().map(|(weight, _)| weight)) {
            _ if self.has_failed_subtest => None,
            (Some(TestOutcome::Failed), _) => reason.or(self.result.as_ref()),
            (None, Some(ReasonPriority::Fatal | ReasonPriority::Crash)) => reason,
            (None, Some(ReasonPriority::Exception)) if !self.has_events_after_reason => reason,
            _ => None,
        }
    }

    pub(super) fn has_passed(&self) -> bool {
        self.outcome == Some(TestOutcome::Passed)
    }

    /// `true` if the runner says nothing about this test alone.
    const fn is_unmentioned(&self) -> bool {
        self.outcome.is_none() && !self.is_announced
    }

    pub(super) fn signs(&self) -> Vec<Evidence> {
        let dump = self.dump.iter().map(|(at, line)| (*at, line.as_str()));
        goroutines::signs(&Vec::from_iter(dump))
    }

    /// `true` if the test ended at once, and did not wait for the cluster.
    pub(super) fn has_crashed(&self) -> bool {
        matches!(self.reason, Some((ReasonPriority::Crash, _)))
    }
}

#[derive(Default, Debug)]
pub(super) struct Tester {
    pub(super) sections: Vec<TestSection>,
    pub(super) tests: Vec<Test>,
    /// The latest test of each name.
    by_name: HashMap<String, usize>,
    /// The failed tests that wait for a report to name them.
    nameless: VecDeque<usize>,
    /// The tests that have left `nameless`.
    claimed: Vec<usize>,
    /// The test that a reason is about. Runners may give it after the result.
    subject: usize,
    batch: Option<Batch>,
    /// The time that Go's tests of this program have taken so far.
    elapsed: Span,
    /// Number of Go's parallel tests that have no result yet.
    running: usize,
    /// `true` while cargo runs a single test.
    is_single: bool,
    /// `true` while cargo prints the output of the tests that passed.
    lists_successes: bool,
    /// Number of tests in the file that have failed.
    failures: usize,
    /// The heading of pytest's report under which the line stands.
    heading: Option<String>,
    /// `true` if a test of this program has failed.
    has_failed: bool,
    /// `true` if a character of pytest or unittest has ended a test of this program.
    has_marks: bool,
    /// `true` if a runner has reported its success after the last event.
    ends_in_success: bool,
    /// `true` if pytest or unittest has stopped early. No tally counts the test that was running.
    is_interrupted: bool,
    /// `true` between unittest's count of its tests and its verdict.
    awaits_verdict: bool,
    expected: Expected,
    at: SourceLine,
    /// The line before, which may be that of Go's `log.Fatal`.
    last_words: Option<TestFailure>,
}

impl Tester {
    pub(super) fn new() -> Self {
        let mut tester = Self::default();
        tester.begin_unnamed(true);
        tester
    }

    /// A quiet runner says this only once, and not for each test.
    pub(super) fn have_all_passed(&self) -> bool {
        let mut printing = self.tests.iter().filter(|test| test.has_events);
        self.ends_in_success
            && self.failures == 0
            && !self.is_interrupted
            && printing.all(|test| test.has_passed() || test.is_unmentioned())
    }

    /// Returns the number of the event's section.
    pub(super) fn count_event(&mut self) -> u32 {
        // The report on one test may stand among the lines of the next.
        self.subject = self.current();
        self.last_words = None;
        self.ends_in_success = false;
        let test = &mut self.tests[self.subject];
        test.has_events = true;
        test.has_events_after_reason = true;
        self.sections.len() as u32 - 1
    }

    /// `line` has no event.
    pub(super) fn look_at(&mut self, at: SourceLine, line: &str) {
        if line.trim().is_empty() {
            return;
        }
        self.at = at;
        // Text from a web page may have no-break spaces.
        let line = without_colours(line).replace('\u{a0}', " ");
        let line = without_prefix(without_time(&line)).trim_end();
        if line.is_empty() {
            return;
        }
        // nextest indents the output of cargo's runner.
        let is_mark = self.go(line)
            || self.cargo(line.trim_start())
            || self.pytest(line)
            || self.unittest(line);
        if !is_mark {
            self.reason(line);
        }
        self.ends_in_success |= summaries::is_success(line);
        self.expect_failures(summaries::failures(line), line);
    }

    /// Adds a failure that belongs to no known test, if fewer than `count` tests have failed.
    fn expect_failures(&mut self, count: usize, line: &str) {
        let current = &self.tests[self.current()];
        let has_aborted = current.outcome.is_none() && current.failure().is_some();
        if count > self.failures + usize::from(has_aborted) {
            let unknown = self.add_test();
            self.set_outcome(unknown, TestOutcome::Failed, line);
            self.failures = count;
        }
    }

    fn current(&self) -> usize {
        self.sections.last().map_or(0, |section| section.test)
    }

    fn is_in_unnamed(&self) -> bool {
        self.tests[self.current()].name.is_none()
    }

    fn quote(&self, line: &str) -> TestFailure {
        let mut characters = line.trim().chars();
        let shown = characters.by_ref().take(QUOTED);
        let mut text: String = shown
            .map(|c| if c.is_control() { ' ' } else { c })
            .collect();
        text.extend(characters.next().map(|_| '…'));
        TestFailure {
            line: self.at,
            text,
        }
    }

    fn add_test(&mut self) -> usize {
        self.tests.push(Test::default());
        self.tests.len() - 1
    }

    fn name(&mut self, test: usize, name: &str) {
        // unittest adds the class: `test_a (module.Class)`.
        let short = name.split_once(" (").map_or(name, |(method, _)| method);
        self.tests[test].name = Some(short.to_owned());
        self.by_name.insert(name.to_owned(), test);
    }

    fn begin_section(&mut self, test: usize, is_apart: bool) {
        self.sections.push(TestSection {
            test,
            is_apart,
            batch: self.batch,
            is_repeat: false,
        });
    }

    fn begin_unnamed(&mut self, is_apart: bool) {
        let test = self.add_test();
        self.begin_section(test, is_apart);
    }

    fn begin(&mut self, name: &str, is_apart: bool) -> &mut Test {
        self.subject = self.add_test();
        self.name(self.subject, name);
        self.begin_section(self.subject, is_apart);
        let test = &mut self.tests[self.subject];
        test.is_announced = true;
        test.stands_alone = !is_apart;
        test
    }

    fn set_outcome(&mut self, test: usize, outcome: TestOutcome, line: &str) {
        self.subject = test;
        let before = self.tests[test].outcome.replace(outcome);
        if outcome == TestOutcome::Failed {
            self.failures += usize::from(before != Some(outcome));
            let result = self.quote(line);
            self.tests[test].result.get_or_insert(result);
            self.has_failed = true;
        }
    }

    fn end(&mut self, test: usize, outcome: TestOutcome, line: &str) {
        self.set_outcome(test, outcome, line);
        self.begin_unnamed(false);
    }

    /// Turns to the test that a report after all tests is about. Its captured output may follow.
    fn report(&mut self, name: &str, outcome: TestOutcome, line: &str) {
        let named = self.by_name.get(name).copied();
        let has_failed = outcome == TestOutcome::Failed;
        let identified = named.or_else(|| has_failed.then(|| self.claim()).flatten());
        let current = self.current();
        // An earlier test may be the failed one, if other output has hidden its mark.
        let is_open =
            self.is_in_unnamed() && self.tests[current].outcome.is_none() && !self.has_marks;
        let test = match identified {
            Some(test) => test,
            None if has_failed && is_open && self.tests[current].has_events => {
                self.tests[current].is_guessed = true;
                current
            }
            None => self.add_test(),
        };
        self.name(test, name);
        self.set_outcome(test, outcome, line);
        self.tests[test].stands_alone = true;
        self.batch = None;
        self.begin_section(test, true);
    }

    /// Takes the next failed test without a name. If there is none, other output has hidden a mark,
    /// and the earlier reports may belong to other tests than they were given to.
    fn claim(&mut self) -> Option<usize> {
        let next = self.nameless.pop_front();
        self.claimed.extend(next);
        if next.is_none() {
            for claimed in std::mem::take(&mut self.claimed) {
                let unplaced = self.add_test();
                let name = self.tests[claimed].name.take().unwrap_or_default();
                self.tests[unplaced] = Test {
                    outcome: Some(TestOutcome::Failed),
                    reason: self.tests[claimed].reason.take(),
                    ..Test::default()
                };
                self.name(unplaced, &name);
            }
        }
        next
    }

    /// The program has failed. Without a failed test, it has ended in the middle of one.
    fn exit(&mut self, line: &str) {
        if !self.has_failed {
            self.set_outcome(self.current(), TestOutcome::Failed, line);
        }
    }
}

/// Removes ANSI's escape sequences.
fn without_colours(line: &str) -> String {
    let mut parts = line.split("\u{1b}[");
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let end = part.find(|c: char| c.is_ascii_alphabetic());
        plain += end.map_or(part, |end| &part[end + 1..]);
    }
    plain
}

/// Removes the source that Docker Compose (`node-1  | `) or the journal (`… raft[71]: `) puts before each line.
fn without_prefix(line: &str) -> &str {
    if let Some((name, rest)) = line.split_once(" | ")
        && is_compose_service(name)
    {
        return without_time(rest);
    }
    if let Some((source, rest)) = line.split_once("]: ")
        && is_journal_process(source)
    {
        return without_time(rest);
    }
    line
}

fn is_compose_service(name: &str) -> bool {
    let (name, number) = name.trim_end().rsplit_once(['-', '_']).unwrap_or_default();
    !name.contains(' ') && number.parse::<u16>().is_ok()
}

fn is_journal_process(source: &str) -> bool {
    let (before, number) = source.rsplit_once('[').unwrap_or_default();
    before.contains(':') && number.parse::<u32>().is_ok()
}

/// Removes the time that a CI service puts before each line.
fn without_time(line: &str) -> &str {
    let is_time = |word: &str| word.starts_with("20") && word.contains('T') && word.ends_with('Z');
    let split = line.split_once(' ').filter(|(word, _)| is_time(word));
    split.map_or(line, |(_, rest)| rest)
}
