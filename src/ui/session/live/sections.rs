//! Maintains the [`View`]. Each section is rebuilt only after it may have changed.

use std::rc::Rc;

use crate::check::Violation;
use crate::raft::{Configuration, LogIndex, NodeId, Term};
use crate::scenario::Run;
use crate::sim::{Happening, Server, World};
use crate::timeline::OPERATIONS_MAX;
use crate::words::narration::Narration;

use super::standing::{cuts, nodes, operations, own_conditions};
use crate::ui::session::view::{LogView, SafetyView, StateView, View};

/// The last view, and the sections that may have changed since.
pub(crate) struct Sections {
    view: View,
    logs: Vec<LogFingerprint>,
    states: Vec<(NodeId, bool, LogIndex, Configuration)>,
    /// Number of lines in the event log.
    lines: u64,
    /// Indexed like [`Section::ALL`].
    stale: [bool; Section::ALL.len()],
    /// The table whose turn it is to be rebuilt.
    turn: Section,
    /// `true` after a jump or a new run: the next view must rebuild every table.
    renewed: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Section {
    /// The servers, the safety checks and the groups of a partition.
    Cluster,
    Links,
    Logs,
    States,
    Operations,
    Events,
}

impl Section {
    const ALL: [Self; 6] = [
        Self::Cluster,
        Self::Links,
        Self::Logs,
        Self::States,
        Self::Operations,
        Self::Events,
    ];

    /// Tables are slow to render.
    const fn is_table(self) -> bool {
        match self {
            Self::Cluster | Self::Links => false,
            Self::Logs | Self::States | Self::Operations | Self::Events => true,
        }
    }

    const fn next(self) -> Self {
        match self {
            Self::Logs => Self::States,
            Self::States => Self::Operations,
            Self::Operations => Self::Events,
            Self::Cluster | Self::Links | Self::Events => Self::Logs,
        }
    }
}

/// The tables that a view brings up to date.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Tables {
    All,
    /// One table per frame, while playing. The others lag by a few frames.
    InTurns,
}

/// Detects a changed log without comparing entries: by Log Matching, logs that end alike are equal.
#[derive(Clone, Copy, PartialEq, Eq)]
struct LogFingerprint {
    id: NodeId,
    down: bool,
    leads: bool,
    first: LogIndex,
    last: (LogIndex, Term),
    marks: [LogIndex; 4],
    progress: Option<(LogIndex, LogIndex)>,
}

impl Sections {
    pub(crate) fn of(run: &Run) -> Self {
        let empty = View {
            now: run.world().now(),
            events: 0,
            lines: 0,
            narration: Narration::default(),
            nodes: Rc::new([]),
            cuts: Rc::new([]),
            own: Rc::new([]),
            groups: Rc::new([]),
            logs: Rc::new([]),
            states: Rc::new([]),
            operations: Rc::new([]),
            safety: Rc::default(),
        };
        Self {
            view: empty,
            logs: Vec::new(),
            states: Vec::new(),
            lines: 0,
            stale: [true; Section::ALL.len()],
            turn: Section::Logs,
            renewed: true,
        }
    }

    /// Invalidates everything. On another branch, the same index and term may hold another entry.
    pub(crate) fn renew(&mut self) {
        self.logs.clear();
        self.states.clear();
        self.view.operations = Rc::new([]);
        self.stale = [true; Section::ALL.len()];
        self.renewed = true;
    }

    /// Marks the sections that the last event may have changed.
    pub(crate) fn observe(&mut self, world: &World) {
        for part in [Section::Cluster, Section::Logs, Section::States] {
            self.note(part);
        }
        // Any event can change the reason why an operation waits.
        if world.tally().pending > 0 {
            self.note(Section::Operations);
        }
        for happening in world.happenings() {
            match happening {
                Happening::LinkCut(..)
                | Happening::LinkHealed(..)
                | Happening::Link { .. }
                | Happening::Added(_) => self.note(Section::Links),
                Happening::Operation { .. } => self.note(Section::Operations),
                _ => {}
            }
        }
    }

    pub(crate) fn set_lines(&mut self, lines: u64) {
        if std::mem::replace(&mut self.lines, lines) != lines {
            self.note(Section::Events);
        }
    }

    pub(crate) fn is_stale(&self) -> bool {
        self.stale.contains(&true)
    }

    const fn note(&mut self, part: Section) {
        self.stale[part as usize] = true;
    }

