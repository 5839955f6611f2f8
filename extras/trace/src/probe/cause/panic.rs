//! Describes the server that has panicked. Go's stack says where it stopped, so this says which of its indices was
//! outside its log, and since when.

use flotilla_raft::NodeId;

use super::super::evidence::RecordedFact::Sign;
use super::super::line::{Event, LineContent, ServerEvent};
use super::super::statements::CodeStep;
use super::super::texts::FailureSign::*;
use super::super::values::RecordedValues;
use super::{FailedRun, rounded};
use crate::Evidence;
use crate::goroutines::{self, is_panic, stack_of_panic};

/// A function that looks up an entry may return nil for an index outside the log, or raise a panic of its own.
fn may_be_about_index(message: &str) -> bool {
    let has = |words| message.contains(words);
    let gos_own = [
        "runtime error",
        "fatal error",
        "channel",
        "sync:",
        "gob",
        "reflect",
        "nil map",
        "interface conversion",
    ];
    has("out of range") || has("nil pointer") || !gos_own.into_iter().any(has)
}

/// Empty if the server is unknown. Go's own report then names the place.
pub(super) fn explain_panic(run: FailedRun<'_, '_>) -> Vec<Evidence> {
    let stack = stack_of_panic(run.output);
    let recorded = recorded_panic(run, &stack);
    let values = recorded.map(|(_, values)| values).unwrap_or_default();
    let Some(id) = recorded.map(|(id, _)| id).or_else(|| panicked(run, &stack)) else {
        return Vec::new();
    };

    let handled = run
        .being_handled(id)
        .map(|(number, _)| number)
        .find(|number| Some(run.cluster.handlers[number].goroutine) == goroutine(&stack));
    let last = run.received_by(id).next().map(|(number, _)| number);
    let mut reports = goroutines::signs(run.output).into_iter();
    let panic = Evidence {
        place: reports
            .find(|sign| sign.fact.is_fatal())
            .and_then(|sign| sign.place),
        is_at_statement: true,
        caller: goroutines::caller(&stack),
        values: values.statements(),
        ..run.cluster.sign(Panicked(id), id, handled.or(last))
    };

    let mut signs = Vec::from_iter(stray_index(run, id, handled, values));
    // These indices are right in themselves, so the access is at fault. Any other was set wrongly before.
    if let Some(sign) = signs.first_mut()
        && matches!(
            sign.fact,
            Sign(RequestBeyondLog(..) | RequestInSnapshot(..) | NextInSnapshot(..))
        )
    {
        sign.place.clone_from(&panic.place);
        sign.caller.clone_from(&panic.caller);
        sign.is_at_statement = true;
    }

    // Without values, only a request is known to have a part in the panic.
    let is_linked = !values.text.is_empty() || signs.iter().all(|sign| sign.is_at_statement);
    signs.insert(if is_linked { signs.len() } else { 0 }, panic);
    signs[0].values = values.statements();

    if run.cluster.reading.trust.log {
        signs.push(bounds(run, id));
    }
    signs.extend(restart(run, id));
    signs
}

/// The server of the goroutine in Go's report, and what it has read. A program may recover from other panics.
fn recorded_panic<'r>(
    run: FailedRun<'_, 'r>,
    stack: &[&str],
) -> Option<(NodeId, RecordedValues<'r>)> {
    run.lines.iter().find_map(|line| match line.event {
        Event::Server(id, ServerEvent::Panic(number, values))
            if Some(number) == goroutine(stack) && id.index() < run.cluster.servers.len() =>
        {
            Some((id, values))
        }
        _ => None,
    })
}

/// The only server whose Raft struct is an argument in the stack.
fn panicked(run: FailedRun<'_, '_>, stack: &[&str]) -> Option<NodeId> {
    let servers = Vec::from_iter(run.cluster.ids().filter(|&id| {
        let address = run.history.life(id).address;
        address.is_some_and(|address| is_first_argument(address, stack))
    }));
    (servers.len() == 1).then(|| servers[0])
}

fn is_first_argument(address: &str, stack: &[&str]) -> bool {
    let call = format!("({address}");
    stack.iter().any(|line| line.contains(&call))
}

pub(super) fn bounds(run: FailedRun<'_, '_>, id: NodeId) -> Evidence {
    let state = &run.cluster.server(id).state;
    let last = run.own(state.log.last());
    let sign = match state.log.base {
        0 => LogBounds(id, last, run.delivered(id)),
        base => SnapshotBounds(id, run.own(base), last, run.delivered(id)),
    };
    run.sign(sign, id)
}

pub(super) fn restart(run: FailedRun<'_, '_>, id: NodeId) -> Option<Evidence> {
    let life = run.history.life(id);
    let sign = Restarted(id, rounded(run.age(life.started.time)));
    life.is_restart
        .then(|| run.sign(sign, id).when(life.started))
}

