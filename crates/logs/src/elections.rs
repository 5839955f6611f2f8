//! The next election, if the servers that are up are connected: who votes for a candidate, and why the others refuse.

use flotilla_raft::{LogIndex, NodeId, NodeSet};
use flotilla_text::i18n::{Lang, list_with_and, say};

use super::logs::{Logs, Rank};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Election {
    pub candidate: NodeId,
    /// Includes the candidate. Empty if the candidate is down.
    pub voters: NodeSet,
    pub refusals: Vec<RefusedVote>,
    pub wins: bool,
    majority: usize,
}

impl Election {
    pub fn of(logs: &Logs, candidate: NodeId) -> Self {
        let asked = if logs.down.contains(candidate) {
            NodeSet::EMPTY
        } else {
            logs.servers().difference(logs.down)
        };
        let voters = logs.voters(candidate).intersection(asked);
        let refusal = |voter| RefusedVote {
            voter,
            candidate,
            voter_rank: logs.rank(voter),
            candidate_rank: logs.rank(candidate),
            first_index: logs.first_index(),
        };
        let refusing = asked.difference(voters);
        Self {
            candidate,
            voters,
            refusals: refusing.iter().map(refusal).collect(),
            wins: voters.len() >= logs.majority(),
            majority: logs.majority(),
        }
    }

    pub fn say(&self, lang: Lang) -> String {
        let candidate = self.candidate;
        let majority = self.majority;
        let others = self.voters.difference(candidate.into());
        let count = others.len();
        let others = list_with_and(others.iter(), lang);

        match (self.wins, count) {
            _ if self.voters.is_empty() => {
                say!(lang, "{candidate} cannot win while it is down.", candidate)
            }
            (true, 0) => say!(lang, "{candidate} can win with its own vote.", candidate),
            (true, _) => say!(
                lang,
                "{candidate} can win with its own vote and that of {others}."
                    | "{candidate} can win with its own vote and those of {others}." for count,
                candidate,
                others,
                count
            ),
            (false, 0) => say!(
                lang,
                "{candidate} cannot win: it needs {majority} votes, and gets only its own.",
                candidate,
                majority
            ),
            (false, _) => say!(
                lang,
                "{candidate} cannot win: it needs {majority} votes, and gets only its own and that of {others}."
                    | "{candidate} cannot win: it needs {majority} votes, and gets only its own and those of {others}." for count,
                candidate,
                majority,
                others,
                count
            ),
        }
    }
}

/// A server refuses its vote, because its log is more up to date than the candidate's (§5.4.1).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RefusedVote {
    pub voter: NodeId,
    candidate: NodeId,
    voter_rank: Rank,
    candidate_rank: Rank,
    first_index: LogIndex,
}

impl RefusedVote {
    pub fn say(&self, lang: Lang) -> String {
        let voter = self.voter;
        let candidate = self.candidate;
        let first = self.first_index;
        let (term, index) = self.voter_rank;
        let (candidate_term, candidate_index) = self.candidate_rank;

        if candidate_index == 0 {
            say!(
                lang,
                "{voter} refuses: it has entries, and {candidate} has none.",
                voter,
                candidate
            )
        } else if (candidate_index as u64) < first.0 {
            say!(
                lang,
                "{voter} refuses: it has entry {first}, and the log of {candidate} ends before that.",
                voter,
                first,
                candidate
            )
        } else if term > candidate_term {
            say!(
                lang,
                "{voter} refuses: its last entry has term {term}, but the last entry of {candidate} has the lower term {candidate_term}.",
                voter,
                term,
                candidate,
                candidate_term
            )
        } else {
            say!(
                lang,
                "{voter} refuses: both logs end in term {term}, but its own ends at index {index}, and that of {candidate} at index {candidate_index}.",
                voter,
                term,
                index,
                candidate,
                candidate_index
            )
        }
    }
}
