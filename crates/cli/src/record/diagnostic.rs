//! Lays out one finding as a compiler does: the fact, the line of code with its values, and help.

use std::ops::Range;
use std::path::Path;

use annotate_snippets::{AnnotationKind, Group, Level, Origin, Renderer, Snippet};
use flotilla_text::i18n::Lang::English;
use flotilla_text::i18n::paragraph;
use flotilla_timeline::share::CRC_32;
use flotilla_trace::{CodePlace, Evidence, FailureSign, Finding, FindingKind, RecordedFact, Trace};
use itertools::join;
use textwrap::{Options, WordSplitter};

use crate::files;

const COLUMNS: usize = 80;
/// The margin has a line number of up to four digits, and a bar.
const MARGIN: usize = "1234 | ".len();
const MAX_SOURCE_BYTES: usize = 4 << 20;
/// The lab's package, seen from the folders in which the recorder runs.
const PACKAGE_FOLDERS: [&str; 7] = [
    "",
    "raft1",
    "raft",
    "src/raft1",
    "src/raft",
    "../raft1",
    "../raft",
];

/// A finding as one paragraph.
pub fn message(trace: &Trace, finding: &Finding) -> String {
    let text = paragraph(finding.sentences(trace, English), English);
    match &finding.kind {
        FindingKind::Failure(_) => text,
        FindingKind::Possible(possible) => format!(
            "{}. {}",
            possible.located.violation.property,
            trace.sentences_with_names(&text, English)
        ),
        _ => trace.sentences_with_names(&text, English),
    }
}

fn wrapping(columns: usize) -> Options<'static> {
    Options::new(columns).word_splitter(WordSplitter::NoHyphenation)
}

pub(super) fn labelled(label: &str, text: &str) -> String {
    textwrap::fill(
        &format!("{label}: {text}"),
        wrapping(COLUMNS).subsequent_indent("  "),
    )
}

pub(super) struct Diagnostics<'a> {
    pub(super) trace: &'a Trace,
    pub(super) recording: &'a Path,
}

