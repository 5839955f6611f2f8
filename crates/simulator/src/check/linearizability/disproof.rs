//! Finds the few operations from which a reader can see that a history is not linearizable. The checker gives the verdict.
//!
//! A value that is written only once stays for one period. So if an operation with the value a ends before one with the
//! value b begins, a came before b. If a key has only reads and writes of distinct values, that holds both ways for some
//! two values, unless a read has found what was not yet written.

use std::collections::BTreeMap;
use std::sync::Arc;

use flotilla_raft::Time;

use super::ClientHistory;
use super::effect::{KeyEffect, KnownEffect, StoredValue, value};
use crate::sim::{OperationRecord, Outcome, StartingWrite};

/// The search for conflicting replies checks the history once for each reply, so it takes at most so many operations.
const CONFLICT_OPERATIONS_MAX: usize = 60;

/// The operations are as they were at the violation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Disproof {
    /// Each of two values came before the other. The second step ends in the first reply that no order explains.
    BothOrders(Box<[Precedence; 2]>),
    /// These replies have no order, even if all other outcomes count as unknown. None of them can be dropped.
    Conflict(Vec<OperationRecord>),
}

/// One value came before another, because an operation with the first ended before one with the second began.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Precedence {
    /// `None` stands for an absent key.
    pub values: [Option<Arc<str>>; 2],
    /// The write of the first value. This and `ended` are `None` if the key had that value at the start.
    pub write: Option<OperationRecord>,
    pub ended: Option<OperationRecord>,
    pub began: OperationRecord,
}

impl Disproof {
    /// `history` has all operations up to the reply to `misfit`, which is the first that no order explains.
    pub fn find<'a>(
        misfit: &OperationRecord,
        history: impl Iterator<Item = &'a OperationRecord>,
        start: impl Iterator<Item = StartingWrite>,
    ) -> Option<Self> {
        let key = misfit.operation.key();
        let start = Vec::from_iter(start.filter(|write| write.key == *key));
        let history = Vec::from_iter(
            history.filter(|record| record.began.is_some() && record.operation.key() == key),
        );

        both_orders(misfit, &history, &start).or_else(|| conflict(&history, &start))
    }

    /// The steps that order two values, or none.
    pub fn precedences(&self) -> &[Precedence] {
        match self {
            Self::BothOrders(steps) => &steps[..],
            Self::Conflict(_) => &[],
        }
    }

    /// The numbers of the operations that contradict each other.
    pub fn operations(&self) -> Vec<u64> {
        let mut numbers: Vec<u64> = match self {
            Self::BothOrders(steps) => {
                let records = steps
                    .iter()
                    .flat_map(|step| step.ended.iter().chain([&step.began]));
                records.map(|record| record.number).collect()
            }
            Self::Conflict(records) => records.iter().map(|record| record.number).collect(),
        };
        numbers.dedup();
        numbers
    }
}

/// Within one microsecond, the operations count in the order of their numbers.
type HistoryPlace = (Time, u64);

fn call_of(record: &OperationRecord) -> HistoryPlace {
    (record.began.unwrap_or(record.asked), record.number)
}

/// An operation with an unknown outcome never ends.
fn reply_of(record: &OperationRecord) -> Option<HistoryPlace> {
    match record.outcome {
        Outcome::Ok(_) | Outcome::Failed(_) => Some((record.ended?, record.number)),
        Outcome::Pending | Outcome::Unknown => None,
    }
}

fn ended_before(one: &OperationRecord, other: &OperationRecord) -> bool {
    reply_of(one).is_some_and(|reply| reply < call_of(other))
}

/// `None` for a refused operation, and for a read without a reply.
fn effect_of(record: &OperationRecord) -> Option<KeyEffect> {
    match KnownEffect::from_outcome(&record.operation, &record.outcome) {
        KnownEffect::Took(effect) => Some(effect),
        KnownEffect::Unknown => KeyEffect::possible(&record.operation),
        KnownEffect::Never => None,
    }
}

#[derive(Default)]
struct ValueUses<'a> {
    /// `None` stands for the start.
    writes: Vec<Option<&'a OperationRecord>>,
    /// The writes of the value, and the operations that found it and left it.
    operations: Vec<&'a OperationRecord>,
}

