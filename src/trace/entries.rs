//! Which entries the logs have. etcd's trace tells the last index only; what the entries are follows from
//! who led when they appeared, and from the messages that brought them.

use std::collections::VecDeque;

use crate::raft::{LogIndex, Term};
use crate::scenario::Error;
use crate::sim::LogChange;

use super::event::{Event, Kind, LogSeen, MessageSeen, Name};
use super::{MAX_EARLIER_ENTRIES, MAX_TRACE_ENTRIES, error};

/// The terms of the entries that were there before the trace begins, which nobody tells: the same on
/// all nodes, and as the first messages about them say.
#[derive(Default, Debug)]
pub(super) struct Assumed {
    /// Indices with their terms, in order.
    told: Vec<(u64, u64)>,
    /// Where no message says anything.
    otherwise: u64,
}

impl Assumed {
    /// What the messages of the trace say, and the logs in it of the entry before those that they tell.
    pub(super) fn new(events: &[Event]) -> Self {
        let mut told = Vec::new();
        for event in events {
            if let Some(MessageSeen {
                kind: Kind::App | Kind::Vote | Kind::PreVote,
                index,
                log_term,
                ..
            }) = &event.message
            {
                told.push((*index, *log_term));
            }
            if let Some(LogSeen::From {
                first,
                before: Some(before),
                ..
            }) = event.log
            {
                told.push((first - 1, before));
            }
        }
        told.retain(|&(index, term)| index > 0 && term > 0);
        told.sort_by_cached_key(|&(index, _)| index);
        told.dedup_by(|(index, term), (before, known)| {
            let is_same = index == before;
            if is_same {
                // An entry of a later term has taken the place of what was there before.
                *known = *known.min(term);
            }
            is_same
        });
        let terms = events.iter().filter_map(|event| event.term);
        Self {
            told,
            otherwise: terms.filter(|&term| term > 0).min().unwrap_or(1),
        }
    }

    /// The term of the entry at `index`: terms never fall along a log.
    fn at(&self, index: u64) -> u64 {
        let after = self.told.partition_point(|&(told, _)| told < index);
        let told = self.told.get(after).or(self.told.last());
        told.map_or(self.otherwise, |&(_, term)| term)
    }

    /// Those of a log that ends at `last`, from `first` on.
    fn range(&self, first: u64, last: u64) -> impl Iterator<Item = Term> {
        (first..=last).map(|index| Term(self.at(index)))
    }
}

/// What brings entries: those after `previous`, or a snapshot, which is all up to its last entry.
#[derive(Clone, Debug)]
pub(super) struct Brought {
    from: u64,
    previous: u64,
    /// The term of the entry at `previous`, if the trace gives it. A node that stores these entries has that one.
    before: Option<Term>,
    terms: Vec<Term>,
    /// How many events of the receiver may yet tell that it is stored.
    patience: u8,
    /// Whether the answer was how far the receiver has committed: then it has probably stored nothing.
    passed_over: bool,
}

impl Brought {
    /// These entries, from that node, after the one at `previous` of the term `before`.
    pub(super) const fn new(
        from: u64,
        (previous, before): (u64, Option<Term>),
        terms: Vec<Term>,
    ) -> Self {
        Self {
            from,
            previous,
            before,
            terms,
            patience: 16,
            passed_over: false,
        }
    }

    /// The last index that it reaches.
    const fn end(&self) -> u64 {
        self.previous + self.terms.len() as u64
    }
}

/// Entries that took the place of others.
#[derive(Debug)]
struct Replaced {
    /// Who sent them.
    by: u64,
    /// The first index.
    first: u64,
    /// The numbers of the messages that tell the sender that they are on the disk.
    answers: Vec<u64>,
}

/// The log of a node.
#[derive(Default, Debug)]
pub(super) struct Entries {
    terms: Vec<Term>,
    /// Whether the terms are told: then what is not told has not changed.
    told: bool,
    /// What has arrived, and may have been stored, in order.
    brought: VecDeque<Brought>,
    /// What was replaced last in this life: a crash may have brought the old entries back.
    replaced: Option<Replaced>,
    /// Whether it is seen what others send it. If not, entries may be replaced without a trace.
    heard: bool,
    /// Up to here it has been compared with what was committed.
    compared: usize,
}

