//! The events that always get a sentence, whatever else happens at the same time: a won election, a split vote, a leader
//! that steps down, a repair, a recovery, and the outcome of a request or a membership change. `violations` adds the damage.

use flotilla_raft::{MessageKind, NodeId, Refusal, Rule, Term};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::kv::Operation;
use flotilla_simulator::sim::{Happening, OperationRecord, OperationStep, World};

use super::gone_writes::GoneWrites;
use super::recoveries::Recoveries;
use super::repairs::Repairs;
use super::repetitions::changes_connectivity;
use super::{Sentence, deeds, happenings, members, requests, servers, short_form};
use crate::facts::{
    ClientKnowledge, ElectionStanding, FailedTerms, MissingResult, OpenChanges, current_leader,
    overtaking_write, team,
};
use crate::observed::ObservedRun;
use crate::wording::{Capital, Line, Several, Share, TheClient, on_one_line, quoted};

#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(super) struct MilestoneWatch {
    pub(super) failed_terms: FailedTerms,
    changes: OpenChanges,
    repairs: Repairs,
    recoveries: Recoveries,
    gone_writes: GoneWrites,
    /// A sentence has said that nothing can be decided, and none has told the end of that.
    pub(super) lacks_majority: bool,
}

impl MilestoneWatch {
    /// The sentences for the world's last event. A recorded run has none.
    pub(super) fn of_event(&mut self, run: ObservedRun<'_>) -> Vec<Sentence> {
        let world = run.world;
        let mut told = Vec::new();
        if world.is_trace() {
            return told;
        }

        if let Some(&Happening::Delivered(reply)) = world.happenings().first()
            && matches!(
                reply.kind(),
                MessageKind::RequestVoteReply | MessageKind::PreVoteReply
            )
        {
            told.extend(servers::of_ignored_refusal(reply, run));
        }
        if let Some(&Happening::Delivered(head)) = world.happenings().first() {
            let arrival = if run.chronicle.is_delayed_arrival {
                deeds::of_delayed(head, run)
            } else {
                deeds::of_copy(head, run)
            };
            told.extend(arrival.map(Sentence::Line));
        }

        for happening in world.happenings() {
            match *happening {
                Happening::Rule(node, ref rule @ Rule::BecomeLeader { term }) => {
                    self.repairs.of_rule(node, rule, run);
                    self.lacks_majority = false;
                    let win = servers::of_rule(node, rule, world, run.witness);
                    told.push(win.unwrap_or(Line::RecordedLeader(node, term).into()));
                }
                Happening::Rule(node, Rule::StepDown { .. }) => {
                    told.push(step_down(node, run));
                    told.extend(members::dropped(node, run));
                }
                Happening::Rule(node, Rule::HigherTerm { from, old, new })
                    if servers::is_outrun(node, old, run) =>
                {
                    told.push(Line::Outrun(node, old, from, new).into())
                }
                Happening::Restarted(node) => self.recoveries.begin(node, run),
                Happening::Crashed(node) => told.extend(members::dropped(node, run)),
                Happening::Rule(node, Rule::LeaderCommit { old, new }) => {
                    told.extend(members::committed(node, old, new, world, run.witness))
                }
                Happening::Rule(node, Rule::UseConfiguration { index, .. })
                    if let Some(leader) = world.server(node)
                        && leader.is_leader() =>
                {
                    self.changes.add(leader, index, world)
                }
                Happening::Rule(node, ref rule) => {
                    told.extend(self.repairs.of_rule(node, rule, run))
                }
                Happening::Delivered(head) | Happening::Lost(head, _)
                    if head.kind() == MessageKind::RequestVoteReply =>
                {
                    told.extend(self.failed_term(head.term, run).map(Sentence::Line))
                }
                Happening::Operation {
                    number,
                    step: OperationStep::Ok | OperationStep::Failed | OperationStep::Unknown,
                } if world.requests().any(|request| request == number) => {
                    told.extend(
                        world
                            .operation(number)
                            .and_then(|record| reply(record, run)),
                    );
                }
                Happening::Operation {
                    number,
                    step:
                        OperationStep::ConnectionReset(node)
                        | OperationStep::Refused(node, Refusal::Deposed),
                } if let Some(record) = world.operation(number) => {
                    told.extend(requests::abandoned(record, node, world).map(Sentence::Line));
                }
                _ => {}
            }
        }

        told.extend(self.recoveries.of_event(run).map(Sentence::Line));
        told.extend(
            self.gone_writes
                .of_event(run)
                .into_iter()
                .map(Sentence::Line),
        );
        told.extend(super::lab_clients::of_event(world));
        if !self.changes.is_empty()
            && let Some(lost) = self.changes.take_superseded(run.witness)
            && !lost.servers.is_empty()
        {
            told.push(
                Line::ChangeSuperseded(lost.leader, lost.term, lost.index, Several(lost.servers))
                    .into(),
            );
        }
        if self.lacks_majority
            && let Some(line) = regained_majority(world)
        {
            self.lacks_majority = false;
            told.push(line.into());
        }
        told
    }

