//! Latencies, and their percentiles.

use flotilla_raft::Span;

use crate::sim::{OperationRecord, OperationStep, World};

/// `true` if this step of the operation with this number ends a wait that counts.
pub fn ends_wait(world: &World, number: u64, step: OperationStep) -> bool {
    match step {
        OperationStep::Ok | OperationStep::Unknown => true,
        OperationStep::Failed => !world
            .operation(number)
            .is_some_and(OperationRecord::is_refused),
        _ => false,
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimedWait {
    pub micros: u32,
    /// The operation is still open, its client gave up, or it took more than the 71 minutes that `micros` holds.
    pub is_lower_bound: bool,
}

impl TimedWait {
    pub(super) fn new(length: Span, is_lower_bound: bool) -> Self {
        let micros = u32::try_from(length.as_micros()).ok();
        Self {
            micros: micros.unwrap_or(u32::MAX),
            is_lower_bound: is_lower_bound || micros.is_none(),
        }
    }

    /// The longer of both. It is a lower bound if either is one.
    #[must_use]
    pub fn longer(self, other: Self) -> Self {
        Self {
            micros: self.micros.max(other.micros),
            is_lower_bound: self.is_lower_bound || other.is_lower_bound,
        }
    }
}

/// One wait, or one that stands for several similar waits in the thinned part of a long run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Sample {
    pub wait: TimedWait,
    pub weight: u32,
}

impl From<TimedWait> for Sample {
    fn from(wait: TimedWait) -> Self {
        Self { wait, weight: 1 }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Percentiles {
    pub p50: TimedWait,
    pub p99: TimedWait,
    pub longest: TimedWait,
}

impl Percentiles {
    /// Returns `None` for an empty list.
    pub fn of(mut samples: Vec<Sample>) -> Option<Self> {
        samples.sort_unstable_by_key(|sample| (sample.wait.micros, sample.wait.is_lower_bound));
        Some(Self {
            p50: percentile(&samples, 50)?,
            p99: percentile(&samples, 99)?,
            longest: percentile(&samples, 100)?,
        })
    }
}

/// The nearest-rank method: the shortest wait that `percent` % of the waits do not exceed. It is a lower bound if it
/// could be longer, had the waits without an end gone on.
fn percentile(sorted: &[Sample], percent: u64) -> Option<TimedWait> {
    let weight = |sample: &Sample| u64::from(sample.weight);
    let rank = (sorted.iter().map(weight).sum::<u64>() * percent).div_ceil(100);

    let mut reached = 0;
    let found = sorted.iter().find(|sample| {
        reached += weight(sample);
        reached >= rank
    });
    let micros = found?.wait.micros;

    let not_longer = sorted
        .iter()
        .take_while(|sample| sample.wait.micros <= micros);
    let ended = not_longer.filter(|sample| !sample.wait.is_lower_bound);
    Some(TimedWait {
        micros,
        is_lower_bound: ended.map(weight).sum::<u64>() < rank,
    })
}
