//! The view of the metrics.

use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

use flotilla_raft::{MessageKind, NodeId, Span, Term, Time};
use flotilla_simulator::metrics::{Bin, Metric, Metrics, Standstills, Traffic};
use flotilla_timeline::{Branch, LaneState};

/// With more changes of roles and terms, only the bins tell who was the leader.
const CHANGES_MAX: usize = 2_000;

/// A time in which one server was the leader with the highest term.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LeaderPeriod {
    pub leader: NodeId,
    pub term: Term,
    pub times: Range<Time>,
}

impl LeaderPeriod {
    /// `None` if the branch has too many changes.
    pub fn all(branch: &Branch) -> Option<Vec<Self>> {
        let changes = branch.lanes();
        if changes.len() > CHANGES_MAX {
            return None;
        }

        let mut periods = Vec::new();
        let mut leaders = BTreeMap::new();
        for (index, change) in changes.iter().enumerate() {
            match change.state {
                LaneState::Leads => _ = leaders.insert(change.node, change.term),
                // A pause changes no role.
                LaneState::Paused => {}
                LaneState::Follows | LaneState::Campaigns | LaneState::Down => {
                    _ = leaders.remove(&change.node)
                }
            }
            if let Some((&leader, &term)) = leaders.iter().max_by_key(|&(_, term)| term) {
                let until = changes
                    .get(index + 1)
                    .map_or(branch.end().at, |next| next.at);
                periods.push(Self {
                    leader,
                    term,
                    times: change.at..until,
                });
            }
        }
        Some(Self::joined(periods))
    }

    fn joined(mut periods: Vec<Self>) -> Vec<Self> {
        periods.dedup_by(|next, last| {
            let continues = (last.leader, last.term, last.times.end)
                == (next.leader, next.term, next.times.start);
            if continues {
                last.times.end = next.times.end;
            }
            continues
        });
        periods
    }
}

/// The metrics of the shown branch.
#[derive(Clone, PartialEq, Debug)]
pub struct MetricsView {
    /// The bins of the visible range. There is at least one.
    pub bins: Vec<Bin>,
    /// The length of most bins. Those beside a standstill or the end differ.
    pub usual_bin: Span,
    /// The simulated end of the branch.
    pub end: Time,
    /// The time at the left edge.
    pub from: Time,
    /// The time at the right edge.
    pub axis: Time,
    /// `true` if the range is the whole branch.
    pub whole: bool,
    /// Without a load, writes are too rare to have a rate.
    pub has_load: bool,
    /// `false` while bins remain to be counted.
    pub complete: bool,
    /// The counts up to the playhead, in the order of [`Total::ALL`](flotilla_simulator::metrics::Total::ALL).
    pub totals: Vec<u64>,
    /// The fates of the messages of each kind up to the playhead.
    pub traffic: Vec<(MessageKind, Traffic)>,
    /// The sum of `traffic`.
    pub all: Traffic,
    /// The time up to the playhead in which the cluster stood still.
    pub stood_still: Span,
    /// The standstills of the whole branch.
    pub standstills: Standstills,
    /// The period of each of these standstills, in order.
    pub standstill_periods: Vec<Range<Time>>,
    /// `false` if the first election of the branch has not ended.
    pub has_had_leader: bool,
    /// Number of operations that the loads of the whole branch skipped.
    pub skipped: u32,
    pub now: Time,
    /// The same counts as CSV.
    pub csv: Rc<str>,
}

impl MetricsView {
    /// The leader at the end of the bin at `place`, with the times of that bin.
    pub fn leader(&self, place: usize) -> Option<LeaderPeriod> {
        let bin = self.bins.get(place)?;
        Some(LeaderPeriod {
            // The metrics store "no server" as 0.
            leader: NodeId::new(bin.value(Metric::Leader) as u8)?,
            term: Term(bin.value(Metric::Term).into()),
            times: self.begin(place)..self.until(place),
        })
    }

    /// The periods are cut to the visible range.
    pub fn leaders(&self, branch: &Branch) -> Vec<LeaderPeriod> {
        let mut periods = LeaderPeriod::all(branch).unwrap_or_else(|| {
            LeaderPeriod::joined(
                (0..self.bins.len())
                    .filter_map(|place| self.leader(place))
                    .collect(),
            )
        });
        periods.retain_mut(|LeaderPeriod { times, .. }| {
            *times = times.start.max(self.from)..times.end.min(self.axis).min(self.end);
            times.start < times.end
        });
        periods
    }

    /// The time that standstills cover of the bin at `place`.
    pub fn stood_still_in(&self, place: usize) -> Span {
        let begin = self.begin(place);
        let until = self.until(place);
        let periods = &self.standstill_periods;
        let next = periods.partition_point(|period| period.end <= begin);
        let within = periods[next..]
            .iter()
            .take_while(|period| period.start < until);
        within.fold(Span::ZERO, |sum, period| {
            sum + period.end.min(until).since(period.start.max(begin))
        })
    }

    /// Returns the start of the bin at `place`.
    pub fn begin(&self, place: usize) -> Time {
        Metrics::begin(self.bins[place].cells.start)
    }

    /// Returns the end of the bin at `place`, or of the branch if that is earlier.
    pub fn until(&self, place: usize) -> Time {
        Metrics::begin(self.bins[place].cells.end).min(self.end)
    }

    pub fn length(&self, place: usize) -> Span {
        self.until(place).since(self.begin(place))
    }

    /// Turns a count of the bin at `place` into a rate. `None` for a last bin that has only just begun.
    pub fn per_second(&self, place: usize, count: u32) -> Option<f64> {
        let length = self.length(place);
        let has_just_begun = self.until(place) == self.end && length * 2 < self.usual_bin;
        (!has_just_begun).then(|| f64::from(count) * 1e6 / length.as_micros() as f64)
    }

    /// Returns the place of the visible bin nearest to `at`.
    pub fn place(&self, at: Time) -> usize {
        let cell = Metrics::cell(at);
        let begun = self.bins.partition_point(|bin| bin.cells.start <= cell);
        begun.saturating_sub(1)
    }

    /// Returns the position of `at` on the axis, from 0 at the left edge to 1 at the right.
    pub fn part(&self, at: Time) -> f64 {
        (at.0 as f64 - self.from.0 as f64) / self.axis.since(self.from).as_micros().max(1) as f64
    }
}
