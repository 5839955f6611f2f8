//! The sentences about faults, about clients, and about recorded runs.

use flotilla_raft::{LogIndex, NodeId, NodeSet, Rule, Term};
use flotilla_simulator::sim::kv::{Operation, Response};
use flotilla_simulator::sim::{
    Happening, IntermittentStep, OperationFailure, OperationRecord, OperationStep, Outcome, Server,
    World,
};
use flotilla_text::i18n::Translated;
use itertools::join;

use super::entries::shortened;
use super::{Sentence, short_form};
use crate::wording::{Capital, Line, TheClient, client_name, on_one_line};

/// A real cluster may break the rules, so these lines state a change without its usual reason.
pub(super) fn of_recorded(node: NodeId, rule: &Rule, world: &World) -> Option<Line> {
    Some(match *rule {
        // A new leader may print its no-op in the same line, and the election matters more.
        Rule::LeaderAppend { .. } if elects_leader(world) => return None,
        Rule::StartElection { term } => Line::CampaignsNext(node, term),
        Rule::GrantVote { to, term } => Line::RecordedVote(node, to, term),
        Rule::BecomeLeader { term } => Line::RecordedLeader(node, term),
        Rule::LeaderAppend { index } | Rule::AppendEntries { last: index, .. } => {
            Line::RecordedAppend(node, index)
        }
        Rule::TruncateConflict { first, .. } => Line::RecordedRemoval(node, first),
        Rule::LeaderCommit { new, .. } | Rule::FollowerCommit { new, .. } => {
            Line::RecordedCommit(node, new)
        }
        _ => return None,
    })
}

fn elects_leader(world: &World) -> bool {
    world
        .happenings()
        .iter()
        .any(|happening| matches!(happening, Happening::Rule(_, Rule::BecomeLeader { .. })))
}

pub(super) fn of_happening(happening: &Happening, world: &World) -> Option<Sentence> {
    match *happening {
        Happening::Wiped(node) => Some(Line::Wiped(node).into()),
        Happening::Restarted(node) if is_blank(world.server(node)?) => {
            Some(Line::RestartsEmpty(node).into())
        }
        Happening::Operation { number, .. } if world.trail(number).is_some() => None,
        Happening::Operation {
            number,
            step: OperationStep::Failed,
        } if let Some(record) = world.operation(number)
            && matches!(
                record.outcome,
                Outcome::Failed(OperationFailure::Mismatch(_))
            ) =>
        {
            let key = on_one_line(record.operation.key());
            let client = Capital(TheClient::of(number, world));
            Some(Line::Mismatches(client, operation_text(record), key, number).into())
        }
        _ => line_of(happening, world).map(Sentence::Line),
    }
}

/// `true` if the server has stored nothing since its disk was wiped.
fn is_blank(server: &Server) -> bool {
    server.was_wiped()
        && server.hard_state().current_term == Term::ZERO
        && server.log().last_index() == LogIndex::ZERO
}

fn line_of(happening: &Happening, world: &World) -> Option<Line> {
    match *happening {
        Happening::Operation { number, step }
            if world.requests().any(|request| request == number) =>
        {
            of_operation(world.operation(number)?, step, world).map(Line::without_client_name)
        }
        Happening::Operation { number, step } if !world.under_load() => {
            of_operation(world.operation(number)?, step, world)
        }

        Happening::Restarted(node) => Some(Line::Restarted(node)),
        Happening::Paused(node) => Some(Line::Paused(node)),
        Happening::Resumed(node) => Some(Line::Resumed(node)),
        Happening::Node { node, change } => {
            let hangs = change?.disk_hangs?;
            let runs = world.server(node).is_some_and(Server::is_running);
            (hangs && runs).then_some(Line::DiskHangs(node))
        }
        Happening::DiskGoesOn(node) => Some(Line::DiskGoesOn(node)),

        Happening::Isolated(node) => Some(Line::Isolated(node)),
        Happening::Partitioned(ref groups) => partitioned(groups, world),
        Happening::AllHealed => Some(Line::Healed),
        Happening::LinkCut(..) | Happening::LinkHealed(..) | Happening::Intermittent(..) => {
            of_links(world)
        }
        Happening::ChaosBegan => Some(Line::Chaos),
        Happening::ChaosEnded => Some(Line::ChaosEnds),
        _ => None,
    }
}

