//! The one rule that decides which faults an answer blames.
//!
//! A reason gives a [`Passage`]: the messages that had to get through, and the period in which they had to. Only a fault
//! that lay on that passage in that period is a suspect. The action that blocked the most of it is blamed first. A further
//! action is blamed only for a server whose absence is not yet explained. So the crash of a server that was cut off
//! anyway is no cause, and neither is a slow link behind a cut, or the crash of a server that had already replied.

use std::cmp::Reverse;
use std::ops::Range;

use flotilla_raft::{NodeId, NodeSet, Span, Time};

use super::impediment::direction;
use crate::explain::observed::{Circumstance, Observers, Period, Spell, is_slow, is_slow_link};
use crate::explain::wording::{CauseNote, LinkDirection};
use crate::sim::World;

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

#[derive(Clone, Copy)]
pub(crate) struct Passage {
    pub sender: NodeId,
    pub receivers: NodeSet,
    trip: Trip,
    pub period: Period,
    /// A reply that takes longer is as good as lost.
    pub deadline: Option<Span>,
    /// `true` if a link or a disk counts that is only slower than at the start.
    is_timed: bool,
    /// The sender had the replies of these servers at this time.
    answered: Option<(NodeSet, Time)>,
}

impl Passage {
    pub fn one_way(sender: NodeId, receivers: impl Into<NodeSet>, period: Period) -> Self {
        Self {
            sender,
            receivers: receivers.into(),
            trip: Trip::OneWay,
            period,
            deadline: None,
            is_timed: false,
            answered: None,
        }
    }

    pub fn round_trip(sender: NodeId, receivers: impl Into<NodeSet>, period: Period) -> Self {
        Self {
            trip: Trip::ThereAndBack,
            ..Self::one_way(sender, receivers, period)
        }
    }

    pub fn inquiry(sender: NodeId, receiver: NodeId, period: Period) -> Self {
        Self {
            trip: Trip::Inquiry,
            ..Self::one_way(sender, receiver, period)
        }
    }

    pub fn poll(sender: NodeId, voters: NodeSet, period: Period) -> Self {
        Self {
            trip: Trip::Poll,
            ..Self::one_way(sender, voters, period)
        }
    }

    pub fn at_servers(servers: NodeSet, period: Period) -> Self {
        Self {
            trip: Trip::None,
            ..Self::one_way(NodeId::from_index(0), servers, period)
        }
    }

    pub const fn within(mut self, deadline: Span) -> Self {
        self.deadline = Some(deadline);
        self
    }

    /// For the question why something took as long as it did.
    pub const fn timed(mut self) -> Self {
        self.is_timed = true;
        self
    }

    /// The sender had the votes or confirmations of these servers by the end of the period.
    pub const fn answered_by(mut self, servers: NodeSet) -> Self {
        self.answered = Some((servers, self.period.end));
        self
    }

    /// A barrier that still stood when the sender had the reply came too late to stop it.
    fn came_after_reply(self, receiver: NodeId, spell: &Spell) -> bool {
        self.answered.is_some_and(|(servers, at)| {
            servers.contains(receiver)
                && self.is_barrier(spell)
                && spell.ended.is_none_or(|ended| ended.at > at)
        })
    }

    /// The circumstances that can hinder the exchange with one receiver.
    fn suspects(self, receiver: NodeId) -> Vec<Circumstance> {
        let mut suspects = vec![Circumstance::Down(receiver), Circumstance::Paused(receiver)];
        if !matches!(self.trip, Trip::OneWay | Trip::Inquiry) {
            suspects.push(Circumstance::DiskHangs(receiver));
            suspects.push(Circumstance::SlowDisk(receiver));
        }
        if receiver == self.sender || self.trip == Trip::None {
            return suspects;
        }

        if self.trip != Trip::Poll {
            suspects.push(Circumstance::Down(self.sender));
            suspects.push(Circumstance::Paused(self.sender));
        }
        suspects.extend(on_link(self.sender, receiver));
        if self.trip != Trip::OneWay {
            suspects.extend(on_link(receiver, self.sender));
        }
        suspects
    }

    /// `false` for a fault that only delays messages, or stops some of them.
    pub fn is_barrier(self, spell: &Spell) -> bool {
        match spell.circumstance {
            Circumstance::Down(_)
            | Circumstance::Paused(_)
            | Circumstance::DiskHangs(_)
            | Circumstance::Cut(..) => true,
            _ => self
                .deadline
                .is_some_and(|deadline| mean_round_trip(spell) > deadline),
        }
    }
}

