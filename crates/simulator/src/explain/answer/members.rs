//! Answers the questions about membership changes.

use flotilla_raft::{LogIndex, NodeId, Rule, Time};

use super::hindrances::{self, Passage};
use super::logs;
use super::reasoner::Reasoner;
use crate::explain::observed::majority::configuration_at;
use crate::explain::observed::{Circumstance, rules_of};
use crate::explain::wording::{Principle, Reason, Several};
use crate::sim::Server;

/// Adds the request that led to the configuration at `index`, and returns its time.
pub(super) fn request(why: &mut Reasoner<'_>, server: &Server, index: LogIndex) -> Option<Time> {
    let old = configuration_at(why.world, server, index.previous());
    let new = configuration_at(why.world, server, index);

    let mut asked = None;
    for id in old.members().union(new.members()).iter() {
        let old_voters = if old.is_joint() {
            old.outgoing()
        } else {
            old.voters()
        };
        let is_changed = old_voters.contains(id) != new.voters().contains(id)
            || old.learners().contains(id) != new.learners().contains(id);
        if is_changed {
            asked = asked.max(why.rest_on_last(Circumstance::Membership(id), why.world.now()));
        }
    }
    asked
}

pub(super) fn change(why: &mut Reasoner<'_>, id: NodeId) -> Option<Principle> {
    let leader = why.world.server(id)?;
    let (index, new) = leader.log().configuration_at(leader.log().last_index())?;
    request(why, leader, index);

    if new.is_joint() {
        why.say(Reason::Joint(
            Several(new.outgoing()),
            Several(new.voters()),
        ));
        return Some(Principle::JOINT);
    }

    let newcomers = new
        .learners()
        .difference(configuration_at(why.world, leader, index.previous()).members());
    if !newcomers.is_empty() {
        why.say(Reason::LearnsFirst(Several(newcomers)));
        return Some(Principle::LEARNER);
    }

    why.say(Reason::UsedAtOnce(id, index));
    Some(Principle::CONFIGURATION)
}

pub(super) fn waits(why: &mut Reasoner<'_>, id: NodeId) -> Option<Principle> {
    let leader = why.world.server(id)?;
    let aborted = rules_of(id, why.world).find(|rule| matches!(rule, Rule::AbortChange { .. }));
    let waiting = leader.node()?.waiting_change().map(|(rule, _)| rule);

    let Some(Rule::AbortChange { learners, .. } | Rule::CatchUp { learners, .. }) =
        aborted.copied().or(waiting)
    else {
        let (index, _) = leader.log().configuration_at(leader.log().last_index())?;
        request(why, leader, index);
        logs::no_commit(why, id)?;
        return Some(Principle::CONFIGURATION);
    };

    why.say(Reason::LearnsFirst(Several(learners)));
    let now = why.world.now();
    let mut since = now;
    for learner in learners.iter().map(Circumstance::Membership) {
        since = since.min(why.rest_on_last(learner, now).unwrap_or(now));
    }
    if !hindrances::name(why, Passage::round_trip(id, learners, why.since(since))) {
        why.give_up();
    }
    Some(Principle::LEARNER)
}
