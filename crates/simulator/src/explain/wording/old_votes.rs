//! Puts explanations of votes in words.

use flotilla_raft::{LogIndex, NodeId, NodeSet, Term, VoteRefusal};
use flotilla_text::i18n::{Lang, catalogue, paragraph};

use super::{Rounded, Say, names};
use crate::explain::state::VoteWhy;

catalogue! {
    VoteTexts {
        refused(voter: NodeId, candidate: NodeId, term: Term): "{voter} refused to vote for {candidate} in term {term}.";
        refused_pre_vote(voter: NodeId, candidate: NodeId, term: Term):
            "{voter} would refuse to vote for {candidate} in term {term}.";
        granted(voter: NodeId, candidate: NodeId, term: Term): "{voter} voted for {candidate} in term {term} (§5.2, §5.4.1).";
        own_vote(voter: NodeId, term: Term): "{voter} voted for itself in term {term} (§5.2).";
        would_refuse(voter: NodeId, candidate: NodeId): "{voter} would refuse its vote if {candidate} asked now.";
        would_grant(voter: NodeId, candidate: NodeId): "{voter} would grant its vote if {candidate} asked now (§5.2, §5.4.1).";
        not_asked(voter: NodeId, candidate: NodeId):
            "{voter} has not voted for {candidate}, and there is no way to tell now whether it would (§5.2).";

        /// Stands for `voters` in the sentences that explain a refused vote.
        some_voter: "The voter";
        stale_term(voters: &str, count: usize, current: Term, term: Term):
            "{voters} is already in term {current}, so a request for term {term} comes too late (§5.1)."
            | "{voters} are already in term {current}, so a request for term {term} comes too late (§5.1)." for count;
        still_leads(voter: NodeId): "{voter} believes that it is still the leader (dissertation §4.2.3).";
        live_leader(voters: &str, count: usize, leader: NodeId):
            "{voters} believes that {leader} is still the leader (dissertation §4.2.3)."
            | "{voters} believe that {leader} is still the leader (dissertation §4.2.3)." for count;
        voted_for_itself(voter: NodeId):
            "{voter} has already voted for itself, and a server votes only once in a term (§5.2).";
        already_voted(voters: &str, count: usize, candidate: NodeId):
            "{voters} has already voted for {candidate}, and a server votes only once in a term (§5.2)."
            | "{voters} have already voted for {candidate}, and a server votes only once in a term (§5.2)." for count;
        equal_log(voters: &str, count: usize, index: LogIndex, term: Term):
            "{voters} demands a log that is more up to date than its own, but both logs end with entry {index} from term {term} (§5.4.1)."
            | "{voters} demand a log that is more up to date than their own, but all these logs end with entry {index} from term {term} (§5.4.1)." for count;
        empty_log(voters: &str, count: usize, index: LogIndex, term: Term):
            "{voters} has a more up-to-date log: it ends with entry {index} from term {term}, and the candidate's log is empty (§5.4.1)."
            | "{voters} have more up-to-date logs: they end with entry {index} from term {term}, and the candidate's log is empty (§5.4.1)." for count;
        outdated_log(voters: &str, count: usize, index: LogIndex, term: Term, candidate_index: LogIndex, candidate_term: Term):
            "{voters} has a more up-to-date log: it ends with entry {index} from term {term}, and the candidate's log ends with entry {candidate_index} from term {candidate_term} (§5.4.1)."
            | "{voters} have more up-to-date logs: they end with entry {index} from term {term}, and the candidate's log ends with entry {candidate_index} from term {candidate_term} (§5.4.1)." for count;
        promised(voters: &str, count: usize, duration: &str):
            "{voters} has promised to grant no vote in the next {duration}, because a leader may hold a lease (dissertation §6.4.1)."
            | "{voters} have promised to grant no vote in the next {duration}, because a leader may hold a lease (dissertation §6.4.1)." for count;
        no_voter(voters: &str, count: usize):
            "{voters} is not a voter according to its own log (dissertation §4.2.1)."
            | "{voters} are not voters according to their own logs (dissertation §4.2.1)." for count;
    }
}

