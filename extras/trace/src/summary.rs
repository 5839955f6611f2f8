//! Tells what happened in a run. A cluster that does nothing violates nothing, so a verdict alone says too little.

use std::collections::BTreeSet;
use std::sync::OnceLock;

use flotilla_raft::{LogIndex, NodeId, ObservedRole, Term};
use flotilla_simulator::sim::{Observed, Recording};
use flotilla_text::i18n::{Lang, catalogue, list_with_and, paragraph};

use super::Trace;
use super::stalls::LogEnding;

/// Of more leaders, the summary names only the first and the last.
const LISTED_LEADERS: usize = 5;

catalogue! {
    SummaryTexts {
        highest_term(term: Term): "The highest term is {term}.";
        no_leader: "The log shows no leader.";
        /// Stands in a list of leaders.
        leader(server: NodeId, term: Term): "{server} in term {term}";
        /// `leaders` is a list such as "S1 in term 1 and S2 in term 3".
        leaders(leaders: &str, count: usize): "The leader was {leaders}." | "The leaders were {leaders}." for count;
        /// `first` and `last` are texts such as "S1 in term 1". `count` is above 5.
        many_leaders(count: usize, first: &str, last: &str): "There were {count} leaders, from {first} to {last}.";
        no_commit: "The log shows no committed entry.";
        committed(index: LogIndex): "The highest commit index is {index}.";
    }
}

#[derive(Clone, Default, Debug)]
pub(super) struct TraceSummary {
    term: Term,
    leaders: BTreeSet<(Term, NodeId)>,
    commit: LogIndex,
    /// It takes a pass through the run, and the page asks for it with each picture.
    ending: OnceLock<LogEnding>,
}

impl TraceSummary {
    pub(super) fn of(recording: &Recording) -> Self {
        let first = recording.start.iter().map(|(id, state)| (id, state));
        let later = recording
            .events
            .iter()
            .filter_map(|event| match &event.what {
                Observed::Node { node, state, .. } => Some((node, state)),
                Observed::Lost(_) | Observed::Partition(_) => None,
            });

        let mut summary = Self::default();
        for (&id, state) in first.chain(later) {
            let term = state.hard_state.current_term;
            summary.term = summary.term.max(term);
            summary.commit = summary.commit.max(state.commit);
            if state.role == ObservedRole::Leader {
                summary.leaders.insert((term, id));
            }
        }
        summary
    }

    fn say_leaders(&self, texts: SummaryTexts) -> Option<String> {
        let name = |&(term, server): &(Term, NodeId)| texts.leader(server, term);
        let first = name(self.leaders.first()?);
        let count = self.leaders.len();
        Some(if count > LISTED_LEADERS {
            texts.many_leaders(count, &first, &name(self.leaders.last()?))
        } else {
            texts.leaders(
                &list_with_and(self.leaders.iter().map(name), texts.lang()),
                count,
            )
        })
    }
}

impl Trace {
    /// The terms, the leaders, the commit index, and how a printed log ends. Servers have their ids.
    pub fn say_summary(&self, lang: Lang) -> String {
        let summary = &self.summary;
        let texts = SummaryTexts::new(lang);
        // The picture of a recording ends with its test, and lacks the fields that Flotilla distrusts.
        let absence = |text: &str| (!self.is_recording()).then(|| text.to_owned());

        let mut sentences = vec![texts.highest_term(summary.term)];
        sentences.extend(
            summary
                .say_leaders(texts)
                .or_else(|| absence(texts.no_leader())),
        );
        sentences.extend(match summary.commit {
            LogIndex::ZERO => absence(texts.no_commit()),
            commit => Some(self.with_own_indices(|own| texts.committed(own(commit)))),
        });

        if !self.is_recording() {
            let ending = summary
                .ending
                .get_or_init(|| LogEnding::of(self, summary.commit));
            sentences.extend(ending.sentences(self, lang));
        }
        paragraph(sentences, lang)
    }
}
