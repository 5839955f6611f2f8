//! The claims of the two parts of the headline about a refused PreVote.

use flotilla_explain::wording::{PreVoteGround, PreVoteOutcome, Several};
use flotilla_raft::{NodeId, Rule, VoteRefusal};
use flotilla_simulator::sim::Happening;

use super::history::{Truth, each, ever, now};

pub fn is_outcome(at: &Truth<'_>, outcome: &PreVoteOutcome) -> bool {
    match *outcome {
        PreVoteOutcome::KeepsTerm(server, term) => {
            let mut coming = at.world.messages().map(|flight| flight.head());
            at.term(server) == term && coming.all(|head| head.to != server || head.term <= term)
        }
        PreVoteOutcome::TakesTerm(server, term) => {
            now!(at, Happening::Rule(id, Rule::HigherTerm { new, .. }) if (id, new) == (server, term))
        }
        PreVoteOutcome::NoElection(_) => true,
    }
}

pub fn is_ground(at: &Truth<'_>, server: NodeId, ground: &PreVoteGround) -> bool {
    let is_given = |voter: NodeId, why: VoteRefusal| match (ground, why) {
        (PreVoteGround::Leads(_), VoteRefusal::LiveLeader { leader }) => leader == voter,
        (PreVoteGround::HeardLeader(_), VoteRefusal::LiveLeader { leader }) => leader != voter,
        (PreVoteGround::Promised(_), VoteRefusal::Promised { .. })
        | (PreVoteGround::Log(_), VoteRefusal::LogNotUpToDate { .. })
        | (PreVoteGround::LaterTerm(_), VoteRefusal::StaleTerm { .. })
        | (PreVoteGround::Other(_), _) => true,
        _ => false,
    };
    let voters = match *ground {
        PreVoteGround::Leads(leader) => leader.into(),
        PreVoteGround::HeardLeader(Several(voters))
        | PreVoteGround::Promised(Several(voters))
        | PreVoteGround::Log(Several(voters))
        | PreVoteGround::LaterTerm(Several(voters))
        | PreVoteGround::Other(Several(voters)) => voters,
    };
    each(
        voters,
        |voter| ever!(at, Happening::Rule(id, Rule::RefusePreVote { to, why }) if (id, to) == (voter, server) && is_given(voter, why)),
    )
}
