//! Derives the entries of every log. etcd's trace gives only the last index, so the terms follow
//! from the leader that appended an entry and from the messages that carried it.

mod assumed;
mod deliveries;

use std::collections::VecDeque;

pub(super) use assumed::AssumedTerms;
pub(super) use deliveries::Delivery;
use deliveries::Replacement;
use flotilla_raft::{LogIndex, Term};
use flotilla_simulator::sim::LogChange;

use super::event::{PrintedLog, TraceEvent};
use super::gaps::{Gaps, MissingData};
use super::repair::Doubt;
use super::spans::TermSpans;
use super::{FileError, MAX_EARLIER_ENTRIES, MAX_TRACE_ENTRIES, SourceLine, error};

#[derive(Default, Debug)]
pub(super) struct NodeLog {
    terms: Vec<Term>,
    /// `true` once a line gave terms. From then on, only lines change the entries.
    told: bool,
    /// The first index and the terms in the last line that gave them, while the log has them.
    printed: Option<(u64, TermSpans)>,
    /// `true` once a line gave only the last index of a log with entries.
    counted: bool,
    /// Deliveries that the node may have stored, oldest first.
    pending: VecDeque<Delivery>,
    /// The last replacement since the node started. A crash may restore the old entries.
    replaced: Option<Replacement>,
    /// `true` if the trace shows entries that reach the node. Otherwise it may replace entries
    /// unseen.
    heard: bool,
    /// Number of entries that were compared with the committed ones.
    compared: usize,
}

/// Facts about the logs of all nodes.
#[derive(Default, Debug)]
pub(super) struct ClusterLogs {
    assumed: AssumedTerms,
    /// The highest index at which the entry of a node is assumed.
    assumed_to: u64,
    /// The lowest index at which a line contradicts the assumed term.
    refuted_at: Option<u64>,
    /// The term of each committed entry, and `true` if the first node to commit it surely had it.
    agreed: Vec<(Term, bool)>,
    /// Number of entries from before the trace, in all logs.
    earlier: u64,
    /// Number of entries that all logs have gained or replaced since.
    grown: u64,
    /// The position of each crash that may have undone a replacement, with the replies that confirmed
    /// it. If one of them arrived, the new entries were on the disk.
    pub(super) doubts: Vec<(usize, Vec<u64>)>,
    /// Set when the last line gave its snapshot a wrong term.
    pub(super) doubt: Option<Doubt>,
    pub(super) gaps: Gaps,
}

impl ClusterLogs {
    pub(super) fn new(assumed: AssumedTerms) -> Self {
        Self {
            assumed,
            ..Self::default()
        }
    }

    /// `true` if a line contradicts an entry that a log is assumed to have.
    pub(super) fn is_refuted(&self) -> bool {
        self.refuted_at
            .is_some_and(|index| index <= self.assumed_to)
    }

    pub(super) const fn derived(&self) -> u64 {
        self.earlier + self.grown
    }

    /// The highest index that any node has committed.
    pub(super) const fn agreed_to(&self) -> u64 {
        self.agreed.len() as u64
    }

    /// Compares the terms that a line gives with the assumed ones.
    fn compare_with_assumed(&mut self, first: u64, before: Option<u64>, terms: &[Term]) {
        let before = before.map(|term| (first - 1, term));
        let mut printed = before
            .into_iter()
            .chain((first..).zip(terms.iter().map(|term| term.0)));
        let refuted = printed.find(|&(index, term)| index > 0 && self.assumed.at(index) != term);
        self.refuted_at = least(self.refuted_at, refuted.map(|(index, _)| index));
    }

    /// Sets the log that a node starts with.
    pub(super) fn start(
        &mut self,
        entries: &mut NodeLog,
        event: &TraceEvent,
    ) -> Result<(), FileError> {
        let (last, printed) = match &event.log {
            None => (0, Vec::new()),
            Some(PrintedLog::Last(last)) => (*last, Vec::new()),
            Some(PrintedLog::From {
                first,
                before,
                terms,
                ..
            }) => {
                entries.told = true;
                self.grow(event.line, terms.len())?;
                let printed: Vec<Term> = terms.terms_from(0).map(Term).collect();
                self.compare_with_assumed(*first, *before, &printed);
                (first - 1, printed)
            }
        };

        self.assumed_to = self.assumed_to.max(last);
        self.earlier += last;
        if self.earlier > MAX_EARLIER_ENTRIES {
            let most = MAX_EARLIER_ENTRIES;
            let message = format!(
                "the logs are too long; start the servers with at most {most} entries in total"
            );
            return Err(error(event.line, message));
        }

        entries.terms = self.assumed.range(1, last).collect();
        entries.terms.extend(printed);
        Ok(())
    }

