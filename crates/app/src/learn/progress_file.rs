//! Exports, imports and deletes a student's work: the values that the storage's table gives to a student.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use flotilla_course::draft::ReadyWorksheet;
use flotilla_course::students_copy;
use flotilla_exam::Practice;
use flotilla_simulator::scenario::{parse, write};
use flotilla_text::i18n::Lang;
use serde::{Deserialize, Serialize};

use super::progress::ReaderProgress;
use super::stored_work::{self, PresentStudent, WorkList};
use super::work_transfer::{self, UncountedWork};
use super::{library, practice};
use crate::drafts;
use crate::files::{PROGRESS_FORMAT, is_progress_file};
use crate::storage::{DatedValue, Merge, Storage, StorageKey, Stored};

pub(super) const FILE_NAME: &str = "flotilla-progress.json";
const VERSION: u32 = 1;

/// Older pages exported only the text of [`Stored::Progress`].
#[derive(Serialize, Deserialize)]
struct ProgressFile {
    format: String,
    version: u32,
    /// By the names of their keys.
    stored: BTreeMap<String, DatedValue>,
}

/// The start of a file of any version.
#[derive(Deserialize)]
struct FileHead {
    format: String,
    version: u32,
}

/// The amount of a student's work.
#[derive(Clone, PartialEq, Default, Debug)]
pub struct WorkTally {
    /// The number of questions, tasks and challenges.
    pub cards: usize,
    /// The number of lessons and chapters in which the student has a place, without the listed worksheets and homework.
    pub places: usize,
    pub has_levels: bool,
    /// The titles of the worksheets from *Learn*.
    pub worksheets: Vec<String>,
    pub homework: Vec<String>,
}

impl WorkTally {
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    fn add_lesson(&mut self, id: &str, lang: Lang, storage: &Storage) {
        match ReadyWorksheet::with_practice_id(id) {
            Some(worksheet) => self.worksheets.push(worksheet.title.get(lang).to_owned()),
            None => self.homework.push(library::stored_title(id, lang, storage)),
        }
    }
}

#[derive(Clone, PartialEq, Debug)]
pub enum ProgressNews {
    Exported {
        /// The browser also has homework under another name.
        has_left_out: bool,
    },
    /// Has the work that was new.
    Imported(WorkTally, UncountedWork),
    Refused(FileRefusal),
    Deleted,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FileRefusal {
    Unreadable,
    Empty,
    NoProgress,
    /// It has the form of an older page's file, but only numbers such as `01/02`, which name no stored lesson.
    UnknownLessons,
    Damaged,
    /// A later version of Flotilla has saved it.
    Newer,
}

/// The work in this browser that belongs to the student who sits at it.
pub(super) struct OwnWork<'a> {
    storage: &'a Storage,
    student: PresentStudent,
    /// The ids of the homework that a lecturer puts together here, and has perhaps tried as a student.
    drafts: Vec<String>,
}

impl<'a> OwnWork<'a> {
    pub(super) fn find(storage: &'a Storage) -> Self {
        practice::set_all_apart(storage);

        let ids = drafts::all_drafts(storage)
            .into_iter()
            .map(|draft| draft.id);
        let drafts = Vec::from_iter(ids.filter(|id| !ReadyWorksheet::is_public(id)));
        Self {
            student: PresentStudent::find(&drafts, storage),
            storage,
            drafts,
        }
    }

    /// The ids of the lessons that have a last card, the latest first.
    pub(super) fn opened_lessons(&self) -> Vec<String> {
        let mut opened = Vec::new();
        for key in self.keys().filter(|key| key.row == Stored::LastCard) {
            let value = self.storage.recall_dated(&key).unwrap_or_default();
            let card = value.text.lines().next().unwrap_or_default();
            if !card.is_empty() {
                opened.push((Reverse(value.time_of("")), key.id));
            }
        }
        opened.sort();
        opened.into_iter().map(|(_, id)| id).collect()
    }

    fn keys(&self) -> impl Iterator<Item = StorageKey> {
        let keys = self.storage.keys().into_iter();
        keys.filter(|key| key.row.merge().is_some() && !self.drafts.contains(&key.id))
    }

