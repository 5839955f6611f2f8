//! Measures the quantities of one run while it advances.

use flotilla_raft::{Body, Payload, Time};
use flotilla_simulator::metrics::Total;
use flotilla_simulator::scenario::{Expectation, Run, all_hold};
use flotilla_simulator::sim::kv::{Operation, SharedCommand};
use flotilla_simulator::sim::{Happening, MessageHead, MessageSummary, OperationStep, World};

use super::Quantity;

/// Assumed size of a message without its entries.
const MESSAGE_BYTES: u64 = 40;
/// Assumed size of an entry without its keys and values.
const ENTRY_BYTES: u64 = 16;

/// Times how long something is absent after it has been present.
#[derive(Default)]
struct Absence {
    was_present: bool,
    since: Option<Time>,
}

impl Absence {
    /// Returns the length in µs of an absence that ends now.
    fn note(&mut self, is_present: bool, now: Time) -> Option<u64> {
        if is_present {
            self.was_present = true;
            return self.since.take().map(|since| now.since(since).0);
        }
        if self.was_present {
            self.since.get_or_insert(now);
        }
        None
    }
}

/// Times a stretch that the scenario names in a `[[measure]]` table.
#[derive(Clone, Default)]
struct StretchMeter {
    since: Option<Time>,
    /// The `from` condition held after the last event. A stretch begins when the condition becomes true.
    from_held: bool,
    /// In microseconds of simulated time.
    lengths: Vec<u64>,
}

/// The values that one run gives for a quantity or a stretch.
#[derive(Default)]
pub(super) struct RunValues {
    pub all: Vec<u64>,
    /// The value among them whose wait had not ended when the run did.
    pub unfinished: Option<u64>,
}

impl RunValues {
    /// A wait that still lasts counts with its length so far. Otherwise, a cluster that never recovers would look good.
    fn cut_short(&mut self, since: Option<Time>, now: Time) {
        self.unfinished = since.map(|since| now.since(since).0);
        self.all.extend(self.unfinished);
    }
}

pub(super) struct RunMeter {
    leader: Absence,
    commits: Absence,
    bytes: u64,
    stretches: Vec<StretchMeter>,
    /// The values of each [`Quantity`].
    values: [RunValues; Quantity::ALL.len()],
}

impl RunMeter {
    pub(super) fn new(run: &Run) -> Self {
        let mut meter = Self {
            leader: Absence::default(),
            commits: Absence::default(),
            bytes: 0,
            stretches: vec![StretchMeter::default(); run.scenario().measures.len()],
            values: Default::default(),
        };
        // A stretch can begin with the run, but it cannot end before the first event.
        meter.observe_stretches(run);
        for stretch in &mut meter.stretches {
            stretch.lengths.clear();
        }
        meter
    }

    fn add(&mut self, quantity: Quantity, values: impl IntoIterator<Item = u64>) {
        self.values[quantity as usize].all.extend(values);
    }

    /// Measures the last event of the run.
    pub(super) fn observe(&mut self, run: &Run) {
        let world = run.world();
        let now = world.now();
        let leaderless = self.leader.note(world.leader().is_some(), now);
        self.add(Quantity::WithoutLeader, leaderless);
        let stalled = self.commits.note(run.tallies().can_commit(), now);
        self.add(Quantity::WithoutCommits, stalled);
        for happening in world.happenings() {
            match happening {
                Happening::Sent(head) => self.bytes += bytes(head, world),
                Happening::Operation {
                    number,
                    step: OperationStep::Ok,
                } => {
                    let record = world.operations().get(*number as usize - 1);
                    let latency = record.and_then(|record| record.latency());
                    self.add(Quantity::ClientWaits, latency.map(|span| span.0));
                }
                _ => {}
            }
        }
        self.observe_stretches(run);
    }

    fn observe_stretches(&mut self, run: &Run) {
        let world = run.world();
        let holds = |moment: &Expectation| all_hold(&moment.items, world, run.monitor());
        for (measure, stretch) in run.scenario().measures.iter().zip(&mut self.stretches) {
            let from_holds = holds(&measure.from);
            if from_holds && !stretch.from_held {
                stretch.since.get_or_insert(world.now());
            }
            stretch.from_held = from_holds;
            if let Some(since) = stretch.since.take_if(|_| holds(&measure.to)) {
                stretch.lengths.push(world.now().since(since).0);
            }
        }
    }

    /// Returns the values of each [`Quantity`], and then of each stretch.
    pub(super) fn end(mut self, run: &Run) -> impl Iterator<Item = RunValues> {
        let world = run.world();
        let now = world.now();
        let tallies = run.tallies();
        let total = |total| tallies.total(world, total);
        let entries = total(Total::Committed).max(1);
        let servers = world.servers().iter();
        let terms = servers.map(|server| server.hard_state().current_term.0);

        self.values[Quantity::WithoutLeader as usize].cut_short(self.leader.since, now);
        self.values[Quantity::WithoutCommits as usize].cut_short(self.commits.since, now);

        self.add(Quantity::Elections, [total(Total::Elections)]);
        self.add(Quantity::Terms, [terms.max().unwrap_or_default()]);
        let messages = tallies.all_traffic().sent;
        self.add(Quantity::Messages, [messages * 100 / entries]);
        self.add(Quantity::Bytes, [self.bytes * 100 / entries]);
        self.add(Quantity::Unfinished, [total(Total::Waiting)]);
        self.add(Quantity::Unknown, [total(Total::Unknown)]);

        let stretches = self.stretches.into_iter().map(move |stretch| {
            let mut values = RunValues {
                all: stretch.lengths,
                unfinished: None,
            };
            values.cut_short(stretch.since, now);
            values
        });
        self.values.into_iter().chain(stretches)
    }
}

/// Estimates the size of a message from its entries or its piece of a snapshot.
fn bytes(head: &MessageHead, world: &World) -> u64 {
    let content = match head.says {
        MessageSummary::AppendEntries { entries: 1.., .. } => {
            let flight = world.message(head.id);
            let entries = flight.map(|flight| match &flight.message().body {
                Body::AppendEntries { entries, .. } => entries.as_slice(),
                _ => &[],
            });
            let entries = entries.into_iter().flatten();
            entries
                .map(|entry| ENTRY_BYTES + text_bytes(&entry.payload))
                .sum()
        }
        MessageSummary::InstallSnapshot { bytes, .. } => bytes,
        _ => 0,
    };
    MESSAGE_BYTES + content
}

/// The size of the keys and values in an entry.
fn text_bytes(payload: &Payload<SharedCommand>) -> u64 {
    let Payload::Command(command) = payload else {
        return 0;
    };
    let length = match &command.operation {
        Operation::Put { key, value } => key.len() + value.len(),
        Operation::Get { key } | Operation::Delete { key } => key.len(),
        Operation::Cas { key, expect, value } => key.len() + expect.len() + value.len(),
    };
    length as u64
}
