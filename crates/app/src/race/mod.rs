//! Forecasts the race of the election timers: who would win the next election, and why.
//!
//! A [`RaceResult`] comes from one copy of the run, which plays up to the end of that election. A [`RaceStrip`] repeats
//! this for every length of one timeout. Nothing here guesses: latencies, losses, disks and changed rules all count.

mod lengths;
mod prepared;
mod strip;
mod trial;
mod verdict;

use flotilla_raft::{NodeId, NodeSet, Time};
pub use lengths::{TimerLengths, longest_timeout};
pub(crate) use prepared::prepared_link;
pub use strip::{RaceStrip, StripSegment};
pub use verdict::RaceLine;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RaceOutcome {
    Wins(NodeId),
    /// The present leader stays.
    Stays(NodeId),
    /// Enough servers vote, but for different candidates.
    SplitVote,
    NoWinner,
    /// The copy has stopped before an election ended.
    Unknown,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RaceResult {
    pub outcome: RaceOutcome,
    pub verdict: RaceLine,
    pub reason: Option<RaceLine>,
    /// The votes of the election that the verdict is about.
    pub votes: Vec<RaceVote>,
    /// A message that is already in flight resets the timers of these servers.
    pub soon_reset: NodeSet,
    /// The servers whose present timers run out.
    ran_out: NodeSet,
    /// The servers that time out with a log for which no majority would vote.
    outdated: NodeSet,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RaceVote {
    pub voter: NodeId,
    pub candidate: NodeId,
    /// `None` for a vote that is already cast.
    pub at: Option<Time>,
}
