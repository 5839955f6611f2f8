//! Decides how an election stands, for one candidate and for a whole term.

use flotilla_raft::{MessageKind, NodeId, NodeSet, Role, Span, Term, VoteRefusal};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::{Flight, Server, SpanRange, World};

use super::present_fault::{longest_timeout, timely_voters};
use super::{reach, time_for_vote};
use crate::observed::majority::log_end;
use crate::observed::{ObservedRun, Witness};

/// Number of failed terms that are remembered.
const TERMS_KEPT: usize = 4;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ElectionStanding {
    Open,
    /// Some server has won this term, or a later one.
    Won,
    /// One of these candidates would have enough votes, if the others had not taken them.
    Split(NodeSet),
    /// This rival has been given enough votes, but has not got them.
    Outvoted(NodeId),
    /// The candidate would lose even without a rival.
    Refused {
        candidate: NodeId,
        voters: NodeSet,
        ground: RefusalGround,
    },
    /// Too few votes can arrive, whatever the voters decide.
    OutOfReach(MissingVotesCause),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RefusalGround {
    /// The voters have more up-to-date logs.
    Log,
    /// The voters lead, still hear a leader, or respect its lease.
    LiveLeader,
    /// The voters have different grounds, or are in a later term.
    Other,
}

/// The reason why one candidate cannot get enough votes before it times out again.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MissingVotesCause {
    /// Only these voters can exchange messages with the candidate.
    Contact(Count),
    /// It needs votes of these servers, which would refuse its log even if they were in time.
    Log(NodeSet),
    /// Its own disk alone holds its requests back for too long.
    OwnDisk,
    /// A voter's disk hangs, or the late votes spend most of their time on disks.
    Disks,
    Latency,
}

impl MissingVotesCause {
    /// A PreVote needs no disk, and a late reply to it counts in the next round.
    pub(crate) fn of(candidate: &Server, is_pre_vote: bool, world: &World) -> Option<Self> {
        let reach = reach(candidate, world);
        if !reach.is_quorum() {
            return Some(Self::Contact(reach));
        }
        if is_pre_vote
            || reach
                .with_nodes(timely_voters(candidate, world))
                .is_quorum()
        {
            return None;
        }

        // Nobody gets to compare its log.
        if candidate.disk_hangs() {
            return Some(Self::OwnDisk);
        }

        let ahead = reach
            .nodes()
            .iter()
            .filter(|&id| world.server(id).map(log_end) > Some(log_end(candidate)));
        let ahead = NodeSet::from_iter(ahead);
        if world.config().raft.policy.is_correct()
            && !reach
                .with_nodes(reach.nodes().difference(ahead))
                .is_quorum()
        {
            return Some(Self::Log(ahead));
        }

        if world.disk_of(candidate).sync.low() >= longest_timeout(candidate) {
            return Some(Self::OwnDisk);
        }
        let late = reach.nodes().difference(timely_voters(candidate, world));
        Some(Self::greater_delay(candidate, late, world))
    }

    fn greater_delay(candidate: &Server, late: NodeSet, world: &World) -> Self {
        let mut on_disks = Span::ZERO;
        let mut total = Span::ZERO;
        for voter in late.iter().filter_map(|id| world.server(id)) {
            if voter.disk_hangs() {
                return Self::Disks;
            }
            on_disks =
                on_disks + world.disk_of(candidate).sync.low() + world.disk_of(voter).sync.low();
            total = total + time_for_vote(world, candidate, voter, SpanRange::low);
        }

        if on_disks * 2 >= total {
            Self::Disks
        } else {
            Self::Latency
        }
    }
}

