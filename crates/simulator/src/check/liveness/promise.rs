//! Decides whether Raft promises that a cluster works, and which servers must then do so.
//!
//! A *side* is a set of running servers that has no link to or from any other running server. Raft promises that a
//! side works if it can elect a leader, its members all reach each other, and its messages arrive in time.

use flotilla_raft::{NodeId, NodeSet, Span};

use crate::check::LivenessExemption;
use crate::sim::{ClockRate, NetworkConfig, Probability, Server, SpanRange, World};

/// Returns the side that must work.
///
/// # Errors
/// The reason why Raft promises nothing.
pub(super) fn working_side(world: &World) -> Result<NodeSet, LivenessExemption> {
    if world.has_manual_timeouts() {
        return Err(LivenessExemption::ManualTimeouts);
    }
    if world.in_chaos() {
        return Err(LivenessExemption::Chaos);
    }
    if let Some((from, to)) = world.intermittent_link() {
        return Err(LivenessExemption::Intermittent(from, to));
    }
    if world.under_load() {
        return Err(LivenessExemption::Load);
    }
    // If no side can elect a leader, a fault must be the reason. Otherwise the cluster has to work as a whole.
    let (side, needed) = electing_side(world).unwrap_or_else(|| (all(world), all_needed(world)));
    must_be_connected(world, needed)?;
    if let Some(server) = servers(world, needed).find(|server| server.disk_hangs()) {
        return Err(LivenessExemption::DiskHangs(server.id()));
    }
    if conditions(world, needed).any(|link| link.loss != Probability::NEVER) {
        return Err(LivenessExemption::Lossy);
    }
    must_be_timely(world, needed)?;
    Ok(side)
}

/// `true` if all members run and reach each other.
pub(super) fn is_whole(world: &World) -> bool {
    must_be_connected(world, all_needed(world)).is_ok()
}

pub(super) fn servers(world: &World, ids: NodeSet) -> impl Iterator<Item = &Server> {
    ids.iter().filter_map(|id| world.server(id))
}

fn all(world: &World) -> NodeSet {
    world.servers().iter().map(Server::id).collect()
}

/// The side that can elect a leader, and those of its servers on which a leader may depend.
fn electing_side(world: &World) -> Option<(NodeSet, NodeSet)> {
    let mut rest: NodeSet = world
        .servers()
        .iter()
        .filter(|server| server.is_running())
        .map(Server::id)
        .collect();

    while let Some(first) = rest.iter().next() {
        let side = closure(first.into(), |id| {
            rest.iter()
                .filter(|&other| world.carries(id, other) || world.carries(other, id))
                .collect()
        });
        if servers(world, side).any(|server| is_electable(world, server, side)) {
            let leaders = servers(world, side)
                .filter(|server| server.is_leader() || is_electable(world, server, side))
                .map(Server::id)
                .collect();
            let needed = closure(leaders, |id| members_of(world, id).intersection(side));
            return Some((side, needed));
        }
        rest = rest.difference(side);
    }
    None
}

/// `true` if the servers of `side` whose logs are no more up to date are a majority of the candidate's own
/// configuration (§5.4.1, §6). Without membership changes, every majority has such a candidate.
fn is_electable(world: &World, candidate: &Server, side: NodeSet) -> bool {
    let last_entry = |server: &Server| (server.log().last_term(), server.log().last_index());
    let voters = servers(world, side).filter(|voter| last_entry(voter) <= last_entry(candidate));
    let votes = voters.map(Server::id).collect();
    candidate.node().is_some_and(|node| {
        node.may_campaign() && node.configuration().by_majority().is_quorum(votes)
    })
}

/// The members of the current configuration, and of every configuration that one of them still uses. An uncommitted
/// change may be reverted, and a server that does not know of it needs the old members' votes.
fn all_needed(world: &World) -> NodeSet {
    closure(world.configuration().members(), |id| members_of(world, id))
}

/// The members of the configuration that a server uses.
fn members_of(world: &World, id: NodeId) -> NodeSet {
    match world.server(id) {
        Some(server) => world.configuration_of(server).members(),
        None => NodeSet::EMPTY,
    }
}

/// Adds the neighbours of each server to the set, until it no longer grows.
fn closure(mut set: NodeSet, neighbours: impl Fn(NodeId) -> NodeSet) -> NodeSet {
    loop {
        let more = set.iter().map(&neighbours).fold(set, NodeSet::union);
        if more == set {
            return set;
        }
        set = more;
    }
}

