//! The tester waits for up to 10 s, and leaders may come and go in that time. The step that has used up the wait is
//! missing in its longest phase, which need not be the last one.

use flotilla_raft::{Span, Time};

use super::complaint::Complaint;
use super::election::LONGEST_TIMEOUT;
use super::{FailedRun, LAST_WAIT, PATIENCE, order, origin};
use crate::Evidence;

/// The end of an earlier phase with one leader or with none, if it has more to say than the last one.
pub(in crate::probe) fn longest_phase(run: FailedRun<'_, '_>) -> Option<Time> {
    let Complaint::NoAgreement(Some(_)) = run.complaint else {
        return None;
    };

    let now = run.cluster.now;
    let deliveries = run
        .running()
        .filter_map(|id| run.history.life(id).deliveries.last());
    let progress = deliveries.map(|delivery| delivery.at.time);
    let start = progress
        .fold(run.settled(), Time::max)
        .max(Time(now.0.saturating_sub(LAST_WAIT.0)));

    let connected = run.connected();
    let elections = run
        .history
        .leaders
        .values()
        .map(|(_, since)| (*since, LONGEST_TIMEOUT));
    let challenges = run
        .history
        .campaigns
        .iter()
        .filter(|campaign| campaign.leader.is_some() && connected.contains(campaign.candidate));
    let changes = elections.chain(challenges.map(|campaign| (campaign.at.time, PATIENCE)));
    // The end of each phase, and the time that such a phase may take in a correct Raft.
    let mut ends = Vec::from_iter(changes.filter(|(at, _)| *at > start));
    ends.sort();

    let starts = [start].into_iter().chain(ends.iter().map(|(end, _)| *end));
    let phases = starts
        .zip(&ends)
        .filter(|(start, (end, usual))| end.since(*start) > *usual);
    let (longest, end) = phases
        .map(|(start, (end, _))| (end.since(start), *end))
        .max()?;

    let last = run.age(ends.last()?.0);
    // A last phase of some length shows its own missing step.
    let is_longest = last < PATIENCE || Span(2 * last.0) < longest;
    (is_longest && order::first(run, order::STUCK).is_empty()).then_some(end)
}

/// Call this on the run up to the end of that phase.
pub(in crate::probe) fn cause_of_phase(run: FailedRun<'_, '_>) -> Vec<Evidence> {
    let mut causes = origin::with_origins(run, order::explain(run));
    causes.retain(|cause| !cause.fact.is_symptom());
    causes
}