/// All logs together.
#[derive(Debug)]
pub(super) struct Logs {
    assumed: Assumed,
    /// The highest index at which the entry of a node is assumed.
    assumed_to: u64,
    /// The lowest index at which a node tells another term than the assumed one, if there is any.
    refuted_at: Option<u64>,
    /// What was committed, by the first that told, and whether that node surely had these entries.
    agreed: Vec<(Term, bool)>,
    /// How many entries the logs have from before the trace.
    earlier: u64,
    /// How many entries the logs have got since.
    grown: u64,
    /// Lists of messages. If no message of a list has arrived, a crash may have brought old entries back.
    pub(super) doubts: Vec<Vec<u64>>,
    /// Whether all entries are known, if those that are assumed are right.
    known: bool,
    /// Whether it is known where the logs end.
    pub(super) ends: bool,
}

impl Logs {
    pub(super) const fn new(assumed: Assumed) -> Self {
        Self {
            assumed,
            assumed_to: 0,
            refuted_at: None,
            agreed: Vec::new(),
            earlier: 0,
            grown: 0,
            doubts: Vec::new(),
            known: true,
            ends: true,
        }
    }

    /// Whether all entries are known.
    pub(super) fn are_known(&self) -> bool {
        self.known && self.refuted_at.is_none_or(|index| index > self.assumed_to)
    }

    /// The highest index that anybody has committed.
    pub(super) const fn agreed_to(&self) -> u64 {
        self.agreed.len() as u64
    }

    /// A node tells the terms of its entries from `first` on, and perhaps that of the one before.
    fn compare_with_assumed(&mut self, first: u64, before: Option<u64>, terms: &[u64]) {
        let before = before.map(|term| (first - 1, term));
        let mut told = before
            .into_iter()
            .chain((first..).zip(terms.iter().copied()));
        let refuted = told.find(|&(index, term)| index > 0 && self.assumed.at(index) != term);
        self.refuted_at = least(self.refuted_at, refuted.map(|(index, _)| index));
    }

    /// The log that a node starts with.
    pub(super) fn start(&mut self, entries: &mut Entries, event: &Event) -> Result<(), Error> {
        let (last, told) = match &event.log {
            None => (0, [].as_slice()),
            Some(LogSeen::Last(last)) => (*last, [].as_slice()),
            Some(LogSeen::From {
                first,
                before,
                terms,
            }) => {
                entries.told = true;
                self.compare_with_assumed(*first, *before, terms);
                (first - 1, terms.as_slice())
            }
        };
        self.assumed_to = self.assumed_to.max(last);
        self.earlier += last;
        if self.earlier > MAX_EARLIER_ENTRIES {
            let most = MAX_EARLIER_ENTRIES;
            let message = format!(
                "the logs are too long; at the start they have at most {most} entries in all"
            );
            return Err(error(event.line, message));
        }
        self.grow(event.line, told.len() as u64)?;
        entries.terms = self.assumed.range(1, last).collect();
        entries.terms.extend(told.iter().copied().map(Term));
        Ok(())
    }

    /// What an event says of the log of its node, which leads in that term or does not lead. The commit
    /// index is that before the event and that after it.
    pub(super) fn follow(
        &mut self,
        entries: &mut Entries,
        event: &Event,
        leads: Option<Term>,
        commits: (u64, u64),
    ) -> Result<Option<LogChange>, Error> {
        let line = event.line;
        match &event.log {
            None => {
                // A log that is not told may have grown.
                let is_in_it = commits.1 <= entries.last();
                self.ends &= is_in_it;
                self.known &= is_in_it;
                Ok(None)
            }
            Some(LogSeen::From {
                first,
                before,
                terms,
            }) => {
                entries.told = true;
                self.compare_with_assumed(*first, *before, terms);
                // These are in the text, which is limited itself.
                let told = terms.iter().copied().map(Term);
                let mut change = self.before(entries, *first, *before, line)?;
                let from = change.as_ref().map_or(*first, |change| change.first.0);
                let rest = entries.replace(*first, told);
                change = match (change, rest) {
                    (Some(_), _) => Some(entries.since(from)),
                    (None, rest) => rest,
                };
                Ok(change)
            }
            Some(LogSeen::Last(last)) => {
                let change = match entries.told {
                    true => None,
                    false => self.store_brought(entries, event, *last, commits)?,
                };
                self.end_at(entries, *last, leads, line)
                    .map(|end| end.or(change))
            }
        }
    }

