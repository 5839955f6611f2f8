//! Leases: a leader answers reads without a round of heartbeats (dissertation §6.4.1).
//!
//! **The rule.** A node that answers a leader thereby promises to vote for no one for a fixed time, the
//! setting [`promise`](super::Settings::promise). So a leader that a majority has answered knows that
//! no other node is elected for a while. During this *lease*, its commit index is the newest one, and it
//! answers reads at once. Without a lease, it needs a round of heartbeats ([`super::reads`]).
//!
//! **The assumption.** During a lease, no clock runs faster than another by more than the factor
//! [`ClockBound`]. Nothing else in Raft's safety depends on clocks.
//!
//! **The proof.** A leader *L* of term *t* answers a read under its lease. The lease began at the time
//! *s* of *L*'s clock, when *L* sent a round of heartbeats that a majority *Q* has answered. Suppose that
//! a node had already been elected in a term above *t*, and consider the first such election. A node *V*
//! of *Q* voted in it.
//!
//! 1. If *V* is *L*, then *L* stopped leading when it voted, and answers no reads. Otherwise *V* received
//!    the heartbeat before it voted, because it answered in term *t*.
//! 2. *V* received the heartbeat after *s*, and promised to vote for no one, not even for itself, for the
//!    time *E* of its own clock. Neither new terms nor other messages end the promise. A restarted node
//!    has forgotten its promise, so it promises anew.
//! 3. So *V* voted after its clock had advanced by more than *E* minus one microsecond, the tick of a
//!    clock. By the assumption, *L*'s clock had then advanced since *s* by more than this time divided by
//!    the bound. But *L* answers reads only while its clock has advanced by less. So the read came first.
//! 4. Votes that a leader orders with TimeoutNow do not wait for promises. Therefore a leader that has
//!    sent a TimeoutNow has no lease for the rest of its term: the message and the votes that follow it
//!    may be under way long after the leader has aborted the transfer. A TimeoutNow from a term below *t*
//!    leads to an election in a term of at most *t*.
//!
//! The proof holds across membership changes: either the majorities of the two configurations share a
//! node, or a majority of the new configuration has answered *L* after *s*.
//!
//! Like every read, a read under a lease needs a committed entry of the leader's own term.

use std::collections::VecDeque;
use std::fmt;

use super::effect::Output;
use super::leader::Leader;
use super::node::Node;
use super::rule::{NoLease, Rule, VoteRefusal};
use super::settings::Settings;
use super::state::State;
use super::types::{Span, Term, Time};
use super::wrong;

/// The factor 1: bounds are stored in millionths.
const ONE: u32 = 1_000_000;
const MAX_FACTOR: u32 = 1_000;

/// The largest factor by which one clock may run faster than another.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ClockBound(u32);

impl ClockBound {
    /// Rounds `factor` to millionths. Returns `None` unless it is from 1 to 1000.
    pub fn new(factor: f64) -> Option<Self> {
        (1.0..=f64::from(MAX_FACTOR))
            .contains(&factor)
            .then(|| Self((factor * f64::from(ONE)).round() as u32))
    }

    /// The factor: 1.0 if all clocks run alike.
    pub fn as_f64(self) -> f64 {
        f64::from(self.0) / f64::from(ONE)
    }

    /// The least time that a clock advances while another one advances by `span`.
    fn least_advance(self, span: Span) -> Span {
        let micros = u128::from(span.0) * u128::from(ONE) / u128::from(self.0);
        Span(micros as u64)
    }
}

impl Default for ClockBound {
    fn default() -> Self {
        Self(ONE + ONE / 4)
    }
}

impl fmt::Display for ClockBound {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.as_f64().fmt(f)
    }
}

#[derive(Clone, PartialEq, Eq, Hash, Default, Debug)]
pub(super) struct Lease {
    /// The rounds that no majority has answered yet, with the times at which the leader sent them.
    rounds: VecDeque<(u64, Time)>,
    /// The time at which the leader sent the latest round that a majority has answered.
    begins_at: Option<Time>,
    /// Set with the first TimeoutNow: from then on, another node can be elected at any time.
    given_away: bool,
}

impl Lease {
    pub(super) fn give_away(&mut self) {
        self.given_away = true;
    }

    fn left(&self, length: Span, now: Time) -> Result<Span, NoLease> {
        if self.given_away {
            return Err(NoLease::GivenAway);
        }
        let age = now.since(self.begins_at.ok_or(NoLease::NotYet)?);
        if age < length {
            Ok(Span(length.0 - age.0))
        } else {
            let ago = Span(age.0 - length.0);
            Err(NoLease::Expired { ago })
        }
    }
}

/// A server's latest promise to vote for no one.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) enum Promise {
    None,
    /// The server may have promised before it started. It promises anew with its first step, when it
    /// learns the time.
    Forgotten,
    Since(Time),
}

