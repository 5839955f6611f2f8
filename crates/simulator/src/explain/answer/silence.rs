//! Says why a server heard from no leader, and so asked for votes.

use flotilla_raft::{NodeId, Time};

use super::elections;
use super::reasoner::Reasoner;
use crate::explain::facts::{Hindrances, Passage, is_removed};
use crate::explain::observed::majority::configuration_at;
use crate::explain::observed::{Candidacy, Circumstance, Initiator, Period, Reign, ReignEnd};
use crate::explain::wording::{CauseNote, InWords, Reason, Share};
use crate::sim::ClockRate;

/// Says why a server began to ask for votes.
pub(super) fn candidacy(why: &mut Reasoner<'_>, candidacy: &Candidacy) {
    let server = candidacy.server;
    let at = candidacy.occasion.at;
    why.relies_on(server, server, at);

    if let Some(leader) = candidacy.told_by {
        why.say(Reason::HandedOver(leader, server));
        return hand_over(why, candidacy);
    }
    if candidacy.occasion.initiator != Initiator::Servers {
        why.say(Reason::Forced(server));
        return why.moment(candidacy.occasion, CauseNote::TimedOut(server));
    }

    let period = Period::new(listening_since(why, server, candidacy.silent_since, at), at);
    let mut is_hasty = false;
    match &candidacy.reign {
        None => why.say(Reason::NoLeaderYet),
        Some(reign) if has_left(why, server, reign, period) => {}
        Some(reign) if still_refuses(why, candidacy, reign.leader, period) => {}
        Some(reign) => {
            let silence = at.since(period.start);
            why.say(Reason::Silence(server, reign.leader, silence));
            if !missed_heartbeats(why, server, reign.leader, period) {
                is_hasty = clock(why, server, period, |rate| rate > ClockRate::TRUE);
                if !is_hasty {
                    why.give_up();
                }
            }
        }
    }

    let timeout = why
        .world
        .server(server)
        .map(|server| server.raft().election_timeout);
    let is_random = timeout.is_some_and(|timeout| timeout.low() < timeout.high());
    let note = if is_random && !is_hasty {
        CauseNote::LuckyTimer(server)
    } else {
        CauseNote::TimedOut(server)
    };
    why.moment(candidacy.occasion, note);
}

/// Adds the start of an election as one row.
pub(super) fn earlier_candidacy(why: &mut Reasoner<'_>, began: &Candidacy) {
    let note = if began.occasion.initiator == Initiator::Servers {
        CauseNote::Campaigned(began.server, began.term)
    } else {
        CauseNote::TimedOut(began.server)
    };
    why.earlier(began.occasion, note, |why| candidacy(why, began));
}

/// Says that heartbeats did arrive, but that an earlier election had put the server into a higher term.
fn still_refuses(
    why: &mut Reasoner<'_>,
    later: &Candidacy,
    leader: NodeId,
    period: Period,
) -> bool {
    let id = later.server;
    let passage = Passage::one_way(leader, id, period);
    if !later.has_refused_leader || !Hindrances::on(why.run, passage).barriers().is_empty() {
        return false;
    }

    why.say(Reason::RefusedLeader(id, leader));
    match why.career(id).and_then(|career| career.first.as_deref()) {
        Some(first) if first.occasion.event < later.occasion.event => earlier_candidacy(why, first),
        _ => why.give_up(),
    }
    true
}

/// A leader hands over because it was asked to, or because it has removed itself.
fn hand_over(why: &mut Reasoner<'_>, candidacy: &Candidacy) {
    match &candidacy.reign {
        Some(reign) if matches!(reign.end, Some((_, ReignEnd::Removed))) => {
            _ = elections::abdication(why, reign)
        }
        _ => _ = why.rest_on_last(Circumstance::Transfer, candidacy.occasion.at),
    }
}

/// A restart sets the election timer anew, so what a server missed before it does not count.
pub(super) fn listening_since(
    why: &Reasoner<'_>,
    server: NodeId,
    silent_since: Time,
    at: Time,
) -> Time {
    let spells = why.spells.of(Circumstance::Down(server));
    let mut restarts = spells.filter_map(|spell| Some(spell.ended?.at));
    let restart = restarts.find(|&restart| restart <= at);
    silent_since.max(restart.unwrap_or_default())
}

/// Says how the leader left office during or before the period. Returns `false` if it had not, or if that made no
/// difference to this server, because an earlier fault kept it from the leader to the end.
pub(super) fn has_left(
    why: &mut Reasoner<'_>,
    server: NodeId,
    reign: &Reign,
    period: Period,
) -> bool {
    let Some((left, _)) = reign.end.as_ref().filter(|(left, _)| left.at <= period.end) else {
        return false;
    };

    if server != reign.leader && period.start < left.at {
        let earlier = Hindrances::on(why.run, Passage::one_way(reign.leader, server, period))
            .barriers()
            .only(|spell| {
                spell.began.event < left.event && spell.held_in(Period::instant(period.end))
            });
        if !earlier.is_empty() {
            return false;
        }
    }
    ended_reign(why, reign, Some(server))
}

