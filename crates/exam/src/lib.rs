//! Exam questions about a few logs: their answers, the runs that prove them, and exercises.
//!
//! The answers come from [`flotilla_logs`]. They are exact for Raft without membership changes, snapshots and lost
//! disks. Answers about the future assume that no earlier term is still at work: there is no stale leader, no
//! candidate that can still win, and no entry in flight.
//!
//! This crate does not know lessons, homework or links.
//!
//! The library `flotilla` has an example that [answers a question](../flotilla/index.html#answer-an-exam-question).

mod exercise;
pub mod proof;

pub use exercise::{
    Exercise, ExerciseId, ExerciseSubject, Kind, LEVELS, Marks, Mistake, Practice, Request,
};
use flotilla_logs::fate_groups;
pub use flotilla_logs::{
    Claim, Election, EntryId, EntryVerdict, Fate, FateGroup, History, Impossibility, Logs,
    LostElection, Possibility, RefusedVote, TermHistory, fates, history_for,
};
use flotilla_raft::NodeSet;
pub use flotilla_simulator::scenario::StartFlaw;
use flotilla_text::i18n::{Lang, list_with_and, say};

pub const FIGURE_7: &str = "\
leader: 1 1 1 4 4 5 5 6 6 6
a: 1 1 1 4 4 5 5 6 6
b: 1 1 1 4
c: 1 1 1 4 4 5 5 6 6 6 6
d: 1 1 1 4 4 5 5 6 6 6 7 7
e: 1 1 1 4 4 4 4
f: 1 1 1 2 2 2 3 3 3 3 3";

/// Panel (c) of the figure.
pub const FIGURE_8: &str = "S1: 1 2 4\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3";

/// Returns the title and the text of each example.
pub fn examples(lang: Lang) -> Vec<(String, &'static str)> {
    vec![
        (say!(lang, "Figure 7 of the paper"), FIGURE_7),
        (say!(lang, "Figure 8 (c) of the paper"), FIGURE_8),
        (
            say!(lang, "Figure 8 (e) of the paper"),
            "S1: 1 2 4\nS2: 1 2 4\nS3: 1 2 4\nS4: 1\nS5: 1 3",
        ),
        (
            say!(lang, "Logs that begin at index 10"),
            "index: 10 11 12\nS1: 3\nS2: 3 3 4\nS3: 3 3 5",
        ),
        (say!(lang, "Logs that cannot occur"), "S1: 1\nS2: 2\nS3: 3"),
    ]
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Answers {
    /// The next election of each server.
    pub elections: Vec<Election>,
    /// See [`fates`].
    pub entries: Vec<EntryVerdict>,
    pub possibility: Possibility,
}

impl Answers {
    pub fn of(logs: &Logs) -> Self {
        let servers = logs.servers().iter();
        Self {
            elections: servers.map(|id| Election::of(logs, id)).collect(),
            entries: fates(logs),
            possibility: Possibility::of(logs),
        }
    }

    pub fn electable(&self) -> NodeSet {
        let won = self.elections.iter().filter(|election| election.wins);
        won.map(|election| election.candidate).collect()
    }

    pub fn say_electable(&self, lang: Lang) -> String {
        let electable = self.electable();
        if electable.is_empty() {
            return say!(
                lang,
                "No server can win now, because too few servers are up."
            );
        }
        say!(
            lang,
            "Only {servers} can win." | "{servers} can win." for count,
            servers = list_with_and(electable.iter(), lang),
            count = electable.len()
        )
    }

    pub fn fate(&self, entry: EntryId) -> Option<Fate> {
        let found = self.entries.iter().find(|other| other.entry == entry);
        found.map(|found| found.fate)
    }

    /// Joins the entries to groups that share one reason: the safe ones first, then the uncertain and the doomed ones.
    pub fn fate_groups(&self) -> Vec<FateGroup> {
        fate_groups(&self.entries)
    }
}
