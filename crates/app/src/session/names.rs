//! The names by which the page calls the servers, and the numbers by which it calls the entries.

use std::rc::Rc;

use flotilla_exam::Logs;
use flotilla_explain::wording::typeset;
use flotilla_raft::{LogIndex, NodeId};
use flotilla_text::i18n::Lang;

use super::recorded::RecordedRun;

#[derive(Clone, PartialEq, Default, Debug)]
pub enum ServerNames {
    /// `S1`, `S2`, …
    #[default]
    Ids,
    /// The names in the log of somebody's own Raft.
    Recorded(RecordedRun),
    /// The names in the question whose answer the run proves.
    Question(Rc<Logs>),
}

impl ServerNames {
    /// The short name for a label, as on the stage.
    pub fn of(&self, id: NodeId) -> String {
        let name = match self {
            Self::Recorded(run) if run.trace().renamed().next().is_some() => run
                .trace()
                .names()
                .find(|(other, _)| *other == id)
                .map(|(_, name)| name.to_owned()),
            Self::Question(logs) => Some(logs.name(id)),
            Self::Ids | Self::Recorded(_) => None,
        };
        name.unwrap_or_else(|| id.to_string())
    }

    /// The amount by which the program's own indices are lower: 1 if it counts its entries from 0.
    pub fn index_shift(&self) -> u64 {
        u64::from(matches!(self, Self::Recorded(run) if run.trace().counts_from_zero()))
    }

    /// The program's own number for an index. It is -1 for the place before entry 0.
    pub fn index(&self, index: LogIndex) -> i64 {
        index.0 as i64 - self.index_shift() as i64
    }

    /// Replaces each id in a sentence, such as `S3` by `server 2`. Commands between backticks stay as they are.
    pub fn in_sentence(&self, text: &str, lang: Lang) -> String {
        let run = match self {
            Self::Ids => return typeset(text, lang),
            Self::Question(logs) => return logs.with_names(text),
            Self::Recorded(run) => run,
        };

        // A phrase without a full stop may stand within a sentence, so it gets no capital.
        let mut begins_sentence = text.ends_with('.');
        let mut is_command = false;
        let mut renamed = String::new();
        for word in text.split_inclusive([' ', '`']) {
            let new_word = if is_command {
                word.to_owned()
            } else {
                run.trace().with_names(word, lang)
            };

            // A name keeps its case. Only the word for "server" is followed by a space.
            let is_numbered = new_word.trim_end().contains(' ') && word.starts_with('S');
            if begins_sentence
                && is_numbered
                && let Some(rest) = new_word.strip_prefix('s')
            {
                renamed.extend(["S", rest]);
            } else {
                renamed += &new_word;
            }

            is_command ^= word.ends_with('`');
            begins_sentence = word.ends_with(". ");
        }
        renamed
    }
}
