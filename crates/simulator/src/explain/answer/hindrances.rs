//! The one rule that decides which faults an answer blames.
//!
//! A reason gives a [`Passage`]: the messages that had to get through, and the period in which they had to. Only a fault
//! that lay on that passage in that period is a suspect. The action that blocked the most of it is blamed first. A further
//! action is blamed only for a server whose absence is not yet explained. So the crash of a server that was cut off
//! anyway is no cause, and neither is a slow link behind a cut.

use std::cmp::Reverse;
use std::ops::Range;

use flotilla_raft::{NodeId, NodeSet, Span, Time};

use super::reasoner::Reasoner;
use crate::explain::observed::{Circumstance, Count, Period, Spell};
use crate::explain::wording::{CauseNote, InWords, Reason, Several};
use crate::sim::Server;

/// An absence is explained once faults cover all but this part of its period. A period without heartbeats, for
/// example, begins with the usual gap between two of them.
const UNEXPLAINED_PART: u64 = 3;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Trip {
    /// A message, which needs its sender and its receiver.
    OneWay,
    /// Also the receiver's write to the disk, and the reply.
    ThereAndBack,
    /// A round trip to each voter. The sender's own faults cost only its own vote or copy.
    Poll,
    /// No message: only the receivers' own faults count.
    None,
}

#[derive(Clone, Copy)]
pub(super) struct Passage {
    sender: NodeId,
    receivers: NodeSet,
    trip: Trip,
    period: Period,
    /// A reply that takes longer is as good as lost.
    deadline: Option<Span>,
}

impl Passage {
    pub fn one_way(sender: NodeId, receivers: impl Into<NodeSet>, period: Period) -> Self {
        Self {
            sender,
            receivers: receivers.into(),
            trip: Trip::OneWay,
            period,
            deadline: None,
        }
    }

    pub fn round_trip(sender: NodeId, receivers: impl Into<NodeSet>, period: Period) -> Self {
        Self {
            trip: Trip::ThereAndBack,
            ..Self::one_way(sender, receivers, period)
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

    /// The circumstances that can hinder the exchange with one receiver.
    fn suspects(self, receiver: NodeId) -> Vec<Circumstance> {
        let mut suspects = vec![Circumstance::Down(receiver), Circumstance::Paused(receiver)];
        if self.trip != Trip::OneWay {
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
    fn is_barrier(self, spell: &Spell) -> bool {
        match spell.circumstance {
            Circumstance::Down(_)
            | Circumstance::Paused(_)
            | Circumstance::DiskHangs(_)
            | Circumstance::Cut(..) => true,
            _ => self
                .deadline
                .is_some_and(|deadline| least_round_trip(spell) > deadline),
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

/// The time that this fault alone adds to a round trip.
fn least_round_trip(spell: &Spell) -> Span {
    match spell.note {
        CauseNote::SlowNetwork(latency) => latency.low() * 2,
        CauseNote::SlowLink(_, _, time) | CauseNote::SlowDisk(_, time) => time.low(),
        _ => Span::ZERO,
    }
}

/// A spell that stood between the sender and one receiver.
#[derive(Clone, Copy)]
struct Hindrance<'a> {
    receiver: NodeId,
    spell: &'a Spell,
}

/// The faults to blame for one passage.
pub(super) struct Hindrances<'a> {
    passage: Passage,
    blamed: Vec<Hindrance<'a>>,
    has_forgotten: bool,
}

/// Blames the faults on a passage, and says them. Returns `false` if there are none.
pub(super) fn name(why: &mut Reasoner<'_>, passage: Passage) -> bool {
    Hindrances::on(why, passage).name(why)
}

/// Names the barriers on a passage only if they left too few voters. `quorum` counts in their configuration.
pub(super) fn name_if_too_few(why: &mut Reasoner<'_>, passage: Passage, quorum: Count) -> bool {
    against_quorum(why, passage, quorum).is_some_and(|barriers| barriers.name(why))
}

fn against_quorum<'a>(
    why: &Reasoner<'a>,
    passage: Passage,
    quorum: Count,
) -> Option<Hindrances<'a>> {
    let barriers = Hindrances::on(why, passage).barriers();
    let reached = quorum.of().electorate().difference(barriers.receivers());
    (!barriers.is_empty() && !quorum.with_nodes(reached).is_quorum()).then_some(barriers)
}

/// Names what last kept a quorum from a server during the period, and the actions that brought the quorum back.
pub(super) fn name_last_outage(
    why: &mut Reasoner<'_>,
    server: NodeId,
    quorum: Count,
    period: Period,
) -> bool {
    let voters = quorum.of().electorate();
    let poll = Passage::poll(server, voters, period);
    let spells = suspects(why, poll).into_iter().map(|suspect| suspect.spell);
    let ends = spells
        .filter(|spell| poll.is_barrier(spell))
        .filter_map(|spell| spell.ended);
    let mut ends = Vec::from_iter(ends.map(|ended| ended.at));
    ends.retain(|&end| period.start < end && end <= period.end);
    ends.sort_by_key(|&end| Reverse(end));
    ends.dedup();

    for end in ends {
        let just_before = Period::instant(Time(end.0 - 1));
        let passage = Passage::poll(server, voters, just_before);
        if let Some(barriers) = against_quorum(why, passage, quorum) {
            why.say(Reason::Outage(server, InWords(end)));
            barriers.name(why);
            why.relies_on(server, voters, end);
            return true;
        }
    }
    false
}

/// The spells that lay on a passage in its period.
fn suspects<'a>(why: &Reasoner<'a>, passage: Passage) -> Vec<Hindrance<'a>> {
    let spells = why.spells;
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

            let held = spells.during(suspect, passage.period);
            found.extend(held.map(|spell| Hindrance { receiver, spell }));
        }
    }
    found
}

