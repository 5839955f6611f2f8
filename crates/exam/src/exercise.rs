//! Exercises from a seed, and their marking.

mod generate;
mod practice;
mod request;

use std::fmt;
use std::str::FromStr;

use flotilla_raft::{NodeId, NodeSet, Term};
pub use flotilla_simulator::scenario::lesson::{Kind, LEVELS};
use flotilla_text::i18n::{Lang, paragraph, say};

pub use self::practice::Practice;
pub use self::request::Request;
use super::{Answers, Claim, Election, EntryId, Fate, Logs, Possibility, fates};

/// Decides an exercise completely. Links carry it as `win-2-4711`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ExerciseId {
    pub kind: Kind,
    /// From 1 to [`LEVELS`].
    pub level: u8,
    pub seed: u32,
}

impl fmt::Display for ExerciseId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}-{}", self.kind.name(), self.level, self.seed)
    }
}

impl FromStr for ExerciseId {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        let (name, numbers) = text.split_once('-').ok_or(())?;
        let (level, seed) = numbers.split_once('-').ok_or(())?;

        let kind = Kind::from_name(name).ok_or(())?;
        match (level.parse(), seed.parse()) {
            (Ok(level @ 1..=LEVELS), Ok(seed)) => Ok(Self { kind, level, seed }),
            _ => Err(()),
        }
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Exercise {
    pub id: ExerciseId,
    pub logs: Logs,
    /// Only for [`Kind::AppendEntries`].
    pub request: Option<Request>,
}

/// An answer to an exercise.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Marks {
    Servers(NodeSet),
    Entries(Vec<EntryId>),
    Possible(bool),
    Reply { success: bool, log: Vec<Term> },
}

/// A mark that is wrong or missing.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Mistake {
    pub subject: ExerciseSubject,
    pub reason: String,
    /// The claim whose run shows the right answer.
    pub claim: Option<Claim>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ExerciseSubject {
    Server(NodeId),
    Entry(EntryId),
    Possibility,
    Reply,
    Log,
}

impl Exercise {
    pub fn new(id: ExerciseId) -> Self {
        let (logs, request) = generate::exercise(id);
        Self { id, logs, request }
    }

    pub fn task(&self, lang: Lang) -> String {
        match (self.id.kind, &self.request) {
            (Kind::AppendEntries, Some(request)) => request.task(lang),
            (Kind::Electable, _) => say!(
                lang,
                "All servers are up and connected. Mark each server that can win the next election."
            ),
            (Kind::Safe, _) => say!(
                lang,
                "An entry is safe if every future leader will have it. Mark each safe entry."
            ),
            (Kind::Possible, _) | (Kind::AppendEntries, None) => {
                say!(lang, "Can these logs occur in Raft?")
            }
        }
    }

    pub fn solution(&self) -> Marks {
        let answers = Answers::of(&self.logs);
        match (self.id.kind, &self.request) {
            (Kind::AppendEntries, Some(request)) => {
                let outcome = request.deliver(&self.logs);
                Marks::Reply {
                    success: outcome.success,
                    log: outcome.log,
                }
            }
            (Kind::Electable, _) => Marks::Servers(answers.electable()),
            (Kind::Safe, _) => {
                let safe = answers
                    .entries
                    .iter()
                    .filter(|verdict| verdict.fate == Fate::Safe);
                Marks::Entries(safe.map(|verdict| verdict.entry).collect())
            }
            (Kind::Possible, _) | (Kind::AppendEntries, None) => {
                Marks::Possible(answers.possibility.verdict() == Some(true))
            }
        }
    }

    /// The solution with its reasons, for a printed key.
    pub fn key(&self, lang: Lang) -> String {
        let answers = Answers::of(&self.logs);
        let sentences = match (self.id.kind, &self.request) {
            (Kind::AppendEntries, Some(request)) => request.key(&self.logs, lang).into(),
            (Kind::Electable, _) => vec![answers.say_electable(lang), self.logs.say_ranking(lang)],
            (Kind::Safe, _) => answers
                .fate_groups()
                .iter()
                .map(|group| group.say(lang))
                .collect(),
            (Kind::Possible, _) | (Kind::AppendEntries, None) => {
                say_history(&answers.possibility, lang)
            }
        };
        paragraph(sentences, lang)
    }

    /// Returns no mistake if the marks are right. They must be of the exercise's kind.
    pub fn check(&self, marks: &Marks, lang: Lang) -> Vec<Mistake> {
        match marks {
            Marks::Servers(marked) => self.check_servers(*marked, lang),
            Marks::Entries(marked) => self.check_entries(marked, lang),
            Marks::Possible(marked) => self.check_possibility(*marked, lang).into_iter().collect(),
            Marks::Reply { success, log } => {
                let request = self.request.as_ref();
                request.map_or_else(Vec::new, |request| {
                    request.check(&self.logs, *success, log, lang)
                })
            }
        }
    }

    fn check_servers(&self, marked: NodeSet, lang: Lang) -> Vec<Mistake> {
        let servers = self.logs.servers().iter();
        let wrong = servers.filter(|&id| marked.contains(id) != self.logs.can_win(id));
        wrong.map(|id| self.server_mistake(id, lang)).collect()
    }

    /// Explains why a server that the student has marked wrongly wins or loses.
    fn server_mistake(&self, id: NodeId, lang: Lang) -> Mistake {
        let election = Election::of(&self.logs, id);
        let mut sentences = vec![election.say(lang)];
        let claim = if election.wins {
            sentences.push(say!(
                lang,
                "A server refuses its vote only if its own last entry has a higher term, or the same term and a higher index."
            ));
            Claim::Wins(id)
        } else {
            sentences.extend(election.refusals.iter().map(|refusal| refusal.say(lang)));
            Claim::Loses(id)
        };

        Mistake {
            subject: ExerciseSubject::Server(id),
            reason: paragraph(sentences, lang),
            claim: Some(claim),
        }
    }

    fn check_entries(&self, marked: &[EntryId], lang: Lang) -> Vec<Mistake> {
        let entries = fates(&self.logs).into_iter();
        let wrong = entries
            .filter(|verdict| marked.contains(&verdict.entry) != (verdict.fate == Fate::Safe));
        let mistakes = wrong.map(|verdict| Mistake {
            subject: ExerciseSubject::Entry(verdict.entry),
            reason: verdict.say(lang),
            claim: Some(match verdict.fate {
                Fate::Safe => Claim::Committed(verdict.entry),
                Fate::Uncertain | Fate::Doomed => Claim::Lost(verdict.entry),
            }),
        });
        mistakes.collect()
    }

    fn check_possibility(&self, marked: bool, lang: Lang) -> Option<Mistake> {
        let possibility = Possibility::of(&self.logs);
        (possibility.verdict()? != marked).then(|| Mistake {
            subject: ExerciseSubject::Possibility,
            reason: paragraph(say_history(&possibility, lang), lang),
            claim: (!marked).then_some(Claim::Occurs),
        })
    }
}

/// The verdict, and each term of the history that proves it.
fn say_history(possibility: &Possibility, lang: Lang) -> Vec<String> {
    let mut sentences = vec![possibility.say(lang)];
    if let Possibility::Possible(history) = possibility {
        sentences.extend(history.iter().map(|leadership| leadership.say(lang)));
    }
    sentences
}
