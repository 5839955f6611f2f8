//! Finds the moment that a contrast is about.

use flotilla_explain::Run;
use flotilla_raft::{Span, Time};
use flotilla_simulator::scenario::Advance;

use super::{ComparedSide, Contrast, RunFact, Survey};
use crate::session::Session;

/// The earliest time at which both runs show their facts. The sessions stand at the end of the survey.
pub(super) fn moment_of(
    contrast: &Contrast,
    survey: &Survey,
    [original, changed]: [&Session; 2],
) -> Time {
    let shown_from = |side, fact: &RunFact, session| match fact {
        RunFact::Request(request, fate) => match survey.sent(side, request) {
            Some(sent) => {
                since(session, &|run| sent.fate(run).as_ref() == Some(fate)).max(request.at)
            }
            None => request.at,
        },
        RunFact::Violates(property) => since(session, &|run| {
            let mut violations = run.monitor().violations().iter();
            violations.any(|violation| violation.property == *property)
        }),
        RunFact::Linearizable(false) => since(session, &|run| {
            run.monitor().linearizability().verdict() == Some(false)
        }),
        RunFact::DoesNotViolate(_) | RunFact::Linearizable(true) => Time::ZERO,

        RunFact::StoodStill(_) | RunFact::ServedLoad(_) => contrast
            .worse
            .and_then(|worse| survey.lone_standstills.end_of_longest(worse))
            .unwrap_or(survey.end()),
        RunFact::StillStuck(_)
        | RunFact::CanCommit(_)
        | RunFact::Liveness(_)
        | RunFact::NewLeaders(_)
        | RunFact::HighestTerm(_) => survey.end(),
    };

    let original = shown_from(ComparedSide::Original, &contrast.original, original);
    let changed = shown_from(ComparedSide::Changed, &contrast.changed, changed);
    original.max(changed)
}

/// The time at which something became true that holds at the playhead.
fn since(session: &Session, holds: &dyn Fn(&Run) -> bool) -> Time {
    let end = session.moment().at;
    let mut run = session.timeline(|timeline| timeline.last_checkpoint_without(holds));
    run.extend();

    while !holds(&run) {
        if run.advance(end) == Advance::Idle {
            return end;
        }
    }
    run.world().now()
}

/// Watches the periods in which one run can commit and the other cannot.
#[derive(Default)]
pub(super) struct LoneStandstills {
    /// The run that is stuck alone, and since when.
    open: Option<(ComparedSide, Time)>,
    /// For each run, the length and the last microsecond of its longest period.
    longest: [Option<(Span, Time)>; 2],
}

impl LoneStandstills {
    pub(super) fn look(&mut self, now: Time, runs: [&Run; 2]) {
        if let Some((side, since)) = self.open {
            let longest = &mut self.longest[side as usize];
            *longest = Some((now.since(since), Time(now.0.saturating_sub(1)))).max(*longest);
        }

        let is_stuck = |run: &Run| {
            let tallies = run.tallies();
            !tallies.can_commit() || tallies.standstills(now).ongoing.is_some()
        };
        let stuck = match runs.map(is_stuck) {
            [true, false] => Some(ComparedSide::Original),
            [false, true] => Some(ComparedSide::Changed),
            _ => None,
        };
        if stuck != self.open.map(|(side, _)| side) {
            self.open = stuck.map(|side| (side, now));
        }
    }

    fn end_of_longest(&self, side: ComparedSide) -> Option<Time> {
        self.longest[side as usize].map(|(_, end)| end)
    }
}
