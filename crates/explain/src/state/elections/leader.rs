//! Explains why there is a leader or none.

use flotilla_raft::{Node, NodeId, NodeSet, Role, Span, Term, Time};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_simulator::sim::{ClockRate, Server, SpanRange, World};

use super::{Contender, LeaderFacts, contender, leads};
use crate::facts::{ElectionStanding, NoWinnerCause, reach, running_leader};
use crate::observed::{FailedElections, VoteForecast, Witness, forecast};
use crate::state::{Unrest, unrest};

/// Explains why there is a leader or none.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum LeaderWhy {
    Leads(Box<LeaderFacts>),
    /// The trace does not tell.
    Unseen,
    Missing(Vacancy, ElectionWhy),
}

/// The way in which a cluster lacks a leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Vacancy {
    /// A server takes itself for the leader, but is paused or has an earlier term.
    OnlyEarlier {
        leader: NodeId,
        term: Term,
        is_paused: bool,
    },
    /// An election is under way that a candidate can still win.
    NoWinnerYet,
    NoLeader,
}

/// Explains why no server has won an election.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ElectionWhy {
    NobodyCan(NoWinnerCause),
    /// Several servers ask for votes in one term, and none has enough yet.
    Split {
        term: Term,
        contenders: Vec<Contender>,
        /// `true` if none of them can win any more, because they have taken each other's votes.
        is_over: bool,
        /// The server whose election timer fires next.
        next: Option<(NodeId, Time)>,
    },
    /// One server asks for votes.
    Campaign(Contender),
    /// No server asks for votes; the election timer of `node` fires first, at `due`, in `left`.
    Timeout {
        node: NodeId,
        due: Time,
        left: Span,
        ballot: Option<VoteForecast>,
    },
    /// All election timers always run out together, so each server votes for itself in every term.
    InStep {
        timeout: Span,
    },
    /// Elections take longer than an election timeout.
    OutOfTime {
        /// The elections since somebody last led.
        late: FailedElections,
        /// The duration of a write to disk.
        write: SpanRange,
        /// The duration of a message's way.
        latency: SpanRange,
        timeout: SpanRange,
        /// Explains the present election.
        now: Box<Self>,
    },
    /// Particular servers, links or settings keep the cluster from settling.
    Unsettled {
        causes: Vec<Unrest>,
        /// Explains the present election.
        now: Box<Self>,
    },
    /// No server has both a vote and an election timer that runs.
    NobodyMay,
    /// No server asks for votes, and none times out by itself.
    ByHand,
}

/// Explains why there is a leader of term `since` or a later one, or none.
pub(crate) fn leader_why(world: &World, witness: &Witness, since: Term) -> LeaderWhy {
    if let Some(node) = running_leader(world, since)
        && let Some(server) = world.server(node.id())
    {
        return LeaderWhy::Leads(Box::new(leads(world, witness, server, node)));
    }
    if world.is_trace() {
        return LeaderWhy::Unseen;
    }

    let election = match NoWinnerCause::of(world) {
        None => present_election(world, witness),
        // If elections have run out of time before, their history explains more.
        Some(cause @ NoWinnerCause::TooSlow(_)) => match present_election(world, witness) {
            late @ ElectionWhy::OutOfTime { .. } => late,
            _ => ElectionWhy::NobodyCan(cause),
        },
        Some(cause) => ElectionWhy::NobodyCan(cause),
    };
    LeaderWhy::Missing(vacancy(world, &election), election)
}

fn vacancy(world: &World, election: &ElectionWhy) -> Vacancy {
    if let Some(leader) = world.leader().and_then(|id| world.server(id)) {
        return Vacancy::OnlyEarlier {
            leader: leader.id(),
            term: leader.hard_state().current_term,
            is_paused: leader.is_paused(),
        };
    }

    match election {
        ElectionWhy::Campaign(_) | ElectionWhy::Split { is_over: false, .. } => {
            Vacancy::NoWinnerYet
        }
        _ => Vacancy::NoLeader,
    }
}

