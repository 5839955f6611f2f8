//! Tells the owners of saved files that the count of an entry's copies gives them another result than it once did.

use flotilla_raft::RuleChange;
use flotilla_text::i18n::catalogue;

use super::lesson::{Card, Task};
use super::runner::Run;
use super::script::{Expectation, Fact, Scenario, Verb};
use crate::check::{Detail, Property, Violation};
use crate::sim::Config;

catalogue! {
    #[doc(hidden)]
    pub enum RecountNote {
        ByRules: "This file changes how many servers a commit needs, and Flotilla counts that many. Earlier versions counted a majority, so a result or a grade may differ from theirs.";
        Undeclared: "Earlier versions of Flotilla may not have reported this violation, because no server knew that the entry was committed.";
        UnlikeCopies: "Earlier versions of Flotilla may have reported a violation of Leader Completeness here, because they counted different entries of one term as copies of each other.";
    }
}

impl RecountNote {
    /// The note for a file whose expectations, answers or goals may depend on the number of copies.
    pub fn of(scenario: &Scenario) -> Option<Self> {
        let mut steps = scenario.steps.iter();
        let differs = |expected| may_differ(expected, &scenario.config);
        let expects =
            steps.any(|step| matches!(&step.verb, Verb::Expect(expected) if differs(expected)));
        let measures = scenario
            .measures
            .iter()
            .any(|measure| differs(&measure.from) || differs(&measure.to));
        let mut cards = scenario.lesson.iter().flat_map(|lesson| &lesson.cards);
        let is_affected = expects || measures || cards.any(|card| is_affected(card, scenario));
        is_affected.then_some(Self::ByRules)
    }

    /// The note for a violation that a saved file may not expect.
    pub const fn of_violation(violation: &Violation) -> Option<Self> {
        match violation.detail {
            Detail::LeaderLacksUndeclared(..) => Some(Self::Undeclared),
            Detail::NotAllKeep(..) => Some(Self::ByRules),
            _ => None,
        }
    }

    /// The note for a finished run that expects a violation of Leader Completeness in vain.
    pub fn of_failed(run: &Run) -> Option<Self> {
        let mut violations = run.monitor().violations().iter();
        let mut steps = run.scenario().steps.iter();
        let is_affected = steps
            .any(|step| matches!(&step.verb, Verb::Expect(expected) if expects_loss(expected)))
            && !run.scenario().config.raft.policy.is_correct()
            && !run.monitor().is_safe()
            && violations.all(|found| found.property != Property::LeaderCompleteness);
        is_affected.then_some(Self::UnlikeCopies)
    }
}

fn is_affected(card: &Card, scenario: &Scenario) -> bool {
    let config = &card.scenario.as_deref().unwrap_or(scenario).config;
    let differs = |expected| may_differ(expected, config);
    match &card.task {
        Task::Look(until) => until.iter().any(differs),
        Task::Predict { answers, .. } => {
            let mut conditions = answers.iter().flat_map(|answer| &answer.holds);
            conditions.any(differs)
        }
        // With fewer copies than a majority, more runs reach the goal.
        Task::Do { goal, .. } => {
            differs(goal) || !config.raft.policy.commits_by_majority() && expects_loss(goal)
        }
        Task::Exercise { .. } | Task::Step(_) | Task::Puzzle(_) | Task::Experiment { .. } => false,
    }
}

fn may_differ(expectation: &Expectation, config: &Config) -> bool {
    let instability = Fact::Violates(Property::CommitStability.name());
    let mut facts = expectation.items.iter().map(|item| &item.fact);
    let counts_copies =
        facts.any(|fact| matches!(fact, Fact::CanCommit(_)) || *fact == instability);
    (needs_more(config) && expects_loss(expectation))
        || (counts_copies && config.raft.policy.contains(RuleChange::CommitNeedsAll))
}

/// `true` if a majority is not enough to commit.
fn needs_more(config: &Config) -> bool {
    let policy = config.raft.policy;
    policy.contains(RuleChange::CommitNeedsAll)
        || usize::from(policy.commit_quorum()) > config.nodes.len() / 2 + 1
}

fn expects_loss(expectation: &Expectation) -> bool {
    let loss = Fact::Violates(Property::LeaderCompleteness.name());
    expectation.items.iter().any(|item| item.fact == loss)
}
