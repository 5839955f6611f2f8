//! Finds the events in a text, among the output of other programs, and turns them into runs.

use std::pin::pin;
use std::task::{Context, Poll, Waker};

use serde_json::Value;

use crate::scenario::MAX_ERRORS;

use super::event::TraceEvent;
use super::fields::{FieldReader, is_event};
use super::names::VOTE_FOR_ZERO;
use super::problems::RemarkText;
use super::resolve::Resolver;
use super::split::{self, Split, TestNames};
use super::stamp::{self, Stamp};
use super::{
    FileError, MAX_LINE_BYTES, MAX_TRACE_BYTES, MAX_TRACE_ENTRIES, MAX_TRACE_LINES, SourceLine,
    TraceFile, error, repair,
};

/// The fields in which Docker and journald wrap a line as text.
const WRAPPERS: [&str; 2] = ["log", "MESSAGE"];
/// Number of bytes and of events between two pauses. Each takes a few milliseconds.
const SLICE_BYTES: usize = 1 << 16;
const SLICE_EVENTS: usize = 1 << 10;
/// The share of the time that parsing JSON takes.
const PARSING: f64 = 0.9;
/// The limit for the derived entries of all runs together.
const MAX_FILE_ENTRIES: u64 = 16 * MAX_TRACE_ENTRIES;

/// Reads a log file, or the files of one cluster. The lines of several files are merged by time.
///
/// # Errors
/// Every mistake in the texts, up to [`MAX_ERRORS`].
pub fn read(texts: &[&str], split: Split) -> Result<TraceFile, Vec<FileError>> {
    let reading = pin!(read_with_pauses(texts, split, async |_| ()));
    match reading.poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(file) => file,
        Poll::Pending => unreachable!("no pause waits"),
    }
}

/// Like [`read`], but awaits `pause` every few milliseconds, with the progress from 0 to 1.
///
/// # Errors
/// As for [`read`].
pub async fn read_with_pauses(
    texts: &[&str],
    split: Split,
    mut pause: impl AsyncFnMut(f64),
) -> Result<TraceFile, Vec<FileError>> {
    let texts = if texts.is_empty() { &[""] } else { texts };
    let size: usize = texts.iter().map(|text| text.len()).sum();
    let mut reader = LineReader::default();
    for (file, text) in (0..).zip(texts) {
        let mut progress = async |bytes| pause(PARSING * bytes as f64 / size as f64).await;
        if let Err(error) = reader.file(file, text, &mut progress).await {
            reader.fields.problems.error(error);
            break;
        }
    }
    let LineReader {
        fields,
        mut events,
        tests,
        ends,
        ..
    } = reader;
    let FieldReader {
        names,
        mut problems,
        ..
    } = fields;
    if problems.error_count() > 0 {
        return Err(problems.into_errors());
    }
    stamp::set_micros(&mut events, &ends).map_err(|error| vec![error])?;
    for event in events
        .iter_mut()
        .filter(|event| event.vote == Some(VOTE_FOR_ZERO))
    {
        event.vote = Some(names.zero());
    }
    let (count, mut done, mut derived) = (events.len(), 0, 0);
    let mut runs = Vec::new();
    for (origin, mut events) in split::runs(events, &tests, split) {
        if let Some(line) = repair::infer_restarts(&mut events) {
            problems.remark(line, RemarkText::Restart);
        }
        repair::drop_stale_roles(&mut events);
        let mut resolver = Resolver::new(&events, &names).map_err(|error| vec![error])?;
        for slice in events[resolver.prelude()..].chunks(SLICE_EVENTS) {
            let taken = slice.iter().try_for_each(|event| resolver.take(event));
            taken.map_err(|error| vec![error])?;
            done += slice.len();
            pause(PARSING + (1.0 - PARSING) * done as f64 / count as f64).await;
        }
        derived += resolver.derived_entries();
        if derived > MAX_FILE_ENTRIES {
            let message = "the runs have too many entries; check fewer runs at a time";
            return Err(vec![error(origin.line, message.to_owned())]);
        }
        runs.push(resolver.finish(&events, &names, origin));
    }
    let remarks = problems.into_remarks();
    Ok(TraceFile { runs, remarks })
}

#[derive(Default)]
struct LineReader {
    fields: FieldReader,
    events: Vec<TraceEvent>,
    tests: TestNames,
    /// Number of events at the end of each file.
    ends: Vec<usize>,
    /// Number of bytes and lines in all files so far.
    bytes: usize,
    lines: usize,
}

