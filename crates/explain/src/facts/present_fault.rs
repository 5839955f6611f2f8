//! Decides why a server does not count for another one now. `blame` finds the same faults in a past period.

use flotilla_raft::{LogIndex, NodeId, NodeSet, Span};
use flotilla_simulator::check::{Count, keepers};
use flotilla_simulator::sim::{Probability, Server, SpanRange, World};

use crate::observed::dry_run::{in_reach, reaches};
use crate::observed::majority::configuration_at;
use crate::observed::{is_slow, is_slow_link};
use crate::wording::LinkDirection;

/// A fault that keeps the reply of one server from another one now.
///
/// The gravest comes first. The first four stop every reply, and the others only delay it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum PresentFault {
    Down,
    Paused,
    CutOff(LinkDirection),
    DiskHangs,
    SlowDisk(SpanRange),
    SlowLink(SpanRange, LinkDirection),
    LossyLink(Probability, LinkDirection),
}

impl PresentFault {
    /// The gravest fault that keeps the vote or the copy of `id` from `asker`. Only its disk impedes the asker itself.
    pub(crate) fn of(id: NodeId, asker: NodeId, world: &World) -> Option<Self> {
        Self::barrier(id, asker, world).or_else(|| Self::delay(id, asker, world))
    }

    fn barrier(id: NodeId, asker: NodeId, world: &World) -> Option<Self> {
        match world.server(id) {
            Some(server) if reaches(world, asker, id) => {
                server.disk_hangs().then_some(Self::DiskHangs)
            }
            Some(server) if server.is_paused() => Some(Self::Paused),
            Some(server) if server.is_up() => {
                let is_cut = [!world.carries(asker, id), !world.carries(id, asker)];
                Some(Self::CutOff(direction(is_cut)))
            }
            Some(_) | None => Some(Self::Down),
        }
    }

    fn delay(id: NodeId, asker: NodeId, world: &World) -> Option<Self> {
        let sync = world.disk_of(world.server(id)?).sync;
        if is_slow(sync, world) {
            return Some(Self::SlowDisk(sync));
        }
        if id == asker {
            return None;
        }

        let links = [world.link(asker, id), world.link(id, asker)];
        let latency = links
            .iter()
            .map(|link| link.latency)
            .max_by_key(|latency| latency.high())?;
        if is_slow_link(latency, world) {
            return Some(Self::SlowLink(
                latency,
                direction(links.map(|link| link.latency == latency)),
            ));
        }

        let loss = links
            .iter()
            .map(|link| link.loss)
            .max_by_key(|loss| loss.numerator())?;
        let lossy = direction(links.map(|link| link.loss == loss));
        (loss != Probability::NEVER).then_some(Self::LossyLink(loss, lossy))
    }
}

/// The argument tells whether a fault strikes the way there, and the way back.
pub(super) const fn direction(is_struck: [bool; 2]) -> LinkDirection {
    match is_struck {
        [true, true] => LinkDirection::Both,
        [true, false] => LinkDirection::Outgoing,
        [false, _] => LinkDirection::Incoming,
    }
}

/// `true` if a server is no member for this leader, by its committed configuration and by its newest one.
pub(crate) fn is_removed(id: NodeId, leader: &Server, world: &World) -> bool {
    let committed = configuration_at(world, leader, leader.commit_index());
    !committed.members().contains(id) && !world.configuration_of(leader).members().contains(id)
}

/// `true` if a leader has not sent an entry, because it waits for its own slow or hanging disk.
pub(crate) fn holds_back(leader: &Server, index: LogIndex, world: &World) -> bool {
    leader.raft().write_before_send
        && leader.durable_index() < index
        && PresentFault::of(leader.id(), leader.id(), world).is_some()
}

/// The servers that can answer `server` and store what it sends, however slowly.
pub(crate) fn team(server: &Server, world: &World) -> NodeSet {
    let all = world.servers().iter().map(Server::id);
    all.filter(|&id| PresentFault::barrier(id, server.id(), world).is_none())
        .collect()
}

/// The servers that do so without any delay.
pub(crate) fn without_faults(asker: NodeId, world: &World) -> NodeSet {
    let all = world.servers().iter().map(Server::id);
    all.filter(|&id| PresentFault::of(id, asker, world).is_none())
        .collect()
}

/// The servers whose votes can reach a candidate before it times out again, if it is lucky.
pub(super) fn timely_voters(candidate: &Server, world: &World) -> NodeSet {
    voters_within(longest_timeout(candidate), SpanRange::low, candidate, world)
}

