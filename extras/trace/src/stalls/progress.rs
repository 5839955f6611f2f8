//! Follows a run to its end, and notes when each part of the cluster last moved.

use std::collections::BTreeMap;

use flotilla_raft::{LogIndex, NodeId, NodeSet, ObservedRole, Term, Time};
use flotilla_simulator::sim::{NodeEvent, NodeState, Observed, Recording};

use super::{MANY_ELECTIONS, QUIET};
use crate::event::TraceEvent;

/// The time of the last line with each field. An absent field keeps its value, which must not look like a stall.
#[derive(Clone, Copy, Default, Debug)]
pub(crate) struct LastPrinted {
    pub(super) role: Option<Time>,
    pub(super) term: Option<Time>,
    pub(super) commit: Option<Time>,
}

impl LastPrinted {
    /// `epoch` is the time of the first line in µs.
    pub(crate) fn among(lines: &[TraceEvent], epoch: u64) -> Self {
        let last = |has_field: fn(&&TraceEvent) -> bool| {
            let line = lines.iter().rfind(has_field)?;
            Some(Time(line.micros - epoch))
        };
        Self {
            role: last(|line| line.role.is_some()),
            term: last(|line| line.term.is_some()),
            commit: last(|line| line.commit.is_some()),
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub(super) struct TracePosition {
    /// The number of the event; 0 is the start.
    pub(super) event: u64,
    pub(super) at: Time,
}

pub(super) struct NodeProgress<'r> {
    pub(super) id: NodeId,
    pub(super) state: &'r NodeState,
    pub(super) is_up: bool,
    /// The term of each entry, and the moment at which the node stored it.
    pub(super) log: Vec<(Term, TracePosition)>,
    /// The start of each election or PreVote round, with the node's term then.
    pub(super) campaigns: Vec<(TracePosition, Term)>,
    /// Its last line other than that of a crash.
    pub(super) last_active: TracePosition,
    pub(super) role_changed: TracePosition,
    pub(super) log_changed: TracePosition,
    pub(super) commit_changed: TracePosition,
    pub(super) applied_changed: TracePosition,
}

impl NodeProgress<'_> {
    pub(super) const fn term(&self) -> Term {
        self.state.hard_state.current_term
    }

    pub(super) const fn standing(&self) -> (NodeId, ObservedRole, Term) {
        (self.id, self.state.role, self.term())
    }

    pub(super) const fn is_campaigning(&self) -> bool {
        matches!(
            self.state.role,
            ObservedRole::Candidate | ObservedRole::PreCandidate
        )
    }

    /// `false` if the node has given the leader up. With PreVote, it does so without a higher term, and may be a
    /// follower between its rounds.
    pub(super) fn may_follow(&self, leader: &Self, now: Time) -> bool {
        let unanswered = self.campaigns_since(leader.last_active);
        let is_recent = unanswered
            .last()
            .is_some_and(|(last, _)| now.since(last.at) <= QUIET);
        let keeps_asking = unanswered.len() >= MANY_ELECTIONS && is_recent;
        self.term() <= leader.term()
            && self.state.role != ObservedRole::PreCandidate
            && !keeps_asking
    }

    pub(super) fn campaigns_since(&self, since: TracePosition) -> &[(TracePosition, Term)] {
        &self.campaigns[self.campaigns.partition_point(|(start, _)| *start < since)..]
    }

    pub(super) const fn last(&self) -> LogIndex {
        LogIndex(self.log.len() as u64)
    }

    /// The last index up to which both logs have the same terms.
    pub(super) fn shared_with(&self, other: &Self) -> LogIndex {
        let pairs = self.log.iter().zip(&other.log);
        LogIndex(pairs.take_while(|(own, others)| own.0 == others.0).count() as u64)
    }
}

/// The votes in one term.
#[derive(Default)]
pub(super) struct TermVotes {
    /// The time at which each candidate began.
    pub(super) starts: BTreeMap<NodeId, Time>,
    /// The voters of each candidate.
    pub(super) voters: BTreeMap<NodeId, NodeSet>,
}

#[derive(Default)]
pub(super) struct ClusterProgress<'r> {
    pub(super) nodes: BTreeMap<NodeId, NodeProgress<'r>>,
    /// The leader that a majority has not given up.
    pub(super) leader: Option<NodeId>,
    pub(super) leader_changed: TracePosition,
    /// The moments at which a leader was elected.
    pub(super) victories: Vec<TracePosition>,
    /// The elections after the last one that had a winner.
    pub(super) elections: BTreeMap<Term, TermVotes>,
    /// The moment at which each entry was first committed.
    pub(super) commits: Vec<TracePosition>,
    /// The highest term that had a leader.
    pub(super) led: Term,
    pub(super) last_restart: TracePosition,
}