impl Promise {
    /// A server that has answered a leader has that leader's term on its disk.
    pub(super) fn at_start(settings: &Settings, term_on_disk: Term) -> Self {
        if settings.lease.is_some() && term_on_disk > Term::ZERO {
            Self::Forgotten
        } else {
            Self::None
        }
    }
}

/// The leader's side of leases.
impl<C: Clone> State<C> {
    /// The caller must send the heartbeats of this round now.
    pub(super) fn begin_round(&self, leader: &mut Leader) {
        let round = leader.reads.begin_round();
        let Some(length) = self.lease_length() else {
            return;
        };
        // Such old rounds can no longer begin a lease.
        let is_old = |(_, sent): &mut (u64, Time)| self.now.since(*sent) >= length;
        while leader.lease.rounds.pop_front_if(is_old).is_some() {}
        leader.lease.rounds.push_back((round, self.now));
        // A single server is its own majority.
        self.renew_lease(leader);
    }

    /// The lease counts from the latest round that a majority has answered.
    pub(super) fn renew_lease(&self, leader: &mut Leader) {
        if self.settings.lease.is_none() {
            return;
        }
        let confirmed = self.confirmed_round(leader);
        let lease = &mut leader.lease;
        while let Some((_, sent)) = lease.rounds.pop_front_if(|(round, _)| *round <= confirmed) {
            lease.begins_at = Some(sent);
        }
    }

    /// Returns `None` if leases are disabled.
    pub(super) fn lease_left(&self, leader: &Leader) -> Option<Result<Span, NoLease>> {
        Some(leader.lease.left(self.lease_length()?, self.now))
    }

    /// The time from sending a round to the end of its lease.
    fn lease_length(&self) -> Option<Span> {
        let bound = self.settings.lease?;
        let length = bound.least_advance(Span(self.settings.promise.0.saturating_sub(1)));
        let length = wrong::lease_length(self, length);
        Some(length)
    }
}

impl<C: Clone> Node<C> {
    /// The remaining time of this leader's lease, or the reason why it has none. `None` if leases
    /// are disabled or this node does not lead.
    pub fn lease_left(&self) -> Option<Result<Span, NoLease>> {
        self.state.lease_left(self.as_leader()?)
    }

    /// The start and the length of this leader's latest lease, by its own clock. It may have expired.
    pub fn latest_lease(&self) -> Option<(Time, Span)> {
        let lease = &self.as_leader()?.lease;
        if lease.given_away {
            return None;
        }
        lease.begins_at.zip(self.state.lease_length())
    }
}

/// The voters' side of leases.
impl<C: Clone> Node<C> {
    /// Begins the promise of a restarted server at `now`, instead of at its first step. Only a host
    /// that has lost the server's disk must call this: an empty disk does not show the restart.
    pub fn restarted(&mut self, now: Time) {
        self.state.promise = Promise::Since(now);
    }

    /// Lets a server vote right after its start, although its disk has a term. This is safe only if
    /// the server has never run, as in a given starting state.
    pub fn never_promised(&mut self) {
        self.state.promise = Promise::None;
    }

    /// The remaining time in which this node votes for no one, because a leader may hold a lease.
    pub fn promise_left(&self) -> Option<Span> {
        let state = &self.state;
        state.settings.lease?;
        let age = match state.promise {
            Promise::None => return None,
            Promise::Forgotten => Span::ZERO,
            Promise::Since(begin) => state.now.since(begin),
        };
        let span = state.settings.promise;
        (age < span).then(|| Span(span.0 - age.0))
    }

    /// The start and the length of this node's latest promise, by its own clock. It may have expired.
    pub fn latest_promise(&self) -> Option<(Time, Span)> {
        self.state.settings.lease?;
        match self.state.promise {
            Promise::None | Promise::Forgotten => None,
            Promise::Since(start) => Some((start, self.state.settings.promise)),
        }
    }

    /// A node that has promised to vote for no one may not vote for itself either.
    pub(super) fn may_count_own_vote(&self, out: &mut Output<C>) -> bool {
        let left = self.promise_left();
        if let Some(left) = left {
            out.rules.push(Rule::RefuseVote {
                to: self.id(),
                why: VoteRefusal::Promised { left },
            });
        }
        left.is_none()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clock_bound_is_at_least_one() {
        assert_eq!(ClockBound::default().to_string(), "1.25");
        assert_eq!(
            ClockBound::new(1.0).map(|bound| bound.least_advance(Span(150))),
            Some(Span(150))
        );
        assert_eq!(
            ClockBound::new(1.25).map(|bound| bound.least_advance(Span(149))),
            Some(Span(119))
        );
        for wrong in [0.99, 0.0, -1.0, f64::NAN, f64::INFINITY] {
            assert_eq!(ClockBound::new(wrong), None, "{wrong}");
        }
    }
}
