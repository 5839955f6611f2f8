//! Repeats a run with other seeds, so that each step meets a server in the same role as in that run.
//!
//! Suppose that the user has crashed the leader S3, and then restarted it. With another seed, S1 leads, so S1 stands in
//! for S3 in both steps. If nobody leads yet, the crash waits for the leader, and all later steps wait as long.

use std::collections::BTreeMap;
use std::sync::Arc;

use flotilla_raft::{NodeId, Time};
use flotilla_simulator::scenario::{Advance, BareRun, MAX_DURATION, Scenario, Step, Verb};
use flotilla_simulator::sim::ENDLESS;

use super::stand_ins::{MetServer, StandIns};

/// A step comes at most so many of the longest election timeouts earlier or later. That outlasts several split votes.
const TIMEOUTS_OF_LEEWAY: u64 = 4;

/// A run with its own seed, and what each of its steps has met.
pub struct OriginalRun {
    /// Without steps and without an end.
    cluster: Arc<Scenario>,
    steps: Vec<OriginalStep>,
    until: Time,
}

struct OriginalStep {
    step: Step,
    servers: Vec<MetServer>,
    had_leader: bool,
    /// The number of the read or write that the step has sent.
    operation: Option<u64>,
}

/// The script of an original run for another seed.
pub struct RepeatedScript {
    pub scenario: Scenario,
    /// `false` if a step finds no server in its role, or cannot happen. The scenario then ends at the time of that step.
    pub is_whole: bool,
}

impl OriginalRun {
    /// Runs the scenario up to its last step.
    pub fn of(scenario: &Scenario) -> Self {
        let cluster = Arc::new(Scenario {
            steps: Vec::new(),
            card_steps: Vec::new(),
            lesson: None,
            until: ENDLESS,
            ..scenario.clone()
        });

        let mut run = BareRun::of(cluster.clone());
        let mut steps = Vec::new();
        for step in &scenario.steps {
            run.run_to_step(step);
            let servers = MetServer::all(&step.verb, run.world());
            let had_leader = run.world().leader().is_some();
            let is_taken = run.take_unscripted(step.clone()).is_ok();
            let has_sent = is_taken && step.verb.operation().is_some();
            steps.push(OriginalStep {
                step: step.clone(),
                servers,
                had_leader,
                operation: has_sent.then(|| run.world().tally().all()),
            });
        }

        Self {
            cluster,
            steps,
            until: scenario.until,
        }
    }

    /// Gives the steps the names and the times that they need with this seed.
    pub fn with_seed(&self, seed: u64) -> RepeatedScript {
        let first = self.attempt(seed, StandIns::default());
        let Some(misfit) = self.steps.get(first.steps.len()) else {
            return self.script_of(first);
        };

        // An early step may have needed the server that wins a later election, or one that does not.
        let other_attempts = misfit.servers.first().into_iter().flat_map(|server| {
            let beginnings = self.other_beginnings(server.id);
            beginnings.map(|stand_ins| self.attempt(seed, stand_ins))
        });
        let mut whole = other_attempts.filter(|attempt| attempt.steps.len() == self.steps.len());
        self.script_of(whole.next().unwrap_or(first))
    }

    /// Lets another server stand in for this one from the start, if both start empty.
    fn other_beginnings(&self, server: NodeId) -> impl Iterator<Item = StandIns> {
        let config = &self.cluster.config;
        let starts_empty = |id| config.nodes.contains(id) && config.start_of(id).is_none();
        let others = config.nodes.iter();
        others
            .filter(move |&other| other != server && starts_empty(other) && starts_empty(server))
            .map(move |other| StandIns::default().with(server, other))
    }

