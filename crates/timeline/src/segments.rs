//! The search index of a branch. It divides the ticks into segments of equal length and notes the
//! kinds of events in each, so that a search replays only segments that may contain a match.

use flotilla_raft::{NodeId, NodeSet};
use flotilla_simulator::metrics::FigureLine;

use super::journey::{EventFilter, SearchTarget};
use super::mark::MarkKind;

#[derive(Clone, Copy, Debug)]
struct Segment {
    /// For each kind of event, the nodes that it concerned.
    nodes: [NodeSet; MarkKind::COUNT],
    /// One bit for each kind that occurred, with or without a node.
    kinds: u32,
    /// `true` if a server changed its term, its vote or its log, or a client learned something. That may have no mark.
    has_change: bool,
    /// For each line of the Raft paper's Figure 2, the nodes on which it fired or blocked.
    lines: [NodeSet; FigureLine::COUNT],
}

impl Default for Segment {
    fn default() -> Self {
        Self {
            nodes: [NodeSet::EMPTY; MarkKind::COUNT],
            kinds: 0,
            has_change: false,
            lines: [NodeSet::EMPTY; FigureLine::COUNT],
        }
    }
}

/// Beyond this number, neighbours merge into segments of twice the length.
const SEGMENTS_MAX: usize = 1 << 13;

/// Segment `i` covers the ticks from `i * length + 1` to `(i + 1) * length`.
#[derive(Clone, Debug)]
pub(super) struct Segments {
    all: Vec<Segment>,
    /// Ticks per segment.
    pub(super) length: u64,
}

impl Segments {
    pub(super) const fn of(length: u64) -> Self {
        Self {
            all: Vec::new(),
            length,
        }
    }

    const fn index_of(&self, tick: u64) -> usize {
        (tick.saturating_sub(1) / self.length) as usize
    }

    pub(super) const fn tick_before(&self, index: usize) -> u64 {
        index as u64 * self.length
    }

    pub(super) fn note(&mut self, tick: u64, kind: MarkKind, nodes: NodeSet) {
        let segment = self.segment_mut(tick);
        segment.kinds |= 1 << kind.place();
        let marked_nodes = &mut segment.nodes[kind.place()];
        *marked_nodes = marked_nodes.union(nodes);
    }

    /// Notes that a line of the Raft paper's Figure 2 fired or blocked on `node`.
    pub(super) fn note_line(&mut self, tick: u64, line: FigureLine, node: NodeId) {
        self.segment_mut(tick).lines[line as usize].insert(node);
    }

    pub(super) fn note_change(&mut self, tick: u64) {
        self.segment_mut(tick).has_change = true;
    }

    fn segment_mut(&mut self, tick: u64) -> &mut Segment {
        while self.index_of(tick) >= SEGMENTS_MAX {
            self.merge_pairs();
        }
        let index = self.index_of(tick);
        if index >= self.all.len() {
            self.all.resize_with(index + 1, Segment::default);
        }
        &mut self.all[index]
    }

    fn merge_pairs(&mut self) {
        self.length *= 2;
        self.all = self
            .all
            .chunks(2)
            .map(|pair| pair.iter().fold(Segment::default(), Segment::union))
            .collect();
    }

    /// The index of the last segment that has a tick before `tick` and may contain a match.
    pub(super) fn last_before(&self, tick: u64, filter: EventFilter) -> Option<usize> {
        let end = match tick {
            0 | 1 => return None,
            _ => (self.index_of(tick - 1) + 1).min(self.all.len()),
        };
        (0..end)
            .rev()
            .find(|&index| self.all[index].may_match(filter))
    }

    /// The index of the first recorded segment that has a tick after `tick` and may contain a
    /// match.
    pub(super) fn first_after(&self, tick: u64, filter: EventFilter) -> Option<usize> {
        let begin = self.index_of(tick + 1);
        (begin..self.all.len()).find(|&index| self.all[index].may_match(filter))
    }

    /// Like [`Self::first_after`], but any change matches, too.
    pub(super) fn first_change_after(&self, tick: u64, filter: EventFilter) -> Option<usize> {
        let begin = self.index_of(tick + 1);
        (begin..self.all.len())
            .find(|&index| self.all[index].has_change || self.all[index].may_match(filter))
    }

    /// Drops the segments after that of `tick`. That one keeps its notes of later ticks, so a
    /// search may replay it in vain.
    pub(super) fn truncate(&mut self, tick: u64) {
        let kept = match tick {
            0 => 0,
            _ => self.index_of(tick) + 1,
        };
        self.all.truncate(kept);
    }
}

impl Segment {
    fn union(mut self, other: &Self) -> Self {
        self.kinds |= other.kinds;
        self.has_change |= other.has_change;
        let nodes = self.nodes.iter_mut().zip(&other.nodes);
        for (own, other) in nodes.chain(self.lines.iter_mut().zip(&other.lines)) {
            *own = own.union(*other);
        }
        self
    }

    fn may_match(&self, filter: EventFilter) -> bool {
        let is_about = |nodes: NodeSet| filter.node.is_none_or(|node| nodes.contains(node));
        match filter.sought {
            SearchTarget::Kinds(kinds) => MarkKind::all().any(|kind| {
                let index = kind.place();
                kinds.contains(kind)
                    && self.kinds & (1 << index) != 0
                    && is_about(self.nodes[index])
            }),
            SearchTarget::Line(line) => {
                let nodes = self.lines[line as usize];
                !nodes.is_empty() && is_about(nodes)
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn merged_segments_keep_their_events() {
        let mut segments = Segments::of(8);
        let node = NodeId::from_index(1);
        let nodes: NodeSet = std::iter::once(node).collect();
        let ticks: Vec<u64> = (1..60).map(|index| index * 12_345).collect();
        for &tick in &ticks {
            segments.note(tick, MarkKind::Leader, nodes);
        }
        assert!(segments.all.len() <= SEGMENTS_MAX);
        assert!(segments.length > 8);
        let filter = EventFilter {
            sought: SearchTarget::Kinds(std::iter::once(MarkKind::Leader).collect()),
            node: Some(node),
        };
        for &tick in &ticks {
            let index = segments.first_after(tick - 1, filter);
            assert_eq!(index, Some(segments.index_of(tick)));
            assert_eq!(segments.last_before(tick + 1, filter), index);
        }
    }
}
