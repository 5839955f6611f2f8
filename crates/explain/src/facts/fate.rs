//! Decides what became of a write, over all its attempts.

use flotilla_raft::{NodeId, Time};
use flotilla_simulator::sim::kv::Response;
use flotilla_simulator::sim::{
    LegLoad, OperationFailure, OperationRecord, Outcome, RequestState, Server, World,
};

use super::{EntryStanding, current_leader, is_committed};
use crate::observed::{ObservedRun, OperationEntry};

/// The first one that holds is the write's fate.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WriteFate {
    /// It was saved before a leader's crash, and a later leader has applied it.
    Survived,
    /// Its client has the result.
    Saved,
    /// An attempt is committed, but its client has no result.
    Committed,
    /// A leader that has been replaced stores it, and the current one does not.
    Stuck,
    /// No attempt can be committed any more, and no further one is under way.
    Gone,
    /// A leader has taken it.
    Uncommitted,
    /// No leader has appended it. It may have reached one that has refused it, or that has not read it yet.
    Untaken,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct FateChange {
    pub fate: WriteFate,
    /// The write has had that fate since about this time.
    pub at: Time,
    /// The attempt that has come furthest.
    pub entry: Option<OperationEntry>,
}

impl WriteFate {
    pub const fn is_saved(self) -> bool {
        matches!(self, Self::Survived | Self::Saved)
    }
}

/// A fate rests on Raft's guarantees. Under a load, the run forgets attempts.
pub(crate) fn has_fates(run: ObservedRun<'_>) -> bool {
    let world = run.world;
    !world.under_load()
        && !world.is_trace()
        && run.is_correct_and_safe()
        && !world.servers().iter().any(Server::was_wiped)
}

impl FateChange {
    /// The same as [`Self::of`] for all the user's writes that the run remembers.
    pub(crate) fn of_all(run: ObservedRun<'_>) -> impl Iterator<Item = (&OperationRecord, Self)> {
        run.world.requests().filter_map(move |number| {
            let write = run.world.operation(number)?;
            Some((write, Self::of(write, run)?))
        })
    }

    /// Assumes [`has_fates`]. `None` for a read, for a failed comparison, and where the run cannot tell.
    pub(crate) fn of(write: &OperationRecord, run: ObservedRun<'_>) -> Option<Self> {
        let entry = match EntryStanding::of(write.number, run.witness) {
            EntryStanding::Forgotten => return None,
            EntryStanding::NotAppended => None,
            EntryStanding::Open(entry)
            | EntryStanding::Committed(entry)
            | EntryStanding::Deleted(entry, _)
            | EntryStanding::Superseded(entry) => Some(entry),
        };
        // An entry of an expired session has no effect, even when it is committed.
        let history = run.witness.operation_history(write.number);

        let (fate, at) = match (&write.outcome, entry) {
            _ if write.operation.is_read() => return None,
            (Outcome::Ok(Response::Done), _) => of_saved(write.ended?, entry?, run),
            (Outcome::Ok(_) | Outcome::Failed(OperationFailure::Mismatch(_)), _) => return None,
            (_, None) => (WriteFate::Untaken, write.asked),
            _ if history.session_expired.is_some() => return None,
            (_, Some(entry)) => (of_taken(write, run), last_change(entry, run)),
        };
        Some(Self { fate, at, entry })
    }
}

fn of_saved(saved: Time, entry: OperationEntry, run: ObservedRun<'_>) -> (WriteFate, Time) {
    let leadership = &run.chronicle.leadership;
    if let Some((_, crash)) = leadership.losses.last_crash
        && saved <= crash.at
        && let Some(reign) = leadership.latest_reign()
        && reign.won.event > crash.event
        && reign.end.is_none()
        && let Some(leader) = run.world.server(reign.leader)
        && leader.last_applied() >= entry.index
    {
        return (WriteFate::Survived, crash.at);
    }
    (WriteFate::Saved, saved)
}

fn of_taken(write: &OperationRecord, run: ObservedRun<'_>) -> WriteFate {
    let ObservedRun { world, witness, .. } = run;
    let attempts = || witness.entries_of(write.number).flatten();
    let verdicts = || attempts().map(|entry| is_committed(entry.index, entry.term, witness));

    if verdicts().any(|verdict| verdict == Some(true)) {
        WriteFate::Committed
    } else if old_leader_with(write.number, run).is_some() {
        WriteFate::Stuck
    } else if verdicts().all(|verdict| verdict == Some(false)) && !is_under_way(write, world) {
        WriteFate::Gone
    } else {
        WriteFate::Uncommitted
    }
}

/// The replaced leader that stores an attempt at a write. `None` if the current leader stores one, and so can commit it.
pub(crate) fn old_leader_with(write: u64, run: ObservedRun<'_>) -> Option<NodeId> {
    let stores = |server: &Server| {
        let mut attempts = run.witness.entries_of(write).flatten();
        attempts.any(|entry| server.log().term_at(entry.index) == Some(entry.term))
    };
    if current_leader(run.world).is_some_and(stores) {
        return None;
    }

    let mut servers = run.world.servers().iter();
    let old_leader = servers.find(|server| server.is_leader() && stores(server));
    old_leader.map(Server::id)
}

/// `true` if a leader may get another attempt without anybody pressing *Retry*.
fn is_under_way(write: &OperationRecord, world: &World) -> bool {
    let number = write.number;
    let tries_again = match world.request_state(number) {
        Some(RequestState::WaitsForLeader) => true,
        Some(RequestState::Sent(_) | RequestState::Unknown) => world.has_auto_retry(),
        None => write.outcome == Outcome::Pending && write.direct.is_none(),
    };

    let mut legs = world.legs();
    tries_again || legs.any(|leg| leg.operation == number && leg.load == LegLoad::Request)
}

/// The last of these: the append, the replacement and the end of its leader, the commit of its index, and its removal.
fn last_change(entry: OperationEntry, run: ObservedRun<'_>) -> Time {
    let reign = run.chronicle.leadership.reign_in(entry.term);
    let replaced = reign.and_then(|reign| Some(reign.rival.as_ref()?.won.at));
    let ended = reign.and_then(|reign| Some(reign.end.as_ref()?.0.at));
    let committed = run.witness.commit(entry.index).map(|commit| commit.at);
    let removed = run.witness.removal_after(entry).map(|removal| removal.at);

    let later = [replaced, ended, committed, removed].into_iter().flatten();
    later.fold(entry.at, Time::max)
}
