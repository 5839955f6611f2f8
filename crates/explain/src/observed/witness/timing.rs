//! Measures whether an election that nobody won spent its time on disks or on the network.

use flotilla_raft::{NodeId, NodeSet, Span, Term, Time};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::{MessageHead, MessageSummary, Server, World};

use super::records::FailedElections;
use crate::observed::dry_run;

/// The election of one candidate, or its round of PreVotes. A request and an answer leave a server when its disk has
/// what they promise, so the time before that is spent on disks.
#[derive(Clone, Copy, Debug)]
pub(super) struct ElectionTiming {
    term: Term,
    pre_vote: bool,
    began: Time,
    /// The first request left its sender then.
    asked: Option<Time>,
    /// The first of the other voters decided to say yes then.
    decided: Option<Time>,
    /// The first answer left its sender then.
    answered: Option<Time>,
    /// Voters whose answer has arrived, or will not because a message was lost.
    over: NodeSet,
    /// Voters whose yes has arrived.
    yes: NodeSet,
}

impl ElectionTiming {
    pub(super) const fn new(term: Term, pre_vote: bool, began: Time) -> Self {
        Self {
            term,
            pre_vote,
            began,
            asked: None,
            decided: None,
            answered: None,
            over: NodeSet::EMPTY,
            yes: NodeSet::EMPTY,
        }
    }

    /// The candidate and the voter, if a message asks for a vote or answers that.
    pub(super) const fn parties(head: MessageHead) -> Option<(NodeId, NodeId)> {
        match head.says {
            MessageSummary::RequestVote { .. } | MessageSummary::PreVote { .. } => {
                Some((head.from, head.to))
            }
            MessageSummary::RequestVoteReply { .. } | MessageSummary::PreVoteReply { .. } => {
                Some((head.to, head.from))
            }
            _ => None,
        }
    }

    fn is_of(&self, head: MessageHead) -> bool {
        let of = match head.says {
            MessageSummary::PreVote { campaign_term, .. }
            | MessageSummary::PreVoteReply { campaign_term, .. } => (campaign_term, true),
            _ => (head.term, false),
        };
        of == (self.term, self.pre_vote)
    }

    /// Another voter decides to say yes.
    pub(super) fn decided(&mut self, term: Term, now: Time) {
        if term == self.term {
            self.decided.get_or_insert(now);
        }
    }

    pub(super) const fn began(&self) -> Time {
        self.began
    }

    /// A request or an answer leaves its sender.
    pub(super) fn sent(&mut self, head: MessageHead, now: Time) {
        if self.is_of(head) {
            let is_question = matches!(
                head.says,
                MessageSummary::RequestVote { .. } | MessageSummary::PreVote { .. }
            );
            if is_question {
                self.asked.get_or_insert(now)
            } else {
                self.answered.get_or_insert(now)
            };
        }
    }

    /// A request or an answer arrives.
    pub(super) fn came(&mut self, head: MessageHead) {
        let granted = match head.says {
            MessageSummary::RequestVoteReply { granted }
            | MessageSummary::PreVoteReply { granted, .. } => granted,
            _ => return,
        };
        if self.is_of(head) {
            self.over.insert(head.from);
            if granted {
                self.yes.insert(head.from);
            }
        }
    }

    /// A voter refuses, in whatever term its answer is.
    pub(super) fn refused(&mut self, voter: NodeId) {
        self.over.insert(voter);
    }

    /// The request to a voter or its answer is lost.
    pub(super) fn lost(&mut self, voter: NodeId, head: MessageHead) {
        if self.is_of(head) {
            self.over.insert(voter);
        }
    }

    /// The candidate's next election timeout passes. If the answers to come could still have made it win, the time was
    /// too short.
    pub(super) fn times_out(self, world: &World, candidate: NodeId, late: &mut FailedElections) {
        let Some(server) = world.server(candidate) else {
            return;
        };
        let Some(node) = server.node() else {
            return;
        };
        // With a disk that hangs, no timeout is long enough.
        if world.is_trace() || server.disk_hangs() {
            return;
        }

        let to_come: NodeSet = dry_run::in_reach(world, candidate)
            .difference(self.over)
            .iter()
            .filter(|&id| !world.server(id).is_some_and(Server::disk_hangs))
            .collect();
        if !Count::new(self.yes.union(to_come), *node.configuration()).is_quorum() {
            late.in_time += 1;
            return;
        }

        // The disks get the blame if they took at least half of the time.
        let now = world.now();
        let asking = self.asked.unwrap_or(now).since(self.began);
        let answering = self.decided.map_or(Span::ZERO, |decided| {
            self.answered.unwrap_or(now).since(decided)
        });
        let on_disks = asking + answering;
        if on_disks + on_disks >= now.since(self.began) {
            late.by_disks += 1;
        } else {
            late.by_network += 1;
        }
    }
}
