//! The facts of a run, from nothing but the state of its servers after each event.

use std::collections::BTreeMap;

use flotilla_raft::{Configuration, Log, LogIndex, NodeId, NodeSet, Term, Time};
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_simulator::sim::{Server, World};

use super::reading::{ids, number, read};

#[derive(Default)]
pub struct Oracle {
    /// The committed entries, from index 1.
    commits: Vec<Commit>,
    /// A changed rule can give a term several.
    leaders: BTreeMap<Term, NodeSet>,
    /// The servers that have voted for a candidate in a term.
    votes: BTreeMap<(Term, NodeId), NodeSet>,
    /// The logs before the last event, and after it.
    logs: [BTreeMap<NodeId, Log<SharedCommand>>; 2],
}

#[derive(Clone, Copy)]
pub struct Commit {
    pub term: Term,
    pub leader: NodeId,
    pub leader_term: Term,
    pub at: Time,
    /// The servers whose disks had the entry then.
    pub keepers: NodeSet,
}

impl Oracle {
    pub fn observe<'a>(&'a mut self, world: &'a World) -> Moment<'a> {
        self.logs.swap(0, 1);
        for server in world.servers() {
            let (id, state) = (server.id(), server.hard_state());
            self.logs[1].insert(id, server.log().clone());
            if server.is_leader() {
                self.leaders
                    .entry(state.current_term)
                    .or_default()
                    .insert(id);
            }
            if let Some(candidate) = state.voted_for {
                self.votes
                    .entry((state.current_term, candidate))
                    .or_default()
                    .insert(id);
            }
            for index in (self.commits.len() as u64 + 1..=server.commit_index().0).map(LogIndex) {
                let term = server
                    .log()
                    .term_at(index)
                    .or_else(|| self.logs[0].get(&id)?.term_at(index))
                    // A changed rule can raise commitIndex beyond the log.
                    .unwrap_or_default();
                let keepers = world.servers().iter().filter(|it| it.keeps(index, term));
                self.commits.push(Commit {
                    term,
                    leader: id,
                    leader_term: state.current_term,
                    at: world.now(),
                    keepers: keepers.map(Server::id).collect(),
                });
            }
        }
        Moment { world, past: self }
    }
}

/// A world and its past.
#[derive(Clone)]
pub struct Moment<'a> {
    pub world: &'a World,
    past: &'a Oracle,
}

