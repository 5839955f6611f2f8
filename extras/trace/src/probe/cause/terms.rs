//! Follows a term along its way. Each request and each reply carries the sender's term, the receiver adopts a higher one,
//! and it steps down (§5.1).

use flotilla_raft::{NodeId, ObservedRole, Span};

use super::agreement::UNDER_WAY;
use super::{FailedRun, REACTION};
use crate::{BrokenRule, Evidence, FailureSign};

/// A connected server has not learned of a higher term for a while, or has lowered its own.
pub(super) fn wrong_term(run: FailedRun<'_, '_>) -> Option<Evidence> {
    let connected = run.connected();
    run.recent_break(
        |rule| matches!(*rule, BrokenRule::IgnoredTerm(id, ..) | BrokenRule::LoweredTerm(id, ..) if connected.contains(id)),
    )
    .or_else(|| connected.iter().find_map(|id| stale_term(run, id, UNDER_WAY)))
}

/// `GetState` or `Start` has told the tester another term or role than the server has had since before that call.
pub(super) fn false_report(run: FailedRun<'_, '_>) -> Option<Evidence> {
    let reading = run.cluster.reading;
    if !reading.trust.term {
        return None;
    }

    run.running().find_map(|id| {
        let server = run.cluster.server(id);
        let life = run.history.life(id);
        let term = server.state.term;
        let mut reports = ["GetState", "Start"].into_iter().zip(life.reports);
        reports.find_map(|(function, report)| {
            let report = report.filter(|report| report.at.time > life.took_role + REACTION)?;
            let sign = if report.term != term.0 as i64 {
                FailureSign::ReportedOtherTerm(id, function, report.term, term)
            } else if function == "Start"
                || report.leads == (server.fields.role == Some(reading.leader?))
            {
                return None;
            } else if report.leads {
                FailureSign::ReportedAsLeader(id)
            } else if run.connected().contains(id) {
                FailureSign::ReportedAsFollower(id, term)
            } else {
                // A leader that is cut off may give up before it changes its role.
                return None;
            };
            Some(run.sign(sign, id).when(report.at))
        })
    })
}

/// `false` for an older recording, in which Flotilla can only suspect `GetState` and `Start`.
pub(super) fn has_reports(run: FailedRun<'_, '_>) -> bool {
    run.running()
        .any(|id| run.history.life(id).reports[0].is_some())
}

/// A message that should have raised the server's term, at least `patience` before the end.
pub(super) fn stale_term(run: FailedRun<'_, '_>, id: NodeId, patience: Span) -> Option<Evidence> {
    if !run.cluster.reading.trust.term {
        return None;
    }

    let current_term = run.cluster.server(id).state.term;
    let ignored = |term, number| {
        run.cluster.broken(
            BrokenRule::IgnoredTerm(id, term, current_term),
            Some(number),
        )
    };
    // The server may have adopted the terms that it saw before it lowered its own.
    let lowered = run
        .lowering(id, run.cluster.line)
        .map(|step| step.evidence.line);
    let rpcs = run.received_by(id).chain(run.sent_by(id));
    let mut rpcs = rpcs.filter(|(_, rpc)| Some(rpc.line) > lowered);
    rpcs.find_map(|(number, rpc)| {
        let request = rpc.request;
        let handled = run.handled(number)?;
        let reply = rpc.reply?;
        if !request.body.spreads_term() || run.age(handled.at.time) < patience {
            return None;
        }

        if rpc.from != id {
            return (request.term > current_term).then(|| {
                ignored(request.term, number)
                    .when(handled.at)
                    .at(handled.place)
            });
        }

        if run.age(rpc.returns?) < patience {
            return None;
        }
        if reply.term > current_term {
            return Some(
                ignored(reply.term, number)
                    .when(handled.at)
                    .at(request.place),
            );
        }

        let sign = FailureSign::HidTerm(request.to, handled.term, id, reply.term);
        (reply.sent_term.is_some() && handled.term > current_term)
            .then(|| run.of_handler(sign, number))
    })
}

/// A server has agreed to a rival of its current term, and is a candidate or a leader both then and at the end.
pub(super) fn kept_role(run: FailedRun<'_, '_>) -> Option<Evidence> {
    run.running().find_map(|id| {
        let server = run.cluster.server(id);
        if run.cluster.reading.role(server.fields.role) == ObservedRole::Follower {
            return None;
        }
        let (number, rpc) = run.received_by(id).find(|(_, rpc)| {
            let is_real = rpc.request.body.spreads_term();
            let is_rival = rpc.from != id && rpc.request.term == server.state.term;
            is_real && is_rival && rpc.agrees() == Some(true) && run.age(rpc.sent) > REACTION
        })?;

        let kept = run.of_handler(
            FailureSign::KeptRole(id, rpc.from, rpc.request.term),
            number,
        );
        let role = run.field_at(id, kept.line, |update| update.role);
        (run.cluster.reading.role(role) != ObservedRole::Follower).then_some(kept)
    })
}
