//! Reads the log of a real Raft cluster, a *trace* of JSON lines, and turns it into a run that the
//! safety checks and the page can replay. `docs/own-raft-reference.md` describes the format.
//!
//! [`read`] and then [`CheckedRun`] take these steps:
//!
//! | step | modules |
//! | --- | --- |
//! | find the events in the text, and the tests around them | `scanner`, `fields`, `tester` |
//! | split the events into runs | `split` |
//! | complete the updates that were printed in parts, and derive what the lines leave out | `repair`, `resolve` |
//! | skip each check that would have to guess | `gaps`, `losses` |
//! | call a violation only *possible* if another reading of the lines lacks it, or if no line explains its state | `readings`, `sources` |
//! | find the causes of the violations, and explain a failed test, as a [`Verdict`] | `mistakes`, `stalls` |
//!
//! A recording of MIT's lab needs none of these guesses, and has a reader of its own, `probe`.
//!
//! [`Recorder`] goes the other way: it writes the trace of a simulated run.
//!
//! This crate is an extra: the lab and the course do not depend on it. It reads no files and starts no programs.
//!
//! The library `flotilla` has an example that [checks a trace](../flotilla/index.html#check-a-trace).

mod advice;
mod causes;
mod clues;
mod commands;
mod copies;
mod entries;
mod event;
mod fields;
mod gaps;
mod goroutines;
mod incarnations;
mod initial_state;
mod losses;
mod messages;
mod mistakes;
mod names;
mod numbering;
mod output;
mod parallel;
mod probe;
mod problems;
mod reader;
mod readings;
mod record;
mod repair;
mod report;
mod resolve;
mod scanner;
mod sources;
mod spans;
mod split;
mod stalls;
mod stamp;
mod strays;
mod summary;
mod tester;
mod verdict;

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

pub use advice::PaperRule;
pub use clues::{Clue, ClueText};
pub use copies::{Difference, EntryCopy};
use flotilla_raft::{LogIndex, NodeId, NodeSet, Time};
use flotilla_simulator::check::Property;
use flotilla_simulator::scenario::{Error, RecordedCluster};
use flotilla_simulator::sim::Recording;
use flotilla_text::i18n::{Lang, is_in_word, say};
pub use gaps::{Gap, MissingData};
pub use losses::LostLines;
pub use output::lines;
pub use probe::{
    BlamedStatement, BrokenRule, CodePlace, Evidence, FailureSign, RecordedFact, ShownRpc,
    StatementValues, is_recording,
};
pub use problems::{RemarkText, TraceRemark};
pub use reader::{read, read_with_pauses};
pub use readings::{Assumption, PossibleViolation};
pub use record::Recorder;
pub use report::{CheckOutcome, CheckedRun, Finding, FindingKind, Supplement};
pub use split::Split;
pub use stalls::{Stall, UsualCauses};
pub use tester::TestFailure;
pub use verdict::{LocatedViolation, Verdict, WantedData};

pub const MAX_TRACE_BYTES: usize = 256 << 20;
/// Parsed JSON takes about ten times the size of its text.
const MAX_LINE_BYTES: usize = 8 << 20;
pub const MAX_TRACE_LINES: usize = 1_000_000;
/// The limit for the entries that all logs gain or replace in a run.
pub const MAX_TRACE_ENTRIES: u64 = 1_000_000;
/// The limit for the entries that all logs have from before a run.
const MAX_EARLIER_ENTRIES: u64 = 2 * MAX_TRACE_ENTRIES;
/// The largest term or index: numbers in JSON are exact up to here.
const MAX_NUMBER: u64 = 1 << 53;

/// A line of one of the texts that were read together.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Debug)]
pub struct SourceLine {
    /// The position of the text, from 0.
    pub file: u32,
    /// The first line is 1.
    pub line: u32,
}

/// An error, with the position of its text among those that were read together.
pub type FileError = (usize, Error);

fn error(at: SourceLine, message: impl Into<String>) -> FileError {
    let error = Error {
        line: at.line,
        column: 1,
        message: message.into(),
    };
    (at.file as usize, error)
}

/// The content of a log file, or of the files of one cluster.
#[derive(Clone, PartialEq, Debug)]
pub struct TraceFile {
    /// At least one.
    pub runs: Vec<Trace>,
    pub remarks: Vec<TraceRemark>,
}

