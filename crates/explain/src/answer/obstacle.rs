//! Finds the sentence with which the answer to a click on a waiting request begins.

use flotilla_simulator::sim::{ReadMode, SearchStatus, World};

use crate::facts::{EntryStanding, Holdup, MissingResult, NoWinnerCause};
use crate::observed::ObservedRun;
use crate::wording::{Principle, Reason, RunningShare, TheClient};

/// The obstacle, and the rule about it if that replaces the answer's own. `None` if neither the lack of a majority nor
/// a cut is in the way.
pub(super) fn of_request(number: u64, run: ObservedRun<'_>) -> Option<(Reason, Option<Principle>)> {
    let world = run.world;
    let raft = &world.config().raft;
    let record = world.operation(number)?;
    world.request_state(number)?;

    let needs_majority =
        !record.operation.is_read() || matches!(raft.reads, ReadMode::ReadIndex | ReadMode::Log);
    let is_committed = matches!(
        EntryStanding::of(number, run.witness),
        EntryStanding::Committed(_)
    );
    if MissingResult::of(record, world)? != MissingResult::Awaited
        || is_committed
        || !needs_majority
        || !raft.policy.is_correct()
    {
        return None;
    }

    let lack = of_cluster(world);
    match (Holdup::of(number, world), world.search_status(number)) {
        // With too few servers up, no cut is to blame.
        (Some(Holdup::LacksMajority(leader)), _)
            if !matches!(lack, Some(Reason::NoMajorityRuns(..) | Reason::NoneUp)) =>
        {
            Some((Reason::HoldsWithoutMajority(leader, number), None))
        }
        _ if let Some(lack) = lack => Some((lack, Some(Principle::MAJORITY))),
        (_, Some(SearchStatus::OutOfReach(leader))) => {
            let client = TheClient::of(number, world);
            Some((Reason::CutFromLeader(client, leader, number), None))
        }
        _ => None,
    }
}

/// `None` unless stopped servers or cuts leave no majority.
pub(super) fn of_cluster(world: &World) -> Option<Reason> {
    match NoWinnerCause::of(world)? {
        NoWinnerCause::TooFewUp { up, .. } if up.nodes().is_empty() => Some(Reason::NoneUp),
        NoWinnerCause::TooFewUp { up, removed } => Some(Reason::NoMajorityRuns(
            RunningShare(up, removed),
            up.nodes().len(),
        )),
        NoWinnerCause::OutOfReach(..) => Some(Reason::NoSideHasMajority),
        NoWinnerCause::DisksHang(_)
        | NoWinnerCause::TooSlow(_)
        | NoWinnerCause::Outdated { .. } => None,
    }
}
