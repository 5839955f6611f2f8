//! Describes a client's operation: how it ended, or where it waits and why.

use flotilla_raft::{LogIndex, NoLease, NodeId, Payload, Refusal, RequestWait, Time};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::{DeclineReason, DeclinedHint, LegEnd, OperationFailure, Server};

use super::{Describe, Description};
use crate::facts::{
    ClientKnowledge, EntryStanding, Holdup, MissingResult, RequestStanding, has_lost_result,
    is_committed, recent_indices,
};
use crate::observed::dry_run::reaches;
use crate::observed::{Removal, RemovedBy};
use crate::state::{NotTaken, OperationState, OperationWhy, TrueOutcome, UnknownReason};
use crate::wording::{Capital, InWords, Reason, Searcher, TheClient};

impl Describe for OperationWhy {
    fn describe(&self, to: &mut Description<'_>) {
        if let Some(world) = to.simulated() {
            to.client = TheClient::of(self.number, world);
        }
        situation(self, to);
        to.say_each(earlier_commit(self, to));
        if self.stale {
            to.say(if self.reads {
                Reason::IsStale
            } else {
                Reason::IsStaleFailure
            });
        }
        to.say_each(
            self.transfer
                .map(|(leader, successor)| Reason::RefusesDuringTransfer(leader, successor)),
        );
        to.say_each(next_step(self, to));
    }
}

fn situation(operation: &OperationWhy, to: &mut Description<'_>) {
    let TheClient(letter) = to.client;
    let searcher = to
        .simulated()
        .and_then(|world| Searcher::of(operation.number, world));
    let has_lost_leg = to.simulated().is_some_and(|world| {
        let record = world.operation(operation.number);
        world.lost_leg_of(operation.number).is_some()
            || matches!(operation.state, OperationState::Abandoned(_))
                && record.is_some_and(|record| has_lost_result(record, world))
    });
    let loses_reply = to.simulated().is_some_and(|world| {
        world
            .trail(operation.number)
            .is_some_and(|trail| world.loses_next_reply(trail.beside))
    });
    match operation.state {
        OperationState::OnItsWay { answer: true, .. }
            if loses_reply && let Some(client) = letter =>
        {
            to.say(Reason::ReplyMayBeLost(client))
        }
        // Only a changed rule lets a server drop such a request without a word.
        OperationState::NotTaken { .. } if letter.is_some() => to.say(Reason::Waits),
        // The answer goes on to explain the loss.
        _ if has_lost_leg => to.say(Reason::Waits),
        OperationState::WaitsForLeader if let Some(searcher) = searcher => {
            to.say(Reason::Searches(Capital(searcher)))
        }
        OperationState::Unknown(unknown)
            if operation.reads
                && let Some(client) = letter =>
        {
            to.say(Reason::GaveUpRead(client));
            if let UnknownReason::TimedOut {
                waited: Some((server, wait)),
                ..
            } = unknown
            {
                waited_in_vain(server, wait, to);
            }
        }
        OperationState::Done { by, after, tries } => {
            if tries > 1 || by.zip(after).is_none() {
                to.say(Reason::Completed(tries));
            }
            if let (Some(by), Some(after)) = (by, after) {
                to.say(Reason::RepliedAfter(Capital(to.client), by, InWords(after)));
            }
        }
        OperationState::NotDone(ref failure) => to.say(match *failure {
            OperationFailure::Mismatch(Some(_)) => Reason::OtherValue,
            OperationFailure::Mismatch(None) => Reason::NoKey,
            OperationFailure::NotLeader(server) if operation.reads => Reason::ReadRefused(server),
            OperationFailure::NotLeader(server) => Reason::SentToFollower(server),
            OperationFailure::Down(server) => Reason::WasDownForIt(server),
        }),
        OperationState::WaitsForLeader => to.say(Reason::WaitsForLeader),
        OperationState::Abandoned(server) => abandoned(operation.number, server, to),
        OperationState::HandedOver {
            node,
            to: successor,
        } => to.say(Reason::SentDuringTransfer(node, successor)),
        OperationState::Unknown(unknown) => {
            unknown.describe(to);
            match operation.settled {
                Some(settled) => settled.describe(to),
                None if operation.reads => {}
                None => to.say_each(possible_outcome(unknown)),
            }
        }
        OperationState::Queued { .. } => to.say(Reason::Queued),
        OperationState::OnItsWay {
            from,
            to: end,
            arrives,
            ..
        } => to.say(on_its_way(from, end, to.client, InWords(arrives))),
        OperationState::AtPausedNode(server) => to.say(Reason::AtPaused(server)),
        OperationState::AtNode {
            node,
            entry: Some(ref entry),
            ..
        } => {
            to.say(Reason::AtEntry(node, entry.index));
            entry.describe(to);
        }
        OperationState::AtNode { node, wait, .. } => {
            // Another server may still have an earlier attempt.
            let holdup = to
                .simulated()
                .and_then(|world| Holdup::of(operation.number, world));
            to.say(match holdup.and_then(Holdup::server) {
                Some(other) if other != node => Reason::AttemptAtServer(node),
                _ => Reason::AtServer(node),
            });
            wait.describe(to);
            unconfirmed(node, wait, to);
        }
        OperationState::AtReplacedLeader {
            node,
            term,
            by: (successor, later),
            is_hopeless,
        } => {
            to.say_each([Reason::AtServer(node), Reason::MustConfirm]);
            to.say(Reason::Replaced(node, successor, later));
            if is_hopeless {
                to.say(Reason::NeverServes(node, term));
            }
        }
        OperationState::NotTaken { node, why, .. } => {
            to.say(Reason::Waits);
            to.say(match why {
                NotTaken::Down => Reason::SentToDown(node),
                NotTaken::WasDown => Reason::WasDown(node),
                NotTaken::Forgotten => Reason::Forgotten(node),
            });
        }
        OperationState::NoLeaderKnown {
            refused,
            declined,
            disconnected,
            ..
        } => {
            to.say_each([Reason::Waits, Reason::NoneCouldServe]);
            match (declined, refused) {
                (Some(declined), _) => declined.describe(to),
                (None, Some((server, refusal))) => to.say(rejection(server, refusal)),
                (None, None) => {}
            }
            to.say_of(disconnected, Reason::AreDown);
        }
        OperationState::Disconnected { node, refused, .. } => {
            to.say(Reason::Waits);
            to.say(if refused {
                Reason::WasDown(node)
            } else {
                Reason::CrashedBeforeReply(node, operation.number)
            });
        }
        OperationState::Refused { node, refusal, .. } => {
            to.say(Reason::Waits);
            to.say(rejection(node, refusal));
        }
    }
}

