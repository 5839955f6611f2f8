//! Says how near a server has come to the statement that would take its missing step.

use flotilla_raft::{NodeId, Span, Time};

use super::super::line::{CallSite, Event, ServerEvent, WaitReason};
use super::super::statements::{Approach, BlamedStatement, CodeStep, Execution};
use super::agreement::UNDER_WAY;
use super::{FailedRun, PATIENCE, REACTION, waits};
use crate::{BrokenRule, Evidence, FailureSign, RecordedFact};

fn approaches<'r>(run: FailedRun<'_, 'r>, server: NodeId, step: CodeStep) -> Vec<Approach<'r>> {
    Vec::from_iter(run.lines.iter().filter_map(|line| match &line.event {
        Event::Server(id, ServerEvent::Approach(approach))
            if *id == server && approach.step == step.key && approach.rpc.is_none() =>
        {
            Some(**approach)
        }
        _ => None,
    }))
}

/// `true` if the server runs no code that leads to an assignment of the field, except in `Make`.
pub(super) fn is_only_initialised(run: FailedRun<'_, '_>, server: NodeId, field: CodeStep) -> bool {
    let approaches = approaches(run, server, field);
    !approaches.is_empty()
        && approaches
            .iter()
            .all(|approach| approach.goal.to_code().function == "Make")
}

/// The statement at which a handler has turned away from agreeing to the finding's request.
fn refusal<'r>(run: FailedRun<'_, 'r>, evidence: &Evidence) -> Option<Approach<'r>> {
    let sent = evidence.rpc.as_ref()?.line;
    let later = &run.lines[run.lines.partition_point(|line| line.at < sent)..];
    let Event::Server(_, ServerEvent::Call(number, _)) = later.first()?.event else {
        return None;
    };
    later.iter().find_map(|line| match &line.event {
        Event::Server(_, ServerEvent::Approach(approach)) if approach.rpc == Some(number) => {
            Some(**approach)
        }
        _ => None,
    })
}

/// The server has stopped short of loading its term, at its last start before this line.
pub(super) fn with_loading(run: FailedRun<'_, '_>, id: NodeId, mut evidence: Evidence) -> Evidence {
    let events = run.events_of(id, evidence.line).map(|(_, event)| event);
    let mut life = events.take_while(|event| !matches!(event, ServerEvent::Start(_)));
    let loading = life.find_map(|event| match event {
        ServerEvent::Approach(approach) if approach.step == CodeStep::LOAD.key => Some(approach),
        _ => None,
    });
    if let Some(approach) = loading
        && let Some((stop, _)) = approach.reached
    {
        evidence.values = approach.values.statements();
        evidence.blame(BlamedStatement {
            server: id,
            step: CodeStep::LOAD,
            place: approach.goal.to_code(),
            execution: Execution::StoppedAt(stop.to_code()),
        });
    }
    evidence
}

/// A statement has the time of the last recorded line before it, so one with the time of the complaint ran after it.
fn is_evidence(run: FailedRun<'_, '_>, approach: &Approach<'_>) -> bool {
    let mut lines = run.lines.iter();
    let complaint = lines.find(|line| matches!(line.event, Event::Fatal(_)));
    let times = approach.reached.zip(complaint);
    !approach.spawns && times.is_none_or(|((_, ran), complaint)| ran < complaint.time)
}

/// The only follower whose `nextIndex` the statement can have read.
fn served(run: FailedRun<'_, '_>, leader: NodeId, approach: &Approach<'_>) -> Option<NodeId> {
    let all = run
        .cluster
        .ids()
        .zip(&run.cluster.server(leader).fields.next);
    let mut fitting = all.filter(|(id, next)| *id != leader && approach.values.have(**next));
    let (follower, _) = fitting.next()?;
    (approach.values.come_from(CodeStep::NEXT) && fitting.next().is_none()).then_some(follower)
}

