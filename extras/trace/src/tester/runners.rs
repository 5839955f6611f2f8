//! The lines with which `go test`, `cargo test`, pytest and unittest begin and end a test. Each
//! function returns `true` for a line of its runner.

use std::num::NonZeroU32;

use flotilla_raft::Span;

use super::reasons::{ReasonPriority, go_duration};
use super::{Batch, TestOutcome, Tester};

const MAX_NAMELESS: usize = 1_000;

/// The first word after `mark`, and the rest. The mark may follow the prefix of a logger.
fn after<'l>(line: &'l str, mark: &str) -> Option<(&'l str, &'l str)> {
    let rest = line.split_once(mark)?.1.trim_start();
    Some(rest.split_once(' ').unwrap_or((rest, "")))
}

/// Reads the word that cargo, pytest or unittest prints after a test.
fn outcome(text: &str) -> Option<TestOutcome> {
    let (word, rest) = text.split_once(' ').unwrap_or((text, ""));
    let is_alone = rest.is_empty() || rest.ends_with("%]");
    match word {
        "ok" | "PASSED" | "XPASS" if is_alone => Some(TestOutcome::Passed),
        "ignored" | "ignored," | "skipped" | "SKIPPED" | "XFAIL" if is_alone => {
            Some(TestOutcome::Excused)
        }
        "FAIL" | "FAILED" | "ERROR" if is_alone => Some(TestOutcome::Failed),
        _ => None,
    }
}

/// Splits `file.py::Class::test[1] rest` into the name in pytest's reports, and the rest.
fn pytest_name(line: &str) -> Option<(String, &str)> {
    let (file, rest) = line.split_once(".py::")?;
    let word = rest.find(' ').unwrap_or(rest.len());
    let parameters = rest[..word].contains('[').then(|| rest.find(']')).flatten();
    let (name, rest) = rest.split_at(parameters.map_or(word, |end| word.max(end + 1)));
    (!file.contains(' ')).then(|| (name.replace("::", "."), rest.trim_start()))
}

/// Accepts pytest's last line if it counts a failure: `1 failed, 2 passed in 3.00s`.
fn is_pytest_failure(line: &str) -> bool {
    let Some((count, rest)) = line.split_once(" failed") else {
        return false;
    };
    let time = rest.split_once(" in ").map_or("", |(_, time)| time);
    let seconds = time.split_once('s').map_or("", |(seconds, _)| seconds);
    count.parse::<NonZeroU32>().is_ok() && seconds.parse::<f64>().is_ok()
}

/// Accepts `3/7`.
fn is_count(text: &str) -> bool {
    let is_number = |part: &str| part.parse::<u32>().is_ok();
    text.split_once('/')
        .is_some_and(|(done, all)| is_number(done) && is_number(all))
}

/// Splits `test_a (module.Class.test_a) rest` into the name and the rest.
fn unittest_name(line: &str) -> Option<(&str, &str)> {
    let (method, rest) = line.split_once(" (")?;
    let (class, rest) = rest.split_once(')')?;
    let is_name = method.starts_with("test") && !method.contains(' ') && class.contains('.');
    let name = &line[..line.len() - rest.len()];
    (is_name && !class.contains(' ')).then_some((name, rest))
}

impl Tester {
    pub(super) fn go(&mut self, line: &str) -> bool {
        if let Some((name, _)) = after(line, "=== RUN") {
            self.last_words = None;
            // Subtests may share the cluster of their parent.
            self.begin(name, !name.contains('/')).stands_alone = false;
        } else if let Some((name, _)) = after(line, "=== PAUSE") {
            if let Some(&test) = self.by_name.get(name) {
                self.tests[test].is_paused = true;
            }
        } else if let Some((name, _)) = after(line, "=== CONT").or_else(|| after(line, "=== NAME"))
        {
            self.go_on(name);
        } else if let Some((name, rest)) = after(line, "--- FAIL:") {
            self.go_result(name, TestOutcome::Failed, rest, line);
        } else if let Some((name, rest)) = after(line, "--- SKIP:") {
            self.go_result(name, TestOutcome::Excused, rest, line);
        } else if let Some((name, rest)) = after(line, "--- PASS:") {
            self.go_result(name, TestOutcome::Passed, rest, line);
        } else if line.trim_start().starts_with("... Passed --") {
            // Without `-v`, only this line of MIT's tester separates the tests.
            if self.is_in_unnamed() {
                self.end(self.current(), TestOutcome::Passed, line);
            }
        } else if line.starts_with("exit status ") || line.starts_with("FAIL\t") {
            match self.last_words.take() {
                _ if self.has_failed => {}
                // The user has interrupted a test that waited.
                Some(words) if words.text.starts_with("signal: ") => {
                    self.explain(ReasonPriority::Fatal, words)
                }
                Some(words) => self.explain(ReasonPriority::Crash, words),
                None => {}
            }
            self.exit(line);
            if line.starts_with("FAIL") {
                self.end_program();
            }
        } else if line == "PASS" || line.starts_with("ok  \t") {
            self.elapsed = Span::default();
            self.pass_unnamed(line);
        } else {
            return false;
        }
        true
    }

