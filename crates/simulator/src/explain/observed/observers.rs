//! The view of a run that every explanation starts from.

use super::{Chronicle, Witness};
use crate::check::Monitor;
use crate::sim::{Config, World};

/// A world, and all that a run knows about it.
#[derive(Clone, Copy)]
pub(crate) struct Observers<'a> {
    pub world: &'a World,
    pub witness: &'a Witness,
    pub chronicle: &'a Chronicle,
    pub monitor: &'a Monitor,
    pub is_lesson: bool,
    /// This is a search, so it runs only after a violation.
    pub has_impossible_start: fn(&Config) -> bool,
    /// The same for the logs and commits alone. It runs only for an answer.
    pub has_impossible_logs: fn(&Config) -> bool,
}

impl Observers<'_> {
    /// `true` if the run has Raft's own rules, and no check has found a violation.
    pub(crate) fn is_correct_and_safe(self) -> bool {
        self.world.config().raft.policy.is_correct() && self.monitor.is_safe()
    }
}
