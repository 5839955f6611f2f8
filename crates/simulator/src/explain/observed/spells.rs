//! The times during which each fault held, and the actions that began and ended them.

use flotilla_raft::{NodeId, Time};
use rpds::{ListSync, RedBlackTreeMapSync};

use super::{Occasion, Period};
use crate::explain::wording::CauseNote;

/// Each circumstance keeps at least so many of its spells, and fewer than twice as many.
const SPELLS_KEPT: usize = 32;

/// A fact on which a reason can rest. Two servers stand for the direction from the first to the second.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Circumstance {
    Down(NodeId),
    Paused(NodeId),
    DiskHangs(NodeId),
    SlowDisk(NodeId),
    WrongClock(NodeId),
    OwnTimers(NodeId),
    Cut(NodeId, NodeId, CutBy),
    SlowLink(NodeId, NodeId),
    LossyLink(NodeId, NodeId),
    RandomFaults,
    ManualTimeouts,

    // These take no time.
    Compacted(NodeId),
    /// For the client beside this server.
    LosesReply(NodeId),
    Membership(NodeId),
    Transfer,
    Lost(NodeId, NodeId),
    Dropped(NodeId, NodeId),
    Delayed(NodeId, NodeId),
}

/// Several actions can cut the same link. Each has its own spell, so that an earlier one hides no later one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum CutBy {
    Link,
    Isolation(NodeId),
    Partition,
}

impl Circumstance {
    /// All the ways in which one link can be cut.
    pub fn cuts(from: NodeId, to: NodeId) -> [Self; 4] {
        [
            CutBy::Link,
            CutBy::Isolation(from),
            CutBy::Isolation(to),
            CutBy::Partition,
        ]
        .map(|by| Self::Cut(from, to, by))
    }
}

/// One unbroken time during which a circumstance held.
#[derive(Clone, Debug)]
pub(crate) struct Spell {
    pub circumstance: Circumstance,
    /// Tells its beginning, with names and values.
    pub note: CauseNote,
    pub began: Occasion,
    pub ended: Option<Occasion>,
}

impl Spell {
    /// A spell that only touches an end of the period does not count: its action came before or after the harm.
    pub fn held_in(&self, period: Period) -> bool {
        if self.ended == Some(self.began) {
            return period.contains(self.began.at);
        }

        let has_begun = self.began.at < period.end || self.began.at <= period.start;
        has_begun && self.ended.is_none_or(|ended| ended.at > period.start)
    }
}

#[derive(Clone, Default, Debug)]
struct SpellList {
    newest_first: ListSync<Spell>,
    /// The end of the newest spell that is forgotten.
    forgotten_until: Option<Time>,
}

/// The copies of a run share these lists. Their size depends only on the number of servers.
#[derive(Clone, Default, Debug)]
pub(crate) struct Spells(RedBlackTreeMapSync<Circumstance, SpellList>);

impl Spells {
    /// With a note, the circumstance holds from now on. Other values, such as a higher latency, begin a new spell.
    pub fn set(&mut self, circumstance: Circumstance, note: Option<CauseNote>, occasion: Occasion) {
        let open = self.of(circumstance).next();
        let open = open.filter(|spell| spell.ended.is_none());
        if open.map(|spell| &spell.note) == note.as_ref() {
            return;
        }

        if let Some(mut closed) = open.cloned()
            && let Some(list) = self.0.get_mut(&circumstance)
        {
            closed.ended = Some(occasion);
            list.newest_first.drop_first_mut();
            list.newest_first.push_front_mut(closed);
        }
        if let Some(note) = note {
            self.add(Spell {
                circumstance,
                note,
                began: occasion,
                ended: None,
            });
        }
    }

    /// Notes a circumstance that takes no time.
    pub fn mark(&mut self, circumstance: Circumstance, note: CauseNote, occasion: Occasion) {
        self.add(Spell {
            circumstance,
            note,
            began: occasion,
            ended: Some(occasion),
        });
    }

    fn add(&mut self, spell: Spell) {
        let circumstance = spell.circumstance;
        let Some(list) = self.0.get_mut(&circumstance) else {
            self.0.insert_mut(circumstance, SpellList::default());
            return self.add(spell);
        };
        list.newest_first.push_front_mut(spell);

        if list.newest_first.len() == 2 * SPELLS_KEPT {
            let mut spells = list.newest_first.iter();
            let kept = spells.by_ref().take(SPELLS_KEPT).cloned().collect();
            let last_end = spells.next().and_then(|spell| spell.ended);
            list.forgotten_until = last_end.map(|ended| ended.at);
            list.newest_first = kept;
        }
    }

    /// The newest comes first, here and in `during`.
    pub fn of(&self, circumstance: Circumstance) -> impl Iterator<Item = &Spell> {
        let list = self.0.get(&circumstance);
        list.into_iter().flat_map(|list| &list.newest_first)
    }

    pub fn during(
        &self,
        circumstance: Circumstance,
        period: Period,
    ) -> impl Iterator<Item = &Spell> {
        self.of(circumstance)
            .filter(move |spell| spell.held_in(period))
    }

    /// The last spell that had begun by then.
    pub fn last(&self, circumstance: Circumstance, at: Time) -> Option<&Spell> {
        self.of(circumstance).find(|spell| spell.began.at <= at)
    }

    /// `true` if a spell of this period may be missing.
    pub fn has_forgotten(&self, circumstance: Circumstance, period: Period) -> bool {
        let list = self.0.get(&circumstance);
        list.is_some_and(|list| list.forgotten_until >= Some(period.start))
    }
}
