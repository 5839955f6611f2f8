//! The event log, line by line.

use crate::raft::Time;
use crate::words::Told;

/// One line of the event log.
#[derive(Clone, PartialEq, Debug)]
pub struct EventLine {
    /// The number of the event.
    pub event: u64,
    /// When.
    pub at: Time,
    /// What happened: it is put in words when they are read, in the language of the page.
    pub told: Told,
}

/// The lines of the event log that are kept, numbered from 0 for the first of the run.
///
/// The log drops its oldest lines as it grows, so that its memory is bounded. Its end is that of the
/// moment that is shown: it falls when one goes back. A new run has a new log.
pub trait EventLog {
    /// The number of the oldest line kept.
    fn first(&self) -> u64;
    /// The number after the newest line: that of the next one.
    fn end(&self) -> u64;
    /// The line of this number, when it is kept.
    fn get(&self, number: u64) -> Option<EventLine>;
}
