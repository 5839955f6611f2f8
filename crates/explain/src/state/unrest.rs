//! Finds the servers, links and settings that keep a cluster from settling on a leader.

use flotilla_raft::{NodeId, NodeSet, RuleChange, Span, Time};
use flotilla_simulator::sim::{ClockRate, Happening, Probability, Server, SpanRange, World};

use crate::facts::{current_leader, running_leader, time_for_vote};
use crate::observed::dry_run::in_reach;
use crate::observed::majority::{could_win, log_end};
use crate::observed::{ObservedRun, Witness, lately};
use crate::wording::{ElectionLoopCause, InWords, LoopCondition, Several};

/// One server keeps deposing leaders, or elections keep failing, from this number on.
const REPEATED: u32 = 3;
/// A link is lossy enough to spoil elections if it loses one in so many messages.
const GRAVE_LOSS: u64 = 5;

/// Something that keeps a cluster from settling.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unrest {
    /// The elections of `server` have ended the terms of several leaders in a row, and it has won none of them.
    Deposes {
        server: NodeId,
        leaders: u32,
        since: Time,
        has_pre_vote: bool,
    },
    /// No message of the leader reaches `server`.
    Unheard {
        leader: NodeId,
        server: NodeId,
        /// `false` if the link is whole, and loses every message.
        is_cut: bool,
    },
    /// A round trip between `server` and each of the `others` can take longer than an election timeout.
    SlowLinks {
        server: NodeId,
        others: NodeSet,
        round_trip: Span,
        timeout: Span,
    },
    /// A write of each of these servers can take too long for an election.
    SlowDisks {
        servers: NodeSet,
        write: Span,
        timeout: Span,
    },
    /// These servers can time out between two heartbeats.
    RareHeartbeats {
        servers: NodeSet,
        heartbeat: Span,
        timeout: Span,
    },
}

/// The cause for which election follows election; `None` if it looks like bad luck. While a majority `has_leader`, slow or
/// split votes are not the trouble.
pub(crate) fn election_loop(run: ObservedRun<'_>, has_leader: bool) -> Option<ElectionLoopCause> {
    let ObservedRun { world, witness, .. } = run;
    let deposals = witness.deposals().filter(|deposals| deposals.leaders > 1);
    let deposer = deposals.and_then(|deposals| {
        let server = world.server(deposals.by)?;
        (server.is_running() && world.now().since(deposals.last) <= lately(server))
            .then_some(server.id())
    });
    let hears_nobody = |id| {
        voters(world)
            .iter()
            .all(|other| other == id || !world.delivers(other, id))
    };

    if let Some(server) = deposer.filter(|&id| hears_nobody(id)) {
        return Some(ElectionLoopCause::HearsNobody(server));
    }
    if !has_leader && let Some((server, candidate)) = starved(run) {
        return Some(ElectionLoopCause::Starved(server, candidate));
    }

    let conditions = conditions(run, has_leader);
    match (&conditions[..], deposer) {
        ([] | [LoopCondition::AlikeTimeouts], Some(server)) => {
            Some(ElectionLoopCause::Deposer(server))
        }
        ([], None) => None,
        _ => Some(ElectionLoopCause::Conditions(InWords(conditions))),
    }
}

/// Every condition that holds. Nothing shows which of several is the decisive one.
fn conditions(run: ObservedRun<'_>, has_leader: bool) -> Vec<LoopCondition> {
    let ObservedRun { world, witness, .. } = run;
    let mut conditions = Vec::new();

    let is_late = !has_leader && is_out_of_time(world, witness);
    if is_late {
        conditions.push(match slow_parts(world).first() {
            Some(&Unrest::SlowLinks { server, others, .. }) => {
                LoopCondition::FarApart(server, Several(others))
            }
            _ => LoopCondition::LateVotes,
        });
    }
    if rare_heartbeats(world, voters(world)).is_some() {
        conditions.push(LoopCondition::RareHeartbeats);
    }
    if !conditions.is_empty() && !fast_clocks(world).is_empty() {
        conditions.insert(0, LoopCondition::FastClocks);
    }

    // Beside slow votes, any timeouts look alike.
    if !has_leader && !is_late && has_alike_timeouts(world) {
        conditions.push(LoopCondition::AlikeTimeouts);
    }
    if has_grave_losses(world) {
        conditions.push(LoopCondition::Losses);
    }
    conditions
}

