//! CheckQuorum (dissertation §6.2): a leader that does not hear from a majority steps down. In
//! return, servers that hear from a leader ignore candidates (§4.2.3).
//!
//! Without CheckQuorum a stale leader never steps down by itself. Usually the answer to one of its
//! heartbeats deposes it, but it sends none to servers that joined after its time. Two rules of ours
//! keep it from blocking their elections: `hears_majority` and `shows_leader_is_stale`.

use std::ops::ControlFlow::{Break, Continue};

use super::effect::{Effect, Output};
use super::leader::{Leader, LeaderFlow, StepDown};
use super::message::{Body, Message};
use super::node::Node;
use super::rule::{CountedIn, Rule, VoteRefusal};
use super::state::State;
use super::types::{NodeId, Term};
use super::wrong;

impl<C: Clone> State<C> {
    pub(super) fn leader_timeout(
        &mut self,
        leader: &mut Leader,
        out: &mut Output<C>,
    ) -> LeaderFlow {
        self.abort_transfer(leader, out);
        if self.settings.check_quorum {
            self.check_quorum(leader, out)?;
        }
        Continue(())
    }

    /// If no majority has answered within an election timeout, the others may have elected a new
    /// leader.
    fn check_quorum(&self, leader: &mut Leader, out: &mut Output<C>) -> LeaderFlow {
        let mut heard = std::mem::take(&mut leader.heard);
        heard.insert(self.id);
        let configuration = self.configuration.for_commits();
        if configuration.is_quorum(heard) {
            out.effects.push(Effect::ArmElectionTimer);
            return Continue(());
        }
        out.rules.push(Rule::QuorumLost {
            heard,
            needed: configuration.majority() as u8,
            of: CountedIn(configuration),
        });
        Break(StepDown)
    }

    /// Returns `true` if the follower has answered within the longest election timeout. In a healthy
    /// cluster, the gap between two answers may exceed the shortest one.
    pub(super) fn hears(&self, leader: &Leader, follower: NodeId) -> bool {
        leader
            .progress
            .get(follower.index())
            .is_some_and(|progress| {
                self.now.since(progress.heard_at()) < self.settings.election_timeout_max
            })
    }

    fn hears_majority(&self, leader: &Leader) -> bool {
        let is_heard = |&id: &NodeId| id == self.id || self.hears(leader, id);
        let heard = self.configuration.electorate().iter().filter(is_heard);
        self.configuration.for_commits().is_quorum(heard.collect())
    }

    /// Also refuses the reads that this server had forwarded to the leader.
    pub(super) fn forget_leader(&mut self, out: &mut Output<C>) {
        self.leader_id = None;
        self.leader_heard_at = None;
        self.refuse_forwarded_reads(out);
    }
}

impl<C: Clone> Node<C> {
    /// The leader, if this server has heard from it so recently that no other server can have started
    /// a fair election. A leader is live while a majority answers it.
    pub(super) fn live_leader(&self) -> Option<NodeId> {
        let state = &self.state;
        let is_recent = |at| state.now.since(at) < state.settings.election_timeout_min;
        let is_live = match self.as_leader() {
            // With CheckQuorum, it steps down when the majority is gone.
            Some(leader) => state.settings.check_quorum || state.hears_majority(leader),
            None => state.leader_heard_at.is_some_and(is_recent),
        };
        if is_live { state.leader_id } else { None }
    }

    /// Returns `true` if a candidate that is no member has an entry of a later term than the live
    /// leader's. Then a later leader was elected, and no heartbeat will bring the news. A removed
    /// server has no entry that is newer than the term of a healthy cluster.
    fn shows_leader_is_stale(&self, candidate: NodeId, last_log_term: Term) -> bool {
        last_log_term > self.current_term()
            && !self.configuration().members().contains(candidate)
            && self.live_leader().is_some()
    }

    /// Returns `true` if this server adopts the higher term of `message`. A PreVote spreads no term.
    /// While a leader is live, servers ignore candidates without a vote, which were probably removed
    /// and do not know it yet. With CheckQuorum or leases, they ignore all candidates (dissertation
    /// §4.2.3).
    pub(super) fn adopts_term_of(&self, message: &Message<C>) -> bool {
        if wrong::ignores_term_of(self.policy(), message) {
            return false;
        }

        match message.body {
            Body::PreVote { last_log_term, .. } | Body::RequestVote { last_log_term, .. }
                if self.shows_leader_is_stale(message.from, last_log_term) =>
            {
                true
            }
            Body::PreVote { .. } => false,
            Body::RequestVote { transfer, .. } => {
                let settings = &self.state.settings;
                let sticks = settings.check_quorum
                    || settings.lease.is_some()
                    || !self.configuration().is_voter(message.from);
                let is_free = || self.live_leader().is_none() && self.promise_left().is_none();
                transfer || !sticks || is_free()
            }
            _ => true,
        }
    }

    /// The reason to refuse a candidate of `term` for the sake of a leader.
    pub(super) fn refusal_for_leader(&self, term: Term, transfer: bool) -> Option<VoteRefusal> {
        // The term is still higher only if `adopts_term_of` has ignored the candidate.
        if term > self.current_term()
            && let Some(leader) = self.live_leader()
        {
            return Some(VoteRefusal::LiveLeader { leader });
        }

        // A leader may hold a lease. If it ordered this election itself, it has given the lease up.
        if transfer {
            return None;
        }
        let left = self.promise_left()?;
        Some(VoteRefusal::Promised { left })
    }
}
