//! Names the entry about whose commit the rows of the table would mislead.

use flotilla_explain::facts::{MisleadingCommit, namesakes};
use flotilla_explain::{Explained, Run};
use flotilla_raft::{Entry, LogIndex, Payload};
use flotilla_simulator::sim::kv::{Operation, SharedCommand};
use flotilla_simulator::sim::{Server, World, is_starting_entry};
use flotilla_text::i18n::width_in_letters;

use crate::session::view::{CommandWords, CommitNote};

/// The sentence names an entry with a longer command by its index.
const COMMAND_LETTERS_MAX: usize = 18;

impl CommitNote {
    /// `None` if the rows tell the truth by themselves, or if the run does not show it.
    pub fn of(run: &Run) -> Option<Self> {
        let commit = MisleadingCommit::of(run.world(), run.witness(), run.monitor())?;
        Some(Self {
            index: commit.index,
            term: commit.entry.term,
            command: short_command(commit.index, commit.entry)
                .filter(|_| !has_namesake(&commit, run.world())),
            fact: commit.fact,
        })
    }
}

fn short_command(index: LogIndex, entry: &Entry<SharedCommand>) -> Option<String> {
    let words = CommandWords::of_operation(operation(entry)?);
    let is_short = width_in_letters(words.text()) <= COMMAND_LETTERS_MAX;
    (is_short && !is_starting_entry(index, entry)).then(|| words.text().to_owned())
}

/// `true` if a log has the same command at a nearby index, so that the command would name two columns.
fn has_namesake(commit: &MisleadingCommit<'_>, world: &World) -> bool {
    let is_alike = |other: &Operation| operation(commit.entry) == Some(other);
    let logs = world.servers().iter().map(Server::log);
    logs.flat_map(|log| namesakes(log, commit.index, is_alike))
        .any(|(index, _)| index != commit.index)
}

fn operation(entry: &Entry<SharedCommand>) -> Option<&Operation> {
    if let Payload::Command(command) = &entry.payload {
        Some(&command.operation)
    } else {
        None
    }
}
