//! Decides which faults an answer blames. Where a quorum would have done, `quorum_wait` narrows them further.
//!
//! A reason gives a [`MessageRoute`]: the messages that had to get through, and the period in which they had to. Only a fault
//! that lay on that route in that period is a suspect. The action that blocked the most of it is blamed first. A further
//! action is blamed only for a server whose absence is not yet explained. So the crash of a server that was cut off
//! anyway is no cause, and neither is a slow link behind a cut, or the crash of a server that had already replied.

use std::cmp::Reverse;
use std::ops::Range;

use flotilla_raft::{NodeId, NodeSet, Span, Time};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::World;

use super::present_fault::direction;
use crate::observed::{FaultKind, FaultPeriod, ObservedRun, Period, is_slow, is_slow_link};
use crate::wording::{CauseNote, LinkDirection};

/// An absence is explained once faults cover all but this part of its period. A period without heartbeats, for
/// example, begins with the usual gap between two of them.
const UNEXPLAINED_PART: u64 = 3;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Trip {
    /// A message, which needs its sender and its receiver.
    OneWay,
    /// Also a reply that waits for no disk.
    Inquiry,
    /// Also the receiver's write to the disk, and the reply.
    ThereAndBack,
    /// A round trip to each voter. The sender's own faults cost only its own vote or copy.
    Poll,
    /// No message: only the receivers' own faults count.
    None,
}

/// The messages that had to get from one server to some others, and the time in which they had to.
#[derive(Clone, Copy)]
pub(crate) struct MessageRoute {
    pub sender: NodeId,
    pub receivers: NodeSet,
    trip: Trip,
    pub period: Period,
    /// A reply that takes longer is as good as lost.
    pub deadline: Option<Span>,
    /// `true` if a link or a disk counts that is only slower than at the start.
    is_timed: bool,
    /// `true` if each request leaves only once, and only after the sender has written to its own disk.
    pub is_election: bool,
    /// These voters would not have completed a quorum, even without any fault.
    pub useless: NodeSet,
    /// The sender had the replies of these servers at this time.
    answered: Option<(NodeSet, Time)>,
}

impl MessageRoute {
    pub(crate) fn one_way(sender: NodeId, receivers: impl Into<NodeSet>, period: Period) -> Self {
        Self {
            sender,
            receivers: receivers.into(),
            trip: Trip::OneWay,
            period,
            deadline: None,
            is_timed: false,
            is_election: false,
            useless: NodeSet::EMPTY,
            answered: None,
        }
    }

    pub(crate) fn round_trip(
        sender: NodeId,
        receivers: impl Into<NodeSet>,
        period: Period,
    ) -> Self {
        Self {
            trip: Trip::ThereAndBack,
            ..Self::one_way(sender, receivers, period)
        }
    }

    pub(crate) fn inquiry(sender: NodeId, receiver: NodeId, period: Period) -> Self {
        Self {
            trip: Trip::Inquiry,
            ..Self::one_way(sender, receiver, period)
        }
    }

    pub(crate) fn poll(sender: NodeId, voters: NodeSet, period: Period) -> Self {
        Self {
            trip: Trip::Poll,
            ..Self::one_way(sender, voters, period)
        }
    }

    /// A candidate stores its own vote first, and needs the others within its election timeout.
    pub(crate) fn election(
        candidate: NodeId,
        voters: NodeSet,
        period: Period,
        timeout: Span,
    ) -> Self {
        Self {
            is_election: true,
            ..Self::poll(candidate, voters, period).within(timeout)
        }
    }

    pub(crate) fn at_servers(servers: NodeSet, period: Period) -> Self {
        Self {
            trip: Trip::None,
            ..Self::one_way(NodeId::from_index(0), servers, period)
        }
    }

    pub(crate) const fn within(mut self, deadline: Span) -> Self {
        self.deadline = Some(deadline);
        self
    }

    /// For the question why something took as long as it did.
    pub(crate) const fn timed(mut self) -> Self {
        self.is_timed = true;
        self
    }

    pub(crate) const fn without(mut self, useless: NodeSet) -> Self {
        self.useless = useless;
        self
    }

    /// The sender had the votes or confirmations of these servers by the end of the period.
    pub(crate) const fn answered_by(mut self, servers: NodeSet) -> Self {
        self.answered = Some((servers, self.period.end));
        self
    }

    /// A barrier that still stood when the sender had the reply came too late to stop it.
    fn came_after_reply(self, receiver: NodeId, fault: &FaultPeriod) -> bool {
        self.answered.is_some_and(|(servers, at)| {
            servers.contains(receiver)
                && self.is_barrier(fault)
                && fault.ended.is_none_or(|ended| ended.at > at)
        })
    }