    /// Fills what a told log does not tell: the entries before `first`, the last of which may be told
    /// not to be the one that is there.
    fn before(
        &mut self,
        entries: &mut Entries,
        first: u64,
        before: Option<u64>,
        line: u32,
    ) -> Result<Option<LogChange>, Error> {
        let last = first - 1;
        let own = entries.at(last);
        let is_own = last == 0 || own.is_some_and(|own| before.is_none_or(|told| told == own.0));
        if is_own {
            return Ok(None);
        }
        // A snapshot has brought them: they are what was committed.
        self.grow(line, last)?;
        let agreed = self.agreed.len().min(last as usize);
        let mut terms: Vec<Term> = self.agreed[..agreed]
            .iter()
            .map(|&(term, _)| term)
            .collect();
        self.known &= agreed as u64 == last;
        terms.extend(self.assumed.range(agreed as u64 + 1, last));
        if let (Some(end), Some(told)) = (terms.last_mut(), before) {
            *end = Term(told);
        }
        Ok(entries.replace(1, terms.into_iter()))
    }

    /// A node says that it has stored what was brought, or its log is as long as if it had, or it
    /// commits what was brought.
    fn store_brought(
        &mut self,
        entries: &mut Entries,
        event: &Event,
        last: u64,
        (before, commit): (u64, u64),
    ) -> Result<Option<LogChange>, Error> {
        if entries.brought.is_empty() {
            return Ok(None);
        }
        let answer = event.message.as_ref().filter(|message| {
            event.name == Name::Send && message.kind == Kind::AppResp && message.from == event.node
        });
        let own = &entries.terms;
        let is_committed = |brought: &Brought| {
            let differs = conflict(own, brought).map(|same| brought.previous + same as u64 + 1);
            differs.is_some_and(|index| before < index && index <= commit)
        };
        let is_stored = |brought: &Brought| {
            let fits = would_end(own, brought) == Some(last);
            match answer {
                Some(answer) => {
                    let is_meant = answer.to == brought.from && answer.index == brought.end();
                    fits && !answer.reject && is_meant
                }
                None if brought.passed_over => false,
                None => fits && (last != own.len() as u64 || is_committed(brought)),
            }
        };
        if let Some(place) = entries.brought.iter().position(is_stored) {
            let mut arrived: Vec<Brought> = entries.brought.drain(..=place).collect();
            let stored = arrived.pop();
            return match stored {
                Some(stored) => self.store(entries, event.line, arrived, stored),
                None => Ok(None),
            };
        }
        match answer {
            Some(answer) if answer.reject => {
                let is_meant = |brought: &Brought| brought.previous == answer.index;
                // A node refuses what follows an entry that it does not have, whatever was assumed.
                let is_assumed = (1..=self.assumed_to).contains(&answer.index);
                let mut refused = entries.brought.iter().filter(|brought| is_meant(brought));
                self.known &= !is_assumed || !refused.any(|brought| entries.has_before(brought));
                entries.brought.retain(|brought| !is_meant(brought));
            }
            // etcd does not look at entries after one that is not the last it has committed.
            Some(answer) if answer.index == commit => {
                let is_meant = |brought: &&mut Brought| {
                    let is_behind = brought.previous < commit;
                    is_behind && brought.from == answer.to && !brought.passed_over
                };
                if let Some(brought) = entries.brought.iter_mut().find(is_meant) {
                    brought.passed_over = true;
                }
            }
            _ => {}
        }
        for brought in &mut entries.brought {
            brought.patience -= 1;
        }
        while let Some(brought) = entries
            .brought
            .pop_front_if(|brought| brought.patience == 0)
        {
            self.doubt(entries, &brought);
        }
        Ok(None)
    }

