//! A vector for data that grows without end, of which only recent elements matter.

use std::collections::BTreeMap;
use std::fmt;
use std::ops::Index;
use std::sync::Arc;

use flotilla_raft::SharedVec;

/// A vector that forgets its oldest elements in batches. The others keep their indices. A clone
/// costs some reference counts.
#[derive(Clone)]
pub struct RecentVec<T> {
    /// The index of the first element of `own`.
    first: usize,
    own: SharedVec<T>,
    /// Has the elements before `first`, unless they are forgotten. Ignore those from `first` on.
    earlier: Option<Arc<Self>>,
    /// Single elements before `first` that are still needed. They override those of `earlier`.
    spared: Arc<BTreeMap<usize, T>>,
}

impl<T> Default for RecentVec<T> {
    fn default() -> Self {
        Self {
            first: 0,
            own: SharedVec::default(),
            earlier: None,
            spared: Arc::default(),
        }
    }
}

impl<T> RecentVec<T> {
    /// Number of elements ever pushed, and the index of the next one.
    pub fn len(&self) -> usize {
        self.first + self.own.len()
    }

    /// Returns `true` if no element was ever pushed.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The index from which every element is remembered.
    pub fn begin(&self) -> usize {
        let earlier = self.earlier.as_ref().map(|earlier| earlier.begin());
        earlier.map_or(self.first, |begin| begin.min(self.first))
    }

    /// Number of remembered elements.
    pub fn known(&self) -> usize {
        self.len() - self.begin() + self.spared.range(..self.begin()).count()
    }

    /// Returns `None` if the element is forgotten.
    pub fn get(&self, index: usize) -> Option<&T> {
        match index.checked_sub(self.first) {
            Some(index) => self.own.get(index),
            None => self
                .spared
                .get(&index)
                .or_else(|| self.earlier.as_ref()?.get(index)),
        }
    }

    pub fn last(&self) -> Option<&T> {
        self.own
            .last()
            .or_else(|| self.get(self.first.checked_sub(1)?))
    }

    /// Yields the remembered elements in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> {
        self.indices().filter_map(|index| self.get(index))
    }

    /// The indices of the remembered elements, in order.
    pub fn indices(&self) -> impl DoubleEndedIterator<Item = usize> {
        let spared = self.spared.range(..self.begin()).map(|(&index, _)| index);
        spared.chain(self.begin()..self.len())
    }

    /// Like [`slice::partition_point`], over the elements from [`RecentVec::begin`] on.
    pub fn partition_point(&self, is_before: impl Fn(&T) -> bool) -> usize {
        let mut low = self.begin();
        let mut high = self.len();
        while low < high {
            let middle = low + (high - low) / 2;
            if self.get(middle).is_some_and(&is_before) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        low
    }

    /// Returns `true` once every `most` elements: the caller should then find out which elements it
    /// still needs, and call [`RecentVec::forget_before`]. From `most` to twice as many elements
    /// remain.
    pub fn is_due(&self, most: usize) -> bool {
        self.own.len() >= most && self.len().is_multiple_of(most)
    }
}

impl<T: Clone> RecentVec<T> {
    pub fn push(&mut self, element: T) {
        self.own.push(element);
    }

    /// Returns `None` if the element is forgotten.
    pub fn get_mut(&mut self, index: usize) -> Option<&mut T> {
        match index.checked_sub(self.first) {
            Some(index) => self.own.get_mut(index),
            None if self.spared.contains_key(&index) => {
                Arc::make_mut(&mut self.spared).get_mut(&index)
            }
            None => Arc::make_mut(self.earlier.as_mut()?).get_mut(index),
        }
    }

    /// Forgets the older half, unless it has elements from the index `needed` on.
    pub fn forget_before(&mut self, needed: usize) {
        if needed >= self.first {
            self.forget_older_half([]);
        }
    }

    /// Forgets the older half, except the elements with these indices.
    pub fn forget_older_half(&mut self, needed: impl IntoIterator<Item = usize>) {
        let spared = self.copies_before(self.first, needed);
        let newer_half = Self {
            first: self.first,
            own: std::mem::take(&mut self.own),
            ..Self::default()
        };

        self.first = newer_half.len();
        self.earlier = Some(Arc::new(newer_half));
        self.spared = spared;
    }

    /// Forgets all but the last element and those with these indices.
    pub fn keep_only(&mut self, needed: impl IntoIterator<Item = usize>) {
        let spared = self.copies_before(self.len().saturating_sub(1), needed);
        self.keep_from(usize::MAX);
        self.spared = spared;
    }

    fn copies_before(
        &self,
        end: usize,
        indices: impl IntoIterator<Item = usize>,
    ) -> Arc<BTreeMap<usize, T>> {
        let indices = indices.into_iter().filter(|&index| index < end);
        let copies = indices.filter_map(|index| Some((index, self.get(index)?.clone())));
        Arc::new(copies.collect())
    }