/// Checks that the servers run, and that every link between them carries.
fn must_be_connected(world: &World, needed: NodeSet) -> Result<(), LivenessExemption> {
    for id in needed.iter() {
        match world.server(id) {
            Some(server) if server.is_paused() => return Err(LivenessExemption::Paused(id)),
            Some(server) if server.is_up() => {}
            _ => return Err(LivenessExemption::Down(id)),
        }
    }
    match links(needed).find(|&(from, to)| !world.carries(from, to)) {
        Some((from, to)) => Err(LivenessExemption::Cut(from, to)),
        None => Ok(()),
    }
}

fn links(nodes: NodeSet) -> impl Iterator<Item = (NodeId, NodeId)> {
    let from = nodes.iter();
    let all = from.flat_map(move |from| nodes.iter().map(move |to| (from, to)));
    all.filter(|(from, to)| from != to)
}

/// The conditions of the network, and of every link between needed servers.
fn conditions(world: &World, needed: NodeSet) -> impl Iterator<Item = NetworkConfig> {
    let links = links(needed).map(|(from, to)| world.link(from, to));
    std::iter::once(world.network()).chain(links)
}

/// Checks "broadcastTime ≪ electionTimeout" (§5.6), without which Raft promises nothing: an election and a heartbeat
/// take less than an election timeout, the timeouts differ enough for one candidate to be first, and clients wait
/// longer than an election and a write take.
fn must_be_timely(world: &World, needed: NodeSet) -> Result<(), LivenessExemption> {
    // The longest time for one message and one write to a disk.
    let latencies = conditions(world, needed).map(|link| link.latency.high());
    let writes = servers(world, needed).map(|server| world.disk_of(server).sync.high());
    let one_way = latencies.max().unwrap_or_default() + writes.max().unwrap_or_default();
    let round_trip = one_way * 2;

    // The servers' timers in true time, each on the clock that is worst for it.
    let (slowest, fastest) = clock_rates(world);
    let timeouts = || servers(world, needed).map(|server| server.raft().election_timeout);
    let low = timeouts().map(SpanRange::low).min().unwrap_or_default();
    let shortest = fastest.true_span(low);
    let spread = fastest.true_span(timeouts().map(width).min().unwrap_or_default());
    let heartbeats = servers(world, needed).map(|server| server.raft().heartbeat);
    let heartbeat = slowest.true_span(heartbeats.max().unwrap_or_default());

    // The times that matter to a client.
    let proxy = world.proxy();
    let regions = world.config().regions.all().iter();
    let ways = regions
        .flat_map(|region| &region.latencies)
        .map(|latency| latency.high());
    let answer = (ways.fold(proxy.latency.high(), Span::max) + one_way) * 2;
    let elected = slowest.true_span(low);
    let session = fastest.true_span(world.config().clients.session_timeout);

    if round_trip >= shortest {
        Err(LivenessExemption::SlowElections(round_trip, shortest))
    } else if heartbeat + one_way >= shortest {
        Err(LivenessExemption::SlowHeartbeats(
            heartbeat, one_way, shortest,
        ))
    } else if round_trip > spread {
        Err(LivenessExemption::EqualTimeouts(spread, round_trip))
    } else if proxy.timeout < elected {
        Err(LivenessExemption::ImpatientProxy(proxy.timeout, elected))
    } else if proxy.timeout < answer {
        Err(LivenessExemption::FarClients(proxy.timeout, answer))
    } else if session < answer {
        Err(LivenessExemption::ShortSessions(session, answer))
    } else {
        Ok(())
    }
}

fn width(range: SpanRange) -> Span {
    Span(range.high().as_micros() - range.low().as_micros())
}

/// The longest election timeout, measured by the slowest clock.
pub(super) fn longest_timeout(world: &World) -> Span {
    let (slowest, _) = clock_rates(world);
    let timeouts = world.servers().iter().map(|s| s.raft().election_timeout);
    let longest = timeouts.map(SpanRange::high).max();
    slowest.true_span(longest.unwrap_or_default())
}

/// The time by which a running timer outlasts every timeout that a server can draw. The step `timer` can choose such
/// a length, and Raft is not at fault while the cluster waits for it.
pub(super) fn overtime(world: &World) -> Span {
    let usual_end = world.now() + longest_timeout(world);
    let timers = world.servers().iter().filter_map(Server::election_timer);
    let ends = timers.map(|timer| timer.fires.max(usual_end));
    ends.max().unwrap_or(usual_end).since(usual_end)
}

/// The rates of the slowest clock and of the fastest.
fn clock_rates(world: &World) -> (ClockRate, ClockRate) {
    let rates = world.servers().iter().map(Server::clock_rate);
    let slowest = rates.clone().min().unwrap_or_default();
    let fastest = rates.max().unwrap_or_default();
    (slowest, fastest)
}
