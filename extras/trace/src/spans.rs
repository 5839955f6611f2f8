//! The terms of a log as stretches of entries with one term. A short line can give a long log, so
//! nothing here takes time for each entry.

#[derive(Clone, Copy, PartialEq, Debug)]
struct TermSpan {
    term: u64,
    /// Number of entries in this stretch and all before it.
    end: u64,
}

/// Offsets count entries from 0.
#[derive(Clone, PartialEq, Default, Debug)]
pub(super) struct TermSpans(Vec<TermSpan>);

impl TermSpans {
    pub(super) fn push(&mut self, term: u64, count: u64) {
        let end = self.len().saturating_add(count);
        match self.0.last_mut() {
            _ if count == 0 => {}
            Some(last) if last.term == term => last.end = end,
            _ => self.0.push(TermSpan { term, end }),
        }
    }

    pub(super) fn len(&self) -> u64 {
        self.0.last().map_or(0, |last| last.end)
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn remove_first(&mut self) {
        for span in &mut self.0 {
            span.end -= 1;
        }
        self.0.retain(|span| span.end > 0);
    }

    pub(super) fn at(&self, offset: u64) -> Option<u64> {
        self.span_at(offset).map(|span| span.term)
    }

    /// The term of each entry from `offset` on.
    pub(super) fn terms_from(&self, offset: u64) -> impl Iterator<Item = u64> {
        (offset..self.len()).filter_map(|offset| self.at(offset))
    }

    /// The term of each stretch.
    pub(super) fn distinct(&self) -> impl Iterator<Item = u64> {
        self.0.iter().map(|span| span.term)
    }

    /// Number of first entries that `other` has too, from its offset `shift` on.
    pub(super) fn shared_with(&self, other: &Self, shift: u64) -> u64 {
        let mut shared = 0;
        while let Some((own, others)) = self.span_at(shared).zip(other.span_at(shared + shift))
            && own.term == others.term
        {
            shared = own.end.min(others.end - shift);
        }
        shared
    }

    fn span_at(&self, offset: u64) -> Option<TermSpan> {
        let place = self.0.partition_point(|span| span.end <= offset);
        self.0.get(place).copied()
    }
}