    /// The progress without the cards of homework that others have worked on, too.
    fn progress(&self) -> ReaderProgress {
        let mut progress = ReaderProgress::load(self.storage).unwrap_or_default();
        progress.leave_out(|lesson| self.student.shares(lesson));
        progress
    }

    pub(super) fn tally(&self, lang: Lang) -> WorkTally {
        let (cards, chapters) = self.progress().count_beyond(&ReaderProgress::default());
        let mut lessons = self.opened_lessons();
        lessons.retain(|opened| self.student.lessons().all(|lesson| lesson != opened));

        let mut tally = WorkTally {
            cards,
            places: chapters + lessons.len(),
            has_levels: self.storage.recall(Stored::Levels).is_some(),
            ..WorkTally::default()
        };
        for lesson in self.student.lessons() {
            tally.add_lesson(lesson, lang, self.storage);
        }
        tally
    }

    pub(super) fn export(&self) -> (String, ProgressNews) {
        let values = self.keys().filter_map(|key| {
            let value = self.storage.recall_dated(&key)?;
            let merge = key.row.merge()?;
            let text = match merge {
                Merge::Cards => self.progress().write(),
                Merge::Work => {
                    work_transfer::export(WorkList(key.row), &self.student, self.storage)
                }
                Merge::Whole if key.row == Stored::LastCard => without_answers(&value.text)?,
                Merge::Whole | Merge::Levels => value.text.clone(),
            };
            Some((key.name(), value.reworded(text, merge)))
        });
        let file = ProgressFile {
            format: PROGRESS_FORMAT.to_owned(),
            version: VERSION,
            stored: values.collect(),
        };

        // Serialising texts and numbers cannot fail.
        let text = serde_json::to_string_pretty(&file).unwrap_or_default();
        let has_left_out = self.student.has_others_homework();
        (text, ProgressNews::Exported { has_left_out })
    }

    /// The work of other students stays. So does the text of a custom lesson, because its address needs it.
    pub(super) fn delete(&self, with_homework: bool) {
        let storage = self.storage;
        self.student.delete_work(with_homework, storage);

        let with_work = stored_work::lessons(storage);
        for key in self.keys().filter(|key| !with_work.contains(&key.id)) {
            match key.row.merge() {
                Some(Merge::Cards) => ReaderProgress::default().store(storage),
                Some(Merge::Whole) if key.row == Stored::LastCard => {
                    library::forget_last_card(&key.id, storage)
                }
                Some(Merge::Whole | Merge::Levels) => storage.forget(key),
                Some(Merge::Work) | None => {}
            }
        }
    }
}

/// A last card whose custom lesson is the students' copy. `None` if the lesson has no such copy.
fn without_answers(last_card: &str) -> Option<String> {
    let Some((card, lesson)) = last_card.split_once('\n') else {
        return Some(last_card.to_owned());
    };
    let copy = students_copy(&parse(lesson).ok()?).ok()?;
    Some(format!("{card}\n{}", write(&copy)))
}

/// Adds the work of a file. A refused file changes nothing.
pub(super) fn import(
    text: &str,
    lang: Lang,
    storage: &Storage,
) -> Result<ProgressNews, FileRefusal> {
    let values = read(text, storage)?;
    practice::set_all_apart(storage);

    let mut added = WorkTally::default();
    let mut opened = Vec::new();
    let mut work = Vec::new();
    for (key, merge, theirs) in values {
        let own = storage.recall_dated(&key);
        match merge {
            Merge::Whole => {
                if own.is_none_or(|own| is_replaced(&key, &own, &theirs)) {
                    if key.row == Stored::LastCard {
                        opened.push(key.id.clone());
                    }
                    storage.keep_dated(key, theirs);
                }
            }
            Merge::Cards => merge_cards(own.unwrap_or_default(), &theirs, &mut added, storage),
            Merge::Levels => merge_levels(own.unwrap_or_default(), &theirs, &mut added, storage),
            Merge::Work => work.push((WorkList(key.row), theirs)),
        }
    }

    let (changed, uncounted) = work_transfer::import(&work, storage);
    for lesson in changed {
        opened.retain(|other| *other != lesson);
        added.add_lesson(&lesson, lang, storage);
    }
    added.places += opened.len();
    Ok(ProgressNews::Imported(added, uncounted))
}

