//! Takes the actions that did harm under a changed rule again, under Raft's rules.

use std::sync::Arc;

use flotilla_explain::Run;
use flotilla_raft::{Policy, Time};
use flotilla_rules::{Demonstration, Story};
use flotilla_simulator::scenario::Scenario;

pub struct Prevention {
    /// The reader's run beside its twin.
    pub demonstration: Demonstration,
    /// The time at which Raft's rules first do something else.
    pub at: Time,
}

impl Prevention {
    pub fn of(solved: &Run) -> Self {
        let changed = replay_under(solved.world().config().raft.policy, solved);
        let correct = replay_under(Policy::CORRECT, solved);
        let demonstration = Demonstration::beside(changed, correct);
        let at = demonstration
            .fork
            .as_ref()
            .map_or(solved.world().now(), |fork| fork.at);
        Self { demonstration, at }
    }
}

fn replay_under(policy: Policy, solved: &Run) -> Story {
    let mut script = Scenario::clone(solved.script());
    script.steps.truncate(solved.steps_taken());
    script.until = solved.world().now();
    script.config.raft.policy = policy;

    let mut run = Run::new(Arc::new(script), solved.world().seed());
    run.run_to_end();
    Story::of(&run)
}
