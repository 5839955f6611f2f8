//! Stored clones of a run, from which the timeline simulates forward to any moment. Recent
//! checkpoints are dense and old ones sparse, so their number grows only logarithmically with the
//! length of the run.

use std::sync::Arc;

use flotilla_explain::Run;
use flotilla_raft::Time;

/// Trades memory for the speed of journeys.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Granularity {
    /// Ticks per segment, and the least distance between checkpoints. Simulating that many ticks
    /// should take a fraction of a frame. At least 1.
    pub segment: u64,
    /// Number of segments at the end of a branch that count as recent and keep all their
    /// checkpoints. Each doubling of the age adds half as many checkpoints. At least 1.
    pub per_doubling: u64,
    /// Budget for the checkpoints of all branches, in units of about 100 bytes. Above it, hidden
    /// branches lose checkpoints.
    pub weight: usize,
}

impl Granularity {
    /// The values that the web page uses.
    pub const PAGE: Self = Self {
        segment: 2_048,
        per_doubling: 512,
        weight: 6_000_000,
    };
}

const THINNINGS_MAX: u32 = 16;

/// Each such number of messages and queued events in a world adds a segment to the distance between
/// its checkpoints.
const UNDER_WAY_PER_SEGMENT: u64 = 2_000;

/// The fixed weight of every checkpoint.
const CHECKPOINT_WEIGHT: usize = 500;

/// The checkpoints of one branch. The first is the start of the run, and is never dropped.
///
/// Recent checkpoints share most records of finished client operations. Old ones would each hold
/// their own copy, so they drop these records ([`Run::forget`]) and get them back from `latest`
/// when they are restored.
#[derive(Clone, Debug)]
pub(super) struct Checkpoints {
    /// In order of ticks. A fork shares them with its parent.
    kept: Vec<Arc<Run>>,
    /// Index in `kept`. The checkpoints before it have dropped their records.
    first_complete: usize,
    /// The last checkpoint that was appended. A new fork still has its parent's, which may lie
    /// after the fork point: the records up to that point are the same.
    latest: Arc<Run>,
    /// Number of times that the distance between old checkpoints was doubled to save memory.
    thinnings: u32,
    pub(super) granularity: Granularity,
}

impl Checkpoints {
    pub(super) fn of(start: Run, granularity: Granularity) -> Self {
        let start = Arc::new(start);
        Self {
            kept: vec![start.clone()],
            first_complete: 0,
            latest: start,
            thinnings: 0,
            granularity,
        }
    }

    /// Stores a clone of `run` if a checkpoint belongs at its tick and is missing. `end` is the
    /// last tick of the branch.
    pub(super) fn offer(&mut self, run: &Run, end: u64) {
        let tick = run.ticks();
        let granularity = self.granularity;
        let end = end.max(tick);
        if !tick.is_multiple_of(granularity.segment)
            || !granularity.keeps(tick, end, self.thinnings)
        {
            return;
        }

        // A clone copies the messages in flight, so a busy world gets fewer checkpoints.
        let spacing = spacing_under_load(run.world().pending_items() as u64);
        if !(tick / granularity.segment).is_multiple_of(spacing) {
            return;
        }

        let index = self.kept.partition_point(|kept| kept.ticks() < tick);
        if self.kept.get(index).is_none_or(|kept| kept.ticks() > tick) {
            let mut run = Arc::new(run.clone());
            if index == self.kept.len() {
                self.latest = run.clone();
            }
            if index < self.first_complete {
                Arc::make_mut(&mut run).forget();
                self.first_complete += 1;
            }
            self.kept.insert(index, run);
            self.thin(end);
        }
    }

    /// Clones a checkpoint, and gives it back the records that it has dropped.
    pub(super) fn with_records(&self, kept: &Run) -> Run {
        let mut run = kept.clone();
        run.recall(&self.latest);
        run
    }

    /// Thins out the old checkpoints until they weigh at most `max_weight`. `end` is the last tick
    /// of the branch.
    pub(super) fn limit_old_weight(&mut self, max_weight: usize, end: u64) {
        while self.weight_of_old() > max_weight && self.thinnings < THINNINGS_MAX {
            self.thinnings += 1;
            self.thin(end);
        }
    }

    fn weight_of_old(&self) -> usize {
        let later = self.kept.iter().skip(1);
        let pairs = self.kept.iter().zip(later).take(self.first_complete);
        pairs
            .map(|(kept, later)| kept.world().weight_before(later.world()) + CHECKPOINT_WEIGHT)
            .sum()
    }

    /// Returns two weights. The first splits each checkpoint evenly among its holders: branches,
    /// `latest`, and a search's copy of the branch. The second counts only checkpoints with one holder.
    pub(super) fn weight(&self) -> (usize, usize) {
        let mut split_weight = 0;
        let mut unshared_weight = 0;
        let mut previous_weight = 0;
        for run in &self.kept {
            let weight = run.world().weight();
            let added = weight.saturating_sub(previous_weight) + CHECKPOINT_WEIGHT;
            previous_weight = weight;

            let holders = Arc::strong_count(run);
            split_weight += added / holders;
            if holders == 1 {
                unshared_weight += added;
            }
        }
        (split_weight, unshared_weight)
    }

    pub(super) fn drop_later_half(&mut self) {
        self.kept.truncate(self.kept.len().div_ceil(2));
        self.first_complete = self.first_complete.min(self.kept.len());
    }

