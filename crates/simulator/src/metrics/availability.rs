//! Finds out if the cluster can commit anything.

use flotilla_raft::{NodeId, NodeSet, RuleChange, Term};

use crate::sim::{Server, World};

/// Tells if a running leader can reach a quorum of its configuration. The nodes of the quorum must run, have no higher
/// term and working disks, and exchange messages with the leader.
pub fn can_commit(world: &World) -> bool {
    let mut leaders = world.servers().iter().filter(|server| server.is_leader());
    leaders.any(|leader| has_quorum(world, leader))
}

fn has_quorum(world: &World, leader: &Server) -> bool {
    let Some(node) = leader.node() else {
        return false;
    };
    if leader.is_paused() {
        return false;
    }

    let is_silent = leader.disk_hangs() && leader.raft().write_before_send;
    let electorate = node.configuration().electorate();
    let mut reached = NodeSet::EMPTY;
    for id in electorate.iter() {
        if let Some(server) = world.server(id)
            && can_store(server, node.current_term())
            && (id == leader.id() || !is_silent && are_linked(world, leader.id(), id))
        {
            reached.insert(id);
        }
    }

    let needs_all = node.policy().contains(RuleChange::CommitNeedsAll);
    node.configuration().for_commits().is_quorum(reached) && (!needs_all || reached == electorate)
}

/// `true` if the server can store the entries of a leader of `term`.
fn can_store(server: &Server, term: Term) -> bool {
    let runs = server.is_running() && !server.disk_hangs();
    runs && server.hard_state().current_term <= term
}

fn are_linked(world: &World, one: NodeId, other: NodeId) -> bool {
    world.delivers(one, other) && world.delivers(other, one)
}