/// One run of a real cluster. A clone is cheap.
#[derive(Clone, Debug)]
pub struct Trace {
    recording: Arc<Recording>,
    summary: Arc<summary::TraceSummary>,
    /// The names in the trace, in the order of the nodes.
    names: Arc<[(NodeId, String)]>,
    /// The nodes that have lines of their own.
    printing: NodeSet,
    last_printed: stalls::LastPrinted,
    /// The line of each event of the recording.
    lines: Arc<[SourceLine]>,
    /// The first line of each node that prints.
    first_lines: Arc<[(NodeId, SourceLine)]>,
    gaps: Vec<Gap>,
    origin: split::Origin,
    /// The lines that are no violation by themselves, and may still show a mistake.
    doubts: Arc<[Clue]>,
    unvouched: Option<sources::UnvouchedLine>,
    lost: Option<LostLines>,
    /// For each event and for the end: the nodes that have not printed since a line was lost.
    unheard: Arc<[NodeSet]>,
    counts_from_zero: bool,
    /// The properties that another reading does not show to be violated.
    disputes: Vec<(Property, Assumption)>,
    /// The violations that the run has if a guess about its lines is wrong.
    hidden: Vec<PossibleViolation>,
    /// The sender and the receiver at each end of the network. `None` for a log with calls placed by hand.
    links: Option<Arc<HashMap<String, (NodeId, NodeId)>>>,
}

impl PartialEq for Trace {
    /// Ignores the layout of the text.
    fn eq(&self, other: &Self) -> bool {
        (&self.recording, &self.names, self.printing)
            == (&other.recording, &other.names, other.printing)
    }
}

impl Trace {
    pub const fn recording(&self) -> &Arc<Recording> {
        &self.recording
    }

    /// The nodes with their numbers in the trace. A node with a name gets the number of its id.
    pub fn nodes(&self) -> impl Iterator<Item = (NodeId, u64)> {
        self.names()
            .map(|(id, name)| (id, name.parse().unwrap_or(u64::from(id.number()))))
    }

    /// The nodes with their numbers or names in the trace.
    pub fn names(&self) -> impl Iterator<Item = (NodeId, &str)> {
        self.names.iter().map(|(id, name)| (*id, name.as_str()))
    }

    /// The nodes whose names in the trace are not the numbers of their ids.
    pub fn renamed(&self) -> impl Iterator<Item = (NodeId, &str)> {
        self.names()
            .filter(|(id, name)| *name != id.number().to_string())
    }

    /// Replaces ids such as `S2` in a sentence by the names in the trace, if any node is renamed.
    pub fn with_names(&self, sentence: &str, lang: Lang) -> String {
        self.rename(sentence, lang, false, |_, name| name)
    }

    /// Like [`with_names`](Self::with_names), but writes "Server 2" at the start of a sentence. A name that the
    /// program has chosen, and a text between backticks, stay as they are.
    pub fn sentences_with_names(&self, sentences: &str, lang: Lang) -> String {
        self.rename(sentences, lang, true, |_, name| name)
    }

    fn rename(
        &self,
        text: &str,
        lang: Lang,
        has_capitals: bool,
        write: fn(NodeId, String) -> String,
    ) -> String {
        if self.renamed().next().is_none() {
            return text.to_owned();
        }

        let mut renamed = String::new();
        // Backticks quote the program's own text.
        let mut is_quoted = false;
        for piece in text.split_inclusive(|c| !is_in_word(c)) {
            let word = piece.trim_end_matches(|c| !is_in_word(c));
            let server = self.names().find(|(id, _)| id.to_string() == word);
            if !is_quoted && let Some((id, name)) = server {
                let is_first = has_capitals && (renamed.is_empty() || renamed.ends_with(". "));
                let name = match name.parse::<u64>() {
                    Ok(_) if is_first => say!(lang, "Server {name}", name),
                    Ok(_) => say!(lang, "server {name}", name),
                    Err(_) => name.escape_debug().to_string(),
                };
                renamed += &write(id, name);
                renamed += &piece[word.len()..];
            } else {
                renamed += piece;
            }
            is_quoted ^= piece.ends_with('`');
        }
        renamed
    }

