//! A three-way merge: makes the change from `old` to `new` in a copy that may have changes of its own.

use std::collections::{BTreeMap, BTreeSet};

/// Returns 1 if the new value replaces a change in the copy, and otherwise 0.
pub(super) fn value<T: Clone + PartialEq>(copy: &mut T, old: &T, new: &T) -> usize {
    if old == new {
        return 0;
    }
    let is_conflict = copy != old && copy != new;
    copy.clone_from(new);
    usize::from(is_conflict)
}

/// Merges key by key, and returns the sum of the results. A missing key has the default value.
pub(super) fn map<K: Ord + Clone, V: Default + PartialEq>(
    copy: &mut BTreeMap<K, V>,
    old: &BTreeMap<K, V>,
    new: &BTreeMap<K, V>,
    merge: impl Fn(&mut V, &V, &V) -> usize,
) -> usize {
    let blank = V::default();
    let mut conflicts = 0;
    for key in BTreeSet::from_iter(old.keys().chain(new.keys())) {
        let own = copy.entry(key.clone()).or_default();
        conflicts += merge(
            own,
            old.get(key).unwrap_or(&blank),
            new.get(key).unwrap_or(&blank),
        );
    }
    copy.retain(|_, own| *own != blank);
    conflicts
}
