//! The state that only a leader has (Figure 2, "volatile state on leaders").

use std::collections::VecDeque;
use std::ops::ControlFlow;

use super::effect::{Effect, Output, Refusal, RequestId};
use super::lease::Lease;
use super::membership::PendingChanges;
use super::progress::Progress;
use super::reads::LeaderReads;
use super::rule::Rule;
use super::transfer::Transfer;
use super::types::{LogIndex, NodeId, NodeSet, Term, Time};

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Leader {
    /// `nextIndex` and `matchIndex`, indexed by [`NodeId::index`]. The leader ignores its own
    /// element.
    pub(super) progress: Vec<Progress>,
    /// The proposals whose entries are not yet applied, in order of index.
    pub(super) proposals: VecDeque<(LogIndex, RequestId)>,
    pub(super) reads: LeaderReads,
    pub(super) lease: Lease,
    /// The servers that have answered since the last quorum check.
    pub(super) heard: NodeSet,
    pub(super) transfer: Option<Transfer>,
    /// Only a wrong rule reads this.
    pub(super) last_append_at: Time,
    pub(super) changes: Box<PendingChanges>,
}

/// The result of a leader's function that may end the leadership. The function borrows the [`Leader`],
/// so its caller changes the role.
pub(super) type LeaderFlow = ControlFlow<StepDown>;

pub(super) struct StepDown;

impl Leader {
    /// The table of followers is empty.
    pub(super) fn new(now: Time) -> Self {
        Self {
            progress: Vec::new(),
            proposals: VecDeque::new(),
            reads: LeaderReads::default(),
            lease: Lease::default(),
            heard: NodeSet::EMPTY,
            transfer: None,
            last_append_at: now,
            changes: Box::default(),
        }
    }

    /// Extends the table of followers to all `members`, with `fresh` as new elements.
    pub(super) fn make_room(&mut self, members: NodeSet, fresh: &Progress) {
        let places = members.iter().last().map_or(0, |id| id.index() + 1);
        if self.progress.len() < places {
            self.progress.resize(places, fresh.clone());
        }
    }

    /// A follower of a recorded run has no match index.
    #[inline]
    pub(super) fn match_index(&self, of: NodeId) -> Option<LogIndex> {
        self.progress.get(of.index()).map(Progress::match_index)
    }

    /// Returns the request that waits for the entry at `index`, which is applied now.
    #[inline]
    pub(super) fn take_proposal(&mut self, index: LogIndex) -> Option<RequestId> {
        let proposal = self.proposals.pop_front_if(|(at, _)| *at == index);
        proposal.map(|(_, request)| request)
    }

    /// Stops the heartbeats, and gives up all unfinished requests.
    pub(super) fn step_down<C>(self, led: Term, out: &mut Output<C>) {
        out.rules.push(Rule::StepDown { led });
        out.effects.push(Effect::DisarmHeartbeatTimer);
        out.effects.push(Effect::ArmElectionTimer);
        for change in self.changes.into_waiting() {
            out.rules.push(Rule::DropChange { change });
        }
        let proposals = self.proposals.into_iter().map(|(_, request)| request);
        for request in proposals.chain(self.reads.into_local_requests()) {
            out.effects.push(Effect::Refuse {
                request,
                refusal: Refusal::Deposed,
            });
        }
    }
}
