//! Checks that logs match, that leaders have all committed entries, and that a quorum keeps these.

mod matching;

use std::collections::BTreeMap;

use flotilla_raft::{Configuration, Entry, Log, LogIndex, NodeId, NodeSet, RuleChange, Term};

use super::detail::{Detail, outvoted};
use super::history::{Committed, LogHistory};
use super::node_map::NodeMap;
use super::property::{Findings, Property};
use crate::sim::kv::SharedCommand;
use crate::sim::{Server, World};

#[derive(Clone, Debug)]
pub(super) struct LogCheck {
    /// Each new leader and its log, as long as a leader of an earlier term may still commit something.
    elected: BTreeMap<Term, (NodeId, Log<SharedCommand>)>,
    /// The commit index of each node before the current event.
    commit_indices: NodeMap<LogIndex>,
    /// The configuration that each node uses. It follows the happenings of an event one by one, because a leader may
    /// commit with one configuration and switch to the next in the same event.
    in_force: NodeMap<Configuration>,
    /// The configurations that committed entries, each with the first index that it committed.
    committed_by: Vec<(LogIndex, Configuration)>,
    /// The latest committed configuration and its index.
    last_committed: (LogIndex, Configuration),
}

impl LogCheck {
    pub(super) fn new(world: &World) -> Self {
        let mut commit_indices = NodeMap::new(world.servers().len());
        let mut in_force = NodeMap::new(world.servers().len());
        for server in world.servers() {
            *commit_indices.get_mut(server.id()) = server.commit_index();
            *in_force.get_mut(server.id()) = world.configuration_of(server);
        }
        Self {
            elected: BTreeMap::new(),
            commit_indices,
            in_force,
            committed_by: vec![(LogIndex::ZERO, world.configuration())],
            last_committed: (LogIndex::ZERO, world.configuration()),
        }
    }

    /// Checks the logs with which the nodes start.
    pub(super) fn start(
        &mut self,
        world: &World,
        history: &mut LogHistory,
        findings: &mut Findings,
    ) {
        if let Some(detail) = matching::all_mismatches(world) {
            findings.add(Property::LogMatching, detail);
        }

        let longest = world
            .servers()
            .iter()
            .map(|server| server.log().len())
            .max();
        for index in (1..=longest.unwrap_or(0) as u64).map(LogIndex) {
            for server in world.servers() {
                store(world, server, index, history, findings);
            }
        }

        for server in world.servers() {
            Self::start_commits(world, server, history, findings);
        }
    }

    /// Checks the entries that a server has committed and applied at the start.
    fn start_commits(
        world: &World,
        server: &Server,
        history: &mut LogHistory,
        findings: &mut Findings,
    ) {
        // A node that starts down has no commit index, but the scenario may give one.
        let given = world.config().start_of(server.id());
        let given = given.map_or(LogIndex::ZERO, |start| start.commit);
        let applied = server.last_applied().max(given);

        for index in (1..=server.commit_index().max(given).0).map(LogIndex) {
            let Some(term) = server.log().term_at(index) else {
                continue;
            };
            if index <= applied {
                history.applied(server.id(), index, term, server.log().get(index), findings);
            }
            // The term in which it was committed is unknown, but cannot be an earlier one.
            let in_term = term;
            history.commit(server, index, Committed { term, in_term }, findings);
        }
    }

    /// Checks the entries that a node wrote from `first` to `last`, after it removed entries from `first` on.
    pub(super) fn wrote(
        &mut self,
        world: &World,
        node: NodeId,
        (first, last): (LogIndex, LogIndex),
        removed: u64,
        history: &mut LogHistory,
        findings: &mut Findings,
    ) {
        let Some(server) = world.server(node) else {
            return;
        };

        if removed > 0 && server.is_leader() {
            findings.add(
                Property::LeaderAppendOnly,
                Detail::LeaderRemovedEntries(node, removed, first),
            );
        }
        if removed > 0 && first <= history.last_committed() {
            self.still_kept(world, first, history, findings);
            if first <= *self.commit_indices.get_mut(node) {
                findings.add(
                    Property::CommitStability,
                    Detail::RemovedCommitted(node, first),
                );
            }
        }

        for index in (first.0..=last.0).map(LogIndex) {
            store(world, server, index, history, findings);
            history.forget_old(world);
        }
    }

