//! Finds the line that says why a test failed.

use flotilla_raft::Span;

use super::{TestFailure, Tester};
use crate::goroutines::is_panic;

/// A heavier reason replaces a lighter one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum ReasonPriority {
    /// Tests that pass print such lines, too. The last one counts.
    Logged,
    /// A program may survive it. The last one counts.
    Exception,
    /// The test has failed, unless the runner says otherwise. The first one counts.
    Fatal,
    /// Like `Fatal`, but the test did not wait for the cluster.
    Crash,
}

/// The reason that an earlier line has announced.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(super) enum Expected {
    #[default]
    Nothing,
    /// The next line has the message of a panic in Rust.
    Panic,
    /// Python's traceback ends with the exception.
    Exception,
}

/// The starts of lines that end a program.
const CRASHES: [&str; 3] = ["panic: ", "fatal error: ", "Exception in thread \"main\""];
const TIMEOUT: &str = "panic: test timed out after ";
/// The words of MIT's tester, which other universities have taken over.
const COMPLAINTS: [&str; 2] = ["failed to reach agreement", "expected one leader, got none"];

impl Tester {
    pub(super) fn reason(&mut self, line: &str) {
        if let Some(weight) = self.weigh(line) {
            self.explain(weight, self.quote(line));
        }
        self.last_words = (line != "FAIL").then(|| self.quote(line));
        let test = &mut self.tests[self.subject];
        if is_panic(line) || !test.dump.is_empty() {
            test.dump.push((self.at, line.to_owned()));
        }
        // Go's limit counts from the start of the program, and only with `-v` are the earlier tests known.
        if let Some(limit) = line.strip_prefix(TIMEOUT).and_then(go_duration)
            && test.is_announced
        {
            test.duration = Some(Span(limit.0.saturating_sub(self.elapsed.0)));
        }
    }

    pub(super) fn explain(&mut self, weight: ReasonPriority, reason: TestFailure) {
        let test = &mut self.tests[self.subject];
        let is_lighter =
            |(known, _): &(ReasonPriority, _)| *known < ReasonPriority::Fatal && *known <= weight;
        if test.reason.as_ref().is_none_or(is_lighter) {
            test.reason = Some((weight, reason));
            test.has_events_after_reason = false;
        }
    }

    fn weigh(&mut self, line: &str) -> Option<ReasonPriority> {
        if self.expected == Expected::Panic {
            self.expected = Expected::Nothing;
            return Some(ReasonPriority::Fatal);
        }
        if self.expected == Expected::Exception && is_exception(line) {
            self.expected = Expected::Nothing;
            return Some(ReasonPriority::Exception);
        }

        // These lines only announce a reason, which follows in a later one.
        if line.contains("Traceback (most recent call last)") {
            self.expected = Expected::Exception;
            return None;
        }
        let panics = line.contains("thread '") && line.contains(" panicked at ");
        if panics && line.ends_with(':') {
            self.expected = Expected::Panic;
            return None;
        }

        let is_fatal = panics
            || line.starts_with("Fatal: ")
            || line.starts_with(TIMEOUT)
            || line.starts_with('+') && line.trim_matches('+') == " Timeout "
            || line.starts_with("E  ") && self.heading.is_some()
            || COMPLAINTS.iter().any(|words| line.contains(words));
        if line.contains("apply error") {
            Some(ReasonPriority::Crash)
        } else if is_fatal {
            Some(ReasonPriority::Fatal)
        } else if CRASHES.iter().any(|start| line.starts_with(start)) {
            Some(ReasonPriority::Crash)
        } else if self.by_name.is_empty() && is_verdict_of_script(line) {
            Some(ReasonPriority::Fatal)
        } else {
            is_logged_by_test(line).then_some(ReasonPriority::Logged)
        }
    }
}

/// Reads `1.50s` and `1h10m0s`.
pub(super) fn go_duration(text: &str) -> Option<Span> {
    let add = |seconds: f64, part: &str| Some(60.0 * seconds + part.parse::<f64>().ok()?);
    let seconds = text
        .strip_suffix('s')?
        .split(['h', 'm'])
        .try_fold(0.0, add)?;
    Some(Span((seconds * 1e6).round() as u64))
}

/// Accepts `FAILED`, `FAIL: no answer` and `Test failed!`, but not `Failed to connect`.
fn is_verdict_of_script(line: &str) -> bool {
    let verdict = line.split([':', '!']).next().unwrap_or_default();
    let verdict = verdict.trim_matches(|c: char| !c.is_alphanumeric());
    ["FAIL", "FAILED", "FATAL", "AssertionError"].contains(&verdict)
        || verdict.eq_ignore_ascii_case("test failed")
}

/// Accepts `KeyError: 3` and `socket.timeout: timed out`, also after the prefix of a logger.
fn is_exception(line: &str) -> bool {
    let is_code = line.starts_with(' ') || line.contains("File \"") || line.contains("raise ");
    !is_code && line.split(' ').any(is_exception_class)
}

fn is_exception_class(word: &str) -> bool {
    let class = word.trim_end_matches(':');
    ["Error", "Exception", ".timeout"]
        .iter()
        .any(|end| class.ends_with(end))
}

/// Accepts `    config.go:605: text`, as Go's `t.Fatalf` and `t.Logf` print it.
fn is_logged_by_test(line: &str) -> bool {
    let place = line.trim_start().split_once(": ").map(|(place, _)| place);
    let place = place.and_then(|place| place.split_once(".go:"));
    line.starts_with([' ', '\t']) && place.is_some_and(|(_, number)| number.parse::<u32>().is_ok())
}
