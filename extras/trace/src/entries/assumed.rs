//! Guesses the terms of the entries that the logs had before the trace began.

use flotilla_raft::Term;

use crate::event::{MessageType, PrintedMessage, TraceEvent};

/// The terms of entries from before the trace. They are assumed to be equal on all nodes, and to
/// match the first messages that mention them.
#[derive(Default, Debug)]
pub(crate) struct AssumedTerms {
    /// Index and term, sorted by index.
    told: Vec<(u64, u64)>,
    /// The term to assume if no line mentions any entry.
    otherwise: u64,
}

impl AssumedTerms {
    /// Collects the previous entries that messages and logs mention.
    pub(crate) fn new(events: &[TraceEvent]) -> Self {
        let mut told = Vec::new();
        for event in events {
            if let Some(PrintedMessage {
                kind: MessageType::App | MessageType::Vote | MessageType::PreVote,
                index,
                log_term,
                ..
            }) = &event.message
            {
                told.push((*index, *log_term));
            }
            told.extend(event.snapshot());
        }

        told.retain(|&(index, term)| index > 0 && term > 0);
        told.sort_by_key(|&(index, _)| index);
        told.dedup_by(|(index, term), (before, known)| {
            let is_same = index == before;
            if is_same {
                // The lowest term is the oldest entry; the others replaced it.
                *known = *known.min(term);
            }
            is_same
        });

        let terms = events.iter().filter_map(|event| event.term);
        Self {
            told,
            otherwise: terms.filter(|&term| term > 0).min().unwrap_or(1),
        }
    }

    /// Relies on terms that never fall along a log.
    pub(super) fn at(&self, index: u64) -> u64 {
        let after = self.told.partition_point(|&(told, _)| told < index);
        let told = self.told.get(after).or(self.told.last());
        told.map_or(self.otherwise, |&(_, term)| term)
    }

    pub(super) fn range(&self, first: u64, last: u64) -> impl Iterator<Item = Term> {
        (first..=last).map(|index| Term(self.at(index)))
    }
}