fn on_link(from: NodeId, to: NodeId) -> impl Iterator<Item = Circumstance> {
    Circumstance::cuts(from, to).into_iter().chain([
        Circumstance::Dropped(from, to),
        Circumstance::Delayed(from, to),
        Circumstance::LossyLink(from, to),
        Circumstance::SlowLink(from, to),
    ])
}

/// `true` for a delay that is too short to disturb an election.
fn is_slight(spell: &Spell, run: Observers<'_>) -> bool {
    match spell.note {
        CauseNote::SlowNetwork(time) | CauseNote::SlowLink(_, _, time) => {
            !is_slow_link(time, run.world)
        }
        CauseNote::SlowDisk(_, time) => !is_slow(time, run.world),
        _ => false,
    }
}

/// The time that this fault alone adds to a round trip, on average.
pub(crate) fn mean_round_trip(spell: &Spell) -> Span {
    match spell.note {
        CauseNote::SlowNetwork(latency) => latency.low() + latency.high(),
        CauseNote::SlowLink(_, _, time) | CauseNote::SlowDisk(_, time) => {
            Span(time.low().0.midpoint(time.high().0))
        }
        _ => Span::ZERO,
    }
}

/// A spell that stood between the sender and one receiver.
#[derive(Clone, Copy)]
pub(crate) struct Hindrance<'a> {
    pub receiver: NodeId,
    pub spell: &'a Spell,
}

/// The faults to blame for one passage.
pub(crate) struct Hindrances<'a> {
    pub passage: Passage,
    pub blamed: Vec<Hindrance<'a>>,
    pub has_forgotten: bool,
}

/// The spells that lay on a passage in its period.
pub(crate) fn suspects<'a>(run: Observers<'a>, passage: Passage) -> Vec<Hindrance<'a>> {
    let spells = &run.chronicle.spells;
    let mut found = Vec::new();
    for receiver in passage.receivers.iter() {
        for suspect in passage.suspects(receiver) {
            // A link that may lose messages matters only if it has lost one.
            if let Circumstance::LossyLink(from, to) = suspect {
                let losses = Circumstance::Lost(from, to);
                if spells.during(losses, passage.period).next().is_none()
                    && !spells.has_forgotten(losses, passage.period)
                {
                    continue;
                }
            }

            let held = spells
                .during(suspect, passage.period)
                .filter(|spell| passage.is_timed || !is_slight(spell, run))
                .filter(|spell| !passage.came_after_reply(receiver, spell));
            found.extend(held.map(|spell| Hindrance { receiver, spell }));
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

    fn covered_by(&self, spell: &Spell) -> u64 {
        let time = time_of(spell);
        let overlaps = self.gaps.iter().map(|gap| {
            let end = gap.end.min(time.end);
            end.saturating_sub(gap.start.max(time.start))
        });
        overlaps.sum()
    }

    fn cover(&mut self, spell: &Spell) {
        let time = time_of(spell);
        let parts = self.gaps.iter().flat_map(|gap| {
            [
                gap.start..gap.end.min(time.start),
                gap.start.max(time.end)..gap.end,
            ]
        });
        self.gaps = parts.filter(|part| !part.is_empty()).collect();
    }
}

fn time_of(spell: &Spell) -> Range<u64> {
    spell.began.at.0..spell.ended.map_or(u64::MAX, |ended| ended.at.0 + 1)
}

/// Takes one action after the other from the suspects, as long as one explains something new.
fn choose<'a>(
    mut suspects: Vec<Hindrance<'a>>,
    unexplained: &mut [Unexplained],
) -> Vec<Hindrance<'a>> {
    suspects.sort_by_key(|suspect| (suspect.spell.began.action(), suspect.receiver));

    let mut chosen = Vec::new();
    loop {
        suspects.retain(|suspect| {
            let left = &unexplained[suspect.receiver.index()];
            !left.is_explained() && left.covered_by(suspect.spell) > 0
        });

        // Of two actions that explain as much, the later one has changed nothing.
        let actions =
            suspects.chunk_by(|one, next| one.spell.began.action() == next.spell.began.action());
        let Some(best) = actions.max_by_key(|action| {
            (
                gain(action, unexplained),
                Reverse(action[0].spell.began.event),
            )
        }) else {
            return chosen;
        };

        for hindrance in best {
            unexplained[hindrance.receiver.index()].cover(hindrance.spell);
        }
        chosen.extend(best);
    }
}

