//! The event log of the page: the latest lines up to the moment that is shown.

use std::cell::RefCell;
use std::collections::VecDeque;

use flotilla_explain::wording::event_lines;
use flotilla_simulator::sim::World;

use crate::session::view::{EventLog, LoggedEvent};

/// Beyond this number, new lines push out the oldest.
pub(crate) const LINES_MAX: usize = if cfg!(test) { 400 } else { 20_000 };

/// The lines of consecutive events of one branch.
#[derive(Clone, Default)]
pub(crate) struct LogLines {
    kept: VecDeque<LoggedEvent>,
    dropped: u64,
    /// The last event before the covered ones, or 0.
    pub(crate) begin: u64,
    /// The last event covered.
    pub(crate) last: u64,
    /// Number of kept lines up to the playhead.
    pub(crate) shown: usize,
}

impl LogLines {
    pub(crate) fn after(event: u64) -> Self {
        Self {
            begin: event,
            last: event,
            ..Self::default()
        }
    }

    pub(crate) fn count_up_to(&self, event: u64) -> usize {
        self.kept.partition_point(|line| line.event <= event)
    }

    pub(crate) fn forget_after(&mut self, event: u64) {
        self.kept.truncate(self.count_up_to(event));
        self.last = self.last.min(event);
    }

    /// Adds the lines of the world's last event, if it directly follows the covered events. Routine has no lines.
    pub(crate) fn record(&mut self, world: &World) {
        if world.events() != self.last + 1 {
            return;
        }
        self.last = world.events();

        for told in event_lines(world).filter(|line| !line.routine) {
            self.kept.push_back(LoggedEvent {
                event: self.last,
                at: world.now(),
                told,
            });
        }
        self.forget_oldest();
    }

    /// Appends the log that follows this one. If that makes too many lines, the last after the playhead go first.
    pub(crate) fn append(&mut self, mut later: Self) {
        if let Some(line) = later.kept.get(later.shown + LINES_MAX / 2) {
            later.forget_after(line.event - 1);
        }

        self.last = later.last;
        self.shown = self.kept.len() + later.shown;
        self.kept.append(&mut later.kept);
        self.forget_oldest();
    }

    /// Drops whole events, so that none is listed in part.
    fn forget_oldest(&mut self) {
        while self.kept.len() > LINES_MAX {
            self.begin = self.kept[0].event;
            let gone = self.count_up_to(self.begin);
            self.kept.drain(..gone);
            self.dropped += gone as u64;
            // A long move records many lines before `shown` is updated.
            self.shown = self.shown.saturating_sub(gone);
        }
    }
}

impl EventLog for RefCell<LogLines> {
    fn first(&self) -> u64 {
        self.borrow().dropped
    }

    fn end(&self) -> u64 {
        self.first() + self.borrow().shown as u64
    }

    fn get(&self, number: u64) -> Option<LoggedEvent> {
        let lines = self.borrow();
        let place = number.checked_sub(lines.dropped)?;
        lines.kept.get(usize::try_from(place).ok()?).cloned()
    }
}
