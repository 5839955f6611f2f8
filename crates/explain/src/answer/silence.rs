//! Says why a server asked for votes: what had last reset its election timer, and why no heartbeat reset it again.

use flotilla_raft::{NodeId, Term, Time};
use flotilla_simulator::sim::ClockRate;

use super::elections;
use super::reasoner::Reasoner;
use crate::facts::{BlamedFaults, MessageRoute, is_removed};
use crate::observed::majority::configuration_at;
use crate::observed::{
    Candidacy, FaultKind, Initiator, Occasion, Period, Reign, ReignEnd, TimeoutChoice, TimerReset,
};
use crate::wording::{CauseNote, InWords, Reason, Share};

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

    last_reset(why, candidacy);
    if let Some(first) = &candidacy.origin {
        earlier_candidacy(why, first);
    }

    let is_explained = explain_missed_leaders(why, candidacy);
    if !is_explained {
        // A paused server notices its timeout only when it resumes.
        let just_before = Period::instant(Time(at.0.saturating_sub(1)));
        BlamedFaults::on(why.run, MessageRoute::one_way(server, server, just_before)).name(why);
    }

    if let Some(choice) = candidacy.choice {
        chosen_timeout(why, server, choice);
        return why.moment(candidacy.occasion, CauseNote::TimedOut(server));
    }

    // No missing heartbeat explains a timer that ran for less than the shortest timeout.
    let timer = candidacy.timer;
    let timeout = why
        .world
        .server(server)
        .map(|server| server.raft().election_timeout);
    let is_early = timeout.is_some_and(|timeout| timer.end.since(timer.start) < timeout.low());
    let is_hasty = (is_early || !is_explained)
        && explain_clock(why, server, timer, |rate| rate > ClockRate::TRUE);
    if !is_explained && !is_hasty && matches!(candidacy.reset, TimerReset::Heartbeat(..)) {
        why.give_up();
    }

    let is_random = timeout.is_some_and(|timeout| timeout.low() < timeout.high());
    let note = if is_random && !is_hasty {
        CauseNote::LuckyTimer(server)
    } else {
        CauseNote::TimedOut(server)
    };
    why.moment(candidacy.occasion, note);
}

pub(super) fn chosen_timeout(why: &mut Reasoner<'_>, server: NodeId, choice: TimeoutChoice) {
    why.moment(
        choice.occasion,
        CauseNote::TimeoutChosen(server, choice.lasts, choice.left),
    );
}

/// Says how long the timer had run, and since which event.
fn last_reset(why: &mut Reasoner<'_>, candidacy: &Candidacy) {
    let Candidacy { server, timer, .. } = *candidacy;
    let duration = InWords(timer.end.since(timer.start));
    match candidacy.reset {
        TimerReset::Heartbeat(leader, _) => {
            why.say(Reason::SinceHeartbeat(server, duration, leader));
            if let Some(step) = why.run.chronicle.copies.arrived_at(server, timer.start) {
                why.say(Reason::WasCopy(server));
                why.moment(step, CauseNote::Copied(leader, server));
            }
        }
        TimerReset::Vote(vote, candidate) => {
            why.say(Reason::SinceVote(server, duration, candidate));
            why.moment(vote, CauseNote::Voted(server, candidate));
        }
        TimerReset::Candidacy(began, term) => {
            why.say(Reason::SinceCandidacy(server, duration));
            why.moment(began, note_of_candidacy(server, term, began));
        }
        TimerReset::Restart(restart) => {
            why.say(Reason::SinceRestart(server, duration));
            why.moment(restart, CauseNote::Restarted(server));
        }
        TimerReset::StepDown(left) => {
            why.say(Reason::SinceStepDown(server, duration));
            why.moment(left, CauseNote::SteppedDown(server));
        }
        TimerReset::Start => {
            why.say(Reason::TimerRan(server, duration));
            if candidacy.reign.is_none() {
                why.say(Reason::NoLeaderYet);
            }
        }
        TimerReset::Other => {
            why.say(Reason::TimerRan(server, duration));
            why.blame_changed_rules();
        }
    }
}

