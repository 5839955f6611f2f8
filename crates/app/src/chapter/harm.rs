//! Finds the harm that a figure's missing rule has done by its last caption.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use flotilla_explain::facts::EntryStanding;
use flotilla_explain::{Explained, Run};
use flotilla_raft::{LogIndex, NodeId, NodeSet, Span, Term};
use flotilla_simulator::scenario::lesson::RuleSwitch;
use flotilla_simulator::scenario::{Advance, FigureScript};
use flotilla_simulator::sim::kv::{Operation, Response};
use flotilla_simulator::sim::{OperationRecord, Outcome, RequestState, Server, World};

use super::lanes::LaneRecorder;
use crate::session::view::{Chip, Label, RequestFlaw};

/// A picture has room for so many terms, waiting clients, and keys of a store.
const TERMS_MAX: usize = 5;
const WAITS_MAX: usize = 2;
const KEYS_MAX: usize = 3;

#[derive(Clone, PartialEq, Debug)]
pub enum FigureHarm {
    /// Has the terms up to the one with several leaders.
    TwoLeaders(Vec<TermLeaders>),
    LostWrite(Box<VanishedWrite>),
    /// Two servers have applied equally many entries, with different results.
    DifferentStores(Vec<ServerStore>),
    /// A saved write, and a later read that has returned an older value, in a history that is not linearizable.
    MissedWrite(Box<[OperationRecord; 2]>),
    RivalEntries(Box<RivalEntries>),
    /// Has the latest terms without a leader, or waiting clients, or both.
    Stall(Vec<TermLeaders>, Vec<ClientWait>),
    /// Has the time since the last write was saved.
    LaggingStores(Vec<ServerStore>, Span),
}

/// A term, and all servers that have been its leader.
pub type TermLeaders = (Term, NodeSet);
/// An operation, and the time since its client asked for it.
pub type ClientWait = (Operation, Span);

#[derive(Clone, PartialEq, Debug)]
pub struct VanishedWrite {
    pub entry: Chip,
    pub write: OperationRecord,
    /// A later read that has missed the write.
    pub read: Option<OperationRecord>,
}

/// Different entries at one index, each with a server whose commitIndex has covered it.
#[derive(Clone, PartialEq, Debug)]
pub struct RivalEntries {
    pub first: (NodeId, Chip),
    pub second: (NodeId, Chip),
    /// `true` if no server that is up still stores the first.
    is_first_lost: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ServerStore {
    pub server: NodeId,
    pub applied: LogIndex,
    /// The first keys on which the stores differ, each with this server's value.
    pub values: Vec<(Arc<str>, Option<Arc<str>>)>,
    /// `true` if it differs from the store that has applied most. Among equals, the leader's counts.
    pub differs: bool,
}

impl FigureHarm {
    /// The worst harm of a kind that Raft's side does not show at the same moment.
    pub(crate) fn of(figure: &FigureScript) -> Option<Self> {
        let end = figure.captions(RuleSwitch::Without).last()?.at;
        let right = figure.runs.run_at(RuleSwitch::With, end, end);
        let wrong = figure.runs.run_at(RuleSwitch::Without, end, end);

        let kinds = [
            lost_write,
            different_stores,
            missed_write,
            rival_entries,
            two_leaders,
            stall,
            lagging_stores,
        ];
        kinds
            .into_iter()
            .filter(|find| find(&right).is_none())
            .find_map(|find| find(&wrong))
    }

    pub(super) fn lost_entry(&self) -> Option<Chip> {
        match self {
            Self::LostWrite(lost) => Some(lost.entry),
            Self::RivalEntries(rivals) => rivals.is_first_lost.then_some(rivals.first.1),
            Self::TwoLeaders(_)
            | Self::DifferentStores(_)
            | Self::MissedWrite(_)
            | Self::Stall(..)
            | Self::LaggingStores(..) => None,
        }
    }

