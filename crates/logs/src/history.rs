//! Histories of the model, which prove the answers.

use std::iter;

use flotilla_raft::{NodeId, NodeSet, Term};
use flotilla_text::i18n::{Lang, list_with_and, paragraph, say};
use flotilla_text::util::invariant::invariant;

use super::logs::{EntryId, Logs};
use super::{Election, Possibility, future};

/// Leaderships in rising terms.
pub type History = Vec<TermHistory>;

/// All that happens in one term.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TermHistory {
    pub term: Term,
    pub leader: NodeId,
    /// Exactly a majority, with the leader.
    pub voters: NodeSet,
    /// The number of entries that the leader appends.
    pub appends: usize,
    /// The log of each of these servers becomes the prefix of the leader's log with this length.
    pub copies: Vec<(NodeId, usize)>,
}

impl TermHistory {
    /// An electable server wins, and does nothing yet.
    pub(super) fn elect(logs: &Logs, term: Term, leader: NodeId) -> Self {
        Self::new(term, leader, logs.voters(leader), logs.majority())
    }

    /// The voters are the first of the `supporters`, which would all vote for it.
    pub(super) fn new(term: Term, leader: NodeId, supporters: NodeSet, majority: usize) -> Self {
        invariant("a majority supports the leader", || {
            supporters.len() >= majority
        });
        let voters = iter::once(leader).chain(supporters.difference(leader.into()).iter());
        Self {
            term,
            leader,
            voters: voters.take(majority).collect(),
            appends: 0,
            copies: Vec::new(),
        }
    }

    pub fn apply(&self, logs: &mut [Vec<Term>]) {
        let leader = self.leader.index();
        logs[leader].extend(iter::repeat_n(self.term, self.appends));
        for &(follower, len) in &self.copies {
            logs[follower.index()] = logs[leader][..len].to_vec();
        }
    }

    pub fn say(&self, lang: Lang) -> String {
        let leader = self.leader;
        let term = self.term;
        let count = self.appends;
        let voters = list_with_and(self.voters.iter(), lang);

        let mut sentences = vec![if count == 0 {
            say!(
                lang,
                "{leader} wins term {term}, elected by {voters}.",
                leader,
                term,
                voters
            )
        } else {
            say!(
                lang,
                "{leader} wins term {term}, elected by {voters}, and appends one entry."
                    | "{leader} wins term {term}, elected by {voters}, and appends {count} entries." for count,
                leader,
                term,
                voters,
                count
            )
        }];

        for alike in self.copies.chunk_by(|one, next| one.1 == next.1) {
            sentences.push(say!(
                lang,
                /// "It" is the leader.
                "It sends {followers} its log up to index {index}.",
                index = alike[0].1,
                followers = list_with_and(alike.iter().map(|&(id, _)| id), lang)
            ));
        }
        paragraph(sentences, lang)
    }
}

/// A statement that one run can prove.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Claim {
    /// The server can win the next election.
    Wins(NodeId),
    /// The server cannot win the next election, even if all servers that are up answer.
    Loses(NodeId),
    Lost(EntryId),
    Committed(EntryId),
    /// The logs can occur.
    Occurs,
}

/// Returns a history that proves the claim, or `None` if there is none.
///
/// The history of [`Claim::Occurs`] leads from empty logs to these. The others continue these logs after their highest
/// term. That of [`Claim::Loses`] is empty. In that of an entry, the last leader appends one entry and copies its log
/// to all servers, including those that are down now.
pub fn history_for(logs: &Logs, claim: Claim) -> Option<History> {
    let up = logs.servers().difference(logs.down);
    let election = |id| up.contains(id).then(|| Election::of(logs, id));
    match claim {
        Claim::Wins(id) => {
            let won = election(id).filter(|result| result.wins)?;
            let term = logs.highest_term().next();
            Some(vec![TermHistory::new(
                term,
                id,
                won.voters,
                logs.majority(),
            )])
        }
        Claim::Loses(id) => election(id)
            .filter(|result| !result.wins)
            .map(|_| History::new()),
        Claim::Lost(_) | Claim::Committed(_) if !logs.partial.is_empty() => None,
        Claim::Lost(entry) => {
            let holders = Some(logs.holders(entry)).filter(|holders| !holders.is_empty())?;
            future::takeover(logs, logs.servers().difference(holders))
        }
        Claim::Committed(entry) => future::takeover(logs, logs.holders(entry)),
        Claim::Occurs => match Possibility::of(logs) {
            Possibility::Possible(history) => Some(history),
            Possibility::Impossible(_) | Possibility::Undecided | Possibility::Incomplete => None,
        },
    }
}
