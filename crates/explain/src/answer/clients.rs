//! Answers the questions about clients' operations.

use flotilla_raft::{NodeId, NodeSet, Refusal, RequestWait, Time};
use flotilla_simulator::clause::Clause;
use flotilla_simulator::sim::{
    ClientFinding, Happening, OperationFailure, OperationRecord, OperationStep, Outcome, ReadMode,
    RequestState, Server, World,
};

use super::description::{Description, awaited_no_op, first_own_entry};
use super::reasoner::Reasoner;
use super::silence::{self, explain_ended_reign};
use super::{blame, damage, elections, lab_clients, lag, logs};
use crate::facts::{
    BlamedFaults, EntryStanding, MessageRoute, SEARCHED_MAX, has_lost_result, is_between_servers,
    overlapping_write, reach,
};
use crate::observed::{Career, FaultKind, Period};
use crate::state::{Subject, Why};
use crate::wording::{Capital, CauseNote, InWords, Principle, Reason, TheClient, WriteName};

/// The clauses on which the reason for a served read rests.
const READ_CLAUSES: &[Clause] = &[
    Clause::ReadConfirm,
    Clause::ReadOwnTerm,
    Clause::LastApplied,
];

pub(super) fn read(why: &mut Reasoner<'_>, server: NodeId, operation: u64) -> Option<Principle> {
    if why.run.monitor.stale_reads().contains(&operation) {
        return damage::wrong_result(why, operation);
    }

    why.rest_on_request(operation);
    if let Some(write) = overlapping_write(why.world.operation(operation)?, why.run) {
        why.say(Reason::Overlapped(
            WriteName::of(&write.operation),
            operation,
        ));
        why.rest_on_request(write.number);
    }

    let has_used_lease = why.run.chronicle.has_used_lease(operation, why.world);
    Some(match why.world.config().raft.reads {
        ReadMode::Local => {
            why.say(Reason::LocalRead(server));
            why.setting(CauseNote::LocalReads);
            Principle::FOLLOWER_READ
        }
        ReadMode::Log => {
            why.say(Reason::ReadInLog(server));
            Principle::COMMIT
        }
        ReadMode::Lease if has_used_lease.is_none() => {
            why.give_up();
            Principle::READ
        }
        ReadMode::Lease if has_used_lease == Some(true) => {
            why.say_by_rules(Reason::LeaseRead(server), READ_CLAUSES);
            why.setting(CauseNote::Leases);
            Principle::LEASE
        }
        ReadMode::ReadIndex | ReadMode::Lease => {
            why.say_by_rules(Reason::ConfirmedRead(server), READ_CLAUSES);
            own_entry_came_first(why, operation);
            Principle::READ
        }
    })
}

/// Says that a new leader first had to commit an entry of its own term. `None` if it had done so before the read began.
fn own_entry_came_first(why: &mut Reasoner<'_>, operation: u64) -> Option<()> {
    let read = why.world.operation(operation)?;
    let ended = read.ended.filter(|_| why.run.is_correct_and_safe())?;
    let reign = why.leadership.latest_reign_at(ended)?;
    let leader = why.world.server(reign.leader)?;
    let index = first_own_entry(leader).filter(|&index| {
        leader
            .log()
            .term_at(index.previous())
            .is_some_and(|term| term < reign.term)
    })?;

    let commit = why.run.witness.commit(index)?;
    if commit.term == reign.term && read.asked < commit.at && commit.at <= ended {
        why.say(Reason::OwnEntryCameFirst(reign.leader, index, operation));
    }
    Some(())
}

/// Says how a read ended without a value, and what it had waited for.
pub(super) fn failed_read(why: &mut Reasoner<'_>, operation: u64) -> Option<Principle> {
    let state = Why::in_run(Subject::Operation(operation), why.run)?;
    why.say_each(Description::of(&state, why.run));
    explain_state_of(why, operation).or(Some(Principle::FIND_LEADER))
}

