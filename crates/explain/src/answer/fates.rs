//! Answers why a write has its fate, and what its retry has done.

use flotilla_raft::{LogIndex, NodeId};
use flotilla_simulator::sim::{Server, World};

use super::reasoner::Reasoner;
use super::silence::explain_ended_reign;
use super::{Description, clients, elections, holdups, lab_clients, logs};
use crate::facts::{
    EntryStanding, FateChange, Holdup, WriteFate, current_leader, effective_entry,
    first_overwritten, has_fates, is_committed, old_leader_with, overtaking_write, recent_indices,
};
use crate::narration::{FateQuestion, NamedWrite, write_at};
use crate::observed::majority::log_end;
use crate::observed::{ObservedRun, OperationEntry, Period};
use crate::state::{Subject, Why};
use crate::wording::{CauseNote, InWords, Principle, Reason, Several, TheClient, WriteName};

pub(super) fn explain(why: &mut Reasoner<'_>, asked: &FateQuestion) -> Option<Principle> {
    let write = &asked.write;
    let rule = match asked.fate {
        WriteFate::Survived => return survived(why, write),
        WriteFate::Saved => return saved(why, write.request),
        WriteFate::Gone => return gone(why, write),
        WriteFate::Committed => without_result(why, write),
        WriteFate::Stuck => stuck(why, write),
        WriteFate::Uncommitted => uncommitted(why, write),
        WriteFate::Untaken => untaken(why, write),
    };
    let rule_of_details = details_of_open_write(why, write.request);

    // A leader that has refused the write had been found.
    let is_refused =
        asked.fate == WriteFate::Untaken && rule_of_details == Some(Principle::TRANSFER);
    if is_refused { rule_of_details } else { rule }
}

fn without_result(why: &mut Reasoner<'_>, write: &NamedWrite) -> Option<Principle> {
    let entry = effective_entry(write.request, why.run)?;
    why.say(Reason::CommittedWithoutResult(
        write.name.clone(),
        entry.index,
        write.client,
        write.request,
    ));
    Some(Principle::SESSION)
}

fn stuck(why: &mut Reasoner<'_>, write: &NamedWrite) -> Option<Principle> {
    let leader = old_leader_with(write.request, why.run)?;
    why.say(Reason::StuckAtOldLeader(
        leader,
        write.name.clone(),
        write.request,
    ));
    why.say_each(lab_clients::cut_off_with_old_leader(
        write.request,
        why.world,
    ));
    Some(Principle::TWO_LEADERS)
}

fn uncommitted(why: &mut Reasoner<'_>, write: &NamedWrite) -> Option<Principle> {
    why.say(Reason::OnlyAppended(write.name.clone(), write.request));
    let EntryStanding::Open(entry) = EntryStanding::of(write.request, why.run.witness) else {
        return Some(Principle::OVERWRITE);
    };

    let heir = current_leader(why.world).filter(|leader| {
        leader.log().covers(entry.index, entry.term)
            && entry.term < leader.hard_state().current_term
    });
    match heir {
        Some(heir) if heir.lacks_own_entry() => holdups::lacks_own_entry(why, heir.id()),
        Some(_) => Some(Principle::OWN_TERM),
        None => Some(Principle::COMMIT),
    }
}

fn untaken(why: &mut Reasoner<'_>, write: &NamedWrite) -> Option<Principle> {
    why.say(Reason::NotAppended(write.name.clone(), write.request));
    if let Some(holdup) = Holdup::of(write.request, why.world) {
        holdups::explain(why, write.request, holdup);
    }
    Some(Principle::FIND_LEADER)
}

/// Adds the answer to a click on the write, without the state of its latest attempt. Returns that answer's rule.
fn details_of_open_write(why: &mut Reasoner<'_>, request: u64) -> Option<Principle> {
    let state = Why::in_run(Subject::Operation(request), why.run)?;
    let mut details = Description::of(&state, why.run);
    details.retain(|reason| {
        !reason.is_about_attempt() && !matches!(reason, Reason::AttemptIsCommitted(..))
    });
    why.say_each(details);

    let rule = clients::explain_state_of(why, request);
    why.say_each(prospect_of_request(request, why.run));
    rule
}

