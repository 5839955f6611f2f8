//! The one path through the course, and the reader's place on it.

use flotilla_course::draft::ReadyWorksheet;
use flotilla_course::{
    CHAPTERS, CHOSEN_LESSONS, ChapterQuestion, ChapterSection, CourseChapter, CourseLesson,
    LessonSeries, PATH, ServerQuestion, TOUR,
};
use flotilla_text::i18n::Lang;

use super::progress::CardStatus;
use super::progress_file::OwnWork;
use super::{Learn, ReaderProgress, library};
use crate::route::CardRoute;
use crate::storage::Storage;

const TOUR_MINUTES: u32 = 5;
/// An estimate for one question of *Be the server*, with the run that follows the answer.
const QUESTION_SECONDS: u32 = 80;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PathPart {
    Tour,
    Chapter(&'static CourseChapter),
    BeTheServer,
    /// The path takes only the lessons in [`CHOSEN_LESSONS`].
    Lessons,
}

impl PathPart {
    pub fn all() -> Vec<Self> {
        let mut parts = vec![
            Self::Tour,
            Self::Chapter(&CHAPTERS[0]),
            Self::BeTheServer,
            Self::Lessons,
        ];
        parts.extend(CHAPTERS[1..].iter().map(Self::Chapter));
        parts
    }

    pub fn lessons(self) -> Vec<&'static CourseLesson> {
        match self {
            Self::Tour => vec![&TOUR],
            Self::Lessons => {
                let mut lessons = LessonSeries::Path.lessons();
                lessons.retain(|lesson| CHOSEN_LESSONS.contains(&lesson.id));
                lessons
            }
            Self::Chapter(_) | Self::BeTheServer => Vec::new(),
        }
    }

    /// The estimated time, rounded up to five minutes.
    pub fn minutes(self) -> u32 {
        let minutes = match self {
            Self::Tour => TOUR_MINUTES,
            Self::Chapter(chapter) => chapter.minutes,
            Self::BeTheServer => ServerQuestion::all().count() as u32 * QUESTION_SECONDS / 60,
            Self::Lessons => {
                let chosen = PATH.iter().filter(|(id, _)| CHOSEN_LESSONS.contains(id));
                chosen.map(|(_, minutes)| minutes).sum()
            }
        };
        minutes.next_multiple_of(5)
    }

    pub fn of_lesson(id: &str) -> Option<Self> {
        Self::all()
            .into_iter()
            .find(|part| part.lessons().iter().any(|lesson| lesson.id == id))
    }
}

/// A lesson that this browser has shown.
pub(super) enum OpenedLesson {
    OfCourse(&'static CourseLesson),
    /// Has its title and its last card.
    Custom(String, CardRoute),
}

impl OpenedLesson {
    /// The latest comes first. A custom lesson without homework ends with its last card.
    pub(super) fn all(work: &OwnWork<'_>, lang: Lang, storage: &Storage) -> Vec<Self> {
        let lessons = work.opened_lessons().into_iter().filter_map(|id| {
            let card = library::last_card(&id, storage);
            let title = match ReadyWorksheet::with_practice_id(&id) {
                Some(worksheet) => worksheet.title.get(lang).to_owned(),
                None if library::last_course_card(&id, storage).is_some() => {
                    return library::find(&id).map(Self::OfCourse);
                }
                None => {
                    let lesson = library::stored_lesson(&id, storage)?.lesson?;
                    if !lesson.has_homework() && lesson.cards.last()?.id == card {
                        return None;
                    }
                    lesson.title.get(lang).to_owned()
                }
            };
            let route = CardRoute {
                lesson: id,
                card,
                is_custom: true,
            };
            Some(Self::Custom(title, route))
        });
        lessons.collect()
    }
}

impl Learn {
    /// The card at which *Continue* opens a lesson: the one that the reader saw last. After the lesson's last card, it is the
    /// first open question. `None` if none is open then, or if this browser has not shown the lesson.
    pub fn continuation(&self, lesson: &CourseLesson) -> Option<CardRoute> {
        let seen = library::last_course_card(lesson.id, &self.storage)?;
        let fetched = self.library.lesson(lesson.id);
        let last = fetched.as_ref().and_then(|lesson| lesson.cards.last());

        let is_at_end = last.map(|last| last.id == seen);
        if self.progress.is_done(lesson) && is_at_end != Some(false) {
            return None;
        }
        let card = if is_at_end == Some(true) { "" } else { &seen };
        Some(CardRoute::of_course(lesson.id, card))
    }