impl Diagnostics<'_> {
    /// A finding beside the cause. `None` for what the run's heading and its last line say.
    pub(super) fn other(&self, finding: &Finding, verbose: bool) -> Option<String> {
        let (label, text) = match &finding.kind {
            FindingKind::Failure(_) => return None,
            FindingKind::Evidence(evidence) => {
                let label = match evidence.fact {
                    RecordedFact::Sign(FailureSign::NoCause) => return None,
                    RecordedFact::Sign(_) => "note",
                    RecordedFact::Rule(_) => "warning",
                };
                if verbose {
                    return Some(self.in_full(label, evidence, usize::MAX));
                }

                let place = match (evidence.statement_place(), &evidence.place) {
                    (Some(statement), _) => format!(" ({})", statement.source),
                    (None, Some(place)) => format!(" (in {})", place.function),
                    (None, None) => String::new(),
                };
                let mut text = self.fact(evidence) + &place;
                if let RecordedFact::Sign(FailureSign::Panicked(_)) = evidence.fact
                    && let Some(read) = evidence.values.first()
                {
                    text += &format!(": {}", list(&read.operands));
                }
                (label, text)
            }
            FindingKind::Violation(breach) => {
                let mut text = format!("{} is violated", breach.violation.property.title(English));
                if verbose {
                    text += &format!(". {}", message(self.trace, finding));
                }
                ("warning", text)
            }
            _ => (finding.label(), message(self.trace, finding)),
        };
        Some(labelled(label, &text))
    }

    fn fact(&self, evidence: &Evidence) -> String {
        let fact = self.trace.with_names(&evidence.say_fact(English), English);
        fact.trim_end_matches('.').to_owned()
    }

    /// Leaves out the last notes if the finding would take more than `rows`.
    pub(super) fn in_full(&self, label: &str, evidence: &Evidence, rows: usize) -> String {
        let title = textwrap::fill(&self.fact(evidence), wrapping(COLUMNS - label.len() - 2));
        let mut head = Group::with_title(Level::ERROR.with_name(label).secondary_title(title));

        let mut values = &evidence.values[..];
        if let Some(place) = evidence.statement_place() {
            let path = format!("in {}, {}", place.function, place.source);
            if let Some((number, code)) = self.source_line(place) {
                let read_here = values.first().filter(|read| read.source == place.source);
                let marked = read_here.and_then(|read| mark(&code, &read.operands));
                values = &values[usize::from(marked.is_some())..];
                let (span, text) = marked.unzip();
                let annotation = AnnotationKind::Primary
                    .span(span.unwrap_or(without_indent(&code)))
                    .label(text);
                head = head.element(
                    Snippet::source(code)
                        .path(path.rsplit_once(':').map(|(file, _)| file.to_owned()))
                        .line_start(number)
                        .annotation(annotation),
                );
            } else {
                head = head.element(Origin::path(path));
            }
        }

        let mut notes = Vec::from_iter(
            values
                .iter()
                .map(|read| (read.source.clone(), list(&read.operands))),
        );
        notes.extend(self.notes(evidence));
        let help = evidence
            .advice(English)
            .map(|advice| ("help".to_owned(), advice.to_owned()));

        let mut cut = None;
        loop {
            let messages = notes.iter().chain(&cut).chain(&help).map(|(name, text)| {
                let columns = (COLUMNS - MARGIN - 2)
                    .saturating_sub(name.len())
                    .max(COLUMNS / 4);
                Level::NOTE
                    .with_name(name.as_str())
                    .message(textwrap::fill(text, wrapping(columns)))
            });
            let report = Renderer::styled()
                .term_width(COLUMNS)
                .render(&[head.clone().elements(messages)]);
            if report.lines().count() <= rows || notes.pop().is_none() {
                return report;
            }
            cut = Some(("note".to_owned(), "--verbose shows more.".to_owned()));
        }
    }

    /// Each with its label, the most important first.
    fn notes(&self, evidence: &Evidence) -> Vec<(String, String)> {
        let note = |text: String| {
            (
                "note".to_owned(),
                self.trace.sentences_with_names(&text, English),
            )
        };
        let mut sentences = evidence.circumstances(English);
        sentences.extend(evidence.say_function(English));
        let mut notes = Vec::new();
        if !sentences.is_empty() {
            notes.push(note(paragraph(sentences, English)));
        }
        for log in &evidence.logs {
            let server = self.trace.with_names(&log.server.to_string(), English);
            notes.push((server, log.say(English)));
        }
        notes.extend(evidence.rpc.as_ref().map(|rpc| note(rpc.say(English))));
        notes
    }

    /// The number and the text of a line. `None` if its file is missing, or has changed since the recording.
    fn source_line(&self, place: &CodePlace) -> Option<(usize, String)> {
        let (file, number) = place.source.rsplit_once(':')?;
        let number: usize = number.parse().ok()?;
        let checksum = self.trace.checksum(file)?;
        // A recording may come from anybody, so it chooses no folder.
        let file = Path::new(file).file_name()?;
        let roots = [Path::new("."), self.recording.parent()?];
        let bytes = roots
            .into_iter()
            .flat_map(|root| PACKAGE_FOLDERS.map(|folder| root.join(folder).join(file)))
            .filter(|path| path.extension() == Some("go".as_ref()) && path.is_file())
            .filter_map(|path| files::bytes(&path, MAX_SOURCE_BYTES).ok())
            .find(|bytes| CRC_32.checksum(bytes) == checksum)?;
        let text = String::from_utf8_lossy(&bytes);
        let line = text.lines().nth(number.checked_sub(1)?)?;
        // One space for each tab keeps the column, and leaves room for the values.
        Some((number, line.trim_end().replace('\t', " ")))
    }
}

fn without_indent(code: &str) -> Range<usize> {
    code.len() - code.trim_start().len()..code.len()
}

fn list(operands: &[(String, String)]) -> String {
    join(
        operands
            .iter()
            .map(|(expression, value)| format!("{expression} is {value}")),
        ", ",
    )
}

/// The part of the code to underline, and its values. `None` if they do not fit beside it.
fn mark(code: &str, operands: &[(String, String)]) -> Option<(Range<usize>, String)> {
    let ((whole, value), parts) = operands.split_first()?;
    let has_all = parts.iter().all(|(part, _)| whole.contains(part));
    let (span, text) = match Vec::from_iter(code.match_indices(whole))[..] {
        [(start, _)] if parts.is_empty() => (start..start + whole.len(), value.clone()),
        [(start, _)] if has_all => (
            start..start + whole.len(),
            format!("{value}: {}", list(parts)),
        ),
        _ => (without_indent(code), list(operands)),
    };
    (MARGIN + span.end + 1 + text.len() <= COLUMNS).then_some((span, text))
}
