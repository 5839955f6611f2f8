//! The view of a run that every explanation starts from.

use flotilla_simulator::check::Monitor;
use flotilla_simulator::sim::World;

use super::{Chronicle, Witness};

/// A world, and all that a run knows about it.
#[derive(Clone, Copy)]
pub(crate) struct ObservedRun<'a> {
    pub world: &'a World,
    pub witness: &'a Witness,
    pub chronicle: &'a Chronicle,
    pub monitor: &'a Monitor,
    pub is_lesson: bool,
}

impl ObservedRun<'_> {
    /// `true` if the run has Raft's own rules, and no check has found a violation.
    pub(crate) fn is_correct_and_safe(self) -> bool {
        self.world.config().raft.policy.is_correct() && self.monitor.is_safe()
    }
}