    /// A node has stored that. If it follows an entry that the log does not have, what arrived before was
    /// stored, too.
    fn store(
        &mut self,
        entries: &mut Entries,
        line: u32,
        arrived: Vec<Brought>,
        stored: Brought,
    ) -> Result<Option<LogChange>, Error> {
        let mut first = None;
        for earlier in arrived {
            if !entries.has_before(&stored) && entries.has_before(&earlier) {
                self.grow(line, earlier.terms.len() as u64)?;
                first = least(first, entries.store(earlier));
            }
        }
        self.known &= entries.has_before(&stored);
        self.grow(line, stored.terms.len() as u64)?;
        first = least(first, entries.store(stored));
        Ok(first.map(|first| entries.since(first)))
    }

    /// Nobody tells whether that was stored: if it makes a difference, the logs are not known.
    fn doubt(&mut self, entries: &Entries, brought: &Brought) {
        let matters =
            brought.previous <= entries.last() && conflict(&entries.terms, brought).is_some();
        self.known &= !matters || entries.told || brought.passed_over;
    }

    /// A life is over: what had arrived is forgotten.
    pub(super) fn end_life(&mut self, entries: &mut Entries) {
        for brought in std::mem::take(&mut entries.brought) {
            self.doubt(entries, &brought);
        }
        let replaced = entries.replaced.take().filter(|_| !entries.told);
        self.doubts
            .extend(replaced.map(|replaced| replaced.answers));
    }

    /// The log ends there: what a leader has more than before is of its term.
    fn end_at(
        &mut self,
        entries: &mut Entries,
        last: u64,
        leads: Option<Term>,
        line: u32,
    ) -> Result<Option<LogChange>, Error> {
        let had = entries.last();
        if last == had {
            return Ok(None);
        }
        if last < had {
            entries.terms.truncate(last as usize);
            return Ok(Some(entries.since(last + 1)));
        }
        self.grow(line, last - had)?;
        match leads {
            Some(term) => entries.terms.extend((had..last).map(|_| term)),
            None => {
                self.known = false;
                let agreed = self.agreed.iter().skip(had as usize);
                let agreed = agreed.take((last - had) as usize);
                entries.terms.extend(agreed.map(|&(term, _)| term));
                let rest = self.assumed.range(entries.last() + 1, last);
                entries.terms.extend(rest);
            }
        }
        Ok(Some(entries.since(had + 1)))
    }

    /// A node takes its log for committed up to there. `is_sure` says whether it surely has an entry of
    /// that term, unless entries are assumed there. Where two differ, and one is not sure, that one was
    /// assumed wrongly or replaced without a trace.
    pub(super) fn committed(
        &mut self,
        entries: &mut Entries,
        commit: u64,
        is_sure: impl Fn(Term) -> bool,
    ) {
        let to = entries.terms.len().min(commit as usize);
        for place in entries.compared..to {
            let own = entries.terms[place];
            let is_sure = place as u64 >= self.assumed_to && is_sure(own);
            match self.agreed.get(place) {
                None => self.agreed.push((own, is_sure)),
                Some(&(agreed, sure)) => self.known &= agreed == own || (sure && is_sure),
            }
        }
        entries.compared = entries.compared.max(to);
    }

    /// The logs get so many entries more.
    fn grow(&mut self, line: u32, more: u64) -> Result<(), Error> {
        self.grown = self.grown.saturating_add(more);
        if self.grown > MAX_TRACE_ENTRIES {
            let most = MAX_TRACE_ENTRIES;
            return Err(error(
                line,
                format!(
                    "the logs get too long; those of a trace get at most {most} entries in all"
                ),
            ));
        }
        Ok(())
    }
}

