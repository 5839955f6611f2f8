//! Runs one scenario with many seeds and measures each run: how long the cluster has no leader, how long clients wait,
//! and what a committed entry costs.

mod client_failures;
mod distribution;
mod meter;
mod original_run;
mod stand_ins;

use std::sync::Arc;

pub use client_failures::ClientFailures;
pub use distribution::Distribution;
use flotilla_simulator::scenario::{Advance, BareRun, Scenario};
use flotilla_text::i18n::{Lang, text};
use meter::RunMeter;
pub use original_run::{OriginalRun, RepeatedScript};
use serde::{Deserialize, Serialize};

/// The unit of a quantity's values.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unit {
    /// Microseconds of simulated time.
    Time,
    Count,
    /// Hundredths: 250 means 2.5.
    Share,
}

/// Defines each quantity in one place: its unit, its name in results, its meaning, and its name in the page.
/// Results are saved by name, so a name must never change.
macro_rules! quantities {
    ($($quantity:ident: $unit:ident, $name:literal, $meaning:literal, $title:expr;)+) => {
        /// A quantity that is measured in every run.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum Quantity {
            $($quantity,)+
        }

        impl Quantity {
            pub const ALL: [Self; [$($name),+].len()] = [$(Self::$quantity),+];

            /// The name in results.
            pub const fn name(self) -> &'static str {
                [$($name),+][self as usize]
            }

            pub const fn unit(self) -> Unit {
                [$(Unit::$unit),+][self as usize]
            }

            pub const fn meaning(self) -> &'static str {
                [$($meaning),+][self as usize]
            }

            /// The name in the page.
            pub fn get(self, lang: Lang) -> &'static str {
                [$($title),+][self as usize].get(lang)
            }
        }
    };
}

quantities! {
    WithoutLeader: Time, "without leader", "the time from the loss of a leader until there is a new one",
        text!("without a leader");
    WithoutCommits: Time, "without commits", "the length of each outage, in which no leader reaches a quorum, or its writes or reads get no further",
        text!("without commits");
    ClientWaits: Time, "client waits", "the time from the moment at which an operation is asked for until its reply, unless that is a refusal",
        text!("client waiting time");
    Elections: Count, "elections", "the number of elections started in a run",
        text!("elections");
    Terms: Count, "terms", "the highest term at the end of a run",
        text!("highest term");
    Messages: Share, "messages / entry", "messages between servers, divided by the number of committed entries",
        text!("messages per entry");
    Bytes: Share, "bytes / entry", "bytes sent between servers per committed entry, counting 40 for each message and 16 for each entry, plus keys and values",
        text!("bytes per entry");
    Unfinished: Count, "unfinished", "operations that are still waiting at the end of a run",
        text!("unfinished operations");
    Unknown: Count, "unknown", "operations with an unknown outcome",
        text!("unknown outcomes");
    Skipped: Count, "skipped", "operations that a load never sent, because their client had too many waiting",
        text!("skipped operations");
}

/// The results of all runs of one scenario.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Experiment {
    pub runs: u64,
    /// Number of runs that broke an expectation of the scenario or a safety property.
    pub failed: u64,
    /// The smallest seed of a failed run.
    pub first_failed: Option<u64>,
    /// Number of runs in which a step could not happen. Each is another experiment, so `measured` lacks them.
    #[serde(default)]
    pub left_out: u64,
    /// The smallest seed of such a run.
    #[serde(default)]
    pub first_left_out: Option<u64>,
    /// Covers the runs that are not left out. `None` for a saved result that does not tell.
    pub clients: Option<ClientFailures>,
    /// A distribution for each [`Quantity`], and then for each of the scenario's `[[measure]]` tables.
    pub measured: Vec<Distribution>,
}

impl Experiment {
    pub fn new(scenario: &Scenario) -> Self {
        let quantities = Quantity::ALL.len() + scenario.measures.len();
        Self {
            runs: 0,
            failed: 0,
            first_failed: None,
            left_out: 0,
            first_left_out: None,
            clients: Some(ClientFailures::default()),
            measured: vec![Distribution::default(); quantities],
        }
    }

    /// Runs and measures the scenario with this seed. It must be the scenario that was given to [`new`](Self::new).
    pub fn run(&mut self, scenario: &Arc<Scenario>, seed: u64) {
        let mut run = BareRun::new(scenario.clone(), seed).with_coarse_digest();
        let mut meter = RunMeter::new(&run);
        let until = scenario.until;
        loop {
            match run.advance(until) {
                Advance::Event => meter.observe(&run),
                Advance::Script => {}
                Advance::Idle => break,
            }
        }
        run.rest_until(until);

        if !run.is_ok() {
            self.failed += 1;
            self.first_failed = first(self.first_failed, Some(seed));
        }
        if run.has_impossible_step() {
            return self.leave_out(seed);
        }

        self.runs += 1;
        self.join_clients(Some(ClientFailures::of(&run)));
        for (measured, values) in self.measured.iter_mut().zip(meter.end(&run)) {
            measured.add(&values.all, seed);
            measured.mark_unfinished(&values.unfinished);
        }
    }

    /// Like [`run`](Self::run), but each step meets a server in the role that it met in the original run.
    pub fn repeat(&mut self, original: &OriginalRun, seed: u64) {
        let RepeatedScript { scenario, is_whole } = original.with_seed(seed);
        if is_whole {
            self.run(&Arc::new(scenario), seed);
        } else {
            self.leave_out(seed);
        }
    }

    fn leave_out(&mut self, seed: u64) {
        self.runs += 1;
        self.left_out += 1;
        self.first_left_out = first(self.first_left_out, Some(seed));
    }

    fn join_clients(&mut self, other: Option<ClientFailures>) {
        let both = self.clients.zip(other);
        self.clients = both.map(|(own, other)| own.joined(other));
    }

    /// The number of runs behind the figures.
    pub const fn measured_runs(&self) -> u64 {
        self.runs.saturating_sub(self.left_out)
    }

    /// Adds the results of other runs of the same scenario.
    pub fn join(&mut self, other: &Self) {
        self.runs += other.runs;
        self.failed += other.failed;
        self.first_failed = first(self.first_failed, other.first_failed);
        self.left_out += other.left_out;
        self.first_left_out = first(self.first_left_out, other.first_left_out);
        self.join_clients(other.clients);
        for (own, other) in self.measured.iter_mut().zip(&other.measured) {
            own.join(other);
        }
    }
}

fn first(seed: Option<u64>, other: Option<u64>) -> Option<u64> {
    seed.into_iter().chain(other).min()
}
