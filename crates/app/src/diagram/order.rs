//! Illustrates the verdict on linearizability: with one order that explains every reply, or with the operations that
//! contradict each other. The verdict itself comes from the simulator's checker.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use flotilla_explain::facts::EntryStanding;
use flotilla_explain::wording::{Say, precedence_label};
use flotilla_explain::{Explained, Run};
use flotilla_raft::Time;
use flotilla_simulator::check::{Disproof, Linearizability, Precedence};
use flotilla_simulator::sim::kv::{Operation, Response};
use flotilla_simulator::sim::{OperationFailure, OperationRecord, Outcome, World};
use flotilla_text::i18n::{Lang, say};

use super::axis::AxisKey;
use super::history::{OutcomeTexts, PADDING, command_with_result};
use super::lettering::{Lettering, shortened};

/// A longer history gets no order.
const OPERATIONS_MAX: usize = 30;
/// A search gives up after so many states.
const STATES_MAX: usize = 2_000;
/// The write that a stale read has missed is sought among so many operations before it.
const LOOK_BACK: usize = 2_000;

/// An absent key and an empty value are the same.
type PlainMap<'a> = BTreeMap<&'a str, &'a str>;

/// The operations are given by their numbers.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub enum HistoryEvidence {
    #[default]
    None,
    Order(Vec<u64>),
    /// The write was saved before the read began, and had overwritten the value that the read found.
    MissedWrite {
        write: u64,
        read: u64,
    },
    Disproved(Arc<Disproof>),
    /// Only the first reply that no order explains is known.
    Misfit(u64),
}

/// Says that one operation ended before another began.
#[derive(Clone, PartialEq, Debug)]
pub struct EvidenceArrow {
    /// `None` stands for the start of the run.
    pub from: Option<u64>,
    pub to: u64,
    pub label: Lettering,
}

impl EvidenceArrow {
    /// The pixels that its last bend, its label and its head need before the later operation.
    pub fn room(&self) -> f64 {
        self.label.width + 5.5 * PADDING
    }
}

impl HistoryEvidence {
    pub fn of(run: &Run) -> Self {
        let holds = *run.monitor().linearizability() == Linearizability::Holds;
        if holds && run.world().operations().len() <= OPERATIONS_MAX {
            find_order(run).map_or(Self::None, Self::Order)
        } else {
            Self::of_violation(run)
        }
    }

    /// Like [`Self::of`], but seeks no order.
    pub fn of_violation(run: &Run) -> Self {
        let Linearizability::Broken(misfit) = run.monitor().linearizability() else {
            return Self::None;
        };
        if let Some(disproof) = misfit.detail.disproof() {
            return Self::Disproved(disproof.clone());
        }

        let read = misfit.operation;
        missed_write(read, run).map_or(Self::Misfit(read), |write| Self::MissedWrite {
            write,
            read,
        })
    }

    pub fn order(&self) -> &[u64] {
        match self {
            Self::Order(order) => order,
            Self::None | Self::MissedWrite { .. } | Self::Disproved(_) | Self::Misfit(_) => &[],
        }
    }

    pub(crate) fn precedences(&self) -> &[Precedence] {
        match self {
            Self::Disproved(disproof) => disproof.precedences(),
            Self::None | Self::Order(_) | Self::MissedWrite { .. } | Self::Misfit(_) => &[],
        }
    }

    /// The sentences under the verdict: the steps that order two values, or the writes from which framed reads have their values.
    pub fn explanations(&self, world: &World, lang: Lang) -> Vec<String> {
        let mut sentences = Vec::from_iter(self.precedences().iter().map(|step| step.say(lang)));
        if let Self::Disproved(disproof) = self
            && let Disproof::Conflict(records) = &**disproof
        {
            for read in records {
                let source = only_source(read, world).filter(|write| !self.blames(write.number));
                sentences.extend(source.map(|write| {
                    say!(
                        lang,
                        /// Each placeholder is an operation, such as "read x → 2" or "write x=2".
                        "“{read}” has its value from “{write}”.",
                        read = shortened(&command_with_result(read, lang)),
                        write = shortened(&command_with_result(write, lang))
                    )
                }));
            }
        }
        sentences
    }

    pub fn arrows(&self, lang: Lang) -> Vec<EvidenceArrow> {
        if let Self::MissedWrite { write, read } = *self {
            return vec![EvidenceArrow {
                from: Some(write),
                to: read,
                label: Lettering::plain(OutcomeTexts::new(lang).ended_before()),
            }];
        }

        let arrows = self.precedences().iter().map(|step| EvidenceArrow {
            from: step.ended.as_ref().map(|record| record.number),
            to: step.began.number,
            label: Lettering::plain(precedence_label(step, lang)),
        });
        arrows.collect()
    }