/// A write that is on its way to a leader again, or whose message is lost, may have been committed at an earlier attempt.
fn earlier_commit(operation: &OperationWhy, to: &Description<'_>) -> Option<Reason> {
    let seeks_leader = matches!(
        operation.state,
        OperationState::WaitsForLeader
            | OperationState::NoLeaderKnown { .. }
            | OperationState::OnItsWay { answer: false, .. }
            | OperationState::AtPausedNode(_)
            | OperationState::NotTaken { .. }
            | OperationState::Disconnected { .. }
            | OperationState::Refused { .. }
    );
    let has_lost_leg = to
        .simulated()
        .is_some_and(|world| world.lost_leg_of(operation.number).is_some());
    let witness = to.run.witness;
    let EntryStanding::Committed(entry) = EntryStanding::of(operation.number, witness) else {
        return None;
    };

    // An entry of an expired session has no effect.
    let has_expired = witness
        .operation_history(operation.number)
        .session_expired
        .is_some();
    ((seeks_leader || has_lost_leg) && !operation.reads && !has_expired)
        .then_some(Reason::AttemptIsCommitted(entry.index, entry.term))
}

/// Says how the server left a write, and what became of its entry. The answer goes on to explain a deleted one.
fn abandoned(number: u64, server: NodeId, to: &mut Description<'_>) {
    let Some(RequestStanding { entry, heard }) = RequestStanding::of(number, to.run) else {
        return to.say(Reason::RequestAbandoned(to.client, server));
    };

    to.say(match entry {
        _ if heard == ClientKnowledge::NoResult(MissingResult::ServerCrashed) => {
            Reason::CrashedBeforeReply(server, number)
        }
        EntryStanding::Deleted(entry, removal) if removal.by == RemovedBy::ItsLeader => {
            Reason::Withdrawn(entry.node, InWords(removal.at), entry.index)
        }
        _ => Reason::Deposed(server),
    });
    to.say(Reason::RequestAbandoned(to.client, server));
    match entry {
        EntryStanding::Open(entry) => to.say(Reason::AttemptIsOpen(entry.index, entry.term)),
        EntryStanding::Committed(entry) => {
            to.say(Reason::AttemptIsCommitted(entry.index, entry.term))
        }
        EntryStanding::Superseded(entry) => {
            to.say(Reason::AttemptIsSuperseded(entry.index, entry.term))
        }
        // A crash alone does not decide it, because another server may have a copy.
        EntryStanding::Deleted(
            entry,
            Removal {
                by: RemovedBy::Crash,
                ..
            },
        ) if is_committed(entry.index, entry.term, to.run.witness) == Some(false) => {
            to.say(Reason::AttemptIsSuperseded(entry.index, entry.term))
        }
        EntryStanding::Deleted(..) | EntryStanding::NotAppended | EntryStanding::Forgotten => {}
    }
}

