//! Follows an election along its way, and names the first step that never happened. A server times out, and asks the
//! others in a new term. They grant their votes. It counts them, leads, and keeps the others from timing out.

use flotilla_raft::{NodeId, NodeSet, Span, Term, Time};

use super::super::history::{Abdication, ElectionStart};
use super::super::line::LineContent;
use super::{FailedRun, LAST_WAIT, Numbered, PATIENCE, REACTION, rounded, terms};
use crate::{BrokenRule, Evidence, FailureSign, RecordedFact};

/// The lab demands a leader within 5 s, so no election timeout is this long.
pub(super) const LONGEST_TIMEOUT: Span = Span::from_millis(2_500);
/// The lab allows 10 heartbeats a second, so no election timeout is this short.
const SHORTEST_TIMEOUT: Span = Span::from_millis(100);
/// A server without a timeout starts thousands of elections, and the last ones show as much as all.
const MAX_CAMPAIGNS: usize = 200;

/// A leader has come and gone since the tester last changed the links.
pub(super) fn recent_deposition(run: FailedRun<'_, '_>) -> Option<Evidence> {
    let since = run
        .history
        .leaders
        .values()
        .map(|(_, since)| *since)
        .max()?;
    if since < run.settled() || run.age(since) > LAST_WAIT {
        return None;
    }
    deposition(run)
}

/// The campaigns of connected servers since then, the latest first.
pub(super) fn campaigns<'i, 'r>(
    run: FailedRun<'i, 'r>,
) -> impl Iterator<Item = &'i ElectionStart<'r>> {
    let settled = run.settled();
    let connected = run.connected();
    let campaigns = run.history.campaigns.iter().rev();
    campaigns
        .take(MAX_CAMPAIGNS)
        .take_while(move |campaign| {
            campaign.at.time >= settled && run.age(campaign.at.time) <= LAST_WAIT
        })
        .filter(move |campaign| connected.contains(campaign.candidate))
}

fn requests<'r>(
    run: FailedRun<'_, 'r>,
    campaign: &ElectionStart<'_>,
) -> impl Iterator<Item = Numbered<'r>> {
    let ElectionStart {
        candidate,
        term,
        at,
        ..
    } = *campaign;
    let later = run
        .sent_by(candidate)
        .take_while(move |(_, rpc)| rpc.sent >= at.time);
    later.filter(move |(_, rpc)| {
        rpc.request.term == term && matches!(rpc.request.body, LineContent::Vote(_))
    })
}

/// The time at which a later term began, or the run ended.
fn end_of(run: FailedRun<'_, '_>, campaign: &ElectionStart<'_>) -> Time {
    let later = campaigns(run).filter(|other| other.term > campaign.term);
    later
        .map(|other| other.at.time)
        .min()
        .unwrap_or(run.cluster.now)
}

/// The tester finds no leader, although one has led for a while.
pub(super) fn unreported_leader(run: FailedRun<'_, '_>) -> Option<Evidence> {
    if terms::has_reports(run) && run.cluster.reading.leader.is_some() {
        return None;
    }

    let leader = run.leader()?;
    let term = run.cluster.server(leader).state.term;
    let (_, since) = run.history.leaders.get(&term)?;
    let wait = run.age(*since);
    let sign = FailureSign::LeaderNotReported(leader, term, rounded(wait));
    (wait > PATIENCE).then(|| run.sign(sign, leader))
}

pub(super) fn ignored_votes(
    run: FailedRun<'_, '_>,
    campaign: &ElectionStart<'_>,
) -> Option<Evidence> {
    let ElectionStart {
        candidate, term, ..
    } = *campaign;
    let end = end_of(run, campaign);
    let is_in_time = |at: Time| at <= end && end.since(at) > REACTION;
    let granted = requests(run, campaign)
        .filter(|(_, rpc)| rpc.agrees() == Some(true) && rpc.returns.is_some_and(is_in_time));
    let granted = Vec::from_iter(granted);
    let votes = NodeSet::from_iter(
        granted
            .iter()
            .map(|(_, rpc)| rpc.request.to)
            .chain([candidate]),
    )
    .len();
    let may_have_led = run.cluster.reading.leader.is_none() && run.has_unknown_rpcs();
    let has_led = run.history.leaders_of(term).contains(candidate);
    if has_led || may_have_led || !run.cluster.is_majority(votes) {
        return None;
    }
    Some(run.of_sender(
        FailureSign::IgnoredVotes(candidate, term, votes),
        granted.iter().rev().max_by_key(|(_, rpc)| rpc.returns)?.0,
    ))
}

