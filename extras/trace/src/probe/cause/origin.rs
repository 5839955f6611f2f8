//! Asks of a cause whether it is itself a consequence. A server that acts on a damaged log or a lost term may follow every
//! rule, so the step that has done the damage comes first.

use flotilla_raft::{NodeId, Term};

use super::super::evidence::{Evidence, RecordedFact, subject};
use super::super::line::{self, LineContent};
use super::super::rules::first_of_each_kind;
use super::super::statements::{CodeStep, updates};
use super::{FailedRun, LAST_WAIT, disk, election, snapshot_data, terms, transfer};
use crate::{BrokenRule, FailureSign, SourceLine};

/// No chain is longer, but a damaged recording could lead in a circle.
const MAX_ORIGINS: usize = 4;

pub(super) fn with_origins(run: FailedRun<'_, '_>, mut causes: Vec<Evidence>) -> Vec<Evidence> {
    for _ in 0..MAX_ORIGINS {
        let Some(origin) = causes.first().and_then(|cause| origin(run, cause)) else {
            break;
        };
        causes.retain(|cause| !cause.fact.is_like(&origin.fact));
        causes.insert(0, origin);
    }
    // All that any restart has lost follows from such a fault.
    if let Some(RecordedFact::Sign(FailureSign::Misloaded(..) | FailureSign::NeverPersists(_))) =
        causes.first().map(|cause| &cause.fact)
    {
        let losses = run.breaks.iter().filter(|broken| {
            matches!(
                broken.rule,
                BrokenRule::ForgotTerm(..)
                    | BrokenRule::ForgotVote(..)
                    | BrokenRule::ForgotEntries(..)
            )
        });
        let mut losses = first_of_each_kind(losses);
        losses.retain(|loss| !causes.iter().any(|cause| cause.fact.is_like(&loss.fact)));
        causes.splice(1..1, losses);
    }
    causes
}

fn origin(run: FailedRun<'_, '_>, cause: &Evidence) -> Option<Evidence> {
    use BrokenRule::*;
    use FailureSign::*;
    use RecordedFact::{Rule, Sign};

    let damaged = || {
        // Each log comes from the leader.
        let mut servers = cause.suspects.servers.iter().chain(run.leader());
        servers.find_map(|id| damage(run, id, cause.line))
    };

    match cause.fact {
        Sign(
            Misloaded(..)
            | NotPersisted(..)
            | NeverPersists(_)
            | StayedLeader(..)
            | AppendedAsFollower(_)
            | AppendedOtherTerm(..)
            | KeptTail(..)
            | StoredOtherLog(..)
            | WrongTrim(..)
            | IgnoredNext(..)
            | UndoneBackOff(..)
            | MisstatedSnapshot(..)
            | SentWithoutTerm(_),
        ) => None,
        Rule(ForgotEntries(id, ..)) => disk::loss(run, id, CodeStep::LOG, cause.line),
        Rule(ForgotTerm(id, ..)) => disk::loss(run, id, CodeStep::TERM, cause.line),
        Rule(ForgotVote(id, ..)) => disk::loss(run, id, CodeStep::VOTE, cause.line),
        Rule(SentAsOtherLeader(id, term)) => unelected(run, id, term, cause.line),
        Sign(CommitBeyondLog(id, _, last) | NextBeyondLog(id, .., last))
            if let Some(shortened) = shortened(run, id, last) =>
        {
            Some(shortened)
        }
        Rule(SavedWithoutSnapshot(id))
        | Sign(
            SnapshotNotRestored(id, _)
            | WrongFirstEntry(id, ..)
            | MismatchedSnapshot(id, _),
        ) if let Some(unkept) = snapshot_data::unkept_data(run, id, cause.line) => Some(unkept),
        Sign(TimedOutEarly(id, _) | LeaderPaused(_, id, _))
            if let Some(stall) = transfer::uninstalled(run, id) =>
        {
            Some(stall)
        }
        Sign(Panicked(id)) => {
            let last = run.own(run.cluster.server(id).state.log.last());
            damaged().or_else(|| false_leader(run, cause)).or_else(|| unstored(run, id, last))
        }
        // The leader is silent only to a follower for which it has no entries.
        Sign(LeaderPaused(leader, id, _) | NothingSent(leader, id, _))
            if let Some(unsent) = transfer::unsent_snapshot(run, leader, id) =>
        {
            Some(unsent)
        }
        // A damaged log may also have misled a vote.
        Rule(AppliedOther(..)) | Sign(AppliedUncommitted(..)) => run.running().find_map(|id| damage(run, id, cause.line)),
        // The leader has had only part of the tester's wait.
        Sign(SlowBackOff(_, leader, ..))
            if 2 * run.age(run.history.life(leader).took_role).0 < LAST_WAIT.0
                && let Some(delay) = terms::wrong_term(run) =>
        {
            Some(delay)
        }
        // Each new leader begins to back off anew.
        Sign(SlowBackOff(id, ..))
            if let Some(unrest) = election::deposition(run)
                && matches!(unrest.fact, Sign(TimedOutEarly(server, _)) if server == id) =>
        {
            Some(unrest)
        }
        Sign(IgnoredVotes(id, ..)) if let Some(request) = termless_request(run, id) => {
            Some(request)
        }
        // Entries of an old term at the end of a log keep no leader from sending, counting or committing.
        Sign(EntryNotSent(..) | SnapshotNotSent(..) | NothingSent(..) | SilentLeader(..) | LeaderPaused(..) | NotCounted(..) | Uncommitted(..) | CommitNotSent(..) | SlowBackOff(..) | SlowApply(..)) => {
            damaged().filter(|step| !matches!(step.fact, Sign(KeptTail(..))))
        }
        Sign(HeldLock(_) | BlockedHandler(..) | BlockedMake(_) | TesterWaits(..)) => None,
        Sign(SameRejection(id, leader, ..) | NextBeforeLog(leader, id, _)) => {
            damaged().or_else(|| transfer::futile_back_off(run, leader, id))
        }
        Sign(NextBeyondLog(id, ..)) => damaged().or_else(|| {
            run.recent_break(|rule| {
                matches!(*rule, SentUnlogged(server, ..) | Unacknowledged(server, ..) if server == id)
            })
        }),
        _ => damaged(),
    }
}

