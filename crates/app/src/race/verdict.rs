//! Judges what a trial has noted, and puts it in words.

use flotilla_explain::Run;
use flotilla_explain::facts::{ElectionStanding, MissingVotesCause};
use flotilla_explain::wording::{InWords, Several, Share};
use flotilla_raft::{NodeId, NodeSet, Span, Term, Time};
use flotilla_text::i18n::{Translated, catalogue};

use super::election::{RaceBallot, RaceElection};
use super::trial::{Trial, TrialEnd};
use super::{RaceOutcome, RaceResult};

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
        WinsAfterCrash(leader: NodeId, server: NodeId): "If {leader} crashed now, {server} would win.";
        SplitAfterCrash(leader: NodeId): "If {leader} crashed now, the vote would be split.";
        NobodyWinsAfterCrash(leader: NodeId, term: Term): "If {leader} crashed now, nobody would win term {term}.";
        NoEndAfterCrash(leader: NodeId, duration: Span): "If {leader} crashed now, no election would end within {duration}.";

        /// "It" is the winner.
        IsFirst: "Its timer ends first.";
        AsksAlready: "It is already asking for votes.";
        Beats(count: usize, rivals: Several): "It would get {count} votes, and beat {rivals}.";
        EarlierIsOutdated(server: NodeId): "{server} would time out earlier, but its log is behind.";
        EarlierFails(server: NodeId): "{server} would time out earlier, but not win.";
        /// "Its" means the leader's.
        HeartbeatsInTime: "Its heartbeats would reset the timers in time.";
        PreVoteFails(server: NodeId): "{server} would time out, but get too few PreVotes.";
        AsksInVain(server: NodeId): "{server} would ask for votes in vain.";
        TermHasLeader(server: NodeId, term: Term): "{server} would start an election for term {term}, which already has a leader.";
        Tie(candidates: Several, count: usize, needed: usize):
            "{candidates} would each vote for themselves, and {needed} votes are needed." |
            "{candidates} would get {count} votes each, and {needed} are needed." for count;
        Split(candidates: Several, needed: usize): "{candidates} would split the votes, and none would get {needed}.";
        Outdated(server: NodeId): "The log of {server} is behind, so too few would vote for it.";
        VotesLate(server: NodeId): "The votes for {server} would not arrive in time.";
        DisksLate(server: NodeId): "The votes for {server} would wait too long for a disk.";
        /// `reach` is a count such as "2 of 5 servers".
        TooFewInReach(server: NodeId, reach: Share): "{server} would reach only {reach}.";
        Refused(server: NodeId, voters: Several): "{voters} would refuse to vote for {server}.";
        NeverWins(server: NodeId): "Even if it times out first, {server} cannot win: its log is behind.";
        /// `step` is an action, such as "crash S1". `time` is "0.020 s".
        StepDecides(step: Translated, time: InWords<Time>): "The step “{step}” comes at {time}, and decides this.";
    }
}

impl RaceResult {
    /// Plays the copy on. Changed rules may count votes differently, so the result then has no reason.
    pub(super) fn of_copy(copy: &mut Run) -> Self {
        let (trial, end) = Trial::play(copy);
        let subject = trial.elections.subject();
        let has_rafts_rules = copy.world().config().raft.policy.is_correct();

        let mut result = match (end, subject) {
            (TrialEnd::Stays(leader), _) => Self {
                reason: trial.reason_for_stay(),
                ..trial.result(RaceOutcome::Stays(leader), RaceLine::Stays(leader))
            },
            (TrialEnd::Win, Some(election)) => trial.result_of(election, has_rafts_rules),
            (TrialEnd::NoWin(_), Some(election)) if election.end.is_some() => {
                trial.result_of(election, has_rafts_rules)
            }
            (TrialEnd::NoWin(span), _) => trial.result(RaceOutcome::Unknown, RaceLine::NoEnd(span)),
            (TrialEnd::TooBusy | TrialEnd::Win, _) => {
                trial.result(RaceOutcome::Unknown, RaceLine::TooBusy)
            }
        };
        result.reason.take_if(|_| !has_rafts_rules);
        result
    }
}

impl Trial {
    /// A result without an election or a reason.
    fn result(&self, outcome: RaceOutcome, verdict: RaceLine) -> RaceResult {
        RaceResult {
            outcome,
            verdict,
            reason: None,
            term: None,
            votes: Vec::new(),
            until: self.stop,
            next_leader: self.elections.first_winner(),
            ran_out: self.ran_out,
            outdated: self.outdated,
        }
    }

