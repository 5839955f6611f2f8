//! Decides which faults have kept a server waiting for a quorum.
//!
//! Suppose that a leader needs one of two followers, and that all its links are slow. A slow disk at one follower then
//! changes nothing, because the other one replies first. So an action is a cause only if the quorum would have replied
//! sooner without it.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use flotilla_raft::{NodeId, NodeSet, Span};
use flotilla_simulator::check::Count;

use super::blame::{
    BlamedFaults, FaultOnRoute, MessageRoute, stops_messages, stops_replies, suspects,
};
use crate::observed::{FaultKind, FaultPeriod, ObservedRun, Period};
use crate::wording::CauseNote;

const FOREVER: Span = Span(u64::MAX);

/// Estimates how long some faults hold up the replies on a route. A voter that the route leaves out has replied.
struct QuorumWait {
    route: MessageRoute,
    quorum: Count,
    /// The time after which a lost message is made up for.
    retry: Span,
}

impl BlamedFaults<'_> {
    /// Keeps the fewest actions that hold up a quorum for as long as all of them do. Grave and early ones stay.
    pub(crate) fn deciding(self, quorum: Count, run: ObservedRun<'_>) -> Self {
        let wait = QuorumWait {
            route: self.route,
            quorum,
            retry: run.world.config().raft.heartbeat,
        };

        // The delays behind a cut count too: the cut is no cause if its link is too slow anyway.
        let mut faults = suspects(run, self.route);
        faults.retain(|suspect| !stops_replies(suspect.fault));
        // A loss strikes only some elections, so it makes no other fault idle unless it is blamed itself.
        if self.route.is_election {
            faults.retain(|suspect| !matches!(suspect.fault.kind, FaultKind::LossyLink(..)));
        }
        faults.extend(&self.blamed);

        let mut mildest_first = Vec::from_iter(self.blamed.iter().map(|blamed| blamed.fault));
        mildest_first.sort_by_key(|fault| (wait.gravity(fault), Reverse(fault.began.event)));
        let needed = needed_actions(mildest_first, |is_in_force| {
            let left = faults.iter().copied().filter(|one| is_in_force(one.fault));
            wait.with(&Vec::from_iter(left))
        });
        self.only(|fault| needed.iter().any(|kept| is_same_action(kept, fault)))
    }
}

impl QuorumWait {
    /// The time until a quorum has replied, or until the sender has stopped waiting.
    fn with(&self, faults: &[FaultOnRoute<'_>]) -> Span {
        let voters = self.quorum.of().electorate().difference(self.route.useless);
        let mut replies = Vec::from_iter(voters.iter().map(|id| (self.for_reply(id, faults), id)));
        replies.sort();

        let mut replied = NodeSet::EMPTY;
        for (time, voter) in replies {
            replied.insert(voter);
            if self.quorum.with_nodes(replied).is_quorum() {
                return time.min(self.patience());
            }
        }
        self.patience()
    }

    fn patience(&self) -> Span {
        let period = self.route.period;
        match self.route.deadline {
            Some(deadline) => deadline,
            None if period.start < period.end => period.end.since(period.start),
            None => FOREVER,
        }
    }

    /// The delays on the way add up. If one link or disk had several in turn, the longest counts.
    fn for_reply(&self, voter: NodeId, faults: &[FaultOnRoute<'_>]) -> Span {
        let mut longest = BTreeMap::new();
        for &FaultOnRoute { receiver, fault } in faults {
            if receiver == voter || self.route.is_election && receiver == self.route.sender {
                let delay = longest.entry(fault.kind).or_insert(Span::ZERO);
                *delay = self.added_by(fault).max(*delay);
            }
        }

        let delays = longest.into_values().map(Span::as_micros);
        Span(delays.fold(0, u64::saturating_add))
    }

    /// Of two faults that delay as much, the one that a request meets first is the graver.
    fn gravity(&self, fault: &FaultPeriod) -> (Span, bool, bool) {
        let is_own = fault.note.server() == Some(self.route.sender);
        let is_disk = matches!(fault.kind, FaultKind::DiskHangs(_) | FaultKind::SlowDisk(_));
        let holds_requests = self.route.is_election && is_own && is_disk;
        (self.added_by(fault), holds_requests, stops_messages(fault))
    }

    fn added_by(&self, fault: &FaultPeriod) -> Span {
        match fault.note {
            _ if self.route.is_barrier(fault) => FOREVER,
            CauseNote::SlowNetwork(time)
            | CauseNote::SlowLink(_, _, time)
            | CauseNote::SlowDisk(_, time) => Span(time.low().0.midpoint(time.high().0)),
            _ if self.route.is_election => FOREVER,
            _ => self.retry,
        }
    }
}

/// The fewest actions that keep the largest group of working voters as small as it is now. Crashes stay before cuts.
pub(crate) fn dividing_faults<'a>(voters: NodeSet, run: ObservedRun<'a>) -> Vec<&'a FaultPeriod> {
    let now = Period::instant(run.world.now());
    let barriers_of = |sender| {
        let poll = MessageRoute::poll(sender, voters, now);
        let mut barriers = suspects(run, poll);
        barriers.retain(|suspect| poll.is_barrier(suspect.fault));
        (sender, barriers)
    };
    let polls = Vec::from_iter(voters.iter().map(barriers_of));

    let barriers = polls.iter().flat_map(|(_, barriers)| barriers);
    let mut mildest_first = Vec::from_iter(barriers.map(|barrier| barrier.fault));
    mildest_first.sort_by_key(|fault| {
        let newest_first = Reverse(fault.began.event);
        (stops_messages(fault), is_stop(fault), newest_first)
    });

    needed_actions(mildest_first, |is_in_force| {
        let groups = polls.iter().filter_map(|(sender, barriers)| {
            let left = barriers.iter().filter(|one| is_in_force(one.fault));
            let absent = NodeSet::from_iter(left.map(|one| one.receiver));
            (!absent.contains(*sender)).then_some(voters.difference(absent).len())
        });
        groups.max()
    })
}

const fn is_stop(fault: &FaultPeriod) -> bool {
    matches!(fault.kind, FaultKind::Down(_) | FaultKind::Paused(_))
}

fn is_same_action(one: &FaultPeriod, other: &FaultPeriod) -> bool {
    one.began.action() == other.began.action()
}

/// Leaves out one action after the other, unless that changes the `harm`. Returns one fault of each remaining action.
fn needed_actions<Harm: PartialEq>(
    mildest_first: Vec<&FaultPeriod>,
    harm: impl Fn(&dyn Fn(&FaultPeriod) -> bool) -> Harm,
) -> Vec<&FaultPeriod> {
    let whole_harm = harm(&|_| true);
    let mut idle = Vec::new();
    let mut needed = Vec::new();
    for fault in mildest_first {
        let mut judged = idle.iter().chain(&needed);
        if judged.any(|&other| is_same_action(other, fault)) {
            continue;
        }

        idle.push(fault);
        if harm(&|other| idle.iter().all(|gone| !is_same_action(gone, other))) != whole_harm {
            needed.extend(idle.pop());
        }
    }
    needed
}
