//! Explains servers: why one leads, campaigns or follows, why there is no leader, and why a vote is refused.

mod leader;
mod vote;

use flotilla_raft::{
    Configuration, HardState, LogIndex, Node, NodeId, NodeSet, Role, Rule, Span, Term, Time,
    VoteRefusal,
};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_simulator::sim::{Server, World};
pub(crate) use leader::ElectionTimes;
pub(super) use leader::leader_why;
pub use leader::{ElectionWhy, LeaderWhy, Vacancy};
pub use vote::VoteWhy;
pub(super) use vote::vote_why;

use super::entries::missing;
use super::{MissingCopies, Unrest, unrest};
use crate::observed::{AbortedChange, Outdated, RoleChange, Witness, WonElection, dry_run};

/// Explains the present role of a server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum NodeWhy {
    Down {
        node: NodeId,
        /// The term and the vote on its disk.
        disk: HardState,
    },
    /// It is paused: it hears nothing, and its timers wait.
    Paused {
        node: NodeId,
        term: Term,
    },
    Leads(Box<LeaderFacts>),
    Campaigns(Contender),
    /// It follows a leader, or knows none.
    Follows(FollowerFacts),
    /// It campaigns or follows, and something keeps it from following a leader for long.
    Unsettled {
        causes: Vec<Unrest>,
        /// Explains its present role.
        now: Box<Self>,
    },
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LeaderFacts {
    pub node: NodeId,
    pub term: Term,
    /// The election that it won; `None` if the run began or the trace was seen after it.
    pub election: Option<WonElection>,
    /// The voters that can answer it.
    pub reach: Count,
    /// With CheckQuorum: it steps down then if no majority has answered it.
    pub looks: Option<Time>,
    /// The server that takes over, and `true` once the leader has told it to campaign.
    pub transfer: Option<(NodeId, bool)>,
    /// The server that did not take over in the last transfer, and when the leader gave up.
    pub failed_transfer: Option<(NodeId, Time)>,
    /// The leader of a later term, if there is one already.
    pub newer: Option<(NodeId, Term)>,
    /// The reason for which the next change of the members waits, and the number of changes behind it.
    pub change: Option<(ChangeWait, usize)>,
    /// The last change of the members that it gave up.
    pub aborted: Option<AbortedChange>,
}

/// The reason for which a change of the members waits, other than a transfer of leadership.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ChangeWait {
    /// The leader has not committed an entry of its own term.
    OwnTerm { term: Term },
    /// The configuration at `index` is not committed.
    Commit { index: LogIndex },
    /// The future voters have not caught up.
    CatchUp {
        learners: NodeSet,
        /// They need all entries up to this one in the present round.
        target: LogIndex,
        missing: MissingCopies,
    },
}

impl ChangeWait {
    /// Names the reason by the rule that blocks the change on the leader.
    fn of(rule: Rule, world: &World, leader: NodeId) -> Option<Self> {
        match rule {
            Rule::ChangeWaitsForOwnTerm { term } => Some(Self::OwnTerm { term }),
            Rule::ChangeWaitsForCommit { index } => Some(Self::Commit { index }),
            Rule::CatchUp { learners, target } => Some(Self::CatchUp {
                learners,
                target,
                missing: missing(world, leader, learners),
            }),
            _ => None,
        }
    }
}

/// Explains a candidate, or a server that asks for PreVotes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Contender {
    pub node: NodeId,
    /// The term that it wants to lead.
    pub term: Term,
    /// `true` while it only asks for PreVotes.
    pub pre_vote: bool,
    /// The leader that told it to campaign, if one did.
    pub told_by: Option<NodeId>,
    pub votes: Count,
    pub refused: Vec<(NodeId, VoteRefusal)>,
    /// Voters that have not answered, and cannot.
    pub unreachable: NodeSet,
    /// Voters that have not answered, and can.
    pub unanswered: NodeSet,
    /// `true` while its vote for itself is not on its disk.
    pub own_vote_waits: bool,
    /// It begins another election then.
    pub again: Option<Time>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FollowerFacts {
    pub node: NodeId,
    pub term: Term,
    /// The leader that it knows of.
    pub leader: Option<NodeId>,
    /// A change in that leader that it has not noticed yet.
    pub unnoticed: Option<UnnoticedChange>,
    pub voted_for: Option<NodeId>,
    /// The last event that made it a follower.
    pub turn: Option<(Time, RoleChange)>,
    /// The last snapshots, if several came too late one after another.
    pub outdated: Option<Outdated>,
    pub waits: FollowerTimer,
}

/// A change in a leader that its follower has not noticed yet.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum UnnoticedChange {
    Down,
    Paused,
    /// It runs, and does not lead the follower's term any more.
    LeadsNoMore,
}

/// The election timer of a follower.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FollowerTimer {
    /// It fires at `due`, in `left`.
    Until { due: Time, left: Span },
    /// The same, in a run in which Raft's rules do not tell what resets it.
    Set { due: Time, left: Span },
    /// The follower does not campaign, because it has no vote in this configuration.
    NoVoter(Configuration),
    /// It does not run, or the trace does not tell.
    Unseen,
    /// It times out only when the user says so.
    ByHand,
}

