//! Explains an entry of a log: why it is committed, what its commit waits for, or why it is gone.

use flotilla_raft::{LogIndex, NextCommit, Node, NodeId, NodeSet, RuleChange, Term};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::kv::SharedCommand;
use flotilla_simulator::sim::{Server, World};

use super::elections::leader_why;
use super::{Lapse, LeaderWhy, Outlook};
use crate::facts::marks::{committed_term, current_leader};
use crate::facts::{PresentFault, holders, is_committed, running_leader, with_lookalikes};
use crate::observed::{Commit, Removal, Witness, dry_run};

/// Explains a place in the log of `node`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct EntryWhy {
    pub node: NodeId,
    pub index: LogIndex,
    /// The last removal of an entry from this place.
    pub removed: Option<Removal>,
    pub state: EntryStatus,
    /// The earlier entry of this log with the same request, if Raft's guarantees hold.
    pub retry_of: Option<LogIndex>,
    /// Tells whether the entry can still be lost. Only [`Explained::why`](crate::Explained::why) fills this in, because
    /// no answer holds after a violation.
    pub outlook: Option<Outlook>,
}

impl EntryWhy {
    pub(super) fn set_outlook(&mut self, outlook: Option<Outlook>) {
        if let EntryStatus::Waits {
            what: Uncommitted::OlderTerm { is_safe, .. },
            ..
        } = &mut self.state
        {
            *is_safe = outlook == Some(Outlook::Safe);
        }
        self.outlook = outlook;
    }
}

/// The present content of a place in a log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum EntryStatus {
    /// There is no entry; the log ends at `last`.
    Absent { last: LogIndex },
    /// The entry was committed, applied and dropped: a snapshot covers everything up to `snapshot` (§7).
    InSnapshot { snapshot: LogIndex },
    /// The entry is committed, and the server knows.
    Committed {
        term: Term,
        /// The server's commit index.
        commit_index: LogIndex,
        /// The first commit of this entry, if it was seen.
        first: Option<Commit>,
    },
    /// The entry is committed; `by` knows, and this server does not.
    CommittedElsewhere {
        term: Term,
        by: NodeId,
        /// The server's commit index; `None` if it is down.
        commit_index: Option<LogIndex>,
    },
    /// The entry is committed; `by` knows, and this server does not, although it leads.
    LeaderUnaware {
        term: Term,
        by: NodeId,
        current_term: Term,
        /// The first entry of its own term, with whose commit it learns.
        own: Option<LogIndex>,
        /// `true` if a later leader has been elected.
        is_outdated: bool,
    },
    /// The entry is committed, and no running server knows: commitIndex is volatile (Figure 2).
    CommittedUnknown {
        term: Term,
        /// The first commit of this entry, if it is remembered.
        first: Option<Commit>,
    },
    /// The entry is committed, and no leader has found that out yet.
    CommittedUncounted {
        term: Term,
        what: Uncommitted,
        /// `false` if changed rules require another number of copies.
        by_majority: bool,
    },
    /// A server's commitIndex has covered the entry, but the run does not show that it is committed.
    Declared {
        term: Term,
        /// The first declaration, if it is remembered.
        first: Option<Commit>,
        /// `true` if the run shows the disks, and no entry is committed at this index.
        lacks_majority: bool,
    },
    /// Another entry is committed at this place, so this one will be removed.
    Superseded {
        term: Term,
        /// The term of the committed entry.
        committed: Term,
        /// A server that knows; `None` if no running server does.
        by: Option<NodeId>,
        /// `true` if only snapshots still have the committed entry; one of them will replace this log (§7).
        is_dropped: bool,
    },
    /// The entry is not committed.
    Waits { term: Term, what: Uncommitted },
    /// The entry can no longer be committed, because a committed entry of a later term precedes it or is at its place.
    Doomed {
        term: Term,
        /// What it waits for where Raft's guarantees do not hold.
        what: Uncommitted,
    },
    /// The facts hold, but Raft's guarantees do not tell what follows from them.
    Unguaranteed { facts: Box<Self>, lapse: Lapse },
}

