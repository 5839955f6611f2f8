//! Recognises the line with which any runner sums up its failures. It needs no knowledge of the
//! runner, so it also holds for those whose tests Flotilla cannot tell apart.

/// The words with which a build tool or a supervisor ends a program that has failed.
const VERDICTS: [&str; 7] = [
    "BUILD FAILURE",
    "BUILD FAILED",
    "test result: FAILED",
    "Test Run Failed",
    "Failed!  - Failed:",
    "make: *** ",
    "Failed with result 'exit-code'",
];
const FAILED: [&str; 7] = [
    "failed", "failing", "failure", "failures", "error", "errors", "timed",
];
const OTHERS: [&str; 9] = [
    "passed",
    "succeeded",
    "completed",
    "run",
    "total",
    "skipped",
    "ignored",
    "examples",
    "tests",
];

/// The least number of tests that have failed according to this line.
pub(super) fn failures(line: &str) -> usize {
    // A higher status is that of a signal, with which a tester stops its servers.
    let status = line.rsplit_once(" exited with code ");
    let has_exited = status.is_some_and(|(_, code)| matches!(code.parse(), Ok(1..128_u8)));
    let has_verdict = has_exited || VERDICTS.iter().any(|words| line.contains(words));
    counted(line).max(usize::from(has_verdict))
}

/// Reads a tally of tests, such as `Tests run: 3, Failures: 1` or `3 tests completed, 1 failed`.
/// A title has no counts, and a program's own tally does not count tests.
fn counted(line: &str) -> usize {
    let line = line.to_ascii_lowercase();
    let mut failed = 0;
    let mut has_others = false;
    let mut is_of_tests = false;
    for item in line.split([',', ';', '|']) {
        let words = item.split(|c: char| !c.is_alphanumeric() && c != '.');
        let words = Vec::from_iter(words.filter(|word| !word.is_empty()));
        is_of_tests |= words
            .iter()
            .any(|word| ["tests", "test", "examples"].contains(word));
        for (place, word) in words.iter().enumerate() {
            let before = words[..place]
                .iter()
                .rfind(|word| !word.starts_with("test"));
            let is_label = item.contains(&format!("{word}:"));
            let count = if is_label {
                words.get(place + 1)
            } else {
                before
            };
            match count.and_then(|count| count.parse::<u16>().ok()) {
                Some(count) if FAILED.contains(word) => failed += usize::from(count),
                Some(_) => has_others |= OTHERS.contains(word),
                None => {}
            }
        }
    }
    if has_others && is_of_tests { failed } else { 0 }
}

/// `true` for the last line of Go, cargo, pytest or JUnit, if all tests that ran have passed.
pub(super) fn is_success(line: &str) -> bool {
    let tally = line.trim_start_matches(['=', ' ']).split_once(" passed");
    let is_of_pytest = tally.is_some_and(|(count, rest)| {
        count.parse::<u32>().is_ok()
            && !["skipped", "failed", "error"]
                .iter()
                .any(|word| rest.contains(word))
    });
    let is_of_junit = line.starts_with("OK (") && line.contains(" test");
    let is_of_go = line == "PASS" || line.starts_with("ok  ");
    is_of_pytest || is_of_junit || is_of_go || line.starts_with("test result: ok.")
}