/// A step before this line after which the server's state is not what the others take it for.
pub(super) fn damage(run: FailedRun<'_, '_>, id: NodeId, end: SourceLine) -> Option<Evidence> {
    let steps = [
        disk::misloaded(run, id, end),
        disk::unpersisted(run, id),
        run.history.life(id).damage.clone(),
        misstated_snapshot(run, id),
        termless_request(run, id),
    ];
    steps
        .into_iter()
        .flatten()
        .filter(|step| step.line <= end)
        .min_by_key(|step| step.line)
}

/// The server's first request as a leader that has Go's zero value for its term, and is refused for that. If the
/// server's own term had fallen to 0, that step is the finding.
fn termless_request(run: FailedRun<'_, '_>, id: NodeId) -> Option<Evidence> {
    let mut campaigns = run.history.campaigns.iter();
    let campaign = campaigns.find(|campaign| campaign.candidate == id)?;
    let termless = run.sent_by(id).filter(|(_, rpc)| {
        rpc.request.body.is_of_leader()
            && rpc.request.term == Term(0)
            && rpc.line > campaign.at.line
            && rpc.agrees() != Some(true)
            && rpc.reply.is_some_and(|reply| reply.term > Term(0))
    });
    let (number, rpc) = termless.last()?;

    if let Some(lowering) = run.lowering(id, rpc.line)
        && lowering.term == Term(0)
    {
        return Some(lowering.evidence.clone());
    }
    let term = run.field_at(id, rpc.line, |update| update.term)?;
    (term > 0).then(|| run.of_sender(FailureSign::SentWithoutTerm(id), number))
}

/// The last `InstallSnapshot` for this server describes a snapshot that nobody has taken.
fn misstated_snapshot(run: FailedRun<'_, '_>, id: NodeId) -> Option<Evidence> {
    let (number, _) = run.last_snapshot(id)?;
    let rpc = &run.cluster.rpcs[&number];
    let LineContent::Snapshot(index, term) = rpc.request.body else {
        return None;
    };
    let (base, own_term) = *run.history.sent_snapshots.get(&number)?;
    // The leader may take its next snapshot while it sends this one.
    let is_taken = run.cluster.snapshot_terms.get(&run.index(index)) == Some(&term);
    // The slice leaves open by one entry where a snapshot ends.
    let is_near = run.index(index).abs_diff(base) == 1;
    let sign = FailureSign::MisstatedSnapshot(rpc.from, index, term, run.own(base), own_term);
    (!is_taken && !is_near).then(|| run.of_sender(sign, number))
}

/// The finding's request comes from a leader that has won with a log which is not up to date.
fn false_leader(run: FailedRun<'_, '_>, cause: &Evidence) -> Option<Evidence> {
    let leader = cause.rpc.as_ref()?.from;
    let state = &run.cluster.server(leader).state;
    let vote = run.breaks.iter().find(|broken| {
        matches!(broken.rule, BrokenRule::VotedForOlderLog(_, candidate, last, ..)
            if candidate == leader && broken.term == state.term && run.index(last) < broken.committed)
    })?;
    state.leads().then(|| vote.evidence.clone())
}

/// The server has acknowledged entries after `last`, and still lacks them.
fn unstored(run: FailedRun<'_, '_>, id: NodeId, last: i64) -> Option<Evidence> {
    run.recent_break(|rule| matches!(*rule, BrokenRule::Unstored(server, index, _) if server == id && index > last))
}

/// Finds the broken rule that made a server's log end at `last`.
fn shortened(run: FailedRun<'_, '_>, id: NodeId, last: i64) -> Option<Evidence> {
    use BrokenRule::*;
    run.recent_break(|rule| {
        let lacks = match *rule {
            Unstored(_, index, _)
            | AcceptedAfterGap(_, index, _)
            | Truncated(_, _, index)
            | ForgotEntries(_, _, index)
            | DiscardedAfterSnapshot(.., index) => index > last,
            LeaderRemoved(..) => true,
            _ => false,
        };
        lacks && subject(rule).0 == id
    })
}

/// The step before this line that has left the server as the leader of a term which it has not won.
fn unelected(run: FailedRun<'_, '_>, id: NodeId, term: Term, sent: SourceLine) -> Option<Evidence> {
    let mut earlier = updates(run.lines, id, sent);
    let (line, step) =
        earlier.find(|(_, update)| update.term.is_some() || update.role.is_some())?;
    let current = line::term(run.field_at(id, line, |update| update.term)?);
    if run.field_at(id, line, |update| update.role)? != run.cluster.reading.leader? {
        return None;
    }

    let evidence = match run.lowering(id, line) {
        Some(lowering) if lowering.term == current => return Some(lowering.evidence.clone()),
        _ if step.role.is_none() => run.sign(FailureSign::StayedLeader(id, current), id),
        _ if current == term => {
            let rule = BrokenRule::LedWithoutVotes(id, term, 0, run.cluster.servers.len());
            run.cluster.broken(rule, None)
        }
        _ => return None,
    };
    Some(run.at_line(evidence, line).at(step.place))
}