fn present_election(world: &World, witness: &Witness) -> ElectionWhy {
    let eligible: Vec<Eligible<'_>> = world
        .servers()
        .iter()
        .filter(|server| server.is_running())
        .filter_map(|server| Some((server, server.node()?)))
        .filter(|(_, node)| node.may_campaign())
        .collect();

    if let Some(timeout) = in_step(world, &eligible) {
        return ElectionWhy::InStep { timeout };
    }

    let contenders = contenders(world, witness, &eligible);
    if contenders.is_empty() && world.has_manual_timeouts() {
        return ElectionWhy::ByHand;
    }

    let next = next_timeout(world, &eligible);
    with_causes(world, witness, undecided(world, witness, contenders, next))
}

/// A running server that may campaign, with its node.
type Eligible<'w> = (&'w Server, &'w Node<SharedCommand>);

fn contenders(world: &World, witness: &Witness, eligible: &[Eligible<'_>]) -> Vec<Contender> {
    let mut contenders = Vec::new();
    for &(server, node) in eligible {
        let (votes, pre_vote) = match node.role() {
            Role::Candidate { votes } => (*votes, false),
            Role::PreCandidate { votes } => (*votes, true),
            Role::Follower | Role::Leader(_) => continue,
        };
        contenders.push(contender(world, witness, server, node, (votes, pre_vote)));
    }
    contenders
}

/// The server whose election timer runs out first, and the time.
fn next_timeout(world: &World, eligible: &[Eligible<'_>]) -> Option<(NodeId, Time)> {
    // The timer of an outdated leader starts no election.
    let (due, node) = eligible
        .iter()
        .filter(|(server, _)| !server.is_leader())
        .filter_map(|(server, _)| Some((server.election_timer()?.fires, server.id())))
        .min()?;
    Some((node, due.max(world.now())))
}

/// Adds what has kept the cluster from settling to the explanation of the present election.
fn with_causes(world: &World, witness: &Witness, now: ElectionWhy) -> ElectionWhy {
    let is_restless = unrest::is_restless(world, witness);
    let is_out_of_time = unrest::is_out_of_time(world, witness);
    let mut causes = if is_out_of_time {
        unrest::slow_parts(world)
    } else {
        unrest::of_deposer(world, witness)
    };
    if is_out_of_time && causes.is_empty() {
        return out_of_time(world, witness.late_elections(), now);
    }
    if is_restless && causes.is_empty() {
        let voters = world.configuration().electorate();
        causes.extend(unrest::rare_heartbeats(world, voters));
    }
    if causes.is_empty() {
        return now;
    }
    let now = Box::new(now);
    ElectionWhy::Unsettled { causes, now }
}

fn out_of_time(world: &World, late: Option<FailedElections>, now: ElectionWhy) -> ElectionWhy {
    let ElectionTimes {
        write,
        latency,
        timeout,
    } = ElectionTimes::of(world);
    ElectionWhy::OutOfTime {
        late: late.unwrap_or(FailedElections {
            since: world.now(),
            in_time: 0,
            by_disks: 0,
            by_network: 0,
        }),
        write,
        latency,
        timeout,
        now: Box::new(now),
    }
}

/// The durations on which an election depends, each from the shortest among the running voters to the longest.
pub(crate) struct ElectionTimes {
    pub write: SpanRange,
    pub latency: SpanRange,
    pub timeout: SpanRange,
}

impl ElectionTimes {
    pub(crate) fn of(world: &World) -> Self {
        let running = unrest::voters(world);
        let voters = || running.iter().filter_map(|id| world.server(id));
        let write = widest(voters().map(|server| world.disk_of(server).sync));
        let timeout = widest(voters().filter_map(true_timeout));
        Self {
            write: write.unwrap_or(world.config().disk.sync),
            latency: latency(world),
            timeout: timeout.unwrap_or(world.config().raft.election_timeout),
        }
    }
}

/// A server's election timeout by a true clock, in whole tenths of a millisecond.
fn true_timeout(server: &Server) -> Option<SpanRange> {
    let timeout = server.raft().election_timeout;
    let rate = server.clock_rate();
    if rate == ClockRate::TRUE {
        return Some(timeout);
    }

    let rounded = |span| Span(rate.true_span(span).0.next_multiple_of(100));
    SpanRange::new(rounded(timeout.low()), rounded(timeout.high()))
}

/// The election timeout of these servers, which are all that may campaign, if their timers run out together now and
/// for ever: each then votes for itself before it hears of another candidate.
fn in_step(world: &World, eligible: &[Eligible<'_>]) -> Option<Span> {
    let &(first, first_node) = eligible.first()?;
    let timeout = first.raft().election_timeout;
    let common = rhythm(first, first_node)?;
    let together = eligible
        .iter()
        .all(|(server, node)| rhythm(server, node).is_some_and(|other| other == common));
    if !together || timeout.low() != timeout.high() {
        return None;
    }

    // A server with PreVote grants pre-votes while it asks for them. By a wrong rule, a server might vote twice.
    let all_vote_once = eligible
        .iter()
        .all(|(server, _)| !server.raft().pre_vote && server.raft().policy.is_correct());
    let electorate = world.configuration().electorate();
    let all_voters_campaign = electorate
        .iter()
        .filter(|&id| world.server(id).is_some_and(Server::is_running))
        .all(|id| eligible.iter().any(|(server, _)| server.id() == id));
    let nobody_wins_alone = eligible.iter().all(|(server, node)| {
        !Count::new(NodeSet::from_iter([server.id()]), *node.configuration()).is_quorum()
    });

    (all_vote_once && all_voters_campaign && nobody_wins_alone).then(|| timeout.low())
}

/// Everything that decides when, and in which terms, a server will campaign.
fn rhythm(server: &Server, node: &Node<SharedCommand>) -> Option<impl PartialEq + use<>> {
    let timer = server.election_timer()?.fires;
    let timeout = server.raft().election_timeout;
    Some((timer, timeout, server.clock_rate(), node.current_term()))
}

/// The present latencies between voters, from the shortest to the longest.
fn latency(world: &World) -> SpanRange {
    let voters = unrest::voters(world);
    let links = voters.iter().flat_map(|from| {
        let others = voters.iter().filter(move |to| *to != from);
        others.map(move |to| world.link(from, to).latency)
    });
    widest(links).unwrap_or(world.network().latency)
}

/// The range from the shortest span of all ranges to the longest.
fn widest(ranges: impl Iterator<Item = SpanRange> + Clone) -> Option<SpanRange> {
    let low = ranges.clone().map(SpanRange::low).min()?;
    SpanRange::new(low, ranges.map(SpanRange::high).max()?)
}

/// Explains the present election where a majority could elect a leader.
fn undecided(
    world: &World,
    witness: &Witness,
    mut contenders: Vec<Contender>,
    next: Option<(NodeId, Time)>,
) -> ElectionWhy {
    // A server that is cut off raises its term, and hinders nobody.
    let is_connected = |contender: &Contender| {
        world
            .server(contender.node)
            .is_some_and(|server| reach(server, world).is_quorum())
    };
    if contenders.iter().any(is_connected) {
        contenders.retain(is_connected);
    }

    let latest = contenders.iter().map(|contender| contender.term).max();
    contenders.retain(|contender| Some(contender.term) == latest);
    match (contenders.pop(), next) {
        (Some(last), _) if contenders.is_empty() => ElectionWhy::Campaign(last),
        (Some(last), next) => {
            let term = last.term;
            contenders.push(last);
            ElectionWhy::Split {
                term,
                is_over: matches!(
                    ElectionStanding::of_term(term, world, witness),
                    Some((_, ElectionStanding::Split(_)))
                ),
                contenders,
                next,
            }
        }
        (None, Some((node, due))) => ElectionWhy::Timeout {
            node,
            due,
            left: due.since(world.now()),
            ballot: forecast(world, node, due),
        },
        (None, None) => ElectionWhy::NobodyMay,
    }
}
