//! The time that a write takes in a cluster with regions, and the confirmations that it waits for.

use flotilla_raft::{NodeId, Payload, Span, Term};
use flotilla_simulator::sim::{OperationRecord, RegionName, World};

use super::effective_entry;
use crate::observed::{ObservedRun, Witness};

/// A follower's confirmation of the leader's newest entry.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Confirmation {
    /// From the leader's append until it had the reply.
    pub after: Span,
    pub term: Term,
    pub share: ShareInCommit,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ShareInCommit {
    /// It came while the leader still needed more.
    Counted,
    Deciding,
    /// It came after the commit, or from a server without a vote.
    Needless,
}

impl Confirmation {
    /// `None` without regions, under a load, and unless the entry is a client's.
    pub fn of(follower: NodeId, world: &World, witness: &Witness) -> Option<Self> {
        if world.config().regions.is_empty() || world.under_load() {
            return None;
        }

        let leader = world.server(world.leader()?)?;
        let index = leader.log().last_index();
        let entry = leader.log().get(index)?;
        if !matches!(entry.payload, Payload::Command(_)) {
            return None;
        }

        let after = witness.confirmed_after(leader.id(), follower, (index, entry.term))?;
        let counted = match witness.commit(index) {
            Some(commit) => commit.on?,
            None => world.configuration_of(leader).electorate(),
        };
        let share = if witness.last_copy(index) == Some(follower) {
            ShareInCommit::Deciding
        } else if counted.contains(follower) {
            ShareInCommit::Counted
        } else {
            ShareInCommit::Needless
        };
        Some(Self {
            after,
            term: entry.term,
            share,
        })
    }
}

/// The course of a saved write whose entry was committed by the leader that appended it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct WriteTime {
    /// From the request until its client had the result.
    pub saved: Span,
    /// From the append until the commit.
    pub committed: Span,
    /// The server whose copy completed the majority.
    pub decider: (NodeId, RegionName),
    /// The leader's region, if the client stands in another.
    pub far_leader: Option<RegionName>,
}

impl WriteTime {
    /// `None` without regions.
    pub(crate) fn of(write: &OperationRecord, run: ObservedRun<'_>) -> Option<Self> {
        let regions = &run.world.config().regions;
        let entry = effective_entry(write.number, run)?;
        let commit = run.witness.commit(entry.index);
        let commit = commit.filter(|commit| commit.term == entry.term)?;
        let decider = run.witness.last_copy(entry.index)?;

        let of_client = run.world.region_of_sender(write);
        Some(Self {
            saved: write.waited()?,
            committed: commit.at.since(entry.at),
            decider: (decider, regions.of(decider)?),
            far_leader: regions
                .of(commit.leader)
                .filter(|&region| Some(region) != of_client),
        })
    }
}
