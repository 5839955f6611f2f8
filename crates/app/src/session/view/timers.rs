//! The election timers of one moment, on one scale of true time.

use std::ops::Range;
use std::rc::Rc;

use flotilla_raft::{NodeId, Span, Term, Time};
use flotilla_simulator::sim::SpanRange;

use crate::race::{RaceLine, RaceResult, StripSegment, TimerLengths};

#[derive(Clone, PartialEq, Debug)]
pub struct TimersView {
    /// It changes only when a timer is reset, so the ends of the bars stand still.
    pub axis: Range<Time>,
    /// In the order of the servers.
    pub rows: Vec<TimerRow>,
    /// The range from which the cluster draws its timeouts.
    pub timeouts: SpanRange,
    pub can_grab: bool,
    pub grip: Option<GripView>,
    /// Present only while time stands, and where the user can grab a timer.
    pub result: Option<Rc<RaceResult>>,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct TimerRow {
    pub id: NodeId,
    pub term: Term,
    pub state: TimerState,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum TimerState {
    Runs(RunningTimer),
    Leads,
    Down,
    Paused,
    NoVoter,
    ByHand,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct RunningTimer {
    pub since: Time,
    pub fires: Time,
    /// On the server's clock.
    pub length: Span,
    pub lengths: TimerLengths,
}

/// The timer that the user has grabbed.
#[derive(Clone, PartialEq, Debug)]
pub struct GripView {
    pub node: NodeId,
    /// The length that it will get on release.
    pub draft: Option<Span>,
    /// `None` while it is being computed.
    pub strip: Option<Vec<StripSegment>>,
    pub conclusion: Option<RaceLine>,
}