pub(super) fn with_approach(run: FailedRun<'_, '_>, mut evidence: Evidence) -> Evidence {
    let Some((server, step, due)) = missing(run, &evidence) else {
        return evidence;
    };

    let mut approaches = match refusal(run, &evidence).filter(|refusal| refusal.step == step.key) {
        Some(refusal) => vec![refusal],
        None => approaches(run, server, step),
    };
    let receiver = evidence.rpc.as_ref().map(|rpc| rpc.to);
    approaches.retain(|approach| approach.follower.is_none() || approach.follower == receiver);
    let latest = approaches
        .iter()
        .find(|approach| approach.reached.is_some_and(|(_, ran)| ran >= due));
    if latest.is_some_and(|approach| !is_evidence(run, approach)) {
        return evidence;
    }

    let nearest = latest.and_then(|approach| Some((approach.goal, approach.reached?.0)));
    let Some((goal, execution)) = execution_of(step, nearest, approaches.last()) else {
        return evidence;
    };

    // The finding shows that the server has taken such a step.
    let is_delivered = [CodeStep::APPLY, CodeStep::RESTORE].contains(&step) && due == Time::ZERO;
    if is_delivered && execution != Execution::Ran {
        return evidence;
    }

    // Elections and `Start` set these fields, too, and have nothing to do with the message of the finding.
    if [CodeStep::TERM, CodeStep::ROLE, CodeStep::LOG].contains(&step) {
        let function = evidence.place.as_ref().map(|place| &place.function);
        if nearest.is_none_or(|(_, stop)| Some(&stop.to_code().function) != function) {
            return evidence;
        }
    }

    evidence.values = match latest {
        Some(approach) if values_fit(run, server, step, approach, receiver, &execution) => {
            approach.values.statements()
        }
        _ => Vec::new(),
    };
    if execution == Execution::Ran && [CodeStep::ACCEPT, CodeStep::GRANT].contains(&step) {
        return evidence;
    }

    let functions = functions_on_way(run, server, step, &approaches);
    let drivers = run.history.life(server).drivers;
    let wait = waits::waits(run, server).find(|(goroutine, wait, stack)| {
        let is_on_way = stack
            .iter()
            .any(|call| functions.contains(&call.to_code().function))
            || step == CodeStep::REQUEST_VOTE && drivers.contains(&Some(*goroutine));
        match &execution {
            // After its complaint, the tester no longer reads `applyCh`.
            Execution::Ran => {
                wait.0 == goal
                    && matches!(
                        evidence.fact,
                        RecordedFact::Sign(FailureSign::NotApplied(..))
                    )
            }
            Execution::StoppedAt(stop) => stack.iter().any(|call| call.to_code() == *stop),
            Execution::NotApproached => is_on_way && WaitReason::read(wait.1) != WaitReason::Reply,
        }
    });

    // Many functions set a field, and one that is idle may have nothing to do with this step.
    if execution == Execution::NotApproached && wait.is_none() && !step.is_message {
        return evidence;
    }
    // A statement that still waits has not taken its step.
    if let (Execution::Ran, Some((_, wait, _))) = (&execution, wait) {
        return evidence.waiting(Some(wait));
    }

    let place = goal.to_code();
    evidence.blame(BlamedStatement {
        server,
        step,
        place,
        execution,
    });
    match wait {
        Some((_, wait, _)) if evidence.wait.is_none() => evidence.waiting(Some(wait)),
        _ => evidence,
    }
}

