//! Judges what a trial has noted, and puts it in words.

use flotilla_raft::{NodeId, NodeSet, Span, Term};
use flotilla_simulator::explain::wording::Several;
use flotilla_text::i18n::catalogue;

use super::trial::{Trial, TrialEnd};
use super::{RaceOutcome, RaceResult, RaceVote};

catalogue! {
    /// A verdict and its reason share one line under the timers. Keep them short.
    pub enum RaceLine {
        Wins(server: NodeId, term: Term): "{server} would win term {term}.";
        Deposes(server: NodeId, leader: NodeId, term: Term): "{server} would depose {leader}, and win term {term}.";
        Stays(leader: NodeId): "{leader} would stay the leader.";
        NobodyWins(term: Term): "Nobody would win term {term}.";
        DeposedInVain(leader: NodeId, term: Term): "{leader} would step down, and nobody would win term {term}.";
        NoEnd(duration: Span): "No election would end within {duration}.";
        TooBusy: "Too much is going on for a forecast.";

        /// "It" is the winner.
        IsFirst: "It would time out first, and ask the others before they time out.";
        AsksAlready: "It is already asking for votes.";
        Beats(count: usize, rivals: Several): "It would get {count} votes, and beat {rivals}.";
        EarlierIsOutdated(server: NodeId): "{server} would time out earlier, but its log is behind.";
        EarlierFails(server: NodeId): "{server} would time out earlier, but get too few votes.";
        /// "Its" means the leader's.
        HeartbeatsInTime: "Its heartbeats would reset the timers in time.";
        PreVoteFails(server: NodeId): "{server} would time out, but get too few PreVotes.";
        Tie(candidates: Several, count: usize, needed: usize):
            "{candidates} would each vote for themselves, and {needed} votes are needed." |
            "{candidates} would get {count} votes each, and {needed} are needed." for count;
        Split(candidates: Several, needed: usize): "{candidates} would split the votes, and none would get {needed}.";
        Outdated(server: NodeId): "The log of {server} is behind, so too few would vote for it.";
        VotesLate(server: NodeId): "The votes for {server} would not arrive in time.";
        TooFewVotes(server: NodeId, count: usize, needed: usize):
            "{server} would get only its own vote, and {needed} are needed." |
            "{server} would get only {count} votes, and {needed} are needed." for count;
        NeverWins(server: NodeId): "{server} cannot win with any timeout, because its log is behind.";
    }
}

impl Trial {
    /// Changed rules may count votes differently. The result then tells only what happened in the copy.
    pub(super) fn result(&self, end: TrialEnd, has_rafts_rules: bool) -> RaceResult {
        let (outcome, verdict, reason) = match end {
            TrialEnd::Won(winner, term) => {
                let verdict = match self.deposed {
                    Some(leader) if leader != winner => RaceLine::Deposes(winner, leader, term),
                    _ => RaceLine::Wins(winner, term),
                };
                let reason = self.reason_for_win(winner, term);
                (RaceOutcome::Wins(winner), verdict, reason)
            }
            TrialEnd::Failed(term) => {
                let reason = self.reason_for_failure(term).filter(|_| has_rafts_rules);
                let (outcome, verdict) = self.verdict_of_failure(term, reason.as_ref());
                (outcome, verdict, reason)
            }
            TrialEnd::Quiet(leader) => {
                let reason = match self.timed_out.first() {
                    Some(&server) => RaceLine::PreVoteFails(server),
                    None => RaceLine::HeartbeatsInTime,
                };
                let outcome = RaceOutcome::Stays(leader);
                (outcome, RaceLine::Stays(leader), Some(reason))
            }
            TrialEnd::TooLong(span) => (RaceOutcome::Unknown, RaceLine::NoEnd(span), None),
            TrialEnd::TooBusy => (RaceOutcome::Unknown, RaceLine::TooBusy, None),
        };

        let votes = match end {
            TrialEnd::Won(_, term) | TrialEnd::Failed(term) => self.votes_in(term).collect(),
            TrialEnd::Quiet(_) | TrialEnd::TooLong(_) | TrialEnd::TooBusy => Vec::new(),
        };
        RaceResult {
            outcome,
            verdict,
            reason: reason.filter(|_| has_rafts_rules),
            votes,
            soon_reset: self.soon_reset,
            ran_out: self.ran_out,
            outdated: self.outdated,
        }
    }