/// The reason for which no leader's commitIndex covers an entry.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Uncommitted {
    /// There is no leader, and only a leader commits.
    NoLeader(Box<LeaderWhy>),
    /// The leader has another entry at this place, or none. If it goes on leading, this entry will be removed.
    NotOnLeader {
        leader: NodeId,
        leader_term: Term,
        /// The term of the leader's entry; `None` if its log ends before.
        found: Option<Term>,
    },
    /// The leader knows of too few copies.
    TooFew {
        leader: NodeId,
        /// The voters that the leader counts.
        on: Count,
        missing: MissingCopies,
    },
    /// It is of an earlier term than the leader's, so its copies do not count (§5.4.2).
    OlderTerm {
        leader: NodeId,
        /// The voters that the leader counts.
        on: Count,
        current_term: Term,
        /// The first entry of the leader's own term, and the voters that the leader counts for it.
        own: Option<(LogIndex, Count)>,
        /// The reasons for which the leader counts no more copies of its own entry.
        missing: Option<MissingCopies>,
        /// The voters whose disks have it, whether the leader knows or not.
        stored: Count,
        /// `true` if [`EntryWhy::outlook`] says that every future leader will have it.
        is_safe: bool,
    },
    /// Enough voters have it, but by a wrong rule the leader stops at an entry of an earlier term.
    Stopped {
        leader: NodeId,
        /// The voters that the leader counts.
        on: Count,
        /// The leader stops at this entry.
        at: LogIndex,
        /// The term of the entry at `at`.
        entry_term: Term,
    },
    /// Enough voters have it, and the leader commits it when it learns of the next replica.
    AtNextAnswer {
        leader: NodeId,
        /// The voters that the leader counts.
        on: Count,
    },
    /// Only a leader that has been replaced counts its copies.
    Replaced {
        leader: NodeId,
        /// The voters that the leader counts.
        on: Count,
        /// The winner of a later term, and that term.
        by: (NodeId, Term),
    },
    /// The trace does not tell how many copies the leader counts.
    Unseen { leader: NodeId },
}

/// The reasons for which a leader does not know of more copies. Each server is in one of the sets.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct MissingCopies {
    /// The leader's own disk does not have the entry yet.
    pub own_disk: bool,
    /// The leader's own disk hangs.
    pub own_hangs: bool,
    /// CheckQuorum is on and notices nothing, because a majority answers the leader.
    pub check_quorum: bool,
    /// The leader sends the entry only when its own disk has it.
    pub unsent: bool,
    /// Servers whose disks hang.
    pub hung: NodeSet,
    /// Servers that are down.
    pub down: NodeSet,
    /// Servers that are paused.
    pub paused: NodeSet,
    /// Servers that run, and whose answers cannot reach the leader.
    pub cut: NodeSet,
    /// Servers that can answer, and have not acknowledged the entry yet.
    pub under_way: NodeSet,
}

/// Explains the place `index` in the log of a server.
pub(super) fn entry_why(
    world: &World,
    witness: &Witness,
    id: NodeId,
    index: LogIndex,
) -> Option<EntryWhy> {
    let server = world.server(id)?;
    if index == LogIndex::ZERO {
        return None;
    }

    let state = match server.log().term_at(index) {
        Some(term) if witness.has_lookalike(server, index) => of_lookalike(server, index, term),
        _ => with_fact(
            known_state(world, witness, server, index),
            world,
            witness,
            index,
        ),
    };
    let state = match state {
        EntryStatus::Waits {
            term,
            what:
                what @ (Uncommitted::NoLeader(_)
                | Uncommitted::TooFew { .. }
                | Uncommitted::OlderTerm { .. }),
        } if is_committed(index, term, witness) == Some(false) => {
            EntryStatus::Doomed { term, what }
        }
        other => other,
    };

    Some(EntryWhy {
        node: id,
        index,
        removed: witness.removal(id, index),
        state,
        retry_of: server.retry_of(index),
        outlook: None,
    })
}

/// The state of an entry that shares only its index and term with the committed one.
fn of_lookalike(server: &Server, index: LogIndex, term: Term) -> EntryStatus {
    if index <= server.commit_index() {
        return EntryStatus::Declared {
            term,
            first: None,
            lacks_majority: false,
        };
    }
    EntryStatus::Superseded {
        term,
        committed: term,
        by: None,
        is_dropped: false,
    }
}