/// Says that a load asks faster than its clients get results, and what has delayed one of the latest.
pub(super) fn skipped_operations(why: &mut Reasoner<'_>) -> Option<Principle> {
    let world = why.world;
    why.say(Reason::QueuesAreFull);

    // Only a write tells what delays a commit.
    let served = || {
        let newest_first = world.operations().iter().rev();
        newest_first.filter(|record| matches!(record.outcome, Outcome::Ok(_)))
    };
    let write = served()
        .take(SEARCHED_MAX)
        .find(|record| !record.operation.is_read());
    let Some(served) = write.or_else(|| served().next()) else {
        return Some(Principle::COMMIT);
    };
    let took = served.ended?.since(served.began?);
    let queued = served.began?.since(served.asked);
    why.say(Reason::WaitedInQueue(
        InWords(queued),
        InWords(took),
        served.number,
    ));

    if let EntryStanding::Committed(entry) = EntryStanding::of(served.number, why.run.witness) {
        logs::late_commit(why, entry.index, entry.at);
    }
    Some(if served.operation.is_read() {
        Principle::READ
    } else {
        Principle::COMMIT
    })
}

/// `None` unless a follower knew how far to apply the log for a read, and had not got that far.
fn lagging_follower(why: &mut Reasoner<'_>, id: NodeId, operation: u64) -> Option<Principle> {
    let server = why.world.server(id)?;
    let present = server.request_wait(|request| World::operation_of(request) == operation);
    let waited = why.run.witness.operation_history(operation).waited;
    let earlier = waited.filter(|&(at, _)| at == id).map(|(_, wait)| wait);
    let RequestWait::Apply { index, .. } = earlier.or(present)? else {
        return None;
    };

    why.say(Reason::HadNotApplied(id, index));
    let term = server.log().last_term();
    why.only_faults(|why| lag::lack(why, id, Default::default(), term));
    Some(Principle::FOLLOWER_READ)
}

pub(super) fn unserved(why: &mut Reasoner<'_>, id: NodeId, operation: u64) -> Option<Principle> {
    let world = why.world;
    let server = world.server(id)?;
    let record = world.operation(operation)?;
    let period = Period::new(record.asked, record.ended.unwrap_or(world.now()));
    why.rest_on_request(operation);

    // Whatever has happened to the server since, it had replied.
    if has_lost_result(record, world) {
        return lab_clients::loss(why, operation);
    }
    // The transfer may have ended while its refusal was on the way.
    for happening in world.happenings() {
        if let Happening::Operation {
            number,
            step: OperationStep::Refused(_, Refusal::HandsOver { to }),
        } = *happening
            && number == operation
        {
            return Some(transferring(why, id, to));
        }
    }
    if let Some(principle) = overwritten(why, operation) {
        return Some(principle);
    }
    if explain_was_down_on_arrival(why, id, operation)
        || explain_left_office(why, id, record, period)
        || explain_was_stopped(why, id, operation, period)
    {
        // A successor matters only once the reply is overdue.
        if record.ended.is_none() && logs::trip(why, period.start).end < period.end {
            elections::no_successor(why, id);
        }
        return Some(Principle::FIND_LEADER);
    }

    // The present faults have no part in an operation that has ended, or at a server that has confirmed a read.
    let confirmed = match why.run.witness.operation_history(operation).waited {
        Some((leader, RequestWait::Round { answered, .. })) if leader == id => answered,
        _ => NodeSet::EMPTY,
    };
    if period.end < world.now()
        || !confirmed
            .difference(reach(server, world).nodes().union(id.into()))
            .is_empty()
    {
        let mut reigns = why.career(id).into_iter().flat_map(Career::reigns);
        if !reigns.any(|reign| reign.covers(period.end)) {
            return Some(not_leader(why, id, record, period));
        }
        why.say(no_reply(id, operation, world));
        return blame::name_lack_of_quorum(why, id, confirmed, period).then(|| {
            if record.operation.is_read() {
                rule_of_waiting_read(why, id, period.end)
            } else {
                Principle::MAJORITY
            }
        });
    }
    if let Some((successor, _)) = server.node()?.transfer() {
        return Some(transferring(why, id, successor));
    }
    if server.is_leader() {
        why.say(no_reply(id, operation, world));
        let wait = server.request_wait(|request| World::operation_of(request) == operation);
        if matches!(wait, Some(RequestWait::OwnTerm { .. })) {
            why.say_each(awaited_no_op(server));
        }
        let awaited = match wait {
            Some(RequestWait::Commit { index }) => Some(index),
            Some(RequestWait::OwnTerm { .. })
                if !server.raft().no_op && server.lacks_own_entry() =>
            {
                why.setting(CauseNote::NoNoOp);
                return Some(Principle::READ);
            }
            Some(RequestWait::OwnTerm { .. }) => Some(server.commit_index().next()),
            _ => None,
        };
        return logs::no_commit(why, id, awaited);
    }
    Some(not_leader(why, id, record, period))
}

