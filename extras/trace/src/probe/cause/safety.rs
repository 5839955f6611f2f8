//! Finds the broken rules that led to a wrong entry or a second leader. A rule counts only if it concerns the index, the
//! term or the server of the complaint.

use flotilla_raft::{NodeId, NodeSet, Term};

use super::super::line::LineContent;
use super::super::rules::{Break, first_of_each_kind};
use super::super::texts::BrokenRule::{self, *};
use super::{FailedRun, REACTION, delivery, election, order, terms};
use crate::{Evidence, FailureSign, RecordedFact};

/// `servers` have applied different commands at the index. It is empty if the tester names none.
pub(super) fn divergence(
    run: FailedRun<'_, '_>,
    testers_index: i64,
    servers: NodeSet,
) -> Vec<Evidence> {
    let index = run.own(testers_index.max(0) as u64);
    let mut linked = linked_breaks(run, testers_index, index, servers);
    linked.sort_by_key(|broken| {
        // A false leader without a rival has done no harm before the entry was committed.
        let is_harmless = matches!(broken.rule, SentAsOtherLeader(_, term) if run.history.leaders_of(term).len() == 1)
            && run.own(broken.committed) < index;
        distance(&broken.rule).max(is_harmless.into())
    });
    let mut causes = first_of_each_kind(linked.iter().copied());

    let misstated = linked.iter().find_map(|broken| false_request(run, broken));
    causes.splice(..0, misstated);

    if causes.iter().all(|cause| cause.fact.is_symptom()) {
        let mut checks = order::WRONG_COMMAND.iter();
        causes.splice(..0, checks.find_map(|check| check(run, testers_index)));
    }
    causes
}

/// The terms in which a server has removed entries from `index` or an earlier one, in rising order.
fn removing_terms(run: FailedRun<'_, '_>, index: i64) -> Vec<Term> {
    let removals = run
        .history
        .removals
        .iter()
        .filter(|(_, first)| run.own(*first) <= index);
    let mut removers = Vec::from_iter(removals.map(|(term, _)| *term));
    removers.sort();
    removers.dedup();
    removers
}

/// The broken rules that concern a [`divergence`]. `index` is `testers_index` in the program's own numbering.
fn linked_breaks<'i>(
    run: FailedRun<'i, '_>,
    testers_index: i64,
    index: i64,
    servers: NodeSet,
) -> Vec<&'i Break> {
    let terms = terms_at(run, testers_index, index);
    // The leaders that have removed the entry matter as much as those that have appended one.
    let removers = removing_terms(run, index);
    let is_named = |id| servers.is_empty() || servers.contains(id);

    let linked = run.breaks.iter().filter(|broken| {
        // A step that helped to commit the index for the first time.
        let was_open = run.own(broken.committed) < index;
        let has_restarted = |id| run.history.life(id).started.time > broken.time;
        match broken.rule {
            AcceptedAfterOther(id, at, ..) | AcceptedAfterGap(id, at, _) | Unstored(id, at, _) => {
                at >= index && (was_open || is_named(id))
            }
            StoredSurplus(id, _, last) => last >= index && (was_open || is_named(id)),
            SentUnlogged(_, at, _) => at >= index,
            Unacknowledged(.., at)
            | CommittedWithoutMajority(_, at, ..)
            | CommittedPriorTerm(_, _, at, _)
            | CommittedAhead(_, at, _) => was_open && at >= index,
            UnsavedEntries(id, at) => was_open && at >= index && has_restarted(id),
            Truncated(_, first, last)
            | ForgotEntries(_, first, last)
            | DiscardedAfterSnapshot(_, _, first, last) => (first..=last).contains(&index),
            CommittedOther(id, at, ..) => at <= index && is_named(id),
            LeaderRemoved(_, at) => at <= index && terms.contains(&broken.term),
            VotedForOlderLog(_, candidate, last, last_term, ..) => {
                let may_lack = last < index || terms.iter().any(|term| *term > last_term);
                !was_open && may_lack && run.history.leaders_of(broken.term).contains(candidate)
            }
            AcceptedOldTerm(id, .., term) => terms.contains(&term) && (was_open || is_named(id)),
            // A false leader changes no log unless a server agrees to its requests.
            SentAsOtherLeader(id, term) if !run.history.followed.contains(&(id, term)) => false,
            LedWithoutVotes(id, ..) if !was_open && is_named(id) => true,
            AppliedOther(_, at, ..) => at == testers_index,
            _ => terms
                .iter()
                .chain(&removers)
                .any(|term| gave_leader(run, broken, *term)),
        }
    });
    linked.collect()
}

