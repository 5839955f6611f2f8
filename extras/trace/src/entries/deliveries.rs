//! Finds out which messages a node has stored, if its lines give only the last index of its log.

use flotilla_raft::Term;
use flotilla_simulator::sim::LogChange;

use super::{ClusterLogs, NodeLog, least};
use crate::event::{EventName, MessageType, PrintedMessage, TraceEvent};
use crate::gaps::MissingData;
use crate::{FileError, SourceLine};

/// Entries that reached a node: those after `previous`, or all entries of a snapshot.
#[derive(Clone, Debug)]
pub(crate) struct Delivery {
    from: u64,
    previous: u64,
    /// The term at `previous`, if the trace gives it. A node that stores the delivery has that
    /// entry.
    before: Option<Term>,
    terms: Vec<Term>,
    /// Number of the receiver's next lines that may still show that it stored the entries.
    patience: u8,
    /// The receiver answered with its commit index, so it probably stored nothing.
    passed_over: bool,
    /// The position of the event that delivered it.
    position: usize,
}

impl Delivery {
    pub(crate) const fn new(
        from: u64,
        (previous, before): (u64, Option<Term>),
        terms: Vec<Term>,
        position: usize,
    ) -> Self {
        Self {
            from,
            previous,
            before,
            terms,
            patience: 16,
            passed_over: false,
            position,
        }
    }

    const fn end(&self) -> u64 {
        self.previous + self.terms.len() as u64
    }
}

/// A conflict that a follower resolved by replacing entries.
#[derive(Debug)]
pub(super) struct Replacement {
    /// The sender of the new entries.
    by: u64,
    /// The first replaced index.
    first: u64,
    /// The numbers of the replies that confirm the new entries to their sender.
    answers: Vec<u64>,
}

impl ClusterLogs {
    /// Stores a delivery if the node confirms it, if the new length fits it, or if the node commits
    /// its entries.
    pub(super) fn store_delivery(
        &mut self,
        entries: &mut NodeLog,
        event: &TraceEvent,
        last: u64,
        (before, commit): (u64, u64),
    ) -> Result<Option<LogChange>, FileError> {
        if entries.pending.is_empty() {
            return Ok(None);
        }

        let answer = event.message.as_ref().filter(|message| {
            // The replies of the paper have no index, so they name no delivery.
            (message.index > 0 || message.reject)
                && event.name == EventName::Send
                && message.kind == MessageType::AppResp
                && message.from == event.node
        });

        let log = &entries.terms;
        let is_committed = |delivery: &Delivery| {
            let differs = conflict(log, delivery).map(|same| delivery.previous + same as u64 + 1);
            differs.is_some_and(|index| before < index && index <= commit)
        };
        let is_stored = |delivery: &Delivery| {
            let fits = would_end(log, delivery) == Some(last);
            match answer {
                Some(answer) => {
                    let is_meant = answer.to == delivery.from && answer.index == delivery.end();
                    fits && !answer.reject && is_meant
                }
                None if delivery.passed_over => false,
                None => fits && (last != log.len() as u64 || is_committed(delivery)),
            }
        };
        if let Some(place) = entries.pending.iter().position(is_stored) {
            let mut arrived: Vec<Delivery> = entries.pending.drain(..=place).collect();
            let stored = arrived.remove(place);
            return self.store(entries, event.line, arrived, stored);
        }

        if let Some(answer) = answer {
            self.note_unstored(entries, answer, commit);
        }
        self.age_deliveries(entries);
        Ok(None)
    }

    /// Takes an answer that confirms no delivery: the node may have refused one, or passed it over.
    fn note_unstored(&mut self, entries: &mut NodeLog, answer: &PrintedMessage, commit: u64) {
        if answer.reject {
            let is_meant = |delivery: &Delivery| delivery.previous == answer.index;
            // A refusal shows that the node lacks the previous entry, whatever was assumed.
            let is_assumed = (1..=self.assumed_to).contains(&answer.index);
            let mut refused = entries.pending.iter().filter(|delivery| is_meant(delivery));
            if is_assumed && refused.any(|delivery| entries.has_before(delivery)) {
                self.gaps.add_from(0, MissingData::EarlierEntries);
            }
            entries.pending.retain(|delivery| !is_meant(delivery));
        } else if answer.index == commit {
            // etcd ignores entries that follow an index below its commit index.
            let ignored = entries.pending.iter_mut().find(|delivery| {
                delivery.previous < commit && delivery.from == answer.to && !delivery.passed_over
            });
            if let Some(delivery) = ignored {
                delivery.passed_over = true;
            }
        }
    }