/// Corrects what the servers know by what is committed in fact.
fn with_fact(
    status: EntryStatus,
    world: &World,
    witness: &Witness,
    index: LogIndex,
) -> EntryStatus {
    match status {
        EntryStatus::Waits { term, what } if witness.is_committed(index, term) => {
            let by_majority = world.config().raft.policy.commits_by_majority();
            EntryStatus::CommittedUncounted {
                term,
                what,
                by_majority,
            }
        }
        EntryStatus::Committed { term, .. }
        | EntryStatus::CommittedElsewhere { term, .. }
        | EntryStatus::LeaderUnaware { term, .. }
        | EntryStatus::CommittedUnknown { term, .. }
            if !witness.is_committed(index, term) =>
        {
            let is_first = witness.committed_term(index) == Some(term);
            EntryStatus::Declared {
                term,
                first: if is_first {
                    witness.commit(index)
                } else {
                    None
                },
                lacks_majority: !world.is_trace() && index > witness.committed_index(),
            }
        }
        agreed => agreed,
    }
}

/// The state by the servers' commit indices, past and present.
fn known_state(world: &World, witness: &Witness, server: &Server, index: LogIndex) -> EntryStatus {
    let log = server.log();
    if index <= log.base().0 {
        let snapshot = server.snapshot_index();
        return EntryStatus::InSnapshot { snapshot };
    }
    let Some(term) = log.term_at(index) else {
        let last = log.last_index();
        return EntryStatus::Absent { last };
    };

    // A commit of a lookalike says nothing about this entry.
    let lookalikes = with_lookalikes(server, index, world);
    let commit = witness.commit(index);
    let is_lookalike_declared = commit.is_some_and(|commit| lookalikes.contains(commit.leader));
    let first = commit.filter(|_| !is_lookalike_declared);

    if let Some(node) = server.node()
        && index <= node.commit_index()
    {
        return EntryStatus::Committed {
            term,
            commit_index: node.commit_index(),
            first,
        };
    }

    let elsewhere = committed_elsewhere(world, lookalikes.union(server.id().into()), index);
    let by = elsewhere.map(|(by, _)| by);
    let term_there = elsewhere.and_then(|(_, committed)| committed);
    let declared = committed_term(world, witness, index).filter(|_| !is_lookalike_declared);
    let committed = term_there.or(declared);

    match (committed, by) {
        (Some(committed), _) if committed != term => EntryStatus::Superseded {
            term,
            committed,
            by,
            is_dropped: by.is_some() && term_there.is_none(),
        },
        (_, Some(by)) => match server.node() {
            Some(node) if node.is_leader() => EntryStatus::LeaderUnaware {
                term,
                by,
                current_term: node.current_term(),
                own: first_own(node),
                is_outdated: is_outdated_leader(world, witness, node.current_term()),
            },
            node => EntryStatus::CommittedElsewhere {
                term,
                by,
                commit_index: node.map(Node::commit_index),
            },
        },
        (Some(_), None) => EntryStatus::CommittedUnknown { term, first },
        (None, None) => EntryStatus::Waits {
            term,
            what: uncommitted(world, witness, server, index, term),
        },
    }
}

fn is_outdated_leader(world: &World, witness: &Witness, term: Term) -> bool {
    current_leader(world).is_none_or(|leader| leader.hard_state().current_term > term)
        || witness.successor(term).is_some()
}

/// A server that knows a committed entry at `index`, and the entry's term. The term is `None` if all such servers have
/// only a snapshot of it.
fn committed_elsewhere(
    world: &World,
    except: NodeSet,
    index: LogIndex,
) -> Option<(NodeId, Option<Term>)> {
    let others = world
        .servers()
        .iter()
        .filter(|other| !except.contains(other.id()));
    let knowing = others.filter(|other| other.commit_index() >= index);
    knowing
        .map(|other| (other.id(), other.log().term_at(index)))
        .max_by_key(|&(other, term)| (term.is_some(), std::cmp::Reverse(other)))
}