/// A server that could win, and the outdated candidate whose requests keep resetting its timer by a changed rule.
fn starved(run: ObservedRun<'_>) -> Option<(NodeId, NodeId)> {
    let world = run.world;
    let Some(&Happening::ElectionTimeout(id)) = world.happenings().first() else {
        return None;
    };
    let can_win = |server: &Server| could_win(world, server, in_reach(world, server.id()));
    let candidate = world.server(id).filter(|candidate| !can_win(candidate))?;
    if !run
        .witness
        .wrong_rules()
        .contains(RuleChange::RefusalResetsTimer)
    {
        return None;
    }

    let mut others = servers(world, in_reach(world, id));
    let starved = others.find(|server| can_win(server) && log_end(server) > log_end(candidate))?;
    Some((starved.id(), id))
}

/// The running voters whose clocks shorten their timeouts.
pub(crate) fn fast_clocks(world: &World) -> NodeSet {
    let fast = servers(world, voters(world)).filter(|server| server.clock_rate() > ClockRate::TRUE);
    fast.map(Server::id).collect()
}

/// The servers and settings behind a condition, with their numbers.
pub(crate) fn details_of(condition: &LoopCondition, world: &World) -> Vec<Unrest> {
    match condition {
        LoopCondition::FarApart(..) | LoopCondition::LateVotes => slow_parts(world),
        LoopCondition::RareHeartbeats => Vec::from_iter(rare_heartbeats(world, voters(world))),
        LoopCondition::FastClocks | LoopCondition::Losses | LoopCondition::AlikeTimeouts => {
            Vec::new()
        }
    }
}

/// `true` if lossy links stand between each running voter and a majority.
fn has_grave_losses(world: &World) -> bool {
    let is_lossy =
        |from, to| world.link(from, to).loss.numerator() >= Probability::ONE / GRAVE_LOSS;
    let mut running = servers(world, voters(world));
    running.all(|server| {
        let id = server.id();
        let others = in_reach(world, id).iter();
        let reliable =
            others.filter(|&other| other == id || !is_lossy(id, other) && !is_lossy(other, id));
        !world.configuration_of(server).is_quorum(reliable.collect())
    })
}

/// `true` if the timeouts of the running voters differ by less than the time of a message.
fn has_alike_timeouts(world: &World) -> bool {
    let running = servers(world, voters(world));
    let shortest = running.clone().map(shortest_timeout).min();
    let longest = running
        .map(|server| {
            server
                .clock_rate()
                .true_span(server.raft().election_timeout.high())
        })
        .max();
    longest <= shortest.map(|shortest| shortest + world.slowest_latency().high())
}

/// `true` if elections have lately taken longer than a timeout. The network and the disks may have become faster since.
pub(super) fn is_out_of_time(world: &World, witness: &Witness) -> bool {
    let late = witness.late_elections();
    let were_late = late.is_some_and(|late| late.by_disks + late.by_network > late.in_time);
    were_late && can_all_be_late(world)
        || is_restless(world, witness) && are_all_usually_late(world)
}

/// Explains why a running server that does not lead follows no leader for long.
pub(super) fn of_server(world: &World, witness: &Witness, server: &Server) -> Vec<Unrest> {
    let mut causes = Vec::from_iter(deposing(world, witness, server));
    if !causes.is_empty() {
        causes.extend(slow_links(world, server, voters(world)));
        causes.extend(rare_heartbeats(world, server.id().into()));
    }
    causes.extend(unheard(world, server));
    causes
}

