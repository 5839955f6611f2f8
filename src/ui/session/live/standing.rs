//! Makes the views of servers, links and operations.

use std::rc::Rc;

use crate::kv::Response;
use crate::raft::{Configuration, NodeId, NodeSet, Role};
use crate::scenario::Run;
use crate::sim::{NetworkChange, OperationRecord, Outcome, Server, World};

use crate::ui::session::view::{DiskView, NodeView, OperationView, OutcomeView, RoleView};
use crate::why::waiting;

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
        role: role(server, members),
        term: hard_state.current_term,
        clock: server.clock_rate(),
        disk: DiskView {
            hangs: server.disk_hangs(),
            sync: world.disk_of(server).sync,
            usual: world.config().disk.sync,
        },
    }
}

fn role(server: &Server, members: &Configuration) -> RoleView {
    let id = server.id();
    match server.node() {
        None => RoleView::Down,
        Some(_) if server.is_paused() => RoleView::Paused,
        Some(node) => match node.role() {
            Role::Follower if members.is_voter(id) => RoleView::Follower,
            // In a partition, the server may use a configuration that the newest leader does not
            // know.
            Role::Follower if members.learners().contains(id) => {
                match node.configuration().is_voter(id) {
                    true => RoleView::Follower,
                    false => RoleView::Learner,
                }
            }
            Role::Follower => RoleView::Outside,
            Role::PreCandidate { .. } => RoleView::PreCandidate {
                votes: node.votes().unwrap_or_default(),
                needed: node.configuration().majority(),
            },
            Role::Candidate { .. } => RoleView::Candidate {
                votes: node.votes().unwrap_or_default(),
                needed: node.configuration().majority(),
            },
            Role::Leader(_) => RoleView::Leader,
        },
    }
}

/// Returns every link, once for each direction.
pub(super) fn links(world: &World) -> impl Iterator<Item = (NodeId, NodeId)> {
    let all: NodeSet = world.servers().iter().map(Server::id).collect();
    all.iter()
        .flat_map(move |from| all.iter().map(move |to| (from, to)))
        .filter(|(from, to)| from != to)
}

pub(crate) fn cuts(world: &World) -> impl Iterator<Item = (NodeId, NodeId)> {
    links(world).filter(|&(from, to)| !world.carries(from, to))
}

pub(crate) fn own_conditions(
    world: &World,
) -> impl Iterator<Item = (NodeId, NodeId, NetworkChange)> {
    links(world).filter_map(|(from, to)| Some((from, to, world.own_conditions(from, to)?)))
}

/// Returns the operations, newest first. Finished ones are copied from `shown`, the previous view
/// of the same run, because only `is_stale` can still change.
pub(crate) fn operations<'a>(
    run: &'a Run,
    shown: &'a [OperationView],
) -> impl Iterator<Item = OperationView> + 'a {
    let newest = run.world().operations().iter().rev();
    newest.map(move |record| {
        let place = shown
            .first()
            .and_then(|first| first.number.checked_sub(record.number));
        let before = place.and_then(|place| shown.get(place as usize));
        match before.filter(|before| !matches!(before.outcome, OutcomeView::Waiting(_))) {
            Some(before) => OperationView {
                is_stale: is_stale(record, run),
                ..before.clone()
            },
            None => operation(record, run),
        }
    })
}

fn is_stale(record: &OperationRecord, run: &Run) -> bool {
    run.monitor().stale_reads().contains(&record.number)
}

fn operation(record: &OperationRecord, run: &Run) -> OperationView {
    let world = run.world();
    let client = world.client(record.client);
    OperationView {
        number: record.number,
        client: client.map_or("?", |client| client.name()).into(),
        what: record.operation.to_string().into(),
        outcome: outcome(record, run),
        answered_by: record.answered_by,
        asked: record.asked,
        latency: record.latency(),
        tries: record.tries,
        is_stale: is_stale(record, run),
    }
}

fn outcome(record: &OperationRecord, run: &Run) -> OutcomeView {
    match &record.outcome {
        Outcome::Pending => {
            let why = waiting(run.world(), run.witness(), record.number);
            OutcomeView::Waiting(why.map(Rc::new))
        }
        Outcome::Ok(Response::Value(value)) => {
            OutcomeView::Ok(Some(value.as_deref().map(Rc::from)))
        }
        Outcome::Ok(_) => OutcomeView::Ok(None),
        Outcome::Failed(why) => OutcomeView::Failed(why.clone()),
        Outcome::Unknown => OutcomeView::Unknown,
    }
}