    /// The kinds of fault that can hinder the exchange with one receiver.
    fn suspects(self, receiver: NodeId) -> Vec<FaultKind> {
        let mut suspects = vec![FaultKind::Down(receiver), FaultKind::Paused(receiver)];
        if !matches!(self.trip, Trip::OneWay | Trip::Inquiry) {
            suspects.push(FaultKind::DiskHangs(receiver));
            suspects.push(FaultKind::SlowDisk(receiver));
        }
        if receiver == self.sender || self.trip == Trip::None {
            return suspects;
        }

        if self.trip != Trip::Poll {
            suspects.push(FaultKind::Down(self.sender));
            suspects.push(FaultKind::Paused(self.sender));
        }
        suspects.extend(on_link(self.sender, receiver));
        if self.trip != Trip::OneWay {
            suspects.extend(on_link(receiver, self.sender));
        }
        suspects
    }

    /// `false` for a fault that only delays messages, or stops some of them.
    pub(crate) fn is_barrier(self, fault: &FaultPeriod) -> bool {
        let is_too_slow = |deadline| mean_round_trip(fault) > deadline;
        stops_replies(fault) || self.deadline.is_some_and(is_too_slow)
    }
}

pub(super) const fn stops_replies(fault: &FaultPeriod) -> bool {
    stops_messages(fault) || matches!(fault.kind, FaultKind::DiskHangs(_))
}

pub(super) const fn stops_messages(fault: &FaultPeriod) -> bool {
    matches!(
        fault.kind,
        FaultKind::Down(_) | FaultKind::Paused(_) | FaultKind::Cut(..)
    )
}

fn on_link(from: NodeId, to: NodeId) -> impl Iterator<Item = FaultKind> {
    FaultKind::cuts(from, to).into_iter().chain([
        FaultKind::Dropped(from, to),
        FaultKind::Delayed(from, to),
        FaultKind::LossyLink(from, to),
        FaultKind::SlowLink(from, to),
    ])
}

/// `true` for a delay that is too short to disturb an election.
fn is_slight(fault: &FaultPeriod, run: ObservedRun<'_>) -> bool {
    match fault.note {
        CauseNote::SlowNetwork(time) | CauseNote::SlowLink(_, _, time) => {
            !is_slow_link(time, run.world)
        }
        CauseNote::SlowDisk(_, time) => !is_slow(time, run.world),
        _ => false,
    }
}

/// The time that this fault alone adds to a round trip, on average.
pub(crate) fn mean_round_trip(fault: &FaultPeriod) -> Span {
    match fault.note {
        CauseNote::SlowNetwork(latency) => latency.low() + latency.high(),
        CauseNote::SlowLink(_, _, time) | CauseNote::SlowDisk(_, time) => {
            Span(time.low().0.midpoint(time.high().0))
        }
        _ => Span::ZERO,
    }
}

/// A fault that stood between the sender and one receiver.
#[derive(Clone, Copy)]
pub(crate) struct FaultOnRoute<'a> {
    pub receiver: NodeId,
    pub fault: &'a FaultPeriod,
}

/// The faults that an answer blames for messages that did not get through.
#[derive(Clone)]
pub(crate) struct BlamedFaults<'a> {
    pub route: MessageRoute,
    pub blamed: Vec<FaultOnRoute<'a>>,
    pub has_forgotten: bool,
}

/// The faults that lay on a route in its period.
pub(crate) fn suspects<'a>(run: ObservedRun<'a>, route: MessageRoute) -> Vec<FaultOnRoute<'a>> {
    let faults = &run.chronicle.faults;
    let mut found = Vec::new();
    for receiver in route.receivers.iter() {
        for suspect in route.suspects(receiver) {
            // A link that may lose messages matters only if it has lost one.
            if let FaultKind::LossyLink(from, to) = suspect {
                let losses = FaultKind::Lost(from, to);
                if faults.during(losses, route.period).next().is_none()
                    && !faults.has_forgotten(losses, route.period)
                {
                    continue;
                }
            }

            let held = faults
                .during(suspect, route.period)
                .filter(|fault| route.is_timed || !is_slight(fault, run))
                .filter(|fault| !route.came_after_reply(receiver, fault));
            found.extend(held.map(|fault| FaultOnRoute { receiver, fault }));
        }
    }
    found
}

