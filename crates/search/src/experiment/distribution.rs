//! Collects the values of a quantity over any number of runs in bounded memory: it rounds them and counts equal ones.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// Digits that [`rounded`] keeps.
const DIGITS: u32 = 3;

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Distribution {
    /// For each rounded value, the number of its occurrences and the smallest seed that gave it.
    values: BTreeMap<u64, (u64, u64)>,
    /// The largest value, not rounded, and the smallest seed that gave it.
    largest: Option<(u64, u64)>,
    /// Number of runs that gave at least one value.
    runs: u64,
    /// The sum over all runs of the squared number of values.
    squares: u64,
    /// For each rounded value, how many of its occurrences are waits without an end. `None` if some values come from a
    /// saved result that does not tell.
    unfinished: Option<BTreeMap<u64, u64>>,
    /// Number of those waits that are not the first of their run.
    #[serde(default)]
    further_unfinished: u64,
}

impl Default for Distribution {
    fn default() -> Self {
        Self {
            values: BTreeMap::new(),
            largest: None,
            runs: 0,
            squares: 0,
            unfinished: Some(BTreeMap::new()),
            further_unfinished: 0,
        }
    }
}

/// Replaces all but the first [`DIGITS`] digits by zeros.
const fn rounded(value: u64) -> u64 {
    let digits = match value.checked_ilog10() {
        Some(log) => log + 1,
        None => 1,
    };
    let step = 10_u64.pow(digits.saturating_sub(DIGITS));
    value / step * step
}

impl Distribution {
    /// Adds all values of one more run.
    pub(crate) fn add(&mut self, values: &[u64], seed: u64) {
        for &value in values {
            self.put(rounded(value), 1, seed);
            self.put_largest(value, seed);
        }
        let count = values.len() as u64;
        self.runs += count.min(1);
        self.squares += count * count;
    }

    /// Notes that these values of one run, which were added, are only the lengths of waits so far.
    pub(super) fn mark_unfinished(&mut self, values: &[u64]) {
        for &value in values {
            self.put_unfinished(rounded(value), 1);
        }
        self.further_unfinished += values.len().saturating_sub(1) as u64;
    }

    fn put_unfinished(&mut self, value: u64, count: u64) {
        if let Some(unfinished) = &mut self.unfinished {
            *unfinished.entry(value).or_default() += count;
        }
    }

    fn put(&mut self, value: u64, count: u64, seed: u64) {
        let (total, lowest_seed) = self.values.entry(value).or_insert((0, seed));
        *total += count;
        *lowest_seed = seed.min(*lowest_seed);
    }

    fn put_largest(&mut self, value: u64, seed: u64) {
        let is_larger = |(largest, first)| value > largest || value == largest && seed < first;
        if self.largest.is_none_or(is_larger) {
            self.largest = Some((value, seed));
        }
    }

    /// Adds the values of another distribution. The order of joins does not change the result.
    pub(crate) fn join(&mut self, other: &Self) {
        for (&value, &(count, seed)) in &other.values {
            self.put(value, count, seed);
        }
        if let Some((value, seed)) = other.largest {
            self.put_largest(value, seed);
        }
        self.runs += other.runs;
        self.squares += other.squares;
        self.further_unfinished += other.further_unfinished;

        let Some(unfinished) = &other.unfinished else {
            self.unfinished = None;
            return;
        };
        for (&value, &count) in unfinished {
            self.put_unfinished(value, count);
        }
    }

    pub fn count(&self) -> u64 {
        self.values.values().map(|(count, _)| count).sum()
    }

    /// The largest value, not rounded, and the smallest seed that gave it.
    pub const fn largest(&self) -> Option<(u64, u64)> {
        self.largest
    }

    /// `true` if there are values, and all are 0.
    pub const fn is_always_zero(&self) -> bool {
        matches!(self.largest, Some((0, _)))
    }

    /// The smallest rounded value that at least `thousandths` of all values do not exceed.
    pub fn quantile(&self, thousandths: u64) -> Option<u64> {
        let rank = self.rank(thousandths);
        let mut below = 0;
        let mut values = self.values.iter();
        let (&value, _) = values.find(|(_, (count, _))| {
            below += count;
            below >= rank
        })?;
        Some(value)
    }

    fn rank(&self, thousandths: u64) -> u64 {
        (self.count() * thousandths).div_ceil(1_000).max(1)
    }

    /// The number of runs with a wait that has no end; `None` if a saved result does not tell.
    pub fn unfinished_runs(&self) -> Option<u64> {
        let waits: u64 = self.unfinished.as_ref()?.values().sum();
        Some(waits.saturating_sub(self.further_unfinished))
    }

    /// `true` if this quantile could be higher, had the unfinished waits gone on. The maximum is the quantile 1,000.
    pub fn is_lower_bound(&self, thousandths: u64) -> bool {
        let (Some(unfinished), Some(value)) = (&self.unfinished, self.quantile(thousandths)) else {
            return false;
        };
        let all: u64 = self
            .values
            .range(..=value)
            .map(|(_, (count, _))| count)
            .sum();
        let cut_short: u64 = unfinished.range(..=value).map(|(_, count)| count).sum();
        all < self.rank(thousandths).saturating_add(cut_short)
    }

