//! Decides what became of a request: the fate of its entry, and apart from that, what its client has heard.

use std::ops::RangeInclusive;
use std::sync::Arc;

use flotilla_raft::{LogIndex, NodeId, Term};
use flotilla_simulator::sim::kv::{Operation, Response};
use flotilla_simulator::sim::{
    ClientFinding, OperationFailure, OperationRecord, Outcome, RequestState, SearchStatus, Server,
    World,
};

use super::SEARCHED_MAX;
use crate::observed::{ObservedRun, Occasion, OperationEntry, Removal, Witness};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RequestStanding {
    pub entry: EntryStanding,
    pub heard: ClientKnowledge,
}

/// A retried request has several entries. The one that has come furthest counts, and of equal ones the latest.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EntryStanding {
    /// Also for a read that needs no entry.
    NotAppended,
    /// A long load has displaced its record.
    Forgotten,
    Open(OperationEntry),
    /// In fact, or because a leader has declared it so.
    Committed(OperationEntry),
    /// The server that appended it has lost it. Another server may still have a copy.
    Deleted(OperationEntry, Removal),
    /// That server still has it, but other entries are committed instead.
    Superseded(OperationEntry),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ClientKnowledge {
    NoResult(MissingResult),
    Saved,
    /// This takes a violation.
    SavedButLost,
    Value(Option<Arc<str>>),
    /// A compare-and-set found this value instead of the expected one.
    Mismatch(Option<Arc<str>>),
    /// A read or a compare-and-set found this value, and missed a saved write.
    Stale(Option<Arc<str>>),
    Refused,
}

/// The state of an operation whose client has no result. The headline and every view only word this.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MissingResult {
    /// The client waits for a reply, or looks for a server.
    Awaited,
    /// The network has lost the write or its reply, so only a retry brings a result.
    NoReply,
    /// The server has crashed before its reply. The client no longer waits, and the write stays open for a retry.
    ServerCrashed,
    /// The server has replied that it cannot tell the outcome. By Raft's rules, it has stepped down. The write stays open, too.
    ReplyWithoutResult,
    /// The operation has ended, after a timeout or with its session.
    GivenUp,
}

impl MissingResult {
    /// `None` if the client knows that the operation has succeeded or failed.
    pub fn of(record: &OperationRecord, world: &World) -> Option<Self> {
        match record.outcome {
            Outcome::Ok(_) | Outcome::Failed(_) => None,
            Outcome::Unknown => Some(Self::GivenUp),
            Outcome::Pending => Some(Self::of_open(record.number, world)),
        }
    }

    fn of_open(number: u64, world: &World) -> Self {
        match world.request_state(number) {
            Some(RequestState::Unknown) if world.has_lost_connection(number) => Self::ServerCrashed,
            Some(RequestState::Unknown) => Self::ReplyWithoutResult,
            _ if world.is_unanswered(number) => Self::NoReply,
            Some(RequestState::Sent(_) | RequestState::WaitsForLeader) | None => Self::Awaited,
        }
    }

    pub const fn is_awaited(self) -> bool {
        matches!(self, Self::Awaited | Self::NoReply)
    }
}

impl RequestStanding {
    pub(crate) fn of(number: u64, run: ObservedRun<'_>) -> Option<Self> {
        Some(Self {
            entry: EntryStanding::of(number, run.witness),
            heard: ClientKnowledge::of(run.world.operation(number)?, run),
        })
    }
}

impl EntryStanding {
    pub(crate) fn of(number: u64, witness: &Witness) -> Self {
        let standings = witness
            .entries_of(number)
            .map(|entry| entry.map_or(Self::Forgotten, |entry| Self::of_entry(entry, witness)));
        standings
            .min_by_key(Self::rank)
            .unwrap_or(Self::NotAppended)
    }

    pub(crate) fn of_entry(entry: OperationEntry, witness: &Witness) -> Self {
        let is_committed = if witness.is_lookalike(entry) {
            Some(false)
        } else {
            is_committed(entry.index, entry.term, witness)
        };
        match (is_committed, witness.removal_after(entry)) {
            (Some(true), _) => Self::Committed(entry),
            (_, Some(removal)) => Self::Deleted(entry, removal),
            (Some(false), None) => Self::Superseded(entry),
            (None, None) => Self::Open(entry),
        }
    }

    const fn rank(&self) -> u8 {
        match self {
            Self::Committed(_) => 0,
            Self::Open(_) => 1,
            Self::Forgotten => 2,
            Self::Deleted(..) | Self::Superseded(_) | Self::NotAppended => 3,
        }
    }
}

/// `None` while the entry can still go either way. No entry can follow a committed one of a later term.
pub(crate) fn is_committed(index: LogIndex, term: Term, witness: &Witness) -> Option<bool> {
    if witness.is_committed(index, term) || witness.committed_term(index) == Some(term) {
        return Some(true);
    }

    let (last_index, last_term) = witness.last_committed_entry()?;
    (last_index >= index || last_term > term).then_some(false)
}

