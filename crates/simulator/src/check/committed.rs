//! Knows which entries are committed, as a fact about the cluster. No server needs to know it.
//!
//! An entry is committed once a majority has stored it during the entry's own term. The entries before it in that log
//! are committed with it (§5.3, §5.4.2). If changed rules require another number of copies, that number counts.

use flotilla_raft::{Log, LogIndex, Node, NodeId, RuleChange, SharedVec, Term};

use super::Count;
use crate::sim::kv::SharedCommand;
use crate::sim::{Config, Happening, Server, World};

/// Number of [`OwnTermCopy`] records that are kept. More arise only while many terms pass without a commit.
const COPIES: usize = 64;

/// The terms of the first entries of a log. It only grows.
#[derive(Clone, Debug, Default)]
pub struct TermPrefix {
    pub last: LogIndex,
    /// In the order of the log.
    terms: SharedVec<TermStart>,
}

#[derive(Clone, Copy, Debug)]
struct TermStart {
    term: Term,
    first: LogIndex,
    /// The prefix ended here before it got an entry of this term.
    previous_last: LogIndex,
}

impl TermPrefix {
    /// Adds the entries of `log` after the last one, up to `last`.
    pub fn extend(&mut self, log: &Log<SharedCommand>, last: LogIndex) {
        for index in (self.last.0 + 1..=last.0).map(LogIndex) {
            let last_term = self.terms.last().map(|start| start.term);
            if let Some(term) = log.term_at(index)
                && Some(term) != last_term
            {
                self.terms.push(TermStart {
                    term,
                    first: index,
                    previous_last: self.last,
                });
            }
        }
        self.last = self.last.max(last);
    }

    pub fn term_at(&self, index: LogIndex) -> Option<Term> {
        let start = self.terms.get(self.terms_up_to(index).checked_sub(1)?)?;
        (index <= self.last).then_some(start.term)
    }

    /// `true` if the prefix got this entry only together with one of a later term.
    pub fn came_with_later_term(&self, index: LogIndex) -> bool {
        let next = self.terms.get(self.terms_up_to(index));
        next.is_some_and(|next| next.previous_last < index)
    }

    /// The number of terms that begin at or before this index.
    fn terms_up_to(&self, index: LogIndex) -> usize {
        let mut low = 0;
        let mut high = self.terms.len();
        while low < high {
            let middle = low.midpoint(high);
            match self.terms.get(middle) {
                Some(start) if start.first <= index => low = middle + 1,
                _ => high = middle,
            }
        }
        low
    }
}

/// The entries of a term that a server received during that term.
#[derive(Clone, Copy, Debug)]
struct OwnTermCopy {
    server: NodeId,
    term: Term,
    /// The leader whose entries these are. `None` if the server did not know it.
    leader: Option<NodeId>,
    /// No entry before this one is of the term. A changed rule can shift the term in one log.
    first: LogIndex,
    written: LogIndex,
    /// The last of these entries that has reached the disk, or 0.
    stored: LogIndex,
}

impl OwnTermCopy {
    fn has_stored(&self, index: LogIndex) -> bool {
        (self.first..=self.stored).contains(&index)
    }

    /// `true` if the same server now has other entries of this term.
    fn is_replaced_by(&self, new: &Self) -> bool {
        (self.server, self.term) == (new.server, new.term)
            && !(self.first == new.first && self.has_leader_of(new))
    }

    fn has_leader_of(&self, other: &Self) -> bool {
        let leaders = self.leader.zip(other.leader);
        leaders.is_none_or(|(one, other)| one == other)
    }
}

#[derive(Clone, Debug, Default)]
pub struct CommittedEntries {
    pub prefix: TermPrefix,
    /// The copies of entries after the `prefix`. A copy still counts when its server has moved to a later term.
    copies: Vec<OwnTermCopy>,
}

impl CommittedEntries {
    /// Takes the scenario's word for each `commit`, and counts the logs that end in their server's term.
    pub fn at_start(world: &World) -> Self {
        let mut committed = Self::default();
        for start in &world.config().start {
            if let Some(server) = world.server(start.id) {
                committed.prefix.extend(server.log(), start.commit);
                committed.count(world, server);
            }
        }
        committed
    }

    /// Counts the copies that this happening of the world's last event may have changed.
    #[inline]
    pub fn look(&mut self, world: &World, happening: &Happening) {
        if let Happening::Wrote {
            node, log: Some(_), ..
        }
        | Happening::Durable { node, .. }
        | Happening::Crashed(node) = *happening
            && let Some(server) = world.server(node)
        {
            self.count(world, server);
        }
    }

    /// The index and the term of the last committed entry.
    pub fn last(&self) -> Option<(LogIndex, Term)> {
        let index = self.prefix.last;
        Some((index, self.prefix.term_at(index)?))
    }