    /// Updates a log from a line. `leads` is the node's term if it leads. `commits` has its commit
    /// index before and after the line.
    pub(super) fn follow(
        &mut self,
        entries: &mut NodeLog,
        event: &TraceEvent,
        leads: Option<Term>,
        commits: (u64, u64),
    ) -> Result<Option<LogChange>, FileError> {
        let line = event.line;
        match &event.log {
            None => {
                // A commit index beyond the end shows that the log has grown unseen.
                if commits.1 > entries.last() {
                    self.gaps.add(MissingData::Log);
                }
                Ok(None)
            }
            Some(PrintedLog::From {
                first,
                before,
                terms,
                ..
            }) => {
                entries.told = true;
                let before =
                    before.map(|printed| self.checked_term(entries, *first, Term(printed)).0);
                self.compare_with_assumed(*first, before, &[]);
                let before = before.or_else(|| self.snapshot_term(entries, *first, terms));
                let filled = self.before(entries, *first, before, line)?;

                // Only the entries that differ from the previous line need work.
                let same = match entries.printed.replace((*first, terms.clone())) {
                    Some((old, had)) if old <= *first && filled.is_none() => {
                        terms.shared_with(&had, first - old)
                    }
                    _ => 0,
                };
                self.grow(line, terms.len() - same)?;

                let printed: Vec<Term> = terms.terms_from(same).map(Term).collect();
                self.compare_with_assumed(first + same, None, &printed);
                let rest = entries.replace(first + same, &printed);
                Ok(filled.map(|filled| entries.since(filled.first.0)).or(rest))
            }
            Some(PrintedLog::Last(last)) => {
                entries.counted |= *last > 0;
                entries.printed = None;
                let change = if entries.told {
                    None
                } else {
                    self.store_delivery(entries, event, *last, commits)?
                };
                self.end_at(entries, *last, leads, line)
                    .map(|end| end.or(change))
            }
        }
    }

    /// Returns the term of the entry before `first`, for which the line gives `printed`. If the node has
    /// no such entry, it has a snapshot, and that holds the committed one.
    fn checked_term(&mut self, entries: &NodeLog, first: u64, printed: Term) -> Term {
        let last = first - 1;
        let place = last
            .checked_sub(1)
            .and_then(|before| usize::try_from(before).ok());
        let Some(&(term, true)) = place.and_then(|place| self.agreed.get(place)) else {
            return printed;
        };
        if term == printed || entries.at(last) == Some(printed) || entries.counted {
            return printed;
        }
        if entries
            .printed
            .as_ref()
            .is_none_or(|(old, _)| *old != first)
        {
            self.doubt = Some(Doubt::SnapshotTerm(last, printed, term));
        }
        term
    }

    /// A node that always prints its entries, and now has none after a committed one, has a snapshot.
    /// Returns the last term in it.
    fn snapshot_term(&self, entries: &NodeLog, first: u64, terms: &TermSpans) -> Option<u64> {
        let (term, _) = self
            .agreed
            .get(usize::try_from(first.checked_sub(2)?).ok()?)?;
        (terms.is_empty() && !entries.counted).then_some(term.0)
    }

    /// Fills in the entries before `first`, if the log lacks them or ends in another term than
    /// `before`.
    fn before(
        &mut self,
        entries: &mut NodeLog,
        first: u64,
        before: Option<u64>,
        line: SourceLine,
    ) -> Result<Option<LogChange>, FileError> {
        let last = first - 1;
        let stored = entries.at(last);
        let has_previous = last == 0
            || stored.is_some_and(|stored| before.is_none_or(|printed| printed == stored.0));
        if has_previous {
            return Ok(None);
        }

        // The node has installed a snapshot, which holds committed entries.
        self.grow(line, last)?;
        let agreed = self.agreed.len().min(last as usize);
        let mut terms = Vec::from_iter(self.agreed[..agreed].iter().map(|&(term, _)| term));
        if (agreed as u64) < last {
            self.gaps.add(MissingData::EarlierEntries);
        }
        terms.extend(self.assumed.range(agreed as u64 + 1, last));
        if let (Some(end), Some(printed)) = (terms.last_mut(), before) {
            *end = Term(printed);
        }
        Ok(entries.replace(1, &terms))
    }