/// The statement that would take the step, and how near the server has come to it. `nearest` has the goal and the
/// last statement of an approach that ran when the step was due.
fn execution_of<'r>(
    step: CodeStep,
    nearest: Option<(CallSite<'r>, CallSite<'r>)>,
    last: Option<&Approach<'r>>,
) -> Option<(CallSite<'r>, Execution)> {
    // The recorder misses a reaction to a reply that another goroutine or function handles.
    let is_reaction = [CodeStep::BACK_OFF, CodeStep::PASS_SNAPSHOT].contains(&step);
    let Some((goal, stop)) = nearest else {
        if is_reaction {
            return None;
        }
        return Some((last?.goal, Execution::NotApproached));
    };

    if goal == stop {
        Some((goal, Execution::Ran))
    } else if !is_reaction || goal.to_code().function == stop.to_code().function {
        Some((goal, Execution::StoppedAt(stop.to_code())))
    } else {
        None
    }
}

/// `true` if the values of the approach belong to the finding. The last run of a statement may concern another
/// request, or another follower than `receiver`.
fn values_fit(
    run: FailedRun<'_, '_>,
    server: NodeId,
    step: CodeStep,
    approach: &Approach<'_>,
    receiver: Option<NodeId>,
    execution: &Execution,
) -> bool {
    if approach.rpc.is_some() || approach.follower.is_some() {
        return true;
    }

    match step {
        CodeStep::INSTALL_SNAPSHOT | CodeStep::ENTRIES => {
            receiver.is_some() && served(run, server, approach) == receiver
        }
        CodeStep::REQUEST_VOTE
        | CodeStep::LEAD
        | CodeStep::LAST_LOG_TERM
        | CodeStep::APPEND_ENTRIES
        | CodeStep::LEADER_COMMIT
        | CodeStep::COMMIT => true,
        // An applier has gone on to its next entry before the tester complains.
        CodeStep::APPLY | CodeStep::RESTORE => *execution != Execution::Ran,
        _ => false,
    }
}

