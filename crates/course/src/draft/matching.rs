//! Finds the homework for which work was handed in. A student's copy only chooses among the lecturer's homework and the
//! site's worksheets: nothing is taken from it.

use std::collections::BTreeSet;
use std::sync::Arc;

use flotilla_simulator::scenario::lesson::Lesson;
use flotilla_simulator::scenario::{Scenario, parse};
use flotilla_text::i18n::Lang;

use super::{FrozenWorksheet, HomeworkDraft, ReadyWorksheet};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum HomeworkOrigin {
    Lecturer,
    Worksheet,
    EarlierWorksheet,
}

#[derive(Clone)]
pub struct MatchingHomework {
    pub scenario: Scenario,
    pub origin: HomeworkOrigin,
    /// The number of submissions that no other version fits better.
    pub submissions: usize,
}

impl MatchingHomework {
    /// `copies` has the lesson of each submission, and `frozen` the text of each earlier edition with one of their ids.
    /// The homework with the most submissions comes first.
    pub fn all(
        copies: &[Arc<Lesson>],
        own: &[HomeworkDraft],
        frozen: &[(FrozenWorksheet, String)],
    ) -> Vec<Self> {
        let mut all = Vec::new();
        for id in BTreeSet::from_iter(copies.iter().map(|copy| &copy.id)) {
            let mut versions = Self::versions(id, own, frozen);
            for copy in copies.iter().filter(|copy| copy.id == *id) {
                let fewest = versions
                    .iter()
                    .map(|version| version.differences(copy))
                    .min();
                for version in &mut versions {
                    version.submissions += usize::from(Some(version.differences(copy)) == fewest);
                }
            }
            all.extend(
                versions
                    .into_iter()
                    .filter(|version| version.submissions > 0),
            );
        }
        all.sort_by_key(|version| std::cmp::Reverse(version.submissions));
        all
    }

    fn versions(
        id: &str,
        drafts: &[HomeworkDraft],
        frozen: &[(FrozenWorksheet, String)],
    ) -> Vec<Self> {
        let drafts = drafts.iter().filter(|draft| draft.id == id);
        let mut files =
            Vec::from_iter(drafts.map(|draft| (HomeworkOrigin::Lecturer, draft.write())));
        if let Some(worksheet) = ReadyWorksheet::with_id(id) {
            let drafts = Lang::ALL.into_iter().flat_map(|lang| worksheet.draft(lang));
            files.extend(drafts.map(|draft| (HomeworkOrigin::Worksheet, draft.write())));
        }
        let earlier = frozen.iter().filter(|(worksheet, _)| worksheet.id == id);
        files.extend(earlier.map(|(_, file)| (HomeworkOrigin::EarlierWorksheet, file.clone())));

        let mut versions: Vec<Self> = Vec::new();
        for (origin, file) in files {
            // A draft with mistakes cannot grade anybody.
            let Ok(scenario) = parse(&file) else { continue };
            match versions
                .iter_mut()
                .find(|version| version.scenario.lesson == scenario.lesson)
            {
                Some(unedited) => unedited.origin = origin,
                None => versions.push(Self {
                    scenario,
                    origin,
                    submissions: 0,
                }),
            }
        }
        versions
    }

    /// The number of cards that only one side has with these texts.
    fn differences(&self, copy: &Lesson) -> usize {
        let cards = self.scenario.lesson.iter().flat_map(|lesson| &lesson.cards);
        let shared = cards.clone().filter(|card| {
            copy.cards
                .iter()
                .any(|other| other.id == card.id && other.texts() == card.texts())
        });
        cards.count() + copy.cards.len() - 2 * shared.count()
    }
}