/// Says what stopped the leaders that could have reset the timer. Returns `false` if it finds nothing.
fn explain_missed_leaders(why: &mut Reasoner<'_>, candidacy: &Candidacy) -> bool {
    let Candidacy { server, timer, .. } = *candidacy;
    let followed = candidacy.followed.as_ref();
    let is_explained =
        followed.is_some_and(|reign| explain_missed_leader(why, server, reign, timer));
    let Some(latest) = &candidacy.reign else {
        return is_explained;
    };

    // A server rejects the heartbeats of an earlier term, so a fault that stopped them is no cause of this timeout.
    let period = Period::new(timer.start.max(latest.won.at), timer.end);
    let is_unheard = latest.end.is_none() && candidacy.silent_since <= period.start;
    let silence = Reason::Silence(server, latest.leader, period.end.since(period.start));
    if latest.term.next() < candidacy.term {
        let has_refused = candidacy.has_refused_leader && latest.end.is_none();
        let heartbeats = MessageRoute::one_way(latest.leader, server, period);
        let barriers = BlamedFaults::on(why.run, heartbeats).barriers();
        if has_refused {
            why.say(Reason::RefusedLeader(server, latest.leader));
        } else if is_unheard && !barriers.is_empty() {
            why.say(silence);
            why.without_causes(|why| barriers.name(why));
        }
        return is_explained || has_refused;
    }
    if followed.is_some_and(|reign| reign.won == latest.won) {
        return is_explained;
    }

    if is_unheard {
        why.say(silence);
    }
    explain_missed_leader(why, server, latest, period) || is_explained
}

fn explain_missed_leader(
    why: &mut Reasoner<'_>,
    server: NodeId,
    reign: &Reign,
    period: Period,
) -> bool {
    if !explain_has_left(why, server, reign, period) {
        return explain_missed_heartbeats(why, server, reign.leader, period);
    }

    // The timer may have run for most of its time while the leader still sent heartbeats.
    let middle = Time(period.start.0.midpoint(period.end.0));
    if let Some((left, _)) = reign.end
        && server != reign.leader
        && middle < left.at
    {
        let in_office =
            MessageRoute::one_way(reign.leader, server, Period::new(period.start, left.at));
        BlamedFaults::on(why.run, in_office)
            .only(|fault| matches!(fault.kind, FaultKind::LossyLink(..)))
            .name(why);
    }
    true
}

/// Says why the last leader did not prevent an election that was won. Failed elections belong to the candidacy's row.
pub(super) fn vacancy(why: &mut Reasoner<'_>, won: &Candidacy) {
    if won.reign.is_some() && won.origin.is_none() {
        return candidacy(why, won);
    }

    if let Some(reign) = &won.reign
        && !explain_has_left(
            why,
            won.server,
            reign,
            Period::new(won.silent_since, won.timer.end),
        )
    {
        explain_missed_heartbeats(why, won.server, reign.leader, won.timer);
    }
    earlier_candidacy(why, won);
}

/// Adds the start of an election as one row.
pub(super) fn earlier_candidacy(why: &mut Reasoner<'_>, began: &Candidacy) {
    let note = note_of_candidacy(began.server, began.term, began.occasion);
    why.earlier(began.occasion, note, |why| candidacy(why, began));
}

fn note_of_candidacy(server: NodeId, term: Term, began: Occasion) -> CauseNote {
    if began.initiator == Initiator::Servers {
        CauseNote::Campaigned(server, term)
    } else {
        CauseNote::TimedOut(server)
    }
}

/// A leader hands over because it was asked to, or because it has removed itself.
fn hand_over(why: &mut Reasoner<'_>, candidacy: &Candidacy) {
    match &candidacy.reign {
        Some(reign) if matches!(reign.end, Some((_, ReignEnd::Removed))) => {
            _ = elections::abdication(why, reign)
        }
        _ => _ = why.rest_on_last(FaultKind::Transfer, candidacy.occasion.at),
    }
}

/// A restart sets the election timer anew, so what a server missed before it does not count.
pub(super) fn listening_since(
    why: &Reasoner<'_>,
    server: NodeId,
    silent_since: Time,
    at: Time,
) -> Time {
    let faults = why.faults.of(FaultKind::Down(server));
    let mut restarts = faults.filter_map(|fault| Some(fault.ended?.at));
    let restart = restarts.find(|&restart| restart <= at);
    silent_since.max(restart.unwrap_or_default())
}