/// Tells what became of the messages for which a read has to wait.
fn unconfirmed(id: NodeId, wait: RequestWait, to: &mut Description<'_>) -> Option<()> {
    let world = to.simulated()?;
    match wait {
        RequestWait::Round { answered, .. } => {
            let count = Count::new(
                answered,
                world.configuration_of(world.server(id)?).for_commits(),
            );
            let awaited = count.others().difference(id.into());
            if !to.has_enough_without_faults(id, count, awaited) {
                to.say_awaited(id, awaited, LogIndex::ZERO);
                to.say_barriers(id, awaited);
            }
        }
        RequestWait::Forwarded { to: Some(leader) } if !reaches(world, id, leader) => {
            to.say_present_faults(id, leader.into())
        }
        RequestWait::OwnTerm { .. } => to.say_each(awaited_no_op(world.server(id)?)),
        _ => {}
    }
    Some(())
}

/// Says what the no-op entry means for a read at a leader that has committed no entry of its own term.
pub(in crate::answer) fn awaited_no_op(leader: &Server) -> Option<Reason> {
    if !leader.raft().no_op {
        return Some(Reason::LacksNoOp(leader.id()));
    }

    let first = first_own_entry(leader)?;
    matches!(leader.log().get(first)?.payload, Payload::Noop)
        .then_some(Reason::AwaitsNoOp(leader.id(), first))
}

/// The first of a server's recent entries that is from its current term.
pub(in crate::answer) fn first_own_entry(server: &Server) -> Option<LogIndex> {
    let term = server.hard_state().current_term;
    let log = server.log();
    let own =
        recent_indices(log.last_index()).take_while(|&index| log.term_at(index) == Some(term));
    own.last()
}

/// The next step of the client or the proxy, if it is known.
fn next_step(operation: &OperationWhy, to: &Description<'_>) -> Option<Reason> {
    let sender = to
        .simulated()
        .and_then(|world| world.sender(operation.number));
    let uses_proxy = sender.is_none_or(|sender| sender.uses_proxy());
    if let Some((server, at)) = operation.next {
        return Some(if uses_proxy {
            Reason::ProxyTriesNext(server, InWords(at))
        } else {
            Reason::ClientTriesNext(Capital(to.client), server, InWords(at))
        });
    }
    match operation.state {
        OperationState::AtNode { again, .. } if uses_proxy => {
            Some(Reason::ProxyRetries(InWords(again?)))
        }
        OperationState::NotTaken { until, .. } => Some(Reason::WaitsUntil(InWords(until?))),

        _ => None,
    }
}

/// A request travels towards a server, and a reply away from it.
const fn on_its_way(from: LegEnd, to: LegEnd, client: TheClient, time: InWords<Time>) -> Reason {
    match (from, to) {
        (_, LegEnd::Node(server)) => Reason::RequestToServer(server, time),
        (LegEnd::Node(server), LegEnd::Proxy) => Reason::ReplyToProxy(server, time),

        (_, LegEnd::Proxy) => Reason::RequestToProxy(time),
        (_, LegEnd::Client) => Reason::ReplyToClient(client, time),
    }
}

const fn rejection(server: NodeId, refusal: Refusal) -> Reason {
    match refusal {
        Refusal::NotLeader {
            leader: Some(leader),
        } => Reason::Redirects(server, leader),
        Refusal::NotLeader { leader: None } => Reason::NamesNoLeader(server),
        Refusal::HandsOver { to } => Reason::SentDuringTransfer(server, to),
        Refusal::Deposed => Reason::AbandonsRequest(server),
    }
}

impl Describe for DeclinedHint {
    fn describe(&self, to: &mut Description<'_>) {
        to.say(match self.why {
            DeclineReason::NoVoter => Reason::NamedNoVoter(self.by, self.leader),
            DeclineReason::Silent => Reason::NamedSilent(self.by, self.leader),
            DeclineReason::Asked => Reason::NamedTried(self.by, self.leader),
        });
    }
}

