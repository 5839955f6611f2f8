//! Records metrics of a branch over time.

use std::ops::Range;

use flotilla_raft::{MessageKind, NodeId, Span, Term, Time};

use super::latency::{Sample, TimedWait, ends_wait};
use super::series::{Latencies, Series};
use super::service::{ServiceHistory, follower_lag};
use super::standstill::Standstills;
use super::tallies::{Tallies, Total};
use crate::sim::{Aspect, Happening, OperationStep, World};

/// The resolution of the metrics. Of several changes in a cell, only the last value is kept.
pub const CELL: Span = Span::from_millis(20);

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Metric {
    /// Number of sent messages of this kind.
    Sent(MessageKind),
    /// Number of lost messages.
    Lost,
    /// Number of committed entries.
    Committed,
    /// Number of successful operations.
    Ok,
    /// Number of operations that were refused or found another value.
    Failed,
    /// Number of operations with an unknown outcome.
    Unknown,
    /// Number of operations that wait for an answer.
    Waiting,
    /// The leader's term; without a leader, the highest term of any node.
    Term,
    /// The leader's number, or 0.
    Leader,
    /// 1 while there is a leader that can commit, else 0.
    CanCommit,
    /// Number of entries in the longest log.
    LongestLog,
    /// Number of entries in the shortest log.
    ShortestLog,
    /// Number of operations that a load skipped.
    Skipped,
}

/// All metrics except [`Metric::Sent`].
const OTHERS: [Metric; 12] = [
    Metric::Lost,
    Metric::Committed,
    Metric::Ok,
    Metric::Failed,
    Metric::Unknown,
    Metric::Waiting,
    Metric::Term,
    Metric::Leader,
    Metric::CanCommit,
    Metric::LongestLog,
    Metric::ShortestLog,
    Metric::Skipped,
];

impl Metric {
    pub const COUNT: usize = MessageKind::ALL.len() + OTHERS.len();

    pub fn all() -> impl Iterator<Item = Self> {
        let messages = MessageKind::ALL.into_iter().map(Self::Sent);
        messages.chain(OTHERS)
    }

