//! Replays earlier events to recover their lines, after a jump beyond the reach of the event log.

use std::collections::VecDeque;

use crate::raft::Time;
use crate::scenario::{Advance, Run};
use crate::timeline::Timeline;

use super::log::told;
use crate::ui::session::view::EventLine;

/// A refill ends once this many lines precede the playhead.
pub(crate) const LINES: usize = if cfg!(test) { 100 } else { 2_000 };
/// A refill replays at most this many events, plus those since the checkpoint before them.
pub(crate) const EVENTS_MAX: u64 = 250_000;

/// A replay from a checkpoint to the first event that the log covers.
pub(crate) struct Refill {
    run: Run,
    begin: u64,
    end: u64,
    lines: VecDeque<EventLine>,
}

impl Refill {
    /// Prepares to recover the lines up to `event`.
    pub(crate) fn before(timeline: &Timeline, event: u64) -> Self {
        let run = timeline.run_before(event);
        Self {
            begin: run.world().events(),
            run,
            end: event,
            lines: VecDeque::new(),
        }
    }

    pub(crate) const fn end(&self) -> u64 {
        self.end
    }

    /// Replays at most `most` events. At the end, returns the event before the lines, and the
    /// lines.
    pub(crate) fn work(&mut self, most: usize) -> Option<(u64, VecDeque<EventLine>)> {
        for _ in 0..most {
            let is_there = self.run.world().events() >= self.end;
            let advance = match is_there {
                true => Advance::Idle,
                false => self.run.advance(Time(u64::MAX)),
            };
            match advance {
                Advance::Idle => return Some((self.begin, std::mem::take(&mut self.lines))),
                Advance::Event => self.lines.extend(told(self.run.world())),
                Advance::Script => {}
            }
        }
        None
    }
}