/// The time that one action would explain, added up over the receivers.
fn gain(action: &[Hindrance<'_>], unexplained: &[Unexplained]) -> u64 {
    let mut gain = 0;
    for spells in action.chunk_by(|one, next| one.receiver == next.receiver) {
        let left = &unexplained[spells[0].receiver.index()];
        let covered = spells.iter().map(|one| left.covered_by(one.spell));
        gain += covered.max().unwrap_or_default();
    }
    gain
}

impl<'a> Hindrances<'a> {
    pub fn on(run: Observers<'a>, passage: Passage) -> Self {
        let places = passage
            .receivers
            .iter()
            .last()
            .map_or(0, |id| id.index() + 1);
        let mut unexplained =
            Vec::from_iter((0..places).map(|_| Unexplained::all_of(passage.period)));

        let (barriers, delays): (_, Vec<_>) = suspects(run, passage)
            .into_iter()
            .partition(|suspect| passage.is_barrier(suspect.spell));
        let mut blamed = choose(barriers, &mut unexplained);

        // The delays of a disk and of a link add up, so neither hides the other.
        let (disks, links): (_, Vec<_>) = delays
            .into_iter()
            .partition(|delay| matches!(delay.spell.circumstance, Circumstance::SlowDisk(_)));
        blamed.extend(choose(disks, &mut unexplained.clone()));

        // The latency of a lost message does not matter. An exchange goes on after a loss, and then it does.
        let (mut slow, losses): (Vec<_>, _) = links
            .into_iter()
            .partition(|link| matches!(link.spell.circumstance, Circumstance::SlowLink(..)));
        let mut despite_latency = unexplained.clone();
        let losses = choose(losses, &mut unexplained);
        if passage.trip == Trip::OneWay {
            slow.retain(|link| losses.iter().all(|loss| loss.receiver != link.receiver));
        }
        blamed.extend(losses);
        blamed.extend(choose(slow, &mut despite_latency));

        let mut open = passage.receivers.iter();
        let has_forgotten = open.any(|receiver| {
            let mut suspects = passage.suspects(receiver).into_iter();
            !unexplained[receiver.index()].is_explained()
                && !despite_latency[receiver.index()].is_explained()
                && suspects
                    .any(|suspect| run.chronicle.spells.has_forgotten(suspect, passage.period))
        });
        Self {
            passage,
            blamed,
            has_forgotten,
        }
    }

    pub fn only(mut self, is_such: impl Fn(&Spell) -> bool) -> Self {
        self.blamed.retain(|hindrance| is_such(hindrance.spell));
        self
    }

    pub fn barriers(self) -> Self {
        let passage = self.passage;
        self.only(|spell| passage.is_barrier(spell))
    }

    /// A pause loses no message, so it counts among them.
    pub fn delays(self) -> Self {
        let passage = self.passage;
        self.only(|spell| {
            !passage.is_barrier(spell) || matches!(spell.circumstance, Circumstance::Paused(_))
        })
    }

    /// Tells in which directions a link was slow or lossy. Other faults have no direction.
    pub fn direction(&self, hindrance: Hindrance<'_>, run: Observers<'_>) -> LinkDirection {
        let Hindrance { receiver, spell } = hindrance;
        let Passage { sender, period, .. } = self.passage;
        let fault = match spell.circumstance {
            Circumstance::SlowLink(..) => Circumstance::SlowLink,
            Circumstance::LossyLink(..) => Circumstance::LossyLink,
            _ => return LinkDirection::Both,
        };

        direction(
            [fault(sender, receiver), fault(receiver, sender)].map(|way| {
                let mut spells = run.chronicle.spells.during(way, period);
                spells.any(|other| is_alike(other, spell))
            }),
        )
    }

    /// The receivers that are down now, although a cut has the blame for their silence.
    pub fn down_behind_cuts(&self, world: &World) -> NodeSet {
        let is_cut = |one: &&Hindrance<'_>| matches!(one.spell.circumstance, Circumstance::Cut(..));
        let cut_off = self.blamed.iter().filter(is_cut).map(|one| one.receiver);
        cut_off
            .filter(|&id| world.server(id).is_some_and(|server| !server.is_up()))
            .collect()
    }

    pub const fn is_empty(&self) -> bool {
        self.blamed.is_empty()
    }

    pub fn receivers(&self) -> NodeSet {
        self.blamed.iter().map(|blamed| blamed.receiver).collect()
    }
}

/// `true` for two spells of the same kind, with the same latency or loss.
pub(crate) fn is_alike(one: &Spell, other: &Spell) -> bool {
    let value = |spell: &Spell| match spell.note {
        CauseNote::SlowDisk(_, time)
        | CauseNote::SlowNetwork(time)
        | CauseNote::SlowLink(_, _, time) => (Some(time), None),
        CauseNote::LossyNetwork(loss) | CauseNote::LossyLink(_, _, loss) => (None, Some(loss)),
        _ => (None, None),
    };
    std::mem::discriminant(&one.circumstance) == std::mem::discriminant(&other.circumstance)
        && value(one) == value(other)
}
