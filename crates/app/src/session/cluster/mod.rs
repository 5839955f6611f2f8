//! Makes the views of servers, links and operations.

pub(crate) mod flights;

use std::rc::Rc;

use flotilla_explain::state::waiting;
use flotilla_explain::{Explained, Run};
use flotilla_raft::{Configuration, NodeId, NodeSet, Span};
use flotilla_simulator::sim::{NetworkChange, Outcome, Server, World};

use crate::session::view::{DiskView, NodeView, OperationView, RequestFlaw, RoleView};

/// Only this many of the newest operations are shown: older ones are over.
const OPERATIONS_MAX: usize = 200;

/// Returns the servers in order of their numbers.
pub(crate) fn nodes(world: &World) -> impl Iterator<Item = NodeView> {
    let members = world.configuration();
    let servers = world.servers().iter();
    servers.map(move |server| node(server, &members, world))
}

fn node(server: &Server, members: &Configuration, world: &World) -> NodeView {
    let hard_state = server.hard_state();
    let id = server.id();
    NodeView {
        id,
        role: RoleView::of(server, members),
        is_voter: members.is_voter(id),
        term: hard_state.current_term,
        clock: server.clock_rate(),
        disk: DiskView {
            hangs: server.disk_hangs(),
            sync: world.disk_of(server).sync,
            usual: world.config().disk.sync,
        },
    }
}

/// `true` if a leader counts the server, or if the server has not heard of a removal that is not yet committed.
pub(crate) fn still_votes(server: &Server, world: &World) -> bool {
    let is_voter_for = |judge: &Server| world.configuration_of(judge).is_voter(server.id());
    let mut leaders = world.servers().iter().filter(|other| other.is_leader());
    leaders.any(|leader| {
        let change = leader.log().configuration_at(leader.log().last_index());
        let is_open = change.is_some_and(|(index, _)| index > leader.commit_index());
        is_voter_for(leader) || is_open && is_voter_for(server)
    })
}

/// Returns every link, once for each direction.
pub(crate) fn links(world: &World) -> impl Iterator<Item = (NodeId, NodeId)> {
    let all: NodeSet = world.servers().iter().map(Server::id).collect();
    all.iter()
        .flat_map(move |from| all.iter().map(move |to| (from, to)))
        .filter(|(from, to)| from != to)
}

pub(crate) fn cuts(world: &World) -> impl Iterator<Item = (NodeId, NodeId)> {
    links(world).filter(|&(from, to)| !world.carries(from, to))
}

pub(crate) fn intermittent(world: &World) -> impl Iterator<Item = (NodeId, NodeId, Span)> {
    links(world).filter_map(|(from, to)| Some((from, to, world.intermittence(from, to)?.period)))
}

pub(crate) fn own_conditions(
    world: &World,
) -> impl Iterator<Item = (NodeId, NodeId, NetworkChange)> {
    links(world).filter_map(|(from, to)| Some((from, to, world.own_conditions(from, to)?)))
}

/// Returns the latest operations, newest first.
pub(crate) fn operations(run: &Run) -> impl Iterator<Item = OperationView> {
    let world = run.world();
    let newest = world.operations().iter().rev().take(OPERATIONS_MAX);
    newest.filter_map(move |record| {
        let is_pending = record.outcome == Outcome::Pending;
        let why = is_pending.then(|| waiting(world, run.witness(), record.number));
        Some(OperationView {
            sender: world.sender(record.number)?,
            waiting: why.flatten().map(Rc::new),
            flaw: RequestFlaw::of(run, record.number),
            record: record.clone(),
        })
    })
}