impl<'r> ClusterProgress<'r> {
    pub(super) fn of(recording: &'r Recording) -> Self {
        let mut progress = Self::default();
        for (id, state) in &recording.start {
            let node = NodeProgress {
                id: *id,
                state,
                is_up: true,
                log: Vec::new(),
                campaigns: Vec::new(),
                last_active: TracePosition::default(),
                role_changed: TracePosition::default(),
                log_changed: TracePosition::default(),
                commit_changed: TracePosition::default(),
                applied_changed: TracePosition::default(),
            };
            progress.nodes.insert(*id, node);
            progress.take(TracePosition::default(), *id, &NodeEvent::State, state);
        }
        for (event, observation) in (1..).zip(&recording.events) {
            if let Observed::Node { node, seen, state } = &observation.what {
                let at = observation.at;
                progress.take(TracePosition { event, at }, *node, seen, state);
            }
        }
        progress
    }

    pub(super) fn running(&self) -> impl Iterator<Item = &NodeProgress<'r>> + Clone {
        self.nodes.values().filter(|node| node.is_up)
    }

    pub(super) fn last_commit(&self) -> TracePosition {
        self.commits.last().copied().unwrap_or_default()
    }

    fn take(&mut self, now: TracePosition, id: NodeId, seen: &NodeEvent, state: &'r NodeState) {
        let Some(node) = self.nodes.get_mut(&id) else {
            return;
        };
        let old = std::mem::replace(&mut node.state, state);
        node.is_up = !matches!(seen, NodeEvent::Crashed | NodeEvent::Wiped);
        if node.is_up {
            node.last_active = now;
        }
        if *seen == NodeEvent::Restarted {
            self.last_restart = now;
        }
        if node.is_campaigning()
            && (old.role != state.role || old.hard_state.current_term != node.term())
        {
            node.campaigns.push((now, node.term()));
        }

        if let Some(change) = &state.log {
            node.log.truncate(change.first.0 as usize - 1);
            node.log
                .extend(change.terms.iter().map(|&term| (term, now)));
            node.log_changed = now;
        }
        if old.role != state.role {
            node.role_changed = now;
        }
        if old.commit != state.commit {
            node.commit_changed = now;
        }
        if old.applied != state.applied {
            node.applied_changed = now;
        }

        let committed = state.commit.min(node.last()).0 as usize;
        self.commits.resize(committed.max(self.commits.len()), now);

        let term = state.hard_state.current_term;
        if state.role == ObservedRole::Leader && term > self.led {
            self.led = term;
            self.victories.push(now);
            self.elections.retain(|&later, _| later > term);
        } else if term > self.led {
            let election = self.elections.entry(term).or_default();
            if state.role == ObservedRole::Candidate && !election.starts.contains_key(&id) {
                election.starts.insert(id, now.at);
            }
            if let Some(candidate) = state.hard_state.voted_for {
                election.voters.entry(candidate).or_default().insert(id);
            }
        }

        let leader = self.find_leader(now.at);
        if leader != self.leader {
            self.leader = leader;
            self.leader_changed = now;
        }
    }

    fn find_leader(&self, now: Time) -> Option<NodeId> {
        let leaders = self
            .running()
            .filter(|node| node.state.role == ObservedRole::Leader);
        let leader = leaders.max_by_key(|node| node.term())?;
        let loyal = self.running().filter(|node| node.may_follow(leader, now));
        let loyal = loyal.map(|node| node.id).collect();
        leader
            .state
            .configuration
            .is_quorum(loyal)
            .then_some(leader.id)
    }
}