fn no_reply(server: NodeId, operation: u64, world: &World) -> Reason {
    Reason::NoReply(Capital(TheClient::of(operation, world)), server, operation)
}

/// The rule by which a leader had to hear from a majority before it served a read.
pub(super) fn rule_of_waiting_read(why: &mut Reasoner<'_>, leader: NodeId, at: Time) -> Principle {
    if explain_handed_over_lease(why, leader, at) {
        Principle::LEASE
    } else {
        Principle::READ
    }
}

/// Names the transfer with which a leader had to give up its lease. Returns `false` unless its successor had taken over.
pub(super) fn explain_handed_over_lease(why: &mut Reasoner<'_>, leader: NodeId, at: Time) -> bool {
    let reign = why.career(leader).and_then(|career| career.reign.as_ref());
    let Some(rival) = reign.and_then(|reign| reign.rival.as_ref()) else {
        return false;
    };
    let told = rival.candidacy.occasion.at;

    why.world.config().raft.reads == ReadMode::Lease
        && rival.candidacy.told_by == Some(leader)
        && told <= at
        && why.rest_on_last(FaultKind::Transfer, told).is_some()
}

fn transferring(why: &mut Reasoner<'_>, id: NodeId, successor: NodeId) -> Principle {
    why.say(Reason::Transferring(id, successor));
    why.rest_on_last(FaultKind::Transfer, why.world.now());
    blame::name(why, MessageRoute::round_trip(id, successor, why.now()));
    Principle::TRANSFER
}

/// Says that the leader left office while the operation waited, and what had held the operation up until then.
fn explain_left_office(
    why: &mut Reasoner<'_>,
    id: NodeId,
    record: &OperationRecord,
    period: Period,
) -> bool {
    let asked = why.run.chronicle.request(record.number);
    let entry = why
        .run
        .witness
        .entries_of(record.number)
        .flatten()
        .find(|entry| entry.node == id);
    let reigns = why.career(id).into_iter().flat_map(Career::reigns);
    let found = reigns
        .filter(|reign| entry.is_none_or(|entry| entry.term <= reign.term))
        .filter_map(|reign| Some((reign, reign.end.as_ref()?.0)))
        .find(|(_, left)| {
            period.contains(left.at) && asked.is_none_or(|asked| asked.event <= left.event)
        });
    let Some((reign, left)) = found else {
        return false;
    };

    // The reign in which it took the request is forgotten.
    if entry.is_some_and(|entry| entry.term < reign.term) {
        why.say(no_reply(id, record.number, why.world));
        why.admit_gap();
        return true;
    }

    if why
        .faults
        .of(FaultKind::Down(id))
        .any(|fault| fault.began == left)
    {
        why.say(Reason::CrashedBeforeReply(id, record.number));
        why.rest_on_crash(id, left);
    } else {
        if let Some(entry) = entry {
            why.say(Reason::HadAppended(id, entry.index));
        }
        explain_ended_reign(why, reign, Some(id));
        silence::ground_of_step_down(why, reign);
    }

    let since = entry.map_or(period.start.max(reign.won.at), |entry| entry.at);
    if logs::trip(why, since).end < left.at {
        if entry.is_some() {
            logs::held_back(why, id, since);
        }
        // A read needs no disk of the leader.
        let confirmed = entry.map_or(id.into(), |entry| reign.confirmers(entry.index));
        blame::name_lack_of_quorum(why, id, confirmed, Period::new(since, left.at));
    }
    true
}

/// A request may come to a server long after the operation began. A server that has appended it got an earlier attempt.
fn explain_was_down_on_arrival(why: &mut Reasoner<'_>, id: NodeId, operation: u64) -> bool {
    let Some((server, arrival)) = why.run.chronicle.found_down(operation) else {
        return false;
    };
    let witness = why.run.witness;
    let has_appended = witness
        .entries_of(operation)
        .flatten()
        .any(|entry| entry.node == id);

    server == id
        && !has_appended
        && explain_was_stopped(why, id, operation, Period::instant(arrival))
}