    /// The position in [`Metric::all`].
    pub(crate) const fn place(self) -> usize {
        const FIRST: usize = MessageKind::ALL.len();
        match self {
            Self::Sent(kind) => kind as usize,
            Self::Lost => FIRST,
            Self::Committed => FIRST + 1,
            Self::Ok => FIRST + 2,
            Self::Failed => FIRST + 3,
            Self::Unknown => FIRST + 4,
            Self::Waiting => FIRST + 5,
            Self::Term => FIRST + 6,
            Self::Leader => FIRST + 7,
            Self::CanCommit => FIRST + 8,
            Self::LongestLog => FIRST + 9,
            Self::ShortestLog => FIRST + 10,
            Self::Skipped => FIRST + 11,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Latency {
    /// From a leader's append of an entry to its commitment.
    Commit,
    /// From the moment at which an operation is asked for to its reply. A refused operation has none.
    Operation,
}

/// The metrics of a branch over time. They take about five bytes for each event. A very long run takes about five
/// megabytes, because older values are thinned out. A clone is cheap.
#[derive(Clone, Debug)]
pub struct Metrics {
    series: [Series; Metric::COUNT],
    commits: Latencies,
    operations: Latencies,
    pub(super) service: ServiceHistory,
    current: [u32; Metric::COUNT],
    current_cell: u32,
    /// A bit for each metric whose current value is not in its series yet.
    changed: u32,
}

const _: () = assert!(Metric::COUNT <= 32, "a bit for each metric");

impl Metrics {
    /// `world` is at the start of its run.
    pub fn of(world: &World, tallies: &Tallies) -> Self {
        let mut metrics = Self {
            series: std::array::from_fn(|_| Series::default()),
            commits: Latencies::default(),
            operations: Latencies::default(),
            service: ServiceHistory::new(world, tallies),
            current: [0; Metric::COUNT],
            current_cell: Self::cell(world.now()),
            changed: 0,
        };
        metrics.update_all(world, tallies);
        metrics
    }

    /// The cell that contains a time.
    pub fn cell(at: Time) -> u32 {
        u32::try_from(at.0 / CELL.as_micros()).unwrap_or(u32::MAX)
    }

    /// The start of a cell.
    pub const fn begin(cell: u32) -> Time {
        Time(cell as u64 * CELL.as_micros())
    }

    /// Records the world's last event, which the tallies must have counted already.
    pub fn observe(&mut self, world: &World, tallies: &Tallies) {
        let cell = Self::cell(world.now());
        if cell > self.current_cell {
            self.pass_to(cell);
        }
        for &latency in tallies.committed_after() {
            self.commits.push(cell, TimedWait::new(latency, false));
        }
        self.service.note_standstills(tallies);

        let mut changed = ChangedMetrics::default();
        for happening in world.happenings() {
            let facts = happening.facts();
            changed.standing |= facts.may_change(Aspect::Standing);
            changed.logs |= facts.may_change(Aspect::Log);
            match happening {
                Happening::Sent(head) => {
                    let kind = head.kind();
                    self.set(Metric::Sent(kind), tallies.traffic(kind).sent);
                }
                Happening::Lost(..) => changed.lost = true,
                Happening::Operation { number, step } => {
                    changed.operations = true;
                    self.note_operation(world, *number, *step);
                }
                _ => {}
            }
        }

        self.update(world, tallies, changed);
    }

    fn note_operation(&mut self, world: &World, number: u64, step: OperationStep) {
        let now = world.now();
        match step {
            OperationStep::Asked(_) => _ = self.service.open.insert(number, now),
            OperationStep::Ok | OperationStep::Failed | OperationStep::Unknown => {
                let asked = self.service.open.remove(&number).unwrap_or(now);
                if ends_wait(world, number, step) {
                    let wait = TimedWait::new(now.since(asked), step == OperationStep::Unknown);
                    self.operations.push(Self::cell(now), wait);
                }
            }
            _ => {}
        }
    }

    /// Forgets everything after the current time of `world`.
    pub fn truncate(&mut self, world: &World, tallies: &Tallies) {
        let cell = Self::cell(world.now());
        self.pass_to(cell);
        for (series, current) in self.series.iter_mut().zip(&mut self.current) {
            series.forget_from(cell);
            *current = series.last();
        }
        self.service.truncate(cell, world, tallies);
        self.operations.truncate(tallies.ended_waits);
        self.commits.truncate(tallies.commits.timed as usize);
        self.update_all(world, tallies);
    }

    fn update_all(&mut self, world: &World, tallies: &Tallies) {
        for kind in MessageKind::ALL {
            self.set(Metric::Sent(kind), tallies.traffic(kind).sent);
        }
        self.update(world, tallies, ChangedMetrics::ALL);
    }

    /// Updates the current values except [`Metric::Sent`].
    fn update(&mut self, world: &World, tallies: &Tallies, changed: ChangedMetrics) {
        self.set(Metric::Committed, tallies.total(world, Total::Committed));
        self.set(Metric::Skipped, world.skipped_operations());
        if changed.lost {
            self.set(Metric::Lost, tallies.all_traffic().lost);
        }

        if changed.operations {
            let tally = world.tally();
            self.set(Metric::Ok, tally.ok);
            self.set(Metric::Failed, tally.failed);
            self.set(Metric::Unknown, tally.unknown);
            self.set(Metric::Waiting, tally.pending);
            self.service
                .saved_writes
                .set(self.current_cell, tallies.saved_writes());
        }

        if changed.standing {
            let leader = world.leader();
            let terms = world
                .servers()
                .iter()
                .filter(|server| leader.is_none_or(|leader| server.id() == leader))
                .map(|server| server.hard_state().current_term);
            self.set(Metric::Term, terms.max().unwrap_or(Term::ZERO).0);
            self.set(Metric::Leader, leader.map_or(0, NodeId::number).into());
            self.set(Metric::CanCommit, tallies.can_commit().into());
        }

        if changed.standing || changed.logs {
            self.service.lag.set(self.current_cell, follower_lag(world));
        }
        if changed.logs {
            let lengths = world
                .servers()
                .iter()
                .map(|server| server.log().len() as u64);
            let longest = lengths.clone().max().unwrap_or_default();
            self.set(Metric::LongestLog, longest);
            self.set(Metric::ShortestLog, lengths.min().unwrap_or_default());
        }
    }

    fn set(&mut self, metric: Metric, value: u64) {
        let place = metric.place();
        let value = u32::try_from(value).unwrap_or(u32::MAX);
        if self.current[place] != value {
            self.current[place] = value;
            self.changed |= 1 << place;
        }
    }

    /// Ends the current cell and adds its changed values to their series.
    fn pass_to(&mut self, cell: u32) {
        let changed = std::mem::take(&mut self.changed);
        for (place, series) in self.series.iter_mut().enumerate() {
            if changed & (1 << place) != 0 {
                series.push(self.current_cell, self.current[place]);
            }
        }
        self.current_cell = cell;
    }
}

/// Groups of metrics that an event may have changed.
#[derive(Clone, Copy, Default)]
struct ChangedMetrics {
    lost: bool,
    operations: bool,
    standing: bool,
    logs: bool,
}

impl ChangedMetrics {
    const ALL: Self = Self {
        lost: true,
        operations: true,
        standing: true,
        logs: true,
    };
}

impl Metrics {
    /// The value at the end of a cell; 0 before the first change.
    pub fn at(&self, metric: Metric, cell: u32) -> u32 {
        if cell >= self.current_cell {
            self.current[metric.place()]
        } else {
            self.series[metric.place()].at(cell)
        }
    }

    /// The growth of a count in the cells `from..to`.
    pub fn increase(&self, metric: Metric, from: u32, to: u32) -> u32 {
        self.before_cell(metric, to) - self.before_cell(metric, from)
    }

    pub(super) fn before_cell(&self, metric: Metric, cell: u32) -> u32 {
        match cell {
            0 => 0,
            cell => self.at(metric, cell - 1),
        }
    }

    /// Number of writes whose clients learned before a cell that they are saved.
    pub(super) fn saved_before(&self, cell: u32) -> u32 {
        let saved = &self.service.saved_writes;
        cell.checked_sub(1).map_or(0, |cell| saved.at(cell))
    }

    /// The cell of the last event.
    pub(super) const fn current_cell(&self) -> u32 {
        self.current_cell
    }

    /// The last cell of a branch that ends at `end`. A cell that begins there is still empty.
    pub fn last_cell(end: Time) -> u32 {
        Self::cell(Time(end.0.saturating_sub(1)))
    }

    /// The number of cells in the narrowest bin that is exact from `cell` on. It is 1 unless the values are thinned out.
    pub fn resolution(&self, cell: u32) -> u32 {
        let series = self.series.iter();
        let series = series.chain([&self.service.saved_writes, &self.service.lag]);
        let thinnings = series.map(|series| series.thinning);
        let thinnings = thinnings.chain([self.commits.thinning, self.operations.thinning]);
        thinnings.fold(1, |widest, thinning| widest.max(thinning.width_at(cell)))
    }

    /// The latencies that ended in the cells `from..to`, in order of their ends.
    pub fn latencies(&self, of: Latency, from: u32, to: u32) -> Vec<Sample> {
        match of {
            Latency::Commit => self.commits.within(from, to),
            Latency::Operation => self.operations.within(from, to),
        }
    }

    /// The waits so far of the operations that are overdue at the branch's `end`.
    pub(super) fn open_waits(&self, end: Time) -> impl Iterator<Item = Sample> {
        let standstills = self.standstills(end);
        let timeout = self.service.timeout;
        let asked = self.service.open.values();
        asked
            .map(move |&asked| end.since(asked))
            .filter(move |&waited| standstills.makes_overdue(waited, timeout))
            .map(|waited| TimedWait::new(waited, true).into())
    }

    /// The standstills of the branch, which ends at `end`.
    pub fn standstills(&self, end: Time) -> Standstills {
        self.service.standstill.until(end)
    }

    /// The same standstills one by one, in order.
    pub fn standstill_periods(&self, end: Time) -> impl Iterator<Item = Range<Time>> {
        let ongoing = self.service.standstill.ongoing_since(end);
        let ended = self.service.ended_standstills.iter().cloned();
        ended.chain(ongoing.map(|since| since..end))
    }

    /// The part of those standstills that lies before `now`.
    pub fn time_without_commits(&self, now: Time, end: Time) -> Span {
        let periods = self.standstill_periods(end);
        let begun = periods.take_while(|period| period.start < now);
        begun.fold(Span::ZERO, |sum, period| {
            sum + period.end.min(now).since(period.start)
        })
    }

    /// `false` until the first election of the branch has ended.
    pub const fn has_had_leader(&self) -> bool {
        self.service.standstill.has_had_leader
    }
}