    /// Gives up the deliveries that have waited too long to be stored.
    fn age_deliveries(&mut self, entries: &mut NodeLog) {
        for delivery in &mut entries.pending {
            delivery.patience -= 1;
        }
        while let Some(delivery) = entries
            .pending
            .pop_front_if(|delivery| delivery.patience == 0)
        {
            self.doubt(entries, &delivery);
        }
    }

    /// Stores a delivery. If the log lacks its previous entry, the node has stored earlier
    /// deliveries, too.
    fn store(
        &mut self,
        entries: &mut NodeLog,
        line: SourceLine,
        arrived: Vec<Delivery>,
        stored: Delivery,
    ) -> Result<Option<LogChange>, FileError> {
        let mut first = None;
        for earlier in arrived {
            if !entries.has_before(&stored) && entries.has_before(&earlier) {
                self.grow(line, earlier.terms.len() as u64)?;
                first = least(first, entries.store(earlier));
            }
        }
        if !entries.has_before(&stored) {
            self.gaps.add_from(0, MissingData::Terms);
        }
        self.grow(line, stored.terms.len() as u64)?;
        first = least(first, entries.store(stored));
        Ok(first.map(|first| entries.since(first)))
    }

    /// No line shows the fate of this delivery. If it would change the log, the log is unknown.
    fn doubt(&mut self, entries: &NodeLog, delivery: &Delivery) {
        let matters =
            delivery.previous <= entries.last() && conflict(&entries.terms, delivery).is_some();
        if matters && !entries.told && !delivery.passed_over {
            self.gaps.add_from(delivery.position, MissingData::Terms);
        }
    }

    /// A crash drops the pending deliveries.
    pub(crate) fn end_life(&mut self, entries: &mut NodeLog) {
        for delivery in std::mem::take(&mut entries.pending) {
            self.doubt(entries, &delivery);
        }

        if let Some(replaced) = entries.replaced.take()
            && !entries.told
        {
            self.doubts.push((self.gaps.position, replaced.answers));
        }
    }
}

impl NodeLog {
    /// Notes a delivery. The node refuses an `old` one.
    pub(crate) fn bring(&mut self, delivery: Delivery, old: bool) {
        self.heard = true;
        if !old {
            self.pending.push_back(delivery);
        }
    }

    /// Notes a reply that confirms the log up to `index`.
    pub(crate) fn answer(&mut self, to: u64, index: u64, number: u64) {
        if let Some(replaced) = &mut self.replaced
            && replaced.by == to
            && replaced.first <= index
        {
            replaced.answers.push(number);
        }
    }

    /// `true` if the log has the delivery's previous entry.
    fn has_before(&self, delivery: &Delivery) -> bool {
        let stored = self.at(delivery.previous);
        delivery.previous == 0
            || stored.is_some_and(|stored| delivery.before.is_none_or(|sent| sent == stored))
    }

    /// Replaces the log from the first delivered entry that it lacks, and returns that index.
    fn store(&mut self, delivery: Delivery) -> Option<u64> {
        let same = conflict(&self.terms, &delivery)?;
        let kept = delivery.previous as usize + same;
        if kept < self.terms.len() {
            self.replaced = Some(Replacement {
                by: delivery.from,
                first: kept as u64 + 1,
                answers: Vec::new(),
            });
        }
        self.terms.truncate(kept);
        self.terms.extend_from_slice(&delivery.terms[same..]);
        Some(kept as u64 + 1)
    }
}

/// The position in the delivery of the first entry that the log lacks.
fn conflict(log: &[Term], delivery: &Delivery) -> Option<usize> {
    let stored = log.iter().skip(delivery.previous as usize);
    let same = stored
        .zip(&delivery.terms)
        .take_while(|(old, new)| old == new)
        .count();
    (same < delivery.terms.len()).then_some(same)
}

/// The last index after storing the delivery, or `None` if it would leave a gap.
fn would_end(log: &[Term], delivery: &Delivery) -> Option<u64> {
    let last = log.len() as u64;
    match conflict(log, delivery) {
        _ if delivery.previous > last => None,
        Some(_) => Some(delivery.end()),
        None => Some(last),
    }
}