/// The functions in which a waiting goroutine may keep the server from the step.
fn functions_on_way(
    run: FailedRun<'_, '_>,
    server: NodeId,
    step: CodeStep,
    approaches: &[Approach<'_>],
) -> Vec<String> {
    let mut stops = Vec::from_iter(
        approaches
            .iter()
            .filter_map(|approach| Some(approach.reached?.0)),
    );

    // The function that has sent the last requests may still wait for their replies.
    if step == CodeStep::REQUEST_VOTE
        && let Some((_, last)) = run.sent_by(server).next()
    {
        stops.extend(last.request.place);
    }

    stops.iter().map(|stop| stop.to_code().function).collect()
}

/// The server that omits a step or takes it wrongly, that step, and the time from which it is due.
fn missing(run: FailedRun<'_, '_>, evidence: &Evidence) -> Option<(NodeId, CodeStep, Time)> {
    use FailureSign::*;
    use RecordedFact::{Rule, Sign};

    let sent = || {
        let line = evidence.rpc.as_ref()?.line;
        Some(run.lines.iter().find(|other| other.at == line)?.time)
    };
    // A statement has the time of the last recorded line before it, and a run has a line twice a second.
    let built = || Some(Time(sent()?.0.saturating_sub(UNDER_WAY.0)));
    // The server may have taken the step for the last time as the wait began.
    let start_of = |wait: Span| Time(run.cluster.now.0.saturating_sub(wait.0) + REACTION.0);
    let appended = |id, index| {
        let mut ends = run.history.life(id).log_ends.iter();
        ends.find(|(_, last)| *last >= run.index(index))
            .map(|(at, _)| *at)
            .or_else(sent)
    };

    Some(match evidence.fact {
        Sign(AppliedUnsubmitted(..)) if evidence.statement.is_some() => return None,
        Sign(NeverTimesOut(id, wait) | NeverCampaigns(id, wait)) => {
            (id, CodeStep::REQUEST_VOTE, start_of(wait))
        }
        Sign(
            RefusedFreeVote(id, ..)
            | RefusedShorterLog(id, ..)
            | RefusedGoodLog(id, ..)
            | RefusedStatedLog(id, _),
        ) => (id, CodeStep::GRANT, sent()?),
        Sign(IgnoredVotes(id, ..)) => (id, CodeStep::LEAD, sent()?),
        Sign(KeptRole(id, ..)) => (id, CodeStep::ROLE, sent()?),
        Rule(BrokenRule::IgnoredTerm(id, ..)) => (id, CodeStep::TERM, sent()?),
        Sign(SilentLeader(id, wait)) => (id, CodeStep::APPEND_ENTRIES, start_of(wait)),
        Sign(LeaderPaused(id, ..))
            if run.sent_by(id).all(|(_, rpc)| rpc.request.body.is_vote()) =>
        {
            (id, CodeStep::APPEND_ENTRIES, Time::ZERO)
        }
        Sign(SameRejection(_, id, ..) | SlowBackOff(_, id, ..)) => {
            (id, CodeStep::BACK_OFF, built()?)
        }
        Sign(SnapshotResent(id, ..)) => (id, CodeStep::PASS_SNAPSHOT, built()?),
        Sign(EntryNotSent(id, ..) | StaysBehind(id, ..) | SentShifted(id, ..))
        | Rule(BrokenRule::SentUnlogged(id, ..)) => (id, CodeStep::ENTRIES, built()?),
        Sign(WrongPreviousTerm(id, ..)) => (id, CodeStep::PREV_LOG_TERM, built()?),
        Sign(MisstatedLog(id, ..)) => (id, CodeStep::LAST_LOG_TERM, built()?),
        Sign(CommitNotSent(id, ..)) => (id, CodeStep::LEADER_COMMIT, built()?),
        Sign(
            OtherIndex(.., id, _)
            | AppliedUnsubmitted(id, ..)
            | AppliedUncommitted(id, ..)
            | SlowApply(id, ..)
            | WrongEntryAfterSnapshot(id, ..)
            | OvertookSnapshot(id, ..),
        )
        | Rule(BrokenRule::AppliedOutOfOrder(id, ..)) => (id, CodeStep::APPLY, Time::ZERO),
        Sign(EmptySnapshot(id, _) | DeliveredOtherData(id, ..) | OtherSnapshotIndex(id, ..))
        | Rule(BrokenRule::RestoredOlder(id, ..)) => (id, CodeStep::RESTORE, Time::ZERO),
        Sign(SnapshotNotSent(id, ..)) => (
            id,
            CodeStep::INSTALL_SNAPSHOT,
            built().unwrap_or(start_of(PATIENCE)),
        ),
        // Until 2022, the handler only delivers the snapshot, and the service has it installed.
        Sign(SnapshotNotInstalled(id, ..))
            if refusal(run, evidence)
                .is_some_and(|refusal| refusal.step == CodeStep::RESTORE.key) =>
        {
            (id, CodeStep::RESTORE, sent()?)
        }
        Sign(SnapshotNotInstalled(id, ..)) => (id, CodeStep::LOG, sent()?),
        Sign(SnapshotNotDelivered(id, _)) => (id, CodeStep::RESTORE, sent()?),
        Sign(
            RejectedMatch(id, _)
            | RejectedInSnapshot(id, ..)
            | RejectedSnapshotEnd(id, _)
            | ResentAfterRejection(id, ..),
        ) => (id, CodeStep::ACCEPT, sent()?),
        Sign(NotCounted(id, _, index, _)) => (id, CodeStep::MATCH, appended(id, index)?),
        Sign(Uncommitted(id, index, _)) => (id, CodeStep::COMMIT, appended(id, index)?),
        Sign(CommitNotAdopted(id, ..)) => (id, CodeStep::COMMIT, sent()?),
        Sign(NotApplied(id, ..)) => {
            let life = run.history.life(id);
            let delivered = life
                .deliveries
                .last()
                .map(|delivery| Time(delivery.at.time.0 + 1));
            (
                id,
                CodeStep::APPLY,
                life.committed.time.max(delivered.unwrap_or_default()),
            )
        }
        _ => return None,
    })
}
