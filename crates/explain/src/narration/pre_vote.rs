//! The headline about a refused PreVote: why it fails, and what becomes of the server's term.

use std::mem::discriminant;

use flotilla_raft::{NodeId, NodeSet, Term, VoteRefusal};
use flotilla_simulator::sim::{Happening, MessageSummary, Server, World};

use crate::observed::Witness;
use crate::wording::{InWords, Line, PreVoteGround, PreVoteOutcome, Several};

/// The line for a server whose PreVote these voters have refused.
pub(super) fn refused(
    server: &Server,
    voters: NodeSet,
    world: &World,
    witness: &Witness,
) -> Option<Line> {
    let id = server.id();
    let term = server.hard_state().current_term;

    // A refusal that is still to come carries its sender's term.
    let mut others = world.servers().iter();
    let outcome = if others.any(|other| other.hard_state().current_term > term) {
        PreVoteOutcome::NoElection(id)
    } else {
        PreVoteOutcome::KeepsTerm(id, term)
    };
    line(id, voters, outcome, witness)
}

/// The line for a server that leaves the term `old`. `None` unless the refusal of its PreVote has raised the term.
pub(super) fn outrun(server: &Server, old: Term, world: &World, witness: &Witness) -> Option<Line> {
    let id = server.id();
    let Some(Happening::Delivered(reply)) = world.happenings().first() else {
        return None;
    };
    let campaign = witness.campaign(id)?;
    let refusal = MessageSummary::PreVoteReply {
        campaign_term: campaign.term,
        granted: false,
    };
    if !campaign.pre_vote || campaign.term != old.next() || reply.says != refusal {
        return None;
    }

    let outcome = PreVoteOutcome::TakesTerm(id, server.hard_state().current_term);
    line(id, reply.from.into(), outcome, witness)
}

fn line(
    server: NodeId,
    voters: NodeSet,
    outcome: PreVoteOutcome,
    witness: &Witness,
) -> Option<Line> {
    let ground = ground(voters, &witness.campaign(server)?.refused);
    Some(Line::LosesPreVote(
        server,
        Several(voters),
        InWords(outcome),
        InWords(ground),
    ))
}

/// The ground that most of the voters have given.
fn ground(voters: NodeSet, refusals: &[(NodeId, VoteRefusal)]) -> PreVoteGround {
    let refusals = || refusals.iter().filter(|(voter, _)| voters.contains(*voter));
    let sharing = |why: &VoteRefusal| -> NodeSet {
        let alike = refusals().filter(|(_, other)| discriminant(other) == discriminant(why));
        alike.map(|&(voter, _)| voter).collect()
    };
    let Some((_, why)) = refusals().max_by_key(|(_, why)| sharing(why).len()) else {
        return PreVoteGround::Other(Several(voters));
    };

    let voters = sharing(why);
    match *why {
        VoteRefusal::LiveLeader { leader } if voters == leader.into() => {
            PreVoteGround::Leads(leader)
        }
        VoteRefusal::LiveLeader { leader } => {
            PreVoteGround::HeardLeader(Several(voters.difference(leader.into())))
        }
        VoteRefusal::Promised { .. } => PreVoteGround::Promised(Several(voters)),
        VoteRefusal::LogNotUpToDate { .. } => PreVoteGround::Log(Several(voters)),
        VoteRefusal::StaleTerm { .. } => PreVoteGround::LaterTerm(Several(voters)),
        VoteRefusal::AlreadyVoted { .. } | VoteRefusal::NoVote => {
            PreVoteGround::Other(Several(voters))
        }
    }
}