/// The causes of the server that keeps deposing leaders, if there is one.
pub(super) fn of_deposer(world: &World, witness: &Witness) -> Vec<Unrest> {
    let mut servers = world.servers().iter();
    let deposer = servers.find(|server| deposing(world, witness, server).is_some());
    deposer.map_or_else(Vec::new, |server| of_server(world, witness, server))
}

/// The links and disks that are too slow for an election, unless all links are. Then no part is to blame.
pub(super) fn slow_parts(world: &World) -> Vec<Unrest> {
    let all = world.configuration().electorate();
    if servers(world, all).all(|server| slow_peers(world, server, all).len() + 1 == all.len()) {
        return Vec::new();
    }

    let mut causes = exceptionally_slow_links(world, voters(world));
    causes.extend(exceptionally_slow_disks(world, voters(world)));
    causes
}

fn exceptionally_slow_links(world: &World, all: NodeSet) -> Vec<Unrest> {
    // The server with the most slow links stands for them.
    let mut causes = Vec::new();
    let mut rest = all;
    while let Some(server) = with_most_slow_links(world, rest)
        && let Some(links) = slow_links(world, server, rest)
    {
        causes.push(links);
        rest.remove(server.id());
    }
    causes
}

fn with_most_slow_links(world: &World, among: NodeSet) -> Option<&Server> {
    servers(world, among).max_by_key(|server| {
        let slow = slow_peers(world, server, among);
        (slow.len(), std::cmp::Reverse(server.id()))
    })
}

fn exceptionally_slow_disks(world: &World, all: NodeSet) -> Option<Unrest> {
    let timeout = servers(world, all).map(shortest_timeout).min()?;
    let longest_write = |server: &Server| world.disk_of(server).sync.high();

    // An election waits for two writes: the candidate's, and then the voter's.
    let slow: NodeSet = servers(world, all)
        .filter(|server| longest_write(server) * 2 > timeout)
        .map(Server::id)
        .collect();
    if slow == all {
        return None;
    }

    Some(Unrest::SlowDisks {
        servers: slow,
        write: servers(world, slow).map(longest_write).max()?,
        timeout,
    })
}

/// `true` if several elections have begun lately, each after a timeout.
pub(super) fn is_restless(world: &World, witness: &Witness) -> bool {
    let window = servers(world, voters(world)).map(lately).max();
    let recent_starts = witness
        .election_starts()
        .filter(|&at| Some(world.now().since(at)) <= window);
    recent_starts.count() > REPEATED as usize
}

/// `true` if some running voter collects a majority within its timeout, when each delay is `delay` of its range and the
/// timeout is `timeout` of its range.
fn is_some_voter_in_time(
    world: &World,
    delay: fn(SpanRange) -> Span,
    timeout: fn(SpanRange) -> Span,
) -> bool {
    let mut running = servers(world, voters(world));
    running.any(|candidate| {
        let limit = timeout(candidate.raft().election_timeout);
        let limit = candidate.clock_rate().true_span(limit);

        let votes = servers(world, in_reach(world, candidate.id()))
            .filter(|voter| !voter.disk_hangs())
            .filter(|voter| {
                voter.id() == candidate.id()
                    || time_for_vote(world, candidate, voter, delay) < limit
            });
        let configuration = world.configuration_of(candidate);
        configuration.is_quorum(votes.map(Server::id).collect())
    })
}

/// `true` if every candidate can time out before the votes of a majority arrive.
fn can_all_be_late(world: &World) -> bool {
    do_delays_matter(world) && !is_some_voter_in_time(world, SpanRange::high, SpanRange::low)
}

/// `true` if every candidate does so with average delays and timeouts.
fn are_all_usually_late(world: &World) -> bool {
    do_delays_matter(world) && !is_some_voter_in_time(world, middle, middle)
}

