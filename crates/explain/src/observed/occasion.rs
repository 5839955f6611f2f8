//! An event of the run, and who made it happen.

use flotilla_raft::Time;
use flotilla_simulator::scenario::ActionSource;
use flotilla_simulator::sim::World;

/// The source of an event: an action, a fault, the settings, or the servers themselves.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Initiator {
    /// By its index in the script. A user's action is a step, too.
    Step(usize),
    /// An action outside the script.
    Program,
    RandomFault,
    /// A link that goes down or comes up by itself.
    IntermittentLink,
    /// The settings with which the run began.
    Start,
    Servers,
}

impl From<ActionSource> for Initiator {
    fn from(source: ActionSource) -> Self {
        match source {
            ActionSource::Step(index) => Self::Step(index),
            ActionSource::Program => Self::Program,
        }
    }
}

/// An event of the run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Occasion {
    pub event: u64,
    pub at: Time,
    pub initiator: Initiator,
}

impl Occasion {
    pub(crate) const fn now(world: &World, initiator: Initiator) -> Self {
        Self {
            event: world.events(),
            at: world.now(),
            initiator,
        }
    }

    pub(crate) const fn is_by_action(self) -> bool {
        matches!(self.initiator, Initiator::Step(_) | Initiator::Program)
    }

    pub(crate) const fn action(self) -> ActionId {
        match self.initiator {
            Initiator::Step(index) => ActionId::Step(index),
            Initiator::Program
            | Initiator::RandomFault
            | Initiator::IntermittentLink
            | Initiator::Start
            | Initiator::Servers => ActionId::Event(self.event),
        }
    }
}

/// Tells actions apart. A step such as "crash all" is one action, although it takes several events.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum ActionId {
    Step(usize),
    Event(u64),
}
