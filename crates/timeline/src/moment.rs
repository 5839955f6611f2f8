//! A position in a run, exact even if several events happen at the same simulated time.

use flotilla_explain::Run;
use flotilla_raft::Time;

/// A tick, and a time from that tick up to the next.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Debug)]
pub struct Moment {
    /// The number of ticks so far: [`ticks`](flotilla_simulator::scenario::RunState::ticks).
    pub tick: u64,
    pub at: Time,
}

impl Moment {
    pub fn of(run: &Run) -> Self {
        Self {
            tick: run.ticks(),
            at: run.world().now(),
        }
    }
}
