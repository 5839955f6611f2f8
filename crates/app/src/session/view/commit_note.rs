//! The observer's sentence about a commit. Each row of the table shows only what its server knows, which can mislead.

use flotilla_explain::facts::CommitFact;
use flotilla_raft::{LogIndex, Term};
use flotilla_text::i18n::{Lang, paragraph, say};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CommitNote {
    pub index: LogIndex,
    pub term: Term,
    /// `None` if the sentence names the entry by its index.
    pub command: Option<String>,
    pub fact: CommitFact,
}

impl CommitNote {
    pub fn say(&self, lang: Lang) -> String {
        let entry = self.subject(lang);
        match self.fact {
            CommitFact::NobodyKnows { nor_of_previous } => {
                let fact = if nor_of_previous {
                    say!(
                        lang,
                        "{entry} is committed, like all entries before it.",
                        entry
                    )
                } else {
                    self.say_briefly(lang)
                };
                paragraph([fact, say!(lang, "No server knows it now.")], lang)
            }
            CommitFact::OnlyOneKnows(server) => {
                let knowledge = say!(lang, "Only {server} knows it now.", server);
                paragraph([self.say_briefly(lang), knowledge], lang)
            }
            CommitFact::LateMajority { stored, voters } => say!(
                lang,
                "{entry} is on {stored} of {voters}, but not committed: it had no majority in its own term.",
                entry,
                stored,
                voters
            ),
        }
    }

    /// Only whether the entry is committed.
    pub fn say_briefly(&self, lang: Lang) -> String {
        let entry = self.subject(lang);
        match self.fact {
            CommitFact::NobodyKnows { .. } | CommitFact::OnlyOneKnows(_) => say!(
                lang,
                /// `entry` is a command such as "x=1", or "Entry 3". Keep the texts of this file short.
                "{entry} is committed.",
                entry
            ),
            CommitFact::LateMajority { .. } => say!(lang, "{entry} is not committed.", entry),
        }
    }

    fn subject(&self, lang: Lang) -> String {
        match &self.command {
            Some(command) => command.clone(),
            None => say!(lang, "Entry {index}", index = self.index),
        }
    }
}
