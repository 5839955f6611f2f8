//! A student's value with the times at which its parts changed. An import needs them to tell which work is newer.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::Merge;

/// For each part of a value, the time of its last change in ms since 1970. Older pages stored none.
pub(crate) type ChangeTimes = BTreeMap<String, u64>;

#[derive(Clone, PartialEq, Default, Debug, Serialize, Deserialize)]
pub(crate) struct DatedValue {
    pub(crate) text: String,
    pub(crate) changed: ChangeTimes,
}

impl DatedValue {
    pub(super) const fn undated(text: String) -> Self {
        Self {
            text,
            changed: ChangeTimes::new(),
        }
    }

    /// 0 if the time is not known.
    pub(crate) fn time_of(&self, part: &str) -> u64 {
        self.changed.get(part).copied().unwrap_or_default()
    }

    /// The value with another text. `time` tells when each part that differs has changed.
    pub(super) fn with_text(&self, text: String, merge: Merge, time: impl Fn(&str) -> u64) -> Self {
        let before = parts(&self.text, merge);
        let mut changed = ChangeTimes::new();
        for (part, content) in parts(&text, merge) {
            let time = if before.get(&part) == Some(&content) {
                self.time_of(&part)
            } else {
                time(&part)
            };
            if time > 0 {
                changed.insert(part, time);
            }
        }
        Self { text, changed }
    }

    /// The value with a text that says the same, or less. Its parts keep their times.
    pub(crate) fn reworded(&self, text: String, merge: Merge) -> Self {
        self.with_text(text, merge, |part| self.time_of(part))
    }

    /// The value with a text whose new parts come from a file, which has these times.
    pub(crate) fn merged(&self, text: String, merge: Merge, imported: &ChangeTimes) -> Self {
        self.with_text(text, merge, |part| {
            let time = imported.get(part).copied().unwrap_or_default();
            time.max(self.time_of(part))
        })
    }
}

/// The name of the part that is one student's work on a card.
pub(crate) fn part_of_work(card: &str, student: &str) -> String {
    format!("{card} {student}")
}

/// The name and the content of each part. A value that changes as a whole has one part, with an empty name.
pub(super) fn parts(text: &str, merge: Merge) -> BTreeMap<String, &str> {
    match merge {
        Merge::Whole | Merge::Levels => BTreeMap::from_iter(part(text, merge)),
        Merge::Cards | Merge::Work => text.lines().filter_map(|line| part(line, merge)).collect(),
    }
}

/// The name and the content of the part with this text. `None` for a damaged line.
pub(super) fn part(text: &str, merge: Merge) -> Option<(String, &str)> {
    match merge {
        Merge::Whole | Merge::Levels => Some((String::new(), text)),
        Merge::Cards => {
            let (card, status) = text.split_once(' ').unwrap_or((text, ""));
            Some((card.to_owned(), status))
        }
        Merge::Work => {
            let mut fields = text.split(' ');
            let card = fields.next()?;
            let work = fields.next()?;
            Some((part_of_work(card, fields.next().unwrap_or("0")), work))
        }
    }
}
