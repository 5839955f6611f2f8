//! Measures the quantities of one run while it advances.

use flotilla_raft::{Body, NodeSet, Payload, Span, Time};
use flotilla_simulator::metrics::{Total, ends_wait};
use flotilla_simulator::scenario::{Expectation, RunState, all_hold};
use flotilla_simulator::sim::kv::{Operation, SharedCommand};
use flotilla_simulator::sim::{
    Happening, MessageHead, MessageSummary, OperationRecord, OperationStep, Server, World,
};

use super::Quantity;

/// Assumed size of a message without its entries.
const MESSAGE_BYTES: u64 = 40;
/// Assumed size of an entry without its keys and values.
const ENTRY_BYTES: u64 = 16;

/// Times how long there is no leader. The first election counts only if it never ends.
struct LeaderMeter {
    has_had_leader: bool,
    absent_since: Option<Time>,
    /// The leaders that do not know that a later one was elected. They do not count when that one is lost.
    replaced: NodeSet,
}

impl LeaderMeter {
    /// Returns the length in µs of an absence that ends now.
    fn observe(&mut self, world: &World) -> Option<u64> {
        let leaders = world.servers().iter().filter(|server| server.is_leader());
        let leaders: NodeSet = leaders.map(Server::id).collect();
        self.replaced = self.replaced.intersection(leaders);

        let Some(leader) = world.leader().filter(|&id| !self.replaced.contains(id)) else {
            self.absent_since.get_or_insert(world.now());
            return None;
        };
        self.replaced = leaders.difference(NodeSet::from(leader));

        let since = self.absent_since.take().filter(|_| self.has_had_leader);
        self.has_had_leader = true;
        since.map(|since| world.now().since(since).0)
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
    /// The values among them whose waits have no end.
    pub unfinished: Vec<u64>,
}

impl RunValues {
    /// A wait without an end counts with its length so far. Otherwise, a cluster that never recovers would look good.
    fn add_unfinished(&mut self, waits: impl IntoIterator<Item = Span>) {
        for Span(micros) in waits {
            self.all.push(micros);
            self.unfinished.push(micros);
        }
    }
}

pub(super) struct RunMeter {
    leader: LeaderMeter,
    bytes: u64,
    stretches: Vec<StretchMeter>,
    /// The values of each [`Quantity`].
    values: [RunValues; Quantity::ALL.len()],
}

impl RunMeter {
    pub(super) fn new(run: &RunState) -> Self {
        let mut meter = Self {
            leader: LeaderMeter {
                has_had_leader: false,
                absent_since: Some(run.world().now()),
                replaced: NodeSet::EMPTY,
            },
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

    fn add_unfinished(&mut self, quantity: Quantity, waits: impl IntoIterator<Item = Span>) {
        self.values[quantity as usize].add_unfinished(waits);
    }

    /// Measures the last event of the run.
    pub(super) fn observe(&mut self, run: &RunState) {
        let world = run.world();
        let leaderless = self.leader.observe(world);
        self.add(Quantity::WithoutLeader, leaderless);
        let standstill = run.tallies().ended_standstill();
        let standstill = standstill.map(|period| period.end.since(period.start).0);
        self.add(Quantity::WithoutCommits, standstill);

        for happening in world.happenings() {
            match happening {
                Happening::Sent(head) => self.bytes += bytes(head, world),
                Happening::Operation { number, step } => {
                    self.observe_operation(*number, *step, world);
                }
                _ => {}
            }
        }
        self.observe_stretches(run);
    }

    fn observe_operation(&mut self, number: u64, step: OperationStep, world: &World) {
        if !ends_wait(world, number, step) {
            return;
        }
        let waited = world.operation(number).and_then(OperationRecord::waited);
        if step == OperationStep::Unknown {
            self.add_unfinished(Quantity::ClientWaits, waited);
        } else {
            self.add(Quantity::ClientWaits, waited.map(Span::as_micros));
        }
    }

    fn observe_stretches(&mut self, run: &RunState) {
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
    pub(super) fn end(mut self, run: &RunState) -> impl Iterator<Item = RunValues> {
        let world = run.world();
        let now = world.now();
        let tallies = run.tallies();
        let total = |total| tallies.total(world, total);
        let per_entry = |count: u64| (count * 100).checked_div(total(Total::Committed));
        let servers = world.servers().iter();
        let terms = servers.map(|server| server.hard_state().current_term.0);

        let leaderless = self.leader.absent_since.map(|since| now.since(since));
        self.add_unfinished(Quantity::WithoutLeader, leaderless);
        let standstills = tallies.standstills(now);
        self.add_unfinished(Quantity::WithoutCommits, standstills.ongoing);
        let open = world
            .open_operations()
            .map(|record| now.since(record.asked));
        let overdue =
            open.filter(|&waited| standstills.makes_overdue(waited, world.proxy().timeout));
        self.add_unfinished(Quantity::ClientWaits, overdue);

        self.add(Quantity::Elections, [total(Total::Elections)]);
        self.add(Quantity::Terms, [terms.max().unwrap_or_default()]);
        self.add(Quantity::Messages, per_entry(tallies.all_traffic().sent));
        self.add(Quantity::Bytes, per_entry(self.bytes));
        self.add(Quantity::Unfinished, [total(Total::Waiting)]);
        self.add(Quantity::Unknown, [total(Total::Unknown)]);
        self.add(Quantity::Skipped, [total(Total::Skipped)]);

        let stretches = self.stretches.into_iter().map(move |stretch| {
            let mut values = RunValues {
                all: stretch.lengths,
                unfinished: Vec::new(),
            };
            values.add_unfinished(stretch.since.map(|since| now.since(since)));
            values
        });
        self.values.into_iter().chain(stretches)
    }
}

/// Estimates the size of a message from its entries or its piece of a snapshot.
fn bytes(head: &MessageHead, world: &World) -> u64 {
    let content = match head.says {
        MessageSummary::AppendEntries { entries: 1.., .. } => {
            // A cut link loses a message as it is sent.
            let lost = || world.lost().iter().find(|flight| flight.id() == head.id);
            let flight = world.message(head.id).or_else(lost);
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