fn saved(why: &mut Reasoner<'_>, request: u64) -> Option<Principle> {
    let (entry, rule) = committed(why, request)?;
    recognition(why, request);
    let record = why.world.operation(request)?;
    why.say(Reason::Confirmed(
        record.answered_by?,
        TheClient::of(request, why.world),
        InWords(record.ended?),
        request,
    ));
    rest_on_retry(why, request);

    if rule == Principle::COMMIT {
        logs::late_commit(why, entry.index, entry.at);
    }
    Some(rule)
}

pub(super) fn needless_retry(why: &mut Reasoner<'_>, request: u64) -> Option<Principle> {
    recognition(why, request);
    committed(why, request)?;
    why.only_faults(|why| clients::retry(why, request));
    rest_on_retry(why, request);
    Some(Principle::SESSION)
}

/// Says that a server has answered a retry from the session of one of the lab's clients. `None` if none has.
fn recognition(why: &mut Reasoner<'_>, request: u64) -> Option<()> {
    let world = why.world;
    world
        .trail(request)
        .filter(|trail| trail.was_already_saved)?;

    let client = TheClient::of(request, world).0?;
    let server = world.operation(request)?.answered_by?;
    why.say(Reason::RecognisedRetry(client, server, request));
    Some(())
}

pub(super) fn rest_on_retry(why: &mut Reasoner<'_>, request: u64) {
    if let Some(retry) = why.run.chronicle.last_retry(request) {
        why.moment(retry, CauseNote::Retry(request));
    }
}

pub(super) fn late_write(why: &mut Reasoner<'_>, request: u64) -> Option<Principle> {
    let record = why.world.operation(request)?;
    let later = overtaking_write(record, why.run)?;
    let own_name = WriteName::of(&record.operation);
    let later_name = WriteName::of(&later.operation);

    why.say(Reason::OrderInLog(
        own_name.clone(),
        effective_entry(request, why.run)?.index,
        later_name.clone(),
        effective_entry(later.number, why.run)?.index,
    ));
    why.say(Reason::WasStillOpen(own_name, later_name, request));

    why.rest_on_request(request);
    why.rest_on_request(later.number);
    rest_on_retry(why, request);
    Some(Principle::APPEND)
}

fn survived(why: &mut Reasoner<'_>, write: &NamedWrite) -> Option<Principle> {
    let (entry, _) = committed(why, write.request)?;
    let (crashed, crash) = why.leadership.losses.last_crash?;
    let reign = why.leadership.latest_reign()?;
    why.say(Reason::OnlyHolderWins(
        write.name.clone(),
        reign.leader,
        entry.index,
    ));

    why.rest_on_crash(crashed, crash);
    elections::explain_rise_of(why, reign);
    Some(Principle::UP_TO_DATE)
}

fn gone(why: &mut Reasoner<'_>, write: &NamedWrite) -> Option<Principle> {
    let entry = FateChange::of(why.world.operation(write.request)?, why.run)?.entry?;
    why.say(Reason::LeftUncommitted(
        entry.node,
        write.name.clone(),
        entry.index,
        entry.term,
    ));

    why.rest_on_request(write.request);
    if let Some(heir) = logs::heir_of(why, entry.index, entry.term) {
        why.only_faults(|why| logs::kept_from_heir(why, entry.node, entry.index, entry.at, heir));
        elections::explain_rise_of(why, heir);
        if let Some(removal) = why.run.witness.removal_after(entry) {
            logs::explain_lost_unwritten(why, entry.node, entry.index, Period::instant(removal.at));
            why.relies_on(heir.leader, entry.node, removal.at);
        }
    } else {
        why.admit_gap();
    }

    why.say(Reason::OthersAreCommitted(entry.index, entry.term));
    why.say(Reason::NeverApplied(write.name.clone(), write.request));
    Some(Principle::OVERWRITE)
}

