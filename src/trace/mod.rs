//! Traces: what was seen of a real cluster, as JSON lines in the manner of etcd's state trace, to be
//! looked at like a run of the laboratory's own.
//!
//! [`parse`] turns the text into a [`Trace`], or into every error it finds. What a trace does not say is
//! worked out as far as it can be known: which entries a log has when only its length is told, which
//! message it was that arrived, what was on a disk. Where it cannot be known the oracles are silent.
//! [`Recorder`] writes the trace of a run.

mod entries;
mod event;
mod json;
mod lives;
mod messages;
mod names;
mod prelude;
mod record;
mod resolve;
mod run;
mod stamp;

use std::sync::Arc;

use crate::raft::{NodeId, NodeSet, Span, Time};
use crate::scenario::{Error, MAX_DURATION, MAX_ERRORS};
use crate::sim::Recording;

use event::TraceEvent;
use names::NodeNames;

pub use record::Recorder;

/// The most bytes that a trace may have.
pub const MAX_TRACE_BYTES: usize = 256 << 20;
/// The most bytes that a line of it may have: what JSON says takes some ten times as much in memory.
const MAX_LINE_BYTES: usize = 8 << 20;
/// The most lines that a trace may have.
pub const MAX_TRACE_LINES: usize = 1_000_000;
/// The most entries that the logs of a trace may get in all, and the messages may carry.
pub const MAX_TRACE_ENTRIES: u64 = 1_000_000;
/// The most entries that the logs may have in all from before the trace.
const MAX_EARLIER_ENTRIES: u64 = 4 * MAX_TRACE_ENTRIES;
/// The largest term, index or number of a node: numbers in JSON are exact up to there.
const MAX_NUMBER: u64 = 1 << 53;

/// What was seen of a cluster. A clone is cheap.
#[derive(Clone, PartialEq, Debug)]
pub struct Trace {
    recording: Arc<Recording>,
    /// What the trace calls the nodes, in order.
    names: Vec<String>,
    /// The nodes that have lines of their own.
    told: NodeSet,
}

impl Trace {
    /// What was seen, as a world plays it.
    pub const fn recording(&self) -> &Arc<Recording> {
        &self.recording
    }

    /// The nodes, and the numbers that the trace has for them. One that has a name there keeps its own.
    pub fn nodes(&self) -> impl Iterator<Item = (NodeId, u64)> {
        self.names()
            .map(|(id, name)| (id, name.parse().unwrap_or(u64::from(id.number()))))
    }

    /// The nodes, and what the trace calls them: a number or a name.
    pub fn names(&self) -> impl Iterator<Item = (NodeId, &str)> {
        let ids = self.recording.start.iter().map(|&(id, _)| id);
        ids.zip(self.names.iter().map(String::as_str))
    }

    /// The nodes that the trace calls otherwise than by their numbers here.
    pub fn renamed(&self) -> impl Iterator<Item = (NodeId, &str)> {
        self.names()
            .filter(|(id, name)| *name != id.number().to_string())
    }

    /// When the last thing was seen, counted from the first.
    pub fn end(&self) -> Time {
        let last = self.recording.events.last();
        last.map_or(Time::ZERO, |last| last.at)
    }
}

/// Whether these look like one cluster, told by each of its machines: each has lines of other nodes, and
/// mentions some of the others.
pub fn are_parts<'t>(traces: impl Iterator<Item = &'t Trace> + Clone) -> bool {
    let tells = |trace: &'t Trace| trace.names().filter(|&(id, _)| trace.told.contains(id));
    let all = traces.clone().flat_map(tells);
    let all: Vec<&str> = all.map(|(_, name)| name).collect();
    let mut apart = all.clone();
    apart.sort_unstable();
    apart.dedup();
    let mentions_another = |trace: &Trace| {
        let mut silent = trace.names().filter(|&(id, _)| !trace.told.contains(id));
        silent.any(|(_, name)| all.contains(&name))
    };
    apart.len() == all.len() && traces.clone().count() > 1 && traces.clone().all(mentions_another)
}

/// The text in a file. Its encoding is UTF-8, or UTF-16 as Windows writes it.
///
/// # Errors
/// Why there is no text in it.
pub fn decode(bytes: Vec<u8>) -> Result<String, &'static str> {
    let utf_16 = |bytes: &[u8], unit: fn([u8; 2]) -> u16| {
        let units = bytes.chunks_exact(2).map(|pair| unit([pair[0], pair[1]]));
        let text = char::decode_utf16(units);
        Ok(text
            .map(|c| c.unwrap_or(char::REPLACEMENT_CHARACTER))
            .collect())
    };
    match bytes.as_slice() {
        [0x1f, 0x8b, ..] | [0x28, 0xb5, 0x2f, 0xfd, ..] => {
            Err("the file is compressed; unpack it first")
        }
        [b'P', b'K', 3, 4, ..] => Err(
            "the file is an office document or a zip archive; save the document as plain text, or unpack the archive",
        ),
        // Documents of Word as they were before, and RTF.
        [0xd0, 0xcf, 0x11, 0xe0, ..] | [b'{', b'\\', b'r', b't', ..] => {
            Err("the file is an office document; save it as plain text")
        }
        [0xff, 0xfe, ..] | [1..=0xff, 0, ..] => utf_16(&bytes, u16::from_le_bytes),
        [0xfe, 0xff, ..] | [0, 1..=0xff, ..] => utf_16(&bytes, u16::from_be_bytes),
        // Other programs may have written something else between the events.
        _ => Ok(String::from_utf8(bytes)
            .unwrap_or_else(|wrong| String::from_utf8_lossy(wrong.as_bytes()).into_owned())),
    }
}