    fn go_on(&mut self, name: &str) {
        let Some(&test) = self.by_name.get(name) else {
            return;
        };
        self.subject = test;
        if std::mem::take(&mut self.tests[test].is_paused) {
            self.tests[test].is_parallel = true;
            self.running += 1;
            let line = self.at;
            let option = "go test -parallel 1";
            self.batch.get_or_insert(Batch { line, option });
            self.begin_section(test, !name.contains('/'));
        }
    }

    fn go_result(&mut self, name: &str, outcome: TestOutcome, rest: &str, line: &str) {
        let named = self.by_name.get(name).copied();
        let test = match named.filter(|&test| self.tests[test].outcome.is_none()) {
            Some(test) => test,
            None if self.is_in_unnamed() => self.current(),
            None => self.add_test(),
        };
        self.name(test, name);

        let duration = go_duration(rest.trim_matches(['(', ')']));
        self.tests[test].duration = duration;
        if !name.contains('/') {
            self.elapsed.0 = self
                .elapsed
                .0
                .saturating_add(duration.unwrap_or_default().0);
        }

        let parent = name
            .rsplit_once('/')
            .and_then(|(parent, _)| self.by_name.get(parent));
        if self.tests[test].is_announced
            && let Some(&parent) = parent
        {
            self.tests[parent].has_failed_subtest |= outcome == TestOutcome::Failed;
        }

        self.running -= usize::from(std::mem::take(&mut self.tests[test].is_parallel));
        if self.running == 0 {
            self.batch = None;
        }
        self.end(test, outcome, line);
    }

    /// The whole program has passed, so a line that looked fatal was not.
    fn pass_unnamed(&mut self, line: &str) {
        if self.is_in_unnamed() && self.tests[self.current()].outcome.is_none() {
            self.end(self.current(), TestOutcome::Passed, line);
        }
    }

    fn end_program(&mut self) {
        self.has_failed = false;
        self.running = 0;
        self.batch = None;
        self.has_marks = false;
        self.elapsed = Span::default();
        self.begin_unnamed(true);
    }

    pub(super) fn cargo(&mut self, line: &str) -> bool {
        let count = match line
            .strip_prefix("running ")
            .and_then(|rest| rest.split_once(' '))
        {
            Some((count, "test" | "tests")) => count.parse::<u32>().ok(),
            _ => None,
        };
        let test = line
            .strip_prefix("test ")
            .and_then(|rest| rest.split_once(" ..."));
        let output = line
            .strip_prefix("---- ")
            .and_then(|rest| rest.strip_suffix(" stdout ----"));

        if let Some(count) = count {
            let line = self.at;
            let option = "cargo test -- --test-threads=1";
            self.batch = (count > 1).then_some(Batch { line, option });
            self.is_single = count == 1;
            self.has_failed = false;
            self.begin_unnamed(true);
        } else if line.starts_with("test result: ok") {
            self.pass_unnamed(line);
        } else if line.starts_with("test result: FAILED") || line.starts_with("error: test failed")
        {
            self.exit(line);
        } else if let Some((name, rest)) = test {
            self.cargo_test(name, outcome(rest.trim_start()), line);
        } else if let Some(name) = line.strip_suffix(" --- FAILED") {
            // With `--quiet`, only a test that fails has a name.
            self.cargo_test(name, Some(TestOutcome::Failed), line);
        } else if line == "successes:" || line == "failures:" {
            self.lists_successes = line == "successes:";
        } else if self.lists_successes
            && let Some(name) = output
        {
            self.report(name, TestOutcome::Passed, line);
        } else if let Some(name) = output {
            self.report(name, TestOutcome::Failed, line);
        } else {
            return false;
        }
        true
    }

    /// With one thread, the name comes before the output of the test. With several, it comes after.
    fn cargo_test(&mut self, name: &str, outcome: Option<TestOutcome>, line: &str) {
        let current = self.current();
        let is_known = self.is_single || outcome == Some(TestOutcome::Failed);
        match outcome {
            None => {
                self.batch = None;
                self.begin(name, false);
            }
            Some(outcome) if is_known && self.is_in_unnamed() => {
                self.name(current, name);
                self.tests[current].stands_alone = true;
                self.end(current, outcome, line);
            }
            Some(_) => {}
        }
    }