/// `false` if cuts and hanging disks together leave every candidate without a majority, however long it waits.
fn do_delays_matter(world: &World) -> bool {
    is_some_voter_in_time(world, |_| Span::ZERO, SpanRange::high)
}

fn middle(range: SpanRange) -> Span {
    Span(range.low().0.midpoint(range.high().0))
}

/// Those of the servers whose election timeout can be shorter than the time between two heartbeats.
pub(super) fn rare_heartbeats(world: &World, among: NodeSet) -> Option<Unrest> {
    let heartbeat = servers(world, voters(world))
        .map(|leader| leader.clock_rate().true_span(leader.raft().heartbeat))
        .min()?;
    let hasty = servers(world, among)
        .filter(|server| server.is_running() && shortest_timeout(server) <= heartbeat);
    Some(Unrest::RareHeartbeats {
        servers: hasty.clone().map(Server::id).collect(),
        heartbeat,
        timeout: hasty.map(shortest_timeout).min()?,
    })
}

fn deposing(world: &World, witness: &Witness, server: &Server) -> Option<Unrest> {
    let deposals = witness.deposals().filter(|all| all.by == server.id())?;
    let term = server.hard_state().current_term;
    let leader = running_leader(world, term).filter(|leader| leader.current_term() == term);
    let has_settled = leader
        .is_some_and(|leader| server.node().and_then(|node| node.leader()) == Some(leader.id()));
    let goes_on = server.is_running() && world.now().since(deposals.last) <= lately(server);
    (deposals.leaders >= REPEATED && goes_on && !has_settled).then(|| Unrest::Deposes {
        server: server.id(),
        leaders: deposals.leaders,
        since: deposals.since,
        has_pre_vote: server.raft().pre_vote,
    })
}

fn unheard(world: &World, server: &Server) -> Option<Unrest> {
    // A recorded run does not show its network.
    if world.is_trace() {
        return None;
    }

    let leader = current_leader(world).filter(|leader| leader.is_running())?;
    let from = leader.id();
    let to = server.id();
    let is_cut = !world.carries(from, to);
    let loses_all = world.link(from, to).loss.numerator() == Probability::ONE;
    let is_member = world.configuration_of(leader).members().contains(to);
    (is_member && (is_cut || loses_all)).then_some(Unrest::Unheard {
        leader: from,
        server: to,
        is_cut,
    })
}

fn slow_links(world: &World, server: &Server, among: NodeSet) -> Option<Unrest> {
    let others = slow_peers(world, server, among);
    let round_trips = others.iter().map(|id| round_trip(world, server.id(), id));
    Some(Unrest::SlowLinks {
        server: server.id(),
        others,
        round_trip: round_trips.max()?,
        timeout: shortest_timeout(server),
    })
}

fn slow_peers(world: &World, server: &Server, among: NodeSet) -> NodeSet {
    let others = among.difference(server.id().into()).iter();
    others
        .filter(|&id| round_trip(world, server.id(), id) >= shortest_timeout(server))
        .collect()
}

/// The longest time for a request and its reply.
fn round_trip(world: &World, one: NodeId, other: NodeId) -> Span {
    world.link(one, other).latency.high() + world.link(other, one).latency.high()
}

fn shortest_timeout(server: &Server) -> Span {
    let timeout = server.raft().election_timeout.low();
    server.clock_rate().true_span(timeout)
}

/// The voters that run. The timers, disks and links of the others explain no election.
pub(super) fn voters(world: &World) -> NodeSet {
    let all = servers(world, world.configuration().electorate());
    all.filter(|server| server.is_running())
        .map(Server::id)
        .collect()
}

fn servers(world: &World, ids: NodeSet) -> impl Iterator<Item = &Server> + Clone {
    world
        .servers()
        .iter()
        .filter(move |server| ids.contains(server.id()))
}