impl Entries {
    /// The last index.
    pub(super) const fn last(&self) -> u64 {
        self.terms.len() as u64
    }

    /// The terms from the first entry on.
    pub(super) fn terms(&self) -> &[Term] {
        &self.terms
    }

    /// The term at that index.
    pub(super) fn at(&self, index: u64) -> Option<Term> {
        let place = usize::try_from(index.checked_sub(1)?).ok()?;
        self.terms.get(place).copied()
    }

    /// Something has arrived that may be stored, unless it is `old`.
    pub(super) fn bring(&mut self, brought: Brought, old: bool) {
        self.heard = true;
        if !old {
            self.brought.push_back(brought);
        }
    }

    /// The message of that number tells a node that the log is the same as its own up to an index.
    pub(super) fn answer(&mut self, to: u64, index: u64, number: u64) {
        if let Some(replaced) = &mut self.replaced
            && replaced.by == to
            && replaced.first <= index
        {
            replaced.answers.push(number);
        }
    }

    /// Whether the trace gives the entries, or the messages of other nodes show them.
    pub(super) const fn is_sure(&self) -> bool {
        self.told || self.heard
    }

    /// The disk is lost.
    pub(super) fn wipe(&mut self) -> LogChange {
        self.terms.clear();
        self.since(1)
    }

    /// What it is from `first` on.
    fn since(&mut self, first: u64) -> LogChange {
        self.compared = self.compared.min(first as usize - 1);
        LogChange {
            first: LogIndex(first),
            terms: self.terms[first as usize - 1..].to_vec(),
        }
    }

    /// Whether it has the entry that what is brought follows.
    fn has_before(&self, brought: &Brought) -> bool {
        let own = self.at(brought.previous);
        brought.previous == 0
            || own.is_some_and(|own| brought.before.is_none_or(|told| told == own))
    }

    /// Stores what is brought: from the first entry on that it does not have, which goes with all
    /// that follows it. Returns its index.
    fn store(&mut self, brought: Brought) -> Option<u64> {
        let same = conflict(&self.terms, &brought)?;
        let kept = brought.previous as usize + same;
        if kept < self.terms.len() {
            self.replaced = Some(Replaced {
                by: brought.from,
                first: kept as u64 + 1,
                answers: Vec::new(),
            });
        }
        self.terms.truncate(kept);
        self.terms.extend_from_slice(&brought.terms[same..]);
        Some(kept as u64 + 1)
    }

    /// It is this from `first` on, which leaves no gap. What differs is told.
    fn replace(
        &mut self,
        first: u64,
        mut terms: impl ExactSizeIterator<Item = Term>,
    ) -> Option<LogChange> {
        let end = first as usize - 1 + terms.len();
        let mut at = first as usize - 1;
        let mut differs = None;
        for term in terms.by_ref() {
            match self.terms.get(at) {
                Some(&own) if own == term => at += 1,
                _ => {
                    differs = Some(term);
                    break;
                }
            }
        }
        if differs.is_none() && self.terms.len() == end {
            return None;
        }
        self.terms.truncate(at);
        self.terms.extend(differs.into_iter().chain(terms));
        Some(self.since(at as u64 + 1))
    }
}

/// The lower of two indices, where there are any.
fn least(one: Option<u64>, other: Option<u64>) -> Option<u64> {
    one.into_iter().chain(other).min()
}

/// The place in what is brought of the first entry that a log does not have, if there is one.
fn conflict(own: &[Term], brought: &Brought) -> Option<usize> {
    let own = own.iter().skip(brought.previous as usize);
    let same = own.zip(&brought.terms).take_while(|(own, new)| own == new);
    let same = same.count();
    (same < brought.terms.len()).then_some(same)
}

/// Where a log would end with what is brought; nothing when that leaves a gap.
fn would_end(own: &[Term], brought: &Brought) -> Option<u64> {
    let last = own.len() as u64;
    match conflict(own, brought) {
        _ if brought.previous > last => None,
        Some(_) => Some(brought.end()),
        None => Some(last),
    }
}