impl LineReader {
    /// Returns an error only if reading cannot go on. `pause` gets the number of bytes read.
    async fn file(
        &mut self,
        file: u32,
        text: &str,
        pause: &mut impl AsyncFnMut(usize),
    ) -> Result<(), FileError> {
        let first = SourceLine { file, line: 1 };
        let too_long =
            |at, most| error(at, format!("the trace is too long; it has at most {most}"));
        if self.bytes + text.len() > MAX_TRACE_BYTES {
            return Err(too_long(first, format!("{} MiB", MAX_TRACE_BYTES >> 20)));
        }
        let counts = |reader: &Self| (reader.events.len(), reader.fields.problems.error_count());
        let before = counts(self);
        self.tests.begin_file();
        for (line, text) in (1..).zip(text.split_inclusive('\n')) {
            let at = SourceLine { file, line };
            self.lines += 1;
            if self.lines > MAX_TRACE_LINES {
                return Err(too_long(at, format!("{MAX_TRACE_LINES} lines")));
            }
            if self.fields.problems.error_count() >= MAX_ERRORS {
                return Ok(());
            }
            self.tests.look_at(text);
            self.text(
                at,
                text.trim_end_matches(['\r', '\n']),
                text.ends_with('\n'),
            );
            if self.bytes % SLICE_BYTES + text.len() >= SLICE_BYTES {
                pause(self.bytes).await;
            }
            self.bytes += text.len();
        }
        if counts(self) == before && text.len() <= MAX_LINE_BYTES {
            // The objects may span several lines.
            self.text(first, text, true);
        }
        if counts(self) == before {
            let right =
                r#"{"nid": 1, "role": "Leader", "term": 2, "vote": 1, "commit": 0, "log": [1, 2]}"#;
            let message = format!("no event is in it; an event is a JSON line such as `{right}`");
            self.fields.problems.error(error(first, message));
        }
        self.ends.push(self.events.len());
        Ok(())
    }

    /// Adds the events in a text that begins at the line `at`. An object that ends early is an
    /// error only if the text `is_whole`: the last line of a log may still be written.
    fn text(&mut self, mut at: SourceLine, text: &str, is_whole: bool) {
        if !text.contains("nid") {
            return;
        }
        if text.len() > MAX_LINE_BYTES {
            let message = format!(
                "this line is too long; a line has at most {} MiB",
                MAX_LINE_BYTES >> 20
            );
            return self.fields.problems.error(error(at, message));
        }
        let mut offset = 0;
        while let Some(begin) = object_start(&text[offset..]) {
            at.line += line_breaks(&text[offset..offset + begin]);
            offset += begin;
            let rest = &text[offset..];
            let mut values = serde_json::Deserializer::from_str(rest).into_iter();
            match values.next() {
                Some(Ok(value)) => {
                    let known = self.events.len();
                    self.value(at, &value);
                    set_stamps(&mut self.events[known..], || Stamp::before(&text[..offset]));
                }
                Some(Err(wrong)) if rest.contains("\"nid\"") => {
                    return match is_whole || !wrong.is_eof() {
                        true => self
                            .fields
                            .problems
                            .error(syntax_error(at, text, offset, &wrong)),
                        false => self.fields.problems.remark(at, RemarkText::Unfinished),
                    };
                }
                _ => return,
            }
            at.line += line_breaks(&rest[..values.byte_offset()]);
            offset += values.byte_offset();
        }
    }

    fn value(&mut self, at: SourceLine, value: &Value) {
        let Value::Object(outer) = value else {
            return;
        };
        let inner = outer.get("event").and_then(Value::as_object);
        if let Some(object) = inner
            .into_iter()
            .chain([outer])
            .find(|object| is_event(object))
        {
            self.fields.line = at;
            let mut event = self.fields.event(outer, object);
            event.section = self.tests.section();
            return self.events.push(event);
        }
        if inner.unwrap_or(outer).contains_key("nid") {
            self.fields.problems.remark(at, RemarkText::NoEvent);
        }
        let known = self.events.len();
        for text in WRAPPERS.iter().filter_map(|key| outer.get(*key)?.as_str()) {
            // The wrapped text stands in one line of the file.
            self.text(at, &text.replace('\n', " "), true);
        }
        set_stamps(&mut self.events[known..], || {
            Stamp::of(Stamp::field(outer)?.1)
        });
    }
}

/// Finds `{"`. Other text has braces, too.
fn object_start(text: &str) -> Option<usize> {
    let mut braces = text.match_indices('{').map(|(at, _)| at);
    braces.find(|at| text[at + 1..].trim_start().starts_with('"'))
}

fn line_breaks(text: &str) -> u32 {
    text.matches('\n').count() as u32
}

/// Gives events without a time the time at which they were logged.
fn set_stamps(events: &mut [TraceEvent], logged: impl Fn() -> Option<Stamp>) {
    for event in events.iter_mut().filter(|event| event.stamp.is_none()) {
        event.stamp = logged();
    }
}

/// Locates an error in the object that begins at `offset`, in the line `at`.
fn syntax_error(at: SourceLine, text: &str, offset: usize, wrong: &serde_json::Error) -> FileError {
    let above = text[offset..].split_inclusive('\n').take(wrong.line() - 1);
    let above: usize = above.map(str::len).sum();
    // The parser counts bytes, and editors count characters.
    let before = offset + above + wrong.column().saturating_sub(1);
    let before = &text[..text.floor_char_boundary(before)];
    let column = before.chars().rev().take_while(|&c| c != '\n').count() + 1;
    let why = wrong.to_string();
    let why = why.split(" at line").next().unwrap_or_default();
    let (file, mut error) = error(at, format!("this event is not JSON: {why}"));
    error.line += line_breaks(&text[offset..offset + above]);
    error.column = u32::try_from(column).unwrap_or(u32::MAX);
    (file, error)
}
