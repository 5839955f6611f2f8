//! Answers the questions about membership changes.

use flotilla_raft::{LogIndex, MembershipChange, NodeId, NodeSet, Term, Time};
use flotilla_simulator::sim::Server;

use super::reasoner::Reasoner;
use super::{Description, blame, elections, logs, silence};
use crate::facts::{BlamedFaults, ChangeStanding, MessageRoute, changed_servers, lack_nothing};
use crate::observed::FaultKind;
use crate::observed::majority::configuration_at;
use crate::wording::{Principle, Reason, Several};

/// Adds the request that led to the configuration at `index`, and returns its time.
pub(super) fn explain_request(
    why: &mut Reasoner<'_>,
    server: &Server,
    index: LogIndex,
) -> Option<Time> {
    explain_requests_for(why, changed_servers(server, index, why.world))
}

/// Adds the last request about each of these servers, and returns the time of the latest.
fn explain_requests_for(why: &mut Reasoner<'_>, servers: NodeSet) -> Option<Time> {
    let now = why.world.now();
    servers
        .iter()
        .filter_map(|id| why.rest_on_last(FaultKind::Membership(id), now))
        .max()
}

/// Names those of these new voters that could not reply to the leader since before their promotion was requested.
pub(super) fn explain_promoted_unheard(
    why: &mut Reasoner<'_>,
    leader: NodeId,
    voters: NodeSet,
) -> bool {
    let is_leader = why.world.server(leader).is_some_and(Server::is_leader);
    let barriers =
        BlamedFaults::on(why.run, MessageRoute::poll(leader, voters, why.now())).barriers();
    let unheard = barriers.blamed.iter().filter(|barrier| {
        let request = why
            .faults
            .last(FaultKind::Membership(barrier.receiver), why.world.now());
        // Another server may have made the promotion, over other links.
        (is_leader || !matches!(barrier.fault.kind, FaultKind::Cut(..)))
            && request.is_some_and(|request| barrier.fault.began.event < request.began.event)
    });

    let unheard = NodeSet::from_iter(unheard.map(|barrier| barrier.receiver));
    if !unheard.is_empty() {
        why.say(Reason::PromotedUnheard(Several(unheard)));
    }
    !unheard.is_empty()
}

pub(super) fn change(why: &mut Reasoner<'_>, id: NodeId) -> Option<Principle> {
    let leader = why.world.server(id)?;
    let (index, new) = leader.log().configuration_at(leader.log().last_index())?;
    explain_request(why, leader, index);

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
        let will_vote = leader.node()?.waiting_changes().any(|change| {
            makes_voters(change) && !change.nodes().intersection(newcomers).is_empty()
        });
        why.say(if will_vote {
            Reason::LearnsFirst(Several(newcomers))
        } else {
            Reason::NoPromotion(Several(newcomers))
        });
        return Some(Principle::LEARNER);
    }

    let promoted = new
        .voters()
        .intersection(changed_servers(leader, index, why.world));
    if explain_promoted_unheard(why, id, promoted) {
        blame::name(why, MessageRoute::poll(id, promoted, why.now()));
        return Some(Principle::LEARNER);
    }

    why.say(Reason::UsedAtOnce(id, index));
    Some(Principle::CONFIGURATION)
}

/// Says how a change that is over has gone.
pub(super) fn outcome(why: &mut Reasoner<'_>, id: NodeId, changed: NodeSet) -> Option<Principle> {
    let new = why.world.configuration_of(why.world.server(id)?);
    why.say(Reason::ConfigurationCommitted(Several(new.voters()), id));
    explain_requests_for(why, changed);

    let promoted = changed.intersection(new.voters());
    if !promoted.is_empty() {
        why.say(Reason::WereLearners(Several(promoted)));
    }
    Some(if changed.intersection(new.members()).is_empty() {
        Principle::CONFIGURATION
    } else {
        Principle::LEARNER
    })
}

/// Says what keeps the replies of new learners from their leader.
pub(super) fn silent_learners(
    why: &mut Reasoner<'_>,
    learners: Several,
    leader: NodeId,
) -> Option<Principle> {
    why.say_each(Description::of_present_faults(leader, learners.0, why.run));
    why.say(Reason::LearnsFirst(learners));

    explain_requests_for(why, learners.0);
    let barriers =
        BlamedFaults::on(why.run, MessageRoute::poll(leader, learners.0, why.now())).barriers();
    why.silently(|why| barriers.name(why));
    Some(Principle::LEARNER)
}

const fn makes_voters(change: MembershipChange) -> bool {
    matches!(
        change,
        MembershipChange::AddVoter(_) | MembershipChange::Members(_)
    )
}

pub(super) fn waits(why: &mut Reasoner<'_>, id: NodeId) -> Option<Principle> {
    let leader = why.world.server(id)?;
    let learners = match ChangeStanding::at(leader, why.world, why.run.witness)? {
        ChangeStanding::Waiting { learners, .. } | ChangeStanding::GivenUp(learners) => learners,
        ChangeStanding::UnderWay { index, .. } => {
            logs::no_commit(why, id, Some(index))?;
            return Some(Principle::CONFIGURATION);
        }
        ChangeStanding::Done { .. } | ChangeStanding::LostWithLeader(_) => return None,
    };

    let last = leader.log().last_index();
    why.say(if lack_nothing(learners, leader, last, why.world) {
        Reason::ChangeWaitsForReply(Several(learners), last)
    } else {
        Reason::LearnsFirst(Several(learners))
    });
    let now = why.world.now();
    let mut since = now;
    for learner in learners.iter().map(FaultKind::Membership) {
        since = since.min(why.rest_on_last(learner, now).unwrap_or(now));
    }
    if !blame::name(
        why,
        MessageRoute::round_trip(id, learners, why.since(since)),
    ) {
        why.give_up();
    }
    Some(Principle::LEARNER)
}

pub(super) fn dropped(why: &mut Reasoner<'_>, id: NodeId) -> Option<Principle> {
    let server = why.world.server(id)?;
    let ChangeStanding::LostWithLeader(changes) =
        ChangeStanding::at(server, why.world, why.run.witness)?
    else {
        return None;
    };
    why.say(Reason::OnlyInMemory(id));

    let configuration = why.world.configuration_of(server);
    for change in changes {
        let old = configuration.voters();
        let servers = match change {
            MembershipChange::Members(new) => new.union(old).difference(new.intersection(old)),
            _ => change.nodes(),
        };
        explain_requests_for(why, servers);

        let learners = servers.intersection(configuration.learners());
        blame::name(why, MessageRoute::poll(id, learners, why.now()));
        if !learners.is_empty() && makes_voters(change) {
            why.say(Reason::NoPromotion(Several(learners)));
        }
    }

    let reign = why.career(id)?.reign.as_ref()?;
    why.silently(|why| silence::explain_ended_reign(why, reign, None));
    Some(Principle::CONFIGURATION)
}

pub(super) fn superseded(
    why: &mut Reasoner<'_>,
    leader: NodeId,
    (index, term): (LogIndex, Term),
    servers: NodeSet,
) -> Option<Principle> {
    let asked = explain_requests_for(why, servers)?;
    let heir = logs::heir_of(why, index, term)?;
    if heir.leader != leader {
        why.say(Reason::Replaced(leader, heir.leader, heir.term));
    }

    logs::kept_from_heir(why, leader, index, asked, heir);
    elections::explain_rise_of(why, heir);
    Some(Principle::OVERWRITE)
}
