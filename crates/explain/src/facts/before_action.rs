//! Remembers how things stood before the last action. What differs now has come of that action.

use flotilla_raft::{Configuration, NodeId, NodeSet, Term, Time};
use flotilla_simulator::sim::{OperationRecord, Server, World};

use super::{
    FateChange, Holdup, MissingResult, WriteFate, current_leader, is_followed, last_press,
};
use crate::observed::ObservedRun;
use crate::observed::dry_run::in_reach;
use crate::observed::majority::{configuration_at, log_end};

/// Actions in the same instant count as one.
#[derive(Clone, Default, Debug)]
pub(crate) struct BeforeAction {
    /// `None` until the first action.
    at: Option<Time>,
    pub down: NodeSet,
    /// The last one that was committed.
    pub configuration: Configuration,
    pub threat: Option<LeaderThreat>,
    /// Each with the number of its write. A write that was under way had no fate yet.
    fates: Vec<(u64, FateChange)>,
}

/// A leader had a majority, while servers out of its reach were in a higher term.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LeaderThreat {
    pub leader: NodeId,
    pub term: Term,
    pub ahead: NodeSet,
}

impl BeforeAction {
    /// Call this just before an action. `None` if that action belongs to the last one.
    pub(crate) fn next(&self, run: ObservedRun<'_>) -> Option<Self> {
        let world = run.world;
        if self.at == Some(world.now()) {
            return None;
        }

        let fates = FateChange::of_all(run).filter(|(write, _)| !is_under_way(write, world));
        let fates = fates.map(|(write, change)| {
            // While no leader is in office, a write that has survived counts only as saved.
            let survival = self.fate_of(write.number).filter(|earlier| {
                earlier.fate == WriteFate::Survived && change.fate == WriteFate::Saved
            });
            (write.number, survival.unwrap_or(change))
        });
        let down = world.servers().iter().filter(|server| !server.is_up());

        Some(Self {
            at: Some(world.now()),
            down: down.map(Server::id).collect(),
            configuration: committed_configuration(run),
            threat: LeaderThreat::of(world),
            fates: fates.collect(),
        })
    }

    pub(crate) const fn exists(&self) -> bool {
        self.at.is_some()
    }

    /// `true` for the time of the last action, and for any later one.
    pub(crate) fn precedes(&self, time: Time) -> bool {
        self.at.is_none_or(|at| at <= time)
    }

    /// `true` if the last action has sent this request, or has retried it.
    pub(crate) fn has_sent(&self, request: u64, run: ObservedRun<'_>) -> bool {
        last_press(request, run).is_some_and(|press| self.precedes(press.at))
    }

    /// `true` if the last action has sent this request, or if the request has ended since.
    pub(crate) fn has_moved(&self, request: &OperationRecord) -> bool {
        self.precedes(request.asked) || request.ended > self.at
    }

    /// `true` if the write had another fate before the action, or has survived a further crash.
    pub(crate) fn is_new_fate(&self, write: u64, now: &FateChange) -> bool {
        let Some(earlier) = self.fate_of(write) else {
            return true;
        };

        if earlier.fate == WriteFate::Survived {
            now.fate == WriteFate::Survived && now.at > earlier.at
        } else {
            now.fate != earlier.fate
        }
    }

    fn fate_of(&self, write: u64) -> Option<FateChange> {
        let (_, change) = self.fates.iter().find(|&&(number, _)| number == write)?;
        Some(*change)
    }
}

/// `true` if its client can still expect a reply.
fn is_under_way(write: &OperationRecord, world: &World) -> bool {
    MissingResult::of(write, world) == Some(MissingResult::Awaited)
        && !world.is_stuck(write.number)
        && Holdup::of(write.number, world).is_none()
}

fn committed_configuration(run: ObservedRun<'_>) -> Configuration {
    let newest = run
        .world
        .servers()
        .iter()
        .max_by_key(|server| log_end(server));
    newest.map_or_else(Configuration::default, |server| {
        configuration_at(run.world, server, run.witness.committed_index())
    })
}

impl LeaderThreat {
    fn of(world: &World) -> Option<Self> {
        let leader = current_leader(world)?;
        let term = leader.hard_state().current_term;
        let servers = world.servers().iter();
        let ahead = servers.filter(|server| server.hard_state().current_term > term);
        let ahead = NodeSet::from_iter(ahead.map(Server::id));

        let is_threat = !ahead.is_empty()
            && ahead.intersection(in_reach(world, leader.id())).is_empty()
            && is_followed(leader, world);
        is_threat.then_some(Self {
            leader: leader.id(),
            term,
            ahead,
        })
    }
}