    fn count(&mut self, world: &World, server: &Server) {
        // A recorded run does not show every write to a disk.
        if world.is_trace() {
            return;
        }
        self.note_written(world, server);
        let log = server.log();
        for place in 0..self.copies.len() {
            let copy = &mut self.copies[place];
            let stored = copy.written.min(server.durable_index());
            if copy.server == server.id()
                && stored > copy.stored
                && log.term_at(stored) == Some(copy.term)
            {
                copy.stored = stored;
                let copy = *copy;
                let last = self.last_on_quorum(world, server, copy);
                self.prefix.extend(log, last);
            }
        }
        let last = self.prefix.last;
        self.copies.retain(|copy| copy.written > last);
    }

    fn note_written(&mut self, world: &World, server: &Server) {
        let term = server.hard_state().current_term;
        let log = server.log();
        if log.last_term() != term {
            return;
        }

        // A snapshot hides where the term begins.
        let (_, snapshot_term) = log.base();
        let first = if can_mix_logs(world.config()) && snapshot_term != term {
            log.first_index_of_term_at(log.last_index())
        } else {
            LogIndex::ZERO
        };
        let new = OwnTermCopy {
            server: server.id(),
            term,
            leader: server.node().and_then(Node::leader),
            first,
            written: log.last_index(),
            stored: LogIndex::ZERO,
        };

        self.copies.retain(|copy| !copy.is_replaced_by(&new));
        if new.written <= self.prefix.last {
            return;
        }
        let mut copies = self.copies.iter_mut();
        if let Some(copy) = copies.find(|copy| (copy.server, copy.term) == (server.id(), term)) {
            copy.written = new.written;
            return;
        }
        if self.copies.len() == COPIES {
            self.copies.remove(0);
        }
        self.copies.push(new);
    }

    /// The last entry in the server's `own` copy that a quorum of its configuration has stored; or 0.
    fn last_on_quorum(&self, world: &World, server: &Server, own: OwnTermCopy) -> LogIndex {
        let members = world.configuration_of(server);
        let policy = world.config().raft.policy;
        let copies = self.copies.iter().filter(|copy| copy.term == own.term);
        let has_wipe = world.servers().iter().any(Server::was_wiped);
        // Two leaders of one term may both append a no-op at the same index.
        let is_same_entry = |copy: &OwnTermCopy, index| {
            let entry = || world.server(copy.server)?.log().get(index);
            if copy.has_leader_of(&own) {
                // A follower keeps the entry of a rival leader that has the same index and term.
                !has_wipe || entry().is_none_or(|entry| !server.has_lookalike(index, entry))
            } else {
                entry().is_some_and(|entry| server.log().get(index) == Some(entry))
            }
        };

        let mut last = LogIndex::ZERO;
        for index in copies.clone().map(|copy| copy.stored.min(own.stored)) {
            let holders = copies
                .clone()
                .filter(|copy| copy.has_stored(index) && is_same_entry(copy, index));
            let holders = holders.map(|copy| copy.server).collect();
            if own.has_stored(index) && Count::of_copies(holders, members, policy).is_quorum() {
                last = last.max(index);
            }
        }
        last
    }
}

/// The changes whose verdict is a violation of Election Safety or Log Matching.
const MIX_LOGS: &[RuleChange] = &[
    RuleChange::ForgetTerm,
    RuleChange::ForgetVote,
    RuleChange::VoteClearedByHeartbeat,
    RuleChange::AppendWithoutTermCheck,
    RuleChange::AppendWithoutCheck,
    RuleChange::ConflictKeepsOldEntry,
    RuleChange::ConflictReplacesOneEntry,
    RuleChange::AppendDuplicates,
    RuleChange::AppendWithOwnTerm,
    RuleChange::VoteCountsForLowerTerm,
    RuleChange::VoteManyTimes,
    RuleChange::VoteAgainForNewerLog,
    RuleChange::LeadOnInHigherTerm,
    RuleChange::FollowerAppendsCommand,
    RuleChange::ElectionInSameTerm,
    RuleChange::OwnVoteNotRecorded,
    RuleChange::CountDuplicateVotes,
    RuleChange::CountStaleVotes,
    RuleChange::MajorityOfReplies,
    RuleChange::VoteClearedAfterPreVote,
    RuleChange::SnapshotKeepsConflictingLog,
];

/// `true` if these rules can give the logs different entries of one term.
fn can_mix_logs(config: &Config) -> bool {
    let policy = config.raft.policy;
    let elects_minority = (1..=config.nodes.len() / 2).contains(&usize::from(policy.vote_quorum()));
    !policy.is_correct()
        && (elects_minority || MIX_LOGS.iter().any(|&change| policy.contains(change)))
}