/// Explains the present role of a server.
pub(super) fn node_why(world: &World, witness: &Witness, id: NodeId) -> Option<NodeWhy> {
    let server = world.server(id)?;
    let Some(node) = server.node() else {
        let disk = server.hard_state();
        return Some(NodeWhy::Down { node: id, disk });
    };
    if server.is_paused() {
        let term = node.current_term();
        return Some(NodeWhy::Paused { node: id, term });
    }

    let now = match node.role() {
        Role::Leader(_) => {
            let facts = leads(world, witness, server, node);
            return Some(NodeWhy::Leads(Box::new(facts)));
        }
        Role::Candidate { votes } => {
            NodeWhy::Campaigns(contender(world, witness, server, node, (*votes, false)))
        }
        Role::PreCandidate { votes } => {
            NodeWhy::Campaigns(contender(world, witness, server, node, (*votes, true)))
        }
        Role::Follower => NodeWhy::Follows(FollowerFacts {
            node: id,
            term: node.current_term(),
            leader: node.leader(),
            unnoticed: unnoticed(world, node),
            voted_for: node.voted_for(),
            turn: witness.last_role_change(id),
            // One snapshot that came too late is nothing unusual.
            outdated: witness
                .outdated(id)
                .filter(|outdated| outdated.snapshots > 1),
            waits: waits(world, server, node),
        }),
    };

    let causes = unrest::of_server(world, witness, server);
    if causes.is_empty() {
        return Some(now);
    }
    let now = Box::new(now);
    Some(NodeWhy::Unsettled { causes, now })
}

/// The change in a follower's leader that the follower has not noticed yet.
fn unnoticed(world: &World, follower: &Node<SharedCommand>) -> Option<UnnoticedChange> {
    // A trace may tell of a follower before it tells of its leader.
    if world.is_trace() {
        return None;
    }
    let server = world.server(follower.leader()?)?;
    let Some(leader) = server.node() else {
        return Some(UnnoticedChange::Down);
    };
    let leads = leader.is_leader() && leader.current_term() == follower.current_term();
    match (leads, server.is_paused()) {
        (false, _) => Some(UnnoticedChange::LeadsNoMore),
        (true, true) => Some(UnnoticedChange::Paused),
        (true, false) => None,
    }
}

fn waits(world: &World, server: &Server, node: &Node<SharedCommand>) -> FollowerTimer {
    if !node.may_campaign() {
        return FollowerTimer::NoVoter(*node.configuration());
    }
    match server.election_timer() {
        Some(timer) => FollowerTimer::Until {
            // After a pause, a timer can be overdue.
            due: timer.fires.max(world.now()),
            left: timer.fires.since(world.now()),
        },
        None if world.has_manual_timeouts() => FollowerTimer::ByHand,
        None => FollowerTimer::Unseen,
    }
}

fn leads(
    world: &World,
    witness: &Witness,
    server: &Server,
    node: &Node<SharedCommand>,
) -> LeaderFacts {
    let id = server.id();
    let term = node.current_term();
    let election = witness.election(id);

    let next_quorum_check = if server.raft().check_quorum {
        server.election_timer().map(|timer| timer.fires)
    } else {
        None
    };
    let failed_transfer = match node.transfer() {
        Some(_) => None,
        None => witness.failed_transfer(id),
    };
    let newer = world.leader().and_then(|other| world.server(other)?.node());

    LeaderFacts {
        node: id,
        term,
        election: election.filter(|election| election.term == term),
        reach: Count::of_copies(
            dry_run::in_reach(world, id),
            *node.configuration(),
            node.policy(),
        ),
        looks: next_quorum_check,
        transfer: node.transfer(),
        failed_transfer,
        newer: newer
            .map(|other| (other.id(), other.current_term()))
            .filter(|&(_, later)| later > term),
        change: node
            .waiting_change()
            .and_then(|(rule, behind)| Some((ChangeWait::of(rule, world, id)?, behind))),
        aborted: witness.aborted_change(id),
    }
}

fn contender(
    world: &World,
    witness: &Witness,
    server: &Server,
    node: &Node<SharedCommand>,
    (votes, pre_vote): (NodeSet, bool),
) -> Contender {
    let id = server.id();
    let term = if pre_vote {
        node.current_term().next()
    } else {
        node.current_term()
    };
    let campaign = witness.campaign(id);
    let campaign = campaign.filter(|seen| (seen.term, seen.pre_vote) == (term, pre_vote));
    let votes = Count::new(votes, *node.configuration());

    // A voter may have refused first and voted later.
    let mut refused = campaign.map_or_else(Vec::new, |campaign| campaign.refused.clone());
    refused.retain(|(voter, _)| votes.others().contains(*voter));
    let refusers: NodeSet = refused.iter().map(|&(voter, _)| voter).collect();

    let mut open = votes.others().difference(refusers);
    let own_vote_waits = open.remove(id) && !node.hard_state_is_durable();
    let reach = dry_run::in_reach(world, id);

    Contender {
        node: id,
        term,
        pre_vote,
        told_by: campaign.and_then(|campaign| campaign.told_by),
        votes,
        refused,
        unreachable: open.difference(reach),
        unanswered: open.intersection(reach),
        own_vote_waits,
        again: server.election_timer().map(|timer| timer.fires),
    }
}