    /// Moves the end of the log to `last`. A leader's new entries have its term.
    fn end_at(
        &mut self,
        entries: &mut NodeLog,
        last: u64,
        leads: Option<Term>,
        line: SourceLine,
    ) -> Result<Option<LogChange>, FileError> {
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
                // Without terms or messages, earlier entries may have been replaced unseen, too.
                let is_new = entries.is_sure() || had == 0;
                self.gaps.add_from(
                    if is_new { self.gaps.position } else { 0 },
                    MissingData::Terms,
                );

                let agreed = self.agreed.iter().skip(had as usize);
                let agreed = agreed.take((last - had) as usize);
                entries.terms.extend(agreed.map(|&(term, _)| term));
                let rest = self.assumed.range(entries.last() + 1, last);
                entries.terms.extend(rest);
            }
        }
        Ok(Some(entries.since(had + 1)))
    }

    /// Compares newly committed entries with those of other nodes. `is_sure` says if the node
    /// surely has an entry of a term. If two entries differ and one is unsure, it was assumed
    /// wrongly or replaced unseen.
    pub(super) fn committed(
        &mut self,
        entries: &mut NodeLog,
        commit: u64,
        is_sure: impl Fn(Term) -> bool,
    ) {
        let to = entries.terms.len().min(commit as usize);
        for (place, &term) in entries.terms[..to]
            .iter()
            .enumerate()
            .skip(entries.compared)
        {
            let is_sure = place as u64 >= self.assumed_to && is_sure(term);
            match self.agreed.get(place) {
                None => self.agreed.push((term, is_sure)),
                Some(&(agreed, sure)) if agreed == term || (sure && is_sure) => {}
                Some(_) if (place as u64) < self.assumed_to => {
                    self.gaps.add_from(0, MissingData::EarlierEntries);
                }
                Some(_) => self.gaps.add_from(0, MissingData::Terms),
            }
        }
        entries.compared = entries.compared.max(to);
    }

    /// Counts new entries against their limit.
    fn grow(&mut self, line: SourceLine, more: u64) -> Result<(), FileError> {
        self.grown = self.grown.saturating_add(more);
        if self.grown > MAX_TRACE_ENTRIES {
            let most = MAX_TRACE_ENTRIES;
            let message = format!(
                "the logs grow too long; use a shorter run that adds at most {most} entries in total"
            );
            return Err(error(line, message));
        }
        Ok(())
    }
}

impl NodeLog {
    pub(super) const fn last(&self) -> u64 {
        self.terms.len() as u64
    }

    pub(super) fn terms(&self) -> &[Term] {
        &self.terms
    }

    pub(super) fn at(&self, index: u64) -> Option<Term> {
        let place = usize::try_from(index.checked_sub(1)?).ok()?;
        self.terms.get(place).copied()
    }

    /// `true` if lines give the entries, or messages show them.
    pub(super) const fn is_sure(&self) -> bool {
        self.told || self.heard
    }

    pub(super) fn wipe(&mut self) -> LogChange {
        self.terms.clear();
        self.printed = None;
        self.since(1)
    }

    /// Reports the entries from `first` on as changed.
    fn since(&mut self, first: u64) -> LogChange {
        self.compared = self.compared.min(first as usize - 1);
        LogChange {
            first: LogIndex(first),
            terms: self.terms[first as usize - 1..].to_vec(),
            commands: Vec::new(),
        }
    }

    /// Sets the entries from `first` on, which must leave no gap. Returns the part that differs.
    fn replace(&mut self, first: u64, terms: &[Term]) -> Option<LogChange> {
        let stored = &self.terms[first as usize - 1..];
        if stored == terms {
            return None;
        }
        let same = stored.iter().zip(terms).take_while(|(a, b)| a == b).count();
        self.terms.truncate(first as usize - 1 + same);
        self.terms.extend_from_slice(&terms[same..]);
        Some(self.since(first + same as u64))
    }
}

fn least(one: Option<u64>, other: Option<u64>) -> Option<u64> {
    one.into_iter().chain(other).min()
}
