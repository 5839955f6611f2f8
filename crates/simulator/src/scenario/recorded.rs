//! Plays a cluster that was recorded elsewhere as a run.

use std::ops::Deref;
use std::sync::Arc;

use flotilla_raft::{NodeId, Time};

use super::{Observer, Runner, Scenario};
use crate::sim::{Recording, World};

/// The part of a trace that a run replays. The crate that reads traces implements it.
pub trait RecordedCluster {
    fn recording(&self) -> &Arc<Recording>;
    fn server_names(&self) -> &Arc<[(NodeId, String)]>;
    fn end(&self) -> Time;
}

/// A generic argument is not dereferenced for the caller, who may hold the trace in a `Box` or an `Arc`.
impl<T: Deref<Target: RecordedCluster>> RecordedCluster for T {
    fn recording(&self) -> &Arc<Recording> {
        self.deref().recording()
    }

    fn server_names(&self) -> &Arc<[(NodeId, String)]> {
        self.deref().server_names()
    }

    fn end(&self) -> Time {
        self.deref().end()
    }
}

impl<O: Observer> Runner<O> {
    /// Replays a cluster that was recorded elsewhere. Nobody can act on it.
    pub fn of_trace(trace: &impl RecordedCluster) -> Self {
        let mut world = World::observed(trace.recording().clone());
        world.set_recorded_names(trace.server_names().clone());
        let scenario =
            Scenario::empty("A trace", world.config().clone(), world.seed(), trace.end());
        Self::begin(Arc::new(scenario), world)
    }
}
