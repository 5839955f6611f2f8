//! Explains a client's operation: what it waits for, or why it came out as it did.

use flotilla_raft::{NodeId, NodeSet, Refusal, RequestWait, RuleChange, Span, Term, Time};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::{
    DeclinedHint, Flight, Leg, LegEnd, LegLoad, OperationAnswer, OperationFailure, OperationRecord,
    OperationStep, Outcome, RequestState, Server, World,
};

use super::entries::{awaited_copies, entry_why};
use super::{EntryStatus, EntryWhy};
use crate::facts::{EntryStanding, current_leader};
use crate::observed::{
    Commit, OperationEntry, OperationHistory, Removal, RemovedBy, Witness, dry_run, next_steps,
    where_it_waits,
};

/// Explains a client's operation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OperationWhy {
    pub number: u64,
    /// `true` for a read.
    pub reads: bool,
    pub state: OperationState,
    /// The true outcome, if it is certain and the client does not know it.
    pub settled: Option<TrueOutcome>,
    /// The proxy's next try, if the server that it has asked cannot answer as things are.
    pub next: Option<(NodeId, Time)>,
    /// `true` for a read whose answer had been overwritten before the client asked.
    pub stale: bool,
    /// The leader and its successor, if a write waits while the leader refuses all writes for that transfer.
    pub transfer: Option<(NodeId, NodeId)>,
}

/// The reason for which an operation waits, for a label beside it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OperationWait {
    /// The state, without its entry.
    pub state: OperationState,
    /// The copies of its entry that the leader counts, if it waits for its commit.
    pub copies: Option<Count>,
    /// `true` if it waits for the disk of its server, which hangs.
    pub disk_hangs: bool,
    /// The server that the proxy plans to ask next, if the one that it has asked cannot answer as things are.
    pub next: Option<NodeId>,
}

/// The outcome of an operation, known or not to its client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TrueOutcome {
    /// It was done: its entry was committed.
    Done {
        entry: OperationEntry,
        /// The commit, if it is remembered.
        commit: Option<Commit>,
    },
    /// It will never be done: another entry was committed in place of its own.
    Overwritten {
        /// The last entry that it had.
        entry: OperationEntry,
        /// The removal of that entry from the log of the leader that had appended it.
        removal: Option<Removal>,
        /// The commit of the other entry, if it is remembered.
        commit: Option<Commit>,
    },
    /// It will never be done: no leader took it.
    NeverTaken,
}

/// The present state of an operation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum OperationState {
    Done {
        /// The server that answered.
        by: Option<NodeId>,
        /// The time that the client waited.
        after: Option<Span>,
        /// Number of requests to servers.
        tries: u32,
    },
    /// It was definitely not done.
    NotDone(OperationFailure),
    /// It was definitely not done: `node`, which its client asked, was handing its leadership over to `to`.
    HandedOver { node: NodeId, to: NodeId },
    /// Its client does not know whether it was done.
    Unknown(UnknownReason),
    /// Its client waits for the answer to an earlier operation, of number `behind`.
    Queued { behind: u64 },
    /// The request or its answer is on its way.
    OnItsWay {
        from: LegEnd,
        to: LegEnd,
        /// `true` for the answer.
        answer: bool,
        arrives: Time,
    },
    /// It waits at a paused server.
    AtPausedNode(NodeId),
    /// A server has taken it, and cannot answer yet.
    AtNode {
        node: NodeId,
        wait: RequestWait,
        /// Explains its entry, if it waits for a commit.
        entry: Option<Box<EntryWhy>>,
        /// The proxy's next try, if that entry will never be committed.
        again: Option<Time>,
    },
    /// A read waits for a majority at the leader of `term`, which has been replaced.
    AtReplacedLeader {
        node: NodeId,
        term: Term,
        /// The winner of a later term, and that term.
        by: (NodeId, Term),
        /// `true` if no majority can answer it in its term any more.
        is_hopeless: bool,
    },
    /// The server that was asked does not have it, and whoever asked does not know that.
    NotTaken {
        node: NodeId,
        why: NotTaken,
        /// The client or the proxy stops waiting for the answer then.
        until: Option<Time>,
    },
    /// No server that the proxy asked could serve it; the proxy pauses before it asks again.
    NoLeaderKnown {
        refused: Option<(NodeId, Refusal)>,
        refusals: u32,
        /// The last leader that a server named and that the proxy did not ask.
        declined: Option<DeclinedHint>,
        /// Servers that refused the connection and are still down.
        disconnected: NodeSet,
    },
    /// The proxy is about to learn that the process of `node` is down.
    Disconnected {
        node: NodeId,
        /// `true` if the connection was refused; `false` if the process crashed before it had answered.
        refused: bool,
        /// The proxy learns it then.
        arrives: Time,
    },
    /// The refusal of `node` is on its way.
    Refused {
        node: NodeId,
        refusal: Refusal,
        arrives: Time,
    },
    /// A request waits until a leader can accept it.
    WaitsForLeader,
    /// This server crashed or stepped down before it replied to a request, which stays open for a retry.
    Abandoned(NodeId),
}

