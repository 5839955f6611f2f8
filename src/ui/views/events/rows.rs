//! Filters the event log as it grows.

use std::collections::VecDeque;

use crate::raft::NodeId;
use crate::ui::session::view::{EventKind, EventLine, EventLog};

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
    /// Returns `true` if every line passes.
    fn is_open(&self) -> bool {
        *self == Self::default()
    }

    fn passes(&self, line: &EventLine) -> bool {
        let kind = KINDS
            .iter()
            .zip(self.kinds)
            .any(|(kind, shown)| shown && *kind == line.told.kind);
        kind && (self.node.is_none() || self.node == line.told.node)
    }

    pub(crate) fn switched(mut self, kind: usize) -> Self {
        if let Some(shown) = self.kinds.get_mut(kind) {
            *shown = !*shown;
        }
        self
    }
}

/// The lines that pass a filter. Each line is tested once, so a new line costs the same however
/// long the log is.
#[derive(Default)]
pub(crate) struct Passing {
    filter: Filter,
    numbers: VecDeque<u64>,
    looked_at: u64,
    dropped: usize,
    /// The log's range at the last update.
    kept: std::ops::Range<u64>,
}

impl Passing {
    /// Catches up with the log, or starts again if the filter has changed.
    pub(crate) fn update(&mut self, log: &dyn EventLog, filter: Filter) {
        if self.filter != filter {
            *self = Self {
                filter,
                kept: self.kept.clone(),
                dropped: self.dropped,
                ..Self::default()
            };
        }
        let kept_before = std::mem::replace(&mut self.kept, log.first()..log.end());
        if filter.is_open() {
            self.dropped += (self.kept.start - kept_before.start) as usize;
            return;
        }
        while self
            .numbers
            .front()
            .is_some_and(|&number| number < self.kept.start)
        {
            self.numbers.pop_front();
            self.dropped += 1;
        }
        let gone = self
            .numbers
            .partition_point(|&number| number < self.kept.end);
        self.numbers.truncate(gone);
        self.looked_at = self.looked_at.min(self.kept.end);
        let unseen = self.looked_at.max(self.kept.start)..self.kept.end;
        self.numbers.extend(
            unseen.filter(|&number| log.get(number).is_some_and(|line| filter.passes(&line))),
        );
        self.looked_at = self.kept.end;
    }

    pub(crate) fn len(&self) -> usize {
        if self.filter.is_open() {
            (self.kept.end - self.kept.start) as usize
        } else {
            self.numbers.len()
        }
    }

    /// Returns the number of passing lines that the log has dropped.
    pub(crate) fn dropped(&self) -> usize {
        self.dropped
    }

    /// Returns the log's number for the passing line at `place`.
    pub(crate) fn number(&self, place: usize) -> Option<u64> {
        if self.filter.is_open() {
            let number = self.kept.start + place as u64;
            (number < self.kept.end).then_some(number)
        } else {
            self.numbers.get(place).copied()
        }
    }
}

#[cfg(test)]
mod tests {
    use std::cell::RefCell;

    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;
    use crate::raft::Time;
    use crate::sim::{Config, Happening, World};
    use crate::words;

    /// A log that keeps its last four lines.
    #[derive(Default)]
    struct ShortLog(RefCell<Vec<EventLine>>);

    impl ShortLog {
        fn add(&self, kind: EventKind, node: usize) {
            let (event, node) = (self.end(), NodeId::from_index(node));
            let happening = match kind {
                EventKind::Fault => Happening::Crashed(node),
                _ => Happening::ElectionTimeout(node),
            };
            let told = words::tell(&happening, &World::new(Config::default(), 1)).unwrap();
            assert_eq!(told.kind, kind);
            self.0.borrow_mut().push(EventLine {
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

        fn get(&self, number: u64) -> Option<EventLine> {
            (number >= self.first()).then(|| self.0.borrow().get(number as usize).cloned())?
        }
    }

    fn shown(passing: &Passing) -> Vec<u64> {
        (0..passing.len())
            .filter_map(|place| passing.number(place))
            .collect()
    }

    #[test]
    fn an_open_filter_shows_what_the_log_keeps() {
        let (log, mut passing) = (ShortLog::default(), Passing::default());
        for _ in 0..6 {
            log.add(EventKind::Election, 0);
        }
        passing.update(&log, Filter::default());
        assert_eq!(shown(&passing), [2, 3, 4, 5]);
    }

    #[test]
    fn a_filter_follows_the_log_as_it_grows_and_forgets() {
        let (log, mut passing) = (ShortLog::default(), Passing::default());
        let elections = Filter {
            node: None,
            kinds: [true, false, false, false],
        };
        for kind in [EventKind::Election, EventKind::Fault, EventKind::Election] {
            log.add(kind, 0);
            passing.update(&log, elections);
        }
        assert_eq!(shown(&passing), [0, 2]);
        for _ in 0..2 {
            log.add(EventKind::Election, 0);
        }
        passing.update(&log, elections);
        assert_eq!(shown(&passing), [2, 3, 4]);
    }

    #[test]
    fn another_filter_starts_again() {
        let (log, mut passing) = (ShortLog::default(), Passing::default());
        log.add(EventKind::Election, 0);
        log.add(EventKind::Fault, 1);
        let of = |node| Filter {
            node: Some(NodeId::from_index(node)),
            ..Filter::default()
        };
        passing.update(&log, of(0));
        assert_eq!(shown(&passing), [0]);
        passing.update(&log, of(1));
        assert_eq!(shown(&passing), [1]);
        passing.update(&log, Filter::default());
        assert_eq!(shown(&passing), [0, 1]);
    }
}
