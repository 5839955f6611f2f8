//! The reader's progress through the cards. A missed question returns after one day, three days and a week.

use std::collections::BTreeMap;

use crate::scenario::lesson::{CourseLesson, Part};
use crate::ui::widgets::hooks::Store;

const STORAGE_KEY: &str = "flotilla-lessons";
/// Days until a missed question returns, by the number of right answers since.
const REPEAT_AFTER_DAYS: [u32; 3] = [1, 3, 7];

/// The status of every card that the reader has seen, by its [`key`]. Days count from 1970.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(super) struct Progress(BTreeMap<String, CardStatus>);

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum CardStatus {
    /// Right at the first try.
    Known,
    /// The reader let the page show the answer, or has learned it after a miss.
    Done,
    /// The question returns on `day`. `right` counts the right answers since the miss.
    Due { day: u32, right: usize },
}

/// Identifies a card across all lessons.
pub(super) fn key(lesson: &str, card: &str) -> String {
    format!("{lesson}/{card}")
}

impl Progress {
    /// `None` if the browser has stored none.
    pub(super) fn load() -> Option<Self> {
        Self::read(&Store::Browser.recall(STORAGE_KEY)?)
    }

    /// Returns `false` if the browser refuses.
    pub(super) fn store(&self) -> bool {
        Store::Browser.remember(STORAGE_KEY, &self.write())
    }

    /// Records an answer. A right one before the due day does not count.
    pub(super) fn record(&mut self, key: String, is_right: bool, today: u32) {
        let status = match (is_right, self.0.get(&key)) {
            (false, _) => CardStatus::Due {
                day: today + REPEAT_AFTER_DAYS[0],
                right: 0,
            },
            (true, Some(&CardStatus::Due { day, right })) if day > today => {
                CardStatus::Due { day, right }
            }
            (true, Some(&CardStatus::Due { right, .. })) => {
                match REPEAT_AFTER_DAYS.get(right + 1) {
                    Some(days) => CardStatus::Due {
                        day: today + days,
                        right: right + 1,
                    },
                    None => CardStatus::Done,
                }
            }
            (true, Some(CardStatus::Done)) => CardStatus::Done,
            (true, _) => CardStatus::Known,
        };
        self.0.insert(key, status);
    }

    /// Records that the page has shown the answer or the solution. An earlier answer stays.
    pub(super) fn record_shown(&mut self, key: String) {
        self.0.entry(key).or_insert(CardStatus::Done);
    }

    /// `false` for a missed card that will return, `true` for any other that is done, and `None` for one not yet done.
    pub(super) fn of(&self, key: &str) -> Option<bool> {
        self.0
            .get(key)
            .map(|status| !matches!(status, CardStatus::Due { .. }))
    }

    /// The numbers of the lesson's cards that are done in any way, and that were right at the first try.
    pub(super) fn tally(&self, lesson: &CourseLesson) -> (usize, usize) {
        let start = key(lesson.id, "");
        let cards = self.0.iter().filter(|(key, _)| key.starts_with(&start));
        let known = cards
            .clone()
            .filter(|(_, status)| **status == CardStatus::Known);
        (
            cards.count().min(lesson.cards),
            known.count().min(lesson.cards),
        )
    }

    pub(super) fn is_done(&self, lesson: &CourseLesson) -> bool {
        self.tally(lesson).0 == lesson.cards
    }

    pub(super) fn done_in(&self, part: Part) -> usize {
        part.lessons()
            .into_iter()
            .filter(|lesson| self.is_done(lesson))
            .count()
    }

    /// The id of the first lesson that is not done.
    pub(super) fn next_in(&self, part: Part) -> Option<&'static str> {
        Some(
            part.lessons()
                .into_iter()
                .find(|lesson| !self.is_done(lesson))?
                .id,
        )
    }

    /// The keys of the questions that will return.
    pub(super) fn missed(&self) -> impl Iterator<Item = &str> {
        self.due(u32::MAX)
    }

    /// The keys of the questions that are due today or overdue, in order.
    pub(super) fn due(&self, today: u32) -> impl Iterator<Item = &str> {
        let is_due = move |status: &CardStatus| matches!(*status, CardStatus::Due { day, .. } if day <= today);
        let due = self.0.iter().filter(move |(_, status)| is_due(status));
        due.map(|(key, _)| key.as_str())
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Writes a line for each card: its key, and then nothing, `done`, or the due day and the number of right answers.
    pub(super) fn write(&self) -> String {
        let line = |(key, status): (&String, &CardStatus)| match status {
            CardStatus::Known => format!("{key}\n"),
            CardStatus::Done => format!("{key} done\n"),
            CardStatus::Due { day, right } => format!("{key} {day} {right}\n"),
        };
        self.0.iter().map(line).collect()
    }

    /// Parses the text of [`Self::write`]; `None` for any other text.
    pub(super) fn read(text: &str) -> Option<Self> {
        let lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
        let status = lines.map(|line| {
            let mut words = line.split_whitespace();
            let key = words.next().filter(|key| key.contains('/'))?.to_owned();
            let status = match (words.next(), words.next(), words.next()) {
                (None, ..) => CardStatus::Known,
                (Some("done"), None, _) => CardStatus::Done,
                (Some(day), Some(right), None) => CardStatus::Due {
                    day: day.parse().ok()?,
                    right: right.parse().ok()?,
                },
                _ => return None,
            };
            Some((key, status))
        });
        status.collect::<Option<_>>().map(Self)
    }

    /// Adds the cards of `other`. A card that either side knows is known.
    pub(super) fn merge(&mut self, other: Self) {
        for (key, status) in other.0 {
            let own = self.0.entry(key).or_insert(status);
            if status == CardStatus::Known {
                *own = status;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;

    fn due(progress: &Progress, today: u32) -> usize {
        progress.due(today).count()
    }

    #[test]
    fn a_question_that_was_missed_returns_after_a_day_three_days_and_a_week() {
        let mut progress = Progress::default();
        let mut answer = |is_right, today| {
            progress.record("a/b".into(), is_right, today);
            Progress::read(&progress.write()).expect("what is written can be read")
        };
        let after = answer(false, 100);
        assert_eq!((due(&after, 100), due(&after, 101)), (0, 1));
        let after = answer(true, 100);
        assert_eq!(due(&after, 101), 1, "the answer was still fresh");
        let after = answer(true, 101);
        assert_eq!((due(&after, 103), due(&after, 104)), (0, 1));
        let after = answer(true, 110);
        assert_eq!((due(&after, 116), due(&after, 117)), (0, 1));
        let after = answer(true, 117);
        assert_eq!((due(&after, 1_000), after.of("a/b")), (0, Some(true)));
    }

    #[test]
    fn another_text_is_no_progress() {
        assert_eq!(Progress::read("title = \"x\""), None);
        assert_eq!(Progress::read("a/b 12"), None);
        assert_eq!(Progress::read(""), Some(Progress::default()));
    }
}