    pub(crate) fn view(&mut self, run: &Run, tables: Tables) -> View {
        self.view.now = run.world().now();
        self.turn = self.turn.next();
        let all = std::mem::take(&mut self.renewed) || tables == Tables::All;
        for part in Section::ALL {
            let is_shown = all || !part.is_table() || part == self.turn;
            if is_shown && std::mem::take(&mut self.stale[part as usize]) {
                self.make(part, run);
            }
        }
        self.view.clone()
    }

    fn make(&mut self, part: Section, run: &Run) {
        let world = run.world();
        match part {
            Section::Cluster => {
                self.view.events = world.events();
                self.view.narration = run.narration().clone();
                replace(&mut self.view.nodes, nodes(world));
                self.renew_safety(run);
                replace(&mut self.view.groups, world.groups().iter().copied());
            }
            Section::Links => {
                replace(&mut self.view.cuts, cuts(world));
                replace(&mut self.view.own, own_conditions(world));
            }
            Section::Logs => self.renew_logs(run),
            Section::States => self.renew_states(world),
            Section::Operations => {
                let shown = Rc::clone(&self.view.operations);
                let newest = operations(run, &shown).take(OPERATIONS_MAX);
                replace(&mut self.view.operations, newest);
            }
            Section::Events => self.view.lines = self.lines,
        }
    }

    fn renew_logs(&mut self, run: &Run) {
        let world = run.world();
        let leader = world.leader().and_then(|id| world.server(id));
        let prints = world.servers().iter().map(|s| print(s, leader, run));
        let prints: Vec<LogFingerprint> = prints.collect();
        if prints != self.logs {
            let servers = world.servers().iter().zip(&prints);
            self.view.logs = servers.map(|(server, print)| log(server, print)).collect();
            self.logs = prints;
        }
    }

    fn renew_states(&mut self, world: &World) {
        let servers = world.servers().iter();
        let prints: Vec<_> = servers
            .map(|server| {
                let members = world.configuration_of(server);
                (server.id(), !server.is_up(), server.last_applied(), members)
            })
            .collect();
        if prints != self.states {
            let servers = world.servers().iter();
            self.view.states = servers.map(|server| state(server, world)).collect();
            self.states = prints;
        }
    }

    fn renew_safety(&mut self, run: &Run) {
        let violations = run.monitor().violations();
        let linearizability = run.monitor().linearizability();
        let shown = &self.view.safety;
        // Another branch can have the same number of violations, but other ones.
        let ends = |all: &[Violation]| (all.len(), all.first().cloned(), all.last().cloned());
        if ends(violations) != ends(&shown.violations) || *linearizability != shown.linearizability
        {
            self.view.safety = Rc::new(SafetyView {
                violations: violations.to_vec(),
                linearizability: linearizability.clone(),
            });
        }
    }
}

/// Keeps the old `Rc` if the values are equal, so that components do not render again.
fn replace<T: PartialEq>(part: &mut Rc<[T]>, new: impl Iterator<Item = T>) {
    let new: Rc<[T]> = new.collect();
    if *part != new {
        *part = new;
    }
}

fn print(server: &Server, leader: Option<&Server>, run: &Run) -> LogFingerprint {
    let progress = leader.and_then(|leader| leader.node()?.progress(server.id()));
    LogFingerprint {
        id: server.id(),
        down: !server.is_up(),
        leads: server.is_leader(),
        first: server.log().first_index(),
        last: (server.log().last_index(), server.log().last_term()),
        marks: [
            server.commit_index(),
            super::scene::filled_index(server, run),
            server.last_applied(),
            server.durable_index(),
        ],
        progress: progress.map(|progress| (progress.next_index(), progress.match_index())),
    }
}

fn log(server: &Server, print: &LogFingerprint) -> LogView {
    let [commit, filled, applied, durable] = print.marks;
    LogView {
        id: print.id,
        down: print.down,
        leads: print.leads,
        log: server.log().clone(),
        commit,
        filled,
        applied,
        durable,
        progress: print.progress,
    }
}

fn state(server: &Server, world: &World) -> StateView {
    let pairs = server.store().iter();
    StateView {
        id: server.id(),
        down: !server.is_up(),
        applied: server.last_applied(),
        members: world.configuration_of(server),
        pairs: pairs
            .map(|(key, value)| (Rc::from(&**key), Rc::from(&**value)))
            .collect(),
    }
}