    fn result_of(&self, election: &RaceElection, has_rafts_rules: bool) -> RaceResult {
        let term = election.term;
        let ballot = self.elections.ballot(election);
        let deposed = self.deposed.filter(|&(_, by)| by == term);

        let verdict = match (election.winner, deposed) {
            (Some(winner), Some((leader, _))) if leader != winner => {
                RaceLine::Deposes(winner, leader, term)
            }
            (Some(winner), _) => RaceLine::Wins(winner, term),
            (None, Some((leader, _))) => RaceLine::DeposedInVain(leader, term),
            (None, None) => RaceLine::NobodyWins(term),
        };
        let reason = match election.winner {
            Some(winner) => self.reason_for_win(winner, &ballot),
            None => reason_for_failure(election, &ballot),
        };
        let is_split = matches!(election.standing, Some((_, ElectionStanding::Split(_))));
        let outcome = match election.winner {
            Some(winner) => RaceOutcome::Wins(winner),
            None if is_split && has_rafts_rules => RaceOutcome::SplitVote,
            None => RaceOutcome::NoWinner,
        };

        RaceResult {
            reason,
            term: Some(term),
            votes: ballot.votes,
            until: election.end.unwrap_or(self.stop),
            ..self.result(outcome, verdict)
        }
    }

    fn reason_for_stay(&self) -> Option<RaceLine> {
        if let Some(election) = self.elections.subject() {
            let ballot = self.elections.ballot(election);
            return Some(RaceLine::AsksInVain(ballot.candidates.first()?.id));
        }
        if let Some((server, term)) = self.straggler {
            return Some(RaceLine::TermHasLeader(server, term));
        }
        match self.timed_out.first() {
            None => Some(RaceLine::HeartbeatsInTime),
            Some(&first) if self.campaigned.contains(first) => None,
            Some(&first) => Some(RaceLine::PreVoteFails(first)),
        }
    }

    fn reason_for_win(&self, winner: NodeId, ballot: &RaceBallot) -> Option<RaceLine> {
        let rivals = ballot.candidate_ids().difference(winner.into());
        if !rivals.is_empty() {
            let count = ballot.voters_for(winner).len();
            return Some(RaceLine::Beats(count, Several(rivals)));
        }
        let mut votes = ballot.votes.iter();
        if votes.any(|vote| vote.voter == winner && vote.at.is_none()) {
            return Some(RaceLine::AsksAlready);
        }
        if !self.timed_out.contains(&winner) {
            return None;
        }

        let first = *self.timed_out.first()?;
        if first == winner {
            // After a reset, its present bar says nothing.
            return self.ran_out.contains(winner).then_some(RaceLine::IsFirst);
        }
        Some(if self.outdated.contains(first) {
            RaceLine::EarlierIsOutdated(first)
        } else {
            RaceLine::EarlierFails(first)
        })
    }
}

/// Words the simulator's judgement. `None` if the election could have been won to the end.
fn reason_for_failure(election: &RaceElection, ballot: &RaceBallot) -> Option<RaceLine> {
    let (best, standing) = election.standing?;
    Some(match standing {
        ElectionStanding::Open | ElectionStanding::Won => return None,
        ElectionStanding::Split(candidates) => split(candidates, ballot)?,
        ElectionStanding::Outvoted(rival) => RaceLine::VotesLate(rival),
        ElectionStanding::Refused { candidate, .. } if standing.is_outdated() => {
            RaceLine::Outdated(candidate)
        }
        ElectionStanding::Refused { voters, .. } if voters.is_empty() => return None,
        ElectionStanding::Refused {
            candidate, voters, ..
        } => RaceLine::Refused(candidate, Several(voters)),
        ElectionStanding::OutOfReach(cause) => match cause {
            MissingVotesCause::Contact(reach) => RaceLine::TooFewInReach(best, Share(reach)),
            MissingVotesCause::Log(_) => RaceLine::Outdated(best),
            MissingVotesCause::OwnDisk | MissingVotesCause::Disks => RaceLine::DisksLate(best),
            MissingVotesCause::Latency => RaceLine::VotesLate(best),
        },
    })
}

/// `None` under joint consensus, where no one number of votes is enough.
fn split(candidates: NodeSet, ballot: &RaceBallot) -> Option<RaceLine> {
    let mut all = ballot.candidates.iter();
    let first = all.find(|candidate| candidates.contains(candidate.id))?;
    if first.voters.is_joint() {
        return None;
    }

    // A further candidate may join when the split is certain.
    let candidates = ballot.candidate_ids();
    let needed = first.voters.quorum_among(first.voters.voters());
    let count = |id| ballot.voters_for(id).len();
    // A vote that stays on a hanging disk is shown, although it decides nothing.
    if let Some(favourite) = candidates.iter().find(|&id| count(id) >= needed) {
        return Some(RaceLine::VotesLate(favourite));
    }
    Some(
        if candidates.iter().all(|id| count(id) == count(first.id)) {
            RaceLine::Tie(Several(candidates), count(first.id), needed)
        } else {
            RaceLine::Split(Several(candidates), needed)
        },
    )
}
