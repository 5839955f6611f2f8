//! The files of the course, which the page fetches once each, and the lessons that the reader has brought along.

use std::cell::RefCell;
use std::sync::Arc;

pub use flotilla_course::all_lessons as all;
use flotilla_course::{
    AnswerRun, AnswerTopic, CourseLesson, Keywords, Recaps, SearchHit, SearchIndex, reseed,
    students_copy,
};
use flotilla_simulator::scenario::lesson::Lesson;
use flotilla_simulator::scenario::{Scenario, Step, parse, write};
use flotilla_text::i18n::Lang;
use flotilla_timeline::share::{ShareError, SharedRun, encode};

use super::cover::Cover;
use super::reading::LessonState;
use crate::context::Context;
use crate::effect::{PageEffect, SiteFile, Timer};
use crate::sources::is_same;
use crate::storage::{Storage, Stored};

pub fn find(id: &str) -> Option<&'static CourseLesson> {
    all().find(|lesson| lesson.id == id)
}

/// A lesson of the course that has arrived.
struct FetchedLesson {
    id: &'static str,
    text: String,
    scenario: Arc<Scenario>,
}

#[derive(Default)]
pub struct Library {
    lessons: Vec<FetchedLesson>,
    /// Without keywords, the search still finds titles and texts.
    pub keywords: Keywords,
    pub topics: Vec<AnswerTopic>,
    /// The first search builds it from the files that have arrived.
    index: RefCell<Option<SearchIndex>>,
    pub(super) recaps: Option<Recaps>,
    awaited: Vec<SiteFile>,
    /// The files that could not be fetched or read, each with the reason.
    failed: Vec<(SiteFile, String)>,
    /// The files whose requests have hung. They count as failed until they arrive, even while they are tried again.
    overdue: Vec<SiteFile>,
    traffic: FetchActivity,
}

/// The state of [`Timer::CheckFiles`].
#[derive(Clone, Copy, PartialEq, Eq, Default)]
enum FetchActivity {
    /// The timer is not running.
    #[default]
    Unwatched,
    /// No file has been requested or has arrived since the timer started.
    Silent,
    Moving,
}

impl Library {
    fn has(&self, file: SiteFile) -> bool {
        match file {
            SiteFile::Lesson(id) => self.scenario(id).is_some(),
            SiteFile::Answers => !self.topics.is_empty(),
            SiteFile::Keywords => self.keywords != Keywords::default(),
            _ => self.recaps.is_some(),
        }
    }

    /// Fetches a file unless it is here or on its way. A file that failed before is tried again.
    pub(super) fn request(&mut self, file: SiteFile, cx: &mut Context) {
        if self.has(file) || self.awaits(file) {
            return;
        }
        self.failed.retain(|(other, _)| *other != file);
        self.awaited.push(file);
        cx.effects.push(PageEffect::Fetch(file));

        if self.traffic == FetchActivity::Unwatched {
            cx.effects.push(PageEffect::StartTimer(Timer::CheckFiles));
        }
        self.traffic = FetchActivity::Moving;
    }

    /// Gives up on the awaited files after a silence. A slow connection takes as long as it needs while files arrive.
    pub(super) fn check_traffic(&mut self, cx: &mut Context) {
        if self.traffic == FetchActivity::Moving && !self.awaited.is_empty() {
            self.traffic = FetchActivity::Silent;
            cx.effects.push(PageEffect::StartTimer(Timer::CheckFiles));
        } else {
            self.traffic = FetchActivity::Unwatched;
            self.overdue.append(&mut self.awaited);
        }
    }

    /// Fetches all lessons, and the other files that the search reads.
    pub(crate) fn request_lessons(&mut self, cx: &mut Context) {
        for lesson in all() {
            self.request(SiteFile::Lesson(lesson.id), cx);
        }
        self.request(SiteFile::Keywords, cx);
        self.request(SiteFile::Answers, cx);
    }