/// The reason for which a server that was asked does not have an operation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NotTaken {
    Down,
    /// It was down when the request came, and has restarted since.
    WasDown,
    /// It has lost the request, and no answer is on its way.
    Forgotten,
}

/// The reason for which a client does not know whether its operation was done.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum UnknownReason {
    /// The last tries got no answer in time, and may still take effect.
    TimedOut {
        /// Number of tries without an answer.
        timeouts: u32,
        /// Number of all tries.
        tries: u32,
        /// For a read: the server at which it still waited, and its reason.
        waited: Option<(NodeId, RequestWait)>,
    },
    /// The leader that took it stopped leading before it could answer.
    Deposed { node: NodeId },
    /// By a wrong rule, the leader that took it removed its entry, at `at`. It may still lead.
    Withdrawn { entry: OperationEntry, at: Time },
    /// The client's session expired after a try that may have been done (dissertation §6.3).
    SessionExpired {
        /// The server that said so.
        node: NodeId,
    },
    /// The proxy gave up after refusals only.
    Refused {
        refusals: u32,
        /// Number of all tries.
        tries: u32,
        /// The last leader that a server named and that the proxy did not ask.
        declined: Option<DeclinedHint>,
    },
}

/// Explains the operation of that number.
pub(super) fn operation_why(world: &World, witness: &Witness, number: u64) -> Option<OperationWhy> {
    let record = world.operation(number)?;
    let past = witness.operation_history(number);

    let mut state = match &record.outcome {
        Outcome::Pending => with_entry(pending(world, record, past), world, witness, record, past),
        Outcome::Ok(_) => OperationState::Done {
            by: record.answered_by,
            after: record.waited(),
            tries: record.tries,
        },
        Outcome::Failed(failure) => match past.refused {
            Some((node, Refusal::HandsOver { to })) if record.direct.is_some() => {
                OperationState::HandedOver { node, to }
            }
            _ => OperationState::NotDone(failure.clone()),
        },
        Outcome::Unknown => OperationState::Unknown(unknown(witness, record, past)),
    };

    let settled = match state {
        OperationState::Unknown(_) => settled(world, witness, record, past),
        _ => None,
    };
    let next = check_forecasts(&mut state, world, number);

    Some(OperationWhy {
        transfer: blocking_transfer(&state, record, world),
        next,
        number,
        reads: record.operation.is_read(),
        state: at_replaced_leader(&state, world, witness).unwrap_or(state),
        settled,
        stale: false,
    })
}

fn blocking_transfer(
    state: &OperationState,
    record: &OperationRecord,
    world: &World,
) -> Option<(NodeId, NodeId)> {
    let seeks_leader = matches!(
        state,
        OperationState::NoLeaderKnown { .. }
            | OperationState::NotTaken { .. }
            | OperationState::Disconnected { .. }
            | OperationState::OnItsWay { answer: false, .. }
            | OperationState::Refused {
                refusal: Refusal::NotLeader { .. },
                ..
            }
    );
    let leader = current_leader(world)?;
    let (successor, _) = leader.node()?.transfer()?;
    (seeks_leader && !record.operation.is_read()).then_some((leader.id(), successor))
}

