//! Finds how a recorded test ended: the tester's reason, or a panic.

use super::line::{Event, RecordingLine};
use super::printable;
use crate::TestFailure;
use crate::goroutines::{is_panic, is_timeout};

const INTERRUPTED: i64 = 130;

/// `status` is the exit status of the command.
pub(super) fn failure(lines: &[RecordingLine<'_>], status: i64) -> Option<TestFailure> {
    let reasons = lines.iter().filter_map(|line| match line.event {
        // A tester that has complained may hang while it cleans up.
        Event::Output(text) if is_timeout(text) => Some((2, line.at, text)),
        Event::Output(text) if is_panic(text) => Some((0, line.at, text)),
        Event::Result(true) => Some((1, line.at, "")),
        Event::Fatal(text) => Some((2, line.at, text)),
        Event::Result(false) => Some((3, line.at, "the test failed")),
        _ => None,
    });
    let unfinished = match status {
        INTERRUPTED => "the test was interrupted",
        _ => "the program ended during the test",
    };
    // The lowest rank decides, and rank 1 is that of a test that has passed.
    let weightiest = reasons.min_by_key(|reason| reason.0);
    let (rank, line, text) = weightiest.unwrap_or((4, lines.last()?.at, unfinished));
    let text = printable(text);
    (rank != 1).then_some(TestFailure { line, text })
}