impl ClientKnowledge {
    pub(crate) fn of(record: &OperationRecord, run: ObservedRun<'_>) -> Self {
        let number = record.number;
        match &record.outcome {
            Outcome::Ok(Response::Value(value) | Response::Mismatch(value))
            | Outcome::Failed(OperationFailure::Mismatch(value))
                if run.monitor.stale_reads().contains(&number) =>
            {
                Self::Stale(value.clone())
            }
            Outcome::Ok(Response::Value(value)) => Self::Value(value.clone()),
            Outcome::Ok(Response::Mismatch(value))
            | Outcome::Failed(OperationFailure::Mismatch(value)) => Self::Mismatch(value.clone()),
            Outcome::Ok(Response::Done) if !run.monitor.is_safe() && is_lost(number, run) => {
                Self::SavedButLost
            }
            Outcome::Ok(Response::Done) => Self::Saved,
            Outcome::Failed(OperationFailure::NotLeader(_) | OperationFailure::Down(_)) => {
                Self::Refused
            }
            Outcome::Unknown => Self::NoResult(MissingResult::GivenUp),
            Outcome::Pending => Self::NoResult(MissingResult::of_open(number, run.world)),
        }
    }
}

fn is_saved(record: &OperationRecord) -> bool {
    !record.operation.is_read() && matches!(record.outcome, Outcome::Ok(_))
}

fn is_lost(operation: u64, run: ObservedRun<'_>) -> bool {
    let mut entries = run.witness.entries_of(operation).peekable();
    entries.peek().is_some()
        && entries.all(|entry| entry.is_some_and(|entry| is_gone(entry, run.world)))
}

/// `true` if no log has the entry, or if a leader that lacks it has committed an entry of a later term.
fn is_gone(entry: OperationEntry, world: &World) -> bool {
    let mut lacking = 0;
    for server in world.servers() {
        let log = server.log();
        let has_lookalike = log
            .get(entry.index)
            .is_some_and(|own| entry.is_lookalike_of(own));
        if log.covers(entry.index, entry.term) && !has_lookalike {
            continue;
        }
        if server.is_leader() && log.term_at(server.commit_index()) > Some(entry.term) {
            return true;
        }
        lacking += 1;
    }
    lacking == world.servers().len()
}

/// For a stale read, the latest write of its key that was saved before it began.
pub(crate) fn missed_write<'a>(
    read: &OperationRecord,
    run: ObservedRun<'a>,
) -> Option<&'a OperationRecord> {
    if !run.monitor.stale_reads().contains(&read.number) {
        return None;
    }

    saved_before(read, run).max_by_key(|write| write.began)
}

/// A write that was saved before a read began, and that the replying server had not applied. Where writes overlap, only
/// the log shows their order.
pub(crate) fn unapplied_write<'a>(
    read: &OperationRecord,
    run: ObservedRun<'a>,
) -> Option<&'a OperationRecord> {
    saved_before(read, run).find(|write| had_not_applied(read, write, run))
}

/// `true` if the write is committed, and the server that replied to the read is known not to have applied it.
pub(crate) fn had_not_applied(
    read: &OperationRecord,
    write: &OperationRecord,
    run: ObservedRun<'_>,
) -> bool {
    run.chronicle.replier(read.number, run.world).is_some_and(|replier| {
let standing = EntryStanding::of(write.number, run.witness);
matches!(standing, EntryStanding::Committed(entry) if entry.index > replier.commit_index)
})
}

fn saved_before<'a>(
    read: &OperationRecord,
    run: ObservedRun<'a>,
) -> impl Iterator<Item = &'a OperationRecord> {
    (1..read.number)
        .rev()
        .take(SEARCHED_MAX)
        .filter_map(move |number| run.world.operation(number))
        .filter(|write| {
            is_saved(write)
                && write.operation.key() == read.operation.key()
                && write.ended <= read.began
        })
}

/// A write of a read's key that the read has not seen, and did not have to. A saved one is preferred, because it surprises more.
pub(crate) fn overlapping_write<'a>(
    read: &OperationRecord,
    run: ObservedRun<'a>,
) -> Option<&'a OperationRecord> {
    let Outcome::Ok(Response::Value(found)) = &read.outcome else {
        return None;
    };
    if run.monitor.linearizability().verdict() == Some(false) {
        return None;
    }

    let nearby = read.number.saturating_sub(SEARCHED_MAX as u64)..read.number + SEARCHED_MAX as u64;
    let unseen = nearby
        .rev()
        .filter_map(|number| run.world.operation(number))
        .filter(|other| !other.operation.is_read() && other.operation.key() == read.operation.key())
        .filter(|write| write.began.is_some_and(|began| Some(began) < read.ended))
        .take_while(|write| match &write.operation {
            Operation::Put { value, .. } => found.as_ref() != Some(value),
            Operation::Delete { .. } => found.is_some(),
            _ => false,
        });

    let overlapping = unseen.filter(|write| match write.outcome {
        Outcome::Pending => !matches!(
            EntryStanding::of(write.number, run.witness),
            EntryStanding::Deleted(..) | EntryStanding::Superseded(_)
        ),
        Outcome::Ok(_) => write.ended > read.began,
        Outcome::Failed(_) | Outcome::Unknown => false,
    });
    overlapping.min_by_key(|write| !is_saved(write))
}

