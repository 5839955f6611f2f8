//! Summarises a part of a branch's metrics in bins.

use std::ops::Range;

use flotilla_raft::Time;

use super::history::{Latency, Metric, Metrics};
use super::latency::Percentiles;

/// Number of latencies that one call of [`BinnedMetrics::make`] may sort. That takes less than a millisecond.
const WORK: usize = 8_000;

/// The metrics of a number of consecutive cells.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Bin {
    pub cells: Range<u32>,
    /// The values at the start of the bin.
    before: [u32; Metric::COUNT],
    values: [u32; Metric::COUNT],
    /// Latencies of the entries that were committed in the bin.
    pub commit: Option<Percentiles>,
    /// Latencies of the operations that ended in the bin. The last bin of a branch also has the overdue ones.
    pub operation: Option<Percentiles>,
    /// Number of writes whose clients learned in the bin that they are saved.
    pub saved_writes: u32,
    /// The most entries of the leader that a member lacks at the end of the bin.
    pub lag: u32,
}

impl Bin {
    /// Makes a bin of the cells `from..to`, and returns the number of latencies in it. The branch ends at `end`.
    fn new(metrics: &Metrics, from: u32, to: u32, end: Time) -> (Self, usize) {
        let mut latencies =
            [Latency::Commit, Latency::Operation].map(|of| metrics.latencies(of, from, to));
        if (from..to).contains(&Metrics::last_cell(end)) {
            latencies[1].extend(metrics.open_waits(end));
        }
        let work = latencies[0].len() + latencies[1].len();
        let [commit, operation] = latencies.map(Percentiles::of);

        let mut before = [0; Metric::COUNT];
        let mut values = [0; Metric::COUNT];
        for metric in Metric::all() {
            before[metric.place()] = metrics.before_cell(metric, from);
            values[metric.place()] = metrics.before_cell(metric, to);
        }

        let bin = Self {
            cells: from..to,
            before,
            values,
            commit,
            operation,
            saved_writes: metrics
                .saved_before(to)
                .saturating_sub(metrics.saved_before(from)),
            lag: metrics.service.lag.at(to - 1),
        };
        (bin, work)
    }

    /// The value at the end of the bin.
    pub const fn value(&self, metric: Metric) -> u32 {
        self.values[metric.place()]
    }

    /// The growth of a count in the bin.
    pub const fn increase(&self, metric: Metric) -> u32 {
        self.value(metric)
            .saturating_sub(self.before[metric.place()])
    }
}

/// With [`LastBin::Near`], the last bin may lack 1/64 of its time.
const LACKING: u32 = 64;

/// The precision of the last bin, which may still grow.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LastBin {
    Exact,
    /// A slightly older bin will do. Bins of a long run are long, and computing one for every event would be slow.
    Near,
}

/// Bins of one branch. A bin is computed only if the last call of [`make`](Self::make) did not have it.
#[derive(Clone, Default, Debug)]
pub struct BinnedMetrics {
    bins: Vec<Bin>,
    /// The end of the branch when the last of the bins was computed.
    known_until: Time,
}

impl BinnedMetrics {
    /// Computes the bins between these [edges](Metrics::bin_edges). The branch ends at `end`. One call does less than a
    /// frame's work. Returns `true` when all bins are there.
    pub fn make(&mut self, metrics: &Metrics, edges: &[u32], end: Time, last_bin: LastBin) -> bool {
        let earlier = std::mem::take(self).into_reusable(end, last_bin);
        self.known_until = end;

        let mut work_done = 0;
        for &[from, to] in edges.array_windows() {
            let found = earlier
                .bins
                .binary_search_by_key(&from, |bin| bin.cells.start);
            if let Ok(index) = found
                && earlier.bins[index].cells.end == to
            {
                let bin = earlier.bins[index].clone();
                if !is_complete(&bin, earlier.known_until) {
                    self.known_until = earlier.known_until;
                }
                self.bins.push(bin);
                continue;
            }

            if work_done > WORK {
                return false;
            }
            let (bin, work) = Bin::new(metrics, from, to, end);
            // A bin without latencies takes some time, too.
            work_done += work + WORK / 64;
            self.bins.push(bin);
        }
        true
    }

    /// Drops a last bin that has grown since, unless it lacks so little that it may stand for the present one.
    fn into_reusable(mut self, end: Time, last_bin: LastBin) -> Self {
        let known = Metrics::cell(self.known_until);
        self.bins.pop_if(|bin| {
            let may_lack = known.saturating_sub(bin.cells.start) / LACKING;
            let is_near = last_bin == LastBin::Near
                && !is_complete(bin, end)
                && (known..=known.saturating_add(may_lack)).contains(&Metrics::cell(end));
            !is_complete(bin, self.known_until) && !is_near
        });
        self
    }

    /// The bins of the last call of [`make`](Self::make).
    pub fn bins(&self) -> &[Bin] {
        &self.bins
    }
}

/// `true` if no event after `end` can fall into the bin.
fn is_complete(bin: &Bin, end: Time) -> bool {
    bin.cells.end <= Metrics::last_cell(end)
}
