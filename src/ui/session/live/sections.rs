//! What stands still, as the page shows it: each part made anew only when it has changed.

use std::rc::Rc;

use crate::check::Violation;
use crate::raft::{Configuration, LogIndex, NodeId, Term};
use crate::scenario::Run;
use crate::sim::{Happening, Server, World};
use crate::timeline::OPERATIONS_MAX;
use crate::words::narration::Narration;

use super::standing::{cuts, nodes, operations, own_conditions};
use crate::ui::session::view::{LogView, SafetyView, StateView, View};

/// The parts as they were last shown, and what may have changed since.
pub(crate) struct Sections {
    view: View,
    logs: Vec<LogPrint>,
    states: Vec<(NodeId, bool, LogIndex, Configuration)>,
    /// How many lines there are of the event log.
    lines: u64,
    /// Which may have changed, by their places in [`Section::ALL`].
    stale: [bool; Section::ALL.len()],
    /// Whose turn it is, of the tables.
    turn: Section,
    /// Whether another run or moment is to be shown, of which no table may be left behind.
    renewed: bool,
}

/// A part of what is shown.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Section {
    /// The nodes, whether all is safe, the groups of a partition.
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

    /// Whether it takes long to show.
    const fn is_table(self) -> bool {
        match self {
            Self::Cluster | Self::Links => false,
            Self::Logs | Self::States | Self::Operations | Self::Events => true,
        }
    }

    /// The table whose turn comes after it.
    const fn next(self) -> Self {
        match self {
            Self::Logs => Self::States,
            Self::States => Self::Operations,
            Self::Operations => Self::Events,
            Self::Cluster | Self::Links | Self::Events => Self::Logs,
        }
    }
}

/// Which tables are shown as they are now.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Tables {
    /// All of them.
    All,
    /// That one whose turn it is, a frame each, and the others as they were some frames before: while time runs.
    InTurns,
}

/// What tells one state of a log from another, without comparing entries: by log matching, logs that
/// end alike are alike.
#[derive(Clone, Copy, PartialEq, Eq)]
struct LogPrint {
    id: NodeId,
    down: bool,
    leads: bool,
    first: LogIndex,
    last: (LogIndex, Term),
    marks: [LogIndex; 3],
    progress: Option<(LogIndex, LogIndex)>,
}

impl Sections {
    /// The parts of a run that has just begun.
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

    /// Everything may have changed, and the logs be those of another future, in which the same place
    /// and term need not mean the same entry.
    pub(crate) fn renew(&mut self) {
        self.logs.clear();
        self.states.clear();
        self.view.operations = Rc::new([]);
        self.stale = [true; Section::ALL.len()];
        self.renewed = true;
    }

    /// Something has happened: notes what it may have changed.
    pub(crate) fn observe(&mut self, world: &World) {
        for part in [Section::Cluster, Section::Logs, Section::States] {
            self.note(part);
        }
        // Why an operation waits may change with anything.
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

    /// So many lines are there now of the event log.
    pub(crate) fn set_lines(&mut self, lines: u64) {
        if std::mem::replace(&mut self.lines, lines) != lines {
            self.note(Section::Events);
        }
    }

    /// Whether something is not shown yet as it is now.
    pub(crate) fn is_stale(&self) -> bool {
        self.stale.contains(&true)
    }

    const fn note(&mut self, part: Section) {
        self.stale[part as usize] = true;
    }

    /// The moment as it is now, with those tables.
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
            Section::Logs => self.renew_logs(world),
            Section::States => self.renew_states(world),
            Section::Operations => {
                let shown = Rc::clone(&self.view.operations);
                let newest = operations(run, &shown).take(OPERATIONS_MAX);
                replace(&mut self.view.operations, newest);
            }
            Section::Events => self.view.lines = self.lines,
        }
    }

    fn renew_logs(&mut self, world: &World) {
        let leader = world.leader().and_then(|id| world.server(id));
        let prints = world.servers().iter().map(|s| print(s, leader));
        let prints: Vec<LogPrint> = prints.collect();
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

/// Puts the new values in place of the old if they differ.
fn replace<T: PartialEq>(part: &mut Rc<[T]>, new: impl Iterator<Item = T>) {
    let new: Rc<[T]> = new.collect();
    if *part != new {
        *part = new;
    }
}

fn print(server: &Server, leader: Option<&Server>) -> LogPrint {
    let progress = leader.and_then(|leader| leader.node()?.progress(server.id()));
    LogPrint {
        id: server.id(),
        down: !server.is_up(),
        leads: server.is_leader(),
        first: server.log().first_index(),
        last: (server.log().last_index(), server.log().last_term()),
        marks: [
            server.commit_index(),
            server.last_applied(),
            server.durable_index(),
        ],
        progress: progress.map(|progress| (progress.next_index(), progress.match_index())),
    }
}

fn log(server: &Server, print: &LogPrint) -> LogView {
    let [commit, applied, durable] = print.marks;
    LogView {
        id: print.id,
        down: print.down,
        leads: print.leads,
        log: server.log().clone(),
        commit,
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