    /// Drops the checkpoints that are too dense for their age, and the records of those that have
    /// become old.
    fn thin(&mut self, end: u64) {
        let mut index = 0;
        let mut first_complete = 0;
        self.kept.retain(|kept| {
            let keeps = self.granularity.keeps(kept.ticks(), end, self.thinnings);
            first_complete += usize::from(keeps && index < self.first_complete);
            index += 1;
            keeps
        });
        self.first_complete = first_complete;

        while let Some(kept) = self.kept.get_mut(self.first_complete)
            && self.granularity.doublings(kept.ticks(), end) > 0
        {
            Arc::make_mut(kept).forget();
            self.first_complete += 1;
        }
    }

    pub(super) fn at_or_before(&self, tick: u64) -> &Arc<Run> {
        let after = self.kept.partition_point(|kept| kept.ticks() <= tick);
        &self.kept[after.max(1) - 1]
    }

    /// All checkpoints at or before `tick`.
    pub(super) fn up_to(&self, tick: u64) -> &[Arc<Run>] {
        &self.kept[..self.kept.partition_point(|kept| kept.ticks() <= tick)]
    }

    /// The first checkpoint strictly after `tick`.
    pub(super) fn after(&self, tick: u64) -> Option<&Arc<Run>> {
        self.kept.get(self.up_to(tick).len())
    }

    /// The last checkpoint at or before `at`.
    pub(super) fn before_time(&self, at: Time) -> &Arc<Run> {
        let after = self.kept.partition_point(|kept| kept.world().now() <= at);
        &self.kept[after.max(1) - 1]
    }

    /// The first checkpoint at or after `at`.
    pub(super) fn after_time(&self, at: Time) -> Option<&Arc<Run>> {
        let before = self.kept.partition_point(|kept| kept.world().now() < at);
        self.kept.get(before)
    }

    /// The last checkpoint that has not taken the step with this index.
    pub(super) fn before_step(&self, index: usize) -> &Arc<Run> {
        let after = self
            .kept
            .partition_point(|kept| kept.steps_taken() <= index);
        &self.kept[after.max(1) - 1]
    }

    /// Drops the checkpoints after `tick`.
    pub(super) fn truncate(&mut self, tick: u64) {
        self.kept.retain(|kept| kept.ticks() <= tick);
        self.first_complete = self.first_complete.min(self.kept.len());
    }

    pub(super) fn len(&self) -> usize {
        self.kept.len()
    }
}

impl Granularity {
    /// `true` if a branch that has reached `end` keeps its checkpoint at `tick`. It keeps all
    /// recent ones. Each time the age doubles, so does the distance: every second checkpoint stays,
    /// then every fourth, and so on. Each of the `thinnings` doubles the distance between old ones
    /// again.
    const fn keeps(self, tick: u64, end: u64, thinnings: u32) -> bool {
        let spacing = match self.doublings(tick, end) {
            0 => 1,
            doublings => 1 << (doublings + thinnings),
        };
        (tick / self.segment).is_multiple_of(spacing)
    }

    /// 0 if `tick` is recent, and 1 more for each doubling of its age. Age is the distance from
    /// `end`.
    const fn doublings(self, tick: u64, end: u64) -> u32 {
        match (end - tick) / self.segment / self.per_doubling {
            0 => 0,
            age => 1 + age.ilog2(),
        }
    }
}

/// The distance between checkpoints in segments, given
/// [`World::pending_items`](flotilla_simulator::sim::World::pending_items). It is a power of two like the distances that
/// thinning leaves, so that both rules keep the same checkpoints.
const fn spacing_under_load(under_way: u64) -> u64 {
    (1 + under_way / UNDER_WAY_PER_SEGMENT).next_power_of_two()
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: Granularity = Granularity::PAGE;
    const SEGMENT: u64 = PAGE.segment;
    const PER_DOUBLING: u64 = PAGE.per_doubling;

    /// Number of checkpoints on a branch that ends at this tick.
    fn count(end: u64) -> u64 {
        (0..=end / SEGMENT)
            .filter(|index| PAGE.keeps(index * SEGMENT, end, 0))
            .count() as u64
    }

    #[test]
    fn checkpoints_grow_logarithmically() {
        assert_eq!(count(0), 1);
        assert!(count(1_000_000) <= PER_DOUBLING);
        assert!(count(10_000_000) <= 3 * PER_DOUBLING);
        assert!(count(10_000_000_000) <= 13 * PER_DOUBLING);
    }

    #[test]
    fn dropped_checkpoint_is_never_wanted_again() {
        for index in 0..2_000 {
            let wanted =
                |end: u64| PAGE.keeps(index * SEGMENT, end * SEGMENT, (end / 1_000) as u32);
            let mut before = true;
            for end in index..4_000 {
                assert!(before || !wanted(end), "{index} at {end}");
                before = wanted(end);
            }
        }
    }

    #[test]
    fn load_does_not_reduce_old_checkpoints() {
        let end = 10_000;
        let left = |under_way: u64| {
            let kept = |index: &u64| {
                index.is_multiple_of(spacing_under_load(under_way))
                    && PAGE.keeps(index * SEGMENT, end * SEGMENT, 0)
            };
            (0..=end / 2).filter(kept).count()
        };
        for under_way in [0, 2_000, 4_000, 6_000, 10_000, 14_000] {
            assert_eq!(left(under_way), left(0), "{under_way}");
        }
    }

    #[test]
    fn always_keeps_first_checkpoint() {
        assert!(PAGE.keeps(0, u64::MAX, THINNINGS_MAX));
    }
}