/// The microseconds of a period that no blamed fault covers yet.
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
    pub fn on(why: &Reasoner<'a>, passage: Passage) -> Self {
        let places = passage
            .receivers
            .iter()
            .last()
            .map_or(0, |id| id.index() + 1);
        let mut unexplained =
            Vec::from_iter((0..places).map(|_| Unexplained::all_of(passage.period)));

        let (barriers, delays) = suspects(why, passage)
            .into_iter()
            .partition(|suspect| passage.is_barrier(suspect.spell));
        let mut blamed = choose(barriers, &mut unexplained);
        blamed.extend(choose(delays, &mut unexplained));

        let mut open = passage.receivers.iter();
        let has_forgotten = open.any(|receiver| {
            let mut suspects = passage.suspects(receiver).into_iter();
            !unexplained[receiver.index()].is_explained()
                && suspects.any(|suspect| why.spells.has_forgotten(suspect, passage.period))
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

    pub fn delays(self) -> Self {
        let passage = self.passage;
        self.only(|spell| !passage.is_barrier(spell))
    }

    pub const fn is_empty(&self) -> bool {
        self.blamed.is_empty()
    }

    fn receivers(&self) -> NodeSet {
        self.blamed.iter().map(|blamed| blamed.receiver).collect()
    }

    /// Says the faults, and adds their actions to the causes. Returns `false` if there are none.
    pub fn name(self, why: &mut Reasoner<'_>) -> bool {
        for hindrance in &self.blamed {
            why.rest_on(hindrance.spell);
        }
        if self.has_forgotten {
            why.admit_gap();
        }

        for hindrance in &self.blamed {
            why.say(self.sentence(why, *hindrance));
        }
        if let Some(deadline) = self.passage.deadline
            && let Some(longest) = self
                .blamed
                .iter()
                .map(|one| least_round_trip(one.spell))
                .max()
            && longest > deadline
        {
            why.say(Reason::TooLate(InWords(longest), InWords(deadline)));
        }
        !self.is_empty()
    }

    /// Faults of one kind and value share a sentence.
    fn sentence(&self, why: &Reasoner<'_>, hindrance: Hindrance<'_>) -> Reason {
        let Passage { sender, period, .. } = self.passage;
        let spell = hindrance.spell;
        let alike = self
            .blamed
            .iter()
            .filter(|other| is_alike(other.spell, spell));
        let receivers = Several(alike.clone().map(|other| other.receiver).collect());
        let struck = Several(
            alike
                .filter_map(|other| other.spell.note.server())
                .collect(),
        );

        match (spell.circumstance, &spell.note) {
            (Circumstance::Cut(from, to, _), _) => self.cut_sentence(why, spell, from, to),
            (Circumstance::Paused(_), _) => Reason::Paused(struck, period),
            (Circumstance::DiskHangs(_), _) => Reason::DiskHung(struck, period),
            (Circumstance::Dropped(..), _) => Reason::Dropped(sender, receivers, period),
            (Circumstance::Delayed(..), _) => Reason::Delayed(sender, receivers, period),
            (_, &CauseNote::SlowDisk(_, sync)) => Reason::SlowDisk(struck, sync, period),
            (_, &(CauseNote::SlowNetwork(latency) | CauseNote::SlowLink(_, _, latency))) => {
                Reason::SlowLinks(sender, receivers, latency, period)
            }
            (_, &(CauseNote::LossyNetwork(loss) | CauseNote::LossyLink(_, _, loss))) => {
                Reason::Lossy(sender, receivers, loss, period)
            }
            _ => Reason::Down(struck, period),
        }
    }

    /// Tells all that the spell's action has cut off, because a partition is more than the one link of this passage.
    fn cut_sentence(&self, why: &Reasoner<'_>, spell: &Spell, from: NodeId, to: NodeId) -> Reason {
        let Passage { sender, period, .. } = self.passage;
        let is_cut = |from, to| {
            let cuts = Circumstance::cuts(from, to).into_iter();
            let mut spells = cuts.flat_map(|cut| why.spells.during(cut, period));
            spells.any(|other| other.began.action() == spell.began.action())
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
            apart_from(receiver).len() + 1 == everyone.len() || self.passage.receivers.len() == 1;
        let has_lost_more = apart_from(receiver).len() > apart_from(sender).len();
        let server = if is_alone && has_lost_more {
            receiver
        } else {
            sender
        };

        let apart = apart_from(server);
        let voters = why.world.configuration().by_majority();
        if apart.len() > 1 && apart.len() + 1 == everyone.len() {
            Reason::Isolated(server, period)
        } else if apart.len() > 1 && voters.is_quorum(apart) {
            Reason::CutOffFromMajority(server, Several(apart), period)
        } else {
            Reason::CutOff(server, Several(apart), period)
        }
    }
}

/// `true` for two spells of the same kind, with the same latency or loss.
fn is_alike(one: &Spell, other: &Spell) -> bool {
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