/// Says why a connected leader has last lost its office.
pub(super) fn deposition(run: FailedRun<'_, '_>) -> Option<Evidence> {
    let abdications = run.connected().iter().filter_map(|id| {
        let Abdication {
            at,
            term,
            place,
            rpc,
        } = run.history.life(id).abdication?;
        let sign = run.cluster.sign(FailureSign::Abdicated(id, term), id, rpc);
        // A leader may step down after it has been cut off for a while.
        let is_connected = at.time >= run.settled() && run.age(at.time) <= LAST_WAIT;
        is_connected.then(|| sign.when(at).at(place))
    });
    abdications
        .chain(challenge(run))
        .max_by_key(|cause| cause.line)
}

/// A leader has sent no heartbeat in its whole term, so a follower has timed out. Without that, no later election would
/// have been needed, however long ago it was. A leader that does send heartbeats may only have been late once.
pub(super) fn mute_leader(run: FailedRun<'_, '_>) -> Option<Evidence> {
    let settled = run.settled();
    let campaigns = run.history.campaigns.iter().rev();
    let campaigns = campaigns.take_while(|campaign| campaign.at.time >= settled);
    let mut challenges = campaigns.filter(|campaign| campaign.leader.is_some());
    let (pause, (_, term)) =
        challenges.find_map(|campaign| challenge_by(run, campaign).zip(campaign.leader))?;

    let RecordedFact::Sign(FailureSign::LeaderPaused(leader, ..)) = pause.fact else {
        return None;
    };
    let has_led_since = run.history.leaders.keys().any(|&later| later > term);
    let has_asked = run.sent_by(leader).any(|(_, rpc)| rpc.line <= pause.line);
    let is_mute = has_asked && !sends_heartbeats(run, leader, term);
    (is_mute && !has_led_since).then_some(pause)
}

/// `true` if the leader has sent a request although it has had nothing new for a while.
fn sends_heartbeats(run: FailedRun<'_, '_>, leader: NodeId, term: Term) -> bool {
    let sent = run
        .sent_by(leader)
        .filter(|(_, rpc)| rpc.request.term == term && !rpc.request.body.is_vote());
    let sent = Vec::from_iter(sent.map(|request| (run.last_sent(request), request.1.sent)));

    let mut rounds = sent.chunk_by(|later, earlier| later.0 == earlier.0);
    rounds.any(|round| round[0].1 > round[round.len() - 1].1 + REACTION)
}

/// The latest election against a leader that the candidate could reach.
fn challenge(run: FailedRun<'_, '_>) -> Option<Evidence> {
    campaigns(run).find_map(|campaign| challenge_by(run, campaign))
}

fn challenge_by<'r>(run: FailedRun<'_, 'r>, campaign: &ElectionStart<'r>) -> Option<Evidence> {
    let ElectionStart { candidate, at, .. } = *campaign;
    let (leader, term) = campaign.leader?;
    let (_, elected) = *run.history.leaders.get(&term)?;

    let mut sent = run.sent_by(leader).filter(|(_, rpc)| {
        let is_vote = rpc.request.body.is_vote();
        rpc.request.to == candidate && rpc.request.term == term && rpc.sent <= at.time && !is_vote
    });
    let last = sent.next();
    let since = last.map_or(elected, |(_, rpc)| rpc.sent);
    let heard = last.and_then(|(number, _)| Some((number, run.handled(number)?.at.time)));
    let wait = at.time.since(since.min(at.time));

    // The follower has sat through the pause before that request, so its timeout is longer.
    let pause = sent
        .next()
        .map_or(Span(0), |(_, rpc)| since.since(rpc.sent.min(since)));
    let shortest = pause.clamp(SHORTEST_TIMEOUT, Span(2 * SHORTEST_TIMEOUT.0));

    let evidence = match heard {
        Some((number, heard)) if heard <= at.time && at.time.since(heard) < shortest => {
            let sign = FailureSign::TimedOutEarly(candidate, rounded(at.time.since(heard)));
            run.of_handler(sign, number).at(campaign.place)
        }
        // The tester may have kept the heartbeats away.
        _ if wait < SHORTEST_TIMEOUT || since < run.history.life(candidate).reach_since => {
            return None;
        }
        _ => {
            let sign = FailureSign::LeaderPaused(leader, candidate, rounded(wait));
            match last {
                Some((number, _)) => run.of_sender(sign, number),
                None => run.sign(sign, leader),
            }
        }
    };
    Some(evidence.when(at))
}

