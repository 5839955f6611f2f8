//! Limits the memory that the checkpoints of all branches take together. Dropping a checkpoint
//! changes no result: journeys to that part of the branch only take longer.

use super::branch::Branch;
use super::timelines::Timeline;

const SEGMENTS_BETWEEN_WEIGHINGS: u64 = 32;
/// The old checkpoints of one branch may take the budget divided by this: about 30 MB in the page.
const OLD_DIVISOR: usize = 20;

impl Timeline {
    /// Thins out old checkpoints, then drops the later checkpoints of hidden branches until the
    /// rest fit into [`Granularity::weight`](super::Granularity::weight).
    ///
    /// `ticks` is the position of the run that is advancing. Weighing visits every checkpoint, so
    /// most calls return at once.
    pub(super) fn keep_to_budget(&mut self, ticks: u64) {
        let granularity = self.branch().checkpoints.granularity;
        if ticks.abs_diff(self.weighed_at) < SEGMENTS_BETWEEN_WEIGHINGS * granularity.segment {
            return;
        }
        self.weighed_at = ticks;
        let branches = self.branches.iter_mut();
        for branch in branches {
            let end = branch.end().tick;
            branch
                .checkpoints
                .limit_old_weight(granularity.weight / OLD_DIVISOR, end);
        }
        while self.weight() > granularity.weight
            && let Some(branch) = self.next_to_shrink()
        {
            branch.checkpoints.drop_later_half();
        }
    }

    /// Estimates the memory of all checkpoints, in units of about 100 bytes.
    pub fn weight(&self) -> usize {
        let weights = self
            .branches
            .iter()
            .map(|branch| branch.checkpoints.weight().0);
        weights.sum()
    }

    /// The branch with the most unshared weight among those with a checkpoint to drop. The shown branch is spared.
    fn next_to_shrink(&mut self) -> Option<&mut Branch> {
        let shown = self.branch().id;
        let others = self.branches.iter_mut();
        let others = others.filter(|branch| branch.id != shown && branch.checkpoints.len() > 1);
        others.max_by_key(|branch| {
            let (all, own) = branch.checkpoints.weight();
            (own, all)
        })
    }
}