    fn failed_term(&mut self, term: Term, run: ObservedRun<'_>) -> Option<Line> {
        match self.failed_terms.judge(term, run)? {
            ElectionStanding::Split(candidates) => Some(Line::SplitVote(term, Several(candidates))),
            ElectionStanding::Outvoted(rival) => Some(Line::VotesStayAway(rival, term)),
            _ => None,
        }
    }
}

/// `None` unless the last event leaves a leader in office with a majority in its own term.
fn regained_majority(world: &World) -> Option<Line> {
    let mut happenings = world.happenings().iter();
    if !happenings.any(|happening| {
        changes_connectivity(happening)
            || matches!(
                happening,
                Happening::DiskGoesOn(_) | Happening::Rule(_, Rule::UseConfiguration { .. })
            )
    }) {
        return None;
    }

    let leader = current_leader(world).filter(|leader| !leader.is_paused())?;
    let team = Count::new(team(leader, world), world.configuration_of(leader));
    let mut voters = team.nodes().iter().filter_map(|id| world.server(id));
    let is_followed =
        voters.all(|voter| voter.hard_state().current_term <= leader.hard_state().current_term);
    (team.is_quorum() && is_followed).then(|| Line::RegainsMajority(leader.id(), Share(team)))
}

/// Gives the reason if the event has a sentence with one.
fn step_down(node: NodeId, run: ObservedRun<'_>) -> Sentence {
    let with_reason = run
        .world
        .happenings()
        .iter()
        .rev()
        .find_map(|happening| match happening {
            Happening::Rule(
                id,
                rule @ (Rule::StepDown { .. }
                | Rule::QuorumLost { .. }
                | Rule::LeaderRemoved { .. }),
            ) if *id == node => servers::of_rule(node, rule, run.world, run.witness),
            _ => None,
        });
    with_reason.unwrap_or(Line::StepsDownPlain(node).into())
}

/// The sentence for a request that has just ended.
fn reply(record: &OperationRecord, run: ObservedRun<'_>) -> Option<Sentence> {
    let what = happenings::operation_text(record);
    let is_read = record.operation.is_read();
    let client = TheClient::of(record.number, run.world);
    let deed = match ClientKnowledge::of(record, run) {
        ClientKnowledge::Mismatch(_) | ClientKnowledge::Stale(_) if !is_read => Line::Mismatches(
            Capital(client),
            what,
            on_one_line(record.operation.key()),
            record.number,
        ),
        ClientKnowledge::Value(_) | ClientKnowledge::Mismatch(_) | ClientKnowledge::Stale(_) => {
            let line = happenings::of_operation(record, OperationStep::Ok, run.world)?;
            return Some(Sentence::Line(match client.0 {
                Some(_) => line,
                None => line.without_client_name(),
            }));
        }
        ClientKnowledge::Saved | ClientKnowledge::SavedButLost => saved(record, run)?,
        ClientKnowledge::Refused => Line::Fails(what, record.number),
        ClientKnowledge::NoResult(MissingResult::GivenUp) if is_read => {
            Line::EndsWithoutReply(Capital(client), what, record.number)
        }
        // A write ends like this only if its session has expired, which has a line of its own.
        ClientKnowledge::NoResult(_) => return None,
    };
    Some(deed.into())
}

/// The sentence for a write that has succeeded.
fn saved(record: &OperationRecord, run: ObservedRun<'_>) -> Option<Line> {
    let number = record.number;
    let write = short_form(&record.operation);
    if let Some(later) = overtaking_write(record, run) {
        return Some(Line::SavedLate(short_form(&later.operation), write, number));
    }
    if run
        .world
        .trail(number)
        .is_some_and(|trail| trail.was_already_saved)
    {
        return Some(Line::AlreadySaved(record.answered_by?, write, number));
    }

    let client = Capital(TheClient::of(number, run.world));
    Some(match &record.operation {
        Operation::Delete { key } => Line::Deleted(client, quoted(key), write, number),
        Operation::Cas { key, value, .. } => {
            Line::Swapped(client, quoted(key), quoted(value), write, number)
        }
        Operation::Put { .. } | Operation::Get { .. } => Line::Saved(client, write, number),
    })
}