fn at_replaced_leader(
    state: &OperationState,
    world: &World,
    witness: &Witness,
) -> Option<OperationState> {
    let OperationState::AtNode { node, wait, .. } = *state else {
        return None;
    };
    let confirmed = match wait {
        RequestWait::Round { answered, .. } => answered,
        RequestWait::OwnTerm { .. } => NodeSet::EMPTY,
        RequestWait::Commit { .. } | RequestWait::Forwarded { .. } | RequestWait::Apply { .. } => {
            return None;
        }
    };
    let leader = world.server(node)?.node()?;
    let term = leader.current_term();
    let by = witness.successor(term)?;

    // A reply of its term may be in flight, or wait for a disk.
    let may_confirm = world.servers().iter().filter(|server| {
        let mut messages = world.messages().map(Flight::head);
        server.durable_hard_state().current_term <= term
            || server.writes_under_way() > 0
            || messages.any(|head| (head.from, head.to, head.term) == (server.id(), node, term))
    });
    let possible = confirmed.union(may_confirm.map(Server::id).collect());

    Some(OperationState::AtReplacedLeader {
        node,
        term,
        by,
        is_hopeless: !leader.configuration().is_quorum(possible),
    })
}

/// Removes the times that a copy of the run does not confirm, and returns the next attempt of a stuck operation. The
/// proxy's own plan is not enough: a reply to this or another operation can change it.
fn check_forecasts(
    state: &mut OperationState,
    world: &World,
    number: u64,
) -> Option<(NodeId, Time)> {
    let is_stuck = state.is_stuck(world);
    if !is_stuck && !matches!(state, OperationState::AtNode { again: Some(_), .. }) {
        return None;
    }
    let steps = next_steps(world, number);
    let next = match steps.last() {
        Some(&(at, OperationStep::Tried { node, .. })) => Some((node, at)),
        _ => None,
    };
    if let OperationState::AtNode { again, .. } = state {
        again.take_if(|again| next.is_none_or(|(_, at)| at != *again));
    } else if let OperationState::NotTaken { node, until, .. } = state {
        until.take_if(|until| steps.first() != Some(&(*until, OperationStep::TimedOut(*node))));
    }
    if is_stuck { next } else { None }
}

/// The reason for which the operation of that number waits; `None` if it does not.
pub fn waiting(world: &World, witness: &Witness, number: u64) -> Option<OperationWait> {
    let record = world.operation(number)?;
    if record.outcome != Outcome::Pending {
        return None;
    }

    let state = pending(world, record, witness.operation_history(number));
    let mut copies = None;
    let mut disk_hangs = false;
    if let OperationState::AtNode { node, wait, .. } = state
        && let RequestWait::Commit { index } = wait
        && let Some(server) = world.server(node)
        && let Some(leader) = server.node()
    {
        let awaited = awaited_copies(leader, index);
        let lacks_own_copy = awaited.others().contains(node);
        disk_hangs = lacks_own_copy && server.disk_hangs() && server.raft().write_before_send;
        copies = Some(awaited);
    }

    let next = if state.is_stuck(world) {
        world.proxy_asks_next(number)
    } else {
        None
    };
    Some(OperationWait {
        state,
        copies,
        disk_hangs,
        next: next.map(|(node, _)| node),
    })
}

impl OperationState {
    /// `true` if it waits for a server that cannot answer as things are.
    fn is_stuck(&self, world: &World) -> bool {
        match self {
            Self::AtNode {
                wait: RequestWait::Apply { .. },
                ..
            } => false,
            Self::AtNode { node, wait, .. } => {
                let node = world.server(*node).and_then(Server::node);
                node.is_some_and(|node| {
                    let reach = dry_run::in_reach(world, node.id());
                    !Count::for_wait(*wait, reach, *node.configuration(), node.policy()).is_quorum()
                })
            }
            Self::AtPausedNode(_)
            | Self::AtReplacedLeader { .. }
            | Self::NotTaken { .. }
            | Self::NoLeaderKnown { .. }
            | Self::Disconnected { .. }
            | Self::Refused { .. } => true,
            Self::Done { .. }
            | Self::NotDone(_)
            | Self::HandedOver { .. }
            | Self::Unknown(_)
            | Self::Queued { .. }
            | Self::WaitsForLeader
            | Self::Abandoned(_)
            | Self::OnItsWay { .. } => false,
        }
    }
}