/// The first place in a file that is no text, where `text` is what [`decode`] made of its bytes.
pub fn undecoded(bytes: &[u8], text: &str) -> Option<Error> {
    let wrong = str::from_utf8(bytes).err();
    // UTF-16 is no UTF-8, and can be read as well.
    let wrong = wrong.filter(|_| text.contains(char::REPLACEMENT_CHARACTER))?;
    let before = String::from_utf8_lossy(&bytes[..wrong.valid_up_to()]);
    let last = before.rsplit('\n').next().unwrap_or_default();
    Some(Error {
        line: before.matches('\n').count() as u32 + 1,
        column: last.chars().count() as u32 + 1,
        message: "not UTF-8 text; save the file as UTF-8".to_owned(),
    })
}

/// The trace that a text says.
///
/// # Errors
/// Everything that is wrong with it, up to [`MAX_ERRORS`], with its line.
pub fn parse(text: &str) -> Result<Trace, Vec<Error>> {
    let errors = |errors: Vec<(usize, Error)>| errors.into_iter().map(|(_, error)| error).collect();
    parse_cluster(&[text]).map_err(errors)
}

/// The trace of one cluster that several texts say, such as one from each machine: their lines are put
/// together in order of time.
///
/// # Errors
/// Everything that is wrong with them, up to [`MAX_ERRORS`], each with the place of its text and its line.
pub fn parse_cluster(texts: &[&str]) -> Result<Trace, Vec<(usize, Error)>> {
    let mut lines = Lines::default();
    // Where there is no text, nothing is in it.
    let texts = if texts.is_empty() { &[""] } else { texts };
    for text in texts {
        lines.read(text);
        if lines.errors.len() >= MAX_ERRORS {
            break;
        }
    }
    let Lines {
        names,
        events,
        mut errors,
        begins,
        ends,
        ..
    } = lines;
    if errors.is_empty() {
        let times = stamp::times(&events, &ends);
        match times.and_then(|times| resolve::resolve(events, &times, &names)) {
            Ok(trace) => return Ok(trace),
            Err(error) => errors.push(error),
        }
    }
    let of_text = |error: Error| {
        let place = begins.partition_point(|&begin| begin < error.line) - 1;
        let line = error.line - begins[place];
        (place, Error { line, ..error })
    };
    Err(errors.into_iter().map(of_text).collect())
}

/// The lines of texts, counted through from the first of the first text.
#[derive(Default)]
struct Lines {
    names: NodeNames,
    events: Vec<TraceEvent>,
    errors: Vec<Error>,
    /// How many bytes and lines there have been.
    bytes: usize,
    count: u32,
    /// After how many lines each text begins.
    begins: Vec<u32>,
    /// After how many events each text ends.
    ends: Vec<usize>,
}

impl Lines {
    fn read(&mut self, text: &str) {
        let (begin, events, errors) = (self.count, self.events.len(), self.errors.len());
        self.begins.push(begin);
        self.bytes += text.len();
        if self.bytes > MAX_TRACE_BYTES {
            let most = MAX_TRACE_BYTES >> 20;
            let message = format!("the trace is too long; it has at most {most} MiB");
            return self.errors.push(error(begin + 1, message));
        }
        let mut lines = text.lines().peekable();
        while let Some(line) = lines.next() {
            self.count += 1;
            if self.count as usize > MAX_TRACE_LINES {
                let message =
                    format!("the trace is too long; it has at most {MAX_TRACE_LINES} lines");
                return self.errors.push(error(self.count, message));
            }
            // Of a log that is still written, the last line may not be whole.
            let is_whole = lines.peek().is_some() || text.ends_with('\n');
            let read = event::read(self.count, line, is_whole, &self.names, &mut self.events);
            self.errors.extend(read.err());
            if self.errors.len() >= MAX_ERRORS {
                return;
            }
        }
        if self.events.len() == events && self.errors.is_empty() && text.len() <= MAX_LINE_BYTES {
            // It may be JSON over many lines.
            let read = event::read(begin + 1, text, true, &self.names, &mut self.events);
            self.errors.extend(read.err());
        }
        if self.events.len() == events && self.errors.len() == errors {
            let right = "an event is a line such as \
                         `{\"ts\": …, \"event\": {\"name\": …, \"nid\": …, \"state\": …}}`";
            let message = format!("no event is in it; {right}");
            self.errors.push(error(begin + 1, message));
        }
        // A text without a line has a first one.
        self.count = self.count.max(begin + 1);
        self.ends.push(self.events.len());
    }
}

/// An error in a line.
fn error(line: u32, message: String) -> Error {
    Error {
        line,
        column: 1,
        message,
    }
}

/// The longest that a trace may last.
const fn longest() -> Span {
    MAX_DURATION
}