    /// Takes the steps in order, until one does not fit.
    fn attempt(&self, seed: u64, stand_ins: StandIns) -> Attempt {
        let mut attempt = Attempt {
            run: BareRun::new(self.cluster.clone(), seed).with_coarse_digest(),
            stand_ins,
            steps: Vec::new(),
            operations: BTreeMap::new(),
            original_time: Time::ZERO,
        };
        for original in &self.steps {
            let Some(taken) = attempt.nearest_fit(original) else {
                break;
            };
            attempt.keep(original, taken);
        }
        attempt
    }

    fn script_of(&self, attempt: Attempt) -> RepeatedScript {
        let misfit = self.steps.get(attempt.steps.len());
        let end = misfit.map_or(self.until, |misfit| misfit.step.at);

        let mut scenario = Scenario {
            seed: attempt.run.world().seed(),
            until: attempt.time_for(end).min(Time::ZERO + MAX_DURATION),
            steps: attempt.steps,
            ..Scenario::clone(&self.cluster)
        };
        for stretch in &mut scenario.measures {
            let words = stretch.from.servers_mut().chain(stretch.to.servers_mut());
            attempt.stand_ins.rename(words);
        }

        RepeatedScript {
            scenario,
            is_whole: misfit.is_none(),
        }
    }
}

/// A repeated run, just after the last step that has fitted.
struct Attempt {
    run: BareRun,
    stand_ins: StandIns,
    steps: Vec<Step>,
    /// The numbers of the steps' operations, by their numbers in the original run. A load makes them differ.
    operations: BTreeMap<u64, u64>,
    /// The time of that step in the original run.
    original_time: Time,
}

/// A copy of a repeated run that has taken one more step.
struct TakenStep {
    run: BareRun,
    stand_ins: StandIns,
    step: Step,
}

impl Attempt {
    /// The time that lies as long after the last step as `original` does in the original run.
    fn time_for(&self, original: Time) -> Time {
        self.run.world().now() + original.since(self.original_time)
    }

    /// Takes the step at its time, or else at the nearest moment at which it fits.
    fn nearest_fit(&self, original: &OriginalStep) -> Option<TakenStep> {
        let mut planned = original.step.clone();
        planned.move_to(self.time_for(planned.at));

        let mut run = self.run.clone();
        run.run_to_step(&planned);
        if let Some(taken) = self.try_step(original, &run) {
            return Some(taken);
        }

        let election_timeout = run.world().config().raft.election_timeout.high();
        let mut leeway = election_timeout * TIMEOUTS_OF_LEEWAY;
        let mut run = self.run.clone();
        run.run_to(Time(planned.at.0.saturating_sub(leeway.as_micros())));

        let mut nearest = None;
        loop {
            // Moved into an election, the crash of a follower would be another experiment.
            let is_alike = run.world().leader().is_some() == original.had_leader;
            if is_alike && let Some(taken) = self.try_step(original, &run) {
                if taken.step.at > planned.at {
                    return Some(taken);
                }
                leeway = planned.at.since(taken.step.at);
                nearest = Some(taken);
            }
            if run.advance(planned.at + leeway) == Advance::Idle {
                return nearest;
            }
        }
    }

    fn try_step(&self, original: &OriginalStep, run: &BareRun) -> Option<TakenStep> {
        let mut step = original.step.clone();
        let stand_ins = self
            .stand_ins
            .matching(&original.servers, &step.verb, run.world())?;
        match &mut step.verb {
            Verb::Expect(expectation) => stand_ins.rename(expectation.servers_mut()),
            Verb::Retry(number) => *number = *self.operations.get(number)?,
            verb => stand_ins.rename(verb.servers_mut()),
        }

        let mut run = run.clone();
        let step = run.take_unscripted(step).ok()?;
        Some(TakenStep {
            run,
            stand_ins,
            step,
        })
    }

    fn keep(&mut self, original: &OriginalStep, taken: TakenStep) {
        if let Some(number) = original.operation {
            self.operations
                .insert(number, taken.run.world().tally().all());
        }
        self.run = taken.run;
        self.stand_ins = taken.stand_ins;
        self.steps.push(taken.step);
        self.original_time = original.step.at;
    }
}
