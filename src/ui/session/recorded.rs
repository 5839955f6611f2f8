//! The log of a real cluster, with the verdict on each of its runs.

use std::fmt;
use std::rc::Rc;

use yew::Callback;

use crate::raft::NodeId;
use crate::trace::{Trace, TraceRemark, Verdict};

pub struct CheckedLog {
    pub files: Vec<String>,
    /// At least one, in the order of the log.
    pub runs: Vec<(Trace, Verdict)>,
    pub remarks: Vec<TraceRemark>,
    /// Reads the files again, with servers that all start anew as a restart.
    pub on_same_cluster: Callback<()>,
}

impl CheckedLog {
    /// The positions of the runs: first those with a violation, then those with a warning.
    pub fn worst_first(&self) -> impl Iterator<Item = usize> {
        let rank = |verdict: &Verdict| match verdict.breaches.is_empty() {
            false => 0,
            true => 1 + u8::from(verdict.warnings.is_empty()),
        };
        (0..3).flat_map(move |wanted| {
            (0..self.runs.len()).filter(move |&place| rank(&self.runs[place].1) == wanted)
        })
    }
}

/// One run of a log.
#[derive(Clone)]
pub struct RecordedRun {
    pub log: Rc<CheckedLog>,
    /// The position in `log.runs`.
    pub place: usize,
}

impl RecordedRun {
    pub fn trace(&self) -> &Trace {
        &self.log.runs[self.place].0
    }

    pub fn verdict(&self) -> &Verdict {
        &self.log.runs[self.place].1
    }

    /// The event of the first violation, or else of the first warning.
    pub fn first_finding(&self) -> Option<u64> {
        let Verdict {
            breaches, warnings, ..
        } = self.verdict();
        let violation = breaches.first().map(|breach| breach.violation.event);
        violation.or(warnings.first().map(|clue| clue.event))
    }

    /// The server of the first finding.
    pub fn first_suspect(&self) -> Option<NodeId> {
        let verdict = self.verdict();
        let warned = verdict.warnings.first().map(|clue| clue.node);
        verdict.breaches.first().map_or(warned, |it| it.node)
    }
}

impl PartialEq for RecordedRun {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.log, &other.log) && self.place == other.place
    }
}

impl fmt::Debug for RecordedRun {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "run {} of {:?}", self.place + 1, self.log.files)
    }
}
