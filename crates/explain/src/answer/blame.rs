//! Says the faults that stood in the way of a route, and adds their actions to the causes.

use flotilla_raft::{NodeId, NodeSet, Time};
use flotilla_simulator::check::Count;
use flotilla_simulator::sim::{Happening, LegEnd, Server};

use super::reasoner::Reasoner;
use crate::facts::{
    BlamedFaults, FaultOnRoute, MessageRoute, is_alike, mean_round_trip, missed_voters, suspects,
};
use crate::observed::{FaultKind, FaultPeriod, Period};
use crate::wording::{CauseNote, InWords, OnLinks, Reason, Several};

/// Blames the faults on a route, and says them. Returns `false` if there are none.
pub(super) fn name(why: &mut Reasoner<'_>, route: MessageRoute) -> bool {
    BlamedFaults::on(why.run, route).name(why)
}

/// Names the faults without which a quorum would have replied sooner. `quorum` counts in the voters' configuration.
pub(super) fn name_deciding(why: &mut Reasoner<'_>, route: MessageRoute, quorum: Count) -> bool {
    BlamedFaults::on(why.run, route)
        .deciding(quorum, why.run)
        .name(why)
}

/// The barriers on a route, if they left too few voters.
pub(super) fn against_quorum<'a>(
    why: &Reasoner<'a>,
    mut route: MessageRoute,
    quorum: Count,
) -> Option<BlamedFaults<'a>> {
    let barriers = BlamedFaults::on(why.run, route).barriers();
    let reached = quorum.of().electorate().difference(barriers.receivers());
    let reached = quorum.with_nodes(reached);
    if reached.is_quorum() {
        return None;
    }

    route.receivers = route.receivers.intersection(missed_voters(reached));
    let barriers = BlamedFaults::on(why.run, route).barriers();
    (!barriers.is_empty()).then_some(barriers)
}

/// Names what last kept a quorum from a server during the period, and the actions that brought the quorum back.
/// `quorum` has the voters whose replies had arrived by the end.
pub(super) fn name_last_outage(
    why: &mut Reasoner<'_>,
    server: NodeId,
    quorum: Count,
    period: Period,
) -> bool {
    let Some((end, barriers)) = last_outage(why, server, quorum, period) else {
        return false;
    };

    why.say(Reason::Outage(server, InWords(end)));
    barriers.name(why);
    why.relies_on(server, quorum.of().electorate(), end);
    true
}

/// The end of the last time without a quorum, and the faults that held until then.
pub(super) fn last_outage<'a>(
    why: &Reasoner<'a>,
    server: NodeId,
    quorum: Count,
    period: Period,
) -> Option<(Time, BlamedFaults<'a>)> {
    let mut poll =
        MessageRoute::poll(server, quorum.of().electorate(), period).answered_by(quorum.nodes());
    let faults = suspects(why.run, poll)
        .into_iter()
        .map(|suspect| suspect.fault);
    let ends = faults
        .filter(|fault| poll.is_barrier(fault))
        .filter_map(|fault| fault.ended);
    let mut ends = Vec::from_iter(ends.map(|ended| ended.at));
    ends.retain(|&end| period.start < end && end <= period.end);
    ends.sort();
    ends.dedup();

    ends.into_iter().rev().find_map(|end| {
        poll.period = Period::instant(Time(end.0 - 1));
        Some((end, against_quorum(why, poll, quorum)?))
    })
}

/// Names what delayed the last of these copies. The faults of other voters are causes, too, if those could have stood in.
pub(super) fn name_wait(why: &mut Reasoner<'_>, mut delays: BlamedFaults<'_>, copies: Count) {
    let mut route = delays.route;
    route.receivers = copies.of().electorate();
    delays.route = delays.route.without(copies.others());
    if delays.deciding(copies, why.run).name(why) {
        let mut others = BlamedFaults::on(why.run, route).deciding(copies, why.run);
        others
            .blamed
            .retain(|other| copies.others().contains(other.receiver) && !why.rests_on(other.fault));
        others.name(why);
    }
}