/// The outcome of an operation whose client does not know it, if it is certain.
fn settled(
    world: &World,
    witness: &Witness,
    record: &OperationRecord,
    past: OperationHistory,
) -> Option<TrueOutcome> {
    // An entry of an expired session has no effect, even when it is committed.
    if past.session_expired.is_some() {
        return None;
    }

    let last = match EntryStanding::of(record.number, witness) {
        EntryStanding::Committed(entry) => {
            // It takes effect when a leader finds that out.
            witness.committed_term(entry.index)?;
            let commit = witness.commit(entry.index);
            return Some(TrueOutcome::Done { entry, commit });
        }
        EntryStanding::Open(_) | EntryStanding::Forgotten => return None,
        EntryStanding::Deleted(entry, _) | EntryStanding::Superseded(entry) => Some(entry),
        EntryStanding::NotAppended => None,
    };

    // A deleted entry may return from another server, until its index is taken.
    for entry in witness.entries_of(record.number) {
        witness.committed_term(entry?.index)?;
    }

    let mut legs = world.legs().filter(|leg| leg.operation == record.number);
    if legs.any(|leg| matches!(leg.load, LegLoad::Request)) {
        return None;
    }

    let policy = world.config().raft.policy;
    match last {
        Some(entry) => Some(TrueOutcome::Overwritten {
            entry,
            removal: witness.removal_after(entry),
            commit: witness.commit(entry.index),
        }),
        // The witness sees only the entries that leaders append, and a read leaves none.
        None if record.operation.is_read()
            || policy.contains(RuleChange::FollowerAppendsCommand) =>
        {
            None
        }
        None => Some(TrueOutcome::NeverTaken),
    }
}

fn unknown(witness: &Witness, record: &OperationRecord, past: OperationHistory) -> UnknownReason {
    let timeouts = past.timeouts;
    // A connection that is refused is a refusal too.
    let refusals = past.refusals + past.disconnections;
    let tries = record.tries;
    // A client that asked a node itself is told what the node says; the proxy asks on.
    match (record.direct, record.answered_by, past.session_expired) {
        (Some(_), Some(node), _) => match withdrawn(witness, record.number) {
            Some((entry, at)) => UnknownReason::Withdrawn { entry, at },
            None => UnknownReason::Deposed { node },
        },
        // The retry of a request, which has no timeout.
        (Some(_), None, Some(node)) if timeouts == 0 => UnknownReason::SessionExpired { node },
        (None, _, Some(node)) if timeouts > 0 || past.refused.is_some() => {
            UnknownReason::SessionExpired { node }
        }
        _ if timeouts == 0 && refusals > 0 => UnknownReason::Refused {
            refusals,
            tries,
            declined: past.declined,
        },
        _ => UnknownReason::TimedOut {
            timeouts,
            tries,
            waited: past.waited,
        },
    }
}

/// The last entry of that operation, if the leader that had appended it removed it itself, and when.
fn withdrawn(witness: &Witness, number: u64) -> Option<(OperationEntry, Time)> {
    let entry = witness.entries_of(number).next()??;
    let removal = witness.removal_after(entry)?;
    (removal.by == RemovedBy::ItsLeader).then_some((entry, removal.at))
}

/// The state of an operation without an answer; its entry is left out.
fn pending(world: &World, record: &OperationRecord, past: OperationHistory) -> OperationState {
    match (world.request_state(record.number), record.asked_of) {
        (Some(RequestState::WaitsForLeader), _) => return OperationState::WaitsForLeader,
        (Some(RequestState::Unknown), Some(node)) => return OperationState::Abandoned(node),
        (_, Some(node)) if world.lost_leg_of(record.number).is_some() => {
            return OperationState::Abandoned(node);
        }
        _ => {}
    }
    if record.began.is_none() {
        let current = world.client(record.client).and_then(|c| c.current());
        return OperationState::Queued {
            behind: current.unwrap_or(record.number),
        };
    }

    // A request at a paused server no longer matters once the proxy has asked another server.
    let latest_leg = world
        .legs()
        .filter(|leg| leg.operation == record.number)
        .filter(|leg| paused_receiver(world, leg).is_none_or(|node| record.asked_of == Some(node)))
        .max_by_key(|leg| leg.id);
    if let Some(leg) = latest_leg {
        return on_leg(world, leg);
    }

    match where_it_waits(world, record.number, record.asked_of) {
        Some((node, wait)) => OperationState::AtNode {
            node,
            wait,
            entry: None,
            again: None,
        },
        None => not_at_a_node(world, record, past),
    }
}