/// Says how the leader left office during or before the period. Returns `false` if it had not, or if that made no
/// difference to this server, because an earlier fault kept it from the leader to the end.
pub(super) fn explain_has_left(
    why: &mut Reasoner<'_>,
    server: NodeId,
    reign: &Reign,
    period: Period,
) -> bool {
    let Some((left, _)) = reign.end.as_ref().filter(|(left, _)| left.at <= period.end) else {
        return false;
    };

    if server != reign.leader && period.start < left.at {
        let earlier =
            BlamedFaults::on(why.run, MessageRoute::one_way(reign.leader, server, period))
                .barriers()
                .only(|fault| {
                    fault.began.event < left.event && fault.held_in(Period::instant(period.end))
                });
        if !earlier.is_empty() {
            return false;
        }
    }
    explain_ended_reign(why, reign, Some(server))
}

/// Says how a leader left office. Returns `false` if it had not. `listener` is the server that missed it.
pub(super) fn explain_ended_reign(
    why: &mut Reasoner<'_>,
    reign: &Reign,
    listener: Option<NodeId>,
) -> bool {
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

/// Adds one sentence to `explain_ended_reign`, for a question that turns on why the leader left.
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
fn explain_missed_heartbeats(
    why: &mut Reasoner<'_>,
    id: NodeId,
    leader: NodeId,
    period: Period,
) -> bool {
    if explain_was_removed(why, id, leader, period.end) {
        return true;
    }

    // Without a heartbeat that can arrive, the timers make no difference.
    let route = MessageRoute::one_way(leader, id, period);
    if BlamedFaults::on(why.run, route).barriers().name(why) {
        return true;
    }

    let is_delayed = BlamedFaults::on(why.run, route).name(why);
    let is_sluggish = explain_clock(why, leader, period, |rate| rate < ClockRate::TRUE);
    let is_impatient = short_timeout(why, id, leader, period.end).is_some();
    is_delayed || is_sluggish || is_impatient
}

pub(super) fn explain_was_removed(
    why: &mut Reasoner<'_>,
    id: NodeId,
    leader: NodeId,
    at: Time,
) -> bool {
    let Some(leader) = why.world.server(leader) else {
        return false;
    };

    // A later request may have brought it back.
    let log = leader.log();
    let is_back = why
        .faults
        .of(FaultKind::Membership(id))
        .any(|request| request.began.at > at)
        && log
            .configuration_at(log.last_index())
            .is_some_and(|(index, _)| {
                !configuration_at(why.world, leader, index.previous())
                    .members()
                    .contains(id)
            });
    let is_outside = (is_back || is_removed(id, leader, why.world))
        && why.rest_on_last(FaultKind::Membership(id), at).is_some();
    if is_outside {
        why.say(Reason::Outside(id));
    }
    is_outside
}

/// Names a server's clock if it had such a rate in the period.
pub(super) fn explain_clock(
    why: &mut Reasoner<'_>,
    server: NodeId,
    period: Period,
    is_such: fn(ClockRate) -> bool,
) -> bool {
    let faults = why.faults;
    let mut is_named = false;
    for fault in faults.during(FaultKind::WrongClock(server), period) {
        if let CauseNote::Clock(_, rate) = fault.note
            && is_such(rate)
        {
            why.say(Reason::Clock(server, rate, period));
            why.rest_on(fault);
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
    let latency = why.world.config().latency(leader.id(), id);
    if timeout + latency.low() > heartbeat + latency.high() {
        return None;
    }

    why.say(Reason::ShortTimeout(
        id,
        InWords(timeout),
        InWords(heartbeat),
    ));
    if server.own().election_timeout.is_some() {
        why.rest_on_last(FaultKind::OwnTimers(id), at);
    } else if leader.own().heartbeat.is_some() {
        why.rest_on_last(FaultKind::OwnTimers(leader.id()), at);
    } else {
        why.setting(CauseNote::ShortTimeouts);
    }
    Some(())
}
