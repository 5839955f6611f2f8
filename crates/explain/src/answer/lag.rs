//! Answers the questions about a server that is behind: rejections, catching up and snapshots.

use flotilla_raft::{AppendResult, LogIndex, NodeId, NodeSet, Rule, Term, Time};
use flotilla_simulator::clause::Clause;
use flotilla_simulator::sim::{Happening, MessageSummary};

use super::logs::{self, received};
use super::reasoner::Reasoner;
use super::{blame, damage};
use crate::facts::{BlamedFaults, MessageRoute};
use crate::observed::majority::log_end;
use crate::observed::{FaultKind, Initiator, MissedCommit, Period, rules_of};
use crate::wording::{CauseNote, Principle, Reason, Several};

/// The last event is the rejection, or its arrival at the leader.
pub(super) fn rejection(why: &mut Reasoner<'_>, id: NodeId) -> Option<Principle> {
    let follower = why.world.server(id)?;
    let (leader, leaders_term, index) =
        why.world
            .happenings()
            .iter()
            .find_map(|happening| match *happening {
                Happening::Rule(
                    server,
                    Rule::LogMismatch {
                        from,
                        prev_log_index,
                        ..
                    },
                ) if server == id => {
                    Some((from, follower.hard_state().current_term, prev_log_index))
                }
                Happening::Delivered(head) if head.from == id => match head.says {
                    MessageSummary::AppendEntriesReply(AppendResult::Conflict {
                        prev_log_index,
                        ..
                    }) => Some((head.to, head.term, prev_log_index)),
                    _ => None,
                },
                _ => None,
            })?;
    why.say_by_rules(
        Reason::LogsDiffered(id, leader, index),
        &[Clause::AppendPrevious, Clause::AppendConflict],
    );
    why.relies_on(leader, id, why.world.now());

    let rejection = why.run.chronicle.rejections.last(id, leaders_term, index);
    let end = rejection.map_or(log_end(follower), |rejection| rejection.end);
    let term = why
        .world
        .server(leader)?
        .log()
        .term_at(index)
        .unwrap_or_default();
    match rejection.and_then(|rejection| rejection.overtaken) {
        Some(sent) => {
            why.say(Reason::EntryWasOvertaken(id, end.1.next()));
            logs::explain_origin_of(why, leader, index, term);
            let way = MessageRoute::one_way(leader, id, why.since(sent));
            BlamedFaults::on(why.run, way)
                .only(|fault| {
                    matches!(fault.kind, FaultKind::SlowLink(..) | FaultKind::Delayed(..))
                })
                .name(why);
        }
        None => why.only_faults(|why| lack(why, id, end, term)),
    }
    Some(Principle::REPAIR)
}

pub(super) fn behind(why: &mut Reasoner<'_>, id: NodeId) -> Option<Principle> {
    let term = why.world.server(id)?.log().last_term();
    lack(why, id, Default::default(), term);
    let leader = received(id, why.world)?.from;
    why.relies_on(leader, id, why.world.now());

    // A restart that opened the way is a cause, even if an earlier fault gets the blame for the lag.
    let faults = why.faults;
    if let Some(missed) = why.backlog(id).missed
        && let Some(crash) = faults.last(FaultKind::Down(id), why.world.now())
        && let Some(restart) = crash
            .ended
            .filter(|restart| restart.event > missed.occasion.event)
        && BlamedFaults::on(
            why.run,
            MessageRoute::one_way(leader, id, why.since(restart.at)),
        )
        .barriers()
        .is_empty()
    {
        why.moment(restart, CauseNote::Restarted(id));
    }
    Some(Principle::REPAIR)
}

