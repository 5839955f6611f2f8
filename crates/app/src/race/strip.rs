//! The outcome of the race for every length of one timeout. It may change any number of times along the strip.

use flotilla_explain::Run;
use flotilla_raft::{NodeId, Span, Time};
use flotilla_simulator::scenario::Verb;

use super::{RaceLine, RaceOutcome, RaceResult, TimerLengths};

/// Neighbouring lengths with the same outcome.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct StripSegment {
    pub first: Span,
    pub last: Span,
    pub outcome: RaceOutcome,
}

/// It grows by one length at a time, so that its work can be spread over frames.
pub struct RaceStrip {
    /// The run as an action would find it.
    start: Run,
    node: NodeId,
    lengths: TimerLengths,
    segments: Vec<StripSegment>,
    is_outdated: bool,
    /// `true` if some length makes it the next leader, perhaps at a later attempt.
    leads_next: bool,
}

impl RaceStrip {
    /// `None` if the server has no running election timeout.
    pub(crate) fn new(start: Run, node: NodeId) -> Option<Self> {
        Some(Self {
            lengths: TimerLengths::of(node, start.world())?,
            start,
            node,
            segments: Vec::new(),
            is_outdated: false,
            leads_next: false,
        })
    }

    pub(crate) const fn node(&self) -> NodeId {
        self.node
    }

    pub(crate) const fn lengths(&self) -> TimerLengths {
        self.lengths
    }

    /// The result if the timeout had this length. `None` if that step is impossible.
    pub(crate) fn result_with(&self, lasts: Span) -> Option<RaceResult> {
        Some(RaceResult::of(&self.run_with(lasts)?))
    }

    fn run_with(&self, lasts: Span) -> Option<Run> {
        let node = self.node.into();
        let mut copy = self.start.clone();
        copy.add_step(Verb::Timer { node, lasts }).ok()?;
        Some(copy)
    }

    /// `None` until every length has its outcome.
    pub(crate) fn segments(&self) -> Option<&[StripSegment]> {
        let last = self.segments.last()?;
        (last.last >= self.lengths.max).then_some(&self.segments)
    }

    /// Finds the outcome of the next length.
    pub(crate) fn grow(&mut self) {
        let TimerLengths { min, max, step, .. } = self.lengths;
        let first = self.segments.last().map_or(min, |done| done.last + step);

        let copy = self.run_with(first);
        let result = copy.map(|mut copy| RaceResult::of_copy(&mut copy));
        self.leads_next |= result.as_ref().and_then(|result| result.next_leader) == Some(self.node);
        let (outcome, last) = match result {
            Some(result) if result.ran_out.contains(self.node) => {
                self.is_outdated |= result.outdated.contains(self.node);
                (result.outcome, first)
            }
            // A timer that does not run out changes nothing, and neither does any longer one.
            Some(result) => (result.outcome, max),
            None => (RaceOutcome::Unknown, max),
        };

        match self.segments.last_mut() {
            Some(segment) if segment.outcome == outcome => segment.last = last,
            _ => self.segments.push(StripSegment {
                first,
                last,
                outcome,
            }),
        }
    }

    /// Says that the server cannot win, if its log is the reason.
    pub(crate) fn conclusion(&self) -> Option<RaceLine> {
        let mut segments = self.segments()?.iter();
        let may_win = self.leads_next
            || segments.any(|segment| {
                [RaceOutcome::Wins(self.node), RaceOutcome::Unknown].contains(&segment.outcome)
            });
        let has_rafts_rules = self.start.world().config().raft.policy.is_correct();
        (self.is_outdated && has_rafts_rules && !may_win).then_some(RaceLine::NeverWins(self.node))
    }

    /// The length for a pointer at the true time `end`. A band without a winner draws it in from `reach` away, if the
    /// band is too narrow to aim at.
    pub(crate) fn length_at(&self, end: Time, reach: Span) -> Span {
        let lengths = self.lengths;
        let distance = |length| lengths.end_of(length).0.abs_diff(end.0);
        let wanted = lengths.ending_at(end);

        let bands = self.segments().into_iter().flatten().filter(|segment| {
            let width = lengths
                .end_of(segment.last)
                .since(lengths.end_of(segment.first));
            segment.outcome == RaceOutcome::SplitVote && width < reach * 2
        });
        bands
            .map(|band| wanted.clamp(band.first, band.last))
            .min_by_key(|&length| distance(length))
            .filter(|&length| distance(length) <= reach.0)
            .unwrap_or(wanted)
    }
}