    /// The operations of the order, each with the middle of the period in which it can have taken effect.
    pub fn instants<'w>(&self, world: &'w World) -> Vec<(&'w OperationRecord, Time)> {
        let records = Vec::from_iter(
            self.order()
                .iter()
                .filter_map(|&number| world.operation(number)),
        );
        let mut earliest = Time::ZERO;
        let mut instants = Vec::new();
        for (index, &record) in records.iter().enumerate() {
            earliest = earliest.max(call_key(record).at);
            let replies = records[index..]
                .iter()
                .filter_map(|later| SentOperation::of(later)?.reply);
            let latest = replies.min().map_or(world.now(), |reply| reply.at);
            instants.push((record, Time(earliest.0.midpoint(latest.0))));
        }
        instants
    }

    /// The operations that contradict each other.
    pub fn framed(&self) -> Vec<u64> {
        match self {
            Self::None | Self::Order(_) => Vec::new(),
            Self::MissedWrite { write, read } => vec![*write, *read],
            Self::Disproved(disproof) => disproof.operations(),
            Self::Misfit(number) => vec![*number],
        }
    }

    pub fn blames(&self, number: u64) -> bool {
        self.framed().contains(&number)
    }

    /// `true` for an operation of the order, and for the writes of two values that have no order.
    pub(super) fn cites(&self, number: u64) -> bool {
        let mut writes = self.precedences().iter().flat_map(|step| &step.write);
        self.order().contains(&number) || writes.any(|write| write.number == number)
    }
}

/// Each operation has three ranks: for its call, for its reply, and for the actions that follow it.
pub(super) const RANKS: u64 = 3;

pub fn call_key(record: &OperationRecord) -> AxisKey {
    AxisKey::new(record.began.unwrap_or(record.asked), RANKS * record.number)
}

pub fn reply_key(record: &OperationRecord) -> Option<AxisKey> {
    Some(AxisKey::new(record.ended?, RANKS * record.number + 1))
}

/// The commit of a write whose client has not learned its outcome.
pub(super) fn unseen_commit(record: &OperationRecord, run: &Run) -> Option<AxisKey> {
    if matches!(record.outcome, Outcome::Pending | Outcome::Unknown)
        && let EntryStanding::Committed(entry) = run.request_standing(record.number)?.entry
    {
        return Some(AxisKey::new(run.witness().commit(entry.index)?.at, 0));
    }
    None
}

#[derive(Clone, Copy)]
struct SentOperation<'a> {
    record: &'a OperationRecord,
    /// Without a definite reply, the operation may take effect at any later time, or never.
    reply: Option<AxisKey>,
}

impl<'a> SentOperation<'a> {
    /// `None` if the operation was not sent, or was rejected.
    fn of(record: &'a OperationRecord) -> Option<Self> {
        record.began?;
        let reply = match record.outcome {
            Outcome::Ok(_) | Outcome::Failed(OperationFailure::Mismatch(_)) => reply_key(record),
            Outcome::Pending | Outcome::Unknown => None,
            Outcome::Failed(OperationFailure::NotLeader(_) | OperationFailure::Down(_)) => {
                return None;
            }
        };
        Some(Self { record, reply })
    }

    /// Returns `false` if the map gives another reply than the client got.
    fn apply(&self, map: &mut PlainMap<'a>) -> bool {
        let operation = &self.record.operation;
        let stored = map.entry(operation.key()).or_default();
        let before = *stored;
        let mut is_mismatch = false;
        match operation {
            Operation::Get { .. } => {}
            Operation::Delete { .. } => *stored = "",
            Operation::Cas { expect, .. } if **expect != *before => is_mismatch = true,
            Operation::Put { value, .. } | Operation::Cas { value, .. } => *stored = value,
        }

        match &self.record.outcome {
            _ if self.reply.is_none() => true,
            Outcome::Ok(Response::Value(found)) => found.as_deref().unwrap_or_default() == before,
            Outcome::Failed(OperationFailure::Mismatch(found)) => {
                is_mismatch && found.as_deref().unwrap_or_default() == before
            }
            _ => !is_mismatch,
        }
    }
}

