//! The times during which each fault held, and the actions that began and ended them.

use flotilla_raft::{NodeId, Time};
use rpds::{ListSync, RedBlackTreeMapSync};

use super::{Occasion, Period};
use crate::wording::CauseNote;

/// Each kind of fault keeps at least so many of its periods, and fewer than twice as many.
const PERIODS_KEPT: usize = 32;

/// A fault or an action, with the server or the link that it strikes.
///
/// Two servers stand for the direction from the first to the second.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum FaultKind {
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
    Wiped(NodeId),
    /// For the client beside this server.
    LosesReply(NodeId),
    Membership(NodeId),
    Transfer,
    Lost(NodeId, NodeId),
    Dropped(NodeId, NodeId),
    Delayed(NodeId, NodeId),
}

/// Several actions can cut the same link. Each has its own period, so that an earlier one hides no later one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum CutBy {
    Link,
    Isolation(NodeId),
    Partition,
}

impl FaultKind {
    /// All the ways in which one link can be cut.
    pub(crate) fn cuts(from: NodeId, to: NodeId) -> [Self; 4] {
        [
            CutBy::Link,
            CutBy::Isolation(from),
            CutBy::Isolation(to),
            CutBy::Partition,
        ]
        .map(|by| Self::Cut(from, to, by))
    }
}

/// One unbroken time during which a fault held.
#[derive(Clone, Debug)]
pub(crate) struct FaultPeriod {
    pub kind: FaultKind,
    /// Tells its beginning, with names and values.
    pub note: CauseNote,
    pub began: Occasion,
    pub ended: Option<Occasion>,
}

impl FaultPeriod {
    /// A fault that only touches an end of the period does not count: its action came before or after the harm.
    pub(crate) fn held_in(&self, period: Period) -> bool {
        if self.ended == Some(self.began) {
            return period.contains(self.began.at);
        }

        let has_begun = self.began.at < period.end || self.began.at <= period.start;
        has_begun && self.ended.is_none_or(|ended| ended.at > period.start)
    }
}

#[derive(Clone, Default, Debug)]
struct PeriodList {
    newest_first: ListSync<FaultPeriod>,
    /// The end of the newest period that is forgotten.
    forgotten_until: Option<Time>,
}

/// The latest times during which each fault held.
///
/// The copies of a run share these lists. Their size depends only on the number of servers.
#[derive(Clone, Default, Debug)]
pub(crate) struct FaultHistory(RedBlackTreeMapSync<FaultKind, PeriodList>);

impl FaultHistory {
    /// With a note, the fault holds from now on. Other values, such as a higher latency, begin a new period.
    pub(crate) fn set(&mut self, kind: FaultKind, note: Option<CauseNote>, occasion: Occasion) {
        let open = self.of(kind).next();
        let open = open.filter(|fault| fault.ended.is_none());
        if open.map(|fault| &fault.note) == note.as_ref() {
            return;
        }

        if let Some(mut closed) = open.cloned()
            && let Some(list) = self.0.get_mut(&kind)
        {
            closed.ended = Some(occasion);
            list.newest_first.drop_first_mut();
            list.newest_first.push_front_mut(closed);
        }
        if let Some(note) = note {
            self.add(FaultPeriod {
                kind,
                note,
                began: occasion,
                ended: None,
            });
        }
    }

    /// Notes a kind of fault that takes no time.
    pub(crate) fn mark(&mut self, kind: FaultKind, note: CauseNote, occasion: Occasion) {
        self.add(FaultPeriod {
            kind,
            note,
            began: occasion,
            ended: Some(occasion),
        });
    }

    fn add(&mut self, fault: FaultPeriod) {
        let kind = fault.kind;
        let Some(list) = self.0.get_mut(&kind) else {
            self.0.insert_mut(kind, PeriodList::default());
            return self.add(fault);
        };
        list.newest_first.push_front_mut(fault);

        if list.newest_first.len() == 2 * PERIODS_KEPT {
            let mut faults = list.newest_first.iter();
            let kept = faults.by_ref().take(PERIODS_KEPT).cloned().collect();
            let last_end = faults.next().and_then(|fault| fault.ended);
            list.forgotten_until = last_end.map(|ended| ended.at);
            list.newest_first = kept;
        }
    }

    /// The newest comes first, here and in `during`.
    pub(crate) fn of(&self, kind: FaultKind) -> impl Iterator<Item = &FaultPeriod> {
        let list = self.0.get(&kind);
        list.into_iter().flat_map(|list| &list.newest_first)
    }

    pub(crate) fn during(
        &self,
        kind: FaultKind,
        period: Period,
    ) -> impl Iterator<Item = &FaultPeriod> {
        self.of(kind).filter(move |fault| fault.held_in(period))
    }

    /// The last period that had begun by then.
    pub(crate) fn last(&self, kind: FaultKind, at: Time) -> Option<&FaultPeriod> {
        self.of(kind).find(|fault| fault.began.at <= at)
    }

    /// `true` if a fault of that time may be missing.
    pub(crate) fn has_forgotten(&self, kind: FaultKind, period: Period) -> bool {
        let list = self.0.get(&kind);
        list.is_some_and(|list| list.forgotten_until >= Some(period.start))
    }
}
