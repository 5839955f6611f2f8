//! Counts what went wrong for the clients of many runs. None of it makes a run fail, and short waits would hide it.

use flotilla_simulator::scenario::RunState;
use serde::{Deserialize, Serialize};

use super::first;

#[derive(Clone, Copy, PartialEq, Eq, Default, Debug, Serialize, Deserialize)]
pub struct ClientFailures {
    /// Each run has one history.
    pub histories: u64,
    pub not_linearizable: u64,
    /// The smallest seed of such a history.
    pub first_not_linearizable: Option<u64>,
    /// Number of histories with too many concurrent operations to decide.
    pub undecided: u64,
    pub operations: u64,
    /// Number of operations that were refused, or found another value than they expected.
    pub failed_operations: u64,
}

impl ClientFailures {
    pub fn of(run: &RunState) -> Self {
        let verdict = run.monitor().linearizability().verdict();
        let is_broken = verdict == Some(false);
        let operations = run.world().tally();
        Self {
            histories: 1,
            not_linearizable: is_broken.into(),
            first_not_linearizable: is_broken.then(|| run.world().seed()),
            undecided: verdict.is_none().into(),
            operations: operations.all(),
            failed_operations: operations.failed,
        }
    }

    #[must_use]
    pub fn joined(self, other: Self) -> Self {
        Self {
            histories: self.histories + other.histories,
            not_linearizable: self.not_linearizable + other.not_linearizable,
            first_not_linearizable: first(
                self.first_not_linearizable,
                other.first_not_linearizable,
            ),
            undecided: self.undecided + other.undecided,
            operations: self.operations + other.operations,
            failed_operations: self.failed_operations + other.failed_operations,
        }
    }
}
