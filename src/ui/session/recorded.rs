//! The log of a real cluster, with the verdict on each of its runs.

use std::fmt;
use std::rc::Rc;

use yew::Callback;

use crate::check::{Property, Suspects};
use crate::joined::joined;
use crate::sorted::sort_by_key;
use crate::trace::{Breach, Clue, SourceLine, Trace, TraceRemark, Verdict};

/// A file of a log. The page shows its lines, also those that are no events.
pub struct LogFile {
    pub name: String,
    pub text: String,
    /// The offset of each line in `text`.
    starts: Vec<u32>,
}

impl LogFile {
    pub fn new(name: String, text: String) -> Self {
        let offset = |line: &str| (line.as_ptr().addr() - text.as_ptr().addr()) as u32;
        let starts = text.lines().map(offset).collect();
        Self { name, text, starts }
    }

    pub fn line_count(&self) -> u32 {
        self.starts.len() as u32
    }

    /// The first line is 1.
    pub fn line(&self, number: u32) -> Option<&str> {
        let start = self.starts.get(number.checked_sub(1)? as usize)?;
        self.text[*start as usize..].lines().next()
    }
}

pub enum FindingKind {
    Violation(Breach),
    Cause(Clue),
    Warning(Clue),
}

/// A part of a verdict, with the place at which the page shows it.
pub struct Finding {
    pub kind: FindingKind,
    pub event: u64,
    pub line: SourceLine,
    pub suspects: Suspects,
}

impl Finding {
    fn of_breach(breach: &Breach) -> Self {
        Self {
            kind: FindingKind::Violation(breach.clone()),
            event: breach.violation.event,
            line: breach.line,
            suspects: breach.violation.detail.suspects(),
        }
    }

    fn of_clue(clue: &Clue, kind: fn(Clue) -> FindingKind) -> Self {
        Self {
            kind: kind(clue.clone()),
            event: clue.event,
            line: clue.line,
            suspects: Suspects {
                servers: [clue.node].into_iter().collect(),
                index: None,
            },
        }
    }
}

pub struct CheckedRun {
    pub trace: Trace,
    pub verdict: Verdict,
    /// The most important one comes first.
    pub findings: Vec<Finding>,
}

impl CheckedRun {
    pub fn new(trace: Trace, verdict: Verdict) -> Self {
        let mut findings = Vec::from_iter(verdict.breaches.first().map(Finding::of_breach));
        findings.extend((verdict.cause.iter()).map(|it| Finding::of_clue(it, FindingKind::Cause)));
        findings.extend(verdict.breaches.iter().skip(1).map(Finding::of_breach));
        findings
            .extend((verdict.warnings.iter()).map(|it| Finding::of_clue(it, FindingKind::Warning)));
        Self {
            trace,
            verdict,
            findings,
        }
    }

    pub fn outcome(&self) -> Outcome {
        if let Some(first) = self.verdict.breaches.first() {
            Outcome::Violation(first.violation.property)
        } else if !self.findings.is_empty() {
            Outcome::Warning
        } else {
            Outcome::Ok
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Outcome {
    /// The first property that is violated.
    Violation(Property),
    Warning,
    Ok,
}

impl Outcome {
    pub const fn is_failure(self) -> bool {
        matches!(self, Self::Violation(_))
    }

    /// The worst outcome has the lowest rank.
    const fn rank(self) -> u8 {
        match self {
            Self::Violation(_) => 0,
            Self::Warning => 1,
            Self::Ok => 2,
        }
    }
}

pub struct CheckedLog {
    pub files: Rc<[LogFile]>,
    /// At least one, in the order of the log.
    pub runs: Vec<CheckedRun>,
    pub remarks: Vec<TraceRemark>,
    /// Reads the files again, with servers that all start anew as a restart.
    pub on_same_cluster: Callback<()>,
}

impl CheckedLog {
    /// The positions of the runs.
    pub fn worst_first(&self) -> Vec<usize> {
        let mut places = Vec::from_iter(0..self.runs.len());
        sort_by_key(&mut places, |&place| {
            (self.runs[place].outcome().rank(), place)
        });
        places
    }
}

pub fn file_names(files: &[LogFile]) -> String {
    joined(files.iter().map(|file| &file.name), ", ")
}

/// One run of a log.
#[derive(Clone)]
pub struct RecordedRun {
    pub log: Rc<CheckedLog>,
    /// The position in `log.runs`.
    pub place: usize,
    /// The position of the finding that the user chose last. Several findings may share an event.
    pub chosen: usize,
}

impl RecordedRun {
    pub fn new(log: Rc<CheckedLog>, place: usize) -> Self {
        let chosen = 0;
        Self { log, place, chosen }
    }

    pub fn checked(&self) -> &CheckedRun {
        &self.log.runs[self.place]
    }

    pub fn trace(&self) -> &Trace {
        &self.checked().trace
    }

    pub fn verdict(&self) -> &Verdict {
        &self.checked().verdict
    }

    /// `true` if only the chosen findings may differ.
    pub fn is_same_run(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.log, &other.log) && self.place == other.place
    }

    /// The event of the chosen finding, or the start if the run has no findings.
    pub fn chosen_event(&self) -> u64 {
        let chosen = self.checked().findings.get(self.chosen);
        chosen.map_or(0, |finding| finding.event)
    }

    /// The finding that the page tells and marks while it shows this event.
    pub fn finding_at(&self, event: u64) -> Option<&Finding> {
        let findings = &self.checked().findings;
        let mut chosen_first = findings.get(self.chosen).into_iter().chain(findings);
        chosen_first.find(|finding| finding.event == event)
    }
}

impl PartialEq for RecordedRun {
    fn eq(&self, other: &Self) -> bool {
        self.is_same_run(other) && self.chosen == other.chosen
    }
}

impl fmt::Debug for RecordedRun {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let files = file_names(&self.log.files);
        write!(f, "run {} of {files}", self.place + 1)
    }
}