/// Says that the server was down, which loses a request, or that it is paused. A pause that has ended only delayed it.
fn explain_was_stopped(why: &mut Reasoner<'_>, id: NodeId, operation: u64, period: Period) -> bool {
    let faults = why.faults;
    let crashes = faults.of(FaultKind::Down(id));
    let first = crashes
        .filter(|crash| crash.held_in(period) || period.contains(crash.began.at))
        .last();
    let Some(crash) = first else {
        let own = BlamedFaults::on(
            why.run,
            MessageRoute::one_way(id, id, Period::instant(period.end)),
        );
        return own.name(why);
    };

    let on_arrival = Period::instant(period.start);
    if crash.held_in(on_arrival) {
        why.say(match why.end_of(crash) {
            Some(end) => Reason::DownUntil(id.into(), InWords(end), on_arrival),
            None => Reason::Down(id.into(), on_arrival),
        });
    } else {
        // A pause may have kept the request unread until the crash.
        let just_before = Period::instant(Time(crash.began.at.0.saturating_sub(1)));
        blame::name(why, MessageRoute::one_way(id, id, just_before));
        why.say(Reason::CrashedBeforeReply(id, operation));
    }
    why.rest_on(crash);
    true
}

fn not_leader(
    why: &mut Reasoner<'_>,
    id: NodeId,
    record: &OperationRecord,
    period: Period,
) -> Principle {
    if let Some(rule) = lagging_follower(why, id, record.number) {
        return rule;
    }

    let is_for_followers =
        record.operation.is_read() && why.world.config().raft.reads != ReadMode::Log;
    why.say(if is_for_followers {
        Reason::NoLeaderToAsk(id)
    } else {
        Reason::NotLeader(id)
    });

    let silent_since = why.leadership.silent_since(id).min(period.start);
    let since = silence::listening_since(why, id, silent_since, period.end);
    let silence = Period::new(since, period.end);
    let refusal = why.run.witness.operation_history(record.number).refused;
    let knows_none = match refusal {
        Some((_, refusal)) => refusal == Refusal::NotLeader { leader: None },
        None => why
            .world
            .server(id)
            .and_then(Server::node)
            .is_some_and(|node| node.leader().is_none()),
    };

    // A follower asks its leader only once, so a read waits in vain if that exchange fails. The leader replies only
    // when a quorum has confirmed it.
    let asking = logs::trip(why, period.start);
    if is_for_followers
        && asking.end < period.end
        && let Some(reign) = why.leadership.latest_reign_at(period.start)
        && !blame::name(why, MessageRoute::inquiry(id, reign.leader, asking))
    {
        blame::name_lack_of_quorum(why, reign.leader, reign.leader.into(), asking);
    }
    let latest = why.leadership.latest_reign_at(period.end);
    match latest {
        None if why.leadership.latest_reign().is_some() => {}
        Some(reign)
            if knows_none && silence::explain_was_removed(why, id, reign.leader, period.end) => {}
        Some(reign) if silence::explain_has_left(why, id, reign, silence) => {}
        Some(reign) if is_for_followers => {
            blame::name(why, MessageRoute::inquiry(id, reign.leader, silence));
        }
        Some(reign)
            if knows_none && blame::name(why, MessageRoute::one_way(reign.leader, id, silence)) => {
        }
        Some(reign) => why.moment(reign.won, CauseNote::Won(reign.leader, reign.term)),
        None => why.say(Reason::NoLeaderYet),
    }
    // Without the fault, it would have known no leader either.
    if knows_none
        && let Some(reign) = latest
        && reign
            .end
            .as_ref()
            .is_some_and(|(left, _)| left.at <= period.end)
    {
        explain_ended_reign(why, reign, Some(id));
    }

    if is_for_followers {
        Principle::FOLLOWER_READ
    } else {
        Principle::FIND_LEADER
    }
}

/// `None` unless the leader that appended the operation's last entry has deleted it.
fn overwritten(why: &mut Reasoner<'_>, operation: u64) -> Option<Principle> {
    let EntryStanding::Deleted(entry, removal) = EntryStanding::of(operation, why.run.witness)
    else {
        return None;
    };
    logs::removed(why, entry.node, removal, Some(entry))
}