/// The terms of the entries that compete for an index. `index` is the program's own.
fn terms_at(run: FailedRun<'_, '_>, testers_index: i64, index: i64) -> Vec<Term> {
    let logs = run.cluster.servers.iter().map(|server| &server.state.log);
    let mut terms = Vec::from_iter(logs.filter_map(|log| log.at(run.index(index))));

    // `Start` shows the terms also where Flotilla cannot read the logs.
    for submission in &run.history.submitted {
        if submission.index == testers_index
            && run
                .cluster
                .ids()
                .any(|id| run.applied_at(id, submission.command).is_some())
        {
            terms.push(submission.term);
        }
    }

    for broken in run.breaks {
        if let CommittedOther(_, at, own, other) = broken.rule
            && at == index
            && !(terms.contains(&own) && terms.contains(&other))
        {
            terms.extend([own, other]);
        }
    }
    terms
}

/// The request that has misled a server into voting for an older log.
fn false_request(run: FailedRun<'_, '_>, vote: &Break) -> Option<Evidence> {
    let VotedForOlderLog(_, candidate, _, _, last, last_term) = vote.rule else {
        return None;
    };
    let mut campaigns = run.history.campaigns.iter();
    let campaign =
        campaigns.find(|campaign| campaign.candidate == candidate && campaign.term == vote.term)?;
    election::misstated(run, campaign, (last_term, run.index(last)))
}

/// The last server to apply the index was told to commit it by a leader that had not sent it that entry.
pub(super) fn unreplaced(run: FailedRun<'_, '_>, testers_index: i64) -> Option<Evidence> {
    let (id, applied) = run
        .breaks
        .iter()
        .rev()
        .find_map(|broken| match broken.rule {
            AppliedOther(id, at, ..) if at == testers_index => Some((id, broken.time)),
            _ => None,
        })?;

    let index = testers_index as u64;
    let earlier = || {
        run.received_by(id)
            .filter(|(_, rpc)| rpc.arrives <= Some(applied))
    };
    let (number, committing) = earlier().find(|(_, rpc)| {
        matches!(rpc.request.body, LineContent::Append { commit: Some(commit), .. } if run.index(commit) >= index)
    })?;
    let has_sent = earlier().any(|(number, rpc)| {
        let is_before = matches!(rpc.request.body, LineContent::Append { previous, .. } if run.index(previous.0) < index);
        rpc.request.term == committing.request.term && is_before && run.last_sent((number, rpc)) >= Some(index)
    });

    // The server may have the right entry from an earlier leader, unless it was itself the leader that appended it.
    let has_appended = run.history.submitted.iter().any(|submission| {
        (submission.server, submission.index) == (id, testers_index)
            && run.applied_at(id, submission.command) == Some(submission.index)
    });
    let sign = FailureSign::CommittedUnreplaced(id, run.own(index), committing.from);
    (has_appended && !has_sent).then(|| run.of_handler(sign, number))
}

/// The tester has stopped a handler that applies another command than the leader from which its request comes.
pub(super) fn kept_conflict(run: FailedRun<'_, '_>, testers_index: i64) -> Option<Evidence> {
    let index = u64::try_from(testers_index).ok()?;
    let applied = |id| run.delivery(id, testers_index)?.command;
    let mut requests = run.running().flat_map(|id| run.being_handled(id));
    requests.find_map(|(number, rpc)| {
        if !rpc.request.body.is_of_leader() {
            return None;
        }

        let id = rpc.request.to;
        let sent = run.cluster.server(rpc.from).state.log.at(index)?;
        let kept = run.cluster.server(id).state.log.at(index)?;
        let sign = FailureSign::KeptConflict(id, run.own(index), kept, sent);
        (kept != sent && applied(id)? != applied(rpc.from)?).then(|| run.of_handler(sign, number))
    })
}