/// The campaigns in terms after that of the last leader.
fn vain_campaigns<'i, 'r>(run: FailedRun<'i, 'r>) -> impl Iterator<Item = &'i ElectionStart<'r>> {
    let last_led = run.history.leaders.keys().max().copied();
    campaigns(run).take_while(move |campaign| Some(campaign.term) > last_led)
}

/// A vote that a server had to grant.
pub(super) fn refused_vote(run: FailedRun<'_, '_>) -> Option<Evidence> {
    vain_campaigns(run).find_map(|campaign| {
        requests(run, campaign).find_map(|request| wrong_refusal(run, campaign, request))
    })
}

/// The last term and index that a `RequestVote` states.
fn claimed_end(run: FailedRun<'_, '_>, number: i64) -> Option<(Term, u64)> {
    match run.cluster.rpcs[&number].request.body {
        LineContent::Vote(Some((term, last))) => Some((term, run.index(last))),
        _ => None,
    }
}

/// The voter has refused this request of a higher term, although the candidate's log is up to date.
fn wrong_refusal<'r>(
    run: FailedRun<'_, 'r>,
    campaign: &ElectionStart<'r>,
    (number, rpc): Numbered<'r>,
) -> Option<Evidence> {
    let voter = rpc.request.to;
    let term = rpc.request.term;
    let handled = run.handled(number)?;
    if rpc.agrees() != Some(false) || term <= handled.term {
        return None;
    }

    let free = FailureSign::RefusedFreeVote(voter, rpc.from, term, handled.term);
    let Some(candidate_end) = campaign.log_end.or_else(|| claimed_end(run, number)) else {
        let has_no_log = run.cluster.server(voter).state.log.last() == 0;
        return has_no_log.then(|| run.of_handler(free, number));
    };
    let voter_end = handled.log_end.or_else(|| {
        // Without a leader no log changes, so the voter's own campaign shows its log, too.
        let voters_campaign = vain_campaigns(run).find(|other| other.candidate == voter)?;
        claimed_end(run, voters_campaign.rpc?)
    })?;
    if candidate_end < voter_end {
        return None;
    }

    // A server that has kept an old vote refuses whatever the request says.
    let has_old_vote = run.cluster.reading.trust.vote && !handled.has_free_vote;
    if !has_old_vote && let Some(request) = misstated(run, campaign, voter_end) {
        return Some(request);
    }

    let sign = if candidate_end.1 < voter_end.1 {
        FailureSign::RefusedShorterLog(voter, rpc.from, candidate_end.0, voter_end.0)
    } else if handled.has_free_vote && handled.log_end.is_none() {
        FailureSign::RefusedStatedLog(voter, rpc.from)
    } else if handled.has_free_vote {
        FailureSign::RefusedGoodLog(voter, rpc.from, run.own(voter_end.1), voter_end.0)
    } else {
        free
    };
    Some(run.of_handler(sign, number))
}

/// Voters refuse in their old terms, and then campaign in terms that are taken.
pub(super) fn unadopted_term(run: FailedRun<'_, '_>) -> Option<Evidence> {
    let requests = vain_campaigns(run).flat_map(|campaign| requests(run, campaign));
    let mut ignored = requests.filter_map(|(number, rpc)| {
        let handled = run.handled(number).filter(|handled| handled.ignores_term)?;
        let rule = BrokenRule::IgnoredTerm(rpc.request.to, rpc.request.term, handled.term);
        Some(
            run.cluster
                .broken(rule, Some(number))
                .when(handled.at)
                .at(handled.place),
        )
    });
    let latest = ignored.next()?;
    let count = 1 + ignored.count() as u32;
    (count >= 3).then_some(Evidence { count, ..latest })
}

/// The candidate's requests describe another log than its own, and so mislead a voter whose log ends like this.
pub(super) fn misstated(
    run: FailedRun<'_, '_>,
    campaign: &ElectionStart<'_>,
    voters: (Term, u64),
) -> Option<Evidence> {
    let number = campaign.rpc?;
    let sign = run
        .cluster
        .misstatement(number, campaign.log_end?, voters)?;
    Some(run.of_sender(sign, number))
}