/// A later press for the same key, which was saved while this write was open, and whose entry comes first in the log.
pub(crate) fn overtaking_write<'a>(
    write: &OperationRecord,
    run: ObservedRun<'a>,
) -> Option<&'a OperationRecord> {
    let ObservedRun { world, witness, .. } = run;
    let committed = |number| {
        let entries = witness.entries_of(number).flatten();
        entries
            .filter(|entry| witness.is_committed(entry.index, entry.term))
            .map(|entry| entry.index)
    };
    if !run.is_correct_and_safe() {
        return None;
    }

    let index = committed(write.number).min()?;
    world
        .requests()
        .filter(|&later| later > write.number)
        .filter(|&later| committed(later).max().is_some_and(|last| last < index))
        .filter_map(|later| world.operation(later))
        .filter(|later| is_saved(later) && later.operation.key() == write.operation.key())
        .max_by_key(|later| committed(later.number).max())
}

/// The committed entry with which a saved write took effect. The later ones are retries.
pub(crate) fn effective_entry(request: u64, run: ObservedRun<'_>) -> Option<OperationEntry> {
    let witness = run.witness;
    let entries = witness.entries_of(request).flatten();
    let committed =
        entries.filter(|entry| is_committed(entry.index, entry.term, witness) == Some(true));

    // An entry of an expired session has no effect, and the client has sent the write again.
    if witness.operation_history(request).session_expired.is_some() {
        committed.max_by_key(|entry| entry.index)
    } else {
        committed.min_by_key(|entry| entry.index)
    }
}

/// `true` for a saved write that had taken effect before its last attempt.
pub(crate) fn is_recognised_retry(write: &OperationRecord, run: ObservedRun<'_>) -> bool {
    if let Some(trail) = run.world.trail(write.number) {
        return trail.was_already_saved;
    }

    let tried = run.witness.operation_history(write.number).tried;
    let commit =
        effective_entry(write.number, run).and_then(|entry| run.witness.commit(entry.index));
    commit.is_some_and(|commit| Some(commit.at) < tried)
}

/// `true` if a server has replied to the last attempt of an open request, and the network has lost that result.
pub(crate) fn has_lost_result(record: &OperationRecord, world: &World) -> bool {
    let lost = world
        .trail(record.number)
        .and_then(|trail| trail.lost.as_ref());
    record.outcome == Outcome::Pending
        && lost.is_some_and(|(leg, ..)| leg.has_result() && leg.attempt == record.tries)
}

/// The action that has sent a request, or the last one that has retried it.
pub(crate) fn last_press(request: u64, run: ObservedRun<'_>) -> Option<Occasion> {
    let retry = run.chronicle.last_retry(request);
    retry.or_else(|| run.chronicle.request(request))
}

/// `true` while no server has the last attempt of a request: it has yet to leave, to arrive, or to come back refused.
pub(crate) fn is_between_servers(request: u64, world: &World) -> bool {
    world.request_state(request) == Some(RequestState::WaitsForLeader)
        || world.is_travelling(request)
}

/// `true` if a request has met a setback, and its client is trying the next server.
pub fn is_searching(request: u64, world: &World) -> bool {
    let trail = world.trail(request);
    trail.is_some_and(|trail| !trail.findings.is_empty()) && is_between_servers(request, world)
}

/// `true` if a server has just overwritten its copy of an entry, among these indices.
pub(crate) fn is_overwritten_copy(
    entry: OperationEntry,
    server: &Server,
    deleted: RangeInclusive<LogIndex>,
    run: ObservedRun<'_>,
) -> bool {
    // By Log Matching, it had all earlier entries of the term with which its log ended.
    let (last_term, _) = run.chronicle.backlogs.of(server.id()).previous_end;
    let is_first = entry.index == *deleted.start() && server.deleted_term == Some(entry.term);

    (is_first || entry.term == last_term)
        && deleted.contains(&entry.index)
        && !server.log().covers(entry.index, entry.term)
}

/// A server whose hint the client beside `beside` has followed in vain, and the leader that it named. `None` unless a
/// request still searches, and that leader is still in office and out of reach.
pub fn blocked_hint(world: &World, beside: NodeId) -> Option<(NodeId, NodeId)> {
    world
        .client_beside(beside)?
        .open_requests()
        .find_map(|request| {
            let Some(SearchStatus::OutOfReach(out_of_reach)) = world.search_status(request) else {
                return None;
            };

            let mut findings = world
                .trail(request)?
                .findings
                .iter()
                .map(|&(finding, _)| finding);
            let has_tried = findings
                .clone()
                .any(|finding| finding == ClientFinding::Unreachable(out_of_reach));
            findings.find_map(|finding| match finding {
                ClientFinding::Hint { by, leader } | ClientFinding::UselessHint { by, leader } => {
                    (has_tried && leader == out_of_reach).then_some((by, leader))
                }
                _ => None,
            })
        })
}
