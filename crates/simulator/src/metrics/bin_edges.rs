//! Divides the time axis of the plots into bins. A bin ends where a standstill begins or ends, so that no plot
//! spreads the work before or after a standstill over it.

use std::ops::{Range, RangeInclusive};

use flotilla_raft::Time;

use super::history::{CELL, Metric, Metrics};

/// A standstill gets its own bins if it fills at least an eighth of a usual bin. That is about one pixel.
const VISIBLE_SHARE: u32 = 8;

impl Metrics {
    /// Returns the first cell of each bin that covers `cells`, and the cell after the last bin. Most bins have `width`
    /// cells. The branch ends at `end`.
    pub fn bin_edges(&self, cells: RangeInclusive<u32>, width: u32, end: Time) -> Vec<u32> {
        let first = cells.start() / width * width;
        let last_cell = Self::cell(end).clamp(*cells.start(), *cells.end());
        let last = (last_cell / width * width).saturating_add(width);

        let periods = self.standstill_periods(end);
        let mut edges =
            Vec::from_iter(periods.flat_map(|period| self.edges_of(period, width, end)));
        edges.retain(|&edge| first < edge && edge < last);

        // The rates of a much shorter bin would be erratic, so such a bin joins its neighbour.
        let half_bin = (CELL * width.into()).as_micros() / 2;
        let mut regular = Vec::from_iter((first..last).step_by(width as usize).skip(1));
        regular.retain(|&edge| {
            let mut others = edges.iter().map(|&other| Self::begin(other)).chain([end]);
            others.all(|other| other.0.abs_diff(Self::begin(edge).0) >= half_bin)
        });

        edges.extend(regular);
        edges.sort_unstable();
        edges.dedup();
        edges.insert(0, first);
        edges.push(last);
        edges
    }

    /// The edges just inside a standstill, and one after the replies that were still under way when it began.
    fn edges_of(&self, period: Range<Time>, width: u32, end: Time) -> Vec<u32> {
        let resolution = self.resolution(Self::cell(period.start));
        let first_whole_cell = Self::last_cell(period.start + CELL);
        let from = first_whole_cell
            .div_ceil(resolution)
            .saturating_mul(resolution);
        let until = Self::cell(period.end) / resolution * resolution;
        if until.saturating_sub(from) < width.div_ceil(VISIBLE_SHARE) {
            return Vec::new();
        }

        let served_before = |cell| {
            let committed = self.before_cell(Metric::Committed, cell);
            (committed, self.saved_before(cell))
        };
        let all_served = served_before(until);
        let mut inner = (from..until).step_by(resolution as usize);

        let mut edges = vec![from];
        edges.extend(inner.find(|&cell| served_before(cell) == all_served));
        if period.end < end {
            edges.push(until);
        }
        edges
    }
}
