//! Reads what Go prints about its goroutines after a panic, a data race or a timeout.

use super::{CodePlace, Evidence, FailureSign, RecordedFact, SourceLine};

pub(super) fn is_panic(line: &str) -> bool {
    line.starts_with("panic: ") || line == "panic:" || line.starts_with("fatal error: ")
}

pub(super) fn is_timeout(line: &str) -> bool {
    line.starts_with("panic: test timed out")
}

/// The heading and the frames of the goroutine that has panicked.
pub(super) fn stack_of_panic<'t>(output: &[(SourceLine, &'t str)]) -> Vec<&'t str> {
    let is_heading = |line: &str| line.starts_with("goroutine ");
    let lines = output.iter().map(|(_, line)| *line);
    let mut stack = lines
        .skip_while(|line| !is_panic(line))
        .skip_while(|line| !is_heading(line));
    let heading = stack.next();
    heading
        .into_iter()
        .chain(stack.take_while(|line| !is_heading(line)))
        .collect()
}

/// The first panic, the first race and the long waits in Go's `output`, each with its first frame in the
/// student's code. They show at the end of the run.
pub(super) fn signs(output: &[(SourceLine, &str)]) -> Vec<Evidence> {
    let mut signs = Vec::new();
    if let Some(start) = output
        .iter()
        .position(|(_, line)| is_panic(line) && !is_timeout(line))
    {
        signs.extend(at_first_frame(FailureSign::Panic, &output[start..]));
    }
    if let Some(start) = output
        .iter()
        .position(|(_, line)| line.starts_with("WARNING: DATA RACE"))
    {
        signs.extend(at_first_frame(FailureSign::Race, &output[start..]));
    }

    // Go gives the length of a wait from a minute on.
    let goroutines = output.chunk_by(|_, next| !next.1.starts_with("goroutine "));
    let stuck = goroutines.filter(|lines| lines[0].1.contains(" minutes"));
    let lock = stuck
        .clone()
        .filter(|lines| lines.iter().any(|(_, line)| line.contains("Mutex).")))
        .find_map(|lines| at_first_frame(FailureSign::WaitsForLock, lines));

    // The goroutines of a killed server often wait to send, so that wait matters only beside one for a lock.
    if let Some(lock) = lock {
        let mut sending = stuck.filter(|lines| lines[0].1.contains("[chan send"));
        signs.extend(sending.find_map(|lines| at_first_frame(FailureSign::WaitsToSend, lines)));
        signs.push(lock);
    }
    signs
}

/// `None` if no frame is in the student's code.
fn at_first_frame(sign: FailureSign, lines: &[(SourceLine, &str)]) -> Option<Evidence> {
    let place = lines
        .windows(2)
        .find_map(|pair| frame(pair[0].1, pair[1].1))?;
    Some(Evidence {
        place: Some(place),
        is_at_statement: true,
        ..Evidence::new(RecordedFact::Sign(sign), u64::MAX, lines[0].0)
    })
}

/// The second frame of a stack in the student's code.
pub(super) fn caller(stack: &[&str]) -> Option<CodePlace> {
    let calls = stack
        .windows(2)
        .take_while(|pair| !pair[0].starts_with("created by "));
    calls.filter_map(|pair| frame(pair[0], pair[1])).nth(1)
}

/// Reads `lab/raft.(*Raft).ticker.func1(…)` and `/lab/raft/raft.go:212 +0x1d`.
fn frame(function: &str, file: &str) -> Option<CodePlace> {
    // Go names an iterator of its library after the function into which it is inlined.
    if function.contains("[...].func") {
        return None;
    }

    let (name, _arguments) = function.rsplit_once('(')?;
    let mut parts = name.rsplit('/').next()?.split('.');
    let package = parts.next()?;
    let function = parts.find(|part| !part.starts_with('('))?;
    // The body of a loop over a function has a name such as `ticker-range1`.
    let function = function.split('-').next()?;

    let source = file.rsplit(['/', '\\']).next()?.split(" +").next()?;
    let is_students = package.starts_with("raft") && source.contains(':') && !is_testers(source);
    is_students.then(|| CodePlace::new(function, source))
}

/// `source` is a file and a line, such as `config.go:212`.
pub(super) fn is_testers(source: &str) -> bool {
    let file = source.split(':').next().unwrap_or_default();
    file.ends_with("test.go") || ["config.go", "server.go"].contains(&file)
}