/// Says what these restarted servers had missed.
pub(super) fn caught_up(
    why: &mut Reasoner<'_>,
    servers: Several,
    leader: NodeId,
) -> Option<Principle> {
    let has_snapshot = |&id: &NodeId| {
        let crash = why.faults.last(FaultKind::Down(id), why.world.now());
        let restart = crash.and_then(|crash| crash.ended);
        restart.is_some_and(|restart| why.backlog(id).installed_snapshot >= Some(restart.at))
    };
    let by_snapshot = NodeSet::from_iter(servers.0.iter().filter(has_snapshot));
    let by_entries = servers.0.difference(by_snapshot);
    if !by_snapshot.is_empty() {
        why.say(Reason::CaughtUpBySnapshot(Several(by_snapshot), leader));
    }
    if !by_entries.is_empty() {
        why.say(Reason::HaveLeadersLog(Several(by_entries), leader));
    }

    for id in servers.0.iter() {
        let crash = why.faults.last(FaultKind::Down(id), why.world.now())?;
        let restart = crash.ended?;
        if let Some(missed) = why.backlog(id).missed
            && missed.made_up >= Some(restart.at)
            && servers.0.len() == 1
        {
            why.say(Reason::MissedCommit(id, missed.leader, missed.index));
        }
        why.rest_on(crash);
        why.moment(restart, CauseNote::Restarted(id));
    }
    Some(if by_snapshot.is_empty() {
        Principle::REPAIR
    } else {
        Principle::INSTALL_SNAPSHOT
    })
}

/// Says why a server whose log had this `end` lacked entries of `term`.
pub(super) fn lack(why: &mut Reasoner<'_>, id: NodeId, end: (Term, LogIndex), term: Term) {
    let world = why.world;
    let backlog = why.backlog(id);

    // The last entries of a repair may come a few messages after those that the server had missed.
    let recently = world.config().raft.election_timeout.low();
    let is_current = |made_up: Option<Time>| made_up.is_none_or(|at| world.now() <= at + recently);
    let empty = backlog.empty.filter(|empty| is_current(empty.made_up));
    let missed = backlog
        .missed
        .filter(|missed| is_current(missed.made_up) && end < (missed.term, missed.index));
    // Entries that nobody has kept are not those that it lacks.
    let unwritten = backlog.unwritten.filter(|lost| {
        let is_kept = lost.had.0 == term || why.run.witness.is_committed(lost.first, lost.had.0);
        is_current(lost.made_up) && end < lost.had && is_kept
    });

    let is_explained = match (empty, missed) {
        (Some(empty), _) if !empty.is_wiped => {
            why.say(Reason::StartedEmpty(id));
            why.moment(empty.occasion, CauseNote::Membership(id));
            true
        }
        (Some(wipe), _) => {
            why.say(Reason::DiskLost(id.into()));
            why.say_each(
                wipe.noticed_by
                    .map(|leader| Reason::NoticedLoss(leader, id)),
            );
            damage::rest_on_wipe(why, id, wipe.occasion);
            true
        }
        (None, Some(missed)) => explain_missed_commit(why, id, missed),
        (None, None) => {
            unwritten.is_some_and(|lost| {
                logs::explain_lost_unwritten(why, id, lost.first, Period::instant(lost.crashed))
            }) || missed_uncommitted(why, id, end.1, term).is_some()
        }
    };
    if is_explained {
        return;
    }

    let mut starts = world.config().start.iter();
    if starts.any(|start| start.log.len() as u64 > end.1.0 || start.log.contains(&term)) {
        why.setting(CauseNote::StartingLogs);
    } else {
        why.give_up();
    }
}

fn explain_missed_commit(why: &mut Reasoner<'_>, id: NodeId, missed: MissedCommit) -> bool {
    why.say(Reason::MissedCommit(id, missed.leader, missed.index));

    let commit = missed.occasion.at;
    let note = CauseNote::CommittedWithout(missed.leader, missed.index, id);
    let appended = why.earlier(missed.occasion, note, |why| {
        logs::explain_origin_of(why, missed.leader, missed.index, missed.term)
    });
    let period = Period::new(appended.unwrap_or(commit), commit);
    logs::explain_lost_unwritten(why, id, missed.index, period)
        || explain_kept_from(why, missed.leader, id.into(), period)
}