fn uncommitted(
    world: &World,
    witness: &Witness,
    server: &Server,
    index: LogIndex,
    term: Term,
) -> Uncommitted {
    // A leader commits by its own count, even if its term is over. For another node's entry only a leader of that
    // node's term, or of a later one, matters.
    let since = server.hard_state().current_term;
    let leader = server
        .node()
        .filter(|node| node.is_leader())
        .or_else(|| running_leader(world, since));
    let Some(node) = leader else {
        return Uncommitted::NoLeader(Box::new(leader_why(world, witness, since)));
    };

    let leader = node.id();
    let found = node.log().term_at(index);
    if found != Some(term) || with_lookalikes(server, index, world).contains(leader) {
        return Uncommitted::NotOnLeader {
            leader,
            leader_term: node.current_term(),
            found,
        };
    }
    if world.is_trace() {
        return Uncommitted::Unseen { leader };
    }

    let on = Count::by_leader(node, index);
    let is_older =
        term < node.current_term() && !node.policy().contains(RuleChange::CommitPriorTerm);
    // In these two cases, the explanation would tell how the leader commits the entry.
    if let Some(by) = witness.successor(node.current_term())
        && (is_older || on.is_quorum())
    {
        return Uncommitted::Replaced { leader, on, by };
    }

    match node.next_commit() {
        Some(NextCommit::StopsAt {
            index: at,
            entry_term,
        }) if on.is_quorum() => Uncommitted::Stopped {
            leader,
            on,
            at,
            entry_term,
        },
        _ if is_older => older_term(world, node, index, holders(server, index, world)),
        _ if on.is_quorum() => Uncommitted::AtNextAnswer { leader, on },
        _ => Uncommitted::TooFew {
            leader,
            on,
            missing: missing(world, leader, on.others()),
        },
    }
}

fn older_term(
    world: &World,
    node: &Node<SharedCommand>,
    index: LogIndex,
    keeping: NodeSet,
) -> Uncommitted {
    let leader = node.id();
    let own_entry = first_own(node).map(|first| (first, Count::by_leader(node, first)));

    Uncommitted::OlderTerm {
        leader,
        on: Count::by_leader(node, index),
        current_term: node.current_term(),
        own: own_entry,
        missing: own_entry.map(|(_, on)| missing(world, leader, on.others())),
        stored: Count::of_copies(keeping, *node.configuration(), node.policy()),
        is_safe: false,
    }
}

/// The copies for which the commit of an entry waits: for an entry of an earlier term, those of the leader's first.
pub(super) fn awaited_copies(node: &Node<SharedCommand>, index: LogIndex) -> Count {
    Count::by_leader(node, first_own(node).map_or(index, |own| own.max(index)))
}

/// The first entry of the leader's own term.
fn first_own(node: &Node<SharedCommand>) -> Option<LogIndex> {
    let last = node.log().last_index();
    (!node.lacks_own_entry()).then(|| node.log().first_index_of_term_at(last))
}

/// The reasons for which a leader does not know that these servers have an entry.
pub(super) fn missing(world: &World, leader: NodeId, others: NodeSet) -> MissingCopies {
    let own_disk = others.contains(leader);
    let writing_leader = if own_disk { world.server(leader) } else { None };
    let unsent = writing_leader.is_some_and(|server| server.raft().write_before_send);

    let mut missing = MissingCopies {
        own_disk,
        own_hangs: writing_leader.is_some_and(Server::disk_hangs),
        check_quorum: writing_leader.is_some_and(|server| {
            server.raft().check_quorum && reaches_commit_quorum(world, server)
        }),
        unsent,
        hung: NodeSet::EMPTY,
        down: NodeSet::EMPTY,
        paused: NodeSet::EMPTY,
        cut: NodeSet::EMPTY,
        under_way: NodeSet::EMPTY,
    };

    for id in others.iter().filter(|&id| id != leader) {
        let group = match PresentFault::of(id, leader, world) {
            Some(PresentFault::Paused) => &mut missing.paused,
            Some(PresentFault::Down) => &mut missing.down,
            Some(PresentFault::CutOff(_)) => &mut missing.cut,
            Some(PresentFault::DiskHangs) => &mut missing.hung,
            _ if unsent => continue,
            Some(
                PresentFault::SlowDisk(_)
                | PresentFault::SlowLink(..)
                | PresentFault::LossyLink(..),
            )
            | None => &mut missing.under_way,
        };
        group.insert(id);
    }
    missing
}

fn reaches_commit_quorum(world: &World, leader: &Server) -> bool {
    leader.node().is_some_and(|node| {
        let reached = dry_run::in_reach(world, leader.id());
        Count::new(reached, node.configuration().for_commits()).is_quorum()
    })
}