/// Follows a sentence that names the server.
impl Describe for RequestWait {
    fn describe(&self, to: &mut Description<'_>) {
        match *self {
            // The answer explains the awaited entry instead.
            Self::Commit { .. } => {}
            Self::OwnTerm { term } => to.say(Reason::AwaitsOwnTerm(term)),
            Self::Round {
                begun,
                answered,
                no_lease,
                ..
            } => {
                no_lease.describe(to);
                to.say(Reason::MustConfirm);
                if begun {
                    to.say_of(answered, Reason::ConfirmedBy);
                } else {
                    to.say(Reason::NextRound);
                }
            }
            Self::Forwarded { to: Some(leader) } => to.say(Reason::AskedLeader(leader)),
            // A server refuses its forwarded reads when it forgets its leader.
            Self::Forwarded { to: None } => {}
            Self::Apply { index, applied } => to.say(Reason::MustApply(index, applied)),
        }
    }
}

impl Describe for NoLease {
    fn describe(&self, to: &mut Description<'_>) {
        to.say(match *self {
            Self::NotYet => Reason::NoLeaseYet,
            Self::Expired { ago } => Reason::LeaseExpired(InWords(ago)),
            Self::GivenAway => Reason::LeaseGivenUp,
        });
    }
}

impl Describe for UnknownReason {
    fn describe(&self, to: &mut Description<'_>) {
        to.say(Reason::OutcomeUnknown(Capital(to.client)));
        match *self {
            Self::TimedOut {
                timeouts,
                tries,
                waited,
            } => {
                to.say(if timeouts == tries && tries > 0 {
                    Reason::AllTimedOut(tries)
                } else {
                    Reason::SomeTimedOut(timeouts, tries)
                });
                if let Some((server, wait)) = waited {
                    waited_in_vain(server, wait, to);
                }
            }
            Self::Deposed { node } => to.say(Reason::Deposed(node)),
            Self::Withdrawn { entry, at } => {
                to.say(Reason::Withdrawn(entry.node, InWords(at), entry.index))
            }
            Self::SessionExpired { node } => to.say(Reason::SessionExpired(to.client, node)),
            Self::Refused {
                refusals,
                tries,
                declined,
            } => {
                to.say(Reason::ProxyGaveUp(refusals, tries));
                declined.describe(to);
            }
        }
    }
}

/// The reason for which a read got no reply from the server at which it waited.
fn waited_in_vain(server: NodeId, wait: RequestWait, to: &mut Description<'_>) {
    match wait {
        // For a read through the log, the sentence about its entry gives the reason.
        RequestWait::Commit { .. } => {}
        RequestWait::OwnTerm { term } => to.say(Reason::HadNoOwnEntry(server, term)),
        RequestWait::Round { no_lease, .. } => {
            to.say(Reason::WasUnconfirmed(server));
            if no_lease.is_some() {
                to.say(Reason::HadNoLease);
            }
        }
        RequestWait::Forwarded { .. } => to.say(Reason::WasUntold(server)),
        RequestWait::Apply { index, .. } => to.say(Reason::HadNotApplied(server, index)),
    }
}

/// The possible outcomes of a write, where none is certain.
const fn possible_outcome(unknown: UnknownReason) -> Option<Reason> {
    match unknown {
        UnknownReason::TimedOut { .. }
        | UnknownReason::Deposed { .. }
        | UnknownReason::Withdrawn { .. } => Some(Reason::MayTakeEffect),
        UnknownReason::SessionExpired { .. } => Some(Reason::EarlierAttempt),
        UnknownReason::Refused { .. } => None,
    }
}

impl Describe for TrueOutcome {
    fn describe(&self, to: &mut Description<'_>) {
        match *self {
            Self::Done { entry, commit } => {
                to.say(Reason::TookEffect(entry.index, entry.term));
                commit.describe(to);
            }
            Self::Overwritten {
                entry,
                removal:
                    Some(Removal {
                        at,
                        by: RemovedBy::Conflict(leader, term),
                        ..
                    }),
                ..
            } => {
                to.say(Reason::WasOverwritten(
                    entry.index,
                    entry.node,
                    InWords(at),
                    leader,
                    term,
                ));
            }
            Self::Overwritten { entry, removal, .. } => {
                to.say(Reason::OperationSuperseded(entry.index, entry.node));

                removal.describe(to);
            }
            Self::NeverTaken => to.say(Reason::NeverAccepted),
        }
    }
}
