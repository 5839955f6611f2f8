//! Searches for a run that violates a safety property, liveness or linearizability, and shrinks it to a short scenario.
//!
//! Each seed gives one *schedule*: a scenario whose steps are drawn while it runs, so that each step fits the state of
//! the cluster. Each seed also draws how frequent the verbs and settings are ("swarm testing", Groce et al., ISSTA
//! 2012), because runs with different biases find more than uniform ones.
//!
//! | module | content |
//! | --- | --- |
//! | `aim`, `harm` | say what a search looks for: any violation, or only real harm |
//! | `setting`, `initial_logs` | draw the cluster's settings and its initial logs |
//! | `bias`, `verbs` | draw single steps and the pauses between them |
//! | `plot` | draws sequences of steps that aim at known weak spots |
//! | `ending` | draws the last steps, after which Raft promises that the cluster works |
//! | `schedule` | runs a schedule |
//! | `replay` | runs a scenario again, and skips steps that have become impossible |
//! | `shrink`, `simplify` | make a scenario smaller while it keeps its violation |

mod aim;
mod bias;
mod ending;
mod harm;
mod initial_logs;
mod plot;
mod replay;
mod schedule;
mod setting;
mod shrink;
mod simplify;
#[cfg(test)]
mod tests;
mod verbs;

use aim::Aim;
pub use aim::{Additions, declared_harm, harm};
use flotilla_raft::{Policy, Span, Time};
use flotilla_simulator::check::{Guarantee, Linearizability, Property};
use flotilla_simulator::scenario::{
    BareRun, Expectation, ExpectedFact, Fact, RunState, Scenario, Step, Verb, write,
};
pub use harm::{HarmHunt, replay_to_harm};
use schedule::Schedule;
pub use shrink::Shrinking;

/// The parameters of a search.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Hunt {
    /// The size of every cluster; with `None`, each seed draws 3 to 5.
    pub nodes: Option<usize>,
    /// The rules that are wrong on purpose.
    pub policy: Policy,
}

fn is_judged_at_the_end(falls: Guarantee) -> bool {
    falls == Guarantee::Property(Property::Liveness)
}

/// A scenario with a violation.
#[derive(Clone, PartialEq, Debug)]
pub struct FoundViolation {
    /// The seed of both the schedule and the run.
    pub seed: u64,
    /// The first violation.
    pub falls: Guarantee,
    /// The time of the violation in `scenario`.
    pub at: Time,
    /// The check's description of the violation.
    pub detail: String,
    /// It has no expectations; [`FoundViolation::expecting`] adds them.
    pub scenario: Scenario,
}

impl Hunt {
    /// Runs the schedule of a seed; `None` if it violates nothing.
    pub fn seed(&self, seed: u64) -> Option<FoundViolation> {
        Schedule::new(self, Aim::AnyViolation, seed).find()
    }

    /// Runs the schedule of a seed to its end or its first violation. The run's scenario has the drawn steps.
    pub fn run(&self, seed: u64) -> BareRun {
        Schedule::new(self, Aim::AnyViolation, seed).play()
    }
}

impl FoundViolation {
    /// `run` must stand at the violation or at its end.
    fn of(run: &RunState, falls: Guarantee) -> Option<Self> {
        let monitor = run.monitor();
        let (at, detail) = match (falls, monitor.linearizability()) {
            (Guarantee::Property(property), _) => {
                let mut violations = monitor.declared_violations().chain(monitor.violations());
                let found = violations.find(|violation| violation.property == property)?;
                (found.at, found.detail.to_string())
            }
            (Guarantee::Linearizability, Linearizability::Broken(broken)) => {
                (broken.at, broken.detail.to_string())
            }
            (Guarantee::Linearizability, _) => return None,
        };
        let mut scenario = run.scenario().clone();
        if !is_judged_at_the_end(falls) {
            scenario.until = (at + Span(1)).min(scenario.until);
        }
        Some(Self {
            seed: run.world().seed(),
            falls,
            at,
            detail,
            scenario,
        })
    }

    /// The scenario with a final expectation for each of its violations, so that `flotilla run` passes it.
    pub fn expecting(&self) -> Scenario {
        let mut scenario = self.scenario.clone();
        scenario.title = self.title();

        let mut run = BareRun::of(scenario.clone());
        run.run_to_end();
        let violations = run.monitor().violations().iter();
        let mut falls: Vec<_> = violations
            .map(|violation| Guarantee::Property(violation.property))
            .collect();
        if self.falls == Guarantee::Linearizability {
            falls.push(self.falls);
        }

        scenario.steps.extend(falls.into_iter().map(|falls| Step {
            at: scenario.until,
            after_events: 0,
            line: Step::NO_LINE,
            verb: Verb::Expect(Expectation {
                // Liveness is judged only after the last step.
                within: is_judged_at_the_end(falls).then_some(Span::ZERO),
                lasts: None,
                items: vec![ExpectedFact {
                    line: Step::NO_LINE,
                    fact: match falls {
                        Guarantee::Property(property) => Fact::Violates(property.name()),
                        Guarantee::Linearizability => Fact::Linearizable(false),
                    },
                }],
            }),
        }));
        scenario
    }

    fn title(&self) -> String {
        let policy = self.scenario.config.raft.policy;
        if policy.is_correct() {
            format!("{} is violated", self.falls)
        } else {
            format!("{} is violated with the wrong rule {policy}", self.falls)
        }
    }

    /// The text of a scenario file for [`FoundViolation::expecting`].
    pub fn to_toml(&self) -> String {
        format!(
            "# {} is violated: {}\n# Found by flotilla hunt with seed {}.\n{}",
            self.falls,
            self.detail.replace('\n', " "),
            self.seed,
            write(&self.expecting())
        )
    }

    pub fn steps(&self) -> usize {
        self.scenario.steps.len()
    }
}