impl<'a> ValueUses<'a> {
    fn last_before(&self, later: &OperationRecord) -> Option<&'a OperationRecord> {
        let earlier = self
            .operations
            .iter()
            .copied()
            .filter(|record| ended_before(record, later));
        earlier.max_by_key(|record| call_of(record))
    }
}

fn values_written_once<'a>(
    history: &[&'a OperationRecord],
    start: &[StartingWrite],
) -> BTreeMap<StoredValue, ValueUses<'a>> {
    let mut values = BTreeMap::<StoredValue, ValueUses>::new();
    let initial = start.iter().rfind(|write| write.is_committed);
    let initial = initial.and_then(|write| value(&write.value));
    values.entry(initial).or_default().writes.push(None);

    for &record in history {
        if let Some(effect) = effect_of(record)
            && let Some(value) = effect.writes().or(effect.needs())
        {
            let uses = values.entry(value.clone()).or_default();
            uses.operations.push(record);
            if effect.writes().is_some() {
                uses.writes.push(Some(record));
            }
        }
    }

    // Such a write has no operation, and may take effect at any time.
    for write in start.iter().filter(|write| !write.is_committed) {
        values.remove(&value(&write.value));
    }
    values.retain(|_, uses| uses.writes.len() == 1);
    values
}

/// The history before the misfit has an order, so one of the two values is the one that it found.
fn both_orders(
    misfit: &OperationRecord,
    history: &[&OperationRecord],
    start: &[StartingWrite],
) -> Option<Disproof> {
    let KeyEffect::Read(found) = effect_of(misfit)? else {
        return None;
    };
    let mut values = values_written_once(history, start);
    let own = values.remove(&found)?;
    let own_write = own.writes[0];
    let first_reply = own.operations.iter().copied().filter_map(reply_of).min()?;
    let follows_found =
        |record: &&OperationRecord| own_write.is_none() || first_reply < call_of(record);

    // A proof is easier to see if one operation serves both steps, and if it is recent.
    let rivals = values.iter().filter_map(|(rival, uses)| {
        let ended = uses.last_before(misfit)?;
        let mut operations = [ended].into_iter().chain(uses.operations.iter().copied());
        Some((
            rival,
            uses.writes[0]?,
            operations.find(follows_found)?,
            ended,
        ))
    });
    let (rival, write, began, ended) =
        rivals.max_by_key(|&(.., began, ended)| (began.number == ended.number, call_of(ended)))?;

    Some(Disproof::BothOrders(Box::new([
        Precedence {
            values: [found.clone(), rival.clone()],
            write: own_write.cloned(),
            ended: own_write.and(own.last_before(began)).cloned(),
            began: began.clone(),
        },
        Precedence {
            values: [rival.clone(), found],
            write: Some(write.clone()),
            ended: Some(ended.clone()),
            began: misfit.clone(),
        },
    ])))
}

/// A dropped reply stays dropped. Otherwise two replies that show the same thing would excuse each other.
fn conflict(history: &[&OperationRecord], start: &[StartingWrite]) -> Option<Disproof> {
    let mut replies = history.to_vec();
    replies.retain(|record| reply_of(record).is_some());
    if history.len() > CONFLICT_OPERATIONS_MAX || has_order(history, &replies, start)? {
        return None;
    }

    let mut index = 0;
    while index < replies.len() {
        let reply = replies.remove(index);
        if has_order(history, &replies, start)? {
            replies.insert(index, reply);
            index += 1;
        }
    }
    Some(Disproof::Conflict(replies.into_iter().cloned().collect()))
}

/// The checker's verdict if only the `replies` had arrived, and the other clients had given up at once.
fn has_order(
    history: &[&OperationRecord],
    replies: &[&OperationRecord],
    start: &[StartingWrite],
) -> Option<bool> {
    let calls = history
        .iter()
        .map(|&record| (Some(call_of(record)), false, record));
    let answers = replies
        .iter()
        .map(|&record| (reply_of(record), true, record));
    let mut events = Vec::from_iter(calls.chain(answers));
    events.sort_by_key(|&(place, is_reply, _)| (place, is_reply));

    let mut checker = ClientHistory::starting_with(start.iter().cloned());
    for (_, is_reply, record) in events {
        if is_reply {
            checker.answered(record, "", 0);
            continue;
        }

        checker.called(record);
        if replies.iter().all(|reply| reply.number != record.number) {
            checker
                .key(record.operation.key())
                .answer(record.number, KnownEffect::Unknown);
        }
    }
    checker.linearizability().verdict()
}