fn missed_uncommitted(why: &mut Reasoner<'_>, id: NodeId, end: LogIndex, term: Term) -> Option<()> {
    let reign = why.leadership.reign_in(term)?;
    // Later requests have no part in the first gap.
    let first =
        logs::explain_request_of(why, |entry| entry.term == term && entry.index == end.next());
    let appended = first
        .or_else(|| logs::explain_request_of(why, |entry| entry.term == term && entry.index > end));
    let start = appended.map_or(reign.won.at, |entry| entry.at);

    // A crash of the leader that came before the entry could arrive is part of the period.
    let left = reign.end.as_ref().map(|(left, _)| left.at);
    let until = left.unwrap_or(why.world.now());
    let period = Period::new(start, until.max(logs::trip(why, start).end));
    (logs::explain_lost_unwritten(why, id, end.next(), period)
        || explain_kept_from(why, reign.leader, id.into(), period))
    .then_some(())
}

/// Names what kept a leader's entry from these servers. A leader that waits for a reply sends no further entries, so
/// the way back counts if nothing was on the way there.
pub(super) fn explain_kept_from(
    why: &mut Reasoner<'_>,
    leader: NodeId,
    servers: NodeSet,
    period: Period,
) -> bool {
    blame::name(why, MessageRoute::one_way(leader, servers, period))
        || blame::name(why, MessageRoute::round_trip(leader, servers, period))
}

pub(super) fn snapshot(why: &mut Reasoner<'_>, id: NodeId) -> Option<Principle> {
    let leader = received(id, why.world)?.from;
    let (rule, end) = rules_of(id, why.world).find_map(|&rule| match rule {
        Rule::InstallSnapshot { removed, .. } => Some((rule, removed)),
        _ => None,
    })?;

    let base = why.world.server(leader)?.log().base().0;
    if end < base {
        why.say(Reason::Discarded(id, end.next(), leader));
    } else {
        why.quote(id, rule);
    }

    behind(why, id);
    fell_behind_again(why, id, leader);
    discarded(why, leader, end.next().min(base));
    Some(Principle::INSTALL_SNAPSHOT)
}

/// Names the delays that have made the previous snapshot of the same repair come too late.
fn fell_behind_again(why: &mut Reasoner<'_>, id: NodeId, leader: NodeId) -> Option<()> {
    let late = why.run.witness.outdated(id)?;
    if late.leader != leader || late.last < why.backlog(id).missed?.occasion.at {
        return None;
    }

    why.say(Reason::FellBehindAgain(id));
    blame::name(
        why,
        MessageRoute::round_trip(leader, id, Period::instant(late.last)),
    );
    Some(())
}

pub(super) fn compaction(why: &mut Reasoner<'_>, id: NodeId) -> Option<Principle> {
    let server = why.world.server(id)?;
    why.say(Reason::Applied(id, server.last_applied()));
    discarded(why, id, server.snapshot_index())?;
    Some(Principle::COMPACTION)
}

/// Adds the first snapshot that a server took of this entry. `None` if it got the snapshot from a leader.
pub(super) fn discarded(why: &mut Reasoner<'_>, id: NodeId, index: LogIndex) -> Option<()> {
    let faults = why.faults;
    let covering = faults
        .of(FaultKind::Compacted(id))
        .filter(|fault| matches!(fault.note, CauseNote::Compacted(_, last) if last >= index));
    let first = covering.last()?;

    // A snapshot that the server has just taken by itself is no cause of its own.
    if first.began.is_by_action() || first.began.at < why.world.now() {
        why.rest_on(first);
    }
    if first.began.initiator == Initiator::Servers {
        let after = why.world.server(id)?.raft().snapshot_after;
        why.setting(CauseNote::SnapshotAfter(after));
    }
    Some(())
}
