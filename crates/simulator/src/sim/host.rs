//! The parties that have events of their own: the columns of a space-time diagram.

use flotilla_raft::NodeId;

use super::{Happening, Leg, LegEnd, OperationStep, Site, World};
use crate::sim::kv::ClientId;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Host {
    Node(NodeId),
    Proxy,
    Client(ClientId),
}

impl Host {
    /// Returns the host at one end of a leg.
    pub fn at(end: LegEnd, leg: &Leg, world: &World) -> Option<Self> {
        match end {
            LegEnd::Node(node) => Some(Self::Node(node)),
            LegEnd::Proxy => Some(Self::Proxy),
            LegEnd::Client => world.sender_of(leg.operation).map(Self::Client),
        }
    }

    /// Returns the host at which a leg has ended; `None` for a node that is down.
    pub fn receiving(leg: &Leg, world: &World) -> Option<Self> {
        match leg.to {
            LegEnd::Node(node) if !world.server(node)?.is_up() => None,
            to => Self::at(to, leg, world),
        }
    }

    /// Returns the host that did or noticed the happening; `None` if it takes place in the network.
    pub fn of(happening: &Happening, world: &World) -> Option<Self> {
        match happening.facts().site {
            Site::Node(node) => Some(Self::Node(node)),
            Site::Operation(number, step) => Self::of_step(number, step, world),
            Site::Near(_) | Site::Flight(..) | Site::Link(..) | Site::Cluster => None,
        }
    }

    fn of_step(number: u64, step: OperationStep, world: &World) -> Option<Self> {
        let record = world.operation(number)?;
        let client = Self::Client(world.sender_of(number)?);
        match step {
            OperationStep::Asked(_)
            | OperationStep::Retried
            | OperationStep::Ok
            | OperationStep::Failed
            | OperationStep::Unknown => Some(client),
            OperationStep::Tried { .. }
            | OperationStep::Refused(..)
            | OperationStep::TimedOut(_)
            | OperationStep::Answered(_)
            | OperationStep::SessionExpired(_) => Some(match record.direct {
                Some(_) => client,
                None => Self::Proxy,
            }),
            OperationStep::NodeDown(_)
            | OperationStep::ConnectionRefused(_)
            | OperationStep::ConnectionReset(_) => None,
        }
    }
}
