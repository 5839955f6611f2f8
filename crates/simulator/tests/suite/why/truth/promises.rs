//! Judges sentences that say "never". The run goes on, also through further faults, and no later event may refute them.

use flotilla_raft::{LogIndex, NodeId, Term};
use flotilla_simulator::explain::state::Subject;
use flotilla_simulator::scenario::Run;
use flotilla_simulator::sim::{Outcome, Server};

use super::Verdicts;
use super::explanations::{sentences, subjects};
use super::reading::{id, read};

/// A sentence with one of these is a forecast.
const FORECAST_WORDS: [&str; 4] = [" will ", " remains leader", "is safe", "can never"];
/// These begin sentences that hold under any rules: one quotes Raft, and the other describes a pause.
const GENERAL: [&str; 2] = ["By Raft's rules", "Its timers keep running"];

#[derive(Clone, Copy, PartialEq)]
enum Never {
    Committed(LogIndex, Term),
    Lost(LogIndex, Term),
    /// The operation of that number.
    Done(u64),
    /// The read of that number, by that server in that term.
    Served(u64, NodeId, Term),
}

/// The promises of a run so far, each with its first sentence.
#[derive(Default)]
pub struct Promises(Vec<(Never, String)>);

impl Promises {
    /// Notes the promises of this moment, and returns the other forecasts.
    pub fn collect(&mut self, run: &Run) -> Vec<(Subject, String)> {
        let mut others = Vec::new();
        for subject in subjects(run) {
            let why = run.why(subject).expect("there is such a thing");
            let outlook = why.outlook().map(ToString::to_string);
            let whole = format!("{why} {}", outlook.unwrap_or_default());
            for sentence in sentences(whole.trim()) {
                let is_forecast = FORECAST_WORDS.iter().any(|word| sentence.contains(word));
                if !is_forecast || GENERAL.iter().any(|words| sentence.starts_with(words)) {
                    continue;
                }
                let said = format!("{subject:?}: {sentence}");
                match Never::of(run, subject, &whole, &sentence) {
                    Some(new) if self.0.iter().any(|(old, _)| *old == new) => {}
                    Some(new) => self.0.push((new, said)),
                    None => others.push((subject, sentence)),
                }
            }
        }
        others
    }

    /// Compares the promises with the run's last event.
    pub fn check(&self, run: &Run, verdicts: &mut Verdicts) {
        for (promise, said) in &self.0 {
            verdicts.add(run, said, Some(promise.judge(run)));
        }
    }
}

impl Never {
    fn of(run: &Run, subject: Subject, whole: &str, sentence: &str) -> Option<Self> {
        let world = run.world();
        let entry = || {
            let (node, index) = match subject {
                Subject::Entry { node, index } => (node, index),
                _ => {
                    let [node, index, _] =
                        read(whole, "The operation is waiting at {} for entry {}. {}")?;
                    (id(node), super::reading::index(index))
                }
            };
            Some((index, world.server(node)?.log().term_at(index)?))
        };
        if sentence.contains(" never be committed") {
            return entry().map(|(index, term)| Self::Committed(index, term));
        }
        if sentence.starts_with("This entry is safe") {
            return entry().map(|(index, term)| Self::Lost(index, term));
        }
        let Subject::Operation(number) = subject else {
            return None;
        };
        if sentence.contains(" will never take effect") {
            return Some(Self::Done(number));
        }
        let [node, t] = read(
            sentence,
            "{} will never serve the read as the leader of term {}",
        )?;
        Some(Self::Served(number, id(node), super::reading::term(t)))
    }

    fn judge(self, run: &Run) -> (&'static str, bool) {
        let world = run.world();
        let committed_terms = |index| {
            let knows = move |server: &&Server| server.commit_index() >= index;
            let knowing = world.servers().iter().filter(knows);
            knowing.filter_map(move |server| server.log().term_at(index))
        };
        match self {
            Self::Committed(index, term) => (
                "never committed",
                committed_terms(index).all(|other| other != term),
            ),
            Self::Lost(index, term) => (
                "never lost",
                committed_terms(index).all(|other| other == term),
            ),
            Self::Done(number) => {
                let mut entries = run.witness().entries_of(number).flatten();
                let is_done = entries
                    .any(|entry| committed_terms(entry.index).any(|term| term == entry.term));
                ("never takes effect", !is_done)
            }
            Self::Served(number, node, term) => {
                let record = world.operation(number).expect("it was asked");
                let server = world.server(node).expect("it is there");
                let is_served = matches!(record.outcome, Outcome::Ok(_))
                    && record.answered_by == Some(node)
                    && server.hard_state().current_term == term;
                ("never served", !is_served)
            }
        }
    }
}
