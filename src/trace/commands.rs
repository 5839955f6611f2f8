//! Keeps the commands of log entries. Lines may give them for some entries and not for others, so
//! an entry without a command gets the first one that any line gave for its index and term.

use std::collections::BTreeMap;

use crate::raft::{LogIndex, Term};
use crate::sim::{LogChange, RecordedCommand};

use super::event::PrintedLog;

pub(super) type CommandTable = BTreeMap<(LogIndex, Term), RecordedCommand>;

/// The commands that one node has printed, by index from 1. May be shorter than its log.
#[derive(Default, Debug)]
pub(super) struct NodeCommands(Vec<Option<RecordedCommand>>);

impl NodeCommands {
    /// Adds the commands to a `change` that has led to the log `terms`. An entry that keeps its term
    /// and gets another command is a change, too.
    pub(super) fn follow(
        &mut self,
        table: &mut CommandTable,
        terms: &[Term],
        printed: Option<&PrintedLog>,
        change: Option<LogChange>,
    ) -> Option<LogChange> {
        let own = &mut self.0;
        let mut changed = change.as_ref().map(|change| change.first.0 as usize - 1);
        own.truncate(changed.unwrap_or(usize::MAX));
        if let Some(PrintedLog::From {
            first, commands, ..
        }) = printed
            && !commands.is_empty()
        {
            own.resize(terms.len(), None);
            // A wiped log ignores its line, so it may be shorter.
            for (place, command) in (*first as usize - 1..terms.len()).zip(commands) {
                let Some(command) = command.as_ref().filter(|_| *command != own[place]) else {
                    continue;
                };
                let entry = (LogIndex(place as u64 + 1), terms[place]);
                let usual = table.entry(entry).or_insert_with(|| command.clone());
                if own[place].as_ref().unwrap_or(usual) != command {
                    changed = Some(place.min(changed.unwrap_or(place)));
                }
                own[place] = Some(command.clone());
            }
        }
        if own.is_empty() {
            return change;
        }
        changed.map(|place| LogChange {
            first: LogIndex(place as u64 + 1),
            terms: terms[place..].to_vec(),
            commands: own.get(place..).unwrap_or_default().to_vec(),
        })
    }
}
