//! Explains why one of the lab's clients had to search, or got no reply.

use std::mem::discriminant;

use flotilla_raft::{NodeId, Time};
use flotilla_simulator::sim::{CONNECT_TIMEOUT, ClientFinding, LossCause, Probability, World};

use super::elections;
use super::reasoner::Reasoner;
use super::silence::explain_ended_reign;
use crate::facts::{BlamedFaults, Holdup, MessageRoute, current_leader};
use crate::observed::{CutBy, FaultKind};
use crate::period::Period;
use crate::wording::{Capital, CauseNote, Principle, Reason, Searcher, Several, TheClient};

/// Sums up a search, with one sentence for each kind of setback. `None` if the request needed no search.
pub(super) fn search(why: &mut Reasoner<'_>, request: u64) -> Option<Principle> {
    let trail = why.world.trail(request)?;
    let searcher = Searcher::of(request, why.world)?;
    let mut reasons = Vec::new();
    for &(finding, at) in &trail.findings {
        let server = finding.server();
        let named = Several(server.into());
        let reason = match finding {
            ClientFinding::Down(_) | ClientFinding::Crashed(_) => {
                why.rest_on_last(FaultKind::Down(server), at);
                Reason::FoundDown(Capital(searcher), named, request)
            }
            ClientFinding::Unreachable(_) => {
                rest_on_cuts(why, trail.beside, server, Time(at.0 - CONNECT_TIMEOUT.0));
                Reason::FoundCutOff(searcher, named, request)
            }
            ClientFinding::Silent(_) => {
                rest_on_present(why, FaultKind::Paused(server), at);
                why.silently(|why| elections::no_successor(why, server));
                Reason::FoundSilent(Capital(searcher), named, request)
            }
            ClientFinding::NoHint(_) => Reason::FoundNoHint(named, request),
            ClientFinding::UselessHint { by, leader } => {
                Reason::FoundUselessHint(searcher, by, leader, request)
            }
            ClientFinding::Hint { by, leader } => Reason::WasPointed(by, leader, request),
            ClientFinding::Served(_) | ClientFinding::SteppedDown(_) => continue,
        };
        add(reason, server, &mut reasons);
    }
    if reasons.is_empty() {
        return None;
    }

    // A client that is only cut off may well know the leader.
    if !matches!(reasons[..], [Reason::FoundCutOff(..)]) {
        why.say(Reason::KnowsOnlyReplies(request));
    }
    why.say_each(reasons);
    for &(finding, at) in &trail.findings {
        if let ClientFinding::NoHint(server) = finding
            && let Some(reign) = why.leadership.latest_reign_at(at)
        {
            let heartbeats = MessageRoute::one_way(reign.leader, server, Period::instant(at));
            let has_left = reign.end.as_ref().is_some_and(|(left, _)| left.at <= at);
            let is_cut_off = BlamedFaults::on(why.run, heartbeats)
                .only(|fault| matches!(fault.kind, FaultKind::Cut(..)))
                .name(why);
            if has_left && !is_cut_off {
                explain_ended_reign(why, reign, Some(server));
            }
        }
    }
    why.rest_on_request(request);
    Some(Principle::FIND_LEADER)
}

/// Says why a client that retries by itself stays with the old leader that has its request. `None` unless a cut keeps it there.
pub(super) fn cut_off_with_old_leader(request: u64, world: &World) -> Option<Reason> {
    let Some(Holdup::LacksMajority(old)) = Holdup::of(request, world) else {
        return None;
    };
    let beside = world.trail(request)?.beside;
    let leader = current_leader(world)?.id();

    let is_cut_off = leader != old && !world.connects(beside, leader);
    let reason = Reason::CutFromLeader(TheClient::of(request, world), leader, request);
    (is_cut_off && world.has_auto_retry()).then_some(reason)
}

/// A setback joins an earlier one of its kind. Of the hints, only the last one stays.
fn add(reason: Reason, server: NodeId, reasons: &mut Vec<Reason>) {
    let kind = discriminant(&reason);
    match reasons
        .iter_mut()
        .find(|earlier| discriminant(*earlier) == kind)
    {
        Some(
            Reason::FoundDown(_, servers, _)
            | Reason::FoundCutOff(_, servers, _)
            | Reason::FoundSilent(_, servers, _)
            | Reason::FoundNoHint(servers, _),
        ) => {
            servers.0.insert(server);
        }
        _ => {
            reasons.retain(|earlier| discriminant(earlier) != kind);
            reasons.push(reason);
        }
    }
}

/// `None` unless the network has lost a message of the request.
pub(super) fn loss(why: &mut Reasoner<'_>, request: u64) -> Option<Principle> {
    let trail = why.world.trail(request)?;
    let (leg, cause, at) = trail.lost.as_ref()?;
    let server = leg.server()?;
    let searcher = Searcher::of(request, why.world)?;

    why.say(if leg.has_result() {
        Reason::ResultWasLost(searcher.client, server, request)
    } else {
        Reason::LegWasCut(searcher, server, request)
    });
    why.rest_on_request(request);
    if *cause == LossCause::Cut {
        rest_on_cuts(why, trail.beside, server, *at);
    } else {
        why.rest_on_last(FaultKind::LosesReply(trail.beside), *at);
    }

    let is_read = why.world.operation(request)?.operation.is_read();
    Some(if is_read {
        Principle::FIND_LEADER
    } else {
        Principle::SESSION
    })
}

pub(super) fn rest_on_cuts(why: &mut Reasoner<'_>, one: NodeId, other: NodeId, at: Time) {
    for (from, to) in [(one, other), (other, one)] {
        // Of several cuts, the one that keeps the client from most servers comes first, and hides the others.
        let cuts = [
            CutBy::Isolation(one),
            CutBy::Partition,
            CutBy::Isolation(other),
            CutBy::Link,
        ];
        for by in cuts {
            if rest_on_present(why, FaultKind::Cut(from, to, by), at) {
                return;
            }
        }

        // For a client, a link that loses everything is as good as cut.
        let lossy = FaultKind::LossyLink(from, to);
        let loses_all = why.faults.last(lossy, at).is_some_and(|fault| {
            matches!(fault.note, CauseNote::LossyLink(.., loss) | CauseNote::LossyNetwork(loss) if loss.0.numerator() == Probability::ONE)
        });
        if loses_all && rest_on_present(why, lossy, at) {
            return;
        }
    }
}

/// A fault that had ended by then is no cause. Returns `false` if there is none.
fn rest_on_present(why: &mut Reasoner<'_>, kind: FaultKind, at: Time) -> bool {
    let last = why.faults.last(kind, at);
    let present = last.filter(|fault| fault.held_in(Period::instant(at)));
    if let Some(fault) = present {
        why.rest_on(fault);
    }
    present.is_some()
}
