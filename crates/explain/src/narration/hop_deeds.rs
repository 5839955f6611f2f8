//! Collects the deeds of a hop that has no headline, for a reader who goes step by step.

use flotilla_raft::{NodeId, NodeSet, Rule, Term};
use flotilla_simulator::sim::Happening;

use super::{Sentence, Utterance, deeds};
use crate::observed::ObservedRun;
use crate::wording::{Line, Several};

#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(super) struct HopDeeds {
    /// The most telling deed of the latest hop that had one, with all servers that did it.
    pub(super) chosen: Option<Utterance>,
    /// The replies to candidates in that hop.
    replies: Vec<VoteReply>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct VoteReply {
    voter: NodeId,
    candidate: NodeId,
    /// The term of the vote, or `None` for a refusal.
    granted: Option<Term>,
}

impl HopDeeds {
    pub(super) const fn of(utterance: Utterance) -> Self {
        Self {
            chosen: Some(utterance),
            replies: Vec::new(),
        }
    }

    /// Notes the world's last event, whose hop began after the event `began`.
    pub(super) fn observe(&mut self, run: ObservedRun<'_>, began: u64) {
        for happening in run.world.happenings() {
            let Happening::Rule(node, rule) = happening else {
                continue;
            };
            let Some(sentence) = deeds::for_step(*node, rule, run) else {
                continue;
            };

            if self.chosen.take_if(|deed| deed.event <= began).is_some() {
                self.replies.clear();
            }
            self.replies.extend(vote_reply(*node, rule, &sentence));

            let chosen = match self.chosen.as_ref().map(|deed| &deed.sentence) {
                // A count of votes is outdated by the next.
                Some(Sentence::Line(Line::HasVotes(..))) | None => Some(sentence),
                Some(earlier) if deeds::weight(earlier) < deeds::weight(&sentence) => {
                    Some(sentence)
                }
                Some(earlier) => earlier.joined_with(&sentence),
            };
            if let Some(sentence) = chosen {
                self.chosen = Some(Utterance::now(sentence, Term::ZERO, run));
            }
        }
    }

    /// If the chosen deed tells the votes for a candidate, this tells the refusals, and the other way round.
    pub(super) fn other_side(&self) -> Option<Sentence> {
        Some(match self.chosen.as_ref()?.sentence {
            Sentence::Line(Line::Votes(_, candidate, _)) => {
                Line::RefusesVote(self.voters(candidate, None)?, candidate).into()
            }
            Sentence::Line(Line::RefusesLog(_, candidate)) => {
                let mut replies = self.replies.iter();
                let term = replies
                    .find_map(|reply| reply.granted.filter(|_| reply.candidate == candidate))?;
                Line::Votes(self.voters(candidate, Some(term))?, candidate, term).into()
            }
            _ => return None,
        })
    }

    fn voters(&self, candidate: NodeId, granted: Option<Term>) -> Option<Several> {
        let replies = self.replies.iter();
        let alike =
            replies.filter(|reply| reply.candidate == candidate && reply.granted == granted);
        let voters: NodeSet = alike.map(|reply| reply.voter).collect();
        (!voters.is_empty()).then_some(Several(voters))
    }
}

const fn vote_reply(voter: NodeId, rule: &Rule, deed: &Sentence) -> Option<VoteReply> {
    let (candidate, granted) = match (rule, deed) {
        (_, &Sentence::Line(Line::Votes(_, candidate, term))) => (candidate, Some(term)),
        (&Rule::RefuseVote { to, .. }, _) => (to, None),
        _ => return None,
    };
    Some(VoteReply {
        voter,
        candidate,
        granted,
    })
}