/// Says how a write was committed, and how a leader came to know. Returns its entry, and the rule for that leader.
fn committed(why: &mut Reasoner<'_>, request: u64) -> Option<(OperationEntry, Principle)> {
    let entry = effective_entry(request, why.run)?;
    let OperationEntry { index, term, .. } = entry;
    let commit = why.run.witness.commit(index)?;
    let write = WriteName::of(&why.world.operation(request)?.operation);
    why.rest_on_request(request);

    if commit.term == term {
        why.say(Reason::CommittedWrite(commit.leader, write, index, term));
        why.say_each(
            commit
                .on
                .map(|holders| Reason::HadOnDisk(Several(holders), index, term)),
        );
        return Some((entry, Principle::COMMIT));
    }

    why.say(commit_in_fact(write, entry, why.run));
    why.say(Reason::LearnedByOwnEntry(
        commit.leader,
        commit.index,
        commit.term,
        index,
    ));

    if let Some(reign) = why.leadership.reign_in(term) {
        why.silently(|why| explain_ended_reign(why, reign, None));
    }
    if let Some(reign) = why.leadership.reign_in(commit.term) {
        elections::explain_rise_of(why, reign);
    }
    Some((entry, Principle::OWN_TERM))
}

/// For a committed entry that no leader has counted in its own term.
fn commit_in_fact(write: WriteName, entry: OperationEntry, run: ObservedRun<'_>) -> Reason {
    if run.witness.is_committed_indirectly(entry.index) {
        Reason::CommittedIndirectly(write, entry.index, entry.term)
    } else {
        Reason::CommittedUnnoticed(write, entry.index, entry.term)
    }
}

/// Says that a write which still waits is committed. `None` if it is not.
pub(super) fn earlier_commit(request: u64, run: ObservedRun<'_>) -> Option<Reason> {
    let entry = effective_entry(request, run).filter(|_| has_fates(run))?;
    let write = WriteName::of(&run.world.operation(request)?.operation);

    Some(if run.witness.last_committed() < Some(entry.index) {
        commit_in_fact(write, entry, run)
    } else {
        let client = TheClient::of(request, run.world);
        Reason::CommittedWithoutResult(write, entry.index, client, request)
    })
}

/// Says that the newest write up to this index of a server's log may still be committed. `None` if it is committed, or if
/// it can never be.
pub(super) fn prospect(holder: NodeId, last: LogIndex, run: ObservedRun<'_>) -> Option<Reason> {
    let holder = run.world.server(holder).filter(|_| has_fates(run))?;
    let (index, write) =
        recent_indices(last).find_map(|index| Some((index, write_at(holder, index)?)))?;
    let term = holder.log().term_at(index)?;

    let overwritten = first_overwritten(holder, run.world, run.witness, run.monitor);
    if is_committed(index, term, run.witness).is_some()
        || overwritten.is_some_and(|first| first <= index)
    {
        return None;
    }

    // Only the leader of an entry's own term may count its copies (§5.4.2).
    if let Some(leader) = current_leader(run.world)
        && leader.hard_state().current_term == term
        && may_keep_majority(leader, run.world)
    {
        return Some(Reason::MayStillCommit(write, leader.id(), index, term));
    }

    let servers = run.world.servers().iter();
    let mut holders = servers.filter(|server| server.log().covers(index, term));
    holders
        .any(|holder| has_electable_log(holder, run.world))
        .then_some(Reason::MayCommitIndirectly(write, index, term))
}

/// `false` once so many servers are in later terms that the others are no majority.
fn may_keep_majority(leader: &Server, world: &World) -> bool {
    let term = leader.hard_state().current_term;
    let all = world.servers().iter();
    let followers = all.filter(|server| server.hard_state().current_term <= term);
    world
        .configuration_of(leader)
        .is_quorum(followers.map(Server::id).collect())
}

/// `true` if a majority could vote for this log, whether or not those servers run now.
fn has_electable_log(server: &Server, world: &World) -> bool {
    let all = world.servers().iter();
    let voters = all.filter(|voter| log_end(voter) <= log_end(server));
    world
        .configuration_of(server)
        .is_quorum(voters.map(Server::id).collect())
}

/// The same for a write whose entry is still in the log of the leader that appended it.
fn prospect_of_request(request: u64, run: ObservedRun<'_>) -> Option<Reason> {
    let EntryStanding::Open(entry) = EntryStanding::of(request, run.witness) else {
        return None;
    };
    prospect(entry.node, entry.index, run)
}
