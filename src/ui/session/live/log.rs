//! The event log of the page: the latest lines up to the moment that is shown.

use std::cell::RefCell;
use std::collections::VecDeque;

use crate::sim::World;
use crate::words;

use crate::ui::session::view::{EventLine, EventLog};

/// Beyond this number, new lines push out the oldest.
pub(crate) const LINES_MAX: usize = if cfg!(test) { 400 } else { 20_000 };

/// The event log of one branch.
#[derive(Default)]
pub(crate) struct LiveLog(RefCell<LogLines>);

/// The lines of consecutive events.
#[derive(Clone)]
struct LogLines {
    kept: VecDeque<EventLine>,
    dropped: u64,
    /// The first event covered.
    from: u64,
    /// The last event covered.
    last: u64,
    /// Number of kept lines up to the playhead.
    shown: usize,
}

impl Default for LogLines {
    fn default() -> Self {
        Self::after(0)
    }
}

impl LiveLog {
    pub(crate) fn after(event: u64) -> Self {
        Self(RefCell::new(LogLines::after(event)))
    }

    /// Returns `true` if the log has no gap between its first event and `event`.
    pub(crate) fn covers(&self, event: u64) -> bool {
        let lines = self.0.borrow();
        (lines.from - 1..=lines.last).contains(&event)
    }

    /// Returns the last event before the covered ones, or 0.
    pub(crate) fn begin(&self) -> u64 {
        self.0.borrow().from - 1
    }

    /// Returns the number of lines up to the playhead.
    pub(crate) fn shown(&self) -> usize {
        self.0.borrow().shown
    }

    /// Copies the lines up to `event`, for a branch that begins there.
    pub(crate) fn up_to(&self, event: u64) -> Self {
        let mut lines = self.0.borrow().clone();
        lines.kept.truncate(lines.count_up_to(event));
        lines.last = lines.last.min(event);
        Self(RefCell::new(lines))
    }

    /// Returns a copy that begins with `earlier`, the lines after the event `begin`. If that makes
    /// too many, the last lines after the playhead go first.
    pub(crate) fn with_earlier(&self, begin: u64, earlier: VecDeque<EventLine>) -> Self {
        let mut lines = self.0.borrow().clone();
        lines.truncate(lines.shown + LINES_MAX / 2);
        lines.shown += earlier.len();
        let later = std::mem::replace(&mut lines.kept, earlier);
        lines.kept.extend(later);
        lines.from = begin + 1;
        while lines.kept.len() > LINES_MAX {
            lines.forget_oldest();
        }
        Self(RefCell::new(lines))
    }

    /// Adds the lines of the world's last event, if it directly follows the covered events.
    pub(crate) fn record(&self, world: &World) {
        let mut lines = self.0.borrow_mut();
        if world.events() != lines.last + 1 {
            return;
        }
        lines.last = world.events();
        for line in told(world) {
            if lines.kept.len() >= LINES_MAX {
                lines.forget_oldest();
            }
            lines.kept.push_back(line);
        }
    }

    /// Moves the playhead to just after `event`.
    pub(crate) fn show(&self, event: u64) {
        let mut lines = self.0.borrow_mut();
        lines.shown = lines.count_up_to(event);
    }
}

/// Returns the lines of the world's last event, without routine happenings.
pub(crate) fn told(world: &World) -> impl Iterator<Item = EventLine> {
    let told = world.happenings().iter();
    let told = told.filter_map(|happening| words::tell(happening, world));
    told.filter(|told| !told.routine).map(|told| EventLine {
        event: world.events(),
        at: world.now(),
        told,
    })
}

impl LogLines {
    const fn after(event: u64) -> Self {
        Self {
            kept: VecDeque::new(),
            dropped: 0,
            from: event + 1,
            last: event,
            shown: 0,
        }
    }

    fn count_up_to(&self, event: u64) -> usize {
        self.kept.partition_point(|line| line.event <= event)
    }

    /// Drops all lines of the oldest event, so that no event is listed in part.
    fn forget_oldest(&mut self) {
        let Some(oldest) = self.kept.front().map(|line| line.event) else {
            return;
        };
        let before = self.kept.len();
        while self
            .kept
            .pop_front_if(|line| line.event == oldest)
            .is_some()
        {}
        let gone = before - self.kept.len();
        self.dropped += gone as u64;
        // A long move records many lines before `shown` is updated.
        self.shown = self.shown.saturating_sub(gone);
        self.from = oldest + 1;
    }

    /// Keeps at most `count` lines, and only whole events.
    fn truncate(&mut self, count: usize) {
        if let Some(line) = self.kept.get(count) {
            self.last = line.event - 1;
            self.kept.truncate(self.count_up_to(self.last));
        }
    }
}

impl EventLog for LiveLog {
    fn first(&self) -> u64 {
        self.0.borrow().dropped
    }

    fn end(&self) -> u64 {
        let lines = self.0.borrow();
        lines.dropped + lines.shown as u64
    }

    fn get(&self, number: u64) -> Option<EventLine> {
        let lines = self.0.borrow();
        let place = number.checked_sub(lines.dropped)?;
        lines.kept.get(usize::try_from(place).ok()?).cloned()
    }
}