/// `true` if the step gave the term a leader that it must not have.
fn gave_leader(run: FailedRun<'_, '_>, broken: &Break, term: Term) -> bool {
    let has_two = run.history.leaders_of(term).len() > 1;
    match broken.rule {
        LedWithoutVotes(_, of, ..) | SentAsOtherLeader(_, of) => of == term,
        VotedTwice(_, of, ..) => of == term && has_two,
        // The restart explains the second vote if it has lost the first one. Otherwise the running server has.
        ClearedVote(id, _, of) | UnnotedVote(id, _, of) | LoweredTerm(id, of, _) => {
            of == term && has_two && voted_twice(run, id, term) && !forgot_vote(run, id, term)
        }
        UnsavedVote(id, _, of) | ForgotVote(id, _, of) | ForgotTerm(id, of, _) => {
            of == term && has_two && voted_twice(run, id, term) && forgot_vote(run, id, term)
        }
        _ => false,
    }
}

fn voted_twice(run: FailedRun<'_, '_>, voter: NodeId, term: Term) -> bool {
    run.breaks
        .iter()
        .any(|broken| matches!(broken.rule, VotedTwice(id, of, ..) if id == voter && of == term))
}

/// `true` if a restart has lost the server's vote or term, in this term or a later one.
fn forgot_vote(run: FailedRun<'_, '_>, voter: NodeId, term: Term) -> bool {
    run.breaks.iter().any(|broken| match broken.rule {
        ForgotVote(id, _, of) | ForgotTerm(id, of, _) => id == voter && of >= term,
        _ => false,
    })
}

/// Without a term, the tester expects no leader among the servers that it has left connected.
fn wrong_election(run: FailedRun<'_, '_>, term: Option<Term>) -> Vec<Evidence> {
    let states = run.running().map(|id| &run.cluster.server(id).state);
    let led = states.filter(|state| state.leads()).map(|state| state.term);
    let terms = term.map_or_else(|| led.collect(), |term| vec![term]);
    let gave_leader = |broken: &&Break| terms.iter().any(|term| gave_leader(run, broken, *term));
    first_of_each_kind(run.breaks.iter().filter(gave_leader))
}

/// All steps that have made a leader, or have kept one in office, against the tester's expectation.
pub(super) fn extra_leader(run: FailedRun<'_, '_>) -> Vec<Evidence> {
    let mut causes = wrong_election(run, run.complaint.term());
    // A leader that keeps its role sends in a term that it has not won. It cannot explain a wrong election.
    let is_consequence =
        |cause: &Evidence| matches!(cause.fact, RecordedFact::Rule(SentAsOtherLeader(..)));
    let place = causes
        .iter()
        .position(is_consequence)
        .unwrap_or(causes.len());
    causes.splice(place..place, terms::kept_role(run));
    let stale = run
        .leaders()
        .find_map(|id| terms::stale_term(run, id, REACTION));
    causes.extend(stale.or_else(|| terms::wrong_term(run)));
    causes
}

/// The last term has had two leaders.
pub(super) fn rival_leaders(run: FailedRun<'_, '_>) -> Vec<Evidence> {
    let term = run
        .leader()
        .map(|leader| run.cluster.server(leader).state.term);
    let term = term.filter(|term| run.history.leaders_of(*term).len() > 1);
    term.map_or_else(Vec::new, |term| wrong_election(run, Some(term)))
}

/// The tester of 2025 may run on after servers have applied different commands, and then wait in vain.
pub(super) fn earlier_divergence(run: FailedRun<'_, '_>) -> Vec<Evidence> {
    let first = run.breaks.iter().find_map(|broken| match broken.rule {
        AppliedOther(_, index, ..) => Some(divergence(run, index, NodeSet::EMPTY)),
        _ => None,
    });
    first.unwrap_or_default()
}

/// A server has applied an entry that no majority has.
pub(super) fn early_commit(run: FailedRun<'_, '_>) -> Vec<Evidence> {
    let applied = run.running().map(|id| run.delivered(id)).max().unwrap_or(0);
    match delivery::uncommitted(run, applied) {
        Some(cause) => vec![cause],
        None => divergence(run, applied, NodeSet::EMPTY),
    }
}

/// A second vote may do no harm, so a step that has touched the entry itself comes before it. The result comes last.
const fn distance(rule: &BrokenRule) -> u8 {
    match rule {
        VotedTwice(..) | ClearedVote(..) | UnnotedVote(..) | UnsavedVote(..) | ForgotVote(..)
        | ForgotTerm(..) | LoweredTerm(..) => 1,
        AppliedOther(..) => 2,
        _ => 0,
    }
}
