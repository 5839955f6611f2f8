//! Answers why a request waits. Its [`Holdup`] chooses the first reason and the rule, so no further attempt changes them.

use flotilla_raft::{NodeId, RequestWait};
use flotilla_simulator::sim::World;

use super::description::awaited_no_op;
use super::reasoner::Reasoner;
use super::{blame, clients, fates, lab_clients, logs};
use crate::facts::{Holdup, MessageRoute, current_leader};
use crate::wording::{CauseNote, Principle, Reason, TheClient};

/// The client's search follows as a detail.
pub(super) fn waiting(why: &mut Reasoner<'_>, request: u64, holdup: Holdup) -> Option<Principle> {
    let rule = explain(why, request, holdup);
    why.without_causes(|why| lab_clients::search(why, request));
    rule
}

pub(super) fn explain(why: &mut Reasoner<'_>, request: u64, holdup: Holdup) -> Option<Principle> {
    why.rest_on_request(request);
    fates::rest_on_retry(why, request);

    match holdup {
        Holdup::LacksMajority(leader) => lacks_majority(why, leader, request),
        Holdup::LacksOwnEntry(leader) if why.world.operation(request)?.operation.is_read() => {
            say_no_own_entry(why, leader)?;
            why.say_each(awaited_no_op(why.world.server(leader)?));
            Some(Principle::READ)
        }
        Holdup::LacksOwnEntry(leader) => {
            let rule = lacks_own_entry(why, leader);
            why.say_each(fates::earlier_commit(request, why.run));
            rule
        }
        Holdup::Paused(server) => {
            why.say(Reason::AtPaused(server));
            why.silently(|why| {
                blame::name(why, MessageRoute::at_servers(server.into(), why.now()))
            });
            Some(Principle::FIND_LEADER)
        }
        Holdup::NoLeader => {
            let world = why.world;
            let leader = current_leader(world)?.id();
            let client = TheClient::of(request, world);
            why.say(Reason::CutFromLeader(client, leader, request));
            lab_clients::rest_on_cuts(why, world.trail(request)?.beside, leader, world.now());
            Some(Principle::FIND_LEADER)
        }
    }
}

fn lacks_majority(why: &mut Reasoner<'_>, id: NodeId, request: u64) -> Option<Principle> {
    let world = why.world;
    let wait = world
        .server(id)?
        .request_wait(|waiting| World::operation_of(waiting) == request)?;

    let (awaited, rule) = match wait {
        RequestWait::Round { .. } => {
            why.say_each([Reason::ReadIsUnconfirmed(id, request), Reason::MustConfirm]);
            (None, clients::rule_of_waiting_read(why, id, world.now()))
        }
        RequestWait::Commit { index } => {
            why.say(Reason::LacksReplies(id, request));
            (Some(index), Principle::MAJORITY)
        }
        RequestWait::OwnTerm { .. } => {
            why.say(Reason::LacksReplies(id, request));
            (None, Principle::READ)
        }
        RequestWait::Apply { .. } | RequestWait::Forwarded { .. } => return None,
    };
    why.say_each(lab_clients::cut_off_with_old_leader(request, world));
    logs::no_commit(why, id, awaited);

    let own_term = world.server(id)?.hard_state().current_term;
    if let Some(reign) = why
        .leadership
        .latest_reign()
        .filter(|reign| reign.term > own_term)
    {
        why.say(Reason::Replaced(id, reign.leader, reign.term));
    }
    Some(rule)
}

/// Says why a leader leaves the entries of earlier terms as they are, however many servers store them.
pub(super) fn lacks_own_entry(why: &mut Reasoner<'_>, id: NodeId) -> Option<Principle> {
    say_no_own_entry(why, id)?;

    let leader = why.world.server(id)?;
    let last = leader.log().last_index();
    if last > leader.commit_index() {
        logs::own_term(why, id, last);
        why.say_each(fates::prospect(id, last, why.run));
    }
    Some(Principle::OWN_TERM)
}

fn say_no_own_entry(why: &mut Reasoner<'_>, id: NodeId) -> Option<()> {
    let leader = why.world.server(id)?;
    why.say(Reason::NoOwnEntry(id, leader.hard_state().current_term));
    if !leader.raft().no_op {
        why.setting(CauseNote::NoNoOp);
    }
    Some(())
}