/// An index outside the log that the statement has read. Without values, an index that is wrong in itself.
fn stray_index(
    run: FailedRun<'_, '_>,
    id: NodeId,
    handled: Option<i64>,
    values: RecordedValues<'_>,
) -> Option<Evidence> {
    let (_, message) = run.output.iter().find(|(_, line)| is_panic(line))?;
    if !run.cluster.reading.trust.log || !may_be_about_index(message) {
        return None;
    }

    let request = handled.and_then(|number| stray_request(run, id, number));
    let strays = [
        request,
        stray_applied(run, id),
        commit_beyond_log(run, id),
        commit_in_snapshot(run, id),
    ];
    let strays = strays.into_iter().chain(stray_nexts(run, id)).flatten();

    let read = strays.filter_map(|stray| {
        let (is_field_read, index) = match stray.fact {
            Sign(RequestBeyondLog(_, index, _) | RequestInSnapshot(_, index, _)) => (false, index),
            Sign(AppliedBehindRestart(_, index, _) | AppliedBehindSnapshot(_, index, _)) => {
                (values.come_from(CodeStep::APPLIED), index)
            }
            Sign(CommitBeyondLog(_, index, _) | CommitInSnapshot(_, index, _)) => {
                (values.come_from(CodeStep::COMMIT), index)
            }
            Sign(NextInSnapshot(..)) if values.text.is_empty() => return None,
            Sign(
                NextBeforeLog(.., index)
                | NextInSnapshot(.., index, _)
                | NextBeyondLog(.., index, _),
            ) => (
                values.come_from(CodeStep::NEXT) && values.have(index),
                index,
            ),
            _ => return None,
        };
        let fits = is_field_read || values.have(index) || values.text.is_empty();
        fits.then_some((is_field_read, stray))
    });

    let (_, stray) = read.min_by_key(|(is_field_read, _)| !is_field_read)?;
    Some(stray)
}

fn stray_request(run: FailedRun<'_, '_>, id: NodeId, number: i64) -> Option<Evidence> {
    let log = &run.cluster.server(id).state.log;
    let (LineContent::Append {
        previous: (own, _), ..
    }
    | LineContent::Snapshot(own, _)) = run.cluster.rpcs[&number].request.body
    else {
        return None;
    };
    let sign = if run.index(own) > log.last() {
        RequestBeyondLog(id, own, run.own(log.last()))
    } else if log.base > 0 && run.index(own) <= log.base {
        RequestInSnapshot(id, own, run.own(log.base))
    } else {
        return None;
    };
    Some(run.of_handler(sign, number))
}

pub(super) fn stray_applied(run: FailedRun<'_, '_>, id: NodeId) -> Option<Evidence> {
    let server = run.cluster.server(id);
    let life = run.history.life(id);
    let log = &server.state.log;
    let base = run.own(log.base);
    let delivered = life.deliveries.last().map_or(0, |delivery| delivery.index);
    let applied = server.fields.applied.unwrap_or(delivered);
    if log.base > 0 && applied < base {
        let sign = if log.base == life.first_base {
            AppliedBehindRestart(id, applied, base)
        } else {
            AppliedBehindSnapshot(id, applied, base)
        };
        return Some(run.sign(sign, id).at(life.trimmed_in));
    }
    commit_beyond_log(run, id)
}

fn commit_beyond_log(run: FailedRun<'_, '_>, id: NodeId) -> Option<Evidence> {
    let server = run.cluster.server(id);
    let log = &server.state.log;
    let sign = CommitBeyondLog(id, run.own(server.state.commit), run.own(log.last()));
    (server.state.commit > log.last()).then(|| run.sign(sign, id))
}

fn commit_in_snapshot(run: FailedRun<'_, '_>, id: NodeId) -> Option<Evidence> {
    let state = &run.cluster.server(id).state;
    let sign = CommitInSnapshot(id, run.own(state.commit), run.own(state.log.base));
    (run.cluster.reading.trust.commit && state.commit < state.log.base).then(|| run.sign(sign, id))
}

/// One result for each follower.
fn stray_nexts(run: FailedRun<'_, '_>, id: NodeId) -> impl Iterator<Item = Option<Evidence>> {
    let server = run.cluster.server(id);
    let log = &server.state.log;
    let mut terms = run.history.leaders.values();
    let has_led = terms.any(|(leaders, _)| leaders.contains(id));
    let all = run.cluster.ids().zip(&server.fields.next);
    let followers = all.filter(move |(other, _)| *other != id && has_led);
    followers.map(move |(follower, &next)| {
        let sign = if next > run.own(log.last() + 1) {
            NextBeyondLog(id, follower, next, run.own(log.last()))
        } else if next > run.own(log.base) {
            return None;
        } else if log.base > 0 && next > 0 {
            NextInSnapshot(id, follower, next, run.own(log.base))
        } else {
            NextBeforeLog(id, follower, next)
        };
        let answered = run.sent_by(id).find(|(_, rpc)| {
            rpc.request.to == follower && rpc.request.body.is_of_leader() && rpc.returns.is_some()
        });
        let number = answered.map(|(number, _)| number);
        Some(run.cluster.sign(sign, id, number))
    })
}

/// Reads `goroutine 7 [running]:`.
fn goroutine(stack: &[&str]) -> Option<i64> {
    stack.first()?.split(' ').nth(1)?.parse().ok()
}