impl Moment<'_> {
    pub fn server(&self, id: NodeId) -> &Server {
        self.world.server(id).unwrap()
    }

    pub fn those(&self, is_such: impl Fn(&Server) -> bool) -> NodeSet {
        let servers = self.world.servers().iter();
        servers.filter(|it| is_such(it)).map(Server::id).collect()
    }

    pub fn term(&self, id: NodeId) -> Term {
        self.server(id).hard_state().current_term
    }

    pub fn members(&self, id: NodeId) -> Configuration {
        self.world.configuration_of(self.server(id))
    }

    pub fn running(&self) -> NodeSet {
        self.those(|it| it.is_up() && !it.is_paused())
    }

    /// The running servers that can exchange messages with `id`, and `id` itself.
    pub fn reach(&self, id: NodeId) -> NodeSet {
        let is_linked =
            |&other: &NodeId| self.world.carries(id, other) && self.world.carries(other, id);
        self.running()
            .iter()
            .filter(is_linked)
            .chain([id])
            .collect()
    }

    pub fn leads(&self, id: NodeId, term: Term) -> bool {
        self.server(id).is_leader() && self.term(id) == term
    }

    pub fn has_led(&self, id: NodeId, term: Term) -> bool {
        self.past
            .leaders
            .get(&term)
            .is_some_and(|leaders| leaders.contains(id))
    }

    pub fn has_ever_led(&self, id: NodeId) -> bool {
        self.past
            .leaders
            .values()
            .any(|leaders| leaders.contains(id))
    }

    /// `true` if a leader of a later term has left an entry in a log.
    pub fn is_outdated(&self, leader: NodeId) -> bool {
        !self
            .those(|it| it.log().last_term() > self.term(leader))
            .is_empty()
    }

    pub fn votes(&self, candidate: NodeId, term: Term) -> NodeSet {
        self.past
            .votes
            .get(&(term, candidate))
            .copied()
            .unwrap_or_default()
    }

    pub fn commit(&self, index: LogIndex) -> Option<Commit> {
        self.past
            .commits
            .get(index.0.checked_sub(1)? as usize)
            .copied()
    }

    pub fn last_committed(&self) -> LogIndex {
        LogIndex(self.past.commits.len() as u64)
    }

    pub fn is_committed(&self, index: LogIndex, term: Term) -> bool {
        self.commit(index).is_some_and(|commit| commit.term == term)
    }

    /// `true` if the disks of a majority have the entry. A configuration counts from its own index on, so the entry's
    /// own counts, and also the present one of a server that has the entry.
    pub fn is_on_majority(&self, index: LogIndex, term: Term) -> bool {
        let keepers = self.those(|server| server.keeps(index, term));
        keepers.iter().any(|id| {
            is_majority(keepers, self.members(id))
                || is_majority(keepers, self.members_at(id, index))
        })
    }

    fn members_at(&self, id: NodeId, index: LogIndex) -> Configuration {
        let server = self.server(id);
        let in_log = server
            .log()
            .configuration_at(index)
            .map(|(_, members)| members);
        let in_snapshot = server.snapshot().map(|snapshot| snapshot.configuration);
        in_log
            .or(in_snapshot)
            .unwrap_or(Configuration::new(self.world.config().nodes))
    }

    /// `true` if the log or the snapshot of a server has the committed entries up to `index`.
    pub fn has_committed(&self, id: NodeId, index: LogIndex) -> bool {
        let log = self.server(id).log();
        index < log.base().0
            || log
                .term_at(index)
                .is_some_and(|term| self.is_committed(index, term))
    }

    /// The servers that have acknowledged the log of a leader up to `index`.
    pub fn acknowledged(&self, leader: NodeId, index: LogIndex) -> NodeSet {
        let node = self.server(leader).node().unwrap();
        self.those(|it| {
            if it.id() == leader {
                it.durable_index() >= index
            } else {
                node.progress(it.id())
                    .is_some_and(|progress| progress.match_index() >= index)
            }
        })
    }

    pub fn log_before(&self, id: NodeId) -> &Log<SharedCommand> {
        self.past.logs[0].get(&id).unwrap_or(self.server(id).log())
    }

    /// `true` if some running server can commit: it leads a majority, or a majority would elect it.
    pub fn can_decide(&self) -> bool {
        let end = |id| {
            (
                self.server(id).log().last_term(),
                self.server(id).log().last_index(),
            )
        };
        self.running().iter().any(|id| {
            let (server, team) = (self.server(id), self.team(id));
            if server.is_leader() && !self.is_outdated(id) {
                return is_majority(team, self.members(id));
            }
            let votes = team.iter().filter(|&voter| end(voter) <= end(id));
            server.node().unwrap().may_campaign()
                && team.contains(id)
                && is_majority(votes.collect(), self.members(id))
        })
    }

    /// The servers in [`Self::reach`] whose disks work.
    pub fn team(&self, id: NodeId) -> NodeSet {
        self.reach(id).difference(self.those(Server::disk_hangs))
    }
}

fn groups(members: Configuration) -> Vec<NodeSet> {
    let mut groups = vec![members.outgoing(), members.voters()];
    groups.retain(|group| !group.is_empty());
    groups
}

pub fn is_majority(nodes: NodeSet, members: Configuration) -> bool {
    let groups = groups(members);
    !groups.is_empty()
        && groups
            .iter()
            .all(|group| 2 * group.intersection(nodes).len() > group.len())
}

/// `true` if `said` has a number for each group of voters that `fits` the group. One number for both groups of a joint
/// configuration is false.
fn each_group(said: &str, members: Configuration, fits: impl Fn(usize, NodeSet) -> bool) -> bool {
    match (read(said, "{} of {} and {} of {}"), &groups(members)[..]) {
        (Some([one, old_ids, other, new_ids]), &[old, new]) => {
            (ids(old_ids), ids(new_ids)) == (old, new)
                && fits(number(one), old)
                && fits(number(other), new)
        }
        (None, &[voters]) => match read(said, "{} of {}") {
            Some([count, all]) => number(all) == voters.len() && fits(number(count), voters),
            None => fits(number(said), voters),
        },
        _ => false,
    }
}

/// `true` if `said`, such as `3 of 5`, counts the voters among `nodes`.
pub fn counts(said: &str, nodes: NodeSet, members: Configuration) -> bool {
    each_group(said, members, |count, group| {
        count == group.intersection(nodes).len()
    })
}

/// `true` if `said` is the smallest majority.
pub fn needs(said: &str, members: Configuration) -> bool {
    each_group(said, members, |count, group| count == group.len() / 2 + 1)
}

pub fn is_subset(some: NodeSet, all: NodeSet) -> bool {
    some.difference(all).is_empty()
}
