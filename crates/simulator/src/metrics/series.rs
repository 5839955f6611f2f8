//! Stores values and latencies over time in bounded memory, by thinning out the older ones.

use flotilla_raft::{SharedVec, Span};
use flotilla_text::util::invariant::invariant;

/// Largest number of points in a series.
const KEPT_MAX: usize = 1 << 16;

/// Describes the thinned-out points at the front of a list.
#[derive(Clone, Copy, Debug, Default)]
struct Thinning {
    /// Number of thinned-out points.
    count: usize,
    /// Only one of 2^`log2_step` points was kept.
    log2_step: u32,
}

impl Thinning {
    /// Thins out all but the last quarter of too many points. If too many of these are left, the step doubles.
    fn thin<T: Copy>(&mut self, points: &mut SharedVec<T>) {
        if points.len() < KEPT_MAX {
            return;
        }

        let end = points.len() - KEPT_MAX / 4;
        let step = 1 << self.log2_step;
        let more = (self.count..end).skip(step - 1).step_by(step);
        let mut old: Vec<usize> = (0..self.count).chain(more).collect();
        if old.len() > KEPT_MAX / 2 {
            old = old.into_iter().skip(1).step_by(2).collect();
            self.log2_step += 1;
        }

        self.count = old.len();
        let kept = old.into_iter().chain(end..points.len());
        *points = kept.map(|place| points[place]).collect();
    }

    /// Adjusts to a list that was cut to this length.
    fn truncate(&mut self, length: usize) {
        self.count = self.count.min(length);
    }
}

/// A value over time: one point for each cell in which it changed. A clone is cheap.
#[derive(Clone, Debug, Default)]
pub(super) struct Series {
    /// Cells with the values at their ends.
    points: SharedVec<(u32, u32)>,
    thinning: Thinning,
}

impl Series {
    /// `cell` must be later than the last point.
    pub(super) fn push(&mut self, cell: u32, value: u32) {
        invariant("cells come in order", || {
            self.points.last().is_none_or(|&(at, _)| at < cell)
        });
        if self.last() != value {
            self.points.push((cell, value));
            self.thinning.thin(&mut self.points);
        }
    }

    /// Like [`Self::push`], but replaces a value that the cell has already.
    pub(super) fn set(&mut self, cell: u32, value: u64) {
        let value = u32::try_from(value).unwrap_or(u32::MAX);
        if self.last() != value {
            self.forget_from(cell);
            self.push(cell, value);
        }
    }

    /// The last value; 0 before the first change.
    pub(super) fn last(&self) -> u32 {
        self.points.last().map_or(0, |&(_, value)| value)
    }

    /// The value at the end of a cell; 0 before the first change.
    pub(super) fn at(&self, cell: u32) -> u32 {
        match self.after(cell) {
            0 => 0,
            after => self.points[after - 1].1,
        }
    }

    /// The position of the first point after a cell.
    pub(super) fn after(&self, cell: u32) -> usize {
        let mut low = 0;
        let mut high = self.points.len();
        while low < high {
            let middle = usize::midpoint(low, high);
            match self.points.get(middle) {
                Some(&(at, _)) if at <= cell => low = middle + 1,
                _ => high = middle,
            }
        }
        low
    }

    pub(super) fn point(&self, place: usize) -> Option<(u32, u32)> {
        self.points.get(place).copied()
    }

    /// Forgets this cell and all later ones.
    pub(super) fn forget_from(&mut self, cell: u32) {
        while self.points.last().is_some_and(|&(at, _)| at >= cell) {
            self.points.pop();
        }
        self.thinning.truncate(self.points.len());
    }
}

/// Latencies in order of their ends. A clone is cheap.
#[derive(Clone, Debug, Default)]
pub(super) struct Latencies {
    /// Number of latencies, including those that were thinned out.
    count: usize,
    points: SharedVec<LatencyPoint>,
    thinning: Thinning,
}

#[derive(Clone, Copy, Debug)]
struct LatencyPoint {
    /// Number of earlier latencies.
    nth: u32,
    /// The cell in which the latency ended.
    cell: u32,
    micros: u32,
}

impl Latencies {
    pub(super) fn push(&mut self, cell: u32, latency: Span) {
        let micros = u32::try_from(latency.as_micros()).unwrap_or(u32::MAX);
        let nth = self.count as u32;
        self.points.push(LatencyPoint { nth, cell, micros });
        self.count += 1;
        self.thinning.thin(&mut self.points);
    }

    /// Keeps only the first `count` latencies.
    pub(super) fn truncate(&mut self, count: usize) {
        while let Some(last) = self.points.last()
            && last.nth as usize >= count
        {
            self.points.pop();
        }
        self.thinning.truncate(self.points.len());
        self.count = self.count.min(count);
    }

    /// The position of the first latency that ended in this cell or later.
    fn first_in(&self, cell: u32) -> usize {
        let mut low = 0;
        let mut high = self.points.len();
        while low < high {
            let middle = usize::midpoint(low, high);
            match self.points.get(middle) {
                Some(point) if point.cell < cell => low = middle + 1,
                _ => high = middle,
            }
        }
        low
    }

    /// The latencies that ended in the cells `from..to`, in microseconds.
    pub(super) fn within(&self, from: u32, to: u32) -> Vec<u32> {
        let places = self.first_in(from)..self.first_in(to);
        places.map(|place| self.points[place].micros).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_series_drops_old_points() {
        let mut series = Series::default();
        let cells = 10 * KEPT_MAX as u32;
        for cell in 0..cells {
            series.push(cell, cell + 1);
        }
        assert!(series.points.len() < KEPT_MAX);
        // Recent cells are exact, and old ones have the value of a cell nearby.
        for cell in cells - KEPT_MAX as u32 / 4..cells {
            assert_eq!(series.at(cell), cell + 1);
        }
        for cell in 0..cells {
            let known = series.at(cell);
            assert!(known <= cell + 1 && cell + 1 - known <= 64, "{cell}");
        }
        series.forget_from(5);
        assert!(series.last() <= 5);
    }

    #[test]
    fn latencies_are_thinned_and_cut_at_forks() {
        let mut all = Latencies::default();
        let count = 3 * KEPT_MAX as u32;
        for nth in 0..count {
            all.push(nth / 10, Span(nth.into()));
        }
        assert!(all.points.len() < KEPT_MAX);
        assert_eq!(all.within(count / 10 - 1, count / 10).len(), 10);
        assert!((1..10_000).contains(&all.within(0, 1_000).len()));
        let kept = count as usize - 25;
        all.truncate(kept);
        assert_eq!(all.within(0, count).last(), Some(&(kept as u32 - 1)));
        all.push(count, Span(7));
        assert_eq!(
            all.points.last().map(|point| point.nth as usize),
            Some(kept)
        );
    }
}