/// The microseconds of a period that no blamed fault covers yet.
#[derive(Clone)]
struct Unexplained {
    gaps: Vec<Range<u64>>,
    whole: u64,
}

impl Unexplained {
    fn all_of(period: Period) -> Self {
        let gap = period.start.0..period.end.0 + 1;
        Self {
            whole: gap.end - gap.start,
            gaps: vec![gap],
        }
    }

    fn is_explained(&self) -> bool {
        let left: u64 = self.gaps.iter().map(|gap| gap.end - gap.start).sum();
        left * UNEXPLAINED_PART <= self.whole
    }

    fn covered_by(&self, fault: &FaultPeriod) -> u64 {
        let time = time_of(fault);
        let overlaps = self.gaps.iter().map(|gap| {
            let end = gap.end.min(time.end);
            end.saturating_sub(gap.start.max(time.start))
        });
        overlaps.sum()
    }

    fn cover(&mut self, fault: &FaultPeriod) {
        let time = time_of(fault);
        let parts = self.gaps.iter().flat_map(|gap| {
            [
                gap.start..gap.end.min(time.start),
                gap.start.max(time.end)..gap.end,
            ]
        });
        self.gaps = parts.filter(|part| !part.is_empty()).collect();
    }
}

fn time_of(fault: &FaultPeriod) -> Range<u64> {
    fault.began.at.0..fault.ended.map_or(u64::MAX, |ended| ended.at.0 + 1)
}

/// Takes one action after the other from the suspects, as long as one explains something new.
fn choose<'a>(
    mut suspects: Vec<FaultOnRoute<'a>>,
    unexplained: &mut [Unexplained],
) -> Vec<FaultOnRoute<'a>> {
    suspects.sort_by_key(|suspect| (suspect.fault.began.action(), suspect.receiver));

    let mut chosen = Vec::new();
    loop {
        suspects.retain(|suspect| {
            let left = &unexplained[suspect.receiver.index()];
            !left.is_explained() && left.covered_by(suspect.fault) > 0
        });

        // Of two actions that explain as much, the later one has changed nothing.
        let actions =
            suspects.chunk_by(|one, next| one.fault.began.action() == next.fault.began.action());
        let Some(best) = actions.max_by_key(|action| {
            (
                gain(action, unexplained),
                Reverse(action[0].fault.began.event),
            )
        }) else {
            return chosen;
        };

        for blamed in best {
            unexplained[blamed.receiver.index()].cover(blamed.fault);
        }
        chosen.extend(best);
    }
}