fn paused_receiver(world: &World, leg: &Leg) -> Option<NodeId> {
    match leg.to {
        LegEnd::Node(node) if world.server(node).is_some_and(Server::is_paused) => Some(node),
        _ => None,
    }
}

/// The state of an operation whose request or answer is on this leg.
fn on_leg(world: &World, leg: &Leg) -> OperationState {
    if let Some(node) = paused_receiver(world, leg) {
        return OperationState::AtPausedNode(node);
    }

    // A request that waited at a paused server arrives when the server resumes.
    let arrives = leg.arrives.max(world.now());
    if let LegEnd::Node(node) = leg.from
        && let LegLoad::Answer { answer, .. } = &leg.load
    {
        match *answer {
            OperationAnswer::ConnectionRefused | OperationAnswer::ConnectionReset => {
                return OperationState::Disconnected {
                    node,
                    refused: *answer == OperationAnswer::ConnectionRefused,
                    arrives,
                };
            }
            OperationAnswer::Refused(refusal) => {
                return OperationState::Refused {
                    node,
                    refusal,
                    arrives,
                };
            }
            _ => {}
        }
    }

    OperationState::OnItsWay {
        from: leg.from,
        to: leg.to,
        answer: matches!(leg.load, LegLoad::Answer { .. }),
        arrives,
    }
}

/// Adds the explanation of the entry to a state that waits for its commit.
fn with_entry(
    mut state: OperationState,
    world: &World,
    witness: &Witness,
    record: &OperationRecord,
    past: OperationHistory,
) -> OperationState {
    if let OperationState::AtNode {
        node,
        wait: RequestWait::Commit { index },
        entry,
        again,
    } = &mut state
    {
        let found = entry_why(world, witness, *node, *index);
        if let Some(found) = &found
            && matches!(found.state, EntryStatus::Superseded { .. })
            && record.asked_of == Some(*node)
        {
            *again = asks_again(world, record, past);
        }
        *entry = found.map(Box::new);
    }
    state
}

/// The time of the proxy's next try if no answer comes; `None` if it gives up then, or if the client asked the server
/// directly.
fn asks_again(world: &World, record: &OperationRecord, past: OperationHistory) -> Option<Time> {
    let proxy = world.proxy();
    if record.direct.is_some() || past.timeouts >= proxy.retries {
        return None;
    }
    Some(past.tried? + proxy.timeout)
}

/// The state of an operation that no server has, and of which nothing is on its way.
fn not_at_a_node(
    world: &World,
    record: &OperationRecord,
    past: OperationHistory,
) -> OperationState {
    // A request gets here only while it awaits a reply, so any refusal was of an earlier attempt.
    let is_request = world.request_state(record.number).is_some();
    let awaited = record.asked_of.filter(|&node| {
        let has_refused = past.refused.is_some_and(|(by, _)| by == node);
        is_request || !has_refused && !past.disconnected.contains(node)
    });
    let is_down = |node: &NodeId| world.server(*node).is_none_or(|server| !server.is_up());

    let Some(node) = awaited else {
        return OperationState::NoLeaderKnown {
            refused: past.refused,
            refusals: past.refusals,
            declined: past.declined,
            disconnected: past.disconnected.iter().filter(is_down).collect(),
        };
    };

    let has_deadline =
        !is_request || record.operation.is_read() && world.trail(record.number).is_none();
    OperationState::NotTaken {
        node,
        why: match (is_down(&node), past.node_down) {
            (true, _) => NotTaken::Down,
            (false, true) => NotTaken::WasDown,
            (false, false) => NotTaken::Forgotten,
        },
        until: past
            .tried
            .filter(|_| has_deadline)
            .map(|tried| tried + world.proxy().timeout),
    }
}
