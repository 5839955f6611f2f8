//! Explains why a server votes for another or refuses.

use flotilla_raft::{Body, Message, Node, NodeId, Role, Term, VoteRefusal};
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_simulator::sim::{Server, World};

use crate::observed::{Witness, dry_run};

/// Explains why a server votes for another or refuses.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum VoteWhy {
    /// The candidate asked in its present campaign, and was refused.
    Refused {
        candidate: NodeId,
        voter: NodeId,
        term: Term,
        /// `true` if the candidate only asked for a PreVote.
        pre_vote: bool,
        why: VoteRefusal,
    },
    Granted {
        candidate: NodeId,
        voter: NodeId,
        term: Term,
    },
    /// A campaign that began now would not get the vote.
    WouldRefuse {
        candidate: NodeId,
        voter: NodeId,
        why: VoteRefusal,
    },
    /// A campaign that began now would get the vote.
    WouldGrant { candidate: NodeId, voter: NodeId },
    /// Nobody can tell: one of them does not run or does not ask, or the trace does not tell.
    NotAsked { candidate: NodeId, voter: NodeId },
}

/// Explains the vote of `voter` on `candidate`.
pub(crate) fn vote_why(
    world: &World,
    witness: &Witness,
    candidate: NodeId,
    voter: NodeId,
) -> Option<VoteWhy> {
    let asker = world.server(candidate)?.node();
    world.server(voter)?;
    let not_asked = VoteWhy::NotAsked { candidate, voter };
    let Some(asker) = asker else {
        return Some(not_asked);
    };

    if let Some(refused) = refused(witness, asker, voter) {
        return Some(refused);
    }
    if has_vote(world, witness, asker, voter) {
        return Some(VoteWhy::Granted {
            candidate,
            voter,
            term: asker.current_term(),
        });
    }
    if candidate == voter {
        return Some(not_asked);
    }

    Some(match would_vote(world, asker, voter) {
        Some(Ok(())) => VoteWhy::WouldGrant { candidate, voter },
        Some(Err(why)) => VoteWhy::WouldRefuse {
            candidate,
            voter,
            why,
        },
        None => not_asked,
    })
}

/// The refusal of `voter` in the present campaign, if it refused.
fn refused(witness: &Witness, asker: &Node<SharedCommand>, voter: NodeId) -> Option<VoteWhy> {
    let campaign = witness.campaign(asker.id())?;
    let term = match asker.role() {
        Role::Candidate { .. } | Role::PreCandidate { .. } if campaign.pre_vote => {
            asker.current_term().next()
        }
        Role::Candidate { .. } | Role::PreCandidate { .. } => asker.current_term(),
        Role::Follower | Role::Leader(_) => return None,
    };
    let mut refused = campaign.refused.iter();
    let &(_, why) = refused.find(|(node, _)| *node == voter)?;
    (campaign.term == term).then_some(VoteWhy::Refused {
        candidate: asker.id(),
        voter,
        term,
        pre_vote: campaign.pre_vote,
        why,
    })
}

/// `true` if a candidate or a leader has the vote of `voter`.
fn has_vote(world: &World, witness: &Witness, asker: &Node<SharedCommand>, voter: NodeId) -> bool {
    let candidate = asker.id();
    let term = asker.current_term();
    match asker.role() {
        Role::Candidate { votes } if votes.contains(voter) => true,
        // The answer may still be on its way, or lost.
        Role::Candidate { .. } => world
            .server(voter)
            .and_then(Server::node)
            .is_some_and(|node| node.current_term() == term && node.voted_for() == Some(candidate)),
        Role::Leader(_) => witness
            .election(candidate)
            .is_some_and(|won| won.term == term && won.voters.contains(voter)),
        Role::Follower | Role::PreCandidate { .. } => false,
    }
}

/// The answer of `voter` if it were asked now: in the next term, unless the server that asks is a candidate already.
fn would_vote(
    world: &World,
    asker: &Node<SharedCommand>,
    voter: NodeId,
) -> Option<Result<(), VoteRefusal>> {
    let term = match asker.role() {
        Role::PreCandidate { .. } | Role::Candidate { .. } => asker.current_term(),
        Role::Follower | Role::Leader(_) => asker.current_term().next(),
    };

    let last_log_index = asker.log().last_index();
    let last_log_term = asker.log().last_term();
    let body = if matches!(asker.role(), Role::PreCandidate { .. }) {
        Body::PreVote {
            campaign_term: term.next(),
            last_log_index,
            last_log_term,
        }
    } else {
        Body::RequestVote {
            last_log_index,
            last_log_term,
            transfer: false,
        }
    };

    let message = Message {
        from: asker.id(),
        to: voter,
        term,
        body,
    };
    dry_run::vote_on(world, message, world.now())
}
