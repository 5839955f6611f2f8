//! The search for real harm. It continues where only one of the simulator's own checks fails.

use std::ops::ControlFlow;

use flotilla_simulator::scenario::{BareRun, Scenario};

use super::aim::{Additions, Aim};
use super::schedule::Schedule;
use super::{FoundViolation, Hunt, Shrinking, replay};

/// A hunt that finds only a [`harm`](super::harm), or a violation of liveness. Its runs use Figure 2 and the
/// `additions`, and no random loss or duplication.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct HarmHunt {
    pub hunt: Hunt,
    pub additions: Additions,
}

impl HarmHunt {
    pub fn seed(&self, seed: u64) -> Option<FoundViolation> {
        Schedule::new(&self.hunt, Aim::Harm(self.additions), seed).find()
    }

    /// Like [`FoundViolation::shrunk`], but keeps a given number of servers. Awaits `pause` after every candidate,
    /// and returns the smallest find so far when it breaks.
    pub async fn shrink(
        &self,
        find: &FoundViolation,
        pause: impl AsyncFnMut(Shrinking) -> ControlFlow<()>,
    ) -> FoundViolation {
        find.shrink(Aim::Harm(self.additions), self.hunt.nodes.is_some(), pause)
            .await
    }
}

/// Runs a scenario up to its first [`harm`](super::harm) or its end, and returns the run and what it violates. The
/// run's scenario lacks the steps that were impossible or came later.
pub fn replay_to_harm(scenario: &Scenario) -> (BareRun, Option<FoundViolation>) {
    let aim = Aim::Harm(Additions::default());
    let run = replay::replay(scenario, aim);
    let find = aim
        .first_violation(&run)
        .and_then(|falls| FoundViolation::of(&run, falls));
    (run, find)
}
