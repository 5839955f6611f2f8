//! An exercise and the student's marks.

use std::rc::Rc;

use flotilla_exam::{EntryId, Exercise, ExerciseId, Kind, Marks};
use flotilla_raft::{LogIndex, NodeId, NodeSet, Term};
use flotilla_typed_logs::{LogsProblem, read_log};
use serde_json::json;

use super::ExamMsg;
use super::question::AnsweredLogs;

/// The number of exercises on a printed sheet.
const SHEET_EXERCISES: u32 = 6;

pub struct Attempt {
    pub exercise: Exercise,
    pub answered: Rc<AnsweredLogs>,
    pub servers: NodeSet,
    pub entries: Vec<EntryId>,
    /// The answer to a question of yes or no.
    pub says_yes: Option<bool>,
    /// The follower's log, as typed.
    pub log: String,
    pub progress: ExerciseStage,
    /// While a sheet is shown: this exercise, and those of its kind and level with the next seeds.
    pub sheet: Vec<(Exercise, Rc<AnsweredLogs>)>,
}

#[derive(Clone, Copy, PartialEq)]
pub enum ExerciseStage {
    Open,
    /// *Check* was pressed too early.
    Incomplete,
    Checked,
}

/// The reason why an attempt cannot be checked.
pub enum MissingAnswer {
    NoChoice,
    Log(LogsProblem),
}

impl Attempt {
    pub(crate) fn new(id: ExerciseId) -> Self {
        let exercise = Exercise::new(id);
        Self {
            log: first_log(&exercise),
            answered: AnsweredLogs::new(exercise.logs.clone()),
            exercise,
            servers: NodeSet::EMPTY,
            entries: Vec::new(),
            says_yes: None,
            progress: ExerciseStage::Open,
            sheet: Vec::new(),
        }
    }

    pub fn marks(&self) -> Result<Marks, MissingAnswer> {
        let says_yes = self.says_yes.ok_or(MissingAnswer::NoChoice);
        Ok(match self.exercise.id.kind {
            Kind::Electable => Marks::Servers(self.servers),
            Kind::Safe => Marks::Entries(self.entries.clone()),
            Kind::Possible => Marks::Possible(says_yes?),
            Kind::AppendEntries => Marks::Reply {
                success: says_yes?,
                log: read_log(&self.log).map_err(MissingAnswer::Log)?,
            },
        })
    }

    /// Shows these marks as checked.
    pub(crate) fn restore(&mut self, marks: Marks) {
        match marks {
            Marks::Servers(servers) => self.servers = servers,
            Marks::Entries(entries) => self.entries = entries,
            Marks::Possible(yes) => self.says_yes = Some(yes),
            Marks::Reply { success, log } => {
                self.says_yes = Some(success);
                self.log = Vec::from_iter(log.iter().map(ToString::to_string)).join(" ");
            }
        }
        self.progress = ExerciseStage::Checked;
    }

    /// The marks so far, also if they are no whole answer, as one line. `None` if the student has changed nothing.
    pub(crate) fn ticks(&self) -> Option<String> {
        let is_untouched = self.servers.is_empty()
            && self.entries.is_empty()
            && self.says_yes.is_none()
            && self.log == first_log(&self.exercise);
        if is_untouched {
            return None;
        }

        let servers = Vec::from_iter(self.servers.iter().map(NodeId::number));
        let entries = Vec::from_iter(
            self.entries
                .iter()
                .map(|entry| (entry.index.0, entry.term.0)),
        );
        let ticks = json!([
            self.exercise.id.to_string(),
            servers,
            entries,
            self.says_yes,
            self.log
        ]);
        Some(ticks.to_string())
    }

    /// Takes the line of [`Self::ticks`], unless it is damaged or belongs to another exercise.
    pub(crate) fn restore_ticks(&mut self, line: &str) {
        type Ticks = (String, Vec<u8>, Vec<(u64, u64)>, Option<bool>, String);
        let Ok((id, servers, entries, says_yes, log)) = serde_json::from_str::<Ticks>(line) else {
            return;
        };
        if id.parse() != Ok(self.exercise.id) {
            return;
        }

        self.servers = servers.into_iter().filter_map(NodeId::new).collect();
        self.entries = Vec::from_iter(entries.into_iter().map(|(index, term)| EntryId {
            index: LogIndex(index),
            term: Term(term),
        }));
        self.says_yes = says_yes;
        self.log = log;
    }

    /// Follows a message that changes the marks, and ignores the others.
    pub(crate) fn mark(&mut self, msg: ExamMsg) {
        match msg {
            ExamMsg::MarkServer(id) => self.toggle_server(id),
            ExamMsg::MarkEntry(entry) => self.toggle_entry(entry),
            ExamMsg::Say(yes) => self.says_yes = Some(yes),
            ExamMsg::TypeLog(log) => self.log = log,
            _ => {}
        }
    }

    pub(super) fn toggle_sheet(&mut self) {
        if !self.sheet.is_empty() {
            self.sheet.clear();
            return;
        }

        let first = self.exercise.id;
        for step in 0..SHEET_EXERCISES {
            let seed = first.seed.wrapping_add(step);
            let exercise = Exercise::new(ExerciseId { seed, ..first });
            let answered = AnsweredLogs::new(exercise.logs.clone());
            self.sheet.push((exercise, answered));
        }
    }

    fn toggle_server(&mut self, id: NodeId) {
        self.servers = if self.servers.contains(id) {
            self.servers.difference(id.into())
        } else {
            self.servers.union(id.into())
        };
    }

    fn toggle_entry(&mut self, entry: EntryId) {
        if self.entries.contains(&entry) {
            self.entries.retain(|other| *other != entry);
        } else {
            self.entries.push(entry);
        }
    }
}

/// The follower's log before the request, which the student corrects. Empty for other exercises.
fn first_log(exercise: &Exercise) -> String {
    let follower = exercise.request.as_ref().map(|request| request.follower);
    let log = follower.iter().flat_map(|&id| exercise.logs.log(id));
    Vec::from_iter(log.map(ToString::to_string)).join(" ")
}