/// Names what kept a leader from a quorum during the period: barriers, or else delays. `confirmed` has the followers
/// whose replies had arrived by the end.
pub(super) fn name_lack_of_quorum(
    why: &mut Reasoner<'_>,
    leader: NodeId,
    confirmed: NodeSet,
    period: Period,
) -> bool {
    let world = why.world;
    let Some(server) = world.server(leader) else {
        return false;
    };

    let voters = world.configuration_of(server);
    let quorum = Count::of_copies(confirmed, voters, world.config().raft.policy);
    let poll = MessageRoute::poll(leader, voters.electorate().difference(confirmed), period);
    if against_quorum(why, poll, quorum).is_some() {
        return name_deciding(why, poll, quorum);
    }

    // A paused leader counts no reply, however fast it comes.
    name(why, MessageRoute::one_way(leader, leader, period)) || name_deciding(why, poll, quorum)
}

/// Names the pause during which the message of the last event has waited, unless the answer has blamed it.
pub(super) fn name_queue(why: &mut Reasoner<'_>) -> Option<()> {
    let world = why.world;
    let receiver = match (world.happenings().first(), world.ended_legs().first()) {
        (Some(Happening::Delivered(head)), _) => head.to,
        (_, Some(leg))
            if let LegEnd::Node(server) = leg.to
                && leg.arrives < world.now() =>
        {
            server
        }
        _ => return None,
    };

    let pause = why.faults.last(FaultKind::Paused(receiver), world.now())?;
    if why.end_of(pause)? == world.now() && pause.began.at < world.now() && !why.rests_on(pause) {
        why.say(Reason::WaitedInPause(receiver));
        why.rest_on(pause);
        why.relies_on(receiver, receiver, world.now());
    }
    Some(())
}

