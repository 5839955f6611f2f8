//! Finds what a server waits for while it fails to take its next step.

use flotilla_raft::{NodeId, Span, Time};

use super::super::history::HeldLock;
use super::super::line::{CallSite, Event, ServerEvent, Wait, WaitReason};
use super::super::printable;
use super::super::statements::Execution;
use super::agreement::UNDER_WAY;
use super::{FailedRun, LAST_WAIT, PATIENCE, rounded, slow_reply};
use crate::goroutines::is_timeout;
use crate::{Evidence, FailureSign, RecordedFact};

/// A lock that is never released.
pub(super) fn held_lock(run: FailedRun<'_, '_>) -> Option<Evidence> {
    run.running().find_map(|id| {
        let HeldLock {
            at,
            place,
            wait,
            stack,
        } = run.history.life(id).held?;
        let function = place.map(|place| place.to_code().function);
        let mut calls = stack.iter().skip(1).map(|call| call.to_code());
        Some(Evidence {
            caller: calls.find(|call| Some(&call.function) == function.as_ref()),
            ..run
                .sign(FailureSign::HeldLock(id), id)
                .when(at)
                .at_statement(place)
                .waiting(wait)
        })
    })
}

/// After its complaint, the tester has waited for this lock until the test timed out.
pub(super) fn lock_at_timeout(run: FailedRun<'_, '_>) -> Option<Evidence> {
    let (end, _) = run.output.iter().find(|(_, line)| is_timeout(line))?;
    run.cluster.ids().find_map(|id| {
        let mut events = run.events_of(id, *end).take_while(|(_, event)| {
            !matches!(event, ServerEvent::Released(..) | ServerEvent::Start(_))
        });
        events.find_map(|(line, event)| {
            let ServerEvent::Held(place, wait, _) = *event else {
                return None;
            };
            let held = run.at_line(run.sign(FailureSign::HeldLock(id), id), line);
            Some(held.at_statement(place).waiting(wait))
        })
    })
}

pub(super) fn blocked_handler(run: FailedRun<'_, '_>) -> Option<Evidence> {
    run.history.blocked.iter().find_map(|&(at, number, wait)| {
        run.cluster.handlers.get(&number)?;
        let request = run.cluster.rpcs[&number].request;
        let sign = FailureSign::BlockedHandler(request.to, printable(request.method));
        let evidence = run.cluster.sign(sign, request.to, Some(number));
        let is_up = run.cluster.server(request.to).is_up;
        is_up.then(|| evidence.when(at).waiting(wait))
    })
}

pub(super) fn blocked_make(run: FailedRun<'_, '_>) -> Option<Evidence> {
    let is_end =
        |event: &ServerEvent<'_>| matches!(event, ServerEvent::Made(_) | ServerEvent::State(_));
    let events = |id| run.events_of(id, run.cluster.line).map(|(_, event)| event);
    let is_made = |id| {
        events(id)
            .take_while(|event| !matches!(event, ServerEvent::Start(_)))
            .any(is_end)
    };
    // An old recording without states does not show the end of any `Make`.
    let has_ends = run.cluster.ids().any(|id| events(id).any(is_end));
    let id = run.running().find(|id| has_ends && !is_made(*id))?;
    let started = run.history.life(id).started;
    let wait = waits(run, id).next().map(|(_, wait, _)| wait);
    let sign = run.sign(FailureSign::BlockedMake(id), id).waiting(wait);
    (run.age(started.time) > PATIENCE).then_some(sign)
}

/// The tester's own goroutine is inside a function of a server.
pub(super) fn waiting_tester(run: FailedRun<'_, '_>) -> Option<Evidence> {
    run.cluster.ids().find_map(|id| {
        waits(run, id).find_map(|(_, wait, stack)| {
            let is_test = stack.last()?.to_code().function.starts_with("Test");
            let called = stack.iter().take_while(|call| !call.is_testers()).last()?;
            let sign = FailureSign::TesterWaits(id, called.to_code().function);
            is_test.then(|| run.sign(sign, id).waiting(Some(wait)))
        })
    })
}

/// The test itself is over. Any other call of the tester may only be waiting for a step that is missing.
pub(super) fn blocked_kill(run: FailedRun<'_, '_>) -> Option<Evidence> {
    waiting_tester(run).filter(|waiting| match &waiting.fact {
        RecordedFact::Sign(FailureSign::TesterWaits(_, function)) => function == "Kill",
        _ => false,
    })
}

/// A leader that sends nothing cannot learn of a higher term.
pub(super) fn silent_leader(run: FailedRun<'_, '_>, id: NodeId) -> Option<Evidence> {
    let (number, rpc) = run.sent_by(id).next()?;
    let wait = run.age(rpc.sent);
    (wait > PATIENCE).then(|| run.of_sender(FailureSign::SilentLeader(id, rounded(wait)), number))
}