impl Say for VoteWhy {
    fn say(&self, lang: Lang) -> String {
        let texts = VoteTexts::new(lang);
        match *self {
            Self::Refused {
                candidate,
                voter,
                term,
                pre_vote,
                why,
            } => {
                let refusal = if pre_vote {
                    texts.refused_pre_vote(voter, candidate, term)
                } else {
                    texts.refused(voter, candidate, term)
                };
                paragraph([refusal, why_refused(voter.into(), why, lang)], lang)
            }
            Self::Granted {
                candidate,
                voter,
                term,
            } if voter == candidate => texts.own_vote(voter, term),
            Self::Granted {
                candidate,
                voter,
                term,
            } => texts.granted(voter, candidate, term),
            Self::WouldRefuse {
                candidate,
                voter,
                why,
            } => {
                let refusal = texts.would_refuse(voter, candidate);
                paragraph([refusal, why_refused(voter.into(), why, lang)], lang)
            }
            Self::WouldGrant { candidate, voter } => texts.would_grant(voter, candidate),
            Self::NotAsked { candidate, voter } => texts.not_asked(voter, candidate),
        }
    }
}

/// The reason of a voter whose name is not known.
impl Say for VoteRefusal {
    fn say(&self, lang: Lang) -> String {
        let texts = VoteTexts::new(lang);
        reason(texts.some_voter(), 1, *self, texts)
    }
}

/// Explains why these servers refuse a vote. It follows a sentence that names the candidate.
pub(super) fn why_refused(voters: NodeSet, why: VoteRefusal, lang: Lang) -> String {
    let texts = VoteTexts::new(lang);
    match why {
        VoteRefusal::AlreadyVoted { for_node } if voters == for_node.into() => {
            texts.voted_for_itself(for_node)
        }
        VoteRefusal::LiveLeader { leader } if voters == leader.into() => texts.still_leads(leader),
        _ => reason(&names(voters, lang), voters.len(), why, texts),
    }
}

/// A sentence for each reason, with all voters that give it.
pub(super) fn why_all_refused(refused: &[(NodeId, VoteRefusal)], lang: Lang) -> String {
    let mut reasons: Vec<(VoteRefusal, NodeSet)> = Vec::new();
    for &(node, why) in refused {
        match reasons.iter_mut().find(|(reason, _)| *reason == why) {
            Some((_, voters)) => {
                voters.insert(node);
            }
            None => reasons.push((why, node.into())),
        }
    }

    let sentences = reasons
        .into_iter()
        .map(|(why, voters)| why_refused(voters, why, lang));
    paragraph(sentences, lang)
}

fn reason(voters: &str, count: usize, why: VoteRefusal, texts: VoteTexts) -> String {
    match why {
        VoteRefusal::StaleTerm { candidate, current } => {
            texts.stale_term(voters, count, current, candidate)
        }
        VoteRefusal::LiveLeader { leader } => texts.live_leader(voters, count, leader),
        VoteRefusal::AlreadyVoted { for_node } => texts.already_voted(voters, count, for_node),
        VoteRefusal::LogNotUpToDate {
            candidate,
            own: (term, index),
        } => match candidate {
            // Equal logs are a reason only by a wrong rule.
            _ if candidate == (term, index) => texts.equal_log(voters, count, index, term),
            (_, LogIndex::ZERO) => texts.empty_log(voters, count, index, term),
            (last_term, last_index) => {
                texts.outdated_log(voters, count, index, term, last_index, last_term)
            }
        },
        VoteRefusal::Promised { left } => texts.promised(voters, count, &left.rounded()),
        VoteRefusal::NoVote => texts.no_voter(voters, count),
    }
}
