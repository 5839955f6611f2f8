//! Leadership transfer (dissertation §3.10): a leader stops taking commands, brings a chosen
//! follower up to date, and orders it to campaign at once.

use super::durability::SendAfter;
use super::effect::{Effect, Output, Refusal, RequestId};
use super::leader::Leader;
use super::lease::Promise;
use super::message::Body;
use super::node::{Node, Role};
use super::rule::Rule;
use super::state::State;
use super::types::{NodeId, Term};
use super::wrong;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct Transfer {
    pub(super) to: NodeId,
    pub(super) timeout_now_sent: bool,
}

impl Transfer {
    /// The leader takes no commands, so that the chosen follower can catch up.
    pub(super) fn refuse<C>(self, request: RequestId, out: &mut Output<C>) {
        let to = self.to;
        out.rules.push(Rule::TransferUnderWay { to });
        out.effects.push(Effect::Refuse {
            request,
            refusal: Refusal::HandsOver { to },
        });
    }
}

impl<C: Clone> State<C> {
    /// Only another voter can take over.
    ///
    /// Like etcd, the leader ignores a request for the transfer that is under way. Starting its
    /// timeout again would block writes, and put off CheckQuorum.
    pub(super) fn transfer_leadership(
        &mut self,
        leader: &mut Leader,
        to: NodeId,
        out: &mut Output<C>,
    ) {
        let is_repeated = leader.transfer.is_some_and(|transfer| transfer.to == to);
        if is_repeated || to == self.id || !self.configuration.voters().contains(to) {
            return;
        }
        leader.transfer = Some(Transfer {
            to,
            timeout_now_sent: false,
        });
        out.rules.push(Rule::StartTransfer { to });
        // The leader aborts the transfer when this timer fires.
        out.effects.push(Effect::ArmElectionTimer);
        self.transfer_when_caught_up(leader, out);
    }

    /// Orders the chosen follower to campaign once it has the whole log.
    pub(super) fn transfer_when_caught_up(&mut self, leader: &mut Leader, out: &mut Output<C>) {
        if let Some(transfer) = &mut leader.transfer
            && !transfer.timeout_now_sent
            && leader.progress[transfer.to.index()].match_index() >= self.log.last_index()
        {
            transfer.timeout_now_sent = true;
            out.rules.push(Rule::SendTimeoutNow { to: transfer.to });
            self.send(SendAfter::HardState, transfer.to, Body::TimeoutNow);
            if wrong::keeps_lease(self.settings.policy) {
                return;
            }
            leader.lease.give_away();
        }
    }

    pub(super) fn abort_transfer(&mut self, leader: &mut Leader, out: &mut Output<C>) {
        if wrong::keeps_transfer(self.settings.policy) {
            return;
        }
        if let Some(Transfer { to, .. }) = leader.transfer.take() {
            out.rules.push(Rule::AbortTransfer { to });
            self.advance_membership(leader, out);
        }
    }
}

impl<C: Clone> Node<C> {
    /// The follower campaigns without PreVote, although it hears from a leader.
    pub(super) fn timeout_now(&mut self, from: NodeId, term: Term, out: &mut Output<C>) {
        let follows = term == self.current_term() && self.role == Role::Follower;
        if follows && self.may_campaign() {
            out.rules.push(Rule::TakeOver { from });
            self.state.forget_leader(out);
            // The leader gave up its lease before it sent TimeoutNow.
            self.state.promise = Promise::None;
            self.campaign(true, out);
        }
    }
}