    pub(super) fn receive(&mut self, file: SiteFile, text: Result<String, String>) {
        // A request that hung can end after the one that replaced it.
        if self.has(file) {
            return;
        }
        if self.traffic == FetchActivity::Silent {
            self.traffic = FetchActivity::Moving;
        }

        self.awaited.retain(|other| *other != file);
        self.overdue.retain(|other| *other != file);
        self.failed.retain(|(other, _)| *other != file);
        self.index.take();
        if let Err(why) = text.and_then(|text| self.read(file, text)) {
            self.failed.push((file, why));
        }
    }

    fn read(&mut self, file: SiteFile, text: String) -> Result<(), String> {
        match file {
            SiteFile::Lesson(id) => {
                let scenario =
                    parse(&text).map_err(|errors| format!("{}: {}", file.path(), errors[0]))?;
                self.lessons.push(FetchedLesson {
                    id,
                    text,
                    scenario: Arc::new(scenario),
                });
            }
            SiteFile::Answers => self.topics = AnswerTopic::parse_all(&text)?,
            SiteFile::Keywords => self.keywords = Keywords::parse(&text)?,
            _ => self.recaps = Some(Recaps::parse(&text)?),
        }
        Ok(())
    }

    /// The best result comes first. Empty while files are on their way, because each would change the order.
    pub fn search(&self, words: &str, lang: Lang) -> Vec<SearchHit> {
        if self.is_loading() || words.is_empty() {
            return Vec::new();
        }
        let mut index = self.index.borrow_mut();
        index.take_if(|index| index.lang != lang);
        let index = index.get_or_insert_with(|| {
            let lessons = all().filter_map(|listed| self.lesson(listed.id));
            SearchIndex::new(&self.topics, lessons, &self.keywords, lang)
        });
        index.find(words)
    }

    /// Call this after a search for these words has found something.
    pub fn fits_poorly(&self, words: &str) -> bool {
        let index = self.index.borrow();
        index.as_ref().is_some_and(|index| index.fits_poorly(words))
    }

    pub fn has_failures(&self) -> bool {
        !self.failed.is_empty() || !self.overdue.is_empty()
    }

    /// A file that has hung before does not count, so that it holds nothing up a second time.
    pub fn is_loading(&self) -> bool {
        self.awaited.iter().any(|file| !self.overdue.contains(file))
    }

    pub(super) fn awaits(&self, file: SiteFile) -> bool {
        self.awaited.contains(&file)
    }

    /// `None` while the file is tried again.
    pub(super) fn failure(&self, file: SiteFile) -> Option<String> {
        if self.overdue.contains(&file) && !self.awaits(file) {
            return Some(format!("{}: timeout", file.path()));
        }
        self.failed
            .iter()
            .find(|(other, _)| *other == file)
            .map(|(_, why)| why.clone())
    }

    fn fetched(&self, id: &str) -> Option<&FetchedLesson> {
        self.lessons.iter().find(|lesson| lesson.id == id)
    }

    pub(crate) fn scenario(&self, id: &str) -> Option<Arc<Scenario>> {
        Some(self.fetched(id)?.scenario.clone())
    }

    pub fn cover(&self, id: &str) -> Option<Cover> {
        self.scenario(id).map(Cover::Lesson)
    }

    pub fn cover_of_answer(&self, run: &AnswerRun) -> Option<Cover> {
        Some(Cover::Answer(self.scenario(&run.lesson)?, run.clone()))
    }

    pub(super) fn text(&self, id: &str) -> Option<&str> {
        Some(&self.fetched(id)?.text)
    }

    /// `None` until the lesson has arrived.
    pub fn lesson(&self, id: &str) -> Option<Arc<Lesson>> {
        self.fetched(id)?.scenario.lesson.clone()
    }