/// The time that one action would explain, added up over the receivers.
fn gain(action: &[FaultOnRoute<'_>], unexplained: &[Unexplained]) -> u64 {
    let mut gain = 0;
    for faults in action.chunk_by(|one, next| one.receiver == next.receiver) {
        let left = &unexplained[faults[0].receiver.index()];
        let covered = faults.iter().map(|one| left.covered_by(one.fault));
        gain += covered.max().unwrap_or_default();
    }
    gain
}

impl<'a> BlamedFaults<'a> {
    pub(crate) fn on(run: ObservedRun<'a>, route: MessageRoute) -> Self {
        Self::among(suspects(run, route), run, route)
    }

    /// Prefers the earliest barriers that prevent a quorum. Others account only for the servers that these leave out.
    pub(crate) fn against(quorum: Count, run: ObservedRun<'a>, route: MessageRoute) -> Self {
        let mut all = suspects(run, route);
        all.retain(|suspect| route.is_barrier(suspect.fault));
        let every_barrier = Self {
            route,
            blamed: all.clone(),
            has_forgotten: false,
        };

        let deciding = every_barrier.deciding(quorum, run);
        all.retain(|suspect| !deciding.receivers().contains(suspect.receiver));
        all.extend(deciding.blamed);
        Self::among(all, run, route)
    }

    fn among(suspects: Vec<FaultOnRoute<'a>>, run: ObservedRun<'a>, route: MessageRoute) -> Self {
        let places = route.receivers.iter().last().map_or(0, |id| id.index() + 1);
        let mut unexplained =
            Vec::from_iter((0..places).map(|_| Unexplained::all_of(route.period)));

        let (barriers, delays): (_, Vec<_>) = suspects
            .into_iter()
            .partition(|suspect| route.is_barrier(suspect.fault));
        let (stops, barriers): (_, Vec<_>) = barriers
            .into_iter()
            .partition(|barrier| stops_messages(barrier.fault));
        let (hung, too_slow) = barriers
            .into_iter()
            .partition(|barrier| stops_replies(barrier.fault));

        // A request that does not arrive waits for no disk, and a reply that does not leave cannot be late.
        let mut blamed = choose(stops, &mut unexplained);
        blamed.extend(choose(hung, &mut unexplained));
        blamed.extend(choose(too_slow, &mut unexplained));

        // The delays of a disk and of a link add up, so neither hides the other.
        let (disks, links): (_, Vec<_>) = delays
            .into_iter()
            .partition(|delay| matches!(delay.fault.kind, FaultKind::SlowDisk(_)));
        blamed.extend(choose(disks, &mut unexplained.clone()));

        // The latency of a lost message does not matter. An exchange goes on after a loss, and then it does.
        let (mut slow, losses): (Vec<_>, _) = links
            .into_iter()
            .partition(|link| matches!(link.fault.kind, FaultKind::SlowLink(..)));
        let mut despite_latency = unexplained.clone();
        let losses = choose(losses, &mut unexplained);
        if route.trip == Trip::OneWay {
            slow.retain(|link| losses.iter().all(|loss| loss.receiver != link.receiver));
        }
        blamed.extend(losses);
        blamed.extend(choose(slow, &mut despite_latency));

        let mut open = route.receivers.iter();
        let has_forgotten = open.any(|receiver| {
            let mut suspects = route.suspects(receiver).into_iter();
            !unexplained[receiver.index()].is_explained()
                && !despite_latency[receiver.index()].is_explained()
                && suspects.any(|suspect| run.chronicle.faults.has_forgotten(suspect, route.period))
        });
        Self {
            route,
            blamed,
            has_forgotten,
        }
    }

    pub(crate) fn only(mut self, is_such: impl Fn(&FaultPeriod) -> bool) -> Self {
        self.blamed.retain(|blamed| is_such(blamed.fault));
        self
    }

    /// Keeps the one action that explains the most.
    pub(crate) fn foremost(self) -> Self {
        let first = self.blamed.first().map(|first| first.fault.began.action());
        self.only(|fault| Some(fault.began.action()) == first)
    }

    pub(crate) fn barriers(self) -> Self {
        let route = self.route;
        self.only(|fault| route.is_barrier(fault))
    }

    /// A pause loses no message, so it counts among them.
    pub(crate) fn delays(self) -> Self {
        let route = self.route;
        self.only(|fault| !route.is_barrier(fault) || matches!(fault.kind, FaultKind::Paused(_)))
    }

    /// Tells in which directions a link was slow or lossy. Other faults have no direction.
    pub(crate) fn direction(
        &self,
        blamed: FaultOnRoute<'_>,
        run: ObservedRun<'_>,
    ) -> LinkDirection {
        let FaultOnRoute { receiver, fault } = blamed;
        let MessageRoute { sender, period, .. } = self.route;
        let on_link = match fault.kind {
            FaultKind::SlowLink(..) => FaultKind::SlowLink,
            FaultKind::LossyLink(..) => FaultKind::LossyLink,
            _ => return LinkDirection::Both,
        };

        direction(
            [on_link(sender, receiver), on_link(receiver, sender)].map(|way| {
                let mut faults = run.chronicle.faults.during(way, period);
                faults.any(|other| is_alike(other, fault))
            }),
        )
    }

    /// The receivers that are down now, although a cut has the blame for their silence.
    pub(crate) fn down_behind_cuts(&self, world: &World) -> NodeSet {
        let is_cut = |one: &&FaultOnRoute<'_>| matches!(one.fault.kind, FaultKind::Cut(..));
        let cut_off = self.blamed.iter().filter(is_cut).map(|one| one.receiver);
        cut_off
            .filter(|&id| world.server(id).is_some_and(|server| !server.is_up()))
            .collect()
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.blamed.is_empty()
    }

    pub(crate) fn receivers(&self) -> NodeSet {
        self.blamed.iter().map(|blamed| blamed.receiver).collect()
    }
}

/// `true` for two faults of the same kind, with the same latency or loss.
pub(crate) fn is_alike(one: &FaultPeriod, other: &FaultPeriod) -> bool {
    let value = |fault: &FaultPeriod| match fault.note {
        CauseNote::SlowDisk(_, time)
        | CauseNote::SlowNetwork(time)
        | CauseNote::SlowLink(_, _, time) => (Some(time), None),
        CauseNote::LossyNetwork(loss) | CauseNote::LossyLink(_, _, loss) => (None, Some(loss)),
        _ => (None, None),
    };
    std::mem::discriminant(&one.kind) == std::mem::discriminant(&other.kind)
        && value(one) == value(other)
}
