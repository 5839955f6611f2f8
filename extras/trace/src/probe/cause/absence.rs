//! Compares each claim that a step never happened with the whole recording.
//!
//! The other checks see a run only up to the tester's complaint, or up to the end of a phase. If the step follows soon,
//! it was under way, and the finding is dropped. If it follows late, the finding says when.

use flotilla_raft::{NodeId, ObservedRole, Span, Term, Time};

use super::super::line::{self, Event, ServerEvent};
use super::super::printable;
use super::super::statements::Execution;
use super::super::texts::LateStep;
use super::agreement::UNDER_WAY;
use super::{FailedRun, rounded};
use crate::{Evidence, FailureSign, RecordedFact};

/// A step that a finding denies. Indices are the program's own.
#[derive(Clone, Copy)]
enum DeniedStep {
    Lead(Term),
    Follow(Term),
    Ask(NodeId, Term),
    Campaign,
    Append,
    Commit(i64),
    Apply(i64),
    SendSnapshot(NodeId),
    DeliverSnapshot(i64),
    Unlock,
    /// Has the number of the RPC.
    EndHandler(i64),
    EndMake,
}

/// `None` if the recording refutes the finding.
pub(super) fn checked(run: FailedRun<'_, '_>, mut evidence: Evidence) -> Option<Evidence> {
    let Some(late) = late_step(run, &evidence) else {
        return Some(evidence);
    };
    if delay(&late).is_some_and(|delay| delay < UNDER_WAY) {
        return None;
    }

    evidence.late_step = Some(late);
    evidence
        .statement
        .take_if(|statement| statement.execution != Execution::Ran);
    Some(evidence)
}

/// `None` where the finding's own check has already waited long enough.
const fn delay(late: &LateStep) -> Option<Span> {
    use LateStep::*;
    match *late {
        Led(.., delay) | Followed(.., delay) | Asked(.., delay) | Delivered(.., delay) => {
            Some(delay)
        }
        Campaigned(..) | Appended(..) | Committed(..) | Applied(..) | AppliedCommand(..)
        | SentSnapshot(..) | Restored(..) | Unlocked(..) | Handled(..) | Made(..) => None,
    }
}

/// The step that the finding denies, if the recording has it.
fn late_step(run: FailedRun<'_, '_>, evidence: &Evidence) -> Option<LateStep> {
    use DeniedStep::*;
    use FailureSign::*;
    use LateStep::*;

    let RecordedFact::Sign(sign) = &evidence.fact else {
        return None;
    };
    let shown = run.time_of(evidence.line);
    let since = |start: Time, id, step| {
        let taken = time_of_step(run, evidence, id, step)?;
        Some(rounded(taken.since(start.min(taken))))
    };
    let at = |id, step| since(Time::ZERO, id, step);

    Some(match *sign {
        IgnoredVotes(id, term, votes) => {
            let (_, vote) = run.rpc_of(evidence)?;
            Led(id, term, votes, since(vote.returns?, id, Lead(term))?)
        }
        KeptRole(id, rival, term) => Followed(id, rival, term, since(shown, id, Follow(term))?),
        NotAsked(id, other, term) => {
            let mut campaigns = run.history.campaigns.iter();
            let start = campaigns.rfind(|start| start.candidate == id && start.term == term)?;
            Asked(id, other, term, since(start.at.time, id, Ask(other, term))?)
        }
        SnapshotNotDelivered(id, last) => {
            Delivered(id, last, since(shown, id, DeliverSnapshot(last))?)
        }

        NeverCampaigns(id, wait) | NeverTimesOut(id, wait) => {
            Campaigned(id, wait, at(id, Campaign)?)
        }
        NotAppended(id) => Appended(id, at(id, Append)?),
        Uncommitted(id, index, _) => Committed(id, index, at(id, Commit(index))?),
        NotApplied(id, _, index, _) => Applied(id, index, at(id, Apply(index))?),
        NeverApplied(id, ref command, _) => {
            AppliedCommand(id, command.clone(), first_application(run, command)?)
        }
        SnapshotNotSent(id, follower, ..) => {
            SentSnapshot(id, follower, at(id, SendSnapshot(follower))?)
        }
        SnapshotNotRestored(id, last) => Restored(id, last, at(id, DeliverSnapshot(last))?),
        HeldLock(id) => Unlocked(id, at(id, Unlock)?),
        BlockedHandler(id, ref method) => {
            let (number, _) = run.rpc_of(evidence)?;
            Handled(id, method.clone(), at(id, EndHandler(number))?)
        }
        BlockedMake(id) => Made(id, at(id, EndMake)?),
        _ => return None,
    })
}

fn first_application(run: FailedRun<'_, '_>, command: &str) -> Option<Span> {
    let line = run.whole.iter().find(|line| {
        matches!(line.event, Event::Server(_, ServerEvent::Apply(_, applied)) if printable(applied) == command)
    })?;
    Some(rounded(line.time.since(Time::ZERO)))
}

/// The first time after the finding at which the server takes the step, unless it restarts before.
fn time_of_step(
    run: FailedRun<'_, '_>,
    evidence: &Evidence,
    id: NodeId,
    step: DeniedStep,
) -> Option<Time> {
    let mut term = Term(0);
    for line in run.whole {
        let event = match &line.event {
            Event::Server(server, event) if *server == id => event,
            _ => continue,
        };
        if let ServerEvent::State(update) = event {
            term = update.term.map_or(term, line::term);
        }
        if line.at <= evidence.line {
            continue;
        }

        if matches!(event, ServerEvent::Start(_)) {
            return None;
        }
        if takes(run, event, term, step) {
            return Some(line.time);
        }
    }
    None
}

/// `current` is the server's term after the event.
fn takes(run: FailedRun<'_, '_>, event: &ServerEvent<'_>, current: Term, step: DeniedStep) -> bool {
    use DeniedStep::*;
    use ServerEvent::{Call, State};

    let reading = run.cluster.reading;
    let role = match event {
        State(update) if update.role.is_some() => Some(reading.role(update.role)),
        _ => None,
    };
    match (step, event) {
        (Lead(term), Call(_, request)) => request.term == term && request.body.is_of_leader(),
        (Lead(term), _) => current == term && role == Some(ObservedRole::Leader),
        (Follow(term), _) => current == term && role == Some(ObservedRole::Follower),
        (Ask(voter, term), Call(_, request)) => {
            request.to == voter && request.term == term && request.body.is_vote()
        }
        (Campaign, Call(_, request)) => request.body.is_vote(),
        (Append, State(update)) => update.log.iter().any(|(_, added)| added.len() > 0),
        (Commit(index), State(update)) => reading.trust.commit && update.commit >= Some(index),
        (Commit(index) | Apply(index), ServerEvent::Apply(applied, _)) => {
            *applied == run.index(index) as i64
        }
        (SendSnapshot(follower), Call(_, request)) => {
            request.to == follower && request.snapshot.is_some()
        }
        (DeliverSnapshot(last), ServerEvent::Restore(index, _)) => *index == last,
        (EndHandler(number), ServerEvent::End(ended, ..)) => *ended == number,
        (Unlock, ServerEvent::Released(..)) | (EndMake, ServerEvent::Made(_)) => true,
        _ => false,
    }
}