    /// Forgets the elements before the index `needed`, but always keeps the last one.
    pub fn keep_from(&mut self, needed: usize) {
        let first = needed.min(self.len().saturating_sub(1)).max(self.begin());
        let kept = first..self.len();
        *self = Self {
            first,
            own: kept.filter_map(|index| self.get(index)).cloned().collect(),
            earlier: None,
            spared: self.copies_before(first, self.spared.range(needed..).map(|(&index, _)| index)),
        };
    }

    /// Remembers again the forgotten elements that `later` still has. `later` must have grown from
    /// a clone of this vector.
    pub fn recall(&mut self, later: &Self) {
        if later.begin() < self.begin() && later.len() >= self.first {
            self.keep_from(0);
            self.earlier = Some(Arc::new(later.clone()));
        }
    }
}

impl<T> Index<usize> for RecentVec<T> {
    type Output = T;

    fn index(&self, index: usize) -> &T {
        self.get(index).expect("forgotten or out of bounds")
    }
}

impl<T: PartialEq> PartialEq for RecentVec<T> {
    /// Equal vectors remember the same elements.
    fn eq(&self, other: &Self) -> bool {
        (self.begin(), self.len()) == (other.begin(), other.len()) && self.iter().eq(other.iter())
    }
}

impl<T: Eq> Eq for RecentVec<T> {}

impl<T: fmt::Debug> fmt::Debug for RecentVec<T> {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(to, "from {} ", self.begin())?;
        to.debug_list().entries(self.iter()).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The numbers below `end`. Those below `needed` may be forgotten, in batches of 100.
    fn numbers(end: usize, needed: usize) -> RecentVec<usize> {
        let mut latest = RecentVec::default();
        for number in 0..end {
            latest.push(number);
            if latest.is_due(100) {
                latest.forget_before(needed);
            }
        }
        latest
    }

    fn assert_has(latest: &RecentVec<usize>, begin: usize, end: usize) {
        assert_eq!((latest.begin(), latest.len()), (begin, end));
        assert!(latest.iter().copied().eq(begin..end));
        assert!(latest.iter().rev().copied().eq((begin..end).rev()));
        assert_eq!(latest.get(begin.wrapping_sub(1)), None);
        assert_eq!(latest.last(), end.checked_sub(1).as_ref());
        for index in begin..end {
            assert_eq!(latest.partition_point(|&number| number < index), index);
        }
    }

    #[test]
    fn drops_oldest_items() {
        assert_has(&numbers(0, 0), 0, 0);
        assert_has(&numbers(199, usize::MAX), 0, 199);
        assert_has(&numbers(200, usize::MAX), 100, 200);
        assert_has(&numbers(10_050, usize::MAX), 9_900, 10_050);
    }

    #[test]
    fn needed_items_stay_mutable() {
        let mut latest = numbers(1_000, 50);
        assert_has(&latest, 0, 1_000);
        *latest.get_mut(50).expect("it is needed") = 7;
        assert_eq!(latest.get(50), Some(&7));
        latest.forget_before(1_000);
        assert_eq!(latest.get(50), None);
    }

    #[test]
    fn clones_are_independent() {
        let mut one = numbers(450, usize::MAX);
        let other = one.clone();
        *one.get_mut(310).expect("it is of the latest") = 0;
        one.push(7);
        assert_has(&other, 300, 450);
        assert_eq!((one.get(310), one.get(450)), (Some(&0), Some(&7)));
    }

    #[test]
    fn recalls_forgotten_items_from_later_copy() {
        let mut early = numbers(250, usize::MAX);
        early.keep_from(240);
        assert_has(&early, 240, 250);
        early.recall(&numbers(330, usize::MAX));
        assert_has(&early, 200, 250);
        // The vector continues as if it had never forgotten them.
        for number in 250..500 {
            early.push(number);
            if early.is_due(100) {
                early.forget_before(usize::MAX);
            }
        }
        assert_has(&early, 400, 500);
    }

    #[test]
    fn spared_item_outlives_its_neighbours_and_ignores_the_future() {
        let mut early = numbers(150, 0);
        let mut later = numbers(190, 0);
        *later.get_mut(7).unwrap() = 0;

        early.keep_only([7]);
        assert!(early.iter().eq(&[7, 149]));
        early.recall(&later);
        assert_has(&early, 0, 150);

        early.forget_older_half([7]);
        *early.get_mut(7).unwrap() = 8;
        assert!(early.iter().eq(&[8, 149]));
    }

    #[test]
    fn always_keeps_last_item() {
        let mut latest = numbers(250, usize::MAX);
        latest.keep_from(usize::MAX);
        assert_has(&latest, 249, 250);
    }
}
