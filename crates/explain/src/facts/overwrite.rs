//! Decides which entries of a log will be overwritten.

use flotilla_raft::LogIndex;
use flotilla_simulator::check::Monitor;
use flotilla_simulator::sim::{Server, World};

use super::{first_where, is_committed};
use crate::observed::Witness;

/// The first entry of a server's log in whose place another one is committed. A leader will overwrite it, and all that
/// follow it (§5.3). `None` also where that is not certain: under a wrong rule, after a violation, and in a recorded run.
pub fn first_overwritten(
    server: &Server,
    world: &World,
    witness: &Witness,
    monitor: &Monitor,
) -> Option<LogIndex> {
    let is_certain =
        world.config().raft.policy.is_correct() && monitor.is_safe() && !world.is_trace();
    let log = server.log();
    let is_beaten = |index| {
        let index = LogIndex(index);
        log.term_at(index)
            .is_some_and(|term| is_committed(index, term, witness) == Some(false))
    };

    // By Log Matching, a log with the right entry at this index has all earlier ones too.
    let last = witness.committed_index().min(log.last_index());
    if !is_certain || last < log.first_index() || !is_beaten(last.0) {
        return None;
    }
    first_where(log.first_index().0..last.0 + 1, &is_beaten).map(LogIndex)
}
