//! The log of a real cluster, with the verdict on each of its runs.

use std::fmt;
use std::ops::Range;
use std::rc::Rc;

use flotilla_trace::{
    self as trace, CheckedRun, FailureSign, Finding, FindingKind, MAX_TRACE_LINES, PaperRule,
    RecordedFact, SourceLine, Trace, TraceRemark, Verdict,
};
use itertools::join;

/// A file of a log. The page shows its lines, also those that are no events.
pub struct LogFile {
    pub name: String,
    pub text: String,
    /// The bytes of each line in `text`.
    lines: Vec<Range<u32>>,
}

impl LogFile {
    pub fn new(name: String, text: String) -> Self {
        // The reader refuses a longer log. A recording has shorter lines, and more of them.
        let max_lines = if trace::is_recording(&text) {
            4 * MAX_TRACE_LINES
        } else {
            MAX_TRACE_LINES
        };

        let lines = trace::lines(&text)
            .take(max_lines)
            .map(|line| byte_range(line, &text))
            .collect();
        Self { name, text, lines }
    }

    pub fn line_count(&self) -> u32 {
        self.lines.len() as u32
    }

    /// The first line is 1.
    pub fn line(&self, number: u32) -> Option<&str> {
        let bytes = self.lines.get(number.checked_sub(1)? as usize)?;
        self.text.get(bytes.start as usize..bytes.end as usize)
    }
}

/// The position of `line` in `text`, of which it must be a slice.
fn byte_range(line: &str, text: &str) -> Range<u32> {
    let start = line.as_ptr().addr() - text.as_ptr().addr();
    start as u32..(start + line.len()) as u32
}

pub struct CheckedLog {
    pub files: Rc<[LogFile]>,
    /// At least one, in the order of the log.
    pub runs: Vec<CheckedRun>,
    pub remarks: Vec<TraceRemark>,
}

pub fn file_names(files: &[LogFile]) -> String {
    join(files.iter().map(|file| &file.name), ", ")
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
    /// Chooses the most important finding.
    pub fn new(log: Rc<CheckedLog>, place: usize) -> Self {
        let findings = &log.runs[place].findings;
        let chosen = findings.iter().position(explains_failure).unwrap_or(0);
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
    pub(crate) fn is_same_run(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.log, &other.log) && self.place == other.place
    }

    /// The event of the chosen finding, or the last one if the run has no findings.
    pub(crate) fn chosen_event(&self) -> u64 {
        let chosen = self.checked().findings.get(self.chosen);
        let last = self.trace().recording().events.len() as u64;
        chosen.map_or(last, |finding| finding.event)
    }

    /// The position of the finding that the user should mend first. A cause comes before its violation.
    pub fn main_finding(&self) -> Option<usize> {
        let checked = self.checked();
        let is_recording = trace::is_recording(&self.log.files[0].text);
        let cause = checked.cause().filter(|_| is_recording);
        checked.findings.iter().position(|finding| match cause {
            Some(cause) => std::ptr::eq(finding, cause),
            None if let FindingKind::Evidence(evidence) = &finding.kind => {
                !evidence.fact.is_ending()
            }
            None => !matches!(finding.kind, FindingKind::Failure(_)),
        })
    }

    /// The line that *Your log* shows with the picture of this event.
    pub fn line_at(&self, event: u64) -> SourceLine {
        match self.finding_at(event) {
            Some(finding) => finding.shown_line(self.trace()),
            None => self.trace().line_of(event),
        }
    }

    /// The finding that the page tells and marks while it shows this event.
    pub fn finding_at(&self, event: u64) -> Option<&Finding> {
        let findings = &self.checked().findings;
        let mut chosen_first = findings.get(self.chosen).into_iter().chain(findings);
        chosen_first.find(|finding| finding.event == event)
    }
}

/// The id of the question of *Be the server* that is about the rule which this finding shows to be broken.
pub fn question_about(finding: &Finding) -> Option<&'static str> {
    use FailureSign::*;
    use PaperRule::*;

    let sign = match &finding.kind {
        // The server has kept the rule, as far as it could know.
        FindingKind::Evidence(evidence) if evidence.misled_by.is_some() => return None,
        FindingKind::Evidence(evidence) if let RecordedFact::Sign(sign) = &evidence.fact => {
            Some(sign)
        }
        _ => None,
    };
    Some(match (finding.rule(), sign) {
        (Some(VoteOnce | KeepVote | NoteVote), _) => "votes-1",
        (_, Some(RefusedGoodLog(..))) => "votes-2",
        (_, Some(RefusedFreeVote(..))) => "votes-3",
        (Some(CompareLogs), _) => "votes-5",
        (_, Some(RefusedShorterLog(..))) => "votes-6",
        (Some(RefuseOldTerm), _) => "entries-1",
        (Some(CheckPrevious), _) => "entries-2",
        (Some(StoreEntries), _) | (_, Some(KeptTail(..) | KeptConflict(..))) => "entries-4",
        (_, Some(RejectedMatch(..))) => "entries-5",
        (Some(TruncateAtConflict), _) => "entries-6",
        (_, Some(Uncommitted(..))) => "commits-1",
        (_, Some(CommitNotAdopted(..))) => "commits-2",
        (Some(SetMatchIndex | CommitWithMajority), _) => "commits-3",
        (Some(CommitCovered | CommitMinimum), _) | (_, Some(CommittedUnreplaced(..))) => {
            "commits-5"
        }
        (Some(CommitOwnTerm), _) => "commits-6",
        _ => return None,
    })
}

/// The tester's line does not say why the test failed, and a cause makes sense only with its violation.
fn explains_failure(finding: &Finding) -> bool {
    !matches!(
        finding.kind,
        FindingKind::Failure(_) | FindingKind::Cause(_)
    )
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