    /// The title and the card of each unfinished lesson, worksheet and homework beside the path. The latest comes first.
    pub fn unfinished(&self, lang: Lang) -> Vec<(String, CardRoute)> {
        let lessons = self.opened.iter().filter_map(|opened| match opened {
            OpenedLesson::Custom(title, card) => Some((title.clone(), card.clone())),
            OpenedLesson::OfCourse(lesson) if PathPart::of_lesson(lesson.id).is_some() => None,
            OpenedLesson::OfCourse(lesson) => {
                let title = self.library.lesson(lesson.id)?.title.get(lang).to_owned();
                Some((title, self.continuation(lesson)?))
            }
        });
        lessons.collect()
    }
}

impl ReaderProgress {
    /// For each lesson or question of the part, whether it is done. A chapter is one item.
    pub fn items_done(&self, part: PathPart) -> Vec<bool> {
        match part {
            PathPart::Tour | PathPart::Lessons => part
                .lessons()
                .iter()
                .map(|lesson| self.is_done(lesson))
                .collect(),
            PathPart::Chapter(chapter) => {
                // Older pages stored this line when the reader reached the end.
                let is_ticked = self.of(format!("chapter/{}", chapter.name)).is_some();
                vec![is_ticked || self.first_unanswered(chapter).is_none()]
            }
            PathPart::BeTheServer => ServerQuestion::all()
                .map(|question| self.has_settled(question))
                .collect(),
        }
    }

    pub fn has_finished(&self, part: PathPart) -> bool {
        !self.items_done(part).contains(&false)
    }

    pub fn has_begun(&self, part: PathPart) -> bool {
        match part {
            PathPart::Tour | PathPart::Lessons => {
                part.lessons().iter().any(|lesson| self.tally(lesson).0 > 0)
            }
            PathPart::Chapter(chapter) => self.bookmark(chapter).is_some(),
            PathPart::BeTheServer => self.items_done(part).contains(&true),
        }
    }

    /// The section at which the reader left the chapter. Its page stores that, in `src/js/bookmark.js`.
    pub fn bookmark(&self, chapter: &CourseChapter) -> Option<&'static ChapterSection> {
        let section = chapter.sections.get(self.bookmark_index(chapter)?);
        section.or(chapter.sections.last())
    }

    /// Like [`Self::bookmark`], but `None` once the reader has read on to the end.
    pub fn section_to_continue(&self, chapter: &CourseChapter) -> Option<&'static ChapterSection> {
        chapter.sections.get(self.bookmark_index(chapter)?)
    }

    /// The anchor to which *Continue* leads: the reader's section, or after the end the first question that is still to do.
    pub fn anchor_to_continue(&self, chapter: &'static CourseChapter) -> Option<String> {
        if let Some(section) = self.section_to_continue(chapter) {
            return Some(section.anchor.to_owned());
        }

        let part = PathPart::Chapter(chapter);
        if !self.has_begun(part) || self.has_finished(part) {
            return None;
        }
        Some(format!("question-{}", self.first_unanswered(chapter)?.id))
    }

    fn first_unanswered(&self, chapter: &CourseChapter) -> Option<&'static ChapterQuestion> {
        let answered = self.answered(chapter);
        let mut questions = chapter.questions.iter();
        questions.find(|&question| answered.iter().all(|&(other, _)| other != question))
    }

    /// The closing sections are not listed, and come after the last one. An import can add a bookmark: the further one
    /// holds.
    pub(super) fn bookmark_index(&self, chapter: &CourseChapter) -> Option<usize> {
        let prefix = format!("chapter/{}/", chapter.name);
        let indices = self.under(&prefix).map(|anchor| {
            let index = chapter
                .sections
                .iter()
                .position(|section| section.anchor == anchor);
            index.unwrap_or(chapter.sections.len())
        });
        indices.max()
    }

    /// The chapter's questions that the reader has answered, each with `false` while it is missed. Its page
    /// stores them, in `src/js/bookmark.js`.
    pub fn answered(&self, chapter: &CourseChapter) -> Vec<(&'static ChapterQuestion, bool)> {
        let answers = chapter.questions.iter().filter_map(|question| {
            let prefix = format!("question/{}/{}/", chapter.name, question.id);
            let choices = self
                .under(&prefix)
                .map(|choice| self.of(format!("{prefix}{choice}")));
            // After an import, a question can have two choices. The right one holds.
            let is_right = choices
                .map(|status| status == Some(CardStatus::Known))
                .max()?;
            Some((question, is_right))
        });
        answers.collect()
    }

    /// The part that the main button continues. Parts that the reader has skipped come last.
    pub fn next_part(&self) -> Option<PathPart> {
        let parts = PathPart::all();
        // The first chapter links to the lessons, so a reader can finish them without skipping anything.
        let is_passed = |&part: &PathPart| part != PathPart::Lessons && self.has_finished(part);
        let ahead = parts.rsplit(is_passed).next()?;
        let begun = ahead.iter().filter(|&&part| self.has_begun(part));
        begun
            .chain(ahead)
            .chain(&parts)
            .copied()
            .find(|&part| !self.has_finished(part))
    }
}
