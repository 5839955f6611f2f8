//! Finds the newest command about whose commit the logs would mislead, if each shows only what its server knows.

use flotilla_raft::{Configuration, Entry, LogIndex, NodeId, NodeSet, Payload, Term};
use flotilla_simulator::check::{Monitor, Property};
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_simulator::sim::{Server, World};

use super::{first_where, holders, recent_indices};
use crate::observed::Witness;

/// It is never about a no-op or a configuration. An entry of the logs with which a run begins counts as a command.
pub struct MisleadingCommit<'a> {
    pub index: LogIndex,
    pub entry: &'a Entry<SharedCommand>,
    pub fact: CommitFact,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CommitFact {
    /// The entry is committed, and no server's commitIndex or snapshot covers it.
    NobodyKnows {
        /// `true` if that holds for the entry before it, too.
        nor_of_previous: bool,
    },
    /// The entry is committed, and only this server knows it. That is usually the leader.
    OnlyOneKnows(NodeId),
    /// The entry is not committed, although the disks of a majority of the voters have it now (Figure 8).
    LateMajority { stored: usize, voters: usize },
}

impl<'a> MisleadingCommit<'a> {
    /// `None` if the logs tell the truth by themselves, or if the run does not show it.
    pub fn of(world: &'a World, witness: &Witness, monitor: &Monitor) -> Option<Self> {
        // A recorded run does not show every write to a disk. Without Log Matching, an index and a term name no single entry.
        let mut violations = monitor.violations().iter();
        if world.is_trace()
            || violations.any(|violation| violation.property == Property::LogMatching)
        {
            return None;
        }

        // Otherwise "majority" and "committed" no longer have the meaning that a late majority needs.
        let counts_majorities =
            world.config().raft.policy.commits_by_majority() && monitor.is_safe();
        let servers = world.servers().iter().filter(|_| counts_majorities);
        let late = servers.filter_map(|server| late_majority(server, world, witness));
        late.max_by_key(|commit| commit.index)
            .or_else(|| hidden_commit(world, witness))
    }
}

/// The newest command of a server's log up to `last`.
fn newest_command(server: &Server, last: LogIndex) -> Option<(LogIndex, &Entry<SharedCommand>)> {
    recent_indices(last)
        .map_while(|index| Some((index, server.log().get(index)?)))
        .find(|(_, entry)| matches!(entry.payload, Payload::Command(_)))
}

/// The last committed command, if at most one server knows that it is committed. Such a server knows the same of all
/// earlier entries, too.
fn hidden_commit<'a>(world: &'a World, witness: &Witness) -> Option<MisleadingCommit<'a>> {
    let servers = world.servers();
    let last = witness.committed_index();
    let (index, entry) = servers
        .iter()
        .filter(|server| witness.has_committed(server, last))
        .find_map(|server| newest_command(server, last))?;

    let knowing = Vec::from_iter(servers.iter().filter(|server| covers(server, index)));
    let fact = match knowing[..] {
        [] => {
            let is_known = servers
                .iter()
                .any(|server| covers(server, index.previous()));
            CommitFact::NobodyKnows {
                nor_of_previous: !is_known,
            }
        }
        // Under a changed rule, its commitIndex may cover another entry.
        [server]
            if servers.len() > 1 && server.is_up() && server.log().get(index) == Some(entry) =>
        {
            CommitFact::OnlyOneKnows(server.id())
        }
        _ => return None,
    };
    Some(MisleadingCommit { index, entry, fact })
}

/// `true` if the server knows that this index is committed. A snapshot keeps that knowledge while its server is down.
fn covers(server: &Server, index: LogIndex) -> bool {
    server.commit_index().max(server.log().base().0) >= index
}

/// The newest command of this log that a majority stores, if it is not committed.
fn late_majority<'a>(
    server: &'a Server,
    world: &World,
    witness: &Witness,
) -> Option<MisleadingCommit<'a>> {
    let log = server.log();
    let members = world.configuration_of(server).by_majority();
    let voters_with = |index| holders(server, index, world).intersection(members.voters());
    let first = witness.committed_index().max(log.base().0).next();
    let uncommitted = first.0..log.last_index().0 + 1;
    let lacks_majority = |index| !members.is_quorum(voters_with(LogIndex(index)));
    let end = first_where(uncommitted.clone(), &lacks_majority).unwrap_or(uncommitted.end);
    let (index, entry) =
        newest_command(server, LogIndex(end - 1)).filter(|&(index, _)| index >= first)?;

    let is_certain = has_one_configuration(voters_with(index), members, index, world)
        && !may_be_committed_at_start(index, entry.term, members, world);
    let fact = CommitFact::LateMajority {
        stored: voters_with(index).len(),
        voters: members.voters().len(),
    };
    is_certain.then_some(MisleadingCommit { index, entry, fact })
}

/// `true` if these servers count by the same plain majority, and have done so since they got the entry. A later change of
/// the members can turn the same copies into a majority.
fn has_one_configuration(
    servers: NodeSet,
    members: Configuration,
    index: LogIndex,
    world: &World,
) -> bool {
    let mut servers = servers.iter().filter_map(|id| world.server(id));
    !members.is_joint()
        && servers.all(|server| {
            let newest = server.log().configuration_at(server.log().last_index());
            world.configuration_of(server).by_majority() == members
                && newest.is_none_or(|(at, _)| at <= index)
        })
}

/// The past of the logs with which a run begins is unknown. An entry of theirs had no majority in its own term only if
/// too many servers had left that term without it.
fn may_be_committed_at_start(
    index: LogIndex,
    term: Term,
    members: Configuration,
    world: &World,
) -> bool {
    let has_entry = |log: &[Term]| log.get(index.0 as usize - 1) == Some(&term);
    let starts = &world.config().start;
    let too_late = starts
        .iter()
        .filter(|start| start.term > term && !has_entry(&start.log));
    let others = members
        .voters()
        .difference(too_late.map(|start| start.id).collect());
    starts.iter().any(|start| has_entry(&start.log)) && members.is_quorum(others)
}