fn of_campaign(
    run: FailedRun<'_, '_>,
    sign: FailureSign,
    campaign: &ElectionStart<'_>,
) -> Evidence {
    match campaign.rpc {
        Some(number) => run.of_sender(sign, number),
        None => run
            .sign(sign, campaign.candidate)
            .when(campaign.at)
            .at(campaign.place),
    }
}

pub(super) fn unasked(run: FailedRun<'_, '_>, campaign: &ElectionStart<'_>) -> Option<Evidence> {
    let ElectionStart {
        candidate,
        term,
        at,
        ..
    } = *campaign;
    let asked = NodeSet::from_iter(
        requests(run, campaign)
            .map(|(_, rpc)| rpc.request.to)
            .chain([candidate]),
    );
    let unasked = run
        .cluster
        .reach(candidate)
        .iter()
        .find(|id| !asked.contains(*id))?;
    let had_time = end_of(run, campaign).max(at.time).since(at.time) > REACTION;
    let is_lost = run.history.leaders_of(term).is_empty();
    let sign = FailureSign::NotAsked(candidate, unasked, term);
    (had_time && is_lost).then(|| of_campaign(run, sign, campaign))
}

/// A candidate that asks again and again in one term.
pub(super) fn repeated_term(run: FailedRun<'_, '_>) -> Option<Evidence> {
    run.connected().iter().find_map(|id| {
        let campaign = run
            .history
            .campaigns
            .iter()
            .rfind(|campaign| campaign.candidate == id)?;
        let (number, last) = requests(run, campaign).find(|(_, rpc)| rpc.reply.is_some())?;
        let wait = last
            .sent
            .since(campaign.at.time.max(run.settled()).min(last.sent));
        let sign = FailureSign::SameTerm(id, campaign.term, rounded(wait));
        (wait > LONGEST_TIMEOUT).then(|| run.of_sender(sign, number))
    })
}

/// A server that could win, and starts no election.
pub(super) fn idle_server(run: FailedRun<'_, '_>) -> Option<Evidence> {
    let end = |id: &NodeId| {
        let log = &run.cluster.server(*id).state.log;
        (log.terms.last().copied(), log.last())
    };
    let best = run.connected().iter().map(|id| end(&id)).max()?;
    let mut electable = run.connected().iter().filter(|id| end(id) == best);

    electable.find_map(|id| {
        let wait = run.age(idle_since(run, id));
        let sign = if run.cluster.rpcs.is_empty() {
            FailureSign::NeverCampaigns(id, rounded(wait))
        } else {
            FailureSign::NeverTimesOut(id, rounded(wait))
        };
        (wait > LONGEST_TIMEOUT).then(|| run.sign(sign, id))
    })
}

/// The last time at which the server has acted, or has had a reason to reset its election timer.
fn idle_since(run: FailedRun<'_, '_>, id: NodeId) -> Time {
    let reset = run.received_by(id).find(|(_, rpc)| {
        if rpc.request.body.is_vote() {
            rpc.agrees() == Some(true)
        } else {
            rpc.reply
                .is_some_and(|reply| reply.term <= rpc.request.term)
        }
    });

    let mut since = run.settled();
    for (_, rpc) in reset.into_iter().chain(run.sent_by(id).next()) {
        since = since.max(rpc.sent);
    }
    if let Some(campaign) = campaigns(run).find(|campaign| campaign.candidate == id) {
        since = since.max(campaign.at.time);
    }
    since
}

pub(super) fn split_votes(run: FailedRun<'_, '_>) -> Option<Evidence> {
    let campaigns = Vec::from_iter(campaigns(run));
    let terms = campaigns.chunk_by(|one, other| one.term == other.term);
    let split = terms.take_while(|rivals| {
        // A rival that starts later has heard of the first, so its timeout is not at fault.
        let is_tie = |pair: &[&ElectionStart<'_>]| pair[0].at.time <= pair[1].at.time + REACTION;
        rivals.windows(2).any(is_tie) && run.history.leaders_of(rivals[0].term).is_empty()
    });
    let count = split.count();
    (count >= 3).then(|| {
        of_campaign(
            run,
            FailureSign::SplitVotes(campaigns[0].candidate, count),
            campaigns[0],
        )
    })
}
