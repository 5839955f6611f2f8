//! The actions of a step, with the servers that its words stand for at that moment.

use flotilla_raft::NodeId;

use crate::scenario::Verb;
use crate::scenario::resolve::one;
use crate::sim::obstacle::Obstacle;
use crate::sim::{Action, ClientAction, World};

#[derive(Clone, Debug)]
pub(super) enum StepAction {
    Cluster(Action),
    /// At the client beside this server.
    Client(NodeId, ClientAction),
}

impl StepAction {
    pub(super) fn all_of(verb: &Verb, world: &World) -> Result<Vec<Self>, Obstacle> {
        Ok(match verb.client_step() {
            Some(step) => vec![Self::Client(one(step.beside, world)?, step.action)],
            None => verb
                .actions(world)?
                .into_iter()
                .map(Self::Cluster)
                .collect(),
        })
    }

    pub(super) fn check(&self, world: &World) -> Result<(), Obstacle> {
        match self {
            Self::Cluster(action) => world.allows(action),
            Self::Client(beside, action) => world.allows_at_client(*beside, action),
        }
    }

    pub(super) const fn makes_sides(&self) -> bool {
        matches!(
            self,
            Self::Cluster(Action::Partition(_) | Action::Isolate(_))
        )
    }
}