fn is_replaced(key: &StorageKey, own: &DatedValue, theirs: &DatedValue) -> bool {
    // *Delete progress* leaves a custom lesson without its card.
    let has_no_card =
        |value: &DatedValue| key.row == Stored::LastCard && value.text.starts_with('\n');
    let is_newer = theirs.time_of("") > own.time_of("");
    own.text != theirs.text && !has_no_card(theirs) && (is_newer || has_no_card(own))
}

fn merge_cards(own: DatedValue, theirs: &DatedValue, added: &mut WorkTally, storage: &Storage) {
    let before = ReaderProgress::read(&own.text).unwrap_or_default();
    let mut progress = before.clone();
    let imported = ReaderProgress::read(&theirs.text).unwrap_or_default();
    progress.merge(&imported, |card| theirs.time_of(card) > own.time_of(card));

    let (cards, chapters) = progress.count_beyond(&before);
    added.cards += cards;
    added.places += chapters;
    let merged = own.merged(progress.write(), Merge::Cards, &theirs.changed);
    storage.keep_dated(Stored::Progress.into(), merged);
}

fn merge_levels(own: DatedValue, theirs: &DatedValue, added: &mut WorkTally, storage: &Storage) {
    let levels =
        |value: &DatedValue| serde_json::from_str::<Practice>(&value.text).unwrap_or_default();
    let mut practice = levels(&own);
    practice.merge(&levels(theirs), theirs.time_of("") > own.time_of(""));

    added.has_levels = practice != levels(&own);
    // Serialising numbers cannot fail.
    let text = serde_json::to_string(&practice).unwrap_or_default();
    let merged = own.merged(text, Merge::Levels, &theirs.changed);
    storage.keep_dated(Stored::Levels.into(), merged);
}

fn read(
    text: &str,
    storage: &Storage,
) -> Result<Vec<(StorageKey, Merge, DatedValue)>, FileRefusal> {
    let text = text.trim_start_matches('\u{feff}');
    if text.trim().is_empty() {
        return Err(FileRefusal::Empty);
    }
    if is_older_file(text) {
        if !older_keys(text).any(|key| may_name_card(key, storage)) {
            return Err(FileRefusal::UnknownLessons);
        }
        let value = DatedValue {
            text: text.to_owned(),
            ..DatedValue::default()
        };
        return Ok(vec![(Stored::Progress.into(), Merge::Cards, value)]);
    }

    match serde_json::from_str::<FileHead>(text) {
        Ok(head) if head.format != PROGRESS_FORMAT => return Err(FileRefusal::NoProgress),
        Ok(head) if head.version > VERSION => return Err(FileRefusal::Newer),
        Err(_) if !is_progress_file(text) => return Err(FileRefusal::NoProgress),
        Ok(_) | Err(_) => {}
    }
    let file: ProgressFile = serde_json::from_str(text).or(Err(FileRefusal::Damaged))?;

    let values = file.stored.into_iter().map(|(name, value)| {
        let key = StorageKey::named(&name).next()?;
        let merge = key.row.merge()?;
        let is_sound = match merge {
            Merge::Whole => true,
            Merge::Cards => ReaderProgress::read(&value.text).is_some(),
            Merge::Levels => serde_json::from_str::<Practice>(&value.text).is_ok(),
            Merge::Work => stored_work::is_list(&value.text),
        };
        is_sound.then_some((key, merge, value))
    });
    values.collect::<Option<_>>().ok_or(FileRefusal::Damaged)
}

/// Each line of such a file begins with the ids of a lesson and a card.
fn is_older_file(text: &str) -> bool {
    let is_id = |sign: char| matches!(sign, 'a'..='z' | '0'..='9' | '-' | '/' | '=');
    older_keys(text).all(|key| key.chars().all(is_id) && !key.starts_with('/'))
        && ReaderProgress::read(text).is_some()
}

fn older_keys(text: &str) -> impl Iterator<Item = &str> {
    text.lines()
        .filter_map(|line| line.split_whitespace().next())
}

/// A lecturer may choose any id. But a key without a letter, such as `01/02`, is more likely a date.
fn may_name_card(key: &str, storage: &Storage) -> bool {
    let lesson = key.split('/').next().unwrap_or_default();
    key.contains(char::is_alphabetic) || library::stored_lesson(lesson, storage).is_some()
}