impl ElectionStanding {
    /// `None` unless the server asks for votes or PreVotes.
    pub fn of(server: &Server, world: &World, witness: &Witness) -> Option<Self> {
        let node = server.node()?;
        let (counted, is_pre_vote, term) = match *node.role() {
            Role::Candidate { votes } => (votes, false, node.current_term()),
            Role::PreCandidate { votes } => (votes, true, node.current_term().next()),
            Role::Follower | Role::Leader(_) => return None,
        };
        if is_won(term, witness) {
            return Some(Self::Won);
        }

        let within_reach = if is_pre_vote {
            reach(server, world).nodes()
        } else {
            timely_voters(server, world)
        };
        let mut possible = within_reach
            .intersection(node.configuration().electorate())
            .union(counted);
        let is_enough = |voters| node.configuration().is_quorum(voters);
        if !is_enough(possible) {
            return MissingVotesCause::of(server, is_pre_vote, world).map(Self::OutOfReach);
        }

        // A refusal decides nothing if the vote could not have arrived anyway.
        let (ahead, unwilling) = refusers(server.id(), possible, witness);
        let (taken, rivals) = if is_pre_vote {
            Default::default()
        } else {
            votes_for_rivals(server, possible, world)
        };
        possible = possible
            .difference(ahead.union(unwilling).union(taken))
            .union(counted);
        if is_enough(possible) {
            return Some(Self::Open);
        }

        // A loyal voter, or one with a more up-to-date log, would not have voted for this candidate anyway.
        let loyal = rivals
            .iter()
            .flat_map(|rival| loyal_voters(rival, witness).iter());
        let winnable = taken
            .union(possible.difference(loyal.collect()))
            .iter()
            .filter(|&id| world.server(id).map(log_end) <= Some(log_end(server)));
        if is_enough(counted.union(winnable.collect())) {
            let mut others = rivals.iter().filter_map(|id| world.server(id));
            let behind = others.find_map(|rival| Self::behind(rival, term, world));
            return behind.or(Some(Self::Split(rivals.union(server.id().into()))));
        }

        let (voters, ground) =
            if ahead.is_empty() || is_enough(possible.union(unwilling.difference(taken))) {
                let mut voters = ahead.union(unwilling);
                // If these votes would not have been enough, the votes for rivals have decided it, too.
                if !voters.is_empty() && !is_enough(possible.union(voters)) {
                    let refused = witness.campaign(server.id())?.refused.iter();
                    voters.extend(
                        refused
                            .map(|&(voter, _)| voter)
                            .filter(|&voter| taken.contains(voter)),
                    );
                }
                if voters
                    .difference(loyal_voters(server.id(), witness))
                    .is_empty()
                {
                    (voters, RefusalGround::LiveLeader)
                } else {
                    (voters, RefusalGround::Other)
                }
            } else {
                (ahead, RefusalGround::Log)
            };
        Some(Self::Refused {
            candidate: server.id(),
            voters,
            ground,
        })
    }

    /// The votes are not split if a rival has been given enough, or is about to be, even if they cannot reach it.
    fn behind(rival: &Server, term: Term, world: &World) -> Option<Self> {
        let mut given = NodeSet::EMPTY;
        let mut free = NodeSet::EMPTY;
        for voter in world.servers() {
            let state = if voter.disk_hangs() {
                voter.durable_hard_state()
            } else {
                voter.hard_state()
            };
            if (state.current_term, state.voted_for) == (term, Some(rival.id())) {
                given.insert(voter.id());
            } else if state.current_term < term && voter.is_running() && !voter.disk_hangs() {
                free.insert(voter.id());
            }
        }

        let configuration = world.configuration_of(rival);
        if configuration.is_quorum(given) {
            return Some(Self::Outvoted(rival.id()));
        }

        let requests = world.messages().map(Flight::head).filter(|head| {
            (head.from, head.term, head.kind()) == (rival.id(), term, MessageKind::RequestVote)
        });
        let asked = free.intersection(requests.map(|head| head.to).collect());
        configuration
            .is_quorum(given.union(asked))
            .then_some(Self::Open)
    }

    /// A term stands as its most promising candidate does. Returns that one, too; `None` if the term has no candidate.
    pub(crate) fn of_term(term: Term, world: &World, witness: &Witness) -> Option<(NodeId, Self)> {
        let candidates = world.servers().iter().filter(|server| {
            server.node().is_some_and(|node| {
                node.current_term() == term && matches!(node.role(), Role::Candidate { .. })
            })
        });
        let standings =
            candidates
                .clone()
                .filter_map(|server| match Self::of(server, world, witness)? {
                    Self::Split(_) if server.is_paused() => None,
                    standing => Some((server.id(), standing)),
                });

        let (best, standing) = standings.min_by_key(|(_, standing)| standing.rank())?;
        let standing = match standing {
            // A split needs two servers that still ask. A rival may have crashed, or moved on.
            Self::Split(rivals) => {
                let left = rivals.intersection(
                    candidates
                        .filter(|server| !server.is_paused())
                        .map(Server::id)
                        .collect(),
                );
                if left.len() > 1 {
                    Self::Split(left)
                } else {
                    Self::Open
                }
            }
            other => other,
        };
        Some((best, standing))
    }

    /// `true` if the candidate fails because its log is behind.
    pub const fn is_outdated(&self) -> bool {
        matches!(
            self,
            Self::OutOfReach(MissingVotesCause::Log(_))
                | Self::Refused {
                    ground: RefusalGround::Log,
                    ..
                }
        )
    }

    const fn rank(&self) -> u8 {
        match self {
            Self::Won => 0,
            Self::Open => 1,
            Self::Outvoted(_) => 2,
            Self::Split(_) => 3,
            Self::Refused { .. } => 4,
            Self::OutOfReach(_) => 5,
        }
    }
}

