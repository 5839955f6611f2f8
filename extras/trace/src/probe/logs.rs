//! Outlines a server's log in one line, with the program's own indices.

use flotilla_raft::{NodeId, Term};
use flotilla_text::i18n::{Lang, say};

use super::line::RecordingLine;
use super::state::{Fields, Numbering};
use super::statements::updates;
use crate::SourceLine;

/// Only the entries of the last terms fit on a line with their terms.
const MAX_TERMS: usize = 3;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LogOutline {
    pub server: NodeId,
    snapshot: Option<String>,
    /// Ranges of indices, each with its term.
    entries: Vec<(String, Term)>,
}

impl LogOutline {
    pub(super) fn at(
        end: SourceLine,
        server: NodeId,
        lines: &[RecordingLine<'_>],
        numbering: Numbering,
    ) -> Self {
        let mut fields = Fields::default();
        for (_, update) in updates(lines, server, end).rev() {
            fields.update(update);
        }
        let log = numbering.log(&fields);

        let mut last = 0;
        let mut next_range = |count: u64| {
            last += count;
            match count {
                1 => numbering.own(last).to_string(),
                _ => format!(
                    "{}-{}",
                    numbering.own(last + 1 - count),
                    numbering.own(last)
                ),
            }
        };

        let snapshot = (log.base > 0).then(|| next_range(log.base));
        let terms = log.terms.chunk_by(Term::eq);
        let entries = terms.map(|same| (next_range(same.len() as u64), same[0]));
        Self {
            server,
            snapshot,
            entries: entries.collect(),
        }
    }

    pub fn say(&self, lang: Lang) -> String {
        let snapshot = self.snapshot.iter();
        let mut parts =
            Vec::from_iter(snapshot.map(|range| say!(lang, "[snapshot {range}]", range)));
        let omitted = self.entries.len().saturating_sub(MAX_TERMS);
        parts.extend((omitted > 0).then(|| "…".to_owned()));
        for (range, term) in &self.entries[omitted..] {
            parts.push(say!(lang, "[{range} of term {term}]", range, term));
        }
        parts.extend(parts.is_empty().then(|| say!(lang, "[empty log]")));
        parts.join(" ")
    }
}