    /// `true` if the program's first entry has the index 0. The recording still counts from 1.
    pub const fn counts_from_zero(&self) -> bool {
        self.counts_from_zero
    }

    /// Builds a sentence with the program's own indices. `say` gets a function that converts one.
    fn with_own_indices(
        &self,
        say: impl FnOnce(&dyn Fn(LogIndex) -> LogIndex) -> String,
    ) -> String {
        let shift = u64::from(self.counts_from_zero);
        let sentence = say(&|index| LogIndex(index.0.wrapping_sub(shift)));
        sentence.replace(&u64::MAX.to_string(), "-1")
    }

    /// The time of the last event, counted from the first.
    pub fn end(&self) -> Time {
        let last = self.recording.events.last();
        last.map_or(Time::ZERO, |last| last.at)
    }

    /// The name of the test that printed this run.
    pub fn test(&self) -> Option<&str> {
        self.origin.test.as_deref()
    }

    pub const fn first_line(&self) -> SourceLine {
        self.origin.line
    }

    /// `true` if this run was split from the one before only because all servers start in term 0.
    pub const fn starts_anew(&self) -> bool {
        self.origin.starts_anew
    }

    /// `true` if a test of the file has failed, and it may be that of this run.
    pub const fn may_have_failed(&self) -> bool {
        self.origin.may_have_failed
    }

    /// `true` if the runner says that the test of this run has passed.
    pub const fn has_passed(&self) -> bool {
        // A recorded test without a result counts as failed.
        self.origin.failure.is_none() && (self.origin.has_passed || self.is_recording())
    }

    /// The line of an event. Events count from 1, and 0 is the start.
    pub fn line_of(&self, event: u64) -> SourceLine {
        let line = event
            .checked_sub(1)
            .and_then(|at| self.lines.get(at as usize));
        line.copied().unwrap_or(self.origin.line)
    }

    /// `true` if the recorder has written the trace.
    pub const fn is_recording(&self) -> bool {
        self.links.is_some()
    }

    /// The CRC-32 that a source file had when it was recorded.
    pub fn checksum(&self, file: &str) -> Option<u32> {
        let mut pairs = self.origin.checksums.split(' ');
        pairs.find_map(|pair| pair.strip_prefix(file)?.strip_prefix('=')?.parse().ok())
    }

    /// The rules that a recorded program breaks, and the signs of why a test fails.
    pub fn evidence(&self) -> &[Evidence] {
        &self.origin.evidence
    }

    /// The data that the trace lacks for the checks that were skipped.
    pub(crate) fn gaps(&self) -> &[Gap] {
        &self.gaps
    }
}

/// `true` if these look like the files of one cluster: each has the lines of other nodes, and
/// mentions a node of another file.
pub fn are_one_cluster<'t>(traces: impl Iterator<Item = &'t Trace> + Clone) -> bool {
    let mut printing_names = HashSet::new();
    for trace in traces.clone() {
        for (id, name) in trace.names() {
            if trace.printing.contains(id) && !printing_names.insert(name) {
                return false;
            }
        }
    }

    traces.clone().count() > 1
        && traces.clone().all(|trace| {
            trace
                .names()
                .any(|(id, name)| !trace.printing.contains(id) && printing_names.contains(name))
        })
}

/// Reads a text as one run. [`read`] can split it into several.
///
/// # Errors
/// Every mistake in the text, up to [`MAX_ERRORS`](flotilla_simulator::scenario::MAX_ERRORS).
pub fn parse(text: &str) -> Result<Trace, Vec<Error>> {
    let errors = |errors: Vec<FileError>| errors.into_iter().map(|(_, error)| error).collect();
    parse_cluster(&[text]).map_err(errors)
}

/// Reads the texts of one cluster, such as one from each machine, as one run.
///
/// # Errors
/// As for [`parse`].
pub fn parse_cluster(texts: &[&str]) -> Result<Trace, Vec<FileError>> {
    read(texts, Split::Never).map(|mut file| file.runs.swap_remove(0))
}

impl RecordedCluster for Trace {
    fn recording(&self) -> &Arc<Recording> {
        self.recording()
    }

    fn server_names(&self) -> &Arc<[(NodeId, String)]> {
        &self.names
    }

    fn end(&self) -> Time {
        self.end()
    }
}