fn find_order(run: &Run) -> Option<Vec<u64>> {
    let world = run.world();
    let writes = Vec::from_iter(world.starting_writes().filter(|write| write.is_committed));
    let start = PlainMap::from_iter(writes.iter().map(|write| (&*write.key, &*write.value)));

    // The search tries the operations without a reply last.
    let mut calls = Vec::from_iter(world.operations().iter().filter_map(SentOperation::of));
    calls.retain(|call| call.reply.is_some() || !call.record.operation.is_read());
    calls.sort_by_key(|call| (call.reply.is_none(), call.reply));
    let mut order = search(&calls, 0, &start, &mut BTreeSet::new())?;

    // Such an operation stays only if some reply needs it.
    for index in (0..order.len()).rev() {
        let call = order.remove(index);
        if call.reply.is_some() || !explains_replies(&order, start.clone()) {
            order.insert(index, call);
        }
    }

    move_to_commits(&mut order, &start, run);
    explains_replies(&order, start).then(|| order.iter().map(|call| call.record.number).collect())
}

/// The search puts a write without a reply as late as it can. This moves it back to its commit, as far as the replies allow.
fn move_to_commits<'a>(order: &mut [SentOperation<'a>], start: &PlainMap<'a>, run: &Run) {
    for index in 0..order.len() {
        let Some(commit) = unseen_commit(order[index].record, run) else {
            continue;
        };
        let commit = commit.max(call_key(order[index].record));

        for earlier in (0..index).rev() {
            let SentOperation { record, reply } = order[earlier];
            if reply.or_else(|| unseen_commit(record, run)) <= Some(commit) {
                break;
            }
            order.swap(earlier, earlier + 1);
            if !explains_replies(order, start.clone()) {
                order.swap(earlier, earlier + 1);
                break;
            }
        }
    }
}

fn explains_replies<'a>(order: &[SentOperation<'a>], mut map: PlainMap<'a>) -> bool {
    order.iter().all(|call| call.apply(&mut map))
}

/// Orders the calls whose bits are not in `done`, depth first.
fn search<'a>(
    calls: &[SentOperation<'a>],
    done: u32,
    map: &PlainMap<'a>,
    seen: &mut BTreeSet<(u32, PlainMap<'a>)>,
) -> Option<Vec<SentOperation<'a>>> {
    let open = calls
        .iter()
        .enumerate()
        .filter(|(index, _)| done & (1 << index) == 0);
    let Some((_, due)) = open.clone().find(|(_, call)| call.reply.is_some()) else {
        return Some(Vec::new());
    };
    if seen.len() >= STATES_MAX || !seen.insert((done, map.clone())) {
        return None;
    }

    // Only an operation on the same key can help to explain the next reply.
    let candidates = open.filter(|(_, call)| {
        Some(call_key(call.record)) < due.reply
            && call.record.operation.key() == due.record.operation.key()
    });
    for (index, call) in candidates {
        let mut map = map.clone();
        if call.apply(&mut map)
            && let Some(mut order) = search(calls, done | (1 << index), &map, seen)
        {
            order.insert(0, *call);
            return Some(order);
        }
    }
    None
}

/// The write of the value that a read has found; `None` unless exactly one can have written it.
fn only_source<'w>(read: &OperationRecord, world: &'w World) -> Option<&'w OperationRecord> {
    let Outcome::Ok(Response::Value(Some(found))) = &read.outcome else {
        return None;
    };
    let key = read.operation.key();
    let mut start = world.starting_writes();
    if start.any(|write| write.key == *key && write.value == *found) {
        return None;
    }

    let records = world.operations().iter();
    let earlier = records.take_while(|record| Some(record.asked) <= read.ended);
    let mut writes = earlier.filter(|record| {
        let writes_it = matches!(&record.operation, Operation::Put { value, .. } | Operation::Cas { value, .. } if value == found);
        writes_it && record.operation.key() == key && !matches!(record.outcome, Outcome::Failed(_))
    });
    writes.next().filter(|_| writes.next().is_none())
}

/// For a stale read, the write that began last among those that were saved before it.
fn missed_write(number: u64, run: &Run) -> Option<u64> {
    let world = run.world();
    let read = world.operation(number)?;
    let Outcome::Ok(Response::Value(found)) = &read.outcome else {
        return None;
    };
    if !run.monitor().stale_reads().contains(&number) {
        return None;
    }

    let records = world.operations();
    let asked = records.partition_point(|record| record.asked <= call_key(read).at);
    let earlier = (asked.saturating_sub(LOOK_BACK)..asked).filter_map(|index| records.get(index));
    let write = earlier
        .filter(|write| write.operation.key() == read.operation.key())
        .filter(|write| {
            write.outcome == Outcome::Ok(Response::Done) && reply_key(write) < Some(call_key(read))
        })
        .max_by_key(|write| call_key(write))?;

    let written = match &write.operation {
        Operation::Put { value, .. } | Operation::Cas { value, .. } => &**value,
        Operation::Get { .. } | Operation::Delete { .. } => "",
    };
    (written != found.as_deref().unwrap_or_default()).then_some(write.number)
}
