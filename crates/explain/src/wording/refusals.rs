//! A refused vote. The event log, the answer to a headline and the answer to a click all take its words from here.

use flotilla_raft::{LogIndex, NodeId, NodeSet, VoteRefusal};

use super::{Addressee, InWords, Reason, Voters};

impl Reason {
    /// Says that a server refuses a vote or a PreVote, and why.
    pub(crate) fn refusal(
        voter: Option<NodeId>,
        candidate: NodeId,
        is_pre_vote: bool,
        why: VoteRefusal,
    ) -> Vec<Self> {
        let mut reasons = vec![if is_pre_vote {
            Self::RefusesPreVote(Addressee(voter), candidate)
        } else {
            Self::RefusesVote(Addressee(voter), candidate)
        }];
        reasons.extend(Self::grounds(voter.into_iter().collect(), why));
        reasons
    }

    /// Says why these servers refuse. It follows a sentence that names the candidate.
    pub(crate) fn grounds(servers: NodeSet, why: VoteRefusal) -> Vec<Self> {
        let voters = Voters(servers);
        let ground = match why {
            VoteRefusal::StaleTerm { candidate, current } => {
                Self::StaleTerm(voters, current, candidate)
            }
            VoteRefusal::LiveLeader { leader } if servers == leader.into() => {
                Self::StillLeads(leader)
            }
            VoteRefusal::LiveLeader { leader } => Self::LiveLeader(voters, leader),
            VoteRefusal::AlreadyVoted { for_node } if servers == for_node.into() => {
                Self::VotedForItself(for_node)
            }
            VoteRefusal::AlreadyVoted { for_node } if servers.contains(for_node) => {
                let others = Voters(servers.difference(for_node.into()));
                return vec![
                    Self::VotedForItself(for_node),
                    Self::AlreadyVoted(others, for_node),
                ];
            }
            VoteRefusal::AlreadyVoted { for_node } => Self::AlreadyVoted(voters, for_node),
            VoteRefusal::LogNotUpToDate {
                candidate,
                own: (term, index),
            } => match candidate {
                // Equal logs are a reason only by a wrong rule.
                _ if candidate == (term, index) => Self::EqualLog(voters, index, term),
                (_, LogIndex::ZERO) => Self::EmptyLog(voters, index, term),
                (last_term, last_index) if candidate > (term, index) => {
                    Self::PrefersOwnLog(voters, index, term, last_index, last_term)
                }
                (last_term, last_index) => {
                    let ends = Self::OutdatedLog(voters, index, term, last_index, last_term);
                    if last_term < term && last_index >= index {
                        return vec![ends, Self::LaterTermCounts];
                    }
                    ends
                }
            },
            VoteRefusal::Promised { left } => Self::Promised(voters, InWords(left)),
            VoteRefusal::NoVote => Self::VoterHasNoVote(voters),
        };
        vec![ground]
    }

    /// The ground of an earlier refusal. What the voter believed or had promised then may no longer hold.
    pub(crate) fn in_past(self) -> Self {
        match self {
            Self::StillLeads(voter) => Self::RefusedAsLeader(voter),
            Self::LiveLeader(voters, leader) => Self::RefusedForLeader(voters, leader),
            Self::Promised(voters, _) => Self::RefusedForLease(voters),
            lasting => lasting,
        }
    }

    /// The ground of a refusal that is still to come. The voter may vote, or raise its term, only meanwhile.
    pub(crate) fn in_future(self) -> Self {
        match self {
            Self::StaleTerm(voters, current, term) => Self::WillBeInTerm(voters, current, term),
            Self::VotedForItself(voter) => Self::WillHaveVotedForItself(voter),
            Self::AlreadyVoted(voters, candidate) => Self::WillHaveVoted(voters, candidate),
            lasting => lasting,
        }
    }
}
