//! The sentences about membership changes.

use flotilla_raft::{Configuration, LogIndex, NodeId, NodeSet, Rule};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::{Happening, Server, World};

use super::{Sentence, names, translated};
use crate::facts::{ChangeStanding, current_leader, lack_nothing, team};
use crate::observed::majority::configuration_at;
use crate::observed::{ObservedRun, Witness};
use crate::wording::{InWords, Line, Needed, Several, Share};

pub(super) fn of_rule(
    server: &Server,
    rule: &Rule,
    world: &World,
    witness: &Witness,
) -> Option<Sentence> {
    match *rule {
        Rule::AbortChange { learners, .. } => {
            Some(Line::GivesUp(server.id(), names(learners)).into())
        }
        // The sentence about the next change would hide that one was given up.
        Rule::UseConfiguration { .. } if world.happenings().iter().any(is_abort) => None,
        Rule::UseConfiguration {
            index,
            configuration,
        } if current_leader(world)?.id() == server.id() => {
            let before = configuration_at(world, server, index.previous());
            let absent = configuration
                .voters()
                .intersection(before.learners())
                .difference(team(server, world));
            Some(if absent.is_empty() || configuration.is_joint() {
                appended(before, configuration)
            } else {
                Line::PromotesAbsent(server.id(), Several(absent)).into()
            })
        }
        Rule::LeaderCommit { old, new } => committed(server.id(), old, new, world, witness),
        Rule::LeaderRemoved { index } if index <= server.commit_index() => {
            Some(Line::Retires(server.id()).into())
        }
        _ => None,
    }
}

const fn is_abort(happening: &Happening) -> bool {
    matches!(happening, Happening::Rule(_, Rule::AbortChange { .. }))
}

fn appended(before: Configuration, configuration: Configuration) -> Sentence {
    let new_learners = configuration.learners().difference(before.learners());
    if configuration.is_joint() {
        Line::MembersJoint(translated(
            Count::new(NodeSet::EMPTY, configuration).needs(),
        ))
        .into()
    } else if !new_learners.is_empty() {
        Line::Joins(Several(new_learners)).into()
    } else if configuration.learners().is_empty() {
        Line::Members(names(configuration.voters())).into()
    } else {
        Line::Learners(
            names(configuration.voters()),
            names(configuration.learners()),
        )
        .into()
    }
}

pub(super) fn committed(
    leader: NodeId,
    old: LogIndex,
    new: LogIndex,
    world: &World,
    witness: &Witness,
) -> Option<Sentence> {
    let ChangeStanding::Done { index, voters } =
        ChangeStanding::done(world.server(leader)?, old, new, world, witness)?
    else {
        return None;
    };
    Some(Line::ChangeCommitted(Several(voters), index).into())
}

/// Names the changes that a crash or the end of a leader's office has just taken away.
pub(super) fn dropped(id: NodeId, run: ObservedRun<'_>) -> Option<Sentence> {
    let ChangeStanding::LostWithLeader(changes) =
        ChangeStanding::at(run.world.server(id)?, run.world, run.witness)?
    else {
        return None;
    };
    let count = changes.len();
    Some(Line::ChangesDropped(id, InWords(changes), count).into())
}

/// Says why a leader cannot finish its membership change. `None` if it has none, or if nothing is in the way.
pub(super) fn stuck_at(leader: &Server, run: ObservedRun<'_>) -> Option<Line> {
    match ChangeStanding::at(leader, run.world, run.witness)? {
        ChangeStanding::UnderWay { possible, .. } => (!possible.is_quorum())
            .then(|| Line::ChangeStuck(leader.id(), Share(possible), Needed(possible))),
        ChangeStanding::Waiting { absent, .. } if absent.is_empty() => None,
        ChangeStanding::Waiting { absent, .. } => Some(
            if lack_nothing(absent, leader, leader.log().last_index(), run.world) {
                Line::ChangeAwaitsReply(Several(absent), leader.id())
            } else {
                Line::ChangeAwaits(Several(absent), leader.id())
            },
        ),
        ChangeStanding::Done { .. }
        | ChangeStanding::GivenUp(_)
        | ChangeStanding::LostWithLeader(_) => None,
    }
}
