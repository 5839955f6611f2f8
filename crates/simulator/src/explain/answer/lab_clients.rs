//! Explains why one of the lab's clients had to search, or got no reply.

use flotilla_raft::{NodeId, NodeSet, Time};

use super::reasoner::Reasoner;
use crate::explain::observed::Circumstance;
use crate::explain::period::Period;
use crate::explain::wording::{Principle, Reason, Several};
use crate::sim::{CONNECT_TIMEOUT, ClientFinding, LossCause};

/// Sums up a search, with one sentence for each kind of setback. `None` if the request needed no search.
pub(super) fn search(why: &mut Reasoner<'_>, request: u64) -> Option<Principle> {
    let trail = why.world.trail(request)?;
    let [mut down, mut cut_off, mut silent, mut unhelpful] = [NodeSet::EMPTY; 4];
    let mut hint = None;

    for &(finding, at) in &trail.findings {
        let server = finding.server();
        match finding {
            ClientFinding::Down(_) | ClientFinding::Crashed(_) => {
                down.insert(server);
                why.rest_on_last(Circumstance::Down(server), at);
            }
            ClientFinding::Unreachable(_) => {
                cut_off.insert(server);
                rest_on_cuts(why, trail.beside, server, Time(at.0 - CONNECT_TIMEOUT.0));
            }
            ClientFinding::Silent(_) => {
                silent.insert(server);
                rest_on_present(why, Circumstance::Paused(server), at);
            }
            ClientFinding::NoHint(_) | ClientFinding::UselessHint { .. } => {
                _ = unhelpful.insert(server)
            }
            ClientFinding::Hint { by, leader } => {
                hint = Some(Reason::WasPointed(by, leader, request))
            }
            ClientFinding::Served(_) | ClientFinding::SteppedDown(_) => {}
        }
    }

    let setback = |servers: NodeSet, reason: fn(Several, u64) -> Reason| {
        (!servers.is_empty()).then(|| reason(Several(servers), request))
    };
    let reasons = [
        setback(down, Reason::FoundDown),
        setback(cut_off, Reason::FoundCutOff),
        setback(silent, Reason::FoundSilent),
        setback(unhelpful, Reason::FoundNoHint),
        hint,
    ];
    let reasons = Vec::from_iter(reasons.into_iter().flatten());
    if reasons.is_empty() {
        return None;
    }

    why.say(Reason::KnowsOnlyReplies(request));
    why.say_each(reasons);
    why.rest_on_request(request);
    Some(Principle::FIND_LEADER)
}

/// `None` unless the network has lost a message of the request.
pub(super) fn loss(why: &mut Reasoner<'_>, request: u64) -> Option<Principle> {
    let trail = why.world.trail(request)?;
    let (leg, cause, at) = trail.lost.as_ref()?;
    let server = leg.server()?;

    why.say(if leg.has_result() {
        Reason::ResultWasLost(server, request)
    } else {
        Reason::LegWasCut(server, request)
    });
    why.rest_on_request(request);
    if *cause == LossCause::Cut {
        rest_on_cuts(why, trail.beside, server, *at);
    } else {
        why.rest_on_last(Circumstance::LosesReply(trail.beside), *at);
    }

    let is_read = why.world.operation(request)?.operation.is_read();
    Some(if is_read {
        Principle::FIND_LEADER
    } else {
        Principle::SESSION
    })
}

fn rest_on_cuts(why: &mut Reasoner<'_>, one: NodeId, other: NodeId, at: Time) {
    for (from, to) in [(one, other), (other, one)] {
        for cut in Circumstance::cuts(from, to) {
            rest_on_present(why, cut, at);
        }
    }
}

/// A fault that had ended by then is no cause.
fn rest_on_present(why: &mut Reasoner<'_>, circumstance: Circumstance, at: Time) {
    let spells = why.spells;
    if let Some(spell) = spells.last(circumstance, at)
        && spell.held_in(Period::instant(at))
    {
        why.rest_on(spell);
    }
}
