//! Writes a simulated run as a trace, in the format that etcd uses.

mod line;
mod message;

use flotilla_raft::{Configuration, HardState, LogIndex, NodeId, NodeSet, ObservedRole, Rule};
use flotilla_simulator::sim::{Happening, MessageHead, Server, World};
use line::line;
use message::{is_answer, send};

/// Writes a trace, one JSON object per line.
#[derive(Clone, Default, Debug)]
pub struct Recorder {
    /// The last written state of each node, by [`NodeId::index`].
    written: Vec<Option<WrittenState>>,
    /// The nodes whose logs were written during the current event.
    logs: NodeSet,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct WrittenState {
    hard_state: HardState,
    role: ObservedRole,
    last: LogIndex,
    commit: LogIndex,
    applied: LogIndex,
    configuration: Configuration,
}

impl Recorder {
    /// Writes the first lines, for a world at its start.
    pub fn begin(world: &World, out: &mut String) -> Self {
        let mut recorder = Self::default();
        for server in world.servers() {
            recorder.write(
                world,
                server,
                ("InitState", None),
                Some(LogIndex(1)),
                None,
                out,
            );
        }
        for server in world.servers().iter().filter(|server| !server.is_up()) {
            recorder.write(world, server, ("Crash", None), None, None, out);
        }
        recorder
    }

    /// Writes the lines for the world's last event.
    pub fn record(&mut self, world: &World, out: &mut String) {
        let mut touched = NodeSet::EMPTY;
        self.logs = NodeSet::EMPTY;
        for happening in world.happenings() {
            touched.extend(self.happened(world, happening, out));
        }
        for id in touched.iter() {
            if let Some(server) = world.server(id) {
                let log = self.unwritten(world, id);
                if log.is_some() || self.written_of(id) != Some(standing(world, server)) {
                    self.write(world, server, ("Ready", None), log, None, out);
                }
            }
        }
    }

    /// The first index that the last event changed, unless the change is written already.
    fn unwritten(&self, world: &World, id: NodeId) -> Option<LogIndex> {
        if self.logs.contains(id) {
            None
        } else {
            changed(world, id)
        }
    }

    /// Writes a happening, and returns the node whose state may have changed.
    fn happened(
        &mut self,
        world: &World,
        happening: &Happening,
        out: &mut String,
    ) -> Option<NodeId> {
        let (id, name, message) = match happening {
            Happening::Sent(head) | Happening::Duplicated(head) => {
                (head.from, send(head), Some(head))
            }
            Happening::Delivered(head) => {
                self.write_before(world, head, out);
                return Some(head.to);
            }
            Happening::Rule(node, rule) => match of_rule(rule) {
                Some(name) => (*node, name, None),
                None => return Some(*node),
            },
            Happening::Crashed(node) => (*node, "Crash", None),
            Happening::Restarted(node) => (*node, "Restart", None),
            Happening::Wiped(node) => (*node, "Wipe", None),
            Happening::Added(node) => (*node, "InitState", None),
            Happening::Wrote { node, .. } | Happening::Applied { node, .. } => {
                return Some(*node);
            }
            _ => return None,
        };

        let server = world.server(id)?;
        let log = if is_whole(name) {
            Some(LogIndex(1))
        } else {
            self.unwritten(world, id)
        };
        let rule = match happening {
            Happening::Rule(_, rule) => Some(rule),
            _ => None,
        };
        self.write(world, server, (name, rule), log, message, out);
        Some(id)
    }

    fn written_of(&self, id: NodeId) -> Option<WrittenState> {
        self.written.get(id.index()).copied().flatten()
    }

    /// Writes a received message with the node's state before it, as etcd does.
    fn write_before(&self, world: &World, head: &MessageHead, out: &mut String) {
        if let Some(before) = self.written_of(head.to) {
            let name = if is_answer(head) {
                "ReceiveResponse"
            } else {
                "ReceiveRequest"
            };
            line(world, head.to, name, &before, None, Some(head), out);
        }
    }

    /// Writes the node's current state, and its log from the index `log` on.
    fn write(
        &mut self,
        world: &World,
        server: &Server,
        (name, rule): (&'static str, Option<&Rule>),
        log: Option<LogIndex>,
        message: Option<&MessageHead>,
        out: &mut String,
    ) {
        let id = server.id();
        let now = standing(world, server);
        let now = match self.written_of(id) {
            Some(before) if !is_whole(name) => as_it_became(now, before, name, rule),
            _ => now,
        };
        if log.is_some() {
            self.logs.insert(id);
        }
        let log = log.map(|first| (server, first));
        line(world, id, name, &now, log, message, out);
        if self.written.len() <= id.index() {
            self.written.resize(id.index() + 1, None);
        }
        self.written[id.index()] = Some(now);
    }
}

fn standing(world: &World, server: &Server) -> WrittenState {
    let role = server.node().map(|node| node.observed_role());
    WrittenState {
        hard_state: server.hard_state(),
        role: role.unwrap_or_default(),
        last: server.log().last_index(),
        commit: server.commit_index(),
        applied: server.last_applied(),
        configuration: world.configuration_of(server),
    }
}

/// `true` for lines that give the node's state after the whole event.
fn is_whole(name: &str) -> bool {
    matches!(name, "Crash" | "Restart" | "Wipe" | "InitState" | "Ready")
}

/// The state in the middle of an event that ends in `now`. Commit index and configuration change
/// rule by rule, so that each commit has the configuration that decided it.
fn as_it_became(
    now: WrittenState,
    before: WrittenState,
    name: &str,
    rule: Option<&Rule>,
) -> WrittenState {
    let mut became = WrittenState {
        commit: before.commit,
        configuration: before.configuration,
        ..now
    };

    match rule {
        Some(Rule::LeaderCommit { new, .. } | Rule::FollowerCommit { new, .. }) => {
            became.commit = *new;
        }
        Some(
            Rule::UseConfiguration { configuration, .. }
            | Rule::RevertConfiguration { configuration },
        ) => became.configuration = *configuration,
        _ => {}
    }
    became.applied = now.applied.min(became.commit).max(before.applied);

    match name {
        "BecomeFollower" => became.role = ObservedRole::Follower,
        "BecomeCandidate" => became.role = ObservedRole::Candidate,
        "BecomeLeader" => became.role = ObservedRole::Leader,
        _ => {}
    }
    became
}

/// The first index of the node's log that the last event changed.
fn changed(world: &World, id: NodeId) -> Option<LogIndex> {
    let changes = world
        .happenings()
        .iter()
        .filter_map(|happening| match happening {
            Happening::Wrote {
                node,
                log: Some((first, ..)),
                ..
            } if *node == id => Some(*first),
            Happening::Rule(node, Rule::InstallSnapshot { .. }) if *node == id => Some(LogIndex(1)),
            _ => None,
        });
    changes.min()
}

/// The event name for a rule, or `None` if it gets no line.
const fn of_rule(rule: &Rule) -> Option<&'static str> {
    Some(match rule {
        Rule::StartElection { .. } => "BecomeCandidate",
        Rule::BecomeLeader { .. } => "BecomeLeader",
        Rule::HigherTerm { .. } | Rule::StepDown { .. } | Rule::YieldToLeader { .. } => {
            "BecomeFollower"
        }
        Rule::LeaderCommit { .. } | Rule::FollowerCommit { .. } => "Commit",
        Rule::LeaderAppend { .. } => "Replicate",
        Rule::UseConfiguration { .. } | Rule::RevertConfiguration { .. } => "ApplyConfChange",
        _ => return None,
    })
}