impl BlamedFaults<'_> {
    /// Says the faults, and adds their actions to the causes. Returns `false` if there are none.
    pub(super) fn name(mut self, why: &mut Reasoner<'_>) -> bool {
        // The sentence about the deadline follows from the longest delay, which therefore comes last.
        if self.route.deadline.is_some() {
            self.blamed
                .sort_by_key(|blamed| mean_round_trip(blamed.fault));
        }
        for blamed in &self.blamed {
            why.rest_on(blamed.fault);
        }
        if self.has_forgotten {
            why.admit_gap();
        }

        for blamed in &self.blamed {
            let sentence = self.sentence(why, *blamed);
            why.say(
                match (sentence, self.end_of(why, blamed.fault).map(InWords)) {
                    (sentence, None) => sentence,
                    (Reason::Down(servers, period), Some(end)) => {
                        Reason::DownUntil(servers, end, period)
                    }
                    (Reason::Paused(servers, period), Some(end)) => {
                        Reason::PausedUntil(servers, end, period)
                    }
                    (sentence, Some(end)) => Reason::Ended(InWords(Box::new(sentence)), end),
                },
            );
        }
        if let Some(deadline) = self.route.deadline
            && let Some(longest) = self
                .blamed
                .iter()
                .map(|one| mean_round_trip(one.fault))
                .max()
            && longest > deadline
        {
            why.say(Reason::TooLate(
                self.route.sender,
                InWords(longest),
                InWords(deadline),
            ));
        }
        !self.is_empty()
    }

    /// The time at which a fault ended. A cut lasts as long as its action keeps any blamed link cut. The next partition
    /// ends it only if that opens one of them.
    fn end_of(&self, why: &Reasoner<'_>, fault: &FaultPeriod) -> Option<Time> {
        if !matches!(fault.kind, FaultKind::Cut(..)) {
            return why.end_of(fault);
        }

        let faults = self.blamed.iter().map(|other| other.fault);
        let links = faults.filter(|other| other.began.action() == fault.began.action());
        if links.clone().any(|link| link.ended.is_none()) {
            return None;
        }
        links.filter_map(|link| why.end_of(link)).max()
    }

    /// Faults of one kind, value, direction and end share a sentence.
    fn sentence(&self, why: &Reasoner<'_>, blamed: FaultOnRoute<'_>) -> Reason {
        let MessageRoute { sender, period, .. } = self.route;
        let fault = blamed.fault;
        let direction = self.direction(blamed, why.run);
        let alike = self.blamed.iter().filter(|other| {
            is_alike(other.fault, fault)
                && why.end_of(other.fault) == why.end_of(fault)
                && self.direction(**other, why.run) == direction
        });
        let receivers = Several(alike.clone().map(|other| other.receiver).collect());
        let links = OnLinks {
            server: sender,
            others: receivers,
            direction,
        };
        let struck = Several(
            alike
                .filter_map(|other| other.fault.note.server())
                .collect(),
        );

        match (fault.kind, &fault.note) {
            (FaultKind::Cut(from, to, _), _) => self.cut_sentence(why, fault, from, to),
            (FaultKind::Paused(_), _) => Reason::Paused(struck, period),
            (FaultKind::DiskHangs(_), _) => Reason::DiskHung(struck, period),
            (FaultKind::Dropped(..), _) => Reason::Dropped(sender, receivers, period),
            (FaultKind::Delayed(..), _) => Reason::Delayed(sender, receivers, period),
            (_, &CauseNote::SlowDisk(_, sync)) => Reason::SlowDisk(struck, sync, period),
            (_, &(CauseNote::SlowNetwork(latency) | CauseNote::SlowLink(_, _, latency))) => {
                Reason::SlowLinks(links, latency, period)
            }
            (_, &CauseNote::LossyNetwork(loss)) => Reason::LossyNetwork(loss, period),
            (_, &CauseNote::LossyLink(_, _, loss)) => Reason::Lossy(links, loss, period),
            _ => Reason::Down(struck, period),
        }
    }

    /// Tells all that the fault's action has cut off, because a partition is more than the one link of this route.
    fn cut_sentence(
        &self,
        why: &Reasoner<'_>,
        fault: &FaultPeriod,
        from: NodeId,
        to: NodeId,
    ) -> Reason {
        let MessageRoute { sender, period, .. } = self.route;
        // Another link of the same action may have been healed earlier.
        let until = fault
            .ended
            .map_or(period.end, |ended| ended.at.min(period.end));
        let is_cut = |from, to| {
            let cuts = FaultKind::cuts(from, to).into_iter();
            let mut faults = cuts.flat_map(|cut| why.faults.during(cut, period));
            faults.any(|other| {
                other.began.action() == fault.began.action()
                    && other.ended.is_none_or(|ended| ended.at >= until)
            })
        };
        let is_added_later = |id| {
            let start = why.backlog(id).empty.filter(|empty| !empty.is_wiped);
            start.is_some_and(|start| start.occasion.at > period.end)
        };
        let servers = why.world.servers().iter().map(Server::id);
        let everyone = NodeSet::from_iter(servers.filter(|&id| !is_added_later(id)));
        let those = |is_such: &dyn Fn(NodeId) -> bool| -> NodeSet {
            everyone.iter().filter(|&other| is_such(other)).collect()
        };

        if !is_cut(to, from) {
            return if from == sender {
                let others = those(&|other| is_cut(sender, other) && !is_cut(other, sender));
                Reason::CutTo(sender, Several(others), period)
            } else {
                let others = those(&|other| is_cut(other, sender) && !is_cut(sender, other));
                Reason::CutFrom(sender, Several(others), period)
            };
        }

        // The sentence is about the sender, unless the receiver is cut off from more, and alone on its side.
        let receiver = if from == sender { to } else { from };
        let apart_from = |server| those(&|other| is_cut(server, other) && is_cut(other, server));
        let is_alone =
            apart_from(receiver).len() + 1 == everyone.len() || self.route.receivers.len() == 1;
        let has_lost_more = apart_from(receiver).len() > apart_from(sender).len();
        let server = if is_alone && has_lost_more {
            receiver
        } else {
            sender
        };

        let apart = apart_from(server);
        let voters = why.world.configuration().by_majority();
        if apart.len() > 1 && apart.len() + 1 == everyone.len() {
            return Reason::Isolated(server, period);
        }

        // A server without a vote matters only if the route concerns it.
        let concerned = self.route.receivers.union(sender.into());
        let apart = apart.intersection(voters.electorate().union(concerned));
        // During a membership change, the servers may disagree on what a majority is.
        let mut members = voters
            .electorate()
            .iter()
            .filter_map(|id| why.world.server(id));
        if apart.len() > 1
            && members.all(|member| {
                why.world
                    .configuration_of(member)
                    .by_majority()
                    .is_quorum(apart)
            })
            && voters.is_quorum(apart)
            && apart.difference(voters.electorate()).is_empty()
        {
            Reason::CutOffFromMajority(server, Several(apart), period)
        } else {
            Reason::CutOff(server, Several(apart), period)
        }
    }
}
