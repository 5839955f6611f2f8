//! The sentences about membership changes.

use flotilla_raft::{Configuration, LogIndex, NodeSet, Rule};

use super::{Sentence, names, team, translated};
use crate::explain::observed::majority::configuration_at;
use crate::explain::observed::marks::current_leader;
use crate::explain::observed::{Count, Witness};
use crate::explain::wording::{AddedLine, Line, Needed, Several, Share};
use crate::sim::{Happening, Server, World};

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
        } if current_leader(world)?.id() == server.id() => Some(appended(
            configuration_at(world, server, index.previous()),
            configuration,
        )),
        Rule::LeaderCommit { old, new } => committed(server, old, new, world, witness),
        Rule::LeaderRemoved { index } if index <= server.commit_index() => {
            Some(AddedLine::Retires(server.id()).into())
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
        AddedLine::Joins(Several(new_learners)).into()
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

/// Tells the first commit of a configuration that ends a change of the voters.
fn committed(
    leader: &Server,
    old: LogIndex,
    new: LogIndex,
    world: &World,
    witness: &Witness,
) -> Option<Sentence> {
    let log = leader.log();
    let (index, configuration) = log.configuration_at(log.last_index())?;
    if index <= old || index > new || configuration.is_joint() {
        return None;
    }

    let before = configuration_at(world, leader, index.previous());
    let changes_voters = before.is_joint() || before.voters() != configuration.voters();
    let is_first = witness.commit(index)?.at == world.now();
    (changes_voters && is_first && witness.is_committed(index, log.term_at(index)?))
        .then(|| AddedLine::ChangeCommitted(Several(configuration.voters()), index).into())
}

/// Says why a leader cannot finish its membership change. `None` if it has none, or if nothing is in the way.
pub(super) fn stuck_at(leader: &Server, world: &World) -> Option<AddedLine> {
    let log = leader.log();
    if let Some((index, _)) = log.configuration_at(log.last_index())
        && index > leader.commit_index()
    {
        let possible = team(leader, world).union(super::requests::holders(leader, index, world));
        let count = Count::of_copies(
            possible,
            world.configuration_of(leader),
            world.config().raft.policy,
        );
        return (!count.is_quorum())
            .then(|| AddedLine::ChangeStuck(leader.id(), Share(count), Needed(count)));
    }

    let (Rule::CatchUp { learners, .. }, _) = leader.node()?.waiting_change()? else {
        return None;
    };
    let absent = learners.difference(team(leader, world));
    (!absent.is_empty()).then(|| AddedLine::ChangeAwaits(Several(absent), leader.id()))
}