    /// Checks a commit index that rose from `old` to `new`.
    pub(super) fn committed(
        &mut self,
        world: &World,
        node: NodeId,
        old: LogIndex,
        new: LogIndex,
        history: &mut LogHistory,
        findings: &mut Findings,
    ) {
        let Some(server) = world.server(node) else {
            return;
        };
        *self.commit_indices.get_mut(node) = new;

        let in_term = server.hard_state().current_term;
        let mut is_first = false;
        for index in (old.0 + 1..=new.0).map(LogIndex) {
            if let Some(term) = server.log().term_at(index) {
                is_first |= history.commit(server, index, Committed { term, in_term }, findings);
            }
        }

        // By log matching, a log with the last of these entries has them all.
        if is_first && let Some(term) = server.log().term_at(new) {
            for (later, (leader, log)) in self.elected.range(in_term.next()..) {
                if !log.covers(new, term) {
                    findings.add(
                        Property::LeaderCompleteness,
                        Detail::LeaderLacksCommitted(*leader, *later, new, term, in_term),
                    );
                }
            }

            self.remember_who_committed(node, old.next());
            if let Some(newest) = server.log().configuration_at(new)
                && newest.0 > self.last_committed.0
            {
                self.last_committed = newest;
            }
            self.kept_by_quorum(world, (new, term), history, findings);
        }
    }

    /// Notes the configuration of the node that committed `first`.
    fn remember_who_committed(&mut self, node: NodeId, first: LogIndex) {
        let by = *self.in_force.get_mut(node);
        if self.committed_by.last().is_none_or(|&(_, last)| last != by) {
            self.committed_by.push((first, by));
        }
    }

    /// Returns the configuration of which a quorum must keep the committed entry at `index`: the one that committed it,
    /// until a later configuration is committed. Then a quorum of the later one has the entry, and servers outside it
    /// may go.
    fn keepers_of(&self, index: LogIndex) -> Configuration {
        let (last, configuration) = self.last_committed;
        if index <= last {
            return configuration;
        }
        let newest_first = self.committed_by.iter().rev();
        let mut those = newest_first.filter(|(from, _)| *from <= index);
        those
            .next()
            .map_or_else(Configuration::default, |(_, by)| *by)
    }

    /// Notes the configuration that a node has on disk.
    pub(super) fn restarted(&mut self, world: &World, node: NodeId) {
        if let Some(server) = world.server(node) {
            self.reverted(node, world.configuration_of(server));
        }
    }

    /// Notes that a node went back to an earlier configuration.
    pub(super) fn reverted(&mut self, node: NodeId, configuration: Configuration) {
        *self.in_force.get_mut(node) = configuration;
    }

    /// Checks a node's switch to the configuration at `index` of its log. Returns the previous one.
    pub(super) fn reconfigured(
        &mut self,
        world: &World,
        node: NodeId,
        (index, configuration): (LogIndex, Configuration),
        history: &LogHistory,
        findings: &mut Findings,
    ) -> Configuration {
        let before = std::mem::replace(self.in_force.get_mut(node), configuration);
        let Some(server) = world.server(node) else {
            return before;
        };
        let committed = history.last_committed();

        // A leader appended each configuration of a starting log after it had committed the one before.
        let position = index.previous().0 as usize;
        let term = server.log().term_at(index);
        let mut starts = world.config().start.iter();
        let is_from_start =
            term.is_some() && starts.any(|start| start.log.get(position) == term.as_ref());
        if let Some((earlier, _)) = server.log().configuration_at(index.previous())
            && earlier > committed
            && !is_from_start
        {
            findings.add(
                Property::OneConfigurationChange,
                Detail::TwoConfigurations(node, earlier, index),
            );
        }

        // A leader of an earlier term cannot commit anything any more.
        if let Some(last) = history.committed_at(committed)
            && server.is_leader()
            && server.hard_state().current_term >= last.in_term
        {
            held_by_every_quorum(world, configuration, (committed, last.term), findings);
        }
        before
    }

    /// Checks a node that replaced its log up to `removed` by a snapshot up to `index`.
    pub(super) fn installed(
        &mut self,
        world: &World,
        node: NodeId,
        (index, term): (LogIndex, Term),
        removed: LogIndex,
        history: &mut LogHistory,
        findings: &mut Findings,
    ) {
        let Some(server) = world.server(node) else {
            return;
        };

        let in_term = server.hard_state().current_term;
        history.commit(server, index, Committed { term, in_term }, findings);
        // Entries that the node kept must follow the last one of the snapshot.
        store(world, server, index.next(), history, findings);

        if removed > index {
            let commit_index = *self.commit_indices.get_mut(node);
            if commit_index > index {
                findings.add(
                    Property::CommitStability,
                    Detail::SnapshotDroppedCommitted(node, index, commit_index),
                );
            }
            if index < history.last_committed() {
                self.still_kept(world, index.next(), history, findings);
            }
        }

        self.restored(node, index);
    }

    /// Notes that a node has loaded a snapshot up to `index`. Snapshots have only committed entries.
    pub(super) fn restored(&mut self, node: NodeId, index: LogIndex) {
        let known = self.commit_indices.get_mut(node);
        *known = index.max(*known);
    }