/// If the first cause is that a server does not act, this adds what holds it up.
pub(super) fn with_holdup(run: FailedRun<'_, '_>, mut causes: Vec<Evidence>) -> Vec<Evidence> {
    let Some((id, stall)) = causes
        .first()
        .and_then(|first| Some((idle(first)?, first.clone())))
    else {
        return causes;
    };
    if let Some(holdup) = long_hold(run, id, &stall).or_else(|| slow_reply::awaited(run, &stall)) {
        causes.insert(0, holdup);
        return causes;
    }

    let reach = run.cluster.reach(id);
    let recent = run
        .sent_by(id)
        .take_while(|(_, rpc)| run.age(rpc.sent) <= LAST_WAIT);
    let mut open =
        recent.filter(|(_, rpc)| !reach.contains(rpc.request.to) && rpc.returns.is_none());
    let in_stall = open
        .clone()
        .find(|(_, rpc)| rpc.request.place.map(CallSite::to_code) == stall.place);
    let unanswered = in_stall.or_else(|| open.next());

    let for_group = wait_of(run, id, &stall, WaitReason::Group);
    // A server that has not even looked at the replies which it has is waiting for more of them.
    let is_collecting = matches!(
        stall.fact,
        RecordedFact::Sign(FailureSign::IgnoredVotes(..) | FailureSign::Uncommitted(..))
    ) && stall
        .statement
        .as_ref()
        .is_some_and(|statement| statement.execution == Execution::NotApproached);
    let collector = match stall.wait_reason() {
        Some(WaitReason::Receive) if is_collecting => stall.wait.clone(),
        _ => None,
    };

    if let Some((number, rpc)) = unanswered
        && (run.history.called_in_turn.contains(rpc.request.method)
            || for_group.is_some()
            || collector.is_some())
    {
        let sign = FailureSign::WaitsForCall(id, rpc.request.to);
        let mut cause = run.of_sender(sign, number).waiting(for_group);
        cause.wait = cause.wait.or(collector);
        causes.insert(0, cause);
    } else if let Some(wait) = wait_of(run, id, &stall, WaitReason::Send) {
        causes[0] = stall.waiting(Some(wait));
    }
    causes
}

/// The server has kept its lock for a good part of the second in which its stall shows.
fn long_hold(run: FailedRun<'_, '_>, id: NodeId, stall: &Evidence) -> Option<Evidence> {
    let holds = &run.history.life(id).long_holds;
    let shown = run.time_of(stall.line);

    let total: u64 = holds.iter().map(|hold| overlap(hold, shown).0).sum();
    let (held, hold) = holds.iter().max_by_key(|hold| overlap(hold, shown))?;
    let sign = run.sign(FailureSign::HeldLockLong(id, rounded(*hold)), id);
    (2 * total > UNDER_WAY.0).then(|| {
        sign.when(held.at)
            .at_statement(held.place)
            .waiting(held.wait)
    })
}

/// The part of a hold that lies within [`UNDER_WAY`] before or after `moment`.
fn overlap((held, hold): &(HeldLock<'_>, Span), moment: Time) -> Span {
    let start = Time(held.at.time.0.saturating_sub(hold.0));
    let from = start.max(Time(moment.0.saturating_sub(UNDER_WAY.0)));
    let to = held.at.time.min(moment + UNDER_WAY);
    Span(to.0.saturating_sub(from.0))
}

/// A goroutine that waits for this reason, and that runs the server's elections or the function which has stalled.
pub(super) fn wait_of<'r>(
    run: FailedRun<'_, 'r>,
    id: NodeId,
    stall: &Evidence,
    reason: WaitReason,
) -> Option<Wait<'r>> {
    let drivers = run.history.life(id).drivers;
    let function = stall.place.as_ref().map(|place| &place.function);
    let found = waits(run, id).find(|(goroutine, wait, _)| {
        let is_involved =
            drivers.contains(&Some(*goroutine)) || function == Some(&wait.0.to_code().function);
        is_involved && WaitReason::read(wait.1) == reason
    });
    found.map(|(_, wait, _)| wait)
}

/// The goroutines of a server at the failure, each with its calls.
pub(super) fn waits<'i, 'r>(
    run: FailedRun<'i, 'r>,
    id: NodeId,
) -> impl Iterator<Item = (i64, Wait<'r>, &'i [CallSite<'r>])> {
    run.lines
        .iter()
        .rev()
        .filter_map(move |line| match line.event {
            Event::Server(server, ServerEvent::Waits(goroutine, wait, ref stack))
                if server == id =>
            {
                Some((goroutine, wait?, &stack[..]))
            }
            _ => None,
        })
}

/// The server that fails to send or to go on.
const fn idle(evidence: &Evidence) -> Option<NodeId> {
    use FailureSign::*;
    match evidence.fact {
        RecordedFact::Sign(
            SilentLeader(id, _)
            | NothingSent(id, ..)
            | LeaderPaused(id, ..)
            | NotAsked(id, ..)
            | SameTerm(id, ..)
            | NeverTimesOut(id, _)
            | NeverCampaigns(id, _)
            | IgnoredVotes(id, ..)
            | Uncommitted(id, ..),
        ) => Some(id),
        _ => None,
    }
}