    pub(super) fn pytest(&mut self, line: &str) -> bool {
        let enclosed = |c| (line.starts_with(c) && line.ends_with(c)).then(|| line.trim_matches(c));
        let title = |c| enclosed(c)?.strip_prefix(' ')?.strip_suffix(' ');
        let summary = ["FAILED ", "ERROR "]
            .into_iter()
            .find_map(|start| line.strip_prefix(start));
        let headings = ["FAILURES", "ERRORS", "PASSES", "warnings summary"];

        if let Some(heading) = title('=').filter(|title| headings.contains(title)) {
            self.heading = Some(heading.to_owned());
        } else if title('!').is_some_and(|why| why.contains("Interrupt") || why.contains("Exit")) {
            self.is_interrupted = true;
        } else if title('=') == Some("test session starts") {
            self.heading = None;
            self.end_program();
        } else if let Some((heading, name)) = self.heading.as_ref().zip(title('_'))
            && !name.starts_with("_ ")
        {
            let has_passed = heading == "PASSES";
            let outcome = if has_passed {
                TestOutcome::Passed
            } else {
                TestOutcome::Failed
            };
            let phase = name
                .strip_prefix("ERROR at ")
                .and_then(|rest| rest.split_once(" of "));
            self.report(phase.map_or(name, |(_, name)| name), outcome, line);
        } else if let Some((name, _)) = summary.and_then(pytest_name) {
            self.report(&name, TestOutcome::Failed, line);
            self.explain(ReasonPriority::Logged, self.quote(line));
        } else if is_pytest_failure(title('=').unwrap_or(line)) {
            self.expect_failures(self.failures + usize::from(!self.has_failed), line);
        } else if self.heading.is_none()
            && let Some((name, rest)) = pytest_name(line)
        {
            self.begin(&name, false);
            self.end_announced(rest, line);
        } else {
            return self.end_announced(line, line) || self.dots(line);
        }
        true
    }

    /// Ends the current test if `text` is an outcome.
    fn end_announced(&mut self, text: &str, line: &str) -> bool {
        let test = &self.tests[self.current()];
        // Go gives the name with each outcome.
        let awaits = test.is_announced && test.stands_alone && test.outcome.is_none();
        if awaits && let Some(outcome) = outcome(text) {
            self.end(self.current(), outcome, line);
            return true;
        }
        false
    }

    /// Without `-v`, pytest and unittest print one character after each test. So does cargo with `--quiet`.
    fn dots(&mut self, line: &str) -> bool {
        let marks = line.split_once(".py ").map_or(line, |(_, marks)| marks);
        let marks = match marks.split_once('[') {
            Some((marks, _)) if line.ends_with("%]") => marks.trim_end(),
            _ => marks,
        };

        // cargo marks an ignored test with `i`, and ends a row with a count such as `3/7`.
        let (marks, valid_marks) = match marks.split_once(' ') {
            _ if self.batch.is_none() => (marks, ".FEsx"),
            Some((row, count)) if is_count(count) => (row, ".i"),
            Some(_) | None => (marks, ".i"),
        };
        if !self.is_in_unnamed() || !marks.chars().all(|mark| valid_marks.contains(mark)) {
            return false;
        }

        for mark in marks.chars() {
            self.end_by_mark(mark);
        }
        true
    }

    /// Ends the current test with the outcome that a character such as `.` or `F` stands for.
    fn end_by_mark(&mut self, mark: char) {
        let test = self.current();
        let has_failed = "FE".contains(mark);
        // A long row of these characters is no row of tests, and must not fill the memory.
        if !self.tests[test].has_events && (!has_failed || self.nameless.len() >= MAX_NAMELESS) {
            return;
        }
        self.tests[test].stands_alone = true;
        self.has_marks = true;

        // The reports on errors come before those on failures.
        let is_error = |test: &usize| {
            let result = self.tests[*test].result.as_ref();
            result.is_some_and(|result| result.text == "E")
        };
        match mark {
            'E' => self
                .nameless
                .insert(self.nameless.partition_point(is_error), test),
            'F' => self.nameless.push_back(test),
            _ => {}
        }

        let outcome = if has_failed {
            TestOutcome::Failed
        } else if "sx".contains(mark) {
            TestOutcome::Excused
        } else {
            TestOutcome::Passed
        };
        self.end(test, outcome, &mark.to_string());
    }

    pub(super) fn unittest(&mut self, line: &str) -> bool {
        let report = ["FAIL: ", "ERROR: "]
            .into_iter()
            .find_map(|start| line.strip_prefix(start));
        let result = line.rsplit_once(" ... ").map_or("", |(_, result)| result);
        if let Some((name, _)) = report.and_then(unittest_name) {
            self.report(name, TestOutcome::Failed, line);
        } else if let Some((name, rest)) = unittest_name(line)
            && (rest.is_empty() || rest.starts_with(" ..."))
        {
            self.begin(name, false);
            self.end_announced(result, line);
        } else if line.starts_with("FAILED (") {
            self.exit(line);
        } else if line == "Stdout:" && self.tests[self.subject].outcome.is_some() {
            // With `-b`, the output of a test follows its result.
            self.begin_section(self.subject, true);
            if let Some(section) = self.sections.last_mut() {
                section.is_repeat = self.tests[self.subject].has_events;
            }
        } else if line == "KeyboardInterrupt" {
            // The program ends without a verdict, so a later "OK" is that of another program.
            self.is_interrupted = true;
            self.begin_unnamed(false);
        } else if line.starts_with("Ran ") && line.contains(" test") {
            self.awaits_verdict = true;
        } else if std::mem::take(&mut self.awaits_verdict) && line == "OK" {
            self.pass_unnamed(line);
            self.ends_in_success = true;
        } else {
            // The first line of a test's docstring stands before its result.
            return self.end_announced(result, line);
        }
        true
    }
}
