//! The typed logs and their answers.

use std::rc::Rc;

use flotilla_exam::{Answers, Election, EntryId, FateGroup, Logs, proof};
use flotilla_raft::NodeId;
use flotilla_typed_logs::{
    LogsProblem, Reading, ReadingError, ReadingNote, ReadingPremise, TypedLogs,
};

pub struct AnsweredLogs {
    pub logs: Logs,
    pub answers: Answers,
    /// `false` if no cluster can start with these logs.
    pub can_run: bool,
}

impl AnsweredLogs {
    pub(crate) fn new(logs: Logs) -> Rc<Self> {
        Rc::new(Self {
            answers: Answers::of(&logs),
            can_run: proof::can_run(&logs),
            logs,
        })
    }

    pub fn election(&self, candidate: NodeId) -> Option<&Election> {
        let mut elections = self.answers.elections.iter();
        elections.find(|election| election.candidate == candidate)
    }

    pub fn entries_of(&self, group: &FateGroup) -> Vec<EntryId> {
        let indices = group.first.index..=group.last.index;
        self.answers
            .entries
            .iter()
            .filter(|verdict| indices.contains(&verdict.entry.index))
            .filter(|verdict| group.holders.difference(verdict.holders).is_empty())
            .map(|verdict| verdict.entry)
            .collect()
    }
}

pub struct Question {
    pub text: String,
    /// The last logs that could be read. They stay on the stage while the reader is in the middle of a line.
    pub last: Option<Rc<AnsweredLogs>>,
    pub unreadable: Option<ReadingError>,
    pub premise: Option<ReadingPremise>,
    /// What became of the parts of the text that are neither in the logs nor in the premise.
    pub notes: Vec<ReadingNote>,
    /// The text before the last correction or choice, until the reader types again.
    pub uncorrected: Option<String>,
}

impl Question {
    pub(super) fn new(text: String, last: Option<Rc<AnsweredLogs>>) -> Self {
        let mut question = Self {
            text,
            last: None,
            unreadable: None,
            premise: None,
            notes: Vec::new(),
            uncorrected: None,
        };

        match Reading::of(&question.text) {
            Ok(reading) => {
                question.notes = reading.other_notes().cloned().collect();
                question.premise = reading.premise;
                question.last = Some(AnsweredLogs::new(reading.logs.0));
            }
            Err(why) => {
                question.last = match (&*why.problem, &why.choices[..]) {
                    (LogsProblem::Empty, _) => None,
                    // The reader is asked to confirm these logs.
                    (LogsProblem::Ignored(_), [as_read]) => {
                        let logs = TypedLogs::read(&as_read.text).ok();
                        logs.map(|logs| AnsweredLogs::new(logs.0))
                    }
                    _ => last,
                };
                question.unreadable = Some(why);
            }
        }
        question
    }

    pub fn answered(&self) -> Option<Rc<AnsweredLogs>> {
        match self.unreadable {
            Some(_) => None,
            None => self.last.clone(),
        }
    }
}

pub const fn is_blank(why: &ReadingError) -> bool {
    matches!(*why.problem, LogsProblem::Empty)
}
