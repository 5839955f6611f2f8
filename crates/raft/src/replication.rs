//! The leader's side of log replication with AppendEntries (§5.3).

use std::ops::ControlFlow::Continue;

use super::durability::SendAfter;
use super::effect::{Effect, Output, RequestId};
use super::leader::{Leader, LeaderFlow};
use super::log::{Entry, Payload};
use super::message::{AppendResult, Body};
use super::node::{Node, Role};
use super::rule::Rule;
use super::state::State;
use super::types::{LogIndex, NodeId, NodeSet, Term};
use super::wrong;

/// Sending entries and heartbeats.
impl<C: Clone> State<C> {
    /// Leaders: "if command received from client: append entry to local log, respond after entry
    /// applied to state machine" (Figure 2).
    #[inline]
    pub(super) fn propose(
        &mut self,
        leader: &mut Leader,
        proposals: impl IntoIterator<Item = (RequestId, C)>,
        out: &mut Output<C>,
    ) {
        let mut appended = false;
        for (request, command) in proposals {
            if let Some(transfer) = leader.transfer {
                transfer.refuse(request, out);
            } else {
                let index = self.leader_append(leader, Payload::Command(command), out);
                leader.proposals.push_back((index, request));
                appended = true;
            }
        }
        if appended {
            self.replicate_to_all(leader, out);
        }
    }

    pub(super) fn leader_append(
        &mut self,
        leader: &mut Leader,
        payload: Payload<C>,
        out: &mut Output<C>,
    ) -> LogIndex {
        let index = self.log.last_index().next();
        out.rules.push(Rule::LeaderAppend { index });
        leader.last_append_at = self.now;
        let term = self.current_term();
        self.append_to_log(Entry { term, payload }, out)
    }

    /// The servers that get the leader's log: the other members, and those that a change removes.
    pub(super) fn peers(&self, leader: &Leader) -> NodeSet {
        let mut peers = self.configuration.members().union(leader.changes.leaving());
        peers.remove(self.id);
        peers
    }

    pub(super) fn replicate_to_all(&mut self, leader: &mut Leader, out: &mut Output<C>) {
        for peer in self.peers(leader).iter() {
            self.replicate_to(leader, peer, out);
        }
    }

    /// Leaders: "if last log index ≥ nextIndex for a follower: send AppendEntries RPC with log
    /// entries starting at nextIndex" (Figure 2).
    pub(super) fn replicate_to(&mut self, leader: &mut Leader, peer: NodeId, out: &mut Output<C>) {
        if self.needs_snapshot(leader, peer) {
            return self.start_snapshot(leader, peer, out);
        }
        let last = self.last_to_send();
        while let progress = &leader.progress[peer.index()]
            && last >= progress.next_index()
            && progress.may_send_entries(self.settings.max_inflight)
        {
            self.send_append_entries(leader, peer, self.settings.max_batch);
        }
    }

    fn last_to_send(&self) -> LogIndex {
        let last = if self.settings.write_before_send {
            self.durability.durable_index()
        } else {
            self.log.last_index()
        };
        wrong::last_to_send(self.settings.policy, last)
    }

    /// Without entries, the message is a heartbeat.
    fn send_append_entries(&mut self, leader: &mut Leader, peer: NodeId, max_entries: usize) {
        let last = self.last_to_send();
        let progress = &mut leader.progress[peer.index()];
        let prev_log_index = progress.next_index().previous();
        let max_entries = max_entries.min(last.0.saturating_sub(prev_log_index.0) as usize);
        let entries = self.log.slice(progress.next_index(), max_entries);
        if !entries.is_empty() {
            progress.entries_sent(LogIndex(prev_log_index.0 + entries.len() as u64));
        }
        let body = Body::AppendEntries {
            prev_log_index,
            prev_log_term: self.log.term_at(prev_log_index).unwrap_or_default(),
            entries,
            leader_commit: self.commit_index,
            round: leader.reads.round(),
        };
        self.send(SendAfter::HardState, peer, body);
    }

    /// Leaders send heartbeats "during idle periods to prevent election timeouts" (Figure 2). They
    /// also carry the commit index, and their answers reveal lost messages.
    pub(super) fn heartbeat_timeout(&mut self, leader: &mut Leader, out: &mut Output<C>) {
        out.effects.push(Effect::ArmHeartbeatTimer);
        wrong::drop_stuck_entries(self, leader, out);
        self.abort_stuck_change(leader, out);
        if leader.reads.wait_for_next_round() || self.settings.lease.is_some() {
            self.begin_round(leader);
        }
        for peer in self.peers(leader).iter() {
            leader.progress[peer.index()].before_heartbeat(|| leader.reads.begin_round());
            self.heartbeat(leader, peer, out);
        }
    }