/// The shortest wait for a vote that a candidate lacks, and its longest timeout, if that wait is longer.
pub(crate) fn hopeless_wait(candidate: &Server, world: &World) -> Option<(Span, Span)> {
    let late = team(candidate, world)
        .intersection(world.configuration_of(candidate).electorate())
        .difference(timely_voters(candidate, world));
    let voters = late.iter().filter_map(|id| world.server(id));
    let wait = voters
        .map(|voter| time_for_vote(world, candidate, voter, SpanRange::low))
        .min()?;
    let timeout = candidate.raft().election_timeout.high();
    (wait > timeout && !candidate.disk_hangs()).then_some((wait, timeout))
}

/// `true` if each of these servers has the leader's log up to `index`, whether or not the leader knows that.
pub(crate) fn lack_nothing(
    servers: NodeSet,
    leader: &Server,
    index: LogIndex,
    world: &World,
) -> bool {
    // A snapshot covers an index whatever its term was.
    let term = leader.log().term_at(index).unwrap_or_default();
    let keepers = keepers(world, index, term, leader.log().get(index));
    servers.difference(keepers).is_empty()
}

/// The servers whose votes do so even with the longest delays and the shortest timeout.
pub(crate) fn punctual_voters(candidate: &Server, world: &World) -> NodeSet {
    let timeout = candidate
        .clock_rate()
        .true_span(candidate.raft().election_timeout.low());
    voters_within(timeout, SpanRange::high, candidate, world)
}

fn voters_within(
    timeout: Span,
    delay: fn(SpanRange) -> Span,
    candidate: &Server,
    world: &World,
) -> NodeSet {
    // Its requests leave only when its own vote is on disk.
    if candidate.disk_hangs() {
        return NodeSet::EMPTY;
    }

    let team = team(candidate, world)
        .iter()
        .filter_map(|id| world.server(id));
    let timely = team.filter(|voter| {
        voter.id() == candidate.id()
            || world.has_manual_timeouts()
            || time_for_vote(world, candidate, voter, delay) <= timeout
    });
    timely.map(Server::id).collect()
}

pub(super) fn longest_timeout(server: &Server) -> Span {
    server
        .clock_rate()
        .true_span(server.raft().election_timeout.high())
}

/// The time from the start of an election until the candidate has this vote.
pub(crate) fn time_for_vote(
    world: &World,
    candidate: &Server,
    voter: &Server,
    delay: fn(SpanRange) -> Span,
) -> Span {
    let candidate_write = delay(world.disk_of(candidate).sync);
    let request = delay(world.link(candidate.id(), voter.id()).latency);
    let voter_write = delay(world.disk_of(voter).sync);
    let reply = delay(world.link(voter.id(), candidate.id()).latency);
    candidate_write + request + voter_write + reply
}

/// The running voters that can exchange messages with a server.
pub(crate) fn reach(server: &Server, world: &World) -> Count {
    Count::new(in_reach(world, server.id()), world.configuration_of(server))
}

pub(crate) fn running_servers(world: &World) -> impl Iterator<Item = &Server> {
    world.servers().iter().filter(|server| server.is_running())
}

/// The servers whose disks have the entry that `owner` has at `index`.
pub fn holders(owner: &Server, index: LogIndex, world: &World) -> NodeSet {
    let Some(term) = owner.log().term_at(index) else {
        return NodeSet::EMPTY;
    };
    keepers(world, index, term, owner.log().get(index))
}

/// The servers that have another entry with the index and term of that of `owner`.
pub(crate) fn with_lookalikes(owner: &Server, index: LogIndex, world: &World) -> NodeSet {
    let Some(entry) = owner.log().get(index) else {
        return NodeSet::EMPTY;
    };
    let servers = world.servers().iter();
    let others = servers.filter(|server| server.has_lookalike(index, entry));
    others.map(Server::id).collect()
}

/// The voters that a leader already counts for an entry, whatever has happened to them since.
pub(crate) fn confirmers(leader: &Server, index: LogIndex, world: &World) -> NodeSet {
    let voters = world.configuration_of(leader).electorate().iter();
    voters
        .filter(|&id| leader.node().and_then(|node| node.counted_index(id)) >= Some(index))
        .collect()
}

/// The voters whose absence keeps a count from its quorum. In a joint configuration, one half may have enough.
pub(crate) fn missed_voters(count: Count) -> NodeSet {
    let halves = [count.of().voters(), count.of().outgoing()].into_iter();
    let short =
        halves.filter(|&half| half.intersection(count.nodes()).len() < count.needs().among(half));
    short
        .fold(NodeSet::EMPTY, NodeSet::union)
        .difference(count.nodes())
}
