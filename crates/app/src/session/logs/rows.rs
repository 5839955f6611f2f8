//! Makes the views of the logs, with the marks that the table puts on them.

use std::ops::Range;
use std::rc::Rc;

use flotilla_explain::facts::{self, first_where, marks};
use flotilla_explain::{Explained, Run};
use flotilla_raft::{
    AppendResult, Body, Configuration, Entry, Log, LogIndex, NodeSet, Payload, RuleChange, Term,
};
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_simulator::sim::{Server, World, is_starting_entry};

use crate::session::counters::{self, ToldCounter};
use crate::session::view::{Chip, Copies, Counted, Label, LogView, ProgressView, SceneSnapshot};

const SNAPSHOT_PAIRS_MAX: usize = 8;

/// Replaces the views only if they have changed.
pub(crate) fn renew(shown: &mut Rc<[LogView]>, run: &Run, told: ToldCounter) {
    let world = run.world();
    let witness = run.witness();

    // Under load, these marks would only flicker.
    let is_calm = !world.under_load();
    let mut logs = Vec::from_iter(world.servers().iter().map(|server| LogView {
        id: server.id(),
        down: !server.is_up(),
        has_restarted: server.starts() > 1,
        leads: server.is_leader(),
        log: shown_log(server, world),
        commit: server.commit_index(),
        applied: server.last_applied(),
        durable: durable(server, world),
        hard_state: server.hard_state(),
        durable_state: if loses_unwritten(server, world) {
            server.durable_hard_state()
        } else {
            server.hard_state()
        },
        keeps_term: !has_rule(server, RuleChange::ForgetTerm),
        keeps_vote: !has_rule(server, RuleChange::ForgetTerm)
            && !has_rule(server, RuleChange::ForgetVote),
        differing: marks::differing(world, witness, server),
        conflicting: conflicting(run, server),
        first_overwritten: first_overwritten(run, server),
        snapshot_pairs: Rc::default(),
        has_old_copies: is_calm && marks::has_old_copies(world, witness, server),
        is_stranded: has_hollow_star(server, world),
        members_at_start: members_at_start(server, world),
        progress: progress(world, server),
        copies: copies(world, server, told),
        region: world.config().regions.of(server.id()),
        confirmation: facts::Confirmation::of(server.id(), world, witness),
        awaited: is_calm.then(|| awaited(world, server)).flatten(),
    }));
    if logs
        .iter()
        .map(fingerprint)
        .eq(shown.iter().map(fingerprint))
    {
        return;
    }

    // Decoding a snapshot is too slow for every view.
    if is_calm {
        for (view, server) in logs.iter_mut().zip(world.servers()) {
            let (base_index, _) = view.log.base();
            if let Some(snapshot) = snapshot(server, world, None)
                && snapshot.last_index == base_index.0
            {
                view.snapshot_pairs = snapshot.pairs;
            }
        }
    }
    *shown = logs.into();
}

/// The values that tell whether a view has changed. By Log Matching, logs that end alike are equal, so it has no entries.
fn fingerprint(view: &LogView) -> impl PartialEq {
    let log = &view.log;
    let ends = (log.first_index(), log.last_index(), log.last_term());
    let marks = [view.commit, view.applied, view.durable];
    let role = (view.down, view.leads, view.is_stranded, &view.progress);
    let replication = (view.copies, &view.awaited, view.has_old_copies);
    let states = (
        view.hard_state,
        view.durable_state,
        view.keeps_term,
        view.keeps_vote,
    );
    let conflicts = (&view.differing, &view.conflicting, view.first_overwritten);
    (
        view.id,
        view.region,
        view.confirmation,
        role,
        ends,
        marks,
        states,
        conflicts,
        replication,
    )
}

/// A paused leader could still reach the others. Once they have a later leader, they would refuse it.
pub(crate) fn has_hollow_star(server: &Server, world: &World) -> bool {
    let term = server.hard_state().current_term;
    let is_later = |other: &Server| {
        other.log().last_term() > term
            || other.is_leader() && other.hard_state().current_term > term
    };
    let is_replaced =
        server.is_leader() && server.is_paused() && world.servers().iter().any(is_later);
    is_replaced || marks::is_stranded(world, server)
}

const fn has_rule(server: &Server, change: RuleChange) -> bool {
    server.raft().policy.contains(change)
}

/// `true` if a crash takes what the server has not yet written to its disk.
fn loses_unwritten(server: &Server, world: &World) -> bool {
    server.is_up() && server.writes_under_way() > 0 && world.disk_of(server).lose_unsynced
}

/// The last entry that a crash would leave.
pub(crate) fn durable(server: &Server, world: &World) -> LogIndex {
    if loses_unwritten(server, world) {
        server.durable_index()
    } else {
        server.log().last_index()
    }
}

fn first_overwritten(run: &Run, server: &Server) -> Option<LogIndex> {
    facts::first_overwritten(server, run.world(), run.witness(), run.monitor())
}

/// The indices that are drawn in red.
pub(crate) fn conflicting(run: &Run, server: &Server) -> Range<u64> {
    match first_overwritten(run, server) {
        Some(first) => first.0..server.log().last_index().0 + 1,
        None => marks::differing(run.world(), run.witness(), server),
    }
}

/// The last entry that a server has only in its snapshot.
pub(crate) fn log_base(server: &Server, world: &World) -> (LogIndex, Term) {
    let log = server.log();
    let recorded = world.recorded_snapshot(server.id());
    let recorded = recorded.and_then(|index| Some((index, log.term_at(index)?)));
    recorded.unwrap_or(log.base())
}

