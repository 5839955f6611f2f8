//! Tells the owners of saved files that the count of an entry's copies gives them another result than it once did.

use flotilla_raft::RuleChange;
use flotilla_text::i18n::catalogue;

use super::lesson::{Card, Task};
use super::script::{Expectation, Fact, Scenario, Verb};
use crate::check::{Detail, Property, Violation, can_mix_logs};
use crate::sim::Config;

catalogue! {
    pub enum RecountNote {
        ByRules: "This file changes how many servers a commit needs, and Flotilla counts that many. Earlier versions counted a majority, so a result or a grade may differ from theirs.";
        Undeclared: "Earlier versions of Flotilla may not have reported this violation, because no server knew that the entry was committed.";
        UnlikeCopies: "The rules of this file can give the logs different entries of one term. Earlier versions counted these as copies of each other, so a result or a grade may differ from theirs.";
    }
}

impl RecountNote {
    /// The note for a file whose expectations, answers or goals may depend on the number of copies.
    pub fn of(scenario: &Scenario) -> Option<Self> {
        if has_any(scenario, may_differ) || has_goal_of_fewer_copies(scenario) {
            return Some(Self::ByRules);
        }
        has_any(scenario, |expected, config| {
            can_mix_logs(config) && expects_loss(expected)
        })
        .then_some(Self::UnlikeCopies)
    }

    /// The note for a violation that a saved file may not expect.
    pub const fn of_violation(violation: &Violation) -> Option<Self> {
        match violation.detail {
            Detail::LeaderLacksUndeclared(..) => Some(Self::Undeclared),
            Detail::NotAllKeep(..) => Some(Self::ByRules),
            _ => None,
        }
    }
}

/// `true` if a step, a measured stretch or a card has such an expectation.
fn has_any(scenario: &Scenario, is_such: fn(&Expectation, &Config) -> bool) -> bool {
    let differs = |expected| is_such(expected, &scenario.config);
    let mut steps = scenario.steps.iter();
    let mut measures = scenario.measures.iter();
    steps.any(|step| matches!(&step.verb, Verb::Expect(expected) if differs(expected)))
        || measures.any(|measure| differs(&measure.from) || differs(&measure.to))
        || cards(scenario)
            .any(|(card, config)| card_has_any(card, |expected| is_such(expected, config)))
}

fn card_has_any(card: &Card, is_such: impl Fn(&Expectation) -> bool) -> bool {
    match &card.task {
        Task::Look(until) => until.iter().any(is_such),
        Task::Predict { answers, .. } => {
            answers.iter().flat_map(|answer| &answer.holds).any(is_such)
        }
        Task::Do { goal, .. } => is_such(goal),
        Task::Exercise { .. } | Task::Step(_) | Task::Puzzle(_) | Task::Experiment { .. } => false,
    }
}

/// With fewer copies than a majority, more runs reach such a goal.
fn has_goal_of_fewer_copies(scenario: &Scenario) -> bool {
    cards(scenario).any(|(card, config)| {
        !config.raft.policy.commits_by_majority()
            && matches!(&card.task, Task::Do { goal, .. } if expects_loss(goal))
    })
}

/// Each card with the settings of its run.
fn cards(scenario: &Scenario) -> impl Iterator<Item = (&Card, &Config)> {
    let cards = scenario.lesson.iter().flat_map(|lesson| &lesson.cards);
    cards.map(move |card| (card, &card.scenario.as_deref().unwrap_or(scenario).config))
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