    /// Checks that a new leader has all entries that were committed in earlier terms.
    pub(super) fn elected(
        &mut self,
        world: &World,
        node: NodeId,
        term: Term,
        history: &LogHistory,
        findings: &mut Findings,
    ) {
        let Some(server) = world.server(node) else {
            return;
        };
        // By log matching, a log with the last of these entries has them all.
        let index = history.last_committed_before(term);
        if let Some(committed) = history.committed_at(index)
            && !server.log().covers(index, committed.term)
        {
            findings.add(
                Property::LeaderCompleteness,
                Detail::LeaderLacksCommitted(node, term, index, committed.term, committed.in_term),
            );
        }
        self.elected.insert(term, (node, server.log().clone()));
        let terms = world
            .servers()
            .iter()
            .map(|s| s.durable_hard_state().current_term);
        let lowest = terms.min().unwrap_or_default();
        self.elected = self.elected.split_off(&lowest.next());
    }

    /// Checks that a quorum keeps the committed entries that a crashed node has lost.
    pub(super) fn crashed(
        &mut self,
        world: &World,
        node: NodeId,
        history: &LogHistory,
        findings: &mut Findings,
    ) {
        *self.commit_indices.get_mut(node) = LogIndex::ZERO;
        if let Some(server) = world.server(node) {
            let lost = server.log().last_index().next();
            if lost <= history.last_committed() {
                self.still_kept(world, lost, history, findings);
            }
        }
    }

    /// Checks that a quorum keeps the committed entries without the wiped disk.
    pub(super) fn wiped(&self, world: &World, history: &LogHistory, findings: &mut Findings) {
        self.still_kept(world, LogIndex(1), history, findings);
    }

    /// Checks the committed entries when a node has lost its log from `lost` on. By log matching, the first and the
    /// last of them stand for all.
    fn still_kept(
        &self,
        world: &World,
        lost: LogIndex,
        history: &LogHistory,
        findings: &mut Findings,
    ) {
        for index in [lost, history.last_committed()] {
            if let Some(committed) = history.committed_at(index) {
                self.kept_by_quorum(world, (index, committed.term), history, findings);
            }
        }
    }

    fn kept_by_quorum(
        &self,
        world: &World,
        (index, term): (LogIndex, Term),
        history: &LogHistory,
        findings: &mut Findings,
    ) {
        let configuration = self.keepers_of(index).for_commits();
        // The verdict goes by index and term. A lookalike violates Log Matching, and a saved file expects no second
        // violation for it.
        let counted = keepers(world, index, term, None);

        if !configuration.is_quorum(counted) {
            // A recorded run may print one entry in two ways.
            let entry = history.committed_entry(index).filter(|_| !world.is_trace());
            let keepers = keepers(world, index, term, entry);
            let detail = if keepers.is_empty() {
                Detail::NobodyKeeps(index, term)
            } else if world.config().raft.policy.commit_quorum() > 0 {
                Detail::BelowCommitQuorum(index, term, keepers, configuration.majority())
            } else {
                let voters = outvoted(&configuration, keepers);
                Detail::TooFewKeep(index, term, keepers.len(), keepers, voters)
            };
            findings.add(Property::CommitStability, detail);
        } else if needs_all_voters(world, index) {
            let others = configuration.electorate().difference(counted);
            if !others.is_empty() {
                findings.add(
                    Property::CommitStability,
                    Detail::NotAllKeep(index, term, others),
                );
            }
        }
    }
}

/// The changed rule does not cover entries that were committed before the run began.
fn needs_all_voters(world: &World, index: LogIndex) -> bool {
    let config = world.config();
    config.raft.policy.contains(RuleChange::CommitNeedsAll)
        && config.start.iter().all(|start| start.commit < index)
}

/// Checks the entry that a server has at `index`, if it has one.
fn store(
    world: &World,
    server: &Server,
    index: LogIndex,
    history: &mut LogHistory,
    findings: &mut Findings,
) {
    if let Some(entry) = server.log().get(index) {
        let previous = server.log().term_at(index.previous()).unwrap_or_default();
        if history.stored(index, entry, previous) {
            let detail = matching::mismatch(world, server, index);
            let detail = detail.unwrap_or(Detail::EntryDiffers(server.id(), index, entry.term));
            findings.add(Property::LogMatching, detail);
        }
    }
}

/// The servers that have the entry on disk, in the log or in a snapshot. With its `contents`, a lookalike does not count.
pub fn keepers(
    world: &World,
    index: LogIndex,
    term: Term,
    contents: Option<&Entry<SharedCommand>>,
) -> NodeSet {
    world
        .servers()
        .iter()
        .filter(|server| server.keeps(index, term))
        .filter(|server| contents.is_none_or(|entry| !server.has_lookalike(index, entry)))
        .map(Server::id)
        .collect()
}

/// Checks that every quorum of a leader's new configuration includes a server with the committed entry.
fn held_by_every_quorum(
    world: &World,
    configuration: Configuration,
    (index, term): (LogIndex, Term),
    findings: &mut Findings,
) {
    let members = configuration.members();
    let others = members.difference(keepers(world, index, term, None));
    if configuration.is_quorum(others) {
        findings.add(
            Property::CommitStability,
            Detail::QuorumWithout(index, term, others),
        );
    }
}
