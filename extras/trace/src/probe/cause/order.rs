//! The order in which Flotilla looks for a cause. Each complaint has a table, and the first check that finds something
//! decides.

use CauseCheck::{Chain, One, Table};
use flotilla_raft::NodeId;

use super::agreement::{UNDER_WAY, Way};
use super::{
    Complaint, FailedRun, REACTION, agreement, delivery, election, limits, origin, panic, safety,
    terms, transfer, waits,
};
use crate::{BrokenRule, Evidence};

pub(super) enum CauseCheck {
    One(fn(FailedRun<'_, '_>) -> Option<Evidence>),
    /// Finds a cause, and what has followed from it.
    Chain(fn(FailedRun<'_, '_>) -> Vec<Evidence>),
    Table(&'static [Self]),
}

pub(super) type FollowerCheck = fn(Way<'_, '_>, NodeId) -> Option<Evidence>;
type IndexCheck = fn(FailedRun<'_, '_>, i64) -> Option<Evidence>;

/// The cause comes first, and then what followed from it. Empty if nothing is linked to the complaint.
pub(super) fn explain(run: FailedRun<'_, '_>) -> Vec<Evidence> {
    match run.complaint {
        Complaint::NoAgreement(Some(_)) => first(run, NO_AGREEMENT),
        Complaint::NoAgreement(None) => first(run, TIMEOUT),
        Complaint::NoLeader => first(run, NO_LEADER),
        Complaint::TermsDiffer => first(run, TERMS_DIFFER),
        Complaint::ExtraLeader(_) => first(run, EXTRA_LEADER),
        Complaint::CommitBeforeStart => first(run, BEFORE_START),
        Complaint::Unknown => first(run, UNKNOWN),
        Complaint::Panic => panic::explain_panic(run),
        Complaint::Diverged(index, servers) => safety::divergence(run, index, servers),
        Complaint::CommitWithoutMajority => safety::early_commit(run),
        Complaint::OutOfOrder(id, expected) => delivery::disorder(run, id, expected),
        Complaint::BadSnapshot => delivery::bad_snapshot(run),
        Complaint::WrongIndex(got, due) => Vec::from_iter(delivery::wrong_index(run, got, due)),
        Complaint::TooManyBytes => Vec::from_iter(limits::resent_entries(run)),
        Complaint::TooManyRpcs => Vec::from_iter(limits::busiest_sender(run)),
        Complaint::LogTooLarge => Vec::from_iter(limits::longest_log(run)),
        Complaint::LostEntries => {
            Vec::from_iter(run.recent_break(|rule| matches!(rule, BrokenRule::ForgotEntries(..))))
        }
    }
}

pub(super) fn first(run: FailedRun<'_, '_>, table: &[CauseCheck]) -> Vec<Evidence> {
    let mut results = table.iter().map(|check| match check {
        One(find) => run.unrefuted(find(run)),
        Chain(find) => run.unrefuted(find(run)),
        Table(checks) => first(run, checks),
    });
    results.find(|found| !found.is_empty()).unwrap_or_default()
}

const NO_AGREEMENT: &[CauseCheck] = &[
    Table(STUCK),
    One(delivery::misplaced),
    Chain(agreement::missing_steps),
    Chain(agreement::lost),
    Chain(safety::earlier_divergence),
    Chain(safety::rival_leaders),
];

const TIMEOUT: &[CauseCheck] = &[
    Table(STUCK),
    One(waits::blocked_kill),
    Table(NO_AGREEMENT),
    One(waits::waiting_tester),
];

const NO_LEADER: &[CauseCheck] = &[
    One(terms::false_report),
    Table(STUCK),
    One(election::unreported_leader),
    Table(ELECTION),
];

const TERMS_DIFFER: &[CauseCheck] = &[
    One(terms::false_report),
    Table(STUCK),
    One(terms::wrong_term),
    One(|run| {
        run.running()
            .find_map(|id| terms::stale_term(run, id, REACTION))
    }),
    One(election::deposition),
    One(agreement::neglected_follower),
    Chain(safety::rival_leaders),
];

const EXTRA_LEADER: &[CauseCheck] = &[
    One(terms::false_report),
    Chain(safety::extra_leader),
    Table(STUCK),
    One(|run| run.leaders().find_map(|id| waits::silent_leader(run, id))),
];

const BEFORE_START: &[CauseCheck] = &[Chain(safety::early_commit), One(delivery::own_entry)];

const UNKNOWN: &[CauseCheck] = &[Table(STUCK), Chain(safety::earlier_divergence)];

pub(super) const STUCK: &[CauseCheck] = &[
    One(waits::held_lock),
    One(waits::blocked_make),
    One(waits::blocked_handler),
];

/// No connected server leads. If a candidate has a majority of votes, no earlier step is missing.
pub(super) const ELECTION: &[CauseCheck] = &[
    One(|run| election::campaigns(run).find_map(|start| election::ignored_votes(run, start))),
    One(election::mute_leader),
    One(election::refused_vote),
    One(terms::wrong_term),
    One(terms::kept_role),
    One(election::unadopted_term),
    One(election::recent_deposition),
    One(|run| election::campaigns(run).find_map(|start| election::unasked(run, start))),
    One(election::repeated_term),
    One(election::idle_server),
    One(election::split_votes),
    One(election::deposition),
];

/// The leader has only just been elected.
pub(super) const UNREST: &[CauseCheck] = &[One(terms::wrong_term), One(election::deposition)];

/// A majority stores the entry. That suffices for the leader's steps, so they come before a follower that lags.
pub(super) const ON_MAJORITY: &[fn(Way<'_, '_>) -> Option<Evidence>] = &[
    |way| way.commit(),
    |way| way.application(way.leader),
    |way| way.lagging_follower(),
    |way| way.idle_follower(),
];

/// A follower lacks the entry.
pub(super) const TRANSFER: &[FollowerCheck] = &[
    |way, id| way.silence(id),
    |way, id| transfer::uninstalled(way.run, id),
    |way, id| way.wrong_rejection(id),
    |way, id| way.snapshot(id),
    |way, id| way.misstored(id),
    |way, id| way.rejection(id),
    |way, id| way.miscounted(id),
    |way, id| way.omission(id),
    |way, id| origin::damage(way.run, id, way.run.cluster.line),
];

/// A follower lacks the entry, and is in a later term than the leader.
pub(super) const LATER_TERM: &[FollowerCheck] = &[
    |way, _| terms::stale_term(way.run, way.leader, UNDER_WAY),
    |way, id| way.silence(id),
];

/// A follower stores the entry, and has not acknowledged it.
pub(super) const ACKNOWLEDGEMENT: &[FollowerCheck] =
    &[|way, id| way.silence(id), |way, id| way.rejection(id)];

/// A follower stores the entry, and does not know that it is committed.
pub(super) const ANNOUNCEMENT: &[FollowerCheck] = &[
    |way, id| way.silence(id),
    |way, id| way.snapshot(id),
    |way, id| way.rejection(id),
    |way, id| way.leader_commit(id),
];

/// Servers have applied different commands at an index, and no broken rule concerns it.
pub(super) const WRONG_COMMAND: &[IndexCheck] = &[
    delivery::reused_index,
    delivery::shifted,
    safety::unreplaced,
    safety::kept_conflict,
    delivery::uncommitted,
];