    /// Each rounded value, the share (0 to 1) of all values that do not exceed it, and the smallest seed that gave it.
    pub fn curve(&self) -> impl Iterator<Item = (u64, f64, u64)> {
        let all = self.count() as f64;
        self.values
            .iter()
            .scan(0, move |below, (&value, &(count, seed))| {
                *below += count;
                Some((value, *below as f64 / all, seed))
            })
    }

    /// Compares the values, and the shares of runs that gave any, with the test of Kolmogorov and Smirnov. Returns
    /// `true` for a difference that chance explains at most once in a thousand times. `runs` counts all runs behind
    /// each distribution.
    pub fn differs(&self, other: &Self, runs: [u64; 2]) -> bool {
        /// √(−ln(0.001 / 2) / 2), the critical value at the level 0.001.
        const ONCE_IN_A_THOUSAND: f64 = 1.949;
        let is_wide =
            |gap: f64, [n, m]: [f64; 2]| gap > ONCE_IN_A_THOUSAND * (1.0 / n + 1.0 / m).sqrt();

        let runs = runs.map(|runs| runs as f64);
        let with_values = self.runs as f64 / runs[0] - other.runs as f64 / runs[1];

        // The values of one run may depend on each other. This number of independent values would vary as much. Without
        // values it is NaN, and no gap is wide.
        let independent = |values: &Self| (values.count() as f64).powi(2) / values.squares as f64;
        is_wide(with_values.abs(), runs)
            || is_wide(self.widest_gap(other), [self, other].map(independent))
    }

    /// The largest vertical distance between the two cumulative curves.
    fn widest_gap(&self, other: &Self) -> f64 {
        let curves = [self, other].map(|values| Vec::from_iter(values.curve()));

        let mut widest: f64 = 0.0;
        for &(value, ..) in curves.iter().flatten() {
            let [one, two] = curves.each_ref().map(|curve| {
                let above = curve.partition_point(|&(other, ..)| other <= value);
                above.checked_sub(1).map_or(0.0, |last| curve[last].1)
            });
            widest = widest.max((one - two).abs());
        }
        widest
    }
}

#[cfg(test)]
mod tests {
    use flotilla_simulator::sim::Stream;

    use super::*;

    #[test]
    fn quantiles_are_independent_of_merge_order() {
        let mut random = Stream::new(1, "values", 0);
        let mut values: Vec<u64> = (0..5_000).map(|_| random.below(1 << 20)).collect();
        let mut whole = Distribution::default();
        let mut parts = vec![Distribution::default(); 7];
        for (seed, &value) in values.iter().enumerate() {
            whole.add(&[value], seed as u64);
            parts[seed % 7].add(&[value], seed as u64);
        }
        let mut joined = Distribution::default();
        parts.iter().rev().for_each(|part| joined.join(part));
        assert_eq!(joined, whole);
        values.sort_unstable();
        for thousandths in [1, 500, 900, 990, 1_000] {
            let exact = values[values.len() * thousandths / 1_000 - 1];
            let found = whole
                .quantile(thousandths as u64)
                .expect("there are values");
            assert_eq!(found, rounded(exact), "{thousandths}");
        }
        assert_eq!(
            whole.largest().map(|(value, _)| value),
            values.last().copied()
        );
    }

    #[test]
    fn unfinished_waits_make_high_quantiles_lower_bounds() {
        let lower_bounds = |values: &[u64], unfinished| {
            let mut all = Distribution::default();
            all.add(values, 1);
            all.mark_unfinished(&[unfinished]);
            [500, 750, 1_000].map(|thousandths| all.is_lower_bound(thousandths))
        };
        assert_eq!(lower_bounds(&[1, 2, 3, 4], 4), [false, false, true]);
        assert_eq!(lower_bounds(&[1, 2, 3, 4], 1), [true, true, true]);
        assert_eq!(lower_bounds(&[1, 2, 2, 4], 1), [false, true, true]);
    }

    #[test]
    fn tells_real_difference_from_chance() {
        let mut false_alarms = [0; 2];
        for seed in 0..200 {
            let mut random = Stream::new(seed, "values", 0);
            let mut sample = |more: u64| {
                let mut all = Distribution::default();
                (0..1_000)
                    .for_each(|seed| all.add(&[150_000 + random.below(150_000) + more], seed));
                all
            };
            let [one, other, slower] = [0, 0, 15_000].map(&mut sample);
            false_alarms[0] += u32::from(one.differs(&other, [1_000; 2]));
            assert!(one.differs(&slower, [1_000; 2]), "seed {seed}");
            // A few runs give many values each.
            let mut bursts = || {
                let mut all = Distribution::default();
                for seed in 0..1_000 {
                    let count = if seed % 100 == 0 {
                        100
                    } else {
                        seed as usize % 2
                    };
                    all.add(&vec![random.below(150_000); count], seed);
                }
                all
            };
            false_alarms[1] += u32::from(bursts().differs(&bursts(), [1_000; 2]));
        }
        assert!(
            false_alarms.iter().all(|&count| count <= 2),
            "{false_alarms:?} of 200"
        );
    }

    #[test]
    fn quantity_without_values_differs() {
        let (mut some, none) = (Distribution::default(), Distribution::default());
        (0..100).for_each(|seed| some.add(&[1], seed));
        assert!(some.differs(&none, [100; 2]) && none.differs(&some, [100; 2]));
        assert!(!some.differs(&none, [10_000, 100]));
        assert!(!none.differs(&none, [100; 2]));
    }
}
