//! The time in which a harm was done.

use std::fmt;

use flotilla_raft::Time;

/// Both ends belong to it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Period {
    pub start: Time,
    pub end: Time,
}

impl Period {
    /// Only the instant `end`, if `start` comes later.
    pub(crate) fn new(start: Time, end: Time) -> Self {
        Self {
            start: start.min(end),
            end,
        }
    }

    pub(crate) const fn instant(at: Time) -> Self {
        Self { start: at, end: at }
    }

    pub fn contains(self, at: Time) -> bool {
        (self.start..=self.end).contains(&at)
    }
}

impl fmt::Display for Period {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}–{}", self.start, self.end)
    }
}