    /// Returns the scenario from which `run` was dealt, and `true` if it is not the course's.
    ///
    /// In links of older pages, the run of a task lacks the author's later steps. The stored text has them, unless the
    /// author has changed the lesson since.
    pub(super) fn source_of(
        &self,
        run: &Scenario,
        id: &str,
        storage: &Storage,
    ) -> (Arc<Scenario>, bool) {
        if let Some(written) = self.scenario(id)
            && is_dealt_from(run, &written)
        {
            return (written, false);
        }
        if let Some(written) = stored_lesson(id, storage)
            && is_dealt_from(run, &written)
        {
            return (Arc::new(written), true);
        }

        let mut written = run.clone();
        written.steps.retain(|step| !step.is_by_user());
        (Arc::new(written), true)
    }
}

fn is_dealt_from(run: &Scenario, written: &Scenario) -> bool {
    let dealt = reseed(written, run.seed);
    if run.steps.iter().any(Step::is_by_user) {
        students_copy(&dealt).is_ok_and(|copy| copy.lesson == run.lesson)
    } else {
        is_same(&dealt, run)
    }
}

/// The link of the students' copy. A lesson that is open has such a copy.
pub(crate) fn link_to_lesson(written: &Scenario) -> Result<String, ShareError> {
    let copy = students_copy(written).map_err(|_| ShareError::Damaged)?;
    encode(&SharedRun::of(copy))
}

/// Stores the open card and its seed. A custom lesson is stored whole, so that its address opens it again.
pub(super) fn remember(card: &LessonState, storage: &Storage) {
    let id = &card.lesson.id;
    let mut last = card.card().id.clone();
    if card.is_custom {
        last = format!("{last}\n{}", write(&card.written));
    }
    storage.remember(Stored::LastCard.of(id), &last);
    storage.remember(Stored::LastSeed.of(id), &card.seed.to_string());
}

/// The id of the lesson's last open card, or nothing.
pub(super) fn last_card(id: &str, storage: &Storage) -> String {
    let stored = storage.recall(Stored::LastCard.of(id));
    stored
        .unwrap_or_default()
        .lines()
        .next()
        .unwrap_or_default()
        .to_owned()
}

pub(super) fn copy_last_card(from: &str, to: &str, storage: &Storage) {
    let card = last_card(from, storage);
    if !card.is_empty() {
        storage.remember(Stored::LastCard.of(to), &card);
    }
}

/// The id of the last open card of a lesson of the course. `None` if a custom lesson with its id was open since.
pub(super) fn last_course_card(id: &str, storage: &Storage) -> Option<String> {
    let stored = storage.recall(Stored::LastCard.of(id));
    stored.filter(|stored| !stored.contains('\n'))
}

/// A custom lesson stays, because its address needs it.
pub(super) fn forget_last_card(id: &str, storage: &Storage) {
    let key = Stored::LastCard.of(id);
    let stored = storage.recall(key.clone()).unwrap_or_default();
    match stored.split_once('\n') {
        Some((_, lesson)) => _ = storage.remember(key, &format!("\n{lesson}")),
        None => storage.forget(key),
    }
}

/// The title of a custom lesson, or its id if the browser lacks its text.
pub(super) fn stored_title(id: &str, lang: Lang, storage: &Storage) -> String {
    let lesson = stored_lesson(id, storage).and_then(|scenario| scenario.lesson);
    lesson.map_or(id.to_owned(), |lesson| lesson.title.get(lang).to_owned())
}

pub(super) fn stored_lesson(id: &str, storage: &Storage) -> Option<Scenario> {
    let stored = storage.recall(Stored::LastCard.of(id))?;
    parse(stored.split_once('\n')?.1).ok()
}

/// The seed with which the reader last saw the lesson, or else its first.
pub(super) fn last_seed(lesson: &Lesson, storage: &Storage) -> u64 {
    let stored = storage.recall(Stored::LastSeed.of(&lesson.id));
    let seed = stored.and_then(|seed| seed.parse().ok());
    seed.filter(|seed| lesson.seeds.contains(seed))
        .unwrap_or(*lesson.seeds.start())
}
