//! Lists the requests, faults and changes of members of a branch. The ribbon names them under its lane.

use flotilla_explain::Run;
use flotilla_raft::{Configuration, LogIndex, NodeId, NodeSet, Rule, Time};
use flotilla_simulator::sim::kv::Operation;
use flotilla_simulator::sim::{Happening, IntermittentStep, OperationStep, Server, World};

/// At this number, the older half of the incidents is dropped.
const KEPT_MAX: usize = 1 << 12;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Incident {
    pub tick: u64,
    pub at: Time,
    pub kind: IncidentKind,
    /// `true` if some link is cut from here until the next incident.
    pub is_cut: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum IncidentKind {
    Server(ServerFault, NodeId),
    Cut,
    Heal,
    Request(Operation),
    Retry(Operation),
    /// A client will not get its next reply.
    LoseReply,
    /// A leader has appended a configuration that changes the part of these servers.
    Members(MemberChange, NodeSet),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MemberChange {
    Add,
    Remove,
    MakeVoter,
    MakeLearner,
}

/// A fault of one server, or its end.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ServerFault {
    Crash,
    Restart,
    Pause,
    Resume,
    Isolate,
    Wipe,
    DiskHangs,
    DiskWorks,
}

impl IncidentKind {
    /// Where names lack room, the lower rank keeps its name: a fault before a write, and a write before a read.
    pub const fn rank(&self) -> u8 {
        match self {
            Self::Server(..) | Self::Cut | Self::Heal | Self::LoseReply | Self::Members(..) => 0,
            Self::Request(Operation::Get { .. }) => 2,
            Self::Request(_) | Self::Retry(_) => 1,
        }
    }

    /// The server that a fault strikes.
    pub const fn struck(&self) -> Option<NodeId> {
        if let Self::Server(_, server) = *self {
            Some(server)
        } else {
            None
        }
    }
}

/// Adds the incidents of the run's last event. A request counts only if the event `is_step`: those of a load would crowd out
/// everything else. So would the turns of an intermittent link.
pub(super) fn record(incidents: &mut Vec<Incident>, run: &Run, is_step: bool) {
    let world = run.world();
    if world.has_turned_links() {
        return;
    }

    let mut kinds = Vec::new();
    let mut of_links = None;
    for happening in world.happenings() {
        match *happening {
            Happening::LinkCut(..)
            | Happening::Partitioned(_)
            | Happening::Intermittent(_, _, IntermittentStep::Begins(_)) => {
                of_links = Some(IncidentKind::Cut)
            }
            Happening::LinkHealed(..) => _ = of_links.get_or_insert(IncidentKind::Heal),
            Happening::Intermittent(from, to, IntermittentStep::Ends) => {
                of_links = Some(if world.carries(from, to) {
                    IncidentKind::Heal
                } else {
                    IncidentKind::Cut
                });
            }
            Happening::Operation {
                number,
                step: OperationStep::Asked(_),
            } if is_step => {
                let record = world.operation(number);
                kinds.extend(record.map(|record| IncidentKind::Request(record.operation.clone())));
            }
            Happening::Operation {
                number,
                step: OperationStep::Retried,
            } if is_step => {
                let record = world.operation(number);
                kinds.extend(record.map(|record| IncidentKind::Retry(record.operation.clone())));
            }
            Happening::Rule(
                id,
                Rule::UseConfiguration {
                    index,
                    configuration,
                },
            ) => {
                if let Some(leader) = world.server(id).filter(|server| server.is_leader()) {
                    let before = configuration_before(index, leader, world);
                    kinds.extend(member_changes(before, configuration));
                }
            }
            Happening::WillLoseReply(_) => kinds.push(IncidentKind::LoseReply),
            _ => kinds.extend(server_fault(happening)),
        }
    }

    let is_cut = if of_links.is_some() {
        has_cut(world)
    } else {
        incidents.last().is_some_and(|last| last.is_cut)
    };
    // An isolation has its own name, and a new server only joins a side of the partition.
    let explains_links =
        |happening: &Happening| matches!(happening, Happening::Isolated(_) | Happening::Added(_));
    kinds.extend(of_links.filter(|_| !world.happenings().iter().any(explains_links)));

    for kind in kinds {
        if incidents.len() == KEPT_MAX {
            incidents.drain(..KEPT_MAX / 2);
        }
        incidents.push(Incident {
            tick: run.ticks(),
            at: world.now(),
            kind,
            is_cut,
        });
    }
}

fn server_fault(happening: &Happening) -> Option<IncidentKind> {
    let (fault, server) = match *happening {
        Happening::Crashed(server) => (ServerFault::Crash, server),
        Happening::Restarted(server) => (ServerFault::Restart, server),
        Happening::Paused(server) => (ServerFault::Pause, server),
        Happening::Resumed(server) => (ServerFault::Resume, server),
        Happening::Isolated(server) => (ServerFault::Isolate, server),
        Happening::Wiped(server) => (ServerFault::Wipe, server),
        Happening::DiskGoesOn(server) => (ServerFault::DiskWorks, server),
        Happening::Node {
            node,
            change: Some(change),
        } if change.disk_hangs == Some(true) => (ServerFault::DiskHangs, node),
        _ => return None,
    };
    Some(IncidentKind::Server(fault, server))
}

fn configuration_before(index: LogIndex, server: &Server, world: &World) -> Configuration {
    match (
        server.log().configuration_at(index.previous()),
        server.snapshot(),
    ) {
        (Some((_, configuration)), _) => configuration,
        (None, Some(snapshot)) => snapshot.configuration,
        (None, None) => Configuration::new(world.config().nodes),
    }
}

fn member_changes(
    before: Configuration,
    after: Configuration,
) -> impl Iterator<Item = IncidentKind> {
    let changes = [
        (
            MemberChange::Add,
            after.members().difference(before.members()),
        ),
        (
            MemberChange::Remove,
            before.members().difference(after.members()),
        ),
        (
            MemberChange::MakeVoter,
            after
                .electorate()
                .intersection(before.members().difference(before.electorate())),
        ),
        (
            MemberChange::MakeLearner,
            before
                .electorate()
                .intersection(after.members().difference(after.electorate())),
        ),
    ];
    let changes = changes
        .into_iter()
        .filter(|(_, servers)| !servers.is_empty());
    changes.map(|(change, servers)| IncidentKind::Members(change, servers))
}

fn has_cut(world: &World) -> bool {
    let ids = || world.servers().iter().map(|server| server.id());
    ids().any(|from| ids().any(|to| from != to && !world.carries(from, to)))
}