/// Says how a leader left office. Returns `false` if it had not. `listener` is the server that missed it.
pub(super) fn ended_reign(why: &mut Reasoner<'_>, reign: &Reign, listener: Option<NodeId>) -> bool {
    let Some((left, end)) = &reign.end else {
        return false;
    };
    let leader = reign.leader;
    let is_itself = listener == Some(leader);

    if matches!(end, ReignEnd::Crash) {
        why.say(if is_itself {
            Reason::LedUntilCrash(leader)
        } else {
            Reason::LeaderCrashed(leader)
        });
        why.rest_on_crash(leader, *left);
    } else {
        why.say(Reason::SteppedDown(leader));
        if matches!(end, ReignEnd::Removed) {
            why.say(Reason::RemovedItself(leader));
        }
        why.earlier(*left, CauseNote::SteppedDown(leader), |why| {
            elections::abdication(why, reign)
        });
    }
    true
}

/// Adds one sentence to `ended_reign`, for a question that turns on why the leader left.
pub(super) fn ground_of_step_down(why: &mut Reasoner<'_>, reign: &Reign) {
    match reign.end {
        Some((_, ReignEnd::HeardTooFew(heard))) => {
            why.say(Reason::HeardTooFew(reign.leader, Share(heard)))
        }
        Some((
            _,
            ReignEnd::HigherTerm {
                term,
                ref raised_by,
                ..
            },
        )) => match (&reign.rival, raised_by) {
            (Some(rival), _) => why.say(Reason::Replaced(
                reign.leader,
                rival.ballot.candidate,
                rival.ballot.term,
            )),
            (None, Some(first)) => why.say(match first.told_by {
                Some(leader) => Reason::HandedOver(leader, first.server),
                None => Reason::RaisedTerm(first.server, term),
            }),
            (None, None) => {}
        },
        Some((_, ReignEnd::Crash | ReignEnd::Removed | ReignEnd::Other)) | None => {}
    }
}

/// Says what kept the heartbeats of a leader in office from a server. Returns `false` if that is unknown.
fn missed_heartbeats(why: &mut Reasoner<'_>, id: NodeId, leader: NodeId, period: Period) -> bool {
    if was_removed(why, id, leader, period.end) {
        return true;
    }

    // Without a heartbeat that can arrive, the timers make no difference.
    let passage = Passage::one_way(leader, id, period);
    if Hindrances::on(why.run, passage).barriers().name(why) {
        return true;
    }

    let is_delayed = Hindrances::on(why.run, passage).name(why);
    let is_sluggish = clock(why, leader, period, |rate| rate < ClockRate::TRUE);
    let is_impatient = short_timeout(why, id, leader, period.end).is_some();
    is_delayed || is_sluggish || is_impatient
}

pub(super) fn was_removed(why: &mut Reasoner<'_>, id: NodeId, leader: NodeId, at: Time) -> bool {
    let Some(leader) = why.world.server(leader) else {
        return false;
    };

    // A later request may have brought it back.
    let log = leader.log();
    let is_back = why
        .spells
        .of(Circumstance::Membership(id))
        .any(|request| request.began.at > at)
        && log
            .configuration_at(log.last_index())
            .is_some_and(|(index, _)| {
                !configuration_at(why.world, leader, index.previous())
                    .members()
                    .contains(id)
            });
    let is_outside = (is_back || is_removed(id, leader, why.world))
        && why.rest_on_last(Circumstance::Membership(id), at).is_some();
    if is_outside {
        why.say(Reason::Outside(id));
    }
    is_outside
}

/// Names a server's clock if it had such a rate in the period.
pub(super) fn clock(
    why: &mut Reasoner<'_>,
    server: NodeId,
    period: Period,
    is_such: fn(ClockRate) -> bool,
) -> bool {
    let spells = why.spells;
    let mut is_named = false;
    for spell in spells.during(Circumstance::WrongClock(server), period) {
        if let CauseNote::Clock(_, rate) = spell.note
            && is_such(rate)
        {
            why.say(Reason::Clock(server, rate, period));
            why.rest_on(spell);
            is_named = true;
        }
    }
    is_named
}

/// Names the timers if a server can time out between two heartbeats that both arrive.
fn short_timeout(why: &mut Reasoner<'_>, id: NodeId, leader: NodeId, at: Time) -> Option<()> {
    let server = why.world.server(id)?;
    let leader = why.world.server(leader)?;
    let timeout = server.raft().election_timeout.low();
    let heartbeat = leader.raft().heartbeat;
    let latency = why.world.config().network.latency;
    if timeout + latency.low() > heartbeat + latency.high() {
        return None;
    }

    why.say(Reason::ShortTimeout(
        id,
        InWords(timeout),
        InWords(heartbeat),
    ));
    if server.own().election_timeout.is_some() {
        why.rest_on_last(Circumstance::OwnTimers(id), at);
    } else if leader.own().heartbeat.is_some() {
        why.rest_on_last(Circumstance::OwnTimers(leader.id()), at);
    } else {
        why.setting(CauseNote::ShortTimeouts);
    }
    Some(())
}