/// `true` if some server has won this term, or a later one.
pub(super) fn is_won(term: Term, witness: &Witness) -> bool {
    witness.successor(Term(term.0.saturating_sub(1))).is_some()
}

/// Those of the voters that have refused because of the logs, and those with another ground than an earlier vote.
fn refusers(candidate: NodeId, voters: NodeSet, witness: &Witness) -> (NodeSet, NodeSet) {
    let mut ahead = NodeSet::EMPTY;
    let mut unwilling = NodeSet::EMPTY;
    for &(voter, refusal) in witness
        .campaign(candidate)
        .into_iter()
        .flat_map(|campaign| &campaign.refused)
        .filter(|(voter, _)| voters.contains(*voter))
    {
        match refusal {
            VoteRefusal::AlreadyVoted { .. } => {}
            VoteRefusal::LogNotUpToDate { candidate, own } if candidate < own => {
                _ = ahead.insert(voter)
            }
            _ => _ = unwilling.insert(voter),
        }
    }
    (ahead, unwilling)
}

/// The voters that have refused a candidate for the sake of a leader. They would refuse any other, too.
fn loyal_voters(candidate: NodeId, witness: &Witness) -> NodeSet {
    let refusals = witness
        .campaign(candidate)
        .into_iter()
        .flat_map(|campaign| &campaign.refused);
    refusals
        .filter(|(_, refusal)| {
            matches!(
                refusal,
                VoteRefusal::LiveLeader { .. } | VoteRefusal::Promised { .. }
            )
        })
        .map(|&(voter, _)| voter)
        .collect()
}

/// Those of the voters that have voted for another candidate of this term, and those candidates.
fn votes_for_rivals(candidate: &Server, voters: NodeSet, world: &World) -> (NodeSet, NodeSet) {
    let mut taken = NodeSet::EMPTY;
    let mut rivals = NodeSet::EMPTY;
    for voter in voters.iter().filter_map(|id| world.server(id)) {
        let state = voter.hard_state();
        if state.current_term == candidate.hard_state().current_term
            && let Some(rival) = state.voted_for
            && rival != candidate.id()
        {
            taken.insert(voter.id());
            rivals.insert(rival);
        }
    }
    (taken, rivals)
}

/// The latest terms whose elections have failed. A later answer then says what the headline has said.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) struct FailedTerms([Option<(Term, ElectionStanding)>; TERMS_KEPT]);

impl FailedTerms {
    pub(crate) fn get(&self, term: Term) -> Option<ElectionStanding> {
        let (known, standing) = self.0[term.0 as usize % TERMS_KEPT]?;
        (known == term).then_some(standing)
    }

    /// Judges a term after one of its replies, and returns its standing if it has failed. Only a refusal is judged again.
    pub(crate) fn judge(&mut self, term: Term, run: ObservedRun<'_>) -> Option<ElectionStanding> {
        if matches!(
            self.get(term),
            Some(ElectionStanding::Split(_) | ElectionStanding::Outvoted(_))
        ) {
            return None;
        }

        let (_, standing) = ElectionStanding::of_term(term, run.world, run.witness)?;
        let standing = match standing {
            ElectionStanding::Split(asking) => match outvoting_rival(asking, term, run) {
                Some(rival) => ElectionStanding::Outvoted(rival),
                None => ElectionStanding::Split(with_former_rivals(asking, term, run)),
            },
            failed @ (ElectionStanding::Refused { .. } | ElectionStanding::Outvoted(_)) => failed,
            ElectionStanding::Open | ElectionStanding::Won | ElectionStanding::OutOfReach(_) => {
                return None;
            }
        };
        self.0[term.0 as usize % TERMS_KEPT] = Some((term, standing));
        Some(standing)
    }
}

/// The candidate that was given enough votes in this term, and has moved on before they arrived.
fn outvoting_rival(asking: NodeSet, term: Term, run: ObservedRun<'_>) -> Option<NodeId> {
    let mut ballots = run.chronicle.leadership.ballots(term).into_iter();
    ballots
        .find(|ballot| ballot.votes.is_quorum() && !asking.contains(ballot.candidate))
        .map(|ballot| ballot.candidate)
}

/// Adds the voters within reach that have spent their votes of this term on themselves, and have moved on since.
fn with_former_rivals(asking: NodeSet, term: Term, run: ObservedRun<'_>) -> NodeSet {
    let ballots = run.chronicle.leadership.ballots(term);
    let candidates = NodeSet::from_iter(ballots.iter().map(|ballot| ballot.candidate));

    let servers = asking.iter().filter_map(|id| run.world.server(id));
    let rivals = servers.map(|server| reach(server, run.world).nodes().intersection(candidates));
    rivals.fold(asking, NodeSet::union)
}