    fn verdict_of_failure(&self, term: Term, reason: Option<&RaceLine>) -> (RaceOutcome, RaceLine) {
        // A leader that is cut off keeps its role. But once a majority has voted in a later term, it can commit nothing.
        let outcome = match (reason, self.leader) {
            (Some(RaceLine::Tie(..) | RaceLine::Split(..)), _) => RaceOutcome::SplitVote,
            (Some(RaceLine::VotesLate(_)), _) | (_, None) => RaceOutcome::NoWinner,
            (_, Some(leader)) => return (RaceOutcome::Stays(leader), RaceLine::Stays(leader)),
        };
        let verdict = match self.deposed {
            Some(leader) => RaceLine::DeposedInVain(leader, term),
            None => RaceLine::NobodyWins(term),
        };
        (outcome, verdict)
    }

    fn votes_in(&self, term: Term) -> impl Iterator<Item = RaceVote> {
        let votes = self.votes.iter().filter(move |(of, _)| *of == term);
        votes.map(|&(_, vote)| vote)
    }

    fn voters_for(&self, candidate: NodeId, term: Term) -> NodeSet {
        let votes = self.votes_in(term);
        let granted = votes.filter(|vote| vote.candidate == candidate);
        granted.map(|vote| vote.voter).collect()
    }

    fn candidates_in(&self, term: Term) -> NodeSet {
        let candidates = self.candidates.iter().filter(|(of, ..)| *of == term);
        candidates.map(|&(_, id, _)| id).collect()
    }

    fn reason_for_win(&self, winner: NodeId, term: Term) -> Option<RaceLine> {
        let rivals = self.candidates_in(term).difference(winner.into());
        if !rivals.is_empty() {
            let count = self.voters_for(winner, term).len();
            return Some(RaceLine::Beats(count, Several(rivals)));
        }
        if !self.timed_out.contains(&winner) {
            let mut votes = self.votes_in(term);
            let has_asked = votes.any(|vote| vote.voter == winner && vote.at.is_none());
            return has_asked.then_some(RaceLine::AsksAlready);
        }

        Some(match self.timed_out[..] {
            [first, ..] if first != winner && self.outdated.contains(first) => {
                RaceLine::EarlierIsOutdated(first)
            }
            [first, ..] if first != winner => RaceLine::EarlierFails(first),
            [_] => RaceLine::IsFirst,
            _ => return None,
        })
    }

    /// `None` under joint consensus, where no one number of votes is enough.
    fn reason_for_failure(&self, term: Term) -> Option<RaceLine> {
        let candidates = self.candidates.iter().filter(|(of, ..)| *of == term);
        let count = |id| self.voters_for(id, term).len();
        let &(_, best, voters) = candidates.max_by_key(|&&(_, id, _)| count(id))?;
        if voters.is_quorum(self.voters_for(best, term)) {
            return Some(RaceLine::VotesLate(best));
        }
        if voters.is_joint() {
            return None;
        }

        let needed = voters.quorum_among(voters.voters());
        let candidates = self.candidates_in(term);
        let granted = candidates.iter().map(|id| self.voters_for(id, term));
        let is_split = voters.is_quorum(granted.fold(NodeSet::EMPTY, NodeSet::union));
        let is_tie = candidates.iter().all(|id| count(id) == count(best));
        Some(if is_split && is_tie {
            RaceLine::Tie(Several(candidates), count(best), needed)
        } else if is_split {
            RaceLine::Split(Several(candidates), needed)
        } else if self.outdated.contains(best) {
            RaceLine::Outdated(best)
        } else {
            RaceLine::TooFewVotes(best, count(best), needed)
        })
    }
}