fn shown_log(server: &Server, world: &World) -> Log<SharedCommand> {
    let mut log = server.log().clone();
    let base = log_base(server, world);
    if base != log.base() {
        log.compact(base);
    }
    log
}

/// The last index that a server has declared committed, even if a crash has made every server forget that.
pub(crate) fn declared(run: &Run) -> LogIndex {
    let world = run.world();
    let servers = world.servers().iter();
    let highest_commit = servers
        .clone()
        .map(Server::commit_index)
        .max()
        .unwrap_or_default();
    let last = servers
        .map(|server| server.log().last_index())
        .max()
        .unwrap_or_default();

    let is_open = |index| marks::committed_term(world, run.witness(), LogIndex(index)).is_none();
    first_where(highest_commit.0 + 1..last.0 + 1, &is_open).map_or(last, |open| LogIndex(open - 1))
}

fn progress(world: &World, leader: &Server) -> Vec<ProgressView> {
    world
        .servers()
        .iter()
        .filter_map(|other| {
            let progress = leader.node()?.progress(other.id())?;
            Some(ProgressView {
                of: other.id(),
                match_index: progress.match_index(),
                next_index: progress.next_index(),
            })
        })
        .collect()
}

fn copies(world: &World, leader: &Server, told: ToldCounter) -> Option<Copies> {
    let counter = counters::of_server(leader, world, told)?;
    let Counted::Copies(index) = counter.of else {
        return None;
    };

    let is_open = !counter.is_complete;
    let replying = is_open.then(|| replying(world, leader, index));
    let is_newest = index == leader.log().last_index();
    let awaiting_disk = (is_open && is_newest).then(|| marks::awaiting_disk(world, leader));
    Some(Copies {
        index,
        term: leader.log().term_at(index)?,
        confirmed: counter.quorums,
        is_committed: counter.is_complete,
        replying: replying.unwrap_or_default(),
        awaiting_disk: awaiting_disk.unwrap_or_default(),
    })
}

/// The servers whose confirmation of this entry is on its way to the leader.
fn replying(world: &World, leader: &Server, index: LogIndex) -> NodeSet {
    let messages = world.flights().map(|flight| flight.message());
    let confirmations = messages.filter(|message| {
        let Body::AppendEntriesReply {
            result: AppendResult::Matched { match_index },
            ..
        } = message.body
        else {
            return false;
        };
        message.to == leader.id()
            && message.term == leader.hard_state().current_term
            && match_index >= index
            && world.carries(message.from, message.to)
    });
    confirmations.map(|message| message.from).collect()
}

/// The entries on their way that would extend a server's log, and the term of their sender.
fn awaited(world: &World, server: &Server) -> Option<(Range<u64>, Term)> {
    let log = server.log();
    let ends = world.flights().filter_map(|flight| {
        let message = flight.message();
        let Body::AppendEntries {
            prev_log_index,
            prev_log_term,
            entries,
            ..
        } = &message.body
        else {
            return None;
        };

        let arrives =
            message.to == server.id() && server.is_up() && world.carries(message.from, message.to);
        let fits = message.term >= server.hard_state().current_term
            && log.covers(*prev_log_index, *prev_log_term);
        // The crash of its sender can still stop the copy of a request.
        let has_left = flight.sent() < world.now() || world.open_requests().next().is_none();
        (has_left && arrives && fits)
            .then(|| (prev_log_index.0 + entries.len() as u64, message.term))
    });

    let (last, term) = ends.max()?;
    (last > log.last_index().0).then(|| (log.last_index().0 + 1..last + 1, term))
}

/// `owner` has the entry in its log, or has sent it.
pub(crate) fn chip(
    index: u64,
    entry: &Entry<SharedCommand>,
    is_committed: bool,
    owner: &Server,
    world: &World,
) -> Chip {
    let label = match &entry.payload {
        _ if is_starting_entry(LogIndex(index), entry) => Label::default(),
        Payload::Command(command) => Label::of_operation(&command.operation),
        Payload::Recorded(command) => Label::new(&[command]),
        Payload::Noop => Label::new(&[Label::NO_OP]),
        Payload::Unknown => Label::default(),
        Payload::Configuration(after) => {
            let start = members_at_start(owner, world);
            Label::of_configuration(owner.log(), LogIndex(index), after, start)
        }
    };
    Chip {
        index,
        term: entry.term,
        label,
        opens_term: entry.payload == Payload::Noop,
        is_committed,
        ..Chip::default()
    }
}

/// Returns the configuration that is in force before the first entry of a server's log.
pub(crate) fn members_at_start(server: &Server, world: &World) -> Configuration {
    let first = Configuration::new(world.config().nodes);
    server
        .snapshot()
        .map_or(first, |snapshot| snapshot.configuration)
}

pub(crate) fn snapshot(
    server: &Server,
    world: &World,
    before: Option<&SceneSnapshot>,
) -> Option<SceneSnapshot> {
    let snapshot = server.snapshot();
    let (index, term) = match snapshot {
        Some(snapshot) => (snapshot.last_index, snapshot.last_term),
        None => log_base(server, world),
    };
    if index == LogIndex::ZERO {
        return None;
    }
    if before.is_some_and(|snapshot| snapshot.last_index == index.0) {
        return before.cloned();
    }

    // A recorded run has snapshots without a state.
    let state = snapshot.and_then(|snapshot| server.store().restored(&snapshot.data));
    let pairs = state.iter().flat_map(|state| state.iter());
    let pairs = pairs.map(|(key, value)| format!("{key}={value}"));
    Some(SceneSnapshot {
        last_index: index.0,
        term,
        pairs: pairs.take(SNAPSHOT_PAIRS_MAX).collect(),
    })
}