/// Random faults may put all servers into one group, which only ends the partition before.
fn partitioned(groups: &[NodeSet], world: &World) -> Option<Line> {
    let all: NodeSet = world.servers().iter().map(Server::id).collect();
    if groups.contains(&all) {
        let is_whole = all
            .iter()
            .all(|from| all.iter().all(|to| world.carries(from, to)));
        return is_whole.then_some(Line::Healed);
    }
    let groups = groups.iter().filter(|group| !group.is_empty());
    Some(Line::Partitioned(join(groups, " | ")))
}

/// `None` if the links have changed in a partition, an isolation or chaos, which has a line of its own.
fn of_links(world: &World) -> Option<Line> {
    let mut changed = Vec::new();
    let mut turn = None;
    for happening in world.happenings() {
        match *happening {
            Happening::Partitioned(_)
            | Happening::Isolated(_)
            | Happening::AllHealed
            | Happening::ChaosBegan
            | Happening::ChaosEnded => return None,
            Happening::LinkCut(from, to) | Happening::LinkHealed(from, to) => {
                changed.push((from, to));
            }
            Happening::Intermittent(from, to, step) => {
                changed.push((from, to));
                turn = world
                    .intermittence(from, to)
                    .map(|state| (step, state.phase()));
            }
            _ => {}
        }
    }

    changed.dedup();
    let &(from, to) = changed.first()?;
    Some(match turn {
        Some((IntermittentStep::Begins(_), phase)) => {
            Line::Intermittent(link_names(&changed), phase)
        }
        Some((IntermittentStep::ComesUp, phase)) => {
            // A partition may keep some of them cut.
            changed.retain(|&(from, to)| world.carries(from, to));
            changed.first()?;
            Line::ComesUp(link_names(&changed), phase)
        }
        Some(_) => Line::GoesDown(link_names(&changed)),
        None if world.carries(from, to) => Line::Mended(link_names(&changed)),
        None => Line::Cut(link_names(&changed)),
    })
}

/// `S1 ↔ S2, S3 → S4`.
fn link_names(ways: &[(NodeId, NodeId)]) -> String {
    // A link that changes in both directions is named once.
    let names = ways.iter().filter_map(|&(from, to)| {
        if ways.contains(&(to, from)) {
            (from < to).then(|| format!("{from} ↔ {to}"))
        } else {
            Some(format!("{from} → {to}"))
        }
    });
    join(names, ", ")
}

pub(super) fn of_operation(
    record: &OperationRecord,
    step: OperationStep,
    world: &World,
) -> Option<Line> {
    let client = || client_name(record, world);

    match step {
        OperationStep::Asked(_) => Some(match &record.operation {
            Operation::Put { .. } => Line::Writes(client()?, short_form(&record.operation)),
            Operation::Get { key } => Line::StartsRead(client()?, on_one_line(key)),
            _ => Line::Asks(client()?, operation_text(record)),
        }),
        OperationStep::TimedOut(node) => {
            (record.asked_of != Some(node)).then(|| Line::NoAnswer(node, operation_text(record)))
        }
        // The proxy asks around until somebody leads. Its first round tells enough.
        OperationStep::ConnectionRefused(node) => {
            let is_first_round = record.tries as usize <= world.servers().len();
            (is_first_round && proxy_turns_from(node, record, world))
                .then(|| Line::Refuses(node, operation_text(record)))
        }
        OperationStep::ConnectionReset(node) => proxy_turns_from(node, record, world)
            .then(|| Line::CrashedMeanwhile(node, operation_text(record))),
        // The outcome of a read changes nothing.
        OperationStep::Unknown if matches!(record.operation, Operation::Get { .. }) => None,
        OperationStep::Unknown => Some(Line::OutcomeUnknown(client()?, operation_text(record))),
        OperationStep::Ok => {
            let Outcome::Ok(Response::Value(value)) = &record.outcome else {
                return None;
            };
            let key = on_one_line(record.operation.key());
            let node = record.answered_by?;
            Some(match value {
                Some(value) if !value.is_empty() => {
                    Line::Reads(client()?, key, shortened(&on_one_line(value)), node)
                }
                _ => Line::ReadsNothing(client()?, key, node),
            })
        }
        _ => None,
    }
}

pub(super) fn operation_text(record: &OperationRecord) -> Translated {
    let operation = record.operation.clone();
    Translated::new(move |lang| on_one_line(&operation.text(lang)))
}

/// `true` if the proxy asks another server next. It may also give up, or ask the same server again.
fn proxy_turns_from(node: NodeId, record: &OperationRecord, world: &World) -> bool {
    world
        .proxy_asks_next(record.number)
        .is_some_and(|(next, _)| next != node)
}