pub(super) fn retry(why: &mut Reasoner<'_>, operation: u64) -> Option<Principle> {
    let is_saved = matches!(why.world.operation(operation)?.outcome, Outcome::Ok(_));
    let client = TheClient::of(operation, why.world);
    let rule = if is_saved {
        Principle::SESSION
    } else {
        Principle::EXPIRY
    };
    why.rest_on_request(operation);
    if !is_saved {
        why.say(Reason::SessionGone(client, operation));
        idle_session(why, operation);
        lab_clients::loss(why, operation);
    } else if let Some(letter) = client.0
        && why.world.trail(operation)?.was_already_saved
    {
        let server = why.world.operation(operation)?.answered_by?;
        why.say(Reason::RecognisedRetry(letter, server, operation));
        if idle_session(why, operation).is_some() {
            why.say(Reason::ExpiresByEntry);
        }
        if let Some(principle) = lab_clients::loss(why, operation) {
            return Some(principle);
        }
    }

    // A transfer, or the end of the first leader, made the retry necessary.
    if let Some((leader, Refusal::HandsOver { to })) =
        why.run.witness.operation_history(operation).refused
    {
        why.say(Reason::Transferring(leader, to));
        let record = why.world.operation(operation)?;
        let end = record.ended.unwrap_or(why.world.now());
        why.rest_on_last(FaultKind::Transfer, end);
        blame::name(
            why,
            MessageRoute::round_trip(leader, to, Period::new(record.asked, end)),
        );
        // A refused attempt leaves nothing that a session could recognise.
        if is_saved && why.run.witness.entries_of(operation).count() == 1 {
            return Some(Principle::TRANSFER);
        }
    }
    if let Some(first) = why.run.witness.entries_of(operation).flatten().last()
        && let Some(reign) = why.leadership.reign_in(first.term)
    {
        why.silently(|why| explain_ended_reign(why, reign, None));
    }
    Some(rule)
}

/// Says how long a session had been idle before the last attempt. `None` unless that is longer than its timeout.
fn idle_session(why: &mut Reasoner<'_>, operation: u64) -> Option<()> {
    let witness = why.run.witness;
    let tried = witness.operation_history(operation).tried?;
    let entries = witness.entries_of(operation).flatten();
    let earlier =
        entries.filter(|entry| entry.at < tried && witness.is_committed(entry.index, entry.term));
    let last_use = earlier.map(|entry| entry.at).max();

    let idle = tried.since(last_use.unwrap_or(why.world.operation(operation)?.asked));
    let timeout = why.world.config().clients.session_timeout;
    (idle > timeout).then(|| {
        why.say(Reason::SessionWasIdle(InWords(idle), timeout, operation));
        why.setting(CauseNote::SessionTimeout(timeout));
    })
}

/// The causes of an operation's state. It has reasons where the truth differs from what its client knows.
pub(super) fn explain_state_of(why: &mut Reasoner<'_>, operation: u64) -> Option<Principle> {
    let world = why.world;
    let Some(trail) = world.trail(operation) else {
        return state_at_server(why, operation);
    };

    let record = world.operation(operation)?;
    let is_nowhere = is_between_servers(operation, world);
    let has_expired = why
        .run
        .witness
        .operation_history(operation)
        .session_expired
        .is_some();
    let is_told_by_its_retry = match record.outcome {
        Outcome::Unknown => has_expired,
        Outcome::Ok(_) => trail.was_already_saved,
        _ => false,
    };
    if world.lost_leg_of(operation).is_some() || has_lost_result(record, world) && !is_nowhere {
        lab_clients::loss(why, operation)
    } else if is_told_by_its_retry && !record.operation.is_read() {
        retry(why, operation)
    } else if has_expired && is_nowhere {
        let timeout = world.config().clients.session_timeout;
        why.say(Reason::SessionGone(
            TheClient::of(operation, world),
            operation,
        ));
        why.rest_on_request(operation);
        why.setting(CauseNote::SessionTimeout(timeout));
        Some(Principle::EXPIRY)
    } else if is_nowhere || record.outcome == Outcome::Unknown {
        lab_clients::search(why, operation)
    } else if record.operation.is_read() && matches!(record.outcome, Outcome::Ok(_)) {
        why.only_faults(|why| earlier_attempts(why, record));
        state_at_server(why, operation)
    } else {
        state_at_server(why, operation).or_else(|| lab_clients::search(why, operation))
    }
}

