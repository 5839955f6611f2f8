//! Tells when the same action meets other circumstances in the second run.

use flotilla_explain::Run;
use flotilla_raft::NodeId;
use flotilla_simulator::scenario::{NodeSelector, Step, Verb};
use flotilla_simulator::sim::Server;
use flotilla_simulator::sim::kv::Operation;
use flotilla_simulator::sim::obstacle::Obstacle;

/// Followers and candidates count as one role: a server that is cut off changes between them all the time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MetRole {
    Leader,
    NotLeader,
    Paused,
    Down,
}

impl MetRole {
    fn of(server: &Server) -> Self {
        if !server.is_up() {
            Self::Down
        } else if server.is_paused() {
            Self::Paused
        } else if server.is_leader() {
            Self::Leader
        } else {
            Self::NotLeader
        }
    }
}

/// How an action fares in the second run, unlike in the first.
#[derive(Clone, PartialEq, Debug)]
pub enum Surprise {
    Impossible(Obstacle),
    /// The action was impossible only in the first run.
    Possible,
    OtherRole(NodeId, MetRole),
    /// A retry repeats this operation instead.
    OtherRequest(Operation),
    /// The client of this write already has its reply, so the retry is impossible.
    NeedlessRetry(Operation),
    /// The retry finds neither its write nor another open one.
    NothingToRetry,
}

/// An action, with the roles of its servers and its obstacle in one run.
pub(super) struct Encounter {
    pub(super) step: Step,
    roles: Vec<(NodeId, MetRole)>,
    retried: Option<Operation>,
    obstacle: Option<Obstacle>,
}

impl Encounter {
    /// The runs stand just before and just after the step.
    pub(super) fn new(step: &Step, before: &Run, after: &Run) -> Self {
        let world = before.world();
        let named = named_servers(&step.verb)
            .into_iter()
            .filter_map(|id| world.server(id));
        let retried = match step.verb {
            Verb::Retry(number) => world.operation(number),
            _ => None,
        };
        let has_failed = after.failures().len() > before.failures().len();
        Self {
            step: step.clone(),
            roles: named
                .map(|server| (server.id(), MetRole::of(server)))
                .collect(),
            retried: retried.map(|record| record.operation.clone()),
            obstacle: has_failed.then(|| {
                before
                    .check(&step.verb)
                    .err()
                    .unwrap_or(Obstacle::NobodyFits)
            }),
        }
    }

    pub(super) fn surprises(&self, first: &Self) -> Vec<Surprise> {
        match (&self.obstacle, &first.obstacle) {
            (Some(_), Some(_)) => return Vec::new(),
            (Some(Obstacle::NoOpenWrite(_)), None) => return vec![self.failed_retry(first)],
            (Some(obstacle), None) => return vec![Surprise::Impossible(obstacle.clone())],
            (None, Some(_)) => return vec![Surprise::Possible],
            (None, None) => {}
        }
        if let Some(operation) = &self.retried
            && self.retried != first.retried
        {
            return vec![Surprise::OtherRequest(operation.clone())];
        }

        let had_other_role = |&&(id, role): &&(NodeId, MetRole)| {
            first.roles.iter().any(|met| met.0 == id && met.1 != role)
        };
        self.roles
            .iter()
            .filter(had_other_role)
            .map(|&(id, role)| Surprise::OtherRole(id, role))
            .collect()
    }

    fn failed_retry(&self, first: &Self) -> Surprise {
        match &self.retried {
            Some(write) if self.retried == first.retried => Surprise::NeedlessRetry(write.clone()),
            _ => Surprise::NothingToRetry,
        }
    }
}

/// A word such as "leader" finds its server in each run, and so names none.
fn named_servers(verb: &Verb) -> Vec<NodeId> {
    // A client stands in its place, whatever role its neighbour has.
    if verb.is_client_step() {
        return Vec::new();
    }

    let mut named = Vec::new();
    for word in verb.clone().servers_mut() {
        if let NodeSelector::Node(id) = word {
            named.push(*id);
        }
    }
    named
}
