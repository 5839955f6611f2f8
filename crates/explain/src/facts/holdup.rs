//! Decides what holds a request up until somebody acts on the cluster.

use std::fmt::Display;

use flotilla_raft::{NodeId, RequestWait};
use flotilla_simulator::sim::{OperationRecord, ReadMode, RequestState, Server, World};
use flotilla_text::i18n::{Lang, Placeholder};

use super::{NoWinnerCause, can_go_on, current_leader, is_followed, is_stranded, running_servers};

/// It stays the same while the client tries one server after the other.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Holdup {
    /// This leader has the request, and too few servers can reply to it.
    LacksMajority(NodeId),
    /// This leader has the request, and no entry of its own term that it could commit.
    LacksOwnEntry(NodeId),
    /// This paused server has the request, and its client tries no other.
    Paused(NodeId),
    /// The request's client reaches no running leader.
    NoLeader,
}

impl Holdup {
    /// `None` unless the request is open, and further attempts cannot help it.
    pub fn of(request: u64, world: &World) -> Option<Self> {
        world.request_state(request)?;
        let record = world.operation(request)?;

        let leaders = running_servers(world).filter(|server| server.is_leader());
        let mut holdups = leaders.filter_map(|leader| Self::at_leader(leader, record, world));
        holdups
            .next()
            .or_else(|| Self::at_paused_server(record, world))
            .or_else(|| finds_no_leader(record, world).then_some(Self::NoLeader))
    }

    /// The server at which the request waits, wherever its client is trying now.
    pub const fn server(self) -> Option<NodeId> {
        match self {
            Self::LacksMajority(server) | Self::LacksOwnEntry(server) | Self::Paused(server) => {
                Some(server)
            }
            Self::NoLeader => None,
        }
    }

    fn at_leader(leader: &Server, request: &OperationRecord, world: &World) -> Option<Self> {
        let wait = leader.request_wait(|waiting| World::operation_of(waiting) == request.number)?;
        let needs_commit = match wait {
            RequestWait::Commit { .. } | RequestWait::OwnTerm { .. } => true,
            RequestWait::Round { .. } => false,
            RequestWait::Apply { .. } | RequestWait::Forwarded { .. } => return None,
        };

        if !is_followed(leader, world) || needs_commit && is_stranded(world, leader) {
            return (!may_find_better_leader(request, world))
                .then_some(Self::LacksMajority(leader.id()));
        }
        (needs_commit && leader.lacks_own_entry()).then_some(Self::LacksOwnEntry(leader.id()))
    }

    fn at_paused_server(request: &OperationRecord, world: &World) -> Option<Self> {
        let server = world.server(request.asked_of?)?;
        let is_there = matches!(world.request_state(request.number)?, RequestState::Sent(_))
            && !has_leg_under_way(request, world)
            && world.lost_leg_of(request.number).is_none();
        (server.is_paused() && is_there && !tries_again(request, world))
            .then_some(Self::Paused(server.id()))
    }
}

/// A question carries a holdup, but never says it.
impl Placeholder for Holdup {
    fn in_lang(&self, _: Lang) -> impl Display {
        ""
    }
}

/// `true` if its client leaves a silent server without anybody pressing *Retry*.
fn tries_again(request: &OperationRecord, world: &World) -> bool {
    request.operation.is_read() || world.has_auto_retry()
}

fn has_leg_under_way(request: &OperationRecord, world: &World) -> bool {
    let mut legs = world.legs();
    legs.any(|leg| leg.operation == request.number && leg.arrives > world.now())
}

/// `true` if another attempt can reach a leader that has a majority.
fn may_find_better_leader(request: &OperationRecord, world: &World) -> bool {
    let Some(leader) = current_leader(world).filter(|leader| !is_stranded(world, leader)) else {
        return false;
    };

    let is_in_reach = match world.trail(request.number) {
        Some(trail) => world.connects(trail.beside, leader.id()),
        None => world.named_server_of(request.number).is_none(),
    };
    is_in_reach && tries_again(request, world)
}

/// `true` if one of the lab's clients has searched in vain, or if the servers in its reach show that it will.
fn finds_no_leader(request: &OperationRecord, world: &World) -> bool {
    if world.searches_in_vain(request.number) {
        return true;
    }
    let Some(beside) = world.trail(request.number).map(|trail| trail.beside) else {
        return false;
    };
    let mut legs = world.legs();
    let has_result = legs.any(|leg| leg.operation == request.number && leg.has_result());
    if has_result || world.reaches_leader(beside) || world.is_unanswered(request.number) {
        return false;
    }

    let serves_read = |server: &Server| match world.config().raft.reads {
        ReadMode::Local => true,
        ReadMode::ReadIndex | ReadMode::Lease => world.reaches_leader(server.id()),
        ReadMode::Log => false,
    };
    let in_reach = || running_servers(world).filter(|server| world.connects(beside, server.id()));
    if request.operation.is_read() && in_reach().any(serves_read) {
        return false;
    }
    !in_reach().any(|server| can_go_on(server, world)) || NoWinnerCause::of(world).is_some()
}
