//! Finds an index field that stays old when a snapshot trims the log. The fields then disagree on where the log ends, and
//! the recording does not show which of them a statement relies on.

use std::collections::BTreeMap;

use flotilla_raft::NodeId;

use super::cross_check::Rpcs;
use super::line::{ServerEvent, Update};
use super::state::{Fields, Numbering};

/// A server since its last start.
#[derive(Default)]
struct ServerLog<'r> {
    fields: Fields<'r>,
    /// The last index of the latest snapshot from a leader or the service.
    offered: u64,
    /// `true` if the slice is trimmed for that snapshot, but begins at the old index.
    has_old_start: bool,
    /// `true` if the field for the last index has not fitted the slice since a snapshot.
    has_old_end: bool,
    /// `true` if that field lags behind at other times, too. It then has another purpose.
    has_lagging_end: bool,
}

impl<'r> ServerLog<'r> {
    fn start(&self, numbering: Numbering) -> u64 {
        numbering.start(self.fields.shape).0
    }

    /// The field may also be the length of the log.
    fn ends_agree(&self, numbering: Numbering) -> bool {
        let last = numbering.own(numbering.last(self.fields.shape));
        self.fields
            .log_end
            .is_none_or(|end| end.abs_diff(last) <= 1)
    }

    fn update(&mut self, update: &Update<'r>, numbering: Numbering) {
        let old_start = self.start(numbering);
        self.fields.update(update);
        let has_moved = self.start(numbering) != old_start;

        // A program may trim under one lock, and move its index under the next.
        if has_moved {
            self.has_old_start = false;
        } else if self.offered > old_start + 1 && trims_for_snapshot(update) {
            self.has_old_start = true;
        }

        if self.ends_agree(numbering) {
            self.has_old_end = false;
        } else if has_moved {
            self.has_old_end = true;
        } else if !self.has_old_end {
            self.has_lagging_end = true;
        }
    }
}

fn trims_for_snapshot(update: &Update<'_>) -> bool {
    update.log.is_some()
        && update
            .place
            .is_some_and(|place| place.to_code().function.to_lowercase().contains("snap"))
}

/// The meaning of a field that is still old at the end of the run.
pub(super) fn stale_field<'r>(
    events: impl Iterator<Item = (NodeId, &'r ServerEvent<'r>)>,
    rpcs: &Rpcs<'r>,
    numbering: Numbering,
) -> Option<&'static str> {
    let mut logs: BTreeMap<NodeId, ServerLog<'r>> = BTreeMap::new();
    for (server, event) in events {
        let log = logs.entry(server).or_default();
        match event {
            ServerEvent::Start(_) => *log = ServerLog::default(),
            ServerEvent::State(update) => log.update(update, numbering),
            ServerEvent::Snapshot(last, _) => log.offered = numbering.index(*last),
            ServerEvent::Begin { id, .. } => {
                if let Some(last) = rpcs.get(id).and_then(|rpc| rpc.request.snapshot) {
                    log.offered = numbering.index(last);
                }
            }
            _ => {}
        }
    }

    if logs.values().any(|log| log.has_old_start) {
        return Some("snapshotIndex");
    }
    let tracks_end = !logs.values().any(|log| log.has_lagging_end);
    (tracks_end && logs.values().any(|log| log.has_old_end)).then_some("logEnd")
}
