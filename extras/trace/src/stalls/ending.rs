//! Tells how a printed log ends: who leads, and what is not committed. It does not judge, because a log may end at any line.

use std::collections::BTreeMap;

use flotilla_raft::{LogIndex, NodeId, NodeSet, Span, Term};
use flotilla_text::i18n::{Lang, catalogue, list_with_and};

use super::progress::{ClusterProgress, NodeProgress};
use super::{QUIET, rounded};
use crate::Trace;

catalogue! {
    EndingTexts {
        leader(server: NodeId, term: Term): "The log ends with {server} as the leader of term {term}.";
        silent_leader(server: NodeId, term: Term, age: Span): "The last known leader is {server} in term {term}, but its last line is {age} before the end of the log.";
        no_leader: "The log ends without a leader that a majority follows.";
        one_uncommitted(index: LogIndex): "Entry {index} is stored, but no line shows it as committed.";
        uncommitted(first: LogIndex, last: LogIndex): "Entries {first} to {last} are stored, but no line shows them as committed.";
        /// `servers` is a list such as "S1 and S2".
        lagging(servers: &str, index: LogIndex): "The last known commit index of {servers} is only {index}.";
    }
}

#[derive(Clone, Debug)]
pub(crate) struct LogEnding {
    leader: Option<(NodeId, Term)>,
    /// The time since the last line of the leader, if that is long.
    silence: Option<Span>,
    has_had_leader: bool,
    committed: LogIndex,
    /// The last index of the leader, or else of the longest log.
    last: LogIndex,
    /// The running servers whose commit index is below `committed`, by that index.
    lagging: BTreeMap<LogIndex, NodeSet>,
}

impl LogEnding {
    /// `committed` is the highest commit index of the run.
    pub(crate) fn of(trace: &Trace, committed: LogIndex) -> Self {
        let progress = ClusterProgress::of(&trace.recording);
        let leader = progress.leader.map(|id| &progress.nodes[&id]);
        let longest = progress.nodes.values().max_by_key(|node| node.last());

        let mut lagging: BTreeMap<LogIndex, NodeSet> = BTreeMap::new();
        for node in progress.running() {
            if trace.printing.contains(node.id) && node.state.commit < committed {
                lagging
                    .entry(node.state.commit)
                    .or_default()
                    .insert(node.id);
            }
        }

        Self {
            leader: leader.map(|node| (node.id, node.term())),
            silence: leader
                .map(|node| trace.end().since(node.last_active.at))
                .filter(|&age| age > QUIET),
            has_had_leader: !progress.victories.is_empty(),
            committed,
            last: leader
                .or(longest)
                .map_or(LogIndex::ZERO, NodeProgress::last),
            lagging,
        }
    }

    pub(crate) fn sentences(&self, trace: &Trace, lang: Lang) -> Vec<String> {
        let texts = EndingTexts::new(lang);
        let mut sentences = Vec::new();
        if let Some((server, term)) = self.leader {
            sentences.push(match self.silence {
                Some(age) => texts.silent_leader(server, term, rounded(age)),
                None => texts.leader(server, term),
            });
        } else if self.has_had_leader {
            sentences.push(texts.no_leader().to_owned());
        }

        if self.committed < self.last {
            let first = self.committed.next();
            sentences.push(trace.with_own_indices(|own| {
                if first == self.last {
                    texts.one_uncommitted(own(first))
                } else {
                    texts.uncommitted(own(first), own(self.last))
                }
            }));
        }
        for (&index, servers) in &self.lagging {
            let servers = list_with_and(servers.iter(), lang);
            sentences.push(trace.with_own_indices(|own| texts.lagging(&servers, own(index))));
        }
        sentences
    }
}