    /// Sends an AppendEntries even if there is nothing to replicate. It carries entries only for a
    /// probe that is due. A follower that needs a snapshot gets the next chunk instead, unless it
    /// has left the cluster.
    pub(super) fn heartbeat(&mut self, leader: &mut Leader, peer: NodeId, out: &mut Output<C>) {
        if wrong::omits_heartbeats(self.settings.policy) {
            return;
        }
        let progress = &leader.progress[peer.index()];
        if progress.outgoing_snapshot().is_some() && self.peers(leader).contains(peer) {
            if !self.hears(leader, peer) {
                self.renew_snapshot(leader, peer, out);
            }
            return self.send_chunk(leader, peer);
        }
        if self.needs_snapshot(leader, peer) {
            return self.start_snapshot(leader, peer, out);
        }
        let probes = progress.is_probing() && progress.may_send_entries(self.settings.max_inflight);
        let max_entries = if probes { self.settings.max_batch } else { 0 };
        self.send_append_entries(leader, peer, max_entries);
    }

    pub(super) fn heartbeat_all(&mut self, leader: &mut Leader, out: &mut Output<C>) {
        for peer in self.peers(leader).iter() {
            self.heartbeat(leader, peer, out);
        }
    }
}

impl<C: Clone> Node<C> {
    /// Passes a follower's reply to `handle`, unless it is outdated: it is of an earlier term, its
    /// sender has left, or this server no longer leads. Every other reply, even a refusal, shows that
    /// the follower is in reach and in this term.
    #[inline]
    pub(super) fn follower_reply(
        &mut self,
        from: NodeId,
        term: Term,
        round: u64,
        out: &mut Output<C>,
        handle: impl FnOnce(&mut State<C>, &mut Leader, &mut Output<C>) -> LeaderFlow,
    ) {
        let state = &mut self.state;
        let is_stale = term < state.current_term();
        let is_stale = wrong::is_stale_reply(state.settings.policy, is_stale);

        if let Role::Leader(leader) = &mut self.role
            && !is_stale
            && state.peers(leader).contains(from)
        {
            leader.progress[from.index()].answered(round, state.now);
            leader.heard.insert(from);
            if handle(state, leader, out).is_break() {
                return self.become_follower(out);
            }

            state.transfer_when_caught_up(leader, out);
            state.renew_lease(leader);
            state.confirm_reads(leader, out);
        }
    }
}

/// The replies to AppendEntries.
impl<C: Clone> State<C> {
    #[inline]
    pub(super) fn append_entries_reply(
        &mut self,
        leader: &mut Leader,
        from: NodeId,
        result: AppendResult,
        round: u64,
        out: &mut Output<C>,
    ) -> LeaderFlow {
        let result = wrong::received_result(self, leader, from, result);
        match result {
            AppendResult::Matched { match_index } => {
                wrong::lower_match_index(self, leader, from, match_index);
                self.follower_matched(leader, from, match_index, out)?;
            }
            AppendResult::Conflict {
                prev_log_index,
                conflict_term,
                conflict_index,
            } => {
                let conflict = (conflict_term, conflict_index);
                self.back_up(leader, from, prev_log_index, conflict, round, out);
            }
            // The follower has refused a message of this server's earlier leadership.
            AppendResult::StaleTerm => {}
        }

        self.replicate_to(leader, from, out);
        Continue(())
    }

    /// "If successful: update nextIndex and matchIndex for follower" (Figure 2).
    #[inline]
    pub(super) fn follower_matched(
        &mut self,
        leader: &mut Leader,
        of: NodeId,
        match_index: LogIndex,
        out: &mut Output<C>,
    ) -> LeaderFlow {
        if leader.progress[of.index()].matched(match_index) {
            out.rules.push(Rule::MatchAdvanced { of, match_index });
            self.advance_commit_index(leader, out)?;
            // A learner may have caught up now.
            self.advance_membership(leader, out);
        } else if leader.changes.waits_for(of) {
            // The learner may lack nothing, and have been silent until now.
            self.advance_membership(leader, out);
        }
        Continue(())
    }

    /// "If AppendEntries fails because of log inconsistency: decrement nextIndex and retry" (Figure
    /// 2), or a whole term at once: "the follower can include the term of the conflicting entry
    /// and the first index it stores for that term" (§5.3).
    fn back_up(
        &self,
        leader: &mut Leader,
        from: NodeId,
        prev_log_index: LogIndex,
        (conflict_term, conflict_index): (Option<Term>, LogIndex),
        round: u64,
        out: &mut Output<C>,
    ) {
        if wrong::ignores_refusal(self, leader, from, prev_log_index) {
            return;
        }

        let progress = &mut leader.progress[from.index()];
        if let Some(match_index) = progress.detect_loss(prev_log_index, round) {
            let of = from;
            out.rules
                .push(Rule::FollowerLostEntries { of, match_index });
        }
        if !progress.refusal_counts(prev_log_index) {
            return;
        }

        let next_index = match conflict_term {
            _ if !self.settings.fast_backup => prev_log_index,
            // If the leader has that term, too, the logs may agree up to its last entry of the
            // term.
            Some(term) => match self.log.last_index_up_to_term(term).min(prev_log_index) {
                last if self.log.term_at(last) == Some(term) => last.next().min(prev_log_index),
                _ => conflict_index,
            },
            None => conflict_index,
        };
        let next_index = wrong::backed_up(self, next_index);

        progress.back_up(next_index.min(prev_log_index));
        out.rules.push(Rule::BackUp {
            of: from,
            next_index: progress.next_index(),
        });
    }
}
