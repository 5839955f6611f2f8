//! The lines of the event log.

use flotilla_explain::wording::EventLine;
use flotilla_raft::Time;

#[derive(Clone, PartialEq, Debug)]
pub struct LoggedEvent {
    pub event: u64,
    pub at: Time,
    /// The page puts this into words when it shows the line, in the current language.
    pub told: EventLine,
}

/// The kept lines of the event log, numbered from 0 at the start of the run.
///
/// The log drops its oldest lines to bound its memory. It ends at the playhead, so its end falls
/// when the user goes back. A new run has a new log.
pub trait EventLog {
    /// Returns the number of the oldest kept line.
    fn first(&self) -> u64;
    /// Returns the number after the newest line.
    fn end(&self) -> u64;
    fn get(&self, number: u64) -> Option<LoggedEvent>;
}
