//! A run with changed rules beside its twin: the same steps with Raft's rules.

use std::sync::Arc;

use flotilla_explain::narration::Sentence;
use flotilla_raft::{Policy, Time};
use flotilla_search::hunt::replay_to_harm;
use flotilla_simulator::scenario::{BareRun, RunState, Scenario, Verb};

use crate::story::Story;

#[derive(Clone, PartialEq, Debug)]
pub struct Demonstration {
    pub changed: Story,
    /// The twin lacks the steps that are impossible with Raft's rules, and runs as long as `changed`.
    pub twin: Story,
    /// `None` if the two stories have the same lines.
    pub fork: Option<Fork>,
}

/// The first moment at which the two stories differ. A player stops the twin of an unsafe run here.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Fork {
    pub at: Time,
    /// The lines of that moment that only the changed run has.
    pub changed: Vec<Sentence>,
    /// The lines of that moment that only the twin has.
    pub twin: Vec<Sentence>,
}

impl Demonstration {
    /// Tells a finished run, and runs its twin.
    pub fn of(run: &RunState) -> Self {
        let changed = Story::of(run);
        let twin = with_rafts_rules(&changed.scenario);
        Self::beside(changed, Story::of(&replay_to_harm(&twin).0))
    }

    pub fn beside(changed: Story, twin: Story) -> Self {
        let fork = Fork::of(&changed, &twin);
        Self {
            changed,
            twin,
            fork,
        }
    }

    /// Runs the scenario to its end first.
    pub(crate) fn of_scenario(scenario: Scenario) -> Self {
        let seed = scenario.seed;
        let mut run = BareRun::new(Arc::new(scenario), seed);
        run.run_to_end();
        Self::of(&run)
    }
}

impl Fork {
    fn of(changed: &Story, twin: &Story) -> Option<Self> {
        let lines = |story: &Story| Vec::from_iter(story.lines().cloned());
        let fork = Self::between(&lines(changed), &lines(twin))?;
        let ending = changed.ending.as_ref();
        ending
            .is_none_or(|ending| fork.at <= ending.at)
            .then_some(fork)
    }

    pub(crate) fn between(changed: &[(Time, Sentence)], twin: &[(Time, Sentence)]) -> Option<Self> {
        let pairs = changed.iter().zip(twin);
        let same = pairs.take_while(|(one, other)| one == other).count();
        let next = [changed, twin].map(|lines| lines.get(same));
        let at = next.into_iter().flatten().map(|&(at, _)| at).min()?;

        let [changed, twin] = [changed, twin].map(|lines| {
            let now = lines[same..].iter().take_while(|(time, _)| *time == at);
            Vec::from_iter(now.map(|(_, line)| line))
        });
        Some(Self {
            at,
            changed: lines_without(&changed, &twin),
            twin: lines_without(&twin, &changed),
        })
    }
}

pub(crate) fn with_rafts_rules(scenario: &Scenario) -> Scenario {
    let mut twin = scenario.clone();
    twin.config.raft.policy = Policy::CORRECT;
    twin.steps
        .retain(|step| !matches!(step.verb, Verb::Expect(_)));
    twin
}

fn lines_without(lines: &[&Sentence], others: &[&Sentence]) -> Vec<Sentence> {
    let kept = lines.iter().filter(|line| !others.contains(line));
    kept.map(|&line| line.clone()).collect()
}
