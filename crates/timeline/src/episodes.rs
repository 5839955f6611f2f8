//! The episodes of a branch, such as an election, a write or a crash. A phone's clock lists the last ones.

use flotilla_explain::wording::Topic;
use flotilla_explain::{Explained, Run};
use flotilla_raft::Time;

/// At this number, the older half of the episodes is dropped.
const KEPT_MAX: usize = 1 << 12;

/// An episode begins when the narration turns to another topic or write, and lasts until the next one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Episode {
    pub tick: u64,
    pub at: Time,
    pub topic: Topic,
}

/// Adds an episode if the run's last tick began one.
pub(super) fn record(episodes: &mut Vec<Episode>, run: &Run) {
    let narration = run.narration();
    if narration.event != run.world().events() {
        return;
    }
    let Some(topic) = narration.sentence.topic() else {
        return;
    };

    // Each write is an episode of its own.
    let is_write = topic == Topic::Write;
    if !is_write && episodes.last().is_some_and(|last| last.topic == topic) {
        return;
    }

    if episodes.len() == KEPT_MAX {
        episodes.drain(..KEPT_MAX / 2);
    }

    episodes.push(Episode {
        tick: run.ticks(),
        at: narration.at,
        topic,
    });
}
