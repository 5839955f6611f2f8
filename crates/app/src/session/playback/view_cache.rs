//! Maintains the [`View`]. Each part keeps its `Rc` until it changes, so that its component does not render again.

use std::rc::Rc;
use std::sync::Arc;

use flotilla_explain::{Explained, Run};
use flotilla_raft::{LogIndex, Payload, Term};
use flotilla_simulator::check::Violation;
use flotilla_simulator::sim::{Happening, Server, World};

use crate::session::clients::order::in_list_order;
use crate::session::clients::requests;
use crate::session::cluster::{cuts, intermittent, nodes, operations, own_conditions};
use crate::session::counters::ToldCounter;
use crate::session::logs::featured::FeaturedCache;
use crate::session::logs::rows;
use crate::session::view::{ClientView, SafetyView, StateView, View};

/// The logs with the stores, the operations and the event log are slow to render, so they take turns. One turn is free.
const TABLES: u8 = 4;
const LOGS_TURN: u8 = 0;
const OPERATIONS_TURN: u8 = 2;
const EVENT_LOG_TURN: u8 = 3;

#[derive(Default)]
pub(crate) struct ViewCache {
    view: View,
    /// The table that a view may rebuild. `None` after a jump: the next view rebuilds them all.
    turn: Option<u8>,
    /// Number of turns until every table shows the last event.
    pub(crate) turns_due: u8,
    has_operations: bool,
    pub(crate) featured: FeaturedCache,
}

impl ViewCache {
    /// Invalidates everything. On another branch, the same index and term may hold another entry.
    pub(crate) fn renew(&mut self) {
        self.view.logs = Rc::default();
        self.view.states = Rc::default();
        self.turn = None;
        self.turns_due = TABLES;
        self.has_operations = false;
    }

    pub(crate) fn observe(&mut self, world: &World) {
        self.turns_due = TABLES;

        // Any event can change the reason why an operation waits.
        let changes = world.tally().pending > 0
            || world
                .happenings()
                .iter()
                .any(|happening| matches!(happening, Happening::Operation { .. }));
        self.has_operations &= !changes;
    }

    /// Passes the turn to the next table. One rendering has one turn, however many of its components ask for the view.
    pub(crate) fn pass_turn(&mut self) {
        self.turn = self.turn.map(|turn| (turn + 1) % TABLES);
        self.turns_due = self.turns_due.saturating_sub(1);
    }

    /// Leaves the narration to the caller. `lines` is the end of the event log.
    /// `one_table_per_frame` rebuilds only one table, so the others lag by a few frames.
    pub(crate) fn view(
        &mut self,
        run: &Run,
        clients: Option<Vec<ClientView>>,
        counter: ToldCounter,
        lines: u64,
        one_table_per_frame: bool,
    ) -> View {
        let world = run.world();
        let view = &mut self.view;

        replace(&mut view.nodes, nodes(world));
        replace(&mut view.groups, world.groups().iter().copied());
        replace(&mut view.components, world.sides().into_iter());
        replace(&mut view.cuts, cuts(world));
        replace(&mut view.intermittent, intermittent(world));
        replace(&mut view.link_conditions, own_conditions(world));
        replace(
            &mut view.requests,
            in_list_order(requests::all(run, clients.is_some()), run).into_iter(),
        );
        replace(&mut view.clients, clients.into_iter().flatten());
        renew_safety(&mut view.safety, run);

        let turn = if one_table_per_frame { self.turn } else { None };
        let is_due = |table| turn.is_none_or(|turn| turn == table);
        // The logs and the operations show the same moment as the stage, unless a load changes them all the time.
        let keeps_up = !world.under_load();
        if keeps_up || is_due(LOGS_TURN) {
            rows::renew(&mut view.logs, run, counter);
            renew_states(&mut view.states, world);
            view.committed = run.witness().committed_index();
            view.declared = rows::declared(run);
        }

        // The views in Details render with each new moment. They leave the turn of the logs to the logs.
        if turn != Some(LOGS_TURN) {
            view.now = world.now();
            view.events = world.events();
        }

        if (keeps_up || is_due(OPERATIONS_TURN)) && !self.has_operations {
            self.has_operations = true;
            replace(&mut view.operations, operations(run));
        }
        if is_due(EVENT_LOG_TURN) {
            view.lines = lines;
        }

        if turn.is_none() {
            self.turn = Some(LOGS_TURN);
            self.turns_due = 0;
        }
        view.clone()
    }
}

fn replace<T: PartialEq>(part: &mut Rc<[T]>, new: impl Iterator<Item = T>) {
    let new = Vec::from_iter(new);
    if **part != new {
        *part = new.into();
    }
}

fn renew_safety(shown: &mut Rc<SafetyView>, run: &Run) {
    let violations = run.monitor().violations();
    let linearizability = run.monitor().linearizability();
    // Another branch can have the same number of violations, but other ones.
    let ends = |all: &[Violation]| (all.len(), all.first().cloned(), all.last().cloned());
    if ends(violations) != ends(&shown.violations) || *linearizability != shown.linearizability {
        *shown = Rc::new(SafetyView {
            violations: violations.to_vec(),
            linearizability: linearizability.clone(),
        });
    }
}

fn renew_states(shown: &mut Rc<[StateView]>, world: &World) {
    let servers = world.servers();
    let is_unchanged = shown.len() == servers.len()
        && shown.iter().zip(servers).all(|(state, server)| {
            state.id == server.id()
                && state.down != server.is_up()
                && state.applied == server.last_applied()
                && state.members == world.configuration_of(server)
        });
    if is_unchanged {
        return;
    }

    let states = servers.iter().map(|server| {
        let pairs = server.store().iter();
        let pairs = pairs.map(|(key, value)| (Rc::from(&**key), Rc::from(&**value)));
        StateView {
            id: server.id(),
            down: !server.is_up(),
            applied: server.last_applied(),
            members: world.configuration_of(server),
            pairs: pairs.collect(),
            latest: latest_writes(best_informed(server, servers)),
        }
    });
    *shown = Vec::from_iter(states).into();
}

/// A snapshot hides the order of the writes. So all servers that have applied the same entry take it from the longest log.
fn best_informed<'w>(server: &'w Server, servers: &'w [Server]) -> &'w Server {
    let applied = |server: &Server| {
        let index = server.last_applied();
        (index, server.log().term_at(index))
    };
    let equals = servers
        .iter()
        .filter(|other| applied(other) == applied(server));
    equals
        .min_by_key(|other| other.log().first_index())
        .unwrap_or(server)
}

fn latest_writes(server: &Server) -> Vec<(Arc<str>, LogIndex, Term)> {
    /// More than a row has room for.
    const ENTRIES_MAX: usize = 12;
    let applied = (1..=server.last_applied().0)
        .rev()
        .take(ENTRIES_MAX)
        .map(LogIndex);
    let writes = applied.filter_map(|index| {
        let entry = server.log().get(index)?;
        match &entry.payload {
            Payload::Command(command)
                if !command.operation.is_read() && command.retry_of.is_none() =>
            {
                Some((command.operation.key().clone(), index, entry.term))
            }
            _ => None,
        }
    });
    writes.collect()
}
