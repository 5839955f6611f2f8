//! A write that the browser has refused, and what it means once another tab has written to the same key.

use std::collections::HashSet;

use itertools::Itertools;

use super::dated::{self, DatedValue};
use super::shelf;
use super::table::{Merge, Sharing, StorageKey};

pub(super) struct RefusedWrite {
    pub(super) key: StorageKey,
    /// The stored text at the time of the refusal. It equals the value's text if only the times were refused.
    pub(super) base: Option<String>,
    pub(super) value: DatedValue,
    /// A reload would lose something that the user has made.
    pub(super) is_work: bool,
}

impl RefusedWrite {
    /// The text that this tab sees while the browser has the `stored` one.
    pub(super) fn text(&self, stored: Option<&str>) -> Option<String> {
        let own = &self.value.text;
        if stored == self.base.as_deref() {
            return Some(own.clone());
        }

        let base = self.base.as_deref().unwrap_or_default();
        let theirs = stored.unwrap_or_default();
        let list = match self.key.row.sharing() {
            Sharing::Guarded => return Some(own.clone()),
            Sharing::Whole => return stored.map(str::to_owned),
            Sharing::Lines(merge) => merge_lines(base, own, theirs, merge),
            Sharing::Shelf => merge_shelves(base, own, theirs),
        };
        (stored.is_some() || !list.is_empty()).then_some(list)
    }

    /// Like [`Self::text`]. Each part has the time at which either tab gave it its content.
    pub(super) fn dated(&self, stored: Option<&DatedValue>) -> Option<DatedValue> {
        let text = self.text(stored.map(|stored| stored.text.as_str()))?;
        let Some(merge) = self.key.row.merge() else {
            return Some(DatedValue::undated(text));
        };

        let mut dated = self.value.with_text(text, merge, |_| 0);
        if let Some(stored) = stored {
            for (part, time) in stored.with_text(dated.text.clone(), merge, |_| 0).changed {
                let latest = time.max(dated.time_of(&part));
                dated.changed.insert(part, latest);
            }
        }
        Some(dated)
    }
}

/// The items that this tab has removed from a list, and those that it has added, in their order.
fn changes<'a>(base: &[&'a str], own: &[&'a str]) -> (HashSet<&'a str>, Vec<&'a str>) {
    let mut removed = HashSet::from_iter(base.iter().copied());
    let added = own.iter().filter(|item| !removed.contains(*item));
    let added = added.copied().collect();
    for item in own {
        removed.remove(item);
    }
    (removed, added)
}

/// This tab's new texts go first.
fn merge_shelves(base: &str, own: &str, theirs: &str) -> String {
    let (removed, added) = changes(&shelf::split(base), &shelf::split(own));
    let mut kept = shelf::split(theirs);
    kept.retain(|text| !removed.contains(text));
    shelf::join(added.into_iter().chain(kept).unique())
}

/// This tab's new lines go last. If both tabs have changed the same part, the other tab did so later, and its line holds.
fn merge_lines(base: &str, own: &str, theirs: &str, merge: Merge) -> String {
    let (removed, mut added) = changes(&Vec::from_iter(base.lines()), &Vec::from_iter(own.lines()));

    let [base_parts, own_parts, their_parts] =
        [base, own, theirs].map(|text| dated::parts(text, merge));
    added.retain(|line| {
        dated::part(line, merge).is_none_or(|(name, content)| {
            let their_content = their_parts.get(&name);
            let has_their_change =
                their_content.is_some() && their_content != base_parts.get(&name);
            // Of two lines for one part, only the last counts.
            own_parts.get(&name) == Some(&content) && !has_their_change
        })
    });

    let name = |line: &str| Some(dated::part(line, merge)?.0);
    let replaced: HashSet<String> = added.iter().filter_map(|line| name(line)).collect();
    let kept = theirs.lines().filter(|line| {
        !removed.contains(line) && name(line).is_none_or(|name| !replaced.contains(&name))
    });
    kept.chain(added).flat_map(|line| [line, "\n"]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_keep_the_changes_of_both_tabs_in_order() {
        let base = "a old 1 \nb old 1 \nc old 1 \n";
        let own = "c old 1 \nz own 1 \na own 1 \n";
        let theirs = "a old 1 Ana\nb old 1 \nd theirs 2 Bo\n";
        assert_eq!(
            merge_lines(base, own, theirs, Merge::Work),
            "d theirs 2 Bo\nz own 1 \na own 1 \n"
        );
    }

    #[test]
    fn line_that_another_one_hides_stays_hidden() {
        let base = "a first 1 \n";
        let own = "a copy 1 \na first 1 \n";
        let theirs = "a first 1 \nb theirs 1 \n";
        assert_eq!(merge_lines(base, own, theirs, Merge::Work), theirs);
    }
}