/// Names what held up a read before some server served it.
fn earlier_attempts(why: &mut Reasoner<'_>, read: &OperationRecord) -> Option<()> {
    for &(finding, at) in &why.world.trail(read.number)?.findings {
        if let ClientFinding::Silent(server) | ClientFinding::SteppedDown(server) = finding
            && why
                .career(server)
                .is_some_and(|career| career.reigns().any(|reign| reign.covers(read.asked)))
        {
            blame::name_lack_of_quorum(why, server, server.into(), Period::new(read.asked, at));
        }
    }
    lab_clients::search(why, read.number).map(drop)
}

fn state_at_server(why: &mut Reasoner<'_>, operation: u64) -> Option<Principle> {
    let record = why.world.operation(operation)?;
    let period = Period::new(record.asked, record.ended.unwrap_or(why.world.now()));
    why.rest_on_request(operation);

    match record.outcome {
        Outcome::Ok(_) if record.operation.is_read() => read(why, record.answered_by?, operation),
        Outcome::Ok(_) | Outcome::Failed(OperationFailure::Mismatch(_)) => {
            let EntryStanding::Committed(entry) = EntryStanding::of(operation, why.run.witness)
            else {
                return None;
            };
            if record.tries == 1
                && let Some(reign) = why.leadership.reign_in(entry.term)
                && reign.won.at > record.asked
            {
                why.say(Reason::AwaitedLeader(
                    reign.leader,
                    reign.term,
                    InWords(reign.won.at),
                ));
                elections::explain_rise_of(why, reign);
                if let Some(earlier) = why.leadership.latest_reign_at(record.asked) {
                    why.silently(|why| explain_ended_reign(why, earlier, None));
                }
            }
            logs::late_commit(why, entry.index, entry.at);
            why.has_reasons().then_some(Principle::COMMIT)
        }
        Outcome::Failed(OperationFailure::Down(server)) => why
            .silently(|why| explain_was_stopped(why, server, operation, period))
            .then_some(Principle::FIND_LEADER),
        Outcome::Failed(OperationFailure::NotLeader(_))
            if let Some((leader, Refusal::HandsOver { to })) =
                why.run.witness.operation_history(operation).refused =>
        {
            why.rest_on_last(FaultKind::Transfer, period.end);
            blame::name(why, MessageRoute::round_trip(leader, to, period));
            Some(Principle::TRANSFER)
        }
        Outcome::Failed(OperationFailure::NotLeader(server)) if record.operation.is_read() => {
            Some(not_leader(why, server, record, period))
        }
        Outcome::Failed(OperationFailure::NotLeader(server)) => {
            if let Some((_, Refusal::NotLeader { leader: None })) =
                why.run.witness.operation_history(operation).refused
            {
                why.only_faults(|why| _ = not_leader(why, server, record, period));
            }
            Some(Principle::FIND_LEADER)
        }
        Outcome::Pending
            if why.world.request_state(operation) == Some(RequestState::WaitsForLeader) =>
        {
            why.silently(elections::no_leader)
        }
        // The description tells what keeps that leader unaware now, but not why it missed the commit.
        Outcome::Pending
            if let EntryStanding::Committed(entry) =
                EntryStanding::of(operation, why.run.witness)
                && let Some(reign) = why.leadership.reign_in(entry.term)
                && reign.end.is_none()
                && reign.rival.is_some() =>
        {
            let trip = logs::trip(why, entry.at);
            blame::name_lack_of_quorum(why, entry.node, reign.confirmers(entry.index), trip);
            why.silently(|why| unserved(why, entry.node, operation))
                .or(Some(Principle::COMMIT))
        }
        // The description can tell only that no reply came.
        Outcome::Unknown
            if record.operation.is_read()
                && let Some(server) = record.direct =>
        {
            why.only_faults(|why| unserved(why, server, operation))
        }
        Outcome::Pending | Outcome::Unknown => overwritten(why, operation)
            .or_else(|| why.silently(|why| unserved(why, record.asked_of?, operation))),
    }
}
