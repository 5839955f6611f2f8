//! Filters the event log as it grows.

use std::collections::VecDeque;

use flotilla_app::session::view::{EventKind, EventLog, LoggedEvent};
use flotilla_raft::NodeId;

/// In the order of their switches.
pub(crate) const KINDS: [EventKind; 4] = [
    EventKind::Election,
    EventKind::Replication,
    EventKind::Client,
    EventKind::Fault,
];

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Filter {
    /// `None` stands for all servers.
    pub(crate) node: Option<NodeId>,
    /// Indexed like [`KINDS`].
    pub(crate) kinds: [bool; KINDS.len()],
}

impl Default for Filter {
    fn default() -> Self {
        Self {
            node: None,
            kinds: [true; KINDS.len()],
        }
    }
}

impl Filter {
    fn passes(&self, line: &LoggedEvent) -> bool {
        let kind = KINDS
            .iter()
            .zip(self.kinds)
            .any(|(kind, shown)| shown && *kind == line.told.kind);
        kind && (self.node.is_none() || self.node == line.told.node)
    }
}

/// The lines that pass a filter. Each line is tested once, so a new line costs the same however
/// long the log is.
#[derive(Default)]
pub(crate) struct FilteredLines {
    filter: Filter,
    /// The log's numbers of the lines.
    pub(crate) numbers: VecDeque<u64>,
    looked_at: u64,
}

impl FilteredLines {
    /// Catches up with the log, or starts again if the filter has changed.
    pub(crate) fn update(&mut self, log: &dyn EventLog, filter: Filter) {
        if self.filter != filter {
            *self = Self {
                filter,
                ..Self::default()
            };
        }

        // Forget the lines that the log has dropped at either end.
        let first = log.first();
        let end = log.end();
        let dropped = self.numbers.partition_point(|&number| number < first);
        self.numbers.drain(..dropped);
        self.numbers
            .truncate(self.numbers.partition_point(|&number| number < end));

        let unseen = self.looked_at.max(first)..end;
        self.looked_at = end;
        // Reading a line clones it, which an open filter does not need.
        let is_open = filter == Filter::default();
        for number in unseen {
            if is_open || log.get(number).is_some_and(|line| filter.passes(&line)) {
                self.numbers.push_back(number);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::cell::RefCell;

    use flotilla_explain::wording::event_line;
    use flotilla_raft::Time;
    use flotilla_simulator::sim::{Config, Happening, World};
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;

    /// A log that keeps its last four lines.
    #[derive(Default)]
    struct ShortLog(RefCell<Vec<LoggedEvent>>);

    impl ShortLog {
        fn add(&self, kind: EventKind, node: usize) {
            let (event, node) = (self.end(), NodeId::from_index(node));
            let happening = match kind {
                EventKind::Fault => Happening::Crashed(node),
                _ => Happening::ElectionTimeout(node),
            };
            let told = event_line(&happening, &World::new(Config::default(), 1)).unwrap();
            assert_eq!(told.kind, kind);
            self.0.borrow_mut().push(LoggedEvent {
                event,
                at: Time::ZERO,
                told,
            });
        }
    }

    impl EventLog for ShortLog {
        fn first(&self) -> u64 {
            self.end().saturating_sub(4)
        }

        fn end(&self) -> u64 {
            self.0.borrow().len() as u64
        }

        fn get(&self, number: u64) -> Option<LoggedEvent> {
            (number >= self.first()).then(|| self.0.borrow().get(number as usize).cloned())?
        }
    }

    #[test]
    fn rows_follow_log_and_filter() {
        let (log, mut passing) = (ShortLog::default(), FilteredLines::default());
        let mut shown = |node: Option<usize>, kinds| {
            let node = node.map(NodeId::from_index);
            passing.update(&log, Filter { node, kinds });
            passing.numbers.clone()
        };
        let elections = [true, false, false, false];
        log.add(EventKind::Election, 0);
        log.add(EventKind::Fault, 1);
        log.add(EventKind::Election, 0);
        assert_eq!(shown(None, elections), [0, 2]);
        log.add(EventKind::Election, 1);
        log.add(EventKind::Election, 0);
        assert_eq!(shown(None, elections), [2, 3, 4]);
        assert_eq!(shown(Some(1), [true; 4]), [1, 3]);
        assert_eq!(shown(None, [true; 4]), [1, 2, 3, 4]);
    }
}
