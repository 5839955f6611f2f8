//! Plays a trace as a run.

use std::sync::Arc;

use crate::scenario::{Run, Scenario};
use crate::sim::World;

use super::Trace;

impl Run {
    /// Replays a cluster that was recorded elsewhere. Nobody can act on it.
    pub fn of_trace(trace: &Trace) -> Self {
        let mut world = World::observed(trace.recording().clone());
        world.set_recorded_names(trace.names.clone());
        let scenario = Scenario {
            title: "A trace".into(),
            seed: world.seed(),
            config: world.config().clone(),
            steps: Vec::new(),
            card_steps: Vec::new(),
            until: trace.end(),
            clients: vec!["c1".into()],
            lesson: None,
            measures: Vec::new(),
        };
        Self::begin(Arc::new(scenario), world)
    }
}