    pub(super) const fn shows_replies(&self) -> bool {
        matches!(self, Self::LostWrite(_) | Self::MissedWrite(_))
    }
}

fn two_leaders(run: &Run) -> Option<FigureHarm> {
    let terms = terms(run);
    let shared = terms.iter().position(|(_, leaders)| leaders.len() > 1)?;
    Some(FigureHarm::TwoLeaders(latest(&terms[..=shared])))
}

fn lost_write(run: &Run) -> Option<FigureHarm> {
    let flawed = |flaw| {
        let records = run.world().operations().iter();
        records.filter(move |record| RequestFlaw::of(run, record.number) == Some(flaw))
    };
    let write = flawed(RequestFlaw::Lost).next()?;
    let read = flawed(RequestFlaw::Stale)
        .find(|read| read.operation.key() == write.operation.key() && read.began >= write.ended);

    let entry = match run.request_standing(write.number)?.entry {
        EntryStanding::Open(entry)
        | EntryStanding::Committed(entry)
        | EntryStanding::Deleted(entry, _)
        | EntryStanding::Superseded(entry) => entry,
        EntryStanding::NotAppended | EntryStanding::Forgotten => return None,
    };
    Some(FigureHarm::LostWrite(Box::new(VanishedWrite {
        entry: Chip {
            index: entry.index.0,
            term: entry.term,
            label: Label::of_operation(&write.operation),
            ..Chip::default()
        },
        write: write.clone(),
        read: read.cloned(),
    })))
}

fn different_stores(run: &Run) -> Option<FigureHarm> {
    let stores = stores(run.world())?;
    let disagree = stores.iter().any(|one| {
        stores
            .iter()
            .any(|other| one.applied == other.applied && one.values != other.values)
    });
    disagree.then_some(FigureHarm::DifferentStores(stores))
}

fn missed_write(run: &Run) -> Option<FigureHarm> {
    if run.monitor().linearizability().verdict() != Some(false) {
        return None;
    }

    let records = run.world().operations();
    records.iter().rev().find_map(|read| {
        let Outcome::Ok(Response::Value(found)) = &read.outcome else {
            return None;
        };
        let write = records.iter().rev().find(|write| {
            is_saved(write)
                && write.operation.key() == read.operation.key()
                && write.ended <= read.began
        })?;

        // The read may also return the value of a later write, which has no reply yet.
        let is_fresh = records
            .iter()
            .filter(|other| other.number >= write.number)
            .any(|other| match &other.operation {
                Operation::Put { value, .. } | Operation::Cas { value, .. } => {
                    found.as_ref() == Some(value)
                }
                Operation::Delete { .. } => found.is_none(),
                Operation::Get { .. } => false,
            });
        (!is_fresh).then(|| FigureHarm::MissedWrite(Box::new([write.clone(), read.clone()])))
    })
}

fn is_saved(record: &OperationRecord) -> bool {
    !record.operation.is_read() && matches!(record.outcome, Outcome::Ok(_))
}

fn rival_entries(run: &Run) -> Option<FigureHarm> {
    let world = run.world();
    first_commits(run).into_iter().find_map(|(owner, first)| {
        let index = LogIndex(first.index);
        let mut up = world.servers().iter().filter(|server| server.is_up());
        let second = up
            .clone()
            .filter(|server| server.commit_index() >= index)
            .filter_map(|server| Some((server.id(), Chip::in_log(server, index, world)?)))
            .find(|(_, entry)| entry.term != first.term)?;

        Some(FigureHarm::RivalEntries(Box::new(RivalEntries {
            first: (owner, first),
            second,
            is_first_lost: !up.any(|server| server.keeps(index, first.term)),
        })))
    })
}

/// For each index, the first server whose commitIndex reached it, with its entry. A crash erases that, so the run is replayed.
fn first_commits(shown: &Run) -> Vec<(NodeId, Chip)> {
    let mut run = Run::new(shown.script().clone(), shown.world().seed());
    let mut commits = Vec::new();
    let mut reached = LogIndex::ZERO;
    while run.ticks() < shown.ticks() && run.advance(shown.world().now()) != Advance::Idle {
        for server in run.world().servers() {
            let entries = server.log().iter_from(LogIndex(reached.0 + 1));
            for (index, _) in entries.take_while(|&(index, _)| index <= server.commit_index()) {
                commits.extend(
                    Chip::in_log(server, index, run.world()).map(|entry| (server.id(), entry)),
                );
                reached = index;
            }
        }
    }
    commits
}

fn stall(run: &Run) -> Option<FigureHarm> {
    let world = run.world();
    let terms = terms(run);
    let leaderless = terms.rsplit(|(_, leaders)| !leaders.is_empty()).next()?;

    let waiting = world.operations().iter().filter(|record| {
        record.outcome == Outcome::Pending
            && world.request_state(record.number) != Some(RequestState::Unknown)
    });
    let waits: Vec<ClientWait> = waiting
        .take(WAITS_MAX)
        .map(|record| (record.operation.clone(), world.now().since(record.asked)))
        .collect();

    if leaderless.is_empty() && waits.is_empty() {
        return None;
    }
    Some(FigureHarm::Stall(latest(leaderless), waits))
}

fn lagging_stores(run: &Run) -> Option<FigureHarm> {
    let world = run.world();
    let saved = world.operations().iter().filter(|record| is_saved(record));
    let last = saved.filter_map(|record| record.ended).max()?;
    Some(FigureHarm::LaggingStores(
        stores(world)?,
        world.now().since(last),
    ))
}

fn terms(run: &Run) -> Vec<TermLeaders> {
    let mut terms = BTreeMap::new();
    for (&server, bars) in &LaneRecorder::new(run).catch_up(run).terms {
        for bar in bars.iter().filter(|bar| bar.state.term > Term::ZERO) {
            let leaders = terms.entry(bar.state.term).or_insert(NodeSet::EMPTY);
            leaders.extend(bar.state.leads.then_some(server));
        }
    }

    // The run does not know who led the terms of its starting state.
    let start = Run::new(run.script().clone(), run.world().seed());
    let servers = start.world().servers().iter();
    let given = servers.map(|server| server.hard_state().current_term).max();
    terms.retain(|&term, leaders| Some(term) > given || !leaders.is_empty());
    terms.into_iter().collect()
}

fn latest(terms: &[TermLeaders]) -> Vec<TermLeaders> {
    terms[terms.len().saturating_sub(TERMS_MAX)..].to_vec()
}

/// The stores of the servers that are up. `None` if they are all equal.
fn stores(world: &World) -> Option<Vec<ServerStore>> {
    let servers = Vec::from_iter(world.servers().iter().filter(|server| server.is_up()));
    let furthest = servers
        .iter()
        .max_by_key(|server| (server.last_applied(), server.is_leader()))?;
    let differs = |server: &Server, key: &str| server.store().get(key) != furthest.store().get(key);

    let pairs = servers.iter().flat_map(|server| server.store().iter());
    let mut keys = BTreeSet::from_iter(pairs.map(|(key, _)| key.clone()));
    keys.retain(|key| servers.iter().any(|server| differs(server, key)));
    if keys.is_empty() {
        return None;
    }

    let stores = servers.iter().map(|server| ServerStore {
        server: server.id(),
        applied: server.last_applied(),
        values: keys
            .iter()
            .take(KEYS_MAX)
            .map(|key| (key.clone(), server.store().get(key).cloned()))
            .collect(),
        differs: keys.iter().any(|key| differs(server, key)),
    });
    Some(stores.collect())
}
